// Unpacks the modules of the labs in Node, with the scripts that pages use.
// @ts-check
import { readFileSync } from "node:fs";

/** @param {string} name */
const script = (name) => readFileSync(new URL(`../../web/lab/${name}.js`, import.meta.url), "utf8");
const { LabEngine, labModule } = Function(`${script("unpack")}${script("engine")}return { LabEngine, labModule };`)();

export { LabEngine };

/**
 * Returns the WebAssembly of a module. Throws if one of its parts is from another build.
 * @param {string} folder
 * @param {string} name
 * @returns {Uint8Array<ArrayBuffer>}
 */
export function unpacked(folder, name) {
    /** @type {Record<string, { id: string, needs: [string, string][] }>} */
    const labPieces = {};
    /** @param {string} name */
    const load = (name) => Function("globalThis", readFileSync(`${folder}/${name}.js`, "utf8"))({ labPieces });
    load(name);
    const module = labPieces[name];
    for (const [part, id] of module.needs) {
        load(part);
        if (labPieces[part].id !== id) throw new Error(`${part}.js and ${name}.js are from different builds: run \`cargo book labs\``);
    }
    return labModule([...module.needs.map(([part]) => [part, labPieces[part]]), [name, module]]);
}
