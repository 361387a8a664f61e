// @ts-check
// Generated questions: each uses a run with a new seed, and the real code computes the answer.

/**
 * @typedef {object} Fresh
 * @property {string} id
 * @property {string} page the page that explains it
 * @property {string} see the id of the heading on that page
 * @property {string} chapter the module of the labs that knows the answer
 * @property {string} lab
 * @property {string} [live] the page on which the lab is, if it is another one
 * @property {(engine: LabEngine, seed: number) => Task | null} ask generates a question, or null if the seed is unsuitable
 */

/**
 * @typedef {object} Task
 * @property {string} question
 * @property {string} [note] the conventions that the question assumes
 * @property {Node[]} shows the pictures or tables that the question is about
 * @property {"one" | "order" | "some"} kind whether the answer is one of the choices, several in their order, or any number of them
 * @property {string[]} choices
 * @property {string[]} answer
 * @property {Node[]} proof the whole run, or another explanation of the answer
 * @property {string} [address] the run, as the lab opens it
 */

/** Says which events the logical clocks of a question count. */
const FRESH_EVENTS = "Count only send and receive events (the ends of the arrows between nodes), not requests or deliveries. Forwarding a message is a receive event followed by a send event, and sending a message to two nodes at once is a single event.";

/** A run of a lab: its engine, and the state that it is in. */
class FreshRun {
    /**
     * @param {LabEngine} engine @param {string} lab @param {number} seed
     * @param {Record<string, number>} parameters
     */
    constructor(engine, lab, seed, parameters) {
        this.engine = engine;
        /** @type {View} */
        this.view = engine.ask({ Open: { lab, address: null } }).view;
        this.do("Drill");
        for (const parameter of Object.entries(parameters)) this.do({ Parameter: parameter });
        this.do({ Seed: seed });
    }

    /** @param {unknown} action */
    do(action) {
        this.view = this.after(this.view.state, action);
    }

    /** Returns the view after applying an action to a state. @param {State} state @param {unknown} action @returns {View} */
    after(state, action) {
        return this.engine.ask({ Do: { state, action } });
    }

    /** Returns a node's state after an event, line by line. @param {number} record @returns {Detail} */
    look(record) {
        return this.engine.ask({ Look: { state: this.view.state, record } });
    }

    /** Draws the run with all its labels, on which the questions depend. @returns {Picture} */
    picture() {
        return this.engine.ask({ Picture: { state: this.view.state, prefix: "review" } });
    }

    /** @returns {Prediction | null} */
    predict() {
        return this.engine.ask({ Predict: { state: this.view.state, prefix: "review" } });
    }
}

/**
 * Draws a ring around an event, which is the end of an arrow or a mark on a lifeline.
 * @param {Element} drawn @param {number} record
 */
function freshRing(drawn, record) {
    // Each of these paths starts at the event, or for a request beside it.
    const path = drawn.querySelector(`[data-end="${record}"] > .run-head, [data-index="${record}"] > :is(.run-way, .run-request)`);
    const [x, y] = (path?.getAttribute("d")?.match(/[\d.]+/g) ?? []).map(Number);
    const lifelines = [...drawn.querySelectorAll(".run-name")].map((name) => Number(name.getAttribute("x")));
    const [nearest] = lifelines.sort((a, b) => Math.abs(a - x) - Math.abs(b - x));
    const ring = labSvg(`<svg><circle class="review-ring" cx="${nearest}" cy="${y}" r="9"/></svg>`).children[0];
    drawn.append(ring);
    return { ring, shapes: drawn.querySelectorAll(`[data-index="${path?.parentElement?.dataset.index}"]`) };
}

/**
 * Renders a run as a picture and in words.
 * @param {Picture} picture @param {string} name
 * @param {number} [asked] the record of the event that the question is about, which is circled
 * @param {Stamped[]} [offered] events that are circled while the reader has selected them
 */
