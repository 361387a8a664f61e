// The editor of one file of Rust or Python: CodeMirror with Find, a view of the changes, and marks on faulty lines.
/* global button, editorLibraries, make */
/* exported CodeEditor */

/**
 * @typedef {object} CodeOptions
 * @property {"rust" | "python"} language
 * @property {string} label its name for a screen reader
 * @property {string} original the text with which "Changes" compares
 * @property {() => void} onRun called for Ctrl+Enter
 * @property {() => void} [onChange] without it, the text is read-only
 * @property {(word: string) => boolean} [onLookUp] called for F12 or Ctrl+click on a word; returns whether it knows the word
 */

class CodeEditor {
    /** CodeMirror's default gives up early, and then shows two edits far apart as one large change. */
    static #DIFF = { scanLimit: 10_000, timeout: 200 };
    /** The number of lines that stay visible above a line that is scrolled to the top. */
    static #LINES_ABOVE = 6;
    /** A gap in a starter. Its instructions may also mention TODO, but not at the start of a comment. */
    static #GAP = /(?:\/\/|#) *TODO\b|\b(?:todo|unimplemented)!|(?<=^ +)pass$/m;

    static #setMarks = editorLibraries.StateEffect.define();
    /** The marks on faulty lines, which last until the next edit. */
    static #marks = editorLibraries.StateField.define({
        create: () => editorLibraries.Decoration.none,
        update: (/** @type {unknown} */ marks, /** @type {{ docChanged: boolean, effects: any[] }} */ { docChanged, effects }) =>
            effects.find((it) => it.is(CodeEditor.#setMarks))?.value ?? (docChanged ? editorLibraries.Decoration.none : marks),
        provide: (/** @type {unknown} */ field) => editorLibraries.EditorView.decorations.from(field),
    });

