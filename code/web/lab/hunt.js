// @ts-check
// "Break it": the search for a run that breaks a guarantee.

/** The number of rounds in a search. */
const LAB_ROUNDS = 20;

class LabHunt {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        this.news = "";
        /** The number of rounds that have found nothing, so that another search goes on from there. */
        this.rounds = 0;
        /** @type {null | (() => void)} */
        this.stop = null;
    }

    /** @param {View} view @returns {(Node | string)[]} */
    tools({ state }) {
        const invitation = this.lab.topic ? "Search for another counterexample" : "Find a counterexample";
        this.told = make("span", { class: "lab-news", role: "status" }, this.news);
        return [
            this.stop
                ? button("Stop", () => this.end("Stopped."), { "data-key": "find" })
                : button(invitation, () => this.search(state.run.subject), { "data-key": "find" }),
            this.told,
        ];
    }

    /** @param {string} subject */
    search(subject) {
        const { lab } = this;
        const what = { lab: lab.name, subject, from: this.rounds, most: LAB_ROUNDS };
        this.stop = searchBeside(lab.engine, what, ({ tried, found, smallest, none, error }) => {
            if (tried) this.tell(`Searching: ${Math.round((100 * tried) / LAB_ROUNDS)} %`);
            if (none) {
                this.rounds += LAB_ROUNDS;
                this.end(`No guarantee was broken. ${none.replaceAll("`", "")} Search again to try other runs.`);
            }
            if (error) this.end(error);
            if (found) {
                this.news = "Found one. Looking for a smaller one …";
                this.showRun(found);
            }
            if (smallest) {
                this.end("Here is a run that breaks the guarantee.", false);
                this.showRun(smallest);
            }
        });
        this.tell("Searching …");
        lab.panels.show(lab.view);
    }

    /** @param {State} state */
    showRun(state) {
        const { lab } = this;
        // The reader may have gone on to another bug or mode.
        if (lab.mode !== "break" || state.run.subject !== lab.view.state.run.subject) return;
        if (lab.change({ Show: { state } })) lab.playToViolation();
    }

    /** @param {string} news */
    tell(news) {
        this.news = news;
        if (this.told) fill(this.told, news);
    }

    /** @param {string} news @param {boolean} [show] */
    end(news, show = true) {
        this.stop?.();
        this.stop = null;
        this.news = news;
        if (show) this.lab.panels.show(this.lab.view);
    }
}
