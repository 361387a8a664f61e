// Tests that every figure of the lessons is whole and legible, on a laptop and on a phone.
// @ts-check
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { labelFaults } from "./label-faults.mjs";
import { sweep } from "./sweeps.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {(path: string, how?: { width?: number }) => Promise<{ page: Page }>} Open */
/** @typedef {(name: string, body: () => Promise<void>) => Promise<void>} Test */
/** @typedef {(all: Iterable<string>, body: (one: string) => Promise<unknown>) => Promise<void>} Each */

const SOURCE = new URL("../../../src/", import.meta.url);
const LAPTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };
/** The smallest size of letters on the screen, in pixels. */
const LEGIBLE = 10;

/** Returns the paths of the lessons, without their extension. */
export function lessons() {
    const chapters = readdirSync(SOURCE).filter((name) => /^(ch\d|practice)/.test(name));
    const files = chapters.flatMap((chapter) => readdirSync(new URL(chapter, SOURCE)).map((file) => `${chapter}/${file}`));
    return files.filter((file) => file.endsWith(".md")).map((file) => file.slice(0, -".md".length));
}

/**
 * Unfolds the page, and returns the number of its pictures and their faults. It runs in the browser.
 * @param {number} legible
 */
async function inspect(legible) {
    for (const fold of document.querySelectorAll("details:has(figure.run)")) fold.setAttribute("open", "");
    await document.fonts.ready;
    const page = /** @type {Element} */ (document.querySelector(".content")).getBoundingClientRect();
    const boxes = [...document.querySelectorAll("figure.run .run-box:not(.lab[data-lab] *, .lab-live *)")];
    const faults = boxes.flatMap((box) => {
        const frame = box.getBoundingClientRect();
        /** @param {DOMRect} inner @param {DOMRect} outer */
        const sticksOut = (inner, outer) => inner.left < outer.left - 1 || inner.right > outer.right + 1;
        /** @param {Element} shape */
        const isHidden = (shape) => {
            const place = shape.getBoundingClientRect();
            return sticksOut(place, frame) || place.top < frame.top || place.bottom > frame.bottom;
        };
        const sizes = [...box.querySelectorAll("text")].map((text) => {
            const { a, b } = text.getScreenCTM() ?? new DOMMatrix();
            return parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
        });
        const arriving = [...box.querySelectorAll("path")].filter((it) => it.matches(".run-way:has(+ .run-head)"));
        const crosses = [...box.querySelectorAll("path")].filter((it) => it.matches(".run-way + .run-cross")).map((it) => it.getBBox());
        for (const way of arriving) way.style.strokeWidth = "6px";
        const found = [
            crosses.some(({ x, y, width, height }) => arriving.some((way) => way.isPointInStroke(new DOMPoint(x + width / 2, y + height / 2))))
                && "crosses out a message that arrives",
            (box.scrollWidth > box.clientWidth + 1 || box.scrollHeight > box.clientHeight + 1) && "scrolls",
            sticksOut(frame, page) && "is wider than the page",
            Math.min(...sizes) < legible && `has letters of ${Math.min(...sizes).toFixed(1)} pixels`,
            [...box.querySelectorAll(".run-violation")].some(isHidden) && "hides a marked event",
            [...box.querySelectorAll("text")].some(isHidden) && "cuts off a label",
        ];
        return found.filter(Boolean).map((fault) => `${box.closest("figure")?.id} ${fault}`);
    });
    return { pictures: boxes.length, faults };
}

/** Runs the tests of the figures. @param {{ open: Open, test: Test, each: Each }} tools */
export async function testFigures({ open, test, each }) {
    await test(sweep("no figure of a lesson scrolls, has tiny letters or hides its marked event"), async () => {
        /** @type {string[]} */
        const faults = [];
        let pictures = 0;
        await each([...lessons(), "for-real/real"], async (path) => {
            const { page } = await open(path, LAPTOP);
            assert.ok(await page.locator("#mdbook-sidebar-toggle-anchor").isChecked(), "the sidebar is open");
            for (const screen of [LAPTOP, PHONE]) {
                await page.setViewportSize(screen);
                // A phone loads the page with its sidebar closed.
                if (screen === PHONE) await page.evaluate(() => localStorage.clear()).then(() => page.reload());
                const seen = await page.evaluate(inspect, LEGIBLE);
                pictures += seen.pictures;
                faults.push(...seen.faults.map((fault) => `${path} at ${screen.width} pixels: ${fault}`));
            }
            await page.close();
        });
        assert.deepEqual(faults, []);
        assert.ok(pictures > 300, `only ${pictures} pictures were measured`);
    });

    await test(sweep("on a phone, no label of a lesson's figure lies on another label or arrow"), async () => {
        /** @type {string[]} */
        const faults = [];
        await each(lessons(), async (path) => {
            const { page } = await open(path, PHONE);
            await page.evaluate(inspect, LEGIBLE);
            for (const svg of await page.locator("figure.run .run-box:not(.lab[data-lab] *, .lab-live *) > svg:visible").all()) {
                const found = await svg.evaluate(labelFaults);
                faults.push(...found.filter((fault) => / another (label|arrow)$/.test(fault)).map((fault) => `${path}: ${fault}`));
            }
            await page.close();
        });
        assert.deepEqual(faults, []);
    });

    await test("the run of an example shows its stores, unless the example hides them", async () => {
        const labels = async (/** @type {string} */ path) => (await (await open(path)).page.locator("figure[id$=-static] text").allTextContents()).join();
        assert.match(await labels("practice/3-consensus"), /store/);
        const paxos = await labels("ch06-consensus/6.2-paxos");
        assert.ok(paxos.includes("promise") && !paxos.includes("store"), paxos);
    });

    await test("a figure that scrolls, has tiny letters or hides its marked event is noticed", async () => {
        const { page } = await open("ch02-models/2.1-two-generals", { width: PHONE.width });
        await page.locator("#zoo-sale-forgets-the-refund .run-box").evaluate((box) => {
            box.setAttribute("style", "max-height: 10px");
            box.querySelector("text")?.setAttribute("style", "font-size: 8px");
        });
        const { faults } = await page.evaluate(inspect, LEGIBLE);
        assert.match(faults.join(), /refund scrolls,.*refund has letters of .*refund hides a marked event/);
    });
}
