// The editor of a project, with the menu of its drafts.
/* global button, fill, make, pythonDrafts, editorLibraries */
/* exported PythonEditor */

class PythonEditor {
    /** @param {string} project @param {string} starter @param {() => void} grade */
    constructor(project, starter, grade) {
        this.project = project;
        this.starter = starter;
        /** The stored version of the open draft. @type {{ key: string, text: string } | undefined} */
        this.stored = undefined;
        this.isUnsaved = false;
        this.notice = make("p", { class: "python-notice", role: "alert" });
        this.menu = make("select", { "aria-label": "Your drafts", change: () => this.openDraft(this.menu.value) });
        this.remover = button("Delete", () => this.remove());
        const file = make("input", { type: "file", accept: ".py,.txt", hidden: true, change: () => void this.openFile(file) });
        this.tools = make("div", { class: "python-tools" }, make("b", {}, "main.py"), this.menu, this.remover,
            button("Start again", () => this.open(starter), { title: "Begin a new draft. This one is kept." }), button("Open a file", () => file.click()), file);
        this.marks = new editorLibraries.Compartment();
        this.extensions = this.setup(grade);
        this.view = new editorLibraries.EditorView();
        this.element = make("div", {}, this.tools, this.notice, this.view.dom);
        this.openDraft(this.drafts()[0]?.key);
        addEventListener("storage", () => this.list());
        addEventListener("beforeunload", (event) => this.isUnsaved && event.preventDefault());
    }

    /** Returns the extensions of CodeMirror. @param {() => void} grade */
    setup(grade) {
        const cm = editorLibraries;
        return [
            cm.lineNumbers(), cm.highlightSpecialChars(), cm.history(), cm.indentOnInput(), cm.bracketMatching(), this.marks.of([]),
            cm.pythonLanguage, cm.indentUnit.of("    "), cm.syntaxHighlighting(cm.classHighlighter),
            cm.keymap.of([{ key: "Mod-Enter", run: () => (grade(), true) }, cm.indentWithTab, ...cm.defaultKeymap, ...cm.historyKeymap]),
            cm.EditorView.contentAttributes.of({ "aria-label": "Your code. To leave it with the keyboard, press Escape and then Tab.", tabindex: "0" }),
            cm.EditorView.updateListener.of((/** @type {{ docChanged: boolean }} */ { docChanged }) => docChanged && this.save()),
        ];
    }

    /** @returns {string} */
    text() {
        return this.view.state.doc.toString();
    }

    drafts() {
        return pythonDrafts.all().filter(({ draft }) => draft.project === this.project);
    }

    /** Shows another text, and returns whether the reader has agreed. @param {string} text @param {string} [key] */
    open(text, key) {
        const agrees = !this.isUnsaved || confirm("Your code is not stored, and will be lost. Go on?");
        if (agrees) {
            [this.stored, this.isUnsaved] = [key ? { key, text } : undefined, false];
            this.view.setState(editorLibraries.EditorState.create({ doc: text, extensions: this.extensions }));
        }
        this.list();
        return agrees;
    }

    /** Opens a draft, or the starter if there is none with this key. @param {string} [key] */
    openDraft(key = "") {
        const draft = pythonDrafts.get(key);
        this.open(draft?.text ?? this.starter, draft && key);
    }

    /** @param {HTMLInputElement} input */
    async openFile(input) {
        const [file] = input.files ?? [];
        if (!file) return;
        try {
            if (file.size > 500_000) throw new RangeError();
            const bytes = new Uint8Array(await file.arrayBuffer());
            const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
            if (this.open(new TextDecoder(encoding, { fatal: true }).decode(bytes))) this.save();
        } catch (error) {
            fill(this.notice, `${file.name} ${error instanceof RangeError ? "is larger than 500 kB" : "is not text in UTF-8"}, and was not opened.`);
        }
        input.value = "";
    }

    save() {
        const text = this.text();
        try {
            this.stored = { key: pythonDrafts.save({ version: 1, project: this.project, text, at: Date.now() }, this.stored), text };
            this.isUnsaved = false;
        } catch {
            this.isUnsaved = true;
        }
        fill(this.notice, this.isUnsaved && "This browser cannot store your draft. Download it before you leave the page.");
        this.list();
        this.mark([]);
    }

    remove() {
        if (!this.stored || !confirm("Delete this draft? This cannot be undone.")) return;
        if (pythonDrafts.get(this.stored.key)?.text === this.stored.text) localStorage.removeItem(this.stored.key);
        this.openDraft(this.drafts()[0]?.key);
    }

    /** Fills the menu, which is shown once there is a choice. */
    list() {
        const options = this.drafts().map(({ key, draft: { at, text } }) => make("option", { value: key, selected: key === this.stored?.key },
            `${new Date(at).toLocaleString(undefined, { dateStyle: "short", timeStyle: "medium" })}, ${text.split("\n").length} lines`));
        fill(this.menu, !this.stored && make("option", { value: "", selected: true }, "New draft"), ...options);
        this.menu.hidden = this.menu.length < 2;
        this.remover.hidden = this.menu.hidden || !this.stored;
        this.element.dispatchEvent(new Event("draft"));
    }

    /** Returns a line by its number, or the nearest one. @param {number} number */
    line(number) {
        const { doc } = this.view.state;
        return doc.line(Math.max(1, Math.min(doc.lines, Math.floor(number) || 1)));
    }

    /** Marks these lines as faulty, until the next edit. @param {number[]} numbers */
    mark(numbers) {
        const { Decoration, EditorView } = editorLibraries;
        const lines = numbers.map((it) => Decoration.line({ class: "python-faulty" }).range(this.line(it).from));
        this.view.dispatch({ effects: this.marks.reconfigure(EditorView.decorations.of(Decoration.set(lines, true))) });
    }

    /** Moves the cursor to a line. @param {number} number */
    goTo(number) {
        const anchor = this.line(number).to;
        this.view.dispatch({ selection: { anchor }, effects: editorLibraries.EditorView.scrollIntoView(anchor, { y: "center" }) });
        this.view.focus();
    }
}
