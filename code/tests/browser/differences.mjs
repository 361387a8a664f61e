// What a report says about the difference between an edit and the original. page-judge.mjs runs these with the page's judge.
import assert from "node:assert/strict";
import { inView, opened, press, retype } from "./editor-hands.mjs";
import { afterExperiment, ran } from "./experiments.mjs";
import { judged } from "./judged-edits.mjs";
import { shownReport, untruths } from "./report-truth.mjs";
import { sweep } from "./sweeps.mjs";

const README = ["fifo.rs", "while let", "if let"];
const NEVER_RESTORES = ["heartbeat.rs", "ctx.indicate(Suspicion::Restore(from));", ""];
const LAMPORT_ORDER = "broadcast/lamport_order.rs";

/** Judges an edit, shows its report, and returns the text of its verdict, which must be true of the run. */
async function differenceOf({ page, programs }, harness, edits) {
    const { program } = programs.get(harness);
    const { verdict } = await judged(page, program, edits);
    assert.equal(verdict.outcome, "broken", verdict.output);
    assert.deepEqual(untruths(verdict, edits, await shownReport(page, program, edits, verdict)), []);
    return page.locator(".report-verdict").innerText();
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
    assert.match(difference, /change takes effect at 11 ms: B receives "alfa, 1"[^]*original\s+B delivers bravo[^]*yours\s+B does not/);
    assert.match(difference, new RegExp(`fifo.rs:${line}, in on_receive:\\s+original\\s+while let.*\\s+yours\\s+if let`));
    assert.match(await caption.innerText(), /^11 ms: B receives "alfa, 1"/);
    await press(box, "Show the original's run");
    assert.match(await caption.innerText(), /^11 ms[^]*delivers alfa[^]*delivers bravo/);
    await press(box, "Go to the violation");
    assert.match(await caption.innerText(), /the run ends with/);
}

async function fromTheFrontPage({ page, url, requests }) {
    for (const [width, height] of [[1280, 800], [390, 844]]) {
        await page.setViewportSize({ width, height });
        await page.goto(`${url}introduction.html`);
        await inView(page.getByRole("link", { name: "Break it" }));
        await page.getByRole("link", { name: "Break it" }).click();
        assert.match(await page.locator(".program-invitation").innerText(), /“while let” is now “if let”. Press Run/);
        await inView(page.locator(".program-invitation"));
        assert.equal(await page.locator(".program-frame [role=alert]").count(), 0);
        await inView(page.locator(".program-run"));
        await page.locator(".program-run").click();
        await page.locator(".report[data-outcome=broken] .run-view:visible").waitFor();
        await inView(page.locator(".report-headline"));
        await inView(page.locator(".run-view:visible .lab-board:has(.run-violation)").getByText("bravo", { exact: true }));
        // On a phone, the diagram is below the board.
        if (width > 390) await inView(page.locator(".run-view:visible .lab-diagram .lab-chosen").first());
    }
    assert.deepEqual(requests, []);
}

async function withoutJump({ page, url }) {
    await page.addInitScript(() => {
        // The text waits only a few seconds for the editor, which a busy machine may exceed.
        const { animate } = Element.prototype;
        Element.prototype.animate = function (frames, options) {
            return animate.call(this, frames, options?.id === "awaits-editor" ? { ...options, duration: Infinity } : options);
        };
        window.tops = new Set();
        const look = () => {
            const main = document.querySelector("main:has(.editable-program.ready)");
            if (main && getComputedStyle(main).opacity !== "0") window.tops.add(Math.round(document.querySelector(".program-frame")?.getBoundingClientRect().top));
            requestAnimationFrame(look);
        };
        look();
    });
    await page.goto(`${url}introduction.html`);
    await page.getByRole("link", { name: "Break it" }).click();
    await page.waitForFunction("window.tops?.size > 0");
    await page.waitForLoadState("networkidle");
    const tops = await page.evaluate("[...tops]");
    assert.ok(Math.max(...tops) - Math.min(...tops) <= 2, `the editor was seen at ${tops}`);
}

