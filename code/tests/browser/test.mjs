// Tests the notebook as a reader uses it, in a real browser, against `cargo book serve`.
//
//     npm ci && node test.mjs [page] [--all]
//
// The page is a path in the book without its extension. With --all, every snippet of the notebook is run as on a
// published site, and not only a few. CHROMIUM names the browser; NOTEBOOK a
// server that runs already; SITE the folder of a notebook that is built already; ONLY a pattern for the names of the
// tests to run; PART the sample or the sweeps (sweeps.mjs); AREA one of python, labs and pages. Without SITE, the tests
// of a built notebook run only if ONLY also matches the word "published".
// @ts-check
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { launch } from "./chromium.mjs";
import { installClock, navigationsAfter } from "./clock.mjs";
import { testAlgorithms } from "./algorithms.mjs";
import { testDesign } from "./design.mjs";
import { testEditing, testServedRecording } from "./editing.mjs";
import { testEditor } from "./editor.mjs";
import { testExplorers } from "./explorers.mjs";
import { testFigures } from "./figures.mjs";
import { testFirstClicks } from "./first-clicks.mjs";
import { testKeyboard } from "./keyboard.mjs";
import { testLabs } from "./labs.mjs";
import { inLane, LANES } from "./lanes.mjs";
import { testLectures } from "./lectures.mjs";
import { testOwnSite } from "./own-site.mjs";
import { testPace } from "./pace.mjs";
import { testPlaying } from "./playing.mjs";
import { testPrinting } from "./printing.mjs";
import { testPublished, testPublishedPython } from "./published.mjs";
import { testServedPython } from "./python.mjs";
import { testReview } from "./review.mjs";
import { testServedRuns } from "./served-runs.mjs";
import { testSlips } from "./slips.mjs";
import { editorIn, testSnippets } from "./snippets.mjs";
import { isInPart, sweep } from "./sweeps.mjs";
import { testTimestamps } from "./timestamps.mjs";
import { testCounterexample } from "./topics/raft.mjs";
import { testTypography } from "./typography.mjs";
import { PATIENCE } from "./visitor.mjs";
import { testWork } from "./work.mjs";

const PAGE = process.argv.slice(2).find((word) => !word.startsWith("--")) ?? "ch02-models/2.4-fifo-links";
const ALL = process.argv.includes("--all");
const THEMES = ["light", "rust", "coal", "navy", "ayu"];
const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

const browser = await launch("browser tests");
const { default: axe } = await import("axe-core");

// ---- the server and the browser ----

/** Starts the server and waits for the address that it prints. */
async function serve() {
    if (process.env.NOTEBOOK) return { url: process.env.NOTEBOOK, stop: () => {} };
    // All of its output passes through here. A server that outlived the tests would otherwise hold their output open,
    // and a program that reads this output to its end would wait for ever.
    const server = spawn("cargo", ["book", "serve", "--port", "0"], { cwd: ROOT, stdio: ["ignore", "pipe", "pipe"] });
    server.stderr.pipe(process.stderr);
    process.on("exit", () => server.kill());
    for await (const line of createInterface({ input: server.stdout })) {
        const url = /at (http:\S+\/)/.exec(line)?.[1];
        if (url) return { url, stop: () => server.killed || server.kill("SIGINT") };
    }
    throw new Error("the server ended before it gave its address");
}

/** The first area that needs the server starts it. @type {Awaited<ReturnType<typeof serve>>} */
let server;

/** The contexts that the current test has opened: several tests run at once. @type {AsyncLocalStorage<import("playwright-core").BrowserContext[]>} */
const opened = new AsyncLocalStorage();

/**
 * Opens a page of the book and notes everything that goes wrong on it.
 * @param {string} path
 * @param {{ theme?: string, width?: number, height?: number, reducedMotion?: "reduce", hasTouch?: boolean, bypassCSP?: boolean }} [how]
 */
