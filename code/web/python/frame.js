// The inside of the sandbox: passes the page's questions to the workers, and shows the lab. The lab is here because the
// workers' answers to it contain markup.
/* global fill, make, PythonEngine, PythonLab, PythonPool */
/* exported pythonFrame */

/** @param {Awaited<ReturnType<typeof pythonParts>>} parts */
function pythonFrame(parts) {
    const { style, fonts } = parts;
    const post = (/** @type {unknown} */ message) => parent.postMessage(message, "*");
    const content = make("div", { class: "content" });
    document.body.append(make("style", {}, style), content);
    for (const { weight, bytes } of fonts) document.fonts.add(new FontFace("Open Sans", bytes, { weight }));
    const resize = () => post({ height: content.hasChildNodes() ? content.offsetHeight : 0 });
    new ResizeObserver(resize).observe(content);

    const pool = new PythonPool(parts, (news) => post({ news }));
    const askLab = (/** @type {string} */ question) => pool.main.ask("lab", question).then((reply) => reply.ok ?? reply);

    /** @type {PythonLab | undefined} */
    let lab;
    /** The address of the reported run in the lab. */
    let address = "";
    /** The place of the lab, until that is closed. @type {HTMLElement | undefined} */
    let place;
    const closeLab = () => {
        lab?.time.pause();
        lab = place = undefined;
        fill(content);
        resize();
    };
    const takeOver = async (/** @type {PythonMoment} */ moment) => {
        closeLab();
        const own = (place = content.appendChild(make("div")));
        try {
            const started = await PythonLab.start(own, new PythonEngine(askLab), address);
            if (own === place) (lab = started).standAt(moment);
            return {};
        } catch (error) {
            return { error: `${error instanceof Error ? error.message : error}` };
        } finally {
            // Browsers do not observe the size of a frame that is out of sight.
            resize();
        }
    };
    onmessage = async ({ source, data: { id, method, given, theme, closesLab } }) => {
        if (source !== parent) return;
        if (theme !== undefined) return void (document.documentElement.className = theme);
        if (closesLab) return closeLab();
        if (method === "takeOver") return post({ id, answer: await takeOver(given[0]) });
        if (method !== "grade") return post({ id, answer: await pool.main.ask(method, ...given) });
        closeLab();
        const [project, code, failure] = given;
        const { ok, report = ok, error, output = "" } = await pool.grade(project, code, failure);
        if (!report) return post({ error });
        address = report.address;
        const recording = report.run ? (await pool.main.ask("recording")).ok : undefined;
        // This plays other runs, which may stop the worker. The report stands without it.
        if (recording) recording.needed = (await pool.main.ask("needed")).ok;
        // A recording has what the events print.
        post({ id, answer: { ...report, recording, output: `${output}\n${recording ? "" : report.output}`.trim() } });
    };
}
