// Checks a table of arrivals at node C (code/tests/broadcast/arrivals.rs). The table's own answers
// decide what is right. To explain any other entry, the rules are applied to the reader's entries.
/* exported ArrivalsChecker */

/** @typedef {{ message: string, sender: number, carried: number[] }} Arrival */
/** @typedef {{ name: string, answer: string }} ArrivalCell */
/** What the reader's entries imply for a cell, and why an entry that differs from it is wrong.
 * @typedef {{ expected: number[], advise: (entry: number[]) => string }} ArrivalRule */
/** The reader's value of a cell, and the first wrong cell on which it depends.
 * @typedef {{ value: number[], origin: number }} ArrivalEntry */

class ArrivalsChecker {
    static #NODES = ["A", "B", "C"];
    /** The order of the cells in a row. */
    static #COLUMN = { delivers: 0, vector: 1, buffer: 2 };
    static #COLUMNS = 3;
    static #FORM = "Type messages as in m1, m2, a vector as in 0,0,0, and a dash for no message.";
    /** The test of each algorithm in words, by what its packets carry. @type {Record<string, string>} */
    static #TESTS = {
        deps: "no entry of its deps may exceed the same entry of delivered",
        seq: "its seq must equal the number of messages that C has delivered from its sender",
        timestamp: "its timestamp must not exceed the smallest entry of heard",
    };

    /** By the numbers of their messages, in the order of the rows. @type {Map<number, Arrival>} */
    #arrivals = new Map();
    /** What the packets carry: "deps", "seq" or "timestamp". */
    #kind = "";
    #cells;

    /** @param {string[]} headings of the rows @param {ArrivalCell[]} cells row by row */
    constructor(headings, cells) {
        this.#cells = cells;
        for (const heading of headings) {
            const parts = /^(m(\d)) arrives from (\w), with (\w+) (.*)$/.exec(heading);
            if (!parts) throw new Error(`“${heading}” describes no arrival`);
            const [, message, number, node, kind, carried] = parts;
            const sender = ArrivalsChecker.#NODES.indexOf(node);
            this.#arrivals.set(Number(number), { message, sender, carried: ArrivalsChecker.#digits(carried) });
            this.#kind = kind;
        }
    }

    /** Every number in these tables has one digit, so the reader needs neither the letter m nor commas. @param {string} text */
    static #digits(text) {
        return [...(text.match(/\d/g) ?? [])].map(Number);
    }

    /** Returns the numbers in an entry, or undefined if it is unreadable. @param {string} text @param {number} column */
    static #read(text, column) {
        const { vector, buffer } = ArrivalsChecker.#COLUMN;
        const digits = ArrivalsChecker.#digits(text);
        if (column === vector) return digits.length === ArrivalsChecker.#NODES.length ? digits : undefined;
        if (digits.length === 0 && !/^([-–—∅]|none|nothing|empty|\{\}|\[\])$/i.test(text)) return undefined;
        return column === buffer ? digits.toSorted() : digits;
    }

    /** Returns a verdict for the text of each cell. @param {string[]} texts */
    check(texts) {
        const { delivers, vector, buffer } = ArrivalsChecker.#COLUMN;
        /** @type {{ is: "empty" | "right" | "unreadable" | "wrong" | "follows", why: string }[]} */
        const verdicts = [];
        /** @type {ArrivalEntry} */
        let state = { value: ArrivalsChecker.#NODES.map(() => 0), origin: Infinity };
        /** @type {ArrivalEntry} */
        let held = { value: [], origin: Infinity };
        for (const [row, [arrives, arrival]] of [...this.#arrivals].entries()) {
            /** @param {number} column @param {ArrivalRule} rule @param {ArrivalEntry[]} causes */
            const judge = (column, rule, ...causes) => {
                const at = row * ArrivalsChecker.#COLUMNS + column;
                const { verdict, entry } = this.#judge(at, texts[at].normalize("NFKC").trim(), rule, causes);
                verdicts[at] = verdict;
                return entry;
            };
            const waiting = [...new Set([...held.value, arrives])];
            // `heard` changes before the tests, and `delivered` after them.
            const isHeard = this.#kind === "timestamp";
            if (isHeard) state = judge(vector, this.#heardRule(state.value, arrival), state);
            const sent = judge(delivers, this.#deliveryRule(state.value, waiting), state, held);
            if (!isHeard) state = judge(vector, this.#countRule(state.value, sent.value, arrives), state, sent);
            held = judge(buffer, this.#bufferRule(waiting, sent.value, arrives), held, sent);
        }
        return verdicts;
    }

    /** Judges one cell. The rule fills a gap. @param {number} at @param {string} text @param {ArrivalRule} rule @param {ArrivalEntry[]} causes */
    #judge(at, text, { expected, advise }, causes) {
        const column = at % ArrivalsChecker.#COLUMNS;
        const typed = ArrivalsChecker.#read(text, column);
        const value = typed ?? expected;
        const isRight = String(value) === String(ArrivalsChecker.#read(this.#cells[at].answer, column));
        const inherited = Math.min(...causes.map(({ origin }) => origin));
        const follows = inherited < Infinity && String(value) === String(expected);
        const entry = { value, origin: isRight ? Infinity : follows ? inherited : at };
        /** @param {"empty" | "right" | "unreadable" | "wrong" | "follows"} is */
        const result = (is, why = "") => ({ verdict: { is, why }, entry });
        if (text === "") return result("empty");
        if (!typed) return result("unreadable", ArrivalsChecker.#FORM);
        if (isRight) return result("right");
        if (!follows) return result("wrong", advise(typed));
        return result("follows", `You applied the rule correctly here, but the result inherits the mistake at “${this.#cells[inherited].name}”. Correct that entry first.`);
    }

    /** Returns whether a message passes its test. @param {number} number @param {number[]} state */
    #passes(number, state) {
        const arrival = this.#arrivals.get(number);
        if (!arrival) return false;
        const { sender, carried } = arrival;
        if (this.#kind === "deps") return carried.every((entry, node) => entry <= state[node]);
        return this.#kind === "seq" ? carried[0] === state[sender] : carried[0] <= Math.min(...state);
    }

    /** Returns `delivered` after these deliveries. @param {number[]} state @param {number[]} numbers */
    #counted(state, numbers) {
        const senders = numbers.map((number) => this.#arrivals.get(number)?.sender);
        return state.map((count, node) => count + senders.filter((sender) => sender === node).length);
    }

    /** @param {number[]} state @param {number[]} waiting the buffer and the new message @returns {ArrivalRule} */
    #deliveryRule(state, waiting) {
        const isHeard = this.#kind === "timestamp";
        const rank = (/** @type {number} */ number) => {
            const { carried = [0], sender = 0 } = this.#arrivals.get(number) ?? {};
            return carried[0] * ArrivalsChecker.#NODES.length + sender;
        };
        const queue = isHeard ? waiting.toSorted((one, other) => rank(one) - rank(other)) : waiting;
        /** @type {number[]} */
        const expected = [];
        const isNext = (/** @type {number} */ number) =>
            !expected.includes(number) && this.#passes(number, isHeard ? state : this.#counted(state, expected));
        for (let next = queue.find(isNext); next !== undefined; next = queue.find(isNext)) expected.push(next);
        const test = ArrivalsChecker.#TESTS[this.#kind];
        const advise = (/** @type {number[]} */ entry) => {
            const early = entry.find((number) => !expected.includes(number));
            if (early !== undefined && !waiting.includes(early)) return `C cannot deliver m${early}, which is neither the new message nor in the buffer.`;
            if (early !== undefined) return `m${early} does not pass the test yet: ${test}.`;
            if (entry.length === 0) return `A message passes the test here: ${test}.`;
            if (entry.length < expected.length) return "Another message passes the test too. After each delivery, test the buffer again.";
            const order = isHeard ? "by timestamp, and then by the name of the sender" : "each only after it has passed the test";
            return `List these messages once each, in the order of their delivery: ${order}.`;
        };
        return { expected, advise };
    }

    /** Names the first entry in which two vectors differ. @param {number[]} entry @param {number[]} expected */
    static #difference(entry, expected) {
        const node = entry.findIndex((count, at) => count !== expected[at]);
        return `The entry for ${ArrivalsChecker.#NODES[node]} is too ${entry[node] < expected[node] ? "low" : "high"}.`;
    }

    /** @param {number[]} before @param {Arrival} arrival @returns {ArrivalRule} */
    #heardRule(before, { message, sender, carried }) {
        const expected = before.with(sender, carried[0]);
        const rule = `The timestamp of ${message} becomes the entry for ${ArrivalsChecker.#NODES[sender]}, even if ${message} must wait. The other entries stay as they were.`;
        return { expected, advise: (entry) => `${ArrivalsChecker.#difference(entry, expected)} ${rule}` };
    }

    /** @param {number[]} before @param {number[]} delivered @param {number} arrives @returns {ArrivalRule} */
    #countRule(before, delivered, arrives) {
        const expected = this.#counted(before, delivered);
        const advise = (/** @type {number[]} */ entry) => {
            const countsArrival = !delivered.includes(arrives) && String(entry) === String(this.#counted(expected, [arrives]));
            const rule = countsArrival ? `m${arrives} counts only once C has delivered it.` : "Each delivery adds 1 to the entry of the node from which the message arrived.";
            return `${ArrivalsChecker.#difference(entry, expected)} ${rule}`;
        };
        return { expected, advise };
    }

    /** @param {number[]} waiting @param {number[]} delivered @param {number} arrives @returns {ArrivalRule} */
    #bufferRule(waiting, delivered, arrives) {
        const expected = waiting.filter((number) => !delivered.includes(number)).toSorted();
        const advise = (/** @type {number[]} */ entry) => {
            const extra = entry.find((number) => !expected.includes(number));
            const missing = expected.find((number) => !entry.includes(number));
            if (extra !== undefined && delivered.includes(extra)) return `m${extra} leaves the buffer when C delivers it.`;
            if (extra !== undefined) return `m${extra} is not the new message, and was not in the buffer before.`;
            if (missing === undefined) return "List each message once.";
            return missing === arrives ? `C does not deliver m${missing} on arrival, so it must buffer it.` : `m${missing} stays in the buffer until C delivers it.`;
        };
        return { expected, advise };
    }
}
