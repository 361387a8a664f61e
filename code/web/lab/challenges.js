// The challenges of a lab, one at a time: the task, a hint, and what the run on the screen has to do with it.
/* global make, refill, button */
/* exported LabChallenges */

class LabChallenges {
    /** @param {Lab} lab @param {boolean} isShared whether the lab was opened from an address */
    constructor(lab, isShared) {
        this.lab = lab;
        /** The challenges that this browser has met. */
        this.known = new Set(labReached(lab.about.name));
        const met = isShared ? lab.view.outcomes.filter(({ record }) => record !== null).map(({ name }) => name) : [];
        /** The others that a run from an address meets. They may be someone else's work, so they earn nothing. */
        this.borrowed = new Set(lab.place.kept.isOwnRun ? [] : met.filter((name) => !this.known.has(name)));
        const solved = lab.about.goals.findLast(({ name }) => met.includes(name) && this.known.has(name));
        /** The challenge that is shown. @type {Goal | undefined} */
        this.goal = solved ?? lab.about.goals.find(({ name }) => this.borrowed.has(name)) ?? this.open();
        /** Whether the reader has seen it met. It stays on the screen until they ask for the next one. */
        this.isMet = solved !== undefined;
        /** The reader's last action before the lab prepared a run; null if it has prepared none. @type {unknown} */
        this.inherited = null;
        this.label = make("small", { class: "lab-count" });
        this.task = make("strong");
        this.hint = make("details", { class: "lab-hint" });
        this.outcome = make("div", { class: "lab-outcome", role: "status" });
        this.list = make("details", { class: "lab-goals" });
    }

    /** Sets aside the challenges that the story or the opening has met for the reader. */
    inherit() {
        this.borrowed = new Set(this.lab.view.outcomes.filter(({ record }) => record !== null).map(({ name }) => name));
        this.goal = this.open();
        this.isMet = false;
        this.inherited = this.lab.undone.at(-1);
    }

    /** Returns the first challenge that is not met yet, if possible one that this run leaves to the reader. */
    open() {
        const open = this.lab.about.goals.filter(({ name }) => !this.known.has(name));
        return open.find(({ name }) => !this.borrowed.has(name)) ?? open[0];
    }

    /** Returns the challenge, if the lab shows the correct algorithm. */
    current() {
        const { lab } = this;
        return lab.mode === "play" || lab.mode === "hand" ? this.goal : undefined;
    }

    /** Returns how the run does at that challenge, unless the reader has not touched the run that the lab prepared. */
    result() {
        const goal = this.lab.undone.at(-1) === this.inherited ? undefined : this.current();
        return this.lab.view.outcomes.find(({ name }) => name === goal?.name);
    }

    /** Returns the time after `time` at which the challenge will be met, which playback must not skip. @param {number} time */
    next(time) {
        const result = this.result();
        return result && result.record !== null && !this.isMet && result.at > time ? result.at : Infinity;
    }

    /** Returns the record that meets the challenge, once it is shown. */
    record() {
        const record = this.result()?.record ?? Infinity;
        return record < this.lab.time.shown ? record : undefined;
    }

