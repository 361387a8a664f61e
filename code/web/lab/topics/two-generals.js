// The two generals: armies on two hills, the city between them, and the messengers who have to pass it.
/* global LAB_TOPICS, draw, labColour, labText, labBox, labLine, labArrow */

{
    const CAMPS = [[52, 92], [308, 92]];

    /** Returns the number of the message that is sent or received. @param {LabEvent} [event] */
    const numberOf = (event) => Number(/\d+/.exec(event?.value)?.[0]);

    /** Returns each general's decision: "Attack", "Retreat" or none. @param {LabEvent[]} past @returns {(string | undefined)[]} */
    const plansOf = (past) => CAMPS.map((_, node) => past.find((it) => it.kind === "Deliver" && it.node === node)?.value[0]);

    /** Returns the number of messages for which the generals have set timers. @param {LabRun} run */
    const planned = ({ events }) => new Set(events.flatMap(({ kind, details }) => (kind === "SetTimer" && details.timer !== "Dawn" ? details.timer : []))).size;

    /** Whether an army attacks, and the other never joins it. @param {LabRun} run @param {number} node */
    const isAlone = ({ events }, node) => {
        const attacks = CAMPS.map((_, camp) => events.find((it) => it.kind === "Deliver" && it.node === camp && it.value[0] === "Attack"));
        return Boolean(attacks[node]) && !attacks[1 - node];
    };

    /** A messenger to a crashed general is lost, too, but not to the city. @param {LabEvent} event */
    const isCapture = ({ kind, details }) => kind === "Lose" && details.why !== "Down";

    /** @param {LabRun} run @param {LabEvent} event @returns {Omit<Remark, "record">} */
    const dawn = (run, { record, node }) => {
        const plans = plansOf(run.events.slice(0, record + 1));
        const lone = plans.findIndex((plan, camp) => plan && isAlone(run, camp));
        if (lone >= 0) {
            const reason = plans[1 - lone] ? "missed the last message and stays in camp" : "has given no order";
            return { says: `General ${lone + 1} attacks alone and is defeated, because general ${2 - lone} ${reason}.`, tone: "harm" };
        }
        if (plans.every((plan) => plan === "Attack")) return { says: "Both armies attack and take the city, but only because the last messenger happened to get through.", tone: "good" };
        if (plans.every(Boolean)) return { says: "Both armies stay in camp at dawn, because each general has missed a message." };
        return { says: `General ${node + 1} ${plans[node] === "Attack" ? "attacks, because no" : "stays in camp, because an"} expected message is missing.` };
    };

    /** @param {LabRun} run @param {LabEvent} event @returns {Omit<Remark, "record"> | undefined} */
    const remark = (run, event) => {
        const { kind, node, cause } = event;
        const [general, other, number] = [`General ${node + 1}`, `general ${2 - node}`, numberOf(event)];
        if (kind === "Deliver") return dawn(run, event);
        if (kind === "Crash") return { says: `${general} is out of action, which ${other} cannot tell from a captured messenger.`, tone: "harm" };
        if (isCapture(event)) return { says: `The city captures messenger ${numberOf(cause) || numberOf(cause?.cause)}, and the general who sent the message cannot know that.`, tone: "harm" };
        if (kind === "Receive") return { says: `${general} receives message ${number}, but ${other} ${number === planned(run) ? "will never know that, because no reply follows" : "cannot know that without a reply"}.`, tone: "wait" };
        if (kind === "Send" && number === 1) return { says: "General 1 sends a messenger past the city to propose an attack, because neither army can win alone." };
        if (kind === "Send") return { says: `${general} ${number === 2 ? "agrees" : `confirms message ${number - 1}`}, because ${other} will not attack without this reply.` };
        const isSilent = kind === "Timeout" && event.value.is === "Message" && !run.events.some((it) => it.cause === event);
        return isSilent ? { says: `${general} sends no reply, because message ${event.value[0] - 1} has not arrived.`, tone: "wait" } : undefined;
    };

    /** @param {string} d @param {string} colour @param {number} [opacity] */
    const shape = (d, colour, opacity = 1) => draw("path", { d, fill: labColour(colour), opacity });

    /** Draws a figure that faces right, with its hips at the origin. @param {string} transform @param {string} colour @param {string} limbs @param {...Element} gear */
    const person = (transform, colour, limbs, ...gear) => draw("g", { transform },
        draw("circle", { cy: -12, r: 3.2, fill: labColour(colour) }), labLine("M0 -7V0", colour, { "stroke-width": 4 }), labLine(limbs, colour, { "stroke-width": 1.8 }), ...gear);
    const [STANDING, RUNNING] = ["M-2 9L-1 0h2L2 9M0 -7l6 3", "M-8 5l5 1L0 0l5 3v6M-6 -2l2 -5h4l6 2"];

    /** Draws an army in its camp, storming the city, or fallen before it. @param {number} node @param {string | undefined} plan @param {string} colour */
    const army = (node, plan, colour) => {
        const attacks = plan === "Attack";
        const soldiers = [[0, 0], [17, 0], [34, 0], [8, 25], [25, 25], [42, 25]].map(([x, y]) => {
            if (!attacks) return person(`translate(${44 + x} ${152 + y})`, colour, STANDING, labLine("M6 9V-17", colour, { "stroke-width": 1 }));
            if (colour === "bad") return person(`translate(${68 + 1.5 * x} ${175 + 0.6 * y}) rotate(${-100 + x / 2})`, colour, RUNNING);
            return person(`translate(${82 + x} ${162 + y}) rotate(10)`, colour, RUNNING, labLine("M-3 -2L14 -11", colour, { "stroke-width": 1 }));
        });
        return draw("g", { transform: node === 0 ? "scale(1)" : "translate(360 0) scale(-1 1)" },
            shape("M0 200V134Q22 110 52 110C100 110 104 180 150 200z", "paper"), shape("M0 200V134Q22 110 52 110C100 110 104 180 150 200z", "line", 0.3),
            labLine("M6 176l14 -22l14 22zM16 176l4 -9l4 9", "soft"), ...soldiers, attacks ? labArrow(52, 124, 74, 150, colour, { "stroke-width": 2.5 }) : "");
    };

    /** @param {boolean} isTaken @param {boolean} hasCaptive */
    const city = (isTaken, hasCaptive) => {
        const [colour, tower] = [isTaken ? "good" : "soft", "h5v5h5v-5h5v5h5v-5h5"];
        return [
            labLine(`M140 199V140${tower}v16h3v-14l12 -14l12 14v14h3v-16${tower}V199z`, colour, { fill: labColour(colour), "fill-opacity": 0.2 }),
            labLine("M152 156v7M208 156v7M180 143v5M180 128v-14l11 4l-11 4", colour, { "stroke-width": 2 }),
            labBox(166, 167, 28, 32, hasCaptive ? "bad" : colour, { fill: labColour("paper"), "fill-opacity": 1, rx: 3 }),
            ...(hasCaptive ? [person("translate(180 188)", "bad", "M-2 9L-1 0h2L2 9M-7 -13l3 6h8l3 -6")] : []),
            labLine("M171 167v32M177 167v32M183 167v32M189 167v32", "soft", { "stroke-width": 0.7 }),
            labText(180, 215, isTaken ? "city taken" : hasCaptive ? "messenger captured" : "the city", { size: 12, colour: hasCaptive && !isTaken ? "bad" : colour }),
        ];
    };

    /** Draws the night as a row of its messages, from the moon to the sun. @param {LabMoment} moment */
    const night = ({ run, past }) => {
        const count = planned(run);
        const [left, sun] = [180 - 17 * count, past.some(({ kind }) => kind === "Deliver") ? "ink" : "line"];
        const messages = Array.from({ length: count }, (_, place) => {
            const has = (/** @type {string} */ kind) => past.some((it) => it.kind === kind && numberOf(kind === "Lose" ? it.cause : it) === place + 1);
            const [colour, mark] = has("Receive") ? ["good", " ✓"] : has("Lose") ? ["bad", " ✗"] : has("Send") ? ["packet", " …"] : ["line", ""];
            return [labBox(left + 34 * place + 2, 5, 30, 18, colour, { "stroke-width": 1 }), labText(left + 34 * place + 17, 18.5, place + 1 + mark, { size: 12 })];
        });
        return [
            shape(`M${left - 14} 7a7 7 0 1 0 6 10a7 7 0 0 1 -6 -10`, "soft"),
            ...messages.flat(),
            labLine(`M${366 - left} 20h24m-18 0a6 6 0 0 1 12 0m-6 -9v-3m-7 5l-2 -2m16 2l2 -2`, sun),
        ];
    };

    /** @param {LabMoment} moment */
    const backdrop = (moment) => {
        const plans = plansOf(moment.past);
        const camps = plans.flatMap((plan, node) => {
            const attack = isAlone(moment.run, node) ? ["bad", "attacks alone"] : ["good", "attacks"];
            const [colour, state] = plan === "Attack" ? attack : ["ink", plan ? "stays in camp" : "undecided"];
            return [
                army(node, plan, colour),
                labText(CAMPS[node][0], 48, `General ${node + 1}`, { size: 12, bold: true }),
                labText(CAMPS[node][0], 215, state, { size: 12, bold: true, colour: plan ? colour : "wait" }),
            ];
        });
        return [
            shape("M0 200V100Q90 82 180 90T360 96V200z", "line", 0.1),
            ...night(moment), ...camps, ...city(plans.every((plan) => plan === "Attack"), moment.past.some(isCapture)),
        ];
    };

    /** Draws a general with a banner. @param {number} node @param {LabMoment} moment */
    const figure = (node, { scenes }) => {
        const colour = scenes[node].is === "up" ? "ink" : "bad";
        const pose = scenes[node].is === "down" ? "translate(0 9) rotate(-90)" : "translate(0 2)";
        return [person(`scale(${node === 0 ? 1.6 : -1.6} 1.6) ${pose}`, colour, STANDING,
            shape("M-6 -13.5q6 -8 12 0z", colour), labLine("M7 9V-23", colour, { "stroke-width": 1 }), shape("M7 -23l12 4l-12 4zM-2 -8l-6 13h5z", node === 0 ? "one" : "two"))];
    };

    LAB_TOPICS["two-generals"] = {
        title: "The two generals",
        bugs: [],
        stage: {
            places: () => CAMPS,
            // The two banners, and the city with its flag.
            reserved: [{ x: 66, y: 64, width: 36, height: 18 }, { x: 294, y: 64, width: 36, height: 18 }, { x: 180, y: 156, width: 80, height: 88 }],
            captions: () => [],
            backdrop,
            figure,
            packet: ({ from }) => [person(`scale(${from === 0 ? 1 : -1} 1) translate(0 2) rotate(10)`, "packet", RUNNING,
                labLine("M6 -11h10v7h-10zl5 4l5 -4", "packet", { fill: labColour("paper"), "stroke-width": 1 }))],
        },
        narrate: (run) => run.events.flatMap((event) => {
            const said = remark(run, event);
            return said ? { record: event.record, ...said } : [];
        }),
    };
}
