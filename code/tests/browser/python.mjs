// Python in the page: grading, the lab, drafts, the download and the sandbox.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AT_LENGTH, skipUntil } from "./clock.mjs";
import { measured, reportFaults } from "./legibility.mjs";
import { program } from "./programs.mjs";
import { sweep } from "./sweeps.mjs";
import { Visitor } from "./visitor.mjs";

const solution = (name) => readFileSync(new URL(`../../python/projects/${name}/solution.py`, import.meta.url), "utf8");
const FIFO = solution("fifo-link");
const COUNT = "self.last_sent[to] += 1";
const LINE = FIFO.split(COUNT)[0].split("\n").length;
/** A draft and a file of progress in version 1. They must open in every later release. */
const DRAFT = '{"version":1,"project":"fifo-link","text":"# größer <b>\\n","at":1798000000000}';
const PROGRESS = '{"what":"progress in Distributed Systems, runnable","version":1,"read":{},"solved":{},"labs":{},"cards":{},"last":null,"challenges":{}}';

const press = (inside, name) => inside.getByRole("button", { name, exact: true }).click();
const drafts = (page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith("python-")).map((key) => JSON.parse(localStorage[key]).text).sort());
const problem = (name) => readFileSync(new URL(`../../python/problems/${name}/solution.py`, import.meta.url), "utf8");
const deciding = (page) => page.locator(".report-deciding").allInnerTexts();
const lineOf = (code, text) => code.split(text)[0].split("\n").length;
const steps = (page) => page.locator(".report-steps i").evaluateAll((all) => all.map((it) => it.ariaLabel[0]).join(""));

async function type(page, code) {
    await page.locator(".cm-content").press("ControlOrMeta+a");
    await page.locator(".cm-content").evaluate((editor, code) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text/plain", code);
        editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
    }, code);
}

export async function grade(page, code, button = "Grade") {
    if (code) await type(page, code);
    await press(page, button);
    const verdict = page.locator(".report-verdict:not(:empty)");
    await verdict.waitFor(AT_LENGTH);
    // The cause joins the verdict when the run is drawn.
    await page.locator(".report-run > div:empty").waitFor({ state: "detached" });
    return verdict.innerText();
}

/** Expects the headline, the deciding events and the marked event of the diagram to be in the window. */
async function checkFirstScreen(page) {
    for (const selector of [".report-headline", ".report-deciding", ".run-view .lab-diagram text.lab-proof"]) {
        const { top, bottom } = await page.locator(selector).last().evaluate((part) => part.getBoundingClientRect().toJSON());
        assert.ok(top >= 0 && bottom <= page.viewportSize().height && bottom > top, `${selector} is at ${top} to ${bottom}`);
    }
}

/** Grades the FIFO link with each of these lines in it, and expects its answer. */
async function checkMistakes(page, mistakes) {
    for (const [mistake, answer] of mistakes) {
        const verdict = await grade(page, FIFO.replace(COUNT, mistake));
        assert.ok(verdict.includes(answer) && verdict.includes(`line ${LINE}: ${mistake}`), verdict);
        assert.equal((await page.locator(".code-faulty").innerText()).trim(), mistake);
    }
}

async function downloaded(page, name) {
    const [download] = await Promise.all([page.waitForEvent("download"), press(page, name)]);
    return download.path();
}

/** Returns a function that makes a test on a project's page. */
const tester = ({ newPage, test }, site) => (name, body, project = "fifo-link") => test(`Python: ${name}`, async () => {
    const page = await newPage();
    await page.goto(`${await site()}${project.includes("/") ? "" : "python/"}${project}.html`);
    await page.locator(".cm-content").waitFor();
    await body(page, page.frameLocator(".python-lab iframe"));
});

