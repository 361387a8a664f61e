// The text CRDT: the characters around the latest edit, each tied to its position on a number line.
/* global LAB_TOPICS, draw, labColour, labFind, labField, labText, labBox, labLine */
/* global labChanges, labLatest, labAuthorColour, labCell, labQuoted, labTexts, labDivergence, labNoChange, labTypists */

{
    /** The number `top` / 2 ** `bits`. @typedef {{ top: bigint, bits: number }} Dyadic */
    /** The first fraction of a position, and the number of its levels. @typedef {Dyadic & { levels: number, author: string }} TextPosition */

    /** @type {Record<string, string>} */
    const REASONS = {
        "text-not-causal": "An insertion arrives after its own deletion, and so it stays",
        "text-character-lost": "A character pushes out another that has the same position",
    };
    /** Fractions with more binary digits are too wide for a column. */
    const SHORT = 13;

    /** Reads a fraction, which is printed in binary if it is long. @param {string} text @returns {Dyadic} */
    const parse = (text) => {
        const digits = /\.(\d+)/.exec(text)?.[1] ?? "0";
        return { top: text.includes("binary") ? BigInt(`0b${digits}`) : BigInt(digits) / 5n ** BigInt(digits.length), bits: digits.length };
    };

    /** Returns the numerator for another denominator, rounded down. @param {Dyadic} number @param {number} bits */
    const scaled = (number, bits) => number.top << BigInt(bits - number.bits);

    /** @param {Dyadic} [a] @param {Dyadic} [b] */
    const isEqual = (a, b) => a && b && a.top === b.top && a.bits === b.bits;

    /** Writes a fraction in its lowest terms, if these are short. @param {Dyadic} number @param {number} [most] @returns {string | undefined} */
    const written = ({ top, bits }, most = SHORT) => {
        while (bits > 0 && (top & 1n) === 0n) [top, bits] = [top >> 1n, bits - 1];
        if (bits > most) return undefined;
        return bits === 0 ? `${top}` : `${top}/${2 ** bits}`;
    };

    /** Returns the positions that the authors have broadcast, by id. @param {LabRun} run @returns {Map<string, TextPosition>} */
    const positionsOf = (run) => new Map(run.events.flatMap(({ kind, values }) => {
        const { 0: steps, 1: id } = (kind === "Send" && labFind(values.at(-1), "Insert")) || {};
        return steps ? [[id, { ...parse(steps[0][0]), levels: steps.length, author: labField(values, "sender") }]] : [];
    }));

    /** @param {TextChange} change */
    const isMisplaced = ({ request, added, index }) => request && added && request.index !== index;

    /** Says why a character has its position. @param {TextChange} typed @param {Map<string, TextPosition>} positions */
    const placement = ({ event, text, index, added, letter }, positions) => {
        const [position, letters] = [positions.get(added), [...text]];
        const between = `between ${index > 0 ? labQuoted(letters[index - 1]) : "the start"} and ${letters[index + 1] ? labQuoted(letters[index + 1]) : "the end"}`;
        const puts = `${event.name} puts ${labQuoted(letter)}`;
        if (!position) return `${puts} ${between}`;
        if (position.levels > 1) return `${puts} on level ${position.levels}, as no fraction lies ${between}`;
        return `${puts}${written(position) ? ` at ${written(position)},` : ""} halfway ${between}`;
    };

    /** @param {LabRun} run @param {TextChange} change @param {Map<string, TextPosition>} positions @returns {Omit<Remark, "record">} */
    const remark = (run, change, positions) => {
        const { event: { name }, request, origin, added, ids, index } = change;
        const [letter, position] = [labQuoted(change.letter), positions.get(added)];
        if (origin && isMisplaced(origin)) {
            const neighbours = [...(origin.previous?.text ?? "")].slice((origin.request?.index ?? 0) - 1).slice(0, 2).map(labQuoted).join(" and ");
            return { says: `${origin.event.name} typed ${letter} between ${neighbours}, but it lands at index ${origin.index}, not ${origin.request?.index}, because no number lies between their equal positions.`, tone: "harm" };
        }
        if (ids === (change.previous?.ids ?? "")) return labNoChange(run, change);
        if (!origin) return { says: `${name} applies an earlier edit, and now has ${ids.length} characters.` };
        const together = request ? labTypists(run, change) : [];
        if (together.length > 1) return { says: `${together.map((it, place) => `${it.event.name === together[place - 1]?.event.name ? "then" : it.event.name} ${it.added ? "types" : "deletes"} ${labQuoted(it.letter)}`).join(" and ")} before either edit has reached another node.`, tone: "wait" };
        if (!added) return { says: `${name} deletes ${letter}${request ? "" : " too"}, and every other character keeps its position.` };
        if (request) return { says: `${placement(change, positions)}; no other node has it yet.`, tone: "wait" };
        const isTied = [ids[index - 1], ids[index + 1]].map((id) => positions.get(id)).some((it) => isEqual(it, position) && it?.author !== position?.author);
        if (isTied && position?.levels === 1) return { says: `${letter} reaches ${name} with the same position as its neighbour, so the names of their authors decide the order.` };
        return { says: `${placement(origin, positions)}, and ${name} uses the same position.` };
    };

    /** Returns the remark on words that the latest reconnection has mixed. @param {LabRun} run @returns {Remark[]} */
    const interleaving = (run) => {
        const [changes, heal] = [labChanges(run), run.events.findLast(({ kind }) => kind === "Heal")];
        const isOutdated = changes.some(({ request, event }) => request && event.record > (heal?.record ?? -1));
        if (isOutdated || run.stage !== run.view.stages[0] || !run.view.notes.some((note) => note.includes("interleaved"))) return [];
        const says = "The texts agree, but the words are interleaved: a known flaw of this CRDT, as both took positions in the same gap.";
        return changes.slice(-1).map(({ event }) => ({ record: event.record, says, tone: "harm" }));
    };

    /** Aligns two texts, so that each id appears once. @param {string} one @param {string} other @param {Map<string, TextPosition>} positions */
    const aligned = (one, other, positions) => {
        let [all, next] = ["", 0];
        for (const id of one) {
            const [shared, a] = [other.indexOf(id, next), positions.get(id)];
            const isEarlier = (/** @type {Dyadic | undefined} */ b) => a && b && scaled(b, a.bits) < a.top;
            while (next <= shared || (shared < 0 && isEarlier(positions.get(other[next])))) all += other[next++];
            all += id;
        }
        return [...new Set(all + other)].join("");
    };

    /** @param {number} x @param {number} y @param {string} base @param {string} exponent @param {string} colour */
    const power = (x, y, base, exponent, colour) => {
        const text = labText(x, y, base, { colour });
        text.append(draw("tspan", { dy: -5, "font-size": 12 }, exponent));
        return text;
    };

    /** Draws a fraction, or a long one as its distance from a simpler number. @param {number} x @param {number} y @param {Dyadic} number @param {string} colour */
    const fraction = (x, y, { top, bits }, colour) => {
        if (bits <= SHORT) {
            const half = 4 * String(2 ** bits).length + 2;
            return [labText(x, y, `${top}`, { colour }), labLine(`M${x - half} ${y + 4}h${2 * half}`, colour, { "stroke-width": 1 }), labText(x, y + 18, 2 ** bits, { colour })];
        }
        const isBelow = top % 4n === 3n;
        const near = written({ top: top + (isBelow ? 1n : -1n), bits }, 6) ?? "…";
        return [labText(x, y - 2, `${near} ${isBelow ? "−" : "+"}`, { size: 12, colour }), power(x, y + 19, "2", `−${bits}`, colour)];
    };

    /** Returns the half, quarter, … of the line in which a number lies well apart from its neighbours. @param {Dyadic} number @returns {Dyadic} */
    const zoomFor = (number) => {
        const bits = Math.max(0, number.bits - 4);
        return { top: scaled(number, bits), bits };
    };

    /**
     * Draws the number line, magnified around the latest character, and a thread to each point in the magnified part.
     * @param {{ x: number, position: TextPosition, colour: string, isNew: boolean }[]} pins @param {number} top @param {number} bottom @param {number} width
     */
    const numberLine = (pins, top, bottom, width) => {
        const whole = { top: 0n, bits: 0 };
        const zoom = pins.map(({ position }) => zoomFor(position)).sort((a, b) => b.bits - a.bits)
            .find((part) => pins.every(({ position, isNew }) => !isNew || scaled(position, part.bits) === part.top)) ?? whole;
        const along = (/** @type {number} */ part) => 14 + part * (width - 28);
        const place = (/** @type {Dyadic} */ number, range = whole) => along(Number(scaled(number, range.bits + 12) - (range.top << 12n)) / 4096);
        const axis = (/** @type {number} */ y) => labLine(`M14 ${y}H${width - 14}${[0, 1, 2, 3, 4].map((it) => `M${along(it / 4)} ${y - 4}v8`).join("")}`, "soft");
        const [base, y] = [bottom - 24, bottom - (zoom.bits > 0 ? 54 : 24)];
        const lens = zoom.bits === 0 ? [] : [
            labLine(`M14 ${y}L${place(zoom)} ${base}H${place({ ...zoom, top: zoom.top + 1n })}L${width - 14} ${y}`, "none", { fill: labColour("line"), opacity: 0.25 }),
            axis(y),
            zoom.bits > SHORT ? power(width / 2, y + 22, "zoom × 2", `${zoom.bits}`, "ink") : labText(width / 2, y + 20, `zoom × ${2 ** zoom.bits}`),
        ];
        return [...lens, axis(base), ...["0", "1/4", "1/2", "3/4", "1"].map((text, tick) => labText(along(tick / 4), base + 19, text, { colour: "soft" })),
            ...pins.map(({ position, colour }) => labLine(`M${place(position)} ${base - 4}v8`, colour)),
            ...pins.filter(({ position }) => scaled(position, zoom.bits) === zoom.top).flatMap(({ x, position, colour, isNew }) => [
                labLine(`M${x} ${top}C${x} ${(top + y) / 2} ${place(position, zoom)} ${(top + y) / 2} ${place(position, zoom)} ${y}`, colour, { "stroke-width": isNew ? 2.5 : 1 }),
                draw("circle", { cx: place(position, zoom), cy: y, r: isNew ? 6 : 4, fill: labColour(colour) }),
            ])];
    };

    /** Returns the deletion that is drawn struck out. A reader who types sees it in the editor. @param {LabRun} run @param {TextChange[]} changes */
    const lastDeletion = (run, changes) => (run.view.state.typed ? undefined : changes.findLast((it) => it.request && it.removed));

    /** Returns the characters that fit around the latest edit, and whether there are more on each side. @param {LabRun} run @param {TextChange[]} changes @param {number} width */
    const columnsOf = (run, changes, width) => {
        const [positions, latest, last] = [positionsOf(run), labLatest(run, changes), changes.at(-1)];
        const all = latest.reduce((ids, it) => aligned(ids, it?.ids ?? "", positions), "") || (lastDeletion(run, changes)?.removed ?? "");
        const count = Math.min(all.length, 10, Math.floor((width - 52) / (all.length > 99 ? 60 : all.length > SHORT ? 44 : 38)));
        const focus = all.indexOf(last?.ids[last.index] ?? last?.ids.at(-1) ?? "");
        const first = Math.max(0, Math.min(all.length - count, focus - Math.floor(count / 2)));
        const pitch = Math.min(62, (width - 52) / Math.max(1, count));
        const left = (width + 20 - pitch * count) / 2;
        const hasDiverged = labDivergence(run).some(({ record }) => record === last?.event.record);
        const columns = [...all.slice(first, first + count)].map((id, column) => {
            const typed = changes.find((it) => it.request && it.added === id);
            const isHarmed = (typed && isMisplaced(typed)) || (hasDiverged && latest.some((it) => !it?.ids.includes(id)));
            return { id, x: left + pitch * (column + 0.5), position: positions.get(id), isNew: id === last?.added, colour: isHarmed ? "bad" : labAuthorColour(typed?.event.node) };
        });
        return { columns, left, pitch, dots: [first > 0 ? [left - 6] : [], first + count < all.length ? [left + pitch * count + 6] : []].flat() };
    };

    /** @param {LabMoment} moment @param {BoardRoom} room */
    const board = ({ run, past }, { width, height }) => {
        const changes = labChanges(run, past.length);
        const { columns, left, pitch, dots } = columnsOf(run, changes, width);
        const [top, size] = [Math.max(height > 200 ? 10 : 3, (height - 300) / 2), Math.min(42, pitch - 5, (0.35 * height) / run.names.length - 5)];
        const deletion = lastDeletion(run, changes);
        const rows = labLatest(run, changes).flatMap((shown, node) => {
            const [y, letters] = [top + node * (size + 5), [...(shown?.text ?? "")]];
            return [
                labText(left - 24, y + size / 2 + 6, run.names[node], { size: 16, bold: true, colour: labAuthorColour(node) }),
                ...dots.map((x) => labText(x, y + size / 2 + 2, "…", { colour: "soft" })),
                ...columns.map(({ id, x, colour, isNew }) => (shown?.ids.includes(id) ? labCell(x, y, size, letters[shown.ids.indexOf(id)], colour, { isSolid: isNew })
                    : deletion?.removed === id && deletion.event.node === node ? labCell(x, y, size, deletion.letter, "soft", { isStruck: true })
                    : labBox(x - size / 2, y, size, size, colour === "bad" ? "bad" : "wait", { fill: "none", "stroke-dasharray": "3 4" }))),
            ];
        });
        const below = top + run.names.length * (size + 5) + 14;
        const pins = columns.flatMap(({ position, ...column }) => (position ? { ...column, position } : []));
        const labels = pins.flatMap(({ x, position, colour }) => [
            ...fraction(x, below, position, "ink"),
            labText(x, below + 35, position.levels > 1 ? `level ${position.levels}` : `by ${position.author}`, { size: 12, colour, room: pitch }),
        ]);
        // A link sends only a few messages ahead, so the trace lacks the positions of a long offline edit.
        if (columns.length > 0 && pins.length === 0 && changes.at(-1)?.request) {
            labels.push(labText(width / 2, below + 24, "These positions are still queued for sending.", { colour: "wait" }));
        }
        labels.push(...columns.flatMap(({ x, position }) => (position ? [] : labText(x, below, "…", { colour: "soft" }))));
        const line = numberLine(pins, below + 41, Math.min(height, top + 300), width);
        const places = pins.map(({ position }) => written(position) ?? `a multiple of 2 to the power of −${position.bits}`);
        return { parts: [...rows, ...labels, ...line], description: `${labTexts(run, changes)} Positions: ${places.join(", ") || "none"}.` };
    };

    LAB_TOPICS.text = {
        title: "Shared text",
        bugs: [
            ["text-as-in-the-lecture", "Midpoints only", "A position is now just the midpoint, as in the lectures: watch “h” land in the wrong place when its neighbours tie."],
            ["text-not-causal", "No causal order", "Edits may now arrive in any order: watch a deletion overtake its insertion, so that “e” survives at A."],
            ["text-character-lost", "One per position", "A character now replaces any other at its position: watch two concurrent insertions erase each other."],
        ],
        departure: "Unlike the lectures, we can insert between equal positions.",
        stage: false,
        opensAtEnd: true,
        // B turns "hi" into "chair".
        opening: [[0, "c"], [3, "r"], [2, "a"]].map(([index, value]) => ({ Type: [1, [{ Insert: { index, value } }]] })),
        board,
        narrate(run) {
            const positions = positionsOf(run);
            return [...labChanges(run).map((it) => ({ record: it.event.record, ...remark(run, it, positions) })), ...interleaving(run), ...labDivergence(run, REASONS[run.subject])];
        },
    };
}
