// @ts-check
// Generated questions: each uses a run with a new seed, and the real code computes the answer.

/**
 * @typedef {object} Fresh
 * @property {string} id
 * @property {string} page the page that explains it
 * @property {string} chapter the module of the labs that knows the answer
 * @property {string} lab
 * @property {string} [live] the page on which the lab is, if it is another one
 * @property {(engine: LabEngine, seed: number) => Task | null} ask generates a question, or null if the seed is unsuitable
 */

/**
 * @typedef {object} Task
 * @property {string} question
 * @property {Node[]} shows the pictures or tables that the question is about
 * @property {"one" | "order" | "some"} kind whether the answer is one of the choices, several in their order, or any number of them
 * @property {string[]} choices
 * @property {string[]} answer
 * @property {Node[]} proof the whole run, or another explanation of the answer
 * @property {string} [address] the run, as the lab opens it
 */

/** A run of a lab: its engine, and the state that it is in. */
class FreshRun {
    /**
     * @param {LabEngine} engine @param {string} lab @param {number} seed
     * @param {Record<string, number>} parameters
     */
    constructor(engine, lab, seed, parameters) {
        this.engine = engine;
        /** @type {View} */
        this.view = engine.ask({ Open: { lab, address: null, prefix: "review" } }).view;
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
        return this.engine.ask({ Do: { state, action, prefix: "review" } });
    }

    /** Returns a node's state after an event, line by line. @param {number} record @returns {Detail} */
    look(record) {
        return this.engine.ask({ Look: { state: this.view.state, record } });
    }

    /** @returns {Prediction | null} */
    predict() {
        return this.engine.ask({ Predict: { state: this.view.state, prefix: "review" } });
    }
}

/** Renders a run as a picture and in words. @param {Picture} picture @param {string} name */
function freshPicture({ svg, words }, name) {
    const list = make("ol", {}, ...words.map(([, says]) => make("li", {}, says)));
    return make("figure", { class: "run" },
        make("div", { class: "run-box", tabIndex: 0, role: "region", "aria-label": name }, labSvg(svg)),
        make("details", {}, make("summary", {}, "The same in words"), list));
}

/**
 * Creates a table with a header row. @param {string[]} head @param {(string | number)[][]} rows
 */
function freshTable(head, rows) {
    return make("table", {},
        make("thead", {}, make("tr", {}, ...head.map((cell) => make("th", {}, cell)))),
        make("tbody", {}, ...rows.map((row) => make("tr", {}, ...row.map((cell) => make("td", {}, String(cell)))))));
}

/** Returns a node's state after an event, in one line. @param {Detail} detail */
function freshState({ lines }) {
    return lines.filter(({ is }) => is !== "gone").map(({ text }) => text.trim()).join(" ");
}

/**
 * An event of a run, with the timestamps of logical clocks: a receipt, or the sending of a message, which may go to several nodes.
 * @typedef {{ node: string, says: string, lamport: number, vector: number[] }} Stamped
 */

