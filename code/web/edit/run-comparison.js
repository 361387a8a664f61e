// The part of a report that says how the edit's run differs from the original's, and leads to the violation and to that run.
// Effects are told in the sentences of the picture.
/* global button, ChangeList, fill, labList, make, RunDifferences, RunValues, VerdictReport */
/* exported RunComparison */

class RunComparison {
    /** The greatest numbers of effects, of fields and of faults in a sentence, and of the characters of a value, of a field beside an effect, and of a fault. */
    static #MOST = { acts: 4, fields: 2, faults: 3, value: 90, aside: 60, fault: 90 };

    element = make("div", { class: "report-difference" });
    /** The part whose place is below the picture. */
    ways = make("div");
    #view;
    #original;
    #first;
    #switch = button("Show the original's run", () => this.#showOriginal(Boolean(this.#original.element.hidden)));

    /** @param {RunView} view @param {RunView} original @param {SourceEdit} edit @param {{ isStandstill: boolean, goTo: (place: CodePlace) => void }} report */
    constructor(view, original, edit, { isStandstill, goTo }) {
        this.#view = view;
        this.#original = original;
        original.element.hidden = true;
        // With several changes, a difference may come from a harmless one.
        const isComparable = edit.changes.length === 1 && !edit.isRewritten;
        const { origin, outside } = isComparable ? new RunDifferences(view, original, isStandstill) : {};
        this.#first = origin;
        const isLater = outside && outside !== origin;
        const name = view.nameOf(origin?.event.node);
        const opening = isLater && origin?.fields.length ? `Your change alters the state of ${name} at ` : "Your change takes effect at ";
        const parts = [
            origin && this.#difference(opening, origin),
            isLater && this.#difference(`The change first shows outside ${name} at `, outside),
        ];
        const changes = ChangeList.of(edit, goTo);
        // On a phone, the changed lines would push the picture out of the window.
        const isNarrow = matchMedia("(max-width: 500px)").matches;
        fill(this.element, ...parts, this.#undrawn(outside), this.#faults(), this.#absent(), !isNarrow && changes);
        fill(this.ways, isNarrow && changes, make("p", { class: "report-ways" }, (origin || this.opening !== view.violation) && button("Go to the violation", () => this.#reveal(view, view.violation)), this.#switch));
    }

    /** The index of the event at which the edit's run opens. */
    get opening() {
        const { events, violation, isCutShort } = this.#view;
        // The end of a run that is cut short may show only retransmissions.
        const event = this.#first?.event ?? events.findLast(({ isMarked, records }) => isCutShort && isMarked && records.length > 0);
        const difference = event ? events.indexOf(event) : violation;
        // A board that shows the culprit says more than the first difference, which the verdict has told.
        return this.#view.hasCulprit(violation) && !this.#view.hasCulprit(difference) ? violation : difference;
    }

    /** @param {boolean} isShown */
    #showOriginal(isShown) {
        if (isShown) this.#reveal(this.#original, this.#first ? this.#original.events.indexOf(this.#first.original) : 0);
        else this.#reveal(this.#view, this.opening);
    }

    /** @param {RunView} view @param {number} index */
    #reveal(view, index) {
        for (const it of [this.#view, this.#original]) it.element.hidden = it !== view;
        fill(this.#switch, view === this.#view ? "Show the original's run" : "Show your run");
        view.reveal(index);
        view.offer(this.ways);
    }

    /** Creates a link to an event of the edit's run. @param {RunEvent} event */
    #time(event) {
        return button(event.time, () => this.#reveal(this.#view, this.#view.events.indexOf(event)), { class: "report-place", title: "Show this event" });
    }

    /** @param {string} opening @param {EventPair} difference */
    #difference(opening, difference) {
        const { event, original, fields, stale } = difference;
        event.isDifferent = original.isDifferent = true;
        const isCut = Boolean(event.crash ?? original.crash) && difference.acts.length > 0;
        const sides = isCut ? this.#untilCrash(difference) : this.#effects(difference);
        const isSilent = sides.every(({ length }) => length === 0);
        const isShort = (/** @type {(string | Node)[][]} */ sentences) => sentences.every((it) => make("p", {}, ...it).textContent.length <= RunComparison.#MOST.aside);
        // Fields are compared only from the same state.
        const told = (stale.length > 0 || isCut ? [] : fields.map(RunComparison.#field)).filter((it) => isSilent || isShort(it));
        for (const sentences of told.slice(0, RunComparison.#MOST.fields)) {
            for (const side of [0, 1]) sides[side].push(sentences[side]);
        }
        const row = (/** @type {"yours" | "original"} */ name, /** @type {(string | Node)[][]} */ sentences) =>
            sentences.length > 0 && ChangeList.row(name, ...sentences.flatMap((sentence) => [...sentence, ". "]));
        const order = isCut ? RunComparison.#aboutOrder(difference) : RunComparison.#aboutMoved(difference);
        const says = make("p", { class: "report-prose" }, make("b", {}, opening), this.#time(event), `: ${event.says}.`, order);
        // "B does not" must follow what B does not do.
        const rows = [row("original", sides[1]), row("yours", sides[0])];
        const isOnlyYours = !isCut && !isSilent && difference.acts.every(({ theirs, yours }) => !theirs || yours?.kind === "Facts");
        return make("div", { class: "report-contrast" }, says, ...(isOnlyYours ? rows.reverse() : rows));
    }

    /** Says so if both sides have the same indications in another order. @param {EventPair} difference */
    static #aboutMoved({ acts }) {
        const moved = acts.filter(({ isMoved }) => isMoved);
        return moved.length > 0 && (moved.length === acts.length ? " The same happens in another order." : " Some effects come in another order.");
    }

    /** Says so if the two handlers ask for the same effects, of which the crash lets different ones happen. @param {EventPair} difference */
    static #aboutOrder({ event, original }) {
        const [yours, theirs] = [event, original].map(({ printedEffects = [] }) => printedEffects);
        const isAmong = (/** @type {string[]} */ some, /** @type {string[]} */ all) => some.length > 0 && some.every((effect) => all.includes(effect));
        if (!isAmong(yours, theirs) || !isAmong(theirs, yours) || String(yours) === String(theirs)) return undefined;
        return ` Your handler has the same effects in another order${yours.length > theirs.length ? ", and repeats one" : ""}.`;
    }

    /** Returns for your side and for the original's all that happens before a crash, and what it prevents. @param {EventPair} difference */
    #untilCrash({ event, original }) {
        return [event, original].map(({ acts = [], crash, node }) => {
            const name = this.#view.nameOf(node);
            const done = this.#sentences(acts.filter(({ isShown, kind }) => isShown && !kind.endsWith("Timer")).map((act) => ({ act })));
            return crash ? [...done, [`${done.length > 0 ? `Then ${name}` : name} crashes${crash.lost && `, and so loses ${crash.lost}`}`]] : done;
        });
    }

    /** Returns for your side and for the original's the sentences about the effects in which they differ. @param {EventPair} difference */
    #effects({ event, original, acts, fields, stale }) {
        // If both versions store their differing states, the fields say the same more briefly.
        const isStateStored = (/** @type {ActDifference} */ { yours, theirs }) => yours?.kind === "Store" && theirs && fields.length + stale.length > 0;
        const told = acts.filter((it) => (it.yours?.says ?? true) && (it.theirs?.says ?? true) && (it.yours ?? it.theirs)?.kind !== "Facts" && !isStateStored(it));
        const sides = [event, original].map(({ acts: own = [] }, side) => this.#sentences(RunComparison.#inOrderOf(own, told).flatMap(({ yours, theirs }) => {
            const act = [yours, theirs][side];
            // A label may leave out the very part that differs.
            const parts = yours && theirs && yours.says === theirs.says ? this.#contrast(yours, theirs) : [];
            return act ? { act, parts: parts.map((part) => [part[2], RunValues.plain(part[side])]) } : [];
        })));
        // The node may do the same once, but not twice.
        const lacking = (/** @type {RunEvent} */ { acts: own = [] }, /** @type {"yours" | "theirs"} */ other) =>
            [`${this.#view.nameOf(event.node)} ${told.some((it) => own.some(({ says }) => says === it[other]?.says)) ? "does so one time fewer" : "does not"}`];
        if (sides[0].length === 0 && sides[1].length > 0) sides[0].push(lacking(event, "theirs"));
        else if (sides[1].length === 0 && sides[0].length > 0) sides[1].push(lacking(original, "yours"));
        return sides;
    }

    /** Returns the differences that concern one side, in the order in which its handler has these effects. @param {RunAct[]} own @param {ActDifference[]} differences */
    static #inOrderOf(own, differences) {
        return own.flatMap((act) => differences.filter(({ yours, theirs }) => act === yours || act === theirs));
    }

    /** Returns the parts in which two effects differ: each as it is in both, and its name. @param {RunAct} yours @param {RunAct} theirs */
    #contrast(yours, theirs) {
        if (yours.content !== theirs.content) return this.#view.contrast(yours.content, theirs.content);
        return [[...[yours, theirs].map(({ length = 0 }) => `${(length / 1e6).toLocaleString("en", { maximumFractionDigits: 6 })} ms`), "the exact time"]];
    }

