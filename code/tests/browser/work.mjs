// A reader's work survives a reload, a link, and a move to another browser.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { drawn, skip } from "./clock.mjs";
import { codeOf, inView, press, retype } from "./editor-hands.mjs";
import { sweep } from "./sweeps.mjs";
import { Visitor } from "./visitor.mjs";

const FIFO = "ch02-models/2.4-fifo-links";
const RAFT = "ch06-consensus/6.2-raft";
const ORDERING = "ch04-broadcast/4.3-ordering";
const QUORUMS = "ch05-replication/5.2-quorums";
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

/** Scrolls to a paragraph, and returns a function that asserts that it is in that place again. */
async function readAt(paragraph) {
    const top = () => paragraph.evaluate((element) => element.getBoundingClientRect().top);
    await paragraph.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 100));
    await drawn(paragraph.page());
    const before = await top();
    return async (when) => {
        await drawn(paragraph.page());
        assert.ok(await paragraph.isVisible(), `the paragraph is folded after ${when}`);
        const now = await top();
        assert.ok(Math.abs(now - before) < 3, `after ${when}, the paragraph is at ${now} and not at ${before}`);
    };
}

async function backToParagraph({ open }) {
    const { page } = await open(RAFT, { isFirstVisit: true, reducedMotion: "reduce" });
    const lab = await Visitor.arrive(page, "raft");
    await lab.press("Next");
    await lab.more();
    await page.waitForURL(/step=1/);
    await placeOf(lab);
    await page.getByRole("button", { name: "Show more: Why Raft is safe" }).click();
    const isThere = await readAt(page.locator("#leader-completeness + p"));
    const live = page.locator("#lab-raft.lab-live");
    await page.reload();
    await live.waitFor();
    await isThere("a reload");
    assert.ok(await lab.box.locator(".lab-more").isVisible());

    await page.evaluate("window.isSameDocument = true; location.hash = 'exercise-18'");
    await drawn(page);
    await page.goBack();
    await isThere("Back within the page");
    assert.ok(await page.evaluate("window.isSameDocument"), "the lab's own address needs no reload");

    await page.locator("#exercise-18 ~ details.solution > summary").first().press("Enter");
    const isInSolution = await readAt(page.locator("#exercise-18 ~ details.solution > p").nth(2));
    await page.locator("nav > a.next").first().dispatchEvent("click");
    await page.waitForURL((url) => !url.pathname.endsWith(`${RAFT}.html`));
    await page.goBack();
    await live.waitFor();
    await isInSolution("Back from another page");
}

async function belowFold({ open }) {
    const { page } = await open("glossary", { isFirstVisit: true, width: 390 });
    await visit(page, `${FIFO}.html#what-a-fifo-link-guarantees`);
    await page.locator("details.solution > summary").first().press("Enter");
    await Visitor.arrive(page, "fifo-link");
    const isThere = await readAt(page.locator("#lab-fifo-link ~ p").first());
    await page.reload();
    await page.locator("#lab-fifo-link.lab-live").waitFor();
    await isThere("a reload");
    assert.equal(await page.locator("details.solution[open]").count(), 1);
}

async function twoLabs({ open }) {
    const { page } = await open(QUORUMS, { reducedMotion: "reduce" });
    const replicas = (await Visitor.arrive(page, "quorums")).box.getByRole("slider", { name: "replicas" });
    await replicas.fill("7");
    await page.waitForURL(/replicas=7/);
    const shared = page.url();
    const speed = (await Visitor.arrive(page, "quorum")).box.getByLabel("speed");
    await speed.selectOption("fast", { force: true });
    await page.waitForURL(/speed=4/);
    await page.evaluate("location.hash = 'read-repair'");
    await drawn(page);
    await page.reload();
    await Visitor.arrive(page, "quorum");
    assert.equal(await speed.inputValue(), "4");
    await Visitor.arrive(page, "quorums");
    assert.equal(await replicas.inputValue(), "7");

    // A pasted link leads to its lab, wherever the reader is.
    await readAt(page.locator("#check-yourself"));
    await Promise.all([page.waitForEvent("load"), page.evaluate((url) => location.assign(url), shared.replace("replicas=7", "replicas=8"))]);
    await inView(page.locator("#lab-quorums.lab-live"));
    assert.equal(await replicas.inputValue(), "8");
}

