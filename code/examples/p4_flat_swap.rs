//! Problem 4: two-phase commit in which a participant in doubt also asks the other participants for the outcome.

/*
ANCHOR: pseudocode_broker
initially
    state ← Open                      -- on stable storage
    votes ← {}

on request to swap
    send Prepare to each association; start timer

on receiving Yes from sender
    votes ← votes ∪ {sender}
    if votes contains every association: decide(Committed)

on receiving No, on timeout, and on recovery
    decide(Aborted)

on receiving Query from sender
    if state ≠ Open: send Outcome(state) to sender

function decide(outcome)
    if state = Open
        store state ← outcome         -- final: the broker acts on it
        send Outcome(state) to each association
ANCHOR_END: pseudocode_broker

ANCHOR: pseudocode
initially, on stable storage
    state ← Open                      -- has not voted

on receiving Prepare from the broker
    if state = Open and tenant_agrees()
        store state ← InDoubt
        send Yes to the broker; start timer
    else if state = Open
        store state ← Aborted
        send No to the broker

on timeout, and on recovery
    if state = InDoubt
        send Query to the broker and the other associations
        start timer

on receiving Query from sender
    if state = Open
        store state ← Aborted         -- can never vote yes now
    if state ≠ InDoubt
        send Outcome(state) to sender

on receiving Outcome(outcome)
    if state = Open or state = InDoubt
        store state ← outcome
ANCHOR_END: pseudocode
*/

use notebook::prelude::*;
use problems::flat_swap::State::{Aborted, Committed, InDoubt, Open};
use problems::flat_swap::{BROKER, NAMES, State, Swap, agreement, termination, validity};

/// The time for which an association in doubt waits before each query.
const PATIENCE: Time = 25 * MILLIS;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Timeout;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Message {
    Prepare,
    Yes,
    No,
    Query,
    Outcome(State),
}
use Message::{No, Outcome, Prepare, Query, Yes};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Party {
    n: u32,
    state: State,
    /// The associations whose yes has reached the broker.
    votes: BTreeSet<NodeId>,
}

/// Stands in for the tenant, who agrees nine times out of ten.
fn tenant_agrees(ctx: &mut Context<Party>) -> bool {
    ctx.choose(10) < 9
}

// ANCHOR: layer
impl Party {
    fn association(&mut self, from: NodeId, msg: Message, ctx: &mut Context<Self>) {
        match (msg, self.state) {
            // ANCHOR: beside on receiving Prepare
            (Prepare, Open) if tenant_agrees(ctx) => {
                self.enter(InDoubt, ctx);
                ctx.send(BROKER, Yes);
                ctx.set_timer(Timeout, PATIENCE..PATIENCE + 1);
            }
            (Prepare, Open) => {
                self.enter(Aborted, ctx);
                ctx.send(BROKER, No);
            }
            // ANCHOR: beside on receiving Query
            (Query, Open) => {
                self.enter(Aborted, ctx);
                ctx.send(from, Outcome(Aborted));
            }
            (Query, Committed | Aborted) => ctx.send(from, Outcome(self.state)),
            // ANCHOR: beside on receiving Outcome
            (Outcome(outcome), Open | InDoubt) => self.enter(outcome, ctx),
            _ => {}
        }
    }

    fn broker(&mut self, from: NodeId, msg: Message, ctx: &mut Context<Self>) {
        match (msg, self.state) {
            (Yes, Open) => {
                self.votes.insert(from);
                if self.votes.len() as u32 == self.n - 1 {
                    self.decide(Committed, ctx);
                }
            }
            (No, Open) => self.decide(Aborted, ctx),
            (Query, Committed | Aborted) => ctx.send(from, Outcome(self.state)),
            _ => {}
        }
    }

    fn decide(&mut self, outcome: State, ctx: &mut Context<Self>) {
        self.enter(outcome, ctx);
        self.send_to_others(Outcome(outcome), ctx);
    }

    fn enter(&mut self, state: State, ctx: &mut Context<Self>) {
        self.state = state;
        ctx.store(state);
        ctx.indicate(state);
    }

    fn send_to_others(&self, msg: Message, ctx: &mut Context<Self>) {
        let me = ctx.me;
        for other in NodeId::all(self.n).filter(|&node| node != me) {
            ctx.send(other, msg);
        }
    }
}

