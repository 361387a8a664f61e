// @ts-check
// The page "Review": asks the questions that are due, and records how well each was remembered.

class Review {
    /** @param {HTMLElement} root */
    constructor(root) {
        this.schedule = new ReviewSchedule();
        /** @type {Item[]} */
        this.all = [
            ...notebookCards.cards.map((card) => ({ id: card.id, page: card.link.split(/\.html/)[0], card })),
            ...FRESH.map((fresh) => ({ id: fresh.id, page: fresh.page, fresh })),
        ];
        // Questions follow the order of the course; generated questions come last on their page.
        const pages = notebookCards.sections.flatMap(({ pages }) => pages.map((page) => page.replace(/\.html$/, "")));
        this.all = this.all.filter(({ page, fresh }) => !fresh || pages.includes(page));
        this.all.sort((a, b) => pages.indexOf(a.page) - pages.indexOf(b.page));
        this.box = make("section", { class: "review-box", "aria-label": "Question" });
        this.message = make("p", { class: "review-message", role: "status" });
        this.asked = 0;
        /** The timer that runs while no question is due. */
        this.timer = 0;
        /** The state of the current question when it was asked, as JSON. @type {string | undefined} */
        this.before = undefined;
        /** The questions that the reader has put off until the next visit. @type {Set<string>} */
        this.postponed = new Set();
        this.keeping = make("div", { class: "review-keeping" });
        /** The chapter that the reader has picked, until its questions are answered. @type {string | null} */
        this.chapter = null;
        this.chapters = make("div", { class: "review-chapters" });
        // An owner's book.toml may not list lectures.js.
        this.lectures = typeof notebookLectures === "undefined" ? undefined : notebookLectures;
        const choice = make("p", {}, this.lectures?.control("Only the lectures: leave out the questions that go beyond the course"));
        addEventListener("notebook-lectures", () => this.go());
        this.file = new ReviewFile({ onLoad: () => void this.go(), onDelete: () => this.startAgain() });
        fill(root, this.box, this.message, this.chapters, choice, this.keeping, this.file.element);
        this.ignoreSecondClicks(root);
        addEventListener("notebook-progress", () => this.showKeeping());
        this.showKeeping();
        // A reader comes back to a page that was left open.
        document.addEventListener("visibilitychange", () => this.timer && !document.hidden && this.go());
        // This comes before mdBook's handler.
        addEventListener("keydown", (event) => this.press(event), true);
        void this.go();
    }

    /** After a click, another button may lie under the pointer, which the second half of a double click must not press. @param {HTMLElement} root */
    ignoreSecondClicks(root) {
        let hasPressedButton = false;
        addEventListener("click", (event) => {
            const isButton = event.target instanceof Element && root.contains(event.target.closest("button"));
            if (event.detail < 2) hasPressedButton = isButton;
            if (event.detail < 2 || !hasPressedButton) return;
            event.preventDefault();
            event.stopPropagation();
        }, true);
    }

    /** Lets the keys 1 to 4 grade an answer, and keeps the arrow keys from turning the page during a question. @param {KeyboardEvent} event */
    press(event) {
        const isTyping = event.target instanceof Element && event.target.matches("input, textarea, select");
        if (isTyping || event.ctrlKey || event.metaKey || event.altKey || !this.box.querySelector(".review-question")) return;
        if (event.key === "ArrowLeft" || event.key === "ArrowRight") event.stopPropagation();
        const grade = /^\d$/.test(event.key) && this.box.querySelector(`[data-grade="${event.key}"]`);
        if (grade instanceof HTMLElement) grade.click();
    }

    /** The questions that the reader wants to be asked. The others keep their progress. */
    get items() {
        // A question that is being learnt stays, unless the reader has turned the switch on.
        const learnt = this.lectures?.choice() ? {} : notebookProgress.get().cards;
        return this.all.filter(({ id, card }) => !this.postponed.has(id) && !(this.lectures?.isOn() && card?.beyond && !(id in learnt)));
    }

    /** Says if the progress is not stored, and reminds the reader to save it if it is. */
    showKeeping() {
        const text = !notebookProgress.keeps() ? notebookProgress.NOT_KEPT
            : notebookProgress.needsSaving() ? "Browsers may delete your progress: Safari does so after as little as a week without a visit. Keep a copy in a file."
            : "";
        // A button that is replaced loses the focus.
        if ((this.keeping.firstChild?.textContent ?? "") === text) return;
        fill(this.keeping, text !== "" && make("p", {}, text), notebookProgress.needsSaving() && button("Save a copy", () => fill(this.message, this.file.save())));
    }

