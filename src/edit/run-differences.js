// Chooses the difference between an edit's run and the original's that matters: the first that shows outside a node, and on which
// the violation can depend.
/* global ProgramJudge, RunPairs, SourceEdit */
/* exported RunDifferences */

/** A pair whose `acts` are only those that have consequences, with the changed lines that its event can reach. @typedef {EventPair & { hunks: SourceHunk[] }} RunDifference */

class RunDifferences {
    /** The number of packets in a row through which an effect is followed. */
    static #HOPS = 3;

    /** The difference at which the report opens. @type {RunDifference | undefined} */
    first;
    /** One that comes from other lines, and may be the cause instead. @type {RunDifference | undefined} */
    rival;
    /** An earlier event that has left the node in another state, which is why it acts differently. @type {RunDifference | undefined} */
    origin;
    /** Whether the first difference might be harmless. */
    isUnclear = false;
    /** Whether the same things happen in both runs. */
    areParallel;
    #runs;
    #edit;
    #pairs;

    /** @param {ComparedRun} yours @param {ComparedRun} theirs @param {SourceEdit} edit @param {boolean} isStandstill whether the violation is that something never happens */
    constructor(yours, theirs, edit, isStandstill) {
        this.#runs = [yours, theirs].map(RunPairs.handled);
        this.#edit = edit;
        this.#pairs = new RunPairs(yours, theirs, edit);
        this.areParallel = this.#pairs.areParallel;
        if (edit.isRewritten) return;
        const horizon = this.#horizon(isStandstill ? [] : yours.events.filter(({ isMarked }) => isMarked));
        const relevant = this.#pairs.all.filter(({ event }) => event.at <= horizon(event.node));
        const mattering = relevant.flatMap((pair) => this.#mattering(pair) ?? []);
        if (mattering.length > 0) this.#chooseAmong(mattering);
        else this.#guess(relevant);
        // If a rival has changed a field, that field explains nothing.
        this.origin = this.first && !this.rival ? this.#originOf(this.first) : undefined;
    }

    /** @param {RunDifference[]} differences */
    #chooseAmong(differences) {
        const [earliest] = differences;
        const reachesMore = (/** @type {RunDifference} */ later, /** @type {RunDifference} */ first) => later.hunks.some((hunk) => !first.hunks.includes(hunk));
        const rivalOf = (/** @type {RunDifference} */ first) => differences.find((it) => reachesMore(it, first) && RunDifferences.#isFresh(it));
        // Other timeouts change every run, and seldom break anything.
        const isTiming = (/** @type {RunDifference} */ { acts }) => acts.every(({ yours, theirs }) => yours?.kind === "SetTimer" && theirs);
        this.first = (isTiming(earliest) && rivalOf(earliest)) || earliest;
        this.rival = this.first === earliest ? rivalOf(earliest) : undefined;
        const hasUnreached = this.#edit.substantial.some((hunk) => !earliest.hunks.includes(hunk));
        const mayBeHarmless = hasUnreached && (isTiming(this.first) || this.#mayBeEncoding(this.first));
        this.isUnclear = Boolean(this.rival) || mayBeHarmless;
        if (!mayBeHarmless || this.rival || this.first !== earliest) return;
        const elsewhere = differences.filter((later) => reachesMore(later, earliest));
        // The earliest may reach the guilty line as well, and only show the harmless change.
        this.#addRival(elsewhere.length > 0 || isTiming(earliest) ? elsewhere : differences.filter(RunDifferences.#isLacking));
    }

    /** Returns whether the nodes may merely agree on other numbers: in every packet of a kind, or from the start. @param {RunDifference} difference */
    #mayBeEncoding({ acts, hunks }) {
        const isFromTheStart = hunks.every(RunDifferences.#isAboutStart);
        return acts.every(({ yours, theirs, isMoved }) => yours && theirs && !isMoved) && (isFromTheStart || acts.some((act) => this.#isAlwaysOther(act)));
    }

    /** Returns whether changed lines are in a constructor or a declaration. @param {SourceHunk} hunk */
    static #isAboutStart({ inside }) {
        return !inside || inside.name === "new";
    }

    /** Returns whether one side lacks an effect of the other. @param {RunDifference} difference */
    static #isLacking({ acts }) {
        return acts.some(({ yours, theirs }) => !yours || !theirs);
    }

    /** Shows one of these differences too. It comes first if one side lacks an effect, which no encoding explains. @param {RunDifference[]} later */
    #addRival(later) {
        const lacking = later.find(RunDifferences.#isLacking);
        [this.first, this.rival] = lacking ? [lacking, this.first] : [this.first, later[0]];
    }

    /** Takes any difference, because none has consequences within the recorded part. @param {EventPair[]} pairs */
    #guess(pairs) {
        const all = pairs.filter(({ acts, fields }) => acts.length + fields.length > 0).map((pair) => this.#withHunks(pair));
        this.first = all.find(({ acts }) => acts.some((act) => !this.#isRepresentation(act))) ?? all.find(({ fields }) => fields.length > 0);
        // With one change, every difference comes from it.
        this.isUnclear = this.#edit.substantial.length > 1;
    }

    /** Returns whether both nodes begin an event with the same state and the same input. @param {EventPair} pair */
    static #isFresh({ event, original, stale }) {
        return stale.length === 0 && event.content === original.content;
    }

    /**
     * Returns for each node the time of its last event that happens before these, in either run. Without any, all events count.
     * @param {RunEvent[]} violation @returns {(node?: number) => number}
     */
    #horizon(violation) {
        if (violation.length === 0) return () => Infinity;
        const horizons = this.#runs.map((events) => {
            const latest = new Map(violation.map(({ node, at }) => [node, at]));
            for (const { node, at, from, sentAt } of events.toReversed()) {
                if (sentAt !== undefined && at <= (latest.get(node) ?? -1)) latest.set(from, Math.max(latest.get(from) ?? 0, sentAt));
            }
            return latest;
        });
        return (node) => Math.max(...horizons.map((latest) => latest.get(node) ?? -1));
    }