function freshPicture({ svg, words }, name, asked, offered = []) {
    const drawn = labSvg(svg);
    for (const { record, says } of offered) freshRing(drawn, record).ring.setAttribute("data-choice", says);
    // The ring may touch a neighbouring event, so the event's own arrow and label stand out too.
    if (asked !== undefined) freshRing(drawn, asked).shapes.forEach((shape) => shape.classList.add("review-asked"));
    const list = make("ol", {}, ...words.map(([record, says]) => make("li", {}, says, record === asked && make("strong", {}, " (circled)"))));
    return make("figure", { class: "run" },
        make("div", { class: "run-box", tabIndex: 0, role: "region", "aria-label": name }, drawn),
        make("details", {}, make("summary", {}, "The same run in words"), list));
}

/**
 * Creates a table with a header row. @param {string[]} head @param {(string | number)[][]} rows
 */
function freshTable(head, rows) {
    return make("table", {},
        make("thead", {}, make("tr", {}, ...head.map((cell) => make("th", {}, cell)))),
        make("tbody", {}, ...rows.map((row) => make("tr", {}, ...row.map((cell) => make("td", {}, String(cell)))))));
}

/** Puts a drawing into a figure, with a table that says the same. @param {Node} drawing @param {Node} table */
function freshFigure(drawing, table) {
    return make("figure", { class: "run" }, make("div", { class: "run-box" }, drawing), make("details", {}, make("summary", {}, "The same data as a table"), table));
}

/** Returns a node's state after an event, in one line. @param {Detail} detail */
function freshState({ lines }) {
    return lines.filter(({ is }) => is !== "gone").map(({ text }) => text.trim()).join(" ");
}

/**
 * An event of a run, with the timestamps of logical clocks: a receipt, or the sending of a message, which may go to several nodes.
 * @typedef {{ record: number, node: string, says: string, lamport: number, vector: number[] }} Stamped
 */

/** Returns the events of a run, with the timestamps that a Lamport clock and a vector clock give them. @param {View} view @returns {Stamped[]} */
function freshStamps({ nodes, transcript }) {
    /** @type {Stamped[]} */
    const events = [];
    /** The send event of each packet. @type {Map<string, Stamped>} */
    const sent = new Map();
    for (const [record, says] of transcript.words) {
        const [, when, node, what, message, other] = /^(.*): (\w) (sends|receives) (\w+) (?:to|from) (\w)/.exec(says) ?? [];
        if (!when) continue;
        const event = `${when}: ${node} ${what} ${message}`;
        const last = events.at(-1);
        if (what === "sends" && last?.says === event) {
            sent.set(`${message} ${node} ${other}`, last);
            continue;
        }
        const causes = [events.findLast((one) => one.node === node), what === "receives" && sent.get(`${message} ${other} ${node}`)].filter((one) => !!one);
        const vector = nodes.map(({ name }, i) => Math.max(0, ...causes.map(({ vector }) => vector[i])) + (name === node ? 1 : 0));
        const stamped = { record, node, says: event, lamport: 1 + Math.max(0, ...causes.map(({ lamport }) => lamport)), vector };
        events.push(stamped);
        if (what === "sends") sent.set(`${message} ${node} ${other}`, stamped);
    }
    return events;
}

/** Asks which timestamp a node's Lamport clock gives to a receipt. @type {Fresh["ask"]} */
function freshLamport(engine, seed) {
    const run = new FreshRun(engine, "causal-broadcast", seed, { messages: 1, senders: 2, apart: 15 });
    const events = freshStamps(run.view);
    // The first receipts are too easy.
    const late = events.filter(({ says, lamport }) => says.includes(" receives ") && lamport > 3);
    if (late.length === 0 || new Set(events.map(({ says }) => says)).size < events.length) return null;
    const { record, says, lamport } = late[seed % late.length];
    const [, when, node, message] = /^(.*): (\w) receives (\w+)$/.exec(says) ?? [];
    return {
        question: `Every node has a Lamport clock, initially 0. What is the timestamp of the circled event, in which ${node} receives ${message} at ${when}?`,
        note: FRESH_EVENTS,
        shows: [freshPicture(run.picture(), "The run", record)],
        kind: "one",
        // The position of the correct choice varies with the seed.
        choices: [0, 1, 2, 3, 4].map((by) => String(Math.max(1, lamport - (seed % 5)) + by)),
        answer: [String(lamport)],
        proof: [make("p", {}, "The recipient takes the maximum of its counter and the message’s timestamp, and then adds 1. The table shows the timestamp of every event."),
            freshTable(["event", "timestamp"], events.map(({ says, lamport }) => [says, lamport]))],
        address: run.view.address,
    };
}

