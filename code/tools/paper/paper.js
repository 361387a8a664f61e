// @ts-check
// The page for printing: lets the reader leave parts out, and opens the print dialogue. print.html#course starts without the manuals.

(() => {
    /** The key of the switch in web/theme/lectures.js. */
    const KEY = "notebook-course-only";
    const choices = Object.assign(document.createElement("p"), { className: "choices" });
    document.querySelector("header")?.append(choices);

    /** Adds a box that leaves out the parts with a mark. @param {string} mark @param {string} text @param {boolean} checked */
    function offer(mark, text, checked) {
        const box = Object.assign(document.createElement("input"), { type: "checkbox", checked });
        const show = () => document.body.classList.toggle(`without-${mark}`, box.checked);
        box.addEventListener("change", show);
        show();
        choices.appendChild(document.createElement("label")).append(box, ` ${text}`);
    }

    function wantsOnlyLectures() {
        try {
            return localStorage.getItem(KEY) === "true";
        } catch {
            return false;
        }
    }

    // Only a PDF knows its page numbers.
    document.querySelectorAll(".contents a.page").forEach((link) => link.remove());
    offer("beyond", "Only the lectures", wantsOnlyLectures());
    offer("manual", "Without the manuals", wantsOnlyLectures() || location.hash === "#course");
    addEventListener("load", () => setTimeout(() => window.print(), 100));
})();
