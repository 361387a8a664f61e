// Has edits judged by the scripts of a real page, without its editor.
import { readdirSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { basename, extname, join } from "node:path";
import { once } from "node:events";

/** @typedef {import("playwright-core").Page} Page */
/** An edit names a harness such as `fifo_link` or `fifo_link-starter`, and replaces texts in the files whose paths end so. @typedef {{ harness: string, edits: string[][] }} Edit */

/** @type {Record<string, string>} */
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml" };
/** The lesson with a Run button that loads soonest. */
export const SHORT_LESSON = "ch01-introduction/1.1-about-distributed-systems";
const SCRIPTS = ["program", "diagnostics", "playground", "local", "judge"].map((name) => `../edit/${name}`);

/** Serves the files of a folder. @param {string} folder */
export async function serveFiles(folder) {
    const server = createServer(async (request, response) => {
        const path = decodeURIComponent(new URL(request.url ?? "/", "http://x").pathname);
        const content = await readFile(join(folder, join("/", path))).catch(() => undefined);
        if (content) response.writeHead(200, { "Content-Type": TYPES[extname(path)] ?? "application/octet-stream" }).end(content);
        else response.writeHead(404).end();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const address = /** @type {import("node:net").AddressInfo} */ (server.address());
    return { url: `http://127.0.0.1:${address.port}/`, stop: () => server.close() };
}

/** Makes the pages of a context send their programs to this address, as the setting `playground` does. @param {import("playwright-core").BrowserContext} context @param {string} playground */
export function usePlayground(context, playground) {
    return context.addInitScript((playground) => {
        Object.assign(window, { notebook: { playground } });
        // On a busy machine, the page's limit in wall time would expire.
        AbortSignal.timeout = () => new AbortController().signal;
    }, playground);
}

/** Returns the programs of a built site by their harnesses, each with a page that has it. @param {string} site */
export function programsIn(site) {
    /** @type {Map<string, { page: string, source: string, program: any }>} */
    const programs = new Map();
    for (const page of readdirSync(site, { recursive: true, encoding: "utf8" }).filter((it) => /^ch.*\.html$/.test(it)).sort()) {
        for (const [, source] of readFileSync(join(site, page), "utf8").matchAll(/data-source="(\w+)"/g)) {
            const script = readFileSync(join(site, `bundles/${source}.js`), "utf8");
            const program = JSON.parse(script.slice(script.indexOf("] = ") + 4, script.lastIndexOf(";")));
            programs.set(basename(program.main, ".rs") + (program.isExercise ? "-starter" : ""), { page, source, program });
        }
    }
    return programs;
}

/** Returns the files of a program after an edit. @param {any} program @param {string[][]} edits */
export function edited(program, edits) {
    /** @type {{ path: string, text: string }[]} */
    const files = structuredClone(program.files);
    for (const [end, old, text] of edits) {
        const file = files.find(({ path }) => path.endsWith(end));
        if (!file?.text.includes(old)) throw new Error(`${end} lacks ${old}`);
        file.text = file.text.replace(old, () => text);
    }
    return files;
}

/** Opens a page with the scripts that judge. @param {Page} page @param {string} url of the site */
export async function openForJudging(page, url) {
    await page.goto(`${url}${SHORT_LESSON}.html`);
    await page.addScriptTag({ url: `${url}lab/scripts.js` });
    await page.evaluate(`labLoad(${JSON.stringify(SCRIPTS)})`);
}

/**
 * Returns the verdict on an edit, and each progress that came before it.
 * @param {Page} page @param {any} program @param {string[][]} edits @param {{ isFresh?: boolean }} [how] `isFresh` ignores the recorded verdicts
 * @returns {Promise<{ verdict: any, progress: any[] }>}
 */
export function judged(page, program, edits, { isFresh = true } = {}) {
    const given = structuredClone(program);
    if (isFresh && given.judge?.guest) given.judge.guest.recorded = [];
    return page.evaluate(`(async () => {
        const progress = [];
        window.stopper = new AbortController();
        const watch = { signal: stopper.signal, onProgress: (it) => (progress.push(it), window.onProgress?.(it)) };
        const verdict = await judgeProgram(${JSON.stringify(given)}, ${JSON.stringify(edited(program, edits))}, watch);
        return JSON.parse(JSON.stringify({ verdict, progress }));
    })()`);
}
