// @ts-check
// A reader's progress as a file, to take to another browser.

/** The marker that identifies a progress file. */
const REVIEW_FILE = "progress in Distributed Systems, runnable";

/** The version of the file. Version 1 lacks the parts of `Work`, and version 2 the typed answers. */
const REVIEW_VERSION = 3;

/** Serialises all that the browser has stored. @param {Progress} progress @param {Work & { challenges: Record<string, string[]>, drafts: PythonDraft[] }} rest */
function reviewSaved(progress, rest) {
    return `${JSON.stringify({ what: REVIEW_FILE, ...progress, version: REVIEW_VERSION, ...rest }, null, 1)}\n`;
}

/** Decodes a file in UTF-8, or in UTF-16 as PowerShell writes it. @param {Uint8Array} bytes */
function reviewText(bytes) {
    const isLittle = bytes[0] === 0xff || bytes[1] === 0;
    const isBig = bytes[0] === 0xfe || bytes[0] === 0;
    return new TextDecoder(isLittle ? "utf-16le" : isBig ? "utf-16be" : "utf-8").decode(bytes);
}

/**
 * Parses a progress file. Throws a descriptive error if it is invalid.
 * @param {string} text
 * @returns {{ progress: Progress, challenges: Record<string, string[]>, drafts: object, work: Work }}
 */
function reviewRead(text) {
    /** @type {any} */
    let file;
    try {
        file = JSON.parse(text);
    } catch {
        throw new Error("it was not saved by this page, or it is damaged");
    }
    if (file?.what !== REVIEW_FILE) throw new Error("it was not saved by this page");
    if (file.version === 1) file = { begun: {}, ...file, rust: {}, places: {}, settings: {} };
    if (file.version === 1 || file.version === 2) file = { ...file, answers: {} };
    else if (file.version !== REVIEW_VERSION) {
        throw new Error(`it has the version ${JSON.stringify(file.version)}, and this copy of the notebook reads versions 1 to ${REVIEW_VERSION} only`);
    }
    const isTime = (/** @type {unknown} */ it) => Number.isFinite(it) && !Number.isNaN(new Date(Number(it)).getTime());
    const isDate = (/** @type {unknown} */ it) => typeof it === "string" && !Number.isNaN(Date.parse(it));
    const isText = (/** @type {unknown} */ it) => typeof it === "string";
    /** @type {[string, string, (it: any) => boolean][]} */
    const parts = [
        ["read", "a time", isTime],
        ["solved", "a page and a time", (it) => isText(it?.page) && isTime(it.at)],
        ["begun", "a list of headings and a duration", (it) => Array.isArray(it?.seen) && it.seen.every(isText) && Number.isFinite(it.spent)],
        ["answers", "a list of answers and a time", (typed) => Array.isArray(typed?.texts) && typed.texts.every(isText) && isTime(typed.at)],
        ["labs", "a page", isText],
        ["rust", "a draft", (it) => isText(it?.text) && isText(it.original ?? "")],
        ["places", "an address", isText],
        ["settings", "a text", isText],
        ["challenges", "a list of names", (it) => Array.isArray(it) && it.every(isText)],
        ["cards", "the state of a question", (it) => isDate(it?.due) && isTime(it.first) && (it.last_review === undefined || isDate(it.last_review))
            && ["stability", "difficulty", "scheduled_days", "learning_steps", "reps", "lapses", "state"].every((name) => Number.isFinite(it[name]) && it[name] >= 0)],
    ];
    for (const [part, wanted, is] of parts) {
        const found = file[part];
        if (typeof found !== "object" || found === null || Array.isArray(found)) throw new Error(`it has no list ${JSON.stringify(part)}`);
        const wrong = Object.entries(found).find(([, value]) => !is(value));
        if (wrong) throw new Error(`${part}, ${JSON.stringify(wrong[0])}: this is not ${wanted}: ${JSON.stringify(wrong[1])?.slice(0, 80)}`);
    }
    const { read, begun, solved, answers, labs, cards, challenges, last, rust, places, settings } = file;
    const isPlace = last === null || (isText(last?.page) && isText(last.id) && isText(last.title) && isTime(last.at));
    if (!isPlace) throw new Error(`last: this is not a place in the notebook: ${JSON.stringify(last)?.slice(0, 80)}`);
    return { progress: { version: 1, read, begun, solved, answers, labs, cards, last, next: 0 }, challenges, drafts: file.drafts ?? [], work: { rust, places, settings } };
}

/**
 * Merges imported progress into the local progress. For each question, the more recently reviewed state wins. For each form,
 * the more recent answers win, and the older ones fill their gaps. A time in the future comes from
 * a wrong clock, and counts as the oldest.
 * @param {Progress} here @param {Progress} there @param {number} now
 */
function reviewMerge(here, there, now) {
    const trusted = (/** @type {number} */ time) => (time <= now + REVIEW_SKEW ? time : 0);
    here.read = { ...there.read, ...here.read };
    for (const [page, { seen, spent }] of Object.entries(there.begun)) {
        const own = here.begun[page] ?? { seen, spent };
        if (!(page in here.read)) here.begun[page] = { seen: [...new Set([...own.seen, ...seen])], spent: Math.max(own.spent, spent) };
    }
    here.solved = { ...there.solved, ...here.solved };
    for (const [form, theirs] of Object.entries(there.answers)) {
        const ours = Object.hasOwn(here.answers, form) ? here.answers[form] : theirs;
        const [older, newer] = trusted(theirs.at) > trusted(ours.at) ? [ours, theirs] : [theirs, ours];
        here.answers[form] = { texts: newer.texts.map((text, field) => text || (older.texts[field] ?? "")), at: newer.at };
    }
    here.labs = { ...there.labs, ...here.labs };
    const asked = (/** @type {Known | undefined} */ known) => (known ? trusted(Date.parse(known.last_review ?? "")) : -1);
    for (const [id, known] of Object.entries(there.cards)) {
        if (asked(known) > asked(here.cards[id])) here.cards[id] = known;
    }
    if (trusted(there.last?.at ?? -1) > trusted(here.last?.at ?? -1)) here.last = there.last;
    here.next = 0;
}
