//! Single-decree Paxos (Lamport, 1998): two proposers and three acceptors choose one value.

/*
ANCHOR: pseudocode_begin
initially, on stable storage
    ballot ← 0
initially, and on recovery
    stage ← Resting; rival ← 0

on request to propose v
    wish ← v; begin_ballot()

function begin_ballot()             -- also on timeout of Retry
    store ballot ← my next number above ballot and rival
    stage ← Preparing; heard ← {}; highest ← none
    send Prepare(ballot) to all acceptors
    start timer Retry, with a random duration
ANCHOR_END: pseudocode_begin

ANCHOR: pseudocode_prepare
initially, on stable storage
    promised ← 0; accepted ← none

on receiving Prepare(b) from proposer
    if b > promised
        store promised ← b
        send Promise(b, accepted) to proposer
    else if b < promised
        send Reject(promised) to proposer
ANCHOR_END: pseudocode_prepare

ANCHOR: pseudocode_promise
on receiving Promise(b, report) from acceptor
    if b = ballot and stage = Preparing
        heard ← heard ∪ {acceptor}
        highest ← max(highest, report)  -- by ballot; none is least
        if heard is a majority
            v ← the value in highest, or wish if there is none
            stage ← Proposing(v); heard ← {}
            send Accept(b, v) to all acceptors
ANCHOR_END: pseudocode_promise

ANCHOR: pseudocode_accept
on receiving Accept(b, v) from proposer
    if b ≥ promised
        store promised ← b, accepted ← (b, v)
        send Accepted(b) to proposer
    else
        send Reject(promised) to proposer
ANCHOR_END: pseudocode_accept

ANCHOR: pseudocode_decide
on receiving Accepted(b) from acceptor
    if b = ballot and stage = Proposing(v)
        heard ← heard ∪ {acceptor}
        if heard is a majority
            stage ← Resting; cancel timer Retry; decide v

on receiving Reject(b) from acceptor
    rival ← max(rival, b)           -- the timer begins the next ballot
ANCHOR_END: pseudocode_decide
*/

use notebook::prelude::*;

/// The variant that the program runs.
const VARIANT: Variant = Variant::Correct;

const NAMES: [&str; 5] = ["P", "A", "B", "C", "Q"];
const ACCEPTORS: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];
const MAJORITY: usize = ACCEPTORS.len() / 2 + 1;
const P: NodeId = NodeId(0);
const Q: NodeId = NodeId(4);

// ANCHOR: rules
type Ballot = u32;
type Wood = &'static str;
type Proposal = (Ballot, Wood);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Acceptor {
    promised: Ballot,
    accepted: Option<Proposal>,
}

impl Acceptor {
    // ANCHOR: promising
    fn promise(&mut self, b: Ballot) -> bool {
        let agrees = b > self.promised;
        if agrees {
            self.promised = b;
        }
        agrees
    }
    // ANCHOR_END: promising

