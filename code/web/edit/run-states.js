// The fields of the nodes in a judged run, and how each event changes them.
/* global fill, make, RunValues, VerdictReport */
/* exported RunStates */

class RunStates {
    /** The change of a collection with a longer text leaves out the items that stay. */
    static #LONG = 60;

    element = make("div", { class: "run-view-states", role: "group", "aria-label": "The fields of the nodes", tabIndex: 0 });
    #names;
    /** The states of each node, in order. @type {{ record: number, fields: StateField[] }[][]} */
    #histories;
    /** The fields that are the same at all nodes and at all times. @type {StateField[]} */
    #constants;

    /** @param {JudgedRun} run @param {RunOverview} overview */
    constructor({ states }, { names, fields }) {
        this.#names = names;
        this.#histories = names.map(() => []);
        const types = RunStates.#typeNames(fields);
        for (const [index, [record, node]] of states.entries()) {
            const shown = fields[index].filter(({ name }) => !types.has(name)).map(RunValues.ofField);
            this.#histories[node]?.push({ record, fields: shown });
        }
        const all = this.#histories.flat().map((state) => state.fields);
        this.#constants = all[0]?.filter(({ name, printed }) => all.every((others) => others.find((it) => it.name === name)?.printed === printed)) ?? [];
        const values = this.#constants.map((field) => RunStates.#row(field, false));
        this.constants = values.length > 0 && VerdictReport.fold(`Fields that never change: ${this.#constants.map(({ name }) => name).join(", ")}`, make("div", {}, ...values));
    }

    /** Returns the fields that an event has changed. @param {number} record its first record @param {number} node */
    changes(record, node) {
        const before = this.fieldsBefore(record, node);
        const after = this.fieldsBefore(record + 1, node);
        if (!before || !after || before === after) return [];
        return after.flatMap((field) => {
            const old = before.find(({ name }) => name === field.name);
            if (old && RunStates.#text(old) === RunStates.#text(field)) return [];
            return [{ name: field.name, before: old && RunStates.#difference(old, field), after: RunStates.#difference(field, old) }];
        });
    }

    /** Shows the fields of all nodes after an event. @param {RunEvent} event @param {Scene[]} scenes those of the whole run */
    show(event, scenes) {
        fill(this.element, ...this.#names.map((_, node) => {
            const is = scenes.findLast((it) => it.node === node && it.record < event.end)?.is ?? "up";
            const fields = this.fieldsBefore(event.end, node)?.filter(({ name }) => !this.#constants.some((it) => it.name === name));
            if (!fields) return undefined;
            const changed = node === event.node ? event.changes ?? [] : [];
            const rows = fields.map((field) => RunStates.#row(field, changed.some(({ name }) => name === field.name)));
            const status = { up: "", paused: " is paused", down: " is down. Before its crash:" }[is];
            return make("div", { "data-node": is }, make("p", {}, make("b", {}, this.#names[node]), status), ...rows);
        }));
        const card = this.element.querySelector(":scope > :has(mark)");
        if (card instanceof HTMLElement) this.element.scrollTop = card.offsetTop;
    }

    /** @param {StateField} field @param {boolean} isChanged */
    static #row(field, isChanged) {
        const text = RunStates.#text(field);
        return make("div", { class: "report-row" }, make("span", {}, field.name && `${field.name}: `), isChanged ? make("mark", {}, text) : text);
    }

    /** Returns the fields that only name the type of a nested struct. Unlike a variant, it is the same in all states. @param {StateField[][]} states */
    static #typeNames(states) {
        const [first = []] = states;
        const parents = first.filter(({ name }, index) => first[index + 1]?.name.startsWith(`${name}.`));
        const constant = parents.filter(({ name, items }) => states.every((fields) => fields.find((it) => it.name === name)?.items[0] === items[0]));
        return new Set(constant.map(({ name }) => name));
    }

    /** @param {number} record @param {number} node */
    fieldsBefore(record, node) {
        return this.#histories[node].findLast((state) => state.record < record)?.fields;
    }

    /** @param {StateField} field */
    static #text({ open, items, close }) {
        return open + items.join(", ") + close;
    }

    /** Returns a field's value. If it is long, the items that it shares with `other` at either end are only counted. @param {StateField} field @param {StateField} [other] */
    static #difference(field, other) {
        if (!other || [field, other].every((it) => RunStates.#text(it).length <= RunStates.#LONG)) return RunStates.#text(field);
        const { items } = field;
        const most = Math.min(items.length, other.items.length);
        let head = 0;
        while (head < most && items[head] === other.items[head]) head += 1;
        let tail = 0;
        while (head + tail < most && items.at(-1 - tail) === other.items.at(-1 - tail)) tail += 1;
        const counted = (/** @type {number} */ count) => (count > 0 ? [`‹${count} unchanged›`] : []);
        return RunStates.#text({ ...field, items: [...counted(head), ...items.slice(head, items.length - tail), ...counted(tail)] });
    }
}
