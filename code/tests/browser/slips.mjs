// What a reader does by accident or on a small screen: a double click, a jump, a tap beside the target, a number that is too long.
import assert from "node:assert/strict";
import { drawn } from "./clock.mjs";
import { press } from "./editor-hands.mjs";
import { Visitor } from "./visitor.mjs";

const FIFO = "ch02-models/2.4-fifo-links";
const PHONE = { width: 390, height: 844, hasTouch: true, reducedMotion: "reduce" };
const answered = (page) => page.evaluate("Object.keys(notebookProgress.get().cards).length");

async function doubleClicks({ open }) {
    const { page } = await open("review", { width: 1280, height: 800 });
    const chapter = page.getByRole("button", { name: /^4\. / });
    await chapter.click();
    for (let count = 1; count <= 8; count += 1) {
        await page.getByRole("button", { name: "Show the answer" }).dblclick();
        await page.getByRole("button", { name: "Good" }).dblclick();
        assert.deepEqual([await answered(page), await chapter.getAttribute("aria-pressed")], [count, "true"]);
    }
}

async function anotherTime({ open }) {
    const { page } = await open("review");
    await page.getByText("Pick a chapter to begin").waitFor();
    await page.evaluate(`notebookCards.cards.length = 0;
        freshTask = () => Promise.reject(new Error("it is offline"));
        notebookProgress.set(({ read }) => (read["${FIFO}"] = 1));
        new Review(document.getElementById("review-cards")); 0`);
    await press(page, "Ask me another time");
    await page.getByText("Pick a chapter to begin").waitFor();
    assert.equal(await answered(page), 0);
}

async function jumps({ open }) {
    const { page } = await open("zoo/logs", PHONE);
    for (const top of [3000, 3400, 3300, 2500]) {
        await page.evaluate((top) => scrollTo({ top, behavior: "instant" }), top);
        await drawn(page);
        assert.equal((await page.locator("#mdbook-menu-bar").boundingBox()).y, 0);
    }
}

async function onAPhone({ open }) {
    const lab = await Visitor.arrive((await open(FIFO, PHONE)).page, "fifo-link");
    await lab.rewind();
    await lab.actAndPause(/^Link/, "Cut the link");
    assert.ok((await lab.box.getByLabel("Event", { exact: true }).boundingBox()).width > 200, "Undo leaves the slider its room");
    await lab.stepTo(/is lost/);
    await lab.box.locator(".stage-lost .stage-target").first().tap();
    await press(lab.box.locator(".lab-hands"), "Heal the link");
    await lab.more();
    await lab.box.getByLabel("Seed", { exact: true }).fill("9".repeat(23));
    await lab.box.getByLabel("Seed", { exact: true }).press("Enter");
    await lab.sees(".lab-message", /^That seed is too large/);
}

async function calendarWords({ open }) {
    const lab = await Visitor.arrive((await open("ch08-case-studies/8.1-collaboration", PHONE)).page, "map-crdt");
    await lab.enter("Break it");
    await lab.more();
    await lab.sees(".lab-status", /"11:00".*"10:00"/);
}

const TESTS = {
    "a double click in the review presses one button": doubleClicks,
    "a question that could not be generated is put off without a grade": anotherTime,
    "the title bar stays at the top after a jump": jumps,
    "on a phone, a lab keeps its slider, heals a link at a lost packet, and refuses a huge seed": onAPhone,
    "the verdict on a calendar has the values that are drawn": calendarWords,
};

export async function testSlips(tools) {
    for (const [name, body] of Object.entries(TESTS)) await tools.test(`slips: ${name}`, () => body(tools));
}
