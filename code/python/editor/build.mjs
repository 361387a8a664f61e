// Writes the libraries that pages load, in the versions that package-lock.json pins.
//
//     npm run build [-- FOLDER]
//
// They go into code/web, unless another folder is given.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";

const folder = process.argv[2] ?? "../../web";

/** The scripts that have only the parts of their packages that pages use. */
const BUNDLES = [
    {
        script: "edit/libraries.js",
        entry: "libraries.mjs",
        globalName: "editorLibraries",
        licences: "../python/NOTICES.txt",
    },
    {
        script: "review/fsrs.js",
        entry: "fsrs.mjs",
        globalName: "FSRS",
        licences: "LICENSE-ts-fsrs and LICENSE-srs-kit",
    },
];

/** The files that are copied as they are, each with its path in node_modules. */
const COPIES = {
    "review/LICENSE-srs-kit": "@open-spaced-repetition/srs-kit/LICENSE",
    "review/LICENSE-ts-fsrs": "ts-fsrs/LICENSE",
    "search/LICENSE-minisearch": "minisearch/LICENSE.txt",
    "search/minisearch.js": "minisearch/dist/umd/index.js",
};

for (const { script, entry, globalName, licences } of BUNDLES) {
    const banner = `// Made by npm run build in code/python/editor. The licences are in ${licences}.`;
    buildSync({
        entryPoints: [entry],
        outfile: join(folder, script),
        globalName,
        banner: { js: banner },
        bundle: true,
        minify: true,
    });
}
for (const [copy, original] of Object.entries(COPIES)) {
    cpSync(join("node_modules", original), join(folder, copy));
}
