// Tests the page that `cargo run` opens in a builder's project. The nodes are those of the program
// `unbuffered-link`: a FIFO link that does not buffer messages.
// @ts-check
import assert from "node:assert/strict";
import { mkdir, mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { program, startServer } from "./programs.mjs";

/** @typedef {import("playwright-core").Locator} Locator */

/** The run that failed in the last `cargo test`, as the grader keeps it. */
const FAILURE = { step: 0, promise: "fifo_link::order", run: { version: 2, subject: "fifo-link", seed: 7 } };

/** Starts the program in an empty project with a failure. @param {string} project */
async function serve(project) {
    await mkdir(join(project, "target/grade"), { recursive: true });
    await writeFile(join(project, "target/grade/failure.json"), JSON.stringify(FAILURE));
    return startServer(await program("unbuffered-link"), ["--no-open"], { CARGO_MANIFEST_DIR: project });
}

/** @param {Locator} box @param {string} name */
const click = (box, name) => box.getByRole("button", { name, exact: true }).first().click();

/** @param {Locator} box */
const broken = (box) => box.locator(".lab-harm").getByText("violates the guarantee “messages are delivered in the order");

async function drawing(_, box) {
    for (const view of [".stage > svg", "figure.run svg"]) {
        assert.ok(await box.locator(view).first().isVisible(), view);
        assert.ok((await box.locator(view).first().locator("text", { hasText: /^[A-C]$/ }).count()) >= 2, `${view} names the nodes`);
    }
    await click(box, "One event forward");
    await box.locator(".lab-detail summary").click();
    assert.match(await box.locator(".lab-detail pre").innerText(), /Unbuffered \{\s*sent: \d/);
}

async function selecting(page, box) {
    const fields = box.getByRole("group", { name: "State of the selected node" });
    const line = (/** @type {string} */ is, /** @type {RegExp} */ hasText) => fields.locator(`.lab-line-${is}`, { hasText }).first().waitFor();
    await box.getByRole("button", { name: "Node A" }).click();
    await page.keyboard.press("Escape");
    await line("same", /sent: 0/);
    await click(box, "One event forward");
    await line("gone", /sent: 0/);
    await line("new", /sent: 1/);
    await box.getByRole("button", { name: "Node B" }).click();
    await fields.getByText("State of B").waitFor();
    await line("same", /sent: 0/);
    await click(box, "Crash it");
    await fields.getByText("B is down").waitFor();
    await click(fields, "Close");
    await fields.waitFor({ state: "hidden" });
}

async function beingTheNetwork(_, box) {
    await click(box, "Be the network");
    const pending = box.locator(".lab-pending > li");
    const packet = (/** @type {string} */ message) => pending.filter({ hasText: `A → B: ${message}` });
    /** Does this to the packet with that message. @param {string} message @param {string} action */
    const act = async (message, action) => {
        await packet(message).first().getByRole("button").click();
        await box.getByRole("group", { name: "What can happen to it" }).getByRole("button", { name: action, exact: true }).click();
    };
    for (let i = 0; (await packet("bravo").count()) === 0; i += 1) {
        assert.ok(i < 10, "A sends two messages");
        await click(box, "Next event");
    }
    const before = await pending.allInnerTexts();
    for (const [action, change] of /** @type {[string, number][]} */ ([["Duplicate", 1], ["Drop", -1]])) {
        await act("alfa", action);
        assert.equal(await packet("alfa").count(), 1 + change, action);
        await click(box, "Undo");
        assert.deepEqual(await pending.allInnerTexts(), before);
    }
    await box.getByRole("button", { name: "Node B" }).click();
    await click(box, "Crash it");
    await box.getByRole("button", { name: "Node B" }).click();
    await box.getByText("B stays down").waitFor();
    await click(box, "Undo");
    // The second message overtakes the first, and this link does not buffer it.
    await act("bravo", "Deliver");
    await act("alfa", "Deliver");
    await broken(box).waitFor();
}

async function failedRun(page, box) {
    await page.getByRole("link", { name: "Show the run that failed" }).click();
    await broken(box).waitFor();
    await click(box, "Compare");
    await box.getByLabel("with", { exact: true }).selectOption("the worked solution");
    assert.deepEqual(await box.locator(".lab-titles strong").allInnerTexts(), ["your code", "the worked solution"]);
    await box.getByLabel("Event", { exact: true }).press("End");
    assert.equal(await box.locator(".lab-verdicts .lab-broken").count(), 1);
    assert.equal(await box.locator(".lab-verdicts .lab-broken.lab-right").count(), 0);
}

const TESTS = {
    "the page draws the nodes of the project, and shows their own state": drawing,
    "a selected node shows its fields and their last change, and follows the cursor": selecting,
    "a reader drops, doubles and delivers packets, and crashes a node": beingTheNetwork,
    "the run that failed is shown, and the worked solution beside it keeps the order": failedRun,
};

export async function testOwnNodes({ newPage, troublesOf, barriers, test }) {
    await using project = await mkdtempDisposable(join(tmpdir(), "own-nodes-"));
    let server;
    const onPage = (name, body, how = { viewport: { width: 1280, height: 900 } }) => test(`your nodes: ${name}`, async () => {
        server ??= await serve(project.path);
        const page = await newPage(how);
        const troubles = troublesOf(page);
        await page.goto(server.url);
        await page.locator("#lab-own.lab-live").waitFor();
        await page.getByLabel("Event", { exact: true }).press("Home");
        await body(page, page.locator("#lab-own"));
        assert.deepEqual(troubles, []);
    });
    for (const [name, body] of Object.entries(TESTS)) await onPage(name, body);
    for (const colorScheme of ["light", "dark"]) {
        await onPage(`all can use the page, on a phone, too (${colorScheme})`, async (page) => {
            assert.deepEqual(await barriers(page), []);
            const [content, screen] = await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.clientWidth]);
            assert.ok(content <= screen, `${content} pixels on ${screen}`);
        }, { viewport: { width: 390, height: 800 }, colorScheme, bypassCSP: true });
    }
    await server?.stop();
}
