// A reader's main jobs on a built site, in Firefox or in WebKit, the engine of Safari.
//
//     SITE=FOLDER ENGINE=firefox node other-browsers.mjs
//     SITE=FOLDER ENGINE=webkit xvfb-run -a node other-browsers.mjs
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { serveFiles } from "./judged-edits.mjs";
import { skip } from "./needs.mjs";
import { startPlayground } from "./playground.mjs";
import { lacksWasm } from "./wasm-compiler.mjs";
import { Session } from "./webdriver.mjs";

const site = process.env.SITE ?? assert.fail("set SITE to the folder of a built notebook");
const engine = process.env.ENGINE ?? assert.fail("set ENGINE to firefox or webkit");
const files = await serveFiles(site);
const playground = await startPlayground(join(site, "../playground/stand-in"), new URL("../../Cargo.lock", import.meta.url).pathname);
const page = await Session.start(engine);
const open = (path) => page.open(files.url + path);

async function search() {
    await open("glossary.html");
    await page.click("#mdbook-search-toggle");
    await page.type("#mdbook-searchbar", "May the client reuse number");
    await page.click("#mdbook-searchresults a", "May the client reuse number");
    await page.sees("details[open] > summary", "May the client reuse number");
}

async function lab() {
    await open("ch06-consensus/6.2-raft.html#lab-raft");
    await page.click("#lab-raft .lab-story button", "Next");
    await page.until("the address", () => location.hash.includes("step=1"));
    await page.reload();
    await page.sees("#lab-raft .lab-count", "Step 2 of");
    await page.click("#lab-raft .lab-head > button", "Break it");
    await page.sees("#lab-raft .lab-change");
    await page.evaluate(() => {
        const slider = document.querySelector("#lab-raft [aria-label=Event]");
        slider.value = slider.max;
        slider.dispatchEvent(new Event("input"));
    });
    await page.sees("#lab-raft .lab-harm", "violates the guarantee");
}

async function zoo() {
    await open("zoo/logs.html#raft-one-follower-is-enough");
    await page.sees("#raft-one-follower-is-enough + p + figure .run-time", "7000");
}

async function review() {
    await open("review.html");
    await page.click(".review-chapters button", "1. ");
    await page.click(".review-box button", "Show the answer");
    await page.click(".review-box button", "Good");
    await page.reload();
    await page.sees(".review-question");
    assert.equal(await page.evaluate(() => Object.keys(JSON.parse(localStorage.getItem("notebook-progress")).cards).length), 1);
    await page.evaluate((text) => {
        const [input, chosen] = [document.querySelector(".review-file input"), new DataTransfer()];
        chosen.items.add(new File([text], "mine.json"));
        input.files = chosen.files;
        input.dispatchEvent(new Event("change"));
    }, await readFile(new URL("progress-version-1.json", import.meta.url), "utf8"));
    await page.sees(".review-message", "mine.json is loaded");
}

async function python() {
    const graded = async () => {
        await open("python/fifo-link.html");
        await page.click(".python-grade");
        await page.sees(".python-status", "steps passed");
        return page.evaluate(() => document.querySelector(".report").dataset.outcome);
    };
    await page.evaluate(() => localStorage.clear());
    assert.equal(await graded(), "broken", "the starter");
    const text = await readFile(new URL("../../python/projects/fifo-link/solution.py", import.meta.url), "utf8");
    await page.evaluate((json) => localStorage.setItem("python-draft-solution", json), JSON.stringify({ version: 1, project: "fifo-link", text, at: 0 }));
    assert.equal(await graded(), "holds", "the solution");
}

/** Makes a harmless and a harmful change, finds the guilty one, takes its run over, and finds the draft after a reload. */
async function rust() {
    await open("ch02-models/2.4-fifo-links.html#edit=fifo_link");
    await page.sees(".cm-editor");
    await page.evaluate((playground) => {
        window.notebook.playground = playground;
        const view = window.editorLibraries.EditorView.findFromDOM(document.querySelector(".cm-editor"));
        const from = view.state.doc.toString().indexOf("while let");
        view.dispatch({ changes: { from, to: from + "while".length, insert: "dbg!(number);\nif" } });
    }, playground.url);
    await page.click(".program-run");
    const verdict = await page.sees(".program-output[aria-busy=false] .report-verdict", "bravo");
    assert.doesNotMatch(verdict, /quick runs|recorded/);
    await page.sees(".run-view");
    await page.click(".report-offer");
    await page.sees(".report-experiment", "The rest of your edit passes");
    await page.sees(".report-contrast");
    await page.click(".run-view button", "Take over");
    await page.sees(".report .lab[data-transient] svg");
    await page.reload();
    await page.sees(".cm-content", "dbg!(number)");
}

const jobs = [search, lab, zoo, review, python];
const lacks = lacksWasm();
if (lacks) skip(`the judge of a published site in ${engine}`, lacks);
else jobs.push(rust);
let failed = 0;
for (const job of jobs) {
    await job().then(() => console.log(`ok      ${engine}: ${job.name}`), (error) => {
        failed += 1;
        console.log(`FAILED  ${engine}: ${job.name}\n${error.message}`);
    });
}
await page.stop();
files.stop();
playground.stop();
console.log(`${jobs.length - failed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
