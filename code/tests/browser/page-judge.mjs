// The judge of a published site, with the stand-in for the Playground. judges.mjs compares it with that of `cargo book serve`.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { pathToFileURL } from "node:url";
import { join } from "node:path";
import { AT_LENGTH } from "./clock.mjs";
import { DIFFERENCES } from "./differences.mjs";
import { opened, press, retype } from "./editor-hands.mjs";
import { EXPERIMENTS, WITHOUT_PAGE } from "./experiments.mjs";
import { judged, openForJudging, programsIn, usePlayground } from "./judged-edits.mjs";
import { skip } from "./needs.mjs";
import { shownReport } from "./report-truth.mjs";
import { sweep } from "./sweeps.mjs";
import { lacksWasm } from "./wasm-compiler.mjs";

const README = [["fifo.rs", "while let", "if let"]];
const QUICK_PASS = { json: { result: `@verdict ${JSON.stringify({ outcome: "holds", judge: "quick", headline: "It holds." })}\n` } };
/** Puts code in front of the loop in which the FIFO link delivers. */
const inserting = (code) => [["fifo.rs", "while let", `${code} while let`]];
const lineOf = (program, text) => program.files[1].text.split(text)[0].split("\n").length;

async function recordedVerdicts({ page, programs, requests, url }) {
    const { program } = programs.get("fifo_link");
    const unchanged = (await judged(page, program, [])).verdict;
    assert.match(`${unchanged.outcome} ${unchanged.remarks}`, /^holds .*unchanged/);
    const edit = [["fifo.rs", "while let", "// while\n\n  if   let"]];
    const { verdict: recorded } = await judged(page, program, edit, { isFresh: false });
    assert.match(recorded.remarks.pop(), /was recorded/);
    assert.equal((await judged(page, programs.get("fifo_link-starter").program, [], { isFresh: false })).verdict.outcome, "broken");
    assert.deepEqual(requests, []);
    assert.deepEqual((await page.evaluate("performance.getEntriesByType('resource').map((it) => it.name)")).filter((it) => it.endsWith("judge.bin") || !it.startsWith(url)), []);
    assert.deepEqual(recorded, (await judged(page, program, edit)).verdict, "run `BLESS=1 .ci/run verdicts`");
    assert.ok(recorded.run.effects.some(([, , { line }]) => line === lineOf(program, "ctx.deliver") + 2));
}

async function fromDisk({ page, programs, folder }) {
    const { program } = programs.get("fifo_link");
    await page.route("**/evaluate.json", (route) => route.fulfill(QUICK_PASS));
    await openForJudging(page, `${pathToFileURL(join(folder, "/"))}`);
    assert.equal((await judged(page, program, README, { isFresh: false })).verdict.outcome, "broken");
    assert.match(String((await judged(page, program, README)).verdict.remarks), /quick runs took over.*web server/);
}

async function fewRequests({ page, programs, requests, url }) {
    const { program } = programs.get("fifo_link");
    let [open, most] = [0, 0];
    await page.route("**/compile", async (route) => {
        most = Math.max(most, ++open);
        const response = await route.fetch({ timeout: 0 });
        open -= 1;
        await route.fulfill({ response });
    });
    const typo = [["fifo.rs", "while let", "whil let"]];
    const verdicts = await Promise.all([README, typo, README, typo].map((edit) => judged(page, program, edit)));
    assert.deepEqual(verdicts.map(({ verdict }) => verdict.outcome), ["broken", "invalid", "broken", "invalid"]);
    await openForJudging(page, url);
    assert.equal((await judged(page, program, README)).verdict.outcome, "broken");
    assert.deepEqual([most, requests], [1, ["/compile", "/compile"]]);
}

async function accidents({ page, programs }, cases) {
    const { program } = programs.get("fifo_link");
    for (const [code, expected] of cases) {
        const { verdict } = await judged(page, program, inserting(`println!("number {number}"); ${code}`));
        assert.match(`${verdict.outcome} ${verdict.judge}: ${verdict.headline}`, new RegExp(`^accident thorough: .*${expected}`));
        assert.match(verdict.run.printed.at(-1)[1], /^number \d/);
        if (expected.includes("panics")) assert.deepEqual(verdict.places, [{ line: lineOf(program, "while let"), tab: "fifo.rs" }]);
        if (!expected.includes("never returns")) continue;
        assert.equal(verdict.places[0].line, lineOf(program, "fn on_receive"));
        await shownReport(page, program, inserting(code), verdict);
        assert.match(await page.locator(".report-verdict").innerText(), /The event is at .*: B receives "bravo, 2" from A/);
    }
}

