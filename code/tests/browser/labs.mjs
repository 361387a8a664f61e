// Tests the live labs as readers use them: each ability on several pages, and each special lab.
// @ts-check
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { drawn, skip, skipUntil } from "./clock.mjs";
import { FIRST_CLICKS } from "./first-clicks.mjs";
import { sweep } from "./sweeps.mjs";
import { Visitor } from "./visitor.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {(path: string, how?: { theme?: string, width?: number }) => Promise<{ page: Page, troubles: string[] }>} Open */
/** @typedef {(name: string, body: () => Promise<void>) => Promise<void>} Test */
/** @typedef {(all: Iterable<any>, body: (one: any) => Promise<unknown>) => Promise<void>} Each */
/** @typedef {(page: Page, part?: string) => Promise<string[]>} Barriers */

const LINKS = "ch02-models/2.4-fifo-links";
const BROADCASTS = "ch04-broadcast/4.3-broadcast-algorithms";
const ORDERING = "ch04-broadcast/4.3-ordering";
const RAFT = "ch06-consensus/6.2-raft";
const COMMIT = "ch07-replica-consistency/7.1-two-phase-commit";
const TEXTS = "ch08-case-studies/8.1-text";

/** Every page with a lab. */
const PAGES = new Set([...Object.values(FIRST_CLICKS).map(([path]) => path),
    "ch03-time/3.1-physical-clocks", "ch03-time/3.2-clock-synchronisation", "ch07-replica-consistency/7.2-linearizability"]);

/** Three pages with the labs that are asked the same of. */
const LABS = [
    { path: LINKS, name: "fifo-link" },
    { path: ORDERING, name: "causal-broadcast" },
    { path: RAFT, name: "raft" },
];

const click = async (/** @type {Locator} */ box, /** @type {string} */ name) => {
    await more(box);
    await box.getByRole("button", { name, exact: true }).first().click();
};
/** Returns the lines of a drawn run, without their marks. Lines out of sight are drawn a frame later. */
const picture = (/** @type {Locator} */ box) => box.evaluate(async (root) => {
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve))));
    const lines = [...root.querySelectorAll("figure .run-box > svg path:not([class^=lab])")];
    return lines.map((line) => line.getAttribute("d")).join();
});

/** Unfolds "More". @param {Locator} box */
const more = (box) => new Visitor(box).more();

