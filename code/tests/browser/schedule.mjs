// Tests that a stored schedule keeps its dates when ts-fsrs is updated. It needs no browser:
//
//     node --test schedule.mjs
//
// recorded-schedules.json has cards in each state, and further answers to them with the date that
// each grade led to. Readers' schedules were made with the library that it names, so never renew it.
// @ts-check
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

/** @typedef {{ at: string, grade: number, due: string[] }} Answer */

/** Returns the text of a file, given its path from this folder. @param {string} path */
function textOf(path) {
    return readFileSync(new URL(path, import.meta.url), "utf8");
}

/** @type {{ cards: object, answers: Record<string, Answer[]> }} */
const RECORDED = JSON.parse(textOf("recorded-schedules.json"));

const scripts = ["fsrs", "schedule", "file"].map((name) => textOf(`../../web/review/${name}.js`));
const { schedule, reviewRead, reviewSaved, REVIEW_VERSION } = runInNewContext(
    `${scripts.join("\n")}
    ({ schedule: new ReviewSchedule(), reviewRead, reviewSaved, REVIEW_VERSION })`,
);

/**
 * Returns the stored progress file of a version, with the recorded cards added to it.
 * @param {number} version
 */
function storedFile(version) {
    const file = JSON.parse(textOf(`progress-version-${version}.json`));
    // The file of version 1 has a card of its own, whose answers are recorded too.
    const { cards } = JSON.parse(textOf("progress-version-1.json"));
    return { ...file, cards: { ...cards, ...RECORDED.cards, ...file.cards } };
}

for (let version = 1; version <= REVIEW_VERSION; version++) {
    test(`the cards in a file of version ${version} stay due on their dates`, () => {
        const file = storedFile(version);
        const { progress } = reviewRead(JSON.stringify(file));
        for (const [id, { due }] of Object.entries(file.cards)) {
            assert.equal(schedule.when(progress.cards[id]), Date.parse(due), id);
        }
    });

    test(`answers to the cards in a file of version ${version} lead to the recorded dates`, () => {
        let text = JSON.stringify(storedFile(version));
        for (const [id, answers] of Object.entries(RECORDED.answers)) {
            for (const { at, grade, due } of answers) {
                // The file is saved and loaded between answers, so it must accept each new state.
                const { progress, work, challenges, drafts } = reviewRead(text);
                const outcomes = schedule.after(progress.cards[id], Date.parse(at));
                const dates = Object.values(outcomes).map((known) => known.due);
                assert.deepEqual(dates, due, `${id}, answered at ${at}`);
                progress.cards[id] = outcomes[grade];
                text = reviewSaved(progress, { ...work, challenges, drafts });
            }
        }
    });
}
