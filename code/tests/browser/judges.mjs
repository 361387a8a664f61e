// The judge of a published site and that of `cargo book serve` give the same report: `SITE=FOLDER [ONLY=PATTERN] node judges.mjs`.
// It tries a mutant in each program and a correct edit in each topic, and prints a table with the costs, in processor time.
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { gzipSync } from "node:zlib";
import { judged, openForJudging } from "./judged-edits.mjs";
import { serveNotebook } from "./programs.mjs";
import { shownReport, untruths } from "./report-truth.mjs";
import { judgingPage, mutantsAsEdits } from "./suggested-edits.mjs";

const { SITE: site, ONLY: pattern = "" } = process.env;
const { browser, page, programs, playground } = await judgingPage(site);

/** Returns one edit for each key, the first. */
const oneForEach = (edits, keyOf) => [...new Map(edits.toReversed().map((it) => [keyOf(it), it])).values()].reverse();

/** Returns a correct edit for each topic, which makes a handler print. */
function correctEdits() {
    const edits = [...programs].filter(([, { program }]) => program.judge?.guest?.root && !program.isExercise).map(([harness, { program }]) => {
        const { path, text } = program.files.find((it) => it.path.endsWith(program.judge.guest.placements[0][0]));
        const [handler] = /fn on_receive\b[^]*?>,?\s*\) \{/.exec(text) ?? ["use "];
        return { name: "a correct edit", harness, edits: [[path, handler, handler === "use " ? " use " : `${handler} println!("received");`]], topic: path.split("/")[3] };
    });
    const first = ["fifo_link", "causal_broadcast", "abd", "two_phase_commit", "raft"];
    return oneForEach([...edits.filter((it) => first.includes(it.harness)), ...edits], (it) => it.topic);
}

/** The zoo has no mutants of an `Algorithm`. */
const OF_ALGORITHMS = [
    { name: "accepts before it stores", harness: "ch06_paxos", edits: [[".rs", "ctx.store(self.saved);\n            ctx.send(from, Message::Accepted(b));", "ctx.send(from, Message::Accepted(b));\n            ctx.store(self.saved);"]] },
    { name: "no margin", harness: "lease_fenced", edits: [[".rs", "now + LEASE + MARGIN;", "now + LEASE;"]] },
    { name: "a lease of 10 s", harness: "lease_fenced", edits: [[".rs", "45 * MILLIS", "10 * SECONDS"], [".rs", "= 10 * MILLIS", "= 3 * SECONDS"]], topic: "leases" },
];

/** Returns a verdict and the processor time of the whole machine for it. */
async function timed(page, { harness, edits }) {
    const used = () => readFileSync("/proc/stat", "utf8").split(/\s+/).slice(1, 4).reduce((sum, ticks) => sum + ticks / 100, 0);
    const start = used();
    const { verdict } = await judged(page, programs.get(harness).program, edits);
    delete verdict.run?.live;
    return { verdict, seconds: used() - start };
}

/** Returns the names of the fields in which two values differ. */
const differences = (a, b) => Object.keys({ ...a, ...b }).filter((key) => !isDeepStrictEqual(a?.[key], b?.[key]));

const served = await browser.newPage();
await openForJudging(served, (await serveNotebook()).url);
const cases = [...oneForEach(mutantsAsEdits(programs), (it) => it.harness), ...correctEdits(), ...OF_ALGORITHMS].filter((it) => `${it.name} in ${it.harness}`.match(pattern));
// Neither the server's first build nor the first start of the page's module belongs to an edit.
for (const judge of [served, page]) await timed(judge, { harness: "fifo_link", edits: [["fifo.rs", "while let", "if  let"]] });

console.log("| edit | verdict | seconds served | seconds in the page | kB sent | seconds to compile | MB | reply, MB (gzip) | differences |\n| --- | --- | --: | --: | --: | --: | --: | --: | --- |");
let failed = 0;
for (const edit of cases) {
    const [local, published] = [await timed(served, edit), await timed(page, edit)];
    const [a, b] = [local.verdict, published.verdict];
    // Two judges that accept everything would agree too.
    const expected = "topic" in edit ? ["holds"] : ["broken", "accident"];
    const isRight = b.judge === "thorough" && expected.includes(b.outcome);
    const wrong = [...differences({ ...a, run: 0 }, { ...b, run: 0 }), ...differences(a.run, b.run).map((key) => `run.${key}`), ...(isRight ? [] : [`WRONG: ${b.headline}`])];
    if (isRight && !("topic" in edit)) wrong.push(...untruths(b, edit.edits, await shownReport(page, programs.get(edit.harness).program, edit.edits, b)));
    const { bytes, seconds, memory, reply = "" } = playground.used.at(-1);
    const size = `${(reply.length / 1e6).toFixed(1)} (${(gzipSync(reply).length / 1e6).toFixed(1)})`;
    const costs = [local.seconds.toFixed(1), (published.seconds - seconds).toFixed(1), Math.round(bytes / 1e3), seconds.toFixed(1), Math.round(memory / 1e6), size];
    console.log(`| ${[`${edit.name} in ${edit.harness}`, b.outcome, ...costs, wrong.join(", ")].join(" | ")} |`);
    failed += Number(wrong.length > 0);
}
await browser.close();
console.log(`\n${cases.length - failed} passed, ${failed} failed`);
process.exit(failed === 0 && cases.length > 0 ? 0 : 1);
