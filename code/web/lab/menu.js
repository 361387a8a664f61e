// The menu that opens at a node, a link or a packet, and the taps that open and close it.
/* global make, fill, button */
/* exported LabMenu */

/** The distance in pixels by which a tap may miss a moving packet. */
const LAB_MISS = 40;

class LabMenu {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.element = make("div", { class: "lab-hands", role: "group", "aria-label": "What can happen to it" });
        /** The part at which it is open. @type {Element | undefined} */
        this.anchor = undefined;
        /** Whether the run stands still only because the reader has touched the picture. */
        this.isHeld = false;
        // A click needs its target to stay in place between pressing and releasing.
        lab.pictures.addEventListener("pointerdown", () => {
            this.isHeld ||= lab.time.plays();
            if (this.isHeld) lab.time.pause();
        });
        lab.pictures.addEventListener("pointercancel", () => this.anchor ?? this.dismiss());
        lab.pictures.addEventListener("click", (event) => this.tapped(event), { capture: true });
        lab.root.addEventListener("keydown", ({ key }) => key === "Escape" && this.dismiss());
        document.addEventListener("pointerdown", (event) => {
            const isIn = (/** @type {Element} */ part) => event.composedPath().includes(part);
            if (!isIn(lab.challenges.hint)) lab.challenges.hint.open = false;
            if (!isIn(this.element) && !isIn(lab.pictures)) this.close();
        });
    }

    /** Gives a tap beside a moving packet to that packet. Any other tap on the background lets the run go on. @param {MouseEvent} event */
    tapped(event) {
        const hit = /** @type {Element} */ (event.target).closest("[role=button]");
        if (hit && !hit.matches("[data-thing]")) return this.close();
        if (hit && !(this.isHeld && hit.matches("[data-thing*=link]"))) return;
        const distance = (/** @type {Element} */ part) => {
            const { x, y, width, height } = part.getBoundingClientRect();
            return Math.hypot(x + width / 2 - event.clientX, y + height / 2 - event.clientY);
        };
        const [packet] = [...this.lab.pictures.querySelectorAll("[data-thing*=packet]")].sort((a, b) => distance(a) - distance(b));
        if (packet && !this.anchor && distance(packet) < LAB_MISS) {
            event.stopPropagation();
            this.lab.hands.choose(JSON.parse(packet.getAttribute("data-thing") ?? ""));
        } else if (!hit) {
            this.dismiss();
        }
    }

    /** @param {Element} anchor @param {string} name @param {Offer[]} offers */
    open(anchor, name, offers) {
        const { element, lab } = this;
        this.anchor?.classList.remove("lab-selected");
        this.anchor = anchor;
        anchor.classList.add("lab-selected");
        fill(element, make("strong", {}, name), ...offers.map(([says, act]) => button(says, () => {
            this.close();
            act();
            lab.keepFocus();
        })));
        const [frame, at, { width, height }] = [lab.root, anchor, element].map((part) => part.getBoundingClientRect());
        // A link or a diagram has its menu at its middle.
        const [middle, reach] = [at.top + at.height / 2, at.height < 120 ? at.height / 2 + 4 : 10];
        const top = middle + reach + height <= Math.min(frame.bottom, innerHeight) ? middle + reach : middle - reach - height;
        element.style.top = `${Math.max(0, top - frame.top)}px`;
        element.style.left = `${Math.max(2, Math.min(frame.width - width - 4, at.left + (at.width - width) / 2 - frame.left))}px`;
        element.querySelector("button")?.focus({ preventScroll: true });
    }

    close() {
        const { anchor, element } = this;
        if (element.contains(document.activeElement) && (anchor instanceof SVGElement || anchor instanceof HTMLElement)) anchor.focus({ preventScroll: true });
        anchor?.classList.remove("lab-selected");
        this.anchor = undefined;
        this.isHeld = false;
        fill(element);
    }

    /** Closes the menu without an action. */
    dismiss() {
        const { isHeld } = this;
        this.close();
        if (isHeld) this.lab.time.play();
    }
}
