// @ts-check
// A clock that drifts away from a time server's, and is pulled back. Time is in seconds, and errors are in microseconds.
/* global LAB_EXPLORERS, draw, labArrow, labColour, labDial, labLine, labText */
{
    /** @typedef {{ second: number, error: number, estimate: number, stepped: boolean }} TimeQuery */
    /** @typedef {Explored<{ errors: number[], queries: TimeQuery[], uncorrected: number }>} DriftMoment */

    const [HOUR, SAMPLE] = [3600, 5];
    /** For how long a query is shown travelling: at its real speed it would be invisible. */
    const TRIP = 100;
    const [LEFT, TOP, BOTTOM] = [58, 156, 306];

    /** @param {number} error */
    const ms = (error) => `${Math.round(Math.abs(error) / 1000)} ms`;
    /** @param {number} error */
    const offset = (error) => (Math.abs(error) < 500 ? "on time" : `${ms(error)} ${error > 0 ? "ahead" : "behind"}`);
    /** @param {DriftMoment["facts"]} facts */
    const allErrors = ({ errors, queries }) => [...errors, ...queries.map(({ error }) => error)];
    /** The first correction is played slowly, until this moment. @param {DriftMoment["facts"]} facts */
    const explained = ({ queries: [{ second }] }) => second + Math.min(second, 240);

    /** @param {DriftMoment} now */
    const clocks = ({ facts, time, width }) => {
        const error = facts.errors[Math.floor(time / SAMPLE)];
        // The gap between the hands is magnified: a turn stands for a second.
        const [x, hand, gap] = [width * 0.35 - 68, time / HOUR, error / 1e6];
        return [
            labText(x, 15, "Your computer", { bold: true }),
            labDial(x, 62, 38, hand + gap, [hand, hand + gap, "wait"]),
            labText(x, 121, offset(error), { size: 14, bold: true }),
            labText(width - x, 15, "Time server", { bold: true }),
            labDial(width - x, 62, 38, hand),
            labText(width - x, 121, "true time", { size: 14 }),
        ];
    };

    /** The request and the response. The slower one takes a detour. @param {DriftMoment} now */
    const exchange = ({ facts, values: { asymmetry }, time, width }) => {
        const query = facts.queries.find(({ second }) => time < second);
        return ["request", "response"].flatMap((name, leg) => {
            const side = leg ? 1 : -1;
            const [half, y, extra] = [(width * 0.15 + 20) * side, 62 + side * 8, Math.max(0, -side * asymmetry)];
            const at = (/** @type {number} */ part) => [width / 2 + half * (1 - 2 * part), y + side * extra * 0.6 * part * (1 - part)];
            const part = query ? ((time - query.second + TRIP) / TRIP) * 2 - leg : -1;
            const [[cx, cy], [x1, y1], [x2, y2]] = [at(part), at(0.9), at(1)];
            return [
                labLine(`M${Array.from({ length: 19 }, (_, index) => at(index / 20)).join("L")}`, "packet"),
                labArrow(x1, y1, x2, y2, "packet"),
                labText(width / 2, at(0.5)[1] + 4 + side * 13, extra ? `${name}: +${extra} ms` : name, { size: 12, colour: "packet" }),
                ...(part >= 0 && part < 1 ? [draw("circle", { cx, cy, r: 6, fill: labColour("packet") })] : []),
            ];
        });
    };

    /** The plot's scales. The range changes only in large steps, so that a smaller error looks smaller. @param {DriftMoment} now */
    const scales = ({ facts, width }) => {
        const all = allErrors(facts);
        const reach = (/** @type {number} */ most) => [50e3, 150e3].find((limit) => most <= limit) ?? 300e3;
        const low = -reach(-Math.min(...all));
        const high = Math.max(reach(Math.max(...all)), low + 200e3);
        const x = (/** @type {number} */ second) => LEFT + ((width - LEFT - 8) * second) / HOUR;
        const y = (/** @type {number} */ error) => TOP + ((BOTTOM - TOP) * (high - error)) / (high - low);
        return { low, high, x, y };
    };

    /** @param {DriftMoment} now */
    const axes = (now) => {
        const { low, high, x, y } = scales(now);
        const { uncorrected } = now.facts;
        const part = Math.min(1, Math.abs((uncorrected > 0 ? high : low) / uncorrected));
        const dashed = { "stroke-dasharray": "3 4" };
        return [
            ...[low, 0, high].flatMap((error) => [
                labLine(`M${LEFT} ${y(error)}H${x(HOUR)}`, error ? "line" : "ink", { "stroke-width": error ? 0.4 : 1 }),
                labText(LEFT - 6, y(error) + 4, error ? `${error > 0 ? "+" : "−"}${ms(error)}` : "on time", { size: 12, colour: "soft", anchor: "end" }),
            ]),
            ...[20, 40, 60].map((minutes) => labText(x(minutes * 60), BOTTOM + 17, `${minutes} min`, { size: 12, colour: "soft", anchor: minutes < 60 ? "middle" : "end" })),
            labLine(`M${LEFT} ${y(0)}L${x(part * HOUR)} ${y(part * uncorrected)}`, "soft", dashed),
            ...[["drift", "wait"], ["slew", "packet"], ["step", "bad"], ["no NTP", "soft"]].flatMap(([name, colour], index) => [
                labLine(`M${now.width / 2 - 116 + index * 66} 142h17`, colour, colour === "soft" ? dashed : { "stroke-width": 3 }),
                labText(now.width / 2 - 94 + index * 66, 146, name, { size: 12, anchor: "start" }),
            ]),
        ];
    };

    /** The error so far. It is being slewed wherever it changes by more than the drift explains. @param {DriftMoment} now */
    const curve = (now) => {
        const { x, y } = scales(now);
        const { errors, queries } = now.facts;
        const last = Math.floor(now.time / SAMPLE);
        const paths = { wait: "", packet: "" };
        let area = `M${LEFT} ${y(0)}`;
        for (let index = 1; index <= last; index++) {
            const [second, from] = [index * SAMPLE, errors[index - 1]];
            const to = queries.find((query) => query.second === second)?.error ?? errors[index];
            const piece = `${x(second - SAMPLE)} ${y(from)}L${x(second)} ${y(to)}`;
            paths[Math.abs(to - from - now.values.drift * SAMPLE) > 20 ? "packet" : "wait"] += `M${piece}`;
            area += `L${piece}`;
        }
        return [
            draw("path", { d: `${area}V${y(0)}Z`, fill: labColour("wait"), opacity: 0.14 }),
            ...Object.entries(paths).map(([colour, d]) => labLine(d, colour, { "stroke-width": 2.5 })),
            ...queries.filter(({ second }) => second <= now.time).map(({ second, error, stepped }) => (stepped
                ? labArrow(x(second), y(error), x(second), y(errors[second / SAMPLE]), "bad", { "stroke-width": 3 })
                : draw("circle", { cx: x(second), cy: y(error), r: 3, fill: labColour("packet") }))),
            draw("circle", { cx: x(last * SAMPLE), cy: y(errors[last]), r: 4.5, fill: labColour("ink") }),
        ];
    };

    /** @param {DriftMoment} now @returns {[string, boolean?]} */
    const says = ({ facts, values: { drift, asymmetry }, time }) => {
        const [first] = facts.queries;
        const step = facts.queries.find(({ stepped, second }) => stepped && second <= time);
        const skew = `NTP assumes equal delays and mistakes half of the ${asymmetry > 0 ? "request" : "response"}'s extra ${Math.abs(asymmetry)} ms for clock error`;
        if (step && asymmetry) return [`Time jumps ${step.estimate > 0 ? "backwards" : "forwards"}, yet the clock lands ${offset(step.error - step.estimate)}: NTP assumes equal delays, so it errs by half of their difference.`, true];
        if (step) return [`NTP finds the clock ${offset(step.estimate)}, too much to slew, so it steps the clock: time jumps ${step.estimate > 0 ? "backwards" : "forwards"}.`, true];
        if (drift && !asymmetry && time < first.second) return [`The quartz runs ${Math.abs(drift)} ppm ${drift > 0 ? "fast, so the clock gains" : "slow, so the clock loses"} ${ms(drift * first.second)} before it asks the server for the time.`];
        if (asymmetry) return [`${skew}, so it steers the clock to ${offset(first.error - first.estimate)}.`, true];
        if (!drift) return ["A perfect quartz never drifts, so NTP has nothing to correct."];
        if (time < explained(facts)) return [`NTP finds the clock ${offset(first.estimate)} and slews it: the clock runs slightly ${drift > 0 ? "slower" : "faster"}, and never jumps.`];
        return [`NTP keeps the clock within ${ms(Math.max(...allErrors(facts).map(Math.abs)))} of true time; left alone, it would be ${offset(facts.uncorrected)} after an hour.`];
    };

    LAB_EXPLORERS["clock-sync"] = {
        task: "A clock drifts, and NTP pulls it back. Can you make time jump backwards?",
        height: 330,
        time: {
            end: () => HOUR,
            step: 60,
            speed: ({ facts, time }) => (time > explained(facts) ? 280 : time > facts.queries[0].second - TRIP ? 60 : 200),
        },
        draw: (now) => [clocks, exchange, axes, curve].flatMap((part) => part(now)),
        says,
    };
}
