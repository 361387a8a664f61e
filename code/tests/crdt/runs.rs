//! The runs R8.1 to R8.4: the data that the nodes show, and the times.

use distsys::layer::{MILLIS, Service};
use distsys::lectures::shared_data as drawn;
use distsys::node::NodeId;
use distsys::node::names::{A, B};
use distsys::service::{Holds, SharedText};
use distsys::sim::{TraceOf, What};
use distsys::spec::{shared_map, shared_text};

/// Returns the indications of the node with their times in milliseconds.
fn indications<S: Service>(trace: &TraceOf<S>, node: NodeId) -> Vec<(u64, S::Indication)> {
    let records = trace.records.iter().filter(|record| record.node == node);
    let told = records.filter_map(|record| match &record.what {
        What::Deliver { indication } => Some((record.at / MILLIS, indication.clone())),
        _ => None,
    });
    told.collect()
}

#[test]
fn recorded_r8_1_ends_with_both_changes_at_both_nodes() {
    let trace = drawn::calendar();
    let holds = |at, key, value| (at, Holds { key, values: vec![value] });
    let finally = [
        holds(50, "title", "Lecture 1"),
        holds(53, "date", "2020-11-05"),
        holds(56, "time", "10:00"),
    ];
    let own = [holds(10, "title", "Lecture 1"), holds(43, "time", "10:00")];
    assert_eq!(indications(&trace, A), [&own[..], &finally].concat());
    let own = [holds(13, "time", "10:00"), holds(40, "title", "Lecture 1")];
    assert_eq!(indications(&trace, B), [&own[..], &finally].concat());
    assert_eq!(shared_map::convergence(&trace), Ok(()));
}

/// Returns the texts that A and B show, with their times.
fn shown(trace: &TraceOf<SharedText>) -> [Vec<(u64, String)>; 2] {
    [A, B].map(|node| indications(trace, node).into_iter().map(|(at, it)| (at, it.text)).collect())
}

fn texts(shown: &[(u64, &str)]) -> Vec<(u64, String)> {
    shown.iter().map(|(at, text)| (*at, (*text).to_string())).collect()
}

#[test]
fn recorded_r8_2_diverges() {
    let trace = drawn::by_index();
    let expected = [texts(&[(10, "ABC"), (43, "ABDC")]), texts(&[(13, "BCD"), (40, "ABCD")])];
    assert_eq!(shown(&trace), expected);
    assert!(shared_text::convergence(&trace).is_err());
    assert!(shared_text::one_order(&trace).is_err());
}

#[test]
fn recorded_r8_3_and_r8_4_end_with_one_text() {
    let expected = [texts(&[(10, "ABC"), (43, "ABCD")]), texts(&[(13, "BCD"), (40, "ABCD")])];
    assert_eq!(shown(&drawn::transformed()), expected);
    assert_eq!(shown(&drawn::positions()), expected);
    assert_eq!(shared_text::convergence(&drawn::transformed()), Ok(()));
    assert_eq!(shared_text::convergence(&drawn::positions()), Ok(()));
}

#[test]
fn recorded_r8_4_has_the_positions_of_the_lecture() {
    let text = drawn::positions().text().to_string();
    for position in ["0.25", "0.875"] {
        assert!(text.contains(position), "{position} is missing:\n{text}");
    }
}
