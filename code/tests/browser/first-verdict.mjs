// For the benchmark of the first minute: replaces the `while` of exercise 4 by a text, and waits until the edit is rejected.
//
//     node first-verdict.mjs ADDRESS TEXT
import assert from "node:assert/strict";
import { launch } from "./chromium.mjs";
import { press } from "./editor-hands.mjs";

const [address, text] = process.argv.slice(2);
const browser = await launch("the first verdict");
const page = await browser.newPage();
// The server may have to compile the whole library first.
page.setDefaultTimeout(0);
await page.goto(`${address}ch02-models/2.4-fifo-links.html`);
const box = page.locator("details.solution").first();
await box.locator("> summary").click();
await box.locator(".algorithm .hljs-keyword", { hasText: "while" }).dblclick();
await box.locator(".report[data-outcome=holds]").waitFor();
await page.keyboard.type(text);
await press(box, "Run");
await box.locator(".program-output[aria-busy=false]").waitFor();
assert.equal(await box.locator(".report").getAttribute("data-outcome"), "broken");
await browser.close();
console.log("rejected");
