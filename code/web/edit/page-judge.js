// The thorough judge on a published site. The Rust Playground only compiles the reader's files, and workers of this page
// judge them. code/live/judge/README.md explains the design.
/* global compileForPage, JudgeInstance, labRounds, path_to_root, PoolWorker, WorkerPool */
/* exported PageJudge */

/**
 * What code/tools/pages/src/steps/page_judge.rs says of a program.
 * @typedef {object} JudgeInPage
 * @property {string[]} judged the modules that are the course's algorithms
 * @property {string[]} unreached those of them that the thorough judge does not run
 * @property {PageGuest} [guest] missing if only `cargo book serve` has a thorough judge for it
 *
 * @typedef {object} PageGuest
 * @property {string | null} root the file that takes the place of the one with `main`, unless that describes an `Algorithm`
 * @property {string[]} bundles the names of the two texts that follow the joined files: the boundary, and the library
 * @property {string[][]} placements the file and the scenario of each placement
 * @property {string[]} recorded the names of the recorded verdicts
 */

class PageJudge {
    /** Each worker takes up to a few hundred megabytes. */
    static #MOST_WORKERS = matchMedia("(pointer: coarse)").matches ? 2 : 16;
    /** @type {Promise<WebAssembly.Module> | undefined} */
    static #judge;

    #guest;
    #code;

    /** @param {PageGuest} guest @param {string} code the joined files */
    constructor(guest, code) {
        this.#guest = guest;
        this.#code = code;
    }

