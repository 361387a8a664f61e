//! Tests that the grader rejects mistakes that builders have made. Each mistake is wrapped around a
//! correct solution.
//!
//! The solutions set their timers at other times than those of the notebook, so scripts that
//! identify a timer by how often it was set do not help here.

use crate::shortcuts::Candidate;
use distsys::facts::{Fact, FactValue};
use distsys::layer::*;
use distsys::quorum::{Abd, Quorum, abd, read_write};
use distsys::raft::{Extended, Standing, Wire};
use distsys::replication::register::Register;
use distsys::replication::{AntiEntropy, LastWriterWins};
use distsys::scenarios::raft::{members, replicated};
use distsys::scenarios::stores::last_writer;
use distsys::scenarios::{Scenario, quorums, registers, shared_data};
use distsys::service::*;
use distsys::transform::{Operation, transform};
use grader::{Effort, Failure, Why, watched};
use solutions::{Packet, Raft, Timer};
use std::collections::{BTreeSet, VecDeque};
use templates::Template;

/// A mistake: changes the packets, the effects or the stable storage of a correct solution's node.
trait Mistake: Value + Default {
    /// The correct solution.
    type Of: Layer<Uses = FairLossLink<Self::Packet>>;
    /// The packets that its nodes send.
    type Packet: Value;

    /// Returns the packet that the node receives instead of this one.
    fn hears(&mut self, _node: &Self::Of, packet: Self::Packet) -> Self::Packet {
        packet
    }
    /// Returns the node's effects instead of these. `itself` says whether the event is a packet
    /// that the node has sent to itself.
    fn does(&mut self, _itself: bool, effects: Effects<Self>) -> Effects<Self> {
        effects
    }
    /// Returns the state that the node finds on stable storage after a crash.
    fn finds(disk: <Self::Of as Layer>::Stable) -> <Self::Of as Layer>::Stable {
        disk
    }
    /// Returns the node's effects when it recovers, instead of these.
    fn recovers(effects: Effects<Self>) -> Effects<Self> {
        effects
    }
}

type Effects<M> = Vec<Effect<<M as Mistake>::Of>>;

/// A correct solution with a mistake.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Mistaken<M: Mistake> {
    node: M::Of,
    mistake: M,
}

impl<M: Mistake> Mistaken<M> {
    fn new(node: M::Of) -> Self {
        Mistaken { node, mistake: M::default() }
    }

    fn act(
        &mut self,
        itself: bool,
        ctx: &mut Context<Self>,
        event: impl FnOnce(&mut M::Of, &mut Context<M::Of>),
    ) {
        let ((), effects) = ctx.inside(|ctx| event(&mut self.node, ctx));
        carry_out(self.mistake.does(itself, effects.into()), ctx);
    }
}

fn carry_out<M: Mistake>(effects: Effects<M>, ctx: &mut Context<Mistaken<M>>) {
    for effect in effects {
        match effect {
            Effect::Request(request) => ctx.request(request),
            Effect::Indicate(indication) => ctx.indicate(indication),
            Effect::Store(change) => ctx.store(change),
            Effect::SetTimer(timer, after) => ctx.set_timer(timer, after),
            Effect::CancelTimer(timer) => ctx.cancel_timer(timer),
        }
    }
}

