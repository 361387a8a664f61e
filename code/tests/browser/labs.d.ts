// Types of the messages between a lab and its engine, as code/live/lab/src/views/view.rs and the files beside it define them.

/** All that a lab shows depends on it. Only the engine knows what is in it. */
interface State {
    lab: string;
    run: { subject: string; seed?: number };
    hand?: { after?: number; moves?: unknown[]; rest?: boolean };
    beside?: string;
    typed?: unknown;
    everything?: boolean;
    interventions?: [number, unknown][];
    now?: number;
}

interface View {
    state: State;
    /** The state as an address holds it. */
    address: string;
    transcript: Transcript;
    /** The run, and the one beside it if there is one. */
    stages: Stage[];
    verdicts: LabVerdict[];
    pending: Pending[];
    nodes: { name: string; is: "up" | "down" | "paused"; cut: string[] }[];
    controls: Control[];
    offers: { says: string; asked: { node: number } }[];
    outcomes: { name: string; at: number; record: number | null; near: string | null }[];
    /** The time and the node of each record. */
    times: number[];
    owners: number[];
    /** The time at which the picture begins. */
    begins: number;
    goes_on: boolean;
    notes: string[];
    texts: string[] | null;
}

interface Picture extends Transcript {
    svg: string;
    /** Heights in the picture, each with its time in nanoseconds. */
    heights: [number, number][];
    /** Which of two compared runs it shows, if it has no room for both. */
    side: number | null;
}

interface Transcript {
    /** Sentences, each with the index of its record. */
    words: [number, string][];
    /** The time of each sentence. */
    times: number[];
}

/** A run as code/live/lab/src/views/stage tells it. Times are in nanoseconds. */
interface Stage {
    trips: Trip[];
    scenes: Scene[];
    timers: Timer[];
    cuts: Cut[];
}

/** One setting of a timer. */
interface Timer {
    id: string;
    says: string;
    node: number;
    set: number;
    due: number;
    ends: number | null;
}

interface Goal {
    name: string;
    says: string;
    hint: string;
    learnt: string;
}

/** That a link is cut or healed, one way. */
interface Cut {
    record: number;
    at: number;
    from: number;
    to: number;
    cut: boolean;
}

/** The way of a packet. */
interface Trip {
    id: string;
    record: number;
    from: number;
    to: number;
    leaves: number;
    ends: number | null;
    lost: boolean;
    says: string;
    quiet: boolean;
    /** Which part of its way a packet makes that is lost, or that waits for a reader; else half of it. */
    stops?: number;
}

/** What is known of a node from some record on. */
interface Scene {
    record: number;
    at: number;
    node: number;
    is: "up" | "down" | "paused";
    role: string | null;
    term: number | null;
    colour?: string;
    has: string[];
    committed: number | null;
    waits: string[];
    /** What it cannot go on with before it hears of a decision. */
    doubts?: string[];
}

interface Prediction {
    choices: string[];
    answer: string[];
    picture: Picture;
}

interface LabVerdict {
    name: string;
    says: string;
    verdict: "kept" | "broken" | "excused" | "open";
    at: number | null;
    why: string | null;
    records: number[];
    side: number;
}

interface Pending {
    id: string;
    due: number;
    says: string;
    record: number | null;
    /** Whether it only keeps things going. */
    quiet: boolean;
}

interface Control {
    name: string;
    fault: boolean;
    about: string;
    values: string[];
    value: string;
}

interface About {
    name: string;
    title: string;
    subject: string;
    caption: string;
    goals: Goal[];
    has_board: boolean;
    has_clocks: boolean;
    can_compare: boolean;
    /** Whether the algorithm is made for nodes that recover. */
    recovers: boolean;
    rivals: [string, string][];
    asks: string | null;
    twins: { name: string; bug: string; file: string; old: string; new: string }[];
}

interface Detail {
    node: string;
    lines: { text: string; is: "same" | "gone" | "new" }[];
    past: number[];
    future: number[];
    packet: { sent: number; arrives: number | null } | null;
}

/** What a module of the engine exports. */
interface Exports {
    memory: WebAssembly.Memory;
    room(bytes: number): number;
    ask(): number;
    answer(): number;
}

/** A module, or a part that modules share. */
interface Piece {
    id: string;
    /** The names and ids of the parts that make up its dictionary. */
    needs: [string, string][];
    /** Base64 of LZMA. */
    packed: string;
}
/** The pieces that were loaded, by name. */
declare var labPieces: Record<string, Piece> | undefined;
/** The smallest known run of each bug, by its name; null if it is too long for a page. */
declare var labKnown: Record<string, State["run"] | null> | undefined;
/** A run of the first page: how it goes, what is said when, and how often the card is charged. */
interface StartRun {
    stage: Stage;
    told: [number, string][];
    charged: number;
}

/** The runs of the first page by what gets lost, without and with a memory of requests. */
declare var labStart: Record<"plain" | "once", Record<string, StartRun>>;
/** How to get from this page to the root of the book; mdBook says so. */
declare const path_to_root: string;
/** The exports of code/python/editor/libraries.mjs. */
declare const editorLibraries: any;
