// What a judge says about a reader's code. All judges give this, and one report shows it (code/web/edit/report.js).
// A Rust program prints it as one line: `@verdict ` and then the JSON. Texts are plain, with code in backticks.

interface Verdict {
    /**
     * - `holds`: every run that was tried kept every guarantee.
     * - `broken`: a run broke one.
     * - `accident`: the code panicked, never returned, flooded the network or filled the memory.
     * - `invalid`: the code does not compile.
     * - `unjudged`: there is no verdict, because of a timeout, a server that cannot be reached, or Stop.
     * - `ran`: a program without guarantees has ended normally.
     * - `unchanged`: an edit has passed, but only in runs that equal the original's. The page makes this of `holds`.
     */
    outcome: "unchanged" | "holds" | "broken" | "accident" | "invalid" | "unjudged" | "ran";
    judge?: "quick" | "thorough";
    /** The algorithm, or the name of the harness. */
    title?: string;
    /** What went wrong, or what was checked, in a sentence. */
    headline: string;
    /** The sentence of the guarantee that `run` breaks. */
    broken?: string;
    /** The handler that does not return. */
    handler?: string;
    /** Further sentences, such as advice. */
    remarks?: string[];
    /** Lines that are at fault: those of a panic, or of the compiler's errors. */
    places?: (CodePlace & { message?: string })[];
    guarantees?: { says: string; is: "holds" | "broken" | "undecided"; why?: string }[];
    steps?: VerdictStep[];
    /** The kinds of runs that were tried. `isShown` marks the kind of `run`. */
    tried?: { count: number; about: string; isShown?: boolean }[];
    /** The compiler's messages, or what the program printed outside any event. */
    output?: string;
    /** The run that fails, or else one that passes. */
    run?: JudgedRun;
    /** Whether `run` fails, and shrinking it has finished. */
    isSmallest?: boolean;
    /** The same run with the unedited algorithm, if the judge was asked to compare. */
    original?: JudgedRun;
    /** The number of runs that were compared with the original's, if all of them were equal. */
    sameRuns?: number;
    /** If the reader can take `run` over: the index of its scenario, and its description as JSON. The page makes `run.live` of it. */
    replay?: [scenario: number, run: string];
}

/** A program names lines of the joined file and no tab. The page translates them (code/web/edit/program.js). */
interface CodePlace {
    tab?: string;
    line: number;
    column?: number;
}

interface VerdictStep {
    name: string;
    about?: string;
    /** The words after its name if it fails, such as "fails with a crash". */
    failure?: string;
    /** The reason why it is "not fully tried". */
    why?: string;
    is: "not graded" | "running" | "passed" | "not fully tried" | "failed";
}

/** What a judge is doing. A Rust program prints it as one line: `@progress ` and then the JSON. */
interface VerdictProgress {
    says: string;
    /** From 0 to 1. */
    part?: number;
    steps?: VerdictStep[];
}

/** A run from its start. Records are named by their index in the trace, and an event by its first record. */
interface JudgedRun {
    /** The course's scenario whose labels and board suit this run, such as `raft`. */
    scenario?: string;
    /** The names of the nodes, if an `Algorithm` gives them any. */
    names?: string[];
    /** What kind of run it is. */
    about?: string;
    /** A `Trace<Text>` in the JSON of stored traces. After an accident, its last event is the one that did not end. */
    trace: { version: number; nodes: number; records: object[] };
    /** The number of later records that are left out, because the run only repeats itself or is too long to send. */
    omitted?: number;
    /** The `{:?}` of the reader's layer after an event that changed it. Each node has one for its start. */
    states: [event: number, node: number, state: string][];
    printed: [event: number, text: string][];
    /** The records that show the violation. */
    marked: number[];
    /** Whether the violation is that something never happens, so that it shows at the end of the run. */
    isStandstill?: boolean;
    /** How long the judge has waited for that, as a sentence. */
    waited?: string;
    /** Whether the violation is that the run is not linearizable. */
    isHistory?: boolean;
    /** What the marked event does, if the run cannot be finished: it panics, it does not end, or it is one of a flood. */
    accident?: "panic" | "endless" | "flood";
    /** The faults and the late packets without any of which the run keeps the guarantee. Only a judge that compares finds them. */
    needed?: number[];
    /** Whether this is the original's run. The page sets it. */
    isOriginal?: boolean;
    /** The events and faults on which the violation depends, if the judge knows them. */
    main?: number[];
    /** The effects that the reader's layer asked for in an event, if the judge knows their lines. */
    effects?: [event: number, text: string, place?: CodePlace][];
    /** The `data-lab` and `data-program` of a lab with these nodes, and this run's address in it. Without a server, `start` returns its engine. */
    live?: { lab: string; program: string; address: string; start?: () => Promise<PageLabEngine> };
}
