// The view of a judged run, on a page that is opened from a disk, and the compiled viewer behind it.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { LabEngine, unpacked } from "./modules.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */

const MILLISECOND = 1e6;
const [A, B] = [0, 1];
/** Has the beginning of a run of each scenario. */
const TRACES = fileURLToPath(new URL("../fuzz/corpus/trace", import.meta.url));

/** @param {number} ms @param {number} node @param {unknown} what @param {number | null} [cause] */
function record(ms, node, what, cause = null) {
    return { at: ms * MILLISECOND, node, cause, what };
}

/** Returns a run of a FIFO link, over retransmission, in which bravo overtakes alfa and stays in the buffer. */
function stuckRun(lastBuffer = '{(A, 2): "bravo"}') {
    const alfa = { id: "A>B#1", packet: 'Data { number: 1, msg: ("alfa", 1) }' };
    const bravo = { id: "A>B#2", packet: 'Data { number: 2, msg: ("bravo", 2) }' };
    const ack = { id: "B>A#1", packet: "Ack { number: 2 }" };
    const records = [
        record(0, A, "Start"),
        record(0, B, "Start"),
        record(1, A, { Request: { ordinal: 0, request: 'SendTo { to: B, msg: "alfa" }' } }),
        record(1, A, { Send: alfa }, 2),
        record(2, A, { Request: { ordinal: 1, request: 'SendTo { to: B, msg: "bravo" }' } }),
        record(2, A, { Send: bravo }, 4),
        record(5, B, { Receive: bravo }, 5),
        record(5, B, { Send: ack }, 6),
        record(7, A, { Receive: ack }, 7),
        record(9, B, { Receive: alfa }, 3),
        record(9, B, { Deliver: { indication: 'Deliver { from: A, msg: "alfa" }' } }, 9),
    ];
    const state = (next = 1, buffer = "{}") => `Fifo { next: PerNode([${next}, 1]), buffer: ${buffer} }`;
    return {
        scenario: "fifo-link",
        trace: { version: 1, nodes: 2, records },
        states: [[0, A, state()], [1, B, state()], [6, B, state(1, '{(A, 2): "bravo"}')], [9, B, state(2, lastBuffer)]],
        printed: [[6, "<b>early</b>\n"]],
        effects: [[9, "deliver alfa", { tab: "fifo.rs", line: 7 }]],
        marked: [4],
        isStandstill: true,
    };
}

/** Returns the stored run of a scenario. @param {string} scenario @param {(json: string) => string} [edit] */
function storedRun(scenario, edit = (json) => json) {
    return { scenario, trace: JSON.parse(edit(readFileSync(join(TRACES, scenario), "utf8"))), states: [], printed: [], marked: [] };
}

/** Adds a view to the page, and returns its element. @param {Page} page @param {object} run */
async function show(page, run) {
    await page.evaluate(`(async () => {
        await labLoad(["dom", "../edit/report.css", "../edit/report", "../edit/run-view"]);
        const host = document.querySelector("main").appendChild(make("div", { class: "report" }));
        const view = await RunView.open(${JSON.stringify(run)}, { goTo: (place) => (host.dataset.line = place.line) });
        host.append(view.element);
        view.start(view.violation);
    })()`);
    return page.locator("main > .report").nth(await page.locator("main > .report").count() - 1);
}

const caption = (/** @type {Locator} */ view) => view.locator(".run-view-caption").innerText();
const board = (/** @type {Locator} */ view) => view.locator(".lab-board").innerHTML();
const press = (/** @type {Locator} */ view, /** @type {string} */ name) => view.getByRole("button", { name }).first().click();