    /** Describes effects, with one sentence for a packet that goes to several nodes. @param {{ act: RunAct, parts?: string[][] }[]} effects @returns {(string | Node)[][]} */
    #sentences(effects) {
        const groups = [...Map.groupBy(effects.filter(({ act }) => act.says), ({ act }) => (act.kind === "Send" ? act.content : act)).values()];
        const sentences = groups.slice(0, RunComparison.#MOST.acts).map(([{ act, parts = [] }, ...copies]) => {
            const receivers = new Set(copies.map((copy) => copy.act.to).filter((to) => to !== act.to));
            const details = parts.flatMap(([field, value], index) => [index === 0 ? ", " : " and ", ...(field ? ["where ", make("code", {}, field), " is "] : ["with "]), make("mark", {}, RunComparison.#cut(value))]);
            return [labList([RunComparison.#cut(act.says ?? "", 2), ...[...receivers].map((to) => this.#view.nameOf(to))]), ...details];
        });
        const more = groups.length - sentences.length;
        return more > 0 ? [...sentences, [`${more} more ${more === 1 ? "effect follows" : "effects follow"}`]] : sentences;
    }

    /** Says for both sides what a field is after the event. Of a struct, it names only the parts that differ. @param {FieldDifference} field @returns {(string | Node)[][]} */
    static #field(field) {
        const { name, yours, theirs } = field;
        const parts = RunValues.differingFields(...[yours, theirs].map(({ open, items, close }) => open + items.join(", ") + close));
        // The elements of a collection have fields with the same names.
        const isClear = parts.length > 0 && parts.length <= RunComparison.#MOST.fields && new Set(parts.map((part) => part.name)).size === parts.length;
        if (!isClear) return [0, 1].map((side) => RunComparison.#wholeField(field, side));
        const told = (/** @type {number} */ side) => parts.flatMap((part, index) => [index > 0 ? " and " : ", ", make("code", {}, part.name), " is ", make("mark", {}, RunComparison.#cut(part.values[side]))]);
        return [0, 1].map((side) => ["In ", name ? make("code", {}, name) : "the state", ...told(side)]);
    }

    /** Says what a field is after the event on one side, and marks the elements that the other side lacks. @param {FieldDifference} field @param {number} side */
    static #wholeField({ name, yours, theirs, isKept }, side) {
        const [{ open, items, close }, other] = side === 0 ? [yours, theirs] : [theirs, yours];
        const isShared = (/** @type {string} */ item) => other.items.includes(item);
        const isLong = items.join(", ").length > RunComparison.#MOST.value && items.some(isShared);
        const shown = items.filter((item) => !isLong || !isShared(item)).slice(0, isLong ? RunComparison.#MOST.acts : undefined);
        const elements = shown.map((item) => (isShared(item) ? item : make("mark", {}, RunComparison.#cut(item))));
        const listed = [...(shown.length < items.length ? ["…"] : []), ...elements].flatMap((element, index) => [index > 0 && ", ", element]);
        return [name ? make("code", {}, name) : "The state", isKept[side] ? " stays " : " becomes ", make("code", {}, open, ...listed, close)];
    }

    /** @param {string} text @param {number} [times] the usual length */
    static #cut(text, times = 1) {
        const most = times * RunComparison.#MOST.value;
        return text.length > most ? `${text.slice(0, most)}…` : text;
    }

    /** The picture has the events of lower layers only while it stands at one of them. @param {EventPair} [difference] */
    #undrawn(difference) {
        return difference?.event.isHidden && !this.#first?.event.isHidden
            && VerdictReport.prose(`The picture leaves out the lower layers. To see what happens at ${difference.event.time}, click the time above.`);
    }

    /** Shrinking takes nodes out of a run. Their crash at 0 ms is often above the part of the picture that is in view. */
    #absent() {
        const names = this.#view.events.filter(({ kind, at }) => kind === "Crash" && at === 0).map(({ node }) => this.#view.nameOf(node));
        const isBack = this.#view.events.some(({ kind, node }) => kind === "Recover" && names.includes(this.#view.nameOf(node)));
        return names.length > 0 && !isBack && VerdictReport.prose(`${labList(names)} ${names.length === 1 ? "is" : "are"} down throughout this run.`);
    }

    /** Names the faults without any of which the run keeps the guarantee. A crash within the first difference has been told there. */
    #faults() {
        const faults = this.#view.events.filter((event) => event.isNeeded && event !== this.#first?.event.crash?.event);
        if (faults.length === 0) return undefined;
        const told = (/** @type {RunEvent} */ fault) => ["at ", this.#time(fault), ` ${fault.says}${fault.kind === "Receive" ? ", which is late" : ""}`];
        if (faults.length > RunComparison.#MOST.faults || faults.some(({ says }) => says.length > RunComparison.#MOST.fault)) {
            const rows = faults.map((fault) => make("p", { class: "report-prose" }, ...told(fault)));
            return VerdictReport.fold(`The ${faults.length === 1 ? "fault" : "faults"} that the violation needs`, make("div", {}, ...rows));
        }
        return make("p", { class: "report-prose report-faults" }, "The violation needs this: ", ...faults.flatMap((fault, index) => [index > 0 && "; ", ...told(fault)]), ".");
    }
}
