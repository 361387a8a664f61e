// Tests of the editor itself: listings, drafts, links and tools. None compiles anything; editing.mjs has those that do.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import { drawn } from "./clock.mjs";
import { codeOf, inView, opened, press, retype, stateOf } from "./editor-hands.mjs";
import { sweep } from "./sweeps.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {import("playwright-core").Locator} Locator
 * @typedef {object} Tools
 * @property {(path: string, how?: { theme?: string, width?: number, height?: number }) => Promise<{ page: Page, troubles: string[] }>} open
 * @property {(name: string, body: () => Promise<void>) => Promise<void>} test
 * @property {(page: Page, part?: string) => Promise<string[]>} barriers
 */

const SRC = new URL("../../../src/", import.meta.url);
const FIFO = "ch02-models/2.4-fifo-links";
const FIFO_KEY = "notebook-rust-edit / code/src/algorithms/link/fifo.rs";
const source = (/** @type {string} */ path) => readFileSync(new URL(path, SRC), "utf8");

/** Opens the solution of exercise 4 by the address that the front page uses. @param {Page} page */
async function solution(page) {
    await page.goto(new URL("#edit=fifo_link&find=while", page.url()).href);
    const box = page.locator("[data-name=fifo_link]");
    await box.locator(".cm-content").waitFor();
    return box;
}

/** @param {Locator} box @returns {Promise<string>} */
async function copiedLink(box) {
    await box.page().context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await press(box, "Copy link");
    await box.getByText("Copied a link").waitFor();
    return box.page().evaluate("navigator.clipboard.readText()");
}

/** @param {Tools} tools */
export async function testEditor(tools) {
    for (const part of [testListings, testDrafts, testLinks, testTools]) await part(tools);
}

