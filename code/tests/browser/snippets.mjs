// Tests of the snippets on a page of `cargo book serve`: edits, editions and crates.
import assert from "node:assert/strict";

const PAGE = "ch03-time/3.1-physical-clocks";

/** @typedef {import("playwright-core").Page} Page */

/** Scrolls to a snippet, and waits for its editor. @param {import("playwright-core").Locator} snippet */
export async function editorIn(snippet) {
    await snippet.scrollIntoViewIfNeeded();
    await snippet.getByRole("button", { name: "Undo changes" }).waitFor();
}

/** Returns the text in each editor of the page. @param {Page} page @returns {Promise<string[]>} */
async function texts(page) {
    await page.locator("details").evaluateAll((all) => all.forEach((one) => one.setAttribute("open", "")));
    await editorIn(page.locator(".playground:has(code.editable)").first());
    return page.evaluate("editors.map((editor) => editor.getValue())");
}

/**
 * @param {object} tools
 * @param {(path: string, how?: { bypassCSP?: boolean, theme?: string }) => Promise<{ page: Page, troubles: string[] }>} tools.open
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 * @param {(page: Page, code?: string) => Promise<string>} tools.run runs the last snippet outside the folds, replaced by `code`
 */
export async function testSnippets({ open, test, run }) {
    await test("the editor is loaded when the reader comes to it, in the page's theme, and moves no text", async () => {
        const { page, troubles } = await open("ch04-broadcast/4.1-logical-time", { theme: "navy" });
        const snippet = page.locator(".playground:has(code.editable)").first();
        const height = () => snippet.evaluate((it) => document.fonts.ready.then(() => it.clientHeight));
        const before = await height();
        assert.equal(await page.evaluate("typeof ace"), "undefined");
        await editorIn(snippet);
        await snippet.locator(".ace_dark .ace_keyword").first().waitFor();
        assert.equal(await height(), before);
        await page.locator("#mdbook-theme-light").dispatchEvent("click");
        await snippet.locator(".ace-dawn").waitFor();
        await page.route("**/evaluate.json", (route) => route.fulfill({ json: { result: "ran" } }));
        await snippet.getByRole("textbox", { name: "Code, to edit and run" }).press("Control+Enter");
        await snippet.locator(".result").waitFor({ state: "attached" });
        assert.deepEqual(troubles, []);
    });

    await test("an edited snippet survives leaving the page, until the edit is undone", async () => {
        const { page, troubles } = await open(PAGE);
        const [address, original] = [page.url(), await texts(page)];
        const snippet = page.locator(".playground", { has: page.locator("code.editable") }).nth(1);
        await snippet.locator("code.editable").click();
        await page.keyboard.type("// mine, ü");
        const edited = await texts(page);
        assert.deepEqual(edited.map((text, index) => text !== original[index]).slice(0, 3), [false, true, false]);

        await page.locator("main > p").first().click({ position: { x: 1, y: 1 } });
        await page.keyboard.press("ArrowRight");
        await page.waitForURL((url) => url.href !== address);
        await page.goBack();
        assert.deepEqual(await texts(page), edited);
        await page.reload();
        assert.deepEqual(await texts(page), edited);

        await snippet.hover();
        await snippet.getByRole("button", { name: "Undo changes" }).click();
        await page.reload();
        assert.deepEqual(await texts(page), original);
        assert.deepEqual(troubles, []);
    });

    await test("the output of a Try it shows only with its answer, or after Run", async () => {
        const { page } = await open("ch02-models/2.2-byzantine-generals");
        const shown = page.locator("main pre > code:visible", { hasText: "3609 messages" });
        assert.equal(await shown.count(), 0);
        await page.evaluate("delete window.notebook.token");
        await run(page);
        assert.equal(await shown.count(), 1);
        await page.locator("details.answer > summary").click();
        assert.equal(await shown.count(), 2);
    });

    await test("a recorded output shows before Run, and never below an edited snippet", async () => {
        const { page } = await open(PAGE);
        const [snippet, output] = [page.locator(".playground").nth(1), page.locator("main pre > code", { hasText: /lasts 0 s/ })];
        const edit = () => snippet.getByRole("textbox").press("x");
        assert.ok(await output.isVisible());
        await editorIn(snippet);
        await edit();
        assert.ok(await output.isHidden());
        await page.reload();
        await editorIn(snippet);
        assert.ok(await output.isHidden(), "the edit is restored");
        await snippet.getByRole("button", { name: "Undo changes" }).click();
        assert.ok(await output.isVisible());

        await page.evaluate("delete window.notebook.token");
        await snippet.locator(".play-button").click();
        await snippet.locator(".result").waitFor();
        assert.equal(await output.count(), 1);
        await edit();
        assert.equal(await output.count(), 0);
    });

    await test("Run compiles a snippet in the edition of its block", async () => {
        const { page } = await open("ch02-models/2.4-fifo-links", { bypassCSP: true });
        const code = 'let async = 15; println!("{}", async);';
        assert.match(await run(page, code), /keyword `async`/);
        await page.locator("code.editable:not(details *)").last().evaluate((block) => block.classList.replace("edition2024", "edition2015"));
        assert.match(await run(page, code), /^15$/m);

        await page.route("https://play.rust-lang.org/**", (route) =>
            route.fulfill({ json: { result: route.request().postDataJSON().edition, error: null } }),
        );
        await page.evaluate("delete window.notebook.token");
        assert.equal(await run(page, code), "2015");
    });

    await test("a snippet has all of rand, and its traits fit the simulator's draws", async () => {
        const { page } = await open("ch02-models/2.4-fifo-links");
        const code = `use rand::prelude::*;
            fn _roll(draws: &mut distsys::random::Draws) -> u8 { *[1, 2].choose(draws).unwrap() }
            let seeded = StdRng::seed_from_u64(rand::random()).random_range(4..5);
            println!("{seeded}{}", [2].choose(&mut rand::rng()).unwrap());`;
        assert.equal(await run(page, code), "42");
    });
}
