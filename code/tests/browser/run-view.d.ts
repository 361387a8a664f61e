// Types of the view of a judged run (code/web/edit/run-view.js).

/** The viewer's answer to `Open`, as code/live/viewer/src/run.rs defines it. */
interface RunOverview {
    names: string[];
    stage: Stage;
    /** The packets of all layers. */
    trips: Trip[];
    /** The records of lower layers. */
    hidden: number[];
    times: string[];
    sentences: (string | null)[];
    /** The request, the packet, the indication or the write of each record as the node prints it, without the headers of lower layers. */
    contents: (string | null)[];
    has_board: boolean;
    /** The fields of each of the run's `states`. */
    fields: StateField[][];
}

/** A field whose value reads `open`, the `items` with commas between them, and `close`. */
interface StateField {
    name: string;
    open: string;
    items: string[];
    close: string;
    /** The value as the node prints it, for comparisons. */
    printed: string;
}

/** A record of a trace. `kind` and `details` are the variant of its `What` and that variant's fields. */
interface RunRecord {
    at: number;
    node: number;
    cause: number | null;
    kind: string;
    details: any;
}

/** An event with its effects, a fault, or the end of the run. */
interface RunEvent extends ReportedEvent {
    /** Its own records, which the end of the run does not have. */
    records: number[];
    /** The number of records that have happened once it is over. */
    end: number;
    at: number;
    /** For a receipt: the sender, and the time at which it sent the packet. */
    from?: number;
    sentAt?: number;
    acts?: RunAct[];
    /** The crash within it, and the effects that this prevents, in words. */
    crash?: { event: RunEvent; lost: string };
    /** Whether the run keeps the guarantee without this fault, or if this packet is not late. */
    isNeeded?: boolean;
    /** The effects of the reader's layer as it prints them, for comparisons. */
    printedEffects?: string[];
    /** The `{:?}` of its request, packet or timer, of which the sentence has only a label. */
    content?: string;
    /** The effects in full, with their lines. The list has only their shorter sentences. */
    lines?: ReportedEvent["effects"];
    /** Whether only the picture of all layers shows it. */
    isHidden?: boolean;
}

/** An effect of a node as the trace has it, or a change of its facts. */
interface RunAct {
    kind: string;
    content: string;
    /** The receiver of a packet. */
    to?: number;
    /** The duration of a timer. */
    length?: number;
    /** Whether it concerns more than lower layers. */
    isShown: boolean;
    /** Its sentence in the picture. */
    says?: string;
}
