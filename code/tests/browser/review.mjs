// A reader's weeks with the notebook: reading, answering, forgetting, and moving to another browser.
// @ts-check
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { sweep } from "./sweeps.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("./labs.mjs").Open} Open */
/** @typedef {import("./labs.mjs").Test} Test */
/** @typedef {import("./labs.mjs").Each} Each */
/** @typedef {import("./labs.mjs").Barriers} Barriers */

const LESSON = "ch01-introduction/1.1-about-distributed-systems";
const MINUTE = 60_000;
const DAY = 86_400_000;
const START = Date.parse("2026-10-05T09:00:00");

/** A question as shown: its text, the rows of its table, its run in words, and the choices. @typedef {{ question: string, rows: string[][], run: string[], offered: string[] }} Shown */

/** Returns each event of a run with its causal past, itself included. It follows the arrows, and uses no clock. @param {string[]} run */
function pasts(run) {
    /** @type {Map<string, Set<string>>} */
    const all = new Map();
    /** The past of each node so far, and of each packet. @type {Record<string, Set<string>>} */
    const known = {};
    for (const says of run) {
        const [, event, node, what, name, other] = /^(.*: (.) (sends|receives) (\w+)) (?:to|from) (.)/.exec(says) ?? [];
        if (!event) continue;
        known[node] = new Set([event, ...(known[node] ?? []), ...(what === "receives" ? known[name + other + node] : [])]);
        if (what === "sends") known[name + node + other] = known[node];
        all.set(event, known[node]);
    }
    return all;
}

/**
 * The questions that are made anew, each with its page, and with what a reader would answer who knows the algorithm. Where this
 * takes more than a few lines, the test learns the answer from the page.
 * @type {[string, string, ((shown: Shown) => string[])?][]}
 */
const FRESH = [
    ["fresh-fifo-delivered", "ch02-models/2.4-fifo-links", ({ question, run }) => {
        const [, message, at] = /B receives (\w+) at (\S+ ms)/.exec(question) ?? [];
        const until = run.findLastIndex((says) => says.startsWith(`${at}: B receives ${message} `));
        const sent = run.flatMap((says) => /A sends (\w+) to B/.exec(says)?.[1] ?? []).filter((message, at, all) => all.indexOf(message) === at);
        const received = run.slice(0, until + 1).flatMap((says) => /B receives (\w+)/.exec(says)?.[1] ?? []);
        const missing = sent.findIndex((message) => !received.includes(message));
        return sent.slice(0, missing < 0 ? sent.length : missing);
    }],
    ["fresh-lamport", "ch04-broadcast/4.1-logical-time", ({ question, run }) => {
        const [, asked, message, at] = /in which (.) receives (.*) at (.*)\?/.exec(question) ?? [];
        /** @type {Record<string, number>} */
        const counters = {};
        /** @type {Record<string, number>} */
        const carried = {};
        let before = "";
        for (const says of run) {
            const [, when, node, what, name, other] = /^(.*): (.) (sends|receives) (\w+) (?:to|from) (.)/.exec(says) ?? [];
            if (!when) continue;
            if (what === "receives") counters[node] = Math.max(counters[node] ?? 0, carried[name + other + node]);
            // Several packets of one sending are a single event.
            const event = [when, node, what, name].join();
            if (event !== before) counters[node] = (counters[node] ?? 0) + 1;
            before = event;
            if (what === "sends") carried[name + node + other] = counters[node];
            if (what === "receives" && node === asked && name === message && when === at) return [String(counters[node])];
        }
        return [];
    }],
    ["fresh-vectors", "ch04-broadcast/4.1-logical-time", ({ question, run, offered }) => {
        const past = pasts(run).get(/“(.*)”/.exec(question)?.[1] ?? "");
        return offered.filter((event) => past?.has(event));
    }],
    ["fresh-vector-timestamp", "ch04-broadcast/4.1-logical-time", ({ question, run }) => {
        const [, node, message, at] = /in which (.) receives (.*) at (.*)\?/.exec(question) ?? [];
        const past = [...(pasts(run).get(`${at}: ${node} receives ${message}`) ?? [])];
        return [`⟨${["A", "B", "C"].map((name) => past.filter((event) => event.includes(`: ${name} `)).length)}⟩`];
    }],
    ["fresh-causal-order", "ch04-broadcast/4.3-ordering"],
    ["fresh-dependencies", "ch04-broadcast/4.3-ordering"],
    ["fresh-total-order", "ch04-broadcast/4.3-ordering", ({ rows }) =>
        rows.sort((a, b) => Number(a[2]) - Number(b[2]) || a[1].localeCompare(b[1])).map(([message]) => message)],
    ["fresh-candidates", "ch06-consensus/6.2-raft", ({ question, rows }) => {
        // The last term, and then the length, in one number.
        const logs = rows.map(([node, log]) => ({ node, rank: log === "none" ? 0 : 100 * Number(log.split(", ").at(-1)) + log.split(", ").length }));
        const wins = (/** @type {number} */ own) => logs.filter(({ rank }) => rank <= own).length >= 3;
        return logs.filter(({ node, rank }) => node !== question[0] && wins(rank)).map(({ node }) => node);
    }],
    ["fresh-committed", "ch06-consensus/6.2-raft", ({ question, rows }) => {
        const [, term, log, before] = /in term (\d+).*the terms (.*), and it knew (\d+)/.exec(question) ?? [];
        const held = rows.map(([, length]) => length).sort((a, b) => Number(b) - Number(a))[2];
        return [log.split(", ")[Number(held) - 1] === term ? held : before];
    }],
    ["fresh-history", "ch07-replica-consistency/7.2-linearizability"],
];

