// Operational transformation: one edit, from the index at which it was typed to the index at which another node applies it.
/* global LAB_TOPICS, labText, labBox, labLine, labArrow, labWidth */
/* global labChanges, labLatest, labAuthorColour, labCell, labQuoted, labTexts, labDivergence, labNoChange, labTypists */

{
    /**
     * A text in cells.
     * @typedef {object} IndexedRow
     * @property {number} node
     * @property {string} role
     * @property {TextChange} [shown]
     * @property {TextChange} [edit] the change whose cell stands out
     */
    /** @typedef {{ columns: (number | null)[], size: number, left: number, x: (column: number) => number }} IndexGrid */

    /** @type {Record<string, string>} */
    const REASONS = {
        "transformation-not-rewritten": "The index should have moved past the concurrent insertion",
        "transformation-no-total-order": "The nodes have applied the edits in different orders",
        "transformation-own-edit-twice": "An edit returns to its author, which applies it again",
    };

    /** @param {TextChange} change */
    const shiftOf = ({ index, origin }) => index - (origin?.index ?? index);

    /** Returns the change to show. A reader's edits are merged at once, so a shifted one is preferred. @param {LabRun} run @param {TextChange[]} changes */
    const featured = (run, changes) => {
        const merged = run.view.state.typed ? changes.slice(changes.findLastIndex((it) => it.request) + 1) : [];
        return merged.findLast(shiftOf) ?? changes[changes.length - 1];
    };

    /** @param {TextChange} change */
    const deed = ({ event, added, letter, index }) => `${event.name} ${added ? "inserts" : "deletes"} ${labQuoted(letter)} at index ${index}`;

    /** @param {LabRun} run @param {TextChange} change @returns {Omit<Remark, "record">} */
    const remark = (run, change) => {
        const { event: { name, node }, origin, index, added, letter } = change;
        if (change.ids === (change.previous?.ids ?? "")) return labNoChange(run, change);
        if (!origin) return { says: `${name} applies an earlier edit, and now has ${change.ids.length} characters.` };
        if (change.request) {
            const edits = labTypists(run, change).map(deed);
            return { says: edits.length > 1 ? `${edits.join(", while ")}.` : `${edits[0]} at once, without waiting for the broadcast to deliver the edit.`, tone: "wait" };
        }
        if (origin.event.node === node) return { says: `${deed(change)} again, when the broadcast returns its own edit.`, tone: "harm" };
        const [shift, typed] = [shiftOf(change), `${origin.event.name} ${added ? "typed" : "deleted"} ${labQuoted(letter)} at index ${origin.index}`];
        const hasSeen = (/** @type {string} */ id) => labChanges(run, change.event.record).some((it) => it.event.node === node && it.ids.includes(id));
        const missing = !run.view.state.typed && [...(origin.previous?.ids ?? "")].find((id) => !hasSeen(id));
        if (missing) return { says: `${typed}, but ${name} applies that too early: it lacks ${labQuoted(missing)}, which the author had already seen.`, tone: "harm" };
        if (shift === 0) return { says: `${typed}, and ${name} uses the same index${origin.ids === change.ids ? ", because its text was the same" : ", although its text is different"}.` };
        const moved = `${shift > 0 ? "added" : "removed"} ${Math.abs(shift)} character${Math.abs(shift) > 1 ? "s" : ""}`;
        return { says: `${typed}, but concurrent edits ${moved} before it, so ${name} shifts the index to ${index}.` };
    };

    /** Returns the indexes that fit, with `null` where some are left out. @param {number} length @param {number} most @param {number[]} needed */
    const columnsFor = (length, most, needed) => {
        const distance = (/** @type {number} */ index) => Math.min(...needed.map((it) => Math.abs(it - index)));
        const nearest = Array.from({ length }, (_, index) => index).sort((a, b) => distance(a) - distance(b));
        for (let count = most; ; count -= 1) {
            const kept = [...nearest.slice(0, count).sort((a, b) => a - b), length];
            const columns = kept.flatMap((index, place) => (index === (kept[place - 1] ?? -1) + 1 ? [index] : [null, index])).slice(0, -1);
            if (columns.length <= most) return columns;
        }
    };

    /** Returns the author's text, a receiver's, and the others if no editor shows them. @param {LabRun} run @param {TextChange[]} changes @returns {IndexedRow[]} */
    const rowsOf = (run, changes) => {
        const change = featured(run, changes);
        const current = labLatest(run, changes).map((shown, node) => ({ node, role: "has", shown }));
        if (!change?.origin) return current;
        /** @type {(edit: TextChange, role: string) => IndexedRow} */
        const edited = (edit, role) => ({ node: edit.event.node, role, edit, shown: edit.added ? edit : edit.previous });
        const others = current.filter(({ node }) => node !== change.event.node);
        const rows = [edited(change.origin, change.added ? "typed" : "deleted"), ...(change.request ? [] : [edited(change, "applies")]), ...others];
        return run.view.state.typed ? rows.slice(0, 2) : rows;
    };

    /** @param {IndexedRow[]} rows @param {BoardRoom} room @param {number} size @returns {IndexGrid} */
    const gridOf = (rows, { width }, size) => {
        const length = Math.max(4, ...rows.map(({ shown }) => shown?.ids.length ?? 0));
        const pitch = Math.max(length > 9 ? 33 : 0, Math.min(size + 4, (width - 62) / length));
        const needed = rows.flatMap(({ edit }) => edit?.index ?? []);
        const columns = columnsFor(length, Math.floor((width - 61) / pitch), needed.length > 0 ? needed : [length]);
        const left = (width + 58 - pitch * columns.length) / 2;
        return { columns, size: Math.min(size, pitch - 4), left, x: (column) => left + pitch * (column + 0.5) };
    };

    /** @param {IndexedRow} row @param {number} y @param {IndexGrid} grid @param {(id: string, index: number) => string} colourOf */
    const cells = ({ shown, edit }, y, { columns, size, x }, colourOf) => {
        const letters = [...(shown?.text ?? "")];
        return columns.flatMap((index, column) => {
            if (index === null) return (columns[column - 1] ?? -1) + 1 < letters.length ? labText(x(column), y + size / 2 + 2, "…", { colour: "soft" }) : [];
            if (!shown?.ids[index]) return labBox(x(column) - size / 2, y, size, size, "line", { fill: "none", opacity: 0.35, "stroke-dasharray": "2 4" });
            const isSolid = index === edit?.index;
            return labCell(x(column), y, size, letters[index], colourOf(shown.ids[index], index), { isSolid, isStruck: isSolid && !edit.added });
        });
    };

    /** @param {number} y @param {IndexGrid} grid @param {number} [marked] */
    const ruler = (y, { columns, left, x }, marked) => [
        labText(left - 29, y, "index", { size: 12, colour: "soft" }),
        ...columns.flatMap((index, column) => (index === null ? [] : labText(x(column), y, index, { bold: index === marked, colour: index === marked ? "ink" : "soft" }))),
    ];

    /**
     * Draws the way of the edit: down at its own index, and sideways by the shift.
     * @param {IndexedRow[]} rows @param {number[]} span @param {IndexGrid} grid @param {number} width @param {string} colour
     */
    const way = ([{ edit: typed }, { edit: applied }], [top, bottom], grid, width, colour) => {
        if (!typed) return [];
        const [from, to] = [typed, applied ?? typed].map(({ index }) => grid.x(grid.columns.indexOf(index)));
        const [middle, shift, thick] = [(top + bottom) / 2 + 5, applied ? shiftOf(applied) : 0, { "stroke-width": 2.5 }];
        const beside = (/** @type {string} */ text, /** @type {string} */ tone) =>
            labText(from + (from > width / 2 ? -12 : 12), middle - 2, text, { size: 14, bold: true, colour: tone, anchor: from > width / 2 ? "end" : "start" });
        if (!applied) return [labArrow(from, top, from, middle + 6, "wait", { ...thick, "stroke-dasharray": "3 6" }), beside("not delivered yet", "wait")];
        const straight = applied.event.node === typed.event.node ? "applied again" : "same index";
        if (shift === 0) return [labArrow(from, top, to, bottom, colour, thick), beside(straight, colour)];
        const [bend, sum] = [10 * Math.sign(shift), `${typed.index} ${shift > 0 ? "+" : "−"} ${Math.abs(shift)} = ${applied.index}`];
        const reach = labWidth(sum, 17, true) / 2 + 10;
        const centre = [from + Math.sign(shift) * Math.max(reach, Math.abs(to - from) / 2), from - Math.sign(shift) * reach].find((it) => it > reach && it < width - reach);
        return [
            labLine(`M${from} ${middle}V${bottom}`, "soft", { "stroke-dasharray": "2 5" }),
            labLine(`M${from} ${top}V${middle - 10}q0 10 ${bend} 10H${to - bend}q${bend} 0 ${bend} 10`, colour, thick),
            labArrow(to, middle + 10, to, bottom, colour, thick),
            labText(centre ?? width / 2, middle - 9, sum, { size: 17, bold: true, colour }),
        ];
    };

    /** @param {LabMoment} moment @param {BoardRoom} room */
    const board = ({ run, past }, room) => {
        const changes = labChanges(run, past.length);
        const [rows, isHarmed] = [rowsOf(run, changes), labDivergence(run).some(({ record }) => record < past.length)];
        const [gap, count] = [room.height > 200 ? 80 : 44, Math.max(rows.length, run.view.state.typed ? 2 : run.names.length + 1)];
        const grid = gridOf(rows, room, Math.min(52, (room.height - gap - 30) / count - 7));
        const top = (room.height - gap - count * (grid.size + 7)) / 2 + 4;
        const y = (/** @type {number} */ row) => top + row * (grid.size + 7) + (row > 0 ? gap : 0);
        const latest = labLatest(run, changes);
        const parts = rows.flatMap((row, place) => [
            labText(grid.left - 29, y(place) + grid.size / 2 - 2, run.names[row.node], { size: grid.size > 30 ? 17 : 12, bold: true, colour: labAuthorColour(row.node) }),
            labText(grid.left - 29, y(place) + grid.size / 2 + 14, row.role, { size: 12, colour: "soft" }),
            ...cells(row, y(place), grid, (id, index) => {
                if (isHarmed && place === 1 && latest.includes(row.shown) && latest.some((it) => it?.ids[index] !== id)) return "bad";
                if (index === row.edit?.index) return labAuthorColour(rows[0].node);
                return rows.every(({ shown }) => shown?.ids.includes(id)) ? "line" : labAuthorColour(changes.find((it) => it.request && it.added === id)?.event.node);
            }),
        ]);
        parts.push(...ruler(top - 6, grid, rows[0].edit?.index), ...ruler(y(rows.length) + 8, grid, rows[1].edit?.index),
            ...way(rows, [top + grid.size + 4, y(1) - 5], grid, room.width, isHarmed && rows[1].shown?.ids !== rows[0].shown?.ids ? "bad" : "packet"));
        return { parts, description: [labTexts(run, changes), ...rows.flatMap(({ edit }) => (edit ? `${deed(edit)}.` : []))].join(" ") };
    };

    /** @param {number} node @param {number} start @param {string} text */
    const type = (node, start, text) => ({ Type: [node, [...text].map((value, place) => ({ Insert: { index: start + place, value } }))] });

    LAB_TOPICS.transformation = {
        title: "Operational transformation",
        bugs: [
            ["transformation-not-rewritten", "Index not shifted", "Remote edits are now applied at their original index: watch “h”, which B types after “e”, land before “e” at A."],
            ["transformation-no-total-order", "No total order", "Nodes may now deliver edits in different orders: watch C apply “b” before the “a” that its author had seen."],
            ["transformation-own-edit-twice", "Own edit applied twice", "A node now applies its own edit again on delivery: watch one “a” become two at A."],
        ],
        runs: {
            "transformation-not-rewritten": { parameters: { nodes: 2, changes: 4, apart: 8, plan: 4 }, script: { calm: true, without: [1, 2, 4, 5, 6] } },
            "transformation-no-total-order": {
                parameters: { apart: 13, changes: 1 },
                script: { calm: true, without: [0], fates: { "A>B#1": { After: [1e6] }, "B>A#2": { After: [2e6] }, "B>A#3": { After: [2e6] }, "B>C#2": { After: [5e6] } } },
            },
        },
        departure: "The lectures give only the idea; this algorithm is ours.",
        stage: false,
        opensAtEnd: true,
        opening: [{ Connect: [1, false] }, type(0, 0, "oh "), type(1, 2, "!"), { Connect: [1, true] }],
        board,
        narrate: (run) => [
            ...labChanges(run).map(({ event: { record } }, place, all) => ({ record, ...remark(run, featured(run, all.slice(0, place + 1))) })),
            ...labDivergence(run, REASONS[run.subject]),
        ],
    };
}
