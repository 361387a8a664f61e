// @ts-check
// The review schedule. FSRS estimates how long each answer will be remembered.

/** The daily limit on new questions, so that reading ten sections at once does not flood the review. */
const REVIEW_NEW = 20;
/** The time by which a forgotten question may be repeated early if no other question is due. */
const REVIEW_EARLY = 20 * 60_000;
/** The time by which the clocks of two devices may differ without one of them counting as wrong. */
const REVIEW_SKEW = 86_400_000;
/** The grades from worst to best, with their FSRS numbers. @type {[number, string][]} */
const REVIEW_GRADES = [[1, "Forgotten"], [2, "Hard"], [3, "Good"], [4, "Easy"]];

/**
 * A review question, either from the pages or generated.
 * @typedef {{ id: string, page: string, fresh?: Fresh, card?: Card }} Item
 */

class ReviewSchedule {
    constructor() {
        // A forgotten card comes again once on the same day, and a remembered one after some days.
        // ts-fsrs deprecates `fsrs`, but its `DefaultScheduler` would move some dates of stored cards
        // even with the same model, FSRS-6. FSRS-7 needs all past answers, which are not stored.
        this.fsrs = FSRS.fsrs({ learning_steps: ["10m"], relearning_steps: ["10m"] });
        /** Today's limit on new questions, which the reader can lift. */
        this.limit = REVIEW_NEW;
    }

    /**
     * Returns the questions that are due, the most urgent first. Only pages that were read count.
     * @param {Item[]} items @param {Progress} progress @param {number} now
     */
    due(items, { cards, read }, now) {
        const asked = items.filter((item) => reviewIsAsked(item, cards, read));
        const known = asked.filter(({ id }) => id in cards).sort((a, b) => this.when(cards[a.id]) - this.when(cards[b.id]));
        const today = new Date(now).toDateString();
        const begun = Object.values(cards).filter(({ first }) => new Date(first).toDateString() === today).length;
        const fresh = asked.filter(({ id }) => !(id in cards)).slice(0, Math.max(0, this.limit - begun));
        // A question that was answered in the future was scheduled by a wrong clock, and might never be due.
        const isAhead = (/** @type {Known} */ known) => Date.parse(known.last_review ?? "") > now + REVIEW_SKEW;
        const due = known.filter(({ id }) => this.when(cards[id]) <= now || isAhead(cards[id]));
        const all = [...due, ...fresh];
        if (all.length > 0) return all;
        return known.filter(({ id }) => cards[id].scheduled_days === 0 && this.when(cards[id]) <= now + REVIEW_EARLY);
    }

    /**
     * Returns the time at which the next question is due, or null if there is none.
     * @param {Item[]} items @param {Progress} progress @param {number} now
     */
    next(items, progress, now) {
        if (this.due(items, progress, now).length > 0) return 0;
        const { cards, read } = progress;
        const asked = items.filter((item) => reviewIsAsked(item, cards, read));
        const times = asked.filter(({ id }) => id in cards).map(({ id }) => this.when(cards[id]));
        const midnight = new Date(now);
        midnight.setHours(24, 0, 0, 0);
        if (times.length < asked.length) times.push(midnight.getTime());
        return times.length > 0 ? Math.min(...times) : null;
    }

    /** @param {Known} known */
    when({ due }) {
        return new Date(due).getTime();
    }

    /**
     * Returns the question's next state for each grade.
     * @param {Known | undefined} known @param {number} now
     * @returns {Record<number, Known>}
     */
    after(known, now) {
        const date = new Date(now);
        // FSRS refuses a review that comes before the last one.
        const card = known && Date.parse(known.last_review ?? "") > now ? { ...known, last_review: date.toISOString() } : known;
        let outcomes = this.fsrs.repeat(FSRS.createEmptyCard(date), date);
        try {
            if (card) outcomes = this.fsrs.repeat(card, date);
        } catch {
            // FSRS cannot have produced this state, so the question starts as a new one.
        }
        // Dates become strings, as in the browser's storage.
        const kept = (/** @type {unknown} */ card) => ({ ...JSON.parse(JSON.stringify(card)), first: known?.first ?? now });
        return Object.fromEntries(REVIEW_GRADES.map(([grade]) => [grade, kept(outcomes[grade].card)]));
    }
}

/** The pages that were split off another, each with that page. @type {Record<string, string>} */
const REVIEW_SPLIT_FROM = { "ch08-case-studies/8.1-text": "ch08-case-studies/8.1-collaboration" };

/**
 * Returns whether a question's page was read. A question that was answered before it moved also counts with its former page.
 * @param {Item} item @param {Progress["cards"]} cards @param {Progress["read"]} read
 */
function reviewIsAsked({ id, page }, cards, read) {
    return page in read || (id in cards && REVIEW_SPLIT_FROM[page] in read);
}

/** Formats a duration, rounded to its largest unit. @param {number} milliseconds */
function reviewSpan(milliseconds) {
    const units = /** @type {[number, string][]} */ ([[365 * 86_400_000, "year"], [30 * 86_400_000, "month"], [86_400_000, "day"], [3_600_000, "hour"], [60_000, "minute"]]);
    const [length, unit] = units.find(([length]) => milliseconds >= length) ?? units[4];
    const count = Math.max(1, Math.round(milliseconds / length));
    return `${count} ${unit}${count === 1 ? "" : "s"}`;
}
