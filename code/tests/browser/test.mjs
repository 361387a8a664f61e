// Tests the notebook as a reader uses it, in a real browser: under `cargo book serve`, and published.
//
//     npm ci && node test.mjs [page]
//     node test.mjs --areas
//
// The page is a path in the book without its extension. --areas only prints the names of the areas.
//
//     DISTSYS_FULL      also runs the sweeps (sweeps.mjs), and every snippet as on a published site
//     DISTSYS_NO_SKIPS  fails if a tool is missing
//     AREA              one of the areas
//     ONLY              a pattern for the names of the tests to run
//     SITE              the folder of a notebook that is built already. Without it, the tests of a
//                       built notebook run only if ONLY also matches the word "published"
//     NOTEBOOK          the address of a server that runs already
//     CHROMIUM          the browser
// @ts-check
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { launch } from "./chromium.mjs";
import { AT_LENGTH, installClock, navigationsAfter, PATIENCE } from "./clock.mjs";
import { testAlgorithms } from "./algorithms.mjs";
import { testDesign } from "./design.mjs";
import { testEditing, testEditingUnderMdbook, testServedRecording } from "./editing.mjs";
import { testEditor } from "./editor.mjs";
import { testExplorers } from "./explorers.mjs";
import { testFigures } from "./figures.mjs";
import { testFirstClicks } from "./first-clicks.mjs";
import { testKeyboard } from "./keyboard.mjs";
import { testLabs } from "./labs.mjs";
import { inLane, LANES } from "./lanes.mjs";
import { testLectures } from "./lectures.mjs";
import { testLegibility } from "./legibility.mjs";
import { testOwnNodes } from "./own-nodes.mjs";
import { testOwnSite } from "./own-site.mjs";
import { testPace } from "./pace.mjs";
import { testPageJudge } from "./page-judge.mjs";
import { testPlaygroundFaults } from "./playground-faults.mjs";
import { testPlaying } from "./playing.mjs";
import { testPrinting } from "./printing.mjs";
import { ROOT, serveNotebook } from "./programs.mjs";
import { publish, testPublished } from "./published.mjs";
import { testPython, testServedPython } from "./python.mjs";
import { testReports } from "./reports.mjs";
import { testReview, testReviewFromDisk } from "./review.mjs";
import { testRunView } from "./run-view.mjs";
import { testSearch } from "./search.mjs";
import { testServedRuns } from "./served-runs.mjs";
import { testSlips } from "./slips.mjs";
import { editorIn, testSnippets } from "./snippets.mjs";
import { testStockPython } from "./stock-python.mjs";
import { isInTier, sweep } from "./sweeps.mjs";
import { testTimestamps } from "./timestamps.mjs";
import { testCounterexample } from "./topics/raft.mjs";
import { testTypography } from "./typography.mjs";
import { testWork } from "./work.mjs";

const PAGE = process.argv.slice(2).find((word) => !word.startsWith("--")) ?? "ch02-models/2.4-fifo-links";
const ALL = Boolean(process.env.DISTSYS_FULL);
const THEMES = ["light", "rust", "coal", "navy", "ayu"];
const ONLY = new RegExp(process.env.ONLY ?? "");
/** A test that takes longer hangs. */
const MINUTES_OF_HANG = 30;
const SLOWEST_SHOWN = 10;

/** Every test is in exactly one area, and each area can run by itself. */
const AREAS = {
    pages: [testEditions, testReview, testDesign, testReading, testKeyboard, testPrinting, testLectures, testAlgorithms, testFigures, testTypography, testTimestamps, testWork, testSlips],
    editing: [testEditor, testRunning, testServedEditing, testServedRecording, testServedRuns],
    labs: [testLabs, testPace, testExplorers, testCounterexample, testOwnNodes],
    "first-clicks": [testFirstClicks],
    playing: [testPlaying],
    published: [testOwnSite, ...[testPublished, testPublishedEditing, testEditingUnderMdbook, testReports, testPlaygroundFaults, testSearch, testReviewFromDisk].map(onSite)],
    diagrams: [testLegibility, testRunView].map(onSite),
    judge: [onSite(testPageJudge)],
    python: [testServedPython, onSite(testPython), onSite(testStockPython)],
};
/** Its tests run one at a time after all others, because in a browser the grader finds endless loops by wall time. */
const ALONE = "python";

if (process.argv.includes("--areas")) {
    console.log(Object.keys(AREAS).join("\n"));
    process.exit(0);
}
const areas = process.env.AREA ? [process.env.AREA] : Object.keys(AREAS);
assert.ok(Object.hasOwn(AREAS, areas[0]), `there is no area "${areas[0]}": AREA is one of ${Object.keys(AREAS).join(", ")}`);

const browser = await launch("browser tests");
const { default: axe } = await import("axe-core");

// ---- the servers and the browser ----

/** The first test that needs one of these starts it. */
let server, site;

/** Returns the address of `cargo book serve`. */
const served = async () => process.env.NOTEBOOK ?? (await (server ??= serveNotebook())).url;

/** Gives a group of tests the tools of a built notebook, too. */
function onSite(group) {
    return async (tools) => {
        // A few tests that ONLY selects should not have to wait for a build that they do not use.
        if (process.env.SITE || ONLY.test("published")) await group({ ...tools, ...await (site ??= publish(tools)) });
    };
}

/**
 * The contexts that the current test has opened, and their uncaught errors: several tests run at once.
 * @type {AsyncLocalStorage<{ contexts: import("playwright-core").BrowserContext[], errors: string[] }>}
 */
const current = new AsyncLocalStorage();

/** Lets a served page ask for its version only once. Its next request would stay open, and the network would never be idle. */
function askForVersionOnce() {
    const send = fetch;
    let asked = 0;
    window.fetch = (resource, options) => (String(resource).startsWith("/notebook-version") && asked++ > 0 ? Promise.reject() : send(resource, options));
}