async function open(path, { theme = "light", width = 1200, height = 900, ...rest } = {}) {
    const viewport = { width, height };
    // A used context would save little, because the server forbids caching, and would keep an earlier test's `page.clock`.
    const context = await browser.newContext({ viewport, ...rest });
    context.setDefaultTimeout(PATIENCE);
    opened.getStore()?.push(context);
    await context.addInitScript(installClock);
    await context.addInitScript((theme) => {
        localStorage.setItem("mdbook-theme", theme);
        window.print = () => {};
    }, theme);
    const page = await context.newPage();
    /** @type {string[]} */
    const troubles = [];
    page.on("console", (message) => {
        if (message.type() === "error") troubles.push(message.text());
    });
    page.on("pageerror", (error) => troubles.push(String(error)));
    page.on("requestfailed", (request) => {
        const why = request.failure()?.errorText;
        // The page was left before its icon had arrived, which does no harm.
        if (why !== "net::ERR_ABORTED") troubles.push(`${why}: ${request.url()}`);
    });
    await page.goto(`${server.url}${path}.html`, { waitUntil: "load" });
    return { page, troubles };
}

/** @typedef {Awaited<ReturnType<typeof open>>["page"]} Page */

/**
 * Runs a snippet by its button and waits for what is shown below it.
 * @param {Page} page
 * @param {string} [code] what to replace the snippet by
 */
async function run(page, code) {
    const snippet = page.locator(".playground", { has: page.locator("code.editable") }).first();
    if (code !== undefined) {
        await editorIn(snippet);
        await snippet.locator("code.editable").evaluate((element, code) => {
            /** @type {any} */ (window).ace.edit(element).setValue(code, -1);
        }, code);
    }
    const result = snippet.locator(".result:not([aria-busy=true])");
    for (;;) {
        await snippet.locator(".play-button").click();
        await result.waitFor({ timeout: 150_000 });
        const text = (await result.innerText()).trim();
        // A server that has just started compiles the crate first.
        if (!/is being compiled/.test(text)) return text;
        await page.waitForTimeout(500);
    }
}

// ---- the tests ----

const ONLY = new RegExp(process.env.ONLY ?? "");
let passed = 0;
let failed = 0;

/** Runs a test, which may have others in it. @param {string} name @param {() => Promise<void>} body */
async function test(name, body) {
    const isNested = Boolean(opened.getStore());
    if (isNested) await judge(name, body);
    else if (ONLY.test(name) && isInPart(name)) await inLane(() => judge(name, body));
}

/** Runs the body of a test, reports its result, and closes its pages. @param {string} name @param {() => Promise<void>} body */
async function judge(name, body) {
    /** @type {import("playwright-core").BrowserContext[]} */
    const contexts = [];
    const start = performance.now();
    const took = () => `${((performance.now() - start) / 1000).toFixed(1)} s`;
    /** @type {NodeJS.Timeout | undefined} */
    let limit;
    const late = new Promise((_, reject) => {
        limit = setTimeout(() => reject(new Error("not done after ten minutes")), 600_000);
    });
    try {
        await Promise.race([opened.run(contexts, body), late]);
        passed += 1;
        console.log(`ok      ${name} (${took()})`);
    } catch (error) {
        failed += 1;
        console.log(`FAILED  ${name} (${took()})\n${error instanceof Error ? error.message : error}`);
    }
    clearTimeout(limit);
    await Promise.all(contexts.map(leave));
}

/** Closes all pages of a test, and ignores their unfinished requests. @param {import("playwright-core").BrowserContext} context */
async function leave(context) {
    await Promise.all(context.pages().map((page) => page.unrouteAll({ behavior: "ignoreErrors" })));
    await context.close();
}

/**
 * Does this for each, a few at once: a browser waits more than it computes.
 * @template T @param {Iterable<T>} all @param {(one: T) => Promise<unknown>} body
 */
async function each(all, body) {
    const rest = [...all][Symbol.iterator]();
    const lane = async () => {
        for (const one of rest) await body(one);
    };
    await Promise.all(Array.from({ length: LANES }, lane));
}

