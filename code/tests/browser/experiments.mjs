// The search for the guilty change of an edit, in the editor of a published site. page-judge.mjs runs these with the page's judge.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import { codeOf, inView, press } from "./editor-hands.mjs";
import { edited } from "./judged-edits.mjs";
import { SOURCE_EDITS } from "./source-edits.mjs";
import { sweep } from "./sweeps.mjs";

const OFFER = "Find the guilty change";
const inFifo = (...edits) => edits.map((edit) => ["fifo.rs", ...edit]);
const README = ["while let", "if let"];
/** It adds a line, so the lines of a trial without it are not the editor's. */
const HARMLESS = ["self.last_sent[to] += 1;", "let sent = &mut self.last_sent[to];\n        *sent += 1;"];
/** A link that drops a message if a later one has overtaken it. */
const REWRITE = `use crate::{layer::*, service::*};
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fifo<M>(u64, PerNode<u64>, Option<M>);
impl<M> Fifo<M> {
    pub fn new(nodes: u32) -> Self { Fifo(0, PerNode::new(nodes, 0), None) }
}
impl<M: Value> Layer for Fifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<(M, u64)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);
    fn on_request(&mut self, it: SendTo<M>, ctx: &mut Context<Self>) { self.0 += 1; ctx.send(it.to, (it.msg, self.0)); }
    fn on_receive(&mut self, it: Deliver<(M, u64)>, ctx: &mut Context<Self>) {
        if it.msg.1 > self.1[it.from] { self.1[it.from] = it.msg.1; ctx.deliver(it.from, it.msg.0); }
    }
    fn on_recovery(new: Self, (): (), _: &mut Context<Self>) -> Self { new }
}`;
const source = (name) => readFileSync(new URL(`../../web/edit/${name}.js`, import.meta.url), "utf8");

/** Presses a button, and waits for the report and its picture. */
async function awaited(box, name) {
    await press(box, name);
    await box.locator(".program-output[aria-busy=false]").waitFor();
    if (await box.locator(".report-run > div").count() > 0) await box.locator(".run-view:visible").waitFor();
}

/** Opens an editor with an edit of one file, runs it, and returns the editor's box. */
export async function ran({ page, programs, url }, harness, edits) {
    const { program, page: path } = programs.get(harness);
    const { tab, text } = edited(program, edits).find((file, index) => file.text !== program.files[index].text);
    await page.goto("about:blank");
    await page.goto(`${url}${path}#edit=${harness}`);
    const box = page.locator(`.editable-program[data-name=${harness}]`);
    await box.locator(".cm-content").waitFor();
    for (const button of await box.locator(".program-tabs > button", { has: page.getByText(tab, { exact: true }) }).all()) await button.click();
    await box.locator(".cm-editor").evaluate((element, insert) => {
        const view = window.editorLibraries.EditorView.findFromDOM(element);
        view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
    }, text);
    await awaited(box, "Run");
    return box;
}

/** Runs an edit and the experiment, and returns the text of the verdict. */
export async function afterExperiment(tools, harness, edits) {
    const box = await ran(tools, harness, edits);
    await awaited(box, OFFER);
    return box.locator(".report-verdict").innerText();
}

async function guiltyChange(tools) {
    const box = await ran(tools, "fifo_link", inFifo(HARMLESS, README));
    const [verdict, code, stored] = [box.locator(".report-verdict"), await codeOf(box), await tools.page.evaluate("JSON.stringify(localStorage).match(/notebook-rust-edit.*?if let/)[0]")];
    const lineOf = (text) => code.split(text)[0].split("\n").length;
    assert.match(await verdict.innerText(), /You have made 2 changes[^]*\*sent \+= 1[^]*if let/);
    assert.equal(await box.locator(".report-contrast").count(), 0);
    await inView(box.getByRole("button", { name: OFFER }));
    await awaited(box, OFFER);
    const said = await verdict.innerText();
    assert.match(said, new RegExp(`guilty change is at fifo.rs:${lineOf("if let")}\\. It fails by itself\\. The rest of your edit passes[^]*alone passes[^]*original\\s+B delivers bravo`));
    assert.doesNotMatch(said, /\*sent|was recorded/);
    await inView(box.locator(".report-experiment b"));
    await box.locator(".run-view:visible").getByText("As the code has it").click();
    await box.locator(".run-view-caption:visible").getByRole("button", { name: `fifo.rs:${lineOf("ctx.deliver")}` }).waitFor();
    await awaited(box, "Show the report on the whole edit");
    assert.match(await verdict.innerText(), /guilty change is at[^]*\*sent \+= 1/);
    assert.equal(await codeOf(box), code);
    assert.ok((await tools.page.evaluate("JSON.stringify(localStorage)")).includes(stored));
}

async function combination(tools) {
    // No message has the number 0, so each change is harmless by itself.
    const said = await afterExperiment(tools, "fifo_link", inFifo(
        ["self.last_sent[to] += 1;", "self.last_sent[to] += 1; self.buffer.insert((to, 0), msg.clone());"],
        ["self.buffer.insert((from, number), msg);", "if !self.buffer.contains_key(&(from, 0)) { self.buffer.insert((from, number), msg); }"]));
    assert.match(said, /Only a combination fails: fifo.rs:\d+ and fifo.rs:\d+\. Each of these changes passes by itself/);
}

