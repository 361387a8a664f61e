// The reader's place in a lab: its state or its settings, and the moment shown. The page's address
// has the place in the lab that was used last, and `history.state.labs` has that in each lab, for a
// reload. The browser also keeps it for the next visit, under the key `notebook-place NAME`.
//
//     #lab=STATE&at=NANOSECONDS&shown=RECORDS&speed=4&mode=story&step=2
//     #lab=EXPLORER&SLIDER=VALUE&at=TIME
//     #lab=PUZZLE&history=CLIENT.set.VALUE.FROM.TO,…
/* global make, fill */
/* exported LabPlace */

/**
 * The part of an address after `#lab=`, and what survives a reload but does not travel with a link.
 * @typedef {{ address: string | null, isOwnRun?: boolean, isUnfolded?: boolean }} KeptPlace
 */

class LabPlace {
    /** The milliseconds after which the address follows an action, and a run that plays. Browsers refuse more than a few new addresses a second. */
    static #DELAY = { action: 200, playing: 1000 };

    /** The link to the place of the last visit. */
    offer = make("p", { class: "lab-resume" });
    #root;
    #name;
    #describe;
    /** Whether the reader is using the lab. One that only plays by itself leaves the address alone. */
    #isInUse = false;
    /** @type {number | undefined} */
    #timer;

    /**
     * @param {HTMLElement} root @param {string} name
     * @param {string | null} address the place at which the lab opens
     * @param {() => KeptPlace} describe returns the place that the lab shows
     */
    constructor(root, name, address, describe) {
        this.#root = root;
        this.#name = name;
        this.#describe = describe;
        /** Whether an address can lead to this lab. That of a reader's edit is gone after a reload. */
        this.hasAddress = !("transient" in root.dataset);
        this.parts = new URLSearchParams(address ?? "");
        const kept = history.state?.labs?.[name];
        /** @type {KeptPlace} */
        this.kept = kept?.address === address ? kept : { address };
        if (!this.hasAddress) return;
        for (const kind of ["pointerdown", "click", "input", "keydown"]) root.addEventListener(kind, () => (this.#isInUse = true), { capture: true });
        addEventListener("hashchange", () => {
            this.#leave();
            // A link to a heading begins a new entry of the history, without the labs.
            if (!location.hash.startsWith("#lab=")) this.#keep(location.href);
        });
        if (address === null) this.#offerLast();
    }

    /** Returns a whole number from the opening address, if it has one. @param {string} name */
    number(name) {
        const text = this.parts.get(name) ?? "";
        return /^-?\d{1,15}$/.test(text) ? Number(text) : undefined;
    }

    /** Returns the page's address with the lab as it is shown. */
    address() {
        return `${location.href.split("#")[0]}#lab=${this.#describe().address}`;
    }

    /** Says that the opening address cannot be used. @param {string} trouble */
    refuse(trouble) {
        const says = `This link cannot be opened: ${trouble}. The lab starts as usual.`;
        fill(this.offer, make("strong", { role: "alert" }, says));
    }

    /** Notes that the state has changed. */
    changed() {
        if (!this.hasAddress) return;
        this.#leave();
        this.#isInUse = true;
        this.moved(false);
    }

    /** Notes that the picture has moved. @param {boolean} isPlaying */
    moved(isPlaying) {
        const delay = isPlaying ? LabPlace.#DELAY.playing : LabPlace.#DELAY.action;
        if (this.#isInUse) this.#timer ??= setTimeout(() => this.#write(), delay);
    }

    #leave() {
        clearTimeout(this.#timer);
        this.#timer = undefined;
        this.#isInUse = false;
    }

    /** @param {string} url */
    #keep(url) {
        const labs = { ...history.state?.labs, [this.#name]: this.kept };
        history.replaceState({ ...history.state, labs }, "", url);
    }

    #write() {
        this.#timer = undefined;
        this.offer.replaceChildren();
        this.kept = this.#describe();
        const address = String(this.kept.address);
        // load.js compares each new address of the page with this one.
        this.#root.dataset.address = address;
        this.#keep(this.address());
        try {
            // The state of a builder's or an owner's lab does not outlast its program.
            if (!("program" in this.#root.dataset)) localStorage.setItem(`notebook-place ${this.#name}`, address);
        } catch {
            // Without storage, only the address has the place.
        }
    }

    #offerLast() {
        try {
            const last = localStorage.getItem(`notebook-place ${this.#name}`);
            if (last) this.offer.append(make("a", { href: `#lab=${last}` }, "Go on where you stopped in this lab"));
        } catch {
            // Without storage, there is no last place.
        }
    }
}
