// A listing that shows some lines of an editable file. If a draft has changed these lines, it shows the draft's.
/* global CodeEditor, editorLibraries, hljs, make */
/* exported ProgramListing */

class ProgramListing {
    #draft;
    /** The offsets of its lines in the original. */
    #original;
    /** Its block in the page, with the marks beside it. */
    #block;
    /** Takes the block's place on screen while the lines are edited. @type {HTMLElement | undefined} */
    #edited;

    /** @param {HTMLElement} code with the class that editable/listings.rs has given it @param {ProgramDraft[]} drafts */
    constructor(code, drafts) {
        const [, file, first, last] = (/\blisting-\w+-(\d+)-(\d+)-(\d+)/.exec(code.className) ?? []).map(Number);
        this.code = code;
        /** The index of its file in the program. */
        this.file = file;
        this.#draft = drafts[file];
        const lines = editorLibraries.Text.of(this.#draft.original.split("\n"));
        this.#original = { from: lines.line(first).from, to: lines.line(last).to };
        this.#block = code.closest(".why") ?? code.closest("pre") ?? code;
        this.#draft.addEventListener("change", () => this.#showDraft());
        this.#showDraft();
    }

    /** Returns the draft's lines that have taken the place of the listed ones, and their offset. */
    excerpt() {
        const { text, original } = this.#draft;
        const changes = ProgramListing.#changesOf(original, text);
        const lines = editorLibraries.Text.of(text.split("\n"));
        /** @type {number} */
        const from = lines.lineAt(changes.mapPos(this.#original.from, -1)).from;
        return { from, text: text.slice(from, lines.lineAt(changes.mapPos(this.#original.to, 1)).to) };
    }

    /** @type {{ original: string, text: string, changes: any } | undefined} */
    static #compared;

    /** Compares two texts once for all listings of a file, which ask at every key. @param {string} original @param {string} text */
    static #changesOf(original, text) {
        if (this.#compared?.original !== original || this.#compared.text !== text) {
            this.#compared = { original, text, changes: CodeEditor.changesBetween(original, text) };
        }
        return this.#compared.changes;
    }

    #showDraft() {
        const { text } = this.excerpt();
        const isEdited = text !== this.#draft.original.slice(this.#original.from, this.#original.to);
        this.#block.classList.toggle("listing-outdated", isEdited);
        this.#edited?.remove();
        this.#edited = undefined;
        if (!isEdited || this.#block.matches(".listing-replaced")) return;
        const code = make("code", { class: "language-rust opens-editor", tabIndex: 0, click: () => this.code.click() }, ProgramListing.#dedented(text));
        hljs.highlightBlock(code);
        this.#edited = make("div", { class: "listing-edited" }, make("small", {}, "Edited by you"), make("pre", {}, code));
        this.#block.after(this.#edited);
    }

    /** @param {string} text */
    static #dedented(text) {
        const lines = text.split("\n");
        const common = Math.min(...lines.filter((line) => line.trim()).map((line) => line.search(/\S/)));
        return lines.map((line) => line.slice(common)).join("\n");
    }

    /** Hides the listing while an editor has its place, or shows it again. @param {boolean} isReplaced */
    setReplaced(isReplaced) {
        this.#block.classList.toggle("listing-replaced", isReplaced);
        // In an algorithm, the sentence above a listing introduces it.
        const above = this.#block.previousElementSibling;
        if (above?.matches(".algorithm > p")) above.classList.toggle("listing-replaced", isReplaced);
        this.#showDraft();
        this.code.dispatchEvent(new Event("notebook-listing", { bubbles: true }));
    }

    /** Returns the reader's selection as offsets in the draft, with its distance from the top of the window, if it is in this listing. */
    selection() {
        const selection = getSelection();
        const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined;
        const code = this.#edited?.querySelector("code") ?? this.code;
        if (!range || !code.contains(range.commonAncestorContainer)) return undefined;
        return {
            anchor: this.#offsetOf(code, range.startContainer, range.startOffset),
            head: this.#offsetOf(code, range.endContainer, range.endOffset),
            // An empty line has no rectangle.
            top: range.getClientRects().item(0)?.top,
        };
    }

    /** Returns the offset in the draft of a point in the listing. @param {HTMLElement} code @param {Node} node @param {number} offset */
    #offsetOf(code, node, offset) {
        const before = new Range();
        before.setStart(code, 0);
        before.setEnd(node, offset);
        const linesBefore = before.toString().split("\n");
        const row = linesBefore.length - 1;
        const listed = (code.textContent ?? "").split("\n")[row];

        // The editor leaves out some attributes, so the line may have moved: take the nearest one with the same text.
        const { from, text } = this.excerpt();
        const lines = text.split("\n");
        const equal = [...lines.keys()].filter((index) => lines[index].trim() === listed.trim());
        const [nearest = Math.min(row, lines.length - 1)] = equal.sort((one, other) => Math.abs(one - row) - Math.abs(other - row));

        // A listing has lost its indentation, so the column is counted from the end of the line.
        const line = editorLibraries.Text.of(lines).line(nearest + 1);
        return from + Math.max(line.from, line.to - (listed.length - linesBefore[row].length));
    }
}
