// The reader's drafts. Each has a key of its own in the browser's storage, so that none ever replaces another.
/* exported pythonDrafts */

/** A draft, in the storage and in a file of progress. @typedef {{ version: 1, project: string, text: string, at: number, chosenAt?: number }} PythonDraft */

const pythonDrafts = {
    PREFIX: "python-draft-",

    /** @param {any} it @returns {it is PythonDraft} */
    isDraft: (it) => it?.version === 1 && typeof it.project === "string" && typeof it.text === "string" && Number.isFinite(it.at),

    /** Returns a draft, unless it is missing, damaged or from a newer notebook. @param {string} key */
    get(key) {
        try {
            const found = JSON.parse(localStorage.getItem(key) ?? "");
            return this.isDraft(found) ? found : undefined;
        } catch {
            return undefined;
        }
    },

    /** Returns the drafts with their keys, the newest first. */
    all() {
        try {
            return Object.keys(localStorage).filter((key) => key.startsWith(this.PREFIX)).flatMap((key) => {
                const draft = this.get(key);
                return draft ? [{ key, draft }] : [];
            }).sort((one, other) => other.draft.at - one.draft.at);
        } catch {
            return [];
        }
    },

    /** Returns the key of the draft of a project that was edited or chosen last. @param {string} project */
    latest(project) {
        const used = (/** @type {PythonDraft} */ { at, chosenAt }) => Math.max(at, Number(chosenAt) || 0);
        const own = this.all().filter(({ draft }) => draft.project === project);
        return own.toSorted((one, other) => used(other.draft) - used(one.draft))[0]?.key;
    },

    /** Notes that the reader has chosen a draft, which keeps its date and its place in the menu. @param {string} key */
    choose(key) {
        const draft = this.get(key);
        try {
            if (draft) localStorage.setItem(key, JSON.stringify({ ...draft, chosenAt: Date.now() }));
        } catch {
            // The storage is full, and the draft itself is unharmed.
        }
    },

    /**
     * Stores a draft, and returns its key. Throws if the storage is full or unavailable.
     * @param {PythonDraft} draft
     * @param {{ key: string, text: string }} [earlier] its previous version, which is replaced unless another tab has changed it
     */
    save(draft, earlier) {
        const key = earlier && this.get(earlier.key)?.text === earlier.text ? earlier.key : this.PREFIX + Math.random().toString(36).slice(2);
        localStorage.setItem(key, JSON.stringify(draft));
        return key;
    },

    /** Adds those drafts of a file that this browser lacks: all of them, or none if it throws. @param {unknown} drafts */
    merge(drafts) {
        if (!Array.isArray(drafts) || !drafts.every(this.isDraft)) throw new Error("its drafts in Python are damaged, or from a newer notebook");
        const content = (/** @type {PythonDraft} */ { project, text }) => `${project} ${text}`;
        const [known, added] = [new Set(this.all().map(({ draft }) => content(draft))), /** @type {string[]} */ ([])];
        try {
            for (const draft of drafts) if (!known.has(content(draft))) added.push(this.save({ ...draft, at: Math.min(draft.at, Date.now()), chosenAt: draft.chosenAt && Math.min(draft.chosenAt, Date.now()) }));
        } catch {
            added.forEach((key) => localStorage.removeItem(key));
            throw new Error("this browser has no room for its drafts in Python");
        }
    },
};
