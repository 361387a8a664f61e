// @ts-check
// Generated questions on Raft's logs. Each steers five real nodes through several terms, and takes its answer from them.
/* global FreshRun, freshFigure, freshState, freshTable, labSvg, make */
/* exported freshCandidates, freshCommitted */

/** A run of Raft in which a seed decides who stands for election, and which nodes hear from a leader. */
class FreshCluster {
    static VOTING = /vote in term|(yes|no), term/;
    /** All but the messages that nodes forward to a leader, which would put them into a log twice. */
    static REPLICATING = /: (append|heartbeat|ack|refuses)/;

    /** @param {LabEngine} engine @param {number} seed */
    constructor(engine, seed) {
        this.run = new FreshRun(engine, "raft", seed, { nodes: 5, messages: 1, senders: 1 });
        this.run.do({ TakeOver: null });
        this.names = this.run.view.nodes.map(({ name }) => name);
        this.random = seed + 1;
        this.messages = 0;
    }

    /** Draws a number from `least` to `most`. @param {number} least @param {number} most */
    draw(least, most) {
        for (let round = 0; round < 2; round += 1) this.random = (this.random * 48_271) % 2_147_483_647;
        return least + (this.random % (most - least + 1));
    }

    /** Draws this many nodes other than one. @param {number} count @param {string} [except] */
    some(count, except) {
        const rest = this.names.filter((name) => name !== except);
        return Array.from({ length: count }, () => rest.splice(this.draw(0, rest.length - 1), 1)[0]);
    }

    /** Returns the packets in flight. */
    packets() {
        return this.run.view.pending.filter(({ id }) => id.includes(">"));
    }

    /**
     * Lets a group exchange packets of one kind until there is no more to say, and loses all others.
     * @param {string[]} group @param {RegExp} kind @returns {string[]} the packets that have arrived, in words
     */
    exchange(group, kind) {
        const arrives = (/** @type {{ id: string, says: string }} */ it) => kind.test(it.says) && group.includes(it.id[0]) && group.includes(it.id[2]);
        const arrived = [];
        for (let packets = this.packets(); packets.length > 0; packets = this.packets()) {
            arrived.push(...packets.filter(arrives).map(({ says }) => says));
            this.run.do({ Moves: packets.map((it) => (arrives(it) ? { Take: it.id } : { Drop: it.id })) });
        }
        return arrived;
    }

    /** Lets the event happen whose name begins like this, and returns whether there is one. @param {string} start */
    take(start) {
        const event = this.run.view.pending.findLast(({ id }) => id.startsWith(start));
        if (event) this.run.do({ Move: { Take: event.id } });
        return Boolean(event);
    }

    /** Lets a node stand for election, and returns those that vote for it. @param {string} name */
    stand(name) {
        const said = this.take(`${name}~Election`) ? this.exchange(this.names, FreshCluster.VOTING) : [];
        const voters = said.filter((says) => says.includes("yes, term")).map((says) => says[0]);
        return this.names.filter((it) => it === name || voters.includes(it));
    }

    /** Lets nodes stand until one of them leads, and returns it. @param {string[]} candidates */
    elect(candidates) {
        return candidates.find((name) => this.stand(name).length > 0 && this.state(name).leads) ?? candidates[0];
    }

    /** Lets a leader append entries, which reach only these followers. @param {string} leader @param {number} count @param {string[]} followers */
    append(leader, count, followers) {
        const node = this.names.indexOf(leader);
        for (let entry = 0; entry < count; entry += 1) {
            this.messages += 1;
            this.run.do({ Ask: [0, { ask: 0, node, peer: node, number: this.messages }] });
            this.take(`?${this.messages}`);
        }
        if (count === 0) this.take(`${leader}~Heartbeat`);
        this.exchange([leader, ...followers], FreshCluster.REPLICATING);
    }

    /** Returns the state of a node. Its log is given by the terms of its entries. @param {string} name */
    state(name) {
        const [record] = this.run.view.transcript.words.findLast(([, says]) => says.includes(`: ${name} `) || says.endsWith(` at ${name}`)) ?? [0];
        const text = freshState(this.run.look(record));
        const numbers = (/** @type {RegExp} */ pattern) => [...text.matchAll(pattern)].map(([, number]) => Number(number));
        return {
            leads: text.includes("current_role: Leader"),
            term: numbers(/current_term: (\d+)/g)[0],
            log: numbers(/\bterm: (\d+)/g),
            committed: numbers(/commit_length: (\d+)/g)[0],
            acknowledged: numbers(/acked_length: (\d+)/g),
        };
    }
}

/** Says how a log ends. @param {number[]} log */
function freshLogEnd(log) {
    return log.length === 0 ? "empty log" : `last term ${log.at(-1)}, length ${log.length}`;
}

