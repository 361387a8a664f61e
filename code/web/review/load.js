// @ts-check
// Loads the review, and the engine of the labs for its generated questions.

(() => {
    const box = document.getElementById("review-cards");
    if (!box || location.pathname.endsWith("/print.html")) return;
    const files = ["lab/dom", "lab/unpack", "lab/engine", "bundles/cards", "review/fsrs", "review/schedule", "review/fresh-raft", "review/fresh", "python/drafts", "review/stored-work", "review/file", "review/file-buttons", "review/review"];
    for (const file of ["lab/lab", "review/review"]) {
        const style = document.createElement("link");
        style.rel = "stylesheet";
        style.href = `${path_to_root}${file}.css`;
        document.head.append(style);
    }
    const load = (/** @type {string} */ file) =>
        new Promise((resolve, reject) => {
            const script = document.createElement("script");
            // The scripts must run in order, whichever downloads first.
            script.async = false;
            script.src = `${path_to_root}${file}.js`;
            script.onload = resolve;
            script.onerror = () => reject(new Error(`${file}.js cannot be loaded`));
            document.head.append(script);
        });
    // The reading progress comes from a script at the end of the page.
    const isParsed = new Promise((resolve) => {
        if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", resolve);
        else resolve(null);
    });
    Promise.all([isParsed, ...files.map(load)]).then(
        () => new Review(box),
        (error) => box.replaceChildren(`The review cannot start: ${error.message}. Try to load the page again.`),
    );
})();