impl Layer for Party {
    type Implements = Interface<Swap, State>;
    type Uses = FairLossLink<Message>;
    type Timer = Timeout;
    type Stable = State;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, _: Swap, ctx: &mut Context<Self>) {
        self.send_to_others(Prepare, ctx);
        ctx.set_timer(Timeout, 300 * MILLIS..301 * MILLIS);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        if ctx.me == BROKER {
            self.broker(from, msg, ctx);
        } else {
            self.association(from, msg, ctx);
        }
    }

    // ANCHOR: beside on timeout
    fn on_timeout(&mut self, _: Timeout, ctx: &mut Context<Self>) {
        if ctx.me == BROKER && self.state == Open {
            self.decide(Aborted, ctx);
        } else if self.state == InDoubt {
            self.send_to_others(Query, ctx);
            ctx.set_timer(Timeout, PATIENCE..PATIENCE + 1);
        }
    }

    fn on_recovery(fresh: Self, state: State, ctx: &mut Context<Self>) -> Self {
        let mut party = Party { state, ..fresh };
        // The crash may have come between storing the state and indicating it.
        ctx.indicate(state);
        party.on_timeout(Timeout, ctx);
        party
    }
}
// ANCHOR_END: layer

fn workload(_nodes: u32) -> Workload<Swap> {
    vec![(10 * MILLIS, BROKER, Swap)]
}

fn with_safety(algorithm: Algorithm<Swap, State>) -> Algorithm<Swap, State> {
    algorithm
        .names(NAMES)
        .faults("loss=5% duplicate=10% reorder=30% spikes=10% crashes=2 recovery until=400ms")
        .safety("no node commits if another aborts", agreement)
        .safety("the swap commits only if every association has voted yes", validity)
}

