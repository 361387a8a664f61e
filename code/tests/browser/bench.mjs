// How long a live lab takes from a click to the new picture, how large its files are, how much moves when it opens, and how
// many frames a second a stage with seven nodes has.
//
//     NOTEBOOK=http://127.0.0.1:3000/ node bench.mjs [--search]
//
// NOTEBOOK is a server that runs already. With --search, the search for counterexamples is compared with the same search
// outside the browser, which compiles a program first. Reported, not judged: it depends on the machine.
// @ts-check
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { launch } from "./chromium.mjs";

const LABS = [
    ["ch02-models/2.1-two-generals", "two-generals"],
    ["ch04-broadcast/4.1-logical-time", "vector-clock"],
    ["ch02-models/2.3-nodes-and-networks", "reliable-link"],
    ["ch02-models/2.4-fault-tolerance", "failure-detector"],
    ["ch02-models/2.4-fifo-links", "fifo-link"],
    ["ch04-broadcast/4.3-broadcast-algorithms", "reliable-broadcast"],
    ["ch04-broadcast/4.3-ordering", "causal-broadcast"],
    ["ch04-broadcast/4.3-ordering", "lamport-total-order"],
    ["ch05-replication/5.2-quorums", "quorum"],
    ["ch06-consensus/6.2-raft", "raft"],
    ["ch07-replica-consistency/7.1-two-phase-commit", "two-phase-commit"],
    ["ch08-case-studies/8.1-collaboration", "map-crdt"],
    ["ch08-case-studies/8.2-spanner", "commit-wait"],
];

const browser = await launch("the benchmark of the labs");
for (const [path, name] of LABS) {
    const page = await browser.newPage();
    /** @type {Map<string, number>} */
    const sizes = new Map();
    page.on("response", async (response) => {
        const file = /\/lab\/([\w/-]+\.\w+)(\?\w+)?$/.exec(response.url())?.[1];
        if (file) sizes.set(file, gzipSync(await response.body()).length);
    });
    await page.addInitScript(() => {
        /** How much of the page has moved by itself, but for the list of pages at its side. */
        /** @type {any} */ (window).moved = 0;
        new PerformanceObserver((list) => {
            for (const shift of /** @type {any[]} */ (list.getEntries())) {
                const own = shift.sources.some((/** @type {any} */ { node }) => node?.parentElement?.closest("main"));
                if (own) /** @type {any} */ (window).moved += shift.value;
            }
        }).observe({ type: "layout-shift", buffered: true });
    });
    await page.goto(`${process.env.NOTEBOOK}${path}.html`, { timeout: 120_000 });
    const box = page.locator(`#lab-${name}`);
    // Some labs are folded. The shift when a reader unfolds them does not count.
    await box.evaluate(async (element) => {
        for (let fold = element.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 100)));
        /** @type {any} */ (window).moved = 0;
        element.scrollIntoView({ behavior: "instant" });
    });
    await page.locator(`#lab-${name}.lab-live`).waitFor();
    // The time of the page's processor, too: others may be busy on the machine.
    const session = await page.context().newCDPSession(page);
    await session.send("Performance.enable", { timeDomain: "threadTicks" });
    const worked = async () => {
        const { metrics } = await session.send("Performance.getMetrics");
        return 1000 * (metrics.find(({ name }) => name === "TaskDuration")?.value ?? 0);
    };
    const moved = await page.evaluate(() => /** @type {any} */ (window).moved);
    const before = await worked();
    const times = await box.evaluate(async (root) => {
        const times = [];
        for (let i = 0; i < 20; i += 1) {
            const next = /** @type {HTMLElement} */ (root.querySelector("[aria-label='Next seed']"));
            const start = performance.now();
            next.click();
            // The run that the click starts is not part of its answer.
            const player = root.querySelector(".lab-play");
            if (player.textContent.includes("Pause")) player.click();
            // The next frame but one shows it.
            await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
            times.push(performance.now() - start);
            // Nobody clicks more than ten times a second. What is below the visible part is drawn in the meantime.
            await new Promise((resolve) => setTimeout(resolve, 100));
        }
        return times.sort((a, b) => a - b);
    });
    const total = [...sizes.values()].reduce((sum, size) => sum + size, 0);
    const work = (await worked()) - before;
    console.log(
        `${name}: ${Math.round(times[10])} ms from click to picture, ${Math.round(work / 20)} ms of work; ` +
            `${Math.round(total / 1000)} kB compressed; ${moved.toFixed(3)} of the page moved`,
    );
    if (name === "raft") await animate(page, worked);
    await page.close();
}

/**
 * Plays a stage with seven nodes that send to all others again and again.
 * @param {import("playwright-core").Page} page @param {() => Promise<number>} worked
 */
async function animate(page, worked) {
    const before = await worked();
    const took = await page.evaluate(async () => {
        const nodes = Array.from({ length: 7 }, (_, node) => String.fromCharCode(65 + node));
        const trips = Array.from({ length: 10 * 42 }, (_, record) => {
            const [from, to, leaves] = [record % 7, (record % 7 + 1 + Math.floor(record / 7) % 6) % 7, Math.floor(record / 42) * 10e6];
            return { record, from, to, leaves, ends: leaves + 10e6, lost: false, says: "a1", quiet: false };
        });
        // A class of the page's own scripts.
        const stage = new LabStage({ trips, scenes: [], timers: [], cuts: [] }, nodes, () => {});
        document.querySelector("#lab-raft .lab-pictures")?.replaceChildren(stage.element);
        const start = performance.now();
        for (let frame = 0; frame < 200; frame += 1) {
            stage.at(frame * 0.5e6);
            await new Promise((resolve) => requestAnimationFrame(resolve));
        }
        return performance.now() - start;
    });
    const work = (await worked()) - before;
    console.log(`seven nodes: ${Math.round(200_000 / took)} frames a second, ${(work / 200).toFixed(1)} ms of work for each`);
}

/** The same search in the page and on the machine itself, compiled for speed there, one after the other, three times. */
async function search() {
    const CODE = fileURLToPath(new URL("../..", import.meta.url));
    const SEEDS = 300;
    /** @param {number} seeds */
    const question = (seeds) => ({ Hunt: { lab: "fifo-link", subject: "fifo-link", from: 0, seeds } });
    /** How long the machine takes for it, starting the program included. @param {number} seeds */
    const native = (seeds) => {
        const start = performance.now();
        const program = ["run", "--quiet", "--profile", "bench", "--package", "lab", "--bin", "show-lab", "--"];
        execFileSync("cargo", [...program, "--ask", "models", JSON.stringify(question(seeds))], { cwd: CODE });
        return performance.now() - start;
    };
    native(0);
    const page = await browser.newPage();
    await page.goto(`${process.env.NOTEBOOK}ch02-models/2.4-fifo-links.html`);
    await page.locator("#lab-fifo-link").scrollIntoViewIfNeeded();
    await page.locator("#lab-fifo-link.lab-live").waitFor();
    for (let round = 0; round < 3; round += 1) {
        const inPage = await page.evaluate(async (question) => {
            const engine = await /** @type {any} */ (window).labEngine("models-zoo");
            const start = performance.now();
            engine.ask(question);
            return performance.now() - start;
        }, question(SEEDS));
        const outside = native(SEEDS) - native(0);
        const share = Math.round((100 * outside) / inPage);
        console.log(
            `search of ${SEEDS} seeds: ${Math.round(inPage)} ms in the page, ${Math.round(outside)} ms natively: ${share} % of the speed`,
        );
    }
}

if (process.argv.includes("--search")) await search();
await browser.close();
