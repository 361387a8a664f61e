// @ts-check
// Sets the script path, the colour scheme and the initial run before the labs load.

Object.assign(globalThis, { path_to_root: "" });

{
    const root = document.documentElement;
    const dark = matchMedia("(prefers-color-scheme: dark)");
    const colour = () => void (root.className = dark.matches ? "navy" : "light");
    dark.addEventListener("change", colour);
    colour();
    const { first } = root.dataset;
    if (first && !location.hash) history.replaceState(null, "", first);
}

{
    /** The build count when the page was loaded. @type {number | undefined} */
    let known;
    const look = async () => {
        if (document.hidden) return;
        const answer = await fetch("builds").catch(() => null);
        // If the program has ended, the lab's next query reports it.
        if (!answer?.ok) return;
        const { builds, failed } = await answer.json();
        known ??= builds;
        // The address contains the state, so the page shows the same run again, with the new code.
        if (builds !== known) location.reload();
        const note = document.getElementById("failed-build");
        if (note) note.hidden = !failed;
    };
    setInterval(look, 1000);
}