/** Returns the serious problems of accessibility in a part of the page. @param {Page} page @param {string} [part] */
async function barriers(page, part) {
    await page.evaluate(axe.source);
    const { violations } = await page.evaluate((part) => /** @type {any} */ (window).axe.run(part ?? document), part);
    const serious = violations.filter((/** @type {any} */ { impact }) => ["serious", "critical"].includes(impact));
    return serious.flatMap((/** @type {any} */ { id, nodes }) => nodes.map((/** @type {any} */ node) => `${id}: ${node.html}`));
}

/** Tests reading a lesson, and the ways that lead to it and from it. */
async function testReading() {
    await each(THEMES, (theme) =>
        test(sweep(`${PAGE} opens without errors, and all can read it (${theme})`, theme === "light"), async () => {
            const { page, troubles } = await open(PAGE, { theme });
            assert.ok(await page.locator(`html.${theme} main h1`).first().isVisible());
            assert.deepEqual(troubles, []);
            // Folded parts are for reading too.
            await page.locator("details").evaluateAll((all) => all.forEach((one) => one.setAttribute("open", "")));
            assert.deepEqual(await barriers(page), []);
        }),
    );

    await test("the search finds lessons first", async () => {
        const { page } = await open(PAGE);
        await page.locator("#mdbook-search-toggle").click();
        const first = page.locator("#mdbook-searchresults li a").first();
        for (const word of ["FIFO", "quorum", "Raft"]) {
            await page.locator("#mdbook-searchbar").fill("");
            await page.locator("#mdbook-searchbar").pressSequentially(word);
            await first.filter({ hasText: new RegExp(word, "i") }).waitFor();
            assert.match((await first.getAttribute("href")) ?? "", /\/ch\d/, word);
        }
    });

    await test("the arrow keys scroll wide code, and do not turn the page", async () => {
        const { page } = await open(PAGE, { width: 390 });
        const address = page.url();
        await page.locator("details.solution > summary").first().click();
        await page.getByRole("button", { name: "Rust", exact: true }).first().click();
        const code = page.locator("pre > code[tabindex='0']:visible").first();
        await code.focus();
        await page.keyboard.press("ArrowRight");
        await page.waitForFunction((it) => /** @type {Element} */ (it).scrollLeft > 0, await code.elementHandle());
        assert.equal(page.url(), address);
    });

    await test("a line of code leads to a run that shows why it is there", async () => {
        const { page, troubles } = await open(PAGE);
        await page.locator("details.solution > summary").first().click();
        await page.locator(".why summary:visible").first().press("Enter");
        const link = page.locator(".why [open] a").first();
        const mutant = (await link.getAttribute("href"))?.split("#")[1];
        await link.click();
        const riddle = page.locator(`#${mutant} ~ figure`).first();
        await riddle.scrollIntoViewIfNeeded();
        await riddle.locator("svg .run-violation").first().waitFor();
        // The script has replaced the image, so its address is only in the source of the page.
        const html = await (await page.request.get(page.url())).text();
        const [, description] = new RegExp(`/${mutant}\\.svg"[^>]* alt="([^"]*)"`).exec(html) ?? [];
        assert.equal(await riddle.locator("svg").getAttribute("aria-label"), description);
        assert.deepEqual(troubles, []);
    });

    await each([PAGE, "introduction", "index", "zoo/links"], (path) =>
        test(`${path} does not scroll sideways at 390 pixels`, async () => {
            const { page } = await open(path, { width: 390 });
            const [content, screen] = await page.evaluate(() => {
                const { scrollWidth, clientWidth } = document.documentElement;
                return [scrollWidth, clientWidth];
            });
            assert.ok(content <= screen, `${content} pixels on ${screen}`);
        }),
    );

    await test("an address of what has moved to another page leads there, a lab with its state", async () => {
        const { page } = await open("ch02-models/2.4-fault-tolerance");
        const old = page.url();
        for (const [hash, now] of [["#exercise-4", "#exercise-4"], ["#lab=fifo-link:eyJ9", "#lab=fifo-link:eyJ9"]]) {
            await page.goto("about:blank");
            await page.goto(old + hash);
            await page.waitForURL(`**/ch02-models/2.4-fifo-links.html${now}`);
        }
    });
}

