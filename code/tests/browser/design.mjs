// Tests of the site's design: the front page, the kinds of folds, the Run button, the sidebar, the search and the link previews.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { editorIn } from "./snippets.mjs";
import { sweep } from "./sweeps.mjs";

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
        const anchors = ["about-this-notebook", "where-to-begin", "the-course", "the-exercises", "the-source", "the-labs", "editions"];
        for (const id of anchors) assert.equal(await page.locator(`main #${id}`).count(), 1, id);

        const cards = await page.locator(".gallery a").evaluateAll((all) => all.map((one) => one.getAttribute("href")));
        assert.deepEqual(cards.sort(), labsOfThePages(root).sort(), "code/tools/book/gallery.html needs one card for each lab");
        const pictures = await page.locator(".gallery a > svg").evaluateAll((all) => all.map((one) => one.innerHTML));
        assert.equal(new Set(pictures).size, cards.length);

        // This lab is in a fold.
        await page.locator(".gallery a[href$='#lab-transformation']").click();
        await page.locator("#lab-transformation").waitFor();
    });

    await each([{ width: 1280, height: 800 }, { width: 390, height: 844 }], (size) =>
        test(sweep(`the front page begins with the course and three offers, and folds the editions (${size.width} pixels)`, size.width === 390), async () => {
            const { page } = await open("index", size);
            assert.match(await page.locator(".lede").innerText(), /unofficial.*Kleppmann.*Cambridge.*Read.*Play.*Write your own.*Python or Rust/s);
            assert.ok(await page.locator(".lede").evaluate((it) => it.getBoundingClientRect().bottom < innerHeight));
            assert.equal(await page.getByRole("cell", { name: /^(0|not taught)$/ }).count(), 0);
            await page.goto(new URL("introduction.html#editions", page.url()).href);
            await page.getByRole("cell", { name: "not taught" }).waitFor();
        }),
    );

    await test("the manual's addresses on the front page lead to its own page", async () => {
        const { page } = await open("index");
        const front = page.url();
        for (const id of ["reading-the-pictures", "reading-the-code", "running-the-code"]) {
            await page.goto(`${front}#${id}`, { waitUntil: "commit" });
            await page.waitForURL(`**/reading.html#${id}`);
            await page.locator(`h2#${id}`).waitFor();
        }
    });

    await each([{ width: 1280, height: 800 }, { width: 390, height: 844 }], (size) =>
        test(sweep(`the front page shows the course within its first two screens, and a bug in Raft later (${size.width} pixels)`, size.width === 390), async () => {
            const { page } = await open("index", { width: size.width });
            await page.setViewportSize(size);
            /** @param {string} id */
            const top = (id) => page.locator(id).evaluate((it) => document.fonts.ready.then(() => it.getBoundingClientRect().top + scrollY));
            await page.locator(".stage svg").first().waitFor();
            const course = await top("#the-course");
            assert.ok(course <= 1.5 * size.height, `the course begins at ${course} pixels`);
            assert.ok(course < (await top("#plant-a-bug-in-raft")));
            const bug = page.locator(".screen:has(> #plant-a-bug-in-raft)");
            await bug.scrollIntoViewIfNeeded();
            await bug.locator(".stage svg").first().waitFor();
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
        test(sweep(`all can read the front page and the manual, whose words have the colours of the pictures (${theme})`, theme === "navy"), async () => {
            const { page } = await open("introduction", { theme, width: theme === "navy" ? 390 : 1280 });
            const unfold = () => page.locator("details").evaluateAll((all) => all.forEach((one) => one.setAttribute("open", "")));
            await unfold();
            assert.deepEqual(await barriers(page), []);
            await page.goto(new URL("reading.html", page.url()).href);
            await unfold();
            assert.deepEqual(await barriers(page), []);
            const things = { packet: ".run-way", delivery: ".run-deliver", fault: ".run-crash" };
            for (const [word, thing] of Object.entries(things)) {
                assert.equal(await style(page, `.word-${word}`, "color", "::before"), await style(page, `td ${thing}`, "stroke"), word);
            }
        }),
    );

    await test("hint, solution and tick share a line, only links are blue, and guarantees stand out from assumptions", async () => {
        const { page } = await open("ch04-broadcast/4.1-logical-time");
        const tops = await page.locator("#exercise-14 ~ :is(details, .progress-tick)").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top));
        assert.deepEqual(tops.slice(1, 3), [tops[0], tops[0]]);
        const colours = await page.locator("main :not(a, a *, .run *)").evaluateAll((all) => all.map((one) => getComputedStyle(one).color));
        assert.ok(!colours.includes(await style(page, "main p > a", "color")));
        await page.goto(new URL(`../${LESSON}.html`, page.url()).href);
        assert.notEqual(await style(page, "td > strong", "color"), await style(page, "td:text-is('timing')", "color"));
    });

    await each([1280, 390], (width) =>
        test(sweep(`Run shows without being pointed at, covers no code, and a recorded output says so first (${width} pixels)`, width === 390), async () => {
            const { page } = await open(LESSON, { width });
            const program = ".playground:has(code.editable):not(details *)";
            await editorIn(page.locator(program));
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

    // A rule with `:has()` whose last part names no tag, class or attribute has this effect.
    await test("a new element, as in each frame of a lab, does not make the browser restyle the whole page", async () => {
        const { page } = await open("ch04-broadcast/4.1-logical-time", { width: 390 });
        await page.locator(".stamps-bar").first().waitFor();
        const browser = page.context().browser() ?? assert.fail();
        await browser.startTracing(page, { categories: ["devtools.timeline"] });
        await page.locator(".stamps-bar").first().evaluate((bar) => {
            bar.getBoundingClientRect();
            console.timeStamp("before");
            bar.appendChild(document.createElement("span")).getBoundingClientRect();
        });
        /** @type {{ name: string, ts: number, pid: number, args: { elementCount: number } }[]} */
        const events = JSON.parse(String(await browser.stopTracing())).traceEvents;
        const before = events.find(({ name }) => name === "TimeStamp") ?? assert.fail("the trace lacks the mark");
        const [restyling] = events.filter(({ name, pid, ts }) => name === "UpdateLayoutTree" && pid === before.pid && ts >= before.ts).sort((a, b) => a.ts - b.ts);
        const [restyled, shown] = [restyling.args.elementCount, await page.evaluate(() => [...document.querySelectorAll("body *")].filter((it) => it.checkVisibility()).length)];
        assert.ok(restyled < shown / 2, `${restyled} of ${shown} elements are restyled`);
    });

    await test("the sidebar opens on all chapters, Review and Glossary, and always shows the current page", async () => {
        const { page } = await open("index", { width: 1280 });
        const front = page.url();
        assert.match(await page.locator("#mdbook-sidebar").innerText(), /Case studies\s+9\. Practice\s+Study and reference\s+Review\s+Glossary\s+Going further/i);
        await page.setViewportSize({ width: 1280, height: 500 });
        for (const path of ["glossary", "practice/8-exactly-once", "engine/performance"]) {
            await page.goto(new URL(`${path}.html`, front).href);
            const box = await page.locator("#mdbook-sidebar a.active").boundingBox();
            assert.ok(box && box.y >= 0 && box.y + box.height <= 500, path);
        }
    });

    await test("the sidebar keeps its order when an owner renames its parts", async () => {
        const { page } = await open("zoo/links", { width: 1280 });
        await page.route(/\/toc[^/]*\.js$/, async (route) => {
            const contents = await (await route.fetch()).text();
            const body = contents.replace("The course", "Lectures").replace("Study and reference", "Revision");
            await route.fulfill({ body, contentType: "text/javascript" });
        });
        await page.reload();
        const titles = await page.locator("#mdbook-sidebar .part-title").allTextContents();
        assert.deepEqual(titles.slice(0, 3), ["Lectures", "Revision", "Going further"]);
    });

    await test("the sidebar folds a chapter unless the reader is in it", async () => {
        const { page } = await open("zoo/links", { width: 1280 });
        const sidebar = page.locator("#mdbook-sidebar");
        const shows = (/** @type {string} */ text) => sidebar.locator("a", { hasText: text }).first().isVisible();
        assert.deepEqual([await shows("Quorums"), await shows("About the zoo"), await shows("For teachers")], [false, true, false]);
        await sidebar.getByRole("button", { name: "Manuals of the tools", expanded: false }).press("Enter");
        assert.ok((await shows("For teachers")) && (await shows("Under Maelstrom")));
        const headings = await sidebar.locator(".on-this-page").innerText();
        assert.match(headings, /FIFO link/);
        assert.doesNotMatch(headings, /(Riddle|Mutant) \d/);
    });

    await test("the search finds a section by its title, in either spelling, with a typo, and for a question", async () => {
        const { page } = await open(LESSON);
        await page.locator("#mdbook-search-toggle").click();
        const wanted = {
            raft: "6.2-raft.html", linearisability: "7.2-linearizability.html", "clock synchronization": "3.2-clock-synchronisation.html",
            linearizabilty: "7.2-", "linearizability vs serializability": "7.2-", "why 3f+1": "2.2-", acked_length: "raft",
            "why does raft not commit entries from previous terms": "6.2-raft-in-nine-parts", "what happens if the coordinator crashes": "7.1-",
        };
        await page.locator("#mdbook-searchbar").pressSequentially("quorum");
        await page.getByRole("link", { name: "Glossary » quorum", exact: true }).waitFor();
        for (const [words, file] of Object.entries(wanted)) {
            await page.locator("#mdbook-searchbar").fill(words);
            await page.locator("#mdbook-searchbar").press("End");
            await page.locator("#mdbook-searchresults-header", { hasText: `'${words}'` }).waitFor();
            const [first] = await page.locator("#mdbook-searchresults li a").evaluateAll((all) => all.map((one) => one.getAttribute("href")));
            assert.ok(first?.includes(file), `${words}: ${first}`);
        }
    });

    await test("the search puts the definition first and quotes prose, even if the prose arrives late", async () => {
        const { page } = await open("glossary");
        const teasers = page.locator("#mdbook-searchresults .teaser");
        await page.route("**/prose.js", (route) => page.getByText("Loading the search").waitFor().then(() => route.continue()));
        await page.locator("#mdbook-search-toggle").click();
        await page.locator("#mdbook-searchbar").pressSequentially("clock skew");
        await teasers.first().filter({ hasText: /^The difference/ }).waitFor();
        assert.match(await page.locator("#mdbook-searchresults a").first().getAttribute("href") ?? "", /3\.2-clock/);
        assert.doesNotMatch((await teasers.allInnerTexts()).join(), /::|\);|\d ms:/);
        const excerpts = { "2PC": "An atomic commitment protocol (2PC)", TrueTime: "clock, TrueTime, returns", siblings: "holds the siblings v1 and v2" };
        for (const [query, hasText] of Object.entries(excerpts)) {
            await page.locator("#mdbook-searchbar").clear();
            await page.keyboard.type(query);
            await page.locator("#mdbook-searchresults li", { hasText }).first().waitFor();
        }
    });

    await test("the search leads to a single question", async () => {
        const { page } = await open("glossary");
        await page.locator("#mdbook-search-toggle").click();
        await page.keyboard.type("how many generels for three traitors?");
        await page.locator("#mdbook-searchresults a", { hasText: /» How many generals are needed\?/ }).waitFor();
        await page.getByRole("link", { name: /Check yourself » .*three traitors/ }).click();
        await page.locator("details[open] > summary:focus", { hasText: "three traitors" }).waitFor();
        assert.ok(!(await page.locator("mark").allTextContents()).includes("for"));
    });

    await test("a page is served with the icon and a link preview of its own", async () => {
        const { page } = await open(LESSON);
        const get = async (/** @type {string} */ path) => (await fetch(new URL(path, page.url()))).text();
        const head = async (/** @type {string} */ path) => (await get(path)).split("</head>")[0];
        assert.match(await head(""), /og:title" content="2\.4\.1 FIFO links">\s*<meta property="og:description" content="One of our shop/);
        assert.match(await head("../index.html"), /og:description" content="An unofficial companion/);
        const icon = await page.locator("link[rel=icon]").getAttribute("href");
        assert.equal(await get(icon ?? ""), readFileSync(join(root, "code/web/theme/favicon.svg"), "utf8"));
    });
}
