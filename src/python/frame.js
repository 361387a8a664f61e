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
    const show = async (/** @type {PythonReport} */ { address, node, records }) => {
        try {
            lab = await PythonLab.start(content, new PythonEngine(askLab), address);
            lab.time.stand(lab.view.state.now ?? 0, records || undefined);
            lab.fields.select(node);
        } catch (error) {
            fill(content, make("p", {}, `This run cannot be shown as a lab: ${error instanceof Error ? error.message : error}.`));
        }
        // Browsers do not observe the size of a frame that is out of sight.
        resize();
    };
    onmessage = async ({ source, data: { id, method, given, theme, moment } }) => {
        if (source !== parent) return;
        if (theme !== undefined) return void (document.documentElement.className = theme);
        if (moment) return lab?.standAt(moment);
        if (method !== "grade") return post({ id, answer: await pool.main.ask(method, ...given) });
        lab?.time.pause();
        lab = undefined;
        fill(content);
        resize();
        const [project, code, failure] = given;
        const { ok, report = ok, error, output } = await pool.grade(project, code, failure);
        if (!report) return post({ error });
        if (report.address) await show(report);
        const timeline = report.run ? (await pool.main.ask("timeline")).ok : undefined;
        post({ id, answer: { ...report, timeline, output: `${output ?? ""}\n${report.output}`.trim() } });
    };
}
