// @ts-check
// Loads the labs of a page when one of them approaches the viewport.

(() => {
    const boxes = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".lab[data-chapter]"))];
    /** The scripts that topics build on, each with the labs that need it. */
    const shared = {
        messages: ["fifo-link", "reliable-link", "failure-detector", "reliable-broadcast", "causal-broadcast", "lamport-total-order", "quorum", "two-phase-commit"],
        links: ["fifo-link", "reliable-link"],
        broadcasts: ["reliable-broadcast", "causal-broadcast", "lamport-total-order"],
        clocks: ["happens-before", "lamport-clock", "vector-clock"],
        edits: ["text", "transformation"],
        "raft-story": ["raft"],
        "raft-outline": ["raft"],
    };
    const files = (/** @type {HTMLElement} */ { dataset }) => {
        const { lab = "" } = dataset;
        const topics = lab && !("program" in dataset) ? [...Object.entries(shared).flatMap(([file, labs]) => (labs.includes(lab) ? file : [])), lab] : [];
        const own = dataset.explorer ? [`explorers/${dataset.explorer}`] : topics.map((file) => `topics/${file}`);
        return [...Object.entries(labFiles()).flatMap(([kind, files]) => (kind in dataset ? files : [])), ...own];
    };
    const styled = new Promise((onload) => document.head.append(Object.assign(document.createElement("script"), { onload, src: `${path_to_root}lab/scripts.js` })))
        .then(() => labLoad(["lab.css"]));

    const nameOf = (/** @type {HTMLElement} */ { dataset }) => dataset.lab ?? dataset.explorer ?? dataset.puzzle ?? "";
    /** Returns the place in the page's address, if it has one, and its lab. */
    const addressed = () => {
        const [, address, name] = /^#lab=(([\w-]*).*)$/.exec(location.hash) ?? [];
        if (address === undefined) return {};
        // If the address names an unknown lab, the first lab reports the error.
        return { address, box: boxes.find((box) => nameOf(box) === name) ?? boxes.find((box) => box.dataset.lab) };
    };
    const { address, box: first } = addressed();
    for (const box of boxes) {
        const place = box === first ? address : history.state?.labs?.[nameOf(box)]?.address;
        if (place) box.dataset.address = place;
        // Leaves room for the bar at the top of the page.
        box.style.scrollMarginTop = "5.2rem";
    }
    // A builder's page has no theme.
    const reader = typeof notebookReturn === "undefined" ? undefined : notebookReturn;

    // The address can change without a page load, when the reader pastes a link or goes back.
    addEventListener("hashchange", () => {
        const { address, box } = addressed();
        if (!box) return;
        if (!reader?.hasReturned()) {
            unfold(box);
            box.scrollIntoView();
        }
        if (box.dataset.address !== address) location.reload();
    });

    /** Opens every fold around an element. @param {Element} element */
    const unfold = (element) => {
        for (let fold = element.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
        // theme/lectures.js unfolds what is beyond the course.
        element.dispatchEvent(new Event("notebook-reveal", { bubbles: true }));
    };

    /** @param {number} by */
    const go = (by) => scrollBy({ top: by, behavior: "instant" });

    /** @param {HTMLElement} box */
    const open = async (box) => {
        const { chapter = "" } = box.dataset;
        // Outside a lab, mdBook turns the page with the arrow keys.
        box.addEventListener("keydown", (event) => event.stopPropagation());
        const own = box.dataset.address ?? null;
        try {
            await styled;
            // Pictures measure their labels, so they need the fonts.
            await Promise.all([labLoad(files(box)), ...[400, 600].map((weight) => document.fonts.load(`${weight} 1em "Open Sans"`).catch(() => {}))]);
            // The state in an address may be a run of a broken variant.
            const engine = await ("program" in box.dataset ? ProgramEngine.start(box) : labEngine(own && box.dataset.lab ? `${chapter}-zoo` : chapter));
            if (box === first) unfold(box);
            const end = () => box.getBoundingClientRect().bottom;
            // Visible text below the lab stays where it is.
            const { top, bottom } = box.getBoundingClientRect();
            // If the picture fills the window, the lab must stay in view, even if it is much shorter.
            const within = top <= -1 && bottom > innerHeight;
            const [before, scrolled] = [end(), scrollY];
            if (box.dataset.explorer) new LabExplorer(box, engine, own);
            else if (box.dataset.puzzle) new LabPuzzle(box, engine, own);
            else new Lab(box, engine, own);
            if (reader?.isHolding()) return;
            if (box === first && !reader?.hasReturned()) box.scrollIntoView();
            // The browser would hold the text below in place, and push the question out of sight.
            else if (top > -1 && scrollY !== scrolled) scrollTo({ top: scrolled, behavior: "instant" });
            else if (within) go(Math.min(0, end() - innerHeight));
            else if (before < 100) go(end() - before);
        } catch (error) {
            // The static picture stays in place.
            box.classList.add("lab-still");
            console.warn("a lab cannot be started", error);
        }
    };

    const waiting = new Set(boxes);
    const start = (/** @type {HTMLElement} */ box) => waiting.delete(box) && void open(box);
    const near = new IntersectionObserver(
        (entries) => entries.forEach(({ isIntersecting, target }) => isIntersecting && start(/** @type {HTMLElement} */ (target))),
        { rootMargin: "800px 0px 300px" },
    );
    if (first) start(first);
    waiting.forEach((box) => near.observe(box));
    // Tab would jump over a lab that has no buttons yet.
    addEventListener("keydown", ({ key }) => key === "Tab" && waiting.forEach(start), { capture: true });
})();
