// @ts-check
// Shows each `<div class="algorithm">` as two tabs: its first block, the pseudocode, and the rest, the Rust. The reader's choice
// applies to all algorithms, and is remembered. Until the reader chooses, one with `data-shows="Rust"` begins with its Rust.
// Without this script, both are shown.

(() => {
    const KEY = "notebook-language";
    /** @typedef {"Pseudocode" | "Rust"} Language */
    /** @type {Language[]} */
    const LANGUAGES = ["Pseudocode", "Rust"];
    /** A comment, the first word of a handler, or the keyword that begins a statement. */
    const MARKED = /(--.*$)|^(initially|on|function)\b|(?<=^ +)(else if|if|else|for each|while|return)\b/gm;

    /** Returns a line of pseudocode with its keywords emphasised. If it wraps, it continues further in. @param {string} text */
    const lineOf = (text) => {
        const line = document.createElement("span");
        line.className = "pseudo-line";
        line.style.setProperty("--hang", `${text.search(/[^ ]|$/) + 6}ch`);
        let copied = 0;
        for (const { 0: word, 1: comment, 2: handler, index } of text.matchAll(MARKED)) {
            const mark = document.createElement("span");
            mark.className = comment ? "pseudo-comment" : handler ? "pseudo-handler" : "pseudo-keyword";
            mark.textContent = word;
            line.append(text.slice(copied, index), mark);
            copied = index + word.length;
        }
        line.append(text.slice(copied));
        return line;
    };
    const highlight = (/** @type {Element} */ code) => code.replaceChildren(...(code.textContent ?? "").split(/(?<=\n)/).map(lineOf));
    // A visit from the search has marked words, which must stay.
    document.querySelectorAll("code.pseudocode:not(:has(mark))").forEach(highlight);

    const algorithms = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".algorithm"))];

    /** @param {HTMLElement} algorithm @param {string} language */
    const show = (algorithm, language) => {
        algorithm.dataset.shows = language;
        for (const tab of algorithm.querySelectorAll(":scope > .algorithm-tabs > button")) {
            tab.setAttribute("aria-pressed", String(tab.textContent === language));
        }
    };

    /** Shows all algorithms in this language, and keeps the pressed tab where it is. @param {Language} language @param {Element} tab */
    const choose = (language, tab) => {
        const before = tab.getBoundingClientRect().top;
        algorithms.forEach((algorithm) => show(algorithm, language));
        scrollBy({ top: tab.getBoundingClientRect().top - before, behavior: "instant" });
        try {
            localStorage.setItem(KEY, language);
        } catch {
            // Without browser storage, the choice holds for this page only.
        }
    };

    const remembered = () => {
        try {
            return LANGUAGES.find((language) => language === localStorage.getItem(KEY));
        } catch {
            return undefined;
        }
    };

    for (const algorithm of algorithms) {
        const tabs = document.createElement("div");
        tabs.className = "algorithm-tabs";
        tabs.setAttribute("role", "group");
        tabs.setAttribute("aria-label", "Language of the algorithm");
        for (const language of LANGUAGES) {
            const tab = document.createElement("button");
            tab.type = "button";
            tab.textContent = language;
            tab.addEventListener("click", () => choose(language, tab));
            tabs.append(tab);
        }
        algorithm.prepend(tabs);
        show(algorithm, remembered() ?? algorithm.dataset.shows ?? "Pseudocode");
        // The editor sends this event when it takes the place of the listings.
        algorithm.addEventListener("notebook-edit", () => show(algorithm, "Rust"));
    }

    /** Opens the Rust if the address points into it, as the links from the bug zoo do. */
    const reveal = () => {
        const target = document.getElementById(location.hash.slice(1));
        const algorithm = target?.closest(".algorithm");
        if (!target || !(algorithm instanceof HTMLElement) || algorithm === target) return;
        show(algorithm, "Rust");
        for (let fold = target.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
        target.scrollIntoView({ behavior: "instant" });
    };
    reveal();
    addEventListener("hashchange", reveal);
})();
