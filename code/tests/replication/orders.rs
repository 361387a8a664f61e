//! The same state machine over Raft, and a state machine over a broadcast that is too weak for it.

use distsys::broadcast::{Causal, Eager};
use distsys::layer::{Context, Layer, Model, NoTimer, Nodes, Timing};
use distsys::link::Retransmit;
use distsys::raft::Raft;
use distsys::replication::StateMachine;
use distsys::replication::updates::Banking;
use distsys::scenarios::replicated;
use distsys::service::{Broadcast, CausalBroadcast, Deliver, FifoTotalOrderBroadcast};
use distsys::spec::Kind;
use std::marker::PhantomData;
use tests::effort;
use tests::strict::Strict;

#[test]
fn a_state_machine_stands_on_raft_as_well() {
    let scenario = replicated::ordered("state-machine-by-raft", "over Raft", |p| {
        StateMachine::new(replicated::START).over(Raft::new(p.nodes()))
    });
    for hunt in scenario.hunts() {
        for seed in 0..effort::seeds(5, 100) {
            let report = hunt.with_seed(seed).strict_report(&scenario).unwrap();
            // A leader that has only entries of old terms commits nothing before the next
            // broadcast, so liveness properties may fail.
            let safety = report.broken().filter(|(guarantee, _)| guarantee.kind == Kind::Safety);
            assert!(report.error.is_none() && safety.is_none(), "{hunt:?}, seed {seed}");
        }
    }
}

/// Causal broadcast that claims to be a total order broadcast, in order to get past the compiler.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Boaster<M>(PhantomData<M>);

impl<M: distsys::layer::Value> Layer for Boaster<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = CausalBroadcast<M>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);
    fn on_request(&mut self, request: Broadcast<M>, ctx: &mut Context<Self>) {
        ctx.request(request);
    }
    fn on_receive(&mut self, message: Deliver<M>, ctx: &mut Context<Self>) {
        ctx.indicate(message);
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

#[test]
fn an_account_over_causal_broadcast_comes_apart() {
    let scenario = replicated::ordered("boaster", "over causal broadcast", |p| {
        let n = p.nodes();
        let causal = Causal::<Banking>::new(n).over(Eager::new(n).over(Retransmit::new(n)));
        StateMachine::new(replicated::START).over(Boaster(PhantomData).over(causal))
    });
    let breaks = |guarantee| {
        let mut runs = scenario
            .hunts()
            .into_iter()
            .flat_map(|hunt| (0..20).map(move |seed| hunt.with_seed(seed)));
        runs.any(|run| run.strict_report(&scenario).unwrap().breaks(guarantee).is_some())
    };
    assert!(breaks("replicated_state::one_order"));
    assert!(breaks("replicated_state::same_updates_same_state"));
    assert!(!breaks("replicated_state::applied_as_asked"));
}
