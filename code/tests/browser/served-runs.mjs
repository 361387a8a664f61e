// Tests the pictures of `{{#run}}` as live labs under `cargo book serve`.
import assert from "node:assert/strict";
import { AT_LENGTH } from "./clock.mjs";

/** Waits until the picture has become a lab. @param {import("playwright-core").Page} page */
async function live(page) {
    const box = page.locator("[data-program]:is(.lab-live, .lab-still)").first();
    await box.waitFor(AT_LENGTH);
    assert.match(await box.getAttribute("class"), /lab-live/, await box.innerText());
}

export async function testServedRuns({ newPage, served, test }) {
    /** Runs a test on the first run of a page. */
    const onPage = (name, body) => test(name, async () => {
        const page = await newPage({ viewport: { width: 1280, height: 900 } });
        await page.goto(`${await served()}manual/showing.html`);
        const box = page.locator("[data-program]").first();
        await box.scrollIntoViewIfNeeded();
        await body(box, page);
    });

    await onPage("the lab runs the example, and its address keeps a change", async (box, page) => {
        await live(page);
        assert.match(await box.locator("figure.run").innerText(), /Marker/);
        await box.getByRole("button", { name: "One event forward" }).click();
        const crashes = box.getByLabel(/crashes/).first();
        // The step has an address too, so only another run in it shows that the change has arrived.
        await page.waitForURL(/#lab=run-/);
        const [first] = page.url().split("&");
        await crashes.selectOption("2");
        await page.waitForURL((address) => address.href.split("&")[0] !== first, AT_LENGTH);
        await page.reload();
        await live(page);
        assert.equal(await crashes.inputValue(), "2");
    });

    await onPage("the lab searches the example's own code", async (box, page) => {
        await live(page);
        await box.getByRole("button", { name: "Break it" }).click();
        await box.getByRole("button", { name: "Find a counterexample" }).click();
        await box.getByText(/No guarantee was broken/).waitFor(AT_LENGTH);
    });

    await onPage("the server draws the course's scenarios, and refuses an unknown name", async (_, page) => {
        /** @param {string} run */
        const opened = (run) =>
            page.evaluate(async (run) => {
                const lab = run.replaceAll(" ", "");
                const headers = { "Content-Type": "application/json", "X-Notebook-Token": Object(globalThis).notebook.token };
                const body = JSON.stringify({ run, question: { Open: { lab, address: null } } });
                return (await fetch(`/ask/${lab}`, { method: "POST", headers, body })).json();
            }, run);
        const { ok } = await opened("fifo-link --seed 3");
        assert.deepEqual([ok.view.state.run.subject, ok.view.state.run.seed], ["fifo-link", 3]);
        const cropped = (await opened("raft --until 1")).ok;
        assert.ok(JSON.stringify(cropped).length * 2 < JSON.stringify((await opened("raft")).ok).length, "--until crops the run");
        assert.ok((await opened("no-such-thing")).error);
    });
}
