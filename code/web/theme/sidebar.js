// @ts-check
// Arranges the sidebar so that the whole course is in view: all chapters but the current one are folded, and Review and Glossary follow
// the course. mdBook's own folding cannot be reached by keyboard, and SUMMARY.md allows pages without numbers only at its ends.
/* global path_to_root, notebookLectures */

(() => {
    const box = document.querySelector(".sidebar-scrollbox");
    if (!box) return;
    // With `[output.html.fold]`, a chapter gets our button in place of mdBook's arrow, and keeps mdBook's choice of being open.
    const arrows = box.querySelectorAll(".chapter > li > .chapter-link-wrapper > .chapter-fold-toggle");
    arrows.forEach((arrow) => arrow.remove());
    const current = box.querySelector("a.active");
    // mdBook copies the first page to index.html, where its links lead nowhere if it has come from a folder.
    const own = [...box.querySelectorAll("a")].find((link) => link.href)?.href ?? location.href;
    if (!path_to_root && /\/(index\.html)?$/.test(location.pathname) && new URL(".", own).href !== new URL(".", location.href).href) {
        location.replace(own + location.hash);
    }
    const place = () => current?.getBoundingClientRect().top ?? 0;
    const before = place();

    /** The entries of each part, beginning with its title. @type {Element[][]} */
    const parts = [];
    for (const entry of box.querySelectorAll(".chapter > li")) {
        if (entry.matches(".part-title")) parts.push([]);
        parts.at(-1)?.push(entry);
    }
    /** Returns the first part with a page whose path begins like this. Owners may change all titles. @param {string} path */
    const partWith = (path) => {
        const start = new URL(path_to_root + path, location.href).href;
        const hasPage = (/** @type {Element} */ entry) => [...entry.querySelectorAll("a")].some((link) => link.href.startsWith(start));
        return parts.find((entries) => entries.some(hasPage));
    };
    const course = partWith("ch08-case-studies/") ?? partWith("ch0");
    const study = partWith("review.html") ?? partWith("glossary.html");
    if (study && study !== course) course?.at(-1)?.after(...study);

    const links = [...box.querySelectorAll("a")].filter((link) => link.href && !link.closest(".on-this-page"));
    for (const meta of document.querySelectorAll("meta[name='beyond-the-course']")) {
        const address = new URL(path_to_root + meta.getAttribute("content"), location.href).href;
        const page = links.find((link) => link.href === address);
        const entry = page?.closest("li");
        page?.classList.add("beyond-page");
        if (!entry?.contains(current)) entry?.classList.add("beyond-folded");
    }
    // An owner's book.toml may not list lectures.js.
    const lectures = typeof notebookLectures === "undefined" ? undefined : notebookLectures;
    if (lectures) {
        const entry = Object.assign(document.createElement("li"), { className: "chapter-item" });
        entry.append(lectures.control("Only the lectures"));
        if (course) course[0].after(entry);
        else box.querySelector(".chapter")?.prepend(entry);
    }
    addEventListener("notebook-lectures", pointArrows);
    pointArrows();

    /** Makes the arrows turn the pages that the sidebar shows, in its order. */
    function pointArrows() {
        const pages = links.filter((link) => !(lectures?.isOn() && link.closest(".beyond-folded")));
        const here = pages.findIndex((link) => link === current);
        for (const back of here > 0 ? document.querySelectorAll("nav > a.previous") : []) {
            back.setAttribute("href", pages[here - 1].href);
            const next = back.parentElement?.querySelector("a.next") ?? mirrored(back);
            if (pages[here + 1]) next.setAttribute("href", pages[here + 1].href);
            else next.remove();
        }
    }

    /** Adds the arrow to the next page, which mdBook leaves out on the last page of SUMMARY.md. @param {Element} back */
    function mirrored(back) {
        const next = /** @type {HTMLAnchorElement} */ (back.cloneNode(true));
        next.classList.replace("previous", "next");
        next.style.scale = "-1 1";
        back.after(Object.assign(next, { rel: "next", title: "Next chapter", ariaLabel: "Next chapter", ariaKeyShortcuts: "Right" }));
        return next;
    }

    for (const title of box.querySelectorAll(".chapter > li:has(> .section) > .chapter-link-wrapper > :first-child")) {
        const chapter = title.closest("li");
        if (!chapter) continue;
        const button = document.createElement("button");
        button.type = "button";
        button.className = "fold";
        title.after(button);
        // A chapter with a page of its own keeps its link.
        if (title.matches("a")) button.setAttribute("aria-label", `Sections of ${title.textContent}`);
        else button.append(title);
        const show = (/** @type {boolean} */ isOpen) => {
            chapter.classList.toggle("expanded", isOpen);
            button.setAttribute("aria-expanded", String(isOpen));
        };
        button.addEventListener("click", () => show(!chapter.classList.contains("expanded")));
        show(chapter.contains(current) || (arrows.length > 0 && chapter.classList.contains("expanded")));
    }

    // mdBook has already scrolled to the current page.
    box.scrollTop += place() - before;
    // An entry from the end of the list would stay at the lower edge, where a late font can push it out of view.
    if (place() > box.clientHeight - 60) box.scrollTop += 60;
})();
