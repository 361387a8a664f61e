// The part of the page "Review" that saves, loads and deletes the reader's progress.
/* global button, fill, make, notebookProgress, pythonDrafts, reviewMerge, reviewRead, reviewSaved, reviewText, StoredWork */
/* exported ReviewFile */

class ReviewFile {
    /** How long the browser gets to begin a download. */
    static #DOWNLOAD_MS = 60_000;

    #message = make("p", { class: "review-message", role: "status" });
    #actions;

    /** @param {{ onLoad: () => void, onDelete: () => void }} actions */
    constructor(actions) {
        this.#actions = actions;
        const input = make("input", { type: "file", accept: ".json,application/json", hidden: true, "aria-label": "File with your progress", change: () => void this.#load(input) });
        this.element = make("details", { class: "review-file" },
            make("summary", {}, "Your progress as a file"),
            make("p", {}, "What you have read, solved and answered, here or in the lessons, stays in this browser, and is sent nowhere. So do your drafts in Rust and Python, your places in the labs, and your settings. A file takes all of it to another browser."),
            make("p", {}, "The notebook asks your browser to keep it, but the browser may refuse. The progress also belongs to this address: at another one, even if only the port differs, the notebook starts empty until you load the file there."),
            make("div", { class: "review-row" },
                button("Save to a file", () => this.#say(this.save())),
                button("Load from a file", () => input.click()),
                button("Delete my progress", () => this.#delete())),
            this.#message,
            input);
    }

    /** Starts the download, and returns the sentence that says so. */
    save() {
        const drafts = pythonDrafts.all().map(({ draft }) => draft);
        const text = reviewSaved(notebookProgress.get(), { challenges: notebookProgress.challenges(), drafts, ...StoredWork.read() });
        const href = URL.createObjectURL(new Blob([text], { type: "application/json" }));
        make("a", { href, download: "notebook-progress.json" }).click();
        setTimeout(() => URL.revokeObjectURL(href), ReviewFile.#DOWNLOAD_MS);
        notebookProgress.noteSaved();
        return "Your browser has saved the file notebook-progress.json.";
    }

    /** @param {HTMLInputElement} input */
    async #load(input) {
        const [file] = input.files ?? [];
        if (!file) return;
        try {
            const { progress, challenges, drafts, work } = reviewRead(reviewText(new Uint8Array(await file.arrayBuffer())));
            const differing = StoredWork.differing(work);
            const question = `The file and this browser have different drafts of ${differing.join(", ")}. Replace those in this browser?`;
            const replaces = differing.length > 0 && confirm(question);
            StoredWork.merge(work, replaces, () => pythonDrafts.merge(drafts));
            notebookProgress.set((here) => reviewMerge(here, progress, Date.now()));
            notebookProgress.protect();
            notebookProgress.meet(challenges);
            this.#actions.onLoad();
            const count = (/** @type {string} */ noun, /** @type {object[]} */ ...entries) => {
                const { length } = entries.flatMap(Object.keys);
                return `${length} ${noun}${length === 1 ? "" : "s"}`;
            };
            const kept = differing.length > 0 && !replaces ? ` This browser has kept its own drafts of ${differing.join(", ")}.` : "";
            this.#say(`${file.name} is loaded: ${count("section", progress.read)} read, ${count("exercise", progress.solved)} solved, ${count("question", progress.cards)} answered, `
                + `${count("draft", work.rust, drafts)}, ${count("form", progress.answers)} with your answers, ${count("place", work.places)} in the labs, ${count("setting", work.settings)}.${kept}`);
        } catch (error) {
            this.#say(`${file.name} cannot be loaded: ${error instanceof Error ? error.message : error}. Nothing was changed.`);
        }
        input.value = "";
    }

    #delete() {
        if (!confirm("Delete the record of the sections you have read, the exercises you have solved, and your answers in the lessons and in the review?")) return;
        notebookProgress.set((progress) => Object.assign(progress, notebookProgress.nothing()));
        this.#actions.onDelete();
        this.#say("Your progress has been deleted, except for your drafts, your settings and what you have done in the labs.");
    }

    /** Shows a message below the buttons, which the questions above may just have moved. @param {string} text */
    #say(text) {
        fill(this.#message, text);
        this.element.open = true;
        this.#message.scrollIntoView({ block: "nearest", behavior: "instant" });
    }
}
