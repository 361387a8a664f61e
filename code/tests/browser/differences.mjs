// What a report says about the difference between an edit and the original. page-judge.mjs runs these with the page's judge.
import assert from "node:assert/strict";
import { opened, press, retype } from "./editor-hands.mjs";
import { edited, judged } from "./judged-edits.mjs";
import { sweep } from "./sweeps.mjs";

const README = ["fifo.rs", "while let", "if let"];
const NEVER_RESTORES = ["heartbeat.rs", "ctx.indicate(Suspicion::Restore(from));", ""];

/** Judges an edit, shows its report, and returns what that says about the difference. */
async function differenceOf({ page, programs }, harness, edits) {
    const { program } = programs.get(harness);
    const { verdict } = await judged(page, program, edits);
    assert.equal(verdict.outcome, "broken", verdict.output);
    await page.evaluate(`labLoad(["dom", ...["libraries", "code", "report", "run-view"].map((name) => "../edit/" + name)]).then(() => {
        const report = new VerdictReport({ goTo() {} });
        document.querySelector("main").replaceChildren(report.element);
        report.show(${JSON.stringify(verdict)}, { edit: [...${JSON.stringify([program.files, edited(program, edits)])}, notebook.masked] });
    })`);
    return page.locator(".report-difference").innerText();
}

/** Returns the edit that replaces a word wherever a file has it. */
function renaming({ programs }, harness, word, name) {
    const { tab, text } = programs.get(harness).program.files[1];
    return [tab, text, text.replaceAll(new RegExp(`\\b${word}\\b`, "g"), name)];
}

async function firstDifference({ page, programs, url }) {
    await page.goto(url + programs.get("fifo_link").page);
    await page.locator("details").evaluateAll((all) => all.forEach((it) => it.setAttribute("open", "")));
    const box = await opened(page.locator(".editable-program[data-name=fifo_link]"));
    const line = await retype(box, README[1], README[2]);
    await press(box, "Run");
    const [difference, caption] = [await box.locator(".report-difference").innerText(), box.locator(".run-view-caption:visible")];
    assert.match(difference, /first difference is at 11 ms: B receives "alfa, 1"[^]*The original delivers "bravo" from A, and yours does not/);
    assert.match(difference, new RegExp(`fifo.rs:${line}, in on_receive\\s+while let.*\\s+if let`));
    assert.match(await caption.innerText(), /^11 ms: B receives "alfa, 1"/);
    await press(box, "Show the original's run");
    assert.match(await caption.innerText(), /^11 ms[^]*msg: "alfa"[^]*msg: "bravo"/);
    await press(box, "Go to the violation");
    assert.match(await caption.innerText(), /the run ends with/);
}

async function harmlessChanges(tools) {
    const inRequest = ["fifo.rs", "self.last_sent[to] += 1;", 'println!("sent");\n        self.last_sent[to] = self.last_sent[to] + 1;'];
    const said = await differenceOf(tools, "fifo_link", [renaming(tools, "fifo_link", "buffer", "waiting"), inRequest, README]);
    assert.match(said, /first difference is at 11 ms[^]*The original delivers "bravo"[^]*if let/);
    assert.doesNotMatch(said, /last_sent|further/);
}

async function everywhere(tools) {
    const renamed = await differenceOf(tools, "failure_detector", [renaming(tools, "failure_detector", "Heartbeat", "Ping"), NEVER_RESTORES]);
    const slower = await differenceOf(tools, "failure_detector", [["heartbeat.rs", "PerNode::new(n, timeout)", "PerNode::new(n, timeout + MILLIS)"], NEVER_RESTORES]);
    assert.match(renamed, /everywhere, because its values have other names or fields \(Ping/);
    assert.match(slower, /everywhere, because it has other timeouts/);
    assert.doesNotMatch(renamed + slower, /first difference is/);
}

async function paxos(tools) {
    const counts = [["heard: BTreeSet<NodeId>", "heard: Vec<NodeId>"], ["heard.insert(", "heard.push("], ["heard.insert(", "heard.push("]];
    const said = await differenceOf(tools, "ch06_paxos", counts.map((edit) => ["ch06_paxos.rs", ...edit]));
    assert.match(said, /: [PQ] receives[^]*heard.push/);
    assert.deepEqual(await tools.page.locator(".run-view:visible .run-box .run-name").allTextContents(), ["P", "A", "B", "C", "Q"]);
    assert.deepEqual(tools.requests, ["/compile"]);
}

async function beyondTheJudge({ page, programs }) {
    const whole = '.guarantee(Kind::Safety, "nothing", |_| Ok(())).quick_runs(4)';
    const { verdict } = await judged(page, programs.get("lease_fenced").program, [["lease_fenced.rs", ".quick_runs(400)", whole]]);
    assert.match(`${verdict.outcome} ${verdict.judge} ${verdict.remarks}`, /^holds quick .*cannot compile this edit/);
}

async function ownSolution({ page, programs }) {
    const { program } = programs.get("fifo_link-starter");
    const { verdict } = await judged(page, program, [[program.files[1].path, "use ", " use "]]);
    assert.match(`${verdict.outcome} ${verdict.headline} ${verdict.remarks}`, /^broken .*"alfa".*no original to compare/);
    assert.equal(verdict.original, undefined);
}

async function untested({ page, programs }, code, expected) {
    const { verdict } = await judged(page, programs.get("lamport_clock").program, [["lamport.rs", "ctx.send(", `${code} ctx.send(`]]);
    assert.match(`${verdict.outcome}: ${verdict.remarks}`, expected);
}

export const DIFFERENCES = {
    "a report opens at the first difference, and leads to the violation and to the original's run": firstDifference,
    "harmless changes do not hide the first difference": harmlessChanges,
    [sweep("renamed packets and other timeouts differ everywhere, and nothing is guessed")]: everywhere,
    "Paxos has the judge of the page, its own names and a first difference": paxos,
    [sweep("an Algorithm that needs a whole trace keeps its quick runs")]: beyondTheJudge,
    "a solution of one's own is compared with nothing": ownSolution,
    "a pass says that an edit which no run reaches was not tested": (it) => untested(it, "if self.t == 1 << 50 { return; }", /^holds: No run behaved differently .* of \d{3,} /),
    [sweep("a pass does not say so if some runs differ")]: (it) => untested(it, "if self.t == 4 { self.t += 1; }", /^holds: That is no proof/),
};
