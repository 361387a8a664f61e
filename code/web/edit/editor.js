// The panel behind "Edit and run" and "Solve it in Rust": the tabs, the tools, notices about the drafts, Run and the report.
/* global button, EditLink, editorLibraries, make, ProgramJudge, ProgramTabs, refill, RunControls */
/* exported ProgramEditor */

/**
 * @typedef {ProgramFile & { path: string }} EditableFile with its name from the root of the notebook
 *
 * @typedef {object} EditableProgram as code/tools/snippets/src/editable/widget.rs writes it
 * @property {string} main the path of the file with `main`
 * @property {EditableFile[]} files
 * @property {string | null} tab the tab to show first
 * @property {string} words what run.js needs to know about its bundle
 * @property {string | null} recorded the output of the unedited program
 * @property {JudgeInPage | null} judge
 * @property {boolean} isSlow
 * @property {boolean} isExercise
 * @property {string | null} types the declarations of the library's items that a starter uses
 */

class ProgramEditor {
    /** The first handler of a file, with its comment. */
    static #HANDLER = /(?:^ *\/\/\/.*\n)*^.*\bfn on_/m;
    /** How long the browser gets to begin a download. */
    static #DOWNLOAD_MS = 60_000;

    #program;
    #name;
    #controls;
    #lifetime = new AbortController();
    #aboutDrafts = make("div", { role: "status" });
    #aboutLink = make("div");
    #undo = button("Undo changes", () => this.#restore());

