//! Figures of sections 3.3 and 4.1 other than the runs of the lectures.

use distsys::draw::Style;
use distsys::draw::annotations::Annotations;
use distsys::lectures::practice::drawn;
use distsys::node::names::{A, B};
use distsys::spec::causality::{Event, happens_before};
use distsys::spec::executions::executions;
use tests::golden;

#[test]
fn concurrent_is_not_transitive_and_this_is_the_smallest_execution_that_shows_it() {
    // The program of exercise 9 finds this execution; the test draws it.
    let event = |node, received| Event { node, received };
    let events = [event(A, None), event(A, None), event(B, None)];
    let concurrent = happens_before(&events).concurrent();
    assert!(concurrent.holds(0, 2) && concurrent.holds(2, 1) && !concurrent.holds(0, 1));
    let smaller = |events: Vec<Event>| happens_before(&events).concurrent();
    for size in 1..3 {
        for relation in (1..=2).flat_map(|nodes| executions(nodes, size)).map(smaller) {
            assert!(relation.missing_step().is_none_or(|(x, _, y)| x == y));
        }
    }
    let trace = drawn(2, &events, |_| String::new()).unwrap();
    let caption =
        "Event a is concurrent with c, and c is concurrent with b, but a happens before b.";
    let (style, annotations) = (Style::default(), Annotations::new());
    golden::check_figure("ex09-not-transitive", caption, &trace, &style, &annotations);
}
