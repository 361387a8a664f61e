// The diagrams that are laid out for their box, on a laptop and on a phone: those of the zoo, of labs, of comparisons and of reports.
// python.mjs measures the reports on Python.
/* global Lab */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { labelFaults } from "./label-faults.mjs";
import { sweep } from "./sweeps.mjs";
import { Visitor } from "./visitor.mjs";

const [LAPTOP, PHONE, SMALL_PHONE] = [{ width: 1280, height: 800 }, { width: 390, height: 844 }, { width: 360, height: 740 }];
const DIAGRAM = ".lab-diagram .run-box > svg";
const RAFT = "ch06-consensus/6.2-raft";

/** Returns the faults of all visible pictures that a selector finds, and counts these pictures. */
export async function measured(inside, selector, name, counter = { pictures: 0 }) {
    const faults = [];
    for (const svg of await inside.locator(selector).filter({ visible: true }).all()) {
        counter.pictures += 1;
        faults.push(...(await svg.evaluate(labelFaults)).map((fault) => `${name}: ${fault}`));
    }
    return faults;
}

/** Measures the board and the diagram of a report as it opens, and at its first, middle and last event. */
export async function reportFaults(page, name, counter) {
    const slider = page.locator(".run-view:visible input[type=range]");
    const [opening, last] = await slider.evaluate(({ value, max }) => [value, max]);
    const faults = [];
    for (const event of [0, last >> 1, last, opening]) {
        await slider.fill(String(event));
        faults.push(...await measured(page, `.run-view ${DIAGRAM}, .run-view .lab-board > svg`, `${name} at event ${event}`, counter));
    }
    return faults;
}

async function riddleFaults(page, path, counter) {
    await page.goto(`${path}.html`);
    const faults = [];
    for (const riddle of await page.locator("figure.riddle").all()) {
        const name = await riddle.evaluate((figure) => {
            figure.scrollIntoView({ behavior: "instant" });
            return figure.previousElementSibling.previousElementSibling.id;
        });
        await riddle.locator("svg").waitFor();
        faults.push(...await measured(riddle, "svg", name, counter));
    }
    return faults;
}

/** Measures a lab's first run, each of its bugs, and both runs of each comparison. */
async function labFaults(page, { path, name }, counter) {
    await page.goto(`${path}.html`);
    const { box } = await Visitor.arrive(page, name);
    const lab = await box.evaluateHandle((root) => {
        const [{ unfold }, found] = [Lab.prototype, []];
        Lab.prototype.unfold = function () { found.push(this); };
        root.querySelector(".lab-bar > [aria-expanded]").click();
        Lab.prototype.unfold = unfold;
        return found[0];
    });
    const { bugs, canCompare } = await lab.evaluate(({ modes }) => ({ bugs: modes.bugs.map(([bug]) => bug), canCompare: Boolean(modes.row.querySelector("[data-key=compare]")) }));
    const comparisons = canCompare ? (bugs.length > 0 ? bugs : [undefined]).map((bug) => ["compare", bug]) : [];
    const faults = [];
    for (const [mode, bug] of [[], ...bugs.map((bug) => ["break", bug]), ...comparisons]) {
        await lab.evaluate(async (lab, [mode, bug]) => {
            if (mode) await lab.modes.enter(mode, bug);
            lab.unfold(true);
        }, [mode, bug]);
        const sides = await box.locator(".lab-switch button").all();
        for (const side of sides.length > 0 ? sides : [undefined]) {
            await side?.click();
            await lab.evaluate((lab) => lab.picture.finish());
            faults.push(...await measured(box, DIAGRAM, `${name} ${mode ?? ""} ${bug ?? ""}`, counter));
        }
    }
    return faults;
}

/** Shows a verdict in place of a page's text. */
async function showVerdict(page, verdict) {
    await page.goto("glossary.html");
    await page.addScriptTag({ url: "lab/scripts.js" });
    await page.evaluate(`labLoad(["dom", "../edit/report", "../edit/run-view", "../edit/report.css"]).then(() => {
        const report = new VerdictReport({ goTo() {} });
        document.querySelector("main").replaceChildren(report.element);
        return report.show(${JSON.stringify(verdict)});
    })`);
}

function recordedVerdicts(folder) {
    const files = readdirSync(join(folder, "bundles")).filter((file) => /\.\w{16}\.js$/.test(file));
    const read = (file) => JSON.parse(gunzipSync(Buffer.from(readFileSync(join(folder, "bundles", file), "utf8").split('"')[3], "base64")));
    return files.map((name) => ({ name, verdict: read(name) })).filter(({ verdict }) => verdict.run);
}

