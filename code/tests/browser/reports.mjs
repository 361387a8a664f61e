// The way from a program to its report: what the Playground and the server answer, the verdict, and how it is shown.
import assert from "node:assert/strict";
import { SHORT_LESSON } from "./judged-edits.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SCRIPTS = ["report.css", "program", "diagnostics", "playground", "judge", "report", "report-path", "report-events"].map((name) => `../edit/${name}`);
const RUNNING = "     Running `target/debug/playground`\n";
const HOLDS = { outcome: "holds", judge: "quick", headline: "It holds." };
const BROKEN = { outcome: "broken", judge: "quick", headline: "It breaks." };
/** The bounds of the library's `Layer`. With the library itself, each case would take seconds to compile. */
const LAYER = "use std::hash::Hash; trait Value: Eq + Hash {} impl<T: Eq + Hash> Value for T {} trait Layer: Value {}";

const line = (/** @type {object} */ verdict) => `@verdict ${JSON.stringify(verdict)}\n`;
const exited = (/** @type {string} */ result) => ({ json: { result, error: null } });
const failed = (/** @type {string} */ output) => ({ json: { result: RUNNING + output, error: RUNNING + output } });

/** Judges a program with this `main` and this module, and shows the verdict. @param {Page} page @returns {Promise<any>} */
function judge(page, main = "", module = "", judge = /** @type {object | null} */ (null)) {
    const files = [{ tab: "main.rs", module: "", text: `mod node;\nfn main() { ${main} }` }, { tab: "node.rs", module: "::node", text: module }];
    const program = { main: "code/harnesses/main.rs", words: "", recorded: null, judge, files: [files[0], { ...files[1], text: "// the original" }] };
    return page.evaluate(`(async () => {
        window.stopper = new AbortController();
        const watch = { signal: stopper.signal, onProgress: (progress) => report.progress(progress) };
        const verdict = await judgeProgram(${JSON.stringify(program)}, ${JSON.stringify(files)}, watch);
        report.show(verdict);
        return verdict;
    })()`);
}

/** Returns the verdict if the Playground gives this reply, or none. @param {Page} page @param {object} [reply] */
async function judgeReply(page, reply, main = "") {
    await page.route("**/evaluate.json", (route) => (reply ? route.fulfill(reply) : route.abort()), { times: 1 });
    return judge(page, main);
}

/** @param {Page} page */
async function accidents(page) {
    const printing = (/** @type {object} */ verdict) => `print!("{}", r#"${line(verdict)}"#);`;
    for (const [main, expected] of /** @type {[string, RegExp][]} */ ([
        ['println!("error: only a word");', /^ran/],
        [`${printing(HOLDS)} main_again(); fn main_again() { main_again() }`, /^accident.*overflowed its stack/],
        ["std::hint::black_box(vec![1_u8; 1 << 60]);", /^accident.*out of memory/],
        [`${printing(HOLDS)} loop { println!("{:999}", 1) }`, /^unjudged.*640 KiB/],
        [`print!("no newline"); ${printing(BROKEN)} std::process::abort()`, /^broken/],
        ['println!("before"); panic!("oops")', /^accident.*panicked/],
    ])) {
        const { outcome, headline } = await judge(page, main);
        assert.match(`${outcome}: ${headline}`, expected);
    }
    assert.match(await page.locator(".report").innerText(), /main.rs:2: oops[^]*before/);
}

/** @param {Page} page */
async function refusals(page) {
    for (const [reply, expected] of /** @type {[object | undefined, RegExp][]} */ ([
        [{ status: 500, json: { error: "The operation timed out: deadline has elapsed" } }, /^unjudged.*10 s/],
        [{ status: 429 }, /^unjudged.*too much to do/],
        [{ status: 200, body: "<html>Log in to use this network</html>" }, /^unjudged/],
        [undefined, /^unjudged.*cannot be reached/],
        [failed(line(HOLDS)), /^accident/],
        [exited(line(HOLDS) + line(BROKEN).slice(0, -9)), /^unjudged.*incomplete/],
    ])) {
        const { outcome, headline } = await judgeReply(page, reply);
        assert.match(`${outcome}: ${headline}`, expected);
    }
    await page.route("**/evaluate.json", () => page.evaluate("stopper.abort()"));
    assert.deepEqual(await judge(page), { outcome: "unjudged", headline: "Stopped.", steps: [] });
}