    /** Loads the judge's module once. A failure is not kept, so that the next Run tries again. */
    static #module() {
        const load = async () => {
            const response = await fetch(`${path_to_root}bundles/judge.bin`);
            if (!response.ok) throw new Error(`status ${response.status}`);
            const unpacked = response.body?.pipeThrough(new DecompressionStream("gzip"));
            return WebAssembly.compile(await new Response(unpacked).arrayBuffer());
        };
        PageJudge.#judge ??= load().catch((error) => {
            PageJudge.#judge = undefined;
            throw new Error("This page cannot load its judge.", { cause: error });
        });
        return PageJudge.#judge;
    }

    /** @param {WebAssembly.Module} judge @param {(news: any[]) => void} tell */
    static #worker(judge, tell) {
        return new PoolWorker(new Worker(`${path_to_root}edit/judge-worker.js`), judge, tell);
    }

    /** Returns the reader's module, or the compiler's errors. Throws if there is neither. @param {JudgeWatch} watch */
    async #compile({ signal, onProgress }) {
        const { load, withModules } = /** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook;
        const [judge, boundary, library] = await Promise.all([PageJudge.#module(), ...this.#guest.bundles.map(load)]);
        if (!boundary || !library) throw new Error("This page cannot load the library that goes with the code.");
        const assemble = (/** @type {string} */ text) => {
            const worker = PageJudge.#worker(judge, () => {});
            return worker.ask("assemble", text).finally(() => worker.end({}));
        };
        const program = `${withModules(`${this.#code}\n${boundary}`, library)}\n${library}`;
        const megabytes = (/** @type {number} */ bytes) => (bytes / 1e6).toFixed(1);
        const onBytes = (/** @type {number} */ arrived, /** @type {number} */ all) => {
            const says = `Receiving the compiled code: ${megabytes(arrived)}${all ? ` of ${megabytes(all)}` : ""} MB`;
            if (!signal.aborted) onProgress({ says, part: all ? arrived / all : undefined });
        };
        const { module, errors, failure } = await compileForPage(program, assemble, { signal, onBytes });
        if (failure) throw new Error(failure);
        return { errors, parts: module && { judge, guest: await WebAssembly.compile(module), placements: this.#guest.placements } };
    }

    /**
     * Judges the code, and returns what `runLocally` would. Throws the reason if this page cannot judge it.
     * @param {{ chosen: number[], compares: boolean }} planned the indexes of the placements, and whether to play the original too
     * @param {JudgeWatch} watch @returns {Promise<ProgramEnding>}
     */
    async run(planned, { signal, onProgress }) {
        onProgress({ says: "Compiling on the Rust Playground …" });
        /** @type {Promise<never>} */
        const stopped = new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
        const { parts, errors } = await Promise.race([this.#compile({ signal, onProgress }), stopped]);
        if (!parts) return { end: "invalid", output: errors ?? "" };
        const tell = PageJudge.#reporter(onProgress);
        const pool = new WorkerPool(() => PageJudge.#worker(parts.judge, tell), PageJudge.#MOST_WORKERS, tell);
        const load = (/** @type {PoolWorker} */ worker) => worker.ask("load", parts.guest, parts.placements);
        const judge = async () => {
            const loaded = await load(pool.main);
            // Without any answers, the judge only names its steps.
            if (loaded.ok) await pool.main.ask("plan", planned).then(() => pool.main.ask("judge", []));
            return loaded.ok ? pool.share(load, planned) : loaded;
        };
        try {
            const { ok, error } = await Promise.race([judge(), stopped]);
            if (!ok) throw new Error(`This page cannot judge the compiled code (${error}).`);
            return { end: "exited", output: `@verdict ${JSON.stringify(ok)}` };
        } finally {
            for (const worker of pool.workers) worker.end({});
        }
    }

    /** Returns a function that turns the news of the judge and of its pool into progress. @param {JudgeWatch["onProgress"]} onProgress */
    static #reporter(onProgress) {
        /** @type {VerdictProgress} */
        let latest = { says: "" };
        return (/** @type {any[]} */ [kind, ...given]) => {
            if (kind === "judging") onProgress((latest = given[0]));
            const { steps = [] } = latest;
            const running = steps.findIndex(({ is }) => is === "running");
            const [done, all] = given;
            if (kind === "progress" && running >= 0) onProgress({ ...latest, part: (running + done / all) / steps.length });
        };
    }

    /** Returns the engine of a lab that opens with a run. @param {string} lab its name @param {NonNullable<Verdict["replay"]>} replay @param {boolean} isExercise */
    async takeOver(lab, [placement, run], isExercise) {
        const { parts } = await this.#compile({ signal: new AbortController().signal, onProgress: () => {} });
        if (!parts) throw new Error("The code does not compile.");
        const start = async () => {
            const instance = await JudgeInstance.startBeside(parts);
            instance.result({ TakeOver: { lab, placement, run, is_exercise: isExercise } });
            return instance;
        };
        return new PageLabEngine(await start(), start);
    }
}

/** The engine of a lab whose nodes run the reader's module. A lab wants its answers at once, so it runs in the page's thread. */
class PageLabEngine {
    /** @type {JudgeInstance | undefined} */
    #instance;
    #start;

    /** @param {JudgeInstance} instance @param {() => Promise<JudgeInstance>} start */
    constructor(instance, start) {
        this.#instance = instance;
        this.#start = start;
    }

    /** @param {unknown} question @returns {any} */
    ask(question) {
        if (!this.#instance) throw new Error("The lab is starting again. Try once more.");
        try {
            const { ok, error } = this.#instance.result({ Lab: JSON.stringify(question) });
            if (error !== undefined) throw new Error(error);
            return ok;
        } catch (error) {
            if (!(error instanceof WebAssembly.RuntimeError)) throw error;
            this.#instance = undefined;
            void this.#start().then((instance) => (this.#instance = instance));
            throw new Error("Your code does not come to an end there, so nothing has changed.", { cause: error });
        }
    }

    /** Lets the page draw itself first. @param {unknown} question */
    async askBeside(question) {
        await new Promise((resolve) => setTimeout(resolve));
        return this.ask(question);
    }

    /** @type {ProgramEngine["search"]} */
    search(what, tell) {
        let stopped = false;
        labRounds((question) => this.askBeside(question), what, (news) => stopped || tell(news), () => stopped)
            .catch((error) => stopped || tell({ error: String(error) }));
        return () => void (stopped = true);
    }
}
