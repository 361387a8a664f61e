// What lies between a program and its report (src/edit/judge.js, src/edit/report.js).

/** How a snippet or a program has ended, according to tools/snippets/src/run.js. */
interface Execution {
    end: "exited" | "failed" | "invalid" | "timeout" | "too much output" | "refused";
    /** The output of the program or the compiler. After the last three ends there is none, and this says why. */
    text: string;
}

interface ProgramRunner {
    execute(program: { code: string; tests: boolean; edition: string }, words: string | null, signal?: AbortSignal): Promise<Execution>;
}

/** How a program has ended, on the Playground or under `cargo book serve`. */
interface ProgramEnding {
    /** `exited` means with status 0. `no-judge` means that the server has no scenario for the program. */
    end: "exited" | "failed" | "invalid" | "unjudged" | "no-judge";
    output: string;
    /** Why the program was not run to its end, as a sentence. */
    reason?: string;
}

/** A row in a report's list of events (src/edit/report-events.js). */
interface ReportedEvent {
    time: string;
    says: string;
    /** Whether the violation depends on it. */
    isMain?: boolean;
    /** Whether it shows the violation. */
    isMarked?: boolean;
    isFault?: boolean;
    effects?: { text: string; place?: CodePlace }[];
    changes?: { name: string; before?: string; after: string }[];
    printed?: string;
}
