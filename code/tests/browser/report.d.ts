// What lies between a program and its report (code/web/edit/judge.js, code/web/edit/report.js).

/** How a snippet or a program has ended, according to tools/snippets/src/run.js. */
interface Execution {
    end: "exited" | "failed" | "invalid" | "timeout" | "too much output" | "refused";
    /** The output of the program or the compiler. After the last three ends there is none, and this says why. */
    text: string;
}

interface ProgramRunner {
    execute(program: { code: string; tests: boolean; edition: string }, words: string | null, signal?: AbortSignal, isWide?: boolean): Promise<Execution>;
}

/** How a program has ended, on the Playground or under `cargo book serve`. */
interface ProgramEnding {
    /** `exited` means with status 0. `no-judge` means that the server has no scenario for the program. */
    end: "exited" | "failed" | "invalid" | "unjudged" | "no-judge";
    output: string;
    /** Why the program was not run to its end, as a sentence. */
    reason?: string;
}

/** A row in a report's list of events (code/web/edit/report-events.js). */
interface ReportedEvent {
    time: string;
    says: string;
    /** Whether the violation depends on it. */
    isMain?: boolean;
    /** Whether it shows the violation. */
    isMarked?: boolean;
    isFault?: boolean;
    /** Whether the edit and the original handle it differently. */
    isDifferent?: boolean;
    /** Whether it concerns only lower layers, or only repeats what another row says. */
    isRoutine?: boolean;
    /** The kind of its first record, such as `Receive`. */
    kind?: string;
    /** The node that handles it. */
    node?: number;
    /** The links or the node that a fault blocks or heals, and the one at which a packet is lost. Any names will do. */
    blocks?: string[];
    heals?: string[];
    lostAt?: string;
    /** Says how often the round of a cycle comes that ends with this event. */
    repeats?: string;
    /** An effect `isLost` if the node crashes before it. */
    effects?: { text: string; place?: CodePlace; isLost?: boolean }[];
    changes?: { name: string; before?: string; after: string }[];
    printed?: string;
}
