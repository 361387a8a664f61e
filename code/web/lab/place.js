// The reader's place in a lab: its state, its mode and the moment shown. The page's address has it, for a reload and for a
// link, and the browser keeps it for the next visit, under the key `notebook-place NAME`.
//
//     #lab=STATE&at=NANOSECONDS&mode=story&step=2
/* global make */
/* exported LabPlace */

class LabPlace {
    /** The milliseconds after which the address follows an action, and a run that plays. Browsers refuse more than a few new addresses a second. */
    static #DELAY = { action: 200, playing: 1000 };

    /** The link to the place of the last visit. */
    offer = make("p", { class: "lab-resume" });
    #lab;
    /** Whether the reader is using the lab. One that only plays by itself leaves the address alone. */
    #isInUse = false;
    /** @type {number | undefined} */
    #timer;

    /** @param {Lab} lab @param {string | null} address */
    constructor(lab, address) {
        this.#lab = lab;
        const parts = new URLSearchParams(address ?? "");
        const number = (/** @type {string} */ name) => (/^\d{1,15}$/.test(parts.get(name) ?? "") ? Number(parts.get(name)) : undefined);
        /** The place that the lab's address names. Older addresses have none. */
        this.named = { at: number("at"), mode: parts.get("mode"), step: number("step") };
        if (!lab.hasAddress) return;
        for (const kind of ["click", "input", "keydown"]) lab.root.addEventListener(kind, () => this.#use(), { capture: true });
        addEventListener("hashchange", () => this.#leave());
        if (address === null) this.#offerLast();
    }

    /** Returns the page's address with the lab as it is shown. */
    address() {
        return `${location.href.split("#")[0]}#lab=${this.#text()}`;
    }

    /** Notes that the state has changed. */
    changed() {
        if (!this.#lab.hasAddress) return;
        this.#leave();
        this.#isInUse = true;
        this.#schedule(LabPlace.#DELAY.action);
    }

    /** Notes that the cursor has moved. */
    moved() {
        if (this.#isInUse) this.#schedule(this.#lab.time.plays() ? LabPlace.#DELAY.playing : LabPlace.#DELAY.action);
    }

    #use() {
        this.#isInUse = true;
    }

    #leave() {
        clearTimeout(this.#timer);
        this.#timer = undefined;
        this.#isInUse = false;
    }

    /** @param {number} delay */
    #schedule(delay) {
        this.#timer ??= setTimeout(() => this.#write(), delay);
    }

    #text() {
        const { view, time, mode, story } = this.#lab;
        // The other modes follow from the state.
        const modes = { story: `&mode=story&step=${story.step}`, predict: "&mode=predict" };
        return `${view.address}&at=${Math.round(time.now)}${mode === "story" || mode === "predict" ? modes[mode] : ""}`;
    }

    #write() {
        const { challenges, topic, name } = this.#lab;
        this.#timer = undefined;
        this.offer.replaceChildren();
        // The mark survives a reload, but does not travel with the address.
        history.replaceState({ ...history.state, isOwnRun: challenges.borrowed.size === 0 }, "", this.address());
        try {
            // The state of a builder's or an owner's lab does not outlast its program.
            if (topic) localStorage.setItem(`notebook-place ${name}`, this.#text());
        } catch {
            // Without storage, only the address has the place.
        }
    }

    #offerLast() {
        try {
            const last = localStorage.getItem(`notebook-place ${this.#lab.name}`);
            if (last) this.offer.append(make("a", { href: `#lab=${last}` }, "Go on where you stopped in this lab"));
        } catch {
            // Without storage, there is no last place.
        }
    }
}
