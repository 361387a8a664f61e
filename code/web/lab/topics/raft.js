// @ts-check
// Raft: roles and votes on the stage, the logs on the board, and the reason for each decision of a node.
/* global LAB_TOPICS, draw, labBox, labColour, labLine, labList, labRaftOutline, labRaftStory, labText */
{
    /**
     * A node as its latest facts describe it. An entry reads `"a1"/2`, with its message and its term.
     * @typedef {{ name: string, role: string, term: number, log: string[], commit: number }} Member
     * @typedef {[string, Remark["tone"]?] | undefined} Sentence
     */

    const messageOf = (/** @type {string} */ entry) => entry.slice(1, entry.lastIndexOf('"'));
    const termOf = (entry = "0") => Number(entry.slice(entry.lastIndexOf("/") + 1));
    const listed = (/** @type {string[]} */ entries) => (entries.length > 2 ? `${entries.length} entries` : labList(entries.map(messageOf)));

    /** The state of all nodes, and their votes and commits, after the events read so far. */
    class Cluster {
        /** @param {string[]} names */
        constructor(names) {
            /** @type {Member[]} */
            this.members = names.map((name) => ({ name, role: "follower", term: 0, log: [], commit: 0 }));
            /** The first entry that was committed at each index, and the term in which it was. @type {{ entry: string, term: number }[]} */
            this.committed = [];
            /** The names of the leaders of each term. @type {Set<string>[]} */
            this.leaders = [];
            /** The candidates that a node voted for, by node and term. @type {Set<string>[][]} */
            this.choices = names.map(() => []);
            /** The other nodes whose votes have arrived, by candidate and term. @type {Set<number>[][]} */
            this.voters = names.map(() => []);
            /** The nodes that each node is cut off from. @type {Set<number>[]} */
            this.cuts = names.map(() => new Set());
        }

        /** @param {LabEvent} event */
        read({ kind, node, name, facts, value, trip, details }) {
            const packet = value?.[0];
            if (kind === "Cut") this.cuts[node].add(details.to);
            if (kind === "Heal") this.cuts[node].delete(details.to);
            if (kind === "Crash") this.members[node] = { ...this.members[node], role: "crashed" };
            if (kind === "Send" && value.is === "VoteRequest") this.choices[node][packet.c_term] ??= new Set([name]);
            if (packet?.granted && trip && trip.from !== trip.to) {
                if (kind === "Send") (this.choices[node][packet.term] ??= new Set()).add(this.members[trip.to].name);
                if (kind === "Receive") (this.voters[node][packet.term] ??= new Set()).add(trip.from);
            }
            if (!facts) return;
            const { role, term, log, "commit length": commit } = facts;
            this.members[node] = { name, role, term, log, commit };
            if (role === "leader") (this.leaders[term] ??= new Set()).add(name);
            for (const entry of log.slice(this.committed.length, commit)) this.committed.push({ entry, term });
        }

        /** Counts the votes for a candidate, including its own. @param {number} node */
        votes(node) {
            return 1 + (this.voters[node][this.members[node].term]?.size ?? 0);
        }

        /** Returns another node that won this leader's term. @param {Member} member */
        rival({ name, role, term }) {
            return role === "leader" ? [...this.leaders[term]].find((other) => other !== name) : undefined;
        }

        /** Returns whether a node lacks a committed entry although it leads, or has committed that index. @param {Member} member @param {number} index */
        violates({ role, term, log, commit }, index) {
            const first = this.committed[index];
            return first && log[index] !== first.entry && (index < commit || (role === "leader" && term >= first.term));
        }

        /** Returns the first committed message that a node must have and lacks. @param {Member} member */
        lacks(member) {
            const first = this.committed.find((_, index) => this.violates(member, index));
            return first && messageOf(first.entry);
        }

        /** Classifies an entry. It conflicts if the committed entry, or else the latest leader's, differs. @param {Member} member @param {number} index */
        status(member, index) {
            if (this.violates(member, index)) return "wrong";
            if (index < member.commit) return "committed";
            const leader = this.members.find((it) => it !== member && it.role === "leader" && it.term === this.leaders.length - 1);
            const winner = this.committed[index]?.entry ?? leader?.log[index];
            return winner && winner !== member.log[index] ? "conflicting" : "uncommitted";
        }

        /** Names a violation of safety, if there is one. */
        harm() {
            const term = this.leaders.findLastIndex((names) => names?.size > 1);
            if (term >= 0) return `${labList([...this.leaders[term]])} each won term ${term}`;
            const member = this.members.find((it) => this.lacks(it));
            return member && `${member.name} lacks the committed entry ${this.lacks(member)}`;
        }
    }

    /** The cluster at the moment last drawn, from which playback continues. @type {WeakMap<LabRun, [Cluster, number]>} */
    const drawn = new WeakMap();

    const clusterAt = (/** @type {LabMoment} */ { run, past }) => {
        const known = drawn.get(run);
        const [cluster, length] = known && known[1] <= past.length ? known : [new Cluster(run.names), 0];
        for (const event of past.slice(length)) cluster.read(event);
        drawn.set(run, [cluster, past.length]);
        return cluster;
    };

    // Remarks

    /** @type {(cluster: Cluster, answer: LabEvent, request: any, candidate: string) => Sentence} */
    const onVote = (cluster, { node, name, value: { 0: { term, granted } } }, request, candidate) => {
        const { log } = cluster.members[node];
        const [choice] = cluster.choices[node][term] ?? [candidate];
        const isBehind = (request.c_log_term - termOf(log.at(-1)) || request.c_log_length - log.length) < 0;
        const earlier = choice === name ? "itself" : choice;
        if (granted && choice !== candidate) return [`${name} has forgotten its vote for ${earlier}, and votes again in term ${term}, this time for ${candidate}.`, "harm"];
        if (granted && isBehind) return [`${name} votes for ${candidate} without noticing that ${candidate}’s log is less up to date: it ${request.c_log_term < termOf(log.at(-1)) ? "ends in an older term" : "is shorter"}.`, "harm"];
        if (granted && log.length > 0 && request.c_log_term > termOf(log.at(-1))) {
            return [`${name} votes for ${candidate} in term ${term}, because ${candidate}’s log ends in term ${request.c_log_term}, and its own with ${listed(log.slice(-1))} from the older term ${termOf(log.at(-1))}.`];
        }
        if (granted) return [`${name} gives its one vote in term ${term} to ${candidate}, whose log is at least as up to date as its own.`];
        const refuses = `${name} refuses to vote for ${candidate}, because`;
        if (request.c_term < term) return [`${refuses} the request is from term ${request.c_term} and ${name} is already in term ${term}.`];
        if (isBehind && choice === candidate) return [`${refuses} ${candidate}’s log is less up to date than its own.`];
        return [`${refuses} it has already voted${choice === candidate ? "" : ` for ${earlier}`} in term ${term}.`];
    };

    /** @type {(cluster: Cluster, event: LabEvent) => Sentence} */
    const onReceive = ({ members, choices }, { node, name, trip, value: { 0: { term, granted } } }) => {
        if (granted !== false || !trip || members[node].role !== "candidate" || members[node].term !== term) return undefined;
        const [choice] = choices[trip.from][term] ?? [];
        const voter = members[trip.from].name;
        return choice && choice !== voter ? [`${name} remains a candidate, because ${voter} remembers that its vote in term ${term} went to ${choice}.`, "wait"] : undefined;
    };

    /** @type {(member: Member, request: any, leader: string) => Sentence} */
    const onRejection = ({ name, term, log }, request, leader) => {
        const rejects = `${name} rejects ${leader}’s ${request.suffix.length > 0 ? "append" : "heartbeat"}, because`;
        const index = request.prefix_len - 1;
        if (request.term < term) return [`${rejects} it is from term ${request.term} and ${name} is already in term ${term}.`];
        if (index >= log.length) return [`${rejects} ${leader} assumes an entry at index ${index} that ${name} does not have.`];
        return [`${rejects} its entry at index ${index} is from term ${termOf(log[index])} and ${leader}’s is from term ${request.prefix_term}.`];
    };

    /** @type {(cluster: Cluster, event: LabEvent) => Sentence} */
    const onSend = (cluster, event) => {
        const [packet, request] = [event.value[0], event.cause?.value?.[0]];
        if (!request || !event.trip || event.trip.to === event.node) return undefined;
        const peer = cluster.members[event.trip.to].name;
        if (packet.is === "VoteResponse") return onVote(cluster, event, request, peer);
        return packet.success === false ? onRejection(cluster.members[event.node], request, peer) : undefined;
    };

    /** @type {(cluster: Cluster, old: Member, member: Member) => Sentence} */
    const onRole = (cluster, old, member) => {
        const { name, role, term, log } = member;
        if (role === "candidate" && term > old.term) {
            const why = old.role === role ? "without a majority, so it tries again" : "with no word from a leader, so it asks for votes";
            const rivals = cluster.members.filter((it) => it !== member && it.role === role && it.term === term).map((it) => it.name);
            if (rivals.length > 0) return [`The timers of ${labList([...rivals, name])} have expired, so they compete for the votes of term ${term}.`, "wait"];
            return [`${name}’s timer expires ${why} in term ${term}.`, "wait"];
        }
        if (old.role === "leader" && term > old.term) return [`${name} learns that term ${term} has begun, so it steps down and becomes a follower.`];
        if (role !== "leader" || old.role === role) return undefined;
        const [rival, lacked, added] = [cluster.rival(member), cluster.lacks(member), log.slice(old.log.length)];
        if (rival) return [`${name} also counts a majority, so term ${term} has two leaders, ${rival} and ${name}, whose logs can contradict each other.`, "harm"];
        if (lacked) return [`${name} wins term ${term} without the committed entry ${lacked}, so it can overwrite a message that was already delivered.`, "harm"];
        const dropped = cluster.members.flatMap((it) => it.log).find((entry) => !log.some((own) => messageOf(own) === messageOf(entry))
            && !cluster.committed.some((it) => messageOf(it.entry) === messageOf(entry)));
        const node = cluster.members.indexOf(member);
        const isCut = [...(cluster.voters[node][term] ?? [])].some((voter) => cluster.cuts[node].has(voter));
        if (isCut) return [`Votes that were already on their way give ${name} a majority, so it becomes the leader of term ${term}${added.length > 0 ? ` and appends ${listed(added)}` : ""}.`];
        if (dropped) return [`${name} becomes the leader of term ${term} without ${messageOf(dropped)}, which does no harm, because ${messageOf(dropped)} was never committed.`, "good"];
        return [`${name} has the votes of a majority, so it becomes the leader of term ${term}${added.length > 0 ? ` and appends ${listed(added)}` : ""}.`];
    };

    /** @type {(cluster: Cluster, old: Member, member: Member) => Sentence} */
    const onTruncation = ({ committed }, old, { name, term, log }) => {
        const index = old.log.findIndex((entry, place) => entry !== log[place]);
        if (index < 0) return undefined;
        const isLost = committed[index]?.entry === old.log[index] && committed[index].term <= term;
        if (isLost) return [`${name} erases the committed entry ${messageOf(old.log[index])}, because its leader does not have it.`, "harm"];
        return [`${name}’s log conflicts with the leader’s, so ${name} replaces ${listed(old.log.slice(index))} with ${listed(log.slice(index))}.`];
    };

    /** @type {(cluster: Cluster, old: Member, member: Member) => Sentence} */
    const onCommit = (cluster, old, member) => {
        const { name, role, term, log, commit } = member;
        const entries = log.slice(old.commit, commit);
        if (entries.length === 0) return undefined;
        const wrong = log.slice(0, commit).findIndex((_, index) => index >= old.commit && cluster.violates(member, index));
        if (wrong >= 0) return [`${name} commits ${messageOf(log[wrong])} at index ${wrong}, where a different entry was already committed.`, "harm"];
        if (role !== "leader") return [`${name} hears of the leader’s commit, so it delivers ${listed(entries)} too.`, "good"];
        const last = termOf(entries.at(-1));
        if (last < term) return [`${name} commits ${listed(entries)} from term ${last} too early: only an entry from its own term ${term} makes a majority refuse every candidate that lacks it.`, "harm"];
        return [`A majority has acknowledged ${listed(entries)}, so ${name} commits and delivers ${entries.length > 1 ? "them" : "it"}.`, "good"];
    };

    /** @type {(old: Member, member: Member) => Sentence} */
    const onAppend = (old, { name, role, log }) => {
        if (log.length <= old.log.length) return undefined;
        const added = listed(log.slice(old.log.length));
        if (role === "leader") return [`The leader ${name} appends ${added} to its log, but cannot commit until a majority has a copy.`, "wait"];
        return [`The leader’s next append fits ${name}’s log, so ${name} stores and acknowledges ${added}.`];
    };

    /** Explains the effect of a message whose leader has crashed or been cut off since. @type {(cluster: Cluster, old: Member, event: LabEvent, run: LabRun) => Sentence} */
    const onLateAppend = (cluster, old, { node, name, cause, record }, run) => {
        const [member, sender] = [cluster.members[node], cluster.members[cause?.trip?.from ?? node]];
        const isCut = run.stage.cuts.findLast((it) => it.from === cause?.trip?.from && it.to === node && it.record < record)?.cut;
        const fate = sender.role === "crashed" ? "has crashed" : isCut && "is cut off";
        if (!fate || member.role !== "follower" || cluster.lacks(member)) return undefined;
        const [added, delivered] = [member.log.slice(old.log.length), member.log.slice(old.commit, member.commit)].map(listed);
        const does = delivered ? `delivers ${delivered}` : added && `stores ${added}`;
        return does ? [`${sender.name} ${fate}, but a message that it sent earlier still arrives, so ${name} ${does}.`, "wait"] : undefined;
    };

    /** Explains why the latest leader's entries stay uncommitted. @type {(cluster: Cluster, event: LabEvent) => Sentence} */
    const onLoss = ({ members }, { trip, details }) => {
        if (!trip || details.why !== "Cut") return undefined;
        const { name, role, term, log, commit } = members[trip.from];
        const copies = members.filter((it) => it.log[commit] === log[commit]).length;
        if (role !== "leader" || commit === log.length || 2 * copies > members.length || members.some((it) => it.term > term)) return undefined;
        return [`${name} keeps sending ${listed(log.slice(commit))}, but nothing crosses a cut link, and without a majority ${name} cannot commit.`, "wait"];
    };

    /** Reads an event, and explains it if it matters. @type {(cluster: Cluster, event: LabEvent, run: LabRun) => Sentence} */
    const explain = (cluster, event, run) => {
        const old = cluster.members[event.node];
        cluster.read(event);
        const member = cluster.members[event.node];
        if (event.kind === "Send") return onSend(cluster, event);
        if (event.kind === "Lose") return onLoss(cluster, event);
        if (event.kind === "Receive") return onReceive(cluster, event);
        if (event.kind === "Request" && member.role !== "leader") return [`${event.name} is asked to broadcast ${event.value.msg}, which must first reach a leader.`, "wait"];
        if (event.kind === "Crash" && old.role === "leader") return [`The leader ${event.name} crashes. No node is told: the only sign is that its heartbeats stop.`, "harm"];
        if (!event.facts) return undefined;
        if (old.role !== "crashed") return onTruncation(cluster, old, member) ?? onRole(cluster, old, member) ?? onLateAppend(cluster, old, event, run) ?? onCommit(cluster, old, member) ?? onAppend(old, member);
        if (run.subject === "raft-vote-in-memory") return [`${event.name} recovers and reloads its term and its log, but the changed line discards its vote.`, "harm"];
        return [`${event.name} recovers as a follower, and reloads its term, its vote and its log from stable storage.`];
    };

    const narrate = (/** @type {LabRun} */ run) => {
        const { names, events } = run;
        const cluster = new Cluster(names);
        /** @type {Remark[]} */
        const remarks = [];
        for (const event of events) {
            const [says, tone] = explain(cluster, event, run) ?? [];
            const last = remarks.at(-1);
            if (!says || says === last?.says) continue;
            const earlier = last && events[last.record];
            const hidesMore = earlier?.at === event.at && (event.kind === "Receive" || (last?.tone === "harm" && tone !== "harm"));
            // In a large cluster, one follower stands for all that do the same.
            const isEcho = names.length > 3 && tone !== "wait" && earlier && last.says.replaceAll(earlier.name, event.name) === says;
            if (!hidesMore && !isEcho) remarks.push({ record: event.record, says, tone });
        }
        return remarks;
    };

    // The stage

    /** Returns whether a packet is a heartbeat, or accepts one. @type {(trip: Trip, run: LabRun) => boolean} */
    const isRoutine = ({ quiet, record }, { events }) =>
        quiet && events[record]?.value?.[0].success !== false && !events[record]?.cause?.value?.[0].suffix?.length;

    /** Draws a node around the origin. @type {(cluster: Cluster, member: Member, r: number) => Element[]} */
    const disc = (cluster, member, r) => {
        const { name, role } = member;
        const isBad = role === "crashed" || (role === "leader" && (cluster.rival(member) || cluster.lacks(member)));
        const colour = labColour(isBad ? "bad" : role === "candidate" ? "wait" : "ink");
        const fill = `color-mix(in srgb, ${colour} ${{ leader: 100, candidate: 22 }[role] ?? 0}%, ${labColour("paper")})`;
        const [size, hasCrown] = r > 12 ? [16, role === "leader"] : [12, false];
        return [
            draw("circle", { r, style: `fill: ${fill}; stroke: ${colour}; stroke-width: 1.5; stroke-dasharray: ${role === "crashed" ? "3 3" : "none"}` }),
            ...(hasCrown ? [draw("path", { d: "M-7 -3l-2 -9l5 4l4 -6l4 6l5 -4l-2 9z", fill: labColour("paper") })] : []),
            labText(0, hasCrown ? 12 : 0.36 * size, name, { size, bold: true, colour: role === "leader" ? "paper" : "ink" }),
        ];
    };

    /** @type {StageLook} */
    const stage = {
        hasTimers: true,
        figure(node, moment) {
            const cluster = clusterAt(moment);
            return disc(cluster, cluster.members[node], 18);
        },
        captions(node, moment) {
            const cluster = clusterAt(moment);
            const { role, term } = cluster.members[node];
            if (role === "crashed") return [];
            if (role === "candidate") return [`${cluster.votes(node)} of ${cluster.members.length} votes`];
            const choices = [...cluster.choices[node][term] ?? []];
            if (choices.length > (cluster.leaders[term] ? 1 : 0)) return [`voted for ${labList(choices)}`];
            return [cluster.members.length > 4 ? role : `${role}, term ${term}`];
        },
        packet: (trip, run) => [draw("circle", isRoutine(trip, run) ? { r: 3, fill: labColour("soft") } : { r: 6, fill: labColour("packet") })],
        label(trip, run) {
            const event = run.events[trip.record];
            const packet = (event?.value ?? event?.cause?.value)?.[0];
            if (!packet) return trip.says;
            if (isRoutine(trip, run)) return "";
            if (packet.is === "Forward") return `forward ${packet.msg}`;
            if (packet.is === "VoteRequest") return `vote? term ${packet.c_term}`;
            if (packet.is === "VoteResponse") return `${packet.granted ? "yes" : "no"}, term ${packet.term}`;
            if (packet.is === "LogResponse") return `${packet.success ? "ack" : "reject"}, term ${packet.term}`;
            return `${packet.suffix.length > 1 ? `${packet.suffix.length} entries` : (packet.suffix[0]?.msg ?? "heartbeat")}, term ${packet.term}`;
        },
    };

    // The board

    /** The colours of terms in the lessons' figures: `term_colour` in code/src/figures/logs/mod.rs. */
    const TERMS = ["#667085", "#7356d6", "#0b7a99", "#ad3bb0", "#2a6bd0"];
    const MARKS = { committed: "", uncommitted: "", conflicting: "≠", wrong: "✗" };
    /** The least height of a row with two lines of text. */
    const TALL = 35;

    /** Draws an entry's box in the colour of its term. @type {(box: number[], status: keyof typeof MARKS, term: number) => Element} */
    const slot = ([x, y, width, height], status, term) => {
        const alarm = MARKS[status] ? { stroke: labColour("bad"), "stroke-width": 2.5, "stroke-dasharray": status === "wrong" ? "none" : "5 3" } : undefined;
        return labBox(x, y, width, height, TERMS[term % TERMS.length], { rx: 3, "fill-opacity": status === "committed" ? 1 : 0.22, ...alarm });
    };

    /** Underlines committed entries. @type {(from: number, to: number, y: number) => Element} */
    const underline = (from, to, y) => labLine(`M${from} ${y}H${to}v-9`, "good", { "stroke-width": 2.5 });

    /** Draws one index of a log, around the height 0. @type {(cluster: Cluster, member: Member, index: number, box: number[]) => Element[]} */
    const cell = (cluster, member, index, [x, width, height]) => {
        const [entry, middle] = [member.log[index], x + width / 2];
        const status = cluster.status(member, index);
        if (!entry && status !== "wrong") return [draw("rect", { x, y: -height / 2, width, height, rx: 4, style: `fill: ${labColour("line")}; opacity: 0.2` })];
        const [box, mark, colour] = [slot([x, -height / 2, width, height], status, termOf(entry)), MARKS[status], status === "committed" ? "#fff" : "ink"];
        if (!entry) return [box, labText(middle, 4, "missing", { size: 12, colour: "bad" })];
        if (height < TALL) return [box, labText(middle, 4, `${messageOf(entry)}/${termOf(entry)}${mark}`, { size: 12, colour, room: width })];
        return [
            box,
            labText(middle, -3, `${messageOf(entry)} ${mark}`.trim(), { size: 14, bold: true, colour, room: width }),
            labText(middle, 14, `term ${termOf(entry)}`, { size: 12, colour, room: width }),
        ];
    };

    /** Draws a node's name, role and term, around the height 0. @type {(cluster: Cluster, member: Member, isTall: boolean) => Element[]} */
    const heading = (cluster, member, isTall) => {
        const { role, term } = member;
        const style = { size: 12, anchor: "start", bold: role === "leader", colour: cluster.rival(member) ? "bad" : "ink" };
        const texts = isTall ? [labText(32, -3, role, style), labText(32, 14, `term ${term}`, style)] : [labText(28, 4, `${role}, term ${term}`, { ...style, room: 116 })];
        return [draw("g", { transform: "translate(14)" }, ...disc(cluster, member, isTall ? 12 : 9)), ...texts];
    };

    const legend = (/** @type {number} */ y) => /** @type {const} */ (["uncommitted", "committed", "conflicting"]).flatMap((status, place) => [
        slot([14 + 116 * place, y - 11, 18, 12], status, 0),
        ...(status === "committed" ? [underline(14 + 116 * place, 34 + 116 * place, y + 4)] : []),
        labText(39 + 116 * place, y, `${status} ${MARKS[status]}`, { size: 12, anchor: "start", colour: "soft" }),
    ]);

    /** Returns the latest indices that fit. An earlier conflict takes the first column. @type {(cluster: Cluster, many: number) => number[]} */
    const shownIndices = (cluster, many) => {
        const conflicts = cluster.members.map((member) => member.log.findIndex((_, index) => ["conflicting", "wrong"].includes(cluster.status(member, index))));
        const latest = Math.max(many, ...cluster.members.map(({ log }) => log.length)) - many;
        const first = Math.min(latest, ...conflicts.filter((index) => index >= 0));
        return Array.from({ length: many }, (_, place) => (place === 0 ? first : latest + place));
    };

    /** @type {(cluster: Cluster, member: Member, indices: number[]) => string} */
    const describe = (cluster, member, indices) => {
        const { name, role, term, log } = member;
        const entries = indices.filter((index) => log[index])
            .map((index) => `; index ${index}: ${messageOf(log[index])}/${termOf(log[index])}, ${cluster.status(member, index)}`);
        return `${name}: ${role} in term ${term}, log length ${log.length}${entries.join("")}.`;
    };

    /** @type {(moment: LabMoment, room: BoardRoom) => TopicBoard} */
    const board = (moment, room) => {
        const cluster = clusterAt(moment);
        const pitch = Math.min(54, (room.height - 38) / cluster.members.length);
        const [height, harm] = [0.8 * pitch, cluster.harm()];
        const left = height < TALL ? 146 : 96;
        const indices = shownIndices(cluster, Math.floor((room.width - left) / 64));
        const step = (room.width - left) / indices.length;
        const committed = cluster.members.map(({ commit }) => indices.filter((index) => index < commit).length);
        const rows = cluster.members.map((member, node) => draw("g", { transform: `translate(0 ${18 + pitch * (node + 0.5)})` },
            ...heading(cluster, member, height >= TALL),
            ...indices.flatMap((index, place) => cell(cluster, member, index, [left + step * place, step - 4, height])),
            committed[node] > 0 ? underline(left, left + step * committed[node] - 2, 0.46 * pitch) : ""));
        const parts = [
            labText(left - 8, 13, height < TALL ? "message/term at index" : "log index", { size: 12, colour: "soft", anchor: "end" }),
            ...indices.map((index, place) => labText(left + step * (place + 0.5) - 2, 13, indices[place + 1] > index + 1 ? `${index} …` : index, { size: 12, colour: "soft" })),
            ...rows,
            ...(harm ? [labText(room.width / 2, room.height - 5, `✗ ${harm}`, { colour: "bad", bold: true })] : legend(room.height - 5)),
        ];
        return { parts, description: cluster.members.map((member) => describe(cluster, member, indices)).join(" ") + (harm ? ` Violation: ${harm}.` : "") };
    };

    LAB_TOPICS.raft = {
        title: "Raft",
        bugs: [
            ["raft-vote-in-memory", "Forgotten vote", "A node now forgets its vote in a crash: watch B vote twice, so that term 1 gets two leaders."],
            ["raft-no-log-check", "Vote for any log", "Voters no longer check the candidate's log: watch A become the leader without the committed entry b1."],
            ["raft-commits-old-terms", "Early commit", "A leader now commits an older term's entry once a majority has it: watch A commit a1, and E win without it."],
        ],
        departure: "Our addition to the lectures: a node resubmits its message until it is delivered.",
        narrate,
        outline: labRaftOutline,
        stage,
        board,
        story: labRaftStory(),
    };
}
