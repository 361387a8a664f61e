//! Practice problem 3: drones agree on which of them flies. The design is single-decree Paxos (Lamport, 1998).

/*
ANCHOR: pseudocode
initially, on stable storage
    term ← 0; accepted ← none           -- or a pair (term, drone)
initially, and on recovery
    phase ← Idle; replied ← {}; latest ← none

on request to volunteer, and on timeout
    store term ← term + 1
    phase ← Candidate(term); replied ← {me}; latest ← accepted
    send Elect(term) to every other drone
    start timer of random length, above two round trips

on receiving Elect(t) from sender, if t > term
    store term ← t; send Vote(t, accepted) to sender

on receiving Vote(t, last) from sender, if phase = Candidate(t)
    add sender to replied
    latest ← whichever of latest and last has the higher term
    if |replied| > n / 2
        drone ← me if latest = none, else the drone in latest
        phase ← Leader(t); replied ← {}
        send Accept(t, drone) to every drone, including me

on receiving Accept(t, drone) from sender, if t ≥ term
    store term ← t, accepted ← (t, drone)
    send Accepted(t, drone) to sender

on receiving Accepted(t, drone) from sender, if phase = Leader(t)
    add sender to replied
    if |replied| > n / 2: phase ← Idle; cancel timer; decide drone
ANCHOR_END: pseudocode
*/

use notebook::prelude::*;
use problems::drones::{Decide, Volunteer, agreement, integrity, termination, validity};

type Term = u32;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Elect(Term),
    Vote(Term, Option<(Term, NodeId)>),
    Accept(Term, NodeId),
    Accepted(Term, NodeId),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Disk {
    term: Term,
    accepted: Option<(Term, NodeId)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Write {
    Term(Term),
    /// Accepts a proposal, and adopts its term if that is higher.
    Proposal(Term, NodeId),
}

impl Stable for Disk {
    type Change = Write;
    fn apply(&mut self, write: Write) {
        match write {
            Write::Term(term) => self.term = term,
            Write::Proposal(term, drone) => {
                (self.term, self.accepted) = (self.term.max(term), Some((term, drone)));
            }
        }
    }
}

// ANCHOR: layer
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
enum Phase {
    #[default]
    Idle,
    Candidate(Term),
    Leader(Term),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Drone {
    n: u32,
    /// The variables `term` and `accepted`.
    disk: Disk,
    phase: Phase,
    replied: BTreeSet<NodeId>,
    latest: Option<(Term, NodeId)>,
}

impl Layer for Drone {
    type Implements = Interface<Volunteer, Decide>;
    type Uses = FairLossLink<Message>;
    type Timer = ();
    type Stable = Disk;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::PartiallySynchronous);

    // ANCHOR: beside on request to volunteer
    fn on_request(&mut self, _: Volunteer, ctx: &mut Context<Self>) {
        self.on_timeout((), ctx);
    }

    fn on_timeout(&mut self, (): (), ctx: &mut Context<Self>) {
        let me = ctx.me;
        self.disk.term += 1;
        ctx.store(Write::Term(self.disk.term));
        self.phase = Phase::Candidate(self.disk.term);
        (self.replied, self.latest) = (BTreeSet::from([me]), self.disk.accepted);
        for other in NodeId::all(self.n).filter(|&node| node != me) {
            ctx.send(other, Message::Elect(self.disk.term));
        }
        ctx.set_timer((), 100 * MILLIS..200 * MILLIS);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            // ANCHOR: beside on receiving Elect
            Message::Elect(t) if t > self.disk.term => {
                self.disk.term = t;
                ctx.store(Write::Term(t));
                ctx.send(from, Message::Vote(t, self.disk.accepted));
            }
            // ANCHOR: beside on receiving Vote
            Message::Vote(t, last) if self.phase == Phase::Candidate(t) => {
                self.replied.insert(from);
                // Pairs are compared by their terms first, and `None` is less than any pair.
                self.latest = self.latest.max(last);
                if self.replied.len() > self.n as usize / 2 {
                    let drone = self.latest.map_or(ctx.me, |(_, drone)| drone);
                    (self.phase, self.replied) = (Phase::Leader(t), BTreeSet::new());
                    for node in NodeId::all(self.n) {
                        ctx.send(node, Message::Accept(t, drone));
                    }
                }
            }
            // ANCHOR: beside on receiving Accept(t, drone)
            Message::Accept(t, drone) if t >= self.disk.term => {
                self.disk = Disk { term: t, accepted: Some((t, drone)) };
                ctx.store(Write::Proposal(t, drone));
                ctx.send(from, Message::Accepted(t, drone));
            }
            // ANCHOR: beside on receiving Accepted
            Message::Accepted(t, drone) if self.phase == Phase::Leader(t) => {
                self.replied.insert(from);
                if self.replied.len() > self.n as usize / 2 {
                    self.phase = Phase::Idle;
                    ctx.cancel_timer(());
                    ctx.indicate(Decide(drone));
                }
            }
            // The message belongs to a term or a phase that is over.
            _ => {}
        }
    }

    fn on_recovery(fresh: Self, disk: Disk, _: &mut Context<Self>) -> Self {
        Drone { disk, ..fresh }
    }
}
// ANCHOR_END: layer

