// @ts-check
// The switch "Only the lectures", which folds whatever has the badge "beyond the course". The sidebar, the review and the page for
// printing follow it.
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

    function load() {
        try {
            show(localStorage.getItem(KEY) === "true");
        } catch {
            // Without storage, the choice lasts until the page is closed.
        }
    }

    /** Calls a function now, and whenever the switch changes. @param {() => void} listener */
    function follow(listener) {
        addEventListener("notebook-lectures", listener);
        listener();
    }

    /** Creates a control for the switch. @param {string} text */
    function control(text) {
        const box = Object.assign(document.createElement("input"), { type: "checkbox" });
        box.addEventListener("change", () => {
            show(box.checked);
            try {
                localStorage.setItem(KEY, String(box.checked));
            } catch {
                // As in `load`.
            }
        });
        follow(() => (box.checked = isOn()));
        const label = Object.assign(document.createElement("label"), { className: "lectures-switch" });
        label.append(box, text);
        return label;
    }

    load();
    // Another tab may change the choice, and so may a later page before the reader goes back.
    for (const event of ["storage", "pageshow"]) addEventListener(event, load);
    return { isOn, follow, control };
})();

(() => {
    const main = document.querySelector("main");
    // A reader who opens a page that is wholly beyond the course wants to see it.
    if (!main || main.querySelector("h1")?.matches(".beyond")) return;
    /** What belongs to the whole page, even if it follows the last heading. */
    const OF_THE_PAGE = ".lecture, .own-page, .moved, .footnote-definition, script";
    /** The function that unfolds each folded element. @type {Map<Element, () => void>} */
    const unfolders = new Map();

    /** Folds some elements behind a button, which it returns. @param {Element} badged @param {Element[]} parts @param {string} topic */
    function fold(badged, parts, topic) {
        const button = Object.assign(document.createElement("button"), { type: "button", className: "beyond-toggle" });
        const show = (/** @type {boolean} */ isOpen) => {
            for (const part of parts) part.classList.toggle("beyond-folded", !isOpen);
            badged.classList.toggle("beyond-closed", !isOpen);
            button.textContent = isOpen ? "Fold this again" : `Show ${topic}`;
            button.setAttribute("aria-expanded", String(isOpen));
        };
        button.addEventListener("click", () => show(badged.classList.contains("beyond-closed")));
        for (const part of [badged, ...parts]) unfolders.set(part, () => show(true));
        show(false);
        return button;
    }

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

    /** Groups the sections that follow each other directly. @param {Element[][]} sections */
    function runsOf(sections) {
        /** @type {Element[][][]} */
        const runs = [];
        for (const section of sections) {
            const run = runs.at(-1);
            if (run?.at(-1)?.at(-1)?.nextElementSibling === section[0]) run.push(section);
            else runs.push([section]);
        }
        return runs;
    }

    /** Folds a section below its heading, or several behind one line that names them. @param {Element[][]} run */
    function foldRun(run) {
        const [heading, ...parts] = run[0];
        if (run.length === 1) return heading.after(fold(heading, parts, "this section"));
        const line = Object.assign(document.createElement("p"), { className: "beyond-run" });
        const titles = run.map(([it]) => it.textContent.trim()).join(" · ");
        line.append(fold(line, run.flat(), `${run.length} optional sections: ${titles}`));
        heading.before(line);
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
        runsOf(sectionsBeyond(page)).forEach(foldRun);
        for (const box of page.querySelectorAll("div.beyond")) {
            const isCode = box.firstElementChild?.matches(".algorithm, pre");
            const opening = (box.textContent ?? "").trim().split(/\s+/, 7).join(" ");
            box.prepend(fold(box, [...box.children], isCode ? "our code" : `“${opening} …”`));
        }
        markLinks(page);
    }

    /** Marks the links to folded parts and skipped pages, so that a reader knows that they are optional. @param {Element} page */
    function markLinks(page) {
        const skipped = [...document.querySelectorAll(/** @type {"a"} */ (".sidebar .chapter-item.beyond-folded a"))].map((it) => it.pathname);
        for (const link of page.querySelectorAll(/** @type {"a"} */ ("a[href]:not(.header, .beyond-folded *)"))) {
            const target = link.pathname === location.pathname ? document.getElementById(link.hash.slice(1)) : null;
            link.classList.toggle("beyond-link", skipped.includes(link.pathname) || Boolean(target?.closest(".beyond-folded, .beyond-closed")));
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
