// Tests of the diagrams in which the reader types the timestamps: exercises 10 and 12. The tables of arrivals in 4.3.1 work the same way.
import assert from "node:assert/strict";
import { navigationsAfter } from "./clock.mjs";
import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import { sweep } from "./sweeps.mjs";

/** @typedef {import("playwright-core").Page} Page */

const LESSON = "ch04-broadcast/4.1-logical-time";
/** The sends and receives in the diagram's order, which the keyboard follows. The program's order differs. */
const IN_TIME = "s1 r1 s2 s3 r2 s4 r3 s5 r4 r5 s6 r6 s7 r7 s8 r8 s9 r9".split(" ");

/** Returns the events and timestamps that an exercise's program prints; it runs the library's clocks. @param {number} number */
function solution(number) {
    const printed = readFileSync(new URL(`../golden/ex${number}.txt`, import.meta.url), "utf8");
    const rows = [...printed.matchAll(/^(\w) (Sends|Receives) (m\d) +(.+)$/gm)];
    assert.equal(rows.length, 18);
    const written = (/** @type {string} */ time) => time.replace("[", "⟨").replace("]", "⟩").replaceAll(" ", "");
    const place = (/** @type {string[]} */ [, , verb, message]) => IN_TIME.indexOf(`${verb[0].toLowerCase()}${message[1]}`);
    rows.sort((one, other) => place(one) - place(other));
    return rows.map(([, node, verb, message, time]) => ({ event: `${node} ${verb.toLowerCase()} ${message}`, time: written(time) }));
}

/** A reader who works on the diagram of one exercise. */
class Student {
    /** @param {Page} page @param {number} number */
    constructor(page, number) {
        this.page = page;
        this.answers = solution(number);
        this.figure = page.locator(`#exercise-${number} + .task > figure`).first();
        this.note = this.figure.locator(".stamps-note");
        this.status = this.figure.getByRole("status");
        this.solved = page.getByLabel(`I have solved exercise ${number}.`);
    }

    /** @param {string} event */
    field(event) {
        return this.figure.getByRole("textbox", { name: event });
    }

    /** Fills in the solution, with these changes. @param {Record<string, string>} [changes] */
    async fill(changes = {}) {
        for (const { event, time } of this.answers) await this.field(event).fill(changes[event] ?? time);
    }

    check() {
        return this.figure.getByRole("button", { name: "Check" }).click();
    }

    /** Returns the events of the fields that match a selector. @param {string} selector */
    async marked(selector) {
        const names = await this.figure.locator(`${selector} > input`).evaluateAll((all) => all.map((one) => one.ariaLabel ?? ""));
        return names.map((name) => /\w \w+ m\d/.exec(name)?.[0]);
    }
}

/** Events, each with a wrong answer and its explanation. @type {Record<number, [string, string, RegExp][]>} */
const MISTAKES = {
    10: [
        ["A sends m1", "0", /forgotten to increment A’s counter\. A’s clock starts at 0/],
        ["A sends m2", "3", /too high\. You may have continued from another node’s counter/],
        ["B receives m1", "1", /forgotten to increment B’s counter, or ignored the message’s timestamp\./],
        ["A receives m7", "4", /have ignored the message’s timestamp\. A’s previous event has the timestamp 3, and the message carries 7\./],
        ["B receives m9", "9", /too low\. You may have taken the message’s timestamp and ignored B’s own clock/],
        ["B receives m9", "19", /added the two timestamps/],
        ["B receives m9", "40", /too high\. B’s previous event .* takes the maximum/],
        ["C sends m6", "six", /a single whole number/],
        ["C sends m6", "6.5", /a single whole number/],
    ],
    12: [
        ["C receives m5", "2,3,1,0", /entry for C is wrong\. You may have forgotten to increment C’s own entry\./],
        ["C receives m5", "2,0,2,0", /entry for B is wrong\. You may have ignored the message’s timestamp\./],
        ["C receives m5", "1,3,2,0", /entry for A is wrong\. You may have taken the message’s timestamp and ignored C’s own clock/],
        ["C receives m5", "2,4,1,0", /entries for B and C are wrong\. You may have incremented B’s entry instead of C’s/],
        ["A receives m7", "4,0,4,0", /merged only the sender’s entry/],
        ["C sends m6", "0,0,3,0", /dropped what C knew/],
        ["C sends m6", "2,3,3", /has 3 entries, but it needs 4/],
        ["C sends m6", "2,-3,3,0", /not a vector of whole numbers/],
    ],
};