/** Writes a vector timestamp. @param {number[]} vector */
function freshVector(vector) {
    return `⟨${vector.join(",")}⟩`;
}

/** Returns the right vector and up to four similar ones, sorted. @param {number[]} right @param {number} seed */
function freshVectorChoices(right, seed) {
    // The choices surround a neighbour of the right vector, so that the one in the middle is no better guess than the others.
    const around = (/** @type {number[]} */ vector) => [vector, ...vector.flatMap((_, i) => [1, -1].map((by) => vector.with(i, vector[i] + by)))]
        .filter((other) => other.every((entry) => entry >= 0));
    const centres = around(right);
    return [...new Set([right, ...around(centres[seed % centres.length]), ...centres].map(freshVector))].slice(0, 5).sort();
}

/** Asks which events of a diagram happened before a given one. @type {Fresh["ask"]} */
function freshVectors(engine, seed) {
    const run = new FreshRun(engine, "causal-broadcast", seed, { messages: 1, senders: 2, apart: 15 });
    const events = freshStamps(run.view);
    const happened = (/** @type {Stamped} */ before, /** @type {Stamped} */ after) => before.vector.every((entry, i) => entry <= after.vector[i]);
    // Only earlier events at other nodes are offered, because the others are too easy.
    const tasks = events.flatMap((target, at) => {
        const chosen = events.slice(0, at).filter(({ node }) => node !== target.node).slice(-5);
        const before = chosen.filter((event) => happened(event, target));
        return chosen.length >= 4 && before.length > 0 && before.length < chosen.length ? [{ target, chosen, before }] : [];
    });
    if (tasks.length === 0 || new Set(events.map(({ says }) => says)).size < events.length) return null;
    const { target, chosen, before } = tasks[seed % tasks.length];
    return {
        question: `Which of the events below happened before the circled event, “${target.says}”, in the sense of the happens-before relation?`,
        note: `${FRESH_EVENTS} Each event that you select gets a dashed circle.`,
        shows: [freshPicture(run.picture(), "The run", target.record, chosen)],
        kind: "some",
        choices: chosen.map(({ says }) => says),
        answer: before.map(({ says }) => says),
        proof: [make("p", {}, "One event happened before another if a path leads from the first to the second, down the lifelines and along the arrows. In that case, no entry of the first event’s vector timestamp exceeds the corresponding entry of the second’s."),
            freshTable(["event", "vector timestamp"], [...chosen, target].map(({ says, vector }) => [says, freshVector(vector)]))],
        address: run.view.address,
    };
}

/** Asks for the vector timestamp of a receive event in a diagram. @type {Fresh["ask"]} */
function freshVectorTimestamp(engine, seed) {
    const run = new FreshRun(engine, "causal-broadcast", seed, { messages: 1, senders: 2, apart: 15 });
    const events = freshStamps(run.view);
    const late = events.filter(({ says, vector }) => says.includes(" receives ") && vector.every((entry) => entry > 0));
    if (late.length === 0 || new Set(events.map(({ says }) => says)).size < events.length) return null;
    const { record, says, vector } = late[seed % late.length];
    const [, when, node, message] = /^(.*): (\w) receives (\w+)$/.exec(says) ?? [];
    return {
        question: `Every node has a vector clock with entries for A, B and C, all initially 0. What is the timestamp of the circled event, in which ${node} receives ${message} at ${when}?`,
        note: FRESH_EVENTS,
        shows: [freshPicture(run.picture(), "The run", record)],
        kind: "one",
        choices: freshVectorChoices(vector, seed),
        answer: [freshVector(vector)],
        proof: [make("p", {}, "The recipient takes the element-wise maximum of its own vector and the message’s, and then adds 1 to its own entry. The table shows the timestamp of every event."),
            freshTable(["event", "timestamp"], events.map(({ says, vector }) => [says, freshVector(vector)]))],
        address: run.view.address,
    };
}

