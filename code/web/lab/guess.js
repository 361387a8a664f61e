// @ts-check
// "Predict": the reader guesses the result before the run is shown.

class LabGuess {
    /** @param {Lab} lab */
    constructor(lab) {
        this.lab = lab;
        /** The reader's choices so far. @type {string[]} */
        this.guess = [];
        /** The run that the guess is about. */
        this.about = "";
        /** @type {Prediction | null} */
        this.prediction = null;
    }

    /** Offers a run with more messages, if there can be more. @param {View} view */
    busier({ controls, state }) {
        // Once the reader has intervened, the new messages may be lost with the others.
        if (state.interventions?.length) return undefined;
        const messages = controls.find(({ name }) => name === "messages");
        const next = messages?.values[messages.values.indexOf(messages.value) + 1];
        return next && button(`Use ${next} messages`, () => this.lab.do({ Parameter: ["messages", Number(next)] }), { "data-key": "another" });
    }

    /** @param {View} view @param {number} [width] that of the picture's box @returns {Prediction | null} */
    predict({ state }, width) {
        return this.lab.engine.ask({ Predict: { state, prefix: this.lab.prefix, width } });
    }

    /** @param {View} view @returns {(Node | string)[]} */
    tools(view) {
        const { lab } = this;
        if (view.address !== this.about) {
            this.about = view.address;
            this.guess = [];
            this.prediction = this.predict(view);
        }
        const another = button("Another run", () => lab.do({ Seed: Math.floor(Math.random() * 1e6) }), { "data-key": "another" });
        // With a single possible answer there is no question.
        if (!this.prediction || this.prediction.choices.length < 2) return ["There is nothing to predict in this run.", this.busier(view) ?? another];
        const { choices, answer } = this.prediction;
        const done = this.guess.length >= answer.length;
        lab.cover(done ? null : () => /** @type {Prediction} */ (this.predict(view, lab.picture.width())).picture);
        const right = this.guess.join() === answer.join();
        const pick = (/** @type {string} */ choice) => () => {
            this.guess.push(choice);
            lab.refresh();
        };
        const left = choices.filter((choice) => !this.guess.includes(choice));
        const said = right ? "That is right." : `Not quite: it was ${answer.join(", ")}.`;
        return [
            make("p", {}, lab.about.asks),
            make("div", { class: "lab-row", role: "group", "aria-label": "Answers" },
                ...(done ? [] : left.map((choice) => button(choice, pick(choice), { "data-key": choice })))),
            make("p", { role: "status" }, this.guess.length > 0 && `You said: ${this.guess.join(", ")}. `, done && said),
            make("div", { class: "lab-row" },
                button("Guess again", () => { this.guess = []; lab.refresh(); }, { "data-key": "guess" }),
                another),
        ];
    }
}
