// A reader's work survives a reload, a link, and a move to another browser.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { skip } from "./clock.mjs";
import { codeOf, inView, press, retype } from "./editor-hands.mjs";
import { sweep } from "./sweeps.mjs";
import { Visitor } from "./visitor.mjs";

const FIFO = "ch02-models/2.4-fifo-links";
const RAFT = "ch06-consensus/6.2-raft";
const INVITATION = "#edit=fifo_link&find=while+let&put=if+let";

/** Opens a page anew in the same browser, and returns the editor that the address names. */
async function visit(page, address) {
    const url = new URL(await page.evaluate("path_to_root") + address, page.url()).href;
    await page.goto("about:blank");
    await page.goto(url);
    return page.locator(".editable-program:has(.cm-content), .python-project");
}

async function savedFile(page) {
    await visit(page, "review.html");
    await page.getByText("Your progress as a file").click();
    const download = page.waitForEvent("download");
    await press(page, "Save to a file");
    return readFile(await (await download).path());
}

async function load(page, buffer, says) {
    await visit(page, "review.html");
    await page.getByLabel("File with your progress").setInputFiles({ name: "mine.json", mimeType: "application/json", buffer });
    await inView(page.locator(".review-file .review-message", { hasText: says }));
}

/** Returns what a lab shows, and its address once that has followed. */
async function placeOf({ box }) {
    await skip(box.page(), 1100);
    const shown = [await box.getAttribute("data-mode"), await box.locator(".lab-says").innerText(), await box.locator(".lab-told").textContent()];
    return { shown, address: box.page().url() };
}

async function sameAt({ open }, { shown, address }, name) {
    const { page } = await open("glossary");
    await page.goto(address);
    assert.deepEqual((await placeOf(await Visitor.arrive(page, name))).shown, shown);
}

async function wholeFile(tools) {
    const { page } = await tools.open(FIFO);
    await retype(await visit(page, `${FIFO}.html#edit=fifo_link-starter`), "TODO", "größer");
    await retype(await visit(page, `${FIFO}.html#edit=fifo_link`), "while let", "if let");
    await page.getByLabel("Only the lectures").check();
    const python = await visit(page, "python/fifo-link.html");
    await retype(python, "import", "older");
    await press(python, "Start again");
    await retype(python, "import", "newer");
    await python.getByLabel("Your drafts").selectOption({ index: 1 });
    await page.reload();
    assert.match(await codeOf(python), /older/);
    await visit(page, `${RAFT}.html`);
    const lab = await Visitor.arrive(page, "raft");
    await lab.press("Next");
    await skip(page, 100, 60);
    const { shown } = await placeOf(lab);
    const buffer = await savedFile(page);

    const { page: other } = await tools.open("review");
    await load(other, buffer, "4 drafts");
    assert.ok(await other.getByLabel("Only the lectures: leave out").isChecked());
    assert.ok(FIFO in await other.evaluate("notebookProgress.get().begun"), "the page is partly read");
    assert.match(await codeOf(await visit(other, `${FIFO}.html#edit=fifo_link-starter`)), /größer/);
    assert.match(await codeOf(await visit(other, "python/fifo-link.html")), /older/);
    await visit(other, `${RAFT}.html`);
    await Visitor.arrive(other, "raft");
    await Promise.all([other.waitForEvent("load"), other.getByRole("link", { name: "Go on where you stopped" }).click()]);
    assert.deepEqual((await placeOf(await Visitor.arrive(other, "raft"))).shown, shown);
}

async function olderAndDamagedFiles({ open }) {
    const { page } = await open("review");
    const released = await readFile(new URL("progress-version-1.json", import.meta.url));
    await load(page, released.subarray(0, 200), "it is damaged");
    await load(page, released, "1 section read, 1 exercise solved, 1 question answered, 1 draft,");
    const stored = await page.evaluate("JSON.stringify(localStorage)");
    const withDraft = { ...JSON.parse(released), version: 2, rust: { "edit a.rs": { text: "a" } }, places: {}, settings: {}, drafts: [7] };
    await load(page, Buffer.from(JSON.stringify(withDraft)), "Nothing was changed");
    assert.deepEqual(JSON.parse(await page.evaluate("JSON.stringify(localStorage)")), JSON.parse(stored));
}

/** Release 3e0de55a has saved this file. */
async function fileOfVersion2({ open }) {
    const { page } = await open("review");
    const released = await readFile(new URL("progress-version-2.json", import.meta.url));
    await load(page, released, "4 drafts");
    const then = JSON.parse(released);
    const now = JSON.parse(await savedFile(page));
    for (const part of ["begun", "labs", "drafts", "rust", "places", "settings"]) assert.deepEqual(now[part], then[part], part);

    await retype(await visit(page, `${FIFO}.html#edit=fifo_link`), " if let", " /* mine */ if let");
    for (const [answer, says, isKept] of [["dismiss", "has kept its own drafts of fifo.rs", true], ["accept", "4 drafts", false]]) {
        page.once("dialog", (dialog) => void dialog[answer]());
        await load(page, released, says);
        assert.equal((await codeOf(await visit(page, `${FIFO}.html#edit=fifo_link`))).includes("mine"), isKept);
    }
}

async function editedLink({ open }) {
    const { page } = await open(FIFO);
    page.on("dialog", (dialog) => void dialog.accept());
    const box = await visit(page, `${FIFO}.html${INVITATION}`);
    await retype(box, "if let", "/* mine */ while let");
    assert.match(await box.locator(".program-notice").innerText(), /is now your draft/);
    await page.reload();
    assert.match(await codeOf(box), /mine/);
    await retype(await visit(page, `${FIFO}.html${INVITATION}`), "if let", "/* further */ if let");
    assert.match(await box.locator(".program-notice").innerText(), /only this page's address has this edit/);
    await page.reload();
    assert.match(await codeOf(box), /further/);
    assert.match(await box.locator(".program-notice").innerText(), /only this page's address has this edit/);
    assert.match(await codeOf(await visit(page, `${FIFO}.html#edit=fifo_link`)), /mine/);
}

async function placeInLab(tools) {
    const { page } = await tools.open(RAFT, { reducedMotion: "reduce" });
    const lab = await Visitor.arrive(page, "raft");
    for (let step = 0; step < 3; step += 1) await lab.press("Next");
    const inStory = await placeOf(lab);
    assert.equal(inStory.shown[0], "story");
    await sameAt(tools, inStory, "raft");
    await lab.press("Take over");
    await lab.actAndPause("Node C", "Crash it");
    await lab.toEnd();
    await sameAt(tools, await placeOf(lab), "raft");
    await visit(page, `${FIFO}.html`);
    const link = await Visitor.arrive(page, "fifo-link");
    await link.enter("Predict");
    const { address } = await placeOf(link);
    await page.reload();
    assert.equal(await (await Visitor.arrive(page, "fifo-link")).box.getAttribute("data-mode"), "predict", address);
}

const TESTS = {
    [sweep("a file carries drafts in both languages, the chosen one, the place in a lab and the settings")]: wholeFile,
    "a file of version 1 loads, and a damaged one changes nothing and is refused beside its button": olderAndDamagedFiles,
    "a file of version 2 loads whole, is saved again, and replaces a draft only after asking": fileOfVersion2,
    "an edit of a link's code survives a reload, and replaces no draft": editedLink,
    "the address of a lab has its mode and its moment": placeInLab,
};

export async function testWork(tools) {
    for (const [name, body] of Object.entries(TESTS)) await tools.test(`work: ${name}`, () => body(tools));
}