/** Asks which messages a FIFO link has delivered when some have overtaken others. @type {Fresh["ask"]} */
function freshDelivered(engine, seed) {
    const run = new FreshRun(engine, "fifo-link", seed, { messages: 4 });
    const { scenes } = run.view.stages[0];
    // A moment after which a message waits for an earlier one. Several scenes can have the same time.
    const moments = scenes.filter(({ node, waits, at }, i) => waits.length > 0 && scenes.findLastIndex((other) => other.node === node && other.at === at) === i);
    if (moments.length === 0) return null;
    const { node, has, waits, at } = moments[seed % moments.length];
    const name = run.view.nodes[node].name;
    const prediction = run.predict();
    if (!prediction) return null;
    const { words, times } = prediction.picture;
    const last = words.findLast(([, says], i) => says.includes(`: ${name} receives `) && times[i] <= at);
    const [, when, message] = /^(.*): \w receives (\w+)/.exec(last?.[1] ?? "") ?? [];
    if (!last) return null;
    const choices = [...new Set(words.flatMap(([, says]) => /: A sends (\w+) to /.exec(says)?.[1] ?? []))];
    return {
        question: `A sends messages to ${name} over a FIFO link. In the circled event, ${name} receives ${message} at ${when}. Which messages, if any, has ${name} delivered once it has handled this event?`,
        shows: [freshPicture(prediction.picture, "The run, without the deliveries", last[0])],
        kind: "some",
        choices,
        answer: has,
        proof: [make("p", {}, `${name} is still holding ${new Intl.ListFormat("en-GB").format(waits)} in its buffer, because it delivers a message only after all those that A sent before it.`), freshPicture(run.picture(), "The whole run")],
        address: run.view.address,
    };
}

/** Asks for the delivery order of a causal broadcast, like the lab's "Predict" mode. @type {Fresh["ask"]} */
function freshCausalOrder(engine, seed) {
    const run = new FreshRun(engine, "causal-broadcast", seed, { messages: 2, apart: 15 });
    const prediction = run.predict();
    if (!prediction) return null;
    return {
        question: "The nodes use causal broadcast. In what order does B deliver the messages? Select them in that order.",
        shows: [freshPicture(prediction.picture, "The run, without the deliveries")],
        kind: "order",
        choices: prediction.choices,
        answer: prediction.answer,
        proof: [freshPicture(run.picture(), "The whole run")],
        address: run.view.address,
    };
}

/** Asks in which order a total order broadcast delivers messages with given Lamport timestamps. @type {Fresh["ask"]} */
function freshTotalOrder(engine, seed) {
    const run = new FreshRun(engine, "lamport-total-order", seed, { messages: 2, apart: 15 });
    const stamps = run.view.transcript.words.flatMap(([record, says]) => {
        const [, node, message] = / (\w) is asked to broadcast (\w+)/.exec(says) ?? [];
        if (!message) return [];
        const stamp = new RegExp(`Message\\((\\d+), "${message}"\\)`).exec(freshState(run.look(record)))?.[1];
        return [[message, node, stamp ?? ""]];
    });
    const prediction = run.predict();
    if (!prediction || stamps.length < 3 || stamps.some(([, , stamp]) => stamp === "")) return null;
    return {
        question: "The nodes use total order broadcast based on Lamport clocks, and the table shows each message’s timestamp. In what order do the nodes deliver the messages? Select them in that order.",
        shows: [freshPicture(prediction.picture, "The run, without the deliveries"), freshTable(["message", "broadcast by", "timestamp"], stamps)],
        kind: "order",
        choices: stamps.map(([message]) => message).sort(),
        answer: prediction.answer,
        proof: [make("p", {}, "Messages are delivered in timestamp order, with ties broken by the sender’s name. The real time at which they were sent does not matter."), freshPicture(run.picture(), "The whole run")],
        address: run.view.address,
    };
}

