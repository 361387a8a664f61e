// Compiles and runs everything that a built notebook sends to the Rust Playground, by turns with the yardstick, and prints a table.
// Fails if a program is over the budget although its page does not warn of that. Needs GNU time.
//
//     node budget.mjs FOLDER [PATTERN OF PAGES] [PATTERN OF PROGRAMS]
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { launch } from "./chromium.mjs";
import { edited, serveFiles } from "./judged-edits.mjs";
import { startPlayground } from "./playground.mjs";
import { compileToWasm } from "./wasm-compiler.mjs";

/** The Playground's limit on the wall time of a request. */
const MOST_SECONDS = 10;
/** An allowance, not a measurement, for the queue, the container, and cargo's check of its crates. */
const SECONDS_OF_OVERHEAD = 2;
const SECONDS_FOR_PROGRAM = MOST_SECONDS - SECONDS_OF_OVERHEAD;
/** The unit for compiling: what Raft's *Try it* sent at 0711a3a4. It tells a busy machine from a slow program. */
const YARDSTICK = readFileSync(new URL("yardstick.txt", import.meta.url), "utf8");
/** The speed of the Playground is unknown. The budget assumes that it compiles the yardstick in this time. */
const SECONDS_OF_YARDSTICK = 2.4;
/** For the compiler alone. */
const MOST_YARDSTICKS = 2;
/** The time that a wrong edit may add to a harness before its watchdog ends it: `MOST_IN_RUN` in src/harness/watchdog.rs. */
const SECONDS_OF_ACCIDENT = 2.5;
/** For compiling and running together. */
const MOST_YARDSTICKS_WITH_RUN = (SECONDS_FOR_PROGRAM - SECONDS_OF_ACCIDENT) / SECONDS_OF_YARDSTICK;
const MOST_MEGABYTES = 400;
/** Times vary by a fifth, so a program fails only if it is too slow this many times in a row. The table has the mean. */
const TRIES = 4;

const [site, pages = "", pattern = ""] = process.argv.slice(2);
const folder = join(site, "../playground/stand-in");

/** Presses every Run button of a page after a harmless edit, and returns what each sends. */
async function programsOf(page, path) {
    await page.goto(files.url + path);
    await page.locator("details").evaluateAll((all) => all.forEach((it) => (it.open = true)));
    const sent = async (button) => (await Promise.all([page.waitForRequest("**/evaluate.json"), button.dispatchEvent("click")]))[0].postDataJSON().code;
    const programs = [];
    for (const box of await page.locator(".editable-program:has([aria-label='Edit and run'])").all()) {
        await box.locator("> button").dispatchEvent("click");
        await box.locator(".program-run").waitFor();
        const program = await box.evaluate((it) => window.notebook.programs[it.dataset.source]);
        const { main, files, isSlow, words, judge } = program;
        if (words.includes("local-only") && !judge?.guest) continue;
        const harmless = edited(program, [[files.at(files.length > 1 ? 1 : 0).path, "\n", " \n"]]);
        const run = page.evaluate(([program, files]) => window.judgeProgram(program, files, { signal: new AbortController().signal, onProgress() {} }), [program, harmless]);
        const [request] = await Promise.all([page.waitForRequest(/\/(compile|evaluate\.json)$/), run]);
        const text = files.slice(files.length > 1 ? 1 : 0).map(({ text }) => text).join("");
        programs.push({ name: basename(main), text, isSlow, ...request.postDataJSON() });
    }
    for (const [index, block] of (await page.locator(".playground:has(code.editable:not(.compile_fail))").all()).entries()) {
        await page.evaluate(() => (window.notebook.recorded = {}));
        const text = await block.evaluate((it) => window.playground_text(it));
        const name = /^\/\/ (Exercise \d+)/.exec(text)?.[1] ?? `${basename(path, ".html")}, snippet ${index + 1}`;
        programs.push({ name, text, isSlow: (await block.locator("code.slow").count()) > 0, code: await sent(block.locator(".play-button")) });
    }
    return programs;
}