/// All drones volunteer, one shortly after the other.
fn workload(n: u32) -> Workload<Volunteer> {
    NodeId::all(n).map(|drone| ((1 + 15 * u64::from(drone.0)) * MILLIS, drone, Volunteer)).collect()
}

const FAULTS: &str = "timing=partial:20ms@1s loss=20% duplicate=10% late-duplicate=10% partitions=1 pauses=1 crashes=2 recovery until=500ms";

fn with_guarantees(algorithm: Algorithm<Volunteer, Decide>) -> Algorithm<Volunteer, Decide> {
    algorithm
        .faults(FAULTS)
        .safety("agreement", agreement)
        .safety("validity", validity)
        .safety("integrity", integrity)
        .liveness("termination", termination)
}

fn algorithm() -> Algorithm<Volunteer, Decide> {
    let drone = |n| Drone { n, ..Drone::default() }.over(network(n));
    with_guarantees(Algorithm::new("Which drone flies?", drone, workload))
}

fn main() -> ExitCode {
    algorithm().main()
}

#[test]
fn keeps_its_guarantees() {
    algorithm().assert_correct();
}

#[test]
fn recovers_from_a_slow_network() {
    algorithm().faults("timing=partial:20ms@2s delay=400ms..500ms").assert_correct();
}

#[test]
fn five_drones_survive_the_loss_of_two() {
    algorithm().nodes(5).faults("loss=10% crashes=2 until=200ms").assert_correct();
}

/// The designs that the mark scheme accepts or penalises.
#[cfg(test)]
mod variants {
    use super::Message::{Elect, Vote};
    use super::*;

    type Proposal = Option<(Term, NodeId)>;

    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum Rule {
        /// A drone refuses a candidate with an older proposal. The candidate treats the refuser's as the rule says.
        Raft(CatchUp),
        ProposeItself,
        AdoptLastReported,
        ForgetOwnProposal,
        /// The winner proposes again whenever a further vote arrives.
        ProposeOnEveryVote,
    }

    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum CatchUp {
        Never,
        IfNewer,
        /// The candidate stores the proposal under its own current term.
        Restamped,
    }

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    enum Packet {
        /// A message, with the proposal that its sender has accepted.
        With(Message, Proposal),
        Refusal(Proposal),
    }

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Variant {
        rule: Rule,
        drone: Drone,
    }

    impl Variant {
        /// Lets the model answer handle an event, and passes on its effects.
        fn pass(
            &mut self,
            ctx: &mut Context<Self>,
            event: impl FnOnce(&mut Drone, &mut Context<Drone>),
        ) {
            for effect in ctx.inside(|ctx| event(&mut self.drone, ctx)).1 {
                match effect {
                    Effect::Request(SendTo { to, msg }) => {
                        ctx.send(to, Packet::With(msg, self.drone.disk.accepted))
                    }
                    Effect::Indicate(indication) => ctx.indicate(indication),
                    Effect::Store(change) => ctx.store(change),
                    Effect::SetTimer(timer, after) => ctx.set_timer(timer, after),
                    Effect::CancelTimer(timer) => ctx.cancel_timer(timer),
                }
            }
        }

