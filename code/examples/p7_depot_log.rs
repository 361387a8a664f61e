//! Problem 7: tablets move between the replicas of a maintenance log, and carry a vector that says what they have seen.

/*
ANCHOR: pseudocode
initially                             -- vectors have an entry per depot
    seen ← [0, …, 0]                  -- at a tablet
    log ← {}; waiting ← {}            -- at a depot
    have ← [0, …, 0]                  -- notes in log, by depot of origin

on request to write note, or to read, at depot
    send Write(note, seen), or Read(seen), to depot

on receiving Done(vector) or Log(notes, vector) at a tablet
    seen ← vector
    confirm the write, or show notes

on receiving msg from sender at a depot
    waiting ← waiting ∪ {(sender, msg)}
    while some (sender, msg) in waiting has msg.deps ≤ have
        remove it from waiting; handle(sender, msg)

function handle(sender, msg)
    if msg is Write(note, deps)
        send Copy(note, have) to each other depot
        log ← log ∪ {note}; have[me] ← have[me] + 1
        send Done(have) to sender
    else if msg is Copy(note, deps)
        log ← log ∪ {note}; have[sender] ← have[sender] + 1
    else if msg is Read(deps)
        send Log(log, have) to sender
ANCHOR_END: pseudocode
*/

use notebook::prelude::*;
use problems::depot_log::{
    Answer, Ask, NAMES, Note, TABLETS, never_goes_back, shows_causes, shows_own_notes,
};

/// A number of notes for each depot. The entries of the tablets stay 0.
type Vector = PerNode<u32>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Write(Note, Vector),
    Read(Vector),
    Copy(Note, Vector),
    Done(Vector),
    Log(Vec<Note>, Vector),
}

/// A tablet, which uses `seen` and `asks`, or a depot, which uses the other fields.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Device {
    n: u32,
    seen: Vector,
    /// The inspector's unanswered requests, of which only the first has been sent.
    asks: VecDeque<Ask>,
    log: Vec<Note>,
    have: Vector,
    waiting: Vec<(NodeId, Message)>,
}

// ANCHOR: layer
impl Device {
    fn send_next(&self, ctx: &mut Context<Self>) {
        match self.asks.front() {
            Some(&Ask::Write(note, depot)) => {
                ctx.send(depot, Message::Write(note, self.seen.clone()))
            }
            Some(&Ask::Read(depot)) => ctx.send(depot, Message::Read(self.seen.clone())),
            None => {}
        }
    }

    fn is_ready(&self, msg: &Message) -> bool {
        match msg {
            Message::Write(_, deps) | Message::Read(deps) | Message::Copy(_, deps) => {
                deps.iter().all(|(depot, &count)| count <= self.have[depot])
            }
            _ => true,
        }
    }

    // ANCHOR: beside function handle
    fn handle(&mut self, sender: NodeId, msg: Message, ctx: &mut Context<Self>) {
        let me = ctx.me;
        match msg {
            Message::Write(note, _) => {
                for other in (TABLETS..self.n).map(NodeId).filter(|&depot| depot != me) {
                    ctx.send(other, Message::Copy(note, self.have.clone()));
                }
                self.log.push(note);
                self.have[me] += 1;
                ctx.send(sender, Message::Done(self.have.clone()));
            }
            Message::Copy(note, _) => {
                self.log.push(note);
                self.have[sender] += 1;
            }
            Message::Read(_) => ctx.send(sender, Message::Log(self.log.clone(), self.have.clone())),
            // ANCHOR: beside on receiving Done
            Message::Done(vector) => {
                self.seen = vector;
                if let Some(Ask::Write(note, _)) = self.asks.pop_front() {
                    ctx.indicate(Answer::Wrote(note));
                }
                self.send_next(ctx);
            }
            Message::Log(notes, vector) => {
                self.seen = vector;
                self.asks.pop_front();
                ctx.indicate(Answer::Shows(notes));
                self.send_next(ctx);
            }
        }
    }
}

impl Layer for Device {
    type Implements = Interface<Ask, Answer>;
    type Uses = ReliableLink<Message>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: beside on request to write
    fn on_request(&mut self, ask: Ask, ctx: &mut Context<Self>) {
        self.asks.push_back(ask);
        if self.asks.len() == 1 {
            self.send_next(ctx);
        }
    }

