// Records the verdicts on the edits that README and the lessons suggest, and on the starters, if BLESS is set.
// Otherwise it fails if a recording differs from a fresh verdict. Each report must be true. SITE is the folder of a built notebook.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { judged } from "./judged-edits.mjs";
import { ROOT } from "./programs.mjs";
import { shownReport, untruths } from "./report-truth.mjs";
import { judgingPage, mutantsAsEdits } from "./suggested-edits.mjs";

const FOLDER = join(ROOT, "code/web/judge/recorded");
const { SITE: site = "", BLESS: isWriting } = process.env;
const { browser, page, programs } = await judgingPage(site);

// Notes each verdict of the page's judge as it would be stored.
await page.evaluate(`labLoad(["pool", "compiler", "judge-instance", "page-judge", "recorded"].map((name) => "../edit/" + name)).then(() => {
    const [{ output }, { run }] = [RecordedEdit.prototype, PageJudge.prototype];
    RecordedEdit.prototype.output = function (names) { return output.call((window.edit = this), names); };
    PageJudge.prototype.run = async function (...given) {
        const ending = await run.apply(this, given);
        window.recording = [edit.key, edit.stored(JSON.parse(ending.output.replace("@verdict ", "")))];
        return ending;
    };
})`);

const starters = [...programs.keys()].filter((it) => it.endsWith("-starter")).map((harness) => ({ name: harness, harness, edits: [] }));
/** The JSON of each verdict, by the name of its file. @type {Map<string, string>} */
const fresh = new Map();
let untrue = 0;
for (const { name, harness, edits } of [...mutantsAsEdits(programs).filter((it) => it.isSuggested), ...starters]) {
    const { verdict } = await judged(page, programs.get(harness)?.program, edits);
    console.log(`${name} in ${harness}: ${verdict.outcome}`);
    if (verdict.judge !== "thorough" || !["broken", "accident"].includes(verdict.outcome)) throw new Error(`the page does not reject ${name}: ${verdict.headline} ${verdict.remarks}`);
    const [key, json] = /** @type {string[]} */ (await page.evaluate("recording"));
    const wrong = edits.length > 0 ? untruths(verdict, edits, await shownReport(page, programs.get(harness)?.program, edits, verdict)) : [];
    for (const sentence of wrong) console.log(`FAILED  ${name}: ${sentence}`);
    untrue += Number(wrong.length > 0);
    fresh.set(`${harness}.${key}.js`, json);
}
await browser.close();

mkdirSync(FOLDER, { recursive: true });
const stored = (/** @type {string} */ file) => String(gunzipSync(Buffer.from(readFileSync(join(FOLDER, file), "utf8").split('"')[3], "base64")));
const old = new Map(readdirSync(FOLDER).map((file) => [file, stored(file)]));
const stale = [...new Set([...old.keys(), ...fresh.keys()])].filter((file) => old.get(file) !== fresh.get(file));
for (const file of stale) {
    const json = fresh.get(file);
    if (!isWriting) console.log(`FAILED  ${file} is stale: run \`BLESS=1 .ci/run verdicts\``);
    else if (json === undefined) rmSync(join(FOLDER, file));
    else writeFileSync(join(FOLDER, file), `((window.notebook ??= {}).verdicts ??= {})["${file.split(".")[1]}"] = "${gzipSync(json, { level: 9 }).toString("base64")}";\n`);
}
const failed = untrue + (isWriting ? 0 : stale.length);
console.log(`${fresh.size - failed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