    /**
     * Adds the panel to a box, whose `data-name` is its name in links.
     * @param {HTMLElement} box @param {EditableProgram} program @param {ProgramDraft[]} drafts @param {() => void} onClose
     */
    constructor(box, program, drafts, onClose) {
        this.#program = program;
        this.#name = box.dataset.name ?? "";
        /** @type {ProgramTabs} */
        this.tabs = new ProgramTabs(program, drafts, () => void this.#controls.run());
        this.#controls = new RunControls(program, this.tabs, this.#name);
        const { editor } = this.tabs.current;
        if (program.isExercise) this.#undo.textContent = "Start over";
        this.#controls.bar.append(make("div", { class: "program-tools" }, editor.tools, this.#undo,
            button("Download", () => this.#download()), button("Copy link", () => this.#copyLink(), { title: "A link that carries your edit" })));
        const head = make("div", { class: "program-head" }, this.tabs.strip, button("Close", onClose));
        /** All of the panel but the report. */
        this.frame = make("div", { class: "program-frame" }, head, this.#warning(), this.#aboutLink, this.#aboutDrafts, editor.element, this.#controls.bar);
        this.panel = make("div", { class: "program-panel" }, this.frame, this.#controls.output);
        // Elsewhere, mdBook turns the page with the arrow keys, and opens the search with S.
        this.panel.addEventListener("keydown", (event) => event.stopPropagation());
        box.append(this.panel);
        for (const draft of drafts) draft.addEventListener("change", () => this.#update(), { signal: this.#lifetime.signal });
        this.#update();
        this.#showStart();
    }

    /** Moves past the imports and types, to the reader's work, a starter's first gap or an algorithm's first handler. */
    #showStart() {
        const { editor } = this.tabs.current;
        if (this.#program.isExercise || this.#editedTabs().some((tab) => tab === this.tabs.current)) return editor.selectWork();
        const handler = Math.max(0, editor.text().search(ProgramEditor.#HANDLER));
        editor.select(handler, handler, 0);
    }

    /** Returns a note if Run may not work here. */
    #warning() {
        const { token } = /** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook;
        const isLocal = this.#program.words.includes("local-only") && !ProgramJudge.isInPage(this.#program);
        if (token || !(isLocal || this.#program.isSlow)) return undefined;
        const why = isLocal ? "The Rust Playground cannot run this program." : "This program is large, so the Rust Playground may give up on it.";
        return make("p", { class: "quiet-note" }, `${why} It runs on your own machine under `, make("code", {}, "cargo book serve"), ".");
    }

    /** Shows a notice about a link above the code, in the place of the last one. @param {string} text @param {HTMLButtonElement[]} buttons */
    notify(text, ...buttons) {
        this.#aboutLink.replaceChildren(Object.assign(ProgramEditor.#notice(text, ...buttons), { role: "alert" }));
    }

    /** The same for a notice that is no warning. @param {string} text @param {HTMLButtonElement[]} buttons */
    invite(text, ...buttons) {
        this.#aboutLink.replaceChildren(Object.assign(ProgramEditor.#notice(text, ...buttons), { role: "status", className: "program-notice program-invitation" }));
    }

    removeNotice() {
        this.#aboutLink.replaceChildren();
    }

    /** @param {string} text @param {HTMLButtonElement[]} buttons */
    static #notice(text, ...buttons) {
        return make("div", { class: "program-notice" }, make("span", {}, text), ...buttons);
    }

    #editedTabs() {
        return this.tabs.files.filter(({ draft }) => draft.isEdited);
    }

    #update() {
        this.tabs.update();
        this.#controls.update();
        this.#undo.disabled = this.#editedTabs().length === 0;
        const isUnsaved = this.tabs.files.some(({ draft }) => draft.isUnsaved);
        const outdated = this.tabs.files.filter(({ draft }) => draft.isOutdated);
        refill(this.#aboutDrafts, [isUnsaved, outdated.map(({ file }) => file.tab)], () => [
            isUnsaved && ProgramEditor.#notice("This browser cannot store your draft. Download it before you leave the page."),
            ...outdated.map((tab) => this.#noticeOfOutdated(tab)),
        ]);
    }

    /** @param {FileTab} tab */
    #noticeOfOutdated(tab) {
        const { file, draft, editor } = tab;
        const choice = (/** @type {string} */ label, /** @type {() => void} */ action) => button(label, () => {
            this.tabs.select(tab);
            action();
            editor.focus();
        });
        return ProgramEditor.#notice(`The notebook's ${file.tab} has changed since you began your draft. Run uses your draft.`,
            choice("Compare", () => editor.showChanges(true)),
            choice("Keep my draft", () => draft.keep()),
            choice("Use the new file", () => confirm(`Replace your draft of ${file.tab}?`) && draft.write(draft.original)));
    }

    /** Brings back the original files. Ctrl+Z takes this back, too. */
    #restore() {
        const edited = this.#editedTabs();
        const { isExercise } = this.#program;
        // An edit in another tab may be from an earlier visit, and forgotten.
        const needsConsent = isExercise || edited.some((tab) => tab !== this.tabs.current);
        const question = isExercise ? "Replace your draft with the starter?" : `Undo your changes to ${edited.map(({ file }) => file.tab).join(", ")}?`;
        if (needsConsent && !confirm(question)) return;
        for (const { draft, editor } of edited) {
            draft.write(draft.original);
            editor.showChanges(false);
        }
        if (isExercise) this.#showStart();
        this.tabs.current.editor.focus();
    }

    /** Saves the edited file, or an archive if there are several. Without an edit, it saves the file that is shown. */
    #download() {
        const edited = this.#editedTabs();
        const { file, draft } = edited[0] ?? this.tabs.files.find((tab) => tab === this.tabs.current) ?? this.tabs.files[1];
        if (edited.length <= 1) return ProgramEditor.#save(file.tab, draft.text);
        const entries = edited.map((tab) => [tab.file.tab, new TextEncoder().encode(tab.draft.text)]);
        ProgramEditor.#save(`${this.#name}.zip`, editorLibraries.zipSync(Object.fromEntries(entries)));
    }

    /** @param {string} name @param {BlobPart} contents */
    static #save(name, contents) {
        const href = URL.createObjectURL(new Blob([contents], { type: "application/octet-stream" }));
        make("a", { href, download: name }).click();
        setTimeout(() => URL.revokeObjectURL(href), ProgramEditor.#DOWNLOAD_MS);
    }

    #copyLink() {
        const files = this.#editedTabs().map(({ file, draft }) => [file.module, draft.text]);
        void EditLink.copy(this.#name, Object.fromEntries(files), this.#controls.status);
    }

    /** Stops a run, and removes the panel. */
    destroy() {
        this.#lifetime.abort();
        this.#controls.destroy();
        this.tabs.destroy();
        this.panel.remove();
    }
}
