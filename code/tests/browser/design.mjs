// Tests of the site's design: the front page, the kinds of folds, the Run button, the sidebar, the search and the link previews.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const LESSON = "ch02-models/2.4-fifo-links";
const THEMES = ["light", "rust", "coal", "navy", "ayu"];

/** @typedef {import("playwright-core").Page} Page */

/** Returns the address of each lab that a page of the course includes. @param {string} root */
function labsOfThePages(root) {
    const pages = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" }).filter((file) => /^ch\d\d-.*\.md$/.test(file));
    return pages.flatMap((file) => {
        const includes = readFileSync(join(root, "src", file), "utf8").matchAll(/\{\{#include \S*\/golden\/(lab-[\w-]+)\.html\}\}/g);
        return [...includes].map(([, id]) => `${file.replaceAll("\\", "/").replace(/md$/, "html")}#${id}`);
    });
}

/** Returns a property of the first such element, or of its `::before`. @param {Page} page @param {string} selector @param {string} property @param {string} [part] */
const style = (page, selector, property, part) =>
    page.locator(selector).first().evaluate((it, { property, part }) => getComputedStyle(it, part).getPropertyValue(property), { property, part });

/**
 * @param {object} tools
 * @param {string} tools.root the folder of the notebook
 * @param {(path: string, how?: { theme?: string, width?: number }) => Promise<{ page: Page, troubles: string[] }>} tools.open
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 * @param {<T>(all: Iterable<T>, body: (one: T) => Promise<unknown>) => Promise<void>} tools.each
 * @param {(page: Page, part?: string) => Promise<string[]>} tools.barriers
 */
export async function testDesign({ root, open, test, each, barriers }) {
    await test("the front page has the title, its old anchors, and a card for every lab", async () => {
        const { page } = await open("index");
        assert.equal(await page.locator("main h1").innerText(), "Distributed Systems, runnable");
        const anchors = ["about-this-notebook", "where-to-begin", "the-course", "the-exercises", "the-source"];
        for (const id of anchors) assert.equal(await page.locator(`main #${id}`).count(), 1, id);

        const cards = await page.locator(".gallery a").evaluateAll((all) => all.map((one) => one.getAttribute("href")));
        assert.deepEqual(cards.sort(), labsOfThePages(root).sort(), "code/tools/book/gallery.html needs one card for each lab");
        const pictures = await page.locator(".gallery a > svg").evaluateAll((all) => all.map((one) => one.innerHTML));
        assert.equal(new Set(pictures).size, cards.length);

        // This lab is in a fold.
        await page.locator(".gallery a[href$='#lab-transformation']").click();
        await page.locator("#lab-transformation").waitFor();
    });

    await test("the manual's addresses on the front page lead to its own page", async () => {
        const { page } = await open("index");
        const front = page.url();
        for (const id of ["reading-the-pictures", "reading-the-code", "running-the-code"]) {
            await page.goto(`${front}#${id}`, { waitUntil: "commit" });
            await page.waitForURL(`**/reading.html#${id}`);
            assert.equal(await page.locator(`h2#${id}`).count(), 1, id);
        }
    });

    await each([{ width: 1280, height: 800 }, { width: 390, height: 844 }], (size) =>
        test(`the front page shows a counterexample within its first two screens (${size.width} pixels)`, async () => {
            const { page } = await open("index", { width: size.width });
            await page.setViewportSize(size);
            const part = page.locator(".screen:has(> #plant-a-bug-in-raft)");
            await part.scrollIntoViewIfNeeded();
            await part.locator(".stage svg").first().waitFor();
            const end = await part.evaluate((it) => document.fonts.ready.then(() => it.getBoundingClientRect().bottom + scrollY));
            assert.ok(end <= 2 * size.height, `it ends at ${end} pixels`);
        }),
    );

    await test("each chapter's summary fits on the screen of a laptop", async () => {
        const chapters = readdirSync(join(root, "src")).filter((name) => /^ch0[1-8]-/.test(name));
        const { page } = await open("index", { width: 1280 });
        const front = page.url();
        for (const chapter of chapters) {
            await page.goto(new URL(`${chapter}/summary.html`, front).href);
            const height = await page.locator("main").evaluate((it) => document.fonts.ready.then(() => it.getBoundingClientRect().height));
            assert.ok(height <= 800, `the summary of ${chapter} is ${height} pixels high`);
        }
        assert.equal(chapters.length, 8);
    });

    await each(THEMES, (theme) =>
        test(`all can read the front page and the manual, whose words have the colours of the pictures (${theme})`, async () => {
            const { page } = await open("introduction", { theme, width: theme === "navy" ? 390 : 1280 });
            const unfold = () => page.locator("details").evaluateAll((all) => all.forEach((one) => one.setAttribute("open", "")));
            await unfold();
            assert.deepEqual(await barriers(page), []);
            await page.goto(new URL("reading.html", page.url()).href);
            await unfold();
            assert.deepEqual(await barriers(page), []);
            const things = { packet: ".run-way", delivery: ".run-deliver", fault: ".run-crash" };
            for (const [word, thing] of Object.entries(things)) {
                assert.equal(await style(page, `.word-${word}`, "color"), await style(page, `td ${thing}`, "stroke"), word);
            }
        }),
    );

    await test("exercises and each kind of fold have signs of their own, and guarantees stand out from assumptions", async () => {
        const { page } = await open(LESSON);
        const folds = ["Hint", "Solution", "Order, as a function", "A broken variant that omits", "The same run in words", "B has received"];
        const signs = [];
        for (const selector of ["#exercise-4", ...folds.map((text) => `summary:has-text("${text}")`)]) {
            signs.push(await style(page, selector, "mask-image", "::before"));
        }
        assert.equal(new Set([...signs, "none"]).size, signs.length + 1);
        const ground = (/** @type {string} */ text) => style(page, `tr:has-text("${text}")`, "background-color");
        assert.equal(await ground("no creation"), await ground("no duplication"));
        assert.notEqual(await ground("no creation"), await ground("crash-stop"));
    });

    await each([1280, 390], (width) =>
        test(`Run shows without being pointed at, covers no code, and a recorded output says so first (${width} pixels)`, async () => {
            const { page } = await open(LESSON, { width });
            const program = ".playground:has(code.editable)";
            const button = page.locator(`${program} .play-button`);
            assert.equal(await style(page, `${program} .buttons`, "opacity"), "1");
            const [code, run] = [await page.locator(`${program} .editable`).boundingBox(), await button.boundingBox()];
            assert.ok(code && run && run.y >= code.y + code.height && run.height >= 40, JSON.stringify({ code, run }));
            // Without the server's token, the page acts as a published one.
            await page.evaluate("delete window.notebook.token");
            await button.click();
            assert.match(await page.locator(`${program} .result`).innerText(), /^This output was recorded/);
        }),
    );

    await test("the sidebar shows the course, and folds the other chapters unless the reader is in one", async () => {
        const { page } = await open("zoo/links", { width: 1280 });
        const sidebar = page.locator("#mdbook-sidebar");
        const shows = (/** @type {string} */ text) => sidebar.locator("a", { hasText: text }).first().isVisible();
        assert.deepEqual([await shows("Quorums"), await shows("About the zoo"), await shows("For teachers")], [true, true, false]);
        await sidebar.getByRole("button", { name: "Manuals of the tools", expanded: false }).press("Enter");
        assert.ok((await shows("For teachers")) && (await shows("Under Maelstrom")));
        const headings = await sidebar.locator(".on-this-page").innerText();
        assert.match(headings, /FIFO link/);
        assert.doesNotMatch(headings, /(Riddle|Mutant) \d/);
    });

    await test("the search finds a section by its title, in either spelling", async () => {
        const { page } = await open(LESSON);
        await page.locator("#mdbook-search-toggle").click();
        const wanted = { raft: "6.2-raft.html", linearisability: "7.2-linearizability.html", "clock synchronization": "3.2-clock-synchronisation.html" };
        for (const [words, file] of Object.entries(wanted)) {
            await page.locator("#mdbook-searchbar").fill(words);
            await page.locator("#mdbook-searchbar").press("End");
            await page.locator("#mdbook-searchresults-header", { hasText: `'${words}'` }).waitFor();
            const [first] = await page.locator("#mdbook-searchresults li a").evaluateAll((all) => all.map((one) => one.getAttribute("href")));
            assert.ok(first?.includes(file), `${words}: ${first}`);
        }
    });

    await test("a page is served with the icon and a link preview of its own", async () => {
        const { page } = await open(LESSON);
        const get = async (/** @type {string} */ path) => (await fetch(new URL(path, page.url()))).text();
        const head = async (/** @type {string} */ path) => (await get(path)).split("</head>")[0];
        assert.match(await head(""), /og:title" content="2\.4\.1 FIFO links">\s*<meta property="og:description" content="One of our shop/);
        assert.match(await head("../index.html"), /og:description" content="Distributed systems go wrong/);
        const icon = await page.locator("link[rel=icon]").getAttribute("href");
        assert.equal(await get(icon ?? ""), readFileSync(join(root, "code/tools/book/theme/favicon.svg"), "utf8"));
    });
}