/** @param {Page} page */
async function stepping(page) {
    const view = await show(page, stuckRun());
    assert.match(await caption(view), /the run ends with no packet in flight and no timer running/);
    assert.match(await view.locator(".run-view-output").innerText(), /<b>early<\/b>/);
    await press(view, "Back");
    assert.match(await caption(view), /B receives "alfa, 1"[^]*next: \{A: 1, B: 1\} → \{A: 2, B: 1\}/);
    assert.deepEqual(await view.locator(".run-view-states mark").allInnerTexts(), ["{A: 2, B: 1}"]);
    await view.getByText("As the code has it").click();
    await view.locator(".run-view-caption button").click();
    assert.equal(await view.getAttribute("data-line"), "7");
    await page.keyboard.press("ArrowLeft");
    assert.match(await caption(view), /B receives "bravo, 2"[^]*<b>early<\/b>/, "the acknowledgement is skipped");
    await view.getByLabel("Every event").check();
    await press(view, "Next");
    assert.match(await caption(view), /A receives "Ack 2"/);
    await view.getByRole("slider").fill("0");
    assert.match(await caption(view), /A starts/);
    assert.equal(await view.locator(".lab-grip, .lab-band").count(), 0, "a recorded run cannot be changed");
}

/** @param {Page} page */
async function buffers(page) {
    const stuck = await show(page, stuckRun());
    const discarded = await show(page, stuckRun("{}"));
    await press(stuck, "Back");
    assert.match(await board(stuck), /B has delivered alfa and buffers bravo/);
    assert.match(await board(discarded), /B has delivered alfa and buffers nothing/);
    const unknown = await show(page, { ...stuckRun(), scenario: "my-own" });
    assert.equal(await unknown.locator(".lab-board").count(), 0);
    assert.ok(await (await show(page, storedRun("raft"))).locator(".lab-board").isHidden(), "all logs are empty");
    const raft = await show(page, storedRun("raft", (json) => json.replaceAll('{"List":[]}', JSON.stringify({ List: ['"m1"/1'] }))));
    assert.match(await board(raft), /The logs/);
    const ids = await page.locator(".run-view [id]").evaluateAll((all) => all.map(({ id }) => id));
    assert.equal(new Set(ids).size, ids.length);
}

/** @param {Page} page */
async function faultsInLongRun(page) {
    const run = stuckRun();
    const { records } = run.trace;
    records[8] = record(7, A, { Lose: { id: "B>A#1", why: "Network" } }, 7);
    // This timer expires first and most often, but it does nothing.
    const IDLE = [2, 1];
    records.push(record(10, B, { Crash: { after_effects: null } }));
    for (let ordinal = 3; ordinal <= 1003; ordinal += 1) {
        const timeout = records.length + 2 * IDLE.length;
        for (const ms of IDLE) {
            records.push(record(10 * ordinal - ms, A, { Timeout: { timer: "Idle", ordinal: 2 * ordinal - ms } }));
            records.push(record(10 * ordinal - ms, A, { SetTimer: { timer: "Idle", ordinal: 2 * ordinal - ms + 1, due: 10 * ordinal * MILLISECOND } }, records.length - 1));
        }
        records.push(record(10 * ordinal, A, { Timeout: { timer: "Tick", ordinal } }));
        records.push(record(10 * ordinal, A, { Send: { id: `A>B#${ordinal}`, packet: `Data { number: ${ordinal}, msg: Ping }` } }, timeout));
        records.push(record(10 * ordinal + 1, B, { Lose: { id: `A>B#${ordinal}`, why: "Down" } }, timeout + 1));
    }
    const view = await show(page, run);
    assert.match((await view.locator(".report-fault").allInnerTexts()).join(), /is lost[^]*B crashes\s*$/);
    assert.match(await view.locator(".report-events").last().innerText(), /This event comes 1001 times in a row/);
    assert.ok(await view.locator(".report-event").count() < 12, "one round stands for the cycle");
    assert.match(await view.locator(".run-view-states").innerText(), /B is down/);
    assert.ok(await view.locator("*").count() < records.length, "only a part of the run is drawn");
    await view.locator(".report-fault button").first().click();
    assert.ok(await view.locator(".lab-diagram .lab-chosen").count() > 0, "the lost packet of a lower layer is drawn");
    await view.getByLabel("Every event").check();
    assert.equal(await view.locator(".report-gap").count(), 0);
}

