// @ts-check
// Makes the print icon print the current page, and opens the page's folds while it is printed.
// A copy with hidden solutions does not contain them, so they cannot be printed.

(() => {
    // Without scripts, or when opened in a new tab, the link leads to the whole notebook.
    const icon = document.getElementById("print-button")?.closest("a");
    for (const name of ["title", "aria-label"]) icon?.setAttribute(name, "Print this page");
    icon?.addEventListener("click", (event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        window.print();
    });

    /** @type {Element[]} */
    const opened = [];
    addEventListener("beforeprint", () => {
        // The folds of a figure repeat it in words, those of a lab hold controls, and those beside code are not printed.
        opened.push(...document.querySelectorAll("main details:not([open], figure.run *, .lab-live *, .why li *)"));
        for (const fold of opened) fold.setAttribute("open", "");
    });
    addEventListener("afterprint", () => {
        for (const fold of opened.splice(0)) fold.removeAttribute("open");
    });
})();
