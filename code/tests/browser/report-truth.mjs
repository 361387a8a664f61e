// Compares the sentences of a report with the traces of its verdict. It shares no code with the report.
// @ts-nocheck: this is a test, but record-verdicts.mjs imports it, so an exclusion in tsconfig.node.json would not count.
import { edited } from "./judged-edits.mjs";

/** The kind of record that a sentence claims, by its verb. A sentence with any other verb is about an indication. */
const VERBS = [
    [/ starts$/, "Start"], [/ is asked to | gets the request /, "Request"], [/ receives /, "Receive"], [/^the timer.* expires at /, "Timeout"],
    [/ recovers$/, "Recover"], [/ sends /, "Send"], [/ stores /, "Store"], [/ sets (its|the) timer/, "SetTimer"], [/ cancels /, "CancelTimer"],
    [/ crashes| is down from the start/, "Crash"], [/^the network duplicates/, "Duplicate"], [/^the links? .* cut/, "Cut"],
    [/^the (packet|copy).* is (lost|dropped)/, "Lose"], [/ pauses$/, "Pause"], [/^the clock at/, "Clock"], [/ turns traitor/, "Betray"],
];
const NOUNS = { send: "Send", write: "Store", indication: "Deliver" };

/** Shows the report on an edit, and returns its parts as text. */
export async function shownReport(page, program, edits, verdict) {
    await page.evaluate(`labLoad(["dom", ...["libraries", "code", "report", "run-view", "source-changes", "report.css"].map((name) => "../edit/" + name)]).then(() => {
        const report = new VerdictReport({ goTo() {} });
        document.querySelector("main").replaceChildren(report.element);
        report.show(${JSON.stringify(verdict)}, { edit: [...${JSON.stringify([program.files, edited(program, edits)])}] });
    })`);
    await page.locator(".run-view").first().waitFor();
    return page.locator(".report").evaluate((report) => {
        const texts = (selector, within = report) => [...within.querySelectorAll(selector)].map((it) => it.textContent);
        const side = (contrast, name) => texts(`[data-side=${name}] > div`, contrast).join("");
        return {
            red: texts("[data-is=failed] strong"),
            headline: texts(".report-headline")[0],
            contrasts: [...report.querySelectorAll(".report-contrast")].map((it) => ({ says: texts("p", it)[0], yours: side(it, "yours"), original: side(it, "original") })),
            faults: texts(".report-faults").flatMap((it) => it.replace(/^.*?: |\.$/g, "").split("; ")).concat(texts(".report-difference > details p")),
            lines: texts(".report-hunk .report-side code").map((line) => line.trim()),
            arrows: [...Map.groupBy(report.querySelectorAll(".lab-diagram .run-packet"), (it) => it.dataset.index).values()]
                .map((lines) => lines.map((it) => it.textContent).join(" ")),
        };
    });
}

