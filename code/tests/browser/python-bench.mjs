// Grades a file in a project's page, and prints the processor time of all of Chromium's processes, once Python has started.
// The exit status says whether the file passes. `benches/grading` calls it:
//
//     node python-bench.mjs SITE PROJECT FILE
import { join } from "node:path";
import { launch } from "./chromium.mjs";

const [site, project, file] = process.argv.slice(2);
const browser = await launch("the benchmark of Python");
const [page, session] = [await browser.newPage(), await browser.newBrowserCDPSession()];
const spent = async () => (await session.send("SystemInfo.getProcessInfo")).processInfo.reduce((sum, it) => sum + it.cpuTime, 0);
const grade = async () => {
    await page.click(".python-grade");
    // Playwright's own waiting would poll, and so add to the time.
    return page.locator(".report-verdict").evaluate((box) => new Promise((done) => {
        const look = () => box.hasChildNodes() && done(box.parentElement?.dataset.outcome);
        new MutationObserver(look).observe(box, { childList: true });
        look();
    }));
};
await page.route("**/*", (route) => route.fulfill({ path: join(site, new URL(route.request().url()).pathname) }));
await page.goto(`http://notebook.test/python/${project}.html`);
await grade();
await page.setInputFiles("input[type=file]", file);
await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.startsWith("python-draft")));
const before = await spent();
const outcome = await grade();
console.log(await spent() - before);
await browser.close();
if (outcome === "unjudged") process.exit(2);
process.exit(outcome === "holds" ? 0 : 1);
