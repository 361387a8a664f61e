// Lists all that the search can find, and says how much each kind of text counts.
/* exported searchEntries */

/** Returns the factor for the score of a section. @param {SearchPage} page @param {string} id */
function searchWeight({ address, isOwn, isBeyond }, id) {
    if (isOwn) return 1;
    if (id === "further-reading") return 0.2;
    // Exercises, manuals and summaries use the lessons' words without explaining them.
    const explains = /^ch\d.*\/\d/.test(address) && !/^(exercise-\d|try-it|write-it-yourself)/.test(id);
    return !explains ? 0.4 : isBeyond ? 0.7 : 1;
}

/**
 * Returns the sections, the terms and the questions.
 * @param {SearchProse} prose @param {{ address: string, exercise: unknown, title: string, text: string }[]} questions
 * @returns {SearchEntry[]}
 */
function searchEntries({ pages, terms }, questions) {
    const titles = new Map(pages.map(([{ address, names }, sections]) => [address, sections[0]?.[1] || names.at(-1)]));
    const sections = pages.flatMap(([page, all]) => all.map(([id, title, paragraphs, code], number) => ({
        address: `${page.address}#${id}`,
        title,
        page: titles.get(page.address) ?? "",
        label: [...page.names, title].filter(Boolean).join(" » "),
        paragraphs,
        code,
        weight: searchWeight(page, id),
        slides: number === 0 ? page.slides : [],
    })));
    /** @param {string} address @param {string} kind @param {string} title @param {string} text @param {number} weight */
    const single = (address, kind, title, text, weight = 0.55) => {
        const page = titles.get(address.split("#")[0]);
        return page ? { address, title, page, label: `${kind} » ${title}`, paragraphs: [text], weight, isTerm: kind === "Glossary" } : [];
    };
    return [
        ...sections,
        ...terms.flatMap(([address, name, meaning]) => single(address, "Glossary", name, meaning)),
        ...questions.flatMap(({ address, exercise, title, text }) =>
            exercise ? single(address, `On exercise ${exercise}`, title, text, 0.3) : single(address, "Check yourself", title, text)),
    ];
}
