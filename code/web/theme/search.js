// Shows the results of /code/web/search below mdBook's search bar. mdBook's own index is empty (book.toml), so it finds nothing itself.
/* global SearchFinder, elasticlunr, notebookCards, notebookProse, notebookReturn, path_to_root, searchEntries */

(() => {
    /** @param {string} html */
    const textOf = (html) => Object.assign(document.createElement("template"), { innerHTML: html }).content.textContent ?? "";
    /** Returns the fragment that leads to the fold with this question. @param {string} question */
    const anchor = (question) => `#question-${encodeURIComponent(question.replace(/^Exercise \d+:|[^\p{L}\d]/gu, ""))}`;

    /** Returns the parts of the page from a heading to the next one. @param {Element} heading */
    const sectionOf = (heading) => {
        const blocks = [...document.querySelectorAll("main :is(h1, h2, h3, h4, h5, h6, p, li, tr, summary, pre, figcaption)")];
        const rest = blocks.slice(blocks.indexOf(heading) + 1);
        const end = rest.findIndex((block) => /^H\d$/.test(block.tagName));
        return [heading, ...(end < 0 ? rest : rest.slice(0, end))];
    };

    /** Returns what a result leads to: a question, or the part of a section that has most of the words. */
    const hit = () => {
        if (location.hash.startsWith("#question-")) return [...document.querySelectorAll("summary")].find((summary) => anchor(summary.textContent ?? "") === location.hash);
        const words = new URLSearchParams(location.search).get("highlight")?.toLowerCase().split(" ");
        const heading = location.hash.length > 1 ? document.querySelector("main :target")?.closest("h1, h2, h3, h4, h5, h6") : document.querySelector("main h1");
        if (!words || !heading) return undefined;
        // The search also finds other forms of a word, so its stem counts as well.
        const forms = "elasticlunr" in window ? [...words, ...words.map((word) => elasticlunr.stemmer(word))] : words;
        const count = (/** @type {Element} */ block) => forms.filter((word) => block.textContent?.toLowerCase().includes(word)).length;
        // Of equal hits, one that is in view spares the reader an open solution.
        const isInView = (/** @type {Element} */ block) => Number(block.checkVisibility());
        return sectionOf(heading).toSorted((one, other) => count(other) - count(one) || isInView(other) - isInView(one))[0];
    };

    const showHit = () => {
        const found = hit();
        if (!found) return;
        const { top, bottom } = found.getBoundingClientRect();
        const isInWindow = found.checkVisibility() && top >= 0 && bottom <= innerHeight;
        if (!isInWindow || found.matches("summary")) {
            for (let fold = found.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
            // lectures.js unfolds what is beyond the course.
            found.dispatchEvent(new Event("notebook-reveal", { bubbles: true }));
            found.scrollIntoView({ block: "center", behavior: "instant" });
            if (found instanceof HTMLElement) found.focus();
        }
        // A lab above the hit would push it out of the window when it starts.
        const place = { part: found, top: found.getBoundingClientRect().top };
        notebookReturn.hold(() => place);
    };
    addEventListener("load", () => notebookReturn.hasReturned() || showHit());
    // The words stay in the address when the reader follows a link to another heading.
    addEventListener("hashchange", () => location.hash.startsWith("#question-") && showHit());

    const [bar, header, list] = ["searchbar", "searchresults-header", "searchresults"].map((name) => document.getElementById(`mdbook-${name}`));
    if (!("elasticlunr" in window) || !(bar instanceof HTMLInputElement) || !header || !list) return;

    /** Unlike `fetch`, a script also loads from a folder on disk. @param {string[]} names */
    const scripts = (...names) => Promise.all(names.map((name) => new Promise((onload, onerror) => {
        document.head.append(Object.assign(document.createElement("script"), { src: `${path_to_root}${name}.js`, onload, onerror }));
    })));

    const load = async () => {
        const [prose, cards] = await Promise.all([
            scripts("bundles/prose").then(() => notebookProse),
            scripts("bundles/cards").then(() => notebookCards.cards),
            scripts("search/minisearch", "search/entries", "search/slides", "search/finder"),
        ]);
        const questions = cards.map(({ link, exercise, question, answer }) => ({
            address: (exercise ? "review.html" : link.split("#")[0]) + anchor(textOf(question)),
            exercise,
            title: textOf(question),
            text: textOf(answer).replace(/\s+/g, " "),
        }));
        return { finder: new SearchFinder(searchEntries(prose, questions), elasticlunr.stemmer), limit: prose.limit ?? 30, teaser: prose.teaser ?? 30 };
    };
    /** @type {ReturnType<typeof load> | undefined} */
    let loading;
    const loaded = () => (loading ??= load()).catch(() => undefined);
    bar.addEventListener("focus", loaded);

    /** Returns a result with a teaser of this length. @param {SearchFinder} finder @param {SearchEntry} entry @param {string[]} words @param {number} length */
    const itemOf = (finder, entry, words, length) => {
        const stems = finder.terms(words.join(" "));
        const fits = (/** @type {string} */ word) => finder.terms(word).some((term) => stems.includes(term));
        const highlight = encodeURIComponent(words.filter((word) => word.length > 2).join(" "));
        const [page, id = ""] = entry.address.split("#");
        const all = finder.excerpt(entry, words).split(" ");
        const start = fits(entry.title) ? 0 : Math.max(0, all.findIndex(fits) + 5 - length);
        const shown = all.slice(start, start + length).flatMap((word) => [fits(word) ? Object.assign(document.createElement("em"), { textContent: word }) : word, " "]);
        const [item, teaser] = [document.createElement("li"), Object.assign(document.createElement("span"), { className: "teaser" })];
        teaser.append(start > 0 ? "… " : "", ...shown, all.length > start + length ? "…" : "");
        item.append(Object.assign(document.createElement("a"), { href: `${path_to_root}${page}?highlight=${highlight}#${id}`, textContent: entry.label }), teaser);
        return item;
    };

    /** @param {string} text */
    const say = (text) => {
        header.textContent = text;
        searches.takeRecords();
    };
    const show = async () => {
        say("Loading the search…");
        const made = await loaded();
        if (!made) return say("The search could not be loaded. Reload the page, or read the notebook with `mdbook serve`.");
        const query = bar.value.trim();
        const { entries, words } = made.finder.answer(query);
        const items = entries.slice(0, made.limit).map((entry) => itemOf(made.finder, entry, words, made.teaser));
        list.replaceChildren(...items);
        say(items.length === 0 ? `No search results for '${query}'.` : `${items.length} search result${items.length > 1 ? "s" : ""} for '${query}':`);
    };
    // mdBook writes the header after each search, whether that comes from a key, the address or the Back button.
    const searches = new MutationObserver(show);
    searches.observe(header, { childList: true });
    if (header.textContent) void show();
})();