/** @param {Page} page */
async function markedPacket(page) {
    const view = await show(page, { ...stuckRun(), marked: [6] });
    const drawn = await view.locator(".lab-proof > path").evaluateAll((paths) => paths.map((path) => getComputedStyle(path))
        .filter(({ stroke }) => stroke !== "rgba(0, 0, 0, 0)").map(({ strokeWidth }) => parseFloat(strokeWidth)));
    assert.ok(drawn.length > 0 && Math.max(...drawn) < 4, String(drawn));
}

/** @param {Page} page */
async function cuts(page) {
    const run = stuckRun();
    const { records } = run.trace;
    records.push(record(10, A, { Cut: { to: B } }), record(10, B, { Cut: { to: A } }));
    for (let ordinal = 3; ordinal < 40; ordinal += 1) {
        records.push(record(10 + ordinal, A, { Send: { id: `A>B#${ordinal}`, packet: "Ping" } }, 2));
        records.push(record(10 + ordinal, B, { Lose: { id: `A>B#${ordinal}`, why: "Cut" } }, records.length - 1));
    }
    records.push(record(80, A, { Heal: { to: B } }), record(80, B, { Heal: { to: A } }));
    const view = await show(page, run);
    assert.deepEqual(await view.locator(".report-fault .report-says").allInnerTexts(), ["the links A → B and B → A are cut until 80 ms, and so 37 packets are lost"]);
}

/** @param {Page} page */
async function language(page) {
    const run = { ...stuckRun(), scenario: "own", names: ["P", "Q"] };
    run.states = run.states.map(([event, node, state]) => [event, node, String(state).replace(/ }$/, `, patience: 200000000, last: ${86_400e9 + Number(event) * 1.25e6} }`)]);
    const view = await show(page, run);
    await press(view, "Back");
    await view.getByText("As the code has it").click();
    assert.match(await caption(view), /Q receives "alfa, 1" from P\s[^]*last: 7.5 ms → 11.25 ms[^]*\("alfa", 1\)/);
    assert.doesNotMatch(await view.locator(".run-view-states").innerText(), /patience|\b[AB]\b/);
    await view.getByText("Fields that never change: patience").click();
    await view.getByText("patience: 200 ms").waitFor();
    const roles = await show(page, storedRun("two-phase-commit", (json) => json.replaceAll('"node":0', '"node":9').replaceAll('"node":2', '"node":0').replaceAll('"node":9', '"node":2')));
    assert.deepEqual((await roles.locator(".lab-names .run-name").allTextContents()).slice(0, 3).map((name) => name.includes("client")), [false, false, true]);
}

/** @param {Page} page */
async function plainValues(page) {
    const run = { ...stuckRun(), scenario: "own" };
    run.states = run.states.map(([event, node]) => [event, node, `Node { at: Some((${86_400e9 - Number(event) * 1e6}, ${event})), text: Some("Some(${event})") }`]);
    const fields = await (await show(page, run)).locator(".run-view-states").innerText();
    assert.match(fields, /at: \(9 ms before the start, 9\)\s+text: "Some\(9\)"/);
}

/** @param {Page} page */
async function operations(page) {
    const op = (/** @type {number} */ client) => `op: OpId { client: ${client}, number: 0 }`;
    const records = [record(0, A, "Start"), record(0, B, "Start")];
    for (const [client, node, call, result] of /** @type {const} */ ([[1, A, "Set('x', 1)", "Done"], [2, B, "Get('x')", "Got(None)"]])) {
        records.push(record(client, node, { Request: { ordinal: client, request: `Invoke { ${op(client)}, call: ${call} }` } }));
        records.push(record(client, node, { Deliver: { indication: `Return { ${op(client)}, result: ${result} }` } }, records.length - 1));
    }
    const view = await show(page, { scenario: "abd", trace: { version: 1, nodes: 2, records }, states: [], printed: [], marked: [5], isHistory: true });
    await view.getByRole("slider").fill("0");
    assert.match(await view.locator(".lab-board").textContent() ?? "", /set x 1[^]*get x → nothing/);
}