fn algorithm() -> Algorithm<Swap, State> {
    let party = |n| Party { n, state: Open, votes: BTreeSet::new() }.over(network(n));
    with_safety(Algorithm::new("A swap of flats with cooperative termination", party, workload))
        .liveness("a node stays in doubt only if all nodes that are up do", termination)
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

#[test]
fn keeps_them_if_a_node_never_recovers() {
    algorithm().faults("loss=20% reorder=20% crashes=1 until=100ms").assert_correct();
}

#[test]
fn commits_if_all_vote_yes_and_nothing_fails() {
    let follows_the_votes = |events: &Events<Swap, State>| {
        let has_voted_yes = |&node: &NodeId| events.indications_at(node).contains(&InDoubt);
        let due = if events.nodes()[1..].iter().all(has_voted_yes) { Committed } else { Aborted };
        let has_it = |&node: &NodeId| events.indications_at(node).contains(&due);
        events.nodes().iter().all(has_it).then_some(()).ok_or(format!("not all are {due:?}"))
    };
    algorithm().faults("none").liveness("the votes decide", follows_the_votes).assert_correct();
}

/// The designs that the mark scheme accepts or penalises.
#[cfg(test)]
mod variants {
    use super::*;

    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum Rule {
        /// An association queries only the broker, aborts on a timer if it has not voted, and announces its decision.
        Announce,
        /// The same, but only the queries resume after a recovery.
        AnnounceUntilCrash,
        /// An association that has not voted lets the asker abort, but stays open.
        StayOpen,
        /// An association votes whenever `Prepare` arrives.
        VoteAgain,
        /// An association commits once both others have queried it, which shows that they voted yes.
        CommitIfAllInDoubt,
    }

    /// The interval of an announcing association's timer.
    const TICK: std::ops::Range<Time> = 150 * MILLIS..160 * MILLIS;

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Variant {
        rule: Rule,
        party: Party,
        /// Whether this node is a broker that stays down, although the associations recover.
        is_down: bool,
    }

    impl Variant {
        /// Lets the model answer handle an event, and passes on its effects.
        fn pass(
            &mut self,
            ctx: &mut Context<Self>,
            event: impl FnOnce(&mut Party, &mut Context<Party>),
        ) {
            if self.is_down {
                return;
            }
            for effect in ctx.inside(|ctx| event(&mut self.party, ctx)).1 {
                match effect {
                    Effect::Request(request) => ctx.request(request),
                    Effect::Indicate(indication) => ctx.indicate(indication),
                    Effect::Store(change) => ctx.store(change),
                    Effect::SetTimer(timer, after) => ctx.set_timer(timer, after),
                    Effect::CancelTimer(timer) => ctx.cancel_timer(timer),
                }
            }
        }

        fn announces(&self, me: NodeId) -> bool {
            me != BROKER && matches!(self.rule, Rule::Announce | Rule::AnnounceUntilCrash)
        }
    }

    impl Layer for Variant {
        type Implements = Interface<Swap, State>;
        type Uses = FairLossLink<Message>;
        type Timer = Timeout;
        type Stable = State;
        const MODEL: Model = Party::MODEL;

        fn on_start(&mut self, ctx: &mut Context<Self>) {
            if self.announces(ctx.me) {
                ctx.set_timer(Timeout, TICK);
            }
        }

        fn on_request(&mut self, _: Swap, ctx: &mut Context<Self>) {
            self.pass(ctx, |party, ctx| party.on_request(Swap, ctx));
        }

        fn on_receive(&mut self, received: Deliver<Message>, ctx: &mut Context<Self>) {
            match (self.rule, received.msg, self.party.state) {
                _ if ctx.me == BROKER => {}
                (Rule::StayOpen, Query, Open) => return ctx.send(received.from, Outcome(Aborted)),
                (Rule::VoteAgain, Prepare, InDoubt | Committed) => self.party.state = Open,
                (Rule::CommitIfAllInDoubt, Query, InDoubt) => {
                    self.party.votes.insert(received.from);
                    if self.party.votes.len() as u32 == self.party.n - 2 {
                        self.pass(ctx, |party, ctx| party.enter(Committed, ctx));
                    }
                }
                _ => {}
            }
            self.pass(ctx, |party, ctx| party.on_receive(received, ctx));
        }

        fn on_timeout(&mut self, _: Timeout, ctx: &mut Context<Self>) {
            if !self.announces(ctx.me) {
                return self.pass(ctx, |party, ctx| party.on_timeout(Timeout, ctx));
            }
            self.pass(ctx, |party, ctx| match party.state {
                Open => party.enter(Aborted, ctx),
                InDoubt => ctx.send(BROKER, Query),
                Committed | Aborted => party.send_to_others(Outcome(party.state), ctx),
            });
            ctx.set_timer(Timeout, TICK);
        }

        fn on_recovery(mut fresh: Self, state: State, ctx: &mut Context<Self>) -> Self {
            (fresh.party.state, fresh.is_down) = (state, ctx.me == BROKER && ctx.choose(2) == 0);
            fresh.pass(ctx, |_, ctx| ctx.indicate(state));
            if fresh.rule != Rule::AnnounceUntilCrash || ctx.me == BROKER || state == InDoubt {
                fresh.on_timeout(Timeout, ctx);
            }
            fresh
        }
    }

    /// Checks termination among the nodes that take part. A broker that stays down says nothing after its recovery.
    fn termination(events: &Events<Swap, State>) -> Result<(), String> {
        let last = |node| events.all().filter(|(_, at, _)| *at == node).last().map(|it| it.2);
        let state = |node| match last(node) {
            Some(Event::Indication(state)) => Some(*state),
            Some(Event::Crash | Event::Recovery) => None,
            Some(Event::Request(_)) | None => Some(Open),
        };
        let states: Vec<_> = events.nodes().into_iter().filter_map(state).collect();
        if states.contains(&InDoubt) && states.iter().any(|&state| state != InDoubt) {
            return Err(format!("an association stays in doubt needlessly: {states:?}"));
        }
        Ok(())
    }

    fn variant(rule: Rule) -> Algorithm<Swap, State> {
        let party = |n| Party { n, state: Open, votes: BTreeSet::new() };
        let node = move |n| Variant { rule, party: party(n), is_down: false }.over(network(n));
        with_safety(Algorithm::new("A variant", node, workload))
            .liveness("a node stays in doubt only if all nodes that take part do", termination)
    }

    #[test]
    fn announcing_is_correct_if_it_resumes_after_a_recovery() {
        let faults = "loss=20% duplicate=10% crashes=4 recovery until=200ms";
        variant(Rule::Announce).faults(faults).assert_correct();
        variant(Rule::AnnounceUntilCrash).faults(faults).assert_breaks("termination");
    }

    #[test]
    fn the_penalised_designs_break_agreement() {
        for rule in [Rule::StayOpen, Rule::VoteAgain, Rule::CommitIfAllInDoubt] {
            variant(rule)
                .faults("loss=10% late-duplicate=30% reorder=30%")
                .assert_breaks("agreement");
        }
    }
}