const kindOf = ({ what }) => (typeof what === "string" ? what : Object.keys(what)[0]);
const claimed = (sentence) => VERBS.find(([verb]) => verb.test(sentence.replace(/"[^"]*"/g, "x")))?.[1] ?? "Deliver";

/** Writes the times of a sentence that have minutes in milliseconds, like all others. */
const inMilliseconds = (sentence) => sentence.replace(/(?:(\d+) h )?(\d+) min ([\d.]+) s\b/g,
    (_, hours = 0, minutes, seconds) => `${Math.round(1000 * (3600 * hours + 60 * minutes + Number(seconds)))} ms`);

/** Returns the records at a time as a report writes it. */
function recordsAt({ trace }, time) {
    const tolerance = 0.5 * 10 ** -(time.split(".")[1]?.length ?? 0);
    return trace.records.filter(({ at }) => Math.abs(at / 1e6 - Number(time)) <= tolerance);
}

/** Returns the number of the node with which a sentence begins, or at which its timer expires. */
function subjectOf({ names = [] }, sentence) {
    const words = sentence.replace(/^Then |^the timer.* expires at /, "").replace(/^the /, "");
    const named = names.findIndex((name) => words === name || words.startsWith(`${name} `));
    return named >= 0 ? named : /^[A-Z]\b/.test(words) ? words.charCodeAt(0) - 65 : undefined;
}

/** Returns whether one of the records is of the kind, and at the node, that a sentence names. */
function isAmong(run, records, sentence) {
    const node = subjectOf(run, sentence);
    return records.some((record) => kindOf(record) === claimed(sentence) && (node === undefined || record.node === node));
}

function* falseContrast({ run, original }, { says, ...sides }) {
    const [, time, event] = /([\d.]+) ms: (.*?)\.(?: Your handler.*| The same happens.*| Some effects come.*)?$/.exec(inMilliseconds(says));
    if (!isAmong(run, recordsAt(run, time), event)) yield `no such event: ${says}`;
    const node = subjectOf(run, event);
    for (const [side, of] of [["yours", run], ["original", original]]) {
        // The original may have the event at another time.
        const near = recordsAt(of, time).filter((record) => record.node === node);
        const records = side === "yours" || isAmong(of, near, event) ? near : of.trace.records;
        for (const sentence of sides[side].split(/\. /).filter((it) => it && !/^In [^,]+, \w+ is | (stays|becomes) | does (not|so one time fewer)$|more effects? follow/.test(it))) {
            if (!isAmong(run, records, sentence)) yield `${side} has no such effect: ${sentence}`;
            const undone = records.find((record) => kindOf(record) === "Crash")?.what.Crash.undone ?? [];
            for (const [noun, kind] of / loses /.test(sentence) ? Object.entries(NOUNS) : []) {
                const [, count = "0"] = new RegExp(`(an?|\\d+) ${noun}`).exec(sentence.replace("part of a write", "")) ?? [];
                if ((/^a/.test(count) ? 1 : Number(count)) !== undone.filter((it) => it === kind).length) yield `the crash loses other effects: ${sentence}`;
            }
        }
    }
    if (sides.yours === sides.original) yield `both sides read alike: ${says}`;
}

function* falseFault({ run }, fault) {
    const [, time, sentence] = /^at ([\d.]+) ms (.*)/.exec(inMilliseconds(fault));
    const needed = recordsAt(run, time).filter((record) => run.needed.includes(run.trace.records.indexOf(record)));
    if (!isAmong(run, needed, sentence)) yield `the judge has not found that this is needed: ${fault}`;
}

/** A message that a node "never delivered" must not be among its deliveries. */
function* falseHeadline({ run }, headline) {
    const [, message, sender, node] = /delivered (".*") from (\w) at .* but node (\w) never did/.exec(headline)
        ?? /^Node \w was asked to send (".*")() to (\w), but the run ended/.exec(headline) ?? [];
    const isDelivery = (record) => record.node === node?.charCodeAt(0) - 65 && record.what.Deliver?.indication.endsWith(`${sender}, msg: ${message} }`);
    if (message && run.trace.records.some(isDelivery)) yield `the trace has this delivery: ${headline}`;
}

/** Returns whether the label of an arrow has the words of a packet, or begins with its kind, which is its first word without a digit. */
function standsFor(label, packet) {
    const letters = (text) => text.replace(/\s/g, "");
    const kind = /\b[a-z]{2,}\b/.exec(packet.toLowerCase())?.[0];
    return letters(label).includes(letters(packet).slice(0, 20)) || (kind !== undefined && label.split(/\b/)[0].toLowerCase() === kind);
}

/** Returns what is false or missing in the report on an edit. */
export function untruths(verdict, edits, report) {
    const { red, headline, contrasts, faults, lines, arrows } = report;
    const prose = [headline, ...faults, ...contrasts.flatMap(Object.values)].join("\n");
    const isCode = (line) => line && !/^(\/\/|[})\];,]*$)/.test(line);
    const linesOf = (text) => text.split("\n").map((line) => line.trim());
    const added = edits.flatMap(([, old, text]) => linesOf(text).filter((line) => isCode(line) && !linesOf(old).includes(line)));
    const packet = /^[^:]*: \S+(?: \([^)]*\))? receives (?:a copy of )?"(.*)" from/.exec(contrasts[0]?.says ?? "")?.[1];
    return [
        ...red.filter((label) => !verdict.steps.some(({ name }) => label.startsWith(`${name} (fails`))).map((label) => `a red step lacks its name or its failure: ${label}`),
        ...falseHeadline(verdict, headline),
        ...contrasts.flatMap((contrast) => [...falseContrast(verdict, contrast)]),
        ...faults.flatMap((fault) => [...falseFault(verdict, fault)]),
        ...added.filter((line) => !lines.some((listed) => listed.includes(line))).map((line) => `a changed line is not listed: ${line}`),
        ...(prose.match(/\b[A-Z]\w+ \{ \w+: .{0,20}|\d{13,}/g) ?? []).map((raw) => `a value is raw: ${raw}`),
        ...(!packet || arrows.some((label) => standsFor(label, packet)) ? [] : [`the picture has other words for the packet: ${packet}`]),
    ];
}