async function otherLinks({ page, programs, url }) {
    for (const rest of ["put=if+let+", "put=if+let&code=" + await page.evaluate(`labLoad(["../edit/libraries", "../edit/links"]).then(() => EditLink.fragment("", { "": "fn main() {}" }).split("code=")[1])`)]) {
        await page.goto("about:blank");
        await page.goto(`${url}${programs.get("fifo_link").page}#edit=fifo_link&find=while+let&${rest}`);
        assert.match(await page.locator(".program-notice").innerText(), /comes from a link.*Read it before you run it/);
    }
}

async function falseSentences({ page, programs }) {
    const { program } = programs.get("fifo_link");
    const { verdict } = await judged(page, program, [README], { isFresh: false });
    const report = await shownReport(page, program, [README], verdict);
    const [contrast] = report.contrasts;
    assert.deepEqual(untruths(verdict, [README], report), []);
    for (const change of [
        { red: [verdict.steps[1].name] },
        { headline: report.headline.replace("bravo", "alfa") },
        { contrasts: [{ ...contrast, says: contrast.says.replace("11 ms", "12 ms") }] },
        { contrasts: [{ ...contrast, yours: "B sets the timer to 5 ms. " }] },
        { contrasts: [{ ...contrast, original: 'B delivers Deliver { msg: "bravo" }. ' }] },
        { faults: ["at 1 ms A crashes"] },
        { lines: [] },
        { arrows: [] },
        { arrows: ["bravo, 2"] },
    ]) assert.notDeepEqual(untruths({ ...verdict, run: { needed: [], ...verdict.run } }, [README], { ...report, ...change }), [], JSON.stringify(change));
}

async function harmlessChanges(tools) {
    const renumbered = [["fifo.rs", "PerNode::new(n, 1)", "PerNode::new(n, 0)"], ["fifo.rs", "(msg, self.last_sent[to])", "(msg, self.last_sent[to] - 1)"]];
    const said = await differenceOf(tools, "fifo_link", [...renumbered, README]);
    assert.match(said, /last_sent\[to\] - 1[^]*if let/);
    assert.equal(await tools.page.locator(".report-contrast").count(), 0);
}

async function renamedAndSlower(tools) {
    for (const harmless of [renaming(tools, "failure_detector", "Heartbeat", "Ping"), ["heartbeat.rs", "PerNode::new(n, timeout)", "PerNode::new(n, timeout + MILLIS)"]]) {
        const said = await afterExperiment(tools, "failure_detector", [harmless, NEVER_RESTORES]);
        assert.match(said, /guilty change[^]*original\s+\w restores/);
        assert.doesNotMatch(said, /Ping|MILLIS/);
    }
}

async function otherNumbers(tools) {
    const clock = await afterExperiment(tools, "lamport_clock", [["lamport.rs", "t: 0,", "t: 100,"], ["lamport.rs", "self.t.max(t) + 1", "(self.t + 1).max(t)"]]);
    assert.match(clock, /guilty change[^]* at [\d.]+ ms: \w receives[^]*\(self.t \+ 1\).max/);
    const onlyIfNewer = ["quorum/abd.rs", "}\n        ctx.send(from, Packet::Ok(op));", "    ctx.send(from, Packet::Ok(op));\n        }"];
    const register = await afterExperiment(tools, "abd", [["quorum/abd.rs", "self.last_set += 1;", "self.last_set += 10;"], onlyIfNewer]);
    assert.match(register, /guilty change[^]*original\s+\w sends ok/);
    assert.doesNotMatch(clock + register, /t: 100|\+= 10|\(t10\)/);
}

async function startingNumber(tools) {
    const said = await afterExperiment(tools, "multi_value_map", [
        ["clock: 0,", "clock: 100,"],
        ["!replaces.contains(earlier)", "replaces.last().is_none_or(|newest| earlier > newest)"],
    ].map((edit) => ["crdt/multi_value_map.rs", ...edit]));
    assert.match(said, /guilty change[^]*Your change [^]*is_none_or/);
    assert.doesNotMatch(said, /clock: 100/);
    const alone = await differenceOf(tools, "lamport_order", [[LAMPORT_ORDER, "self.heard[from] = stamp;", "self.heard[from] = self.time;"]]);
    assert.match(alone, /alters the state of (\w) at [^]*heard becomes[^]*first shows outside \1 at/);
}

