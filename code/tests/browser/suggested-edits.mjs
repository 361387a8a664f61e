// The zoo's mutants as edits of the programs of a built site, and a page that judges them with the stand-in for the Playground.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { launch } from "./chromium.mjs";
import { openForJudging, programsIn, serveFiles, usePlayground } from "./judged-edits.mjs";
import { skip } from "./needs.mjs";
import { startPlayground } from "./playground.mjs";
import { ROOT } from "./programs.mjs";
import { lacksWasm } from "./wasm-compiler.mjs";

/** @typedef {{ name: string, harness: string, edits: string[][], isSuggested: boolean }} NamedEdit */

/** Returns each mutant with each program that judges it in the page. The lessons suggest those that they name. @param {ReturnType<typeof programsIn>} programs @returns {NamedEdit[]} */
export function mutantsAsEdits(programs) {
    /** @type {{ name: string, patch: string[], scenario: string, isNamed: boolean }[]} */
    const mutants = JSON.parse(execFileSync("cargo", ["book", "mutants", "--as-edits"], { cwd: ROOT, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] }));
    return mutants.flatMap(({ name, patch: [file, old, text], scenario, isNamed }) => [...programs].flatMap(([harness, { program }]) => {
        const hasFile = !program.isExercise && program.files.some((/** @type {any} */ it) => it.path.endsWith(`/algorithms/${file}`) && it.text.includes(old));
        const hasScenario = program.judge?.guest?.placements.some((/** @type {string[]} */ it) => it[1] === scenario);
        return hasFile && hasScenario ? [{ name, harness, edits: [[`/algorithms/${file}`, old, text]], isSuggested: isNamed || name === "fifo-if-for-while" }] : [];
    }));
}

/** Opens a page of a built site that judges edits, or ends the program with a line that says what is missing. @param {string} site */
export async function judgingPage(site) {
    const lacks = lacksWasm();
    if (lacks) {
        skip("the judge of a published site", lacks);
        process.exit(0);
    }
    const [browser, files, programs] = [await launch("the judge of a published site"), await serveFiles(site), programsIn(site)];
    const playground = await startPlayground(join(site, "../playground/stand-in"), join(ROOT, "code/Cargo.lock"));
    const context = await browser.newContext();
    await usePlayground(context, playground.url);
    const page = await context.newPage();
    await openForJudging(page, files.url);
    return { browser, page, programs, playground };
}
