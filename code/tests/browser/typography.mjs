// Tests of how the lessons are set on a laptop: lines, labels, exercises, code and the foot of the page.
// @ts-check
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { lessons } from "./figures.mjs";
import { editorIn } from "./snippets.mjs";
import { sweep } from "./sweeps.mjs";

// Each of the following functions runs in the browser, and returns the faults that it finds.

function longLines() {
    const paragraphs = [...document.querySelectorAll("main :is(p, li):not(.run *, .why *, .lecture *, :has(p, pre))")];
    return paragraphs.flatMap((it) => {
        const lines = Math.round(it.clientHeight / parseFloat(getComputedStyle(it).lineHeight));
        const text = it.textContent?.replace(/\s+/g, " ") ?? "";
        return lines > 1 && text.length / lines > 80 ? `long lines: ${text.slice(0, 30)}` : [];
    });
}

function smallLabels() {
    const size = (/** @type {Element} */ it) => parseFloat(getComputedStyle(it).fontSize);
    return [...document.querySelectorAll("figure.run:not(.lab *)")].flatMap((figure) => {
        const labels = [...figure.querySelectorAll("svg")].flatMap((svg) => {
            const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
            return [...svg.querySelectorAll("text")].map((text) => size(text) * scale);
        });
        const [label, caption] = [Math.min(...labels), size(figure.querySelector("figcaption") ?? figure)];
        return label < caption - 0.1 ? `small labels: ${figure.id} has ${label.toFixed(1)} pixels` : [];
    });
}

function splitQuestions() {
    const exercises = [...document.querySelectorAll("h3[id^='exercise-']")];
    return exercises.filter((it) => !it.matches(":has(+ .task + details)")).map(({ id }) => `split question: ${id}`);
}

function cutCode() {
    return [...document.querySelectorAll(".ace_line")].flatMap((line) => {
        const range = new Range();
        range.selectNodeContents(line);
        const edge = line.closest(".ace_editor")?.getBoundingClientRect().right ?? 0;
        return range.getBoundingClientRect().right > edge ? `cut code: ${line.textContent}` : [];
    });
}

function clutter() {
    return document.querySelector(".lecture ~ h2, .page-test") ? ["a note on the notebook is not in the foot"] : [];
}

/** @param {{ open: import("./figures.mjs").Open, test: import("./figures.mjs").Test, each: import("./figures.mjs").Each }} tools */
export async function testTypography({ open, test, each }) {
    await test("on a phone, an editor shows the ends of its lines", async () => {
        const { page } = await open("ch07-replica-consistency/7.3-consistency-models", { width: 390 });
        await editorIn(page.locator(".playground:has(.editable)").first());
        await page.locator(".ace_line_group").first().waitFor();
        assert.deepEqual(await page.evaluate(cutCode), []);
    });

    await test("a solution in a callout is no part of the question", async () => {
        const { page } = await open("glossary");
        await page.setContent("<main><h3 id='exercise-23'></h3><p>Why?</p><blockquote><details>Because.</details></blockquote></main>");
        await page.evaluate(readFileSync(new URL("../../web/theme/exercises.js", import.meta.url), "utf8"));
        assert.equal(await page.locator(".task").textContent(), "Why?");
    });

    await test("the links to a lesson's video and slides differ from their line by more than colour", async () => {
        const { page } = await open("ch08-case-studies/8.2-spanner");
        const lines = await page.locator(".slides a").evaluateAll((all) => all.map((it) => getComputedStyle(it).textDecorationLine));
        assert.deepEqual([...new Set(lines)], ["underline"]);
    });

    // A summary is set to fit on one screen.
    await each(lessons().filter((path) => /^ch.*\/\d/.test(path)), (path) =>
        test(sweep(`${path} has short lines, large labels, whole questions and whole code`, path.endsWith("6.2-raft")), async () => {
            const { page } = await open(path, { width: 1280 });
            await page.locator("details:not(.run *, .why *)").evaluateAll((all) => all.forEach((one) => one.setAttribute("open", "")));
            await page.evaluate(() => document.fonts.ready);
            for (const snippet of await page.locator(".playground:has(.editable):visible").all()) {
                await editorIn(snippet);
                await snippet.locator(".ace_line").first().waitFor();
            }
            const faults = await Promise.all([longLines, smallLabels, splitQuestions, cutCode, clutter].map((check) => page.evaluate(check)));
            assert.deepEqual(faults.flat(), []);
        }),
    );
}
