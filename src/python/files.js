// Fetches what a project needs: for the sandbox, which has no network, and for a download.
/* global labFiles, make, path_to_root, editorLibraries */
/* exported pythonParts, pythonDownload */

/** The project's text files, and the path and size of the others. @typedef {{ files: Record<string, string>, module: [string, number], pyodide: [string, number][] }} PythonManifest */

/** The files of a lab, in order, without those of its engine: in the sandbox, Python plays the runs. */
const PYTHON_LAB = [...labFiles().chapter, ...labFiles().lab].filter((name) => name !== "unpack" && name !== "engine");
/** The scripts of the sandbox's frame, and its styles. */
const PYTHON_FRAME = [...PYTHON_LAB.filter((name) => !name.endsWith(".css")).map((name) => `lab/${name}.js`), "edit/pool.js", "python/lab.js", "python/pool.js", "python/frame.js"];
const PYTHON_STYLES = ["lab.css", ...PYTHON_LAB.filter((name) => name.endsWith(".css"))].map((name) => `lab/${name}`);

/** Fetches a file of the site. The error says what to do. @param {string} path */
async function pythonFetch(path) {
    if (location.protocol === "file:") throw new Error("This needs a web server. Run `python3 -m http.server` in the folder of the site, or use `cargo book serve`.");
    const response = await fetch(path_to_root + path).catch(() => undefined);
    if (response?.ok) return response;
    if (response?.status === 503 && response.headers.get("content-type")?.startsWith("text/plain")) throw new Error(await response.text());
    if (response?.status !== 404 || !path.includes("pyodide")) throw new Error(`${path} cannot be loaded. Check your connection, and try again.`);
    throw new Error("This copy of the notebook has no Pyodide, which runs Python in the page. Press Download to be graded in a terminal instead. "
        + "If the copy is yours, use `cargo book serve` or `cargo book build`, which include Pyodide.");
}

/** @param {string} project @returns {Promise<PythonManifest>} */
async function pythonManifest(project) {
    return (await pythonFetch(`bundles/python/${project}.json`)).json();
}

/** Returns all that the sandbox is made of. @param {string} project @param {(done: number, all: number) => void} progress in bytes */
async function pythonParts(project, progress) {
    const { files, module, pyodide } = await pythonManifest(project);
    const all = pyodide.reduce((sum, [, size]) => sum + size, module[1]);
    let done = 0;
    const bytes = async (/** @type {[string, number]} */ [path]) => {
        const counter = new TransformStream({ transform: (chunk, next) => (progress(done += chunk.length, all), next.enqueue(chunk)) });
        return [path.split("/").at(-1), await new Response((await pythonFetch(path)).body?.pipeThrough(counter)).arrayBuffer()];
    };
    const texts = (/** @type {string[]} */ paths) => Promise.all(paths.map(async (path) => (await pythonFetch(path)).text()));
    const rules = [...document.styleSheets].filter((it) => it.href?.startsWith(location.origin) && it.media.length === 0).flatMap((it) => [...it.cssRules]);
    const [binaries, scripts, [worker, ...styles], fonts] = await Promise.all([
        Promise.all([module, ...pyodide].map(bytes)), texts(PYTHON_FRAME), texts(["python/worker.js", ...PYTHON_STYLES]), pythonFonts(rules),
    ]);
    const style = [...rules.filter((it) => !(it instanceof CSSFontFaceRule)).map((it) => it.cssText), ...styles].join("\n");
    return { files, binaries: /** @type {Record<string, ArrayBuffer>} */ (Object.fromEntries(binaries)), scripts, worker, style, fonts };
}

/** Returns the fonts with which labs measure their labels. @param {CSSRule[]} rules */
function pythonFonts(rules) {
    return Promise.all(rules.filter((it) => it instanceof CSSFontFaceRule).flatMap(({ style, parentStyleSheet }) => {
        const [, file] = /url\("([^"]*open-sans[^"]*-(regular|600)\b[^"]*)"/.exec(style.getPropertyValue("src")) ?? [];
        const weight = style.getPropertyValue("font-weight");
        return file ? [fetch(new URL(file, parentStyleSheet?.href ?? "")).then(async (it) => ({ weight, bytes: await it.arrayBuffer() }))] : [];
    }));
}

/** Saves a folder for a terminal, with this code as `main.py`. @param {string} project @param {string} code */
async function pythonDownload(project, code) {
    const { files, module } = await pythonManifest(project);
    const folder = Object.fromEntries(Object.entries({ ...files, "main.py": code }).map(([path, text]) => [path, new TextEncoder().encode(text)]));
    folder["distsys/grader.wasm.gz"] = new Uint8Array(await (await pythonFetch(module[0])).arrayBuffer());
    const href = URL.createObjectURL(new Blob([editorLibraries.zipSync({ [`my-${project}`]: folder })], { type: "application/zip" }));
    make("a", { href, download: `my-${project}.zip` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
