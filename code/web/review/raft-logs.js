// @ts-check
// Checks the answers to parts (b) to (d) of exercise 18. It works them out from the table of logs, so no page contains them.
/* global labLoad, make, notebookProgress, path_to_root */

(() => {
    /** The terms of a node's entries. @typedef {number[]} Log */
    /** @typedef {{ asks: string, answer: string, hint: string }} Question an answer lists its numbers or nodes, with commas */

    /** Returns the number of entries that two logs have in common. @param {Log} log @param {Log} other */
    const shared = (log, other) => log.filter((_, index) => log.slice(0, index + 1).every((term, at) => term === other[at])).length;
    /** Returns whether a node with the second log grants its vote to one with the first. @param {Log} log @param {Log} voter */
    const isUpToDate = (log, voter) => ((log.at(-1) ?? 0) - (voter.at(-1) ?? 0) || log.length - voter.length) >= 0;

    /** @param {Map<string, Log>} logs by the names of the nodes @returns {Question[]} */
    function questions(logs) {
        const [all, majority] = [[...logs.values()], Math.floor(logs.size / 2) + 1];
        const [leader = [], follower = []] = [logs.get("B"), logs.get("C")];
        const onQuorum = (/** @type {Log} */ log) => all.map((other) => shared(log, other)).sort((a, b) => b - a)[majority - 1];
        const winners = [...logs].filter(([, log]) => all.filter((voter) => isUpToDate(log, voter)).length >= majority);
        const prefixes = Array.from({ length: leader.length - shared(leader, follower) + 1 }, (_, tried) => leader.length - tried);
        return [
            ...[...logs].map(([node, log]) => ({ asks: `(b) The greatest commit_length at ${node}`, answer: String(onQuorum(log)), hint: "Which of its entries are on a quorum?" })),
            { asks: "(c) All nodes that can win term 4", answer: String(winners.map(([node]) => node)), hint: "Whose vote does each candidate get? Compare last terms first." },
            { asks: "(d) The prefix_len in each of B's requests, in order", answer: String(prefixes), hint: "B begins with its whole log, and goes back after each rejection." },
            { asks: "(d) The ack in C's last response", answer: String(leader.length), hint: "How long is C's log once it has accepted a request?" },
        ];
    }

    /** Returns what a reader has typed in the form of an answer. Nodes may come in any order. @param {string} text */
    function read(text) {
        const plain = text.normalize("NFKC").toUpperCase().replaceAll("AND", "");
        return /\d/.test(plain) ? String(plain.match(/\d/g)) : String([...new Set(plain.match(/[A-Z]/g))].sort());
    }

    /** @param {Question} question */
    function field({ asks, answer, hint }) {
        const [input, says] = [make("input", { type: "text", size: 8, autocomplete: "off" }), make("span", { role: "status" })];
        input.addEventListener("input", () => says.replaceChildren());
        const check = () => input.value.trim() && says.replaceChildren(read(input.value) === answer ? " ✓ Right." : ` ✗ Not yet. ${hint}`);
        return { element: make("p", {}, make("label", {}, `${asks}: `, input), says), input, check };
    }

    /** @param {HTMLElement} place @param {HTMLTableElement} table */
    function offer(place, table) {
        const logOf = (/** @type {HTMLTableRowElement} */ row) => [...(row.textContent ?? "").matchAll(/term (\d+)/g)].map(([, term]) => Number(term));
        const fields = questions(new Map([...table.tBodies[0].rows].map((row) => [row.cells[0].textContent?.trim() ?? "", logOf(row)]))).map(field);
        notebookProgress.keepAnswers("Exercise 18", fields.map(({ input }) => input));
        const submit = (/** @type {Event} */ event) => {
            event.preventDefault();
            fields.forEach(({ check }) => check());
        };
        // Elsewhere, mdBook turns the page with the arrow keys, and opens the search with S.
        const keydown = (/** @type {Event} */ event) => event.stopPropagation();
        const bar = make("p", { class: "stamps-bar" }, make("button", {}, "Check"));
        const form = make("form", { class: "stamps-form", submit, keydown }, ...fields.map(({ element }) => element), bar);
        document.head.append(make("link", { rel: "stylesheet", href: `${path_to_root}review/timestamps.css` }));
        place.append(make("details", {}, make("summary", {}, "Check your answers to (b), (c) and (d)"), form));
    }

    const place = document.getElementById("check-exercise-18");
    const tables = [...document.querySelectorAll("table")].filter((table) => place && table.compareDocumentPosition(place) & Node.DOCUMENT_POSITION_FOLLOWING);
    const table = tables.at(-1);
    if (!place || !table || location.pathname.endsWith("/print.html")) return;
    const onload = () => void labLoad(["dom"]).then(() => offer(place, table));
    const start = () => document.head.append(Object.assign(document.createElement("script"), { src: `${path_to_root}lab/scripts.js`, onload }));
    // The reader's progress comes from a script at the end of the page.
    if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", start);
    else start();
})();
