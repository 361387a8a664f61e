//! Section 5.1: retries, tombstones, anti-entropy, and rules for concurrent writes.

use distsys::lectures::remote_state;
use distsys::node::names::{A, B, C, D};
use distsys::replication::register::Register;
use distsys::replication::{LastWriterWins, MultiValue};
use distsys::service::likes::{Likes, LikesEvent};
use distsys::service::shared_data::{Holds, SharedMap};
use distsys::sim::{TraceOf, What};
use tests::golden;

/// Returns some records, including concurrent ones.
fn some<R: Register<Written = u64>>() -> Vec<R> {
    let start = R::default();
    let (a, b) = (start.write(A, 0, Some(1)), start.write(B, 0, Some(2)));
    let both = a.merge(&b);
    vec![
        a.write(A, 0, None),
        a.write(C, 0, Some(3)),
        both.write(D, 0, None),
        b.write(B, 0, Some(4)).write(A, 0, Some(5)),
        start,
        a,
        b,
        both,
    ]
}

fn assert_laws<R: Register<Written = u64>>() {
    let all = some::<R>();
    for a in &all {
        assert_eq!(a.merge(a), *a, "idempotent");
        assert_eq!(a.merge(&R::default()), *a);
        for b in &all {
            assert_eq!(a.merge(b), b.merge(a), "commutative");
            for c in &all {
                assert_eq!(a.merge(b).merge(c), a.merge(&b.merge(c)), "associative");
            }
        }
    }
}

#[test]
fn merging_is_idempotent_commutative_and_associative() {
    assert_laws::<LastWriterWins<u64>>();
    assert_laws::<MultiValue<u64>>();
}

#[test]
fn a_write_replaces_what_it_has_seen_and_nothing_else() {
    let start = MultiValue::<u64>::default();
    let (a, b) = (start.write(A, 0, Some(1)), start.write(B, 0, Some(2)));
    let both = a.merge(&b);
    assert_eq!(both.values().len(), 2);
    let merged = both.write(C, 0, Some(3));
    assert_eq!(merged.merge(&a).merge(&b).values(), [Some(3)]);
    let only_a = a.write(A, 0, None);
    assert_eq!(only_a.merge(&b).values().len(), 2);
    let last = LastWriterWins::<u64>::default();
    let one = last.write(A, 0, Some(1)).merge(&last.write(B, 0, Some(2)));
    assert_eq!(one.values().len(), 1, "the other value is lost");
    golden::pin(one.values(), [Some(2)]);
}

/// Returns the post after each completed request: the time in milliseconds, the count, and the
/// names of the likers.
fn posts(trace: &TraceOf<Likes>) -> Vec<(u64, u64, String)> {
    let did = trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { indication: LikesEvent::Did(_, _, post) } => {
            let likers = post.likers.iter().collect();
            Some((record.at / 1_000_000, post.count, likers))
        }
        _ => None,
    });
    did.collect()
}

#[test]
fn recorded_r5_1_to_r5_3_end_as_in_the_lecture() {
    let none = String::new;
    let retried = posts(&remote_state::retried_increment());
    assert_eq!(retried, [(4, 12_301, none()), (24, 12_302, none())]);
    let liked: Vec<_> = posts(&remote_state::retried_like()).into_iter().map(|it| it.2).collect();
    assert_eq!(liked, ["c", "", "c"]);
    assert_eq!(posts(&remote_state::still_there()).len(), 3);
    assert_eq!(posts(&remote_state::not_yet_here()).len(), 1);
}

#[test]
fn recorded_r5_4_to_r5_6_end_as_in_the_lecture() {
    let last = |trace: &TraceOf<SharedMap<char, Option<&'static str>>>, node| {
        let mut told =
            trace.records.iter().filter(|it| it.node == node).filter_map(|it| match &it.what {
                What::Deliver { indication: Holds { values, .. } } => Some(values.clone()),
                _ => None,
            });
        told.next_back()
    };
    let tombstone = remote_state::tombstone();
    assert_eq!(last(&tombstone, B), Some(vec![None]));
    assert_eq!(last(&tombstone, C), Some(vec![Some("true")]));
    assert_eq!(last(&remote_state::reconciled(), B), Some(vec![None]));
    let concurrent = remote_state::concurrent();
    assert_eq!(last(&concurrent, B), Some(vec![Some("v2")]));
    assert_eq!(last(&concurrent, C), Some(vec![Some("v2")]));
}

#[test]
fn recorded_figures_show_the_stored_records() {
    let shown = [
        ("R5.1", "12,302 likes"),
        ("R5.4", "x: (t1, true)"),
        ("R5.4", "tombstone"),
        ("R5.4", "x: (t2, false)"),
        ("R5.5", "x: (t2, false)"),
        ("R5.6", "t1 &lt; t2"),
    ];
    for (id, text) in shown {
        let figure = distsys::lectures::CourseRun::named(id).unwrap().figure();
        let (picture, _) = figure.split_once("</svg>").unwrap();
        let mut labels = picture.split("<text").skip(1);
        assert!(labels.any(|label| label.contains(text)), "{id} lacks {text:?}");
    }
}
