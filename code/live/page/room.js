// @ts-check
// Keeps the texts on the stage apart. A builder's packets have longer labels than those of the notebook, and none is faint.

{
    /** Returns whether two elements overlap on the screen. @param {DOMRect} a @param {DOMRect} b */
    const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

    /** Moves each label to the first free place around its packet, and hides it while there is none. @param {SVGSVGElement} stage */
    const placeLabels = (stage) => {
        const frame = stage.getBoundingClientRect();
        const taken = [...stage.querySelectorAll(".stage-node circle, .stage-node text")].map((it) => it.getBoundingClientRect());
        for (const label of /** @type {NodeListOf<SVGTextElement>} */ (stage.querySelectorAll(".stage-packet text"))) {
            const aside = label.getComputedTextLength() / 2 + 10;
            const places = [[0, -11], [0, 20], [aside, 4], [-aside, 4], [aside, -11], [-aside, -11], [aside, 20], [-aside, 20]];
            const isFree = places.some(([x, y]) => {
                label.setAttribute("x", String(x));
                label.setAttribute("y", String(y));
                const box = label.getBoundingClientRect();
                return frame.left <= box.left && box.right <= frame.right && !taken.some((other) => overlap(box, other));
            });
            label.setAttribute("visibility", isFree ? "visible" : "hidden");
            if (isFree) taken.push(label.getBoundingClientRect());
        }
    };

    new MutationObserver(() => {
        for (const stage of /** @type {NodeListOf<SVGSVGElement>} */ (document.querySelectorAll(".stage > svg"))) placeLabels(stage);
    }).observe(document.documentElement, { subtree: true, childList: true, attributeFilter: ["transform"] });
}