/** The abilities of every lab, each with its test. @type {Record<string, (box: Locator) => Promise<void>>} */
const ABILITIES = {
    "play: another seed is another run; a step back shows a node's state": async (box) => {
        await more(box);
        await box.getByLabel("delay", { exact: true }).selectOption("1ms..20ms");
        const first = await picture(box);
        await click(box, "Next seed");
        assert.notEqual(await picture(box), first);
        await click(box, "Previous seed");
        assert.equal(await picture(box), first);
        await new Visitor(box).stepTo(/receives/);
        await box.locator(".lab-detail summary").click();
        assert.match(await box.locator(".lab-detail pre").innerText(), /\{/);
        assert.match(await box.locator(".lab-detail > p").innerText(), /^[A-C] is (up|down|a (leader|follower|candidate) in term \d)\./);
    },
    "play: both views of a run follow one cursor": async (box) => {
        const slider = box.getByLabel("Event", { exact: true });
        const stage = () => box.locator(".lab-board").innerHTML();
        await slider.press("End");
        const end = await stage();
        await slider.press("Home");
        await slider.evaluate(async (input) => {
            const player = input.parentElement.querySelector(".lab-play");
            player.click();
            for (let frame = 0; input.valueAsNumber <= 2 && frame < 1000; frame += 1) skipTime(50);
            if (player.textContent.includes("Pause")) player.click();
        });
        assert.notEqual(await stage(), end);
        assert.ok(await box.locator(".lab-curtain").evaluate((it) => it.y.baseVal.value < it.ownerSVGElement.viewBox.baseVal.height), "what comes later is veiled");
        const place = await slider.inputValue();
        await skip(box.page(), 300);
        assert.equal(await slider.inputValue(), place);
        await slider.press("End");
        assert.equal(await stage(), end);
    },
    "play: the keyboard alone sends a packet later, and keeps its place": async (box) => {
        await more(box);
        const focused = () => box.page().evaluate(() => document.activeElement?.getAttribute("data-key"));
        await box.getByRole("button", { name: "Next seed" }).press("Enter");
        assert.equal(await focused(), "Next seed");
        const before = await picture(box);
        await new Visitor(box).stepTo(/receives/);
        await box.getByRole("button", { name: "10 ms later" }).press("Enter");
        assert.notEqual(await picture(box), before);
    },
    "be the network: a reader decides, and takes it back": async (box) => {
        await click(box, "Start again");
        await new Visitor(box).rewind();
        await box.getByRole("button", { name: "Be the network" }).first().press("Enter");
        const pending = box.locator(".lab-pending > li");
        const before = await pending.allInnerTexts();
        assert.ok(before.length > 0 && before.length < 12, `${before.length} events are offered`);
        await click(box, "Next event");
        assert.notDeepEqual(await pending.allInnerTexts(), before);
        assert.doesNotMatch((await pending.allInnerTexts()).join(), /Data \d/, "packets are called by their messages");
        await click(box, "Undo");
        assert.deepEqual(await pending.allInnerTexts(), before);
        const node = box.getByRole("button", { name: "Node B" });
        await node.press("Enter");
        await click(box, "Crash it");
        await node.press("Enter");
        await box.locator(".lab-hands").getByText(/^Recover it|^B stays down/).waitFor();
        const told = await box.locator(".lab-told").innerText();
        await click(box, "Let the rest happen");
        await box.locator(".lab-told").filter({ hasNotText: told }).waitFor();
        await click(box, "Start again");
    },
    "hands: a packet is doubled, a node struck and a link cut in the diagram, and undo takes it back": async (box) => {
        const before = await picture(box);
        const changes = async (/** @type {RegExp} */ name) => {
            await box.getByRole("button", { name }).first().click();
            assert.notEqual(await picture(box), before, String(name));
            await click(box, "Undo");
            assert.equal(await picture(box), before, String(name));
        };
        await box.locator(".run-svg .run-arrow").first().dispatchEvent("click");
        await changes(/^Duplicate/);
        for (const [thing, name] of /** @type {[string, RegExp][]} */ ([["node", /^Crash it/], ["link", /^Cut the link/]])) {
            const band = box.locator(`.lab-band[data-thing*=${thing}]`).first();
            await band.dispatchEvent("click", await band.evaluate((element) => {
                const { left, top, width } = element.getBoundingClientRect();
                return { clientX: left + width / 2, clientY: top + 60 };
            }));
            await changes(name);
        }
    },
    "one layer is drawn, or everything": async (box) => {
        await more(box);
        const [before, arrows] = [await picture(box), box.locator(".run-svg .run-arrow")];
        const few = await arrows.count();
        await box.getByLabel("Show everything").check();
        assert.notEqual(await picture(box), before);
        assert.ok((await arrows.count()) > few);
        await click(box, "Undo");
        assert.equal(await picture(box), before);
        assert.ok(!(await box.getByLabel("Show everything").isChecked()));
    },
    "hands: a node crashes at the moment that is shown, and undo brings it back": async (box) => {
        await box.getByLabel("Event", { exact: true }).press("Home");
        for (let i = 0; i < 3; i += 1) await click(box, "One event forward");
        const before = await picture(box);
        await box.getByRole("button", { name: "Node A" }).click();
        await box.getByRole("button", { name: "Crash it" }).click();
        assert.notEqual(await picture(box), before);
        await click(box, "Undo");
        assert.equal(await picture(box), before);
    },
    "predict: a guess is judged": async (box) => {
        await click(box, "Start again");
        await click(box, "Predict");
        const answers = box.getByRole("group", { name: "Answers" }).getByRole("button");
        await answers.first().waitFor();
        while ((await answers.count()) > 0) await answers.first().click();
        await box.getByText(/That is right|Not quite/).waitFor();
        await click(box, "Explore");
    },
    "compare: two runs stand on one time line, each with its title, or else have a switch": async (box) => {
        await new Visitor(box).enter("Compare");
        await more(box);
        const names = await box.locator(".lab-names .run-name").allTextContents();
        const [once, width] = [[...new Set(names)], await box.locator("figure.run .run-box").evaluate((it) => it.clientWidth)];
        const fitsBoth = width / (2 * once.length) >= 130;
        assert.deepEqual(names, fitsBoth ? [...once, ...once] : once);
        assert.equal(await box.locator(fitsBoth ? ".lab-titles strong" : ".lab-switch button").count(), 2);
        const hidden = await box.locator("figure.run .run-box").evaluate((it) => it.scrollWidth - it.clientWidth);
        assert.ok(hidden <= 0, `${hidden} pixels of the picture are off to the side`);
        await click(box, "Explore");
    },
    "share: the address gives the run back": async (box) => {
        const [page, id] = [box.page(), await box.getAttribute("id")];
        await more(box);
        await click(box, "Next seed");
        await click(box, "Next seed");
        const seed = await box.getByLabel("Seed", { exact: true }).inputValue();
        const shown = await picture(box);
        await page.waitForURL(/#lab=/);
        // The address follows a little later than the picture.
        await skip(page, 250);
        await page.reload();
        await page.locator(`#${id}.lab-live`).waitFor();
        await more(box);
        assert.equal(await box.getByLabel("Seed", { exact: true }).inputValue(), seed);
        assert.equal(await picture(box), shown);
    },
};

/** Opens what a lab is folded away in, and goes there. @param {import("playwright-core").Locator} box */
async function reach(box) {
    await box.evaluate((element) => {
        for (let fold = element.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
    });
    await box.scrollIntoViewIfNeeded();
}

/** @param {{ open: Open, test: Test, each: Each, barriers: Barriers }} tools */
export async function testLabs({ open, test, each, barriers }) {
    /** Opens a page and waits for one of its labs. @param {string} path @param {string} name @param {Parameters<Open>[1]} [how] */
    const lab = async (path, name, how) => {
        const opened = await open(path, how);
        const visitor = await Visitor.arrive(opened.page, name);
        await visitor.rewind();
        await visitor.more();
        await visitor.hurry();
        return { ...opened, box: visitor.box };
    };

    await each(LABS, ({ path, name }) =>
        test(sweep(`${name}: all abilities, one after the other`, name === "fifo-link"), async () => {
            const { box, troubles } = await lab(path, name);
            for (const [ability, body] of Object.entries(ABILITIES)) await test(`${name}: ${ability}`, () => body(box));
            assert.deepEqual(troubles, []);
        }),
    );

    await each([LABS[0], LABS[1], { path: COMMIT, name: "two-phase-commit" }], ({ path, name }) =>
        test(sweep(`${name}: break it: a counterexample for a mutant is found and made small`, name === "two-phase-commit"), async () => {
            const { box } = await lab(path, name, { reducedMotion: "reduce" });
            await new Visitor(box).enter("Break it");
            await click(box, "Search for another counterexample");
            await box.getByText("Here is a run that breaks").waitFor();
            await box.locator(".lab-verdicts .lab-broken").first().waitFor({ state: "attached" });
            assert.match(await box.locator(".lab-status").innerText(), /^✗ The guarantee .* is broken/);
            await box.locator(".lab-culprit").getByText(/^✗ /).waitFor();
        }),
    );

    await each(PAGES, (path) =>
        test(sweep(`${path}: everybody can use its labs, in light and dark, at 390 pixels and without motion`, path.includes("6.2-raft")), async () => {
            const { page, troubles } = await open(path, { width: 390 });
            const labs = await page.locator(".lab[data-chapter]").all();
            for (const box of labs) {
                await reach(box);
                await page.locator(`#${await box.getAttribute("id")}.lab-live`).waitFor();
            }
            await page.emulateMedia({ reducedMotion: "reduce" });
            await page.locator("[aria-label='One event forward'], .lab-bar > [aria-expanded]").evaluateAll((all) => all.forEach((step) => step.click()));
            for (const theme of ["light", "navy"]) {
                await page.evaluate((theme) => document.documentElement.classList.replace("light", theme), theme);
                assert.deepEqual(await barriers(page, ".lab-live"), [], theme);
            }
            const [content, screen] = await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.clientWidth]);
            assert.ok(content <= screen, `${content} pixels on ${screen}`);
            assert.deepEqual(troubles, []);
        }),
    );

    /** Each with what is special about it. @type {Record<string, () => Promise<void>>} */
    const special = {
        "a message's arrow head can be dragged to another time": async () => {
            const { box, page } = await lab(LINKS, "fifo-link");
            const before = await picture(box);
            const grip = box.locator(".lab-grip").first();
            await grip.hover();
            const place = await grip.boundingBox();
            assert.ok(place);
            await page.mouse.down();
            await page.mouse.move(place.x + 11, place.y + 90, { steps: 3 });
            await page.mouse.up();
            assert.notEqual(await picture(box), before);
        },
        "the words that invite to drag can be dragged": async () => {
            const { box, page } = await lab("ch02-models/2.1-two-generals", "two-generals");
            await new Visitor(box).toEnd();
            const before = await picture(box);
            await box.locator(".lab-invites").hover();
            const place = await box.locator(".lab-invites").boundingBox();
            await page.mouse.down();
            await page.mouse.move(place.x + 11, place.y + 30, { steps: 3 });
            await page.mouse.up();
            assert.notEqual(await picture(box), before);
        },
        [sweep("the words that invite to drag an arrow cover no label")]: async () => {
            let seen = 0;
            for (const [path, name] of [[LINKS, "fifo-link"], [RAFT, "raft"]]) {
                const { box } = await lab(path, name);
                await box.getByLabel("delay", { exact: true }).selectOption("1ms..20ms", { force: true });
                for (let run = 0; run < 8; run += 1) {
                    await box.getByRole("button", { name: "Next seed", includeHidden: true }).dispatchEvent("click");
                    await drawn(box.page());
                    const covered = await box.evaluate((root) => {
                        const invites = root.querySelector(".lab-invites");
                        if (!invites) return null;
                        invites.scrollIntoView({ block: "center" });
                        const { left, top, width, height } = invites.getBoundingClientRect();
                        const places = [0.05, 0.3, 0.5, 0.7, 0.95].map((part) => [left + part * width, top + height / 2]);
                        const there = places.flatMap(([x, y]) => document.elementsFromPoint(x, y));
                        return there.filter((part) => part.matches(".run-svg text") && part !== invites).map((part) => part.textContent);
                    });
                    seen += covered ? 1 : 0;
                    assert.deepEqual(covered ?? [], []);
                }
            }
            assert.ok(seen > 8, `the words were there in ${seen} runs`);
        },
        "a lab that comes does not push away what is read below it": async () => {
            const { page } = await open(RAFT);
            await page.evaluate(() => void (location.hash = "when-the-leader-fails"));
            await page.locator("#lab-raft.lab-live").waitFor();
            const top = await page.locator("#when-the-leader-fails").evaluate((heading) => heading.getBoundingClientRect().top);
            assert.ok(top < 100, `the heading is at ${top} pixels`);
        },
        "commit wait takes longer with worse clocks": async () => {
            const { box } = await lab("ch08-case-studies/8.2-spanner", "commit-wait");
            const before = await picture(box);
            await more(box);
            await box.getByLabel("clock uncertainty").selectOption("50ms");
            assert.notEqual(await picture(box), before);
        },
    };
    const oddAddresses = { "cut short": "fifo-link:eyJ4", "escaped markup": "fifo-link:%3Cimg%3E", "unknown lab": "nobody:", markup: "<b>", long: "fifo-link:" + "A".repeat(60_000) };
    for (const [kind, odd] of Object.entries(oddAddresses)) {
        special[sweep(`an odd address gives a message and the usual lab (${kind})`, kind === "cut short")] = async () => {
            const { page } = await open("glossary");
            await page.goto(`${new URL(`${LINKS}.html`, page.url())}#lab=${odd}`);
            const box = page.locator(".lab-live").first();
            await box.locator(".lab-message").getByText("This link cannot be opened").waitFor();
            assert.doesNotMatch(await box.locator(".lab-message").innerText(), /EOF|line \d|column/);
            assert.ok(await box.getByRole("button", { name: "Node A" }).isVisible());
        };
    }
    for (const name of ["text", "transformation"]) {
        special[sweep(`a thousand characters typed into two editors of a shared ${name}, together and apart, are all there`)] = async () => {
            const { box } = await lab(TEXTS, name);
            const [a, b] = [box.getByLabel("Text at A"), box.getByLabel("Text at B")];
            const words = "it was the best of times, it was the worst. ";
            await click(box, "Start again");
            await a.press("End");
            /** Word by word: a browser under test takes long for a key. @param {number} times */
            const write = async (times) => {
                for (const word of words.repeat(times).match(/\S+ /g) ?? []) await box.page().keyboard.insertText(word);
            };
            await write(15);
            await box.getByLabel("connected").last().uncheck();
            await a.press("Control+End");
            await write(4);
            await b.press("Control+Home");
            await write(4);
            await box.getByLabel("connected").last().check();
            assert.equal(await a.inputValue(), `${words.repeat(4)}hi${words.repeat(19)}`);
            assert.equal(await b.inputValue(), await a.inputValue());
            assert.match(await box.locator(".lab-status").innerText(), /^✓ Every guarantee holds/);
        };
        special[`two editors of a shared ${name} go apart, and come together`] = async () => {
            const { box } = await lab(TEXTS, name);
            const [a, b] = [box.getByLabel("Text at A"), box.getByLabel("Text at B")];
            await click(box, "Start again");
            await a.press("End");
            await a.pressSequentially("!");
            assert.equal(await b.inputValue(), "hi!");
            await box.getByLabel("connected").last().uncheck();
            await a.pressSequentially("?");
            assert.equal(await b.inputValue(), "hi!");
            await b.press("Home");
            await b.pressSequentially("o");
            await box.getByLabel("connected").last().check();
            assert.equal(await a.inputValue(), await b.inputValue());
            assert.equal((await a.inputValue()).length, 5);
        };
    }
    special["what can be seen of a picture is drawn first, and the rest with the next frame"] = async () => {
        const { box } = await lab(RAFT, "raft");
        await more(box);
        const [first, all] = await box.evaluate(async (root) => {
            const parts = () => root.querySelectorAll(".run-svg [data-index]").length;
            /** @type {HTMLElement} */ (root.querySelector("[aria-label='Next seed']")).click();
            const first = parts();
            await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve, 20))));
            return [first, parts()];
        });
        assert.ok(first > 10 && first < all, `${first} of ${all} parts are drawn at first`);
    };
    special["the wheel scrolls the page, and the picture only when the reader has clicked there"] = async () => {
        const { box, page } = await lab(RAFT, "raft");
        const picture = box.locator("figure .run-box");
        const tops = () => picture.evaluate((it) => [it.getBoundingClientRect().top, it.scrollTop]);
        /** Does something, and waits until the scrolling that it starts is over. @param {() => Promise<void>} act */
        const scrolled = async (act) => {
            const scrolling = await page.evaluateHandle(async () => {
                // The wheel goes by the last frame that was drawn.
                for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
                const scrolling = { over: false };
                addEventListener("scrollend", () => (scrolling.over = true), { capture: true, once: true });
                return scrolling;
            });
            await act();
            await page.waitForFunction(({ over }) => over, scrolling);
        };
        /** How far the page and the picture scroll. */
        const wheel = async () => {
            await picture.hover({ position: { x: 5, y: 60 } });
            const before = await tops();
            await scrolled(() => page.mouse.wheel(0, 60));
            const after = await tops();
            return [before[0] - after[0], after[1] - before[1]].map(Math.round);
        };
        assert.deepEqual(await wheel(), [60, 0]);
        await picture.click({ position: { x: 5, y: 60 } });
        assert.deepEqual(await wheel(), [0, 60]);
        await page.mouse.move(0, 0);
        assert.deepEqual(await wheel(), [60, 0]);
        const top = (await tops())[1];
        await box.getByRole("button", { name: "Later" }).click();
        await page.waitForFunction(({ it, top }) => (it?.scrollTop ?? 0) > top + 100, { it: await picture.elementHandle(), top });
    };
    special["be the network: what is new and the names of the nodes stay in sight"] = async () => {
        const { box } = await lab(RAFT, "raft");
        await more(box);
        await click(box, "Be the network");
        for (let i = 0; i < 12; i += 1) await click(box, "Next event");
        const [top, bottom, names, last] = await box.locator("figure .run-box").evaluate((it) => {
            const place = (/** @type {Element | undefined} */ part) => (part ?? it).getBoundingClientRect();
            const ends = [...it.querySelectorAll("[data-index]")].map((part) => place(part).bottom);
            return [place(it).top, place(it).bottom, place(it.querySelector(".lab-names") ?? undefined).top, Math.max(...ends)];
        });
        assert.ok(Math.abs(names - top) < 3, `the names are ${names - top} pixels from the top`);
        assert.ok(last <= bottom + 2 && last > top, `the last event is at ${last}, and the box ends at ${bottom}`);
    };
    special["a lab moves when the reader arrives, and offers only Break it, Back, Next, Play and More"] = async () => {
        const visitor = await Visitor.arrive((await open(LINKS)).page, "fifo-link");
        await visitor.sees(".lab-told", /delivers/);
        assert.match((await visitor.box.locator("button:visible, select:visible").allInnerTexts()).join(), /^Break it,Back,Next,\S+ (Pause|Replay),More$/);
    };
    special["with reduced motion, a lab opens at the end of its run"] = async () => {
        const { box } = await Visitor.arrive((await open(LINKS, { reducedMotion: "reduce" })).page, "fifo-link");
        assert.equal(await box.locator(".lab-play").innerText(), "↻ Replay");
    };
    special["a tap opens the actions at the node, and Escape closes them"] = async () => {
        const { box, page } = await lab(RAFT, "raft", { width: 390, hasTouch: true });
        const [node, menu] = [box.getByRole("button", { name: "Node A" }), box.locator(".lab-hands")];
        await node.tap();
        const [at, shown] = [await node.boundingBox(), await menu.boundingBox()];
        assert.ok(Math.abs(shown.y - at.y - at.height) < 10 && shown.x < at.x && at.x < shown.x + shown.width);
        await page.keyboard.press("Escape");
        assert.ok(await menu.isHidden());
        assert.ok(await node.evaluate((it) => it === document.activeElement));
    };
    special["a reader who takes over the story is spared its later faults, and earns nothing for the earlier ones"] = async () => {
        const { page } = await open(RAFT, { reducedMotion: "reduce" });
        const visitor = await Visitor.arrive(page, "raft");
        for (const [steps, term] of [[2, 1], [6, 2]]) {
            await visitor.enter("Story");
            for (let step = 0; step < steps; step += 1) await visitor.press("Next");
            await visitor.press("Take over");
            await visitor.toEnd();
            const terms = [...(await visitor.box.locator(".lab-board > svg").getAttribute("aria-label")).matchAll(/term (\d+)/g)];
            assert.equal(Math.min(2, Math.max(...terms.map(([, number]) => number))), term);
            assert.equal(await page.evaluate(() => localStorage.getItem("lab-raft")), null);
        }
    };
    special["a solved challenge stays until the reader goes on, is remembered, and gives a friend nothing"] = async () => {
        const { box, page } = await lab(LINKS, "fifo-link");
        const visitor = new Visitor(box);
        await visitor.stepTo(/A sends alfa/);
        await visitor.act("Packet alfa", "Drop");
        await visitor.solves(/B receives bravo/);
        assert.equal(await box.locator(".lab-culprit.lab-good").count(), 1);
        await visitor.sees(".lab-head", /✓ Challenge 1 of 2.*Make a node receive/);
        await page.waitForURL(/#lab=/);
        const stored = (page) => page.evaluate(() => localStorage.getItem("lab-fifo-link"));
        assert.equal(await stored(page), '["fifo-held-back"]');
        await click(box, "Next challenge");
        await visitor.sees(".lab-head", /· Challenge 2 of 2/);
        await page.reload();
        await visitor.sees(".lab-head", /✓ Challenge 1 of 2/);
        await visitor.sees(".lab-outcome", /^✓ Solved/);
        await click(box, "Next challenge");
        await visitor.toEnd();
        await visitor.sees(".lab-head", /✓ Challenge 2 of 2/);
        const friend = (await open("glossary")).page;
        await friend.goto(page.url());
        const theirs = new Visitor(friend.locator("#lab-fifo-link"));
        await theirs.sees(".lab-outcome", /This run already meets the challenge/);
        assert.equal(await stored(friend), null);
        await theirs.press("Try it yourself");
        await theirs.rewind();
        await theirs.stepTo(/A sends alfa/);
        await theirs.act("Packet alfa", "Drop");
        await theirs.solves(/B receives bravo/);
    };
    special[sweep("Raft runs on and on, and its page does not grow")] = async () => {
        const { box } = await lab(RAFT, "raft");
        const visitor = new Visitor(box);
        const sizes = [];
        for (let part = 0; part < 12; part += 1) {
            await visitor.toEnd();
            await visitor.press("One event forward");
            await picture(box);
            sizes.push(await box.locator("*").count());
        }
        assert.ok(parseFloat(await box.locator(".lab-told").innerText()) > 15_000);
        assert.ok(sizes.at(-1) < 1.3 * sizes[3], String(sizes));
        await visitor.hurry();
        await visitor.act("Node C", "Crash it");
        await visitor.solves(/term 2/);
    };
    special["an address of the first release opens its run, in which a wrong suspicion counts"] = async () => {
        const { page } = await open("glossary");
        await page.goto(new URL(readFileSync(new URL("detector-address.txt", import.meta.url), "utf8").trim(), page.url()).href);
        const visitor = new Visitor(page.locator("#lab-failure-detector"));
        await visitor.sees(".lab-outcome", /This run already meets the challenge/);
        await visitor.sees(".lab-told", /A.*suspects? B/);
    };
    special["the address of a bug without a button says what is wrong, also if something never happens"] = async () => {
        const { box, page } = await lab(RAFT, "raft", { reducedMotion: "reduce" });
        await new Visitor(box).enter("Break it");
        const addresses = await page.evaluate(async () => {
            const engine = await labEngine("consensus-zoo");
            const { twins } = engine.ask({ Open: { lab: "raft" } }).lab;
            return ["a deposed leader does not start its election timer", "a node acknowledges entries that are only in its memory"].map((words) =>
                engine.ask({ Show: { state: { lab: "raft", run: labKnown[twins.find(({ bug }) => bug.includes(words)).name] } } }).address);
        });
        const [path] = page.url().split("#");
        for (const [place, says] of [/^✗ .*no node leads/, /^✗ /].entries()) {
            await page.goto("about:blank");
            await page.goto(`${path}#lab=${addresses[place]}`);
            await new Visitor(box).sees(".lab-harm", says);
            await more(box);
            await box.locator(".lab-culprit").getByText(says).waitFor();
        }
    };
    special["predict: a run with too few messages leads to one with more"] = async () => {
        const { box } = await lab(BROADCASTS, "reliable-broadcast");
        await more(box);
        await click(box, "Predict");
        await click(box, "Use 2 messages");
        assert.ok((await box.getByRole("group", { name: "Answers" }).getByRole("button").count()) >= 2);
    };
    special["on a phone, the whole width of Raft's diagram is seen"] = async () => {
        const { box, page } = await lab(RAFT, "raft", { width: 390 });
        await page.setViewportSize({ width: 390, height: 844 });
        const hidden = await box.locator("figure.run .run-box").evaluate((it) => it.scrollWidth - it.clientWidth);
        assert.ok(hidden < 12, `${hidden} pixels of the picture are off to the side`);
    };
    special["a lab that opens while only the middle of its picture is seen leaves no room empty"] = async () => {
        // Not a reload, after which the browser may restore the old position, however the test has scrolled.
        const { page } = await open("ch06-consensus/summary", { width: 390 });
        await page.setViewportSize({ width: 390, height: 844 });
        // The engine comes when the reader is there.
        let asked;
        const request = new Promise((resolve) => (asked = resolve));
        await page.route("**/lab/generated/consensus.js", (route) => asked(route));
        await page.goto(new URL(`../${RAFT}.html`, page.url()).href, { waitUntil: "domcontentloaded" });
        const centre = () => page.locator("#lab-raft").evaluate((root) => root.scrollIntoView({ block: "center", behavior: "instant" }));
        await centre();
        const engine = await request;
        await centre();
        await engine.continue();
        await page.locator("#lab-raft.lab-live").waitFor();
        await drawn(page);
        const [bottom, empty] = await page.locator("#lab-raft").evaluate((root) => {
            const { bottom } = root.getBoundingClientRect();
            const ends = [...root.querySelectorAll(":scope > *, figure.run")].map((part) => part.getBoundingClientRect().bottom);
            return [bottom, bottom - Math.max(...ends)];
        });
        assert.ok(bottom > 500 && bottom < 2000, `the lab ends at ${bottom}`);
        assert.ok(empty < 40, `${empty} pixels are empty`);
    };
    special["a lab that opens at the top of a phone does not scroll the page"] = async () => {
        for (const path of [BROADCASTS, "ch03-time/3.2-clock-synchronisation"]) {
            const { page } = await open(path, { width: 390 });
            const moved = await page.locator(".lab[data-chapter]").first().evaluate(async (root) => {
                for (let fold = root.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
                await document.fonts.ready;
                root.scrollIntoView({ behavior: "instant" });
                const before = scrollY;
                while (!root.matches(".lab-live")) await new Promise(requestAnimationFrame);
                for (let frame = 0; frame < 5; frame += 1) await new Promise(requestAnimationFrame);
                return scrollY - before;
            });
            assert.equal(moved, 0, path);
        }
    };
    special["a cut link is dashed on the stage, and in the diagram no line cuts off those between"] = async () => {
        const { box } = await lab(ORDERING, "causal-broadcast");
        const visitor = new Visitor(box);
        await visitor.actAndPause("Link A–C", "Cut the link");
        assert.equal(await box.locator(".stage-closing").getAttribute("aria-label"), "Link A–C");
        await visitor.sees(".lab-says", /packets already in flight can still arrive/);
        await box.locator(".run-svg").getByText("A–C cut").waitFor();
        assert.equal(await box.locator(".run-cut").count(), 0);
        await visitor.sees(".lab-status", /Progress is not guaranteed, because a link is cut/);
        await visitor.actAndPause("Node B", "Cut it off");
        await visitor.toEnd();
        assert.equal(await box.locator(".stage-cut").count(), 3);
        await picture(box);
        assert.equal(await box.locator(".run-cut").count(), 2);
    };
    special["whoever uses keys stays in the lab when a button can do no more, and with the packets after Deliver"] = async () => {
        const { box, page } = await lab(LINKS, "fifo-link");
        const visitor = new Visitor(box);
        await visitor.stepTo(/A sends charlie/);
        await visitor.enter("Be the network");
        await box.locator(".lab-pending").getByRole("button", { name: "A → B: alfa" }).press("Enter");
        await box.getByRole("button", { name: "Deliver", exact: true }).press("Enter");
        assert.equal(await page.evaluate(() => document.activeElement.closest(".lab-pending") && document.activeElement.textContent), "A → B: bravo");
        for (const name of ["Let the rest happen", "Undo", "Undo", "Undo"]) {
            await visitor.press(name);
            assert.ok(await box.evaluate((root) => root.contains(document.activeElement)), name);
        }
    };
    /** Puts packets from A to B on a stage, and returns what it shows of them at each of these milliseconds. */
    const staged = async (trips, times) => (await lab(LINKS, "fifo-link")).page.evaluate(({ trips, times }) => {
        const all = trips.map((trip, record) => ({ record, from: 0, to: 1, leaves: 0, ends: 20e6, lost: false, says: "alfa", quiet: false, ...trip }));
        const stage = new LabStage({ trips: all, scenes: [], timers: [], cuts: [] }, ["A", "B"]);
        document.querySelector("#lab-fifo-link .lab-pictures").replaceChildren(stage.element);
        return times.map((time) => {
            stage.at(time * 1e6, Infinity, false);
            return [...stage.element.querySelectorAll(".stage-packet")].map((packet) =>
                ({ lost: packet.matches(".stage-lost"), label: packet.querySelector("text").getBoundingClientRect().y }));
        });
    }, { trips, times });
    special["a packet for a crashed node is not shown as lost while the node can still recover"] = async () => {
        const shown = await staged([{ lost: true }], [8, 19, 21]);
        assert.deepEqual(shown.map(([packet]) => packet?.lost), [false, false, true]);
    };
    special["the labels of two packets in one place do not cover each other"] = async () => {
        const [[one, other]] = await staged([{}, { says: "bravo" }], [10]);
        assert.ok(Math.abs(one.label - other.label) >= 10, `${one.label} and ${other.label}`);
    };
    special["after Undo, a challenge counts as solved earlier"] = async () => {
        const visitor = new Visitor((await lab(LINKS, "fifo-link")).box);
        await visitor.stepTo(/A sends alfa/);
        await visitor.act("Packet alfa", "Drop");
        await visitor.solves(/B receives bravo/);
        await visitor.press("Undo");
        await visitor.sees(".lab-outcome", /^✓ Solved earlier/);
    };
    special["a challenge's lesson goes when the reader acts again"] = async () => {
        const visitor = new Visitor((await lab("ch05-replication/5.2-quorums", "quorum")).box);
        await visitor.act("Node C", "Crash it");
        await visitor.act("Node A", "Write a value");
        await visitor.sees(".lab-outcome", /^✓ Solved\./);
        await visitor.act("Node B", "Crash it");
        await visitor.act("Node A", "Write a value");
        await visitor.sees(".lab-outcome", /^✓ Solved earlier\. Next challenge$/);
    };
    special["a reader's transaction gets the next number"] = async () => {
        const visitor = new Visitor((await lab(COMMIT, "two-phase-commit")).box);
        await visitor.toEnd();
        await visitor.act("Node client", "Start a transaction");
        await visitor.sees(".lab-says", /\bT2\b/);
    };
    special["the settings are explained without a tooltip"] = async () => {
        const visitor = new Visitor((await lab("ch05-replication/5.2-quorums", "quorum")).box);
        await visitor.more(true);
        await visitor.box.getByText("What the settings mean").click();
        assert.ok(await visitor.box.getByText("how many operations each node").isVisible());
    };
    special["after a counterexample, Explore returns to the reader's own run"] = async () => {
        const { box, page } = await lab(LINKS, "fifo-link");
        const visitor = new Visitor(box);
        await visitor.stepTo(/A sends alfa/);
        await visitor.act("Packet alfa", "Drop");
        await visitor.solves(/B receives bravo/);
        await page.waitForURL(/#lab=/);
        await visitor.enter("Break it");
        await visitor.sees(".lab-harm", /violates/);
        await visitor.enter("Explore");
        await visitor.toEnd();
        await visitor.sees(".lab-outcome", /^✓ Solved\./);
        await visitor.seesOnBoard(/alfa.*bravo.*charlie/);
    };
    special["after a rewind, the status says nothing about a fault that lies ahead"] = async () => {
        const { box } = await lab(RAFT, "raft");
        const visitor = new Visitor(box);
        await visitor.toEnd();
        await visitor.actAndPause("Node C", "Cut it off");
        await visitor.sees(".lab-status", /a link is cut/);
        await box.getByLabel("Event", { exact: true }).press("Home");
        await visitor.sees(".lab-status", /^✓ No guarantee is broken so far/);
    };
    special["be the network: after the end it starts from the beginning, and only the reader's own moves are set aside"] = async () => {
        const { box } = await lab(LINKS, "fifo-link");
        const visitor = new Visitor(box);
        await visitor.toEnd();
        await visitor.enter("Be the network");
        await box.getByRole("button", { name: "Next event" }).waitFor();
        assert.doesNotMatch(await box.locator(".lab-board").textContent(), /alfa/);
        await visitor.enter("Explore");
        assert.equal(await box.locator(".lab-message").textContent(), "");
        await visitor.enter("Be the network");
        await visitor.press("Next event");
        await visitor.enter("Explore");
        await visitor.sees(".lab-message", /have been cleared/);
    };
    special["menus say times as people do"] = async () => {
        const options = async (/** @type {string} */ path, /** @type {string} */ name) => {
            const { box } = await lab(path, name);
            await more(box);
            return (await box.locator("option").allInnerTexts()).join();
        };
        assert.match(await options("ch02-models/2.4-fault-tolerance", "failure-detector"), /1 to 20 ms,1 ms to 1 s,usually 100 ms/);
        assert.match(await options("ch08-case-studies/8.2-spanner", "commit-wait"), /0 ms,5 ms/);
    };
    special["a lab fills the place of the picture that it takes"] = async () => {
        const { box } = await lab(RAFT, "raft", { width: 1280 });
        const empty = await box.evaluate((root) => root.getBoundingClientRect().bottom - Math.max(...[...root.children].map((part) => part.getBoundingClientRect().bottom)));
        assert.ok(empty < 40, `${empty} pixels are empty`);
    };
    special["a lab that is folded away opens from an address"] = async () => {
        const { box, page } = await lab(LINKS, "fifo-link");
        const address = await box.evaluate((root) => new Promise((resolve) => {
            /** @type {HTMLElement} */ (root.querySelector("[data-key='Random seed']")).click();
            skipTime(400);
            resolve(location.href);
        }));
        await page.goto("about:blank");
        // The page as it would be with the lab folded away.
        await page.route("**/2.4-fifo-links.html", async (route) => {
            const response = await route.fetch();
            const text = (await response.text()).replace('<div class="lab run" id="lab-fifo-link"', "<details><summary>Folded</summary>$&");
            await route.fulfill({ response, body: text });
        });
        await page.goto(String(address));
        await page.locator("#lab-fifo-link.lab-live .lab-play").waitFor();
    };
    special["the first page: a run plays by itself, a reader loses packets, and a memory of requests helps"] = async () => {
        const { page, troubles } = await open("introduction");
        const told = page.locator("#start output");
        const end = () => skipUntil(told.filter({ hasText: /^[✓✗]/ }));
        await end();
        assert.match(await told.innerText(), /paid twice/);
        await page.getByRole("button", { name: "Play again" }).click();
        await page.getByRole("button", { name: "Restart" }).waitFor();
        const packet = page.getByRole("button", { name: "Packet success" });
        for (let lost = 0; lost < 2; lost += 1) {
            await skipUntil(packet);
            await packet.press("Enter");
            await skipUntil(page.locator("#start .stage-lost"));
            await skipUntil(packet, { isGone: true });
        }
        await end();
        assert.match(await told.innerText(), /paid three times/);
        await page.getByLabel("The service remembers requests").check();
        // The result of the last run stays until the next frame.
        await told.filter({ hasNotText: /paid three times/ }).waitFor();
        await end();
        assert.match(await told.innerText(), /paid once, although/);
        assert.deepEqual(troubles, []);
        await page.emulateMedia({ reducedMotion: "reduce" });
        await page.reload();
        await page.locator("#start .stage").waitFor();
        await drawn(page);
        await skip(page, 500);
        assert.equal(await told.innerText(), "", "nothing plays by itself");
    };
    await each(Object.entries(special), ([name, body]) => test(name, body));

    await test("a page without a lab loads none, and one without code to edit no editor", async () => {
        const { page, troubles } = await open("glossary");
        assert.equal(await page.locator("script[src*='/lab/']").count(), 0);
        assert.equal(await page.locator("script[src*='ace-']").count(), 0);
        assert.deepEqual(troubles, []);
    });
}