/** Tests the editions of the whole notebook, which the server makes on request. */
async function testEditions() {
    await test("print.html is light, and whole on paper", async () => {
        // The server compiles the program that makes this page on the first request, which may outlast the browser's patience.
        await fetch(`${server.url}print.html`, { method: "HEAD" });
        const { page, troubles } = await open("print");
        const ids = await page.locator("[id]").evaluateAll((all) => all.map((one) => one.id));
        assert.deepEqual(ids.filter((id, index) => ids.indexOf(id) !== index), []);
        const elements = await page.locator("*").count();
        assert.ok(elements < 30_000, `${elements} elements`);
        assert.equal(await page.locator("details, button, .playground .buttons, .ace_editor").count(), 0);
        // Every page of the course, with its folded parts.
        assert.ok((await page.locator("main h1").count()) > 40);
        for (const text of ["Solutions of the exercises of chapter 4", "Answers to the questions of chapter 8"]) {
            assert.equal(await page.locator("h1", { hasText: text }).count(), 1, text);
        }
        const dead = await page.locator("a[href^='#']").evaluateAll((all) =>
            all.map((one) => one.getAttribute("href") ?? "").filter((id) => !document.getElementById(decodeURIComponent(id.slice(1)))),
        );
        assert.deepEqual(dead, []);
        await page.emulateMedia({ media: "print" });
        const wide = await page.locator("main pre, main figure, main table, main svg, main img").evaluateAll((all) => {
            // The widest pictures take 9 mm of the margins.
            const edge = document.body.getBoundingClientRect().right + 35;
            return all.filter((one) => one.getBoundingClientRect().right > edge).map((one) => one.outerHTML.slice(0, 200));
        });
        assert.deepEqual(wide, []);
        const broken = await page.locator("main img").evaluateAll((all) =>
            all.filter((one) => /** @type {HTMLImageElement} */ (one).naturalWidth === 0).length,
        );
        assert.equal(broken, 0);
        assert.deepEqual(troubles, []);
    });

    await test("the Anki deck is offered, and is there", async () => {
        for (const path of ["introduction", "review"]) {
            const { page } = await open(path);
            const address = await page.locator("main a[href$='.apkg']").evaluate((one) => /** @type {HTMLAnchorElement} */ (one).href);
            const deck = await fetch(address);
            assert.equal(deck.status, 200);
            assert.equal(Buffer.from(await deck.arrayBuffer()).toString("latin1", 0, 2), "PK");
        }
    });
}

