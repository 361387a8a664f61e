// Keeps what a reader has typed into a file of Rust. Drafts are plain text in localStorage, in version 1 of the format:
//
//     notebook-rust-edit SITE PATH           an edited file, which all its editors and listings share
//     notebook-rust-draft SITE MAIN MODULE   a file of an exercise, which belongs to that exercise alone
//     notebook-rust-original KEY             the text from which the draft with that key began; older drafts lack it
/* global path_to_root */
/* exported ProgramDraft */

/** The draft of one file. It sends the event "change". */
class ProgramDraft extends EventTarget {
    /** The drafts that this page uses, by their keys. @type {Map<string, ProgramDraft>} */
    static #all = new Map();

    #key;
    /** The original from which the draft began. */
    #base;
    /** The stored draft that this one has become. @type {ProgramDraft | undefined} */
    #stored;
    /** Whether the text would be lost with the page, because the storage is forbidden or full. */
    isUnsaved = false;

    /** @param {string} original @param {string} [key] without one, the draft is never stored */
    constructor(original, key) {
        super();
        this.original = original;
        this.text = original;
        this.#base = original;
        this.#key = key;
        if (!key) return;
        this.#load();
        // A page that comes back from the browser's history has missed the storage's events.
        for (const change of ["storage", "pageshow"]) addEventListener(change, () => this.#load());
        addEventListener("beforeunload", (event) => this.isUnsaved && event.preventDefault());
    }

    /** Returns the stored draft of a file. @param {EditableProgram} program @param {EditableFile} file */
    static of(program, file) {
        const site = new URL(path_to_root || ".", location.href).pathname;
        const key = program.isExercise ? `notebook-rust-draft ${site} ${program.main} ${file.module}` : `notebook-rust-edit ${site} ${file.path}`;
        const draft = ProgramDraft.#all.get(key) ?? new ProgramDraft(file.text, key);
        ProgramDraft.#all.set(key, draft);
        return draft;
    }

    get isEdited() {
        return this.text !== this.original;
    }

    /** Whether the notebook's file has changed since the draft began. */
    get isOutdated() {
        return this.isEdited && this.#base !== this.original;
    }

    /** @param {string} text @returns {void} */
    write(text) {
        if (this.#stored) return this.#stored.write(text);
        if (text === this.text) return;
        if (!this.isEdited) this.#base = this.original;
        this.text = text;
        this.#store();
    }

    /** Replaces the text of a stored draft by that of this one, and stands for it from now on. @param {ProgramDraft} stored */
    become(stored) {
        const follow = () => {
            this.text = stored.text;
            this.isUnsaved = stored.isUnsaved;
            this.dispatchEvent(new Event("change"));
        };
        this.#stored = stored;
        stored.addEventListener("change", follow);
        stored.write(this.text);
    }

    /** Records that the reader knows of the changed original, and keeps the draft. */
    keep() {
        this.#base = this.original;
        this.#store();
    }

    #store() {
        try {
            const entries = this.#key ? [[this.#key, this.text], [`notebook-rust-original ${this.#key}`, this.#base]] : [];
            for (const [key, text] of entries) {
                if (this.isEdited) localStorage.setItem(key, text);
                else localStorage.removeItem(key);
            }
            this.isUnsaved = false;
        } catch {
            this.isUnsaved = this.isEdited;
        }
        this.dispatchEvent(new Event("change"));
        // Tells the page's buttons and listings (editable/open.js).
        window.dispatchEvent(new Event("notebook-draft"));
    }

    #load() {
        if (!this.#key || this.isUnsaved) return;
        try {
            const text = localStorage.getItem(this.#key) ?? this.original;
            const base = localStorage.getItem(`notebook-rust-original ${this.#key}`) ?? this.original;
            if (text === this.text && base === this.#base) return;
            this.text = text;
            this.#base = base;
            this.dispatchEvent(new Event("change"));
        } catch {
            // Without storage there is no draft to load.
        }
    }
}
