// Runs an edited program under `cargo book serve` (code/tools/book/src/serve/runs.rs).
/* exported isLibraryAsRecorded, runLocally */

/**
 * Compiles and runs a joined program. With `files`, the server judges its algorithm thoroughly instead, and compares it with any `original`.
 * @param {{ code: string, files?: { main: string, original?: string } }} program @param {JudgeWatch} watch
 * @returns {Promise<ProgramEnding>}
 */
async function runLocally({ code, files }, { signal, onProgress }) {
    const ended = new AbortController();
    try {
        // This request is never aborted, because only its answer names the run to stop.
        let news = await askLocalServer({ start: { code, ...files } });
        const { id } = news;
        const stop = () => askLocalServer({ stop: id }, { keepalive: true });
        addEventListener("pagehide", () => void stop(), { signal: ended.signal });
        while (!news.end) {
            if (news.progress && !signal.aborted) onProgress(news.progress);
            news = await (signal.aborted ? stop() : askLocalServer({ news: id }));
        }
        const reason = news.reason?.replace(/^./, (letter) => letter.toUpperCase()).replace(/[^.]$/, "$&.");
        return { end: news.end, output: news.output ?? "", reason };
    } catch (error) {
        return { end: "unjudged", output: "", reason: error instanceof Error ? error.message : String(error) };
    } finally {
        ended.abort();
    }
}

/** Returns whether the library on disk is still the one with which the verdicts were recorded. */
async function isLibraryAsRecorded() {
    const answer = await askLocalServer({ library: {} }).catch(() => undefined);
    return answer?.isAsRecorded === true;
}

/**
 * @param {object} order @param {RequestInit} [options]
 * @returns {Promise<Partial<ProgramEnding> & { id?: number, progress?: VerdictProgress, isAsRecorded?: boolean }>}
 */
async function askLocalServer(order, options) {
    const { token = "" } = /** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook;
    const headers = { "Content-Type": "application/json", "X-Notebook-Token": token };
    const response = await fetch("/edit.json", { method: "POST", headers, body: JSON.stringify(order), ...options }).catch(() => undefined);
    if (!response) throw new Error("The notebook's server does not answer: is `cargo book serve` still running?");
    if (!response.ok) throw new Error(`The notebook's server refuses the program: ${(await response.text()).trim()}`);
    return response.json();
}
