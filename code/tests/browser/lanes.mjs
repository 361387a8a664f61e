// Limits the number of tests that run at once, however many groups of tests have begun.

/** A single test leaves cores idle, because the browser and the test wait for each other. */
export const LANES = 3;

let free = LANES;
/** @type {((value?: unknown) => void)[]} */
const waiting = [];

/** Waits for a free lane, and occupies it until the work is done. @param {() => Promise<void>} work */
export async function inLane(work) {
    if (free > 0) free -= 1;
    else await new Promise((start) => waiting.push(start));
    try {
        await work();
    } finally {
        const next = waiting.shift();
        if (next) next();
        else free += 1;
    }
}
