// Run buttons of a published copy: pages from a server that only has files, and a stand-in for the Rust
// Playground. `node test.mjs --all` runs every snippet of the notebook, else a few.
// @ts-check
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { startPlayground } from "./playground.mjs";
import { testEditing, testEditingUnderMdbook, visitor } from "./editing.mjs";
import { serveFiles } from "./judged-edits.mjs";
import { testLegibility } from "./legibility.mjs";
import { testPageJudge } from "./page-judge.mjs";
import { testPlaygroundFaults } from "./playground-faults.mjs";
import { editorIn } from "./snippets.mjs";
import { testPython } from "./python.mjs";
import { testReports } from "./reports.mjs";
import { testReviewFromDisk } from "./review.mjs";
import { testRunView } from "./run-view.mjs";
import { testSearch } from "./search.mjs";
import { testStockPython } from "./stock-python.mjs";

/** Of these pages, the first snippet is run where not all are. */
const FEW = ["ch01-introduction/1.2-computer-networking", "ch06-consensus/6.2-raft", "my-code"];
/** The only program that exceeds a limit on time on every machine. */
const ENDLESS = "fn main() { loop { std::hint::spin_loop(); } }";

/** Builds the notebook, and returns its folder. @param {string} root */
function build(root) {
    const built = spawnSync("cargo", ["book", "build"], { cwd: root, encoding: "utf8" });
    const folder = /The notebook is in (.*)\.\n$/.exec(built.stdout)?.[1];
    if (!folder) throw new Error(`the notebook cannot be built:\n${built.stderr}`);
    return folder;
}

/** The folder of the built notebook, once there is one. */
let builtSite = process.env.SITE;

/** Tests Python on a site that is not at the root of its server. @param {Parameters<typeof testPublished>[0]} tools */
export async function testPublishedPython({ root, browser, test }) {
    builtSite ??= build(root);
    const above = await serveFiles(dirname(builtSite));
    await testPython({ browser, test, url: `${above.url}${basename(builtSite)}/` });
    await testStockPython({ root, browser, test, site: builtSite });
    above.stop();
}