impl<M: Mistake> Layer for Mistaken<M> {
    type Implements = <M::Of as Layer>::Implements;
    type Uses = FairLossLink<M::Packet>;
    type Timer = <M::Of as Layer>::Timer;
    type Stable = <M::Of as Layer>::Stable;
    const MODEL: Model = M::Of::MODEL;

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.act(false, ctx, Layer::on_start);
    }
    fn on_request(&mut self, request: Request<Self::Implements>, ctx: &mut Context<Self>) {
        self.act(false, ctx, |node, ctx| node.on_request(request, ctx));
    }
    fn on_receive(&mut self, heard: Deliver<M::Packet>, ctx: &mut Context<Self>) {
        let msg = self.mistake.hears(&self.node, heard.msg);
        let heard = Deliver { from: heard.from, msg };
        self.act(heard.from == ctx.me, ctx, |node, ctx| node.on_receive(heard, ctx));
    }
    fn on_timeout(&mut self, timer: Self::Timer, ctx: &mut Context<Self>) {
        self.act(false, ctx, |node, ctx| node.on_timeout(timer, ctx));
    }
    fn on_recovery(fresh: Self, disk: Self::Stable, ctx: &mut Context<Self>) -> Self {
        let recover =
            |ctx: &mut Context<M::Of>| M::Of::on_recovery(fresh.node, M::finds(disk), ctx);
        let (node, effects) = ctx.inside(recover);
        carry_out(M::recovers(effects.into()), ctx);
        Mistaken { node, mistake: M::default() }
    }
    fn facts(&self) -> Vec<Fact> {
        self.node.facts()
    }
}

/// Returns the guarantee for which the grader rejects a solution, with the usual number of runs.
fn rejected_for(mistake: &str, scenario: Scenario) -> String {
    let template = Template::of_scenario(scenario.name).expect("it has a template");
    let candidate = Candidate { template, scenario: &watched(scenario) };
    match candidate.grade_mistake(mistake).failure {
        Some(Failure { why: Why::Broken(guarantee), .. }) => guarantee,
        other => panic!("it is not rejected for a guarantee: {other:?}"),
    }
}

// Raft.

type Log = Raft<String>;

/// Keeps a node that votes for itself from setting its election timer a second time. This is not a
/// mistake.
fn sets_fewer_timers(itself: bool, mut effects: Vec<Effect<Log>>) -> Vec<Effect<Log>> {
    effects.retain(|effect| !itself || !matches!(effect, Effect::SetTimer(Timer::Election, _)));
    effects
}

fn term(node: &Log) -> u64 {
    node.facts().iter().find_map(Fact::term).unwrap_or(0)
}

fn length(node: &Log) -> u64 {
    let length = |fact: &Fact| match &fact.value {
        FactValue::List(log) => Some(log.len() as u64),
        _ => None,
    };
    node.facts().iter().find_map(length).unwrap_or(0)
}

