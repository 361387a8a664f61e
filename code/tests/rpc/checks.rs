//! Every run of a small system.

use distsys::layer::*;
use distsys::node::names::{A, B};
use distsys::rpc::{Dedup, Rpc, Stub, Typed};
use distsys::scenarios::rpc::Till;
use distsys::service::{AtMostOnce, Call, CallEvent, OpId, RemoteCall, RequestResponse};
use distsys::sim::What;
use distsys::spec::rpc;
use distsys::stack::Stack;
use model_checker::{Explorable, Explored, GlobalState, Packets};
use model_checks::{ends_with, explore};
use tests::golden;

type Calls = RemoteCall<String, u64>;
type Plain = Stack<Stub<Till, Typed>, Rpc<String, u64>>;
type Deduplicated<D> = Stack<Stub<Till, Typed>, Stack<D, Rpc<String, u64>>>;

/// Returns a system in which A calls B once with each of these words.
fn calling<N: Explorable<Implements = Calls>>(node: N, words: &[&str]) -> Explored<N> {
    let call = |(number, word): (u64, &&str)| {
        let (op, args) = (OpId { client: 0, number }, word.to_string());
        Call { op, to: B, args }
    };
    let calls = (0..).zip(words).map(call);
    calls.fold(Explored::new(vec![node; 2]), |system, call| system.asking(A, call))
}

fn with_guarantees<N: Explorable<Implements = Calls>>(system: Explored<N>) -> Explored<N> {
    system
        .always("no creation", |_, now| rpc::no_creation(&now.seen).is_ok())
        .always("one answer", |_, now| rpc::one_answer(&now.seen).is_ok())
        .sometimes("all answered", |all, now| results(now) == all.requests.len())
}

fn once<D>(dedup: D, words: &[&str]) -> Explored<Deduplicated<D>>
where
    D: Layer<Implements = AtMostOnce<String, u64>, Uses = RequestResponse<String, u64>, Timer: Ord>,
{
    with_guarantees(calling(Stub::new(Till::new(1)).over(dedup.over(Rpc::new())), words))
        .always("at most once", |_, now| rpc::at_most_once(&now.seen).is_ok())
        .always("result", |_, now| rpc::result(&now.seen).is_ok())
        .always("an end", |all, now| ends_with(all, now, rpc::termination_if_server_up))
}

fn results<N: Explorable<Implements = Calls>>(now: &GlobalState<N>) -> usize {
    let result = |what: &What<N>| {
        matches!(what, What::Deliver { indication: CallEvent::Return { result: Ok(_), .. } })
    };
    now.seen.records.iter().filter(|record| result(&record.what)).count()
}

#[test]
fn a_call_that_is_tried_twice_ends_once_and_may_be_executed_twice() {
    let node: Plain = Stub::new(Till::new(1)).over(Rpc::new().with_tries(2));
    let mut system = with_guarantees(calling(node, &["x", "y"]))
        .always("an end", |all, now| ends_with(all, now, rpc::termination))
        .sometimes("executed twice", |_, now| rpc::at_most_once(&now.seen).is_err());
    system.packets = Packets::Reliable;
    assert!(system.is_promised());
    golden::pin(explore(system), 15_565);
}

#[test]
fn a_call_is_executed_at_most_once_whatever_is_lost_or_doubled() {
    for (words, situations) in [(&["x"][..], 5), (&["x", "y"][..], 21), (&["x", "x"][..], 21)] {
        let system = once(Dedup::new(1), words);
        assert!(system.is_promised());
        golden::pin(explore(system), situations);
    }
}

#[test]
fn a_call_is_executed_at_most_once_whoever_crashes() {
    for (node, situations) in [(B, 305), (A, 178)] {
        let system = once(Dedup::new(1), &["x", "y"]).crashing(node, 1);
        assert!(system.is_promised());
        golden::pin(explore(system), situations);
    }
}

/// Returns the length of the shortest run that breaks the guarantee. The simulator confirms the
/// run.
fn steps_to_break<D>(dedup: &D, words: &[&str], crashing: NodeId, guarantee: &'static str) -> usize
where
    D: Layer<Implements = AtMostOnce<String, u64>, Uses = RequestResponse<String, u64>, Timer: Ord>,
    Explored<Deduplicated<D>>: Send + Sync,
    GlobalState<Deduplicated<D>>: Send + Sync,
    Deduplicated<D>: Explorable<Implements = Calls>,
{
    let system = || once(dedup.clone(), words).crashing(crashing, 1);
    let run = system().shortest(guarantee).expect("the checker finds a run that breaks it");
    system().replay(&run).expect("the simulator does the same");
    run.len()
}

#[test]
fn recorded_the_checker_rejects_the_broken_mutants() {
    use zoo::broken::*;
    let once = "at most once";
    let steps = [
        steps_to_break(&dedup_table_in_memory::Dedup::new(1), &["x"], B, once),
        steps_to_break(&dedup_stores_when_done::Dedup::new(1), &["x"], B, once),
        steps_to_break(&dedup_only_the_last::Dedup::new(1), &["x", "y"], A, once),
        steps_to_break(&dedup_silent::Dedup::new(1), &["x"], A, "an end"),
        steps_to_break(&dedup_impatient::Dedup::new(1), &["x"], A, "result"),
    ];
    assert_eq!(steps, [6, 6, 8, 3, 4]);
}