    // ANCHOR: beside on receiving msg
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        self.waiting.push((from, msg));
        while let Some(index) = self.waiting.iter().position(|(_, msg)| self.is_ready(msg)) {
            let (sender, msg) = self.waiting.remove(index);
            self.handle(sender, msg, ctx);
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
// ANCHOR_END: layer

/// Relies on the end of the workload, which reads at every depot.
fn completes(events: &Events<Ask, Answer>) -> Result<(), String> {
    if events.indications().count() != events.requests().count() {
        return Err("a request is never answered".into());
    }
    let written = events.requests().filter(|(_, ask)| matches!(ask, Ask::Write(..))).count();
    let late = events.all().filter(|&(at, ..)| at >= LATE);
    for (_, _, event) in late {
        if let Event::Indication(Answer::Shows(notes)) = event
            && notes.len() != written
        {
            return Err(format!("a depot ends with {} of {written} notes", notes.len()));
        }
    }
    Ok(())
}

/// A time long after the last write and the last fault.
const LATE: Time = 60 * SECONDS;

/// Moves both tablets from depot to depot. Two depots get the short run on the problem's page.
fn workload(n: u32) -> Workload<Ask> {
    if n == TABLETS + 2 {
        let (north, south) = (NodeId(TABLETS), NodeId(TABLETS + 1));
        return vec![
            (MILLIS, NodeId(1), Ask::Write('b', south)),
            (8 * MILLIS, NodeId(0), Ask::Write('a', north)),
            (32 * MILLIS, NodeId(0), Ask::Read(south)),
        ];
    }
    let depot = |i| NodeId(TABLETS + i % (n - TABLETS));
    let mut requests = Vec::new();
    for (i, note) in (0..).zip('a'..='l') {
        let (at, tablet) = (u64::from(1 + 40 * i) * MILLIS, NodeId(i % TABLETS));
        requests.push((at, tablet, Ask::Write(note, depot(i))));
        requests.push((at + MILLIS, tablet, Ask::Read(depot(i + i / 4))));
    }
    for i in 0..n - TABLETS {
        requests.push((LATE, NodeId(i % TABLETS), Ask::Read(depot(i))));
    }
    requests
}

fn algorithm() -> Algorithm<Ask, Answer> {
    let device = |n| Device {
        n,
        seen: PerNode::new(n, 0),
        asks: VecDeque::new(),
        log: Vec::new(),
        have: PerNode::new(n, 0),
        waiting: Vec::new(),
    };
    let node = move |n| device(n).over(reliable_links(n));
    with_guarantees(Algorithm::new("A maintenance log with vectors", node, workload))
}

fn with_guarantees(design: Algorithm<Ask, Answer>) -> Algorithm<Ask, Answer> {
    design
        .names(NAMES)
        .faults("loss=20% duplicate=10% reorder=20% spikes=5% partitions=2 pauses=1")
        .safety("a tablet shows every note that it has written before", shows_own_notes)
        .safety("a tablet shows every note that it has shown before", never_goes_back)
        .safety("a note is shown only with those that its author knew", shows_causes)
        .liveness("every request is answered, and every note reaches every depot", completes)
}

fn main() -> ExitCode {
    algorithm().main()
}

#[test]
fn keeps_its_guarantees() {
    algorithm().assert_correct();
}

#[test]
fn keeps_its_guarantees_on_a_slow_network() {
    algorithm().faults("delay=400ms..500ms").assert_correct();
}

/// The other designs of the mark scheme, and that of part (e).
#[cfg(test)]
mod variants {
    use super::*;

    /// Faults that the reliable links turn into widely different delays.
    const DELAYS: &str = "delay=1ms..10ms loss=20% spikes=30%";

    type Log = BTreeSet<Note>;

    /// The way in which a design differs from the model answer.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum Design {
        SendsWholeLogs,
        /// A tablet remembers only its previous depot, whose log the next depot fetches.
        Fetches(Fetch),
        /// A write is confirmed at once, and its note carries the tablet's vector.
        ConfirmsAtOnce {
            own_depot_holds_back: bool,
        },
        WritesIgnoreVector {
            tablet_keeps_maximum: bool,
        },
    }
    use Design::*;

    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum Fetch {
        /// Depots send each other only whole logs.
        AmongWholeLogs,
        /// Depots send single notes in causal order, which does not count the fetched notes.
        NotesOnly,
        /// Depots send single notes in causal order, and merge the vector of a fetched log.
        NotesAndVector,
    }

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    enum Packet {
        /// A write of a note or else a read, with the tablet's vector.
        Request(Option<Note>, Vector),
        /// A request that the sender's previous depot must see first.
        Arrive(Option<Note>, NodeId),
        Fetch(NodeId, Option<Note>),
        Fetched(NodeId, Option<Note>, Log, Vector),
        Copy(Note, Vector),
        Whole(Log, Vector),
        Reply(Answer, Vector),
    }

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Variant {
        design: Design,
        asks: VecDeque<Ask>,
        previous: Option<NodeId>,
        /// A tablet's `seen`, or a depot's `have`.
        vector: Vector,
        log: Log,
        /// The number of writes that this depot has confirmed.
        written: u32,
        waiting: Vec<(NodeId, Packet)>,
    }

    fn merge(into: &mut Vector, other: &Vector) {
        other.iter().for_each(|(depot, &count)| into[depot] = into[depot].max(count));
    }

    impl Variant {
        fn zero(&self) -> Vector {
            PerNode(vec![0; self.vector.0.len()])
        }

        fn send_next(&mut self, ctx: &mut Context<Self>) {
            let (note, depot) = match self.asks.front() {
                Some(&Ask::Write(note, depot)) => (Some(note), depot),
                Some(&Ask::Read(depot)) => (None, depot),
                None => return,
            };
            let packet = match (self.design, self.previous.replace(depot)) {
                (Fetches(_), Some(previous)) if previous != depot => Packet::Arrive(note, previous),
                (Fetches(_), _) => Packet::Request(note, self.zero()),
                (WritesIgnoreVector { .. }, _) if note.is_some() => {
                    Packet::Request(note, self.zero())
                }
                _ => Packet::Request(note, self.vector.clone()),
            };
            ctx.send(depot, packet);
        }

        fn is_ready(&self, packet: &Packet) -> bool {
            match packet {
                Packet::Request(Some(_), _) if matches!(self.design, ConfirmsAtOnce { .. }) => true,
                Packet::Request(_, deps) | Packet::Copy(_, deps) => {
                    deps.iter().all(|(depot, &count)| count <= self.vector[depot])
                }
                _ => true,
            }
        }

        fn serve(
            &mut self,
            tablet: NodeId,
            note: Option<Note>,
            mut deps: Vector,
            ctx: &mut Context<Self>,
        ) {
            let me = ctx.me;
            merge(&mut deps, &self.vector);
            let Some(note) = note else {
                let notes = self.log.iter().copied().collect();
                return ctx.send(tablet, Packet::Reply(Answer::Shows(notes), deps));
            };
            deps[me] = self.written;
            let mut packet = Packet::Copy(note, deps.clone());
            self.waiting.insert(0, (me, packet.clone()));
            self.written += 1;
            deps[me] = self.written;
            if self.design != (ConfirmsAtOnce { own_depot_holds_back: true }) {
                self.log.insert(note);
            }
            if let SendsWholeLogs | Fetches(Fetch::AmongWholeLogs) = self.design {
                packet = Packet::Whole(self.log.clone(), deps.clone());
            }
            let others = deps.nodes().filter(|&depot| depot.0 >= TABLETS && depot != me);
            others.for_each(|depot| ctx.send(depot, packet.clone()));
            ctx.send(tablet, Packet::Reply(Answer::Wrote(note), deps));
        }

        fn handle(&mut self, from: NodeId, packet: Packet, ctx: &mut Context<Self>) {
            match packet {
                Packet::Request(note, deps) => self.serve(from, note, deps, ctx),
                Packet::Arrive(note, previous) => ctx.send(previous, Packet::Fetch(from, note)),
                Packet::Fetch(tablet, note) => {
                    ctx.send(
                        from,
                        Packet::Fetched(tablet, note, self.log.clone(), self.vector.clone()),
                    );
                }
                Packet::Fetched(tablet, note, log, vector) => {
                    self.log.extend(log);
                    if self.design == Fetches(Fetch::NotesAndVector) {
                        merge(&mut self.vector, &vector);
                    }
                    self.serve(tablet, note, self.zero(), ctx);
                }
                Packet::Copy(note, deps) => {
                    self.log.insert(note);
                    self.vector[from] = self.vector[from].max(deps[from] + 1);
                }
                Packet::Whole(log, vector) => {
                    self.log.extend(log);
                    merge(&mut self.vector, &vector);
                }
                Packet::Reply(answer, mut vector) => {
                    if self.design == (WritesIgnoreVector { tablet_keeps_maximum: true }) {
                        merge(&mut vector, &self.vector);
                    }
                    self.vector = vector;
                    self.asks.pop_front();
                    ctx.indicate(answer);
                    self.send_next(ctx);
                }
            }
        }
    }

    impl Layer for Variant {
        type Implements = Interface<Ask, Answer>;
        type Uses = ReliableLink<Packet>;
        type Timer = NoTimer;
        type Stable = ();
        const MODEL: Model = Device::MODEL;

        fn on_request(&mut self, ask: Ask, ctx: &mut Context<Self>) {
            self.asks.push_back(ask);
            if self.asks.len() == 1 {
                self.send_next(ctx);
            }
        }

        fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
            self.waiting.push((from, msg));
            while let Some(index) = self.waiting.iter().position(|(_, it)| self.is_ready(it)) {
                let (from, packet) = self.waiting.remove(index);
                self.handle(from, packet, ctx);
            }
        }

        fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
            fresh
        }
    }

    /// Tablet 1 writes at north and then at south, while tablet 2 keeps reading at west. Then both move on.
    fn visits(n: u32) -> Workload<Ask> {
        let [north, south, west] = [0, 1, 2].map(|i| NodeId(TABLETS + i));
        let first =
            [Ask::Write('a', north), Ask::Write('b', south), Ask::Read(south), Ask::Read(west)];
        let second = [
            Ask::Read(west),
            Ask::Read(west),
            Ask::Read(west),
            Ask::Write('c', north),
            Ask::Read(south),
        ];
        let last = (TABLETS..n).map(|depot| (LATE, NodeId(0), Ask::Read(NodeId(depot))));
        let second = second.map(|ask| (30 * MILLIS, NodeId(1), ask));
        first.map(|ask| (MILLIS, NodeId(0), ask)).into_iter().chain(second).chain(last).collect()
    }

    fn variant(design: Design) -> Algorithm<Ask, Answer> {
        let node = move |n| {
            let (asks, previous, log, written, waiting) = Default::default();
            let vector = PerNode::new(n, 0);
            Variant { design, asks, previous, vector, log, written, waiting }
                .over(reliable_links(n))
        };
        with_guarantees(Algorithm::new("Another log", node, visits)).faults(DELAYS)
    }

    #[test]
    fn whole_logs_need_no_holding_back() {
        variant(SendsWholeLogs).assert_correct();
    }

    #[test]
    fn a_fetched_note_escapes_the_causal_order() {
        variant(Fetches(Fetch::NotesOnly)).assert_breaks("shows_causes");
    }

    #[test]
    fn fetching_works_among_whole_logs() {
        variant(Fetches(Fetch::AmongWholeLogs)).assert_correct();
    }

    #[test]
    fn fetching_works_if_the_vector_is_merged() {
        variant(Fetches(Fetch::NotesAndVector)).assert_correct();
    }

    #[test]
    fn a_depot_that_confirms_at_once_must_hold_back_its_own_note() {
        let confirming = |own_depot_holds_back| {
            variant(ConfirmsAtOnce { own_depot_holds_back })
                .faults("delay=1ms..10ms reorder=30% spikes=30%")
        };
        confirming(true).assert_correct();
        confirming(false).assert_breaks("shows_causes");
    }

    #[test]
    fn writes_must_not_ignore_the_vector() {
        variant(WritesIgnoreVector { tablet_keeps_maximum: true }).assert_breaks("shows_causes");
        variant(WritesIgnoreVector { tablet_keeps_maximum: false })
            .assert_breaks("shows_own_notes");
    }

    /// A tablet or a depot of part (e). A message is the number of a request and some notes, which a depot adds to its log
    /// before it replies with the log.
    #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
    struct Quorums {
        writes_back: bool,
        matches_replies: bool,
        asks: VecDeque<Ask>,
        request: u32,
        replies: BTreeSet<NodeId>,
        /// A depot's log, or the union of the replies to a tablet.
        log: Log,
        /// The answer to the current request, once the last round of messages has begun.
        answer: Option<Answer>,
    }

    impl Quorums {
        fn ask_all(&mut self, notes: &Log, answer: Option<Answer>, ctx: &mut Context<Self>) {
            (self.replies, self.log) = Default::default();
            (self.request, self.answer) = (self.request + 1, answer);
            (TABLETS..TABLETS + 3)
                .for_each(|to| ctx.send(NodeId(to), (self.request, notes.clone())));
        }

        fn send_next(&mut self, ctx: &mut Context<Self>) {
            match self.asks.front() {
                Some(&Ask::Write(note, _)) => {
                    self.ask_all(&[note].into(), Some(Answer::Wrote(note)), ctx)
                }
                Some(Ask::Read(_)) => self.ask_all(&Log::new(), None, ctx),
                None => {}
            }
        }
    }

    impl Layer for Quorums {
        type Implements = Interface<Ask, Answer>;
        type Uses = ReliableLink<(u32, Log)>;
        type Timer = NoTimer;
        type Stable = ();
        const MODEL: Model = Device::MODEL;

        fn on_request(&mut self, ask: Ask, ctx: &mut Context<Self>) {
            self.asks.push_back(ask);
            if self.asks.len() == 1 {
                self.send_next(ctx);
            }
        }

        fn on_receive(
            &mut self,
            Deliver { from, msg }: Deliver<(u32, Log)>,
            ctx: &mut Context<Self>,
        ) {
            let (request, notes) = msg;
            if ctx.me.0 >= TABLETS {
                self.log.extend(notes);
                return ctx.send(from, (request, self.log.clone()));
            }
            if self.asks.is_empty() || self.matches_replies && request != self.request {
                return;
            }
            self.log.extend(notes);
            self.replies.insert(from);
            if self.replies.len() < 2 {
                return;
            }
            let shows = Answer::Shows(self.log.iter().copied().collect());
            if self.writes_back && self.answer.is_none() {
                return self.ask_all(&self.log.clone(), Some(shows), ctx);
            }
            ctx.indicate(self.answer.take().unwrap_or(shows));
            self.asks.pop_front();
            self.send_next(ctx);
        }

        fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
            fresh
        }
    }

    fn quorums(matches_replies: bool, writes_back: bool) -> Algorithm<Ask, Answer> {
        let node = move |n| {
            Quorums { writes_back, matches_replies, ..Quorums::default() }.over(reliable_links(n))
        };
        // Tablet 2 reads while the notes of tablet 1 are on their way.
        let workload = |_| {
            let (write, read) =
                (|note| Ask::Write(note, NodeId(TABLETS)), Ask::Read(NodeId(TABLETS)));
            let writer = [write('a'), write('b'), read, write('c'), read]
                .map(|ask| (MILLIS, NodeId(0), ask));
            [writer, [(MILLIS, NodeId(1), read); 5]].concat()
        };
        Algorithm::new("Quorums", node, workload)
            .nodes(TABLETS + 3)
            .faults(DELAYS)
            .safety("G1", shows_own_notes)
    }

    #[test]
    fn quorums_give_g1_if_replies_are_matched_to_requests() {
        quorums(true, false).assert_correct();
        quorums(false, false).assert_breaks("shows_own_notes");
    }

    #[test]
    fn quorums_give_g2_only_if_reads_write_back() {
        quorums(true, false).safety("G2", never_goes_back).assert_breaks("never_goes_back");
        quorums(true, true).safety("G2", never_goes_back).assert_correct();
    }
}
