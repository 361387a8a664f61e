// The labs of links, the failure detector, broadcasts, quorums and two-phase commit.

import assert from "node:assert/strict";
import { plays } from "../visitor.mjs";

const ORDERING = "ch04-broadcast/4.3-ordering";

/** Goes to the end of the run, and checks the board and the sentence. */
async function endsWith(it, board, sentence) {
    await it.toEnd();
    await it.seesOnBoard(board);
    await it.sees(".lab-says", sentence);
    await it.canRead();
}

/** Steps to an event, and drops a packet that is then in flight. */
async function drop(it, event, packet) {
    await it.stepTo(event);
    await it.actAndPause(packet, "Drop");
}

export const CHECKS = {
    async "lamport-total-order"(it) {
        await it.rewind();
        await it.stepTo(/C sends "ack @3/);
        await it.sees(".lab-says", /C queues a1 and acknowledges it with timestamp 3/);
        await it.sees(".stage", /ack @3/);
        await it.more(false);
        await endsWith(it, /^(. has delivered a1 and b1\. ?){3}$/, /the same sequence/);
        await it.sees(".lab-board", /a1 @1/);
        await it.actAndPause("Node B", "Crash it");
        await it.actAndPause("Node A", "Broadcast a message");
        await endsWith(it, /^A has delivered a1 and b1; m1 waits for a timestamp ≥ \d+ from B \(crashed\)\./, /cannot deliver it .* from B \(crashed\)/);
        for (let more = 0; more < 2; more += 1) await it.actAndPause("Node A", "Broadcast a message");
        await it.toEnd();
        await it.sees(".lab-board", /m3 @/);
        assert.doesNotMatch(await it.box.locator(".lab-board").textContent(), /a1 @1/, "the rows scroll together");
    },
    async "causal-broadcast"(it) {
        await it.rewind();
        await drop(it, /A sends "a1 .* to C/, /A → C: a1/);
        await drop(it, /B sends "a1 .* to C/, /B → C: a1/);
        await it.more(false);
        await it.stepTo(/C receives "b1/);
        await it.seesOnBoard(/C has delivered nothing; it buffers b1/);
        await endsWith(it, /C has delivered a1 and b1; it buffers nothing/, /deliver b1 from its buffer/);
        await it.press("Start again");
        await it.rewind();
        await drop(it, /A sends "a1 .* to B/, /A → B: a1/);
        await it.more(false);
        await it.stepTo(/B delivers a1/);
        await it.sees(".lab-says", /C has relayed a1 to B/);
        await it.enter("Break it");
        await it.sees(".lab-says", /C delivers b1 before its cause a1/);
    },
    async "reliable-broadcast"(it) {
        await it.enter("Break it");
        await endsWith(it, /^c1 is delivered at B and C\./, /never delivered at A, because C has crashed/);
        await it.enter("Compare");
        await it.sees(".lab-says > :last-child:not([data-tone=harm])", /^Without the bug/);
    },
    async "fifo-link"(it) {
        await it.rewind();
        await drop(it, /A sends alfa/, "Packet alfa");
        await it.stepTo(/B receives charlie/);
        await it.seesOnBoard(/delivered nothing, and buffers bravo and charlie/);
        await it.sees(".lab-board", /missing/);
        await endsWith(it, /delivered alfa, bravo and charlie, and buffers nothing/, /alfa fills the gap/);
        await it.enter("Compare");
        await it.press("Ignore the numbers");
        await it.sees(".lab-says", /without waiting for alfa.*Without the bug: alfa fills the gap/);
    },
    async "reliable-link"(it) {
        await it.rewind();
        await drop(it, /B sends "[Aa]ck 3/, /^Packet [Aa]ck 3/);
        await it.stepTo(/B receives .*charlie/);
        await it.seesOnBoard(/delivered alfa, bravo and charlie, and the outbox holds charlie/);
        await it.sees(".lab-board", /2 attempts/);
        await it.sees(".lab-says", /without delivering it twice/);
    },
    async "failure-detector"(it) {
        await it.rewind();
        await it.actAndPause("Node A", "Pause it");
        await endsWith(it, /B suspects A, which is alive/, /A is only paused/);
        await it.enter("Break it");
        await it.press("Back");
        await it.sees(".lab-says", /1 s apart, and the timeout is only 0.5 s/);
    },
    async quorum(it) {
        await it.sees(".lab-board", /^writequorumreadquorum/);
        const [a, b, c] = await it.box.locator(".stage-node").evaluateAll((all) => all.map((node) => node.getBoundingClientRect().x));
        assert.ok(a < b && b < c, "the replicas stand in the order of the board's columns");
        await endsWith(it, /C answered nothing/, /C had missed the write, but . is in both quorums/);
        await it.press("Start again");
        for (const [node, action] of [["A", "Write a value"], ["A", "Write a value"], ["B", "Write a value"], ["B", "Read"]]) {
            await it.toEnd();
            await it.actAndPause(`Node ${node}`, action);
        }
        await it.more(false);
        await endsWith(it, /write of 23 completes, but loses/, /returns 22 \(t3A\), not 23 \(t2B\)/);
        await it.sees(".lab-board", /ok, but kept22/);
        await it.press("Start again");
        await it.rewind();
        await it.stepTo(/A sends "nothing/);
        await it.sees(".stage", /A had nothing/);
        await it.stepTo(/B receives "1 /);
        await it.seesOnBoard(/A answered nothing\. B answered 1\. B is in both quorums\.$/);
        await it.rewind();
        await it.stepTo(/C sends "?ok/i);
        await it.actAndPause("Node C", "Crash it");
        await it.stepTo(/A receives "?ok.*from B/i);
        await it.sees(".lab-says", /C acknowledged it before crashing/);
        await it.enter("Compare");
        await it.sees(".lab-says", /returns nothing, although replica A answered 1.*Without the bug: A's read returns 1/);
        await it.press("Memory only");
        await it.sees(".lab-says", /has forgotten it.*Without the bug: A's read returns 1/);
    },
    async "two-phase-commit"(it) {
        await it.rewind();
        assert.doesNotMatch(await it.box.locator(".lab-board").textContent(), /[?…]/);
        await it.stepTo(/client sends/);
        await it.sees(".stage", /writes/);
        await it.sees(".lab-board", /transaction T1/);
        await it.stepTo(/D sends "yes/);
        await it.actAndPause("Node coordinator", "Crash it");
        await endsWith(it, /undecided\. C is in doubt\. D is in doubt/, /must keep its lock/);
        await it.actAndPause("Node coordinator", "Recover it");
        await endsWith(it, /C is aborted/, /despite its own yes, because the coordinator restarted/);
        await it.sees(".lab-board", /yes, not received/);
        for (const [moment, reason] of [[/client sends/, /writes have not reached it/], [/C receives/, /lost the writes in a crash/]]) {
            await it.press("Start again");
            await it.rewind();
            await it.stepTo(moment);
            await it.actAndPause("Node C", "Crash it");
            await it.stepTo(/coordinator sends/);
            await it.actAndPause("Node C", "Recover it");
            await it.stepTo(/C sends "no/);
            await it.sees(".lab-says", reason);
        }
        await it.sees(".lab-board", /participant C\s*lost/);
        await it.press("Start again");
        await it.set("transactions", "2");
        await it.set("contended", "1");
        await it.rewind();
        await it.stepTo(/sends "no/);
        await it.sees(".lab-says", /aborts T2, because another transaction had locked/);
        await it.toEnd();
        await it.sees(".stage", /T1: commit.*T2: abort/);
        await it.canRead();
        await it.enter("Break it");
        await endsWith(it, /T1: abort\. C is committed\. D is aborted/, /committed at C but aborted at D/);
        await it.press("A majority is enough");
        await it.sees(".lab-says", /committed at C and D but aborted at E/);
        await it.sees(".lab-board", /too late/);
    },
};

/** Returns the records of the node with this letter. */
const at = (trace, name) => trace.filter(({ node }) => "ABCDE"[node] === name).map(({ what }) => what);
const indications = (records) => records.flatMap((what) => what.Deliver?.indication ?? []);
const received = (records) => records.flatMap((what) => what.Receive ?? []);
const quoted = (texts) => texts.flatMap((text) => /"(.*)"/.exec(text)?.[1] ?? []);
const listed = (text) => (/^no(thing| node)$/.test(text) ? [] : text.split(/, | and /));
const isDown = (records) => Boolean(records.findLast((what) => what.Crash || what === "Recover")?.Crash);

function link({ trace, description }) {
    const [, from, to, words] = /^From (.), (.) has delivered (.*), and /.exec(description);
    assert.deepEqual(listed(words), quoted(indications(at(trace, to)).filter((it) => it.includes(`from: ${from}`))));
}

function ordering({ trace, description, view }) {
    for (const { name } of view.nodes) {
        const records = at(trace, name);
        const [, words, rest] = new RegExp(`${name} has delivered ([^;.]*)([^.]*)`).exec(description);
        const delivered = quoted(indications(records));
        assert.deepEqual(listed(words), delivered);
        const known = quoted(records.map((what) => what.Request?.request ?? what.Receive?.packet ?? ""));
        const held = isDown(records) ? [] : [...new Set(known)].filter((word) => !delivered.includes(word));
        if (rest.includes("buffers")) assert.deepEqual(listed(rest.split("buffers ")[1]), held);
        else assert.ok(held.length > 0 ? held.includes(rest.split(" ")[1]) : !rest.includes("waits"), `${name} holds [${held}]${rest}`);
    }
}

export const ORACLES = {
    "fifo-link": link,
    "reliable-link": link,
    "causal-broadcast": ordering,
    "lamport-total-order": ordering,
    "reliable-broadcast"({ trace, description, view }) {
        const [, word, names] = /^(\w+) is delivered at (.*)\./.exec(description) ?? [];
        if (!word) return assert.ok(trace.every(({ what }) => !what.Deliver));
        assert.deepEqual(listed(names), view.nodes.map(({ name }) => name).filter((name) => quoted(indications(at(trace, name))).includes(word)));
    },
    "failure-detector"({ trace, description }) {
        for (const [name, peer] of ["AB", "BA"]) {
            const suspects = indications(at(trace, name)).findLast((it) => it.endsWith(`(${peer})`))?.startsWith("Suspect");
            const belief = `${suspects ? "suspects" : "trusts"} ${peer}${isDown(at(trace, peer)) ? ", which has crashed" : ""}`;
            assert.ok(description.includes(`${name} ${isDown(at(trace, name)) ? "has crashed" : belief}`), description);
        }
    },
    quorum({ trace, description }) {
        const [, client, result] = /(.)'s read(?: returns (\w+))?/.exec(description) ?? [];
        const option = (value) => (value === "nothing" ? "None" : `Some(${value})`);
        if (result) assert.ok(indications(at(trace, client)).findLast((it) => it.includes("Got")).includes(option(result)), description);
        for (const [, name, value] of description.matchAll(/(.) answered (\w+)/g)) {
            const answers = received(at(trace, client)).filter(({ id, packet }) => id[0] === name && packet.startsWith("Answer"));
            assert.ok(answers.some(({ packet }) => packet.includes(option(value))), description);
            assert.ok(value !== "nothing" || !description.includes(`${name} is in both`), description);
        }
    },
    "two-phase-commit"({ trace, description }) {
        const [tx] = /T\d+/.exec(description) ?? [];
        for (const name of "CD") {
            const last = at(trace, name).flatMap((what) => what.Store?.changes ?? []).findLast((it) => it.includes(`(${tx},`)) ?? "";
            const state = { Ready: "in doubt", Commit: "committed", Abort: "aborted" }[/Ready|Commit|Abort/.exec(last)?.[0]] ?? "not prepared";
            assert.ok(description.includes(`${name} is ${state}.`), description);
        }
    },
};

export const FIRST_CLICKS = {
    "reliable-link": ["ch02-models/2.3-nodes-and-networks", plays(/alfa[^]*bravo[^]*charlie/), async (it) => {
        await it.stepTo(/A sends .*alfa/);
        await it.actAndPause("Packet alfa", "Drop");
        await it.sees(".stage-lost", /alfa/);
        await it.press("▶ Play");
        await it.misses(/No message has arrived twice/);
        await it.seesOnBoard(/B has delivered bravo, charlie and alfa/);
    }, async (it) => {
        await it.stepTo(/B sends "[Aa]ck 3/);
        await it.act(/^Packet [Aa]ck 3/, "Drop");
        await it.solves(/acknowledges charlie again/);
    }],
    "failure-detector": ["ch02-models/2.4-fault-tolerance", async (it) => {
        await it.act("Node A", "Crash it");
        await it.sees(".stage", /suspects A/);
        await it.misses(/That suspicion is correct/);
    }, async (it) => {
        await it.stepTo(/\d ms/);
        await it.set("timeout", "900");
        await it.solves(/suspect/);
    }, async (it) => {
        await it.act("Node A", "Pause it");
        await it.sees(".stage", /paused[^]*suspects A/);
        await it.sees(".lab-status", /because a node is paused/);
    }],
    "fifo-link": ["ch02-models/2.4-fifo-links", plays(/alfa[^]*bravo[^]*charlie/), async (it) => {
        await it.stepTo(/A sends alfa/);
        await it.act("Packet alfa", "Drop");
        await it.solves(/B receives bravo/);
        await it.seesOnBoard(/B has delivered nothing, and buffers bravo/);
    }, async (it) => {
        await it.toEnd();
        await it.act("Node B", "Send a message to A");
        await it.seesOnBoard(/A has delivered m1/);
    }],
    "reliable-broadcast": ["ch04-broadcast/4.3-broadcast-algorithms", plays(/(a1[^]*){3}/), async (it) => {
        await it.stepTo(/A sends a1 to C/);
        await it.act("Node A", "Crash it");
        await it.misses(/in flight at the crash still arrive/);
    }, async (it) => {
        await it.stepTo(/A sends a1 to C/);
        await it.actAndPause("A → C: a1", "Drop");
        await it.act("Node A", "Crash it");
        await it.solves(/delivers a1/);
    }],
    "causal-broadcast": [ORDERING, plays(/b1 ⟨1,0,0⟩/), async (it) => {
        await it.stepTo(/A sends "a1 .* to C/);
        await it.actAndPause("A → C: a1 ⟨0,0,0⟩", "Drop");
        await it.stepTo(/B sends "a1 .* to C/);
        await it.act("B → C: a1 ⟨0,0,0⟩", "Drop");
        await it.solves(/C receives "b1/);
        await it.seesOnBoard(/C has delivered nothing; it buffers b1/);
    }, async (it) => {
        await it.toEnd();
        await it.act("Node C", "Broadcast a message");
        await it.seesOnBoard(/A has delivered a1, b1 and m1/);
    }],
    "lamport-total-order": [ORDERING, plays(/a1 @1/), async (it) => {
        await it.toEnd();
        await it.actAndPause("Node B", "Broadcast a message");
        await it.act("Node A", "Broadcast a message");
        await it.solves(/delivers m2/);
    }, async (it) => {
        await it.toEnd();
        await it.act("Node B", "Crash it");
        await it.act("Node A", "Broadcast a message");
        await it.sees(".lab-status", /^✓/);
        await it.seesOnBoard(/m1 waits for a timestamp ≥ \d+ from B \(crashed\)\./);
    }],
    quorum: ["ch05-replication/5.2-quorums", plays(/in both/), async (it) => {
        await it.toEnd();
        await it.act("Node C", "Crash it");
        await it.act("Node A", "Write a value");
        await it.solves(/A/);
        await it.seesOnBoard(/A's write of 21 is complete/);
    }, async (it) => {
        await it.toEnd();
        await it.act("Node C", "Crash it");
        await it.act("Node B", "Crash it");
        await it.act("Node A", "Write a value");
        await it.misses(/No majority is up/);
        await it.sees(".lab-status", /only while a majority is up/);
    }],
    "two-phase-commit": ["ch07-replica-consistency/7.1-two-phase-commit", plays(/(committed[^]*){2}/), async (it) => {
        await it.stepTo(/D sends "yes/);
        await it.act("Node coordinator", "Crash it");
        await it.solves(/coordinator (crashes|has crashed)/);
        await it.sees(".lab-says", /keep its lock and wait: C and D/);
        await it.seesOnBoard(/D is in doubt/);
        await it.sees(".lab-status", /only once coordinator is up again/);
    }, async (it) => {
        await it.act("Node coordinator", "Crash it");
        await it.misses(/Too early/);
    }],
};
