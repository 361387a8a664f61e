//! Small systems, explored exhaustively.

use distsys::beside::Beside;
use distsys::broadcast::{Causal, Direct, Fifo, LamportOrder, Leader, NobodyCrashes};
use distsys::layer::{Layer, NodeId, Value};
use distsys::link;
use distsys::node::names::{A, B, C, D};
use distsys::replication::machines::{Board, Highest, Sum};
use distsys::replication::updates::{Banking, Pinning};
use distsys::replication::{CompareAndSwap, PrimaryBackup, StateMachine};
use distsys::scenarios::replicated::START;
use distsys::service::{Invoke, Machine, OpId, Perform, ReplicatedState, SwapOp, SwapResult, Work};
use distsys::sim::What;
use distsys::spec::{registers, replicated_database, replicated_state};
use distsys::stack::Stack;
use model_checker::{Explorable, Explored, Packets};
use model_checks::{assert_holds, ends_with, explore, search};
use tests::golden;

type Reliable<M> = Stack<NobodyCrashes<M>, Stack<Direct<M>, link::Direct<M>>>;
type FifoStack<M> = Stack<Fifo<M>, Reliable<(M, u64)>>;

fn fifo_broadcast<M: Value>(n: u32) -> FifoStack<M> {
    Fifo::new(n).over(NobodyCrashes::new().over(Direct::new(n).over(link::Direct::new())))
}

fn calm<N: Explorable>(nodes: Vec<N>) -> Explored<N> {
    let mut system = Explored::new(nodes);
    system.packets = Packets::Reliable;
    system.recovery = false;
    system
}

/// Returns a system in which the nodes request these updates.
fn asking<N, S: Machine>(node: N, n: u32, updates: &[(NodeId, S::Update)]) -> Explored<N>
where
    N: Explorable + Layer<Implements = ReplicatedState<S>>,
{
    let mut system = calm(vec![node; n as usize]);
    for (node, update) in updates {
        system = system.asking(*node, Perform(update.clone()));
    }
    system
        .always("same updates, same state", |_, now| {
            replicated_state::same_updates_same_state(&now.seen).is_ok()
        })
        .always("as asked", |_, now| replicated_state::applied_as_asked(&now.seen).is_ok())
        .always("all", |all, now| ends_with(all, now, replicated_state::all_without_crash))
}

/// Adds the claim that all nodes go through the same states.
fn in_order<N, S: Machine>(system: Explored<N>) -> Explored<N>
where
    N: Explorable + Layer<Implements = ReplicatedState<S>>,
{
    system.always("one order", |_, now| replicated_state::one_order(&now.seen).is_ok())
}

const IN: Banking = Banking::Deposit(1_000);
const INTEREST: Banking = Banking::Interest(10);

#[test]
fn an_account_is_the_same_everywhere_over_either_total_order() {
    let by_clocks = |n| StateMachine::new(START).over(LamportOrder::new(n).over(fifo_broadcast(n)));
    let by_leader = |n| {
        let links = link::Fifo::new(n).over(link::Direct::new());
        StateMachine::new(START).over(Leader::new(A).over(Beside::new(links, fifo_broadcast(n))))
    };
    let sizes = [
        explore(in_order(asking(by_clocks(2), 2, &[(A, IN), (B, INTEREST)]))),
        explore(in_order(asking(by_clocks(3), 3, &[(B, IN)]))),
        explore(in_order(asking(by_leader(3), 3, &[(B, IN), (C, INTEREST)]))),
        explore(in_order(asking(by_leader(2), 2, &[(A, IN), (B, INTEREST), (B, IN)]))),
    ];
    golden::pin(sizes, [49, 60, 489, 409]);
}

#[test]
fn updates_that_commute_do_with_less() {
    fn reliable<M: Value>() -> Reliable<M> {
        NobodyCrashes::new().over(Direct::new(3).over(link::Direct::new()))
    }
    let board = StateMachine::new(Board::default()).over(Causal::new(3).over(reliable()));
    let sum = StateMachine::new(Sum::default()).over(reliable());
    let sizes = [
        explore(asking(
            board,
            3,
            &[(A, Pinning::Pin(1)), (A, Pinning::Unpin(1)), (B, Pinning::Pin(2))],
        )),
        explore(asking(sum, 3, &[(A, 1), (A, 2), (B, 3)])),
    ];
    golden::pin(sizes, [7_922, 18_491]);
}

#[test]
fn a_highest_number_may_be_lost_and_repeated() {
    let node = StateMachine::new(Highest::default());
    let node = node.over(Direct::new(2).over(link::Direct::new()));
    let mut system = Explored::new(vec![node; 2]);
    system.packets = Packets::FairLoss;
    system.recovery = false;
    let ask = |system: Explored<_>, node, number| system.asking(node, Perform(number));
    let system = ask(ask(system, A, 1), B, 2);
    let system = system.always("same updates, same state", |_, now| {
        replicated_state::same_updates_same_state(&now.seen).is_ok()
    });
    let report =
        search(system.bounded(model_checker::Bounds { steps: Some(9), ..Default::default() }));
    assert_holds(&report);
    golden::pin(report.situations, 1_023);
}

#[test]
fn followers_commit_in_the_order_of_the_leader() {
    let node = PrimaryBackup::new(A, [B]).over(link::Fifo::new(4).over(link::Direct::new()));
    let work = |name, keys: &str| Work { name, takes: 1, keys: keys.chars().collect() };
    let system = calm(vec![node; 4]).asking(C, work(1, "x")).asking(D, work(2, "x"));
    let system = system
        .always("follows", |_, now| replicated_database::follows_leader(&now.seen).is_ok())
        .always("done", |_, now| replicated_database::done_is_committed(&now.seen).is_ok())
        .always("all", |all, now| {
            ends_with(all, now, replicated_database::all_commit_without_crash)
        });
    golden::pin(explore(system), 663);
}

#[test]
fn compare_and_swap_succeeds_for_one_of_two() {
    let node = || {
        let told = NobodyCrashes::new().over(Direct::new(2).over(link::Direct::new()));
        let to_leader = link::Fifo::new(2).over(link::Direct::new());
        CompareAndSwap::<u8>::new()
            .over(Leader::new(A).over(Beside::new(to_leader, Fifo::new(2).over(told))))
    };
    let mut system = Explored::new(vec![node(), node()]);
    system.packets = Packets::Reliable;
    let cas = |new| SwapOp::Cas { key: 'x', old: None, new };
    for (client, node, call) in [(0, A, cas(1)), (1, B, cas(2)), (2, B, SwapOp::Get('x'))] {
        system = system.asking(node, Invoke { op: OpId { client, number: 0 }, call });
    }
    let system = system
        .always("linearizable", |_, now| registers::linearizable(&now.seen).is_ok())
        .sometimes("B's swap succeeds", |_, now| {
            now.seen.records.iter().any(|it| {
                it.node == B
                    && matches!(&it.what, What::Deliver { indication }
                        if indication.result == SwapResult::Swapped(true))
            })
        });
    golden::pin(explore(system), 154);
}
