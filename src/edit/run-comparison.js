// The part of a report that says where the edit first differs from the original, and leads to the violation and to the original's run.
/* global button, fill, labList, make, ProgramJudge, RunDifferences, VerdictReport */
/* exported RunComparison */

class RunComparison {
    /** The greatest numbers of differences, of hunks for each, of lines on each side of a hunk, of effects or fields, and of faults. */
    static #MOST = { differences: 3, hunks: 3, lines: 7, parts: 5, faults: 3 };
    /** The number of characters that a value keeps on either side of the part that differs. */
    static #CONTEXT = 60;

    element = make("div", { class: "report-difference" });
    #view;
    #original;
    #goTo;
    #first;
    #switch = button("Show the original's run", () => this.#showOriginal(this.#original.element.hidden));

    /** @param {RunView} view @param {RunView} original @param {SourceEdit} edit @param {{ headline: string, goTo: (place: CodePlace) => void }} report */
    constructor(view, original, edit, { headline, goTo }) {
        this.#view = view;
        this.#original = original;
        this.#goTo = goTo;
        original.element.hidden = true;
        const differences = new RunDifferences(view, original, edit);
        const { all, everywhere } = differences;
        this.#first = everywhere ? undefined : all[0];
        const parts = this.#first ? [...this.#located(all, edit), this.#faultsAround(this.#first.event)] : this.#unlocated(differences, edit);
        const toViolation = this.#first && button("Go to the violation", () => this.#reveal(view, RunComparison.#named(view, headline)));
        fill(this.element, ...parts, make("p", { class: "report-ways" }, toViolation, this.#switch));
    }

    /** The index of the event at which the edit's run opens. */
    get opening() {
        return this.#first ? this.#view.events.indexOf(this.#first.event) : this.#view.violation;
    }

    /** Returns the index of the violation, or of the event whose time begins the headline. @param {RunView} view @param {string} headline */
    static #named({ events, violation }, headline) {
        const named = events.findLastIndex(({ isMarked, time }) => isMarked && headline.startsWith(`At ${time}`));
        return named >= 0 ? named : violation;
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
    }

    /** Describes the first difference, and later ones that may come from other lines. @param {RunDifference[]} differences @param {SourceEdit} edit */
    #located(differences, edit) {
        /** @type {Set<SourceHunk>} */
        const shown = new Set();
        /** @type {HTMLElement[]} */
        const parts = [];
        for (const difference of differences) {
            const { event, original, yours, theirs, fields } = difference;
            const isFirst = parts.length === 0;
            const hunks = edit.reachedBy({
                handler: ProgramJudge.HANDLERS[event.kind ?? ""],
                input: event.value ?? event.input ?? "",
                places: event.lines?.flatMap(({ place }) => place ?? []) ?? [],
                difference: `${yours} ${theirs} ${fields.map(({ name }) => name)}`,
            }, isFirst);
            if (!isFirst && (!hunks[0] || shown.has(hunks[0]) || parts.length === RunComparison.#MOST.differences)) continue;
            const listed = hunks.slice(0, RunComparison.#MOST.hunks);
            for (const hunk of listed) shown.add(hunk);
            event.isDifferent = original.isDifferent = true;
            const time = button(event.time, () => this.#reveal(this.#view, this.#view.events.indexOf(event)), { class: "report-place", title: "Show this event" });
            const others = hunks.length > listed.length && VerdictReport.prose("This event can reach further changes, which the button Changes shows.");
            const title = make("b", {}, isFirst ? "The first difference" : "A further difference");
            parts.push(make("div", {}, make("p", { class: "report-prose" }, title, " is at ", time, `: ${event.says}.`), ...this.#sentences(difference), ...this.#listings(listed), others));
        }
        return parts;
    }

    /** Names the faults before a difference, and those after it, which often turn it into the violation. @param {RunEvent} first */
    #faultsAround(first) {
        const { events, violation } = this.#view;
        const sentence = (/** @type {string} */ opening, /** @type {RunEvent[]} */ part) => {
            const faults = part.filter(({ isFault }) => isFault);
            const ofNodes = faults.filter(({ node }) => node !== undefined);
            const named = (faults.length > RunComparison.#MOST.faults && ofNodes.length > 0 ? ofNodes : faults).slice(0, RunComparison.#MOST.faults);
            const told = named.map(({ says, time }) => `at ${time} ${says.replace(/ while handling.*/, " within an event")}`).join("; ");
            return told && `${opening}, ${told}${faults.length > named.length ? ", among other faults" : ""}.`;
        };
        const index = events.indexOf(first);
        const says = `${sentence("Before that", events.slice(0, index))} ${sentence("After that", events.slice(index + 1, violation + 1))}`.trim();
        return says && VerdictReport.prose(says);
    }

    /** Says why there is no first difference to show. @param {RunDifferences} differences @param {SourceEdit} edit */
    #unlocated({ all: [first], everywhere, areParallel }, { hunks }) {
        const [yours, theirs] = this.#view.written([first?.yours[0] ?? "", first?.theirs[0] ?? ""]).map((it) => it.replace(/^\w+ (timer )?/, ""));
        const reason = everywhere && {
            design: "it is a design of its own",
            names: `its values have other names or fields (\`${yours}\` instead of \`${theirs}\`)`,
            timeouts: `it has other timeouts (it sets \`${yours}\` instead of \`${theirs}\`)`,
        }[everywhere];
        const same = areParallel ? "In this run, your handlers do exactly what the original's do." : "The original's run goes differently, but no effect or field of the edited layer shows why.";
        const says = reason ? `Your code differs from the original everywhere, because ${reason}. So there is no first difference to show.` : same;
        // To choose among the changes would be a guess, so all are shown or none.
        const areFew = hunks.length <= RunComparison.#MOST.hunks && everywhere !== "design";
        return [VerdictReport.prose(areFew ? `${says} These are all your changes:` : says), ...(areFew ? this.#listings(hunks) : [])];
    }

    /** Says what the original does, and what the edit does instead. @param {RunDifference} difference */
    #sentences({ yours, theirs, isOrder, fields }) {
        const [ours, originals] = [this.#view.written(yours), this.#original.written(theirs)].map(RunComparison.#merged);
        const [did, does] = [RunComparison.#actions(originals, isOrder ? [] : ours), RunComparison.#actions(ours, isOrder ? [] : originals)];
        /** @type {(string | Node)[][]} */
        const sentences = [];
        if (isOrder) sentences.push(["The original first ", ...did, ", and then ", ...does, ". Yours does these in the opposite order."]);
        else if (did.length > 0 && does.length > 0) sentences.push(["The original ", ...did, "."], ["Yours ", ...does, "."]);
        else if (did.length > 0) sentences.push(["The original ", ...did, ", and yours does not."]);
        else if (does.length > 0) sentences.push(["Yours ", ...does, ", and the original does not."]);
        for (const { name, yours: field, theirs: old, isKept } of fields.slice(0, RunComparison.#MOST.parts)) {
            const [now, was] = [field, old].map(({ open, items, close }) => open + items.join(", ") + close);
            const [verb, oldVerb] = isKept.map((it) => (it ? "stays " : "becomes "));
            sentences.push([name ? make("code", {}, name) : "The state", ` ${oldVerb}`, RunComparison.#value(was, now), ` in the original, and ${verb}`, RunComparison.#value(now, was), " in yours."]);
        }
        return sentences.map((parts) => make("p", { class: "report-prose report-contrast" }, ...parts));
    }

    /** Merges the copies of a packet for several nodes. Returns the verb, the value and the rest of each effect. @param {string[]} effects */
    static #merged(effects) {
        const split = effects.map((effect) => {
            const [, from, message] = /^indicate Deliver \{ from: (\w+), msg: (.*) \}$/.exec(effect) ?? [];
            if (message) return ["delivers", message, `from ${from}`];
            const [, verb, timer = "", value, rest = ""] = /^(send|set)( timer)? (.*) (to .*)$/.exec(effect) ?? /^(\w+)( timer)? (.*)$/s.exec(effect) ?? ["", "print", "", effect];
            return [`${verb}s${timer && " the timer"}`, value, rest.replace(/^to (.*) ms\.\.(.*)/, "to between $1 and $2")];
        });
        const groups = Map.groupBy(split, ([verb, value, rest]) => `${verb} ${value} ${verb === "sends" ? "" : rest}`);
        return [...groups.values()].map(([[verb, value, rest], ...copies]) => [verb, value, verb === "sends" ? labList([rest, ...copies.map((it) => it[2].slice(3))]) : rest]);
    }

    /** @param {string[][]} effects @param {string[][]} others those of the other side */
    static #actions(effects, others) {
        const more = effects.length - RunComparison.#MOST.parts;
        const parts = effects.slice(0, RunComparison.#MOST.parts).flatMap(([verb, value, rest], index) => [
            `${index === 0 ? "" : index === effects.length - 1 ? " and " : ", "}${verb} `,
            RunComparison.#value(value, others.find((other) => other[0] === verb)?.[1]),
            rest && ` ${rest}`,
        ]);
        return more > 0 ? [...parts, ` and has ${more} more ${more === 1 ? "effect" : "effects"}`] : parts;
    }

    /** Shows a value, and highlights the part in which it differs from another. @param {string} value @param {string} [other] */
    static #value(value, other = value) {
        const [own, others] = [value, other].map((it) => it.match(/[\w.]+|[^]/g) ?? []);
        const common = Math.min(own.length, others.length);
        let [head, tail] = [0, 0];
        while (head < common && own[head] === others[head]) head += 1;
        while (head + tail < common && own.at(-1 - tail) === others.at(-1 - tail)) tail += 1;
        const [before, middle, after] = [own.slice(0, head), own.slice(head, own.length - tail), own.slice(own.length - tail)].map((it) => it.join(""));
        const most = RunComparison.#CONTEXT;
        const start = (/** @type {string} */ text, length = most) => (text.length > length + 10 ? `${text.slice(0, length)}…` : text);
        if (value === other) return make("code", { title: value }, start(value, 3 * most));
        return make("code", { title: value }, before.length > most + 10 ? `…${before.slice(-most).replace(/^\w+/, "")}` : before, middle && make("mark", {}, start(middle, 3 * most)), start(after));
    }

    /** @param {SourceHunk[]} hunks */
    #listings(hunks) {
        return hunks.map(({ place, inside, removed, added }) => {
            const indent = Math.min(...[...removed, ...added].map((line) => line.search(/\S/)));
            const rows = (/** @type {"del" | "ins"} */ tag, /** @type {string[]} */ lines) => {
                const more = lines.length - RunComparison.#MOST.lines;
                const shown = more > 1 ? [...lines.slice(0, -more).map((line) => line.slice(indent)), `… and ${more} more lines`] : lines.map((line) => line.slice(indent));
                return shown.map((line) => make(tag, {}, line));
            };
            return make("div", { class: "report-hunk report-row" }, make("div", {}, VerdictReport.link(place, this.#goTo), inside && `, in ${inside.name}`), ...rows("del", removed), ...rows("ins", added));
        });
    }
}