    /** Asks the next question, or says when there will be one. */
    async go() {
        clearTimeout(this.timer);
        this.timer = 0;
        const progress = notebookProgress.get();
        const now = Date.now();
        const picked = this.chapter ? this.openIn(this.chapter, progress) : [];
        if (picked.length === 0) this.chapter = null;
        const due = this.chapter ? picked : this.schedule.due(this.items, progress, now);
        const next = this.schedule.next(this.items, progress, now);
        if (progress.next !== next) notebookProgress.set((progress) => { progress.next = next; });
        this.box.hidden = due.length === 0 && next === null;
        this.showChapters(progress);
        if (due.length === 0) return this.rest(next);
        const [item] = due;
        this.before = JSON.stringify(progress.cards[item.id]);
        const left = make("p", { class: "review-left" }, `${this.sectionOf(item)} · ${due.length === 1 ? "the last question for now" : `${due.length} questions left`}`);
        if (item.card) this.ask(left, item, item.card);
        else if (item.fresh) await this.askFresh(left, item, item.fresh);
        // After a long answer, the next question would begin above the window.
        if (this.box.getBoundingClientRect().top < 0) this.box.scrollIntoView();
    }

    /** Returns the questions of a chapter that are new or due, even on unread pages. @param {string} chapter @param {Progress} progress */
    openIn(chapter, { cards }) {
        const pages = notebookCards.sections.filter((section) => section.chapter === chapter).flatMap(({ pages }) => pages);
        return this.items.filter(({ id, page }) => pages.includes(`${page}.html`) && (!(id in cards) || this.schedule.when(cards[id]) <= Date.now()));
    }

    /** Offers the chapters that have questions to ask. @param {Progress} progress */
    showChapters(progress) {
        const pick = async (/** @type {string} */ chapter) => {
            this.chapter = chapter === this.chapter ? null : chapter;
            await this.go();
            (this.box.querySelector("button") ?? this.chapters.querySelector("button"))?.focus();
        };
        const buttons = [...new Set(notebookCards.sections.flatMap(({ chapter }) => chapter ?? []))].flatMap((chapter) => {
            const count = this.openIn(chapter, progress).length;
            return count === 0 ? [] : make("button", { type: "button", class: "lab-button", "aria-pressed": chapter === this.chapter, click: () => pick(chapter) },
                chapter, make("small", {}, `${count} ${count === 1 ? "question" : "questions"}`));
        });
        this.chapters.hidden = buttons.length === 0;
        fill(this.chapters, make("p", {}, make("strong", {}, this.box.hidden ? "Pick a chapter to begin." : "Pick a chapter."), " Answering a question marks its section as read."),
            make("div", { role: "group", "aria-label": "Chapters" }, ...buttons));
    }

    /** Shows that no question is due, and schedules the next check. @param {number | null} next */
    rest(next) {
        const done = this.asked > 0 ? `That is all for now: ${this.asked} ${this.asked === 1 ? "answer" : "answers"}. ` : "";
        const text = next === null ? "" : `${done}The next question comes in ${reviewSpan(next - Date.now())}.`;
        const { cards, read } = notebookProgress.get();
        const unasked = this.items.filter(({ id, page }) => page in read && !(id in cards)).length;
        const more = () => {
            this.schedule.limit = Infinity;
            void this.go();
        };
        fill(this.box, make("p", {}, text),
            unasked > 0 && make("p", {}, `The review introduces ${REVIEW_NEW} new questions a day, and ${unasked} more ${unasked === 1 ? "is" : "are"} waiting.`),
            unasked > 0 && button("Ask the new questions now", more));
        this.timer = setTimeout(() => this.go(), Math.min(Math.max((next ?? Infinity) - Date.now(), 1000), 3_600_000));
    }

    /** @param {Item} item */
    sectionOf({ page, card }) {
        const section = notebookCards.sections.find(({ pages }) => pages.includes(`${page}.html`));
        const mark = card?.beyond ? " (beyond the course)" : "";
        return section ? `${section.id} ${section.title}${mark}`.trim() : "";
    }

    /** Asks a question from the pages. The reader thinks of the answer and then reveals it. @param {Node} left @param {Item} item @param {Card} card */
    ask(left, item, card) {
        const about = card.exercise !== null && make("small", {}, `On exercise ${card.exercise}`);
        const answer = make("div", { class: "review-answer", tabIndex: -1 });
        // Readers do not remember the figure that a question refers to.
        const figure = /\bfigure \d|\bR\d\.\d/.test(card.question) && make("p", { class: "review-links" }, make("a", { href: `${path_to_root}${card.link}`, target: "_blank" }, "Show me the picture"));
        const show = button("Show the answer", () => {
            answer.innerHTML = card.answer;
            answer.append(this.links(card.link, card.lab, card.exercise ? `Exercise ${card.exercise}` : "Read it again"));
            show.replaceWith(this.grades(item));
            answer.focus();
        }, { "data-key": "show" });
        const question = make("div", { class: "review-question" });
        question.innerHTML = card.question;
        fill(this.box, left, about, question, figure, answer, show);
        if (this.asked > 0) show.focus();
    }