/** Returns the answers in a table of arrivals, and a function that checks the entries. @param {string} name */
function arrivalsTable(name) {
    const html = readFileSync(new URL(`../golden/other-arrivals-${name}.md`, import.meta.url), "utf8");
    const headings = [...html.matchAll(/"rowgroup">(.*?)</g)].map(([, heading]) => heading);
    const answers = [...html.matchAll(/<\/td><td>([^<]*)/g)].map(([, answer]) => answer);
    const script = readFileSync(new URL("../../web/review/arrivals.js", import.meta.url), "utf8");
    const ArrivalsChecker = runInNewContext(`${script}; ArrivalsChecker`);
    const checker = new ArrivalsChecker(headings, answers.map((answer, at) => ({ answer, name: `cell ${at}` })));
    return { answers, check: (/** @type {string[]} */ texts) => /** @type {{ is: string, why: string }[]} */ (checker.check(texts)) };
}

/** Tables with one mistake that is carried on correctly: the entries, the marks that they get, and the advice. @type {[string, string, string, RegExp][]} */
const CARRIED_ON = [
    ["causal", "m2 010 - m4 011 - m1 111 - m3 211 -", "✗↑↑✓↑↑↑✓✓✓✓✓", /^m2 does not pass the test yet: no entry of its deps/],
    ["causal", "- 000 m2 m4 001 m2 m1 101 m2 m2,m3 211 -", "✓✓✓✓✓✓✗↑↑↑✓✓", /test the buffer again/],
    ["causal", "- 000 m2 - 000 m2,m4 m4,m1,m2 111 - m3 211 -", "✓✓✓✗↑↑↑✓✓✓✓✓", /^A message passes the test here/],
    ["causal", "- 010 m2 m4 011 m2 m1,m2 121 - m3 221 -", "✓✗✓✓↑✓✓↑✓✓↑✓", /B is too high\. m2 counts only once C has delivered it/],
    ["causal", "- 000 m2 m4 001 - m1 101 - m3 201 -", "✓✓✓✓✓✗↑↑✓✓↑✓", /^m2 stays in the buffer/],
    ["leader", "- 000 - - 000 m4 m1 010 m4 - 010 m3,m4", "✓✓✗✓✓↑↑↑✓↑↑↑", /does not deliver m2 on arrival/],
    ["leader", "- 000 m2 - 000 m2,m4 m1,m2 020 m4 m3,m4 121 -", "✓✓✓✓✓✓✓✓✓✓✗✓", /A is too high\. .* from which the message arrived/],
    ["lamport", "- 010 m2 - 015 m2,m4 m1 115 m2,m4 - 315 m2,m3,m4", "✓✗✓✓↑✓✓↑✓↑↑↑", /B is too low\. The timestamp of m2/],
    ["lamport", "- 030 m2 - 035 m2,m4 m1 135 m2,m4 m2,m3 335 m4", "✓✓✓✓✓✓✓✓✓✗✓✓", /by timestamp, and then by the name/],
];

/** Returns the fields that are too small, cut off their text, or cover something. It runs in the browser. @param {Element} figure */
function misplaced(figure) {
    const inputs = [...figure.querySelectorAll("input")];
    const others = [...inputs, ...figure.querySelectorAll("svg text, .run-mark")];
    // Each event of these runs is one end of an arrow.
    const events = [...figure.querySelectorAll("path")].filter((it) => it.matches(".run-way, .run-head"))
        .map((it) => it.getPointAtLength(0).matrixTransform(it.getScreenCTM() ?? undefined)).sort((a, b) => a.y - b.y);
    return inputs.flatMap((input, at) => {
        const a = input.getBoundingClientRect();
        const { x, y } = events[at];
        const covers = (/** @type {Element} */ other) => {
            const b = other.getBoundingClientRect();
            // A slanting label leaves the corners of its box empty.
            const slack = other.hasAttribute("transform") ? 3 : 0.5;
            return other !== input && Math.min(a.right, b.right) - Math.max(a.left, b.left) > slack && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > slack;
        };
        return [
            a.height < 21 && `is ${a.height} pixels high`,
            input.scrollWidth > input.clientWidth && "cuts off its text",
            (a.left < 0 || a.right > innerWidth) && "is off the screen",
            (Math.abs(a.top + a.height / 2 - y) > 2 || Math.max(a.left - x, x - a.right) > 18) && "is not at its event",
            ...others.filter(covers).map((other) => `covers ${other.ariaLabel ?? other.textContent}`),
        ].filter(Boolean).map((fault) => `${input.ariaLabel} ${fault}`);
    });
}

/**
 * @param {object} tools
 * @param {(path: string, how?: { theme?: string, width?: number }) => Promise<{ page: Page, troubles: string[] }>} tools.open
 * @param {(name: string, body: () => Promise<void>) => Promise<void>} tools.test
 * @param {(page: Page, part?: string) => Promise<string[]>} tools.barriers
 */
