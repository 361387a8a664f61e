// Gets the verdict on a program: from the thorough judge, under `cargo book serve` or in this page, and else from its own quick runs.
/* global isLibraryAsRecorded, JoinedProgram, labLoad, PageJudge, RecordedEdit, runLocally, runOnPlayground, RustDiagnostics */
/* exported judgeAgain, judgeProgram, ProgramJudge, recordedVerdict */

/** @typedef {{ signal: AbortSignal, onProgress: (progress: VerdictProgress) => void }} JudgeWatch */

/**
 * Compiles, runs and judges a program. It never rejects.
 * @param {EditableProgram} program @param {ProgramFile[]} files as they are edited @param {JudgeWatch} watch
 * @returns {Promise<Verdict>}
 */
async function judgeProgram(program, files, watch) {
    /** @type {VerdictStep[]} */
    let steps = [];
    const onProgress = (/** @type {VerdictProgress} */ progress) => {
        steps = progress.steps ?? steps;
        watch.onProgress(progress);
    };
    try {
        const verdict = await new ProgramJudge(program, files).judge({ signal: watch.signal, onProgress });
        // A run that has failed before Stop has failed all the same.
        if (!watch.signal.aborted || ProgramJudge.isFailure(verdict)) return verdict;
    } catch (error) {
        if (!watch.signal.aborted) return { outcome: "unjudged", headline: `The program could not be judged: ${error}` };
    }
    return { outcome: "unjudged", headline: "Stopped.", steps: steps.map((it) => (it.is === "running" ? { ...it, is: "not graded" } : it)) };
}

/**
 * Judges other files with only the judge that has given an earlier verdict, and so with at most one request. It never rejects.
 * @param {EditableProgram} program @param {ProgramFile[]} files @param {Verdict} earlier @param {JudgeWatch} watch
 * @returns {Promise<Verdict>}
 */
async function judgeAgain(program, files, earlier, watch) {
    try {
        const verdict = await new ProgramJudge(program, files).judgeWith(earlier.judge, watch);
        if (!watch.signal.aborted) return verdict;
    } catch (error) {
        if (!watch.signal.aborted) return { outcome: "unjudged", headline: error instanceof Error ? error.message : "This page cannot load its scripts." };
    }
    return { outcome: "unjudged", headline: "You have stopped it." };
}

/** Returns the verdict on the unedited program, if its output was recorded. @param {EditableProgram} program */
function recordedVerdict(program) {
    if (program.recorded === null) return undefined;
    return new ProgramJudge(program, program.files).quickVerdict({ end: "exited", output: program.recorded });
}

class ProgramJudge {
    /** The handler for each kind of record. @type {Record<string, string>} */
    static HANDLERS = { Start: "on_start", Request: "on_request", Receive: "on_receive", Timeout: "on_timeout", Recover: "on_recovery" };
    static #OUTCOMES = ["holds", "broken", "accident", "invalid", "unjudged", "ran"];
    /** What a program with a thorough judge contains: a definition of the course, or an algorithm's description. */
    static #DEFINED = /\bdefinitions::|\.scenario\(|\bAlgorithm::new\b/;
    /** The remarks of a quick verdict that say that some of its runs were not played or not judged. */
    static #ABOUT_LOST_RUNS = /room for fewer runs|used up its budget/;
    static #QUICK = "This was a quick check, which can miss a bug.";
    static #THOROUGH = "For the thorough verdict, run it under `cargo book serve`.";
    static #IN_PAGE = "Any edit of the algorithm gets the thorough judge.";
    static #UNEDITED = "The code is unchanged, so this is its recorded result.";
    static #RECORDED = "This verdict was recorded, because the notebook suggests this edit.";
    static #OWN = "This solution is your own, so there is no original to compare it with.";
    static #FALLBACK = "The thorough judge could not be used, so the quick runs took over.";
    static #UNFIT = "The thorough judge cannot create your nodes. It needs the original names and signatures of the public types and their constructors.";
    static #BEYOND = "The judge of this page cannot compile this edit.";

    #runner = /** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook;
    #program;
    #files;
    #quick;

