// The panel behind "Edit and run" and "Solve it in Rust": a tab for each file, mdBook's editor, Run, and the output.
/* global ace, JoinedProgram, ProgramDraft */
/* exported ProgramEditor */

/**
 * @typedef {object} EditableProgram as code/tools/snippets/src/editable/widget.rs writes it
 * @property {string} main the path of the file with `main`
 * @property {ProgramFile[]} files
 * @property {string | null} tab the tab to show first
 * @property {string} words what run.js needs to know about its bundle
 * @property {string | null} recorded the output of the unedited program
 * @property {boolean} isSlow
 * @property {boolean} isExercise
 *
 * @typedef {{ file: ProgramFile, session: AceSession, button: HTMLButtonElement }} ProgramTab
 */

class ProgramEditor {
    #notebook = /** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook;
    #program;
    #editor;
    /** @type {ProgramTab[]} */
    #tabs;
    #status = ProgramEditor.#make("span", { className: "program-status", role: "status" });
    #output = ProgramEditor.#make("div", { className: "program-output", tabIndex: 0, role: "group", ariaLabel: "Output" });
    #undo = ProgramEditor.#button("Undo changes", () => this.#restore());
    #isRecording = false;
    panel = ProgramEditor.#make("div", { className: "program-panel" });

    /** @param {string} name the name under which the program's script has stored it */
    constructor(name) {
        this.#program = this.#notebook.programs[name];
        const code = ProgramEditor.#make("div", { className: "program-code" });
        this.#editor = this.#createEditor(code);
        this.#tabs = this.#program.files.map((file) => this.#createTab(file));
        // The algorithm comes first, and the file that tries it last.
        const inOrder = [...this.#tabs.slice(1), this.#tabs[0]];
        const tabs = ProgramEditor.#make("div", { className: "program-tabs", role: "group", ariaLabel: "Files" });
        tabs.append(...inOrder.map((tab) => tab.button));
        if (this.#program.isExercise) this.#undo.textContent = "Start over";
        const bar = ProgramEditor.#make("div", { className: "program-bar" });
        bar.append(Object.assign(ProgramEditor.#button("Run", () => void this.#run()), { className: "program-run", title: "Ctrl+Enter" }), this.#status, this.#undo);
        this.panel.append(...this.#warning(), tabs, code, bar, this.#output);
        this.#select(inOrder.find(({ file }) => file.tab === this.#program.tab) ?? inOrder[0]);
        this.#changed();
        if (!this.#program.isExercise) requestAnimationFrame(() => this.#showHandlers());
    }

    /** Scrolls past the imports and types to the first handler, with its comment. */
    #showHandlers() {
        const text = this.#editor.getValue();
        const start = Math.max(0, text.search(/(?:^ *\/\/\/.*\n)*^.*\bfn on_/m));
        const line = text.slice(0, start).split("\n").length;
        this.#editor.resize(true);
        this.#editor.gotoLine(line, 0);
        this.#editor.scrollToLine(line - 1, false, false);
    }

    /** @template {keyof HTMLElementTagNameMap} K @param {K} tag @param {Partial<HTMLElementTagNameMap[K]>} properties */
    static #make(tag, properties) {
        return Object.assign(document.createElement(tag), properties);
    }

    /** @param {string} textContent @param {() => void} onclick */
    static #button(textContent, onclick) {
        return ProgramEditor.#make("button", { type: "button", textContent, onclick });
    }

    /** @param {HTMLElement} element */
    #createEditor(element) {
        const [editor, root] = [ace.edit(element), document.documentElement];
        editor.setOptions({ maxLines: 28, minLines: 8, showPrintMargin: false, showFoldWidgets: false, highlightActiveLine: false });
        editor.commands.addCommand({ name: "run", bindKey: { win: "Ctrl-Enter", mac: "Ctrl-Enter|Command-Enter" }, exec: () => void this.#run() });
        // mdBook does not ship the dialogs of these commands.
        editor.commands.removeCommands(["find", "replace", "gotoline", "showSettingsMenu"]);
        element.querySelector("textarea")?.setAttribute("aria-label", "Code, to edit and run. To leave it with the keyboard, press Escape and then Tab.");
        const setTheme = () => editor.setTheme(`ace/theme/${root.matches(".coal, .navy, .ayu") ? "tomorrow_night" : "dawn"}`);
        new MutationObserver(setTheme).observe(root, { attributeFilter: ["class"] });
        new ResizeObserver(() => editor.resize()).observe(element);
        setTheme();
        return editor;
    }

    /** @param {ProgramFile} file @returns {ProgramTab} */
    #createTab(file) {
        const draft = new ProgramDraft(this.#program, file);
        const session = ace.createEditSession(draft.read(), "ace/mode/rust");
        session.setOptions({ wrap: true, newLineMode: "unix" });
        let isFollowing = false;
        session.on("change", () => {
            const isKept = isFollowing || draft.write(session.getValue());
            this.#changed();
            if (!isKept && this.#program.isExercise) this.#status.textContent = "This browser does not keep your draft: copy it before you leave.";
        });
        draft.watch(() => {
            isFollowing = true;
            session.doc.setValue(draft.read());
            isFollowing = false;
        });
        const label = file.module || this.#program.files.length === 1 ? file.tab : `${file.tab} (runs it)`;
        const tab = { file, session, button: ProgramEditor.#button(label, () => this.#select(tab)) };
        return tab;
    }

    /** Returns a note if Run may not work here. */
    #warning() {
        const isLocal = this.#program.words.includes("local-only");
        if (this.#notebook.token || !(isLocal || this.#program.isSlow)) return [];
        const why = isLocal ? "The Rust Playground cannot run this program." : "This program is large, so the Rust Playground may give up on it.";
        const note = ProgramEditor.#make("p", { className: "quiet-note" });
        note.append(`${why} It runs on your own machine under `, ProgramEditor.#make("code", { textContent: "cargo book serve" }), ".");
        return [note];
    }

    /** @param {ProgramTab} chosen */
    #select(chosen) {
        for (const tab of this.#tabs) tab.button.ariaPressed = String(tab === chosen);
        this.#editor.setSession(chosen.session);
    }

    #editedTabs() {
        return this.#tabs.filter(({ file, session }) => session.getValue() !== file.text);
    }

    /** Marks the edited tabs, and says whether the output still belongs to the code. */
    #changed() {
        const [edited, { recorded, isExercise }] = [this.#editedTabs(), this.#program];
        for (const tab of this.#tabs) tab.button.classList.toggle("edited", edited.includes(tab));
        this.#undo.disabled = edited.length === 0;
        if (this.#output.ariaBusy === "true") return;
        if (this.#isRecording) this.#show("", "");
        this.#isRecording = edited.length === 0 && recorded !== null;
        if (this.#isRecording) this.#show(recorded ?? "", "This is the recorded output. Change the code, and run it.");
        else if (this.#output.textContent) this.#status.textContent = "The code has changed since this output.";
        else this.#status.textContent = isExercise ? "Your draft is kept in this browser." : "";
    }

    /** Brings back the original files. Ctrl+Z takes this back, too. */
    #restore() {
        if (this.#program.isExercise && !confirm("Replace your draft with the starter?")) return;
        for (const { file, session } of this.#editedTabs()) session.doc.setValue(file.text);
        this.#show("", "");
        this.#changed();
        this.#showHandlers();
        this.#editor.focus();
    }

    #joined() {
        return new JoinedProgram(this.#tabs.map(({ file, session }) => ({ ...file, text: session.getValue() })), this.#notebook.masked);
    }

    async #run() {
        if (this.#output.ariaBusy === "true") return;
        this.#output.ariaBusy = "true";
        this.#status.textContent = "Compiling and running…";
        const program = this.#joined();
        const said = await this.#notebook.evaluate({ code: program.code, tests: false, edition: "2024" }, program.unbalanced ? null : this.#program.words);
        this.#isRecording = false;
        const text = program.explained(said) || "No output";
        this.#show(text, program.code === this.#joined().code ? ProgramEditor.#summary(text) : "The code has changed since this output.");
        this.#output.ariaBusy = "false";
        if (this.panel.contains(document.activeElement)) this.#output.firstElementChild?.scrollIntoView({ block: "nearest" });
    }

    /** Returns the gist of an output, which a screen reader announces. @param {string} text */
    static #summary(text) {
        if (/^error\b/m.test(text)) return "The code does not compile.";
        if (/^BROKEN /m.test(text)) return "A guarantee is broken.";
        if (/^STOPPED |panicked at/m.test(text)) return "A run could not be finished.";
        return /^holds /m.test(text) ? "Every guarantee holds in these runs." : "Finished.";
    }

    /** Shows an output. Each place that it names becomes a link, and each error a mark in the editor. @param {string} text @param {string} status */
    #show(text, status) {
        const lines = text ? text.trimEnd().split("\n") : [];
        const places = lines.map((line) => this.#placeIn(line));
        for (const tab of this.#tabs) {
            const errors = places.flatMap((place, index) => {
                const isError = place?.tab === tab && /^error/.test(lines[index - 1] ?? "");
                return isError ? [{ row: place.line - 1, text: lines[index - 1], type: "error" }] : [];
            });
            tab.session.setAnnotations(errors);
        }
        // Wrapping would separate the compiler's marks from the code that they point at.
        this.#output.classList.toggle("of-compiler", /^ *--> /m.test(text));
        this.#output.replaceChildren(...lines.map((line) => this.#lineOf(line)));
        // A program may print several reports, and the one that failed matters.
        const failed = this.#output.children[lines.findIndex((line) => line.endsWith(": a guarantee is broken."))];
        this.#output.scrollTop = failed instanceof HTMLElement && failed.previousSibling ? failed.offsetTop : 0;
        this.#status.textContent = status;
    }

    /** Finds a place such as `fifo.rs:12:5`. @param {string} text */
    #placeIn(text) {
        const [, before, name, line, column, after] = /^(.*(?:-->|:::|panicked at) )(.+):(\d+):(\d+)(.*)$/.exec(text) ?? [];
        const tab = this.#tabs.find(({ file }) => file.tab === name);
        return tab && { before, tab, line: Number(line), column: Number(column), after };
    }

    /** @param {string} text */
    #lineOf(text) {
        const [element, place] = [ProgramEditor.#make("div", { textContent: `${text}\n` }), this.#placeIn(text)];
        const [, verdict, rest] = /^(holds|BROKEN|STOPPED|error)\b(.*)/.exec(text) ?? [];
        // A line that wraps continues below its words.
        element.style.setProperty("--hang", `${/^(?:holds|BROKEN|STOPPED|[ >]+[\d.]+ ms +\w|[ >]+\d*(?: \*)?)? */.exec(text)?.[0].length}ch`);
        if (verdict) element.replaceChildren(ProgramEditor.#make("b", { className: verdict === "holds" ? "word-delivery" : "word-fault", textContent: verdict }), `${rest}\n`);
        if (!place) return element;
        const link = ProgramEditor.#button(`${place.tab.file.tab}:${place.line}:${place.column}`, () => {
            this.#select(place.tab);
            this.#editor.gotoLine(place.line, place.column - 1);
            this.#editor.focus();
            this.panel.scrollIntoView({ block: "start" });
        });
        element.replaceChildren(place.before, link, `${place.after}\n`);
        return element;
    }
}
