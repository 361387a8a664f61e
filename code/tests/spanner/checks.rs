//! Small systems, explored exhaustively for a few ticks of time, with every clock error within the
//! bounds, every start of a transaction, and every message delay.

use crate::places::Places;
use distsys::beside::Beside;
use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, NodeId};
use distsys::link::Direct;
use distsys::service::{Invoke, Key, OpId, Transactions, Tx};
use distsys::sim::What;
use distsys::sim::clock::LocalClock;
use distsys::spanner::{CommitWait, SmallSpanner};
use distsys::spec::transactions;
use model_checker::{Bound, Explorable, Explored, GlobalState, Goals, Packets};
use model_checks::explore_up_to;
use tests::golden;

fn update(reads: &[Key], writes: &[Key], value: u64) -> Tx {
    let writes = writes.iter().map(|key| (*key, value)).collect();
    Tx::Update { reads: reads.iter().copied().collect(), writes }
}
fn snapshot() -> Tx {
    Tx::Snapshot { keys: ['x', 'y'].into(), at: None }
}

/// Returns a system of two nodes with these transactions, each from a client of its own.
fn asking<N>(node: N, asked: &[(NodeId, Tx)]) -> Explored<N>
where
    N: Explorable + Layer<Implements = Transactions>,
{
    let mut system = Explored::new(vec![node; 2]);
    system.packets = Packets::Reliable;
    system.recovery = false;
    for (client, (node, call)) in (0..).zip(asked) {
        let op = OpId { client, number: 0 };
        system = system.asking(*node, Invoke { op, call: call.clone() });
    }
    system
        .always("external consistency", |_, now| {
            transactions::external_consistency(&now.seen).is_ok()
        })
        .always("stamped while open", |_, now| transactions::stamped_while_open(&now.seen).is_ok())
        .always("in timestamp order", |_, now| transactions::in_timestamp_order(&now.seen).is_ok())
        .sometimes("all are over", |all, now| {
            let is_over = |what: &What<N>| matches!(what, What::Deliver { .. });
            now.seen.records.iter().filter(|it| is_over(&it.what)).count() == all.requests.len()
        })
}

/// Checks a table of the page: the explored systems, and their numbers of states.
fn table(name: &str, rows: [&str; 2], sizes: [u64; 2]) {
    let row = |(row, size)| format!("| {row} | {} |", golden::thousands(size));
    let rows: Vec<_> = rows.into_iter().zip(sizes).map(row).collect();
    golden::check(name, &rows.join("\n"));
}

/// Returns a clock that is this many milliseconds ahead, with an uncertainty of one millisecond.
fn clock(ahead: i64) -> LocalClock {
    LocalClock { offset: ahead * MILLIS as i64, drift_ppm: 0, uncertainty: MILLIS }
}

/// Returns the offsets of every combination of two such clocks.
fn clocks() -> impl Iterator<Item = [i64; 2]> {
    (-1..=1).flat_map(|a| (-1..=1).map(move |b| [a, b]))
}

/// Returns the system with these clocks, to be explored for this number of ticks of a millisecond.
fn in_time<N: Explorable>(system: Explored<N>, ticks: u32, [a, b]: [i64; 2]) -> Explored<N> {
    system.ticking(ticks, MILLIS).with_clock(A, clock(a)).with_clock(B, clock(b))
}

#[test]
fn commit_wait_follows_true_time_whatever_clocks_say_within_their_bounds() {
    let write = |node, key| (node, update(&[key], &[key], 1));
    let node = || CommitWait::new(2).over(Direct::new());
    let updates = |clocks| {
        explore_up_to(
            Bound::Time,
            in_time(asking(node(), &[write(A, 'x'), write(B, 'y')]), 7, clocks),
        )
    };
    let reads = |clocks| {
        explore_up_to(
            Bound::Time,
            in_time(asking(node(), &[write(A, 'x'), (B, snapshot())]), 5, clocks),
        )
    };
    let sizes = [clocks().map(updates).sum::<u64>(), clocks().map(reads).sum()];
    golden::pin(sizes, [14_814, 20_087]);
    let rows = [
        "commit wait: two updates, nine pairs of clocks",
        "commit wait: an update and a snapshot, nine pairs of clocks",
    ];
    table("commit-wait-situations.md", rows, sizes);
}

#[test]
fn recorded_the_check_rejects_half_of_the_wait_and_the_simulator_agrees() {
    let node = zoo::broken::commit_half_the_wait::CommitWait::new(2).over(Direct::new());
    let asked = [(A, update(&[], &['x'], 1)), (B, update(&[], &['y'], 2))];
    let system = || in_time(asking(node.clone(), &asked), 7, [1, -1]);
    let run = system().shortest("external consistency").expect("a timestamp that is too small");
    let trace = system().replay(&run).unwrap().trace();
    assert!(transactions::external_consistency(&trace).is_err());
    assert_eq!(run.len(), 8);
}

/// Two shards: A orders the transactions of the first, and B those of the second.
macro_rules! sharded {
    ($upper:expr) => {
        $upper.over(Beside::new(Places::new(2, A), Places::new(2, B)))
    };
}

/// Returns two transactions that both read x and y, and each change one of them.
fn two_on_call() -> [(NodeId, Tx); 2] {
    [(A, update(&['x', 'y'], &['x'], 1)), (B, update(&['x', 'y'], &['y'], 2))]
}
/// Returns a write by A to both shards, and a snapshot of both by B.
fn one_looks() -> [(NodeId, Tx); 2] {
    [(A, update(&[], &['x', 'y'], 1)), (B, snapshot())]
}

/// Returns a system with [`two_on_call`], to be explored for two ticks after both requests.
fn both_on_call<N>(node: N) -> Explored<N>
where
    N: Explorable + Layer<Implements = Transactions>,
{
    let both =
        |all: &Explored<N>, now: &GlobalState<N>| now.seen.records.len() == all.requests.len();
    let system = asking(node, &two_on_call()).ticking(2, MILLIS);
    system.reach("both have asked", both, Goals::First).unwrap()
}

/// Returns a system with [`one_looks`], to be explored for two ticks from the beginning.
fn looking<N>(node: N) -> Explored<N>
where
    N: Explorable + Layer<Implements = Transactions>,
{
    asking(node, &one_looks()).ticking(2, MILLIS)
}

#[test]
fn the_small_spanner_is_strictly_serializable_whatever_comes_first() {
    let node = || sharded!(SmallSpanner::new());
    let sizes = [
        explore_up_to(Bound::Time, both_on_call(node())),
        explore_up_to(Bound::Time, looking(node())),
    ];
    golden::pin(sizes, [9_867, 12_788]);
    let rows = [
        "small Spanner: two that look at two keys, and each change one",
        "small Spanner: an update of both shards and a snapshot",
    ];
    table("small-spanner-situations.md", rows, sizes);
}

#[test]
fn recorded_the_check_rejects_a_small_spanner_without_read_locks_and_one_that_does_not_wait_for_who_has_voted()
 {
    use zoo::broken::{spanner_no_read_locks, spanner_snapshot_past_the_prepared};
    let skew = sharded!(spanner_no_read_locks::SmallSpanner::new());
    let skew = both_on_call(skew).shortest("in timestamp order");
    let stale = sharded!(spanner_snapshot_past_the_prepared::SmallSpanner::new());
    let stale = looking(stale).shortest("in timestamp order");
    assert_eq!([skew.map(|run| run.len()), stale.map(|run| run.len())], [Some(22), Some(12)]);
}
