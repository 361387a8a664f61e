// Plays every simulated lab moment by moment: its first run, its bugs, and random actions of a reader.
/* global Lab, layoutFaults */

import assert from "node:assert/strict";
import { checkCuts } from "./cuts.mjs";
import * as layout from "./layout.mjs";
import { CHECKS, FIRST_CLICKS, ORACLES } from "./first-clicks.mjs";
import { sweep } from "./sweeps.mjs";
import { Visitor } from "./visitor.mjs";

/** Returns the object behind a lab, so that the test moves the cursor and the wall clock does not. */
async function driver({ box }) {
    await box.page().evaluate(`void (globalThis.layoutFaults = ${layout.layoutFaults})`);
    return box.evaluateHandle((root) => {
        const { unfold } = Lab.prototype;
        const found = [];
        Lab.prototype.unfold = function () { found.push(this); };
        root.querySelector(".lab-bar > [aria-expanded]").click();
        Lab.prototype.unfold = unfold;
        found[0].time.still = { matches: false };
        return found[0];
    });
}

/** Plays each step of the story, the usual run and each bug, and returns the faults. Runs in the page. */
async function playAll(lab) {
    const faults = new Set();
    const play = (name, moments) => {
        lab.time.pause();
        for (let moment = 0; moment < moments; moment += 1) {
            layoutFaults(lab.root).forEach((fault) => faults.add(`${name}: ${fault}`));
            const pager = [...lab.screen.querySelectorAll(".lab-pager > button")].filter((it) => it.checkVisibility());
            if (pager.length !== 2 && !lab.view.state.typed) faults.add(`${name}: Back and Next are not in view`);
            if (lab.time.isOver() || lab.time.now >= lab.stop()) break;
            lab.time.unread = 0;
            lab.time.advance(600);
        }
    };
    for (const step of lab.story.steps.keys()) {
        lab.story.go(step);
        play(`step ${step + 1}`, 40);
    }
    lab.startAgain();
    lab.time.reach(0);
    play("the usual run", 40);
    for (const [bug] of lab.modes.bugs) {
        await lab.modes.enter("break", bug);
        if (lab.verdicts.harm.textContent) faults.add(`${bug} opens at its violation`);
        if (!lab.root.querySelector(".lab-diff")?.textContent) faults.add(`${bug} shows no changed line`);
        if (!/: watch /.test(lab.root.querySelector(".lab-change")?.textContent)) faults.add(`${bug} does not say what to watch for`);
        play(bug, 200);
        if (!lab.verdicts.harm.textContent) faults.add(`${bug} does not reach its violation`);
        await lab.modes.enter("compare", bug);
        play(`${bug}, compared`, 200);
        if (lab.sentence.firstChild.dataset.tone !== "harm") faults.add(`${bug}: the last sentence names no harm`);
        if (lab.exhibits.map(({ mark }) => mark.hasChildNodes()).join() !== "true,false") faults.add(`${bug}: the compared runs do not differ`);
    }
    return [...faults];
}

/** Does what these random numbers choose, plays on, and returns what is shown. Runs in the page. */
function actAtRandom(lab, numbers) {
    const pick = (all) => all[Math.floor(numbers.pop() * all.length)];
    const { root, time } = lab;
    const part = pick(root.querySelectorAll(lab.view.state.typed ? ".lab-editors :is(textarea, input)" : "[data-thing][role=button]"));
    if (part instanceof HTMLTextAreaElement) {
        const letters = [...part.value];
        letters.splice(pick([...letters.keys(), letters.length]), pick([0, 0, 1]), pick(["a", " b", "<i>", "é", "ll"]));
        Object.assign(part, { value: letters.join("") }).dispatchEvent(new Event("input"));
        lab.editors.flush();
    } else {
        part.dispatchEvent(new MouseEvent("click"));
        pick(root.querySelectorAll(".lab-hands button"))?.click();
        lab.hands.choose(null);
    }
    time.pause();
    for (let steps = pick([0, 1, 3, 8]); steps > 0 && !time.isOver(); steps -= 1) {
        time.unread = 0;
        time.advance(1000);
    }
    const { view } = lab;
    return {
        view,
        faults: [...layoutFaults(root), lab.message.textContent].filter(Boolean),
        trace: lab.engine.ask({ Records: { state: view.state, subject: view.state.run.subject } }).slice(0, time.shown).map(([record]) => record),
        description: root.querySelector(".lab-board > svg")?.getAttribute("aria-label") ?? lab.pictures.textContent,
        says: lab.sentence.textContent,
        shapes: lab.pictures.querySelectorAll("text, path, rect, circle").length,
    };
}

