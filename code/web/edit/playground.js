// Runs a program on the Rust Playground. local.js does the same under `cargo book serve`.
/* exported runOnPlayground */

/** Beyond either of these limits, the Playground discards all output, and so any verdict. */
const PLAYGROUND_LIMITS = {
    timeout: "The Rust Playground gave up after 10 s. Either it is busy, or the program does not end. "
        + "Try again, or run the program on your own machine with `cargo book serve`.",
    output: "The program printed more than the Rust Playground's limit of 640 KiB. Does it print in an endless loop?",
};

/**
 * @param {ProgramRunner} runner
 * @param {{ code: string, words: string | null, isWide?: boolean }} program `words` describe its bundle; `null` sends the code alone.
 *     `isWide` sends the whole bundle at once, so that no second request can follow
 * @param {{ signal: AbortSignal, onProgress: (progress: VerdictProgress) => void }} watch
 * @returns {Promise<ProgramEnding>}
 */
async function runOnPlayground(runner, { code, words, isWide }, { signal, onProgress }) {
    onProgress({ says: "Compiling and running on the Rust Playground …" });
    const { end, text } = await runner.execute({ code, tests: false, edition: "2024" }, words, signal, isWide);
    switch (end) {
        case "timeout":
            return { end: "unjudged", output: "", reason: PLAYGROUND_LIMITS.timeout };
        case "too much output":
            return { end: "unjudged", output: "", reason: PLAYGROUND_LIMITS.output };
        case "refused":
            // The report has links to the other ways of running the code.
            return { end: "unjudged", output: "", reason: text.replace(` ${runner.advice}`, "") };
        default:
            return { end, output: text };
    }
}
