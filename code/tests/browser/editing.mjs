// Tests of "Edit and run" and "Solve it in Rust". The same tests run wherever the notebook is read.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { AT_LENGTH } from "./clock.mjs";
import { codeOf, inView, opened, press, retype } from "./editor-hands.mjs";
import { skip } from "./needs.mjs";
import { sweep } from "./sweeps.mjs";

/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {import("playwright-core").Page} Page */
/** @typedef {(name: string, body: () => Promise<void>) => Promise<void>} Test */

const FIFO = "ch02-models/2.4-fifo-links";
const DESIGN = readFileSync(new URL("../../harnesses/other-designs/fifo.rs", import.meta.url), "utf8");

/** Presses Run, and returns the outcome. @param {Locator} box */
async function run(box) {
    await press(box, "Run");
    await box.locator(".program-output[aria-busy=false]").waitFor(AT_LENGTH);
    return box.locator(".report").getAttribute("data-outcome");
}

/** @param {{ visit: (path: string) => Promise<Page>, test: Test, where: string }} tools `where` names the way in which pages are served */
export async function testEditing({ visit, test, where }) {
    await test(sweep(`${where}: editing exercise 4 in README's three steps shows the message that stays in the buffer`, where !== "published by mdbook serve"), async () => {
        const page = await visit(FIFO);
        await page.setViewportSize({ width: 1280, height: 800 });
        const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
        assert.deepEqual(loaded.filter((name) => /\/edit\/|bundles\/\w{16}\.js/.test(name)), [], "nothing is loaded until the reader asks");
        const box = page.locator("details.solution").first();
        await box.locator("> summary").click();
        await box.locator(".algorithm .hljs-keyword", { hasText: "while" }).dblclick();
        await box.locator(".report[data-outcome=holds]").waitFor();
        assert.equal(await page.evaluate("window.notebook.bundles"), undefined, "the bundle waits for Run");
        await page.keyboard.type("if");
        assert.match(await codeOf(box), /\n {8}if let Some\(msg\)/);
        assert.ok(await box.locator(".report").isHidden(), "a recording belongs to the original only");
        await inView(box.locator(".program-run"));
        assert.equal(await run(box), "broken");
        await inView(box.locator(".report-run svg").first());
        await inView(box.locator(".report-headline"));
        assert.match(await box.locator(".report").innerText(), /deliver.*buffer/s);
        await press(box, "Undo changes");
        assert.equal(await box.locator(".program-status").innerText(), "The code has changed since this report.");
    });

    await test(sweep(`${where}: editing a file of Raft gives errors with the editor's lines`, where === "served"), async () => {
        const page = await visit("ch06-consensus/6.2-five-bugs");
        const box = await opened(page.locator(".editable-program").first());
        const line = await retype(box, "self.commit_length", "self.commit_lenght");
        await box.getByRole("button", { name: "election.rs" }).click();
        assert.equal(await run(box), "invalid");
        await press(box, `log.rs:${line}`);
        assert.match(await box.locator(".code-faulty[data-message*=commit_lenght]").innerText(), /self\.commit_lenght/);
        await inView(box.locator(".code-faulty"));
        await retype(box, "self.commit_lenght", "/* } */ (self.commit_length");
        assert.equal(await box.locator(".code-faulty").count(), 0);
        assert.equal(await run(box), "invalid");
        assert.match(await box.locator(".report-output").innerText(), /^error: .*delimiter.*\n *--> log\.rs:/);
        await press(box, "Undo changes");
    });

    await test(sweep(`${where}: editing a starter into another design passes`), async () => {
        const page = await visit(FIFO);
        const box = await opened(page.locator(".editable-program").first());
        await retype(box, await codeOf(box), DESIGN);
        assert.equal(await run(box), "holds");
    });
}

/** Tests that `cargo book serve` compiles nothing for README's edit, unless the library has been edited. */
export async function testServedRecording({ open, test }) {
    await test("served: README's edit gets its recorded verdict only while the library is as it was recorded", async () => {
        const { page } = await open(FIFO);
        let [starts, isEdited] = [0, false];
        await page.route("**/edit.json", (route) => {
            const order = route.request().postDataJSON();
            starts += Number("start" in order);
            return isEdited && "library" in order ? route.fulfill({ json: { isAsRecorded: false } }) : route.continue();
        });
        const box = page.locator("details.solution").first();
        await box.locator("> summary").click();
        await box.locator(".algorithm .hljs-keyword", { hasText: "while" }).dblclick();
        await box.locator(".report[data-outcome=holds]").waitFor();
        await page.keyboard.type("if");
        assert.deepEqual([await run(box), starts], ["broken", 0]);
        const headline = await box.locator(".report-headline").innerText();
        await press(box, "Take over");
        await box.locator(".lab:not(.run-view) svg").first().waitFor(AT_LENGTH);
        isEdited = true;
        assert.deepEqual([await run(box), starts], ["broken", 1]);
        assert.equal(await box.locator(".report-headline").innerText(), headline);
    });
}

/** Starts `mdbook serve`, and waits for its build. @param {string} root @param {string} folder */
async function serveWithMdbook(root, folder) {
    const free = createServer().listen(0, "127.0.0.1");
    await once(free, "listening");
    const { port } = free.address();
    await once(free.close(), "close");
    const server = spawn("mdbook", ["serve", "-n", "127.0.0.1", "-p", port, "-d", folder], { cwd: root, stdio: ["ignore", "ignore", "pipe"] });
    process.on("exit", () => server.kill());
    for await (const line of createInterface({ input: server.stderr })) if (/Watching for changes/.test(line)) break;
    server.stderr.resume();
    return { url: `http://127.0.0.1:${port}/`, stop: () => server.kill() };
}

/** Runs the tests under stock `mdbook serve`. */
export async function testEditingUnderMdbook({ root, folder, visit: visitAt, test }) {
    if (spawnSync("mdbook", ["--version"]).error) return skip("editing under mdbook serve", "it needs mdBook on the PATH");
    let server;
    const visit = async (path) => {
        // mdBook builds the whole notebook, so it starts only if one of the tests is selected.
        server ??= await serveWithMdbook(root, join(folder, "../playground/served"));
        return visitAt(path, server.url);
    };
    await testEditing({ visit, test, where: "published by mdbook serve" });
    server?.stop();
}