/** Checks picture and sentence against the trace after each of a few random actions. */
async function wander(lab, oracle, seed) {
    const random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
    await lab.evaluate((lab) => {
        lab.startAgain();
        lab.time.pause();
    });
    for (let action = 0; action < 8; action += 1) {
        const shown = await lab.evaluate(actAtRandom, Array.from({ length: 6 }, random));
        try {
            assert.deepEqual(shown.faults, []);
            assert.ok(shown.shapes > 3 && shown.says, "the picture or its sentence is empty");
            oracle(shown);
        } catch (error) {
            assert.fail(`${error.message}\nafter ${shown.trace.length} records of #lab=${shown.view.address}`);
        }
    }
}

export async function testPlaying({ open, test, each }) {
    const all = Object.keys(ORACLES).flatMap((name) => layout.SCREENS.map((screen) => [name, screen]));
    await each(all, ([name, screen]) => test(sweep(`${name}: legible and true to its trace at every moment, at ${screen.width} pixels`, name === "fifo-link" && screen.width === 390), async () => {
        const { page, troubles } = await open(FIRST_CLICKS[name][0], { ...screen, reducedMotion: "reduce" });
        const visitor = await Visitor.arrive(page, name);
        await visitor.canRead();
        assert.equal(await visitor.box.getByRole("button", { name: "Break it" }).count(), ["two-generals", "happens-before"].includes(name) ? 0 : 1);
        await CHECKS[name](visitor);
        await page.evaluate(() => localStorage.clear());
        await page.goto(page.url().replace(/(#.*)?$/, "?again"));
        const lab = await driver(await Visitor.arrive(page, name));
        assert.deepEqual(await lab.evaluate(playAll), []);
        for (let round = 1; round <= Number(process.env.ROUNDS ?? 3); round += 1) await wander(lab, ORACLES[name], round * screen.width * 7919);
        assert.deepEqual(troubles, []);
    }));
    await each(Object.keys(ORACLES), (name) => test(sweep(`${name}: no packet crosses a drawn cut`, name === "causal-broadcast"), async () => {
        const { page } = await open(FIRST_CLICKS[name][0], { reducedMotion: "reduce" });
        await checkCuts(await driver(await Visitor.arrive(page, name)));
    }));
    await test("a lab that has not loaded shows no other picture, except in print", async () => {
        const { page } = await open(FIRST_CLICKS.text[0], layout.SCREENS[0]);
        await Visitor.arrive(page, "transformation");
        const still = page.locator("#lab-text-static");
        assert.ok(await still.isHidden());
        await page.emulateMedia({ media: "print" });
        assert.ok(await still.isVisible());
    });
    await test("the check of the layout finds text that is small, clipped or covered, and a lab that is too tall", async () => {
        const { page } = await open(FIRST_CLICKS.raft[0], { ...layout.SCREENS[1], reducedMotion: "reduce" });
        const { box } = await Visitor.arrive(page, "raft");
        await box.locator(".stage > svg").evaluate((svg) => {
            svg.style.marginBottom = "400px";
            svg.innerHTML = '<text x="9" y="20" font-size="8">a</text><text x="-5" y="50">b</text><text x="9" y="90">c</text><text x="11" y="93">d</text>';
        });
        assert.match((await box.evaluate(layout.layoutFaults)).join(), /pixels tall,"a" has [\d.]+ pixels,"b" is clipped,"d" covers "c"$/);
    });
}