async function failures({ page, programs }) {
    const { program } = programs.get("fifo_link");
    await page.route("**/evaluate.json", (route) => route.fulfill(QUICK_PASS));
    const success = (code) => ({ json: { success: true, code, stderr: "" } });
    for (const [reply, expected] of [
        [undefined, /cannot be reached/],
        [{ status: 500, json: { error: "The operation timed out: deadline has elapsed" } }, /gave up after 10 s/],
        [{ status: 429 }, /too much to do/],
        [{ status: 404 }, /does not know \(status 404\)/],
        [{ status: 200, body: "<html>Log in to use this network</html>" }, /does not know \(status 200\)/],
        [{ status: 200, body: '{"success": true, "code": "(module' }, /does not know/],
        [{ json: { success: false, code: "", stderr: "error: could not compile `playground` (signal: 9, SIGKILL: kill)" } }, /without naming an error/],
        [success("(module (func"), /no module that this page can read/],
        [success("(module (global (mut i32) (i32.const 0)))"), /not the program that was sent/],
    ]) {
        await page.route("**/compile", (route) => (reply ? route.fulfill(reply) : route.abort()), { times: 1 });
        const { verdict } = await judged(page, program, README);
        assert.equal(verdict.judge, "quick");
        assert.match(verdict.remarks.at(-1), /quick runs took over/);
        assert.match(verdict.remarks.at(-1), expected);
    }
}

async function unreachable({ page, programs, url }) {
    await page.route(/\/(compile|evaluate.json)$/, (route) => route.abort());
    const { verdict } = await judged(page, programs.get("fifo_link").program, README);
    assert.deepEqual([verdict.headline, verdict.remarks], ["The Rust Playground cannot be reached.", undefined]);
    await page.goto(`${url}introduction.html`);
    await page.getByRole("link", { name: "Break it" }).click();
    await page.locator(".program-run").click();
    await press(page.locator(".report"), "Take over");
    assert.match(await page.locator(".run-view [role=alert]:visible").innerText(), /cannot be reached/);
    assert.ok(await page.locator(".run-view:visible .lab-diagram").isVisible());
}

