// Happens-before: the cones of an event's past and future.
/* global LAB_TOPICS, LAB_CLOCK, LabCausality, LabLifelines, labColour, labText, labBox, labLine, labList */

{
    const { isBefore } = LabCausality;
    const named = (/** @type {ClockEvent} */ { index }) => `e${index + 1}`;
    const REGIONS = [["past", "one"], ["concurrent", "soft"], ["future", "two"]];

    /** Sorts the other events into `REGIONS`. @param {ClockEvent} focus @param {ClockEvent[]} events */
    const regions = (focus, events) => [
        events.filter((it) => isBefore(it, focus)),
        events.filter((it) => it !== focus && !isBefore(it, focus) && !isBefore(focus, it)),
        events.filter((it) => isBefore(focus, it)),
    ];

    /** Returns the event that shows all three regions best. @param {ClockEvent[]} events */
    const example = (events) => {
        const score = (/** @type {ClockEvent} */ it) => regions(it, events).reduce((product, { length }) => product * length, 1);
        return events.toSorted((a, b) => score(a) - score(b)).at(-1);
    };

    /** Shades the past (side −1) or the future (side 1). @param {LabLifelines} lines @param {ClockEvent} focus @param {ClockEvent[]} events @param {number} side */
    const cone = (lines, focus, events, side) => {
        const [edge, half] = [side < 0 ? 32 : lines.room.height - 1, lines.pill / 2 + 8];
        const points = lines.moment.run.names.flatMap((_, node) => {
            const x = lines.x(node);
            if (node === focus.node) return [[x, lines.y(focus.row)]];
            const nearest = events.filter((it) => it.node === node && it.row >= lines.first).at(side < 0 ? -1 : 0);
            const y = nearest ? lines.y(nearest.row) - (side * lines.step) / 2 : edge;
            return [[x - half, y], [x + half, y]];
        });
        const outline = [[2, edge], ...points, [lines.room.width - 2, edge]];
        return labLine(`M${outline.join("L")}Z`, "none", { fill: labColour(REGIONS[side + 1][1]), "fill-opacity": 0.17 });
    };

    /** @param {ClockEvent[][]} sorted @param {BoardRoom} room */
    const legend = (sorted, { width, height }) => REGIONS.flatMap(([name, colour], i) => {
        // The keys stand together, so that none seems to belong to the lifeline above it.
        const x = width / 2 + [-150, -62, 70][i];
        return [labBox(x, height - 40, 13, 13, colour, { rx: 3, "fill-opacity": i === 1 ? 0 : 0.2 }), labText(x + 18, height - 29, `${name}: ${sorted[i].length}`, { bold: true, anchor: "start" })];
    });

    /** @param {ClockEvent} focus @param {ClockEvent[][]} sorted */
    const explain = (focus, [past, concurrent, future]) => {
        const count = (/** @type {ClockEvent[]} */ { length }) => `${length || "no"} event${length > 1 ? "s" : ""}`;
        const rest = concurrent.length === 0 ? "no event is concurrent with it"
            : `it is concurrent with ${concurrent.length > 4 ? `the other ${concurrent.length}` : labList(concurrent.map(named))}`;
        return `Event ${named(focus)} may depend on ${count(past)} and may influence ${count(future)}; ${rest}.`;
    };

    /** @param {ClockEvent} event */
    const remark = (event) => {
        const { source: { name, value, record }, send, previous } = event;
        const does = value.to ? `sends a message to ${value.to}` : "takes a local step";
        const why = previous ? `${named(previous)} happened before it, because it came earlier at the same node` : `its past is empty, because it is ${name}'s first event`;
        const says = send ? `${name} receives the message sent in ${named(send)}, so ${named(send)} and its whole past happened before ${named(event)}.`
            : `In ${named(event)}, ${name} ${does}; ${why}.`;
        return { record, says };
    };

    LAB_TOPICS["happens-before"] = {
        ...LAB_CLOCK,
        title: "Happens-before",
        // The relation is a definition, so it has no code to break.
        bugs: [],
        opensAtEnd: true,
        narrate: (run) => LabCausality.of(run).events.map(remark),
        board(moment, room) {
            const lines = new LabLifelines(moment, { ...room, height: room.height - 52 }, named);
            const { interventions = [], hand } = moment.run.view.state;
            const isAtRest = !hand && interventions.length === 0 && lines.events.length === lines.causality.events.length;
            const chosen = lines.picks.at(0) ?? (isAtRest ? example(lines.shown) : undefined);
            const focus = chosen ?? lines.events.at(-1);
            if (!focus) return { parts: lines.parts(() => "soft", [], false), description: "No event has happened yet." };
            const sorted = regions(focus, lines.events);
            const colour = (/** @type {ClockEvent} */ it) => REGIONS.find((_, i) => sorted[i].includes(it))?.[1] ?? "ink";
            const hint = labText(room.width / 2, room.height - 4, "Tap an event for its past and future, or a node to act on it.", { size: 12, colour: "soft" });
            return {
                parts: [cone(lines, focus, sorted[0], -1), cone(lines, focus, sorted[2], 1), ...lines.parts(colour, [focus], false), ...legend(sorted, room), hint],
                description: `Event ${named(focus)} is selected; ${REGIONS.map(([name], i) => `${name}: ${sorted[i].map(named).join(", ") || "none"}`).join("; ")}.`,
                says: chosen && explain(focus, sorted),
            };
        },
    };
}
