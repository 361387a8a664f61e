// Shares a grading among workers. `pool.py` does the same in a terminal.
/* exported PythonPool */

/** A reply of `Grader.answer`. @typedef {{ ok?: any, error?: string, report?: PythonReport, output?: string }} PythonReply */

class PythonWorker {
    /** @param {Awaited<ReturnType<typeof pythonParts>>} parts @param {(news: any[]) => void} tell */
    constructor({ files, binaries, worker }, tell) {
        this.worker = new Worker(`data:text/javascript;charset=utf-8,${encodeURIComponent(worker)}`, { type: "module" });
        /** The worker answers in the order of the questions. @type {((reply: PythonReply) => void)[]} */
        this.waiting = [];
        /** The reply to all questions once the worker has ended. @type {PythonReply | undefined} */
        this.ending = undefined;
        this.worker.onmessage = ({ data: { reply, error, news } }) => {
            if (reply) this.waiting.shift()?.(reply);
            else if (!news) this.end({ error });
            else if (news[0] === "stuck") this.end(news[1]);
            else tell(news);
        };
        this.worker.onerror = ({ message }) => this.end({ error: message ?? "this browser cannot run it" });
        this.worker.postMessage({ files, binaries });
    }

    /** Calls "load" of `page.py`, or a method of `grader.py`. @param {unknown[]} question @returns {Promise<PythonReply>} */
    async ask(...question) {
        if (this.ending) return this.ending;
        this.worker.postMessage({ question });
        return new Promise((resolve) => this.waiting.push(resolve));
    }

    /** @param {PythonReply} reply */
    end(reply) {
        this.ending = reply;
        this.worker.terminate();
        for (const resolve of this.waiting.splice(0)) resolve(reply);
    }
}

class PythonPool {
    /** @param {Awaited<ReturnType<typeof pythonParts>>} parts @param {(news: any[]) => void} tell */
    constructor(parts, tell) {
        this.tell = tell;
        this.start = () => new PythonWorker(parts, tell);
        /** The worker that has written the last report. */
        this.main = this.start();
        this.workers = [this.main];
        // Each worker takes a few hundred megabytes, which a phone may not have.
        this.size = Math.min(navigator.hardwareConcurrency || 1, matchMedia("(pointer: coarse)").matches ? 2 : 4);
    }

    /** Tries the earlier failure, if there is one, and then all steps. @param {string} project @param {string} code @param {unknown} [failure] @returns {Promise<PythonReply>} */
    async grade(project, code, failure) {
        this.workers = this.workers.filter((it) => !it.ending);
        this.main = this.workers[0] ??= this.start();
        const load = (/** @type {PythonWorker} */ worker) => worker.ask("load", project, code);
        const loaded = await load(this.main);
        if (loaded.error !== undefined) return loaded;
        const again = failure ? await this.main.ask("retry", failure) : {};
        return { ...loaded, ...(again.ok || again.report ? again : await this.share(load)) };
    }

    /** Hands out the tasks, and has their results judged in order. @param {(worker: PythonWorker) => unknown} load @returns {Promise<PythonReply>} */
    async share(load) {
        const plan = await this.main.ask("plan", false);
        if (!plan.ok) return plan;
        this.tell(["begin"]);
        /** @type {number[]} */
        const ends = plan.ok.ends;
        const waiting = [...Array(ends.at(-1)).keys()];
        // The last task is a long search, for which the other workers would have to wait.
        if (this.size > 1) waiting.splice(waiting.length / 2, 0, ...waiting.splice(-1));
        /** @type {Map<PythonWorker, Promise<{ worker: PythonWorker, reply: PythonReply, index?: number }>>} */
        const running = new Map([[this.main, Promise.resolve({ worker: this.main, reply: plan })]]);
        const [replies, played, playing] = [/** @type {PythonReply[]} */ ([]), /** @type {unknown[]} */ ([]), new Set()];
        let joined = 1;
        try {
            for (;;) {
                const { worker, reply, index } = await Promise.race(running.values());
                running.delete(worker);
                if (index !== undefined) replies[index] = reply;
                while (played.length in replies) {
                    const next = replies[played.length];
                    if (!next.ok) return next;
                    played.push(next.ok);
                    if (!next.ok.fails && !ends.includes(played.length)) continue;
                    this.main = worker;
                    const verdict = await worker.ask("judge", played);
                    if (verdict.ok !== null) return verdict;
                }
                const task = reply.ok && waiting.shift();
                if (task !== undefined) {
                    playing.add(worker);
                    running.set(worker, worker.ask("play", task).then((reply) => ({ worker, reply, index: task })));
                }
                // The other workers join only once the first step has passed.
                for (; played.length >= ends[0] && joined < this.size; joined++) {
                    const helper = (this.workers[joined] ??= this.start());
                    load(helper);
                    running.set(helper, helper.ask("plan", false).then((reply) => ({ worker: helper, reply })));
                }
                const begin = Math.max(0, ...ends.filter((end) => end <= played.length));
                this.tell(["progress", played.length - begin, Math.min(...ends.filter((end) => end > begin)) - begin]);
            }
        } finally {
            // A task cannot be interrupted in any other way.
            for (const worker of playing) if (worker.waiting.length > 0) worker.end({});
        }
    }
}