/** @param {Page} page */
async function advice(page) {
    const derive = "#[derive(PartialEq, Eq, Hash)]";
    for (const [node, expected] of [
        [`use std::collections::HashMap; ${derive} struct Node { a: HashMap<u8, u8>, b: Vec<f64> }`, "BTreeMap,an integer"],
        [`${derive} struct Node { a: HashSet<u8> }`, "BTreeMap"],
        ["type Seen = std::collections::HashSet<u8>; #[derive(PartialEq, Eq)] struct Node { a: [u8; 2], b: Seen }", "BTreeMap"],
        ["enum Packet { A { a: u8 }, B(f32) } struct Node(Packet);", "an integer"],
        ["struct Node { /* HashMap */ a: u8 } fn f(a: std::collections::HashSet<u8>) -> f64 { a }", ""],
    ]) {
        const { outcome, remarks } = await judge(page, "", `${LAYER}\n${node} impl Layer for Node {}`);
        assert.deepEqual([outcome, String(remarks.join().match(/BTreeMap|an integer/g) ?? "")], ["invalid", expected], node);
    }
    await page.locator(".report-place").first().click();
    assert.deepEqual(await page.evaluate("[visited.tab, visited.line]"), ["node.rs", 2]);
}

/** @param {Page} page */
async function randomOutputs(page) {
    let seed = 90;
    const below = (/** @type {number} */ bound) => (seed = (seed * 48_271) % 2_147_483_647) % bound;
    const noise = ["a", "é\n", "{", '"', "@verdict\n", "BROKEN it\n", "error: no\n"];
    const pieces = [...noise, line(HOLDS), line({ ...BROKEN, headline: `\u2028${line(HOLDS)}` }), '@progress {"says":""}\n'];
    const outputs = Array.from({ length: 300 }, () => Array.from({ length: below(8) }, () => pieces[below(pieces.length)]));
    const files = JSON.stringify([{ tab: "main.rs", module: "", text: "fn main() {}" }]);
    /** @type {any[]} */
    const verdicts = await page.evaluate(`${JSON.stringify(outputs)}.map((parts) => recordedVerdict({ main: "", files: ${files}, recorded: parts.join("") }))`);
    for (const [index, parts] of outputs.entries()) {
        const outcome = ["broken", "holds"].find((it) => parts.join("").includes(`"outcome":"${it}"`)) ?? "ran";
        const printed = parts.filter((it) => noise.includes(it)).join("").trim();
        assert.deepEqual([verdicts[index].outcome, verdicts[index].output], [outcome, printed], parts.join(""));
    }
}

/** @param {Page} page */
async function twoJudges(page) {
    const withScenario = await judgeReply(page, exited(line(HOLDS)), 'harness.scenario("fifo-link")');
    assert.match(String(withScenario.remarks), /quick check.*cargo book serve/);
    assert.match(String((await judgeReply(page, exited(line(HOLDS)))).remarks), /can miss a bug.$/);
    const ending = (/** @type {object} */ verdict) => ({ end: "exited", output: line(verdict) });
    const thoroughPass = ending({ ...HOLDS, judge: "thorough" });
    for (const [thorough, quick, expected, judged] of /** @type {[object, object, RegExp, object?][]} */ ([
        [thoroughPass, ending(HOLDS), /^holds thorough $/],
        [thoroughPass, ending(HOLDS), /^holds thorough .*`node.rs`.*not tested your edit.*only a quick check/, { judged: ["::node"], unreached: ["::node"] }],
        [thoroughPass, ending(BROKEN), /^broken quick/],
        [thoroughPass, { end: "unjudged", output: line(HOLDS) }, /^holds thorough .*own runs have no verdict/],
        [thoroughPass, ending({ ...HOLDS, remarks: ["There was room for fewer runs."] }), /^holds thorough .*fewer runs/],
        [{ end: "unjudged", output: line({ ...BROKEN, judge: "thorough" }) }, ending(HOLDS), /^broken thorough/],
        [{ end: "exited", output: "" }, ending(HOLDS), /^unjudged/],
        [{ end: "no-judge", output: "" }, ending(HOLDS), /^holds quick .*can miss a bug.$/],
        [{ end: "invalid", output: "error: no `new`\n --> snippet.rs:999:1" }, ending(HOLDS), /^holds quick .*cannot create your nodes/],
    ])) {
        await page.evaluate(`notebook.token = "mock"; window.runLocally = ({ files }) => files ? ${JSON.stringify(thorough)} : ${JSON.stringify(quick)}; 0`);
        const verdict = await judge(page, "", "", judged);
        assert.match(`${verdict.outcome} ${verdict.judge} ${verdict.remarks ?? ""}`, expected);
    }
}

/** @param {Page} page */
async function placesAndText(page) {
    await page.evaluate('window.RunView = { open: () => Promise.reject(new Error("no engine")) }');
    const markup = "<img src=x>";
    await page.route("**/evaluate.json", (route) => {
        const place = { line: route.request().postDataJSON().code.split("\n").indexOf("// here") + 1, message: markup };
        const run = { effects: [[0, "send", place]] };
        return route.fulfill(failed(line({ ...BROKEN, broken: markup, output: markup, places: [place, { line: 999 }], run })));
    });
    const { places, run } = await judge(page, "", "\n// here");
    assert.deepEqual(places, [{ tab: "node.rs", line: 2, message: markup }]);
    assert.deepEqual(run.effects[0][2], places[0]);
    await page.getByText("its run cannot be drawn: no engine").waitFor();
    assert.match(await page.locator(".report-verdict").innerText(), /It breaks.\s+The broken guarantee: <img src=x>/);
    assert.equal(await page.locator(".report img").count(), 0);
}

