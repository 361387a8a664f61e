// Keeps the edits of snippets while the tab is open, so that they survive a reload, or leaving the page and coming back.
// The editor's button "Undo changes" brings back the original. A recorded output shows only below the original.

/**
 * @typedef {object} SnippetEditor the part of Ace that is used here
 * @property {string} originalCode added by mdBook
 * @property {HTMLElement} container
 * @property {() => string} getValue
 * @property {(code: string, cursor: number) => void} setValue
 * @property {(event: "change", listener: () => void) => void} on
 */

// mdBook creates the editors at the end of the page, unless tools/site/src/editor.js does so later.
for (const event of ["DOMContentLoaded", "notebook-editors"]) document.addEventListener(event, () => {
    const page = /** @type {Window & { editors?: SnippetEditor[], keepsEdits?: boolean }} */ (window);
    // print.html has this script many times.
    if (page.keepsEdits || !page.editors) return;
    page.keepsEdits = true;

    const { editors } = page;
    editors.forEach((editor, index) => {
        // An edit belongs to the snippet's text, so it stays in place when other snippets are added to the page.
        const equal = editors.slice(0, index).filter((other) => other.originalCode === editor.originalCode);
        const key = `notebook-edit ${location.pathname} ${equal.length} ${editor.originalCode}`;
        const edited = withStorage((storage) => storage.getItem(key));
        editor.on("change", () => {
            const code = editor.getValue();
            const isEdited = code !== editor.originalCode;
            withStorage((storage) => (isEdited ? storage.setItem(key, code) : storage.removeItem(key)));
            const block = editor.container.closest(".playground");
            if (block?.nextElementSibling?.matches(".recorded")) block.nextElementSibling.toggleAttribute("hidden", isEdited);
            // Run may have shown the recording, too. A compiler's message stays, because the reader is working from it.
            block?.querySelector(".result:has(.note):not([aria-busy=true])")?.remove();
        });
        if (typeof edited === "string") editor.setValue(edited, -1);
    });

    /**
     * Uses the tab's storage. If that is forbidden or full, the editor still works.
     * @template T
     * @param {(storage: Storage) => T} use
     */
    function withStorage(use) {
        try {
            return use(sessionStorage);
        } catch {
            return undefined;
        }
    }
});
