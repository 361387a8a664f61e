// The labs without a simulated run: the four explorers and the puzzle about linearizability.
// @ts-check
import assert from "node:assert/strict";
import { skip } from "./clock.mjs";
import { sweep } from "./sweeps.mjs";

/** @typedef {import("playwright-core").Locator} Box */
/** @typedef {(path: string) => Promise<{ page: import("playwright-core").Page, troubles: string[] }>} Open */

/** @param {Box} box @param {string} name */
const slider = (box, name) => box.getByRole("slider", { name, exact: true });
/** @param {Box} box @param {string} name */
const button = (box, name) => box.getByRole("button", { name });
/** @param {Box} box @param {Record<string, number>} values */
async function slide(box, values) {
    for (const [name, value] of Object.entries(values)) await slider(box, name).fill(String(value));
}

/** Lists the texts that are tiny, clipped or on top of each other, and says if the lab exceeds the screen. @param {Element} root */
function flaws(root) {
    const frame = root.getBoundingClientRect();
    const texts = [...root.querySelectorAll("text")].map((text) => ({ text, at: text.getBoundingClientRect() }));
    const bad = texts.filter(({ text, at }, index) =>
        parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0) < 9 || at.left < frame.left || at.right > frame.right
        || texts.slice(0, index).some(({ at: other }) => at.left < other.right && other.left < at.right && at.top + 3 < other.bottom && other.top + 3 < at.bottom));
    return [...bad.map(({ text }) => text.textContent), ...(frame.height > innerHeight - 65 ? [`${frame.height} pixels high`] : [])];
}

/** Checks the sentence, the picture's text and the layout. @param {Box} box @param {RegExp} sentence @param {RegExp} [picture] */
async function shows(box, sentence, picture = /./) {
    assert.match(await box.getByRole("status").innerText(), sentence);
    assert.match((await box.locator("text").allTextContents()).join(" "), picture);
    assert.deepEqual(await box.evaluate(flaws), []);
}

/** @param {Box} box */
async function leapSecond(box) {
    await shows(box, /steps back/, /23:59:60\.9 .* 23:59:59\.9 .* timed at −0\.5 s/);
    await button(box, "Stop").click();
    await shows(box, /stops/, /23:59:60\.9 .* 00:00:00\.0 .* timed at 0\.1 s/);
    await slider(box, "Time").press("End");
    await shows(box, /agree again/, /00:00:02\.0 .* 00:00:02\.0/);
    await button(box, "Smear").press("Enter");
    await shows(box, /ticks on/, /23:59:60\.9 .* 00:00:00\.4 .* timed at 0\.5 s/);
}

/** @param {Box} box */
async function clockSync(box) {
    await slide(box, { drift: 100, "syncs every": 10 });
    await shows(box, /within 60 ms .* 360 ms ahead/);
    await slide(box, { asymmetry: 100 });
    await shows(box, /half of the request.s extra 100 ms for clock error, so it steers the clock to 50 ms ahead/, /request: \+100 ms/);
    await slide(box, { asymmetry: 0, drift: 200, "syncs every": 20 });
    await shows(box, /240 ms ahead.*jumps backwards/);
    await slide(box, { drift: -200 });
    await shows(box, /240 ms behind.*jumps forwards/);
    await slide(box, { drift: 0 });
    await shows(box, /nothing to correct/);
}

/** @param {Box} box */
async function gossip(box) {
    const heard = await box.locator(".gossip-heard").count();
    await shows(box, new RegExp(`after ${3 * heard} packets and misses ${100 - heard} node`));
    assert.equal(await box.locator(".gossip-missed").count(), 100 - heard);
    await slide(box, { Time: 0 });
    await button(box, "Next").click();
    await shows(box, /to 3 random nodes/, /round 0 1 1 4 2 3 /);
    await slide(box, { "fan-out": 6 });
    await shows(box, /^All 100 nodes .* 600 packets/);
    const node = box.locator('[data-pick="42"]');
    await node.click();
    assert.equal(await box.locator(".gossip-origin").getAttribute("cx"), await node.getAttribute("cx"));
    await slide(box, { "fan-out": 1 });
    await shows(box, /no node happened to pick them/);
    await slide(box, { "packet loss": 90 });
    await shows(box, /were lost/);
}

/** @param {Box} box */
async function quorums(box) {
    await shows(box, /^Stale read: 3 \+ 2 ≤ 5/, /Bob reads “old”/);
    await slider(box, "a read waits for").press("ArrowRight");
    await shows(box, /from C\.$/, /Bob reads “new” available 99\.884%/);
    await slide(box, { replicas: 9, "a write waits for": 8 });
    await shows(box, /from G and H\.$/);
    await slide(box, { replicas: 5 });
    await slider(box, "a write waits for").press("End");
    await shows(box, /^5 \+ 3 > 5/);
}

