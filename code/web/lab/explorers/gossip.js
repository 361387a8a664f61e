// @ts-check
// A rumour that spreads through a crowd of nodes. Time is in rounds.
/* global LAB_EXPLORERS, draw, labColour, labLine, labText */
{
    /** @typedef {{ heard: (number | null)[], packets: { from: number, to: number, round: number, lost: boolean }[] }} Rumour */

    /** @param {Rumour} facts */
    const end = ({ packets }) => packets[packets.length - 1].round + 1;
    /** How many nodes have heard the rumour by this time. @param {Rumour} facts @param {number} time */
    const reached = ({ heard }, time) => heard.filter((round) => round !== null && round <= time).length;
    /** @param {number} number @param {string} noun */
    const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;
    /** @param {number} x @param {number} y */
    const cross = (x, y) => `M${x - 3.5} ${y - 3.5}l7 7m0 -7l-7 7`;

    /** Nodes are placed like the seeds of a sunflower, so that few packets share a line. @param {number} node @param {number} width */
    const place = (node, width) => {
        const [far, angle] = [Math.sqrt((node && node + 0.6) / 100), node * Math.PI * (3 - Math.sqrt(5))];
        return [width / 2 + Math.cos(angle) * far * (width * 0.36 + 36), 150 + Math.sin(angle) * far * 137];
    };

    /** @param {Explored<Rumour>} now */
    const nodes = ({ facts, time, width }) => facts.heard.flatMap((round, node) => {
        const [cx, cy] = place(node, width);
        const age = time - (round ?? Infinity);
        const state = age >= 0 ? "heard" : time >= end(facts) ? "missed" : "unaware";
        return [
            ...(round === 0 ? [draw("circle", { cx, cy, r: 12.5, class: "gossip-origin" })] : []),
            draw("circle", { cx, cy, r: age >= 0 ? Math.max(8, 11 - age * 6) : 8, class: `gossip-${state}` }),
            ...(state === "missed" ? [labLine(cross(cx, cy), "bad", { "stroke-width": 2 })] : []),
            draw("circle", { cx, cy, r: 15, fill: "transparent", "data-pick": node }),
        ];
    });

    /** The packets of the current round. A lost one gets halfway. @param {Explored<Rumour>} now */
    const packets = ({ facts, time, width }) => {
        const round = Math.ceil(time) - 1;
        const eased = (1 - Math.cos((time - round) * Math.PI)) / 2;
        let [trails, dots, crosses] = ["", "", ""];
        for (const { from, to, lost } of facts.packets.filter((packet) => packet.round === round && time < end(facts))) {
            const [start, goal] = [place(from, width), place(to, width)];
            const [x, y] = start.map((at, axis) => at + (goal[axis] - at) * Math.min(eased, lost ? 0.5 : 1));
            trails += `M${start}L${x} ${y}`;
            if (lost && eased > 0.5) crosses += cross(x, y);
            else dots += `M${x} ${y}h0.01`;
        }
        return [labLine(trails, "packet", { opacity: 0.35, "stroke-width": 1 }), labLine(dots, "packet", { "stroke-width": 7 }), labLine(crosses, "bad", { "stroke-width": 2 })];
    };

    /** A bar for each round so far. @param {Explored<Rumour>} now */
    const bars = ({ facts, time, width }) => {
        const step = (width - 64) / (end(facts) + 1);
        const all = Array.from({ length: end(facts) + 1 }, (_, round) => {
            const [x, known] = [56 + step * (round + 0.5), reached(facts, round)];
            const height = 1 + known * 0.3;
            const label = (/** @type {number} */ y, /** @type {number} */ number, /** @type {string} */ colour) =>
                (round % Math.ceil(24 / step) ? [] : [labText(x, y, String(number), { size: 12, colour })]);
            const bar = draw("rect", { x: x - step * 0.42, y: 348 - height, width: step * 0.84, height, rx: 2, fill: labColour("good") });
            return [...label(363, round, "soft"), ...(round > time ? [] : [bar, ...label(344 - height, known, "ink")])];
        });
        return [...["reached", "round"].map((text, row) => labText(2, 343 + row * 20, text, { size: 12, colour: "soft", anchor: "start" })), ...all.flat()];
    };

    /** @param {Explored<Rumour>} now @returns {[string, boolean?]} */
    const says = ({ facts, values, time }) => {
        const [known, all] = [reached(facts, time), facts.heard.length];
        const sent = count(facts.packets.length, "packet");
        if (time < end(facts)) {
            return [known * 2 > all ? "Most nodes have heard the rumour, so most packets now bring nothing new."
                : `Each node that hears the rumour passes it on once, to ${count(values["fan-out"], "random node")}.`];
        }
        if (known === all) return [`All ${all} nodes heard the rumour within ${Math.max(...facts.heard.map(Number))} rounds, at a cost of ${sent}.`];
        const them = all - known === 1 ? "it" : "them";
        const lost = new Set(facts.packets.map(({ to }) => to).filter((to) => facts.heard[to] === null)).size;
        const unpicked = all - known - lost;
        const losses = unpicked > 0 ? `the packets to ${lost} of them were lost and no node picked the ${unpicked > 1 ? `other ${unpicked}` : "other"}` : `all packets sent to ${them} were lost`;
        return [`The rumour dies out after ${sent} and misses ${count(all - known, "node")}, because ${lost > 0 ? losses : `no node happened to pick ${them}`}.`, true];
    };

    LAB_EXPLORERS.gossip = {
        task: "Tap a node to start a rumour. What fan-out does it take to reach all hundred?",
        height: 370,
        pick: { slider: "origin", button: "New rumour" },
        time: { end, step: 1, hasRounds: true, replays: true, speed: ({ time }) => (time < 6 ? 0.75 : 1.5) },
        draw: (now) => [nodes, packets, bars].flatMap((part) => part(now)),
        says,
    };
}