/** @param {Page} page */
async function fitting(page) {
    for (const [width, scenario] of /** @type {const} */ ([[1280, "raft"], [1280, "two-phase-commit"], [390, "raft"], [390, "abd"]])) {
        await page.setViewportSize({ width, height: 900 });
        const { hidden, letters, times } = await (await show(page, storedRun(scenario))).locator(".lab-diagram .run-box").evaluate((box) => {
            const svg = /** @type {SVGSVGElement} */ (box.lastElementChild);
            const size = (/** @type {Element} */ text) => parseFloat(getComputedStyle(text).fontSize) * svg.clientWidth / svg.viewBox.baseVal.width;
            const times = [...svg.querySelectorAll(".run-time")].filter((it) => it.getBoundingClientRect().width > 0).length;
            return { hidden: box.scrollWidth - box.clientWidth, letters: Math.min(...[...svg.querySelectorAll("text.run-packet")].map(size)), times };
        });
        assert.ok(letters >= 11 && times > 0 && (width < 1000 || hidden === 0), `${scenario} at ${width}: ${letters} px, ${times} times, ${hidden} px hidden`);
    }
}

/** The course's own engine stands in for the reader's program. @param {Page} page */
async function takingOver(page) {
    const view = await show(page, { ...stuckRun(), live: { lab: "fifo-link", program: "edit", address: null } });
    await page.evaluate('labLoad(["program"]).then(() => { ProgramEngine.start = () => Promise.reject(new Error("It has ended.")); })');
    await press(view, "Take over");
    assert.match(await view.getByRole("alert").innerText(), /It has ended/);
    assert.ok(await view.locator(".lab-diagram").isVisible(), "the picture stays");
    await page.evaluate('void (ProgramEngine.start = () => labEngine("models"))');
    await press(view, "Take over");
    await view.locator("[data-program].lab-live").waitFor();
    await page.clock.install();
    await press(view, "Next seed");
    await page.clock.fastForward("00:01");
    assert.equal(new URL(page.url()).hash, "");
    assert.equal(await view.getByText("Copy link").count(), 0);
}

/** Expects a stored value to read as the viewer's label of a packet has it. @param {Page} page */
async function storedValues(page) {
    const set = (/** @type {string} */ value) => `Set(OpId { client: 0, number: 0 }, 'x', ${value})`;
    for (const [scenario, value] of [
        ["quorum", "Stamped { stamp: Timestamp(1, 2), value: Some(1) }"],
        ["quorum", "Stamped { stamp: Timestamp(3, 0), value: None }"],
        ["abd", "Stamped { stamp: 2, value: Some(7) }"],
    ]) {
        const packet = { id: "A>B#1", packet: set(value) };
        const records = [record(0, A, "Start"), record(0, B, "Start"), record(0, A, { Send: packet }, 0),
            record(5, B, { Receive: packet }, 2), record(5, B, { Store: { changes: [`Has('x', ${value})`] } }, 3)];
        const states = [[1, B, "Replica { registers: {} }"], [3, B, `Replica { registers: {'x': ${value}} }`]];
        const text = await caption(await show(page, { scenario, trace: { version: 1, nodes: 2, records }, states, printed: [], marked: [3] }));
        const [, label] = /"set x to (.*?)"/.exec(text) ?? [];
        assert.ok(text.includes(`B stores has ('x', ${label})`) && text.includes(`{'x': ${label}}`), text);
    }
}