    // ANCHOR: accepting
    fn accept(&mut self, b: Ballot, value: Wood) -> bool {
        let agrees = b >= self.promised;
        if agrees {
            (self.promised, self.accepted) = (b, Some((b, value)));
        }
        agrees
    }
    // ANCHOR_END: accepting
}
// ANCHOR_END: rules

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Variant {
    #[default]
    Correct,
    /// A proposer adopts the first proposal that is reported to it, whatever its ballot.
    AdoptsFirst,
    /// An acceptor recovers its accepted proposal, but no later promise.
    ForgetsPromise,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Propose(Wood);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Decide(Wood);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Prepare(Ballot),
    Promise(Ballot, Option<Proposal>),
    Accept(Ballot, Wood),
    Accepted(Ballot),
    Reject(Ballot),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Retry;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Saved {
    ballot: Ballot,
    acceptor: Acceptor,
}

impl Stable for Saved {
    type Change = Self;
    fn apply(&mut self, new: Self) {
        *self = new;
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Stage {
    #[default]
    Resting,
    Preparing,
    Proposing(Wood),
}

/// A proposer or an acceptor. An acceptor uses only `variant` and `saved`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Paxos {
    variant: Variant,
    saved: Saved,
    wish: Wood,
    stage: Stage,
    heard: BTreeSet<NodeId>,
    highest: Option<Proposal>,
    /// The highest ballot that a rejection has reported.
    rival: Ballot,
}

impl Paxos {
    // ANCHOR: begin
    fn enter(&mut self, stage: Stage, request: &Message, ctx: &mut Context<Self>) {
        self.stage = stage;
        self.heard.clear();
        for acceptor in ACCEPTORS {
            ctx.send(acceptor, request.clone());
        }
    }

    // ANCHOR: beside function begin_ballot
    fn begin_ballot(&mut self, ctx: &mut Context<Self>) {
        // P owns the odd ballots, and Q the even ones.
        let next = self.saved.ballot.max(self.rival) + 1;
        let b = if next.is_multiple_of(2) == (ctx.me == Q) { next } else { next + 1 };
        self.saved.ballot = b;
        ctx.store(self.saved);
        self.highest = None;
        self.enter(Stage::Preparing, &Message::Prepare(b), ctx);
        ctx.set_timer(Retry, 90 * MILLIS..270 * MILLIS);
    }
    // ANCHOR_END: begin

    // ANCHOR: on_prepare
    // ANCHOR: beside on receiving Prepare
    fn on_prepare(&mut self, from: NodeId, b: Ballot, ctx: &mut Context<Self>) {
        let Acceptor { promised, accepted } = self.saved.acceptor;
        if self.saved.acceptor.promise(b) {
            ctx.store(self.saved);
            ctx.send(from, Message::Promise(b, accepted));
        } else if b < promised {
            ctx.send(from, Message::Reject(promised));
        }
    }
    // ANCHOR_END: on_prepare

    // ANCHOR: on_accept
    // ANCHOR: beside on receiving Accept
    fn on_accept(&mut self, from: NodeId, (b, value): Proposal, ctx: &mut Context<Self>) {
        if self.saved.acceptor.accept(b, value) {
            ctx.store(self.saved);
            ctx.send(from, Message::Accepted(b));
        } else {
            ctx.send(from, Message::Reject(self.saved.acceptor.promised));
        }
    }
    // ANCHOR_END: on_accept
}

impl Layer for Paxos {
    type Implements = Interface<Propose, Decide>;
    type Uses = FairLossLink<Message>;
    type Timer = Retry;
    type Stable = Saved;
    const MODEL: Model = Model {
        links: Links::FairLoss,
        nodes: Nodes::CrashRecovery,
        timing: Timing::PartiallySynchronous,
    };

    // ANCHOR: propose
    // ANCHOR: beside on request to propose
    fn on_request(&mut self, Propose(value): Propose, ctx: &mut Context<Self>) {
        self.wish = value;
        self.begin_ballot(ctx);
    }
    // ANCHOR_END: propose

    fn on_timeout(&mut self, Retry: Retry, ctx: &mut Context<Self>) {
        self.begin_ballot(ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        let ballot = self.saved.ballot;
        match (msg, self.stage) {
            (Message::Prepare(b), _) => self.on_prepare(from, b, ctx),
            // ANCHOR: on_promise
            // ANCHOR: beside on receiving Promise
            (Message::Promise(b, report), Stage::Preparing) if b == ballot => {
                self.heard.insert(from);
                self.highest = if self.variant == Variant::AdoptsFirst {
                    self.highest.or(report)
                } else {
                    self.highest.max(report)
                };
                if self.heard.len() >= MAJORITY {
                    let value = self.highest.map_or(self.wish, |(_, value)| value);
                    self.enter(Stage::Proposing(value), &Message::Accept(b, value), ctx);
                }
            }
            // ANCHOR_END: on_promise
            (Message::Accept(b, value), _) => self.on_accept(from, (b, value), ctx),
            // ANCHOR: decide
            // ANCHOR: beside on receiving Accepted
            (Message::Accepted(b), Stage::Proposing(value)) if b == ballot => {
                self.heard.insert(from);
                if self.heard.len() >= MAJORITY {
                    self.stage = Stage::Resting;
                    ctx.cancel_timer(Retry);
                    ctx.indicate(Decide(value));
                }
            }
            // ANCHOR: beside on receiving Reject
            (Message::Reject(b), _) => self.rival = self.rival.max(b),
            // ANCHOR_END: decide
            _ => {}
        }
    }

    fn on_recovery(fresh: Self, mut saved: Saved, _: &mut Context<Self>) -> Self {
        if fresh.variant == Variant::ForgetsPromise {
            saved.acceptor.promised = saved.acceptor.accepted.map_or(0, |(b, _)| b);
        }
        Paxos { saved, ..fresh }
    }
}

fn agreement(events: &Events<Propose, Decide>) -> Result<(), String> {
    let values: Vec<Wood> = events.indications().map(|(_, decision)| decision.0).collect();
    match values.windows(2).find(|pair| pair[0] != pair[1]) {
        Some(pair) => Err(format!("both {} and {} are decided", pair[0], pair[1])),
        None => Ok(()),
    }
}

fn validity(events: &Events<Propose, Decide>) -> Result<(), String> {
    let wishes: Vec<Wood> = events.requests().map(|(_, request)| request.0).collect();
    match events.indications().find(|(_, decision)| !wishes.contains(&decision.0)) {
        Some((node, Decide(value))) => Err(format!("node {node} invents the value {value:?}")),
        None => Ok(()),
    }
}

fn termination(events: &Events<Propose, Decide>) -> Result<(), String> {
    let (mut waiting, mut down) = (BTreeSet::new(), BTreeSet::new());
    for (_, node, event) in events.all() {
        match event {
            Event::Request(_) => waiting.insert(node),
            Event::Indication(_) => waiting.remove(&node),
            Event::Crash => {
                waiting.remove(&node);
                down.insert(node)
            }
            Event::Recovery => down.remove(&node),
        };
    }
    let up = ACCEPTORS.iter().filter(|acceptor| !down.contains(acceptor)).count();
    match waiting.first() {
        Some(node) if up >= MAJORITY => Err(format!("node {node} proposes, but never decides")),
        _ => Ok(()),
    }
}

fn workload(_nodes: u32) -> Workload<Propose> {
    vec![(MILLIS, P, Propose("oak")), (50 * MILLIS, Q, Propose("pine"))]
}

/// Slow messages make the first ballots overlap, and all crashes fall within those ballots.
const FAULTS: &str =
    "timing=partial:20ms@2s delay=1ms..70ms loss=10% duplicate=10% crashes=6 recovery until=120ms";

fn algorithm(variant: Variant) -> Algorithm<Propose, Decide> {
    let node = move |n| Paxos { variant, ..Paxos::default() }.over(network(n));
    Algorithm::new("Single-decree Paxos", node, workload)
        .names(&NAMES)
        .hide_stores()
        .further_faults(FAULTS)
        .any_of(|_| vec![(P, Propose("oak")), (Q, Propose("pine")), (P, Propose("elm"))])
        .quick_runs(400)
        .safety("all decisions are for the same value", agreement)
        .safety("a decided value was proposed", validity)
        .liveness("a proposer decides if it and a majority of the acceptors stay up", termination)
}

fn main() -> ExitCode {
    algorithm(VARIANT).main()
}

#[test]
fn keeps_its_guarantees() {
    algorithm(Variant::Correct).assert_correct();
    algorithm(Variant::Correct)
        .faults("timing=partial:20ms@1s loss=20% late-duplicate=20% partitions=1 crashes=1")
        .assert_correct();
}

#[test]
fn recovers_from_a_slow_network() {
    algorithm(Variant::Correct)
        .faults("timing=partial:20ms@2s delay=400ms..500ms")
        .assert_correct();
}

#[test]
fn the_search_rejects_both_broken_variants() {
    algorithm(Variant::AdoptsFirst).assert_breaks("agreement");
    algorithm(Variant::ForgetsPromise).assert_breaks("agreement");
}

#[cfg(test)]
mod stories {
    //! The runs that section 6.2.5 describes in words and diagrams.

    use super::*;

    const A: NodeId = ACCEPTORS[0];
    const B: NodeId = ACCEPTORS[1];
    const C: NodeId = ACCEPTORS[2];

    const ADOPTS_FIRST: &str = "
ANCHOR: adopts_first
A -> P: promise 1
B -> P: promise 1
P -> A: 1, oak
B -> Q: promise 2
C -> Q: promise 2
Q -> B: 2, pine
Q -> C: 2, pine
Q: pine
A -> P: has 1, oak
B -> P: has 2, pine
P -> A: 3, oak
P -> B: 3, oak
P: oak
ANCHOR_END: adopts_first
";

    const FORGETS_PROMISE: &str = "
ANCHOR: forgets_promise
A -> P: promise 1
B -> P: promise 1
B -> Q: promise 2
C -> Q: promise 2
B crashes
B recovers
P -> A: 1, oak
P -> B: 1, oak
P: oak
Q -> B: 2, pine
Q -> C: 2, pine
Q: pine
ANCHOR_END: forgets_promise
";

    struct Story {
        nodes: PerNode<Paxos>,
        /// The latest message on each link, by sender and recipient.
        in_flight: BTreeMap<(NodeId, NodeId), Message>,
        decided: Vec<Wood>,
        /// The promises, proposals, crashes and decisions so far, as the lines of a diagram.
        diagram: Vec<String>,
    }

    impl Story {
        fn new(variant: Variant) -> Self {
            let nodes = PerNode::new(5, Paxos { variant, ..Paxos::default() });
            Story { nodes, in_flight: BTreeMap::new(), decided: Vec::new(), diagram: Vec::new() }
        }

        fn at(&mut self, me: NodeId, event: impl FnOnce(&mut Paxos, &mut Context<Paxos>)) {
            let mut env = Env::new(me, Reading::default(), Choices::default());
            let mut effects = VecDeque::new();
            event(&mut self.nodes[me], &mut Context::new(&mut env, &mut effects));
            for effect in effects {
                match effect {
                    Effect::Request(SendTo { to, msg }) => _ = self.in_flight.insert((me, to), msg),
                    Effect::Indicate(Decide(value)) => {
                        self.diagram.push(format!("{}: {value}", NAMES[me.0 as usize]));
                        self.decided.push(value);
                    }
                    _ => {}
                }
            }
        }

        fn draw(&mut self, from: NodeId, to: NodeId, msg: &Message) {
            let label = match msg {
                Message::Promise(b, None) => format!("promise {b}"),
                Message::Promise(_, Some((old, value))) => {
                    format!("has {old}, {value}")
                }
                Message::Accept(b, value) => format!("{b}, {value}"),
                _ => return,
            };
            let [from, to] = [from, to].map(|node| NAMES[node.0 as usize]);
            self.diagram.push(format!("{from} -> {to}: {label}"));
        }

        fn is_drawn_by(&self, diagram: &str) -> bool {
            diagram.trim().lines().filter(|line| !line.starts_with("ANCHOR")).eq(&self.diagram)
        }

        /// Delivers the proposer's latest request to these acceptors, and their replies.
        fn reach(&mut self, proposer: NodeId, acceptors: &[NodeId]) -> &mut Self {
            for (from, to) in acceptors.iter().flat_map(|&it| [(proposer, it), (it, proposer)]) {
                if let Some(msg) = self.in_flight.remove(&(from, to)) {
                    self.draw(from, to, &msg);
                    self.at(to, |node, ctx| node.on_receive(Deliver { from, msg }, ctx));
                }
            }
            self
        }

        /// Runs phase 1 of the proposer's next ballot.
        fn prepare(&mut self, proposer: NodeId, acceptors: [NodeId; 2]) -> &mut Self {
            let wish = if proposer == P { "oak" } else { "pine" };
            self.at(proposer, |node, ctx| node.on_request(Propose(wish), ctx));
            self.reach(proposer, &acceptors)
        }
    }

    #[test]
    fn the_highest_report_wins() {
        for (variant, second) in [(Variant::Correct, "pine"), (Variant::AdoptsFirst, "oak")] {
            let mut story = Story::new(variant);
            story.prepare(P, [A, B]).reach(P, &[A]);
            story.prepare(Q, [B, C]).reach(Q, &[B, C]);
            story.prepare(P, [A, B]).reach(P, &[A, B]);
            assert_eq!(story.decided, ["pine", second]);
            assert_eq!(story.is_drawn_by(ADOPTS_FIRST), variant != Variant::Correct);
        }
    }

    #[test]
    fn a_promise_outlasts_a_crash() {
        let decided = |variant| {
            let mut story = Story::new(variant);
            story.prepare(P, [A, B]).prepare(Q, [B, C]);
            story.at(B, |it, ctx| *it = Paxos::on_recovery(it.clone(), it.saved, ctx));
            story.diagram.extend(["B crashes", "B recovers"].map(String::from));
            story.reach(P, &[A, B]).reach(Q, &[B, C]);
            assert_eq!(story.is_drawn_by(FORGETS_PROMISE), variant != Variant::Correct);
            story.decided
        };
        assert_eq!(decided(Variant::Correct), ["pine"]);
        assert_eq!(decided(Variant::ForgetsPromise), ["oak", "pine"]);
    }

    #[test]
    fn a_duel_lasts_until_one_proposer_holds_back() {
        let mut story = Story::new(Variant::Correct);
        story.prepare(P, [A, B]);
        for _ in 0..10 {
            story.prepare(Q, [A, B]).reach(P, &ACCEPTORS);
            story.prepare(P, [A, B]).reach(Q, &ACCEPTORS);
        }
        assert!(story.decided.is_empty());
        assert_eq!(story.reach(P, &ACCEPTORS).decided, ["oak"]);
    }

    #[test]
    fn a_late_proposer_catches_up_in_its_second_ballot() {
        for (early, late, value) in [(P, Q, "pine"), (Q, P, "oak")] {
            let mut story = Story::new(Variant::Correct);
            for _ in 0..1_000 {
                story.prepare(early, [A, B]);
            }
            story.prepare(late, [B, C]).prepare(late, [B, C]);
            assert_eq!(story.reach(late, &[B, C]).decided, [value]);
        }
    }

    #[test]
    fn a_majority_across_ballots_chooses_nothing() {
        let mut story = Story::new(Variant::Correct);
        story.prepare(P, [A, B]).reach(P, &[A]);
        story.prepare(Q, [B, C]).reach(Q, &[B]);
        story.prepare(P, [A, C]).reach(P, &[C]);
        let accepted = ACCEPTORS.map(|it| story.nodes[it].saved.acceptor.accepted);
        assert_eq!(accepted, [(1, "oak"), (2, "pine"), (3, "oak")].map(Some));
        assert_eq!(story.prepare(Q, [A, B]).reach(Q, &[A, B]).decided, ["pine"]);
    }
}
