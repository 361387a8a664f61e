// Has the Rust Playground compile a program to WebAssembly. It is a free service, so the page sends each program once, and
// one at a time.
/* exported compileForPage, hashOfText */

/** A module, the compiler's errors, or the reason why there is neither. @typedef {{ module?: Uint8Array<ArrayBuffer>, errors?: string, failure?: string }} Compiled */

/** Returns the 64-bit FNV-1a hash of a text. `crypto.subtle` is missing on sites without HTTPS. @param {string} text */
function hashOfText(text) {
    let hash = 0xcbf29ce484222325n;
    for (const byte of new TextEncoder().encode(text)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
    return hash.toString(16).padStart(16, "0");
}

/** @typedef {{ signal: AbortSignal, onBytes: (arrived: number, all: number) => void }} CompilerWatch `signal` drops a request that waits for its turn; `all` is 0 if it is unknown */

/**
 * Compiles a program. It never rejects.
 * @param {string} code @param {(text: string) => Promise<PoolReply>} assemble @param {CompilerWatch} watch
 * @returns {Promise<Compiled>}
 */
function compileForPage(code, assemble, watch) {
    return PageCompiler.inTurn(() => PageCompiler.compile(code, assemble, watch));
}

class PageCompiler {
    static #NAME = "notebook-compiled-modules";
    /** The number of modules that the browser keeps. Each has about a megabyte. */
    static #MOST_KEPT = 20;
    /** The time for which nothing may arrive. The Playground gives up after 10 s, but its whole answer may take minutes. */
    static #PATIENCE_MS = 60_000;
    /** The results since the page was loaded, by their hashes. @type {Map<string, Compiled>} */
    static #known = new Map();
    /** @type {Promise<unknown>} */
    static #last = Promise.resolve();

    /** Waits for the earlier requests of this page, and if the browser allows it, for those of its other tabs. @param {() => Promise<Compiled>} act @returns {Promise<Compiled>} */
    static inTurn(act) {
        const acrossTabs = async () => await (navigator.locks ? navigator.locks.request(PageCompiler.#NAME, act).catch(act) : act());
        const result = PageCompiler.#last.then(acrossTabs);
        PageCompiler.#last = result;
        return result;
    }

    /** @param {string} code @param {(text: string) => Promise<PoolReply>} assemble @param {CompilerWatch} watch @returns {Promise<Compiled>} */
    static async compile(code, assemble, { signal, onBytes }) {
        const hash = hashOfText(code);
        const known = PageCompiler.#known.get(hash) ?? (await PageCompiler.#stored(hash));
        if (known) return known;
        if (signal.aborted) return { failure: "It was stopped." };
        // Stop does not abort a request, because the service would go on with it anyway.
        const { text, ...reply } = await PageCompiler.#request(code, onBytes);
        const compiled = text === undefined ? reply : await PageCompiler.#assembled(text, assemble);
        if (!compiled.failure) PageCompiler.#known.set(hash, compiled);
        if (compiled.module) await PageCompiler.#store(hash, compiled.module);
        return compiled;
    }

    /** @param {string} text @param {(text: string) => Promise<PoolReply>} assemble @returns {Promise<Compiled>} */
    static async #assembled(text, assemble) {
        const { ok, error } = await assemble(text);
        return ok ? { module: ok } : { failure: `The Rust Playground's answer is no module that this page can read (${error}).` };
    }

    /** @param {string} code @param {CompilerWatch["onBytes"]} onBytes @returns {Promise<Compiled & { text?: string }>} */
    static async #request(code, onBytes) {
        if (!navigator.onLine) return { failure: "You are offline." };
        const { playground } = /** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook;
        // Only debug mode checks for overflows.
        const body = JSON.stringify({ target: "wasm", channel: "stable", mode: "debug", edition: "2024", crateType: "cdylib", tests: false, code });
        const patience = PageCompiler.#patience();
        const { signal } = patience;
        try {
            const response = await fetch(`${playground}/compile`, { method: "POST", headers: { "Content-Type": "application/json" }, body, signal });
            const all = Number(response.headers.get("Content-Length"));
            const text = await PageCompiler.#text(response, (arrived) => {
                patience.renew();
                // The length of a compressed answer is less than that of its text.
                onBytes(arrived, arrived <= all ? all : 0);
            });
            return PageCompiler.#read(response.status, text);
        } catch {
            return { failure: signal.aborted ? "The Rust Playground has sent nothing for a minute." : "The Rust Playground cannot be reached, or has broken off its answer." };
        }
    }

    /** Returns a signal that aborts unless `renew` is called in time. */
    static #patience() {
        const controller = new AbortController();
        /** @type {AbortSignal} */
        let latest;
        const renew = () => {
            const timeout = (latest = AbortSignal.timeout(PageCompiler.#PATIENCE_MS));
            timeout.addEventListener("abort", () => timeout === latest && controller.abort());
        };
        renew();
        return { signal: controller.signal, renew };
    }

    /** @param {Response} response @param {(arrived: number) => void} onBytes */
    static async #text({ body }, onBytes) {
        const [reader, decoder] = [body?.getReader(), new TextDecoder()];
        let [text, arrived] = ["", 0];
        for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
            text += decoder.decode(chunk.value, { stream: true });
            onBytes((arrived += chunk.value.length));
        }
        return text;
    }

    /** @param {number} status @param {string} body @returns {Compiled & { text?: string }} */
    static #read(status, body) {
        const { success, code, stderr, error } = PageCompiler.#parsed(body);
        if (status === 200 && success === true && typeof code === "string") return { text: code };
        if (status === 200 && success === false) {
            // Without a place in the program, it is the service that has failed.
            if (/^ *--> src\/lib\.rs:/m.test(stderr)) return { errors: stderr.replaceAll("src/lib.rs", "src/main.rs") };
            return { failure: "The Rust Playground's compiler stopped without naming an error in the code." };
        }
        if (/timed out/i.test(error)) return { failure: "The Rust Playground gave up after 10 s. It may be busy, so try again." };
        if (status === 429) return { failure: "The Rust Playground has too much to do. Try again in a minute." };
        return { failure: `The Rust Playground answered in a way that this page does not know (status ${status}).` };
    }

    /** @param {string} body @returns {Record<string, any>} */
    static #parsed(body) {
        try {
            return JSON.parse(body) ?? {};
        } catch {
            return {};
        }
    }

    /** @param {string} hash @returns {Promise<Compiled | undefined>} */
    static async #stored(hash) {
        try {
            const response = await (await caches.open(PageCompiler.#NAME)).match(`/${hash}`);
            return response && { module: new Uint8Array(await response.arrayBuffer()) };
        } catch {
            // The browser has no storage for this site.
            return undefined;
        }
    }

    /** @param {string} hash @param {Uint8Array<ArrayBuffer>} module */
    static async #store(hash, module) {
        try {
            const cache = await caches.open(PageCompiler.#NAME);
            await cache.put(`/${hash}`, new Response(module));
            for (const old of (await cache.keys()).slice(0, -PageCompiler.#MOST_KEPT)) await cache.delete(old);
        } catch {
            // The module is then kept only until the page is left.
        }
    }
}
