// Finds the sections, terms and questions that fit a query. MiniSearch ranks them; this file says what counts as a word.
/* global MiniSearch, searchSlides */
/* exported SearchFinder */

/** Words that say how a question is put, and not what it is about. */
const SEARCH_IGNORED = new Set(`a about actually an and any are as be been between but by can cannot could did difference differences differ do
    does explain explained explanation for from has have how i if in into is it its me mean meaning means my not of on or really should so
    than that the their them then there they this to understand understanding us versus vs was we were what when where which who why will with
    would you your anyone basically deal deals english intuition plain please purpose simple simply someone`.split(/\s+/));
/** The same for phrases and contractions. */
const SEARCH_PHRASES = /\bwhat happens\b|\bin (a )?distributed (systems?|computing)|\b\w+n['’]t\b|['’]s\b/g;
/** Words that mostly put a question, but also occur in names such as "exactly once". They count fully only as part of a pair. */
const SEARCH_WEAK = new Set(`always am at called confused confusing define definition eli5 ever exactly example examples get gets go goes going handle
    handles happen happens help idea just know like make makes matter matters meant need needed needs occur occurs one point possible question
    reason stuck tell thing things use used useful uses using usually want way work working works`.split(/\s+/));
/** Words that a question may use for each other. The others count for less than the one that was typed. */
const SEARCH_ALIKE = [["node", "replica", "server", "machine"], ["crash", "fail", "die", "dies"]];
/** Names from elsewhere, and the course's words for them. */
const SEARCH_SYNONYMS = new Map(Object.entries({
    "2pc": "two-phase commit", "3pc": "three-phase commit", appendentries: "LogRequest", requestvote: "VoteRequest", master: "leader",
    slave: "follower", ot: "operational transformation", bft: "Byzantine", pbft: "Byzantine", reply: "response", replies: "responses",
}));

class SearchFinder {
    /** @param {SearchEntry[]} entries @param {(word: string) => string} stemmer */
    constructor(entries, stemmer) {
        this.entries = entries;
        this.stemmer = stemmer;
        /** The stem of each word that has occurred. @type {Map<string, string>} */
        this.stems = new Map();
        this.index = new MiniSearch({ fields: ["title", "page", "text"], tokenize: (/** @type {string} */ text) => this.terms(text) });
        this.index.addAll(entries.map(({ title, page, paragraphs }, id) => ({ id, title, page, text: paragraphs.join(" ") })).filter(({ text }, id) => text || !entries[id].code));
        this.known = new Set(this.stems.values());
        this.spelling = new MiniSearch({ fields: ["id"] });
        this.spelling.addAll([...this.stems.keys()].map((id) => ({ id })));
    }

    /** Returns the words of a text that count. `3f + 1` and `3f+1` have the same, and so do `votedFor` and `voted_for`. @param {string} text @returns {string[]} */
    words(text) {
        const ours = text.replace(/\w+/g, (word) => SEARCH_SYNONYMS.get(word.toLowerCase()) ?? word);
        const plain = ours.replace(/(?<=\p{Ll}{2})(?<!True)(?=\p{Lu}\p{Ll})/gu, " ").toLowerCase().replace(SEARCH_PHRASES, "");
        return (plain.match(/[\p{L}\p{M}\d]+/gu) ?? []).filter((word) => !SEARCH_IGNORED.has(word));
    }

    /** Returns the stem of a word, which is the same with -ise and with -ize. @param {string} word @returns {string} */
    stem(word) {
        const stem = this.stems.get(word) ?? this.stemmer(word.replace(/(\w{3}i)s(?=[aei])/, "$1z"));
        this.stems.set(word, stem);
        return stem;
    }

    /** Returns the stems of a text, and each pair of neighbours, so that "total order" counts for more than its words. @param {string} text */
    terms(text) {
        const stems = this.words(text).map((word) => this.stem(word));
        return [...stems, ...stems.slice(1).map((stem, before) => `${stems[before]} ${stem}`)];
    }

    /** Returns the words of a query. One that is mistyped or unfinished becomes the nearest that the notebook has. @param {string} query */
    corrected(query) {
        return this.words(query).map((word) => {
            if (SEARCH_WEAK.has(word) || this.known.has(this.stem(word))) return word;
            const fuzzy = word.length < 4 ? 0 : word.length < 6 ? 1 : 2;
            return String(this.spelling.search(word, { fuzzy, prefix: true })[0]?.id ?? word);
        });
    }