/** Returns the events of a run, with the timestamps that a Lamport clock and a vector clock give them. @param {View} view @returns {Stamped[]} */
function freshStamps({ nodes, picture }) {
    /** @type {Stamped[]} */
    const events = [];
    /** The send event of each packet. @type {Map<string, Stamped>} */
    const sent = new Map();
    for (const [, says] of picture.words) {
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
        const stamped = { node, says: event, lamport: 1 + Math.max(0, ...causes.map(({ lamport }) => lamport)), vector };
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
    if (late.length === 0) return null;
    const { says, lamport } = late[seed % late.length];
    const [, when, node, message] = /^(.*): (\w) receives (\w+)$/.exec(says) ?? [];
    return {
        question: `Every node has a Lamport clock, which is 0 at first. Only sendings and receipts are events, and a message that is sent to two nodes at once is a single event. Which timestamp does ${node} give to the receipt of ${message} at ${when}?`,
        shows: [freshPicture(run.view.picture, "The run")],
        kind: "one",
        // The position of the correct choice varies with the seed.
        choices: [0, 1, 2, 3, 4].map((by) => String(Math.max(1, lamport - (seed % 5)) + by)),
        answer: [String(lamport)],
        proof: [make("p", {}, "A receipt gets 1 more than the greater of two numbers: the receiver’s counter, and the timestamp of the sending. These are all timestamps:"),
            freshTable(["event", "timestamp"], events.map(({ says, lamport }) => [says, lamport]))],
        address: run.view.address,
    };
}

/** Asks which events happened before a given event, by their vector timestamps. @type {Fresh["ask"]} */
function freshVectors(engine, seed) {
    const run = new FreshRun(engine, "causal-broadcast", seed, { messages: 1, senders: 3, apart: 15 });
    const events = freshStamps(run.view);
    const text = (/** @type {Stamped} */ { vector }) => `⟨${vector.join(",")}⟩`;
    const happened = (/** @type {Stamped} */ before, /** @type {Stamped} */ after) => before.vector.every((entry, i) => entry <= after.vector[i]);
    // Two to four of the events offered happened before the target.
    const count = 2 + (seed % 3);
    const tasks = events.flatMap((target) => {
        const others = events.filter((event) => event !== target);
        const chosen = [...others.filter((event) => happened(event, target)).slice(-count), ...others.filter((event) => !happened(event, target)).slice(0, 6 - count)];
        return chosen.length === 6 ? [{ target, chosen }] : [];
    });
    if (tasks.length === 0) return null;
    const { target, chosen } = tasks[seed % tasks.length];
    // Shuffles the events, so that their order gives nothing away.
    const place = (/** @type {Stamped} */ { vector }) => vector.reduce((sum, entry) => (sum * 31 + entry) % 101, seed);
    chosen.sort((a, b) => place(a) - place(b));
    const letters = ["a", "b", "c", "d", "e", "f"];
    return {
        question: `The vector clocks of A, B and C have given these timestamps to six events, and ${text(target)} to the event x. Which of the six happened before x?`,
        shows: [freshTable(["event", "timestamp"], chosen.map((event, i) => [letters[i], text(event)]))],
        kind: "some",
        choices: letters,
        answer: letters.filter((_, i) => happened(chosen[i], target)),
        proof: [make("p", {}, "An event happened before x if no entry of its vector is greater than the same entry of x. These were the events:"),
            freshTable(["event", "timestamp", "what happened"], [...chosen, target].map((event, i) => [letters[i] ?? "x", text(event), event.says])),
            freshPicture(run.view.picture, "The whole run")],
        address: run.view.address,
    };
}

/** Asks which messages a FIFO link has delivered when some have overtaken others. @type {Fresh["ask"]} */
function freshDelivered(engine, seed) {
    const run = new FreshRun(engine, "fifo-link", seed, { messages: 4 });
    const { scenes } = run.view.stages[0];
    // A moment at which a message waits for an earlier one.
    const moments = scenes.filter(({ waits }) => waits.length > 0);
    if (moments.length === 0) return null;
    const { node, has, waits, at } = moments[seed % moments.length];
    const name = run.view.nodes[node].name;
    const received = run.view.picture.words.flatMap(([, says], i) => {
        const message = new RegExp(`: ${name} receives (\\w+) from`).exec(says)?.[1];
        return message && run.view.picture.times[i] <= at ? [message] : [];
    });
    const choices = [...new Set(received)];
    const sent = new Set(run.view.picture.words.flatMap(([, says]) => / is asked: send (\w+)/.exec(says)?.[1] ?? []));
    return {
        question: `Over a FIFO link, A sends ${[...sent].join(", ")} to ${name}, in this order. So far, ${name} has received: ${received.join(", ")}. Which of them has it delivered?`,
        shows: [],
        kind: "some",
        choices: choices.sort(),
        answer: has,
        proof: [make("p", {}, `In the buffer: ${waits.join(", ")}. A message waits there until all earlier ones have been delivered.`), freshPicture(run.view.picture, "The whole run")],
        address: run.view.address,
    };
}

/** Asks for the delivery order of a causal broadcast, like the lab's "Predict" mode. @type {Fresh["ask"]} */
function freshCausalOrder(engine, seed) {
    const run = new FreshRun(engine, "causal-broadcast", seed, { messages: 2, apart: 15 });
    const prediction = run.predict();
    if (!prediction) return null;
    return {
        question: "In which order does B deliver the messages of this causal broadcast? Choose them one after the other.",
        shows: [freshPicture(prediction.picture, "The run, without the deliveries")],
        kind: "order",
        choices: prediction.choices,
        answer: prediction.answer,
        proof: [freshPicture(run.view.picture, "The whole run")],
        address: run.view.address,
    };
}

/** Asks in which order a total order broadcast delivers messages with given Lamport timestamps. @type {Fresh["ask"]} */
function freshTotalOrder(engine, seed) {
    const run = new FreshRun(engine, "lamport-total-order", seed, { messages: 2, apart: 15 });
    const stamps = run.view.picture.words.flatMap(([record, says]) => {
        const [, node, message] = / (\w) is asked: broadcast (\w+)/.exec(says) ?? [];
        if (!message) return [];
        const stamp = new RegExp(`Message\\((\\d+), "${message}"\\)`).exec(freshState(run.look(record)))?.[1];
        return [[message, node, stamp ?? ""]];
    });
    const answer = run.predict()?.answer;
    if (!answer || stamps.length < 3 || stamps.some(([, , stamp]) => stamp === "")) return null;
    return {
        question: "A total order broadcast by Lamport clocks has given the messages these timestamps. In which order does every node deliver them? Choose them one after the other.",
        shows: [freshTable(["message", "broadcast by", "timestamp"], stamps)],
        kind: "order",
        choices: stamps.map(([message]) => message).sort(),
        answer,
        proof: [make("p", {}, "The timestamps decide, and if two are equal, the names of the nodes. The order of time does not matter."), freshPicture(run.view.picture, "The whole run")],
        address: run.view.address,
    };
}

/** Asks which vector a message of a causal broadcast carries. @type {Fresh["ask"]} */
function freshDependencies(engine, seed) {
    const run = new FreshRun(engine, "causal-broadcast", seed, { messages: 2, senders: 3, apart: 15 });
    const requests = run.view.picture.words.filter(([, says]) => / is asked: broadcast /.test(says));
    const [record, says] = requests[Math.max(2, seed % requests.length)];
    const [, node, message] = / (\w) is asked: broadcast (\w+)/.exec(says) ?? [];
    const [, carried] = new RegExp(`\\("${message}", PerNode\\(\\[([\\d, ]+)\\]\\)\\)`).exec(freshState(run.look(record))) ?? [];
    if (!carried) return null;
    const right = carried.split(", ").map(Number);
    const text = (/** @type {number[]} */ vector) => `⟨${vector.join(",")}⟩`;
    // Each wrong choice has one entry that is off by one.
    const others = right.flatMap((_, i) => [1, -1].map((by) => right.map((entry, j) => (i === j ? entry + by : entry))));
    const choices = [...new Set([right, ...others.filter((vector) => vector.every((entry) => entry >= 0))].map(text))];
    return {
        question: `${node} broadcasts ${message}. Which dependencies does the message carry, with entries for A, B and C? (Its own entry counts the messages that ${node} has broadcast before.)`,
        shows: [freshPicture(run.view.picture, "The run")],
        kind: "one",
        choices: choices.slice(0, 5).sort(),
        answer: [text(right)],
        proof: [make("p", {}, `${node} had delivered that many messages of the other nodes, and had broadcast that many itself.`)],
        address: run.view.address,
    };
}

/** Returns the logs of five nodes while a leader copies its entries, all of one term; `null` if the logs are never different. @param {LabEngine} engine @param {number} seed */
function freshLogs(engine, seed) {
    const run = new FreshRun(engine, "raft", seed, { nodes: 5, messages: 2, senders: 2 });
    const names = run.view.nodes.map(({ name }) => name);
    const logs = names.map(() => /** @type {string[]} */ ([]));
    const roles = names.map(() => /** @type {string | null} */ (null));
    /** @type {{ record: number, leader: string, logs: string[][] }[]} */
    const moments = [];
    for (const { record, node, has, role } of run.view.stages[0].scenes) {
        logs[node] = has;
        roles[node] = role;
        const leader = roles.indexOf("leader");
        const lengths = new Set(logs.filter((_, i) => i !== leader).map((log) => log.length));
        if (leader >= 0 && lengths.size > 1) moments.push({ record, leader: names[leader], logs: [...logs] });
    }
    if (moments.length === 0) return null;
    const moment = moments[seed % moments.length];
    const terms = new Set(String(engine.ask({ Board: { state: run.view.state, records: moment.record + 1 } })).match(/of term \d+/g));
    return terms.size === 1 ? { run, names, ...moment } : null;
}

/** Asks which nodes can win an election, and finds the answer by making each a candidate. @type {Fresh["ask"]} */
function freshCandidates(engine, seed) {
    const found = freshLogs(engine, seed);
    if (!found) return null;
    const { run, names, record, leader, logs } = found;
    const start = run.after(run.view.state, { TakeOver: record });
    const before = new Set(start.pending.map(({ id }) => id));
    const wins = (/** @type {string} */ name) => {
        const timer = start.pending.find(({ id }) => id.startsWith(`${name}~Election`));
        if (!timer) return false;
        let view = run.after(start.state, { Move: { Take: timer.id } });
        // The requests for votes, then the answers.
        for (const kind of [/vote in term/, /(yes|no), term/]) {
            const packets = view.pending.filter(({ id, says }) => !before.has(id) && kind.test(says));
            if (packets.length > 0) view = run.after(view.state, { Moves: packets.map(({ id }) => ({ Take: id })) });
        }
        return view.stages[0].scenes.findLast(({ node }) => names[node] === name)?.role === "leader";
    };
    const others = names.filter((name) => name !== leader);
    return {
        question: `${leader} leads, and is copying its log to the other nodes. All entries are of the same term. Now another node stands for election, and all nodes hear of it. Which nodes would win?`,
        shows: [freshTable(["node", "log"], names.map((name, i) => [name, logs[i].join(", ") || "empty"]))],
        kind: "some",
        choices: others,
        answer: others.filter(wins),
        proof: [make("p", {}, "A node votes only for a candidate whose log is at least as long as its own, since the last terms are equal. A candidate needs three of five votes, and one is its own.")],
        address: run.view.address,
    };
}

/** Asks how many entries a leader has committed after an acknowledgement. @type {Fresh["ask"]} */
function freshCommitted(engine, seed) {
    const run = new FreshRun(engine, "raft", seed, { nodes: 5, messages: 2, senders: 2 });
    const names = run.view.nodes.map(({ name }) => name);
    const answers = run.view.picture.words.filter(([, says]) => / receives "?has \d+, term/.test(says));
    for (let i = 0; i < answers.length; i += 1) {
        const [record, says] = answers[(seed + i) % answers.length];
        const leader = /: (\w) receives/.exec(says)?.[1] ?? "";
        const state = freshState(run.look(record));
        const acknowledged = [...state.matchAll(/acked_length: (\d+)/g)].map(([, length]) => Number(length));
        const committed = /commit_length: (\d+)/.exec(state)?.[1];
        const terms = new Set(state.match(/(?<=(Entry \{ |current_)term: )\d+/g));
        // If all answers are equal, the question is too easy. The same holds for zero, which is frequent.
        const isDull = new Set(acknowledged).size < 2 || (committed === "0" && seed % 5 > 0);
        if (committed === undefined || acknowledged.length !== names.length || terms.size !== 1 || isDull) continue;
        const most = Math.max(...acknowledged);
        return {
            question: `${leader} leads five nodes, and all entries are of its own term. So many entries were acknowledged by each node, ${leader} itself included. How many entries has ${leader} committed?`,
            shows: [freshTable(["node", "entries acknowledged"], names.map((name, i) => [name, acknowledged[i]]))],
            kind: "one",
            choices: Array.from({ length: most + 1 }, (_, i) => String(i)),
            answer: [committed],
            proof: [make("p", {}, "An entry is committed once three of the five nodes have acknowledged it.")],
            address: run.view.address,
        };
    }
    return null;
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
        ? `The operations could have happened one after the other: ${order.map((/** @type {[number, number]} */ [block]) => says(blocks[block])).join(", ")}.`
        : `Between its beginning and its end, there is no moment at which “${says(blocks[misfit])}” of client ${blocks[misfit].client + 1} could have happened.`;
    return {
        question: "Three clients use one register, which holds 0 at first. Is this history linearizable?",
        shows: [make("div", { class: "lab-lanes" }, ...lanes)],
        kind: "one",
        choices: ["Yes", "No"],
        answer: [linearizable ? "Yes" : "No"],
        proof: [make("p", {}, why)],
    };
}

/** @type {Fresh[]} */
const FRESH = [
    { id: "fresh-fifo-delivered", page: "ch02-models/2.4-fifo-links", chapter: "models", lab: "fifo-link", ask: freshDelivered },
    { id: "fresh-lamport", page: "ch04-broadcast/4.1-logical-time", chapter: "broadcasts", lab: "causal-broadcast", live: "ch04-broadcast/4.3-broadcast-algorithms", ask: freshLamport },
    { id: "fresh-vectors", page: "ch04-broadcast/4.1-logical-time", chapter: "broadcasts", lab: "causal-broadcast", live: "ch04-broadcast/4.3-broadcast-algorithms", ask: freshVectors },
    { id: "fresh-causal-order", page: "ch04-broadcast/4.3-broadcast-algorithms", chapter: "broadcasts", lab: "causal-broadcast", ask: freshCausalOrder },
    { id: "fresh-dependencies", page: "ch04-broadcast/4.3-broadcast-algorithms", chapter: "broadcasts", lab: "causal-broadcast", ask: freshDependencies },
    { id: "fresh-total-order", page: "ch04-broadcast/4.3-broadcast-algorithms", chapter: "broadcasts", lab: "lamport-total-order", ask: freshTotalOrder },
    { id: "fresh-candidates", page: "ch06-consensus/6.2-raft", chapter: "consensus", lab: "raft", ask: freshCandidates },
    { id: "fresh-committed", page: "ch06-consensus/6.2-raft", chapter: "consensus", lab: "raft", ask: freshCommitted },
    { id: "fresh-history", page: "ch07-replica-consistency/7.2-linearizability", chapter: "register", lab: "linearizable", ask: freshHistory },
];

/** Loads the engine and generates a question of this kind. @param {Fresh} fresh @returns {Promise<Task>} */
async function freshTask({ ask, chapter }) {
    const engine = await labEngine(chapter);
    for (let tries = 0; tries < 50; tries += 1) {
        const task = ask(engine, Math.floor(Math.random() * 1e6));
        if (task) return task;
        // Yields between attempts, so that the page stays responsive.
        await new Promise((resolve) => setTimeout(resolve));
    }
    throw new Error("no run was found that is worth a question");
}
