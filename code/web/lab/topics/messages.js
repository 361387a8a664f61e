// What the labs of links, detectors, broadcasts, quorums and commits share: ways to read a trace, and a few figures.
/* global draw, labBox, labLine, labText, labColour */
/* exported labEffects, labCarried, labViolation, labRemark, labNote, labEnvelope, labOutline, labDatabase, labComputer, labCloud, labCorners */

/** Returns the records of one kind that the handler of an event made. @param {LabRun} run @param {LabEvent} event @param {string} kind */
function labEffects({ events }, event, kind) {
    let end = event.record;
    while (events[end]?.at === event.at) end += 1;
    return events.slice(event.record, end).filter((it) => it.cause === event && it.kind === kind);
}

/** Returns the contents of a packet, or of the packet that it duplicates. @param {Trip} trip @param {LabRun} run */
function labCarried({ id, record }, { events }) {
    return events[record]?.value ?? events.find((it) => it.kind === "Send" && it.details.id === id.split(".")[0])?.value;
}

/**
 * Returns the event from which on a guarantee is violated. It goes by time, because a comparison numbers a verdict's records over both runs.
 * @param {LabRun} run @param {RegExp} name
 */
function labViolation({ view, stage, events }, name) {
    const verdict = view.verdicts.find((it) => it.verdict === "broken" && view.stages[it.side] === stage && name.test(it.name));
    return verdict && events.findLast(({ at }) => at <= (verdict.at ?? Infinity));
}

/** @param {LabEvent} event @param {string} says @param {Remark["tone"]} [tone] @returns {Remark} */
function labRemark({ record }, says, tone) {
    return { record, says, tone };
}

/** Draws a small text that begins at `x`. @param {number} x @param {number} y @param {string} text @param {Parameters<typeof labText>[3]} [look] */
function labNote(x, y, text, look) {
    return labText(x, y, text, { size: 12, colour: "soft", anchor: "start", ...look });
}

/** Draws an envelope around a point. @param {number} x @param {number} y @param {string | number} text @param {string} colour */
function labEnvelope(x, y, text, colour, width = 34, height = 24) {
    const [left, top] = [x - width / 2, y - height / 2];
    return draw("g", {},
        labBox(left, top, width, height, "paper", { rx: 2, "fill-opacity": 1 }), labBox(left, top, width, height, colour, { rx: 2 }),
        labLine(`M${left} ${top}L${x} ${top + height * (text === "" ? 0.55 : 0.3)}L${left + width} ${top}`, colour, { "stroke-width": 1 }),
        text === "" ? "" : labText(x, y + height * 0.37, text, { size: height > 28 ? 15 : 12, bold: true }));
}

/** Returns the colour and the attributes of a node's figure, which is red and dashed unless the node is up. @param {Scene} scene @param {string} usual */
function labOutline({ is }, usual) {
    const colour = is === "up" ? usual : is === "paused" ? "wait" : "bad";
    return { colour, look: { fill: labColour(colour), "fill-opacity": 0.14, "stroke-dasharray": is === "down" ? "4 4" : "none" } };
}

/** Draws a database around the origin. @param {string} text @param {Scene} scene */
function labDatabase(text, scene, usual = "soft") {
    const { colour, look } = labOutline(scene, usual);
    return [labLine("M-20 -14a20 6 0 0 1 40 0v28a20 6 0 0 1 -40 0z", colour, look), labLine("M-20 -14a20 6 0 0 0 40 0", colour),
        labText(0, 11, text, { size: 15, bold: true })];
}

/** Draws a laptop around the origin. @param {string} text @param {Scene} scene */
function labComputer(text, scene, usual = "soft") {
    const { colour, look } = labOutline(scene, usual);
    return [labBox(-17, -15, 34, 24, colour, { ...look, rx: 3 }), labLine("M-20 13h40", colour, { "stroke-width": 3 }),
        labText(0, 2, text, { size: 14, bold: true })];
}

/** Draws the network as a cloud, if it joins just two nodes. @param {LabMoment} moment */
function labCloud({ run }) {
    if (run.names.length > 2) return [];
    const outline = "M118 165a38 38 0 0 1 -9 -75a30 30 0 0 1 37 -29a46 46 0 0 1 86 12a24 24 0 0 1 25 20a38 38 0 0 1 -15 72z";
    return [labLine(outline, "none", { fill: labColour("line"), "fill-opacity": 0.12 }), labNote(180, 156, "network", { anchor: "middle" })];
}

/** Returns places for the nodes that leave the links as long as possible. @param {LabRun} run */
function labCorners({ names }) {
    const few = [[[36, 105], [324, 105]], [[180, 46], [306, 160], [54, 160]], [[60, 50], [300, 50], [300, 165], [60, 165]]];
    const turn = (2 * Math.PI) / names.length;
    return few[names.length - 2] ?? names.map((_, node) => [180 + 135 * Math.sin(node * turn), 114 - 68 * Math.cos(node * turn)]);
}
