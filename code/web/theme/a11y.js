// @ts-check
// Keyboard and screen reader support for mdBook's pages; loaded after book.js.

(() => {
    // The first Tab stop is a link that skips the sidebar.
    const text = document.querySelector("main");
    if (text) {
        text.tabIndex = -1;
        const skip = document.createElement("a");
        skip.className = "skip";
        skip.href = "#mdbook-content";
        skip.textContent = "Skip to the text";
        skip.addEventListener("click", (event) => {
            event.preventDefault();
            text.focus();
        });
        document.body.prepend(skip);
    }

    // The sidebar's switch is a label, which can be neither named, expanded nor reached by keyboard.
    const toggle = document.getElementById("mdbook-sidebar-toggle");
    if (toggle) {
        toggle.setAttribute("role", "button");
        toggle.tabIndex = 0;
        toggle.addEventListener("keydown", (event) => {
            if (event.key !== "Enter" && event.key !== " ") return;
            event.preventDefault();
            toggle.click();
        });
    }

    // The editor types into a hidden field without a name.
    for (const field of document.querySelectorAll(".ace_text-input")) {
        field.setAttribute("aria-label", "Code, to edit and run. To leave it with the keyboard, press Escape and then Tab.");
    }

    // The editor indents with Tab. After Escape it does not get that key, so the browser moves the focus.
    let isLeaving = false;
    addEventListener("keydown", (event) => {
        if (event.key === "Shift" || !event.target.matches?.(".ace_text-input")) return;
        if (isLeaving && event.key === "Tab") event.stopPropagation();
        isLeaving = event.key === "Escape";
    }, { capture: true });

    // Code that overflows its box must scroll by keyboard too. Overflow can change when the window is resized or a folded part is
    // opened.
    const observer = new ResizeObserver((entries) => {
        for (const { target } of entries) {
            if (target.scrollWidth > target.clientWidth) target.setAttribute("tabindex", "0");
            else target.removeAttribute("tabindex");
        }
    });
    const boxes = "pre > code:not(.editable), .run pre, .table-wrapper";
    for (const code of document.querySelectorAll(boxes)) observer.observe(code);

    // The arrow keys scroll the focused box or move the editor's cursor. If the event reached mdBook, it would turn the page.
    document.body.addEventListener("keydown", (event) => {
        if (!/^Arrow(Left|Right)$/.test(event.key) || !(event.target instanceof Element)) return;
        const box = event.target.closest(boxes);
        const scrolls = box && box.scrollWidth > box.clientWidth;
        if (scrolls || event.target.closest(".ace_editor")) event.stopPropagation();
    });
})();