/** @param {Tools} tools */
async function testListings({ open, test }) {
    await test("editor: a click puts the cursor into the clicked word, which keeps its height, and early keys are not lost", async () => {
        const { page, troubles } = await open(FIFO, { width: 1280, height: 800 });
        const box = page.locator("details.solution").first();
        /** @type {Promise<import("playwright-core").Route>} */
        const held = new Promise((hold) => void page.route("**/edit/slot.js", hold));
        await box.locator("> summary").click();
        const word = box.locator(".algorithm .hljs-keyword", { hasText: "while" });
        await word.evaluate((it) => it.scrollIntoView({ block: "center", behavior: "instant" }));
        // Until the click, the opened fold may still align its columns, and Playwright may scroll.
        await word.evaluate((it) => addEventListener("pointerdown", () => Reflect.set(window, "clicked", it.getBoundingClientRect().toJSON()), { once: true }));
        await word.click({ position: { x: 1, y: 5 } });
        /** @type {DOMRect} */
        const before = await page.evaluate("clicked");
        await page.keyboard.type("s; ");
        await (await held).continue();
        assert.match(await codeOf(box), /\n {8}s; while let/);
        await drawn(page);
        const after = await box.locator(".tok-keyword", { hasText: "while" }).boundingBox();
        assert.ok(before && after && Math.abs(after.y - before.y) < 4, `from ${before?.y} to ${after?.y}`);
        assert.equal(await box.locator(".algorithm pre:visible").count(), 0, "the Rust is shown once");
        await page.emulateMedia({ media: "print" });
        assert.ok(await word.isVisible());
        await page.emulateMedia({ media: "screen" });
        await press(box, "Close");
        await box.locator(".why summary").first().click();
        assert.equal(await box.locator(".cm-editor").count(), 0, "a mark opens no editor");
        // The editor is loaded now, so it opens between the two clicks.
        await box.locator(".listing-edited .hljs-keyword", { hasText: "while" }).dblclick();
        const { text, from, to } = await stateOf(box);
        assert.equal(text.slice(from, to), "while");
        assert.deepEqual(troubles, []);
    });

    const lessons = readdirSync(SRC, { recursive: true, encoding: "utf8" }).filter((path) => /^ch.*\.md$/.test(path) && source(path).includes("{{#edit"));
    for (const lesson of lessons) {
        await test(sweep(`editor: every listing opens at its own lines (${lesson})`, lesson.includes("6.2-five-bugs")), async () => {
            const { page, troubles } = await open(lesson.replace(/\.md$/, ""));
            await page.evaluate(() => {
                document.querySelectorAll("details:not(.why *, .run *)").forEach((it) => it.setAttribute("open", ""));
                document.querySelectorAll(".algorithm").forEach((it) => it.setAttribute("data-shows", "Rust"));
            });
            const listings = await page.locator("code.opens-editor").all();
            assert.equal(listings.length > 0, source(lesson).includes("```rust,ignore"));
            const plain = (/** @type {string} */ code) => code.replace(/#\[(derive|serde).*|\s/g, "");
            for (const listing of listings) {
                const listed = await listing.evaluate((/** @type {HTMLElement} */ code) => {
                    getSelection()?.selectAllChildren(code);
                    code.click();
                    return code.textContent ?? "";
                });
                const { text, from, to } = await stateOf(page.locator("main"));
                assert.equal(plain(text.slice(from, to)), plain(listed));
                await page.locator(".program-head > button").dispatchEvent("click");
            }
            assert.deepEqual(troubles, []);
        });
    }
}

/** @param {Tools} tools */
async function testDrafts({ open, test }) {
    await test("editor: all editors and listings of a file share a draft, which outlasts its tab", async () => {
        const { page } = await open("ch06-consensus/6.2-raft-in-nine-parts");
        const other = await page.context().newPage();
        await other.goto(new URL("6.2-five-bugs.html", page.url()).href);
        const first = await opened(page.locator("[data-name=raft]"));
        const second = await opened(page.locator("[data-name='raft.2']"));
        const listed = (await other.locator("code.opens-editor").first().innerText()).split("\n")[0];
        await retype(second, listed, `${listed} // <b>mine</b>`);
        await first.getByRole("button", { name: "log.rs" }).click();
        assert.equal(await codeOf(first), await codeOf(second));
        const edited = other.locator(".listing-edited code", { hasText: "<b>mine</b>" });
        await edited.waitFor();
        await page.close();
        await other.reload();
        await edited.click();
        assert.match(await codeOf(other.locator("main")), /mine/);
        await press(other.locator("main"), "Undo changes");
        assert.deepEqual(await other.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith("notebook-rust"))), []);
    });

    await test("editor: the drafts of release 00d825d5 open, and a starter's is its own", async () => {
        /** @type {Record<string, string>} */
        const stored = JSON.parse(readFileSync(new URL("drafts-version-1.json", import.meta.url), "utf8"));
        const [starter, harness, python] = Object.values(stored);
        const { page } = await open(FIFO);
        await page.evaluate((stored) => void Object.assign(localStorage, stored), stored);
        await page.reload();
        const box = await opened(page.locator(".editable-program", { hasText: "Continue your draft" }));
        assert.equal(await codeOf(box), starter);
        await box.getByRole("button", { name: "test harness" }).click();
        assert.equal(await codeOf(box), harness);
        assert.equal(await (await solution(page)).locator(".edited").count(), 0);
        await page.goto(new URL("../python/fifo-link.html", page.url()).href);
        assert.equal(await codeOf(page.locator("main")), JSON.parse(python).text);
    });

    await test("editor: it says so if a draft's original has changed, or the draft cannot be stored", async () => {
        const { page } = await open(FIFO);
        const box = await solution(page);
        await page.keyboard.type("if");
        await page.route("**/bundles/*.js", async (route) => route.fulfill({ contentType: "text/javascript", body: (await (await route.fetch()).text()).replace("For a system", "For a group") }));
        await page.reload();
        await press(box, "Keep my draft");
        assert.match(await codeOf(box), /For a system.* if let/s);
        assert.equal(await box.locator(".program-notice").count(), 0);
        await page.evaluate(() => {
            Storage.prototype.setItem = () => { throw new Error("full"); };
        });
        await page.keyboard.type("x");
        await box.getByText("cannot store your draft").waitFor();
        assert.ok(await page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true }))), "leaving needs consent");
    });
}