/// Declares mistakes in Raft, each by its functions of `Mistake`.
macro_rules! rafts {
    ($($(#[$about:meta])* $name:ident { $($function:item)* })*) => {$(
        $(#[$about])*
        #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
        struct $name;
        impl Mistake for $name {
            type Of = Log;
            type Packet = Packet<String>;
            $($function)*
        }
        impl $name {
            fn scenario() -> Scenario {
                replicated("raft", |n| Mistaken::<$name>::new(Raft::new(n)))
            }
        }
    )*};
}

rafts! {
    /// No mistake: only the timers differ.
    OtherTimers {
        fn does(&mut self, itself: bool, effects: Effects<Self>) -> Effects<Self> {
            sets_fewer_timers(itself, effects)
        }
    }
    /// A candidate counts votes that it was given in an earlier term.
    CountsOldVotes {
        fn hears(&mut self, node: &Log, packet: Packet<String>) -> Packet<String> {
            match packet {
                Packet::VoteResponse { term: old, granted } => {
                    Packet::VoteResponse { term: old.max(term(node)), granted }
                }
                other => other,
            }
        }
        fn does(&mut self, itself: bool, effects: Effects<Self>) -> Effects<Self> {
            sets_fewer_timers(itself, effects)
        }
    }
    /// A leader counts acknowledgements from an earlier term in which it led.
    CountsOldAcknowledgements {
        fn hears(&mut self, node: &Log, packet: Packet<String>) -> Packet<String> {
            match packet {
                Packet::LogResponse { term: old, ack } => {
                    let ack = ack.map(|ack| ack.min(length(node)));
                    Packet::LogResponse { term: old.max(term(node)), ack }
                }
                other => other,
            }
        }
        fn does(&mut self, itself: bool, effects: Effects<Self>) -> Effects<Self> {
            sets_fewer_timers(itself, effects)
        }
    }
    /// A node answers before it stores the state on which the answer depends.
    AnswersBeforeItStores {
        fn does(&mut self, itself: bool, effects: Effects<Self>) -> Effects<Self> {
            let effects = sets_fewer_timers(itself, effects);
            let is_request = |effect: &Effect<Log>| matches!(effect, Effect::Request(_));
            let (mut sent, others): (Vec<_>, _) = effects.into_iter().partition(is_request);
            sent.extend(others);
            sent
        }
    }
    /// A node stores the new term, answers, and only then stores its vote.
    StoresItsVoteLast {
        fn does(&mut self, itself: bool, effects: Effects<Self>) -> Effects<Self> {
            let mut effects = sets_fewer_timers(itself, effects);
            let answers = |effect: &Effect<Log>| {
                matches!(effect, Effect::Request(SendTo { msg: Packet::VoteResponse { .. }, .. }))
            };
            let last = effects.iter().rposition(|effect| matches!(effect, Effect::Store(_)));
            if let Some(last) = last.filter(|_| effects.iter().any(answers)) {
                let vote = effects.remove(last);
                effects.push(vote);
            }
            effects
        }
    }
    /// A leader keeps its election timer, and starts an election when the timer expires.
    StandsAgainstItself {
        fn does(&mut self, itself: bool, mut effects: Effects<Self>) -> Effects<Self> {
            effects.retain(|effect| !matches!(effect, Effect::CancelTimer(_)));
            sets_fewer_timers(itself, effects)
        }
    }
    /// A follower does not restart its election timer when it hears from its leader.
    HeartbeatsDoNotHelp {
        fn does(&mut self, _: bool, mut effects: Effects<Self>) -> Effects<Self> {
            let answers = |effect: &Effect<Log>| {
                matches!(effect, Effect::Request(SendTo { msg: Packet::LogResponse { .. }, .. }))
            };
            if effects.iter().any(answers) {
                effects.retain(|effect| !matches!(effect, Effect::SetTimer(..)));
            }
            effects
        }
    }
}

/// A leader sets its election timer when its own request for a vote arrives late.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct HearsItselfLate {
    is_request: bool,
}

impl Mistake for HearsItselfLate {
    type Of = Log;
    type Packet = Packet<String>;

    fn hears(&mut self, _: &Log, packet: Packet<String>) -> Packet<String> {
        self.is_request = matches!(packet, Packet::VoteRequest { .. });
        packet
    }
    fn does(&mut self, itself: bool, mut effects: Effects<Self>) -> Effects<Self> {
        if itself && self.is_request {
            effects.push(Effect::SetTimer(Timer::Election, distsys::raft::ELECTION));
        }
        effects
    }
}

#[test]
fn a_raft_may_set_its_timers_otherwise() {
    let template = Template::named("raft").unwrap();
    let candidate = Candidate { template, scenario: &watched(OtherTimers::scenario()) };
    assert_eq!(candidate.grade_correct(Effort::Quick).failure, None);
}

#[test]
fn votes_of_an_earlier_term_do_not_count() {
    assert_eq!(rejected_for("CountsOldVotes", CountsOldVotes::scenario()), "raft::election_safety");
}

#[test]
fn acknowledgements_of_an_earlier_leadership_do_not_count() {
    assert_eq!(
        rejected_for("CountsOldAcknowledgements", CountsOldAcknowledgements::scenario()),
        "raft::committed_is_kept"
    );
}

#[test]
fn a_vote_is_stored_before_it_is_given() {
    assert_eq!(
        rejected_for("AnswersBeforeItStores", AnswersBeforeItStores::scenario()),
        "raft::election_safety"
    );
    assert_eq!(
        rejected_for("StoresItsVoteLast", StoresItsVoteLast::scenario()),
        "raft::election_safety"
    );
}

#[test]
fn a_leader_stays_while_nothing_goes_wrong() {
    assert_eq!(
        rejected_for("StandsAgainstItself", StandsAgainstItself::scenario()),
        "raft::no_needless_election"
    );
    assert_eq!(
        rejected_for("HeartbeatsDoNotHelp", HeartbeatsDoNotHelp::scenario()),
        "raft::no_needless_election"
    );
    let late = replicated("raft", |n| Mistaken::<HearsItselfLate>::new(Raft::new(n)));
    assert_eq!(rejected_for("HearsItselfLate", late), "raft::no_needless_election");
}

// Reads of Raft.

/// A node that reads counts the answers of nodes that are in a later term for its own term.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct CountsLaterTerms;

impl Mistake for CountsLaterTerms {
    type Of = Extended<String, ()>;
    type Packet = Wire<String, ()>;

    fn hears(&mut self, node: &Self::Of, packet: Self::Packet) -> Self::Packet {
        let own = node.facts().iter().find_map(Fact::term).unwrap_or(0);
        match packet {
            Wire::Standing(op, Standing { term, leads: None }) => {
                Wire::Standing(op, Standing { term: term.min(own), leads: None })
            }
            other => other,
        }
    }
}

/// No leader is ever sure that it leads: so no read ends, and the members never change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct NeverSure;

impl Mistake for NeverSure {
    type Of = Extended<String, ()>;
    type Packet = Wire<String, ()>;

    fn hears(&mut self, _: &Self::Of, packet: Self::Packet) -> Self::Packet {
        match packet {
            Wire::Standing(op, Standing { term, .. }) => {
                Wire::Standing(op, Standing { term, leads: None })
            }
            other => other,
        }
    }
    fn does(&mut self, itself: bool, effects: Effects<Self>) -> Effects<Self> {
        AsksForNoChange.does(itself, effects)
    }
}

/// A node never asks the leader to change the members.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct AsksForNoChange;

impl Mistake for AsksForNoChange {
    type Of = Extended<String, ()>;
    type Packet = Wire<String, ()>;

    fn does(&mut self, _: bool, mut effects: Effects<Self>) -> Effects<Self> {
        let asks = |effect: &Effect<Self::Of>| {
            matches!(effect, Effect::Request(SendTo { msg: Wire::Raft(distsys::raft::Packet::Forward(it)), .. })
                if matches!(it.msg, distsys::raft::Command::Request(_)))
        };
        effects.retain(|effect| !asks(effect));
        effects
    }
}

/// A node keeps the committed entries to itself, and answers only reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct DeliversNothing;

impl Mistake for DeliversNothing {
    type Of = Extended<String, ()>;
    type Packet = Wire<String, ()>;

    fn does(&mut self, _: bool, mut effects: Effects<Self>) -> Effects<Self> {
        effects.retain(|effect| match effect {
            Effect::Indicate(event) => matches!(event, LogEvent::Ready(_)),
            _ => true,
        });
        effects
    }
}

#[test]
fn a_log_delivers_its_entries() {
    let log = members("raft-members", |n, members| {
        Mistaken::<DeliversNothing>::new(Extended::new(n).with_members(members))
    });
    assert_eq!(rejected_for("DeliversNothing", log), "replicated_log::termination");
}

#[test]
fn a_member_leaves_on_request() {
    let log = members("raft-members", |n, members| {
        Mistaken::<AsksForNoChange>::new(Extended::new(n).with_members(members))
    });
    assert_eq!(rejected_for("AsksForNoChange", log), "replicated_log::termination");
}

#[test]
fn reads_end_even_if_the_members_never_change() {
    let log = members("raft-members", |n, members| {
        Mistaken::<NeverSure>::new(Extended::new(n).with_members(members))
    });
    assert_eq!(rejected_for("NeverSure", log), "replicated_log::termination");
}

#[test]
fn a_leader_that_was_cut_off_answers_no_read() {
    let log = members("raft-members", |n, members| {
        Mistaken::<CountsLaterTerms>::new(Extended::new(n).with_members(members))
    });
    assert_eq!(rejected_for("CountsLaterTerms", log), "replicated_log::fresh_reads");
}

// Stores.

type Store<R> = AntiEntropy<char, R>;
type Last = LastWriterWins<u64>;

fn store<N>(node: fn(Vec<NodeId>, Time) -> N) -> Scenario
where
    N: distsys::sim::Node + Layer<Implements = SharedMap<char, Option<u64>>>,
{
    last_writer("anti-entropy", node)
}

/// A store that writes nothing to stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct OnlyInMemory;

impl Mistake for OnlyInMemory {
    type Of = Store<Last>;
    type Packet = distsys::replication::anti_entropy::Packet<char, Last>;

    fn does(&mut self, _: bool, mut effects: Effects<Self>) -> Effects<Self> {
        effects.retain(|effect| !matches!(effect, Effect::Store(_)));
        effects
    }
}

/// A store that never compares its records with other replicas again after a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct ComesBackAsleep;

impl Mistake for ComesBackAsleep {
    type Of = Store<Last>;
    type Packet = distsys::replication::anti_entropy::Packet<char, Last>;

    fn recovers(_: Effects<Self>) -> Effects<Self> {
        Vec::new()
    }
}

#[test]
fn a_store_remembers_and_goes_on_after_a_crash() {
    let in_memory = store(|all, every| Mistaken::<OnlyInMemory>::new(Store::new(all, every)));
    assert_eq!(rejected_for("OnlyInMemory", in_memory), "shared_map::convergence");
    let asleep = store(|all, every| Mistaken::<ComesBackAsleep>::new(Store::new(all, every)));
    assert_eq!(rejected_for("ComesBackAsleep", asleep), "map::recovered");
}

/// A register in which a removal always wins against a value, or always loses.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Removal<const WINS: bool>(Last);

impl<const WINS: bool> Register for Removal<WINS> {
    type Written = u64;
    fn write(&self, me: NodeId, now: Time, value: Option<u64>) -> Self {
        Removal(self.0.write(me, now, value))
    }
    fn merge(&self, other: &Self) -> Self {
        let is_removed = |it: &Self| it.0.values() == [None];
        match (is_removed(self), is_removed(other)) {
            _ if self.0.values().is_empty() => other.clone(),
            (true, false) if WINS => self.clone(),
            (false, true) if WINS => other.clone(),
            (true, false) => other.clone(),
            (false, true) => self.clone(),
            _ => Removal(self.0.merge(&other.0)),
        }
    }
    fn values(&self) -> Vec<Option<u64>> {
        self.0.values()
    }
}

#[test]
fn a_removal_wins_against_earlier_writes_only() {
    let wins = store(Store::<Removal<true>>::new);
    assert_eq!(rejected_for("RemovalWins", wins), "map::latest");
    let loses = store(Store::<Removal<false>>::new);
    assert_eq!(rejected_for("RemovalLoses", loses), "shared_map::overwritten");
}

// Registers.

/// The open operations of a client.
type Open = BTreeSet<OpId>;

/// Declares clients that count a late answer to a finished operation for their oldest open one.
macro_rules! late_answers {
    ($name:ident, $register:ident, $module:ident) => {
        #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
        struct $name(Open);
        impl Mistake for $name {
            type Of = $register<u64>;
            type Packet = $module::Packet<u64>;

            fn hears(&mut self, _: &Self::Of, packet: Self::Packet) -> Self::Packet {
                use $module::Packet::{Answer, Ok};
                let open =
                    |op| if self.0.contains(&op) { op } else { *self.0.first().unwrap_or(&op) };
                match packet {
                    Answer(op, value) => Answer(open(op), value),
                    Ok(op) => Ok(open(op)),
                    other => other,
                }
            }
            fn does(&mut self, _: bool, effects: Effects<Self>) -> Effects<Self> {
                for effect in &effects {
                    match effect {
                        Effect::SetTimer(op, _) => _ = self.0.insert(*op),
                        Effect::Indicate(Return { op, .. }) => _ = self.0.remove(op),
                        _ => {}
                    }
                }
                effects
            }
        }
    };
}
late_answers!(LateAnswersToAbd, Abd, abd);
late_answers!(LateAnswersToQuorum, Quorum, read_write);

#[test]
fn a_late_answer_does_not_count_for_another_operation() {
    let abd = registers::abd("abd", |all, patience| {
        Mistaken::<LateAnswersToAbd>::new(Abd::new(all, patience))
    });
    assert_eq!(rejected_for("LateAnswersToAbd", abd), "registers::linearizable");
    let quorum = quorums::overlapping("quorum", |all, patience| {
        Mistaken::<LateAnswersToQuorum>::new(Quorum::new(all, patience))
    });
    assert_eq!(rejected_for("LateAnswersToQuorum", quorum), "quorums::no_stale_read");
}

// Texts.

/// Operational transformation with a mistake: if two nodes delete the same character, the next one
/// disappears, too.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct DeletesTwice {
    text: Vec<char>,
    /// The node's own edits that the broadcast has not delivered yet.
    own: VecDeque<Operation>,
    /// The number of other nodes' edits that this node has seen since its last edit.
    seen: usize,
    /// For each node, the edits that it had not seen when it made its last one.
    missed: PerNode<VecDeque<Operation>>,
}

