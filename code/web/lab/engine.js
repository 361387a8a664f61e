// @ts-check
// The engine of the labs: the notebook's own Rust, compiled to WebAssembly.

/**
 * A WebAssembly instance that answers queries. The class is also the source of a worker, so it must be self-contained.
 */
class LabEngine {
    /** @param {WebAssembly.Module} module */
    constructor(module) {
        this.module = module;
        this.exports = this.started();
    }

    started() {
        const { exports } = new WebAssembly.Instance(this.module);
        return /** @type {Exports} */ (/** @type {unknown} */ (exports));
    }

    /**
     * Sends a query to the engine. Throws the engine's error if it rejects the query.
     * @param {unknown} question
     * @returns {any}
     */
    ask(question) {
        const { memory, room, ask, answer } = this.exports;
        const bytes = new TextEncoder().encode(JSON.stringify(question));
        const place = room(bytes.length);
        new Uint8Array(memory.buffer, place, bytes.length).set(bytes);
        let length;
        try {
            length = ask();
        } catch (error) {
            // The memory of the crashed module is useless.
            this.exports = this.started();
            throw new Error("The lab could not do that, so nothing has changed.", { cause: error });
        }
        const text = new TextDecoder().decode(new Uint8Array(memory.buffer, answer(), length));
        const { ok, error } = JSON.parse(text);
        if (error !== undefined) throw new Error(error);
        return ok;
    }
}

/** @type {Map<string, Promise<LabEngine>>} */
const labEngines = new Map();

/**
 * Returns the engine for a module, loading it on first use. Modules are scripts, so that they also load from disk.
 * @param {string} name
 */
function labEngine(name) {
    const known = labEngines.get(name);
    if (known) return known;
    const engine = (async () => {
        const module = await labPiece(name);
        const parts = await Promise.all(module[1].needs.map(([part, id]) => labPiece(part, id)));
        return new LabEngine(await WebAssembly.compile(await unpackBeside([...parts, module])));
    })();
    labEngines.set(name, engine);
    engine.catch(() => labEngines.delete(name));
    return engine;
}

/**
 * Loads a module, or a part that modules share. A part's id is in its address, so that no cache supplies one of another build.
 * @param {string} name
 * @param {string} [id]
 * @returns {Promise<[string, Piece]>}
 */
async function labPiece(name, id) {
    if (!id || globalThis.labPieces?.[name]?.id !== id) await labScript(`generated/${name}.js${id ? `?${id}` : ""}`);
    const piece = globalThis.labPieces?.[name];
    if (!piece) throw new Error(`the file ${name}.js of the labs is damaged`);
    if (id && piece.id !== id) throw new Error(`the file ${name}.js of the labs is from another build: reload the page`);
    return [name, piece];
}

/**
 * Loads a script from the folder of the labs.
 * @param {string} file
 * @returns {Promise<void>}
 */
function labScript(file) {
    return new Promise((resolve, reject) => {
        const script = document.createElement("script");
        script.src = `${path_to_root}lab/${file}`;
        script.onload = () => resolve();
        script.onerror = () => reject(new Error(`${file} cannot be loaded`));
        document.head.append(script);
    });
}

/**
 * Starts a worker from source text, because a page opened from disk cannot load a worker from a file.
 * @param {string} script
 */
function labWorker(script) {
    const address = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
    const worker = new Worker(address);
    const stop = () => {
        worker.terminate();
        URL.revokeObjectURL(address);
    };
    return { worker, stop };
}

/**
 * Unpacks a module in a worker, so that the page stays responsive.
 * @param {[string, Piece][]} pieces
 * @returns {Promise<Uint8Array<ArrayBuffer>>}
 */
function unpackBeside(pieces) {
    const { worker, stop } = labWorker(`${labModule}${labLink}${labUnpack}\nonmessage = ({ data }) => postMessage(labModule(data));`);
    const unpacked = new Promise((resolve, reject) => {
        worker.onmessage = ({ data }) => resolve(data);
        worker.onerror = ({ message }) => reject(new Error(message));
    });
    worker.postMessage(pieces);
    return unpacked.finally(stop);
}

/**
 * Searches in rounds, each with a few random seeds and then with aimed faults, and reports its progress.
 * @param {(question: object) => any} ask
 * @param {{ lab: string, subject: string, from: number, most: number }} what
 * @param {(news: { tried?: number, found?: State, smallest?: State, none?: string }) => void} tell
 * @param {() => boolean} isStopped
 */
async function labRounds(ask, { lab, subject, from, most }, tell, isStopped) {
    const [seeds, events] = [5, 50000];
    let aimed = { found: null, tried: null, says: "" };
    for (let round = from; round < from + most && !isStopped(); round++) {
        let found = await ask({ Hunt: { lab, subject, from: round * seeds, seeds } });
        if (!found) {
            aimed = await ask({ Aim: { lab, subject, seed: round, events, tried: aimed.tried } });
            found = aimed.found;
        }
        if (found) {
            tell({ found });
            return tell({ smallest: await ask({ Shrink: { state: found } }) });
        }
        tell({ tried: round + 1 - from });
    }
    tell({ none: aimed.says });
}

/** Runs the search inside a worker. */
function labSearch() {
    onmessage = ({ data }) => {
        const engine = new LabEngine(data.module);
        labRounds((question) => engine.ask(question), data, (news) => postMessage(news), () => false)
            .catch((error) => postMessage({ error: String(error) }));
    };
}

/**
 * Starts a worker that searches for a run that breaks a guarantee.
 * @param {LabEngine | ProgramEngine} engine
 * @param {{ lab: string, subject: string, from: number, most: number }} what
 * @param {(news: { tried?: number, found?: State, smallest?: State, none?: string, error?: string }) => void} tell
 * @returns {() => void} a function that stops the search
 */
function searchBeside(engine, what, tell) {
    if ("search" in engine) return engine.search(what, tell);
    const { worker, stop } = labWorker(`${LabEngine}\n${labRounds}\n(${labSearch})();`);
    worker.onmessage = ({ data }) => tell(data);
    worker.onerror = (event) => tell({ error: event.message || "the search could not be started" });
    worker.postMessage({ module: engine.module, ...what });
    return stop;
}