/** @param {Tools} tools */
async function testLinks({ open, test }) {
    await test("editor: a link shows its edit, but neither runs it nor replaces a draft unasked", async () => {
        const { page } = await open(FIFO);
        const box = await solution(page);
        await page.keyboard.type("if");
        const link = await copiedLink(box);
        await retype(box, "if let", "/* mine */ while let");
        const stored = () => page.evaluate((key) => localStorage.getItem(key) ?? "", FIFO_KEY);
        await page.goto(link.slice(0, -40));
        await box.getByText("the link is incomplete").waitFor();
        await page.goto(link);
        assert.equal(await box.locator(".cm-deletedText").innerText(), "while");
        assert.equal(await box.locator(".program-output[aria-busy]").count(), 0);
        page.once("dialog", (dialog) => void dialog.dismiss());
        await press(box, "Keep as my draft");
        assert.match(await stored(), /mine/);
        page.once("dialog", (dialog) => void dialog.accept());
        await press(box, "Keep as my draft");
        assert.match(await stored(), / {8}if let/);
    });

    await test("editor: a notice calls the code of a link a draft or an edit only while it is one", async () => {
        const { page } = await open(FIFO);
        const box = page.locator("[data-name=fifo_link]");
        const notices = () => box.locator(".program-notice span").allInnerTexts();
        const follow = async () => {
            await page.goto(new URL("#edit=fifo_link&find=while+let&put=if+let", page.url()).href);
            await box.getByText("We have changed one word").waitFor();
        };
        await follow();
        await press(box, "Undo changes");
        assert.deepEqual(await notices(), []);
        await retype(box, "while let", "/* mine */ while let");
        assert.match(String(await notices()), /is now your draft/);
        await follow();
        await press(box, "Undo changes");
        assert.deepEqual(await notices(), ["This is the original code. You have another draft of fifo.rs."]);
        await retype(box, "while let", "/* further */ while let");
        assert.match(String(await notices()), /only this page's address has this edit/);
        page.once("dialog", (dialog) => void dialog.accept());
        await press(box, "Keep as my draft");
        await press(box, "Undo changes");
        assert.deepEqual(await notices(), []);
    });

    await test("editor: a link to Python opens as a further draft", async () => {
        const { page } = await open("python/fifo-link");
        const box = page.locator(".python-project");
        await retype(box, "import", "linked");
        const link = await copiedLink(box);
        await retype(box, "linked", "mine");
        await page.goto(link);
        await box.getByText("comes from a link").waitFor();
        await retype(box, "linked", "edited");
        assert.equal(await box.locator("option").count(), 2);
    });

    await test("editor: any text survives a link, and a link that is cut short or too large is refused", async () => {
        const scripts = `${source("../code/web/edit/libraries.js")}\n${source("../code/web/edit/links.js")}\nEditLink`;
        const links = runInNewContext(scripts, { atob, btoa, TextDecoder, TextEncoder, URLSearchParams });
        const pieces = ["fn ", "\n", "ü", "🦀", "\ud800", '"', "\\", "&code=", "#", "%", "\0"];
        let seed = 1;
        const below = (/** @type {number} */ limit) => (seed = (seed * 48271) % 0x7fffffff) % limit;
        for (let round = 0; round < 200; round++) {
            const text = Array.from({ length: below(60) }, () => pieces[below(pieces.length)]).join("");
            const fragment = links.fragment(`a${pieces[7 + below(3)]}`, { "::a": text });
            assert.equal(links.read(fragment).files.get("::a"), text);
            assert.equal(links.read(fragment.slice(0, below(fragment.length - 3))).files, undefined);
        }
        for (const text of ["a".repeat(2_000_000), 7]) assert.ok(links.read(links.fragment("a", { "": text })).isDamaged);
    });
}

/** @param {Tools} tools */
async function testTools({ open, test, barriers }) {
    await test("editor: a starter opens at its first gap, and leads to its types", async () => {
        const { page } = await open("ch08-case-studies/8.1-collaboration");
        const box = await opened(page.locator(".editable-program[data-draft]"));
        await inView(box.locator(".cm-line", { hasText: "TODO: A read" }));
        await box.locator(".cm-line", { hasText: "fn on_request" }).getByText("MapRequest").click({ modifiers: ["ControlOrMeta"] });
        await inView(box.locator(".cm-line", { hasText: "pub enum MapRequest" }));
        const types = await codeOf(box);
        assert.match(types, /pub type Timestamp/);
        assert.match(types, /pub struct PerNode.*pub fn iter/s, "a comment names this type");
        assert.match(types, /pub struct BTreeMap.*fn insert.*fn remove.*fn contains_key/s);
        assert.doesNotMatch(types, /MultiValueMap/);
        await page.keyboard.type("x");
        assert.equal(await codeOf(box), types);
        await box.getByRole("button", { name: "your code" }).click();
        await inView(box.locator(".cm-line", { hasText: "TODO: A read" }));
        await page.goto(new URL("../ch02-models/2.3-nodes-and-networks.html", page.url()).href);
        const roles = await (await opened(box)).locator(".program-tabs small").allInnerTexts();
        assert.deepEqual([...new Set(roles)], ["your code", "library, read-only", "supporting code", "test helper", "test harness"]);
    });

    await test("editor: a draft opens at the reader's first change", async () => {
        const { page } = await open(FIFO);
        const box = await opened(page.locator(".editable-program[data-draft]").first());
        await retype(box, "// TODO: Buffer the message.", "let mine = 1; //");
        await page.reload();
        const { text, from } = await stateOf(await opened(box));
        assert.match(text.slice(from).split("\n")[0], /mine/);
        await inView(box.locator(".cm-line", { hasText: "let mine" }));
    });

    await test("editor: Stop and a new Run abort the old run, whose verdict is not shown", async () => {
        const { page } = await open(FIFO);
        const box = await solution(page);
        // This judge answers only when it is aborted.
        await page.evaluate(`signals = []; void (judgeProgram = (program, files, { signal }) => new Promise((answer) => {
            signals.push(signal);
            signal.onabort = () => answer({ outcome: "unjudged", headline: "Stopped." });
        }))`);
        await page.keyboard.press("Control+Enter");
        await press(box, "Run");
        assert.deepEqual(await page.evaluate("signals.map((it) => it.aborted)"), [true, false]);
        assert.equal(await box.locator(".report[data-outcome]").count(), 0);
        await press(box, "Stop");
        await box.locator(".report[data-outcome=unjudged]").waitFor();
        assert.equal(await page.locator(":focus").innerText(), "Run");
    });

    await test("editor: with --open and without a listing, it opens on sight at its --tab, and leaves the focus alone", async () => {
        const { page } = await open("ch06-consensus/6.2-five-bugs");
        await page.addInitScript(() => document.addEventListener("DOMContentLoaded", () => document.querySelector(".editable-program")?.setAttribute("data-open", "")));
        await page.reload();
        const box = page.locator("[data-open]");
        await box.scrollIntoViewIfNeeded();
        assert.equal(await box.locator(".program-tabs [aria-pressed=true] b").innerText(), "log.rs");
        assert.equal(await box.locator(":focus").count(), 0);
    });

    for (const theme of ["light", "rust", "coal", "navy", "ayu"]) {
        await test(sweep(`editor: all can use Find, Changes and Download on a phone (${theme})`, theme === "navy"), async () => {
            const { page, troubles } = await open(FIFO, { theme, width: 390 });
            const box = await solution(page);
            await page.keyboard.type("if");
            for (const key of ["ArrowRight", "Escape", "Tab"]) await page.keyboard.press(key);
            assert.equal(await page.locator(":focus").innerText(), "Run");
            await press(box, "Find");
            await page.keyboard.type("use std::\n");
            await inView(box.locator(".cm-searchMatch-selected"));
            await press(box, "Changes");
            await inView(box.locator(".cm-deletedText"));
            assert.deepEqual(await barriers(page, ".program-panel"), []);
            assert.ok(await box.evaluate((it) => it.scrollWidth <= it.clientWidth));
            const [download] = await Promise.all([page.waitForEvent("download"), press(box, "Download")]);
            assert.deepEqual([download.suggestedFilename(), readFileSync(await download.path(), "utf8")], ["fifo.rs", await codeOf(box)]);
            assert.deepEqual(troubles, []);
        });
    }
}
