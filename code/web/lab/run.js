// A run as the topics read it, and the remarks that all labs make on faults.
/* global labInFlight, labList */
/* exported LAB_TOPICS, labRun, labWholeLabels, labFind, labField, labRemarks */

/** The topics that have been loaded, by the name of their lab. @type {Record<string, LabTopic>} */
const LAB_TOPICS = {};

/**
 * Combines a view with the engine's answer to `Records`.
 * @param {View} view @param {[any, any[]][]} records @param {number} [side] 1 for the run beside the first @returns {LabRun}
 */
function labRun(view, records, side = 0) {
    const [names, stage] = [view.nodes.map(({ name }) => name), view.stages[side]];
    const trips = new Map(stage.trips.map((trip) => [trip.id, trip]));
    /** @type {LabEvent[]} */
    const events = [];
    for (const [{ at, node, cause, what }, values] of records) {
        const [kind, details] = typeof what === "string" ? [what, {}] : /** @type {[string, any]} */ (Object.entries(what)[0]);
        const facts = details.facts && Object.fromEntries(details.facts.map((/** @type {any} */ it) => [it.name, Object.values(it.value)[0]]));
        const trip = trips.get(details.id);
        events.push({ record: events.length, at, node, name: names[node], kind, cause: events[cause], value: values[0], values, details, facts, trip });
    }
    return { subject: (side === 1 && view.state.beside) || view.state.run.subject, names, events, stage, view };
}

/** Restores the labels of packets that the engine has shortened. An owner's packet contains its whole label. @param {LabRun} run */
function labWholeLabels({ events }) {
    for (const { trip, values } of events) {
        if (!trip?.says.endsWith("…")) continue;
        const isWhole = (/** @type {unknown} */ it) => typeof it === "string" && it.startsWith(trip.says.slice(0, -1));
        trip.says = Object.values(labFirst(values, (it) => Object.values(it).some(isWhole)) ?? {}).find(isWhole) ?? trip.says;
    }
}

/** Returns the first object that passes a test: the value, or one at any depth in it. @param {any} value @param {(it: any) => boolean} test @returns {any} */
function labFirst(value, test) {
    if (typeof value !== "object" || value === null) return undefined;
    return test(value) ? value : Object.values(value).reduce((found, part) => found ?? labFirst(part, test), undefined);
}

/** Returns the first struct or variant with this name. @param {any} value @param {string} name */
function labFind(value, name) {
    return labFirst(value, (it) => it.is === name);
}

/** Returns the value of the first field with this name. @param {any} value @param {string} name */
function labField(value, name) {
    return labFirst(value, (it) => Object.hasOwn(it, name))?.[name];
}

/** Returns the remarks on a run in their order, each with its time. @param {LabRun} run @param {LabTopic} topic */
function labRemarks(run, topic) {
    const timed = (/** @type {Remark} */ remark) => ({ ...remark, at: run.events[remark.record]?.at ?? 0 });
    const own = topic.narrate(run).map(timed);
    const faults = run.events.flatMap((event) => {
        const says = labFaultRemark(event, run, topic);
        if (!says || own.some(({ at, record }) => at === event.at && run.events[record]?.kind === event.kind)) return [];
        const tone = ["Recover", "Resume", "Heal", "Duplicate"].includes(event.kind) ? undefined : "harm";
        return [timed({ record: event.record, says: says[0].toUpperCase() + says.slice(1), tone })];
    });
    const { remarks = [], until = -1 } = topic.outline?.(run) ?? {};
    return [...remarks.map(timed), ...[...faults, ...own].filter(({ at }) => at > until)].sort((a, b) => a.record - b.record);
}

/** Describes a fault, or its end. @param {LabEvent} event @param {LabRun} run @param {LabTopic} topic */
function labFaultRemark({ kind, node, at, trip, details }, run, { stage }) {
    const names = run.names.map((name) => (/^[a-z]+$/.test(name) ? `the ${name}` : name));
    const packet = () => trip && `“${(stage && stage.label?.(trip, run)) || trip.says}” on its way from ${names[trip.from]} to ${names[trip.to]}`;
    switch (kind) {
        case "Crash": return `${names[node]} crashes, and loses everything that was not in stable storage.`;
        case "Recover": return `${names[node]} restarts, and remembers only what it had written to stable storage.`;
        case "Pause": return `${names[node]} is paused, which the other nodes cannot tell from a crash.`;
        case "Resume": return `${names[node]} resumes, without knowing that it was paused.`;
        case "Duplicate": return trip && `the network duplicates ${packet()}.`;
        // Losses at a cut link or a crashed node repeat with every retransmission.
        case "Lose": return trip && (details.why === "Dropped" || (details.why === "Network" && !trip.quiet)) && `the network loses ${packet()}.`;
        case "Cut":
        case "Heal": return labCutRemark(run.stage, names, at, kind === "Cut");
        default: return undefined;
    }
}

/** Describes the links that are cut, or healed, at one time. @param {Stage} stage @param {string[]} names @param {number} at @param {boolean} isCut */
function labCutRemark(stage, names, at, isCut) {
    const cuts = stage.cuts.filter((it) => it.at === at && it.cut === isCut);
    const node = cuts[0].from;
    const [name, peers] = [names[node], labList([...new Set(cuts.filter(({ from }) => from === node).map(({ to }) => names[to]))])];
    if (!isCut) return `the network heals, so ${name} is no longer cut off from ${peers}.`;
    const isMutual = stage.cuts.findLast((it) => it.at <= at && it.from === cuts[0].to && it.to === node)?.cut;
    if (!isMutual) return `the network now loses every new packet from ${name} to ${peers}, but the other direction still works.`;
    return cuts.some(({ from, to }) => labInFlight(stage.trips, [from, to], at))
        ? `${name} is being cut off from ${peers}: packets already in flight can still arrive, but new ones are lost.`
        : `${name} is cut off from ${peers}, so the network loses every packet between them.`;
}
