//! What section 8.1 says about the broadcast below a CRDT, and the alternative in the solution of exercise 22.

use distsys::broadcast::{Causal, Direct, Eager};
use distsys::crdt::{Fugue, MultiValueMap, OperationMap, StateMap, Text};
use distsys::layer::names::{A, B, C};
use distsys::layer::*;
use distsys::link::Retransmit;
use distsys::scenarios::broadcasts::OwnLate;
use distsys::service::*;
use distsys::sim::{Fault, Network, Node, World};
use distsys::spec::{shared_map, shared_text};
use std::collections::BTreeSet;
use tests::golden;

/// Reliable broadcast for three nodes, which delivers a node's own messages at once.
macro_rules! reliable {
    () => {
        Eager::new(3).over(Retransmit::new(3))
    };
}

/// Makes the requests at A, all at the same moment, and runs to the end.
fn at_a<N: Node>(node: N, requests: impl IntoIterator<Item = RequestOf<N>>) -> World<N> {
    let mut world = World::new(0, vec![node; 3]).with_network(Network::calm());
    for request in requests {
        world.request_at(MILLIS, A, request);
    }
    world.run().unwrap();
    world
}

fn set(value: u32) -> MapRequest<char, u32> {
    MapRequest::Set { key: 'x', value }
}

/// Returns the last values that the node has indicated.
fn held<N>(world: &World<N>, node: NodeId) -> Vec<u32>
where
    N: Node + Layer<Implements = SharedMap<char, u32>>,
{
    let trace = world.trace();
    let last = trace.records.iter().rev().find_map(|record| match &record.what {
        distsys::sim::What::Deliver { indication } if record.node == node => Some(indication),
        _ => None,
    });
    last.unwrap().values.clone()
}

const TYPING: [Edit; 2] =
    [Edit::Insert { index: 0, value: 'a' }, Edit::Insert { index: 1, value: 'b' }];

#[test]
fn an_edit_is_lost_if_the_one_before_it_has_not_come_back() {
    for (late, expected) in [(false, "ab"), (true, "a")] {
        let text = Text::new().over(Causal::new(3).over(OwnLate::new(late).over(reliable!())));
        let tree = Fugue::new().over(Causal::new(3).over(OwnLate::new(late).over(reliable!())));
        let (text, tree) = (at_a(text, TYPING), at_a(tree, TYPING));
        for node in [A, B, C] {
            assert_eq!(text.node(node).unwrap().upper.text(), expected);
            assert_eq!(tree.node(node).unwrap().upper.text(), expected);
        }
    }
}

#[test]
fn a_write_does_not_replace_the_node_s_own_value_that_has_not_come_back() {
    for (late, expected) in [(false, vec![2]), (true, vec![1, 2])] {
        let causal = Causal::new(3).over(OwnLate::new(late).over(reliable!()));
        let world = at_a(MultiValueMap::new().over(causal), [set(1), set(2)]);
        assert_eq!([A, B, C].map(|node| held(&world, node)), [(); 3].map(|()| expected.clone()));
    }
}

#[test]
fn a_state_that_reaches_only_some_nodes_spreads_with_the_next_write() {
    let node = StateMap::new().over(Direct::new(3).over(Retransmit::new(3)));
    let mut world = World::new(0, vec![node; 3]).with_network(Network::calm());
    world.fault_at(0, Fault::Cut(vec![A], vec![C]));
    world.request_at(MILLIS, A, set(1));
    world.fault_at(2 * MILLIS, Fault::Crash(A));
    world.run_until(SECONDS).unwrap();
    assert!(shared_map::convergence(&world.trace()).is_err());
    world.request(B, MapRequest::Set { key: 'y', value: 2 });
    world.run_until(2 * SECONDS).unwrap();
    assert_eq!(shared_map::convergence(&world.trace()), Ok(()));
}

/// A faulty broadcast, which delivers its first message a second time after a second.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Twice<M>(Option<(NodeId, M)>);

impl<M: Value> Layer for Twice<M> {
    type Implements = ReliableBroadcast<M>;
    type Uses = ReliableBroadcast<M>;
    type Timer = ();
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: Broadcast<M>, ctx: &mut Context<Self>) {
        ctx.request(request);
    }
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<M>, ctx: &mut Context<Self>) {
        if self.0.is_none() {
            self.0 = Some((from, msg.clone()));
            ctx.set_timer((), SECONDS..SECONDS + 1);
        }
        ctx.deliver(from, msg);
    }
    fn on_timeout(&mut self, (): (), ctx: &mut Context<Self>) {
        let (from, msg) = self.0.clone().unwrap();
        ctx.deliver(from, msg);
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

#[test]
fn a_duplicate_brings_back_a_deleted_character_but_no_overwritten_value() {
    let map = at_a(OperationMap::new().over(Twice(None).over(reliable!())), [set(1), set(2)]);
    assert_eq!(held(&map, A), [2]);
    let text = Text::new().over(Causal::new(3).over(Twice(None).over(reliable!())));
    let text = at_a(text, [TYPING[0], Edit::Delete { index: 0 }]);
    golden::pin(text.node(A).unwrap().upper.text(), "a");
    golden::pin(shared_text::nothing_lost(&text.trace()).is_err(), true);
}

/// How a node treats an update whose value has already been replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Late {
    Apply,
    IgnoreTheUpdate,
    IgnoreOnlyTheValue,
}

/// A multi-value register over reliable broadcast. The values are unique, and serve as identifiers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Remembering {
    late: Late,
    values: BTreeSet<u32>,
    replaced: BTreeSet<u32>,
}

/// A value, and the values that it replaces.
type Update = (u32, BTreeSet<u32>);

impl Layer for Remembering {
    type Implements = SharedMap<char, u32>;
    type Uses = ReliableBroadcast<Update>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: MapRequest<char, u32>, ctx: &mut Context<Self>) {
        if let MapRequest::Set { value, .. } = request {
            ctx.broadcast((value, self.values.clone()));
        }
    }
    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Update>, ctx: &mut Context<Self>) {
        let (value, replaces) = msg;
        let is_late = self.replaced.contains(&value);
        if !is_late || self.late == Late::Apply {
            self.values.insert(value);
        }
        if !is_late || self.late != Late::IgnoreTheUpdate {
            self.values.retain(|it| !replaces.contains(it));
            self.replaced.extend(replaces);
        }
        ctx.indicate(Holds { key: 'x', values: self.values.iter().copied().collect() });
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Returns whether the guarantees of the multi-value map hold in 40 runs over a lossy network.
fn is_correct(late: Late) -> bool {
    (0..40).all(|seed| {
        let node = Remembering { late, values: BTreeSet::new(), replaced: BTreeSet::new() };
        let mut world =
            World::new(seed, vec![node.over(reliable!()); 3]).with_network(Network::fair_loss());
        for (value, node) in (0..).zip([A, A, A, B, A, B, B, C]) {
            world.request_at(u64::from(value) * 3 * MILLIS, node, set(value));
        }
        world.run().unwrap();
        let checks = [shared_map::convergence, shared_map::overwritten, shared_map::all_kept];
        checks.iter().all(|check| check(&world.trace()).is_ok())
    })
}

/// Concurrent updates commute in this register, but reliable broadcast also reorders the others.
#[test]
fn commuting_concurrent_updates_are_not_enough_over_reliable_broadcast() {
    assert!(!is_correct(Late::Apply));
}

#[test]
fn a_late_update_must_still_remove_the_values_that_it_replaces() {
    assert!(!is_correct(Late::IgnoreTheUpdate));
    assert!(is_correct(Late::IgnoreOnlyTheValue));
}