/** Turns "Only the lectures" off, unless the test has made a choice. */
function unfoldEverything() {
    try {
        localStorage.setItem("notebook-course-only", localStorage.getItem("notebook-course-only") ?? "false");
    } catch {
        // Some frames and tests have no storage.
    }
}

/**
 * Returns a browser of its own for the current test. Unless it `isFirstVisit`, the pages show all their parts.
 * @param {import("playwright-core").BrowserContextOptions & { isFirstVisit?: boolean }} [how]
 */
async function newContext({ isFirstVisit, ...how } = {}) {
    // A used context would save little, and would keep an earlier test's `page.clock`.
    const context = await browser.newContext(how);
    context.setDefaultTimeout(PATIENCE);
    current.getStore().contexts.push(context);
    await context.addInitScript(installClock);
    await context.addInitScript(askForVersionOnce);
    if (!isFirstVisit) await context.addInitScript(unfoldEverything);
    return context;
}

/** Returns an empty page, on which an uncaught error fails the test. @param {import("playwright-core").BrowserContextOptions} [how] */
async function newPage(how) {
    const { errors } = current.getStore();
    const page = await (await newContext(how)).newPage();
    return page.on("pageerror", (error) => errors.push(String(error)));
}

/** Returns a list that notes everything that goes wrong on a page from now on. @param {import("playwright-core").Page} page */
function troublesOf(page) {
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
    return troubles;
}

/**
 * Opens a page of the served book, with its troubles.
 * @param {string} path
 * @param {{ theme?: string, width?: number, height?: number, reducedMotion?: "reduce", hasTouch?: boolean, bypassCSP?: boolean, isFirstVisit?: boolean }} [how]
 */
async function open(path, { theme = "light", width = 1200, height = 900, ...rest } = {}) {
    const context = await newContext({ viewport: { width, height }, ...rest });
    await context.addInitScript((theme) => {
        localStorage.setItem("mdbook-theme", theme);
        window.print = () => {};
    }, theme);
    const page = await context.newPage();
    const troubles = troublesOf(page);
    await page.goto(`${await served()}${path}.html`, { waitUntil: "load" });
    return { page, troubles };
}

/** @typedef {Awaited<ReturnType<typeof open>>["page"]} Page */

/**
 * Runs the last snippet outside the folds by its button, and waits for what is shown below it.
 * @param {Page} page
 * @param {string} [code] what to replace the snippet by
 */
async function run(page, code) {
    const snippet = page.locator(".playground:has(code.editable):not(details *)").last();
    if (code !== undefined) {
        await editorIn(snippet);
        await snippet.locator("code.editable").evaluate((element, code) => {
            /** @type {any} */ (window).ace.edit(element).setValue(code, -1);
        }, code);
    }
    const result = snippet.locator(".result:not([aria-busy=true])");
    for (;;) {
        await snippet.locator(".play-button").click();
        await result.waitFor(AT_LENGTH);
        const text = (await result.innerText()).trim();
        // A server that has just started compiles the crate first, and answers so after a long wait.
        if (!/is being compiled/.test(text)) return text;
    }
}

// ---- the tests ----

/** @type {{ name: string, seconds: number, hasPassed: boolean }[]} */
const results = [];

/** Runs a test, which may have others in it. @param {string} name @param {() => Promise<void>} body */
async function test(name, body) {
    const isNested = Boolean(current.getStore());
    if (isNested) await judge(name, body);
    else if (ONLY.test(name) && isInTier(name)) await inLane(() => judge(name, body));
}

/** Runs the body of a test, reports its result, and closes its pages. @param {string} name @param {() => Promise<void>} body */
async function judge(name, body) {
    const [own, start] = [{ contexts: [], errors: [] }, performance.now()];
    const report = (/** @type {boolean} */ hasPassed) => {
        const seconds = (performance.now() - start) / 1000;
        results.push({ name, seconds, hasPassed });
        console.log(`${hasPassed ? "ok    " : "FAILED"}  ${name} (${seconds.toFixed(1)} s)`);
    };
    const { promise: hung, reject } = Promise.withResolvers();
    const limit = setTimeout(() => reject(new Error(`not done after ${MINUTES_OF_HANG} minutes`)), MINUTES_OF_HANG * 60_000);
    try {
        await Promise.race([current.run(own, body), hung]);
        assert.deepEqual(own.errors, []);
        report(true);
    } catch (error) {
        report(false);
        console.log(error instanceof Error ? error.message : error);
    }
    clearTimeout(limit);
    await Promise.all(own.contexts.map(leave));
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
        await fetch(`${await served()}print.html`, { method: "HEAD" });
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

function testServedEditing() {
    return testEditing({ visit: async (path) => (await open(path)).page, test, where: "served" });
}

function testPublishedEditing({ visit }) {
    return testEditing({ visit, test, where: "published" });
}

// ---- the run ----

const tools = { root: ROOT, all: ALL, served, newPage, troublesOf, open, test, each, barriers };
const together = areas.filter((area) => area !== ALONE).flatMap((area) => AREAS[area]);
await Promise.all(together.map((group) => group(tools)));
if (areas.includes(ALONE)) for (const group of AREAS[ALONE]) await group(tools);
await server?.then(({ stop }) => stop(), () => {});
await browser.close();

const slowest = results.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_SHOWN);
for (const { name, seconds } of slowest) console.log(`slow  ${seconds.toFixed(1)} s  ${name}`);
const passed = results.filter(({ hasPassed }) => hasPassed).length;
console.log(`${passed} passed, ${results.length - passed} failed`);
process.exit(passed === results.length && passed > 0 ? 0 : 1);
