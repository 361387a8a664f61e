// The page's side of the frame in which the reader's code runs. The frame has neither this page's origin nor a network.
// The code could forge any message from it, so the page shows these only as text.
/* global make, path_to_root, pythonParts */
/* exported PythonSandbox */

class PythonSandbox {
    /** @param {string} project @param {(news: any[]) => void} tell gets ["loading", done, all], ["starting"], and the news of `pool.py` */
    constructor(project, tell) {
        this.project = project;
        this.tell = tell;
        this.element = make("div", { class: "python-lab" });
        /** @type {ReturnType<typeof pythonParts> | undefined} */
        this.parts = undefined;
        /** @type {HTMLIFrameElement | undefined} */
        this.frame = undefined;
        /** The open questions, by their numbers. @type {Map<unknown, { resolve: (answer: any) => void, reject: (error: unknown) => void }>} */
        this.waiting = new Map();
        /** The timer that ends a start which takes too long. */
        this.timer = 0;
        this.asked = 0;
        addEventListener("message", ({ source, data }) => source && source === this.frame?.contentWindow && this.receive(data));
        new MutationObserver(() => this.post({ theme: document.documentElement.className })).observe(document.documentElement, { attributeFilter: ["class"] });
    }

    /** @param {unknown} message */
    post(message) {
        this.frame?.contentWindow?.postMessage(message, "*");
    }

    /** @param {{ id?: number, answer?: unknown, error?: string, news?: any[], height?: number }} message */
    receive({ id, answer, error, news, height }) {
        if (height !== undefined) return this.resize(Math.min(Number(height), 4000));
        if (news?.[0] === "started") clearTimeout(this.timer);
        if (news) return this.tell(news);
        if (error !== undefined) return this.fail(`Python has stopped: ${error}`);
        this.waiting.get(id)?.resolve(answer);
        this.waiting.delete(id);
    }

    /** @param {string} why */
    fail(why) {
        this.stop(new Error(`${why}. Press Grade to try again, or Download to be graded in a terminal.`));
    }

    /** @param {number} height */
    resize(height) {
        if (this.frame) Object.assign(this.frame, { inert: !height }).style.height = `${height}px`;
    }

    /** Calls "grade" of `pool.js`, which first starts Python if need be, or a method of `grader.py`. @param {string} method @param {unknown[]} given @returns {Promise<any>} */
    ask(method, ...given) {
        return new Promise((resolve, reject) => {
            const id = ++this.asked;
            this.waiting.set(id, { resolve, reject });
            this.start().then(() => this.waiting.has(id) && this.post({ id, method, given }), (error) => {
                this.parts = undefined;
                this.stop(error);
            });
        });
    }

    async start() {
        if (this.frame) return;
        const frame = make("iframe", { title: "The run of your nodes", sandbox: "allow-scripts", src: `${path_to_root}python/frame.html` });
        this.frame = frame;
        this.resize(0);
        this.parts ??= pythonParts(this.project, (done, all) => this.waiting.size > 0 && this.tell(["loading", done, all]));
        const [parts] = await Promise.all([this.parts, new Promise((onload) => this.element.append(Object.assign(frame, { onload })))]);
        if (frame !== this.frame) return;
        this.tell(["starting"]);
        this.timer = setTimeout(() => this.fail("Python has not started within three minutes"), 180_000);
        this.post(parts);
        this.post({ theme: document.documentElement.className });
    }

    /** Ends Python, whatever it is doing. @param {unknown} [why] */
    stop(why = new DOMException("Stopped.", "AbortError")) {
        this.frame?.remove();
        this.frame = undefined;
        clearTimeout(this.timer);
        for (const { reject } of this.waiting.values()) reject(why);
        this.waiting.clear();
    }
}
