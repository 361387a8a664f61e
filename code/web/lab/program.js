// @ts-check
// The engine of a lab whose nodes run in a program on this machine: a builder's project, or `{{#run}}` under
// `cargo book serve`. The program answers the same queries as the notebook's WebAssembly.
/* global labRounds, make */
/* exported ProgramEngine */

class ProgramEngine {
    /**
     * Returns the engine of a lab, once the program answers. It may have to be compiled first.
     * @param {HTMLElement} box
     */
    static async start(box) {
        const engine = new ProgramEngine(box);
        const note = make("p", { role: "status" }, "This picture becomes a live lab when its program has started …");
        box.append(note);
        try {
            await engine.askBeside({ Open: { lab: box.dataset.lab, address: null } });
            note.remove();
            return engine;
        } catch (error) {
            note.setAttribute("role", "alert");
            note.textContent = error instanceof Error ? error.message : String(error);
            throw error;
        }
    }

    /** @param {HTMLElement} box */
    constructor({ dataset: { lab = "", program = "" } }) {
        /** Under `cargo book serve`, the address says which of the page's programs is asked. */
        this.address = program ? `/ask/${lab}` : "/ask";
        this.program = program;
        const served = /** @type {{ notebook?: { token?: string } }} */ (globalThis).notebook;
        this.token = served?.token ?? document.documentElement.dataset.token ?? "";
    }

    /** Prepares a request. @param {unknown} question @param {boolean} waits whether the page waits for the answer */
    request(question, waits) {
        const request = new XMLHttpRequest();
        request.open("POST", this.address, !waits);
        request.setRequestHeader("Content-Type", "application/json");
        request.setRequestHeader("X-Notebook-Token", this.token);
        const body = this.program ? { run: this.program, question } : question;
        return { request, send: () => request.send(JSON.stringify(body)) };
    }

    /** Returns the program's answer, or throws its error. @param {XMLHttpRequest} request */
    answer({ status, responseText }) {
        const command = this.program ? "cargo book serve" : "cargo run";
        if (status === 0) throw new Error(`The program has ended. Start it again with \`${command}\`.`);
        if (status !== 200) throw new Error(responseText.trim());
        const { ok, error } = JSON.parse(responseText);
        if (error !== undefined) throw new Error(error);
        return ok;
    }

    /** Sends a query synchronously, as the labs do with WebAssembly. @param {unknown} question @returns {any} */
    ask(question) {
        const { request, send } = this.request(question, true);
        try {
            send();
        } catch {
            // A request that fails has no status.
        }
        return this.answer(request);
    }

    /** Sends a query without blocking the page. @param {unknown} question @returns {Promise<any>} */
    async askBeside(question) {
        const { request, send } = this.request(question, false);
        await new Promise((resolve) => {
            request.onloadend = resolve;
            send();
        });
        return this.answer(request);
    }

    /**
     * Searches for a run that breaks a guarantee, a few seeds at a time.
     * @param {{ lab: string, subject: string, from: number, most: number }} what
     * @param {Parameters<typeof searchBeside>[2]} tell
     * @returns {() => void} a function that stops the search
     */
    search(what, tell) {
        let stopped = false;
        labRounds((question) => this.askBeside(question), what, (news) => stopped || tell(news), () => stopped)
            .catch((error) => stopped || tell({ error: String(error) }));
        return () => void (stopped = true);
    }
}
