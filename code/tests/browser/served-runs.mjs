// Tests the pictures of `{{#run}}` in a real browser: live labs under `cargo book serve`, and plain figures elsewhere.
//
//     node served-runs.mjs
// @ts-check
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath, pathToFileURL } from "node:url";
import { launch } from "./chromium.mjs";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const METADATA = execFileSync("cargo", ["metadata", "--no-deps", "--format-version=1"], { cwd: join(ROOT, "code"), encoding: "utf8" });
/** @type {string} */
const TARGET = JSON.parse(METADATA).target_directory;
/** The first question may have to wait for the compiler. */
const PATIENCE = 900_000;

const browser = await launch("the labs of {{#run}} in the browser");
const server = spawn("cargo", ["book", "serve", "--port", "0"], { cwd: ROOT, stdio: ["ignore", "pipe", "inherit"] });
process.on("exit", () => server.kill());
/** @type {string} */
const url = await new Promise((found, reject) => {
    const lines = createInterface({ input: server.stdout });
    lines.on("line", (line) => {
        const address = /is at (http:\S+\/)/.exec(line)?.[1];
        if (address) found(address);
    });
    lines.on("close", () => reject(new Error("the server ended before it gave its address")));
});
let [passed, failed] = [0, 0];

/**
 * Opens a page and runs a test on its first run, which fails if the page reports an error.
 * @param {string} name @param {string} address
 * @param {(box: import("playwright-core").Locator, page: import("playwright-core").Page) => Promise<void>} body
 */
async function test(name, address, body) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    try {
        page.setDefaultTimeout(60_000);
        /** @type {string[]} */
        const errors = [];
        page.on("pageerror", (error) => errors.push(String(error)));
        await page.goto(address);
        const box = page.locator("[data-program]").first();
        await box.scrollIntoViewIfNeeded();
        await body(box, page);
        assert.deepEqual(errors, []);
        passed++;
    } catch (error) {
        failed++;
        console.log(`FAILED ${name}\n${error}`);
    }
    await page.close();
}

/** Waits until the picture has become a lab. @param {import("playwright-core").Page} page */
const live = (page) => page.locator("[data-program].lab-live").first().waitFor({ timeout: PATIENCE });

await test("the lab runs the example, and its address keeps a change", `${url}write.html`, async (box, page) => {
    await live(page);
    assert.match(await box.locator("figure.run").innerText(), /Marker/);
    await box.getByRole("button", { name: "One event forward" }).click();
    const crashes = box.getByLabel(/crashes/).first();
    await crashes.selectOption("2");
    await page.waitForURL(/#lab=run-/);
    await page.reload();
    await live(page);
    assert.equal(await crashes.inputValue(), "2");
});

await test("the lab searches the example's own code", `${url}write.html`, async (box, page) => {
    await live(page);
    await box.getByRole("button", { name: "Break it" }).click();
    await box.getByRole("button", { name: "Find a counterexample" }).click();
    await box.getByText(/No guarantee was broken/).waitFor({ timeout: PATIENCE });
});

await test("the server draws the course's scenarios, and refuses an unknown name", `${url}write.html`, async (_, page) => {
    /** @param {string} run */
    const opened = (run) =>
        page.evaluate(async (run) => {
            const lab = run.replaceAll(" ", "");
            const headers = { "Content-Type": "application/json", "X-Notebook-Token": Object(globalThis).notebook.token };
            const body = JSON.stringify({ run, question: { Open: { lab, address: null, prefix: "p" } } });
            return (await fetch(`/ask/${lab}`, { method: "POST", headers, body })).json();
        }, run);
    const { ok } = await opened("fifo-link --seed 3");
    assert.deepEqual([ok.view.state.run.subject, ok.view.state.run.seed], ["fifo-link", 3]);
    const cropped = (await opened("raft --until 1")).ok;
    assert.ok(JSON.stringify(cropped).length * 2 < JSON.stringify((await opened("raft")).ok).length, "--until crops the run");
    assert.ok((await opened("no-such-thing")).error);
});

await test("a published page has the figure and no lab", pathToFileURL(join(TARGET, "book/write.html")).href, async (box) => {
    assert.match(await box.locator("figcaption").innerText(), /satisfies every guarantee/);
    assert.equal(await box.getAttribute("data-chapter"), null);
});

await browser.close();
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