    /** Shows the challenge as it stands at the moment shown. */
    show() {
        const { lab } = this;
        const [goal, result, record] = [this.current(), this.result(), this.record()];
        if (goal && !lab.view.outcomes.some((it) => it.name === goal.name && it.record !== null)) this.borrowed.delete(goal.name);
        const isBorrowed = goal !== undefined && this.borrowed.has(goal.name);
        if (goal && record !== undefined && !this.isMet && !isBorrowed) this.meet(goal);
        const { goals } = lab.about;
        const isMet = goal !== undefined && this.isMet;
        const [count, task] = goal ? [`${isMet ? "✓ " : ""}Challenge ${goals.indexOf(goal) + 1} of ${goals.length}`, goal.says] : lab.heading();
        refill(this.label, count, () => [[(lab.topic ?? lab.about).title, count].filter(Boolean).join(" · ")]);
        refill(this.task, task, () => [task]);
        this.hint.hidden = !goal || isMet;
        refill(this.hint, goal ?? null, () => (goal ? [make("summary", {}, "Hint"), make("p", {}, goal.hint)] : []));
        const near = result && lab.time.now >= result.at ? result.near : null;
        const isShown = record !== undefined;
        // A typed text is judged by its latest disconnection, but a story cannot be undone.
        const isTold = isBorrowed && this.inherited !== null && !lab.view.state.typed;
        const done = isTold ? "The story has already done this." : isBorrowed && isShown && "This run already meets the challenge.";
        this.outcome.classList.toggle("lab-met", isMet || Boolean(done));
        // After the reader's next action, the picture may no longer show what the challenge taught.
        const isFresh = isShown && !lab.view.state.interventions?.some(([at]) => at > Number(result?.at) && at <= lab.time.now);
        refill(this.outcome, [goal, isMet, isFresh, done, !isMet && near], () => {
            if (goal && isMet) return [make("p", {}, make("strong", {}, isFresh ? "✓ Solved. " : "✓ Solved earlier. "), isFresh && goal.learnt), this.onward()];
            if (goal && done) return [make("p", {}, done), button("Try it yourself", () => this.retry(goal))];
            return [near && make("p", {}, make("strong", {}, "Not yet. "), near), near && !lab.view.state.typed && button("Start over", () => lab.startAgain())];
        });
        this.showList();
    }

    /** @param {Goal} goal */
    meet({ name }) {
        this.isMet = true;
        this.known.add(name);
        labRemember(this.lab.about.name, [...new Set([...labReached(this.lab.about.name), name])]);
        if (!this.lab.topic?.playsOn) this.lab.time.pause();
    }

    onward() {
        const [next, { modes }] = [this.open(), this.lab];
        if (!next && modes.bugs.length > 0) return button("Now break it", () => modes.enter("break"), { "data-key": "onward" });
        return button(next ? "Next challenge" : "Done", () => this.pick(next), { "data-key": "onward" });
    }

    /** @param {Goal | undefined} goal */
    pick(goal) {
        this.goal = goal;
        this.isMet = false;
        this.lab.time.stand(this.lab.time.now);
        this.lab.keepFocus();
    }

    showList() {
        const { goals } = this.lab.about;
        const item = (/** @type {Goal} */ goal) => {
            const isKnown = this.known.has(goal.name);
            return make("li", { class: isKnown ? "lab-reached" : "" },
                make("span", { "aria-hidden": "true" }, isKnown ? "✓ " : "○ "), goal.says, " ",
                button(isKnown ? "Try again" : "Try it", () => this.retry(goal)),
                isKnown && make("p", {}, goal.learnt));
        };
        this.list.hidden = goals.length === 0;
        refill(this.list, [...this.known], () => [
            make("summary", {}, `Challenges: ${goals.filter(({ name }) => this.known.has(name)).length} of ${goals.length}`),
            make("ul", {}, ...goals.map(item)),
        ]);
    }

    /** @param {Goal} goal */
    retry(goal) {
        this.lab.startAgain();
        this.pick(goal);
        this.lab.screen.scrollIntoView({ block: "nearest", behavior: "instant" });
    }
}

/** Returns the challenges that this browser has stored as met. @param {string} lab @returns {string[]} */
function labReached(lab) {
    try {
        const names = JSON.parse(localStorage.getItem(`lab-${lab}`) ?? "[]");
        return Array.isArray(names) ? names.map(String) : [];
    } catch {
        return [];
    }
}

/** @param {string} lab @param {string[]} names */
function labRemember(lab, names) {
    try {
        localStorage.setItem(`lab-${lab}`, JSON.stringify(names));
    } catch {
        // Without browser storage, the challenges are not saved.
    }
}
