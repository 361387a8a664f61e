// Shares a grading among workers, for Rust and for Python. The grader numbers its tasks (code/grader/src/workers/tasks.rs), and
// a worker answers "plan", "play" and "judge". `pool.py` does the same in a terminal.
/* exported PoolWorker, WorkerPool */

/** A worker's reply. One in Python may have a report in the place of `ok`. @typedef {{ ok?: any, error?: string, report?: PythonReport, output?: string, large?: string }} PoolReply */

class PoolWorker {
    /** @param {Worker} worker @param {unknown} parts its first message @param {(news: any[]) => void} tell */
    constructor(worker, parts, tell) {
        this.worker = worker;
        /** The worker answers in the order of the questions. @type {((reply: PoolReply) => void)[]} */
        this.waiting = [];
        /** The reply to all questions once the worker has ended. @type {PoolReply | undefined} */
        this.ending = undefined;
        this.worker.onmessage = ({ data: { reply, error, news } }) => {
            if (reply) this.waiting.shift()?.(reply);
            else if (!news) this.end({ error });
            else if (news[0] === "stuck") this.end(news[1]);
            else tell(news);
        };
        this.worker.onerror = ({ message }) => this.end({ error: message ?? "this browser cannot run it" });
        this.worker.postMessage(parts);
    }

    /** Calls a method of the worker. @param {unknown[]} question @returns {Promise<PoolReply>} */
    async ask(...question) {
        if (this.ending) return this.ending;
        this.worker.postMessage({ question });
        return new Promise((resolve) => this.waiting.push(resolve));
    }

    /** @param {PoolReply} reply */
    end(reply) {
        this.ending = reply;
        this.worker.terminate();
        for (const resolve of this.waiting.splice(0)) resolve(reply);
    }
}

class WorkerPool {
    /** @param {() => PoolWorker} start @param {number} most the greatest number of workers @param {(news: any[]) => void} tell */
    constructor(start, most, tell) {
        this.start = start;
        this.tell = tell;
        /** The worker that has written the last report. */
        this.main = this.start();
        this.workers = [this.main];
        this.size = Math.min(navigator.hardwareConcurrency || 1, most);
    }

    /** Hands out the tasks, and has their results judged in order. @param {(worker: PoolWorker) => unknown} load @param {unknown} planned the argument of "plan" @returns {Promise<PoolReply>} */
    async share(load, planned) {
        const plan = await this.main.ask("plan", planned);
        if (!plan.ok) return plan;
        this.tell(["begin"]);
        /** @type {number[]} */
        const ends = plan.ok.ends;
        const waiting = [...Array(ends.at(-1)).keys()];
        // The last task is a long search, for which the other workers would have to wait.
        if (this.size > 1) waiting.splice(waiting.length / 2, 0, ...waiting.splice(-1));
        /** @type {Map<PoolWorker, Promise<{ worker: PoolWorker, reply: PoolReply, index?: number }>>} */
        const running = new Map([[this.main, Promise.resolve({ worker: this.main, reply: plan })]]);
        const [replies, played, playing] = [/** @type {PoolReply[]} */ ([]), /** @type {unknown[]} */ ([]), new Set()];
        let joined = 1;
        try {
            for (;;) {
                const { worker, reply, index } = await Promise.race(running.values());
                running.delete(worker);
                if (reply.large) {
                    // The code may be correct but costly, so a new worker plays that run with fewer requests.
                    worker.end({});
                    const next = (this.workers[this.workers.indexOf(worker)] = this.start());
                    load(next);
                    next.ask("plan", planned);
                    playing.add(next);
                    running.set(next, next.ask("play", index, reply.large).then((reply) => ({ worker: next, reply, index })));
                    continue;
                }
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
                    running.set(helper, helper.ask("plan", planned).then((reply) => ({ worker: helper, reply })));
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