/** @param {any} viewer */
function allScenarios(viewer) {
    const renamed = (/** @type {string} */ json) => json.replace(/\b[A-Z][a-z]\w+(?=\(| \{)/g, "My$&");
    for (const run of readdirSync(TRACES).flatMap((name) => [storedRun(name), storedRun(name, renamed)])) {
        const { sentences } = viewer.ask({ Open: run });
        const { records } = run.trace;
        for (const [index, { what }] of records.entries()) assert.ok(sentences[index] || what.Facts || what.Choose, `${run.scenario}: ${index}`);
        assert.match(viewer.ask({ Diagram: { prefix: "run", start: 0, end: records.length, everything: false, width: 400 } }).svg, /<svg/);
        viewer.ask({ Board: { records: records.length, width: 400 } });
    }
    assert.match(viewer.ask({ Open: storedRun("abd") }).sentences.join(), /set x to \d/);
    assert.match(viewer.ask({ Open: storedRun("abd", renamed) }).sentences.join(), /my set/);
}

/** @param {any} viewer */
function randomStates(viewer) {
    const LEAVES = ["7", "None", "A", '"a, b"', '"}\\" ]"', "'('", "⟨1,2⟩"];
    let seed = 1;
    // The "minimal standard" generator of Park and Miller.
    const below = (/** @type {number} */ bound) => (seed = (seed * 16_807) % (2 ** 31 - 1)) % bound;
    /** @param {number} depth @returns {string} */
    function value(depth) {
        if (depth === 0) return LEAVES[below(LEAVES.length)];
        const items = Array.from({ length: below(4) }, () => value(below(depth)));
        const entries = items.map((item, key) => `(B, ${key}): ${item}`);
        return [`[${items.join(", ")}]`, `{${entries.join(", ")}}`, `Some((${items.join(", ")}))`][below(3)];
    }
    /** @param {string} state @returns {{ open: string, items: string[], close: string }[]} */
    const fieldsOf = (state) => viewer.ask({ Open: { trace: { version: 1, nodes: 1, records: [] }, states: [[0, A, state]] } }).fields[0];
    const columns = fieldsOf("Node { peers: PerNode([Peer { sent: 1, acked: 2 }, Peer { sent: 3, acked: 4 }]) }");
    assert.deepEqual(columns.map(({ items }) => items), [["A: 1", "B: 3"], ["A: 2", "B: 4"]]);
    assert.match(JSON.stringify(fieldsOf("Node { clock: ⟨1,2⟩ }")), /⟨1,2⟩/);
    assert.deepEqual(fieldsOf("Node { all: [Numbered(1), Has('x', Pair { stamp: Stamp(1, 2) })] }")[0].items, ["numbered 1", "has ('x', pair (stamp: stamp (1, 2)))"]);
    assert.deepEqual(viewer.ask({ Contrast: ["(7, ⟨1,2,3⟩)", "(7, ⟨1,2,4⟩)"] }), [["(7, ⟨1,2,3⟩)", "(7, ⟨1,2,4⟩)", ""]]);
    for (let round = 0; round < 300; round += 1) {
        const values = [value(3), value(3)];
        const state = `Node { one: ${values[0]}, two: ${values[1]} }`;
        assert.deepEqual(fieldsOf(state).map(({ open, items, close }) => open + items.join(", ") + close), values);
        const torn = state.slice(0, -1 - below(values[1].length));
        assert.deepEqual(fieldsOf(torn).map(({ items }) => items), [[torn]]);
    }
}

/**
 * @param {object} tools
 * @param {() => Promise<Page>} tools.newPage
 * @param {string} tools.folder the built notebook
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 */
export async function testRunView({ newPage, folder, test }) {
    const viewer = new LabEngine(new WebAssembly.Module(unpacked(join(folder, "lab/generated"), "viewer")));
    await test("published run view: every scenario is drawn and described, also with renamed messages", async () => allScenarios(viewer));
    await test("published run view: the values of fields stay whole", async () => randomStates(viewer));
    for (const [name, body] of Object.entries({
        "Back and Next show each event's effects, changes and output": stepping,
        "each view has its own board, and a discarded message is in no buffer": buffers,
        "a long run hides no crash and no loss": faultsInLongRun,
        "a packet of the violation stays a thin arrow": markedPacket,
        "a cut is one row": cuts,
        "values have the lesson's names and durations, roles are true, and constants are folded": language,
        "a field has no Some and no negative time, but its strings stay as they are": plainValues,
        "a stored value reads as it does in a packet": storedValues,
        "a history that is not linearizable has its bars from the start": operations,
        "every node is visible on a laptop, and the labels can be read on a phone": fitting,
        "taking over leaves the address as it is": takingOver,
    })) {
        await test(`published run view: ${name}`, async () => {
            const page = await newPage();
            await page.goto(pathToFileURL(join(folder, "reading.html")).href);
            await page.addScriptTag({ url: "lab/scripts.js" });
            await body(page);
        });
    }
}
