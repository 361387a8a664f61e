// What a reader sees when the Rust Playground fails. A server on this machine gives each answer over real HTTP, as the
// Playground and the proxy in front of it do (playground.mjs has the limits).
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { codeOf, press, retype } from "./editor-hands.mjs";
import { editorIn } from "./snippets.mjs";

const CORS = { "Access-Control-Allow-Origin": "*", "Access-Control-Allow-Headers": "content-type" };
const json = (status, body) => (response) => response.writeHead(status, { ...CORS, "Content-Type": "application/json" }).end(JSON.stringify(body));
/** The proxy's own pages lack the header that would let a script read them. */
const ofProxy = (status) => (response) => response.writeHead(status).end("<html>nginx</html>");

/** Each answer, with what the page must say. */
const FAULTS = {
    "the time limit": [json(500, { error: "The operation timed out: deadline has elapsed" }), /gave up/],
    "the limit on output": [json(500, { error: "Generated 655361 bytes of output, exiting" }), /655361 bytes of output|limit of 640 KiB/],
    "another error": [json(500, { error: "Unable to create a coordinator" }), /refused: Unable to create a coordinator/],
    "too many requests": [json(429, {}), /too much to do/],
    "a request that is too large": [ofProxy(413), /cannot be reached/],
    "a bad gateway": [ofProxy(502), /cannot be reached/],
    "a login page": [(response) => response.writeHead(200, CORS).end("<html>Log in</html>"), /cannot be reached/],
    "an answer that breaks off": [(response) => response.writeHead(200, { ...CORS, "Content-Length": 99 }).write('{"result', () => response.destroy()), /cannot be reached/],
};

/** Starts a server that hands each program to `standIn.answer`. */
async function startStandIn() {
    const standIn = { answer: undefined };
    const server = createServer((request, response) => {
        if (request.method !== "POST") return response.writeHead(200, CORS).end("{}");
        request.resume().on("end", () => standIn.answer(response));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const stop = () => {
        server.close();
        server.closeAllConnections();
    };
    return Object.assign(standIn, { url: `http://127.0.0.1:${server.address().port}`, stop });
}

/** Opens an edited snippet, and returns its button and its result. */
async function snippet(page, url) {
    await page.goto(`${url}ch01-introduction/1.2-computer-networking.html`);
    const block = page.locator(".playground:visible").first();
    await editorIn(block);
    await block.locator("code.editable").evaluate((element) => window.ace.edit(element).setValue("fn main() {}", -1));
    return { run: () => block.locator(".play-button").click(), result: block.locator(".result:not([aria-busy=true])") };
}

/** The same for an edited algorithm. */
async function algorithm(page, url) {
    await page.goto(`${url}ch02-models/2.4-fifo-links.html#edit=fifo_link`);
    const box = page.locator("[data-name=fifo_link]");
    await retype(box, "while let", "dbg!(number); while let");
    return { box, run: () => press(box, "Run"), result: box.locator(".program-output[aria-busy=false] .report[data-outcome=unjudged] .report-headline") };
}

async function eachFault(page, standIn, url) {
    for (const open of [snippet, algorithm]) {
        const { run, result } = await open(page, url);
        for (const [name, [answer, says]] of Object.entries(FAULTS)) {
            const asked = new Promise((resolve) => (standIn.answer = (response) => resolve(answer(response))));
            await run();
            await asked;
            assert.match(await result.innerText(), says, `${open.name}: ${name}`);
        }
    }
}

/** The stand-in answers only when the test lets it, and the test fires the page's timeouts. */
async function slowAnswers(page, standIn, url) {
    const waiting = async (run) => {
        const asked = new Promise((resolve) => (standIn.answer = resolve));
        await run();
        return asked;
    };
    const { run, result } = await snippet(page, url);
    const late = await waiting(run);
    assert.equal(await result.count(), 0, "the snippet is busy");
    json(200, { result: "at last", error: null })(late);
    assert.equal((await result.innerText()).trim(), "at last");
    await waiting(run);
    await page.evaluate("timeouts.at(-1).abort()");
    assert.match(await result.innerText(), /no answer within 20 s/);

    const editor = await algorithm(page, url);
    const stopped = await waiting(editor.run);
    await press(editor.box, "Stop");
    assert.equal(await editor.result.innerText(), "Stopped.");
    json(429, {})(stopped);
    assert.match(await codeOf(editor.box), /dbg!/);
}

export async function testPlaygroundFaults({ newPage, test, url }) {
    const tests = { "each error and limit is told in words, and the next Run asks again": eachFault, "a slow answer arrives, times out, or is stopped": slowAnswers };
    for (const [name, body] of Object.entries(tests)) {
        await test(`published: Playground: ${name}`, async () => {
            const [standIn, page] = await Promise.all([startStandIn(), newPage()]);
            await page.addInitScript((playground) => {
                Object.assign(window, { notebook: { playground }, timeouts: [] });
                AbortSignal.timeout = () => window.timeouts[window.timeouts.push(new AbortController()) - 1].signal;
            }, standIn.url);
            await body(page, standIn, url).finally(standIn.stop);
        });
    }
}