    /** Returns the entries that fit a query, the best first, and the words to highlight in them. @param {string} query */
    answer(query) {
        const { lessons, rest } = searchSlides(this.entries, query);
        const [typed, words] = [this.words(rest), this.corrected(rest)];
        // A name such as `on_receive`, or a word that no prose has, is a search for code.
        if (/_|::/.test(rest) || words.some((word, number) => !word.startsWith(typed[number]) || !this.known.has(this.stem(word)))) {
            const names = rest.toLowerCase().match(/[\p{L}\p{M}\d_]+/gu)?.filter((word) => !SEARCH_IGNORED.has(word) && !SEARCH_WEAK.has(word)) ?? [];
            const entries = this.withNames(names);
            if (entries.length > 0) return { entries: [...lessons, ...entries], words: names };
        }
        const strong = words.filter((word) => !SEARCH_WEAK.has(word));
        const subject = strong.length > 0 || lessons.length > 0 ? strong : words;
        const number = /\bex(?:ercise|\.)? ?(\d+)/i.exec(rest)?.[1];
        const exercises = this.entries.filter(({ title }) => number && /^Exercise (\d+)/.exec(title)?.[1] === number);
        const others = this.find(words, subject).filter(({ address }) => !lessons.some((it) => it.address === address));
        return { entries: [...new Set([...lessons, ...exercises, ...others])], words: subject };
    }

    /** Returns the entries whose prose or code has all these names, or longer ones that begin with them. @param {string[]} names */
    withNames(names) {
        const patterns = names.map((name) => new RegExp(`(?<![a-z])${name}`, "i"));
        const has = (/** @type {string} */ text) => names.length > 0 && patterns.every((it) => it.test(text));
        const score = (/** @type {SearchEntry} */ it) => it.weight * (has(it.paragraphs.join(" ")) ? 2 : 1);
        return this.entries.filter(({ title, paragraphs, code }) => has([title, ...paragraphs, code].join(" "))).sort((a, b) => score(b) - score(a));
    }

    /** Returns the score of each entry that has a stem or a pair, or one with a word that is alike. @param {string} term */
    scores(term) {
        const groups = SEARCH_ALIKE.map((group) => group.map((word) => this.stem(word)));
        const alike = term.split(" ").flatMap((stem) => groups.find((it) => it.includes(stem))?.map((other) => term.replace(stem, other)) ?? []);
        /** @type {Map<SearchEntry, number>} */
        const scores = new Map();
        for (const it of new Set([term, ...alike])) {
            for (const { id, score } of this.index.search(it, { tokenize: () => [it], boost: { title: 1.5 }, bm25: { k: 1.6, b: 0.7, d: 0.1 } })) {
                const entry = this.entries[Number(id)];
                scores.set(entry, Math.max(scores.get(entry) ?? 0, it === term ? score : 0.4 * score));
            }
        }
        return scores;
    }

    /** Returns the entries that have a word of the subject, the best first. @param {string[]} words @param {string[]} subject */
    ranked(words, subject) {
        const stems = subject.map((word) => this.stem(word));
        /** @type {Map<SearchEntry, { sum: number, covered: number }>} */
        const found = new Map();
        for (const term of new Set([words, subject].flatMap((it) => this.terms(it.join(" "))))) {
            const scores = this.scores(term);
            // An entry with the one rare word of a question covers more of it than an entry with two common ones.
            const rarity = stems.includes(term) ? Math.log(1 + this.entries.length / scores.size) : 0;
            const factor = term.split(" ").some((stem) => stems.includes(stem)) ? 1 : 0.1;
            for (const [entry, score] of scores) {
                const { sum, covered } = found.get(entry) ?? { sum: 0, covered: 0 };
                found.set(entry, { sum: sum + factor * score, covered: covered + rarity });
            }
        }
        const all = [...found].map(([entry, { sum, covered }]) => ({ entry, score: entry.weight * sum * covered }));
        return all.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score).map(({ entry }) => entry);
    }

    /** The same, but whoever types just a name first gets its definition, and the lesson that has it in its title. @param {string[]} words @param {string[]} subject */
    find(words, subject) {
        const [entries, wanted] = [this.ranked(words, subject), this.terms(words.join(" "))];
        const definitions = entries.filter(({ isTerm, title }) => isTerm && this.terms(title).join() === wanted.join());
        const lessons = entries.filter(({ title }) => /^\d+\.\d+ /.test(title) && wanted.every((term) => this.terms(title).includes(term)));
        return [...new Set([...definitions, ...lessons, ...entries])];
    }

    /** Returns the paragraph of an entry that has most of these words, from its best sentence on. @param {SearchEntry} entry @param {string[]} words */
    excerpt({ title, paragraphs, code = "" }, words) {
        const names = code.split(" ").filter((name) => words.some((word) => word.includes("_") && name.toLowerCase().includes(word)));
        if (names.length > 0) return `In the code: ${names.join(", ")}`;
        const wanted = this.terms(words.join(" "));
        // If the title fits, the opening says most, unless it is the row of a table.
        const opening = paragraphs.find((text) => !text.includes(" · "));
        if (opening && wanted.every((term) => this.terms(title).includes(term))) return opening;
        const sentences = paragraphs.flatMap((text) => text.split(/(?<=[.?!]) /).map((_, place, all) => all.slice(place, place + 4)));
        const fits = sentences.map(([first]) => new Set(this.terms(first).filter((term) => wanted.includes(term))).size);
        return (sentences[fits.indexOf(Math.max(...fits))] ?? []).join(" ");
    }
}
