//! Small systems of registers, explored exhaustively. The linearizability checker checks every
//! history.

use distsys::draw::annotations::{Annotations, Events};
use distsys::draw::history as bars;
use distsys::history::History;
use distsys::history::linearizability::{Budget, linearizable};
use distsys::history::objects::KeyedRegisters;
use distsys::layer::{Layer, NodeId, Service};
use distsys::node::names::{A, B, C};
use distsys::quorum::{Abd, AbdMultiWriter, Quorum};
use distsys::scenarios::registers::style;
use distsys::service::*;
use distsys::sim::{Record, Trace, What};
use distsys::spec::registers;
use model_checker::{Bound, Explorable, Explored, GlobalState, Goals, Packets};
use model_checks::explore_up_to;
use tests::{effort, golden};

const SET: RegisterOp<u8> = RegisterOp::Set('x', 1);
const GET: RegisterOp<u8> = RegisterOp::Get('x');

/// Returns a system of replicas with these requests.
fn asking<N: Client>(nodes: Vec<N>, asked: &[(NodeId, N::Call)]) -> Explored<N> {
    let mut system = Explored::new(nodes);
    system.packets = Packets::Reliable;
    // No packet is lost, so no node needs to send again.
    system.timeouts = Some(0);
    for (client, (node, call)) in (1..).zip(asked) {
        let op = OpId { client, number: 0 };
        system = system.asking(*node, N::invoke(op, call.clone()));
    }
    system
        .always("linearizable", |_, now| N::is_linearizable(&now.seen))
        .sometimes("all is returned", |all, now| N::returned(&now.seen) == all.requests.len())
}

/// Node with operations for clients.
trait Client: Explorable {
    type Call: Clone;
    fn invoke(op: OpId, call: Self::Call) -> <Self::Implements as Service>::Request;
    fn is_linearizable(seen: &Trace<Self>) -> bool;
    fn returned(seen: &Trace<Self>) -> usize {
        let is_return = |it: &&Record<Self>| matches!(it.what, What::Deliver { .. });
        seen.records.iter().filter(is_return).count()
    }
}

impl<N: Explorable + Layer<Implements = Registers<u8>>> Client for N {
    type Call = RegisterOp<u8>;
    fn invoke(op: OpId, call: RegisterOp<u8>) -> Invoke<RegisterOp<u8>> {
        Invoke { op, call }
    }
    fn is_linearizable(seen: &Trace<Self>) -> bool {
        registers::linearizable(seen).is_ok()
    }
}

fn abd(n: u32) -> Vec<Abd<u8>> {
    vec![Abd::new(NodeId::all(n), 1); n as usize]
}

#[test]
fn abd_is_linearizable_whatever_comes_first() {
    let sizes = [
        explore_up_to(Bound::Timeouts, asking(abd(2), &[(A, SET), (B, GET)])),
        explore_up_to(Bound::Timeouts, asking(abd(2), &[(A, SET), (B, GET), (B, GET)])),
        explore_up_to(Bound::Timeouts, asking(abd(3), &[(A, SET), (B, GET)])),
    ];
    golden::pin(sizes, [411, 15_845, 11_266]);
    // The page shows this table.
    let rows = [
        "ABD: 2 replicas, one set, one get | 411",
        "ABD: 2 replicas, one set, two gets | 15,845",
        "ABD: 3 replicas, one set, one get | 11,266",
        "ABD with many writers: 2 replicas, two sets | 1,229",
        "ABD with many writers: 2 replicas, one set, one get | 571",
        "compare-and-swap: 2 replicas, two swaps, one get | 160",
    ];
    let table: Vec<_> = rows.iter().map(|row| format!("| {row} |")).collect();
    golden::check("registers-situations.md", &table.join("\n"));
}

#[test]
fn abd_with_many_writers_is_linearizable_whatever_comes_first() {
    let nodes = |n| vec![AbdMultiWriter::new(NodeId::all(n), 1); n as usize];
    let other = RegisterOp::Set('x', 2);
    let sizes = [
        explore_up_to(Bound::Timeouts, asking(nodes(2), &[(A, SET), (B, other.clone())])),
        explore_up_to(Bound::Timeouts, asking(nodes(2), &[(A, SET), (B, GET)])),
    ];
    golden::pin(sizes, [1_229, 571]);
}

/// Returns whether a get has returned 1.
fn one_is_returned<N>(_: &Explored<N>, now: &GlobalState<N>) -> bool
where
    N: Explorable + Layer<Implements = Registers<u8>>,
{
    let got = RegisterResult::Got(Some(1));
    now.seen.records.iter().any(|it| match &it.what {
        What::Deliver { indication } => indication.result == got,
        _ => false,
    })
}

/// The checker finds the violation without the script of R7.5.
#[test]
fn recorded_plain_quorums_are_not_linearizable_and_the_checker_finds_r7_5() {
    let nodes = vec![Quorum::new(NodeId::all(3), 1); 3];
    let system = || asking(nodes.clone(), &[(A, SET), (B, GET), (C, GET)]);
    // The search starts where a get has returned the new value.
    let new = system().reach("1 is returned", one_is_returned, Goals::First).unwrap();
    let run = new.shortest("linearizable").expect("a new value, and then an old one");
    assert_eq!(run.len(), 12);
    if effort::thorough() {
        let run = system().shortest("linearizable").unwrap();
        assert_eq!(run.len(), 12, "without a hint it is no shorter");
    }
    let trace = system().replay(&run).unwrap().trace();
    let caption = "B gets an answer from A, which already has the value 1, and returns 1. C asks later, but gets answers \
                   from B and C, which do not have 1 yet.";
    let text = trace.text();
    let stale = Annotations::new().wrong(&Events::of(&text).at(C).deliveries());
    golden::check_figure("quorums-found", caption, &text, &style(), &stale);
    let operations = History::of(&trace).unwrap().operations;
    let object = KeyedRegisters::default();
    let verdict = linearizable(&object, &operations, Budget::default());
    let window = bars::window(&object, &operations, &verdict);
    let found = "Client 2 reads the new value 1, and then client 3 reads the stale state, in which x has no value.";
    golden::check("quorums-found-boxes.html", &bars::figure("quorums-found-boxes", found, &window));
}

/// Random runs hardly ever show this.
#[test]
fn recorded_the_checker_finds_that_abd_needs_its_write_back() {
    let node = zoo::broken::abd_no_write_back::Abd::<u8>::new(NodeId::all(3), 1);
    let system = asking(vec![node; 3], &[(A, SET), (B, GET), (C, GET)]);
    let new = system.reach("1 is returned", one_is_returned, Goals::First).unwrap();
    let run = new.shortest("linearizable").expect("a new value, and then an old one");
    assert_eq!(run.len(), 12);
}
