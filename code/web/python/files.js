// Fetches what a project needs: for the sandbox, which has no network, and for a download.
/* global labFiles, make, path_to_root, editorLibraries */
/* exported pythonParts, pythonDownload */

/** The project's text files, and the path and size of the grader. @typedef {{ files: Record<string, string>, module: [string, number] }} PythonManifest */
/** The name, size and SHA-256 of a file. @typedef {[string, number, string]} PyodideFile */
/** Pyodide's folder, as a path in this site or as the address of another, and its files. @typedef {{ folder: string | null, files: PyodideFile[] }} PyodideManifest */

const NO_PYODIDE = "This copy of the notebook has no Pyodide, which runs Python in the page. Press Download to be graded in a terminal instead. "
    + "If the copy is your own, `cargo book serve` fetches Pyodide.";

/** The files of a lab, in order, without those of its engine: in the sandbox, Python plays the runs. */
const PYTHON_LAB = [...labFiles().chapter, ...labFiles().lab].filter((name) => name !== "unpack" && name !== "engine");
/** The scripts of the sandbox's frame, and its styles. */
const PYTHON_FRAME = [...PYTHON_LAB.filter((name) => !name.endsWith(".css")).map((name) => `lab/${name}.js`), "edit/pool.js", "python/lab.js", "python/pool.js", "python/frame.js"];
const PYTHON_STYLES = ["lab.css", ...PYTHON_LAB.filter((name) => name.endsWith(".css"))].map((name) => `lab/${name}`);

/** Fetches a file of the site. The error says what to do. @param {string} path */
async function pythonFetch(path) {
    if (location.protocol === "file:") throw new Error("This needs a web server. Run `python3 -m http.server` in the folder of the site, or use `mdbook serve`.");
    const response = await fetch(path_to_root + path).catch(() => undefined);
    if (response?.ok) return response;
    if (response?.status === 503 && response.headers.get("content-type")?.startsWith("text/plain")) throw new Error(await response.text());
    if (response?.status === 404 && path.includes("pyodide")) throw new Error(NO_PYODIDE);
    throw new Error(`${path} cannot be loaded. Check your connection, and try again.`);
}

/** Reads a response, and reports the length of each piece. @param {Response} response @param {(bytes: number) => void} count */
function pythonBytes(response, count) {
    const counter = new TransformStream({
        transform(chunk, next) {
            count(chunk.length);
            next.enqueue(chunk);
        },
    });
    return new Response(response.body?.pipeThrough(counter)).arrayBuffer();
}

/** Fetches a file of Pyodide from another site, and refuses it unless it is the pinned one. @param {string} folder @param {PyodideFile} file @param {(bytes: number) => void} count */
async function pythonForeignFile(folder, [name, size, hash], count) {
    const advice = "Press Download to be graded in a terminal instead.";
    const unreachable = new Error(`Pyodide, which runs Python in the page, cannot be loaded from ${folder}. Check your connection, and try again. ${advice}`);
    const altered = new Error(`${folder}/${name} is not the file that this notebook was tested with, so it was not run. ${advice}`);
    const base64 = (/** @type {Iterable<number>} */ bytes) => btoa(String.fromCharCode(...bytes));
    const expected = base64((hash.match(/../g) ?? []).map((pair) => parseInt(pair, 16)));
    // Over plain HTTP, a page cannot compute a hash. The browser then checks it, but reports neither progress nor the cause of a failure.
    const integrity = isSecureContext ? "" : `sha256-${expected}`;
    const options = /** @type {const} */ ({ integrity, credentials: "omit", referrerPolicy: "no-referrer" });
    const response = await fetch(`${folder}/${name}`, options).catch(() => undefined);
    if (!response?.ok) throw unreachable;
    let received = 0;
    const bytes = await pythonBytes(response, (length) => {
        received += length;
        // An endless reply would fill the memory.
        if (received > size) throw altered;
        count(length);
    }).catch(() => undefined);
    if (!bytes) throw received > size ? altered : unreachable;
    if (isSecureContext && base64(new Uint8Array(await crypto.subtle.digest("SHA-256", bytes))) !== expected) throw altered;
    return bytes;
}

/** @param {string} project @returns {Promise<PythonManifest>} */
async function pythonManifest(project) {
    return (await pythonFetch(`bundles/python/${project}.json`)).json();
}

/** Returns all that the sandbox is made of. @param {string} project @param {(done: number, all: number) => void} progress in bytes */
async function pythonParts(project, progress) {
    const { files, module } = await pythonManifest(project);
    /** @type {PyodideManifest} */
    const { folder, files: pyodide } = await (await pythonFetch("bundles/python/pyodide.json")).json();
    if (folder === null) throw new Error(NO_PYODIDE);
    const all = pyodide.reduce((sum, [, size]) => sum + size, module[1]);
    let done = 0;
    const count = (/** @type {number} */ bytes) => progress(done += bytes, all);
    const ownFile = async (/** @type {string} */ path) => [path.split("/").at(-1), await pythonBytes(await pythonFetch(path), count)];
    const foreignFile = async (/** @type {PyodideFile} */ file) => [file[0], await pythonForeignFile(folder, file, count)];
    const isForeign = /^https?:/.test(folder);
    const texts = (/** @type {string[]} */ paths) => Promise.all(paths.map(async (path) => (await pythonFetch(path)).text()));
    const rules = [...document.styleSheets].filter((it) => it.href?.startsWith(location.origin) && it.media.length === 0).flatMap((it) => [...it.cssRules]);
    const [binaries, scripts, [worker, ...styles], fonts] = await Promise.all([
        Promise.all([ownFile(module[0]), ...pyodide.map((file) => (isForeign ? foreignFile(file) : ownFile(`${folder}/${file[0]}`)))]),
        texts(PYTHON_FRAME), texts(["python/worker.js", ...PYTHON_STYLES]), pythonFonts(rules),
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
