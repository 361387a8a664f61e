// @ts-check
// Where an algorithm has room, shows its pseudocode beside its Rust, with each handler level with its counterpart. The build names
// the pairs in `data-pairs` (tools/pages/src/steps/pairs.rs). Elsewhere, algorithm.js shows tabs.

(() => {
    /** The widths in pixels from which an algorithm has two columns, and at which no line of either needs to wrap. */
    const [NARROWEST, WIDEST] = [800, 1480];
    const MARGIN = 8;

    /** Returns a listing's lines as elements. Its text and its colours stay as they are. @param {Element} code */
    function linesOf(code) {
        if (!code.querySelector(".rust-line")) code.replaceChildren(...splitLines(code));
        return [.../** @type {HTMLCollectionOf<HTMLElement>} */ (code.children)];
    }

    /** Moves all of a listing's content into one new element for each line. @param {Element} code */
    function splitLines(code) {
        const lines = [];
        while (code.textContent) {
            const range = new Range();
            range.selectNodeContents(code);
            const texts = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
            while (texts.nextNode()) {
                const at = texts.currentNode.nodeValue?.indexOf("\n") ?? -1;
                if (at < 0) continue;
                range.setEnd(texts.currentNode, at + 1);
                break;
            }
            const line = Object.assign(document.createElement("span"), { className: "rust-line" });
            line.append(range.extractContents());
            line.style.setProperty("--hang", `${line.textContent.search(/[^ ]|$/) + 6}ch`);
            lines.push(line);
        }
        return lines;
    }

    /** Moves the higher line of each pair down, and each mark beside its line. @param {HTMLElement} algorithm */
    function align(algorithm) {
        const listings = [...algorithm.querySelectorAll("code.language-rust:not(.listing-edited *)")].map(linesOf);
        const pseudocode = [.../** @type {NodeListOf<HTMLElement>} */ (algorithm.querySelectorAll(".pseudo-line"))];
        for (const moved of /** @type {NodeListOf<HTMLElement>} */ (algorithm.querySelectorAll(".pair-start"))) {
            moved.style.removeProperty("--gap");
            moved.classList.remove("pair-start");
        }
        /** The Rust of each heading's line, in the order of the Rust. A handler with several pieces begins at the first. @type {Map<number, HTMLElement>} */
        const pairs = new Map();
        for (const pair of algorithm.dataset.pairs?.split(" ") ?? []) {
            const [heading, listing, line] = pair.split(":").map(Number);
            if (!pairs.has(heading)) pairs.set(heading, listings[listing][line]);
        }
        // The handlers follow the order of their Rust.
        let order = 0;
        for (const [number, line] of pseudocode.entries()) {
            if (pairs.has(number)) order = [...pairs.keys()].indexOf(number) + 1;
            line.style.order = String(order);
        }
        const top = (/** @type {Element} */ it) => it.getBoundingClientRect().top;
        for (const [number, line] of pairs) {
            const heading = pseudocode[number];
            // A draft may have replaced the listing, and the search's marks the lines of the pseudocode.
            if (!heading || !line.checkVisibility()) continue;
            // Space above a listing stays outside its panel, where it does not look like missing code.
            const start = line.previousElementSibling ? line : /** @type {HTMLElement} */ (line.closest(".algorithm > *"));
            for (const it of [heading, start]) it.classList.add("pair-start");
            const gap = top(line) - top(heading);
            (gap > 0 ? heading : start).style.setProperty("--gap", `${Math.abs(gap)}px`);
        }
        for (const mark of /** @type {NodeListOf<HTMLElement>} */ (algorithm.querySelectorAll(".why > ul > li"))) {
            const why = /** @type {Element} */ (mark.closest(".why"));
            const line = why.querySelectorAll(".rust-line").item(Number(mark.style.getPropertyValue("--line")));
            if (line) mark.style.setProperty("--line-top", `${top(line) - top(why)}px`);
        }
    }

    /** Chooses between columns and tabs. An editor needs the whole width. @param {HTMLElement} algorithm */
    function layOut(algorithm) {
        const parent = algorithm.parentElement;
        if (!parent) return;
        const { paddingLeft, paddingRight } = getComputedStyle(parent);
        let room = parent.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
        const main = parent.matches("main, main > div.beyond") && parent.closest("main");
        if (main) {
            // Outside a fold, an algorithm may be wider than the text, up to the arrows that turn the page.
            const arrow = Math.max(MARGIN, document.querySelector(".nav-chapters")?.clientWidth ?? 0);
            room = Math.max(room, (main.parentElement?.clientWidth ?? 0) - 2 * arrow);
        }
        const isPaired = room >= NARROWEST && !algorithm.querySelector(".listing-replaced");
        algorithm.classList.toggle("paired", isPaired);
        algorithm.style.setProperty("--room", `${Math.min(room, WIDEST)}px`);
        if (isPaired && algorithm.checkVisibility()) align(algorithm);
    }

    // The page for printing has too many to align, and algorithms that are compared have columns of their own.
    if (location.pathname.endsWith("/print.html")) return;
    const selector = ".algorithm:has(code.pseudocode):has(code.language-rust):not(.side-by-side > *)";
    const algorithms = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector))];
    const layOutAll = () => algorithms.forEach(layOut);
    // The layout changes sizes, which an observer must not do within its own frame.
    const observer = new ResizeObserver(() => requestAnimationFrame(layOutAll));
    for (const algorithm of algorithms) {
        observer.observe(algorithm);
        // The editor sends this event when it has replaced a listing or given it back, and measures the page right afterwards.
        algorithm.addEventListener("notebook-listing", () => layOut(algorithm));
    }
    const page = document.querySelector(".content");
    if (page) observer.observe(page);
    layOutAll();
})();
