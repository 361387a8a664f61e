// @ts-check
// Folds the chapters below the second heading of the sidebar, which come after the course. The chapter of the current page stays
// open. mdBook's own folding treats all chapters alike, and cannot be reached by keyboard.

(() => {
    const box = document.querySelector(".sidebar-scrollbox");
    if (!box) return;
    const current = box.querySelector("a.active");
    const place = () => current?.getBoundingClientRect().top ?? 0;
    const before = place();

    for (const title of box.querySelectorAll(".part-title ~ .part-title ~ li:has(> .section) > .chapter-link-wrapper > span")) {
        const chapter = title.closest("li");
        if (!chapter) continue;
        const button = document.createElement("button");
        button.type = "button";
        button.className = "fold";
        title.replaceWith(button);
        button.append(title);
        const show = (/** @type {boolean} */ isOpen) => {
            chapter.classList.toggle("expanded", isOpen);
            button.setAttribute("aria-expanded", String(isOpen));
        };
        button.addEventListener("click", () => show(!chapter.classList.contains("expanded")));
        show(chapter.contains(current));
    }

    // mdBook has already scrolled to the current page.
    box.scrollTop += place() - before;
})();
