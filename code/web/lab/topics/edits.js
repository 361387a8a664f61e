// The changes of a shared text, as both labs with editors read, draw and describe them.
/* global draw, labBox, labText, labLine, labList */
/* exported labChanges, labLatest, labAuthorColour, labCell, labQuoted, labTexts, labDivergence, labNoChange, labTypists */

/**
 * A node's new text. Each character has an id, which is itself a unique character.
 * @typedef {object} TextChange
 * @property {LabEvent} event
 * @property {string} text
 * @property {string} ids
 * @property {number} index where it differs from the node's previous text
 * @property {string} added the id of the character that appeared, if one did
 * @property {string} removed the id of the character that disappeared, if one did
 * @property {string} letter the character that appeared, or else the one that disappeared
 * @property {TextChange} [previous]
 * @property {{ is: string, index: number }} [request] the edit, if it was made at this node
 * @property {TextChange} [origin] the same edit at its author's node
 */

/** @type {WeakMap<LabRun, TextChange[]>} */
const LAB_CHANGES = new WeakMap();

/** Returns the changes among the first records of a run. @param {LabRun} run @param {number} [records] */
function labChanges(run, records = Infinity) {
    const changes = LAB_CHANGES.get(run) ?? [];
    for (const event of changes.length > 0 ? [] : run.events.filter(({ kind }) => kind === "Deliver")) {
        const change = labChange(event, changes.findLast((it) => it.event.node === event.node));
        const isSame = (/** @type {TextChange} */ it) => (change.added ? it.added === change.added : it.removed === change.removed);
        changes.push(change);
        if (change.letter) change.origin = changes.findLast((it) => it.request && isSame(it));
    }
    LAB_CHANGES.set(run, changes);
    return changes.filter(({ event }) => event.record < records);
}

/** Compares a node's text with its previous one. @param {LabEvent} event @param {TextChange} [previous] @returns {TextChange} */
function labChange(event, previous) {
    const [text, ids, old] = [event.value.text, event.values.at(-1).text, previous?.ids ?? ""];
    const request = event.cause?.kind === "Request" ? event.cause.values.at(-1) : undefined;
    const change = { event, text, ids, previous, request, added: "", removed: "", letter: "" };
    if (ids.includes(request?.value)) return { ...change, index: ids.indexOf(request.value), added: request.value, letter: event.cause?.value.value };
    let index = 0;
    while (index < ids.length && ids[index] === old[index]) index += 1;
    const [added, removed] = [ids.length >= old.length ? ids.charAt(index) : "", old.length >= ids.length ? old.charAt(index) : ""];
    // The records of a long run have gaps, across which a text changes by more than one edit.
    if (ids.slice(index + added.length) !== old.slice(index + removed.length)) return { ...change, index };
    return { ...change, index: added && ids[index - 1] === added ? index - 1 : index, added, removed, letter: [...(added ? text : previous?.text ?? "")][index] ?? "" };
}

/** Returns the last change at each node. @param {LabRun} run @param {TextChange[]} changes */
function labLatest(run, changes) {
    return run.names.map((_, node) => changes.findLast(({ event }) => event.node === node));
}

/** Returns the edits that the nodes make in the same instant, up to this one. @param {LabRun} run @param {TextChange} change */
function labTypists(run, { event }) {
    const edits = labChanges(run, event.record + 1).filter((it) => it.request && it.letter && it.event.at === event.at);
    return edits.length > 2 || run.view.state.typed ? edits.slice(-1) : edits;
}

/** Returns the remark on an edit that leaves a text as it is. @param {LabRun} run @param {TextChange} change */
function labNoChange(run, { event: { name, record } }) {
    const deletions = labChanges(run, record).filter((it) => it.request && it.removed);
    const pair = deletions.map(({ removed }) => deletions.filter((it) => it.removed === removed)).findLast((same) => same.length > 1)?.slice(-2);
    const early = deletions.findLast(({ removed }) => !labChanges(run, record).some((it) => it.event.name === name && it.ids.includes(removed)));
    if (early && run.subject === "text-not-causal") return { says: `${early.event.name}'s deletion of ${labQuoted(early.letter)} reaches ${name} before the insertion does, and finds nothing to delete.` };
    return { says: pair ? `${labList(pair.map((it) => it.event.name).sort())} both deleted the same ${labQuoted(pair[0].letter)}, and a second deletion changes nothing at ${name}.`
        : `${name} receives an edit that changes nothing, because its character is not in the text.` };
}

/** Returns the remark on a run that ends with different texts because of a bug. @param {LabRun} run @param {string} [reason] @returns {Remark[]} */
function labDivergence(run, reason = "The texts never converge") {
    const isBroken = run.view.verdicts.some(({ verdict, side }) => verdict === "broken" && run.view.stages[side] === run.stage);
    const changes = labChanges(run);
    const texts = labLatest(run, changes).map((it) => it?.text ?? "");
    const other = texts.findIndex((text) => text !== texts[0]);
    if (!isBroken || other < 0) return [];
    const says = `${reason}: ${run.names[0]} ends with ${labQuoted(texts[0])}, but ${run.names[other]} with ${labQuoted(texts[other])}.`;
    return [{ record: changes[changes.length - 1].event.record, says, tone: "harm" }];
}

/** Describes the text at each node. @param {LabRun} run @param {TextChange[]} changes */
function labTexts(run, changes) {
    return `${labList(labLatest(run, changes).map((it, node) => `${run.names[node]} has “${it?.text ?? ""}”`))}.`;
}

/** @param {number} [node] */
function labAuthorColour(node) {
    return node === undefined ? "line" : ["one", "two"][node] ?? "ink";
}

/** Returns a visible form of a character. @param {string} letter */
function labLetter(letter) {
    return letter.replace("\n", "↵").replace(/\s/, "␣").replace(/[\p{C}\p{M}]/u, "◌");
}

/** Quotes the beginning of a text in a sentence. @param {string} text */
function labQuoted(text) {
    const letters = [...text].map(labLetter);
    if (text === "" || text === " ") return text ? "a space" : "no text";
    return `“${letters.slice(0, 8).join("")}${letters.length > 8 ? "…" : ""}”`;
}

/**
 * Draws a character in a square, whose top edge has its middle at the given point.
 * @param {number} x @param {number} y @param {number} size @param {string} letter @param {string} colour
 * @param {{ isSolid?: boolean, isStruck?: boolean }} [look]
 */
function labCell(x, y, size, letter, colour, { isSolid = false, isStruck = false } = {}) {
    return draw("g", {},
        labBox(x - size / 2, y, size, size, colour, isSolid ? { "fill-opacity": 1 } : {}),
        labText(x, y + 0.7 * size, labLetter(letter), { size: Math.max(12, 0.58 * size), bold: true, colour: isSolid ? "paper" : "ink" }),
        isStruck ? labLine(`M${x - size / 2 + 4} ${y + size - 4}l${size - 8} ${8 - size}`, isSolid ? "paper" : colour, { "stroke-width": 2 }) : "");
}
