// @ts-check
// The engine of a builder's own lab: a local program that answers the same queries as the notebook's WebAssembly. The server
// sends this script after `src/lab/engine.js`.

/** Prepares a request to the program. @param {unknown} question @param {boolean} waits whether the page waits for the answer */
function ownRequest(question, waits) {
    const request = new XMLHttpRequest();
    request.open("POST", "ask", !waits);
    request.setRequestHeader("Content-Type", "application/json");
    request.setRequestHeader("X-Notebook-Token", document.documentElement.dataset.token ?? "");
    return { request, send: () => request.send(JSON.stringify(question)) };
}

/** Returns the program's answer, or throws its error. @param {XMLHttpRequest} request */
function ownAnswer({ status, responseText }) {
    if (status === 0) throw new Error("The program has ended. Start it again with `cargo run`.");
    if (status !== 200) throw new Error(responseText.trim());
    const { ok, error } = JSON.parse(responseText);
    if (error !== undefined) throw new Error(error);
    return ok;
}

class OwnEngine {
    /** Sends a query synchronously, as the labs do with WebAssembly. @param {unknown} question @returns {any} */
    ask(question) {
        const { request, send } = ownRequest(question, true);
        try {
            send();
        } catch {
            // A request that fails has no status.
        }
        try {
            return ownAnswer(request);
        } catch (error) {
            // If the first query fails, there is no lab yet to show the error.
            if (!document.querySelector(".lab-live")) fill(/** @type {Element} */ (document.getElementById("trouble")), String(error));
            throw error;
        }
    }

    /** Sends a query without blocking the page. @param {unknown} question @returns {Promise<any>} */
    askBeside(question) {
        const { request, send } = ownRequest(question, false);
        return new Promise((resolve, reject) => {
            request.onloadend = () => {
                try {
                    resolve(ownAnswer(request));
                } catch (error) {
                    reject(error);
                }
            };
            send();
        });
    }
}

/**
 * Searches for a run in which the builder's code breaks a guarantee, a few seeds at a time.
 * @param {OwnEngine} engine
 * @param {{ lab: string, subject: string, from: number, most: number }} what
 * @param {Parameters<typeof searchBeside>[2]} tell
 * @returns {() => void} a function that stops the search
 */
function ownSearch(engine, { lab, subject, from, most }, tell) {
    let stopped = false;
    const seeds = 10;
    const search = async () => {
        for (let seed = from; seed < from + most && !stopped; seed += seeds) {
            const found = await engine.askBeside({ Hunt: { lab, subject, from: seed, seeds } });
            if (stopped) return;
            if (found) {
                tell({ found });
                const smallest = await engine.askBeside({ Shrink: { state: found } });
                return stopped || tell({ smallest });
            }
            tell({ tried: seed + seeds - from });
        }
        if (!stopped) tell({ none: true });
    };
    search().catch((error) => stopped || tell({ error: String(error) }));
    return () => void (stopped = true);
}

Object.assign(globalThis, { labEngine: async () => new OwnEngine(), searchBeside: ownSearch });