/** Asks which vector a message of a causal broadcast carries. @type {Fresh["ask"]} */
function freshDependencies(engine, seed) {
    const run = new FreshRun(engine, "causal-broadcast", seed, { messages: 2, senders: 3, apart: 15 });
    const requests = run.view.transcript.words.filter(([, says]) => / is asked to broadcast /.test(says));
    const [record, says] = requests[Math.max(2, seed % requests.length)];
    const [, node, message] = / (\w) is asked to broadcast (\w+)/.exec(says) ?? [];
    const [, carried] = new RegExp(`\\("${message}", PerNode\\(\\[([\\d, ]+)\\]\\)\\)`).exec(freshState(run.look(record))) ?? [];
    if (!carried) return null;
    const right = carried.split(", ").map(Number);
    return {
        question: `The nodes use causal broadcast. In the circled event, ${node} broadcasts ${message}. Which vector of dependencies does the message carry?`,
        note: `The entries are for A, B and C. ${node}’s own entry counts its earlier broadcasts.`,
        shows: [freshPicture(run.picture(), "The run", record)],
        kind: "one",
        choices: freshVectorChoices(right, seed),
        answer: [freshVector(right)],
        proof: [make("p", {}, `The entry for each other node counts the messages from that node that ${node} had delivered before the circled event. ${node}’s own entry counts the messages that it had already broadcast.`)],
        address: run.view.address,
    };
}

/** Asks whether a register's history is linearizable. The checker provides the answer. @type {Fresh["ask"]} */
function freshHistory(engine, seed) {
    // A small generator, so that a seed always gives the same history.
    let state = seed + 1;
    const draw = (/** @type {number} */ below) => {
        state = (state * 48_271) % 2_147_483_647;
        return state % below;
    };
    /** @type {{ client: number, value: number, writes: boolean, from: number, to: number, at: number }[]} */
    const blocks = [];
    for (const client of [0, 1, 2]) {
        let to = 0;
        for (let from = 1 + draw(8); from < 32; from = to + 2 + draw(8)) {
            to = from + 5 + draw(9);
            const writes = client === 0;
            blocks.push({ client, value: writes ? blocks.length + 1 : 0, writes, from, to, at: from + draw(to - from) });
        }
    }
    // Each read returns the value of the register at a moment during the read. In every second history, some results are
    // changed.
    const writes = blocks.filter((block) => block.writes);
    const reads = blocks.filter((block) => !block.writes);
    for (const read of reads) read.value = writes.findLast(({ at }) => at < read.at)?.value ?? 0;
    const judge = () => engine.ask({ Judge: { blocks: blocks.map(({ at, ...block }) => block) } });
    let judgement = judge();
    for (let tries = 0; seed % 2 === 1 && judgement.linearizable; tries += 1) {
        if (tries === 50) return null;
        reads[draw(reads.length)].value = draw(writes.length + 1);
        judgement = judge();
    }
    const { linearizable, order, misfit } = judgement;
    const says = (/** @type {typeof blocks[0]} */ { writes, value }) => `${writes ? "write" : "read"} ${value}`;
    const lanes = [0, 1, 2].map((client) => make("div", { class: "lab-lane", role: "group", "aria-label": `Client ${client + 1}` },
        ...blocks.filter((block) => block.client === client).map((block) => {
            const box = make("span", { class: "lab-block", "data-place": "", role: "img", "aria-label": `${says(block)}, from ${block.from} to ${block.to}` }, says(block));
            box.style.left = `${block.from * 2.2}%`;
            box.style.width = `${(block.to - block.from) * 2.2}%`;
            return box;
        })));
    const why = misfit === null
        ? `The operations could have taken effect in this order: ${order.map((/** @type {[number, number]} */ [block]) => says(blocks[block])).join(", ")}.`
        : `Client ${blocks[misfit].client + 1}’s “${says(blocks[misfit])}” cannot have taken effect at any moment between its start and its end.`;
    return {
        question: "Three clients share a register whose initial value is 0. Is this history linearizable?",
        note: "Each row shows the operations of one client, with client 1 at the top. Time runs from left to right.",
        shows: [make("div", { class: "lab-lanes" }, ...lanes)],
        kind: "one",
        choices: ["Yes", "No"],
        answer: [linearizable ? "Yes" : "No"],
        proof: [make("p", {}, why)],
    };
}

