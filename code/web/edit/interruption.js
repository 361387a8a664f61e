// Remembers that a run was going on when the page was left. A server reloads the page whenever a file is saved.
/* exported RunInterruption */

class RunInterruption {
    static SAYS = "The page was reloaded, which stopped the last run.";

    /**
     * Returns whether the last run with this name was interrupted, and watches the next ones.
     * @param {string} name @param {() => boolean} isRunning
     */
    static watch(name, isRunning) {
        const key = `distsys-running ${location.pathname} ${name}`;
        try {
            const wasRunning = sessionStorage.getItem(key) !== null;
            sessionStorage.removeItem(key);
            // By the time of `pagehide`, the browser has cancelled the run's requests, and so ended it.
            addEventListener("beforeunload", () => void (isRunning() && sessionStorage.setItem(key, "")));
            return wasRunning;
        } catch {
            // The browser's storage is switched off.
            return false;
        }
    }
}
