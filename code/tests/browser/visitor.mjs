// A visitor of one lab, who does only what the page offers.

import assert from "node:assert/strict";

/** @typedef {import("playwright-core").Locator} Locator */

/** The milliseconds for which a visitor waits, on the slowest machine. */
const PATIENCE = Number(process.env.PATIENCE ?? 90_000);

export class Visitor {
    /** @param {Locator} box the lab */
    constructor(box) {
        this.box = box;
    }

    /** Presses a button. @param {string | RegExp} name */
    press(name) {
        return this.box.getByRole("button", { name, exact: true }).first().press("Enter");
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
        await this.box.locator(part).filter({ hasText: text }).first().waitFor({ timeout: PATIENCE }).catch(async () => {
            assert.fail(`${part} has ${JSON.stringify(await this.box.locator(part).allTextContents())}, not ${text}`);
        });
    }

    /** Waits until the board is described in these words. @param {RegExp} description */
    async seesOnBoard(description) {
        const board = this.box.locator(".lab-board");
        await board.getByRole("img", { name: description }).waitFor({ timeout: PATIENCE }).catch(async () => {
            assert.fail(`the board is ${await board.ariaSnapshot()}, not ${description}`);
        });
    }

    /** Waits until the challenge is solved by an event like this, which is lit in the diagram and on the stage. @param {RegExp} event */
    async solves(event) {
        await this.sees(".lab-outcome", /^✓ Solved/);
        await this.sees(".lab-outcome small", event);
        assert.equal(await this.box.locator(".lab-culprit.lab-good").count(), 1);
        assert.equal(await this.box.locator(".stage-lit").count(), 1);
    }

    /** Waits until a near miss is explained. @param {RegExp} why */
    misses(why) {
        return this.sees(".lab-outcome:not(.lab-met)", why);
    }
}
