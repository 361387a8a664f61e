// The inside of the sandbox: passes the page's questions to the worker, and shows the lab. The lab is here because the
// worker's answers to it contain markup.
/* global fill, make, PythonEngine, PythonLab */
/* exported pythonFrame */

/** @param {Awaited<ReturnType<typeof pythonParts>>} parts */
function pythonFrame({ files, binaries, worker: script, style, fonts }) {
    const post = (/** @type {unknown} */ message) => parent.postMessage(message, "*");
    const content = make("div", { class: "content" });
    document.body.append(make("style", {}, style), content);
    for (const { weight, bytes } of fonts) document.fonts.add(new FontFace("Open Sans", bytes, { weight }));
    const resize = () => post({ height: content.hasChildNodes() ? content.offsetHeight : 0 });
    new ResizeObserver(resize).observe(content);

    const worker = new Worker(`data:text/javascript;charset=utf-8,${encodeURIComponent(script)}`, { type: "module" });
    /** The worker answers in the order of the questions. @type {((answer: any) => void)[]} */
    const waiting = [];
    worker.onmessage = ({ data }) => ("answer" in data ? waiting.shift()?.(data.answer) : post(data));
    worker.onerror = ({ message }) => post({ error: message ?? "this browser cannot run it" });
    worker.postMessage({ files, binaries }, Object.values(binaries));
    /** @param {string} method @param {unknown[]} given @returns {Promise<any>} */
    const ask = (method, given) => new Promise((resolve) => (waiting.push(resolve), worker.postMessage({ method, given })));

    /** @type {PythonLab | undefined} */
    let lab;
    const show = async (/** @type {PythonReport} */ { address, node }) => {
        try {
            lab = await PythonLab.start(content, new PythonEngine((question) => ask("lab", [question])), address);
            lab.fields.select(node);
        } catch (error) {
            fill(content, make("p", {}, `This run cannot be shown as a lab: ${error instanceof Error ? error.message : error}.`));
        }
        // Browsers do not observe the size of a frame that is out of sight.
        resize();
    };
    onmessage = async ({ source, data: { id, method, given, theme } }) => {
        if (source !== parent) return;
        if (theme !== undefined) return void (document.documentElement.className = theme);
        if (method === "grade") {
            lab?.time.pause();
            fill(content);
            resize();
        }
        const answer = await ask(method, given);
        if (answer.address) await show(answer);
        post({ id, answer });
    };
}