/** Runs a command, and returns its processor time and its memory. */
function timed(...command) {
    const env = { ...process.env, CARGO_TARGET_DIR: join(folder, "target"), CARGO_INCREMENTAL: "0" };
    const { status, stderr } = spawnSync("time", ["-f", "\n%U %S %M", ...command], { cwd: folder, env, encoding: "utf8" });
    const [user, system, kilobytes] = stderr.trim().split("\n").at(-1).split(" ").map(Number);
    return { status, stderr, seconds: user + system, megabytes: Math.round(kilobytes / 1000) };
}

/** Returns the processor time and the memory that a request for WebAssembly takes. */
async function costOfModule(request) {
    // The Playground has an optimised `wasm-tools`, whose time is small beside the compiler's.
    const limited = ([, , script], cwd, { PATH }) => {
        const { status, stderr, seconds, megabytes } = timed("env", `--chdir=${cwd}`, `PATH=${PATH}`, `CARGO_TARGET_DIR=${join(cwd, "target")}`, "sh", "-c", script.replace(/&&.*/, "&& touch compilation"));
        return { status, stderr, stdout: "", seconds, memory: megabytes };
    };
    const { answer, seconds, memory } = await compileToWasm(join(folder, "wasm"), request, limited);
    if (!answer.success) throw new Error(`a program does not compile:\n${answer.stderr}`);
    return { seconds, megabytes: memory };
}

/** Returns the processor time that the compiler takes for a program, and its memory. */
function cost(code) {
    writeFileSync(join(folder, "src/main.rs"), code);
    const compiled = timed("cargo", "build", "--quiet");
    if (compiled.status !== 0) throw new Error(`a program does not compile:\n${compiled.stderr}`);
    return compiled;
}

const browser = await launch("the budget of the Playground");
const [page, files] = [await browser.newPage(), await serveFiles(site)];
await page.route("https://play.rust-lang.org/**", (route) => route.fulfill({ json: { result: "" } }));
const programs = new Map();
for (const path of readdirSync(site, { recursive: true }).filter((it) => /(?<!print|index)\.html$/.test(it)).sort()) {
    if (!path.match(pages) || !readFileSync(join(site, path), "utf8").includes(" editable")) continue;
    for (const program of await programsOf(page, path)) if (program.name.match(pattern)) programs.set(program.name, program);
}
await browser.close();
(await startPlayground(folder, fileURLToPath(new URL("../../Cargo.lock", import.meta.url)))).stop();

console.log("| program | lines | kB sent | seconds | ÷ yardstick | seconds to run | MB | |\n| --- | --: | --: | --: | --: | --: | --: | --- |");
const yardsticks = [cost(YARDSTICK).seconds, cost(YARDSTICK).seconds];
let failed = 0;
for (const [index, program] of [...programs.values()].entries()) {
    const { name, text, isSlow, code, target } = program;
    const compile = () => (target === "wasm" ? costOfModule(program) : cost(code));
    if (index % 3 === 0) yardsticks.push(cost(YARDSTICK).seconds);
    const yardstick = yardsticks.slice(-3).sort((a, b) => a - b)[1];
    const { seconds, megabytes } = await compile();
    const running = target === "wasm" ? 0 : timed("target/debug/playground").seconds;
    const most = Math.min(MOST_YARDSTICKS, MOST_YARDSTICKS_WITH_RUN - running / yardstick);
    const ratios = [seconds / yardstick];
    while (ratios.length < TRIES && !isSlow && megabytes <= MOST_MEGABYTES && Math.min(...ratios) > most) {
        ratios.push((await compile()).seconds / cost(YARDSTICK).seconds);
    }
    const fails = !isSlow && (Math.min(...ratios) > most || megabytes > MOST_MEGABYTES);
    const mean = ratios.reduce((sum, ratio) => sum + ratio) / ratios.length;
    failed += Number(fails);
    const figures = [text.trimEnd().split("\n").length, Math.round(code.length / 1000), seconds.toFixed(1), mean.toFixed(2), running.toFixed(1), megabytes];
    console.log(`| ${[name, ...figures, fails ? "OVER" : isSlow ? "slow" : ""].join(" | ")} |`);
}
console.log(`\n${programs.size - failed} passed, ${failed} failed`);
process.exit(failed === 0 && programs.size > 0 ? 0 : 1);
