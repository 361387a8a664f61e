// Run buttons of a published copy: pages from a server that only has files, and a stand-in for the Rust
// Playground. With DISTSYS_FULL, every snippet of the notebook is run, else a few.
// @ts-check
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { AT_LENGTH } from "./clock.mjs";
import { serveFiles } from "./judged-edits.mjs";
import { startPlayground } from "./playground.mjs";
import { execute, ROOT } from "./programs.mjs";
import { editorIn } from "./snippets.mjs";

/** Of these pages, the first snippet is run where not all are. */
const FEW = ["ch01-introduction/1.2-computer-networking", "ch06-consensus/6.2-raft", "my-code"];
/** Each of them compiles within the budget with a tenth less. budget.mjs measures the time itself. */
const MOST_BYTES_OF_FEW = 100_000;
/** The only program that exceeds a limit on time on every machine. */
const ENDLESS = "fn main() { loop { std::hint::spin_loop(); } }";

/** Builds the notebook, and returns its folder. */
async function build() {
    const { stdout } = await execute("cargo", ["book", "build"], { cwd: ROOT });
    return /The notebook is in (.*)\.\n$/.exec(stdout)?.[1] ?? assert.fail(`the build names no folder:\n${stdout}`);
}

/** Serves a built notebook, and returns the tools for its tests. */
export async function publish({ newPage }) {
    const folder = process.env.SITE ?? (await build());
    // The site is not at the root of its server, where an absolute link would happen to work.
    const url = `${(await serveFiles(dirname(folder))).url}${basename(folder)}/`;
    let started;
    const playground = () => (started ??= startPlayground(join(folder, "../playground/stand-in"), join(ROOT, "code/Cargo.lock")));
    /** Opens a page whose requests to the real Playground go to the stand-in. */
    const visit = async (path, site = url) => {
        const [page, standIn] = await Promise.all([newPage(), playground()]);
        // On a busy machine, the page's limit in wall time would expire.
        await page.addInitScript(() => (AbortSignal.timeout = () => new AbortController().signal));
        await page.context().route("https://play.rust-lang.org/**", (route) => forward(route, standIn.url));
        await page.goto(`${site}${path}.html`);
        return page;
    };
    return { folder, url, playground, visit };
}

/** @param {import("playwright-core").Route} route @param {string} standIn */
async function forward(route, standIn) {
    const request = route.request();
    const limit = request.postData()?.includes(ENDLESS) ? "?seconds=1" : "";
    const answer = await fetch(standIn + new URL(request.url()).pathname + limit, {
        method: request.method(),
        headers: { "Content-Type": "application/json" },
        body: request.postData(),
    });
    // Without its header, a browser shows a page no answer.
    if (!answer.headers.has("Access-Control-Allow-Origin")) return route.abort();
    await route.fulfill({ status: answer.status, body: await answer.text(), headers: Object.fromEntries(answer.headers) });
}

/** Runs a snippet as it is and after a harmless edit, and returns the bytes that it sends. */
async function runBoth(snippet) {
    const fails = /compile_fail/.test((await snippet.locator("code").first().getAttribute("class")) ?? "");
    const first = await press(snippet);
    if (first.recorded) assert.deepEqual(first.sent, [], "a recorded output asks nobody");
    check(first.text, fails);
    if ((await snippet.locator("code.editable").count()) === 0) return first.sent;
    await append(snippet, "// edited");
    const { text, recorded, sent } = await press(snippet);
    assert.ok(!recorded && sent.length > 0, "an edited snippet is compiled");
    check(text, fails);
    if (first.recorded) assert.equal(text, first.text, "the Playground prints what was recorded");
    return sent;
}