    /** @param {EventPair} pair */
    #mattering(pair) {
        const acts = pair.acts.filter((act) => !this.#isRepresentation(act) && this.#hasConsequences(act, pair));
        return acts.length > 0 ? this.#withHunks({ ...pair, acts }) : undefined;
    }

    /** @param {EventPair} pair @returns {RunDifference} */
    #withHunks(pair) {
        const { event, acts, fields } = pair;
        const hunks = this.#edit.reachedBy({
            handler: ProgramJudge.HANDLERS[event.kind ?? ""],
            input: event.content ?? "",
            places: event.lines?.flatMap(({ place }) => place ?? []) ?? [],
            difference: String([...acts.flatMap(({ yours, theirs }) => [yours?.content, theirs?.content]), ...fields.map(({ name }) => name)]),
        });
        return { ...pair, hunks };
    }

    /** Returns whether a packet or a write only says the same in another way. @param {ActDifference} difference */
    #isRepresentation({ yours, theirs }) {
        if (!yours || !theirs || !["Send", "Store"].includes(yours.kind)) return false;
        if (this.#edit.hasNewName(yours.content) || this.#edit.hasOldName(theirs.content)) return true;
        const isUnderstood = (/** @type {EventPair} */ { event, acts }) =>
            event.acts?.some((act) => act.isShown && ["Deliver", "Facts"].includes(act.kind) && !acts.some((it) => it.yours === act));
        return this.#edit.substantial.length > 1 && this.#isAlwaysOther({ yours, theirs }) && this.#receiptsLike(yours).some(isUnderstood);
    }

    /** Returns whether no packet of this kind has the same content in both runs. @param {ActDifference} difference */
    #isAlwaysOther({ yours, theirs }) {
        return yours?.kind === "Send" && Boolean(theirs) && this.#receiptsLike(yours).every(({ event, original }) => event.content !== original.content);
    }

    /** @param {RunAct} packet */
    #receiptsLike({ content }) {
        return this.#pairs.all.filter(({ event }) => event.kind === "Receive" && RunPairs.variantOf(event.content) === RunPairs.variantOf(content));
    }

    /** @param {ActDifference} difference @param {EventPair} pair */
    #hasConsequences({ yours, theirs }, { event, original }) {
        const { kind } = /** @type {RunAct} */ (yours ?? theirs);
        if (kind === "Deliver" || kind === "Facts") return true;
        if (kind === "Store") return this.#isMissedAfterCrash(event);
        const sides = /** @type {[RunAct | undefined, RunEvent][]} */ ([[yours, event], [theirs, original]]);
        if (kind === "Send") return sides.some(([act, sender], side) => act && this.#receipts(act, sender, side).some((receipt) => this.#isNews(receipt, side)));
        const timer = /** @type {RunAct} */ (yours ?? theirs).content;
        return sides.some(([, setter], side) => this.#expiresAlone(timer, setter, side));
    }

    /** Returns the events that receive a packet, or a retransmission of it. @param {RunAct} packet @param {RunEvent} sender @param {number} side */
    #receipts({ to, content }, { at }, side) {
        return this.#runs[side].filter((event) => event.kind === "Receive" && event.node === to && event.at >= at && event.content === content);
    }

    /** Returns whether a receipt makes its node do what it does not do in the other run. @param {RunEvent} receipt @param {number} side */
    #isNews(receipt, side) {
        const pair = this.#pairs.of(receipt);
        if (!pair || pair.event.at !== pair.original.at) return this.#isActive(receipt, side, RunDifferences.#HOPS);
        return pair.event.content !== pair.original.content && pair.acts.length + pair.fields.length > 0;
    }

    /** Returns whether an event changes its node, or sends a packet that changes another. @param {RunEvent} event @param {number} side @param {number} hops @returns {boolean} */
    #isActive(event, side, hops) {
        const { changes = [], acts = [] } = event;
        if (changes.length > 0 || acts.some(({ kind, isShown }) => isShown && ["Deliver", "Store", "Facts"].includes(kind))) return true;
        const isUnpaired = (/** @type {RunEvent} */ receipt) => this.#pairs.of(receipt)?.original.at !== receipt.at;
        const next = acts.filter(({ kind }) => kind === "Send" && hops > 0).flatMap((act) => this.#receipts(act, event, side).find(isUnpaired) ?? []);
        return next.some((receipt) => this.#isActive(receipt, side, hops - 1));
    }

    /** Only a recovery reads what a node has stored. @param {RunEvent} event */
    #isMissedAfterCrash({ node, records: [record] }) {
        const recovery = this.#runs[0].find((later) => later.kind === "Recover" && later.node === node && later.records[0] > record);
        const pair = recovery && this.#pairs.of(recovery);
        return Boolean(recovery) && (!pair || pair.acts.length + pair.fields.length + pair.stale.length > 0);
    }

    /** Returns whether a timer next expires when it does not in the other run, and then does something. @param {string} timer @param {RunEvent} setter @param {number} side */
    #expiresAlone(timer, { node, records: [record] }, side) {
        const isAboutIt = (/** @type {RunEvent} */ { kind, content, acts = [] }) =>
            (kind === "Timeout" && content === timer) || acts.some((act) => act.kind.endsWith("Timer") && act.content === timer);
        const next = this.#runs[side].find((later) => later.node === node && later.records[0] > record && isAboutIt(later));
        if (next?.kind !== "Timeout" || next.content !== timer) return false;
        const pair = this.#pairs.of(next);
        const isDoing = next.changes?.length || next.acts?.some(({ kind }) => !kind.endsWith("Timer"));
        return (!pair || pair.event.at !== pair.original.at) && Boolean(isDoing);
    }

    /** Finds the event since which a field has differed that the node reads in a difference. @param {RunDifference} difference */
    #originOf({ event, stale, hunks: reached }) {
        const earlier = this.#pairs.all.filter((pair) => pair.event.node === event.node && pair.event.records[0] < event.records[0]);
        const origins = stale.flatMap((name) => {
            const pair = earlier.findLast((it) => !it.stale.includes(name));
            const fields = pair?.fields.filter((field) => field.name === name) ?? [];
            return pair && fields.length > 0 && pair.event.content === pair.original.content ? this.#withHunks({ ...pair, acts: [], fields }) : [];
        });
        const isNamed = (/** @type {RunDifference} */ { hunks, fields: [{ name }] }) =>
            hunks.some(({ removed, added }) => SourceEdit.words([...removed, ...added].join("\n")).has(name.replace(/.*\./, "")));
        // An event that runs no changed line may only pass on another starting value, which would distract from a line that is reached.
        const mayDistract = reached.length > 0 && this.#edit.substantial.some((hunk) => RunDifferences.#isAboutStart(hunk) && !reached.includes(hunk));
        const mayExplain = (/** @type {RunDifference} */ origin) => !mayDistract || origin.event.kind === "Recover";
        return origins.find(isNamed) ?? origins.find(({ hunks }) => hunks.length > 0) ?? origins.find(mayExplain);
    }
}