/**
 * Generates many questions of one kind, and returns each with its answer, the rings in its picture, and the event that the run in words
 * calls circled. A ring is described by its node and the arrows that it touches. It runs in the browser.
 * @param {string} id
 */
async function circled(id) {
    const fresh = (0, eval)("FRESH").find((/** @type {{ id: string }} */ fresh) => fresh.id === id);
    const engine = await /** @type {any} */ (window).labEngine(fresh.chapter);
    const tasks = Array.from({ length: 40 }, (_, seed) => fresh.ask(engine, seed)).filter(Boolean);
    return tasks.map(({ question, choices, answer, shows: [figure] }) => {
        document.querySelector(".review-box")?.replaceChildren(figure);
        const rings = [...figure.querySelectorAll(".review-ring")].map((ring) => {
            const [x, y] = [ring.cx.baseVal.value, ring.cy.baseVal.value];
            const node = figure.querySelector(`.run-name[x="${x}"]`)?.textContent;
            const ends = [...figure.querySelectorAll(".run-way, .run-request")].flatMap((path) => {
                const label = figure.querySelector(`text[data-index="${path.parentElement.dataset.index}"]`)?.textContent;
                // A line ends inside its arrowhead, and the arrow of a request ends just before the lifeline.
                const [starts, stops] = [0, path.getTotalLength()].map((along) => path.getPointAtLength(along)).map((at) => [at.x - x, at.y - y]);
                if (path.matches(".run-request")) return Math.abs(starts[0]) < 20 && starts[1] === 0 ? [label.replace("broadcast", "broadcasts")] : [];
                return Math.hypot(...starts) < 1 ? [`sends ${label}`] : Math.hypot(...stops) < 3.5 ? [`receives ${label}`] : [];
            });
            return { node, ends, choice: ring.dataset.choice };
        });
        const run = [...figure.querySelectorAll("li")].map((item) => item.firstChild.textContent);
        return { question, run, offered: choices, answer, rings, inWords: figure.querySelector("li:has(strong)")?.textContent };
    });
}

/** Opens another page of the notebook in the same browser. @param {Page} page @param {string} path */
async function visit(page, path) {
    await page.goto(new URL(`${await page.evaluate("path_to_root")}${path}.html`, page.url()).href);
}

/** Returns the stored progress. @param {Page} page */
const remembered = (page) => page.evaluate(() => JSON.parse(localStorage.getItem("notebook-progress") ?? "null"));

/** Reads a page from its first to its last heading. @param {Page} page */
async function read(page) {
    for (const heading of await page.locator("main h2").all()) {
        await heading.scrollIntoViewIfNeeded();
        await heading.evaluate((it) => new Promise((seen) => new IntersectionObserver(() => seen()).observe(it)));
    }
}

