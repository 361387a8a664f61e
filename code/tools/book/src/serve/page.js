// Put into every page by `cargo book serve`, before all other scripts.
window.notebook = { ...window.notebook, token: "{{token}}" };

// Live reload: polls for changes while the page is visible.
setInterval(async () => {
    if (document.hidden) return;
    try {
        const answer = await fetch("/notebook-version" + location.pathname, { cache: "no-store" });
        if (answer.ok && (await answer.text()) !== "{{version}}") location.reload();
    } catch {
        // The server is gone; the page stays readable.
    }
}, 150);