/** Tests the Run buttons of a served lesson. */
async function testRunning() {
    await test("Run prints what the snippet prints", async () => {
        const { page, troubles } = await open(PAGE);
        const result = await run(page);
        assert.notEqual(result, "No output");
        assert.doesNotMatch(result, /error|stopped|ended with|Playground/);
        assert.deepEqual(troubles, []);
    });

    await test("an edited snippet runs, against the real crate", async () => {
        const { page } = await open(PAGE);
        const code = 'use distsys::layer::NodeId;\nprintln!("{} {}", NodeId(7).0, 6 * 7);';
        assert.equal(await run(page, code), "7 42");
    });

    await testSnippets({ open, test, run });

    await test("a snippet that has only tests runs them", async () => {
        const { page } = await open(PAGE);
        assert.match(await run(page, "#[test]\nfn one_and_one() { assert_eq!(1 + 1, 2); }"), /test one_and_one \.\.\. ok/);
    });

    await test("a long output ends in its box, which the arrow keys scroll", async () => {
        const { page } = await open(PAGE);
        await run(page, 'for n in 0..3000 { println!("{n} {}", "x".repeat(300 * usize::from(n == 0))); }');
        const box = page.locator(".result").first();
        assert.ok(((await box.boundingBox())?.height ?? Infinity) < 900);
        await box.focus();
        assert.deepEqual(await navigationsAfter(page, "ArrowRight"), []);
        await box.blur();
        assert.equal((await navigationsAfter(page, "ArrowRight")).length, 1, "elsewhere, the key turns the page");
    });

    await test("the first link leads past the sidebar", async () => {
        const { page } = await open(PAGE);
        await page.keyboard.press("Tab");
        assert.equal(await page.evaluate(() => document.activeElement?.textContent), "Skip to the text");
        await page.keyboard.press("Enter");
        assert.equal(await page.evaluate(() => document.activeElement?.tagName), "MAIN");
    });

    await test("a compile error is shown as the compiler prints it", async () => {
        const { page } = await open(PAGE);
        const result = await run(page, "fn main() {\n    missing();\n}");
        assert.match(result, /error\[E0425\]: cannot find function `missing`[^]*snippet\.rs:2:5/);
    });

    await test("a published page sends the snippet with the crate to the Playground", async () => {
        const { page } = await open(PAGE, { bypassCSP: true });
        /** @type {any} */
        let sent;
        await page.route("https://play.rust-lang.org/**", (route) => {
            sent = route.request().postDataJSON();
            return route.fulfill({ json: { result: "from afar", error: null } });
        });
        await page.evaluate(() => {
            delete (/** @type {any} */ (window).notebook.token);
        });
        assert.equal(await run(page, "println!(\"{}\", distsys::layer::NodeId(7).0);"), "from afar");
        assert.match(sent.code, /^ fn main\(\) \{ println[^]*\nmod distsys \{/);
        assert.equal(await run(page, "fn main() {}"), "from afar");
        assert.equal(sent.code, "fn main() {}");
        await page.context().setOffline(true);
        assert.match(await run(page, "fn main() {}"), /^You are offline/);
    });
}

// ---- the areas ----

const tools = { root: ROOT, all: ALL, browser, open, test, each, barriers };

/** Runs groups of tests side by side. No group may block this process, or meet a limit in wall time. */
const together = (...groups) => Promise.all(groups.map((group) => group(tools)));

/** A few tests that ONLY selects should not have to wait for a build that they do not use. */
const usesBuiltSite = Boolean(process.env.SITE) || ONLY.test("published");

/** Every test is in exactly one area. */
const AREAS = {
    // These run alone, because the grader takes every core, and in a browser it finds endless loops by wall time.
    async python() {
        if (usesBuiltSite) await testPublishedPython(tools);
    },
    async labs() {
        server ??= await serve();
        await together(testLabs, testFirstClicks, testPlaying, testPace, testExplorers, testCounterexample);
    },
    async pages() {
        server ??= await serve();
        await testEditions();
        await together(testReview, testDesign, testReading, testKeyboard, testPrinting, testLectures, testAlgorithms, testFigures, testTypography, testTimestamps, testWork, testSlips);
        // A check of the editor's scroll position has failed beside other tests on a busy machine.
        await testEditor(tools);
        // These come late, since the server compiles the crate meanwhile, and alone, since it limits a program's wall time.
        await testServedPython({ ...tools, url: server.url });
        await testRunning();
        await testEditing({ visit: async (path) => (await open(path)).page, test, where: "served" });
        await testServedRecording(tools);
        await testServedRuns(tools);
        server.stop();
        if (usesBuiltSite) await testPublished(tools);
        await testOwnSite(tools);
    },
};

for (const area of process.env.AREA ? [process.env.AREA] : Object.keys(AREAS)) {
    assert.ok(Object.hasOwn(AREAS, area), `there is no area "${area}": AREA is one of ${Object.keys(AREAS).join(", ")}`);
    await AREAS[area]();
}
server?.stop();
await browser.close();
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed === 0 && passed > 0 ? 0 : 1);
