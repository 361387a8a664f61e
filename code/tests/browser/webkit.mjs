// Grades Python in WebKit, the engine of Safari: `SITE=FOLDER xvfb-run -a node webkit.mjs`, with a built notebook.
// Playwright drives only its own build of WebKit, so this test uses the WebDriver of WebKitGTK.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const TIMEOUT_MS = 300_000;
/** @type {Record<string, string>} */
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml" };
const site = process.env.SITE ?? assert.fail("set SITE to the folder of a built notebook");
const solution = await readFile(new URL("../../python/projects/fifo-link/solution.py", import.meta.url), "utf8");

/** Starts a server on a free port, and returns the port. @param {import("node:http").Server} server */
async function listen(server) {
    await once(server.listen(0, "127.0.0.1"), "listening");
    return /** @type {import("node:net").AddressInfo} */ (server.address()).port;
}

/** Polls until the answer is truthy, and returns it. @param {string} what @param {() => Promise<any>} ask */
async function waitFor(what, ask) {
    for (const end = performance.now() + TIMEOUT_MS; performance.now() < end; await sleep(200)) {
        const answer = await ask();
        if (answer) return answer;
    }
    assert.fail(`timed out waiting for ${what}`);
}

/** Sends a command to the driver. @param {string} method @param {string} path @param {object} [body] */
async function send(method, path, body) {
    const response = await fetch(`http://127.0.0.1:${driverPort}/${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    assert.ok(response.ok, `${path}: ${value?.error}: ${value?.message}`);
    return value;
}

/** Runs a function in the page. @param {string} session @param {(...args: string[]) => unknown} script @param {string[]} args */
const evaluate = (session, script, ...args) => send("POST", `${session}/execute/sync`, { script: `return (${script})(...arguments)`, args });

/** Opens the page, grades its newest draft or else the starter, and returns the result. @param {string} session */
async function grade(session) {
    await send("POST", `${session}/url`, { url: `http://127.0.0.1:${sitePort}/python/fifo-link.html` });
    const button = await waitFor("the Grade button", () => evaluate(session, () => document.querySelector(".python-grade")));
    await send("POST", `${session}/element/${Object.values(button)[0]}/click`, {});
    return waitFor("a verdict", () => evaluate(session, () => {
        const verdict = document.querySelector(".report-verdict");
        return verdict?.textContent && !document.querySelector(".python-grade[aria-disabled=true]") &&
            { outcome: verdict.closest(".report")?.getAttribute("data-outcome"), text: verdict.textContent };
    }));
}

const sitePort = await listen(createServer((request, response) => {
    const { pathname } = new URL(request.url ?? "/", "http://x");
    readFile(join(site, pathname)).then(
        (content) => response.writeHead(200, { "Content-Type": TYPES[extname(pathname)] ?? "application/octet-stream" }).end(content),
        () => response.writeHead(404).end());
}).unref());

// The driver cannot choose a free port itself.
const probe = createServer();
const driverPort = await listen(probe);
await once(probe.close(), "close");
const driver = spawn("WebKitWebDriver", ["--host=127.0.0.1", `--port=${driverPort}`], { stdio: ["ignore", "ignore", "inherit"] });
let session;
try {
    await waitFor("the driver", () => send("GET", "status").catch(() => assert.equal(driver.exitCode, null, "the driver has exited")));
    session = `session/${(await send("POST", "session", { capabilities: {} })).sessionId}`;

    const starter = await grade(session);
    assert.equal(starter.outcome, "broken", `the grader must reject the starter, but the page says: ${starter.text}`);

    const draft = JSON.stringify({ version: 1, project: "fifo-link", text: solution, at: 0 });
    await evaluate(session, (json) => localStorage.setItem("python-draft-solution", json), draft);
    const solved = await grade(session);
    assert.equal(solved.outcome, "holds", `the grader must accept the solution, but the page says: ${solved.text}`);
    console.log("2 passed, 0 failed");
} finally {
    if (session) await send("DELETE", session).catch(console.error);
    driver.kill();
}
