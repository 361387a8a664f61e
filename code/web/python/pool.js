// The workers that grade Python.
/* global PoolWorker, WorkerPool */
/* exported PythonPool */

class PythonPool extends WorkerPool {
    /** @param {Awaited<ReturnType<typeof pythonParts>>} parts @param {(news: any[]) => void} tell */
    constructor({ files, binaries, worker }, tell) {
        const address = `data:text/javascript;charset=utf-8,${encodeURIComponent(worker)}`;
        // Each worker takes a few hundred megabytes, which a phone may not have.
        const most = matchMedia("(pointer: coarse)").matches ? 2 : 4;
        super(() => new PoolWorker(new Worker(address, { type: "module" }), { files, binaries }, tell), most, tell);
    }

    /** Tries the earlier failure, if there is one, and then all steps. @param {string} project @param {string} code @param {unknown} [failure] @returns {Promise<PoolReply>} */
    async grade(project, code, failure) {
        this.workers = this.workers.filter((it) => !it.ending);
        this.main = this.workers[0] ??= this.start();
        const load = (/** @type {PoolWorker} */ worker) => worker.ask("load", project, code);
        const loaded = await load(this.main);
        if (loaded.error !== undefined) return loaded;
        const again = failure ? await this.main.ask("retry", failure) : {};
        return { ...loaded, ...(again.ok || again.report ? again : await this.share(load, false)) };
    }
}