async function otherSteps(tools) {
    const clock = await afterExperiment(tools, "durable_lamport", [
        ["self.t += 1;", "self.t += 5;"],
        ["self.t.max(t) + 1;\n        ctx.store(Reached(self.t));", "self.t.max(t) + 1;\n        ctx.store(Reached(t));"],
    ].map((edit) => ["clock/durable_lamport.rs", ...edit]));
    assert.match(clock, /guilty change[^]*yours\s+\w stores reached/);
    const eager = await afterExperiment(tools, "eager_broadcast", [
        ["send_seq: 0", "send_seq: 1"],
        ["self.seen.insert((named.sender,", "self.seen.insert((ctx.me,"],
    ].map((edit) => ["broadcast/eager.rs", ...edit]));
    assert.match(eager, /guilty change[^]*original\s+.*B delivers a1[^]*insert\(\(ctx.me/);
    const order = await afterExperiment(tools, "lamport_order", [
        ["time: 0,", "time: 10,"],
        ["while let Some((_, sender, msg)) = self.next() {", "let mut ready: Vec<_> = std::iter::from_fn(|| self.next()).collect(); ready.sort_by_key(|it| (it.0, it.1 != ctx.me)); for (_, sender, msg) in ready {"],
    ].map((edit) => [LAMPORT_ORDER, ...edit]));
    assert.match(order, /guilty change[^]*Your change .* in another order/);
}

async function plainValues(tools) {
    const said = await differenceOf(tools, "true_time", [["spanner/true_time.rs", "(monotonic - asked) + error", "(monotonic - asked) / 2 + error"]]);
    assert.match(said, /Your change [^]*latest is [\d.]+ ms/);
    assert.doesNotMatch(await tools.page.locator(".report").innerText(), /Some\(|unclear/);
    assert.doesNotMatch(said, /monotonic:|earliest/);
}

async function panic({ page, programs }) {
    const edits = [["ch06_paxos.rs", "self.highest.map_or(self.wish, |(_, value)| value)", "self.highest.unwrap().1"]];
    const { program } = programs.get("ch06_paxos");
    await shownReport(page, program, edits, (await judged(page, program, edits)).verdict);
    const said = await page.locator(".report").innerText();
    assert.match(said, /panics[^]*unwrap\(\).1/);
    assert.doesNotMatch(said, /[Tt]he original/);
}

async function longEdit(tools) {
    await tools.page.setViewportSize({ width: 1280, height: 800 });
    await differenceOf(tools, "lamport_order", [
        ["self.heard[from] = stamp;", "let heard = &mut self.heard;\nlet time = self.time;\nheard[from] = time;"],
        ["ctx.broadcast(Stamped::Message(self.time, msg));", "let time = self.time;\nlet stamped = Stamped::Message(time, msg);\nctx.broadcast(stamped);"],
        ["ctx.deliver(sender, msg);", "let message = msg;\nlet origin = sender;\nctx.deliver(origin, message);"],
        ["if is_due { self.buffer.pop_front() } else { None }", "if !is_due {\nNone\n} else {\nself.buffer.pop_front()\n}"],
    ].map((edit) => [LAMPORT_ORDER, ...edit]));
    const [menuBar, headline] = await Promise.all(["#mdbook-menu-bar", ".report-headline"].map((part) => tools.page.locator(part).boundingBox()));
    assert.ok(headline.y >= menuBar.height, `the headline is at ${headline.y} pixels`);
    await inView(tools.page.locator(".report-hunk code", { hasText: "heard[from] = time;" }));
    await inView(tools.page.locator(".run-view:visible .lab-diagram .lab-chosen").first());
}

async function undrawnOrigin(tools) {
    const edit = [LAMPORT_ORDER, "self.time.max(stamp) + 1;", "if from == ctx.me { stamp } else { self.time.max(stamp) + 1 };"];
    const [, time] = /alters the state of \w at ([\d.]+ ms): the timer/.exec(await differenceOf(tools, "lamport_order", [edit]));
    const diagram = tools.page.locator(".run-view:visible .lab-diagram");
    await tools.page.locator(".report-contrast").getByRole("button", { name: time, exact: true }).click();
    assert.match(await diagram.textContent(), /own 0/);
    await press(tools.page.locator(".report"), "Go to the violation");
    assert.doesNotMatch(await diagram.textContent(), /own 0/);
}

async function orderAndCrash(tools) {
    const early = ["two_phase.rs", "let yes = self.workspace.can_commit(tx);", "let yes = self.workspace.can_commit(tx);\n        ctx.send(from, Packet::Vote(tx, yes));"];
    const said = await differenceOf(tools, "two_phase_commit", [early]);
    assert.match(said, /same effects in another order[^]*original\s+\w stores [^]*yours\s+\w sends "vote T1, true".*crashes, and so loses a write/);
    assert.doesNotMatch(said, /not voted/);
}

async function drift(tools) {
    const said = await differenceOf(tools, "commit_wait", [["spanner/commit_wait.rs", "wait + wait / 1_000", "wait"]]);
    assert.match(said, /needs this: .* ppm fast/);
    assert.doesNotMatch(said, /original breaks/);
}

async function paxos(tools) {
    const counts = [["heard: BTreeSet<NodeId>", "heard: Vec<NodeId>"], ["heard.insert(", "heard.push("], ["heard.insert(", "heard.push("]];
    const said = await afterExperiment(tools, "ch06_paxos", counts.map((edit) => ["ch06_paxos.rs", ...edit]));
    assert.match(said, /count as one change[^]*: [PQ] receives[^]*heard.push/);
    assert.deepEqual(await tools.page.locator(".run-view:visible .lab-names .run-name").allTextContents(), ["P", "A", "B", "C", "Q"]);
    assert.deepEqual(tools.requests, ["/compile", "/compile"]);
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

async function untested(tools, code, expected) {
    const box = await ran(tools, "lamport_clock", [["lamport.rs", "ctx.send(", `${code} ctx.send(`]]);
    assert.match(`${await box.locator(".report").getAttribute("data-outcome")}: ${await box.locator(".report-verdict").innerText()}`, expected);
}

export const DIFFERENCES = {
    "a report opens at the first difference, and leads to the violation and to the original's run": firstDifference,
    "a report on several changes lists them, and blames none": harmlessChanges,
    "README's edit is one click from the front page, and its report begins with the event in view": fromTheFrontPage,
    "Break it opens at the editor without a jump": withoutJump,
    "any other link with code keeps the warning": otherLinks,
    "a false sentence in a report is noticed": falseSentences,
    [sweep("renamed packets and other timeouts are not taken for the cause")]: renamedAndSlower,
    [sweep("other numbers are not taken for the only cause")]: otherNumbers,
    [sweep("a field that only has another starting number explains no difference")]: startingNumber,
    [sweep("other numbers leave a missing effect, a wrong write and another order in view")]: otherSteps,
    [sweep("of a struct, only the field that differs is shown, without Some")]: plainValues,
    [sweep("a panic says nothing about the original")]: panic,
    [sweep("a long list of changes leaves the headline and the event in view")]: longEdit,
    [sweep("the picture draws an event of a lower layer that the report names")]: undrawnOrigin,
    [sweep("a crash says which effects happened, and another order is called that")]: orderAndCrash,
    "Spanner without its margin fails in a run that the original survives": drift,
    "Paxos has the judge of the page and its own names, and passages that compile only together are one change": paxos,
    [sweep("an Algorithm that needs a whole trace keeps its quick runs")]: beyondTheJudge,
    "a solution of one's own is compared with nothing": ownSolution,
    "an edit that no run reaches is not green": (it) => untested(it, "if self.t == 1 << 50 { return; }", /^unchanged: No guarantee was broken.\s+No run behaved differently .* of \d{3,} /),
    [sweep("a pass does not say so if some runs differ")]: (it) => untested(it, "if self.t == 4 { self.t += 1; }", /^holds: Every guarantee holds.*\s+That is no proof/),
};