/**
 * Answers all that is asked, and returns the questions, each once.
 * @param {Page} page @param {(question: string) => string} grade
 */
async function answerAll(page, grade) {
    const box = page.locator(".review-box");
    const asked = new Set();
    const show = box.getByRole("button", { name: "Show the answer" });
    const rest = page.getByText(/The next question comes in|Pick a chapter to begin/);
    for (let i = 0; i < 50; i += 1) {
        await show.or(rest).waitFor();
        if (await rest.isVisible()) return [...asked];
        const question = await box.locator(".review-question").innerText();
        asked.add(question);
        await show.click();
        await box.getByRole("button", { name: grade(question) }).click();
    }
    throw new Error("the review asks for ever");
}

/**
 * @param {object} tools
 * @param {Open} tools.open
 * @param {Test} tools.test
 * @param {Each} tools.each
 * @param {Barriers} tools.barriers
 */
export async function testReview({ open, test, each, barriers }) {
    await test("review: over six weeks, what is known comes less and less often, and what is forgotten every day", async () => {
        const { page, troubles } = await open("review");
        await page.clock.setFixedTime(START);
        assert.deepEqual(await answerAll(page, () => "Good"), [], "nothing was read yet");
        await visit(page, LESSON);
        await read(page);
        const questions = await page.locator("details.check > summary").allInnerTexts();
        await page.clock.setFixedTime(START + 10 * MINUTE);
        await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
        await page.locator("#mdbook-sidebar a.active .progress-mark").waitFor();
        /** On which days each question was asked. @type {Record<string, number[]>} */
        const days = Object.fromEntries(questions.map((question) => [question, []]));
        const [hard] = questions;
        await visit(page, "review");
        for (let day = 0; day < 42; day += 1) {
            await page.clock.setFixedTime(START + day * DAY);
            // The page was left open, and its reader comes back to it.
            await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
            let isForgotten = false;
            // It is forgotten once a day, and known some minutes later.
            const asked = await answerAll(page, (question) => {
                if (question !== hard || isForgotten) return "Good";
                isForgotten = true;
                return "Forgotten";
            });
            asked.forEach((question) => days[question].push(day));
        }
        for (const question of questions) {
            const own = days[question];
            assert.equal(own[0], 0, question);
            const gaps = own.slice(1).map((day, i) => day - own[i]);
            if (question === hard) {
                assert.ok(own.length > 20, `${question}: ${own}`);
            } else {
                assert.ok(own.length >= 3 && own.length <= 6, `${question}: ${own}`);
                assert.ok(gaps.every((gap, i) => i === 0 || gap > gaps[i - 1]), `${question}: ${own}`);
            }
        }
        assert.deepEqual(troubles, []);
    });

    await test("review: a newcomer picks a chapter, and its questions return", async () => {
        const { page, troubles } = await open("review");
        await page.clock.setFixedTime(START);
        await page.getByRole("button", { name: "6. Consensus" }).click();
        assert.match(await page.locator(".review-left").innerText(), /^6\.1 /);
        assert.deepEqual((await remembered(page))?.read ?? {}, {}, "looking marks nothing as read");
        await page.getByRole("button", { name: "1. Introduction" }).press("Enter");
        assert.equal(await page.locator(":focus").innerText(), "Show the answer");
        const asked = await answerAll(page, () => "Good");
        assert.deepEqual(Object.keys((await remembered(page)).read).map((path) => path.split(/[/-]/)[2]), ["1.1", "1.2", "1.3"]);
        await page.clock.setFixedTime(START + 30 * DAY);
        await page.reload();
        await page.getByText(`${asked.length} questions left`).waitFor();
        assert.deepEqual(troubles, []);
    });

    await test("review: the keys 1 to 4 grade an answer, and the arrow keys do not turn the page", async () => {
        const { page } = await open("review");
        await page.getByRole("button", { name: "1. Introduction" }).click();
        await page.keyboard.press("3");
        assert.deepEqual((await remembered(page))?.cards ?? {}, {}, "no grade before the answer is shown");
        await page.getByRole("button", { name: "Show the answer" }).click();
        for (const key of ["ArrowRight", "ArrowLeft", "3"]) await page.keyboard.press(key);
        await page.getByRole("button", { name: "Show the answer" }).waitFor();
        assert.equal(Object.keys((await remembered(page)).cards).length, 1);
        assert.match(page.url(), /review\.html/);
    });

    await test("review: a reader can leave out what goes beyond the course", async () => {
        const { page } = await open("review");
        const count = async () => parseInt(await page.getByRole("button", { name: "6. Consensus" }).locator("small").innerText());
        const all = await count();
        await page.getByLabel("Leave out the questions").check();
        await page.reload();
        const fewer = await count();
        const beyond = await page.evaluate("notebookCards.cards.filter((card) => card.beyond && card.section.startsWith('6.')).map((card) => card.link)");
        assert.equal(all - fewer, beyond.length);
        assert.ok(fewer > 10 && ["paxos", "leases", "beyond-the-course"].every((name) => beyond.join().includes(name)));
    });

    await test("review: a reader can lift the daily limit on new questions", async () => {
        const { page } = await open("review");
        const cards = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`gone-${i}`, { due: "2100-01-01T00:00:00Z", scheduled_days: 9, first: START }]));
        await page.clock.setFixedTime(START);
        await page.evaluate((progress) => localStorage.setItem("notebook-progress", progress), JSON.stringify({ version: 1, read: { [LESSON]: 1 }, cards }));
        await page.reload();
        await page.getByText("20 new questions a day, and 4 more are waiting").waitFor();
        await page.getByRole("button", { name: "Ask the new questions now" }).click();
        await page.getByRole("button", { name: "Show the answer" }).waitFor();
        assert.equal((await answerAll(page, () => "Good")).length, 4);
        assert.ok("gone-0" in (await remembered(page)).cards, "the history of a retired card is kept");
    });

    await test("progress: a section that was only scrolled through is not read, and one that was read on two days is", async () => {
        const { page } = await open("introduction");
        const mark = page.locator("#mdbook-sidebar a.active .progress-mark");
        /** The reader looks up after so many minutes. @param {number} minutes */
        const after = async (minutes) => {
            await page.clock.setFixedTime(START + minutes * MINUTE);
            await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
        };
        await page.clock.setFixedTime(START);
        await visit(page, LESSON);
        await read(page);
        await after(0.2);
        assert.equal(await mark.count(), 0, "nobody reads it in 12 seconds");
        await visit(page, "introduction");
        await page.clock.setFixedTime(START + DAY);
        await visit(page, LESSON);
        await after(DAY / MINUTE + 0.1);
        assert.equal(await mark.count(), 0, "the night does not count");
        // All headings were seen on the first day.
        await after(DAY / MINUTE + 10);
        await mark.waitFor();
        assert.deepEqual((await remembered(page)).begun, {});
    });

    await test("review: a card leads to its section and to its live picture", async () => {
        const { page } = await open("ch03-time/3.2-clock-synchronisation");
        await page.getByLabel("I have read this section").check();
        await visit(page, "review");
        await page.getByRole("button", { name: "Show the answer" }).click();
        const [paragraph, lab] = await page.locator(".review-links a").evaluateAll((all) => all.map((one) => /** @type {HTMLAnchorElement} */ (one).href));
        await page.goto(paragraph);
        const inSight = await page.locator("main p").evaluateAll((all) => all.some((one) => {
            const { top, bottom } = one.getBoundingClientRect();
            return one.textContent?.includes("The client sends a request at time") && top > 0 && bottom < innerHeight;
        }));
        assert.ok(inSight && paragraph.endsWith("#estimating-the-skew"), paragraph);
        await page.goto("about:blank");
        await page.goto(lab);
        await page.locator("#lab-clock-sync.lab-live").waitFor();
    });

    await each(FRESH, ([id, path, solve]) =>
        test(sweep(`review: ${id} knows the answer to a new run`, id === "fresh-lamport"), async () => {
            const { page, troubles } = await open("review");
            const box = page.locator(".review-box");
            const choices = box.getByRole("group", { name: "Answers" }).getByRole("button");
            /** Asks this question alone, and says what is made of the answer. @param {(shown: Shown) => string[]} solve */
            const ask = async (solve) => {
                // All other questions of the page have been answered.
                /** @type {string[]} */
                const ids = await page.evaluate("[...notebookCards.cards, ...FRESH].map(({ id }) => id)");
                const known = { due: "2100-01-01T00:00:00Z", scheduled_days: 9, first: 0 };
                const cards = Object.fromEntries(ids.filter((other) => other !== id).map((other) => [other, known]));
                const progress = JSON.stringify({ version: 1, read: { [path]: 1 }, cards });
                await page.evaluate((progress) => localStorage.setItem("notebook-progress", progress), progress);
                await page.reload();
                await choices.first().waitFor();
                assert.ok(await box.locator("svg, .lab-lanes").first().isVisible(), "the question has a diagram");
                const rows = await box.locator("tbody tr").evaluateAll((rows) => rows.map((row) => [...row.children].map((cell) => cell.textContent ?? "")));
                const run = await box.locator("figure li").evaluateAll((all) => all.map((one) => one.firstChild?.textContent ?? ""));
                const answer = solve({ question: await box.locator(".review-question").innerText(), rows, run, offered: await choices.allInnerTexts() });
                for (const choice of answer) await choices.getByText(choice, { exact: true }).click();
                assert.equal(await box.locator(".review-ring[data-choice]:visible").count(), id === "fresh-vectors" ? answer.length : 0);
                const done = choices.filter({ hasText: "Check my answer" });
                if ((await done.count()) > 0) await done.click();
                return box.getByText(/^(✓|✗)/).innerText();
            };
            // The same run each time.
            await page.addInitScript(() => {
                Math.random = () => 0.271;
            });
            if (!solve) {
                /** @type {string[]} */
                let answer = [];
                const said = await ask(({ question, offered }) => {
                    answer = question.includes("in that order") ? offered.reverse() : offered.slice(-1);
                    return answer;
                });
                answer = /The answer is: (.*)\.$/.exec(said)?.[1].split(", ") ?? answer;
                assert.match(await ask(() => answer), /^✓/);
            } else {
                assert.match(await ask(solve), /^✓/);
            }
            assert.match(await box.getByRole("link", { name: "Read it again" }).getAttribute("href") ?? "", /\.html#[a-z]+-/);
            await box.getByRole("button", { name: "Good" }).click();
            await box.getByText("The next question comes in").waitFor();
            assert.deepEqual(troubles, []);
        }),
    );

    await test("review: each generated question names a heading of its lesson", async () => {
        const { page } = await open("review");
        await page.locator(".review-file").waitFor();
        for (const { page: path, see } of await page.evaluate("FRESH.map(({ page, see }) => ({ page, see }))")) {
            const html = await (await page.request.get(new URL(`${path}.html`, page.url()).href)).text();
            assert.ok(new RegExp(`<h[23] id="${see}"`).test(html), `${path} has no heading ${see}`);
        }
    });

    await each(["fresh-fifo-delivered", "fresh-lamport", "fresh-vectors", "fresh-vector-timestamp", "fresh-dependencies"], (id) =>
        test(sweep(`review: ${id} circles the event that it asks about, and its answer is for that event`, id === "fresh-lamport"), async () => {
            const { page } = await open("review");
            await page.locator(".review-chapters").waitFor();
            const tasks = await page.evaluate(circled, id);
            assert.ok(tasks.length >= 5, `${tasks.length} questions`);
            const solve = FRESH.find(([other]) => other === id)?.[2];
            for (const { question, run, offered, answer, rings, inWords } of tasks) {
                if (solve) assert.deepEqual(answer, solve({ question, run, offered, rows: [] }), question);
                assert.equal(rings.filter(({ choice }) => !choice).length, 1, question);
                for (const { node, ends, choice } of rings) {
                    const [, at, verb, message] = /(\w) (sends|receives|broadcasts) (\w+)/.exec(choice ?? question.split("circled event")[1]) ?? [];
                    assert.ok(node === at && ends.includes(`${verb} ${message}`), `${choice ?? question}: the ring is at ${node}, on ${ends}`);
                    if (!choice) assert.match(inWords, new RegExp(`^${/[\d.]+ ms/.exec(question)?.[0] ?? ".*"}: ${at} .*${message}.*circled`));
                }
            }
        }),
    );

    await test("review: the questions on Raft's logs span terms, and often defeat the rules of thumb", async () => {
        const { page } = await open("review");
        await page.locator(".review-chapters").waitFor();
        const rulesOfThumb = {
            "fresh-candidates": ({ question, rows }) => rows.filter(([node, log]) => node !== question[0] && rows.filter(([, other]) => other.split(/\d+/).length <= log.split(/\d+/).length).length >= 3).map(([node]) => node),
            "fresh-committed": ({ rows }) => [rows.map(([, length]) => length).sort()[2]],
        };
        for (const [id, guess] of Object.entries(rulesOfThumb)) {
            const tasks = await page.evaluate(async (id) => {
                const [{ ask }, engine] = [(0, eval)("FRESH").find((it) => it.id === id), await window.labEngine("consensus")];
                return Array.from({ length: 12 }, (_, seed) => ask(engine, seed)).filter(Boolean).map(({ question, answer, shows: [figure] }) =>
                    ({ question, answer, rows: [...figure.querySelectorAll("tbody tr")].map((row) => [...row.children].map((cell) => cell.textContent)) }));
            }, id);
            for (const task of tasks) assert.deepEqual(task.answer, FRESH.find(([other]) => other === id)[2](task), task.question);
            const traps = tasks.filter((task) => guess(task).join() !== task.answer.join()).length;
            assert.ok(tasks.length >= 9 && traps >= 3, `${id}: ${traps} traps in ${tasks.length} questions`);
        }
    });

    await test("progress: an exercise whose number counts only on its page does not tick the course's", async () => {
        const { page } = await open("ch02-models/2.4-fifo-links");
        await page.route("**/2.4-fifo-links.html", async (route) => {
            const response = await route.fetch();
            await route.fulfill({ response, body: (await response.text()).replace(">Exercise 4:", '><span class="own-number"></span>Exercise 4:') });
        });
        await page.reload();
        const box = page.getByLabel("I have solved exercise 4.");
        await box.check();
        await page.reload();
        assert.ok(await box.isChecked());
        await page.unrouteAll();
        await page.reload();
        assert.ok(!(await box.isChecked()));
    });

    await test("progress: exercises, challenges and the place where the reader stopped are on the first page", async () => {
        const { page } = await open("ch02-models/2.4-fifo-links");
        assert.equal(await page.locator(".progress-mark").count(), 0);
        await page.getByLabel("I have solved exercise 4.").check();
        await page.evaluate(() => localStorage.setItem("lab-fifo-link", '["fifo-in-order"]'));
        // The reader has also dragged an arrow. Browsers list keys in any order, and the worst one puts this key first.
        await page.addInitScript(() => {
            localStorage.setItem("lab-dragged", "yes");
            const keys = Object.keys;
            Object.keys = (/** @type {object} */ of) => (of === localStorage ? keys(of).sort() : keys(of));
        });
        await page.locator("#the-algorithm").scrollIntoViewIfNeeded();
        await page.evaluate(() => document.getElementById("the-algorithm")?.scrollIntoView());
        await visit(page, "introduction");
        const start = page.locator(".progress-start");
        assert.match(await start.innerText(), /FIFO links: The link in action\s+0 of \d+ sections read, 1 exercise solved, 1 challenge of the live labs met\./);
        assert.equal(await page.locator("#mdbook-sidebar .progress-mark").getAttribute("aria-label"), "(1 exercise solved, 1 challenge met)");
        await start.getByRole("link", { name: "FIFO links" }).click();
        await page.waitForURL("**/2.4-fifo-links.html#the-algorithm");
    });

    await test("progress: a file takes all of it to another browser, and a broken one says what is wrong", async () => {
        const { page } = await open(LESSON);
        await page.getByLabel("I have read this section").check();
        await page.evaluate(() => localStorage.setItem("lab-raft", '["raft-second-term"]'));
        await visit(page, "review");
        await answerAll(page, () => "Easy");
        await page.getByText("Your progress as a file").click();
        const downloads = page.waitForEvent("download");
        await page.getByRole("button", { name: "Save to a file" }).click();
        const text = await readFile(await (await downloads).path(), "utf8");
        const before = await remembered(page);

        const { page: other } = await open("review");
        /** Loads a file and waits for the message: the one about the file before may still be there. @param {string} content @param {RegExp} says */
        const load = async (content, says) => {
            await other.getByLabel("File with your progress").setInputFiles({ name: "mine.json", mimeType: "application/json", buffer: Buffer.from(content) });
            return other.locator(".review-message").filter({ hasText: says }).innerText();
        };
        const file = JSON.parse(text);
        const [id] = Object.keys(file.cards);
        /** @type {[string, RegExp][]} */
        const broken = [
            [text.slice(0, text.length / 2), /not saved by this page, or it is damaged/],
            ["[1, 2]", /not saved by this page\. Nothing/],
            [JSON.stringify({ ...file, version: 4 }), /version 4, and this copy of the notebook reads versions 1 to 3 only/],
            [JSON.stringify({ ...file, read: { [LESSON]: "yesterday" } }), /read, "ch01.*this is not a time: "yesterday"/],
            [JSON.stringify({ ...file, cards: { [id]: { ...file.cards[id], due: "soon" } } }), /cards, ".*this is not the state of a question/],
        ];
        for (const [content, says] of broken) {
            assert.match(await load(content, says), /mine\.json.*Nothing was changed/s);
            assert.deepEqual((await remembered(other))?.cards ?? {}, {});
        }
        await load(text, /mine\.json is loaded: 1 section read/);
        const after = await remembered(other);
        for (const part of ["read", "solved", "cards"]) assert.deepEqual(after[part], before[part], part);
        assert.equal(await other.evaluate(() => localStorage.getItem("lab-raft")), '["raft-second-term"]');
        await other.getByText("The next question comes in").waitFor();
    });

    await test("progress: without storage, the notebook works and says that it forgets", async () => {
        const { page, troubles } = await open("introduction");
        await page.addInitScript(() => {
            Object.defineProperty(window, "localStorage", { get: () => { throw new DOMException("blocked", "SecurityError"); } });
        });
        await visit(page, LESSON);
        await page.getByLabel("I have read this section").check();
        await page.locator("#mdbook-sidebar a.active .progress-mark").waitFor();
        await page.getByText("This browser does not store your progress").waitFor();
        await visit(page, "review");
        await page.getByText("Pick a chapter to begin").waitFor();
        await page.getByText("This browser does not store your progress").waitFor();
        assert.deepEqual(troubles.filter((trouble) => !/blocked/.test(trouble)), []);
    });

    await testKeeping({ open, test });

    await each(["light", "navy"], (theme) =>
        test(sweep(`review: all can read it, and it fits a phone (${theme})`, theme === "navy"), async () => {
            const { page } = await open(LESSON, { theme, width: 390 });
            await page.getByLabel("I have read this section").check();
            await visit(page, "review");
            await page.getByRole("button", { name: "Show the answer" }).click();
            assert.deepEqual(await barriers(page), []);
            const [content, screen] = await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.clientWidth]);
            assert.ok(content <= screen, `${content} pixels on ${screen}`);
        }),
    );
}

