// Tests of the columns and the tabs for pseudocode and Rust, and of the mark for what is beyond the course.
import assert from "node:assert/strict";
import { AT_LENGTH } from "./clock.mjs";
import { sweep } from "./sweeps.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** The width of a window that is too narrow for two columns. */
const NARROW = { width: 780 };
const LESSON = "ch04-broadcast/4.3-ordering";

/** Returns the number of visible blocks of pseudocode and of Rust in the algorithms of a page. @param {Page} page */
const visible = (page) => Promise.all(["pseudocode", "language-rust"].map((kind) => page.locator(`.algorithm code.${kind}:visible`).count()));

/**
 * @param {object} tools
 * @param {(path: string, how?: { theme?: string, width?: number }) => Promise<{ page: Page, troubles: string[] }>} tools.open
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 * @param {(page: Page, part?: string) => Promise<string[]>} tools.barriers
 */
export async function testAlgorithms({ open, test, barriers }) {
    for (const width of [1280, 1920]) {
        await test(`at ${width} pixels, each handler stands beside its Rust, and nothing scrolls sideways`, async () => {
            const { page, troubles } = await open(LESSON, { width });
            const box = page.locator(".algorithm").first();
            for (const [pseudocode, rust] of [["on request", "The application broadcasts"], ["on receiving", "A message arrives"]]) {
                const [left, right] = await Promise.all([[".pseudo-line", pseudocode], [".rust-line", rust]].map(([kind, hasText]) => box.locator(kind, { hasText }).boundingBox()));
                assert.ok(left && right && left.x + left.width <= right.x && Math.abs(left.y - right.y) < 2, JSON.stringify([left, right]));
            }
            const [mark, line] = await Promise.all([box.locator(".why summary").first(), box.locator(".rust-line", { hasText: "ctx.broadcast" })].map((it) => it.boundingBox()));
            assert.ok(mark && line && Math.abs(mark.y - line.y) < 4, "a mark is beside its line");
            const code = box.locator("code.language-rust").first();
            assert.ok(await code.evaluate((/** @type {HTMLElement} */ it) => it.innerText === it.textContent), "a copy has the same lines");
            const wide = await page.locator("html, .content, .algorithm code:visible").evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth).length);
            assert.equal(wide, 0);
            await page.setViewportSize({ ...NARROW, height: 800 });
            await box.getByRole("button", { name: "Rust" }).waitFor();
            assert.deepEqual(troubles, []);
        });
    }

    await test("in a narrow window, an algorithm is pseudocode first, and the choice of Rust is remembered on other pages", async () => {
        const { page, troubles } = await open(LESSON, NARROW);
        const [pseudocode, rust] = await visible(page);
        assert.ok(pseudocode >= 3 && rust === 0, `${pseudocode} blocks of pseudocode and ${rust} of Rust`);
        const tab = page.locator(".algorithm:visible").nth(2).getByRole("button", { name: "Rust" });
        await tab.evaluate((it) => it.scrollIntoView({ block: "center", behavior: "instant" }));
        const top = () => tab.evaluate((it) => it.getBoundingClientRect().top);
        const before = await top();
        await tab.press("Enter");
        assert.ok(Math.abs((await top()) - before) < 2, "the tab stays where it was pressed");
        await page.goto(new URL("../ch06-consensus/6.2-raft-in-nine-parts.html", page.url()).href);
        const [after, listings] = await visible(page);
        assert.ok(after === 0 && listings >= 9, `${after} blocks of pseudocode and ${listings} of Rust`);
        assert.deepEqual(troubles, []);
    });

    await test("a lesson is printed in the chosen language, and the print page, which has no tabs, in both", async () => {
        const { page } = await open(LESSON, NARROW);
        for (const [chosen, name] of ["Pseudocode", "Rust"].entries()) {
            await page.emulateMedia({ media: "screen" });
            await page.locator(".algorithm:visible").first().getByRole("button", { name }).click();
            await page.emulateMedia({ media: "print" });
            const counts = await visible(page);
            assert.ok(counts[chosen] >= 3 && counts[1 - chosen] === 0, `${name}: ${counts}`);
        }
        await page.addInitScript(() => (window.print = () => {}));
        await page.goto(new URL("../print.html", page.url()).href, AT_LENGTH);
        assert.ok((await visible(page)).every((count) => count >= 37));
    });

    await test("a link from the bug zoo to a line of Rust opens its tab", async () => {
        const { page } = await open(LESSON, NARROW);
        await page.goto(`${page.url()}#why-causal-own-entry-delivered`);
        await page.locator("#why-causal-own-entry-delivered").waitFor();
    });

    for (const theme of ["light", "navy"]) {
        await test(sweep(`pseudocode is legible on a phone, and material beyond the course is marked (${theme})`, theme === "navy"), async () => {
            const { page } = await open("reading", { theme, width: 390 });
            assert.deepEqual(await barriers(page, ".algorithm"), []);
            assert.ok(await page.locator("code.pseudocode").evaluate((it) => it.scrollWidth <= it.clientWidth), "long lines wrap");
            assert.equal(await page.locator(".pseudo-handler").first().innerText(), "initially");
            await page.goto(new URL("ch02-models/2.2-byzantine-generals.html", page.url()).href);
            const marks = await page.locator(".beyond:not(details), details.beyond > summary").evaluateAll((all) =>
                all.map((it) => ["::before", "::after"].map((part) => getComputedStyle(it, part).content).join()));
            assert.ok(marks.length > 0 && marks.every((mark) => mark.includes("beyond the course")), String(marks));
        });
    }
}