    /** @param {EditableProgram} program @param {ProgramFile[]} files */
    constructor(program, files) {
        this.#program = program;
        this.#files = files;
        this.#quick = new JoinedProgram(files, this.#runner.masked);
    }

    /** @param {Verdict} verdict */
    static isFailure({ outcome }) {
        return outcome === "broken" || outcome === "accident";
    }

    /** Returns whether this page can judge a program thoroughly by itself. A page on a disk can start no workers. @param {EditableProgram} program */
    static isInPage({ judge }) {
        return Boolean(judge?.guest) && location.protocol !== "file:";
    }

    /** @param {JudgeWatch} watch @returns {Promise<Verdict>} */
    async judge(watch) {
        const { token } = this.#runner;
        const recorded = token || this.#edited().length > 0 ? undefined : recordedVerdict(this.#program);
        if (recorded) return ProgramJudge.#withRemark(recorded, ProgramJudge.#UNEDITED);
        if (token) return this.#completed(this.#quick.unbalanced ? undefined : await this.#judgeLocally(watch), watch);
        let thorough;
        try {
            thorough = await this.#judgeInPage(watch);
        } catch (error) {
            const quick = await this.#judgeQuickly(watch);
            // Nothing has taken over, and the headline says why.
            if (quick.outcome === "unjudged") return quick;
            const why = error instanceof Error ? error.message : "This page cannot load its scripts.";
            return { ...quick, remarks: [...(quick.remarks ?? []), `${ProgramJudge.#FALLBACK} ${why}`] };
        }
        return this.#completed(thorough, watch);
    }

