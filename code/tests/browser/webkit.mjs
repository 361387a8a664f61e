// Grades Python and judges an edit of Rust in WebKit, the engine of Safari: `SITE=FOLDER xvfb-run -a node webkit.mjs`, with a built notebook.
// Playwright drives only its own build of WebKit, so this test uses the WebDriver of WebKitGTK.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { serveFiles } from "./judged-edits.mjs";
import { startPlayground } from "./playground.mjs";
import { lacksWasm } from "./wasm-compiler.mjs";

const TIMEOUT_MS = 300_000;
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
    await send("POST", `${session}/url`, { url: `${files.url}python/fifo-link.html` });
    const button = await waitFor("the Grade button", () => evaluate(session, () => document.querySelector(".python-grade")));
    await send("POST", `${session}/element/${Object.values(button)[0]}/click`, {});
    return waitFor("a verdict", () => evaluate(session, () => {
        const verdict = document.querySelector(".report-verdict");
        return verdict?.textContent && !document.querySelector(".python-grade[aria-disabled=true]") &&
            { outcome: verdict.closest(".report")?.getAttribute("data-outcome"), text: verdict.textContent };
    }));
}

/** Opens the editor of exercise 4 with a mistake that has no recording, presses Run, and takes the run over. @param {string} session @param {string} playground */
async function judge(session, playground) {
    await send("POST", `${session}/url`, { url: `${files.url}ch02-models/2.4-fifo-links.html#edit=fifo_link` });
    await waitFor("the editor", () => evaluate(session, () => Boolean(document.querySelector(".cm-editor"))));
    await evaluate(session, (playground) => {
        const { notebook, editorLibraries } = /** @type {any} */ (window);
        notebook.playground = playground;
        const view = editorLibraries.EditorView.findFromDOM(document.querySelector(".cm-editor"));
        const from = view.state.doc.toString().indexOf("while let");
        view.dispatch({ changes: { from, to: from + "while".length, insert: "dbg!(number); if" } });
        /** @type {HTMLElement} */ (document.querySelector(".program-run")).click();
    }, playground);
    const text = await waitFor("a verdict", () => evaluate(session, () => document.querySelector(".program-output[aria-busy=false] .report-verdict")?.textContent));
    assert.match(text, /"bravo"/);
    assert.doesNotMatch(text, /quick runs|recorded/);
    await waitFor("Take over", () => evaluate(session, () => {
        [...document.querySelectorAll("button")].find((it) => it.textContent === "Take over")?.click();
        return Boolean(document.querySelector(".report .lab[data-transient] svg"));
    }));
}

const files = await serveFiles(site);
const playground = await startPlayground(join(site, "../playground/stand-in"), new URL("../../Cargo.lock", import.meta.url).pathname);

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

    const lacks = lacksWasm();
    if (lacks) console.log(`skipped the judge of a published site in WebKit: ${lacks}`);
    else await judge(session, playground.url);
    console.log(`${lacks ? 2 : 3} passed, 0 failed`);
} finally {
    if (session) await send("DELETE", session).catch(console.error);
    driver.kill();
    files.stop();
    playground.stop();
}