async function rewrite(tools) {
    const { text } = tools.programs.get("fifo_link").program.files[1];
    const box = await ran(tools, "fifo_link", inFifo([text, REWRITE]));
    assert.match(await box.locator(".report-verdict").innerText(), /rewrites most of the algorithm/);
    assert.equal(await box.locator(".report-offer, .report-contrast").count(), 0);
}

/** Only the whole edit reaches the stand-in. For each part, the compiler's answer is an error, which is the longest search. */
async function fewRequests(tools) {
    const { page, programs, requests } = tools;
    const { text } = programs.get("fifo_link").program.files[1];
    const many = text.replace("while let", "if number > 0 && let").replace(/^ {4}fn /gm, "    #[inline] fn ");
    const box = await ran(tools, "fifo_link", inFifo([text, many], HARMLESS));
    let [open, most, reply] = [0, 0, { json: { success: false, stderr: "error: no\n --> src/lib.rs:1:1" } }];
    await page.route("**/compile", async (route) => {
        most = Math.max(most, ++open);
        await page.evaluate("new Promise(requestAnimationFrame)");
        open -= 1;
        if (reply) await route.fulfill(reply);
    });
    await awaited(box, OFFER);
    assert.deepEqual([most, requests], [1, Array(1 + 4).fill("/compile")]);
    assert.match(await box.locator(".report-experiment").innerText(), /No single change has failed so far[^]*not compile/);
    reply = { status: 429 };
    await awaited(box, "Continue the search");
    assert.match(await box.locator(".report-experiment").innerText(), /has not finished. The Rust Playground has too much to do/);
    assert.equal(requests.length, 6, "the quick runs do not take over");
    reply = undefined;
    await press(box, "Continue the search");
    await box.getByText("Trial 1 of at most 4").waitFor();
    await awaited(box, "Stop");
    assert.match(await box.locator(".report[data-outcome=broken]").innerText(), /You have stopped it/);
}

/** The quick runs find a mistake that the thorough judge does not run, so they also judge its parts. */
async function quickRuns(tools) {
    const said = await afterExperiment(tools, "lamport_clock", [["lamport_clock.rs", "use ", "const SPARE: u8 = 0;\nuse "], ["lamport_clock.rs", ".check();", '.check(); panic!("mine");']]);
    assert.match(said, /guilty change is at lamport_clock.rs:\d+[^]*alone passes/);
    assert.deepEqual(tools.requests, ["/compile", ...Array(1 + 2).fill("/evaluate.json")]);
}

const ChangeSearch = runInNewContext(`${source("source-changes")}\n${source("change-search")}\nChangeSearch`);

/** Plays a search to its end, and returns it with the number of trials after which it first knew a culprit. */
function searched(count, resultOf) {
    const hunks = Array.from({ length: count }, (_, number) => ({ number, removed: [{ text: "a" }], added: [{ text: "b" }] }));
    const search = new ChangeSearch(hunks.map((hunk) => [hunk]));
    const numbers = (changes) => Array.from(changes.flat(), ({ number }) => number).sort();
    let first;
    for (let part; (part = search.next(4 - search.trials.length % 4));) {
        search.note({ hunks: part, result: resultOf(numbers(part)) }, []);
        if (search.findings.culprits.length > 0) first ??= search.trials.length;
    }
    const { findings: { culprits }, soleCulprit, untried } = search;
    return { culprits: Array.from(culprits, numbers).sort(), sole: soleCulprit && numbers(soleCulprit), untried: numbers(untried), first, search };
}

/** Whichever of up to eight changes is guilty, and whichever needs another to compile, the search ends with a true answer. */
function allSearches() {
    for (let count = 2; count <= 8; count += 1) {
        const all = [...Array(count).keys()];
        for (const guilty of all) for (const [needy, needed] of [[], ...all.flatMap((one) => all.filter((it) => it !== one).map((other) => [one, other]))]) {
            const resultOf = (part) => (part.includes(needy) && !part.includes(needed) ? "invalid" : part.includes(guilty) ? "fails" : "passes");
            const { culprits, first, untried } = searched(count, resultOf);
            assert.deepEqual([culprits, untried], [[(guilty === needy ? [guilty, needed] : [guilty]).sort()], []]);
            if (needy === undefined && count <= 5) assert.ok(first <= 4, `${first} trials for ${count} changes`);
        }
    }
}

