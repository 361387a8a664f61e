// Loads mdBook's editor when a block to edit approaches the screen. Until then, the block is a listing that Run can run.
// editor.rs puts this script in the place of the editor's scripts, whose addresses are in `data-files`.

/** @typedef {SnippetEditor & { container: HTMLElement, setTheme(name: string): void, setOption(name: string, value: boolean): void }} LateEditor */

(() => {
    const files = document.currentScript?.dataset.files?.split(" ") ?? [];
    const blocks = new Map([...document.querySelectorAll(".editable")].map((block) => [block, block.textContent]));
    /** Removes hidden lines and highlighting as markup, because the editor shows all of the plain text. */
    const asPlainText = () => blocks.forEach((text, block) => (block.textContent = text));

    /** Loads a script, which runs after those that were requested before it. @param {string} src */
    const load = (src) =>
        new Promise((onload, onerror) => document.body.append(Object.assign(document.createElement("script"), { src, async: false, onload, onerror })));

    /** Does what mdBook and a11y.js do for an editor that is there from the start. @param {LateEditor} editor */
    const equip = (editor) => {
        editor.setTheme(`ace/theme/${document.documentElement.matches(".coal, .navy, .ayu") ? "tomorrow_night" : "dawn"}`);
        // A phone would hide the ends of most lines.
        editor.setOption("wrap", matchMedia("(max-width: 30rem)").matches);
        editor.container.querySelector("textarea")?.setAttribute("aria-label", "Code, to edit and run. To leave it with the keyboard, press Escape and then Tab.");
        editor.container.removeAttribute("tabindex");
        const undo = Object.assign(document.createElement("button"), { className: "reset-button", textContent: "Undo changes" });
        undo.addEventListener("click", () => editor.setValue(editor.originalCode, -1));
        editor.container.closest(".playground")?.querySelector(".buttons")?.prepend(undo);
    };

    const start = async () => {
        near.disconnect();
        const [ace, ...rest] = files.map(load);
        await Promise.all([ace.then(asPlainText), ...rest]);
        /** @type {{ editors?: LateEditor[] }} */ (window).editors?.forEach(equip);
        document.dispatchEvent(new Event("notebook-editors"));
    };
    const near = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && void start(), { rootMargin: "400px" });
    asPlainText();
    // mdBook's own script must have finished with the blocks first.
    addEventListener("DOMContentLoaded", () => {
        for (const block of blocks.keys()) {
            // A wide listing scrolls, also by keyboard.
            block.setAttribute("tabindex", "0");
            near.observe(block);
        }
    });
})();