        fn on_vote(&mut self, from: NodeId, t: Term, last: Proposal, ctx: &mut Context<Self>) {
            let drone = &mut self.drone;
            match self.rule {
                Rule::Raft(_) => drone.latest = drone.disk.accepted,
                Rule::ProposeItself => drone.latest = None,
                Rule::AdoptLastReported => drone.latest = last.or(drone.latest),
                // With three drones, the first vote completes the majority.
                Rule::ForgetOwnProposal => drone.latest = last,
                Rule::ProposeOnEveryVote => {
                    drone.latest = drone.latest.max(last);
                    if drone.phase == Phase::Leader(t) {
                        (drone.phase, drone.replied) = (Phase::Candidate(t), [ctx.me].into());
                    }
                }
            }
            self.pass(ctx, |it, ctx| it.on_receive(Deliver { from, msg: Vote(t, None) }, ctx));
        }

        fn on_refusal(&mut self, proposal: Proposal, ctx: &mut Context<Self>) {
            let disk = &mut self.drone.disk;
            let Some((t, drone)) = proposal.filter(|_| proposal > disk.accepted) else { return };
            let write = match self.rule {
                Rule::Raft(CatchUp::IfNewer) => Write::Proposal(t, drone),
                Rule::Raft(CatchUp::Restamped) => Write::Proposal(disk.term, drone),
                _ => return,
            };
            disk.apply(write.clone());
            ctx.store(write);
        }
    }

    impl Layer for Variant {
        type Implements = Interface<Volunteer, Decide>;
        type Uses = FairLossLink<Packet>;
        type Timer = ();
        type Stable = Disk;
        const MODEL: Model = Drone::MODEL;

        fn on_request(&mut self, _: Volunteer, ctx: &mut Context<Self>) {
            self.on_timeout((), ctx);
        }

        fn on_timeout(&mut self, (): (), ctx: &mut Context<Self>) {
            self.pass(ctx, |drone, ctx| drone.on_timeout((), ctx));
        }

        fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
            let (own, phase) = (self.drone.disk.accepted, &self.drone.phase);
            let is_raft = matches!(self.rule, Rule::Raft(_));
            match msg {
                Packet::With(Elect(_), theirs) if is_raft && theirs < own => {
                    ctx.send(from, Packet::Refusal(own));
                }
                Packet::With(Vote(t, last), _) => {
                    if [Phase::Candidate(t), Phase::Leader(t)].contains(phase) {
                        self.on_vote(from, t, last, ctx);
                    }
                }
                Packet::With(msg, _) => {
                    self.pass(ctx, |drone, ctx| drone.on_receive(Deliver { from, msg }, ctx));
                }
                Packet::Refusal(proposal) => self.on_refusal(proposal, ctx),
            }
        }

        fn on_recovery(fresh: Self, disk: Disk, _: &mut Context<Self>) -> Self {
            Variant { drone: Drone { disk, ..fresh.drone }, ..fresh }
        }
    }

    /// Runs a variant with short delays and many losses, so that proposals often reach only a minority.
    fn variant(rule: Rule) -> Algorithm<Volunteer, Decide> {
        let drone =
            move |n| Variant { rule, drone: Drone { n, ..Drone::default() } }.over(network(n));
        with_guarantees(Algorithm::new("A variant", drone, workload))
            .faults("timing=partial:20ms@1s loss=25% duplicate=10% delay=1ms..10ms")
    }

    #[test]
    fn rafts_rule_is_correct_if_a_refused_volunteer_catches_up() {
        variant(Rule::Raft(CatchUp::IfNewer)).assert_correct();
        variant(Rule::Raft(CatchUp::IfNewer)).faults(FAULTS).assert_correct();
        variant(Rule::Raft(CatchUp::Never)).assert_breaks("termination");
    }

    #[test]
    fn a_learnt_proposal_must_keep_its_term() {
        variant(Rule::Raft(CatchUp::Restamped)).assert_breaks("agreement");
    }

    #[test]
    fn a_winner_must_not_always_propose_itself() {
        variant(Rule::ProposeItself).assert_breaks("agreement");
    }

    #[test]
    fn a_winner_must_adopt_the_highest_proposal() {
        variant(Rule::AdoptLastReported).assert_breaks("agreement");
    }

    #[test]
    fn a_winner_must_include_its_own_proposal() {
        variant(Rule::ForgetOwnProposal).assert_breaks("agreement");
    }

    #[test]
    fn a_winner_must_propose_only_once() {
        variant(Rule::ProposeOnEveryVote).assert_breaks("agreement");
    }
}
