// An instance of the judge's module (code/live/judge), linked to an instance of the reader's. It needs no page.
// The reader's module imports only a few of the judge's functions, which get and return numbers. So it can reach nothing else.
/* exported JudgeInstance */

/**
 * @typedef {object} JudgeParts
 * @property {WebAssembly.Module} judge
 * @property {WebAssembly.Module} guest the reader's module
 * @property {string[][]} placements the file and the scenario of each placement in it
 *
 * @typedef {"stack" | "memory" | { other: string }} JudgeDeath
 * @typedef {{ said: string[], death: JudgeDeath | null }} JudgeAnswer
 */

class JudgeInstance {
    /** All that the reader's module may import. */
    static #LENT = ["put", "take", "put_bytes", "take_bytes", "choose", "tell", "tick"];
    static #DECODER = new TextDecoder();

    /** @type {JudgeParts} */
    #parts;
    /** @type {any} */
    #judge;
    /** @type {any} */
    #guest;
    /** The reader's stack pointer between two calls. */
    #stack = 0;
    /** The lines of the current answer. @type {string[]} */
    #said = [];
    /** The instance that plays this one's tasks. @type {JudgeInstance | undefined} */
    #helper;
    /** Gets the latest progress before this instance gives an order, which may take a while. @type {(progress: VerdictProgress) => void} */
    onOrder = () => {};

    /** Use `start` or `startBeside`. @param {JudgeParts} parts */
    constructor(parts) {
        this.#parts = parts;
    }

    /** Starts an instance in a worker. @param {JudgeParts} parts */
    static start(parts) {
        const instance = new JudgeInstance(parts);
        return instance.#link(new WebAssembly.Instance(parts.judge, instance.#imports()));
    }

    /** Starts an instance in a page, which may not wait for so large a module. @param {JudgeParts} parts */
    static async startBeside(parts) {
        const instance = new JudgeInstance(parts);
        return instance.#link(await WebAssembly.instantiate(parts.judge, instance.#imports()));
    }

    /** Turns the compiler's text into the reader's module. Throws if it is none. @param {WebAssembly.Module} module the judge @param {string} text */
    static assemble(module, text) {
        let bytes = new Uint8Array();
        const emit = (/** @type {number} */ at, /** @type {number} */ length) => (bytes = new Uint8Array(judge.memory.buffer, at >>> 0, length).slice());
        /** @type {any} */
        const judge = new WebAssembly.Instance(module, { host: { emit, call: () => 0, ask: () => {} } }).exports;
        JudgeInstance.#write(judge, text);
        if (!judge.assemble()) throw new Error(JudgeInstance.#DECODER.decode(bytes));
        return bytes;
    }

    /** @param {any} judge its exports @param {string} text */
    static #write(judge, text) {
        const bytes = new TextEncoder().encode(text);
        const at = judge.room(bytes.length) >>> 0;
        new Uint8Array(judge.memory.buffer, at).set(bytes);
    }

    #imports() {
        const text = (/** @type {number} */ at, /** @type {number} */ length) => JudgeInstance.#DECODER.decode(new Uint8Array(this.#judge.memory.buffer, at >>> 0, length));
        /** @type {Record<string, (...numbers: number[]) => unknown>} */
        const host = {
            call: (operation, a, b) => this.#call(operation, a, b),
            emit: (at, length) => void this.#said.push(text(at, length)),
            ask: (at, length, isFresh) => this.#order(text(at, length), isFresh !== 0),
        };
        return { host };
    }

    /** @param {WebAssembly.Instance} judge */
    #link({ exports }) {
        this.#judge = exports;
        const lent = Object.fromEntries(JudgeInstance.#LENT.map((name) => [name, exports[name]]));
        this.#guest = new WebAssembly.Instance(this.#parts.guest, { judge: lent }).exports;
        this.#stack = this.#guest.stack.value;
        this.result({ Declare: this.#parts.placements });
        return this;
    }

    /** Calls the reader's module. A panic there ends only this call. @param {number} operation @param {number} a @param {number} b */
    #call(operation, a, b) {
        try {
            return this.#guest.call(operation, a, b);
        } catch (error) {
            if (!this.#judge.has_panicked()) throw error;
            this.#guest.stack.value = this.#stack;
            return 0;
        }
    }

    /** Has another instance answer a question of this one. @param {string} question @param {boolean} isFresh */
    #order(question, isFresh) {
        const progress = this.progress();
        if (progress) this.onOrder(progress);
        const helper = isFresh ? JudgeInstance.start(this.#parts) : (this.#helper ??= JudgeInstance.start(this.#parts));
        const { said, death } = helper.ask(question);
        if (death && helper === this.#helper) this.#helper = undefined;
        JudgeInstance.#write(this.#judge, [JSON.stringify(death), ...said].join("\n"));
    }

    /** Returns the last progress that the current answer has. @returns {VerdictProgress | undefined} */
    progress() {
        const line = this.#said.findLast((it) => it.startsWith("@progress "));
        return line === undefined ? undefined : JSON.parse(line.slice("@progress ".length));
    }

    /** After a death, the instance is useless. @param {string} question as JSON @returns {JudgeAnswer} */
    ask(question) {
        this.#said = [];
        try {
            JudgeInstance.#write(this.#judge, question);
            this.#judge.enter();
            return { said: this.#said, death: null };
        } catch (error) {
            if (error instanceof SyntaxError) throw error;
            if (this.#said.includes("@misunderstood")) throw new SyntaxError("the site's judge does not fit the site's library", { cause: error });
            return { said: this.#said, death: this.#deathBy(error) };
        }
    }

    /** @param {unknown} error a trap @returns {JudgeDeath} */
    #deathBy(error) {
        if (this.#guest.grown.value === -1) return "memory";
        // Either the engine's stack overflows, or that in the module's memory, which grows towards address 0.
        const isOverflow = !(error instanceof WebAssembly.RuntimeError) || this.#guest.stack.value < 0;
        return isOverflow ? "stack" : { other: error.message };
    }

    /** Returns the result of a question, or throws its error. @param {unknown} question @returns {any} */
    result(question) {
        const { said, death } = this.ask(JSON.stringify(question));
        if (death) throw new WebAssembly.RuntimeError(`the judge has ended: ${typeof death === "string" ? `its ${death} has run out` : death.other}`);
        const { ok, error } = JSON.parse(said[said.length - 1]);
        if (error !== undefined) throw new Error(error);
        return ok;
    }
}
