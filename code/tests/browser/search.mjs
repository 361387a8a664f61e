// Tests of the search on a built site: what it loads, and what it finds for the questions of a forum.
import assert from "node:assert/strict";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { drawn } from "./clock.mjs";
import { inView } from "./editor-hands.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** Queries, and the address of their first result. */
const FIRST = {
    "how does TrueTime work": /8\.2-spanner/,
    "how does gossip work exactly": /4\.3-broadcast/,
    "can someone explain how NTP works": /3\.2-.*#(?!exercise)/,
    "happens before": /3\.3-/,
    "slide 98": /5\.2-quorums/,
    "slide 98 of 2025/26": /5\.1-manipulating/,
    "I don't get slide 100": /5\.2-quorums/,
    "what is going on in slides 131-132": /7\.2-/,
    "why an odd number of nodes": /5\.2-quorums|6\.1-introduction/,
    "why is there no leader when 4 of 8 nodes are left": /6\.1-introduction/,
    "why does a cluster of two nodes not tolerate a failure": /6\.1-introduction/,
    "does the TCP handshake solve the two generals problem": /2\.1-two-generals/,
    "why increment my vector clock when receiving a message": /4\.1-logical-time/,
    "what happens when a leap second occurs": /3\.1-.*#(?!exercise)/,
    "help with exercise 12": /#exercise-12$/,
    "is a failed quorum write rolled back": /5\.2-quorums/,
    "remove a key from a CRDT map": /#removing-a-key/,
    "slide 150": /8\.1-text/,
    "version vector or vector clock": /5\.1-manipulating/,
    on_receive: /^ch\d/,
};

/** Opens the search, and returns the addresses of the results. @param {Page} page @param {string} query */
export async function ask(page, query) {
    const bar = page.locator("#mdbook-searchbar");
    if (!(await bar.isVisible())) await page.locator("#mdbook-search-toggle").click();
    await bar.fill(query);
    await bar.press("End");
    await page.locator("#mdbook-searchresults-header", { hasText: `'${query}'` }).waitFor();
    return page.locator("#mdbook-searchresults a").evaluateAll((all) => all.map((it) => it.getAttribute("href") ?? ""));
}

/** @type {Record<string, (page: Page, folder: string) => Promise<void>>} */
const TESTS = {
    async "loads at most 2 MB"(page, folder) {
        const root = new URL(".", page.url()).href;
        let bytes = 0;
        page.on("request", (request) => (bytes += statSync(join(folder, request.url().slice(root.length))).size));
        await ask(page, "quorum");
        await page.getByRole("link", { name: "Glossary » quorum", exact: true }).waitFor();
        assert.ok(bytes > 100_000 && bytes <= 2_000_000, `${bytes} bytes`);
    },
    async "understands questions and slide numbers, and puts lessons above exercises"(page) {
        for (const [query, wanted] of Object.entries(FIRST)) {
            const [first = ""] = await ask(page, query);
            assert.match(first, wanted, `${query}: ${first}`);
        }
        assert.equal((await ask(page, "slide 70")).length, 1, "both editions have it in the same lesson");
        assert.deepEqual(await ask(page, "(::["), []);
    },
    async "finds the exercise that answers a question"(page) {
        const best = (await ask(page, "is a broadcast that is FIFO and totally ordered also causal")).slice(0, 3);
        assert.ok(best.some((address) => address.endsWith("#exercise-15")), best.join());
    },
    async "links only to headings that exist"(page, folder) {
        await ask(page, "quorum");
        /** @type {[{ address: string }, string[][]][]} */
        const pages = await page.evaluate("notebookProse.pages");
        for (const [{ address }, sections] of pages) {
            const html = readFileSync(join(folder, address), "utf8");
            assert.deepEqual(sections.map(([id]) => id).filter((id) => id && !html.includes(` id="${id}"`)), [], address);
        }
    },
    async "unfolds a hit that is beyond the course"(page) {
        const glossary = page.url();
        await page.evaluate(() => localStorage.setItem("notebook-course-only", "true"));
        for (const [query, lesson] of [["sloppy quorum", "ch05"], ["May the client reuse number", "ch01"]]) {
            await page.goto(glossary);
            const address = (await ask(page, query)).find((result) => result.startsWith(lesson)) ?? "";
            await page.goto(new URL(address, glossary).href);
            await inView(page.locator("main :is(p, li, summary)", { hasText: query }).filter({ visible: true }).first());
        }
    },
    async "scrolls to a hit deep in its section, but not after a reload or a link to a heading"(page) {
        const [address] = await ask(page, "Dynamo-style");
        await page.goto(new URL(address, page.url()).href);
        const hit = page.locator("main p", { hasText: "often called Dynamo-style" });
        const isInWindow = (/** @type {import("playwright-core").Locator} */ part) => drawn(page).then(() => part.evaluate((element) => {
            const { top, bottom } = element.getBoundingClientRect();
            return top >= 0 && bottom <= innerHeight;
        }));
        await page.locator("#lab-quorums.lab-live").waitFor();
        assert.ok(await isInWindow(hit), "on arrival");
        const further = page.locator("#check-yourself");
        await further.evaluate((heading) => heading.scrollIntoView({ block: "center" }));
        await page.reload();
        assert.ok(await isInWindow(further), "after a reload");
        for (const id of ["the-code", "quorums-that-meet"]) await page.evaluate((hash) => void (location.hash = hash), id);
        assert.ok(await isInWindow(page.locator("#quorums-that-meet")), "after a link");
    },
    async "opens a result with Enter, and is still there after Back"(page) {
        await ask(page, "read repair");
        await page.keyboard.press("Enter");
        await page.waitForURL(/5\.2-quorums/);
        await page.goBack();
        await page.locator("#mdbook-searchresults a[href*='5.2-quorums']").first().waitFor();
    },
};

/**
 * @param {object} tools
 * @param {() => Promise<Page>} tools.newPage
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 * @param {string} tools.folder a built site
 * @param {string} tools.url the address at which it is served
 */
export async function testSearch({ newPage, test, folder, url }) {
    /** @param {string} name @param {string} root @param {(typeof TESTS)[string]} body */
    const at = (name, root, body) => test(`the published search ${name}`, async () => {
        const page = await newPage();
        await page.goto(`${root}glossary.html`);
        await body(page, folder);
    });
    for (const [name, body] of Object.entries(TESTS)) await at(name, url, body);
    await at("loads at most 2 MB from disk", `${pathToFileURL(folder).href}/`, TESTS["loads at most 2 MB"]);
}
