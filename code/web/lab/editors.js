// @ts-check
// Editors of one shared text, one for each node, each with a switch that disconnects the node.

class LabEditors {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.box = make("div", { class: "lab-editors" });
        /** @type {{ area: HTMLTextAreaElement, link: HTMLInputElement }[]} */
        this.editors = [];
        /** The nodes that have not yet received the reader's latest typing. @type {Set<number>} */
        this.typing = new Set();
        /** @type {number | undefined} */
        this.waits = undefined;
        /** The time until which keystrokes are batched. */
        this.free = 0;
    }

    /** Sends the pending edits to the nodes. A fast typist enters several letters between two calls. */
    flush() {
        clearTimeout(this.waits);
        this.waits = undefined;
        const began = performance.now();
        const typing = [...this.typing];
        this.typing.clear();
        typing.forEach((node) => this.typed(node));
        // If a long text takes long to play, more letters are sent at once, so that typing is never delayed.
        if (typing.length > 0) this.free = performance.now() + 30 + 2 * (performance.now() - began);
    }

    /** @param {number} node */
    wait(node) {
        this.typing.add(node);
        const rest = this.free - performance.now();
        if (rest <= 0) this.flush();
        else this.waits ??= setTimeout(() => this.flush(), rest);
    }

    /** @param {View} view */
    show({ texts, nodes, state }) {
        // In the run of a bug, the nodes change the text by themselves.
        this.box.hidden = !state.typed;
        if (!texts || !state.typed) return;
        if (this.editors.length !== texts.length) this.build(texts.length);
        const offline = nodes.filter(({ cut }) => new Set(cut).size === nodes.length - 1).map(({ name }) => name);
        texts.forEach((text, node) => {
            const { area, link } = this.editors[node];
            if (area.value !== text) {
                // The caret keeps its position in the text, as far as possible.
                const { selectionStart, selectionEnd } = area;
                const ahead = area.value.slice(0, selectionStart);
                const moved = text.startsWith(ahead) ? 0 : text.length - area.value.length;
                area.value = text;
                if (document.activeElement === area) area.setSelectionRange(selectionStart + moved, selectionEnd + moved);
            }
            link.checked = !offline.includes(nodes[node].name) && nodes[node].cut.every((peer) => offline.includes(peer));
        });
    }

    /** @param {number} count */
    build(count) {
        this.editors = Array.from({ length: count }, (_, node) => {
            const name = String.fromCharCode(65 + node);
            const area = make("textarea", {
                rows: 2,
                spellcheck: false,
                "aria-label": `Text at ${name}`,
                input: () => this.wait(node),
                // Sends the letters of the other editor first, because they may change the text of this one.
                focus: () => this.flush(),
            });
            const link = make("input", { type: "checkbox", checked: true, change: () => this.lab.do({ Connect: [node, link.checked] }) });
            return { area, link };
        });
        fill(
            this.box,
            ...this.editors.map(({ area, link }, node) =>
                make("div", {}, make("label", {}, link, make("span", {}, make("strong", {}, String.fromCharCode(65 + node)), " connected")), area)),
        );
    }

    /** Sends an edit to the node: the difference between the old and the new text. @param {number} node */
    typed(node) {
        const old = [...(this.lab.view.texts?.[node] ?? "")];
        const { value: text, selectionEnd } = this.editors[node].area;
        const now = [...text];
        // Among equal letters, only the caret tells which one was typed or deleted.
        const behind = old.join("").endsWith(text.slice(selectionEnd)) ? [...text.slice(selectionEnd)].length : 0;
        let start = 0;
        while (start < Math.min(old.length, now.length) - behind && old[start] === now[start]) start += 1;
        let end = 0;
        while (end < Math.min(old.length, now.length) - start && old.at(-1 - end) === now.at(-1 - end)) end += 1;
        const gone = Array.from({ length: old.length - start - end }, () => ({ Delete: { index: start } }));
        const come = now.slice(start, now.length - end).map((value, i) => ({ Insert: { index: start + i, value } }));
        if (gone.length + come.length > 0 && !this.lab.do({ Type: [node, [...gone, ...come]] })) {
            // Restores the text, because the edit was not made.
            this.show(this.lab.view);
        }
    }
}
