// @ts-check
// Diagrams with `ask:`, in which the reader types the timestamps. The page has only the causes of each event
// (code/tools/pages/src/steps/diagrams/spacetime/ask.rs). Each such diagram loads this script.
// So does a page with tables of arrivals to fill in, whose cells contain the answers (code/tests/broadcast/arrivals.rs).
/* global ArrivalsChecker, notebookProgress, path_to_root */

(() => {
    /**
     * @typedef {object} Asked
     * @property {"lamport" | "vector"} clock
     * @property {string[]} nodes
     * @property {{ node: number, says: string, sent: number | null, left: number, width: number, y: number }[]} events each after its causes
     */

    /** A timestamp. That of a Lamport clock has a single entry. @typedef {number[]} Time */

    /**
     * The verdict on a field. One that `follows` obeys the rule, but is computed from a wrong timestamp.
     * @typedef {{ is: "empty" | "right" | "unreadable" | "wrong" | "follows", why: string }} Verdict
     */

    /** @param {Time} a @param {Time} b */
    const same = (a, b) => a.join() === b.join();
    /** @param {Time} a @param {Time} b */
    const max = (a, b) => a.map((entry, i) => Math.max(entry, b[i]));
    /** @param {Time} time @param {number} at */
    const increment = (time, at) => time.map((entry, i) => entry + Number(i === at));
    /** @param {string[]} words */
    const listed = (words) => new Intl.ListFormat("en-GB").format(words);

    /** Checks the timestamps that a reader has typed. No explanation contains a timestamp that the reader has not typed. */
    class Checker {
        /** @param {Asked} asked */
        constructor({ clock, nodes, events }) {
            this.isVector = clock === "vector";
            this.nodes = nodes;
            this.zero = this.isVector ? nodes.map(() => 0) : [0];
            this.events = events.map((event, at) => {
                const before = events.slice(0, at).findLastIndex(({ node }) => node === event.node);
                const causes = [before, event.sent ?? -1].filter((cause) => cause >= 0);
                return { ...event, before, causes, own: this.isVector ? event.node : 0 };
            });
            /** The text of each field when it last followed from a wrong timestamp. @type {string[]} */
            this.inherited = [];
        }

        /** @param {Time} time */
        written(time) {
            return this.isVector ? `⟨${time.join(",")}⟩` : String(time);
        }

        /** Returns the timestamp in a text, or advice on how to write one. @param {string} text @returns {Time | string} */
        read(text) {
            const inside = text.normalize("NFKC").replace(/^[\s([{<⟨〈]+|[\s)\]}>⟩〉,;.]+$/g, "");
            if (!this.isVector) return /^\d+$/.test(inside) ? [Number(inside)] : "A Lamport timestamp is a single whole number. Type it in digits.";
            const form = `Type one whole number for each of ${listed(this.nodes)}, as in ${this.zero.join(",")}.`;
            // A phone's number pad may have a point but no comma, or neither.
            const entries = /^\d+$/.test(inside) && inside.length === this.zero.length ? [...inside] : inside.split(/\s*[,;.]\s*|\s+/);
            if (!entries.every((entry) => /^\d+$/.test(entry))) return `This is not a vector of whole numbers. ${form}`;
            if (entries.length === this.zero.length) return entries.map(Number);
            return `This vector has ${entries.length} ${entries.length === 1 ? "entry" : "entries"}, but it needs ${this.zero.length}. ${form}`;
        }

        /** Returns the clock before an event and the timestamp of its message, given the earlier timestamps. @param {number} at @param {Time[]} times */
        inputs(at, times) {
            const { before, sent } = this.events[at];
            return [times[before] ?? this.zero, sent === null ? this.zero : times[sent]];
        }

        /** Applies the clock's rule to an event. @param {number} at @param {Time[]} times */
        apply(at, times) {
            const [clock, message] = this.inputs(at, times);
            return increment(max(clock, message), this.events[at].own);
        }

        /** Returns a verdict for the text of each field. @param {string[]} texts @returns {Verdict[]} */
        check(texts) {
            const typed = texts.map((text) => this.read(text));
            /** The right timestamps, and the reader's, in which the rule fills the gaps. @type {Time[][]} */
            const [right, theirs] = [[], []];
            /** The first mistake on which each of the reader's timestamps depends. @type {number[]} */
            const origins = [];
            return typed.map((time, at) => {
                const { causes } = this.events[at];
                const expected = this.apply(at, theirs);
                right[at] = this.apply(at, right);
                theirs[at] = typeof time === "string" ? expected : time;
                const origin = Math.min(...causes.map((cause) => origins[cause]));
                origins[at] = same(theirs[at], right[at]) ? Infinity : same(theirs[at], expected) ? origin : at;
                if (texts[at].trim() === "") return { is: "empty", why: "" };
                if (typeof time === "string") return { is: "unreadable", why: time };
                if (same(time, right[at])) return { is: "right", why: "" };
                if (same(time, expected)) {
                    this.inherited[at] = texts[at];
                    return { is: "follows", why: `You applied the rule correctly here, but the result inherits the mistake at ${this.name(origin)}. Correct that timestamp first.` };
                }
                const missing = causes.filter((cause) => typeof typed[cause] === "string").map((cause) => this.name(cause));
                if (missing.length > 0) return { is: "wrong", why: `This timestamp is wrong. It depends on ${listed(missing)}, so fill in the picture from the top.` };
                const slip = this.inherited[at] === texts[at] ? "This followed from a timestamp that you have since changed." : this.slip(at, time, theirs);
                return { is: "wrong", why: `${slip} ${this.rule(at, theirs)}` };
            });
        }

        /** @param {number} at */
        name(at) {
            return `“${this.events[at].says}”`;
        }

        /** Describes the mistake in a timestamp that breaks the rule. @param {number} at @param {Time} time @param {Time[]} times */
        slip(at, time, times) {
            const slips = this.slips(at, times).filter(([, result]) => same(result, time)).map(([slip]) => slip);
            const expected = this.apply(at, times);
            const wrong = this.nodes.filter((_, i) => time[i] !== expected[i]);
            const what = !this.isVector ? `This timestamp is too ${time[0] < expected[0] ? "low" : "high"}.`
                : wrong.length === 1 ? `The entry for ${wrong[0]} is wrong.` : `The entries for ${listed(wrong)} are wrong.`;
            // Different mistakes can give the same number.
            return slips.length > 0 ? `${what} You may have ${[...new Set(slips)].slice(0, 2).join(", or ")}.` : what;
        }

        /** Returns the common mistakes at an event, each with its result. @param {number} at @param {Time[]} times */
        slips(at, times) {
            const { node, own, sent } = this.events[at];
            const [clock, message] = this.inputs(at, times);
            const [name, merged] = [this.nodes[node], max(clock, message)];
            /** @type {[string, Time][]} */
            const slips = [[`forgotten to increment ${name}’s ${this.isVector ? "own entry" : "counter"}`, merged]];
            if (sent !== null) {
                const sender = this.events[sent].own;
                const sum = clock.map((entry, i) => entry + message[i]);
                const forgetful = `taken the message’s timestamp and ignored ${name}’s own clock`;
                slips.push(["ignored the message’s timestamp", increment(clock, own)], [forgetful, increment(message, own)]);
                if (!same(message, merged)) slips.push(["copied the message’s timestamp", message]);
                if (this.isVector) {
                    slips.push([forgetful, message.with(own, clock[own] + 1)]);
                    slips.push(["merged only the sender’s entry", increment(clock.with(sender, merged[sender]), own)]);
                }
                for (const result of [sum, increment(sum, own)]) {
                    if (!same(sum, merged)) slips.push(["added the two timestamps instead of taking their maximum", result]);
                }
            }
            if (this.isVector) {
                this.nodes.forEach((other, i) => slips.push([`incremented ${other}’s entry instead of ${name}’s`, increment(merged, i)]));
                slips.push(["incremented every entry", merged.map((entry) => entry + 1)]);
                if (sent === null) slips.push([`dropped what ${name} knew about the other nodes`, this.zero.with(own, clock[own] + 1)]);
            } else if (at > 0 && !this.events[at].causes.includes(at - 1)) {
                slips.push(["continued from another node’s counter", increment(times[at - 1], own)]);
            }
            slips.push(["incremented twice", increment(increment(merged, own), own)]);
            return slips;
        }

        /** States the rule for an event, with the reader's timestamps to which it applies. @param {number} at @param {Time[]} times */
        rule(at, times) {
            const { node, before, sent } = this.events[at];
            const name = this.nodes[node];
            const [clock, message] = this.inputs(at, times).map((time) => this.written(time));
            const state = before < 0 ? `${name}’s clock starts at ${clock}` : `${name}’s previous event has the timestamp ${clock}`;
            if (sent === null) {
                return `${state}. On every event, a node adds 1 to ${this.isVector ? "its own entry, and only a message can change the other entries" : "its own counter"}.`;
            }
            const rule = this.isVector ? "the maximum of the two in each entry, and then adds 1 to its own entry" : "the maximum of the two, and then adds 1";
            return `${state}, and the message carries ${message}. The recipient takes ${rule}.`;
        }
    }

    /**
     * @template {keyof HTMLElementTagNameMap} T
     * @param {T} tag @param {Record<string, string>} attributes @param {...(Node | string)} children
     */
    function element(tag, attributes, ...children) {
        const made = document.createElement(tag);
        for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
        made.append(...children);
        return made;
    }

    /** Counts the fields by their verdicts. @param {Verdict[]} verdicts @param {string} noun */
    function summary(verdicts, noun) {
        const count = (/** @type {Verdict["is"][]} */ ...kinds) => verdicts.filter(({ is }) => kinds.includes(is)).length;
        if (count("right") === verdicts.length) return `✓ Every ${noun} is right.`;
        /** @type {[number, string][]} */
        const counts = [
            [count("right"), "right (✓)"],
            [count("wrong", "unreadable"), "wrong (✗)"],
            [count("follows"), "wrong only because of an earlier mistake (↑)"],
            [count("empty"), "still to fill in"],
        ];
        return `${counts.filter(([number]) => number > 0).map((part) => part.join(" ")).join(", ")}.`;
    }

    /** Ticks the box of the exercise that a figure belongs to, unless another of its diagrams is unsolved. @param {Element} figure */
    function tickExercise(figure) {
        const siblings = [...(figure.closest(".task") ?? figure).parentElement?.children ?? []];
        const parts = siblings.flatMap((part) => (part.matches(".task") ? [...part.children] : part));
        const isHeading = (/** @type {Element} */ part) => /^H\d$/.test(part.tagName);
        const start = parts.slice(0, parts.indexOf(figure)).findLastIndex(isHeading);
        const end = parts.findIndex((part, i) => i > start && isHeading(part));
        const exercise = parts.slice(start + 1, end < 0 ? undefined : end);
        if (exercise.some((part) => part.matches(".stamps:not(.stamps-solved)"))) return;
        const box = exercise.find((part) => part.matches(".progress-tick") && part.textContent?.includes("I have solved"))?.querySelector("input");
        if (box && !box.checked) box.click();
    }

    /** Fields that are checked together, and the note that explains one of them. */
    class Form {
        /**
         * @param {Element} figure the element that will contain the fields
         * @param {{ check(texts: string[]): Verdict[] }} checker
         * @param {{ label: string, inputmode: string }[]} asks one for each field
         * @param {string} noun what the reader types in a field
         * @param {string} name under which the answers are stored
         */
        constructor(figure, checker, asks, noun, name) {
            this.figure = figure;
            this.checker = checker;
            this.noun = noun;
            /** @type {Verdict[]} */
            this.verdicts = [];
            this.inputs = asks.map(({ label, inputmode }, at) => this.input(at, label, inputmode));
            this.fields = this.inputs.map((input) => element("span", { class: "stamps-field" }, input));
            this.note = element("p", { class: "stamps-note", hidden: "", "aria-hidden": "true" });
            this.note.addEventListener("click", ({ clientX, clientY }) => {
                this.explain(-1);
                // The reader may have aimed at a field behind the note.
                this.inputs.find((input) => input === document.elementFromPoint(clientX, clientY))?.focus();
            });
            this.status = element("span", { role: "status" });
            const button = element("button", { type: "button" }, "Check");
            button.addEventListener("click", () => this.checkAll());
            this.bar = element("p", { class: "stamps-bar" }, button, this.status);
            // On a button, mdBook would take an arrow key to mean that the page should be turned.
            this.bar.addEventListener("keydown", (event) => event.stopPropagation());
            figure.classList.add("stamps");
            notebookProgress.keepAnswers(name, this.inputs);
        }

        /** @param {number} at @param {string} label @param {string} inputmode */
        input(at, label, inputmode) {
            const input = element("input", { type: "text", inputmode, enterkeyhint: "next", autocomplete: "off", spellcheck: "false", "aria-label": label });
            input.addEventListener("focus", () => this.explain(at));
            input.addEventListener("input", () => {
                // The note stays, because the reader is working from it.
                this.mark(at, { is: "empty", why: "" });
                this.figure.classList.remove("stamps-solved");
                this.status.textContent = "";
            });
            input.addEventListener("keydown", (event) => {
                // Otherwise mdBook 0.5.2 would turn the page at an arrow key.
                event.stopPropagation();
                if (event.key === "Escape") this.explain(-1);
                if (event.key === "Enter" && !event.isComposing) this.enter(at);
            });
            return input;
        }

        /** @param {number} at @param {Verdict} verdict */
        mark(at, verdict) {
            const { is, why } = (this.verdicts[at] = verdict);
            this.fields[at].dataset.is = is;
            this.inputs[at].setAttribute("aria-invalid", String(why !== ""));
            // Screen readers announce the title as the field's description.
            this.inputs[at].title = is === "right" ? "Right." : why;
        }

        /** Marks all fields, and returns the position of the first mistake, or -1. */
        check() {
            this.checker.check(this.inputs.map(({ value }) => value)).forEach((verdict, at) => this.mark(at, verdict));
            this.status.textContent = summary(this.verdicts, this.noun);
            this.figure.classList.toggle("stamps-solved", this.verdicts.every(({ is }) => is === "right"));
            return this.verdicts.findIndex(({ why }) => why !== "");
        }

        checkAll() {
            this.visit(this.check());
        }

        /** Checks the fields, and moves on unless the reader has made a mistake in this one. @param {number} at */
        enter(at) {
            const first = this.check();
            const isMistaken = ["wrong", "unreadable"].includes(this.verdicts[at].is);
            // The field keeps the focus, so a screen reader would not announce its new description.
            if (isMistaken) this.status.append(element("span", { class: "stamps-spoken" }, ` ${this.verdicts[at].why}`));
            this.visit(isMistaken ? at : at + 1 < this.inputs.length ? at + 1 : first);
        }

        /** Moves to a field, unless `at` is -1. @param {number} at */
        visit(at) {
            this.inputs[at]?.focus();
            this.explain(at);
            if (!this.note.hidden) this.note.scrollIntoView({ block: "nearest" });
        }

        /** Shows what is wrong with a field; -1 hides the note. @param {number} at */
        explain(at) {
            const { is, why } = this.verdicts[at] ?? { is: "empty", why: "" };
            this.note.hidden = why === "";
            this.note.textContent = why;
            this.note.dataset.is = is;
        }
    }

    /** The fields over a picture, one at each event. */
    class Diagram extends Form {
        /** @param {Element} figure @param {Element} svg @param {Asked} asked */
        constructor(figure, svg, asked) {
            const checker = new Checker(asked);
            const { events, isVector, nodes, zero } = checker;
            const [clock, inputmode] = isVector ? ["Vector", "decimal"] : ["Lamport", "numeric"];
            const asks = events.map(({ says }) => ({ label: `${clock} timestamp of: ${says}`, inputmode }));
            // A diagram has no id. If its author changes the events, the answers no longer apply.
            super(figure, checker, asks, "timestamp", `${clock} timestamps: ${events.map(({ says }) => says).join(", ")}`);
            this.events = events;
            const [width, height] = ["width", "height"].map((name) => Number(svg.getAttribute(name)));
            events.forEach(({ left, width, y }, at) => (this.fields[at].style.cssText = `--left: ${left}; --width: ${width}; --y: ${y}`));
            // A field is never taller than the smallest distance between two fields that are above each other.
            const gaps = events.flatMap((a, at) => events.slice(0, at).filter((b) => Math.abs(a.left - b.left) < a.width).map((b) => a.y - b.y));
            const style = `--across: ${width}; --down: ${height}; --room: ${Math.min(height, ...gaps)}`;
            this.sheet = element("div", { class: "stamps-sheet", style }, ...this.fields, this.note);
            const what = isVector ? `vector at its event, with entries for ${listed(nodes)}, as in ${zero.join(",")}` : "timestamp at its event";
            const help = element("p", { class: "stamps-help" }, `Type each ${what}. Enter checks your answers so far and moves to the next event.`);
            const box = /** @type {Element} */ (figure.querySelector(".run-box"));
            box.replaceChildren(svg, this.sheet);
            box.removeAttribute("tabindex");
            box.before(help);
            (figure.querySelector("figcaption") ?? box).after(this.bar);
        }

        /** @override */
        check() {
            const first = super.check();
            if (this.figure.matches(".stamps-solved")) tickExercise(this.figure);
            return first;
        }

        /** Also outlines the fields that this one depends on. @param {number} at @override */
        explain(at) {
            super.explain(at);
            const is = this.verdicts[at]?.is;
            const causes = is === "wrong" || is === "follows" ? this.events[at].causes : [];
            this.fields.forEach((field, i) => field.classList.toggle("stamps-cause", causes.includes(i)));
            // The note is below the field, so it covers none of the event's causes. The picture grows if the note needs room.
            const { left, y } = this.events[at] ?? { left: 0, y: 0 };
            this.note.style.cssText = `--left: ${left}; --y: ${y}`;
            const overhang = this.note.offsetTop + this.note.offsetHeight - this.sheet.offsetHeight;
            this.sheet.style.marginBottom = `${this.note.hidden ? 0 : Math.max(0, overhang)}px`;
        }
    }

    /** The fields in a table of arrivals. The tests of a row appear once its entries are right. */
    class Table extends Form {
        /** @param {Element} figure @param {HTMLTableElement} table */
        constructor(figure, table) {
            const cells = [...table.tBodies].flatMap(({ rows: [arrival, row] }) => [...row.cells].slice(1).map((cell) => {
                const column = table.rows[0].cells[cell.cellIndex].textContent;
                const label = `${arrival.textContent}: ${column}`;
                return { cell, answer: cell.textContent, label, name: label.replace(/ from .*:/, ":"), inputmode: "text" };
            }));
            const headings = [...table.tBodies].map(({ rows: [arrival] }) => arrival.textContent);
            super(figure, new ArrivalsChecker(headings, cells), cells, "entry", table.ariaLabel ?? "");
            cells.forEach(({ cell }, at) => cell.replaceChildren(element("span", { class: "stamps-answer" }, cells[at].answer), this.fields[at]));
            const reveal = element("button", { type: "button", "aria-pressed": "false" }, "Show the answers");
            reveal.addEventListener("click", () => (reveal.ariaPressed = String(figure.classList.toggle("stamps-revealed"))));
            this.status.before(reveal);
            // This class supplies the colours.
            figure.classList.add("run");
            figure.prepend(element("p", { class: "stamps-help" }, "Type a dash for no message. A row shows its tests once it is right."));
            figure.append(this.note, this.bar);
        }
    }

    if (location.pathname.endsWith("/print.html")) return;
    /** Adds a style or a script to the page, and waits for it. @param {HTMLElement} file */
    const load = (file) => new Promise((onload) => document.head.append(Object.assign(file, { onload })));
    const start = async () => {
        await load(element("link", { rel: "stylesheet", href: `${path_to_root}review/timestamps.css` }));
        for (const template of document.querySelectorAll(/** @type {"template"} */ ("figure.run > template[data-ask]"))) {
            const [figure, svg] = [template.parentElement, template.content.querySelector("svg")];
            template.remove();
            if (figure && svg) new Diagram(figure, svg, JSON.parse(template.dataset.ask ?? ""));
        }
        if (document.querySelector(".arrivals-ask")) await load(element("script", { src: `${path_to_root}review/arrivals.js` }));
        for (const figure of document.querySelectorAll(".arrivals-ask:not(.stamps)")) {
            const table = figure.querySelector("table");
            if (table) new Table(figure, table);
        }
    };
    // The reader's progress comes from a script at the end of the page.
    if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", start);
    else void start();
})();