/**
 * @param {object} tools
 * @param {string} tools.root the folder of the notebook
 * @param {boolean} tools.all whether to run every snippet
 * @param {import("playwright-core").Browser} tools.browser
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 */
export async function testPublished({ root, all, browser, test }) {
    builtSite ??= build(root);
    const folder = builtSite;
    await testReviewFromDisk({ browser, folder, test });
    await testRunView({ browser, folder, test });
    await test("a published page has the figure and no lab", async () => {
        const [page, errors] = [await browser.newPage(), []];
        page.on("pageerror", (error) => errors.push(String(error)));
        await page.goto(pathToFileURL(join(folder, "manual/showing.html")).href);
        const box = page.locator("[data-program]").first();
        await box.scrollIntoViewIfNeeded();
        assert.match(await box.locator("figcaption").innerText(), /satisfies every guarantee/);
        assert.deepEqual([await box.getAttribute("data-chapter"), errors], [null, []]);
        await page.close();
    });
    const above = await serveFiles(dirname(folder));
    await testSearch({ browser, test, folder, url: `${above.url}${basename(folder)}/` });
    above.stop();
    const site = await serveFiles(folder);
    await testLegibility({ browser, folder, test, url: site.url });
    await testPlaygroundFaults({ browser, test, url: site.url });
    const playground = await startPlayground(join(folder, "../playground/stand-in"), join(root, "code/Cargo.lock"));
    const context = await browser.newContext();
    // The stand-in has its own limit. On a busy machine, the page's limit in wall time would expire before it.
    await context.addInitScript(() => (AbortSignal.timeout = () => new AbortController().signal));
    await context.route("https://play.rust-lang.org/**", async (route) => {
        const request = route.request();
        const limit = request.postData()?.includes(ENDLESS) ? "?seconds=1" : "";
        const answer = await fetch(playground.url + new URL(request.url()).pathname + limit, {
            method: request.method(),
            headers: { "Content-Type": "application/json" },
            body: request.postData(),
        });
        // Without its header, a browser shows a page no answer.
        if (!answer.headers.has("Access-Control-Allow-Origin")) return route.abort();
        await route.fulfill({ status: answer.status, body: await answer.text(), headers: Object.fromEntries(answer.headers) });
    });

    let paths = FEW;
    if (all) {
        const page = await context.newPage();
        await page.goto(`${site.url}index.html`);
        const links = await page.locator("nav a[href$='.html']").evaluateAll((links) =>
            links.map((link) => /** @type {HTMLAnchorElement} */ (link).pathname.slice(1, -".html".length)),
        );
        paths = [...new Set(links)].filter((path) => path !== "print" && path !== "index");
        await page.close();
    }

    for (const path of paths) {
        const page = await context.newPage();
        await page.goto(`${site.url}${path}.html`);
        // Some snippets are in folded solutions.
        await page.locator("details").evaluateAll((all) => all.forEach((it) => it.setAttribute("open", "")));
        const snippets = page.locator(".playground");
        const count = all ? await snippets.count() : 1;
        for (let i = 0; i < count; i += 1) {
            const snippet = snippets.nth(i);
            const fails = /compile_fail/.test((await snippet.locator("code").first().getAttribute("class")) ?? "");
            let first = "";
            await test(`published: ${path}, snippet ${i + 1} answers as it is`, async () => {
                playground.used.length = 0;
                const { text, recorded } = await press(snippet);
                if (recorded) assert.deepEqual(playground.used.splice(0), [], "a recorded output asks nobody");
                check(text, fails);
                first = recorded ? text : "";
            });
            const editor = snippet.locator("code.editable");
            if ((await editor.count()) === 0) continue;
            await test(`published: ${path}, snippet ${i + 1} runs after an edit`, async () => {
                playground.used.length = 0;
                await editorIn(snippet);
                await editor.evaluate((element) => {
                    const editor = /** @type {any} */ (window).ace.edit(element);
                    editor.setValue(`${editor.getValue()}\n// edited`, -1);
                });
                const { text, recorded } = await press(snippet);
                const used = playground.used[0];
                assert.ok(!recorded && used, "an edited snippet is compiled");
                check(text, fails);
                if (first) assert.equal(text, first, "the Playground prints what was recorded");
                const [kilobytes, megabytes] = [used.bytes / 1e3, used.memory / 1e6].map(Math.round);
                console.log(`        ${kilobytes} kB, ${used.seconds.toFixed(1)} s of processor time, ${megabytes} MB`);
            });
        }
        await page.close();
    }

    await test("published: a snippet carries only what it uses, until an edit names more", async () => {
        const page = await context.newPage();
        await page.goto(`${site.url}ch03-time/3.1-physical-clocks.html`);
        await page.locator("details").evaluateAll((all) => all.forEach((it) => it.setAttribute("open", "")));
        const snippet = page.locator(".playground:has(code.editable[class*=library-])").first();
        await editorIn(snippet);
        const sizeAfter = async (/** @type {string} */ line) => {
            await snippet.locator("code.editable").evaluate((element, line) => {
                const editor = /** @type {any} */ (window).ace.edit(element);
                editor.setValue(`${editor.getValue()}\n${line}`, -1);
            }, line);
            playground.used.length = 0;
            check((await press(snippet)).text, false);
            assert.equal(playground.used.length, 1);
            return playground.used[0].bytes;
        };
        const narrow = await sizeAfter("// edited");
        const name = await page.evaluate("Object.values(notebook.narrow)[0].lacks.find((it) => /^[a-z]\\w{4}/.test(it))");
        assert.ok((await sizeAfter(`#[allow(unused)] mod ${name} {}`)) > narrow + 500);
        await page.close();
    });

    await test("published: a refusal of the Playground is told in words", async () => {
        const page = await context.newPage();
        await page.goto(`${site.url}${FEW[0]}.html`);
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
        const page = await context.newPage();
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
        const html = await readFile(join(folder, `${FEW[0]}.html`), "utf8");
        await page.route("**/*.html", (route) => route.fulfill({ contentType: "text/html", body: html.replace("<main>", `<main>${blocks.map(block).join("")}`) }));
        await page.route("**/meta/crates", (route) => route.fulfill({ json: { crates: [{ id: "rand", version: "0.10.1" }] } }));
        await page.goto(`${site.url}${FEW[0]}.html`);
        await page.getByText("lacks the crate rare").waitFor();
        await page.getByText("has rand 0.10.1 instead of 0.1,").waitFor();
        assert.equal(await page.locator(".playground + .quiet-note").count(), 3);
        assert.match((await press(page.locator(".playground").nth(5))).text, /^The Rust Playground cannot run/);
        const outputs = [];
        for (const i of [0, 2, 3, 4]) outputs.push((await press(page.locator(".playground").nth(i))).text);
        assert.match(outputs.join("|"), /^The Rust Playground cannot run.*\|distsys\|7\|.*test it \.\.\. ok/s);
    });
    await testReports({ context, test, url: site.url });
    await testPageJudge({ browser, folder, playground, test, url: site.url });
    await testEditing({ visit: visitor(context, site.url), test, where: "published" });
    await testEditingUnderMdbook({ root, folder: join(folder, "../playground/served"), context, test });
    await context.close();
    site.stop();
    playground.stop();
}

/** @param {string} text @param {boolean} fails whether the snippet shows a compile error */
function check(text, fails) {
    if (fails) assert.match(text, /error\[E\d+\]/);
    else assert.doesNotMatch(text, /^error|panicked|Playground|refused|^No output$/m);
}

/** Presses Run and waits for what is shown. @param {import("playwright-core").Locator} snippet */
async function press(snippet) {
    await snippet.locator(".play-button").click();
    const result = snippet.locator(".result:not([aria-busy=true])");
    await result.waitFor({ timeout: 300_000 });
    const note = result.locator(".note");
    const recorded = (await note.count()) > 0;
    const text = await result.evaluate((box) => [...box.childNodes].map((it) => (it instanceof Text ? it.data : "")).join(""));
    return { text: text.trim(), recorded };
}