async function storyPlaysOn({ open }) {
    const { page } = await open(RAFT);
    const lab = await Visitor.arrive(page, "raft");
    // The step must not finish before the reload, however slow the machine is.
    await page.evaluate("stopRealTime(true)");
    for (let step = 1; step < 8; step += 1) await lab.press("Next");
    await page.waitForURL(/at=1985000000&.*step=7/);
    await page.reload();
    await lab.sees(".lab-count", /Step 8 of/);
    await drawn(page);
    await skip(page, 100, 60);
    const { shown } = await placeOf(lab);
    await page.emulateMedia({ reducedMotion: "reduce" });
    for (const name of ["Back", "Next"]) await lab.press(name);
    assert.deepEqual(shown, (await placeOf(lab)).shown, "the step has played to its end");
}

async function eventByHand({ open }) {
    const { page } = await open(FIFO, { reducedMotion: "reduce" });
    const lab = await Visitor.arrive(page, "fifo-link");
    await lab.enter("Be the network");
    for (let event = 0; event < 5; event += 1) await lab.press("Next event");
    // The earlier of these events have the same time.
    for (const steps of [2, 1, 1, 1]) {
        for (let step = 0; step < steps; step += 1) await lab.press("One event back");
        const { shown } = await placeOf(lab);
        await page.reload();
        assert.deepEqual((await placeOf(await Visitor.arrive(page, "fifo-link"))).shown, shown);
    }
}

/** The pages with forms, each with a field of such a form. */
const FORMS = {
    "ch04-broadcast/4.1-logical-time": "#exercise-12 + .task .stamps input",
    [ORDERING]: ".arrivals.stamps:last-child input",
    [RAFT]: "#check-exercise-18 input",
};

/** Opens a page, and returns the second field of its form. */
async function fieldOn(page, path) {
    await visit(page, `${path}.html`);
    const field = page.locator(FORMS[path]).nth(1);
    await field.evaluate((input) => input.closest("details")?.setAttribute("open", ""));
    return field;
}

async function typedAnswers({ open }) {
    const { page } = await open("review");
    for (const path of Object.keys(FORMS)) await (await fieldOn(page, path)).fill(`1,${path.length}`);
    const otherTab = await page.context().newPage();
    await otherTab.goto(new URL("../review.html", page.url()).href);
    const buffer = await savedFile(otherTab);
    const { page: other } = await open("review");
    await load(other, buffer, "3 forms with your answers");
    for (const path of Object.keys(FORMS)) assert.equal(await (await fieldOn(other, path)).inputValue(), `1,${path.length}`, path);
}

async function fileOfVersion3({ open }) {
    const { page } = await open("review");
    const buffer = await readFile(new URL("progress-version-3.json", import.meta.url));
    const file = JSON.parse(buffer);
    await load(page, buffer, "3 forms with your answers");
    const saved = JSON.parse(await savedFile(page));
    for (const part of ["answers", "places"]) assert.deepEqual(saved[part], file[part], part);

    const name = `${RAFT} Exercise 18`;
    const { at } = file.answers[name];
    const merged = async (texts, time, says = "1 form with") => {
        await load(page, Buffer.from(JSON.stringify({ ...file, answers: { [name]: { texts, at: time } } })), says);
        return (await page.evaluate("notebookProgress.get().answers"))[name].texts.slice(0, 3);
    };
    assert.deepEqual(await merged(["older", "older", "older"], at - 1), ["1", "2", "older"]);
    assert.deepEqual(await merged(["newer", "", ""], at + 1), ["newer", "2", "older"]);
    assert.deepEqual(await merged([7], at + 2, "not a list of answers"), ["newer", "2", "older"]);
    for (const path of Object.keys(FORMS)) assert.notEqual(await (await fieldOn(page, path)).inputValue(), "", path);
}

const TESTS = {
    [sweep("a file carries drafts in both languages, the chosen one, the place in a lab and the settings")]: wholeFile,
    "a file of version 1 loads, and a damaged one changes nothing and is refused beside its button": olderAndDamagedFiles,
    "a file of version 2 loads whole, is saved again, and replaces a draft only after asking": fileOfVersion2,
    "an edit of a link's code survives a reload, and replaces no draft": editedLink,
    "the address of a lab has its mode and its moment": placeInLab,
    "Back and a reload return to a paragraph in a fold, after a lab was used": backToParagraph,
    "a reload returns to a paragraph below a solution and a lab, and not to the address's heading": belowFold,
    "two labs of a page keep their settings, and a pasted link leads to its lab": twoLabs,
    "a step of a story plays after a reload": storyPlaysOn,
    "a reload in Be the network shows the same event": eventByHand,
    "typed answers outlast their tab, and travel in the file": typedAnswers,
    "a file of version 3 loads whole, and the more recent answers win": fileOfVersion3,
};

export async function testWork(tools) {
    for (const [name, body] of Object.entries(TESTS)) await tools.test(`work: ${name}`, () => body(tools));
}
