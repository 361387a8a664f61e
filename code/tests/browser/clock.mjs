// Lets tests move a page's time forward, so that none waits for an animation or a timer.
//
// Playwright's own clock would replace the browser's frames by timers, and tests of the layout need real frames.

/** @typedef {import("playwright-core").Page} Page */

/** The real milliseconds after which a wait counts as a hang. */
export const PATIENCE = Number(process.env.PATIENCE ?? 120_000);
/** The options of a wait for a compiler or a judge, which may have a queue. */
export const AT_LENGTH = { timeout: 5 * PATIENCE };
/** The milliseconds of a skipped frame. No animation of the notebook moves further in one frame. */
const FRAME = 100;
/** The frames that are skipped between two looks at the page. Every sentence stays longer, even at the fast speed. */
const STRIDE = 4;

/** Gives a page the functions `skipTime`, which calls the frames and timers that are then due, and `stopRealTime`. Runs in the page. */
export function installClock() {
    const [page, realNow] = [/** @type {any} */ (window), performance.now.bind(performance)];
    let skipped = 0;
    /** @type {number | undefined} */
    let stoppedAt;
    page.stopRealTime = (/** @type {boolean} */ stops) => (stoppedAt = stops ? realNow() : undefined);
    // Playwright's clock, which some tests add for the date, replaces `performance.now` and calls these timers from it.
    const now = () => (stoppedAt ?? realNow()) + skipped;
    performance.now = now;
    const queues = [["setTimeout", "clearTimeout"], ["requestAnimationFrame", "cancelAnimationFrame"]].map(([start, stop]) => {
        const [realStart, realStop] = [page[start], page[stop]];
        /** @type {Map<number, { due: number, run: () => void }>} */
        const queue = new Map();
        page[stop] = (/** @type {number} */ id) => void (queue.delete(id), realStop(id));
        page[start] = (/** @type {Function} */ callback, delay = 0, /** @type {unknown[]} */ ...values) => {
            const run = () => {
                page[stop](id);
                callback(...(start === "setTimeout" ? values : [now()]));
            };
            const id = realStart(run, delay);
            queue.set(id, { due: now() + delay, run });
            return id;
        };
        return queue;
    });
    page.skipTime = (/** @type {number} */ milliseconds) => {
        skipped += milliseconds;
        for (const queue of queues) {
            for (const [id, { due, run }] of [...queue]) if (queue.has(id) && due <= now()) run();
        }
    };
}

/** Skips time in a page and its frames. @param {Page} page @param {number} milliseconds @param {number} [times] */
export async function skip(page, milliseconds, times = 1) {
    // A frame that is loading has no clock, and nothing to skip.
    await Promise.allSettled(page.frames().map((frame) => frame.evaluate(`skipTime(${milliseconds});`.repeat(times))));
}

/**
 * Skips frame after frame until there is such an element, or none.
 * @param {import("playwright-core").Locator} locator
 * @param {{ isGone?: boolean }} [how]
 */
export async function skipUntil(locator, { isGone = false } = {}) {
    const end = Date.now() + PATIENCE;
    while ((await locator.count()) > 0 === isGone) {
        if (Date.now() > end) throw new Error(`${locator} never ${isGone ? "goes" : "comes"}`);
        await skip(locator.page(), FRAME, STRIDE);
    }
}

/** Waits until the browser has drawn a few frames, and its observers have answered. @param {Page} page */
export const drawn = (page) => page.evaluate(async () => {
    for (let frame = 0; frame < 4; frame += 1) await new Promise(requestAnimationFrame);
});

/** Presses a key, and returns the addresses to which the page then tries to go. @param {Page} page @param {string} key */
export async function navigationsAfter(page, key) {
    await page.evaluate("tried = []; navigation.onnavigate = (event) => (tried.push(event.destination.url), event.preventDefault()); 0");
    await page.keyboard.press(key);
    return page.evaluate("navigation.onnavigate = null; tried");
}
