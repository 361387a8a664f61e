// The editor of a project, with the menu of its drafts.
/* global button, CodeEditor, EditLink, fill, make, pythonDrafts */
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
        this.menu = make("select", { "aria-label": "Your drafts", change: () => this.choose(this.menu.value) });
        this.remover = button("Delete", () => this.remove());
        const file = make("input", { type: "file", accept: ".py,.txt", hidden: true, change: () => void this.openFile(file) });
        /** @type {CodeEditor} */
        this.code = new CodeEditor(starter, { language: "python", label: "Your code", original: starter, onRun: grade, onChange: () => this.save() });
        const copyLink = () => void EditLink.copy(project, { "": this.text() }, this.notice);
        this.tools = make("div", { class: "python-tools" }, make("b", {}, "main.py"), this.menu, this.remover,
            button("Start again", () => this.open(starter), { title: "Begin a new draft. This one is kept." }), button("Open a file", () => file.click()), file,
            this.code.tools, button("Copy link", copyLink, { title: "A link that carries this code" }));
        this.element = make("div", {}, this.tools, this.notice, this.code.element);
        this.openDraft(pythonDrafts.latest(project));
        this.openLink();
        // The editor can scroll only once the project has put it into the page.
        queueMicrotask(() => this.code.scrollTo());
        addEventListener("hashchange", () => this.openLink());
        addEventListener("storage", () => this.list());
        addEventListener("beforeunload", (event) => this.isUnsaved && event.preventDefault());
    }

    /** Shows the code of a link as a new draft, which is stored at its first edit. */
    openLink() {
        const { files, isDamaged } = EditLink.read(location.hash);
        const text = files?.get("");
        if (isDamaged) fill(this.notice, EditLink.DAMAGED);
        if (text === undefined || !this.open(text)) return;
        fill(this.notice, "This code comes from a link. If you edit it, it becomes a new draft, and your other drafts are kept.");
    }

    /** @returns {string} */
    text() {
        return this.code.text();
    }

    drafts() {
        return pythonDrafts.all().filter(({ draft }) => draft.project === this.project);
    }

    /** Shows another text, and returns whether the reader has agreed. @param {string} text @param {string} [key] */
    open(text, key) {
        const agrees = !this.isUnsaved || confirm("Your code is not stored, and will be lost. Go on?");
        if (agrees) {
            [this.stored, this.isUnsaved] = [key ? { key, text } : undefined, false];
            this.code.open(text);
            this.code.selectWork();
            fill(this.notice);
        }
        this.list();
        return agrees;
    }

    /** Opens a draft, or the starter if there is none with this key. @param {string} [key] */
    openDraft(key = "") {
        const draft = pythonDrafts.get(key);
        this.open(draft?.text ?? this.starter, draft && key);
    }

    /** Opens a draft from the menu, and remembers the choice. @param {string} key */
    choose(key) {
        this.openDraft(key);
        if (this.stored?.key === key) pythonDrafts.choose(key);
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
        EditLink.forget();
    }

    remove() {
        if (!this.stored || !confirm("Delete this draft? This cannot be undone.")) return;
        if (pythonDrafts.get(this.stored.key)?.text === this.stored.text) localStorage.removeItem(this.stored.key);
        this.openDraft(pythonDrafts.latest(this.project));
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

    /** Marks these lines as faulty, until the next edit. @param {number[]} numbers */
    mark(numbers) {
        this.code.mark(numbers.map((line) => ({ line })));
    }

    /** Moves the cursor to a line. @param {number} line */
    goTo(line) {
        this.code.goTo({ line });
    }
}
