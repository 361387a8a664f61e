// Runs Pyodide and the grader's module side by side, and carries their messages. `page.py` is the other half.

(() => {
    /** @param {{ files: Record<string, string>, binaries: Record<string, ArrayBuffer> }} parts */
    const start = async ({ files, binaries }) => {
        // There is no network here, so Pyodide gets its files from memory.
        globalThis.fetch = async (address) => new Response(binaries[String(address).split("/").at(-1) ?? ""], { headers: { "Content-Type": "application/wasm" } });
        const text = (/** @type {string} */ name) => new TextDecoder().decode(binaries[name]);
        // Without a short name, each line of a stack trace would contain the whole script.
        const load = (/** @type {string} */ name) => import(`data:text/javascript;charset=utf-8,${encodeURIComponent(`${text(name)}\n//# sourceURL=${name}`)}`);
        const [{ loadPyodide }, { default: createPyodideModule }] = await Promise.all([load("pyodide.mjs"), load("pyodide.asm.mjs")]);
        const python = await loadPyodide({ indexURL: "memory:/", lockFileContents: text("pyodide-lock.json"), createPyodideModule, env: { PYTHONHASHSEED: "0" } });
        python.FS.mkdir("distsys");
        for (const [path, content] of Object.entries(files)) python.FS.writeFile(path, content);
        const unpacked = new Response(binaries["grader.bin"]).body?.pipeThrough(new DecompressionStream("gzip"));
        return { python, library: python.pyimport("distsys.page"), module: await WebAssembly.compile(await new Response(unpacked).arrayBuffer()) };
    };

    /** Returns a stand-in for Pyodide's interrupt buffer that raises SIGINT every 100 ms. A shared buffer would need special headers. */
    const alarm = () => {
        let [looks, due] = [0, 0];
        return {
            get 0() {
                if (++looks % 16 > 0 || Date.now() < due) return 0;
                due = Date.now() + 100;
                return 2;
            },
            set 0(_) {},
        };
    };

    /** Returns a `Page` with a new instance of the module. @param {Awaited<ReturnType<typeof start>>} started */
    const open = ({ python, library, module }) => {
        let view = new Uint8Array();
        // The view becomes empty when Python's memory grows.
        const buffer = () => (view.length > 0 ? view : (view = library.buffer.getBuffer("u8").data));
        const call = (/** @type {number} */ address, /** @type {number} */ length) => {
            const message = new Uint8Array(exports.memory.buffer, address >>> 0);
            if (exports.memory.buffer.byteLength > 1.5 * 2 ** 30) throw new WebAssembly.RuntimeError("out of memory");
            buffer().set(message.subarray(0, length));
            const reply = serve(length);
            message.set(buffer().subarray(0, reply));
        };
        /** @type {any} */
        const exports = new WebAssembly.Instance(module, { host: { call } }).exports;
        const enter = () => {
            try {
                exports.enter();
                return true;
            } catch (error) {
                if (error instanceof WebAssembly.RuntimeError) return false;
                throw error;
            }
        };
        const page = library.Page(enter, (/** @type {string} */ news) => postMessage({ news: JSON.parse(news) }));
        const { serve } = page;
        python.setInterruptBuffer(alarm());
        return page;
    };

    /** @type {ReturnType<typeof start>} */
    let started;
    /** @type {any} */
    let page;
    onmessage = async ({ data }) => {
        try {
            const python = await (started ??= start(data));
            if (!data.question) return postMessage({ news: ["started"] });
            const [method, ...given] = data.question;
            if (method === "load") {
                page?.close();
                page?.destroy();
                page = open(python);
            }
            postMessage({ reply: JSON.parse(method === "load" ? page.load(...given) : page.answer(JSON.stringify(data.question))) });
        } catch (error) {
            postMessage({ error: String(Object(error).message ?? error).slice(-300) });
        }
    };
})();
