// Prints a hash of the trace of each run in a list, as the modules of the labs play it.
//
//     node traces.mjs FOLDER LIST
//
// Each line of the list names a chapter, a lab and a seed; the rest of the line is ignored. Both modules of the chapter play
// the run.
// @ts-check
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";

const [folder, list] = process.argv.slice(2);

/** A script as pages load it. @param {string} name */
const script = (name) => readFileSync(new URL(`../../../src/lab/${name}.js`, import.meta.url), "utf8");
const { LabEngine, labUnpack } = Function(`${script("unpack")}${script("engine")}return { LabEngine, labUnpack };`)();

/** @type {Map<string, any>} */
const engines = new Map();

/** @param {string} name */
function engine(name) {
    const base64 = /= "([^"]*)"/.exec(readFileSync(`${folder}/${name}.js`, "utf8"))?.[1] ?? "";
    return new LabEngine(new WebAssembly.Module(labUnpack(new Uint8Array(Buffer.from(base64, "base64")))));
}

for (const line of readFileSync(list, "utf8").trim().split("\n")) {
    const [chapter, lab, seed] = line.split(" ");
    for (const name of [chapter, `${chapter}-zoo`]) {
        if (!existsSync(`${folder}/${name}.js`)) continue;
        const module = engines.get(name) ?? engine(name);
        engines.set(name, module);
        const { view } = module.ask({ Open: { lab, address: null, prefix: "x" } });
        const { state } = module.ask({ Do: { state: view.state, action: { Seed: Number(seed) }, prefix: "x" } });
        const trace = module.ask({ Save: { state, form: "json" } });
        console.log(name, lab, seed, createHash("sha256").update(trace).digest("hex"));
    }
}
