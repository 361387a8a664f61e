// Checks that a lab fits one screen, and that all of its text can be read.

export const SCREENS = [{ width: 1280, height: 800 }, { width: 390, height: 844 }];

/** Returns what is wrong with a lab as it is shown now. Runs in the page. @param {HTMLElement} root */
export function layoutFaults(root) {
    const MENU_BAR = 50;
    const faults = [];
    const frame = root.getBoundingClientRect();
    const height = (root.querySelector(".lab-screen") ?? root).getBoundingClientRect().bottom - frame.top;
    if (height + MENU_BAR > innerHeight) faults.push(`it is ${Math.round(height)} pixels tall`);
    if (frame.left < 0 || frame.right > innerWidth) faults.push("it is wider than the screen");
    const lines = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
        const [part, text] = [/** @type {Element} */ (walker.currentNode.parentElement), walker.currentNode.textContent?.trim()];
        // The diagram and the list of pending events scroll.
        if (!text || part.closest(".lab-more, .lab-diagram, .lab-pending, .lab-hidden, textarea, select, title")) continue;
        if (!part.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
        const matrix = part instanceof SVGGraphicsElement ? part.getScreenCTM() : null;
        const size = parseFloat(getComputedStyle(part).fontSize) * (matrix ? Math.hypot(matrix.a, matrix.b) : 1);
        if (size < 9) faults.push(`"${text}" has ${size.toFixed(1)} pixels`);
        if (/\bNaN\b|\bundefined\b|\[object/.test(text)) faults.push(`"${text}" is not meant for readers`);
        const range = document.createRange();
        range.selectNode(walker.currentNode);
        const edge = (part.closest("svg, button") ?? root).getBoundingClientRect();
        for (const { left, right, y, height } of range.getClientRects()) {
            // The letters fill only the middle of their line.
            const [top, bottom] = [-0.38, 0.42].map((share) => y + height / 2 + share * size);
            if (left < edge.left - 1 || right > edge.right + 1 || top < edge.top - 1 || bottom > edge.bottom + 1) faults.push(`"${text}" is clipped`);
            // Menus are opaque.
            const layer = part.closest(".lab-hands, .lab-hint p");
            for (const other of lines) {
                const overlaps = Math.min(right, other.right) - Math.max(left, other.left) > 1 && top < other.bottom && other.top < bottom;
                if (overlaps && layer === other.layer) faults.push(`"${text}" covers "${other.text}"`);
            }
            lines.push({ text, layer, left, right, top, bottom });
        }
    }
    return faults;
}