function labsIn(folder) {
    const pages = readdirSync(folder, { recursive: true }).filter((file) => /^ch.*\.html$/.test(file)).sort();
    const names = (file) => [...readFileSync(join(folder, file), "utf8").matchAll(/id="lab-([\w-]+)" data-lab="[\w-]+" data-chapter=/g)].map(([, name]) => name);
    return pages.flatMap((file) => names(file).map((name) => ({ path: file.replace(/\.html$/, ""), name })));
}

async function unitInHeaders(page) {
    // The verdict on the suggested edit is recorded.
    await page.route(/play\.rust-lang\.org/, (route) => route.abort());
    await page.goto("index.html");
    await page.getByRole("link", { name: /Break it/ }).first().click();
    await page.getByRole("button", { name: "Run", exact: true }).first().click();
    await page.locator(".report .lab-names").waitFor();
    assert.deepEqual(await page.locator(".report .lab-names text").allTextContents(), ["A", "B", "ms"]);
    await page.goto("zoo/clocks.html#ntp-wrong-sign");
    const header = page.locator("#ntp-wrong-sign ~ figure").first().locator(".riddle-names");
    await header.waitFor();
    assert.deepEqual(await header.locator("span").allTextContents(), ["A", "B", "ms"]);
}

async function selectingInRiddle(page) {
    await page.goto("zoo/logs.html#raft-commits-old-terms");
    const riddle = page.locator("#raft-commits-old-terms ~ figure").first();
    const says = riddle.locator(".riddle-says");
    await riddle.locator("text.run-packet", { hasText: /^append/ }).first().tap();
    assert.match(await says.innerText(), /sends "append a1\/1.*, term 3[^]*receives/);
    const tapped = await says.innerText();
    const isInView = (part) => part.evaluate((it) => it.getBoundingClientRect().top >= 0 && it.getBoundingClientRect().bottom <= innerHeight + 1);
    await riddle.evaluate((figure) => scrollBy({ top: figure.getBoundingClientRect().top + 150, behavior: "instant" }));
    assert.ok((await riddle.boundingBox()).height > PHONE.height + 200, "neither end of the picture is in view");
    assert.deepEqual([await isInView(says), await isInView(riddle.locator(".riddle-names"))], [true, true]);
    await riddle.locator(".run-box").press("ArrowRight");
    assert.notEqual(await says.innerText(), tapped);
    assert.match(page.url(), /zoo\/logs/);
    await riddle.getByText("The same run in words").click();
    assert.ok((await riddle.locator("ol").innerText()).includes(tapped.split("\n")[0]));
    const narrow = (await riddle.locator("svg").boundingBox()).width;
    await page.setViewportSize(LAPTOP);
    await riddle.locator(`svg:not([width="${narrow}"])`).waitFor();
}

async function comparing(page) {
    await page.goto(`${RAFT}.html`);
    const it = await Visitor.arrive(page, "raft");
    await it.enter("Break it");
    await it.press("Early commit");
    await it.enter("Compare");
    await it.more();
    assert.deepEqual(await it.box.locator(`${DIAGRAM} .run-name`).allTextContents(), [..."ABCDE"]);
    assert.deepEqual(await it.box.locator(".lab-names .run-name").allTextContents(), [..."ABCDE"], "the names stay in view");
    await it.box.getByText(/^With(out)? the bug, at \d+ ms/).waitFor();
    await it.box.locator(".lab-culprit").waitFor();
    await it.box.locator(".lab-switch").getByRole("button", { name: "Without the bug" }).click();
    assert.equal(await it.box.locator(".lab-culprit, .lab-proof").count(), 0, "the correct run has no culprit");
    await it.box.locator(".lab-diagram").getByText("The same run in words").click();
    await it.box.locator(".lab-words li", { hasText: "E is elected for term 4" }).waitFor();
    const table = it.box.getByRole("table", { name: "Guarantees" });
    const rows = () => table.getByRole("rowheader").allInnerTexts();
    const folded = await rows();
    assert.ok(folded.length < 4 && folded.some((row) => row.startsWith("every later leader has all committed entries")), String(folded));
    await table.getByRole("button", { name: /guarantees hold in both runs/ }).click();
    assert.ok((await rows()).length > 10 && new Set(await rows()).size === (await rows()).length, "each guarantee has one row");
    const wide = (await it.box.locator(DIAGRAM).boundingBox()).width;
    await it.resize(PHONE);
    await it.box.locator(`${DIAGRAM}:not([width="${wide}"])`).waitFor();
    assert.deepEqual(await measured(it.box, DIAGRAM, "after a resize"), []);
}

async function earlyCommit(page, verdicts) {
    const { verdict } = verdicts.find(({ verdict }) => /was committed in term .* the leader of term/.test(verdict.headline));
    await showVerdict(page, verdict);
    const [board, diagram] = [".lab-board", ".lab-diagram"].map((part) => page.locator(`.run-view ${part}`));
    assert.equal(await board.locator(".run-violation").count(), 1);
    assert.match(await board.locator(".run-fault").allTextContents().then((lines) => lines.join(" ")), /lacks the committed entry/);
    assert.ok((await board.boundingBox()).y < (await diagram.boundingBox()).y, "the board comes first");
    const [few, all] = [await diagram.locator(".run-arrow").count(), verdict.run.trace.records.filter(({ what }) => what.Send).length];
    assert.ok(few > 0 && few < all / 3, `${few} of ${all} packets are drawn`);
    await page.getByLabel("Every event").check();
    assert.ok(await diagram.locator(".run-arrow").count() > few);
    await diagram.locator(".run-box").evaluate((box) => box.scrollTo(0, box.scrollHeight));
    const [back, frame] = [await diagram.getByRole("button", { name: "Start" }).boundingBox(), await diagram.locator(".run-box").boundingBox()];
    assert.ok(back.y >= frame.y + frame.height, "no button covers a label");
    await page.getByRole("slider").fill("0");
    assert.equal(await board.locator(".run-violation").count(), 0, "nothing is wrong at the start");
}

async function wrappedLabel(page, verdicts) {
    await showVerdict(page, verdicts.find(({ name }) => name.startsWith("fifo_link.")).verdict);
    await page.locator(".run-view").getByRole("button", { name: "11 ms", exact: true }).click();
    const lines = page.locator(`${DIAGRAM} .run-told`);
    assert.deepEqual(await lines.allTextContents(), ["deliver", "alfa"]);
    const [last, veil] = [await lines.last().boundingBox(), await page.locator(`${DIAGRAM} .lab-curtain`).boundingBox()];
    assert.ok(last.y + last.height <= veil.y + 1, `the label ends at ${last.y + last.height}, and the veil begins at ${veil.y}`);
}

/** At the end of a comparison, the diagram stands at the violation, whose label may have several lines. */
async function wholeLabelInLabs(page) {
    for (const [path, name] of [["ch05-replication/5.2-quorums", "quorum"], ["ch08-case-studies/8.2-spanner", "commit-wait"]]) {
        await page.goto(`${path}.html`);
        const visitor = await Visitor.arrive(page, name);
        await visitor.enter("Compare");
        await visitor.more();
        await visitor.toEnd();
        const lines = await visitor.box.locator(`${DIAGRAM} text.lab-proof:not(.run-packet)`).all();
        const veil = await visitor.box.locator(`${DIAGRAM} .lab-curtain`).boundingBox();
        assert.ok(lines.length > 0);
        for (const { y, height } of await Promise.all(lines.map((line) => line.boundingBox()))) assert.ok(y + height <= veil.y + 1, name);
    }
}

async function axisOfReports(page, verdicts) {
    const { verdict } = verdicts.find(({ name }) => name.startsWith("two_phase"));
    await showVerdict(page, verdict);
    const time = String(verdict.run.trace.records[verdict.run.marked.at(-1)].at / 1e6);
    assert.ok((await page.locator(`${DIAGRAM} .run-time`).allTextContents()).includes(time), `the axis lacks ${time}`);
}

async function afterAnOutage(page) {
    const record = (ms, node, what, cause = null) => ({ at: ms * 1e6, node, cause, what });
    const packet = { id: "A>B#1", packet: "Ping" };
    const records = [record(0, 0, "Start"), record(0, 1, "Start"), record(5, 0, { Crash: { after_effects: null } }), record(7_331_110, 0, "Recover"),
        record(7_331_110, 0, { Send: packet }, 3), record(7_331_125, 1, { Receive: packet }, 4)];
    const run = { scenario: "own", trace: { version: 1, nodes: 2, records }, states: [], printed: [], marked: [5] };
    await showVerdict(page, { outcome: "broken", judge: "thorough", headline: "At 7331125 ms, B hears from A.", run });
    assert.equal(await page.locator(".report-headline").innerText(), "At 2 h 2 min 11.125 s, B hears from A.");
    assert.deepEqual(await page.locator(`${DIAGRAM} .run-time`).allTextContents(), ["ms", "5", "2 h 2 min", "11.110 s", "11.125 s", "+2 h"]);
    assert.doesNotMatch(await page.locator(".report").innerText(), /\d{6}/);
}

async function noticing(page) {
    await page.goto("zoo/links.html");
    // The riddles load in any order, so the first picture that appears may not stay the first.
    const svg = page.locator("figure.riddle").first().locator("svg");
    await svg.evaluate((svg) => {
        const [first, second] = svg.querySelectorAll("text[data-index][x]");
        const { x, y } = [...svg.querySelectorAll(".run-way")].at(-1).getPointAtLength(30);
        for (const text of [first, second]) {
            Object.entries({ class: "run-packet", "data-index": -1, x, y: y + 4 }).forEach(([name, value]) => text.setAttribute(name, value));
            text.textContent = "('log_request', 3)";
        }
        svg.style.zoom = 0.7;
        svg.querySelector(".run-name").setAttribute("x", 2000);
    });
    const faults = (await svg.evaluate(labelFaults)).join();
    for (const kind of ["scaled", "letters of", "out of view", "covers another label", "lies on another arrow", "raw values"]) assert.ok(faults.includes(kind), `${kind}: ${faults}`);
}

/** Tests a built site. */
export async function testLegibility({ newPage, folder, test, each, url }) {
    const onScreen = async (viewport, body) => body(await newPage({ viewport, baseURL: url, reducedMotion: "reduce", hasTouch: viewport !== LAPTOP }));
    const verdicts = recordedVerdicts(folder);
    const riddles = readdirSync(join(folder, "zoo")).filter((file) => file.endsWith(".html")).map((file) => `zoo/${file.slice(0, -".html".length)}`);
    const report = async (page, { name, verdict }, counter) => showVerdict(page, verdict).then(() => reportFaults(page, name, counter));
    // Each kind has all its cases, its sample, the least number of pictures in all of them, and its measurement.
    const kinds = {
        "riddles": [riddles, ["zoo/calls"], 380, riddleFaults],
        "labs and comparisons": [labsIn(folder), [{ path: RAFT, name: "raft" }], 100, labFaults],
        "reports": [verdicts, verdicts.filter(({ name }) => /^(raft\.|two_phase)/.test(name)).filter((_, place) => place % 2 === 0), 160, report],
    };
    for (const [kind, [all, sample, least, measure]] of Object.entries(kinds)) {
        // The sample is on a phone, where labels have the least room.
        await each([[PHONE, true], [LAPTOP, false], [PHONE, false], [SMALL_PHONE, false]], ([screen, isSample]) =>
            test(sweep(`published diagrams: ${isSample ? "some" : "all"} ${kind} are legible at ${screen.width} pixels`, isSample), () => onScreen(screen, async (page) => {
                const [faults, counter] = [[], { pictures: 0 }];
                for (const one of isSample ? sample : all) faults.push(...await measure(page, one, counter));
                assert.ok(faults.length === 0, faults.join("\n"));
                assert.ok(counter.pictures >= (isSample ? 5 : least), `only ${counter.pictures} pictures were measured`);
            })));
    }
    await test("published diagrams: each kind of fault is noticed", () => onScreen(LAPTOP, noticing));
    await test("published diagrams: a riddle has the full text of an arrow, by touch and by keyboard", () => onScreen(PHONE, selectingInRiddle));
    await test("published diagrams: the header of a report or a riddle repeats the unit of time that it covers", () => onScreen(PHONE, unitInHeaders));
    await test("published diagrams: two runs that do not fit have a switch, and one table of guarantees", () => onScreen(LAPTOP, comparing));
    await test("published diagrams: a report begins with the culprit on its board, and draws few events", () => onScreen(PHONE, (page) => earlyCommit(page, verdicts)));
    await test("published diagrams: no line of the current event's label is veiled", () => onScreen(SMALL_PHONE, (page) => wrappedLabel(page, verdicts)));
    await test("published diagrams: nor is a line of a lab's violation", () => onScreen(LAPTOP, wholeLabelInLabs));
    await test("published diagrams: on a phone, a report has the time of its violation on the axis", () => onScreen(PHONE, (page) => axisOfReports(page, verdicts)));
    await test("published diagrams: times stay readable after a long outage", () => onScreen(PHONE, afterAnOutage));
}
