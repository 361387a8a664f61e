// The files of a program: a tab with an editor for each, and for an exercise a tab with the library's types.
/* global button, CodeEditor, fill, make */
/* exported ProgramTabs */

/**
 * @typedef {{ button: HTMLButtonElement, editor: CodeEditor }} ProgramTab
 * @typedef {ProgramTab & { file: EditableFile, draft: ProgramDraft }} FileTab
 */

class ProgramTabs {
    static #HARNESSES = "code/harnesses/examples/";
    /** The name at the start of a line, after any keywords: an item, a field, a variant or a service. */
    static #DECLARATION = /^ *(?:(?:pub|const|struct|enum|trait|type|fn) )*(\w+)/gm;
    static #ABOUT_TYPES = "// The library's types that the starter uses, without the bodies of their functions.\n"
        + "// To jump to a declaration, press F12 on a name in any tab, or click the name with Ctrl or ⌘.\n\n";

    #program;
    #onRun;
    /** @type {ProgramTab | undefined} */
    #types;
    /** In the order of the program's files. @type {FileTab[]} */
    files;
    /** @type {ProgramTab} */
    current;
    strip = make("div", { class: "program-tabs", role: "group", ariaLabel: "Files" });

    /** @param {EditableProgram} program @param {ProgramDraft[]} drafts one for each file @param {() => void} onRun */
    constructor(program, drafts, onRun) {
        this.#program = program;
        this.#onRun = onRun;
        this.files = program.files.map((file, index) => this.#fileTab(file, drafts[index]));
        if (program.types) {
            const original = ProgramTabs.#ABOUT_TYPES + program.types;
            this.#types = this.#tab("Types", "library, read-only", original, { original });
        }
        // The algorithm comes first, and the file that tries it last.
        const [first, ...others] = [...this.files.slice(1), this.files[0]];
        fill(this.strip, first.button, this.#types?.button, ...others.map((tab) => tab.button));
        this.current = this.named(program.tab) ?? first;
        this.select(this.current);
    }

    /** @param {EditableFile} file @param {ProgramDraft} draft @returns {FileTab} */
    #fileTab(file, draft) {
        const onChange = () => draft.write(tab.editor.text());
        /** @type {ProgramTab} */
        const tab = this.#tab(file.tab, this.#roleOf(file), draft.text, { original: draft.original, onChange });
        return Object.assign(tab, { file, draft });
    }

    /** @param {string} name @param {string} role @param {string} text @param {Pick<CodeOptions, "original" | "onChange">} options */
    #tab(name, role, text, options) {
        const onLookUp = (/** @type {string} */ word) => this.#lookUp(word);
        const editor = new CodeEditor(text, { language: "rust", label: `${name}, ${role}`, onRun: this.#onRun, onLookUp, ...options });
        /** @type {ProgramTab} */
        const tab = { editor, button: button("", () => this.select(tab), { class: null }) };
        fill(tab.button, make("b", {}, name), " ", make("small", {}, role));
        return tab;
    }

    /** Says what a file is for, because names such as call.rs and calls.rs do not. @param {EditableFile} file */
    #roleOf({ module, path }) {
        const { files, isExercise, main } = this.#program;
        const isOfTheCourse = main.startsWith(ProgramTabs.#HARNESSES) && files.length > 1;
        if (!module) return isOfTheCourse ? "test harness" : "main program";
        const isOfFirstModule = `${module}::`.startsWith(`${files[1].module}::`);
        if (isExercise && isOfFirstModule) return "your code";
        if (!isOfTheCourse) return "module";
        if (path.startsWith(ProgramTabs.#HARNESSES)) return "test helper";
        return isOfFirstModule ? "algorithm" : "supporting code";
    }

    /** Shows the declaration of a name in the tab of types, and returns whether there is one. @param {string} word */
    #lookUp(word) {
        const declarations = this.#types?.editor.text().matchAll(ProgramTabs.#DECLARATION) ?? [];
        const found = [...declarations].filter(([, name]) => name === word);
        // The trait `Stable` is of more use than the associated type of that name.
        const best = found.find(([line]) => line.startsWith("pub")) ?? found[0];
        if (!this.#types || !best) return false;
        const end = best.index + best[0].length;
        this.select(this.#types);
        this.#types.editor.select(end - word.length, end);
        this.#types.editor.focus();
        return true;
    }

    /** @param {string | null | undefined} name */
    named(name) {
        return this.files.find(({ file }) => file.tab === name);
    }

    /** @param {ProgramTab} tab */
    select(tab) {
        if (tab !== this.current) tab.editor.takePlaceOf(this.current.editor);
        this.current = tab;
        for (const other of this.strip.children) other.ariaPressed = String(other === tab.button);
    }

    /** Brings the editors up to date with their drafts, which other editors may have changed. */
    update() {
        for (const { button, editor, draft } of this.files) {
            editor.replace(draft.text);
            button.classList.toggle("edited", draft.isEdited);
        }
    }

    /** @param {NonNullable<Verdict["places"]>} places */
    mark(places) {
        for (const { editor, file } of this.files) editor.mark(places.filter((place) => place.tab === file.tab));
    }

    /** @param {CodePlace} place */
    goTo(place) {
        const tab = this.named(place.tab);
        if (!tab) return;
        this.select(tab);
        tab.editor.goTo(place);
    }

    destroy() {
        for (const tab of [...this.files, this.#types]) tab?.editor.destroy();
    }
}