/** The page's timeouts are fired by hand: all but the latest, after each piece of the reply. */
async function slowReply({ page, programs }) {
    const PIECE = 5e6;
    let reply;
    const server = createServer((request, response) => {
        const headers = { "Access-Control-Allow-Origin": "*", "Access-Control-Allow-Headers": "*" };
        if (request.method !== "POST") return response.writeHead(204, headers).end();
        reply = response.writeHead(200, { ...headers, "Content-Length": 3 * PIECE });
        reply.write(" ".repeat(PIECE));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    await page.route("**/evaluate.json", (route) => route.fulfill(QUICK_PASS));
    await page.evaluate(`notebook.playground = "http://127.0.0.1:${server.address().port}";
        window.timeouts = [];
        AbortSignal.timeout = () => timeouts[timeouts.push(new AbortController()) - 1].signal;
        window.onProgress = ({ says }) => (window.says = says); 0`);
    const judging = judged(page, programs.get("fifo_link").program, README);
    for (const megabytes of [5, 10]) {
        await page.waitForFunction(`window.says === "Receiving the compiled code: ${megabytes}.0 of 15.0 MB"`);
        await page.evaluate("timeouts.slice(0, -1).forEach((it) => it.abort())");
        if (megabytes === 5) reply.write(" ".repeat(PIECE));
    }
    // Earlier pieces may still be on their way, each of which would renew the timeout.
    await page.evaluate("setInterval(() => timeouts.at(-1).signal.aborted || says.includes('Receiving') && timeouts.at(-1).abort(), 50); 0");
    assert.match((await judging).verdict.remarks.at(-1), /has sent nothing for a minute/);
    server.closeAllConnections();
    server.close();
}

async function withoutModule({ page, programs }) {
    // A route that expires would end the interception while the bundles are still loading.
    let asked = 0;
    await page.route("**/judge.bin", (route) => (++asked === 1 ? route.abort() : route.continue()));
    const { program } = programs.get("fifo_link");
    const { verdict } = await judged(page, program, README);
    assert.match(`${verdict.outcome} ${verdict.judge} ${verdict.headline} ${verdict.remarks}`, /^broken quick .*cannot load its judge/);
    assert.equal((await judged(page, program, README)).verdict.judge, "thorough");
}

async function confined({ page, programs }) {
    await page.route("**/evaluate.json", (route) => route.fulfill(QUICK_PASS));
    const call = '#[link(wasm_import_module = "judge")] unsafe extern "C" { safe fn enter(); } enter();';
    const { verdict } = await judged(page, programs.get("fifo_link").program, inserting(call));
    assert.match(verdict.remarks.at(-1), /cannot judge the compiled code.*enter/);
}

async function stepsAndStop({ page, programs }) {
    await page.evaluate("window.onProgress = ({ steps }) => steps?.[1].is === 'passed' && stopper.abort(); 0");
    const { verdict, progress } = await judged(page, programs.get("fifo_link").program, inserting(""));
    const passed = progress.filter(({ steps }) => steps).map(({ steps }) => steps.filter(({ is }) => is === "passed").length);
    assert.deepEqual([...new Set(passed)], [0, 1, 2]);
    assert.deepEqual([verdict.headline, verdict.steps.slice(0, 3).map(({ is }) => is)], ["Stopped.", ["passed", "passed", "not graded"]]);
    await Promise.all(page.workers().map((worker) => new Promise((closed) => worker.on("close", closed))));
}

async function editedHarness({ page, programs, requests }) {
    const { program } = programs.get("lamport_clock");
    const { verdict } = await judged(page, program, [["lamport_clock.rs", ".check();", '.check(); panic!("my own check");']]);
    assert.match(`${verdict.outcome} ${verdict.output}`, /^accident [^]*my own check/);
    assert.deepEqual(requests, ["/compile", "/evaluate.json"]);
}

async function takeOver({ page, url }) {
    await page.goto(`${url}ch02-models/2.4-fifo-links.html`);
    await page.locator("details").evaluateAll((all) => all.forEach((it) => it.setAttribute("open", "")));
    const box = await opened(page.locator(".editable-program[data-name=fifo_link]"));
    await retype(box, "while let", "if let");
    await press(box, "Run");
    await press(box, "Take over");
    await box.locator(".lab:not(.run-view) svg").first().waitFor();
    await press(box, "Back");
    await press(box, "Back to the judged run");
}

function fewWarnings(programs) {
    const warning = [...programs].filter(([, { program }]) => program.isSlow || (program.words.includes("local-only") && !program.judge?.guest));
    assert.ok(warning.length <= 8, String(warning.map(([name]) => name)));
}

const TESTS = {
    "unchanged code and README's edit need no network, and the recording is what the judge says": recordedVerdicts,
    "from a disk, a recorded edit has its verdict, and others have the quick runs": fromDisk,
    "a program is sent once, and one at a time": fewRequests,
    "an overflow and an endless loop have their event and their prints": (it) => accidents(it, [["let _ = 1 - number;", "panics: attempt to subtract"], ["while number == 2 {}", "`on_receive` never returns"]]),
    [sweep("further accidents have their event")]: (it) => accidents(it, [
        ["fn deeper(n: u64) -> u64 { deeper(n + 1) + 1 } deeper(0);", "stack overflows"],
        ["let mut all = Vec::new(); loop { all.push(vec![0_u8; 1 << 24]); }", "memory runs out"],
        ["ctx.send(from, (self.buffer[&(from, number)].clone(), 0)); ctx.send(from, (self.buffer[&(from, number)].clone(), 0));", "never come to rest"],
    ]),
    "however the compiler fails, the quick runs take over and the report says why": failures,
    "an unreachable Playground gets one sentence, and Take over keeps the picture": unreachable,
    "a large reply shows its progress, and is given up only when nothing arrives": slowReply,
    "without the judge's module the quick runs find the mistake, and the next Run tries again": withoutModule,
    "the reader's module gets no other function than those that it is lent": confined,
    "each step shows as it passes, and Stop keeps them and ends the workers": stepsAndStop,
    [sweep("an edited harness gets its own runs after a pass")]: editedHarness,
    "a run can be taken over": takeOver,
    ...DIFFERENCES,
    ...EXPERIMENTS,
};

export async function testPageJudge({ newPage, folder, playground, test, each, url }) {
    const programs = programsIn(folder);
    const withoutPage = { "at most eight programs warn": () => fewWarnings(programs), ...WITHOUT_PAGE };
    for (const [name, body] of Object.entries(withoutPage)) await test(`published: judge: ${name}`, body);
    const lacks = lacksWasm();
    if (lacks) return skip("the judge of a published site", lacks);
    await each(Object.entries(TESTS), ([name, body]) => test(`published: judge: ${name}`, async () => {
        const [page, requests] = [await newPage(), []];
        page.setDefaultTimeout(AT_LENGTH.timeout);
        await usePlayground(page.context(), (await playground()).url);
        page.on("request", (request) => request.method() === "POST" && requests.push(new URL(request.url()).pathname));
        await openForJudging(page, url);
        await body({ page, programs, requests, folder, url });
    }));
}