/**
 * Progress among browsers that delete it, wrong clocks, and other tabs.
 * @param {{ open: Open, test: Test }} tools
 */
async function testKeeping({ open, test }) {
    /** Opens the review of a reader who has read one section. */
    const begin = async () => {
        const opened = await open(LESSON);
        await opened.page.clock.setFixedTime(START);
        await opened.page.getByLabel("I have read this section").check();
        await visit(opened.page, "review");
        return opened;
    };
    /** @param {Page} page @param {Buffer} buffer */
    const load = async (page, buffer) => {
        await page.getByLabel("File with your progress").setInputFiles({ name: "mine.json", mimeType: "application/json", buffer });
        await page.getByText("mine.json is loaded").waitFor();
    };
    /** Returns the stored progress as the text of a file. @param {Page} page @param {object} [changes] to each question */
    const asFile = async (page, changes) => {
        const progress = await remembered(page);
        const cards = Object.fromEntries(Object.entries(progress.cards).map(([id, known]) => [id, { ...known, ...changes }]));
        return JSON.stringify({ what: "progress in Distributed Systems, runnable", ...progress, cards, challenges: {} });
    };

    await test("progress: the browser is asked to keep it, and the reader is reminded to save it at most once a week", async () => {
        const { page } = await begin();
        await page.evaluate(() => {
            navigator.storage.persist = async () => Boolean(document.body.dataset.asked = "yes");
        });
        await answerAll(page, () => "Good");
        assert.equal(await page.locator("body").getAttribute("data-asked"), "yes");
        const save = page.getByRole("button", { name: "Save a copy" });
        const downloads = page.waitForEvent("download");
        await save.click();
        assert.deepEqual(JSON.parse(await readFile(await (await downloads).path(), "utf8")).cards, (await remembered(page)).cards);
        for (const [day, reminders] of [[6, 0], [60, 1]]) {
            await page.clock.setFixedTime(START + day * DAY);
            await page.reload();
            assert.equal((await answerAll(page, () => "Good")).length, 4);
            assert.equal(await save.count(), reminders, `day ${day}`);
        }
        await visit(page, "introduction");
        await page.getByRole("link", { name: "Save your progress to a file" }).waitFor();
    });

    await test("review: questions can be graded after the clock was set back", async () => {
        const { page, troubles } = await begin();
        await answerAll(page, () => "Easy");
        await page.clock.setFixedTime(START - 400 * DAY);
        await page.reload();
        assert.equal((await answerAll(page, () => "Good")).length, 4);
        assert.deepEqual(Object.values((await remembered(page)).cards).map(({ reps }) => reps), [2, 2, 2, 2]);
        assert.deepEqual(troubles, []);
    });

    await test("review: a file from the future can be graded, and replaces no real answer", async () => {
        const { page } = await begin();
        await answerAll(page, () => "Easy");
        const { cards } = await remembered(page);
        const future = Buffer.from(await asFile(page, { due: "2020-01-01T00:00:00Z", last_review: "2099-01-01T00:00:00Z", stability: 0 }));
        await load(page, future);
        assert.deepEqual((await remembered(page)).cards, cards);
        const { page: other, troubles } = await begin();
        await load(other, future);
        assert.equal((await answerAll(other, () => "Good")).length, 4);
        assert.deepEqual(troubles, []);
    });

    await test("review: a question that is answered in two tabs counts once", async () => {
        const { page } = await begin();
        const other = await page.context().newPage();
        await other.goto(page.url());
        for (const tab of [page, other]) await tab.getByRole("button", { name: "Show the answer" }).click();
        await page.getByRole("button", { name: "Good" }).click();
        await other.waitForFunction(() => localStorage.getItem("notebook-progress")?.includes("last_review"));
        await other.getByRole("button", { name: "Easy" }).click();
        assert.deepEqual(Object.values((await remembered(other)).cards).map(({ reps }) => reps), [1]);
        await other.getByText("already answered that question in another tab").waitFor();
    });

    await test("progress: a file is loaded as PowerShell saves it", async () => {
        const { page } = await begin();
        await answerAll(page, () => "Easy");
        const text = `\ufeff${await asFile(page)}`;
        for (const buffer of [Buffer.from(text), Buffer.from(text, "utf16le"), Buffer.from(text.slice(1), "utf16le"), Buffer.from(text, "utf16le").swap16()]) {
            const { page: other } = await open("review");
            await other.clock.setFixedTime(START);
            await load(other, buffer);
            assert.deepEqual((await remembered(other)).cards, (await remembered(page)).cards);
        }
    });
}

/**
 * The pages as files, without any server.
 * @param {{ newPage: (how: { offline: boolean }) => Promise<Page>, folder: string, test: Test }} tools
 */
export async function testReviewFromDisk({ newPage, folder, test }) {
    await test("review: works from a disk, offline", async () => {
        const page = await newPage({ offline: true });
        await page.goto(`file://${folder}/${LESSON}.html`);
        await page.getByLabel("I have read this section").check();
        await page.goto(`file://${folder}/review.html`);
        assert.equal((await answerAll(page, () => "Easy")).length, 4);
    });
}