/** For any table of results, a culprit has failed, and the rest is said to pass only if it has. */
function onlyWhatWasShown() {
    let seed = 1;
    const below = (limit) => (seed = (seed * 48271) % 0x7fffffff) % limit;
    for (let round = 0; round < 2000; round += 1) {
        const all = [...Array(2 + below(5)).keys()];
        const table = new Map([[String(all), "fails"]]);
        const resultOf = (part) => {
            assert.ok(!table.has(String(part)), "no part is judged twice");
            return table.set(String(part), ["fails", "passes", "passes", "invalid"][below(4)]).get(String(part));
        };
        const { culprits, sole } = searched(all.length, resultOf);
        assert.ok(culprits.length > 0 && culprits.every((culprit) => table.get(String(culprit)) === "fails"));
        if (sole) assert.equal(table.get(String(all.filter((number) => !sole.includes(number)))), "passes");
    }
    assert.deepEqual(searched(4, (part) => (part.includes(1) || part.includes(3) ? "fails" : "passes")).culprits, [[1], [3]]);
    const withHalves = searched(3, (part) => (part.includes(2) || part.includes(0) !== part.includes(1) ? "fails" : "passes"));
    assert.deepEqual(withHalves.sole, [2], "two halves of a harmless change are not blamed");
}

const inQuorum = (...edits) => edits.map((edit) => ["read_write.rs", ...edit]);
const BY_TWO = ["self.clock += 1;", "self.clock += 2;"];

/** Returns the place of a text in the editor's file, as a report writes it. */
async function placeOf(box, text) {
    return `read_write.rs:${(await codeOf(box)).split(text)[0].split("\n").length}`;
}

async function neighbours(tools) {
    const store = "ctx.store(RegisterWrite::Clock(self.clock));";
    const box = await ran(tools, "quorum", inQuorum(BY_TWO, [store, "ctx.store(RegisterWrite::Clock(0));"]));
    await awaited(box, OFFER);
    assert.match(await box.locator(".report-experiment").innerText(), new RegExp(`^The guilty change is at ${await placeOf(box, "Clock(0)")}\\.`));
    const without = await ran(tools, "quorum", inQuorum([`self.clock += 1;\n                ${store}`, "self.clock += 2;"]));
    await awaited(without, OFFER);
    assert.match(await without.locator(".report-experiment").innerText(), /^The guilty change is at read_write\.rs:\d+ \(deleted\)\./);
    assert.match(await without.locator(".report-contrast [data-side=original]").first().innerText(), /^original\s+\w stores/);
}

async function severalLines(tools) {
    const box = await ran(tools, "fifo_link", inFifo(["self.last_sent[to] += 1;", "self.last_sent[to] +=\n            2;"]));
    const first = (await codeOf(box)).split("self.last_sent[to] +=")[0].split("\n").length;
    assert.match(await box.locator(".report-hunk").innerText(), new RegExp(`^You have changed fifo.rs:${first}–${first + 1},`));
}

async function guiltyPrint(tools) {
    const lookUp = "let Some(Phase::Writing";
    const box = await ran(tools, "quorum", inQuorum([lookUp, `println!("{:?}", self.phases[&op]);\n        ${lookUp}`], BY_TWO, ["answers.len() < self.read", "self.read > answers.len()"]));
    assert.doesNotMatch(await box.locator(".report-changes").innerText(), /deleted/);
    await awaited(box, OFFER);
    assert.match(await box.locator(".report-experiment").innerText(), new RegExp(`^The guilty change is at ${await placeOf(box, "println!")} \\(added\\)\\.`));
}

async function twoMistakes(tools) {
    const box = await ran(tools, "quorum", inQuorum(["have_it.len() >= self.write", "have_it.len() >= 1"], ["max_by_key", "min_by_key"]));
    await awaited(box, OFFER);
    const places = [await placeOf(box, "len() >= 1"), await placeOf(box, "min_by_key")];
    assert.match(await box.locator(".report-experiment").innerText(), new RegExp(`^A guilty change is at ${places[0]}\\. It fails by itself\\. ${places[1]} also fails by itself`));
}

async function endlessLoop(tools) {
    const box = await ran(tools, "raft", [["course/log.rs", "else { break }", "else { continue }"]]);
    assert.match(await box.locator(".report-verdict .report-place").first().innerText(), /^log\.rs:/);
}

async function splitVotes(tools) {
    const box = await ran(tools, "raft", [["course/mod.rs", "..1_000 * MILLIS;", "..500 * MILLIS + 1;"]]);
    assert.match(await box.locator(".report-headline").innerText(), /split the votes/);
}

export const WITHOUT_PAGE = {
    "the search for a guilty change always ends with a true answer": allSearches,
    "the search claims only what its trials have shown": onlyWhatWasShown,
    ...SOURCE_EDITS,
};

export const EXPERIMENTS = {
    "the experiment finds the guilty change, with the editor's lines, and the code stays": guiltyChange,
    [sweep("changes on neighbouring lines are tried apart, and effects are told in their order")]: neighbours,
    [sweep("a print can be the guilty change")]: guiltyPrint,
    [sweep("a change of several lines is named with all of them")]: severalLines,
    [sweep("two mistakes are both named")]: twoMistakes,
    [sweep("the first link of an endless loop leads to the change")]: endlessLoop,
    [sweep("a fixed election timeout is said to split the votes")]: splitVotes,
    [sweep("the experiment says so if only a combination fails")]: combination,
    [sweep("a failure in the quick runs is tried with those, one request each")]: quickRuns,
    [sweep("a rewrite is called that, and gets no experiment")]: rewrite,
    [sweep("a click sends at most four requests, one after another, and can be stopped")]: fewRequests,
};
