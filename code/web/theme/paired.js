// @ts-check
// Where an algorithm has room, shows its pseudocode beside its Rust, with each handler level with its counterpart. The two are
// paired by name, because the house rules make the pseudocode use the names of the Rust. Elsewhere, algorithm.js shows tabs.

(() => {
    /** The widths in pixels from which an algorithm has two columns, and at which no line of either needs to wrap. */
    const [NARROWEST, WIDEST] = [800, 1480];
    const MARGIN = 8;
    /** The name of the Rust handler, after `on_`, for each first word after `on`. */
    const HANDLERS = new Map([
        ["request", "request"],
        ["receiving", "receive"],
        ["delivering", "receive"],
        ["timeout", "timeout"],
        ["recovery", "recovery"],
        ["start", "start"],
    ]);
    /** The requests to a map have two names each. @type {Map<string | undefined, string>} */
    const SYNONYMS = new Map([["read", "Read|Get"], ["write", "Write|Set"]]);

    /**
     * Returns the row of the Rust at which a handler of the pseudocode begins, or -1.
     * @param {string} heading such as `on receiving Vote(tx) from sender` @param {string[]} rust
     */
    function rowOf(heading, rust) {
        const [, kind, event = "", rest] = /^(\w+)(?: (\w+))?(.*)/.exec(heading) ?? [];
        if (kind === "initially") return rust.findIndex((line) => /^(pub\S* )?struct /.test(line));
        const method = (/** @type {string | undefined} */ name) => rust.findIndex((line) => new RegExp(`\\bfn (on_)?${name}\\b`).test(line));
        if (kind === "function") return method(event);
        const variant = /^(?: of)? ([A-Z]\w+)/.exec(rest)?.[1] ?? /^ to (\w+)/.exec(rest)?.[1];
        // A packet called `Request` is not handled by `on_request`.
        const own = variant === "Request" ? -1 : method(variant?.replace(/\B[A-Z]/g, "_$&").toLowerCase() ?? event);
        if (own >= 0) return own;
        // Otherwise it is an arm of the handler for its kind of event, or all of that handler.
        const handler = method(HANDLERS.get(event));
        const arm = new RegExp(`^ *\\w+::(${SYNONYMS.get(variant) ?? variant})\\b.*=>`, "i");
        const next = rust.findIndex((line, row) => row > handler && (arm.test(line) || /\bfn /.test(line)));
        return arm.test(rust[next] ?? "") ? next : handler;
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
            const row = rowOf(heading.textContent, rust.map((line) => line.textContent));
            if (row >= 0) chains.push([...longest(chains.filter((it) => it[it.length - 1][1] < row)), [heading, row]]);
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
        for (const line of [...headings, ...rust]) {
            line.style.removeProperty("--gap");
            line.classList.remove("pair-start");
        }
        const top = (/** @type {Element} */ it) => it.getBoundingClientRect().top;
        for (const [heading, line] of pairsOf(headings, rust)) {
            for (const it of [heading, line]) it.classList.add("pair-start");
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
        const parent = algorithm.parentElement;
        if (!parent) return;
        const { paddingLeft, paddingRight } = getComputedStyle(parent);
        let room = parent.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
        if (parent.matches("main")) {
            // Outside a fold, an algorithm may be wider than the text, up to the arrows that turn the page.
            const arrow = Math.max(MARGIN, document.querySelector(".nav-chapters")?.clientWidth ?? 0);
            room = Math.max(room, (parent.parentElement?.clientWidth ?? 0) - 2 * arrow);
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
