// Opens the editor of a `{{#edit}}` when the reader presses its button, clicks into one of its listings or follows a link
// to it. Nothing of the editor is loaded until the reader reaches for it, or has a draft that a listing must show.
/* global labLoad, path_to_root, EditorSlot */

// A link to an editor would show the top of the page and then jump, so the text waits for the editor, though not for long.
if (location.hash.startsWith("#edit=")) document.querySelector("main")?.animate({ opacity: [0, 0] }, { id: "awaits-editor", duration: 4000 });

document.addEventListener("DOMContentLoaded", () => {
    const STYLES = ["code.css", "editor.css", "report.css"];
    const EDITOR = ["libraries", "links", "code", "drafts", "tabs", "interruption", "runner", "editor", "listing", "slot"];
    const JUDGE = ["program", "diagnostics", "playground", "local", "judge", "report", "run-view"];
    const site = new URL(path_to_root || ".", location.href).pathname;

    /** Each box with a button, and the listings whose place its editor takes. @type {Map<HTMLElement, HTMLElement[]>} */
    const boxes = new Map();
    /** @type {Promise<unknown> | undefined} */
    let loader;

    /** Loads the editor and the program of a box. @param {HTMLElement} box */
    async function slotOf(box) {
        const src = `${path_to_root}lab/scripts.js`;
        loader ??= new Promise((onload, onerror) => document.head.append(Object.assign(document.createElement("script"), { src, onload, onerror })));
        await loader;
        await labLoad(["dom", ...[...STYLES, ...JUDGE, ...EDITOR].map((name) => `../edit/${name}`), `../bundles/${box.dataset.source}`]);
        return EditorSlot.of(box, boxes.get(box) ?? []);
    }

    /** Calls `action` once the editor is loaded, or says that it cannot be. @param {HTMLElement} box @param {(slot: EditorSlot) => void} [action] */
    async function withSlot(box, action) {
        box.ariaBusy = "true";
        const slot = await slotOf(box).catch(() => undefined);
        box.ariaBusy = null;
        box.querySelector(":scope > .quiet-note")?.remove();
        const textContent = "The editor cannot be loaded: check your connection, and reload the page.";
        if (slot) action?.(slot);
        else box.append(Object.assign(document.createElement("p"), { className: "quiet-note", role: "alert", textContent }));
    }

    /** Opens the editor at a click in a listing. Keys that are typed meanwhile are passed on to it. @param {HTMLElement} box @param {HTMLElement} code */
    async function openAtClick(box, code) {
        /** @type {KeyboardEvent[]} */
        const typed = [];
        const hold = (/** @type {KeyboardEvent} */ event) => {
            if (event.ctrlKey || event.metaKey || !/^(.|Backspace|Delete|Enter|Arrow\w+)$/.test(event.key)) return;
            event.preventDefault();
            event.stopImmediatePropagation();
            typed.push(event);
        };
        addEventListener("keydown", hold, true);
        await withSlot(box, (slot) => slot.openAtSelection(code, typed)).finally(() => removeEventListener("keydown", hold, true));
    }

    /** Gives a directive's listings to the box right below their algorithm, and adds such a box where there is none. @param {HTMLElement} directive */
    function adoptListings(directive) {
        const { source, paths } = directive.dataset;
        const isBox = (/** @type {Element | null} */ it) => it instanceof HTMLElement && it.dataset.source === source;
        for (const code of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(`code[class*="listing-${source}-"]:not(.opens-editor)`))) {
            const group = code.closest(".algorithm") ?? code.closest(".why") ?? code.closest("pre") ?? code;
            const box = /** @type {HTMLElement} */ ([group.nextElementSibling, ...group.children].find(isBox) ?? addBox(group));
            Object.assign(box.dataset, { source, paths });
            boxes.set(box, [...(boxes.get(box) ?? []), code]);
            code.classList.add("opens-editor");
            code.addEventListener("click", () => void openAtClick(box, code));
            // A failure is reported at the click.
            code.addEventListener("mousemove", () => void slotOf(box).catch(() => {}), { once: true });
        }
    }

    /** @param {Element} group an algorithm, or a listing outside any */
    function addBox(group) {
        const box = Object.assign(document.createElement("div"), { className: "program editable-program ready" });
        box.append(Object.assign(document.createElement("button"), { type: "button", ariaExpanded: "false" }));
        return group.insertAdjacentElement(group.matches(".algorithm") ? "beforeend" : "afterend", box);
    }

    /** Returns whether code/web/edit/drafts.js has stored a draft of a box's program. @param {HTMLElement} box */
    function hasDraft({ dataset: { draft, paths = "" } }) {
        try {
            if (draft) return Object.keys(localStorage).some((key) => key.startsWith(`notebook-rust-draft ${site} ${draft} `));
            return paths.split("|").some((path) => localStorage.getItem(`notebook-rust-edit ${site} ${path}`) !== null);
        } catch {
            return false;
        }
    }

    /** Opens the editor whose run was going on before a reload, which then says so (code/web/edit/interruption.js). */
    function reopenInterrupted() {
        try {
            const box = [...boxes.keys()].find(({ dataset }) => sessionStorage.getItem(`distsys-running ${location.pathname} ${dataset.name}`) !== null);
            if (box) void withSlot(box, (slot) => slot.openAndFocus());
        } catch {
            // The browser's storage is switched off.
        }
    }

    /** Labels the buttons, and has the listings of edited files show their drafts. @param {Event} [event] */
    function showDrafts(event) {
        for (const [box, listings] of boxes) {
            const [fresh, begun] = box.dataset.draft ? ["Solve it in Rust", "Continue your draft"] : ["Edit and run", "Continue your edit"];
            const button = box.children[0];
            const isBegun = hasDraft(box);
            button.textContent = isBegun ? begun : fresh;
            button.ariaLabel &&= button.textContent;
            // A draft that the browser cannot store is known only by its event.
            if (listings.length > 0 && (isBegun || event?.type === "notebook-draft")) void withSlot(box);
        }
    }

    /** Gives each box the name that links use: that of its main file, with a number if the page has it several times. */
    function nameBoxes() {
        const counts = new Map();
        for (const box of boxes.keys()) {
            const { draft, paths = "" } = box.dataset;
            const name = (draft ?? paths.split("|")[0]).replace(/^.*\/|\.rs$/g, "") + (draft ? "-starter" : "");
            counts.set(name, (counts.get(name) ?? 0) + 1);
            box.dataset.name = counts.get(name) === 1 ? name : `${name}.${counts.get(name)}`;
        }
    }

    /** Follows an address such as `#edit=fifo_link&find=while`, as code/web/edit/links.js describes it. */
    async function followAddress() {
        const name = new URLSearchParams(location.hash.slice(1)).get("edit");
        const named = (/** @type {string} */ wanted) => [...boxes.keys()].find((box) => box.dataset.name === wanted);
        // The page may have lost a listing since the link was made.
        const box = name && (named(name) ?? named(name.replace(/\.\d+$/, "")));
        if (box) await withSlot(box, (slot) => slot.openAtAddress());
        for (const animation of document.getAnimations()) if (animation.id === "awaits-editor") animation.cancel();
    }

    /** @param {HTMLElement} box */
    function openOnSight(box) {
        const sight = new IntersectionObserver((entries) => {
            if (!entries.some((entry) => entry.isIntersecting)) return;
            sight.disconnect();
            void withSlot(box, (slot) => slot.open());
        });
        sight.observe(box);
    }

    // print.html has this script many times, and its listings stay as they are printed.
    const directives = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".editable-program:not(.ready)"));
    directives.forEach((box) => boxes.set(box, []));
    if (!location.pathname.endsWith("/print.html")) directives.forEach(adoptListings);
    for (const box of boxes.keys()) {
        box.classList.add("ready");
        box.children[0].addEventListener("click", () => void withSlot(box, (slot) => slot.openAndFocus()));
        if ("open" in box.dataset) openOnSight(box);
    }
    nameBoxes();
    showDrafts();
    void followAddress();
    reopenInterrupted();
    for (const change of ["storage", "pageshow", "notebook-draft"]) addEventListener(change, showDrafts);
    addEventListener("hashchange", followAddress);
});
