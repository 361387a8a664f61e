// Prints a hash of the trace of each run in a list, as the modules of the labs play it.
//
//     node traces.mjs FOLDER LIST
//
// Each line of the list names a chapter, a lab and a seed; the rest of the line is ignored. Both modules of the chapter play
// the run.
// @ts-check
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { LabEngine, unpacked } from "./modules.mjs";

const [folder, list] = process.argv.slice(2);

/** @type {Map<string, any>} */
const engines = new Map();

for (const line of readFileSync(list, "utf8").trim().split("\n")) {
    const [chapter, lab, seed] = line.split(" ");
    for (const name of [chapter, `${chapter}-zoo`]) {
        if (!existsSync(`${folder}/${name}.js`)) continue;
        const module = engines.get(name) ?? new LabEngine(new WebAssembly.Module(unpacked(folder, name)));
        engines.set(name, module);
        const { view } = module.ask({ Open: { lab, address: null } });
        const { state } = module.ask({ Do: { state: view.state, action: { Seed: Number(seed) } } });
        const trace = module.ask({ Save: { state, form: "json" } });
        console.log(name, lab, seed, createHash("sha256").update(trace).digest("hex"));
    }
}