/** Tests a published site. */
export async function testPython(tools) {
    const { url } = tools;
    const test = tester(tools, () => url);

    await test("a failing link has a lab and hints, and a correct one solves the exercise", async (page, lab) => {
        assert.match(await grade(page), /delivered "bravo" from A before "alfa"/);
        assert.match(await page.locator(".report-marked").last().innerText(), /line \d+: deliver/);
        assert.equal(await steps(page), "fnnnn");
        await grade(page, FIFO.replace("while (", "print('<b>', number)\n        if ("));
        await page.locator(".run-view-output .report-event", { hasText: /B receives[^]*prints <b> 2/ }).waitFor();
        assert.match(await page.locator(".run-view-caption").innerText(), /the run ends with no packet in flight and no timer running/);
        assert.match(await page.locator(".run-view-states").innerText(), /buffer: {\('A', 2\): 'bravo'}/);
        assert.equal(await page.getByText("waiting in the buffer").count(), 0, "no board contradicts that state");
        const lines = page.locator(".python-lines");
        await page.locator(".report-deciding").getByRole("button").first().click();
        await lines.getByText(/^deliver\('A', 'alfa'\)/).waitFor();
        await press(page, "Back");
        await lines.getByText(/= msg\s*self.buffer: {} → {\('A', 2\): 'bravo'}/).waitFor();
        assert.doesNotMatch(await lines.innerText(), /deliver/);
        const events = page.locator(".run-view > .report-events");
        await press(events, "1 ms");
        await lines.getByText(`line ${LINE}: ${COUNT}`).waitFor();
        await press(page, "Take over");
        await lab.getByText("last_sent: {'A': 0, 'B': 1}").waitFor();
        await press(page, "Back to the judged run");
        await lab.locator(".lab").waitFor({ state: "detached" });
        await press(events, "7 ms");
        await press(page, "Take over");
        await lab.getByText("State of B").waitFor();
        await lab.getByRole("slider").press("End");
        await lab.getByText("buffer: {('A', 2): 'bravo'}").waitFor();
        await lab.getByRole("slider").press("Home");
        await press(lab, "One event forward");
        await lab.getByText("buffer: {},").waitFor();
        await press(lab, "Node B");
        await press(lab, "Crash it");
        await lab.getByText("B is down").waitFor();
        await press(lab, "Undo");
        await lab.getByText("State of B").waitFor();
        for (const hint of [1, 2, 3]) await press(page, `Hint ${hint} of 3`);
        await page.getByText("the worked solution does this").waitFor();
        const unreached = FIFO.replace(COUNT, `breakpoint(); ${COUNT}\n        if not to:\n            print("never")`);
        assert.match(await grade(page, unreached), /kept every guarantee[^]*known about them:\s+line \d+: print\("never"\)\s+The page passes over breakpoint/);
        assert.equal(await steps(page), "ppppp");
        await press(page, "Start again");
        await page.locator(".python-stale").waitFor();
        await page.goto(`${url}ch02-models/2.4-fifo-links.html`);
        assert.ok(await page.getByLabel("I have solved exercise 4.").isChecked());
    });

    await test("a wrong order shows both deliveries with their lines, and no other guarantee", async (page) => {
        await page.setViewportSize({ width: 1280, height: 800 });
        const code = solution("lamport-total-order").replace("self.buffer.sort()", "self.buffer.sort(key=lambda entry: entry[0])");
        assert.match(await grade(page, code), /The broken guarantee: all nodes deliver the messages in the same order/);
        const line = lineOf(code, "self.deliver(");
        const orders = (await deciding(page)).map((text) => [...text.matchAll(new RegExp(`line ${line}: deliver\\('(.)'`, "g"))].map(([, from]) => from).join(""));
        assert.deepEqual(orders.sort(), ["AB", "BA"]);
        assert.equal(await page.locator(".run-view .report-marked").count(), 2);
        assert.doesNotMatch(await page.locator(".python-project .report").innerText(), /Every message that is broadcast is delivered|The violation needs/);
        await checkFirstScreen(page);
        await press(page.locator(".report-deciding").first(), `line ${lineOf(code, '("ack"')}`);
        assert.match(await page.locator(".cm-line").evaluateAll((all) => all.find((it) => it.contains(getSelection().anchorNode))?.textContent), /^\s*self.broadcast\(\("ack"/);
    }, "lamport-total-order");

    await test(sweep("a decision that is not stored needs the coordinator's crash"), async (page) => {
        await page.setViewportSize({ width: 1280, height: 800 });
        const code = solution("two-phase-commit").replace('        self.save("decisions")\n', "");
        assert.match(await grade(page, code), /The violation needs this: at [\d.]+ ms B \(coordinator\) crashes/);
        const [first, second] = await deciding(page);
        const line = lineOf(code, "self.decided(");
        assert.ok(first.includes(`line ${line}: decided(1, 'commit')`), first);
        assert.ok(second.includes("recovers") && second.includes(`line ${line}: decided(1, 'abort')`), second);
        await checkFirstScreen(page);
    }, "two-phase-commit");

    await test(sweep("if a guarantee relates two answers, both are marked"), async (page) => {
        // The replies to the question count as replies to the write.
        const keeping = 'self.pending[id] = (("Store", id, batch), self.pending[id][1]); self.on_timeout(id)';
        const code = problem("recalls").replace(/(?<=\("Ask", _, batch\), _\):\s+)self.begin.*/, keeping);
        assert.match(await grade(page, code, "Run"), /answers Clear to check \d+ of batch ., although check \d+ had answered Recalled/);
        for (const events of [await deciding(page), await page.locator(".run-view .report-marked").allInnerTexts()]) {
            assert.deepEqual(events.map((text) => /line \d+: answer\('(\w+)'/.exec(text)?.[1]), ["Recalled", "Clear"]);
        }
    }, "practice/1-quorums");

    await test("values are shown as Python writes them, and never as markup", async (page) => {
        const value = `(1000000, set(), '<img src=x class=forged>')`;
        await grade(page, FIFO.replace("while (", `self.note = ${value}; self.store('note', self.note)\n        if (`));
        assert.ok((await page.locator(".run-view-states").innerText()).includes(`note: ${value}`));
        assert.ok((await deciding(page))[0].includes(`store('note', ${value})`));
        assert.equal(await page.locator(".forged, .report img").count(), 0);
    });

    await test(sweep("a large run that exceeds a limit is played with fewer requests"), async (page) => {
        // This is beyond the limit on effects once a node has sent 500 messages.
        const costly = `${COUNT}\n        for _ in range(self.last_sent[to] // 500 * 30_000): self.store('sent', 1)`;
        assert.match(await grade(page, FIFO.replace(COUNT, costly)), /kept every guarantee[^]*played with fewer requests/);
        assert.equal(await steps(page), "ppppp");
        await page.locator(".python-lines .report-row").first().waitFor();
    });

    await test("the flawed design of a practice problem is opened, broken and repaired, and the draft is kept", async (page) => {
        await type(page, "# my own design");
        await press(page, "Open the design of (b)");
        assert.match(await grade(page, "", "Run"), /(commits|aborts) the swap/);
        assert.equal(await page.getByRole("button", { name: /^Hint/ }).count(), 0);
        assert.match(await grade(page, problem("flat-swap"), "Run"), /kept every guarantee[^]*explain why your design is correct/);
        assert.ok((await drafts(page)).includes("# my own design"));
    }, "practice/4-atomic-commit");

    await test(sweep("on a phone, the labels of a violation are in view"), async (page, lab) => {
        await page.setViewportSize({ width: 390, height: 844 });
        assert.match(await grade(page, problem("prices").replace(" * (1 + self.rho) / (1 - self.rho)", ""), "Run"), /but the price is already/);
        const areInView = (inside) => inside.locator("text.lab-proof, .lab-culprit").evaluateAll((labels) => labels.map((label) => {
            const [{ left, right }, frame] = [label, label.closest(".run-box")].map((part) => part.getBoundingClientRect());
            return left >= frame.left && right <= frame.right;
        }));
        assert.deepEqual([...new Set(await areInView(page.locator(".run-view")))], [true]);
        await press(page, "Take over");
        await lab.locator(".lab-culprit").waitFor();
        assert.deepEqual([...new Set(await areInView(lab))], [true]);
    }, "practice/6-leases");

    for (const [project, right, wrong] of [
        ["raft", "log_ok = (log_term, log_length) >= own_log", "log_ok = True"],
        ["abd", "if len(have_it) < self.majority:", "if False:"],
        ["two-phase-commit", 'self.save("prepared")', "pass"],
    ]) {
        await test(sweep(`the diagrams of a wrong ${project} are legible, and have the names of its verdict`, project === "abd"), async (page, lab) => {
            assert.doesNotMatch(await grade(page, solution(project).replace(right, wrong)), /client \d/);
            const counter = { pictures: 0 };
            for (const viewport of [{ width: 1280, height: 800 }, { width: 390, height: 844 }]) {
                await new Visitor(page.locator(".run-view")).resize(viewport);
                assert.deepEqual(await reportFaults(page, project, counter), []);
            }
            const enabled = page.locator('.run-view .lab-button[aria-disabled="false"]').first();
            assert.equal(await enabled.evaluate((it) => getComputedStyle(it).opacity), "1");
            await press(page, "Take over");
            await lab.locator(".lab-culprit").waitFor();
            assert.deepEqual(await measured(lab, ".lab-diagram .run-box > svg", "the lab", counter), []);
            assert.ok(counter.pictures > 8);
        }, project);
    }

    await test(sweep("a design over a broadcast shows its new state, and not only the old one"), async (page, lab) => {
        await press(page, "Open the design of (b)");
        assert.match(await grade(page, "", "Run"), /both accepted and refused/);
        // The run opens at the refusal, which changes nothing.
        await press(page, "Take over");
        await lab.locator(".lab-line-same", { hasText: "price: 10" }).waitFor();
        await page.locator(".report-deciding", { hasText: "'Accepted'" }).getByRole("button").first().click();
        assert.equal(await page.locator(".run-view-states .report-row", { hasText: "price: " }).locator("mark").innerText(), "10");
        await press(page, "Take over");
        await lab.locator(".lab-line-new", { hasText: "price: 10" }).waitFor();
    }, "practice/2-state-machines");

    await test("a Raft's run has its logs, and plays from its start", async (page, lab) => {
        assert.match(await grade(page, solution("raft").replace(" and is_free", "")), /term/);
        assert.equal(await steps(page), "pfnnnnnnn");
        await page.locator(".run-view-states mark", { hasText: "'leader'" }).waitFor();
        await press(page, "Take over");
        await lab.locator(".lab-board svg").first().waitFor();
        await lab.locator(".lab-line-new", { hasText: "role: 'leader'" }).waitFor();
        await lab.getByRole("slider").press("Home");
        await lab.locator(".lab-line-same", { hasText: "role: 'follower'" }).waitFor();
        await press(lab, "▶ Play");
        await skipUntil(lab.getByText("role: 'candidate'").filter({ visible: true }));
    }, "raft");

    for (const { project, mistake, signs, fault } of [
        { project: "fifo-link", mistake: ["while (", "logging.info('mistaken')\n        if ("], signs: "pfnnn" },
        { project: "abd", mistake: ['self.store("replica", self.replica)', "logging.info('mistaken')"], signs: "pppfn", fault: "B crashes" },
    ]) {
        await test(sweep(`any number of cores finds the same run, which is tried first the next time (${project})`, project === "fifo-link"), async (page) => {
            const code = `import logging\nlogging.basicConfig(level="INFO")\n${solution(project).replace(...mistake)}`;
            const verdicts = [];
            const events = () => page.locator(".run-view > .report-events").innerText();
            for (const value of [1, 3]) {
                await page.addInitScript((value) => Object.defineProperty(navigator, "hardwareConcurrency", { value, configurable: true }), value);
                await page.reload();
                verdicts.push(await grade(page, code) + await events());
                assert.equal(await steps(page), signs);
            }
            assert.equal(verdicts[0], verdicts[1]);
            assert.equal(await grade(page) + await events(), verdicts[0]);
            assert.equal(await steps(page), signs.replaceAll("p", "n"));
            if (fault) {
                await page.locator(".report-fault", { hasText: fault }).waitFor();
                // The event that the crash interrupts has the missing store.
                assert.match((await deciding(page))[0], /B receives \('write'/);
            }
            await page.locator(".run-view-output").getByText("INFO:root:mistaken").first().waitFor();
            await press(page, "Grade all steps");
            await page.getByText(fault ? "3 of 5 steps passed" : "1 of 5 steps passed").waitFor(AT_LENGTH);
        }, project);
    }

    await test("if Python fails or hangs at its start, the page points to the download", async (page) => {
        await page.route("**/pyodide.mjs", (route) => route.fulfill({ body: "throw new Error('broken')" }));
        assert.match(await grade(page), /broken.*Download/);
        await page.route("**/pyodide.mjs", (route) => route.fulfill({ body: "await new Promise(() => {})" }));
        await page.reload();
        await page.evaluate(() => {
            const set = setTimeout;
            globalThis.setTimeout = (act, delay) => set(act, delay > 60_000 ? 0 : delay);
        });
        assert.match(await grade(page), /has not started.*Download/);
    });

    await test(sweep("further mistakes of beginners get their line"), (page) => checkMistakes(page, [
        ["[][0]", "IndexError"], ["self.on_request(to, msg)", "calls itself"], ["input()", "EOFError"], ["while True: print(msg)", "prints more than"],
        ["import time; time.sleep(99)", "time is simulated"], ["Fifo.sent = 1", "class attribute"],
    ]));

    await test("beginners' mistakes get their line, and keep the draft", async (page) => {
        await checkMistakes(page, [["if to = 1: pass", "SyntaxError"], ["while True: pass", "endless loop"], ["raise SystemExit(0)", "SystemExit"]]);
        const loopInC = FIFO.replace(COUNT, "sum(iter(int, 1))");
        await type(page, loopInC);
        await page.reload();
        await press(page, "Grade");
        await page.locator("[data-is=running]").waitFor(AT_LENGTH);
        await press(page, "Stop");
        await page.getByText("Stopped.").waitFor();
        assert.deepEqual(await drafts(page), [loopInC]);
        assert.match(await grade(page, "while True: pass"), /without reaching grade/);
        assert.match(await grade(page, "x = 1"), /Nothing was graded/);
    });

    await test("a draft of release 159baee4 opens whole", async (page) => {
        const draft = readFileSync(new URL("../../python/tests/released/draft.json", import.meta.url), "utf8");
        await page.evaluate((draft) => localStorage.setItem("python-draft-released", draft), draft);
        await page.reload();
        await page.getByText("A draft of release 159baee4").waitFor();
        const unzip = "import sys, zipfile; sys.stdout.buffer.write(zipfile.ZipFile(sys.argv[1]).read('my-fifo-link/main.py'))";
        assert.equal(execFileSync("python3", ["-c", unzip, await downloaded(page, "Download")], { encoding: "utf8" }), JSON.parse(draft).text);
    });

    await test("no draft is overwritten, and progress carries them all", async (page) => {
        await page.evaluate((draft) => localStorage.setItem("python-draft-a", draft), DRAFT);
        await page.reload();
        const other = await page.context().newPage();
        await other.goto(page.url());
        for (const tab of [page, other]) await tab.getByText("# größer <b>").waitFor();
        await type(page, "one");
        await other.waitForFunction(() => localStorage["python-draft-a"].includes("one"));
        await type(other, "two");
        await press(page, "Start again");
        await page.locator(".cm-content").press("ControlOrMeta+a");
        await page.keyboard.type("s?");
        await page.reload();
        assert.equal(await page.locator(".cm-content").innerText(), "s?");
        await page.goto(`${url}review.html`);
        await page.getByText("Your progress as a file").click();
        const saved = readFileSync(await downloaded(page, "Save to a file"), "utf8");
        await page.evaluate((draft) => (localStorage.clear(), localStorage.setItem("python-draft-a", draft)), DRAFT);
        for (const [name, text, says] of [["a", saved, "is"], ["b", saved, "is"], ["c", PROGRESS, "is"], ["d", saved.replace('"one"', "1"), "cannot be"]]) {
            await page.setInputFiles("input[type=file]", { name, mimeType: "application/json", buffer: Buffer.from(text) });
            await page.getByText(`${name} ${says} loaded`).waitFor();
            assert.deepEqual(await drafts(page), ["# größer <b>\n", "one", "s?", "two"]);
        }
        await other.evaluate(() => void (Storage.prototype.setItem = () => JSON.parse("full")));
        await type(other, "three");
        await other.getByText("cannot store your draft").waitFor();
    });

    await test("nothing is loaded or run unasked, and without Pyodide the download is that of `cargo book new`", async (page) => {
        const asked = [];
        page.on("request", (request) => asked.push(request.url()));
        await type(page, FIFO);
        await page.goto(`${url}index.html`);
        assert.deepEqual(asked.filter((it) => it.includes("python")), []);
        await page.locator("main").getByRole("link", { name: "a FIFO link", exact: true }).click();
        await page.locator(".cm-content").waitFor();
        assert.deepEqual(asked.filter((it) => /pyodide|bundles|frame/.test(it)), []);
        await page.route("**/pyodide-*/*", (route) => route.fulfill({ status: 404 }));
        assert.match(await grade(page), /no Pyodide.*Press Download/);
        const folder = mkdtempSync(join(tmpdir(), "python-"));
        execFileSync("python3", ["-m", "zipfile", "-e", await downloaded(page, "Download"), folder]);
        execFileSync(await program("scaffold"), ["new", "fifo-link", join(folder, "new"), "--python"], { cwd: tools.root, stdio: "pipe" });
        writeFileSync(join(folder, "new/main.py"), FIFO);
        execFileSync("diff", ["-r", "new", "my-fifo-link"], { cwd: folder });
        execFileSync("python3", ["my-fifo-link/main.py", "--help"], { cwd: folder });
        rmSync(folder, { recursive: true });
    });

    await test("outside a sandbox, the frame runs no scripts", async (page) => {
        await page.goto(`${url}python/frame.html`);
        assert.equal(await page.evaluate(() => onmessage), null);
    });
}

/** Tests the pages of `cargo book serve`. */
export async function testServedPython(tools) {
    await tester(tools, tools.served)("under the local server, the code reaches no server, token or storage", async (page) => {
        let requests = 0;
        const mock = createServer((_, response) => (requests++, response.writeHead(200, { "Access-Control-Allow-Origin": "*" }).end())).listen(0, "127.0.0.1").unref();
        await new Promise((done) => mock.on("listening", done));
        await grade(page, `
import js
def get(address):
    request = js.XMLHttpRequest.new()
    request.open("GET", address, False)
    request.send()
for act in [lambda: get("http://127.0.0.1:${mock.address().port}/"), lambda: get("${page.url()}"), lambda: js.indexedDB.open("a"), lambda: js.localStorage]:
    try: act()
    except Exception: print("refused", end=" ")
print(js.origin)`);
        mock.close();
        assert.equal(await page.locator(".report-output").innerText(), `${"refused ".repeat(4)}null`);
        assert.equal(requests, 0);
        assert.deepEqual(await page.frames().at(-1).evaluate(() => [origin, typeof notebook]), ["null", "undefined"]);
        await grade(page, FIFO.replace(COUNT, "[][0]  # 'oops'"));
        assert.match((await deciding(page)).at(-1), /raises an exception/);
        for (const theme of process.env.DISTSYS_FULL ? ["light", "rust", "coal", "navy", "ayu"] : ["navy"]) {
            await page.evaluate((theme) => document.getElementById(`mdbook-theme-${theme}`).click(), theme);
            await press(page, "Take over");
            await page.frameLocator(".python-lab iframe").locator(`html.${theme} .lab-live`).waitFor();
            await press(page, "Back to the judged run");
            assert.deepEqual(await tools.barriers(page, { include: [".python-project"], exclude: ["iframe"] }), [], theme);
        }
    });
}