export async function testTimestamps({ open, test, barriers }) {
    for (const number of [10, 12]) {
        await test(sweep(`timestamps: exercise ${number} is solved with the keyboard alone`, number === 10), async () => {
            const { page, troubles } = await open(LESSON);
            const student = new Student(page, number);
            const address = page.url();
            await student.field("A sends m1").focus();
            for (const key of ["s", "?", "/", "ArrowLeft", "ArrowRight", "ControlOrMeta+a", "Delete"]) await page.keyboard.press(key);
            for (const [at, { time }] of student.answers.entries()) {
                assert.equal(await student.solved.isChecked(), false);
                const entries = time.match(/\d+/g) ?? [];
                const ways = number === 10 ? [time, ` ${time} `] : [entries.join(), `[${entries.join(" ")}]`, `⟨${entries.join(", ")}⟩`, `<${entries.join(".")}>`, entries.join("")];
                await page.keyboard.type(ways[at % ways.length]);
                await page.keyboard.press(at % 2 === 0 ? "Tab" : "Enter");
            }
            assert.equal(await student.status.innerText(), "✓ Every timestamp is right.");
            assert.ok(await student.solved.isChecked());
            assert.equal(await page.locator(".progress-tick input:checked").count(), 1);
            await page.keyboard.press("Tab");
            assert.deepEqual(await navigationsAfter(page, "ArrowRight"), []);
            assert.equal(page.url(), address);
            await page.reload();
            assert.match(await student.field("A sends m1").inputValue(), /1/, "the answers survive a reload");
            assert.deepEqual(troubles, []);
        });

        await test(sweep(`timestamps: exercise ${number} explains each mistake without giving the answer`, number === 12), async () => {
            const student = new Student((await open(LESSON)).page, number);
            await student.fill();
            for (const [event, typed, why] of MISTAKES[number]) {
                const right = student.answers.find((answer) => answer.event === event)?.time ?? "";
                await student.field(event).fill(typed);
                await student.field(event).press("Enter");
                const note = await student.note.innerText();
                assert.match(note, why);
                assert.match((await student.status.textContent()) ?? "", why, "a screen reader is told");
                assert.ok(!note.replace("adds 1", "").match(/⟨.*?⟩|\d+/g)?.includes(right), note);
                assert.deepEqual(await student.marked(":has(> [aria-invalid=true])"), [event]);
                await student.field(event).fill(right);
            }
            assert.equal(await student.solved.isChecked(), false);
        });
    }

    await test("timestamps: a mistake is told apart from the timestamps that inherit it", async () => {
        const student = new Student((await open(LESSON)).page, 10);
        await student.fill({ "A receives m7": "4", "A sends m8": "5", "B receives m8": "6", "B receives m9": "9", "D receives m6": "" });
        await student.check();
        assert.equal(await student.status.innerText(), "13 right (✓), 1 wrong (✗), 3 wrong only because of an earlier mistake (↑), 1 still to fill in.");
        assert.deepEqual(await student.marked(":focus-within"), ["A receives m7"]);
        assert.deepEqual(await student.marked(".stamps-cause"), ["A sends m3", "C sends m7"]);
        await student.field("B receives m9").focus();
        assert.match(await student.note.innerText(), /inherits the mistake at “A receives m7 from C”/);
        await student.field("A receives m7").fill("8");
        await student.check();
        assert.match(await student.note.innerText(), /that you have since changed\. A’s previous event has the timestamp 8/);
        await student.field("A receives m7").fill("");
        await student.check();
        assert.match(await student.note.innerText(), /^\D*depends on “A receives m7 from C”\D*$/, "the empty field’s timestamp is not revealed");
    });

    await test("arrivals: a table is filled in on a phone, and shows the tests of each row that is right", async () => {
        const { page, troubles } = await open("ch04-broadcast/4.3-ordering", { width: 390 });
        await page.getByText("Fill in the tables for other arrivals").click();
        const form = page.locator(".arrivals.stamps").first();
        const enter = async (/** @type {string[]} */ entries) => {
            for (const [at, entry] of entries.entries()) await form.getByRole("textbox").nth(at).fill(entry);
            await form.getByRole("button", { name: "Check" }).click();
            return form.getByRole("status").innerText();
        };
        assert.doesNotMatch(await form.innerText(), /yes|m1, m2/);
        const start = ["-", "0,0,0", "m2", "4", "[0, 0, 1]", "2"];
        assert.equal(await enter([...start, "m2 m1", "1,1,1", "?"]), "7 right (✓), 2 wrong (✗), 3 still to fill in.");
        assert.match(await form.locator(".stamps-note").innerText(), /in the order of their delivery/);
        assert.deepEqual((await form.innerText()).match(/m\d(?=:)/g), ["m2", "m4", "m2"]);
        assert.deepEqual(await barriers(page, ".arrivals"), []);
        assert.equal(await enter([...start, "m1, m2", "111", "none", "m3", "2 1 1", "–"]), "✓ Every entry is right.");
        assert.equal(await page.locator(".progress-tick input:checked").count(), 0);
        const last = page.locator(".arrivals.stamps").last();
        await last.getByRole("button", { name: "Show the answers" }).click();
        assert.match(await last.innerText(), /m3, m2/);
        const overflows = await page.locator(".arrivals .table-wrapper").evaluateAll((all) => all.map((it) => it.scrollWidth > it.clientWidth));
        assert.deepEqual(overflows, Array(7).fill(false));
        assert.deepEqual(troubles, []);
    });

    await test("arrivals: a mistake gets its own advice, and the entries that inherit it are told apart", async () => {
        /** @type {Record<string, string>} */
        const marks = { right: "✓", wrong: "✗", follows: "↑" };
        for (const [name, entries, expected, advice] of CARRIED_ON) {
            const verdicts = arrivalsTable(name).check(entries.split(" "));
            assert.equal(verdicts.map(({ is }) => marks[is]).join(""), expected, entries);
            const first = verdicts.findIndex(({ is }) => is === "wrong");
            assert.match(verdicts[first].why, advice);
            for (const { why } of verdicts.filter(({ is }) => is === "follows")) assert.ok(why.includes(`“cell ${first}”`), why);
        }
        // In an empty table, the checker's rules fill every gap. If they disagreed with the
        // algorithms, some wrong entry would seem to inherit a mistake, or get no true advice.
        for (const name of ["causal", "leader", "lamport"]) {
            const { answers, check } = arrivalsTable(name);
            for (const [at, answer] of answers.entries()) {
                for (const text of [answer, "m1", "m2", "m3", "m4", "-", "999"]) {
                    const { is, why } = check(answers.map(() => "").with(at, text))[at];
                    assert.equal(is === "right", text === answer.replace("–", "-") || text === answer, `${name}, ${at}: ${text}`);
                    assert.ok(is !== "follows" && !why.includes("undefined"), `${name}, ${at}: ${text}: ${why}`);
                }
            }
        }
    });

    await test("exercise 18: the page checks parts (b) to (d)", async () => {
        const { page } = await open("ch06-consensus/6.2-raft");
        const form = page.locator("#check-exercise-18");
        await form.getByText("Check your answers").click();
        const marks = async (/** @type {string[]} */ answers) => {
            for (const [index, answer] of answers.entries()) await form.getByRole("textbox").nth(index).fill(answer);
            await form.getByRole("button", { name: "Check" }).click();
            return (await form.getByRole("status").allInnerTexts()).map((says) => says.trim()[0]).join("");
        };
        assert.equal(await marks(["1", "2", " 2", "c and B", "4, 3, 2", "4"]), "✓✓✓✓✓✓");
        assert.equal(await marks(["2", "4", "3", "C", "4 3", "2"]), "✗✗✗✗✗✗");
    });

    for (const [theme, width] of /** @type {const} */ ([["light", 1280], ["navy", 390]])) {
        await test(sweep(`timestamps: the fields are at their events, cover nothing, and are not printed (${theme}, ${width} pixels)`, theme === "navy"), async () => {
            const { page } = await open(LESSON, { theme, width });
            for (const number of [10, 12]) {
                const student = new Student(page, number);
                await student.fill({ "B receives m9": "0" });
                await student.check();
                assert.deepEqual(await student.figure.evaluate(misplaced), []);
                const [note, bar] = await Promise.all([student.note, student.figure.locator(".stamps-bar")].map((part) => part.boundingBox()));
                assert.ok(note && bar && note.x >= 0 && note.x + note.width <= width && note.y + note.height <= bar.y, JSON.stringify([note, bar]));
            }
            assert.deepEqual(await barriers(page, ".stamps"), []);
            const student = new Student(page, 10);
            await student.field("A receives m7").fill("4");
            await student.field("A receives m7").press("Enter");
            await student.field("A sends m8").click({ force: true });
            assert.ok(await student.field("A sends m8").evaluate((it) => it === document.activeElement), "a tap reaches a field behind the note");
            await page.emulateMedia({ media: "print" });
            assert.equal(await page.locator(".stamps :is(input, button, p):visible").count(), 0);
            assert.equal(await page.locator(".stamps svg:visible").count(), 2);
        });
    }
}
