// Types of the scripts in code/web/lab/topics, each of which draws and narrates one algorithm.

/** A record of the trace. */
interface LabEvent {
    /** Its index in `LabRun.events`. */
    record: number;
    at: number;
    node: number;
    /** The name of that node. */
    name: string;
    /** The variant of the simulator's `What`, such as `Send`, `Deliver`, `Facts` or `Crash`. */
    kind: string;
    /** The event whose handler made this record. For a receipt or a loss, the sending. */
    cause?: LabEvent;
    /** The request, packet, indication, timer or first stored change, as code/live/lab/src/views/records.rs converts it. */
    value: any;
    /** All stored changes. */
    values: any[];
    /** The other fields of the variant. */
    details: any;
    /** The facts of a `Facts` record, by name. */
    facts?: Record<string, any>;
    /** The packet that is sent, duplicated, lost or received. */
    trip?: Trip;
}

/** A run up to the end of the part that is shown. Raft and the failure detector have forgotten old packets and timers. */
interface LabRun {
    /** The algorithm, or its broken variant. */
    subject: string;
    names: string[];
    events: LabEvent[];
    stage: Stage;
    view: View;
}

/** A run at the cursor. */
interface LabMoment {
    run: LabRun;
    now: number;
    /** The events that have happened. */
    past: LabEvent[];
    /** The state of each node. */
    scenes: Scene[];
}

/** The sentence that is shown from a record on. Of several at the same time, the reader sees the last. */
interface Remark {
    record: number;
    says: string;
    tone?: "harm" | "wait" | "good";
    /** Whether a bug's run plays on to this remark, because the harm shows only after the violation. */
    isOutcome?: boolean;
}

/** The room for a board, in SVG units, and the ways in which it can respond. */
interface BoardRoom {
    width: number;
    height: number;
    /** Makes an element the handle of a node, a link or a packet, at which its actions appear. */
    handle(part: Element, name: string, thing: Thing): Element;
    /** Makes an element a button that calls `act`, after which the run pauses and the board is drawn again. */
    button(part: Element, name: string, act: () => void): Element;
    /** The run, and the one that it is compared with, so that both boards can use one scale. */
    runs: LabRun[];
    /** Keeps the board's selection until the run changes. */
    memory: Record<string, any>;
}

/** A picture of the algorithm's state. */
interface TopicBoard {
    parts: Element[];
    /** For readers who cannot see it. */
    description: string;
    /** Replaces the current remark, for example to explain a selection. */
    says?: string;
}

/** Changes to the stage, which is 360 units wide. */
interface StageLook {
    /** 220 if not given. */
    height?: number;
    /** The radius that a node needs; 18 if not given. */
    radius?: number;
    /** Whether an arc around each node shows its next timer. If not given, only nodes without a `figure` have one. */
    hasTimers?: boolean;
    places?(run: LabRun): number[][];
    /** The parts of the drawing that no label may cover. */
    reserved?: Area[];
    /** Is drawn behind everything else. */
    backdrop?(moment: LabMoment): Element[];
    /** Replaces a node's circle and letter. The node's centre is at the origin. */
    figure?(node: number, moment: LabMoment): Element[];
    /** Up to two lines of up to 18 characters beside a node. The stage adds "crashed" and "paused". */
    captions?(node: number, moment: LabMoment): string[];
    /** Replaces a packet's dot. */
    packet?(trip: Trip, run: LabRun): Element[];
    /** Replaces a packet's label. */
    label?(trip: Trip, run: LabRun): string;
}

interface LabTopic {
    /** The title of the lab's card in the gallery. */
    title: string;
    /** The broken variants that "Break it" offers, each with a name of up to 22 characters, and a sentence on the change and what to watch for. */
    bugs: [string, string, string][];
    /** By the name of a bug: what replaces its smallest known run, if that is contrived or hides the harm. By the algorithm's name: the opening run. */
    runs?: Record<string, { parameters?: Record<string, number>; script: unknown }>;
    /** One sentence on how the lab differs from the lectures. */
    departure?: string;
    /** Returns the remarks on a run of the algorithm or of one of `bugs`. They override the usual ones on faults. */
    narrate(run: LabRun): Remark[];
    /** Returns a few remarks that replace all others up to the time `until`, if this is a long run that the topic knows. */
    outline?(run: LabRun): { remarks: Remark[]; until: number } | undefined;
    /** `false` if the board is the whole picture. */
    stage?: StageLook | false;
    /**
     * Draws the board, in place of the engine's. Beside a stage it has 360 × 180 units. Alone it has 360 × 400 or 720 × 320;
     * below editors, 360 × 290 or 720 × 240; and in a comparison, 360 × 200.
     */
    board?(moment: LabMoment, room: BoardRoom): TopicBoard;
    /** Whether the board is drawn for every frame, and not only for every event. */
    isAnimated?: boolean;
    /** Whether the lab opens at the end of its run, which then shows its point, instead of playing it. */
    opensAtEnd?: boolean;
    /** Whether the run plays on when a challenge is met, because its point is what follows. */
    playsOn?: boolean;
    /** Actions of the engine that lead to the state with which the lab opens. */
    opening?: unknown[];
    story?: TopicStory;
}

/** A run that is told step by step. */
interface TopicStory {
    state: State;
    /** Each step plays from `from`, or from the end of the previous step, to `until`, in about three seconds. */
    steps: { says: string; from?: number; until: number }[];
}
