// Put into every page by `cargo book serve`, before all other scripts.
window.notebook = { ...window.notebook, token: "{{token}}" };

// Live reload: while the page is visible, it waits for the server to report another version.
(async () => {
    let seen = "";
    let stopper = new AbortController();
    // A browser has only six connections to a server, so a hidden page gives its own back.
    document.addEventListener("visibilitychange", () => stopper.abort());
    for (;;) {
        await new Promise((resolve) => setTimeout(resolve, 150));
        if (document.hidden) continue;
        stopper = new AbortController();
        try {
            const answer = await fetch(`/notebook-version${location.pathname}?${seen}`, { cache: "no-store", signal: stopper.signal });
            if (!answer.ok) continue;
            seen = await answer.text();
            if (seen !== "{{version}}") location.reload();
        } catch {
            // The server is gone; the page stays readable.
        }
    }
})();