    #options;
    #view = new editorLibraries.EditorView();
    #comparison = new editorLibraries.Compartment();
    #changesButton = button("Changes", () => this.#toggleChanges(), { title: "Compare with the original" });
    /** How far the text was scrolled when the editor left the page. */
    #scrolled = 0;
    element = make("div", { class: "code-editor" }, this.#view.dom);
    /** The buttons Find and Changes, for the owner's toolbar. */
    tools = make("span", { class: "code-tools" }, button("Find", () => this.#find(), { title: "Ctrl+F" }), this.#changesButton);

    /** @param {string} text @param {CodeOptions} options */
    constructor(text, options) {
        this.#options = options;
        this.open(text);
    }

    /** Returns the changes that turn one text into another, as CodeMirror's `ChangeSet`. @param {string} before @param {string} after */
    static changesBetween(before, after) {
        /** @type {{ fromA: number, toA: number, fromB: number, toB: number }[]} */
        const differences = editorLibraries.presentableDiff(before, after, CodeEditor.#DIFF);
        const changes = differences.map((it) => ({ from: it.fromA, to: it.toA, insert: after.slice(it.fromB, it.toB) }));
        return editorLibraries.ChangeSet.of(changes, before.length);
    }

    #extensions() {
        const cm = editorLibraries;
        const { language, label, onRun, onChange } = this.#options;
        const run = () => {
            onRun();
            return true;
        };
        const keys = [
            { key: "Mod-Enter", run },
            { key: "Ctrl-Enter", run },
            { key: "Mod-f", run: () => this.#find() },
            { key: "F12", run: () => this.#lookUp(this.#cursor()) },
        ];
        return [
            cm.lineNumbers(), cm.highlightSpecialChars(), cm.history(), cm.indentOnInput(), cm.bracketMatching(), cm.search({ top: true }),
            // A wrapped line of Python would obscure its indentation.
            language === "rust" ? [cm.rustLanguage, cm.EditorView.lineWrapping] : cm.pythonLanguage,
            cm.indentUnit.of("    "), cm.syntaxHighlighting(cm.classHighlighter),
            CodeEditor.#marks, this.#comparison.of([]),
            cm.EditorState.readOnly.of(!onChange),
            cm.keymap.of([...keys, cm.indentWithTab, ...cm.searchKeymap, ...cm.defaultKeymap, ...cm.historyKeymap]),
            cm.EditorView.domEventHandlers({ mousedown: (/** @type {MouseEvent} */ event) => this.#onMouseDown(event) }),
            cm.EditorView.contentAttributes.of({ "aria-label": `${label}. To leave it with the keyboard, press Escape and then Tab.`, tabindex: "0" }),
            cm.EditorView.updateListener.of((/** @type {{ docChanged: boolean }} */ { docChanged }) => {
                if (!docChanged) return;
                this.#updateChangesButton();
                onChange?.();
            }),
        ];
    }

    /** Returns whether the event is dealt with. @param {MouseEvent} event */
    #onMouseDown(event) {
        return (event.ctrlKey || event.metaKey) && this.#lookUp(this.#view.posAtCoords(event, false));
    }

    /** @param {number} offset */
    #lookUp(offset) {
        const word = this.#view.state.wordAt(offset);
        return Boolean(word && this.#options.onLookUp?.(this.#view.state.sliceDoc(word.from, word.to)));
    }

    /** @returns {number} */
    #cursor() {
        return this.#view.state.selection.main.head;
    }

    /** @returns {string} */
    text() {
        return this.#view.state.doc.toString();
    }

    /** Shows another text, with an empty undo history. @param {string} doc */
    open(doc) {
        this.#view.setState(editorLibraries.EditorState.create({ doc, extensions: this.#extensions() }));
        this.showChanges(false);
    }

    /** Changes the text in one step that can be undone. The cursor keeps its place. @param {string} text */
    replace(text) {
        if (text === this.text()) return;
        this.#view.dispatch({ changes: CodeEditor.changesBetween(this.text(), text), annotations: editorLibraries.isolateHistory.of("full") });
    }

    /** Switches between the plain text and its comparison with the original, in which unchanged lines are folded. @param {boolean} isShown */
    showChanges(isShown) {
        const cm = editorLibraries;
        const options = { original: this.#options.original, diffConfig: CodeEditor.#DIFF, mergeControls: false, collapseUnchanged: {} };
        // The editor keeps its height, so that the buttons below it stay under the pointer.
        this.#view.scrollDOM.style.height = isShown && this.element.isConnected ? `${this.#view.scrollDOM.offsetHeight}px` : "";
        this.#view.dispatch({ effects: this.#comparison.reconfigure(isShown ? cm.unifiedMergeView(options) : []) });
        this.#changesButton.ariaPressed = String(isShown);
        this.#updateChangesButton();
        this.scrollTo(isShown ? 0 : this.#cursor());
    }

    #toggleChanges() {
        this.showChanges(this.#changesButton.ariaPressed !== "true");
        this.element.scrollIntoView({ block: "nearest", behavior: "instant" });
    }

    /** Brings the editor into view without the comparison, which folds lines away. */
    #showWholeText() {
        if (this.#changesButton.ariaPressed === "true") this.showChanges(false);
        this.element.scrollIntoView({ block: "nearest", behavior: "instant" });
    }

    /** @returns {boolean} */
    #find() {
        this.#showWholeText();
        return editorLibraries.openSearchPanel(this.#view);
    }

    #updateChangesButton() {
        this.#changesButton.disabled = this.#changesButton.ariaPressed !== "true" && this.text() === this.#options.original;
    }

    /** Returns the offset of a place, or of the nearest one. Without a column, it is the end of the line. @param {CodePlace} place @returns {number} */
    #offsetOf({ line, column = Infinity }) {
        const { doc } = this.#view.state;
        const { from, to } = doc.line(Math.max(1, Math.min(doc.lines, Math.floor(line) || 1)));
        return Math.min(to, from + Math.max(0, column - 1));
    }

    /** Marks these lines as faulty, each with its message below it. @param {(CodePlace & { message?: string })[]} places */
    mark(places) {
        const { Decoration } = editorLibraries;
        const marks = places.map(({ line, message }) => {
            const attributes = message ? { "data-message": message } : {};
            return Decoration.line({ class: "code-faulty", attributes }).range(this.#offsetOf({ line, column: 1 }));
        });
        this.#view.dispatch({ effects: CodeEditor.#setMarks.of(Decoration.set(marks, true)) });
    }

    /** Moves the cursor and the focus to a place, and scrolls the page there. @param {CodePlace} place */
    goTo(place) {
        this.#showWholeText();
        this.select(this.#offsetOf(place));
        this.focus();
    }

    /** Selects a range or places the cursor, and scrolls to it. @param {number} anchor @param {number} [head] @param {number} [distance] as for `scrollTo` */
    select(anchor, head = anchor, distance) {
        this.#view.dispatch({ selection: { anchor, head } });
        this.scrollTo(anchor, distance);
    }

    /** Moves the cursor to the reader's first change of a starter, or else to its first gap. */
    selectWork() {
        const [change] = editorLibraries.presentableDiff(this.#options.original, this.text(), CodeEditor.#DIFF);
        this.select(change?.fromB ?? Math.max(0, this.text().search(CodeEditor.#GAP)));
    }

    /** Selects the word at the cursor. */
    selectWord() {
        this.#view.dispatch({ selection: this.#view.state.wordAt(this.#cursor()) ?? undefined });
    }

    /** Scrolls the text, but not the page. @param {number} offset @param {number} [distance] of the offset's line from the top, in pixels */
    scrollTo(offset = this.#cursor(), distance) {
        if (!this.element.isConnected) return;
        // CodeMirror only estimates the height of lines that it has not drawn, so a second pass corrects the first.
        for (let pass = 0; pass < 2; pass++) {
            const wanted = this.element.getBoundingClientRect().top + (distance ?? CodeEditor.#LINES_ABOVE * this.#view.defaultLineHeight);
            const top = this.topOf(offset);
            this.#view.scrollDOM.scrollTop += top - wanted;
        }
    }

    /** Returns how far an offset is from the top of the window. @param {number} offset @returns {number} */
    topOf(offset) {
        this.#view.requestMeasure();
        return this.#view.coordsAtPos(offset)?.top ?? this.#view.documentTop + this.#view.lineBlockAt(offset).top;
    }

    /** Handles a key that was pressed before the editor was there. @param {KeyboardEvent} event */
    press(event) {
        if (event.key.length === 1) this.#view.dispatch(this.#view.state.replaceSelection(event.key));
        else editorLibraries.runScopeHandlers(this.#view, event, "editor");
    }

    /** Takes the place of another editor, which will come back at the same lines. @param {CodeEditor} other */
    takePlaceOf(other) {
        other.#scrolled = other.#view.scrollDOM.scrollTop;
        other.element.replaceWith(this.element);
        other.tools.replaceWith(this.tools);
        this.#view.scrollDOM.scrollTop = this.#scrolled;
    }

    focus() {
        this.#view.focus();
    }

    destroy() {
        this.#view.destroy();
    }
}
