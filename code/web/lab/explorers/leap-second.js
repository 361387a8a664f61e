// @ts-check
// UTC and a computer's clock, ticking through a leap second. Time counts hundredths of a second from 23:59:58 UTC.
/* global LAB_EXPLORERS, draw, labBox, labColour, labDial, labLine, labText */
{
    /** @typedef {Explored<{ readings: number[] }>} LeapMoment */

    const [LEAP, MIDNIGHT, END] = [200, 300, 500];
    /** The start and end of a request that the computer times. */
    const REQUEST = [190, 240];
    const UTC = ["23:59:58", "23:59:59", "23:59:60", "00:00:00", "00:00:01", "00:00:02"];
    const LEFT = 64;

    /** @param {number} reading milliseconds after midnight */
    const digits = (reading) => new Date(reading).toISOString().slice(11, 21);
    /** @param {number} width @param {number} time */
    const across = (width, time) => LEFT + ((width - LEFT - 6) * time) / END;
    /** @param {number} reading */
    const up = (reading) => 256 - reading * 0.027;
    /** @param {number[]} readings */
    const measured = (readings) => `${((readings[REQUEST[1]] - readings[REQUEST[0]]) / 1000).toFixed(1).replace("-", "−")} s`;
    /** Whether the clock repeats a reading during the leap second. @param {number[]} readings */
    const repeats = (readings) => readings[LEAP + 1] <= Math.max(readings[LEAP - 1], readings[LEAP]);

    /** @param {LeapMoment} now */
    const clocks = ({ facts: { readings }, time, width }) => {
        const [left, right, tick] = [width * 0.35 - 36, width * 0.65 + 36, Math.floor(time)];
        const leaping = time >= LEAP && time < MIDNIGHT;
        const wrong = leaping && repeats(readings);
        const hand = readings[tick] / 8000;
        return [
            labText(left, 15, "UTC", { bold: true }),
            labDial(left, 84, 60, (time - LEAP) / 800, [0, 1 / 8, "one"], ["60", "00", "01", "02", "", "57", "58", "59"]),
            labText(left, 173, `${UTC[Math.floor(tick / 100)]}.${Math.floor(tick / 10) % 10}`, { size: 25, bold: true, colour: leaping ? "one" : "ink" }),
            labText(right, 15, "Your computer", { bold: true }),
            labDial(right, 84, 60, hand, time >= LEAP && repeats(readings) ? [readings[LEAP] / 8000 - 0.01, 0.01, "bad"] : undefined, ["00", "01", "02", "03", "", "57", "58", "59"]),
            labText(right, 173, digits(readings[tick]), { size: 25, bold: true, colour: wrong ? "bad" : "ink" }),
        ];
    };

    /** The computer's reading against real time. @param {LeapMoment} now */
    const plot = ({ facts: { readings }, time, width }) => {
        const points = readings.slice(0, Math.floor(time) + 1).map((reading, tick) => [across(width, tick), up(reading)]);
        const [cx, cy] = points[points.length - 1];
        const repeated = time >= LEAP && repeats(readings);
        return [
            labBox(across(width, LEAP), 188, across(width, 100) - LEFT, 140, "one", { stroke: "none" }),
            labText(across(width, LEAP + 50), 204, "leap", { size: 12, colour: "one", bold: true }),
            labText(LEFT + 9, 204, "computer's clock", { size: 12, anchor: "start" }),
            ...[-2000, -1000, 0, 1000, 2000].flatMap((reading) => [
                labText(LEFT - 7, up(reading) + 4, digits(reading).slice(0, 8), { size: 12, colour: "soft", anchor: "end" }),
                labLine(`M${LEFT} ${up(reading)}H${reading ? LEFT + 4 : width - 6}`, "line", { "stroke-width": 0.7 }),
            ]),
            labLine(`M${LEFT} 188V328`, "line", { "stroke-width": 0.7 }),
            labLine(`M${points.join("L")}`, "ink", { "stroke-width": 2.5 }),
            ...(repeated ? [labLine(`M${points.slice(LEAP - 1, MIDNIGHT + 1).join("L")}`, "bad", { "stroke-width": 4 })] : []),
            draw("circle", { cx, cy, r: 4.5, fill: labColour("ink") }),
        ];
    };

    /** @param {LeapMoment} now */
    const request = ({ facts: { readings }, time, width }) => {
        const [from, to] = REQUEST.map((tick) => across(width, Math.min(tick, time)));
        const left = across(width, MIDNIGHT) + 6;
        const ends = REQUEST.filter((tick) => tick <= time).flatMap((tick) => [
            labLine(`M${across(width, tick)} 302V${up(readings[tick])}`, "packet", { "stroke-dasharray": "2 3" }),
            draw("circle", { cx: across(width, tick), cy: up(readings[tick]), r: 4, fill: labColour("packet") }),
        ]);
        const result = labText(left, 323, `is timed at ${measured(readings)}`, { size: 12, anchor: "start", bold: true, colour: repeats(readings) ? "bad" : "good" });
        return time < REQUEST[0] ? [] : [
            ...ends,
            labLine(`M${from} 302H${to}`, "packet", { "stroke-width": 5 }),
            labText(left, 306, "a 0.5 s request", { size: 12, anchor: "start", colour: "packet" }),
            ...(time < REQUEST[1] ? [] : [result]),
        ];
    };

    /** One cell for each second that each clock has shown. @param {LeapMoment} now */
    const tapes = ({ facts: { readings }, time, width }) => {
        /** @param {number} top @param {number} from @param {number} to @param {string} text @param {string} colour */
        const cell = (top, from, to, text, colour) => {
            const [left, wide] = [across(width, from), across(width, to - from) - LEFT];
            const label = labText(left + wide / 2, top + 16, wide > 55 ? text : text.slice(5), { size: 12, colour: colour === "line" ? "ink" : colour });
            return wide < 3 ? [] : [labBox(left + 1, top, wide - 2, 24, colour), ...(wide > 24 ? [label] : [])];
        };
        const second = (/** @type {number} */ tick) => Math.floor(readings[tick] / 1000);
        const starts = [...readings.keys()].filter((tick) => second(tick) !== second(tick - 1) || readings[tick] < readings[tick - 1]);
        return [
            labText(LEFT - 4, 348, "UTC", { size: 12, anchor: "end" }),
            ...UTC.slice(0, -1).flatMap((text, index) => cell(332, index * 100, index * 100 + 100, text, index * 100 === LEAP ? "one" : "line")),
            labText(LEFT - 4, 376, "computer", { size: 12, anchor: "end" }),
            ...starts.flatMap((from, index) =>
                cell(360, from, Math.min(starts[index + 1] ?? END, time), digits(readings[from]).slice(0, 8), from === LEAP ? "bad" : "line")),
        ];
    };

    /** @param {LeapMoment} now @returns {[string, boolean]} */
    const says = ({ facts: { readings }, values, time }) => {
        const before = "Tonight's last minute has 61 seconds in UTC, but the computer's clock has no way to show 23:59:60.";
        const story = [
            [before, "UTC shows 23:59:60, so the computer steps back and runs through 23:59:59 a second time.",
                `The clocks agree again, but a request was timed at ${measured(readings)}: it seems to have ended before it began.`],
            [before, "UTC shows 23:59:60, so the computer's clock stops, and every event gets the same timestamp.",
                `The clocks agree again, but a request of 0.5 s was timed at ${measured(readings)}, because the clock stood still.`],
            ["The computer has run slightly slow since noon, so it is already half a second behind UTC.",
                "UTC shows 23:59:60, while the smeared clock ticks on without a jump or a pause.",
                "The request was timed correctly, but the clock is now half a second ahead of UTC, and stays ahead until noon."],
        ][values["the clock"]];
        return [story[Number(time >= LEAP) + Number(time >= MIDNIGHT)], time >= LEAP && repeats(readings)];
    };

    LAB_EXPLORERS["leap-second"] = {
        task: "UTC inserts a second at midnight. What should your computer do with its clock?",
        height: 388,
        time: { end: () => END, step: 10, still: 290, replays: true, speed: ({ time }) => (time >= REQUEST[0] && time < MIDNIGHT ? 25 : 65) },
        draw: (now) => [clocks, plot, request, tapes].flatMap((part) => part(now)),
        says,
    };
}