    /** Uses one judge, and does not fall back on the other. @param {Verdict["judge"]} judge @param {JudgeWatch} watch @returns {Promise<Verdict>} */
    async judgeWith(judge, watch) {
        if (judge !== "thorough") return this.#judgeQuickly(watch, { isWide: true });
        if (this.#quick.unbalanced) return { outcome: "invalid", headline: "A bracket has no partner." };
        const verdict = await (this.#runner.token ? this.#judgeLocally(watch) : this.#judgeInPage(watch));
        if (!verdict) return { outcome: "unjudged", headline: "The thorough judge cannot run this part of your edit." };
        // The reader has not typed this code, so it is no news that the notebook suggests it.
        const told = { ...verdict, remarks: verdict.remarks?.filter((it) => !it.startsWith(ProgramJudge.#RECORDED)) };
        return told.outcome === "accident" ? this.#ofAccident(told) : told;
    }

    #edited() {
        return this.#files.filter(({ text }, index) => text !== this.#program.files[index].text);
    }

    /** Returns whether the judge compares an edit with the original. For an exercise, that would give the solution away. */
    #compares() {
        const { judge, isExercise } = this.#program;
        return !isExercise && this.#edited().some(({ module }) => !judge || (judge.judged.includes(module) && !judge.unreached.includes(module)));
    }

    /**
     * Adds the line of a handler that does not return. A run that cannot be finished is not compared with the original's.
     * @param {Verdict} judged @returns {Verdict}
     */
    #ofAccident(judged) {
        const verdict = { ...judged, original: undefined, remarks: judged.remarks?.filter((it) => !it.startsWith("The original ")) };
        const { handler } = verdict;
        const file = handler && [...this.#edited(), ...this.#files.slice(1)].find(({ text }) => text.includes(`fn ${handler}(`));
        if (!file) return verdict;
        return { ...verdict, places: [{ tab: file.tab, line: file.text.split(`fn ${handler}(`)[0].split("\n").length, message: handler }] };
    }

    /** Returns the verdict of the quick runs if there is no thorough one, or if they can add to it. @param {Verdict | undefined} thorough @param {JudgeWatch} watch @returns {Promise<Verdict>} */
    async #completed(thorough, watch) {
        if (!thorough) return this.#judgeQuickly(watch);
        const isDescribed = this.#program.judge?.guest?.root === null;
        // If no error is in the reader's lines, it is the scenario's use of them that does not compile. And in the page, an
        // `Algorithm` lacks some methods and crates that its quick runs have.
        if (thorough.outcome === "invalid" && (!thorough.places?.length || (isDescribed && !this.#runner.token))) {
            const quick = await this.#judgeQuickly(watch);
            const why = isDescribed ? ProgramJudge.#BEYOND : ProgramJudge.#UNFIT;
            return quick.outcome === "holds" ? ProgramJudge.#withRemark(quick, why) : quick;
        }
        if (thorough.outcome === "accident") return this.#ofAccident(thorough);
        const isOwn = thorough.outcome === "broken" && this.#program.isExercise && this.#edited().length > 0;
        if (isOwn) return ProgramJudge.#withRemark(thorough, ProgramJudge.#OWN);
        if (thorough.outcome !== "holds") return thorough;
        const { judged = [], unreached = [] } = this.#program.judge ?? {};
        const unjudged = this.#edited().filter(({ module }) => !judged.includes(module) || unreached.includes(module));
        // The thorough judge takes only the first algorithm of a program. On this machine, the other runs cost little.
        const hasOwnRuns = isDescribed && (this.#runner.token || this.#quick.code.split(".main()").length > 2);
        if (this.#program.judge && unjudged.length === 0 && !hasOwnRuns) return thorough;
        const unused = unjudged.filter(({ module }) => unreached.includes(module)).map(({ tab }) => `These runs do not use \`${tab}\`, so they have not tested your edit of it. That file got only a quick check.`);
        return this.#withOwnRuns({ ...thorough, remarks: [...unused, ...(thorough.remarks ?? [])] }, watch);
    }

    /** Plays the program's own runs after a pass, because the reader may have added some. @param {Verdict} thorough @param {JudgeWatch} watch @returns {Promise<Verdict>} */
    async #withOwnRuns(thorough, watch) {
        const onProgress = () => watch.onProgress({ says: "Playing the program's own runs …", part: 1, steps: thorough.steps });
        const quick = await this.#judgeQuickly({ signal: watch.signal, onProgress });
        if (quick.outcome === "unjudged") return ProgramJudge.#withRemark(thorough, `The program's own runs have no verdict. ${quick.headline}`);
        if (quick.outcome !== "holds" && quick.outcome !== "ran") return quick;
        const cut = quick.remarks?.filter((it) => ProgramJudge.#ABOUT_LOST_RUNS.test(it)) ?? [];
        const remarks = [...(thorough.remarks ?? []), ...cut.map((it) => `About the program's own runs: ${it}`)];
        return { ...thorough, remarks, output: quick.output || thorough.output };
    }

    /** Returns nothing if the program has no thorough judge. @param {JudgeWatch} watch @returns {Promise<Verdict | undefined>} */
    async #judgeLocally(watch) {
        const joined = new JoinedProgram(this.#files, this.#runner.masked, { judge: "local" });
        const files = { main: this.#program.main };
        let verdict = await this.#recordedLocally();
        if (!verdict) {
            const original = this.#compares() ? new JoinedProgram(this.#program.files, this.#runner.masked, { judge: "local" }).code : undefined;
            const ending = await runLocally({ code: joined.code, files: { ...files, original } }, watch);
            if (ending.end === "no-judge") return undefined;
            verdict = this.#verdictOf(ending, joined);
        }
        if (verdict.run && verdict.replay) {
            const program = JSON.stringify({ ...files, code: joined.code, replay: verdict.replay });
            verdict.run.live = { lab: `edit-${crypto.randomUUID()}`, program, address: "" };
        }
        if (verdict.outcome !== "ran") return verdict;
        // A program's `main` may never call that of its algorithm.
        return joined.code.includes("Algorithm::new") ? undefined : { ...verdict, outcome: "unjudged", headline: "The judge ended without a verdict." };
    }

    /** Returns the recorded verdict on a suggested edit, so that a reader need not wait until the server has compiled the library. */
    async #recordedLocally() {
        const guest = this.#program.judge?.guest;
        if (!guest?.recorded.length) return undefined;
        await labLoad(["../edit/compiler", "../edit/recorded"]);
        const joined = this.#joinedForPage(guest);
        const output = await new RecordedEdit(joined.code, this.#chosenPlacements(guest)).output(guest.recorded);
        // The recording knows nothing of an owner's edits, such as one of a lower layer.
        if (!output || !(await isLibraryAsRecorded())) return undefined;
        const verdict = this.#verdictOf({ end: "exited", output }, joined);
        return ProgramJudge.#withRemark(verdict, `${ProgramJudge.#RECORDED} Any other edit is judged on this machine.`);
    }

    /** @param {PageGuest} guest */
    #joinedForPage({ root }) {
        const files = root === null ? this.#files : [{ tab: "", module: "", text: root }, ...this.#files.slice(1)];
        return new JoinedProgram(files, this.#runner.masked, { judge: "page" });
    }

    /** Returns the thorough verdict on a published site. Throws the reason if the judge cannot be used. @param {JudgeWatch} watch @returns {Promise<Verdict | undefined>} */
    async #judgeInPage(watch) {
        const guest = this.#program.judge?.guest;
        const chosen = guest ? this.#chosenPlacements(guest) : [];
        if (!guest || chosen.length === 0) return undefined;
        await labLoad(["pool", "compiler", "judge-instance", "page-judge", "recorded"].map((name) => `../edit/${name}`));
        const joined = this.#joinedForPage(guest);
        if (joined.unbalanced) return undefined;
        const judge = new PageJudge(guest, joined.code);
        const output = await new RecordedEdit(joined.code, chosen).output(guest.recorded);
        if (!output && !ProgramJudge.isInPage(this.#program)) throw new Error("It needs a web server, and this page was opened from a disk.");
        const verdict = this.#verdictOf(output ? { end: "exited", output } : await judge.run({ chosen, compares: this.#compares() }, watch), joined);
        const { run, replay } = verdict;
        if (run && replay && ProgramJudge.isInPage(this.#program)) run.live = { lab: "edit", program: "", address: "", start: () => judge.takeOver("edit", replay, this.#program.isExercise) };
        return output ? ProgramJudge.#withRemark(verdict, `${ProgramJudge.#RECORDED} Any other edit is judged in this page.`) : verdict;
    }

    /** Returns the indexes of the placements to judge. With a constant `BOUNDARY`, a harness lets the reader choose a variant. @param {PageGuest} guest */
    #chosenPlacements({ root, placements }) {
        // The other placement of an `Algorithm` is its original.
        if (root === null) return [0];
        const [{ text }] = this.#files;
        const variant = /\bconst BOUNDARY\b[^=]*=[^;]*?(\w+)\s*;/.exec(text)?.[1].toLowerCase() ?? "none";
        const hasVariants = this.#program.files[0].text.includes("const BOUNDARY");
        return placements.flatMap(([, scenario], index) => (!hasVariants || scenario.replaceAll("-", "").endsWith(variant) ? [index] : []));
    }

    /** @param {JudgeWatch} watch @param {{ isWide?: boolean }} [sending] as `runOnPlayground` takes it */
    async #judgeQuickly(watch, sending) {
        watch.signal.throwIfAborted();
        const { code, unbalanced } = this.#quick;
        if (this.#runner.token) return this.quickVerdict(await runLocally({ code }, watch));
        const words = unbalanced ? null : this.#program.words;
        return this.quickVerdict(await runOnPlayground(this.#runner, { code, words, ...sending }, watch));
    }

    /** Returns the verdict of the program's own runs. @param {ProgramEnding} ending */
    quickVerdict(ending) {
        const verdict = this.#verdictOf(ending, this.#quick);
        if (verdict.outcome !== "holds") return verdict;
        const wouldServerHelp = !this.#runner.token && ProgramJudge.#DEFINED.test(this.#files[0].text);
        const isUnedited = this.#edited().length === 0;
        const advice = isUnedited && ProgramJudge.isInPage(this.#program) ? ProgramJudge.#IN_PAGE : ProgramJudge.#THOROUGH;
        const remark = wouldServerHelp ? `${ProgramJudge.#QUICK} ${advice}` : ProgramJudge.#QUICK;
        return ProgramJudge.#withRemark(verdict, remark);
    }

    /** @param {Verdict} verdict @param {string} remark @returns {Verdict} */
    static #withRemark(verdict, remark) {
        return { ...verdict, remarks: [...(verdict.remarks ?? []), remark] };
    }

    /** @param {ProgramEnding} ending @param {JoinedProgram} joined the program that was sent @returns {Verdict} */
    #verdictOf({ end, output, reason }, joined) {
        const diagnostics = new RustDiagnostics(this.#files, this.#runner.masked);
        if (end === "invalid") return diagnostics.ofCompiler(joined.explained(output));
        const { verdicts, printed } = ProgramJudge.#parse(output);
        // A failure counts however the program ends. A pass does not, because a later harness may never have run.
        const decisive = verdicts.find(ProgramJudge.isFailure) ?? verdicts.find(({ outcome }) => outcome !== "holds" && outcome !== "ran");
        const text = joined.explained(printed);
        if (!decisive && end === "failed") return diagnostics.ofFailure(text, reason);
        if (!decisive && end !== "exited") return { outcome: "unjudged", headline: reason ?? "The program was stopped.", output: text };
        if (verdicts.length === 0) return { outcome: "ran", headline: text ? "The program's output:" : "The program printed nothing.", output: text };
        const verdict = ProgramJudge.#inTabs(decisive ?? ProgramJudge.#combined(verdicts), joined);
        return { ...verdict, output: [text, verdict.output].filter(Boolean).join("\n") };
    }

    /** Separates the verdicts in an output from the rest. @param {string} output */
    static #parse(output) {
        /** @type {Verdict[]} */
        const verdicts = [];
        // A mark follows on the same line if the program's last `print!` did not end it.
        const printed = output.replace(/@(verdict|progress) (\{[^\n]*)\n?/g, (_, kind, json) => {
            if (kind === "verdict") verdicts.push(ProgramJudge.#parseVerdict(json));
            return "";
        });
        return { verdicts, printed };
    }

    /** @param {string} json @returns {Verdict} */
    static #parseVerdict(json) {
        /** @type {Verdict} */
        const unreadable = { outcome: "unjudged", headline: "The program's verdict is incomplete. Does the program print too much?" };
        try {
            const verdict = JSON.parse(json);
            return ProgramJudge.#OUTCOMES.includes(verdict.outcome) && typeof verdict.headline === "string" ? verdict : unreadable;
        } catch {
            return unreadable;
        }
    }

    /** Combines the passes of several harnesses, and keeps the first one's run. @param {Verdict[]} passes @returns {Verdict} */
    static #combined(passes) {
        const [first, ...others] = passes;
        if (others.length === 0) return first;
        const titled = (/** @type {Verdict} */ { title }, /** @type {string} */ text) => (title ? `${title}: ${text}` : text);
        return {
            ...first,
            headline: passes.map((pass) => titled(pass, pass.headline)).join("\n"),
            remarks: [...new Set(passes.flatMap((pass) => pass.remarks ?? []))],
            guarantees: passes.flatMap((pass) => pass.guarantees?.map((it) => ({ ...it, says: titled(pass, it.says) })) ?? []),
            tried: passes.flatMap((pass) => pass.tried?.map((it) => ({ ...it, about: titled(pass, it.about), isShown: it.isShown && pass === first })) ?? []),
            output: passes.flatMap((pass) => pass.output || []).join("\n"),
        };
    }

    /** Translates the lines of the joined file to the editor's, and drops places in the library. @param {Verdict} verdict @param {JoinedProgram} joined @returns {Verdict} */
    static #inTabs(verdict, joined) {
        const { headline, remarks, places, guarantees, output, run, original } = verdict;
        const translated = (/** @type {CodePlace} */ place) => ({ ...place, ...joined.placeOf(place.line) });
        const isInTab = (/** @type {CodePlace} */ place) => joined.placeOf(place.line) !== undefined;
        /** @type {JudgedRun["effects"]} */
        const effects = run?.effects?.map(([event, text, place]) => [event, text, place && isInTab(place) ? translated(place) : undefined]);
        return {
            ...verdict,
            headline: joined.explained(headline),
            remarks: remarks?.map((it) => joined.explained(it)),
            places: places?.filter(isInTab).map(translated),
            guarantees: guarantees?.map((it) => ({ ...it, why: it.why && joined.explained(it.why) })),
            output: output && joined.explained(output),
            run: run && { ...run, effects },
            // The original's lines are not those of the editor.
            original: original && { ...original, effects: original.effects?.map(([event, text]) => [event, text]) },
        };
    }
}