    /**
     * Creates the links back to the explanation and its lab.
     * @param {string} link @param {string | null | undefined} lab @param {string} text
     */
    links(link, lab, text) {
        const to = (/** @type {string} */ address) => `${path_to_root}${address}`;
        return make("p", { class: "review-links" }, make("a", { href: to(link) }, text), lab && " · ", lab && make("a", { href: to(lab) }, "Live picture"));
    }

    /** Generates a question and asks it. @param {Node} left @param {Item} item @param {Fresh} fresh */
    async askFresh(left, item, fresh) {
        fill(this.box, left, make("p", { role: "status" }, "Generating a new run …"));
        try {
            const task = await freshTask(fresh);
            // The reader may have picked another chapter meanwhile.
            if (left.isConnected) this.choose(left, item, fresh, task);
        } catch (error) {
            if (!left.isConnected) return;
            const why = error instanceof Error ? error.message : String(error);
            fill(this.box, left, make("p", {}, `The run for this question could not be generated: ${why}.`), button("Ask me another time", () => this.postpone(item)));
        }
    }

    /** Goes on without grading a question. @param {Item} item */
    postpone({ id }) {
        this.postponed.add(id);
        void this.go();
    }

    /** @param {Node} left @param {Item} item @param {Fresh} fresh @param {Task} task */
    choose(left, item, fresh, task) {
        /** @type {string[]} */
        const said = [];
        const saying = make("p", { role: "status" });
        const row = make("div", { class: "review-row", role: "group", "aria-label": "Answers" });
        const end = make("div", { class: "review-answer" });
        const judge = () => {
            const right = task.kind === "some" ? said.toSorted().join() === task.answer.toSorted().join() : said.join() === task.answer.join();
            fill(saying, right ? "✓ That is right." : `✗ Not quite. You chose: ${said.join(", ") || "none"}. The answer is: ${task.answer.join(", ") || "none"}.`);
            row.remove();
            const address = `${fresh.live ?? fresh.page}.html#lab`;
            fill(end, ...task.proof, this.links(`${fresh.page}.html#${fresh.see}`, `${address}${task.address ? `=${task.address}` : `-${fresh.lab}`}`, "Read it again"));
            end.after(right ? this.grades(item, 2) : this.grades(item, 1, 1));
        };
        const show = () => {
            for (const ring of this.box.querySelectorAll("[data-choice]")) ring.classList.toggle("review-chosen", said.includes(ring.getAttribute("data-choice") ?? ""));
            if (task.kind !== "some" && said.length > 0) fill(saying, `Your answer: ${said.join(", ")}.`);
            if (task.kind !== "some" && said.length === task.answer.length) return judge();
            const pick = (/** @type {string} */ choice) => () => {
                if (said.includes(choice)) said.splice(said.indexOf(choice), 1);
                else said.push(choice);
                show();
                focusOn(row, choice);
            };
            const choices = task.kind === "some" ? task.choices : task.choices.filter((choice) => !said.includes(choice));
            fill(row, ...choices.map((choice) => button(choice, pick(choice), { "data-key": choice, "aria-pressed": task.kind === "some" ? said.includes(choice) : null })),
                task.kind === "some" && button("Check my answer", judge, { "data-key": "" , class: "lab-button review-done" }));
        };
        const new_ = make("small", {}, "A new run each time");
        const note = task.note && make("p", { class: "review-note" }, task.note);
        fill(this.box, left, new_, make("div", { class: "review-question" }, task.question), note, ...task.shows, saying, row, end);
        show();
    }

    /** Creates the grading buttons, each labelled with the time until the question returns. @param {Item} item @param {number} [from] @param {number} [to] */
    grades({ id, page }, from = 1, to = 4) {
        const now = Date.now();
        const after = this.schedule.after(notebookProgress.get().cards[id], now);
        const grades = REVIEW_GRADES.filter(([grade]) => grade >= from && grade <= to);
        return make("div", { class: "review-row", role: "group", "aria-label": "How well did you know it?" }, ...grades.map(([grade, name]) =>
            make("button", { type: "button", class: "lab-button", "data-grade": grade, title: `Key ${grade}`, "aria-keyshortcuts": grade, click: () => this.answer({ id, page }, grade) },
                from === to ? "Continue" : name, make("small", {}, `again in ${reviewSpan(this.schedule.when(after[grade]) - now)}`))));
    }

    /** @param {Item} item @param {number} grade */
    answer({ id, page }, grade) {
        const now = Date.now();
        const isOpen = JSON.stringify(notebookProgress.get().cards[id]) === this.before;
        if (isOpen) {
            this.asked += 1;
            notebookProgress.set(({ cards, read, begun }) => {
                cards[id] = this.schedule.after(cards[id], now)[grade];
                // Only the questions of pages that were read are repeated.
                read[page] ??= now;
                delete begun[page];
            });
            notebookProgress.protect();
        }
        fill(this.message, isOpen ? "" : "You have already answered that question in another tab, so only the first answer counts.");
        void this.go();
    }

    startAgain() {
        this.asked = 0;
        this.chapter = null;
        void this.go();
    }
}
