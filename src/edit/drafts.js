// Keeps what a reader has typed into a program.
//
// A solution of an exercise stays in localStorage, as plain text under "notebook-rust-draft SITE MAIN MODULE". This is
// version 1 of the format. An edit of an algorithm is an experiment, and lasts only as long as the browser's tab.
/* global path_to_root */
/* exported ProgramDraft */

class ProgramDraft {
    #key;
    #original;
    #lasts;

    /** @param {EditableProgram} program @param {ProgramFile} file */
    constructor(program, file) {
        const site = new URL(path_to_root || ".", location.href).pathname;
        this.#lasts = program.isExercise;
        this.#original = file.text;
        this.#key = this.#lasts
            ? `notebook-rust-draft ${site} ${program.main} ${file.module}`
            : `notebook-edit ${location.pathname} ${program.main} ${program.tab} ${file.text}`;
    }

    get #storage() {
        return this.#lasts ? localStorage : sessionStorage;
    }

    /** Returns the reader's text, or else the original. */
    read() {
        try {
            return this.#storage.getItem(this.#key) ?? this.#original;
        } catch {
            return this.#original;
        }
    }

    /** Stores a text. Returns false if the browser's storage is forbidden or full. @param {string} text */
    write(text) {
        try {
            if (text === this.#original) this.#storage.removeItem(this.#key);
            else this.#storage.setItem(this.#key, text);
            return true;
        } catch {
            return false;
        }
    }

    /** Calls `listener` when another tab of the browser changes the draft. @param {() => void} listener */
    watch(listener) {
        addEventListener("storage", (event) => event.key === this.#key && listener());
    }
}
