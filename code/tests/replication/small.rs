//! Small systems for section 5.1, explored exhaustively: retried requests, and a store whose
//! records have timestamps and tombstones.

use distsys::layer::MILLIS;
use distsys::node::names::{A, B};
use distsys::replication::AntiEntropy;
use distsys::replication::register::Register;
use distsys::replication::retry::{Retry, Semantics};
use distsys::replication::timestamped::{ByTimeOfDay, LastWriterWins, MultiValue};
use distsys::service::MapRequest;
use distsys::service::likes::{Act, LikesEvent};
use distsys::sim::What;
use distsys::spec::{likes, shared_map};
use model_checker::{Bounds, Explored, GlobalState, Report};
use model_checks::{assert_proved, ends_with, search};
use tests::{effort, golden};

/// Explores a system in which B asks A for two increments. Both nodes may crash once, and packets
/// may be lost and duplicated. `work` limits the search.
fn increments(semantics: Semantics, work: Option<u64>) -> Report<Retry> {
    let did = |_: &Explored<Retry>, now: &GlobalState<Retry>| {
        let is_done =
            |what: &_| matches!(what, What::Deliver { indication: LikesEvent::Did(_, 2, _) });
        now.seen.records.iter().any(|record| is_done(&record.what))
    };
    let mut system = Explored::new(vec![Retry::new([A], semantics, MILLIS); 2])
        .crashing(A, 1)
        .crashing(B, 1)
        .asking(B, Act::Increment)
        .asking(B, Act::Increment)
        .bounded(Bounds { work, ..Bounds::default() })
        .always("at most once", |_, now| likes::at_most_once(&now.seen).is_ok())
        .sometimes("the second one is done", did);
    system.ignoring = false;
    search(system)
}

#[test]
fn no_increment_is_done_twice_whatever_is_lost_doubled_or_crashes() {
    let report = increments(Semantics::ExactlyOnce, None);
    assert_proved(&report);
    golden::pin(report.situations, RETRIES);
    // With at-least-once semantics, the counter may grow forever.
    let report = increments(Semantics::AtLeastOnce, Some(20_000));
    assert!(report.broken.contains_key("at most once"), "{report}");
}

/// Explores a system in which A writes 1 and removes it. B learns of the two changes in any order,
/// or never.
fn store<R: Register<Written = u64> + Send + Sync>() -> Report<AntiEntropy<char, R>> {
    let set = |value| MapRequest::Set { key: 'x', value };
    let mut system = Explored::new(vec![AntiEntropy::<char, R>::new([A, B], MILLIS); 2])
        .asking(A, set(Some(1)))
        .asking(A, set(None))
        .always("no creation", |_, now| shared_map::no_creation(&now.seen).is_ok())
        .always("convergence", |all, now| ends_with(all, now, shared_map::convergence))
        .always("what is overwritten stays away", |all, now| {
            ends_with(all, now, shared_map::overwritten)
        });
    system.ignoring = false;
    search(system)
}

#[test]
fn what_was_removed_does_not_return_and_replicas_agree() {
    let last = store::<LastWriterWins<u64>>();
    assert_proved(&last);
    let multi = store::<MultiValue<u64>>();
    assert_proved(&multi);
    golden::pin([last.situations, multi.situations], STORES);
    // By clocks that stand still, A's removal is not later than its write.
    let report = store::<ByTimeOfDay<u64>>();
    assert!(
        effort::edited() || report.broken.contains_key("what is overwritten stays away"),
        "{report}"
    );
}

const RETRIES: u64 = 6_766;
const STORES: [u64; 2] = [7_992, 7_992];

#[test]
fn two_writes_with_one_clock_reading_merge_alike_in_both_orders() {
    let [one, other] = [1, 2].map(|value| ByTimeOfDay::default().write(A, 5, Some(value)));
    assert_eq!(one.merge(&other), other.merge(&one));
}