/** @param {Box} box */
async function linearizable(box) {
    for (let step = 0; step < 5; step++) {
        await shows(box, /“get 0” is stale, because “get 1”/, /✗/);
        await button(box, "get 0").press("ArrowLeft");
    }
    await shows(box, /^✓ Linearizable/);
    let previous = 0;
    for (const [index, name] of ["get 0", "set 1", "get 1"].entries()) {
        const [dot, block] = [await box.locator(".lab-instant-good").nth(index).boundingBox(), await button(box, name).boundingBox()];
        assert.ok(dot && block);
        const instant = dot.x + dot.width / 2;
        assert.ok(instant > Math.max(previous, block.x) && instant < block.x + block.width, name);
        previous = instant;
    }
    await button(box, "Start again").click();
    await button(box, "get 0").dragTo(button(box, "get 1"));
    await shows(box, /^✓ Linearizable/);
    assert.equal(await button(box, "get 0").count(), 1, "a drag leaves the value alone");
    await button(box, "get 1").click();
    await shows(box, /“get 2” returns a value that no client/);
}

/** @type {Record<string, [string, (box: Box) => Promise<void>]>} */
const LABS = {
    "leap-second": ["ch03-time/3.1-physical-clocks", leapSecond],
    "clock-sync": ["ch03-time/3.2-clock-synchronisation", clockSync],
    gossip: ["ch04-broadcast/4.3-broadcast-algorithms", gossip],
    quorums: ["ch05-replication/5.2-quorums", quorums],
    linearizable: ["ch07-replica-consistency/7.2-linearizability", linearizable],
};
/** A change of each lab, and a part of its address with a value that it cannot have. @type {Record<string, [(box: Box) => Promise<void>, string]>} */
const CHANGES = {
    "leap-second": [(box) => button(box, "Smear").click(), "the+clock=3"],
    "clock-sync": [(box) => slide(box, { drift: -200, Time: 1200 }), "drift=15"],
    gossip: [(box) => box.locator('[data-pick="42"]').click(), "origin=x"],
    quorums: [(box) => slide(box, { replicas: 9, "a write waits for": 8 }), "replicas=0"],
    linearizable: [(box) => button(box, "Add a set").click(), "history=0.set.1.4.30,0.get.1.8.14"],
};
const SCREENS = [{ width: 1280, height: 800 }, { width: 390, height: 844 }];

/** @param {{ open: Open, test: (name: string, body: () => Promise<void>) => Promise<void>, each: <T>(all: Iterable<T>, body: (one: T) => Promise<unknown>) => Promise<void> }} tools */
export async function testExplorers({ open, test, each }) {
    /** @param {string} name @param {typeof SCREENS[0]} screen @param {"reduce" | "no-preference"} reducedMotion */
    const visit = async (name, screen, reducedMotion) => {
        const { page, troubles } = await open(LABS[name][0]);
        await page.emulateMedia({ reducedMotion });
        await page.setViewportSize(screen);
        // A lab near the top of its page has opened already.
        await page.reload();
        await page.locator(`#lab-${name}`).evaluate((root) => root.scrollIntoView({ behavior: "instant" }));
        const box = page.locator(`#lab-${name}.lab-live`);
        await box.scrollIntoViewIfNeeded();
        return { box, troubles };
    };
    await each(Object.keys(LABS).flatMap((name) => SCREENS.map((screen) => ({ name, screen }))), ({ name, screen }) =>
        test(sweep(`${name}: picture and sentence answer the reader, on one screen of ${screen.width} pixels`, ["quorums", "linearizable"].includes(name) && screen.width === 390), async () => {
            const { box, troubles } = await visit(name, screen, "reduce");
            assert.equal(await button(box, "Pause").count(), 0);
            await LABS[name][1](box);
            assert.deepEqual(troubles, []);
        }));
    await each(Object.entries(CHANGES), ([name, [change, impossible]]) =>
        test(sweep(`${name}: the address has the settings, and impossible ones are refused`, ["clock-sync", "linearizable"].includes(name)), async () => {
            const { box, troubles } = await visit(name, SCREENS[0], "reduce");
            const page = box.page();
            const picture = (lab = box) => lab.locator(".explorer-picture").innerHTML();
            const usual = await picture();
            await change(box);
            await skip(page, 250);
            const changed = await picture();
            assert.notEqual(changed, usual);
            const address = page.url();
            for (const [url, expected] of [[address, changed], [`${address.split("#")[0]}#lab=${name}&${impossible}`, usual]]) {
                const friend = await page.context().newPage();
                await friend.setViewportSize(SCREENS[0]);
                await friend.emulateMedia({ reducedMotion: "reduce" });
                await friend.goto(url);
                const theirs = friend.locator(`#lab-${name}.lab-live`);
                assert.ok(await picture(theirs) === expected, `${url} shows another picture`);
                assert.equal(await theirs.getByText("This link cannot be opened").count(), Number(expected === usual));
                await friend.close();
            }
            assert.deepEqual(troubles, []);
        }));
    await test("gossip: the rumour spreads when the reader arrives", async () => {
        const { box } = await visit("gossip", SCREENS[0], "no-preference");
        await box.locator(".gossip-heard").nth(1).waitFor();
    });
}
