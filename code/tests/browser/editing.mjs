// Tests of "Edit and run" and "Solve it in Rust". The same tests run wherever the notebook is read.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import axe from "axe-core";

const FIFO = "ch02-models/2.4-fifo-links";
const DESIGN = readFileSync(new URL("../../harnesses/other-designs/fifo.rs", import.meta.url), "utf8");

const codeOf = (box) => box.locator(".program-code").evaluate((code) => window.ace.edit(code).getValue());

/** Selects a text in the editor, types another over it, and returns the number of its line. */
async function retype(box, old, text) {
    const line = await box.locator(".program-code").evaluate((code, old) => {
        const editor = window.ace.edit(code);
        const [start, { doc }] = [editor.getValue().indexOf(old), editor.session];
        if (start < 0) throw new Error(`the editor lacks ${old}`);
        editor.selection.setRange({ start: doc.indexToPosition(start), end: doc.indexToPosition(start + old.length) });
        editor.focus();
        return doc.indexToPosition(start).row + 1;
    }, old);
    await box.page().keyboard.insertText(text);
    return line;
}

async function run(box) {
    await box.getByRole("button", { name: "Run", exact: true }).click();
    await box.locator(".program-output[aria-busy=false]").waitFor({ timeout: 330_000 });
    return box.locator(".program-output").textContent();
}

async function openSolution(page) {
    await page.locator("details.solution > summary").first().click();
    const box = page.locator("details.solution .editable-program").first();
    await box.scrollIntoViewIfNeeded();
    await box.locator(".ace_keyword").first().waitFor();
    return box;
}

async function openFirst(page) {
    const box = page.locator(".editable-program").first();
    await box.locator("> button").click();
    await box.locator(".ace_line").first().waitFor();
    return box;
}

/** `visit` opens the page with a path, and `where` names the way in which it is served. */
export async function testEditing({ visit, test, where }) {
    await test(`${where}: editing exercise 4 to have if for while shows why a message is never delivered`, async () => {
        const page = await visit(FIFO);
        const loaded = () => page.evaluate(() => performance.getEntriesByType("resource").filter(({ name }) => /\/edit\/|bundles\/\w{16}\.js/.test(name)).length);
        assert.equal(await loaded(), 0, "nothing is loaded until the reader asks");
        const box = await openSolution(page);
        const recorded = await box.locator(".program-output").textContent();
        assert.equal(recorded.match(/^holds /gm).length, 4);
        assert.equal(await page.evaluate(() => window.notebook.bundles), undefined, "the bundle waits for Run");
        await retype(box, "while", 'println!("number {number}"); if');
        assert.ok(await box.locator(".program-output").isHidden(), "a recording belongs to the original only");
        const report = await run(box);
        assert.match(report, /^FIFO link: a guarantee is broken.*BROKEN {2}every message that is sent is delivered.*before B delivered it/s);
        assert.match(report, /B receives \("bravo", 2\) from A\n +prints: number 2\n.*B receives \("alfa", 1\).*buffer: \{\(A, 2\): "bravo"\}/s);
        assert.doesNotMatch(report, /Compiling|warning|exit status/);
        await page.evaluate(axe.source);
        assert.deepEqual(await box.evaluate(async (it) => (await window.axe.run({ include: [it], exclude: [".ace_layer"] })).violations.map(({ id }) => id)), []);
        await box.getByRole("button", { name: "Undo changes" }).click();
        assert.equal(await run(box), recorded);
        await page.close();
    });

    await test(`${where}: editing a file of Raft gives errors with the editor's lines`, async () => {
        const page = await visit("ch06-consensus/6.2-five-bugs");
        const box = await openFirst(page);
        const line = await retype(box, "self.commit_length", "self.commit_lenght");
        await box.getByRole("button", { name: "election.rs" }).click();
        assert.match(await run(box), new RegExp(`--> log\\.rs:${line}:\\d+\n.*\n *${line} \\|.*commit_lenght`));
        await box.locator(".program-output button").first().click();
        await box.locator(".ace_error", { hasText: String(line) }).waitFor();
        await retype(box, "self.commit_lenght", "/* } */ (self.commit_length");
        assert.match(await run(box), /^error: .*delimiter.*\n *--> log\.rs:/);
        await page.close();
    });

    await test(`${where}: editing a starter is judged, and the draft is there at the next visit`, async () => {
        const page = await visit(FIFO);
        const box = await openFirst(page);
        await retype(box, await codeOf(box), DESIGN);
        assert.match(await run(box), /^FIFO link: every guarantee holds/);
        const later = await page.context().newPage();
        await later.goto(page.url());
        await page.close();
        await later.getByRole("button", { name: "Continue your draft" }).waitFor();
        assert.equal(await codeOf(await openFirst(later)), DESIGN);
        // Version 1 of the format.
        await later.evaluate(() => localStorage.setItem("notebook-rust-draft / code/harnesses/examples/fifo_link.rs ::fifo", "// <b>ü</b>"));
        await later.reload();
        assert.equal(await codeOf(await openFirst(later)), "// <b>ü</b>");
        await later.close();
    });
}

/** Runs the tests under stock `mdbook serve`, in a context that has a Playground. */
export async function testEditingUnderMdbook({ root, folder, context, test }) {
    if (spawnSync("mdbook", ["--version"]).error) return console.log("skipped editing under mdbook serve: it needs mdBook on the PATH");
    const free = createServer().listen(0, "127.0.0.1");
    await once(free, "listening");
    const { port } = free.address();
    await once(free.close(), "close");
    const server = spawn("mdbook", ["serve", "-n", "127.0.0.1", "-p", port, "-d", folder], { cwd: root, stdio: ["ignore", "ignore", "pipe"] });
    process.on("exit", () => server.kill());
    for await (const line of createInterface({ input: server.stderr })) if (/Watching for changes/.test(line)) break;
    server.stderr.resume();
    await testEditing({ visit: visitor(context, `http://127.0.0.1:${port}/`), test, where: "published by mdbook serve" });
    server.kill();
}

/** Returns a function that opens a page of a site. */
export const visitor = (context, url) => async (path) => {
    const page = await context.newPage();
    await page.goto(`${url}${path}.html`);
    return page;
};
