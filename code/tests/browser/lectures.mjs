// Tests of the switch "Only the lectures", and of the addresses that lead into a lesson's second page.
import assert from "node:assert/strict";

const TEXTS = "ch08-case-studies/8.1-text";

const switchOf = (page) => page.locator(".sidebar").getByLabel("Only the lectures");
const go = (page, path) => page.goto(new URL(`/${path}`, page.url()).href);

export async function testLectures({ open, test }) {
    await test("only the lectures: sections fold, open with a click or a link, and stay off paper", async () => {
        const { page, troubles } = await open(TEXTS);
        const [tie, fugue, taught] = ["What if both nodes insert", "Fractional positions have", "Let us repair"].map((text) => page.getByText(text));
        const shown = () => Promise.all([tie, fugue, taught, page.locator("details.beyond-course").first()].map((it) => it.isVisible()));
        assert.deepEqual(await shown(), [true, true, true, true]);
        await switchOf(page).check();
        await page.reload();
        assert.deepEqual(await shown(), [false, false, true, false]);
        assert.ok(await page.getByLabel("I have read this section").isVisible());
        assert.ok(await page.locator(".on-this-page a[href*='mix-words']").isHidden());
        await page.emulateMedia({ media: "print" });
        assert.ok(await page.locator("#ties-and-deletions").isHidden());
        await page.emulateMedia({ media: "screen" });
        await page.getByRole("button", { name: "Show more: Ties and deletions · More than two nodes" }).click();
        assert.deepEqual(await shown(), [true, false, true, false]);
        await page.getByRole("button", { name: "Fugue, and what our code simplifies" }).click();
        await page.getByRole("link", { name: "Fugue", exact: true }).first().click();
        await fugue.waitFor();
        await switchOf(page).uncheck();
        assert.deepEqual(await shown(), [true, true, true, true]);
        assert.deepEqual(troubles, []);
    });

    await test("a first visitor sees each lesson's Rust, and one line for each run of folds", async () => {
        const { page, troubles } = await open("ch01-introduction/1.1-about-distributed-systems", { isFirstVisit: true });
        const lessons = await page.locator(".sidebar a[href*='ch0']:not(.beyond-page, [href*='summary'], [href*='#'])").evaluateAll((all) => all.map((link) => link.href));
        assert.ok(lessons.length >= 27, `${lessons.length} lessons`);
        for (const lesson of lessons) {
            await page.goto(lesson);
            const seen = await page.evaluate(() => {
                const inView = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
                const lines = inView(".beyond-toggle");
                const nextInView = (element) => (!element || element.checkVisibility() ? element : nextInView(element.nextElementSibling));
                return {
                    hasRust: inView("main code.editable, main .algorithm:has(code.language-rust)").length > 0,
                    unfolded: inView("main :is(h2, h3, div).beyond").length,
                    inRows: lines.filter((line) => nextInView(line.nextElementSibling)?.matches(".beyond-toggle, .beyond")).length,
                    vague: [...document.querySelectorAll(".beyond-toggle")].filter((line) => line.textContent.includes("…”")).length,
                };
            });
            assert.deepEqual(seen, { hasRust: true, unfolded: 0, inRows: 0, vague: 0 }, lesson);
        }
        assert.deepEqual(troubles, []);
    });

    await test("a first visitor unfolds everything with one control, which is remembered", async () => {
        const { page } = await open(TEXTS, { isFirstVisit: true });
        const tie = page.getByText("What if both nodes insert");
        assert.ok(await tie.isHidden());
        await switchOf(page).uncheck();
        await page.reload();
        assert.ok(await tie.isVisible());
        assert.equal(await page.locator(".beyond-toggle:visible").count(), 0);
    });

    await test("a first visitor reaches a folded lab by its address, prints everything, and keeps scheduled questions", async () => {
        const { page } = await open("glossary", { isFirstVisit: true });
        await go(page, "ch02-models/2.4-fault-tolerance.html#lab=failure-detector");
        await page.locator("#lab-failure-detector.lab-live").waitFor();
        await go(page, "print.html");
        assert.ok(await page.getByText("What if both nodes insert").isVisible());

        await go(page, "review.html");
        const { id, link } = await page.evaluate("notebookCards.cards.find((card) => card.beyond)");
        const cards = { [id]: { due: "2001-01-01T00:00:00Z", scheduled_days: 9, first: 1 } };
        await page.evaluate((it) => localStorage.setItem("notebook-progress", it), JSON.stringify({ version: 1, read: { [link.split(".html")[0]]: 1 }, cards }));
        await page.reload();
        await page.locator(".review-box", { hasText: "(beyond the course)" }).waitFor();
    });

    await test("only the lectures: the sidebar and the arrows skip a page, which still opens by its address", async () => {
        const { page } = await open("ch06-consensus/6.1-introduction-to-consensus");
        const [leases, next] = [page.locator(".sidebar a[href$='6.1-leases.html']"), page.locator("nav > a.next").first()];
        assert.match(await next.getAttribute("href"), /leases/);
        await switchOf(page).check();
        assert.match(await next.getAttribute("href"), /6\.2-raft\.html/);
        assert.ok(await leases.isHidden());
        assert.ok(await page.getByRole("link", { name: /\(optional\)$/ }).first().isVisible(), "a link to a skipped page says so");
        await go(page, "ch06-consensus/6.1-leases.html");
        assert.ok(await leases.isVisible() && await page.getByText("A landlady").isVisible());
        await go(page, "review.html");
        assert.ok(await page.getByLabel("leave out the questions").isChecked());
    });

    await test("only the lectures: our own detail and our additions fold, and the examined handlers stay", async () => {
        const { page } = await open("ch07-replica-consistency/7.1-two-phase-commit");
        const parts = ["such locks expire after two seconds", "The slides have only the handlers", "function on_prepare", "on delivering Vote"];
        const shown = () => page.evaluate((all) => all.map((it) => document.querySelector("main").innerText.includes(it)), parts);
        assert.deepEqual(await shown(), [true, true, true, true]);
        await switchOf(page).check();
        assert.deepEqual(await shown(), [false, false, false, true]);
    });

    await test("optional pages are marked in the sidebar while the switch is off", async () => {
        const { page } = await open("ch06-consensus/6.2-raft");
        const mark = (name) => page.locator(`.sidebar a[href$='${name}.html']`).evaluate((it) => getComputedStyle(it, "::after").content);
        assert.match(await mark("6.2-paxos"), /optional/);
        assert.doesNotMatch(await mark("6.2-raft-in-nine-parts"), /optional/);
        const { y } = await page.locator("main a[href$='nine-parts.html']").first().boundingBox();
        assert.ok(y < 600, `the link to the algorithm is ${y} pixels down`);
    });

    await test("only the lectures: the course is printed without the manuals, and without what is beyond it", async () => {
        const { page } = await open(TEXTS);
        const parts = ["Grading a class", "6.2.5 Paxos", "Paxos tolerates an acceptor", "What if both nodes insert", "Let us repair"];
        const printed = () => page.evaluate((all) => all.map((it) => document.body.innerText.includes(it)), parts);
        await go(page, "print.html#course");
        assert.deepEqual(await printed(), [false, true, true, true, true]);
        await page.evaluate(() => localStorage.setItem("notebook-course-only", "true"));
        await page.reload();
        assert.deepEqual(await printed(), [false, false, false, false, true]);
        await page.evaluate(() => document.querySelectorAll(".choices input").forEach((box) => box.click()));
        assert.deepEqual(await printed(), [true, true, true, true, true]);
        await page.setViewportSize({ width: 390, height: 800 });
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
        assert.equal(await page.locator("a[href]:empty").count(), 0);
    });

    await test("addresses and cards from before the split of 8.1 keep working", async () => {
        const { page } = await open("glossary");
        for (const hash of ["#a-text-crdt", "#edit=fugue&find=apply"]) {
            await page.evaluate((to) => location.assign(to), `/ch08-case-studies/8.1-collaboration.html${hash}`);
            await page.waitForURL(/8\.1-text/);
            await page.locator(hash.includes("=") ? ".program-run" : hash).waitFor();
            await go(page, "glossary.html");
        }
        const cards = { "8.1-a-message-is-delivered-twice": { due: "2001-01-01T00:00:00Z", scheduled_days: 9, first: 1 } };
        const progress = JSON.stringify({ version: 1, read: { "ch08-case-studies/8.1-collaboration": 1 }, cards });
        await page.evaluate((it) => localStorage.setItem("notebook-progress", it), progress);
        await go(page, "review.html");
        await page.locator(".review-question", { hasText: "delivered twice" }).waitFor();
    });
}