/** Asks which nodes can win an election, and finds the answer by making each a candidate. @type {Fresh["ask"]} */
function freshCandidates(engine, seed) {
    const cluster = new FreshCluster(engine, seed);
    const { run, names } = cluster;
    // The first leader gets further than the later ones, so that a long log is often an old one.
    let leader = cluster.elect(cluster.some(1));
    cluster.append(leader, 1, cluster.some(cluster.draw(3, 4), leader));
    cluster.append(leader, cluster.draw(2, 3), cluster.some(cluster.draw(0, 1), leader));
    for (let terms = cluster.draw(1, 2); terms > 0; terms -= 1) {
        leader = cluster.elect(cluster.some(4, leader));
        cluster.append(leader, 1, cluster.some(cluster.draw(1, 2), leader));
    }
    const [logs, start] = [names.map((name) => cluster.state(name).log), run.view];
    if (!cluster.state(leader).leads || new Set(logs.map((log) => log.at(-1))).size < 2) return null;
    /** @type {string[]} */
    const [grid] = engine.ask({ Board: { state: start.state, records: (start.stages[0].scenes.at(-1)?.record ?? 0) + 1 } });
    const elections = names.filter((name) => name !== leader).map((name) => {
        run.view = start;
        return { name, voters: cluster.stand(name), wins: cluster.state(name).leads };
    });
    const reasons = elections.map(({ name, voters, wins }) =>
        make("li", {}, `${name} (${freshLogEnd(logs[names.indexOf(name)])}) gets the ${voters.length > 1 ? "votes" : "vote"} of ${voters.join(", ")}, and ${wins ? "wins" : "loses"}.`));
    return {
        question: `${leader} is the leader. Suppose that one follower’s election timer expires now, and that every node receives its vote request. Which followers would win such an election?`,
        note: "The number below each message is the term of its entry.",
        shows: [freshFigure(labSvg(grid), freshTable(["node", "terms of its entries"], names.map((name, i) => [name, logs[i].join(", ") || "none"])))],
        kind: "some",
        choices: elections.map(({ name }) => name),
        answer: elections.filter(({ wins }) => wins).map(({ name }) => name),
        proof: [
            make("p", {}, "A node votes only for a log that is at least as up to date as its own. The higher last term counts first, and the length only breaks a tie. A candidate needs three votes."),
            make("ul", {}, ...reasons),
        ],
        address: start.address,
    };
}

/** Draws the leader's log once for each node, with the acknowledged entries filled. @param {string[]} names @param {number[]} lengths @param {number[]} log */
function freshAcknowledged(names, lengths, log) {
    const [cell, left] = [36, 50];
    const [width, height] = [left + cell * log.length + 10, cell * names.length + 24];
    const says = names.map((name, i) => `${name}: ${lengths[i]}`).join(", ");
    const head = log.map((term, index) => `<text class="run-name" x="${left + cell * index + 16}" y="14">${term}</text>`);
    const rows = names.flatMap((name, row) => [
        `<text class="run-name" x="22" y="${42 + cell * row}">${name}</text>`,
        ...log.map((_, index) => `<rect x="${left + cell * index}" y="${22 + cell * row}" width="${cell - 4}" height="${cell - 6}" rx="3"
            style="fill: var(--run-packet); fill-opacity: ${index < lengths[row] ? 1 : 0.12}"/>`),
    ]);
    return labSvg(`<svg class="run-svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img"
        aria-label="Entries acknowledged. ${says}"><text class="run-name" x="22" y="14">term</text>${[...head, ...rows].join("")}</svg>`);
}

/** Asks how many entries a new leader has committed. @type {Fresh["ask"]} */
function freshCommitted(engine, seed) {
    const cluster = new FreshCluster(engine, seed);
    const { run, names } = cluster;
    const [first, leader] = cluster.some(2);
    cluster.elect([first]);
    cluster.append(first, cluster.draw(0, 2), names);
    cluster.append(first, cluster.draw(1, 2), [leader]);
    cluster.elect([leader]);
    const before = cluster.state(leader).committed;
    // The old entries reach a majority, which does not commit them. New ones may or may not follow.
    cluster.append(leader, 0, cluster.some(cluster.draw(2, 3), leader));
    for (let entries = cluster.draw(1, 2); entries > 0; entries -= 1) {
        cluster.append(leader, 1, cluster.some(cluster.draw(0, 2), leader));
    }
    const { leads, term, log, committed, acknowledged } = cluster.state(leader);
    if (!leads) return null;
    const held = acknowledged.toSorted((a, b) => b - a)[2];
    const why = log[held - 1] === term
        ? `The last of them is from ${leader}’s own term, so it is committed, and so is everything before it.`
        : `But the last of them is from term ${log[held - 1]}. A leader counts acknowledgements only for entries of its own term, because a later leader could still overwrite an older one.`;
    return {
        question: `${leader} leads five nodes in term ${term}. The entries in its log are from the terms ${log.join(", ")}, and it knew ${before} of them to be committed when it was elected. How many has it committed now?`,
        note: `The filled boxes show the entries that each node, including ${leader}, has acknowledged in this term.`,
        shows: [freshFigure(freshAcknowledged(names, acknowledged, log), freshTable(["node", "entries acknowledged"], names.map((name, i) => [name, acknowledged[i]])))],
        kind: "one",
        choices: Array.from({ length: log.length + 1 }, (_, i) => String(i)),
        answer: [String(committed)],
        proof: [make("p", {}, `A majority has acknowledged ${held} ${held === 1 ? "entry" : "entries"}. ${why}`)],
        address: run.view.address,
    };
}
