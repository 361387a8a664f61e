// A visitor of one lab, who does only what the page offers.

import assert from "node:assert/strict";
import { drawn, skipUntil } from "./clock.mjs";
import { layoutFaults } from "./layout.mjs";

/** @typedef {import("playwright-core").Locator} Locator */

export class Visitor {
    /** @param {Locator} box the lab */
    constructor(box) {
        this.box = box;
    }

    /** Scrolls to a lab, and waits until it is live. @param {import("playwright-core").Page} page @param {string} name */
    static async arrive(page, name) {
        const box = page.locator(`#lab-${name}`);
        await box.evaluate((lab) => {
            for (let fold = lab.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
            lab.scrollIntoView({ behavior: "instant" });
        });
        await page.locator(`#lab-${name}.lab-live`).waitFor();
        return new Visitor(box);
    }

    /** Stands at the beginning of the lab's usual run, in the mode Explore. */
    rewind() {
        return this.box.evaluate((root) => {
            if (root.dataset.mode === "story") /** @type {HTMLElement} */ (root.querySelector("[data-key=again]")).click();
            const slider = root.querySelector(".lab-live:not(.lab-typed) [aria-label=Event]");
            if (slider) Object.assign(slider, { value: 0 }).dispatchEvent(new Event("input"));
        });
    }

    /** Opens or closes "More". */
    more(isOpen = true) {
        return this.box.locator(`.lab-bar > [aria-expanded=${!isOpen}]`).evaluateAll((all) => all.forEach((it) => /** @type {HTMLElement} */ (it).click()));
    }

    /** Chooses a mode, and waits for it. @param {string} name */
    async enter(name) {
        await this.more();
        await this.press(name);
        await this.box.locator(".lab-modes [aria-pressed=true]", { hasText: name }).waitFor({ state: "attached" });
    }

    /** Changes a setting. @param {string} name @param {string} value */
    set(name, value) {
        return this.box.getByLabel(name, { exact: true }).selectOption(value, { force: true });
    }

    /** Changes to a screen without the sidebar, and waits until the lab has adapted. @param {{ width: number, height: number }} screen */
    async resize(screen) {
        await this.box.page().addStyleTag({ content: ".sidebar { display: none !important; } .page-wrapper { margin: 0 !important; transform: none !important; transition: none !important; }" });
        await this.box.page().setViewportSize(screen);
        await drawn(this.box.page());
    }

    /** Asserts that the lab fits the screen, and that its text can be read. */
    async canRead() {
        assert.deepEqual(await this.box.evaluate(layoutFaults), []);
    }

    /** Presses a button. Packets are listed with their links behind "More". @param {string | RegExp} name */
    async press(name) {
        if (/ → |^Start again|^One event/.test(String(name))) await this.more();
        await this.box.getByRole("button", { name, exact: true }).first().press("Enter");
    }

    /** Selects a node, a link or a packet, and presses one of its buttons. @param {string | RegExp} thing @param {string | RegExp} action */
    async act(thing, action) {
        await this.press(thing);
        await this.box.locator(".lab-hands").getByRole("button", { name: action, exact: true }).first().press("Enter");
    }

    /** Does the same, and stops the run in the same moment, however slow the machine is. @param {string | RegExp} thing @param {string} action */
    async actAndPause(thing, action) {
        await this.press(thing);
        await this.box.locator(".lab-hands").getByRole("button", { name: action, exact: true }).first().evaluate((button) => {
            const player = /** @type {HTMLElement} */ (button.closest(".lab")?.querySelector(".lab-play"));
            /** @type {HTMLElement} */ (button).click();
            if (player.textContent?.includes("Pause")) player.click();
        });
    }

    /** Steps on until the sentence about the last event matches. @param {RegExp} sentence */
    async stepTo(sentence) {
        const last = await this.box.evaluate((root, source) => {
            const told = () => root.querySelector(".lab-told")?.textContent ?? "";
            const step = /** @type {HTMLElement} */ (root.querySelector("[aria-label='One event forward']"));
            let steps = 0;
            do step.click();
            while (!new RegExp(source).test(told()) && (steps += 1) < 300);
            return told();
        }, sentence.source);
        assert.match(last, sentence);
    }

    /** Goes to the end of the picture. */
    toEnd() {
        return this.box.getByLabel("Event", { exact: true }).press("End");
    }

    /** Lets runs play faster from now on. */
    hurry() {
        return this.box.getByLabel("speed").selectOption("fast", { force: true });
    }

    /** Waits until a part of the lab has this text. @param {string} part @param {RegExp} text */
    async sees(part, text) {
        await skipUntil(this.box.locator(part).filter({ hasText: text })).catch(async () => {
            assert.fail(`${part} has ${JSON.stringify(await this.box.locator(part).allTextContents())}, not ${text}`);
        });
    }

    /** Waits until the board is described in these words. @param {RegExp} description */
    async seesOnBoard(description) {
        const board = this.box.locator(".lab-board");
        await skipUntil(board.getByLabel(description).filter({ visible: true })).catch(async () => {
            assert.fail(`the board is ${await board.ariaSnapshot()}, not ${description}`);
        });
    }

    /** Waits until the challenge is solved by an event like this. @param {RegExp} event */
    async solves(event) {
        await this.sees(".lab-outcome", /^✓ Solved/);
        await this.sees(".lab-told, .lab-says", event);
    }

    /** Waits until a near miss is explained. @param {RegExp} why */
    misses(why) {
        return this.sees(".lab-outcome:not(.lab-met)", why);
    }
}

/** Returns an attempt that presses Play, and waits for a text in the picture. @param {RegExp} text */
export const plays = (text) => async (/** @type {Visitor} */ it) => {
    await it.press("▶ Play");
    await it.sees(".lab-pictures", text);
};
