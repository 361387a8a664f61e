// ESLint's recommended rules for the scripts of the whole repository. `npm run lint` starts it at the root, from where
// the paths below lead.

import js from "@eslint/js";
import globals from "globals";

/** Scripts that are older than this configuration, generated, or from a third party. Add no handwritten script. */
const EXEMPT = [
    "code/tests/browser/{bench,chromium,labs,own-nodes,playground,published,review,test,traces}.mjs",
    "code/tools/snippets/src/run.js",
    "code/tools/book/src/serve/page.js",
    "code/web/theme/{a11y,moved,progress}.js",
    "code/web/theme/runs.js",
    "code/live/page/page.js",
    "code/web/lab/{dom,editors,engine,explorer,guess,hands,hunt,lab,load,panels,picture,puzzle,stage,start,steps,unpack}.js",
    "code/web/lab/generated/",
    "code/web/judge/recorded/",
    "code/web/search/minisearch.js",
    "code/web/edit/libraries.js",
    "code/web/review/{file,fresh,fsrs,load,review,schedule}.js",
];

export default [
    { ignores: ["book/", ".staged/", "**/target/", "src/bundles/", ...EXEMPT] },
    js.configs.recommended,
    // The scripts of a page see each other's names: declare those in `/* global … */` and `/* exported … */`.
    { files: ["**/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
    // Tests run in Node, and pass functions to the browser.
    { files: ["**/*.mjs"], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
