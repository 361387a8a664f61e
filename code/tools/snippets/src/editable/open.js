// Opens the editor of a `{{#edit}}` when the reader asks for it. Until then, nothing of it is loaded.
/* global path_to_root, ProgramEditor */

document.addEventListener("DOMContentLoaded", () => {
    /** @type {Promise<unknown> | undefined} */
    let scripts;

    /** @param {"script" | "link"} tag @param {object} properties */
    const load = (tag, properties) =>
        new Promise((onload, onerror) => document.head.append(Object.assign(document.createElement(tag), properties, { onload, onerror })));
    const script = (/** @type {string} */ path) => load("script", { src: path_to_root + path });

    /** Settles with mdBook's editor, which `cargo book` loads only on request (tools/book/src/editor.js). */
    const aceLoaded =
        new Promise((done) => {
            if (document.querySelector("script[data-files]")) document.addEventListener("notebook-editors", done);
            else done(undefined);
        });

    /** @param {HTMLElement} box @param {HTMLButtonElement} button */
    async function toggle(box, button) {
        if (button.ariaBusy === "true") return;
        box.querySelector(":scope > .quiet-note")?.remove();
        try {
            button.ariaBusy = "true";
            if (!box.querySelector(".program-panel")) await fill(box);
            button.ariaExpanded = String(button.ariaExpanded !== "true");
        } catch {
            const textContent = "The editor cannot be loaded: check your connection, and reload the page.";
            box.append(Object.assign(document.createElement("p"), { className: "quiet-note", textContent }));
        }
        button.ariaBusy = "false";
    }

    /** @param {HTMLElement} box */
    async function fill(box) {
        const style = { rel: "stylesheet", href: `${path_to_root}edit/editor.css` };
        document.dispatchEvent(new Event("notebook-needs-editor"));
        scripts ??= Promise.all([aceLoaded, load("link", style), ...["program", "drafts", "editor"].map((name) => script(`edit/${name}.js`))]);
        await Promise.all([scripts, script(`bundles/${box.dataset.source}.js`)]);
        box.append(new ProgramEditor(box.dataset.source ?? "").panel);
    }

    /** Returns whether src/edit/drafts.js has stored a draft of this program. @param {string | undefined} main */
    function hasDraft(main) {
        const start = `notebook-rust-draft ${new URL(path_to_root || ".", location.href).pathname} ${main} `;
        try {
            return Object.keys(localStorage).some((key) => key.startsWith(start));
        } catch {
            return false;
        }
    }

    // print.html has this script many times.
    for (const box of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".editable-program:not(.ready)"))) {
        const button = /** @type {HTMLButtonElement} */ (box.firstElementChild);
        box.classList.add("ready");
        if (hasDraft(box.dataset.draft)) button.ariaLabel = "Continue your draft";
        button.textContent = button.ariaLabel;
        button.addEventListener("click", () => void toggle(box, button));
        const sight = new IntersectionObserver((entries) => {
            if (!entries.some((entry) => entry.isIntersecting)) return;
            sight.disconnect();
            if (!box.querySelector(".program-panel")) void toggle(box, button);
        });
        if ("open" in box.dataset) sight.observe(box);
    }
});
