// @ts-check
// The switch "Only the lectures", which folds whatever has the badge "beyond the course". It is on until the reader turns it off. The
// sidebar, the review and the page for printing follow it.
/* exported notebookLectures */

const notebookLectures = (() => {
    /** tools/paper/paper.js uses this key too. */
    const KEY = "notebook-course-only";
    const classes = document.documentElement.classList;
    const isOn = () => classes.contains("only-lectures");

    /** @param {boolean} on */
    function show(on) {
        if (on === isOn()) return;
        classes.toggle("only-lectures", on);
        dispatchEvent(new Event("notebook-lectures"));
    }

    /** Returns what the reader has chosen: "true", "false", or null. */
    function choice() {
        try {
            return localStorage.getItem(KEY);
        } catch {
            // Without storage, a choice lasts until the page is closed.
            return null;
        }
    }

    /** A reader who has chosen nothing expects the page for printing to be whole. */
    const load = () => show(choice() === null ? !location.pathname.endsWith("/print.html") : choice() === "true");

    /** Calls a function now, and whenever the switch changes. @param {() => void} listener */
    function follow(listener) {
        addEventListener("notebook-lectures", listener);
        listener();
    }

    /** Creates a control for the switch. @param {string} text */
    function control(text) {
        const box = Object.assign(document.createElement("input"), { type: "checkbox" });
        box.addEventListener("change", () => {
            try {
                localStorage.setItem(KEY, String(box.checked));
            } catch {
                // As in `choice`.
            }
            show(box.checked);
        });
        follow(() => (box.checked = isOn()));
        const label = Object.assign(document.createElement("label"), { className: "lectures-switch" });
        label.append(box, text);
        return label;
    }

    load();
    // Another tab may change the choice, and so may a later page before the reader goes back.
    for (const event of ["storage", "pageshow"]) addEventListener(event, load);
    return { isOn, choice, follow, control };
})();

(() => {
    const main = document.querySelector("main");
    // A reader who opens a page that is wholly beyond the course wants to see it.
    if (!main || main.querySelector("h1")?.matches(".beyond")) return;
    /** What belongs to the whole page, even if it follows the last heading. */
    const OF_THE_PAGE = ".lecture, .own-page, .moved, .footnote-definition, script";
    /** The function that unfolds each folded element. @type {Map<Element, () => void>} */
    const unfolders = new Map();

    /** Returns the headings that have the badge, each with its text and its subsections. @param {Element} page */
    function sectionsBeyond(page) {
        /** @type {Element[][]} */
        const sections = [];
        let badgedLevel = Infinity;
        for (const child of page.children) {
            const level = Number(/^H(\d)$/.exec(child.tagName)?.[1]);
            if (level <= badgedLevel) badgedLevel = child.matches(".beyond") ? level : Infinity;
            if (badgedLevel === Infinity || child.matches(OF_THE_PAGE)) continue;
            if (level === badgedLevel) sections.push([]);
            sections.at(-1)?.push(child);
        }
        return sections;
    }

    /** Returns the sections, boxes and folds that have the badge, in groups that follow each other directly. @param {Element} page */
    function runsBeyond(page) {
        const sections = sectionsBeyond(page);
        const inSections = sections.flat();
        const isInSection = (/** @type {Element} */ box) => inSections.some((part) => part.contains(box));
        const boxes = [...page.querySelectorAll(":is(div, details).beyond:not(.beyond *)")].filter((box) => !isInSection(box));
        const pieces = [...sections, ...boxes.map((box) => [box])];
        pieces.sort(([one], [other]) => (one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1));
        /** @type {Element[][][]} */
        const runs = [];
        for (const piece of pieces) {
            const run = runs.at(-1);
            if (run?.at(-1)?.at(-1)?.nextElementSibling === piece[0]) run.push(piece);
            else runs.push([piece]);
        }
        // A fold by itself is one line already.
        return runs.filter((run) => run.length > 1 || !run[0][0].matches("details"));
    }

    /** Returns a few words for what a section, a box or a fold offers. @param {Element} first */
    function offerOf(first) {
        if (!first.matches("div")) return (first.querySelector(":scope > summary") ?? first).textContent.trim();
        const opening = first.textContent.trim().split(/\s+/, 7).join(" ");
        return first.getAttribute("data-offers") ?? `“${opening} …”`;
    }

    /** Folds a run behind one line. @param {Element[][]} run @param {number} index */
    function foldRun(run, index) {
        const parts = run.flat();
        const offers = run.map(([first]) => offerOf(first)).join(" · ");
        const button = Object.assign(document.createElement("button"), { type: "button", className: "beyond-toggle" });
        // progress.js recognises the button by its id, because its text changes.
        button.id = `beyond-toggle-${index}`;
        const show = (/** @type {boolean} */ isOpen) => {
            for (const part of parts) part.classList.toggle("beyond-folded", !isOpen);
            button.textContent = `${isOpen ? "Hide" : "Show more"}: ${offers}`;
            button.ariaExpanded = String(isOpen);
        };
        button.addEventListener("click", () => show(button.ariaExpanded === "false"));
        for (const part of parts) unfolders.set(part, () => show(true));
        show(false);
        parts[0].before(button);
    }

    /** Unfolds the place to which an address leads. @param {string} hash */
    function reveal(hash) {
        // The address of an editor names no element.
        if (hash.startsWith("#edit=")) return unfolders.forEach((unfold) => unfold());
        const target = document.getElementById(new URLSearchParams(`id=${hash.slice(1)}`).get("id") ?? "");
        if (target && unfoldAround(target)) target.scrollIntoView();
    }

    /** Unfolds whatever hides an element, and returns whether there was anything. @param {Element} target */
    function unfoldAround(target) {
        const around = [...unfolders].filter(([part]) => part.contains(target));
        for (const [, unfold] of around) unfold();
        target.closest("details.beyond-course")?.classList.add("beyond-sought");
        return around.length > 0;
    }

    /** Adds the buttons, the first time that the switch is on. @param {Element} page */
    function foldAll(page) {
        if (!notebookLectures.isOn() || unfolders.size > 0) return;
        runsBeyond(page).forEach(foldRun);
        markLinks(page);
    }

    /** Marks the links to folded parts and skipped pages, so that a reader knows that they are optional. @param {Element} page */
    function markLinks(page) {
        const skipped = [...document.querySelectorAll(/** @type {"a"} */ (".sidebar .chapter-item.beyond-folded a"))].map((it) => it.pathname);
        for (const link of page.querySelectorAll(/** @type {"a"} */ ("a[href]:not(.header, .beyond-folded *)"))) {
            const target = link.pathname === location.pathname ? document.getElementById(link.hash.slice(1)) : null;
            link.classList.toggle("beyond-link", skipped.includes(link.pathname) || Boolean(target?.closest(".beyond-folded")));
        }
    }

    /** Marks the sidebar's entries for folded sections. @param {Element} page */
    function markEntries(page) {
        for (const [{ id }] of sectionsBeyond(page)) {
            document.querySelector(`.on-this-page a[href="#${CSS.escape(id)}"]`)?.closest("li")?.classList.add("beyond-folded");
        }
    }

    // By then, the other scripts have added their elements.
    document.addEventListener("DOMContentLoaded", () => {
        notebookLectures.follow(() => foldAll(main));
        markEntries(main);
        reveal(location.hash);
    });
    addEventListener("hashchange", () => reveal(location.hash));
    main.addEventListener("notebook-reveal", ({ target }) => target instanceof Element && unfoldAround(target));
})();
