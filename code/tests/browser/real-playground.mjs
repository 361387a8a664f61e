// Asks the real Rust Playground for one known verdict, with one request: `SITE=FOLDER node real-playground.mjs`.
// The site's setting `playground` may name another service.
import assert from "node:assert/strict";
import { launch } from "./chromium.mjs";
import { judged, openForJudging, programsIn, serveFiles } from "./judged-edits.mjs";

const README = [["fifo.rs", "while let", "if let"]];
const { SITE: site = "" } = process.env;
const [browser, files] = [await launch("the real Playground"), await serveFiles(site)];
const { program } = programsIn(site).get("fifo_link") ?? assert.fail("the site must show its solutions");
const page = await browser.newPage();
// The quick runs would find the mistake too, and are no part of the question.
await page.route("**/evaluate.json", (route) => route.abort());
await openForJudging(page, files.url);
const { verdict: recorded } = await judged(page, program, README, { isFresh: false });
const { verdict } = await judged(page, program, README);
await browser.close();
files.stop();
assert.equal(verdict.judge, "thorough", verdict.remarks?.at(-1));
assert.deepEqual([verdict.headline, verdict.run.trace], [recorded.headline, recorded.run.trace]);
console.log("1 passed, 0 failed");
