// Puts the results of /src/search/finder.js into mdBook's search. mdBook's own results are shown for words that only code has.
/* global SearchFinder, notebookCards, notebookProse, path_to_root */

(() => {
    /** A section in mdBook's index. @typedef {{ title: string, body: string, breadcrumbs: string }} Section */
    const { elasticlunr, search } = /** @type {any} */ (window);
    const bar = document.getElementById("mdbook-searchbar");
    if (!elasticlunr || !(bar instanceof HTMLInputElement)) return;

    /** @param {string} html */
    const textOf = (html) => Object.assign(document.createElement("template"), { innerHTML: html }).content.textContent ?? "";
    /** Returns the fragment that leads to the fold with this question. @param {string} question */
    const anchor = (question) => `#question-${encodeURIComponent(question.replace(/^Exercise \d+:|[^\p{L}\d]/gu, ""))}`;

    const openQuestion = () => {
        if (!location.hash.startsWith("#question-")) return;
        const summary = [...document.querySelectorAll("summary")].find((it) => anchor(it.textContent ?? "") === location.hash);
        for (let fold = summary?.closest("details"); fold; fold = fold.parentElement?.closest("details")) fold.open = true;
        summary?.focus();
    };
    addEventListener("load", openQuestion);
    addEventListener("hashchange", openQuestion);

    /**
     * Returns whether a section of mdBook's index is left out, because its page only repeats the names of the algorithms. book.toml
     * cannot say so: mdBook refuses such a setting once an owner has dropped the page.
     * @param {number} number
     */
    const isLeftOut = (number) => {
        const file = String(search.doc_urls[number]).split("#")[0];
        return /^(zoo\/|your-own\/zoo|python\/(?!start))/.test(file) && (scripts !== "loaded" || file in notebookProse.pages);
    };

    /** Returns all that can be found on the pages of mdBook's index. @param {Section[]} sections @returns {SearchEntry[]} */
    const entriesOf = (sections) => {
        /** The title of each page. @type {Map<string, string>} */
        const titles = new Map();
        const entries = sections.flatMap(({ title, body, breadcrumbs }, number) => {
            if (isLeftOut(number)) return [];
            const address = String(search.doc_urls[number]);
            const [file, id] = address.split("#");
            if (!titles.has(file)) titles.set(file, title);
            const prose = notebookProse.pages[file];
            const page = titles.get(file) ?? "";
            // Manuals, summaries and lists of links repeat the lessons' words without explaining them.
            const explains = /^ch\d.*\/\d/.test(file) && !/^(further-reading|write-it-yourself)/.test(id);
            const weight = !prose ? 1 : !explains ? 0.4 : notebookProse.beyond.includes(file) ? 0.7 : 1;
            return { address, title, page, label: breadcrumbs, paragraphs: prose?.[id] ?? [body], weight };
        });
        /** @param {string} address @param {string} kind @param {string} title @param {string} text */
        const single = (address, kind, title, text) => {
            const page = titles.get(address.split("#")[0]);
            return page ? { address, title, page, label: `${kind} » ${title}`, paragraphs: [text], weight: 0.55, isTerm: kind === "Glossary" } : [];
        };
        const terms = notebookProse.terms.flatMap(([address, name, meaning]) => single(address, "Glossary", name, meaning));
        const questions = notebookCards.cards.flatMap(({ link, exercise, question, answer }) => {
            const [page, kind] = exercise ? ["review.html", `On exercise ${exercise}`] : [link.split("#")[0], "Check yourself"];
            return single(page + anchor(textOf(question)), kind, textOf(question), textOf(answer).replace(/\s+/g, " "));
        });
        return [...entries.filter(({ paragraphs }) => paragraphs.length > 0), ...terms, ...questions];
    };

    /** @type {"not asked for" | "loading" | "loaded"} */
    let scripts = "not asked for";
    const load = async () => {
        if (scripts !== "not asked for") return;
        scripts = "loading";
        await Promise.all(["search/minisearch", "search/finder", "bundles/prose", "bundles/cards"].map((name) => new Promise((onload) => {
            document.head.append(Object.assign(document.createElement("script"), { src: `${path_to_root}${name}.js`, onload }));
        })));
        scripts = "loaded";
        // mdBook's index may have arrived first, and it searches again only if the query has changed.
        for (const value of bar.value ? [`${bar.value} .`, bar.value] : []) {
            bar.value = value;
            bar.dispatchEvent(new KeyboardEvent("keyup"));
        }
    };
    bar.addEventListener("focus", load);

    /** Fills in the items that mdBook has made. It would highlight every "a" and "is" of a question. @param {SearchFinder} finder @param {SearchEntry[]} found @param {string[]} words */
    const show = (finder, found, words) => {
        const [stems, length] = [finder.terms(words.join(" ")), search.results_options.teaser_word_count];
        const fits = (/** @type {string} */ word) => finder.terms(word).some((term) => stems.includes(term));
        const highlight = encodeURIComponent(words.filter((word) => word.length > 2).join(" "));
        [...document.querySelectorAll("#mdbook-searchresults a")].slice(0, found.length).forEach((link, number) => {
            const [page, id = ""] = found[number].address.split("#");
            Object.assign(link, { href: `${path_to_root}${page}?highlight=${highlight}#${id}`, textContent: found[number].label });
            const all = finder.excerpt(found[number], words).split(" ");
            const start = fits(found[number].title) ? 0 : Math.max(0, all.findIndex(fits) + 5 - length);
            const shown = all.slice(start, start + length).flatMap((word) => [fits(word) ? Object.assign(document.createElement("em"), { textContent: word }) : word, " "]);
            link.nextElementSibling?.replaceChildren(start > 0 ? "… " : "", ...shown, all.length > start + length ? "…" : "");
        });
    };

    /** @type {SearchFinder | undefined} */
    let made;
    const find = elasticlunr.Index.prototype.search;
    elasticlunr.Index.prototype.search = function (/** @type {string} */ query, /** @type {unknown} */ options) {
        void load();
        /** @type {{ ref: number }[]} */
        const theirs = find.call(this, query, options).filter((/** @type {{ ref: number }} */ it) => !isLeftOut(it.ref));
        if (scripts !== "loaded") return theirs;
        const finder = (made ??= new SearchFinder(entriesOf(Object.values(this.documentStore.docs)), elasticlunr.stemmer));
        const words = finder.corrected(query);
        // A name such as `on_receive`, or one that mdBook knows and the prose does not, is a search for code.
        const isCode = theirs.length > 0 && (/_|::/.test(query) || words.some((word, number) => !word.startsWith(finder.words(query)[number])));
        const found = isCode ? [] : finder.find(words);
        queueMicrotask(() => query === bar.value.trim() && show(finder, found, words));
        return found.length > 0 ? found.map(() => ({ ref: 0, doc: { body: "", breadcrumbs: "" } })) : theirs;
    };
})();
