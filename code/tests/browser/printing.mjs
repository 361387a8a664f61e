// Tests of printing a single page.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";

const LESSON = "ch02-models/2.4-fifo-links";

/**
 * @param {object} tools
 * @param {(path: string) => Promise<{ page: import("playwright-core").Page, troubles: string[] }>} tools.open
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 */
export async function testPrinting({ open, test }) {
    await test("the print icon prints the current page, and the front page offers the whole notebook", async () => {
        const { page } = await open(LESSON);
        await page.evaluate(() => {
            window.print = () => document.body.setAttribute("data-printed", location.pathname);
        });
        await page.getByRole("link", { name: "Print this page" }).click();
        assert.equal(await page.locator("body").getAttribute("data-printed"), `/${LESSON}.html`);
        await page.goto(new URL("../index.html", page.url()).href);
        assert.equal(await page.locator("main a[href='print.html']").count(), 1);
    });

    await test("a printed lesson has no blank page, no figure that is higher than a sheet, and no text for the screen", async () => {
        const { page } = await open("ch06-consensus/6.2-raft");
        const pdf = await page.pdf({ format: "A4", margin: { top: "10mm", bottom: "10mm", left: "10mm", right: "10mm" } });
        const sheets = execFileSync("pdftotext", ["-", "-"], { input: pdf, encoding: "utf8" }).split("\f").slice(0, -1);
        assert.deepEqual(sheets.map((text) => text.split(/\s+/).length).filter((words) => words < 20), []);
        assert.doesNotMatch(sheets.join(" ").replace(/\s+/g, " "), /You can take over/);
        await page.emulateMedia({ media: "print" });
        const millimetres = await page.locator("main figure").evaluateAll((all) => all.map((it) => (it.getBoundingClientRect().height * 25.4) / 96));
        assert.ok(millimetres.length > 5 && Math.max(...millimetres) < 270, String(millimetres));
    });

    await test("a page is printed with its folds open, and is afterwards as the reader left it", async () => {
        const { page, troubles } = await open(LESSON);
        await page.locator("summary:not(.lab-live *)", { hasText: "Hint" }).first().click();
        const unfolded = () => page.locator("details[open] > summary").allTextContents();
        const before = await unfolded();
        await page.evaluate(() =>
            addEventListener("beforeprint", () => {
                const closed = [...document.querySelectorAll("main details:not([open], .lab-live *, .why li *) > summary")];
                document.body.dataset.closed = [...new Set(closed.map((it) => it.textContent))].join();
            }),
        );
        await page.pdf({ pageRanges: "1" });
        assert.equal(await page.locator("body").getAttribute("data-closed"), "The same run in words");
        assert.deepEqual(await unfolded(), before);
        assert.deepEqual(troubles, []);
    });
}
