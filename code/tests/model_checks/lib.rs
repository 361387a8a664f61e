//! Small systems for the model checker that several topics explore, and the searches of all topics.
//!
//! A harmless edit, such as a counter of packets, can make the number of states infinite. So once the algorithms are
//! [edited], searches are bounded, and what they leave undecided is no failure.

use distsys::broadcast::{Direct, NobodyCrashes};
use distsys::layer::{Layer, NodeId, Value};
use distsys::link;
use distsys::service::{Edit, SharedText};
use distsys::sim::Trace;
use distsys::spec::shared_text;
use distsys::stack::Stack;
use model_checker::{Bound, Explorable, Explored, GlobalState, Order, Packets, Report};
use std::cell::Cell;
use support::effort::edited;
use support::golden::pin;

/// Number of steps after which a search of edited algorithms is cut off.
const MOST_WORK: u64 = 200_000;

/// Number of runs that never come to rest, after which a thread stops looking for ends. Each such run is costly.
const MOST_RESTLESS: u32 = 20;

thread_local! {
    /// Number of runs that have not come to rest. Each search has threads of its own.
    static RESTLESS: Cell<u32> = const { Cell::new(0) };
}

/// Bounds the work of a search if the algorithms are edited.
pub fn limited<N: Explorable>(mut system: Explored<N>) -> Explored<N> {
    if edited() {
        system.bounds.work = system.bounds.work.or(Some(MOST_WORK));
    }
    system
}

/// Searches the [limited] system, shorter runs first.
pub fn search<N: Explorable>(system: Explored<N>) -> Report<N>
where
    Explored<N>: Send + Sync,
    GlobalState<N>: Send + Sync,
{
    limited(system).search_by(Order::BreadthFirst, 2)
}

/// Returns whether an edit may have moved a state beyond the reach of the search.
fn is_cut_short<N: Explorable>(report: &Report<N>) -> bool {
    edited() && report.cut.iter().any(|bound| matches!(bound, Bound::Work | Bound::Steps))
}

/// Returns the names of the broken `always` claims, and then those of the `sometimes` claims that count as shown.
pub fn findings<N: Explorable>(report: &Report<N>) -> Vec<&'static str> {
    let mut shown: Vec<&'static str> = report.shown.keys().copied().collect();
    if is_cut_short(report) {
        shown.extend(&report.unseen);
        shown.sort_unstable();
    }
    report.broken.keys().copied().chain(shown).collect()
}

/// Asserts that every claim holds, as far as the search went.
#[track_caller]
pub fn assert_holds<N: Explorable>(report: &Report<N>) {
    assert!(report.broken.is_empty(), "{report}");
    assert!(report.unseen.is_empty() || is_cut_short(report), "{report}");
}

/// Asserts that every claim holds and, for the course's own code, that the search left nothing out.
#[track_caller]
pub fn assert_proved<N: Explorable>(report: &Report<N>) {
    assert_holds(report);
    assert!(edited() || report.is_exhaustive(), "{report}");
}

/// Explores all situations, asserts that every claim holds, and returns the number of situations.
#[track_caller]
pub fn explore<N: Explorable>(system: Explored<N>) -> u64
where
    Explored<N>: Send + Sync,
    GlobalState<N>: Send + Sync,
{
    let report = search(system);
    assert_proved(&report);
    report.situations
}

/// Like [`explore`], for a system that this bound, and no other, cuts off.
#[track_caller]
pub fn explore_up_to<N: Explorable>(bound: Bound, system: Explored<N>) -> u64
where
    Explored<N>: Send + Sync,
    GlobalState<N>: Send + Sync,
{
    let report = search(system);
    assert_holds(&report);
    pin((report.cut, report.decided), (vec![bound], false));
    report.situations
}

/// Returns whether the condition holds at the [end](Explored::finish) of the run. Edited nodes that never stop changing
/// may only be counting, so they get the benefit of the doubt.
pub fn ends_in<N: Explorable>(
    all: &Explored<N>,
    now: &GlobalState<N>,
    holds: impl Fn(&GlobalState<N>) -> bool,
) -> bool {
    if RESTLESS.get() >= MOST_RESTLESS {
        return true;
    }
    match all.finish(now) {
        Ok(end) => holds(&end),
        Err(unsettled) if edited() && !unsettled.changing.is_empty() => {
            RESTLESS.set(RESTLESS.get() + 1);
            true
        }
        Err(_) => false,
    }
}

/// Like [`ends_in`], for a property of the trace.
pub fn ends_with<N: Explorable, E>(
    all: &Explored<N>,
    now: &GlobalState<N>,
    property: impl Fn(&Trace<N>) -> Result<(), E>,
) -> bool {
    ends_in(all, now, |end| property(&end.seen).is_ok())
}

type DirectStack<M> = Stack<Direct<M>, link::Direct<M>>;

/// Returns direct broadcast among `n` nodes.
pub fn direct<M: Value>(n: u32) -> DirectStack<M> {
    Direct::new(n).over(link::Direct::new())
}

/// Returns reliable broadcast among `n` nodes that never crash.
pub fn unfailing<M: Value>(n: u32) -> Stack<NobodyCrashes<M>, DirectStack<M>> {
    NobodyCrashes::new().over(direct(n))
}

/// Returns a system in which two nodes make these edits.
pub fn editing<N: Explorable + Layer<Implements = SharedText>>(
    node: N,
    edits: &[(NodeId, Edit)],
) -> Explored<N> {
    let mut system = Explored::new(vec![node; 2]);
    system.packets = Packets::Reliable;
    system.recovery = false;
    for &(node, edit) in edits {
        system = system.asking(node, edit);
    }
    system
        .always("convergence", |all, now| ends_with(all, now, shared_text::convergence))
        .always("own edits", |_, now| shared_text::own_edits(&now.seen).is_ok())
}