export async function testPublished({ all, folder, newPage, visit, test }) {
    await test("a published page has the figure and no lab", async () => {
        const page = await newPage();
        await page.goto(pathToFileURL(join(folder, "manual/showing.html")).href);
        const box = page.locator("[data-program]").first();
        await box.scrollIntoViewIfNeeded();
        assert.match(await box.locator("figcaption").innerText(), /satisfies every guarantee/);
        assert.equal(await box.getAttribute("data-chapter"), null);
    });

    const htmlOf = (path) => readFileSync(join(folder, `${path}.html`), "utf8");
    const pages = readdirSync(folder, { recursive: true }).flatMap((file) => /^(?!print|index)(.*)\.html$/.exec(file)?.[1] ?? []);
    for (const path of all ? pages.filter((path) => htmlOf(path).includes('class="playground"')) : FEW) {
        await test(`published: ${path}: a snippet answers as it is, and runs after an edit`, async () => {
            const page = await visit(path);
            // Some snippets are in folded solutions.
            await page.locator("details").evaluateAll((all) => all.forEach((it) => it.setAttribute("open", "")));
            const [first, ...others] = await page.locator(".playground").all();
            const [bytes] = await runBoth(first);
            if (FEW.includes(path)) assert.ok(bytes <= MOST_BYTES_OF_FEW, `${bytes} bytes are sent: run \`.ci/run budget\``);
            for (const snippet of all ? others : []) await runBoth(snippet);
        });
    }

    await test("published: a snippet carries only what it uses, until an edit names more", async () => {
        const page = await visit("ch03-time/3.1-physical-clocks");
        await page.locator("details").evaluateAll((all) => all.forEach((it) => it.setAttribute("open", "")));
        const snippet = page.locator(".playground:has(code.editable[class*=library-])").first();
        const sizeAfter = async (/** @type {string} */ line) => {
            await append(snippet, line);
            const { text, sent } = await press(snippet);
            check(text, false);
            assert.equal(sent.length, 1);
            return sent[0];
        };
        const narrow = await sizeAfter("// edited");
        const name = await page.evaluate("Object.values(notebook.narrow)[0].lacks.find((it) => /^[a-z]\\w{4}/.test(it))");
        assert.ok((await sizeAfter(`#[allow(unused)] mod ${name} {}`)) > narrow + 500);
    });

    await test("published: a refusal of the Playground is told in words", async () => {
        const page = await visit(FEW[0]);
        const snippet = page.locator(".playground:visible").first();
        const edit = (/** @type {string} */ code) =>
            snippet.locator("code.editable").evaluate((element, code) => {
                /** @type {any} */ (window).ace.edit(element).setValue(code, -1);
            }, code);
        await editorIn(snippet);
        await edit(ENDLESS);
        assert.match((await press(snippet)).text, /^The Rust Playground gave up: it has 10 s/);
        await edit(`fn main() {}\n// ${"x".repeat(1 << 20)}`);
        assert.match((await press(snippet)).text, /^This snippet is too long/);
        await edit('fn main() { println!("first"); panic!("second"); }');
        assert.match((await press(snippet)).text, /^first\n+thread .* panicked at .*\nsecond$/);
        await edit("#[test]\nfn one_and_one() { assert_eq!(1 + 1, 2); }");
        assert.match((await press(snippet)).text, /test one_and_one \.\.\. ok/);
    });
    await test("published: a block says before the click that the Playground cannot run it, and the others run", async () => {
        const page = await visit(FEW[0]);
        // As mdBook renders blocks without a `main`.
        const block = ([words, code]) => `<pre class="playground"><code class="language-rust ${words}">#![allow(unused)]\nfn main() {\n${code}\n}</code></pre>`;
        const blocks = [
            ["local-only", ""],
            ["needs-rare", ""],
            ["needs-rand@0.10", 'extern crate rand; println!("distsys");'],
            ["unwrapped", 'println!("{}", Some(7).ok_or(0)?); Ok::&lt;(), u8>(())'],
            ["unwrapped", "#[test] fn it() {}"],
            ["needs-rand@0.1", ""],
        ];
        await page.route("**/*.html", (route) => route.fulfill({ contentType: "text/html", body: htmlOf(FEW[0]).replace("<main>", `<main>${blocks.map(block).join("")}`) }));
        await page.route("**/meta/crates", (route) => route.fulfill({ json: { crates: [{ id: "rand", version: "0.10.1" }] } }));
        await page.reload();
        await page.getByText("lacks the crate rare").waitFor();
        await page.getByText("has rand 0.10.1 instead of 0.1,").waitFor();
        assert.equal(await page.locator(".playground + .quiet-note").count(), 3);
        assert.match((await press(page.locator(".playground").nth(5))).text, /^The Rust Playground cannot run/);
        const outputs = [];
        for (const i of [0, 2, 3, 4]) outputs.push((await press(page.locator(".playground").nth(i))).text);
        assert.match(outputs.join("|"), /^The Rust Playground cannot run.*\|distsys\|7\|.*test it \.\.\. ok/s);
    });
}

/** @param {string} text @param {boolean} fails whether the snippet shows a compile error */
function check(text, fails) {
    if (fails) assert.match(text, /error\[E\d+\]/);
    else assert.doesNotMatch(text, /^error|panicked|Playground|refused|^No output$/m);
}

/** Adds a line to a snippet. @param {import("playwright-core").Locator} snippet @param {string} line */
async function append(snippet, line) {
    await editorIn(snippet);
    await snippet.locator("code.editable").evaluate((element, line) => {
        const editor = /** @type {any} */ (window).ace.edit(element);
        editor.setValue(`${editor.getValue()}\n${line}`, -1);
    }, line);
}

/** Presses Run, and returns what is shown and the size of each program sent. @param {import("playwright-core").Locator} snippet */
async function press(snippet) {
    const sent = [];
    const noteSize = (request) => request.url().endsWith("/evaluate.json") && sent.push(Buffer.byteLength(request.postDataJSON().code));
    snippet.page().on("request", noteSize);
    await snippet.locator(".play-button").click();
    const result = snippet.locator(".result:not([aria-busy=true])");
    await result.waitFor(AT_LENGTH);
    snippet.page().off("request", noteSize);
    const note = result.locator(".note");
    const recorded = (await note.count()) > 0;
    const text = await result.evaluate((box) => [...box.childNodes].map((it) => (it instanceof Text ? it.data : "")).join(""));
    return { text: text.trim(), recorded, sent };
}