/** @param {Page} page */
async function foldedEvents(page) {
    const events = Array.from({ length: 250 }, (_, index) => ({ time: "1 ms", says: String(index), isFault: index === 3, isMain: index === 9 }));
    await page.evaluate(`window.list = new EventList(${JSON.stringify(events)}, {}); report.element.after(list.element); list.select(20)`);
    const shown = () => page.locator(".report-says").allTextContents();
    assert.deepEqual(await shown(), ["3", "9", "20"]);
    const gaps = page.locator(".report-more");
    while ((await gaps.count()) > 0) await gaps.first().click();
    assert.deepEqual(await shown(), events.map(({ says }) => says));
}

/** @param {Page} page */
async function namedSteps(page) {
    const steps = [
        { name: "commits", is: "passed" },
        { name: "agrees", is: "not fully tried", why: "a check has used up its budget in most runs" },
        { name: "waits", is: "not fully tried" },
        { name: "recovers", is: "failed", failure: "fails with a crash", about: "It keeps its word." },
    ];
    // The report on an edit leaves out the aim of the step, but not the reasons.
    await page.evaluate(`report.show(${JSON.stringify({ ...BROKEN, steps })}, { edit: [] })`);
    assert.deepEqual(await page.locator(".report-steps strong").allInnerTexts(), ["commits", "agrees (undecided)", "waits (undecided)", "recovers (fails with a crash)"]);
    assert.deepEqual(await page.locator(".report-steps p").allInnerTexts(), [
        "Step 2 is undecided, because a check has used up its budget in most runs.",
        "Step 3 is undecided, because a run breaks a guarantee that is also checked there, or cannot be checked.",
    ]);
}

/** @param {Page} page */
async function smallestRun(page) {
    await page.evaluate('window.RunView = { open: (run) => Promise.reject(new Error(run.about)) }');
    const run = { about: "the smallest failing run" };
    for (const [verdict, expected] of /** @type {[object, string][]} */ ([
        [{ run }, "a failing run"],
        [{ run: { ...run, accident: "panic" }, outcome: "accident" }, "a failing run"],
        [{ run, isSmallest: true }, "the smallest failing run that was found"],
        [{ run: { about: "a run without faults" }, outcome: "holds" }, "a run without faults"],
    ])) {
        await page.evaluate(`report.show(${JSON.stringify({ ...BROKEN, judge: "thorough", ...verdict })})`);
        assert.equal((await page.locator(".report-run").innerText()).split(": ")[1], `${expected}.`);
    }
}

/** @param {Page} page */
async function strayBraces(page) {
    const loop = "fn f() {\n    let a = 1;\n    while a > 1 {\n        f();\n";
    for (const [node, expected] of /** @type {[string, number][]} */ ([
        [`${loop}}\n\nfn g() {}`, 3],
        [`${loop}    }\n    }\n}\n\nfn g() {}`, 1],
        [`fn g() {}\n${loop}    }\n\nfn h() {}`, 2],
    ])) {
        const { places } = await judge(page, "", node);
        assert.deepEqual([places[0].tab, places[0].line], ["node.rs", expected], node);
    }
}

/**
 * @param {object} tools
 * @param {(path: string) => Promise<Page>} tools.visit opens a page whose Playground is the stand-in
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 * @param {string} tools.url a published site
 */
export async function testReports({ visit, test, url }) {
    const tests = {
        "a program that is killed never passes, but its failure counts": accidents,
        "a refusal or Stop gives no verdict": refusals,
        "hash tables and floats in a node get advice, and other errors do not": advice,
        "verdicts are found in any output, and the rest of it is kept": randomOutputs,
        "a local pass needs both judges, and a quick pass says that it is one": twoJudges,
        "places lead to tabs, texts stay text, and a verdict stands without its picture": placesAndText,
        "a step keeps its name, and an undecided one says why": namedSteps,
        "a run is called the smallest only if its shrinking has finished": smallestRun,
        "a missing or stray brace leads to its block, not to the end of the file": strayBraces,
        "a list shows the faults, and every event can be reached": foldedEvents,
    };
    for (const [name, body] of Object.entries(tests)) {
        await test(`published: report: ${name}`, async () => {
            const page = await visit(SHORT_LESSON);
            await page.addScriptTag({ url: `${url}lab/scripts.js` });
            await page.evaluate(`labLoad(${JSON.stringify(["dom", ...SCRIPTS])}).then(() => {
                window.report = new VerdictReport({ goTo: (place) => (window.visited = place) });
                document.querySelector("main").prepend(report.element);
            })`);
            await body(page);
        });
    }
}