/// Transforms `edit` to apply after the others, and each of the others to apply after `edit`.
fn rewrite(edit: &mut Operation, others: &mut VecDeque<Operation>) {
    for other in others {
        // The mistake: after the first deletion, the second one should do nothing.
        if !matches!((*edit, *other), (Operation::Delete(i), Operation::Delete(j)) if i == j) {
            (*edit, *other) = (transform(*edit, *other), transform(*other, *edit));
        }
    }
}

impl DeletesTwice {
    fn new(nodes: u32) -> Self {
        let missed = PerNode::new(nodes, VecDeque::new());
        DeletesTwice { text: Vec::new(), own: VecDeque::new(), seen: 0, missed }
    }
    fn show(&mut self, edit: Operation, ctx: &mut Context<Self>) {
        edit.apply(&mut self.text);
        ctx.indicate(Shows { text: self.text.iter().collect() });
    }
}

impl Layer for DeletesTwice {
    type Implements = SharedText;
    type Uses = FifoTotalOrderBroadcast<(Operation, usize)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, edit: Edit, ctx: &mut Context<Self>) {
        let length = self.text.len() as u64;
        let edit = match edit {
            Edit::Insert { index, value } if index <= length => {
                Operation::Insert(index as usize, value, ctx.me)
            }
            Edit::Delete { index } if index < length => Operation::Delete(index as usize),
            _ => return,
        };
        self.show(edit, ctx);
        self.own.push_back(edit);
        ctx.broadcast((edit, std::mem::take(&mut self.seen)));
    }
    fn on_receive(
        &mut self,
        Deliver { from, msg: (mut edit, seen) }: Deliver<(Operation, usize)>,
        ctx: &mut Context<Self>,
    ) {
        self.missed[from].drain(..seen);
        rewrite(&mut edit, &mut self.missed[from]);
        for node in self.missed.nodes().filter(|node| *node != from) {
            self.missed[node].push_back(edit);
        }
        if from == ctx.me {
            self.own.pop_front();
            return;
        }
        self.seen += 1;
        rewrite(&mut edit, &mut self.own);
        self.show(edit, ctx);
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

#[test]
fn a_character_that_two_nodes_delete_takes_no_other_with_it() {
    let text = shared_data::text("transformation", "", shared_data::ordered, DeletesTwice::new);
    assert_eq!(rejected_for("DeletesTwice", text), "shared_text::nothing_lost_without_crash");
}
