// A place in a page that shows either a program's button and listings, or its editor.
/* global button, EditLink, notebookReturn, ProgramDraft, ProgramEditor, ProgramListing */
/* exported EditorSlot */

class EditorSlot {
    /** The least distance, in pixels, of a clicked line from the editor's upper and lower edges. */
    static #MARGIN = 48;
    /** @type {Map<HTMLElement, EditorSlot>} */
    static #all = new Map();

    #box;
    #button;
    #program;
    #drafts;
    #listings;
    /** @type {ProgramEditor | undefined} */
    #editor;
    /** Whether the reader has edited the code of a link, which only the page's address has, because they have another draft. */
    #hasEditedLink = false;

    /** @param {HTMLElement} box @param {HTMLElement[]} listings */
    constructor(box, listings) {
        const { programs } = /** @type {{ notebook: ProgramRunner }} */ (/** @type {unknown} */ (window)).notebook;
        this.#box = box;
        this.#button = /** @type {HTMLButtonElement} */ (box.firstElementChild);
        this.#program = programs[box.dataset.source ?? ""];
        this.#drafts = this.#program.files.map((file) => ProgramDraft.of(this.#program, file));
        this.#listings = listings.map((code) => new ProgramListing(code, this.#drafts));
        addEventListener("beforeunload", (event) => this.#hasEditedLink && event.preventDefault());
    }

    /** @param {HTMLElement} box @param {HTMLElement[]} listings */
    static of(box, listings) {
        const slot = EditorSlot.#all.get(box) ?? new EditorSlot(box, listings);
        EditorSlot.#all.set(box, slot);
        return slot;
    }

    /** Puts the editor in the place of the listings, at the lines of the first. @param {ProgramDraft[]} drafts */
    open(drafts = this.#drafts) {
        this.#listings[0]?.code.dispatchEvent(new Event("notebook-edit", { bubbles: true }));
        if (this.#editor) return this.#editor;
        this.#setOpen(true);
        const { tabs } = (this.#editor = new ProgramEditor(this.#box, this.#program, drafts, () => this.#close()));
        const listing = this.#listings.find(({ file }) => this.#program.files[file].tab === this.#program.tab) ?? this.#listings[0];
        if (listing && drafts === this.#drafts) {
            const { from } = listing.excerpt();
            tabs.select(tabs.files[listing.file]);
            tabs.current.editor.select(from, from, 0);
        }
        return this.#editor;
    }

    openAndFocus() {
        const { frame, tabs } = this.open();
        frame.scrollIntoView({ block: "nearest", behavior: "instant" });
        tabs.current.editor.focus();
    }

    /**
     * Opens the editor with the cursor where the reader has clicked, and keeps that line at its height in the window.
     * @param {HTMLElement} code the listing @param {KeyboardEvent[]} typed the keys that were pressed since
     */
    openAtSelection(code, typed) {
        const listing = this.#listings.find((it) => it.code === code);
        if (!listing || this.#editor) return;
        const { anchor = listing.excerpt().from, head = anchor, top = innerHeight / 2 } = listing.selection() ?? {};
        const { frame, tabs } = this.open();
        tabs.select(tabs.files[listing.file]);
        const { editor } = tabs.current;
        frame.scrollIntoView({ block: "nearest", behavior: "instant" });
        const edges = editor.element.getBoundingClientRect();
        editor.select(anchor, head, Math.max(EditorSlot.#MARGIN, Math.min(top - edges.top, edges.height - EditorSlot.#MARGIN)));
        scrollBy({ top: editor.topOf(anchor) - top, behavior: "instant" });
        // Near the bottom of the window, it matters more that Run can be seen.
        scrollBy({ top: Math.max(0, frame.getBoundingClientRect().bottom - innerHeight), behavior: "instant" });
        editor.focus();
        typed.forEach((key) => editor.press(key));
        addEventListener("mousedown", (event) => EditorSlot.#finishDoubleClick(event, editor), { capture: true, once: true });
    }

    /**
     * Selects the clicked word if a double click has opened the editor, in which the word is no longer under the pointer.
     * @param {MouseEvent} event @param {CodeEditor} editor
     */
    static #finishDoubleClick(event, editor) {
        if (event.detail !== 2) return;
        event.preventDefault();
        event.stopPropagation();
        // A button may be under the pointer now.
        addEventListener("click", (click) => click.stopPropagation(), { capture: true, once: true });
        editor.selectWord();
    }

    /** Opens the editor that the page's address names. This never runs any code, and changes no draft. */
    openAtAddress() {
        for (let fold = this.#box.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
        const { find, put, files = this.#replacing(find, put), isDamaged } = EditLink.read(location.hash);
        const fits = [...(files?.keys() ?? [])].every((module) => this.#program.files.some((file) => file.module === module));
        if (files && fits) this.#openLinked(files);
        const panel = this.open();
        if (isDamaged || !fits) panel.notify(EditLink.DAMAGED);
        // After Back or a reload, the reader is where they left the page. An owner's book.toml may not list progress.js.
        if (typeof notebookReturn !== "undefined" && notebookReturn.hasReturned()) return;
        panel.frame.scrollIntoView({ block: "center", behavior: "instant" });
        const { editor } = panel.tabs.current;
        const wanted = (files && put) || find;
        const found = wanted ? editor.text().indexOf(wanted) : -1;
        if (wanted && found >= 0) editor.select(found, found + wanted.length);
        editor.focus();
    }

    /** Returns the last file that has a text, with another text in its place. @param {string | null} find @param {string | null} put */
    #replacing(find, put) {
        const file = find && put !== null && this.#program.files.findLast(({ text }) => text.includes(find));
        return file ? new Map([[file.module, file.text.replace(find, () => put)]]) : undefined;
    }

    /** Shows the files of a link, with their changes, in drafts that are not stored yet. @param {Map<string, string>} files */
    #openLinked(files) {
        if (!this.#mayLeave()) return;
        this.#removeEditor();
        const linked = this.#program.files.map((file) => {
            const draft = new ProgramDraft(file.text);
            draft.write(files.get(file.module) ?? file.text);
            return draft;
        });
        const panel = this.open(linked);
        const edited = panel.tabs.files.filter(({ draft }) => draft.isEdited);
        const names = edited.map(({ file }) => file.tab).join(", ") || "nothing";
        const unkept = new AbortController();
        const keep = () => {
            unkept.abort();
            this.#keep(linked);
        };
        const choices = [
            button("Keep as my draft", () => this.#mayReplace(linked) && keep()),
            button("Discard", () => this.#mayLeave() && this.#showOwnDrafts()),
        ];
        // An edit makes the code the reader's own.
        const onEdit = () => (this.#lostBy(linked).length === 0 ? keep() : this.#keepInAddress(linked, choices));
        for (const draft of linked) draft.addEventListener("change", onEdit, { signal: unkept.signal });
        const { find, put } = EditLink.read(location.hash);
        const storing = this.#lostBy(linked).length === 0 ? "It is not stored unless you edit or keep it." : this.#onlyInAddress(linked);
        if (EditLink.isInvitation(location.hash)) panel.invite(`We have changed one word in ${names}: “${find}” is now “${put}”. Press Run to see what breaks.`, ...choices);
        else panel.notify(`This code comes from a link, which changes ${names}. Read it before you run it. ${storing}`, ...choices);
        for (const tab of edited) {
            panel.tabs.select(tab);
            tab.editor.showChanges(true);
        }
    }

    /** Returns the names of the reader's own drafts that the code of a link would replace. @param {ProgramDraft[]} linked */
    #lostBy(linked) {
        const isLost = (/** @type {number} */ index) => this.#drafts[index].isEdited && this.#drafts[index].text !== linked[index].text;
        return this.#program.files.filter((_, index) => isLost(index)).map(({ tab }) => tab);
    }

    /** @param {ProgramDraft[]} linked */
    #mayReplace(linked) {
        const lost = this.#lostBy(linked);
        return lost.length === 0 || confirm(`Replace your own draft of ${lost.join(", ")}? This cannot be undone.`);
    }

    /** Stores the code of a link. The editor stays, with its cursor and its report. @param {ProgramDraft[]} linked */
    #keep(linked) {
        linked.forEach((draft, index) => draft.become(this.#drafts[index]));
        this.#hasEditedLink = false;
        EditLink.forget();
        const panel = this.#editor;
        let wasStored = false;
        const tell = () => {
            const isStored = linked.some((draft) => draft.isEdited) && !linked.some((draft) => draft.isUnsaved);
            if (!isStored) panel?.removeNotice();
            else if (!wasStored) panel?.invite("This code is now your draft, which this browser keeps.");
            wasStored = isStored;
        };
        tell();
        for (const draft of linked) draft.addEventListener("change", tell);
        panel?.tabs.current.editor.focus();
    }

    /** Lets an edit of a link's code survive a reload, without replacing the reader's own draft. @param {ProgramDraft[]} linked @param {HTMLButtonElement[]} choices */
    #keepInAddress(linked, choices) {
        const files = this.#program.files.flatMap(({ module }, index) => (linked[index].isEdited ? [[module, linked[index].text]] : []));
        EditLink.remember(this.#box.dataset.name ?? "", Object.fromEntries(files));
        if (!this.#hasEditedLink || files.length === 0) this.#editor?.notify(this.#onlyInAddress(linked), ...choices);
        this.#hasEditedLink = files.length > 0;
    }

    /** @param {ProgramDraft[]} linked */
    #onlyInAddress(linked) {
        const other = `You have another draft of ${this.#lostBy(linked).join(", ")}`;
        return linked.some((draft) => draft.isEdited) ? `${other}, so only this page's address has this edit until you keep it.` : `This is the original code. ${other}.`;
    }

    #showOwnDrafts() {
        EditLink.forget();
        this.#removeEditor();
        this.openAndFocus();
    }

    #mayLeave() {
        return !this.#hasEditedLink || confirm("Your changes to the link's code are not stored. Discard them?");
    }

    #close() {
        if (!this.#mayLeave()) return;
        this.#removeEditor();
        this.#setOpen(false);
        this.#button.focus({ preventScroll: true });
    }

    #removeEditor() {
        this.#editor?.destroy();
        this.#editor = undefined;
        this.#hasEditedLink = false;
    }

    /** @param {boolean} isOpen */
    #setOpen(isOpen) {
        this.#button.ariaExpanded = String(isOpen);
        for (const listing of this.#listings) listing.setReplaced(isOpen);
    }
}
