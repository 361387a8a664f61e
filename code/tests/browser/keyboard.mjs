// Reading by keyboard alone: Tab leads through each kind of page, and the arrow keys from page to page.

import assert from "node:assert/strict";
import { navigationsAfter } from "./clock.mjs";
import { editorIn } from "./snippets.mjs";
import { sweep } from "./sweeps.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** A page of each kind, with the parts that its scripts add and Tab must reach. */
const PAGES = {
    "ch05-replication/5.2-quorums": ["#lab-quorums input", "#lab-quorum .lab-pager", ".ace_text-input"],
    "ch06-consensus/6.2-raft": [".lab-story", ".ace_text-input"],
    "ch06-consensus/summary": [],
    "ch07-replica-consistency/7.2-linearizability": ["#lab-linearizable button"],
    "ch08-case-studies/8.1-text": [".lab-editors textarea"],
    index: ["#start .lab-pager", "#counterexample .lab-pager"],
    "practice/8-exactly-once": [],
    "python/fifo-link": [".cm-content"],
    review: ["main button"],
    glossary: [],
    "zoo/links": [],
    "manual/showing": [],
};

/** Notes every element that gets the focus, and the controls that should. Runs in the page. */
function watchFocus() {
    const main = /** @type {HTMLElement} */ (document.querySelector("main"));
    const controls = [...main.querySelectorAll("a[href], button:enabled, input:enabled:not([type=radio]), select, textarea, summary")]
        .filter((it) => it.checkVisibility({ visibilityProperty: true }) && it.getAttribute("tabindex") !== "-1");
    /** @type {Element[]} */
    const stops = [];
    main.focus();
    addEventListener("focusin", ({ target }) => stops.push(/** @type {Element} */ (target)));
    return { controls, stops };
}

/** @param {Page} page @param {string[]} parts */
async function tabThrough(page, parts) {
    // The first Tab loads the labs, however far down they are.
    await page.keyboard.press("Tab");
    await page.waitForFunction(() => !document.querySelector(".lab[data-chapter]:not(.lab-live)"));
    for (const snippet of (await page.locator(".playground:has(code.editable):visible").all()).slice(0, 1)) await editorIn(snippet);
    for (const part of parts) await page.locator(part).first().waitFor({ state: "attached" });
    const watched = await page.evaluateHandle(watchFocus);
    for (let presses = 1; ; presses += 1) {
        await page.keyboard.press("Tab");
        const now = await watched.evaluate(({ stops }) => ({ stops: new Set(stops).size, name: stops.at(-1)?.ariaLabel ?? "", isBelow: !stops.at(-1)?.closest("main") }));
        assert.equal(now.stops, presses, `Tab is trapped at “${now.name}”`);
        if (now.isBelow) break;
        if (now.name.includes("press Escape and then Tab")) await page.keyboard.press("Escape");
    }
    const missed = await watched.evaluate(({ controls, stops }, parts) => [
        ...controls.filter((it) => it.isConnected && !stops.includes(it)).map((it) => it.outerHTML.slice(0, 100)),
        ...parts.filter((part) => !stops.some((it) => it.closest(part))),
    ], parts);
    assert.deepEqual(missed, []);
}

/**
 * @param {object} tools
 * @param {(path: string, how?: { reducedMotion?: "reduce" }) => Promise<{ page: Page }>} tools.open
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 * @param {<T>(all: Iterable<T>, body: (one: T) => Promise<unknown>) => Promise<void>} tools.each
 */
export async function testKeyboard({ open, test, each }) {
    await each(Object.entries(PAGES), ([path, parts]) => test(sweep(`keyboard: Tab leads through ${path} from top to bottom`, path.includes("5.2-quorums")), async () => {
        await tabThrough((await open(path, { reducedMotion: "reduce" })).page, parts);
    }));
    await test("keyboard: the arrows lead from the course to Review and the glossary, and then to the manuals", async () => {
        const { page } = await open("review");
        assert.match(String(await navigationsAfter(page, "ArrowLeft")), /\/practice\//);
        await page.goto(String(await navigationsAfter(page, "ArrowRight")));
        await page.goto(String(await navigationsAfter(page, "ArrowRight")));
        assert.match(String(await navigationsAfter(page, "ArrowLeft")), /\/glossary\.html$/);
    });
}
