// @ts-check
// Where an algorithm has room, shows its pseudocode beside its Rust, with each handler level with its counterpart. The two are
// paired by name, because the house rules make the pseudocode use the names of the Rust. Elsewhere, algorithm.js shows tabs.

(() => {
    /** The widths in pixels from which an algorithm has two columns, and at which no line of either needs to wrap. */
    const [NARROWEST, WIDEST] = [800, 1480];
    /** The Rust handler for each first word after `on`. */
    const HANDLERS = new Map([
        ["request", "on_request"],
        ["receiving", "on_receive"],
        ["delivering", "on_receive"],
        ["timeout", "on_timeout"],
        ["recovery", "on_recovery"],
        ["start", "on_start"],
    ]);

    /**
     * Returns patterns for the line of Rust at which a handler of the pseudocode begins, the most specific first.
     * @param {string} heading such as `on receiving Vote(tx) from sender`
     */
    function patternsFor(heading) {
        const [, kind, event = "", rest] = /^(\w+)(?: (\w+))?(.*)/.exec(heading) ?? [];
        if (kind === "initially") return [/^(pub\S* )?struct /];
        const method = (/** @type {string} */ name) => new RegExp(`\\bfn ${name}\\b`);
        if (kind === "function") return [method(event)];
        const variant = /^(?: of)? ([A-Z]\w+)/.exec(rest)?.[1];
        const verb = /^ to (\w+)/.exec(rest)?.[1];
        const name = variant?.replace(/\B[A-Z]/g, "_$&").toLowerCase() ?? verb ?? event;
        const arm = new RegExp(`^ *\\w+::${variant ?? verb}\\b.*=>`, "i");
        return [method(`(on_)?${name}`), arm, method(HANDLERS.get(event) ?? "$^")];
    }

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

    /**
     * Returns the most pairs of a heading and a line of Rust that keep the order of both columns.
     * @param {HTMLElement[]} headings @param {HTMLElement[]} rust
     */
    function pairsOf(headings, rust) {
        /** For each heading so far, the longest chain of pairs that ends with it. @type {[HTMLElement, number][][]} */
        const chains = [];
        const longest = (/** @type {typeof chains} */ some) => some.reduce((best, it) => (it.length > best.length ? it : best), []);
        for (const heading of headings) {
            const rows = patternsFor(heading.textContent).map((it) => rust.findIndex((line) => it.test(line.textContent)));
            const row = rows.find((it) => it >= 0);
            if (row !== undefined) chains.push([...longest(chains.filter((it) => it[it.length - 1][1] < row)), [heading, row]]);
        }
        return longest(chains).map(([heading, row]) => [heading, rust[startOf(rust, row)]]);
    }

    /** Returns the first of the comments and attributes above a row, which belong to it. @param {HTMLElement[]} rust @param {number} row */
    function startOf(rust, row) {
        const belongs = (/** @type {HTMLElement | undefined} */ line) =>
            line?.parentElement === rust[row].parentElement && /^ *(\/\/|#\[)/.test(line.textContent);
        return rust.slice(0, row).findLastIndex((line) => !belongs(line)) + 1;
    }

    /** Moves the higher line of each pair down, and each mark beside its line. @param {HTMLElement} algorithm */
    function align(algorithm) {
        const listings = [...algorithm.querySelectorAll("code.language-rust")].filter((code) => code.checkVisibility());
        const rust = listings.flatMap(linesOf);
        const headings = [.../** @type {NodeListOf<HTMLElement>} */ (algorithm.querySelectorAll(".pseudo-line:has(.pseudo-handler)"))];
        for (const line of [...headings, ...rust]) line.style.removeProperty("--gap");
        const top = (/** @type {Element} */ it) => it.getBoundingClientRect().top;
        for (const [heading, line] of pairsOf(headings, rust)) {
            const gap = top(line) - top(heading);
            (gap > 0 ? heading : line).style.setProperty("--gap", `${Math.abs(gap)}px`);
        }
        for (const mark of /** @type {NodeListOf<HTMLElement>} */ (algorithm.querySelectorAll(".why > ul > li"))) {
            const why = /** @type {Element} */ (mark.closest(".why"));
            const line = why.querySelectorAll(".rust-line").item(Number(mark.style.getPropertyValue("--line")));
            if (line) mark.style.setProperty("--line-top", `${top(line) - top(why)}px`);
        }
    }

    /** Chooses between columns and tabs. An editor needs the whole width. @param {HTMLElement} algorithm */
    function layOut(algorithm) {
        const parent = /** @type {HTMLElement} */ (algorithm.parentElement);
        // Outside a fold, an algorithm may be wider than the text.
        const around = parent.matches("main") ? /** @type {HTMLElement} */ (parent.parentElement) : parent;
        const { paddingLeft, paddingRight } = getComputedStyle(around);
        const room = around.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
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
