// The reader's pace: the time that a sentence takes to read, and the buttons Back, Next and Play.
/* global make, refill, button */
/* exported labReading, labShowPlayer, LabPager */

const LAB_WORDS_A_MINUTE = 200;

/** Returns the milliseconds for which playback shows a text. @param {string} text */
function labReading(text) {
    return ((text.match(/\S+/g)?.length ?? 0) * 60_000) / LAB_WORDS_A_MINUTE;
}

/** Labels the button that plays and pauses. A phone has room only for its sign. @param {HTMLElement} player @param {boolean} plays @param {boolean} isAtEnd */
function labShowPlayer(player, plays, isAtEnd) {
    const [sign, word] = plays ? ["❚❚", " Pause"] : isAtEnd ? ["↻", " Replay"] : ["▶", " Play"];
    refill(player, word, () => {
        player.setAttribute("aria-label", sign + word);
        return [sign, make("span", {}, word)];
    });
}

/** Back and Next. */
class LabPager {
    /** @param {HTMLElement} area on any of its buttons, the arrow keys do the same @param {(by: number) => void} turn */
    constructor(area, turn) {
        const keys = ["ArrowLeft", "ArrowRight"];
        /** @type {HTMLButtonElement[]} */
        this.buttons = ["Back", "Next"].map((name, side) => button(name, () => this.canTurn[side] && turn(side ? 1 : -1),
            { title: `${name} (${"←→"[side]})`, "aria-keyshortcuts": keys[side] }));
        this.canTurn = [true, true];
        this.element = make("span", { class: "lab-pager" }, ...this.buttons);
        area.addEventListener("keydown", (event) => {
            const pressed = this.buttons[keys.indexOf(event.key)];
            const isOnButton = /** @type {Element} */ (event.target).matches(":is(button, [role=button]):not(.lab-hands *, .lab-pending *)");
            if (!pressed?.offsetParent || !isOnButton || event.altKey || event.ctrlKey || event.metaKey) return;
            event.preventDefault();
            // mdBook would turn the page.
            event.stopPropagation();
            pressed.focus({ preventScroll: true });
            pressed.click();
        });
    }

    /** Dims a button that leads nowhere. A disabled one would lose the focus. @param {boolean[]} canTurn back, and on */
    show(...canTurn) {
        canTurn.forEach((can, side) => can !== this.canTurn[side] && this.buttons[side].setAttribute("aria-disabled", String(!can)));
        this.canTurn = canTurn;
    }
}
