// For each simulated lab, the three things that a visitor would try first, and what is then on the screen.

import assert from "node:assert/strict";
import { SCREENS } from "./layout.mjs";
import { sweep } from "./sweeps.mjs";
import * as cases from "./topics/cases.mjs";
import * as clocks from "./topics/clocks.mjs";
import * as messages from "./topics/messages.mjs";
import * as raft from "./topics/raft.mjs";
import { Visitor } from "./visitor.mjs";

/** By the name of each lab: its page and attempts; a check of its picture; and an oracle that compares any picture with the trace. */
export const [FIRST_CLICKS, CHECKS, ORACLES] = ["FIRST_CLICKS", "CHECKS", "ORACLES"].map((table) =>
    Object.assign({}, ...[cases, clocks, messages, raft].map((topics) => topics[table])));

/** Runs in the page. Notes how many events each lab shows when it first appears, before it can begin to play. */
function noteOpenings() {
    const note = () => {
        for (const lab of document.querySelectorAll(".lab-live:not([data-opens-at])")) {
            lab.dataset.opensAt = lab.dataset.mode === "story" ? "story" : lab.querySelector("[aria-label=Event]")?.value;
        }
    };
    new MutationObserver(note).observe(document, { subtree: true, attributeFilter: ["class"] });
}

export async function testFirstClicks({ open, test, each }) {
    await each(Object.entries(FIRST_CLICKS), ([name, [path]]) =>
        test(sweep(`${name}: the lab does not open empty`, name === "causal-broadcast"), async () => {
            const { page } = await open(path, SCREENS[0]);
            await page.addInitScript(noteOpenings);
            await page.reload();
            const { box } = await Visitor.arrive(page, name);
            assert.match(await box.getAttribute("data-opens-at"), /^(story|[1-9])/);
        }));

    await each(Object.entries(FIRST_CLICKS), ([name, [path, ...attempts]]) =>
        test(sweep(`${name}: the three things that a visitor tries first`, name === "raft"), async () => {
            assert.equal(attempts.length, 3);
            for (const [number, attempt] of attempts.entries()) {
                const { page, troubles } = await open(path, SCREENS[0]);
                const visitor = await Visitor.arrive(page, name);
                await visitor.rewind();
                await visitor.hurry();
                await attempt(visitor).catch((error) => assert.fail(`attempt ${number + 1}: ${error.message}`));
                assert.deepEqual(await visitor.box.locator(".lab-message:not(:empty)").allInnerTexts(), []);
                await visitor.canRead();
                await visitor.resize(SCREENS[1]);
                await visitor.canRead();
                assert.deepEqual(troubles, []);
                await page.close();
            }
        }));
}