/** @type {Fresh[]} */
const FRESH = [
    { id: "fresh-fifo-delivered", page: "ch02-models/2.4-fifo-links", see: "what-a-fifo-link-guarantees", chapter: "models", lab: "fifo-link", ask: freshDelivered },
    { id: "fresh-lamport", page: "ch04-broadcast/4.1-logical-time", see: "the-code-of-the-lamport-clock", chapter: "broadcasts", lab: "causal-broadcast", live: "ch04-broadcast/4.3-ordering", ask: freshLamport },
    { id: "fresh-vectors", page: "ch04-broadcast/4.1-logical-time", see: "comparing-vectors", chapter: "broadcasts", lab: "causal-broadcast", live: "ch04-broadcast/4.3-ordering", ask: freshVectors },
    { id: "fresh-vector-timestamp", page: "ch04-broadcast/4.1-logical-time", see: "vector-clocks", chapter: "broadcasts", lab: "causal-broadcast", live: "ch04-broadcast/4.3-ordering", ask: freshVectorTimestamp },
    { id: "fresh-causal-order", page: "ch04-broadcast/4.3-ordering", see: "the-answer-after-the-question-causal-broadcast", chapter: "broadcasts", lab: "causal-broadcast", ask: freshCausalOrder },
    { id: "fresh-dependencies", page: "ch04-broadcast/4.3-ordering", see: "the-answer-after-the-question-causal-broadcast", chapter: "broadcasts", lab: "causal-broadcast", ask: freshDependencies },
    { id: "fresh-total-order", page: "ch04-broadcast/4.3-ordering", see: "one-order-for-all-lamport-clocks", chapter: "broadcasts", lab: "lamport-total-order", ask: freshTotalOrder },
    { id: "fresh-candidates", page: "ch06-consensus/6.2-raft", see: "who-may-win", chapter: "consensus", lab: "raft", ask: freshCandidates },
    { id: "fresh-committed", page: "ch06-consensus/6.2-raft", see: "own-term", chapter: "consensus", lab: "raft", ask: freshCommitted },
    { id: "fresh-history", page: "ch07-replica-consistency/7.2-linearizability", see: "how-a-checker-decides", chapter: "register", lab: "linearizable", ask: freshHistory },
];

/** Returns whether an arrow passes through the start of another one, so that it seems to begin there too. @param {Task} task */
function freshIsAmbiguous({ shows }) {
    const paths = shows.flatMap((part) => (part instanceof Element ? [...part.querySelectorAll("path.run-way")] : []));
    const arrows = paths.map((path) => (path.getAttribute("d")?.match(/-?[\d.]+/g) ?? []).map(Number)).filter((ends) => ends.length === 4);
    return arrows.some(([x1, y1, x2, y2]) =>
        arrows.some(([x, y]) => Math.min(x1, x2) + 10 < x && x < Math.max(x1, x2) - 10 && Math.abs(y1 + ((y2 - y1) * (x - x1)) / (x2 - x1) - y) < 4));
}

/** Loads the engine and generates a question of this kind. @param {Fresh} fresh @returns {Promise<Task>} */
async function freshTask({ ask, chapter }) {
    const engine = await labEngine(chapter);
    for (let tries = 0; tries < 50; tries += 1) {
        const task = ask(engine, Math.floor(Math.random() * 1e6));
        // The last attempts accept any picture, rather than ask nothing.
        if (task && (tries >= 30 || !freshIsAmbiguous(task))) return task;
        // Yields between attempts, so that the page stays responsive.
        await new Promise((resolve) => setTimeout(resolve));
    }
    throw new Error("none of the runs that were tried was suitable");
}
