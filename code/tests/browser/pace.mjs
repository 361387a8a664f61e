// The reader sets the pace: playback leaves time to read, and Back and Next reach the same sentences.

import assert from "node:assert/strict";
import { Visitor } from "./visitor.mjs";

/** @typedef {import("playwright-core").Locator} Locator */

/**
 * Replays a run to its end, and returns each sentence with the milliseconds for which it was shown. Runs in the page, whose clock
 * meanwhile counts only skipped time.
 * @param {Element} root @param {string} caption the selector of the sentence
 */
function replay(root, caption) {
    const player = /** @type {HTMLElement} */ (root.querySelector(".lab-play, .start p > button"));
    const FRAME = 100;
    Reflect.get(window, "stopRealTime")(true);
    player.click();
    /** @type {{ says: string, took: number }[]} */
    const shown = [];
    for (let frame = 0; frame < 3000; frame += 1) {
        const says = root.querySelector(caption)?.textContent ?? "";
        if (says !== shown.at(-1)?.says) shown.push({ says, took: 0 });
        if (!/Pause|Restart/.test(player.textContent)) break;
        shown[shown.length - 1].took += FRAME;
        Reflect.get(window, "skipTime")(FRAME);
    }
    Reflect.get(window, "stopRealTime")(false);
    return shown;
}

/** Presses an arrow key until its button is dimmed, and returns the sentences on the way. @param {Locator} box @param {string} caption @param {"Back" | "Next"} name */
async function turn(box, caption, name) {
    const button = await box.getByRole("button", { name, exact: true }).elementHandle();
    assert.ok(button);
    await button.focus();
    /** @type {unknown[]} */
    const seen = [];
    for (let presses = 0; presses < 40; presses += 1) {
        const [says, isDimmed] = await button.evaluate((it, caption) => [it.closest(".lab-live, .start")?.querySelector(caption)?.textContent, it.ariaDisabled === "true"], caption);
        if (says !== seen.at(-1)) seen.push(says);
        if (isDimmed) return seen;
        await box.page().keyboard.press(name === "Back" ? "ArrowLeft" : "ArrowRight");
    }
    return assert.fail(`${name} comes to no end`);
}

/** @param {Locator} box @param {string} caption */
async function checkPace(box, caption) {
    await turn(box, caption, "Next");
    const shown = await box.evaluate(replay, caption);
    assert.ok(shown.length > 2, "too little was played");
    for (const { says, took } of shown.slice(0, -1)) {
        const rate = says.split(" ").length / (took / 60_000);
        assert.ok(rate < 200.01, `${Math.round(rate)} words a minute: ${says}`);
    }
    const played = shown.map(({ says }) => says);
    assert.deepEqual((await turn(box, caption, "Back")).reverse().slice(-played.length), played);
    assert.deepEqual((await turn(box, caption, "Next")).slice(-played.length), played);
}

/** Compares each step of "Early commit" with the logs. @param {Visitor} it */
async function checkOutline(it) {
    await it.enter("Break it");
    await it.press("Early commit");
    await it.sees(".lab-says", /E wins term 4/);
    assert.equal((await turn(it.box, ".lab-says", "Back")).length, 7);
    const boards = [/E: leader in term 2, log length 1/, /D: follower in term 3, log length 1/, /a1\/1, committed/, /A: crashed/, /D: follower in term 4/, /E lacks/];
    for (const board of boards) {
        await it.press("Next");
        await it.seesOnBoard(board);
    }
    await turn(it.box, ".lab-says", "Back");
    await it.actAndPause("Node B", "Crash it");
    await it.sees(".lab-says", /B crashes/);
}

/**
 * @param {object} tools
 * @param {(path: string, how?: { reducedMotion?: "reduce" }) => Promise<{ page: import("playwright-core").Page }>} tools.open
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 */
export async function testPace({ open, test }) {
    const still = async (/** @type {string} */ path) => (await open(path, { reducedMotion: "reduce" })).page;
    await test("pace: a run and a bug play at 200 words a minute, or turn by the arrow keys", async () => {
        const it = await Visitor.arrive(await still("ch02-models/2.4-fifo-links"), "fifo-link");
        await checkPace(it.box, ".lab-says");
        await it.enter("Break it");
        await checkPace(it.box, ".lab-says");
        await it.sees(".lab-harm", /violates/);
        await it.box.page().emulateMedia({ reducedMotion: "no-preference" });
        await turn(it.box, ".lab-says", "Back");
        // A second press counts even while the first is still moving the packets.
        await it.box.getByRole("button", { name: "Next", exact: true }).dblclick();
        await it.sees(".lab-says", /B buffers bravo/);
    });
    await test("pace: so does an explorer", async () => {
        await checkPace((await Visitor.arrive(await still("ch03-time/3.1-physical-clocks"), "leap-second")).box, ".explorer-says");
    });
    await test("pace: so do the runs of the front page", async () => {
        const page = await still("index");
        await checkPace(page.locator("#start"), "output");
        await checkPace(page.locator("#counterexample"), ".lab-says");
    });
    await test("pace: the last sentence ends a run, even if packets are still in flight", async () => {
        const it = await Visitor.arrive(await still("ch05-replication/5.2-quorums"), "quorum");
        await it.press("Back");
        await it.press("Next");
        await it.sees(".lab-says", /C's read returns 1/);
        assert.equal(await it.box.getByRole("button", { name: "Next", exact: true }).getAttribute("aria-disabled"), "true");
    });
    await test("pace: Raft's early commit takes seven steps, until the reader changes its run", async () => {
        await checkOutline(await Visitor.arrive(await still("ch06-consensus/6.2-raft"), "raft"));
    });
    await test("the menu bar does not cover a lab that a link opens on a phone", async () => {
        const page = await still("index");
        await page.setViewportSize({ width: 390, height: 900 });
        await page.locator(".gallery a[href$='#lab-lamport-total-order']").click();
        await page.locator("#lab-lamport-total-order.lab-live").waitFor();
        await page.waitForFunction(() => Number(document.getElementById("mdbook-menu-bar")?.getBoundingClientRect().top) <= 1);
    });
}
