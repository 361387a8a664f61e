//! The runs R8.5 to R8.7: their times and timestamps, and whether these agree.

use distsys::history::History;
use distsys::layer::{MILLIS, NodeId, SECONDS};
use distsys::lectures::transactions as drawn;
use distsys::node::Reading;
use distsys::service::{Transactions, TxResult};
use distsys::sim::clock::EPOCH;
use distsys::sim::{TraceOf, What};
use distsys::spec::transactions::{external_consistency, interval_holds_true_time};

/// Returns the node, the start and end in milliseconds, and the timestamp of each transaction.
fn stamps(trace: &TraceOf<Transactions>) -> Vec<(u32, u64, u64, u64)> {
    let operations = History::of(trace).unwrap().operations;
    let of = |it: &distsys::history::Operation<_, TxResult>| {
        let Some(TxResult::Committed { at, .. }) = it.result else { panic!("it ends") };
        let (begin, end) = (it.invoked.at / MILLIS, it.returned.unwrap().at / MILLIS);
        (it.node.unwrap().0, begin, end, (at - EPOCH) / MILLIS)
    };
    operations.iter().map(of).collect()
}

#[test]
fn recorded_skewed_clocks_give_timestamps_in_the_wrong_order() {
    let trace = drawn::through_a_person();
    assert_eq!(stamps(&trace), [(0, 10, 10, 10), (1, 14, 14, 8)]);
    assert!(external_consistency(&trace).is_err());
}

#[test]
fn recorded_r8_6_waits_for_the_whole_interval() {
    let trace = drawn::waits();
    // The intervals are [8, 16] and [18, 24], with waits of 8 ms and 6 ms.
    assert_eq!(stamps(&trace), [(0, 10, 18, 16), (1, 24, 30, 24)]);
    assert_eq!(external_consistency(&trace), Ok(()));
}

#[test]
fn recorded_r8_7_goes_up_to_7_ms_and_down_to_1() {
    let trace = drawn::sawtooth();
    assert_eq!(interval_holds_true_time(&trace), Ok(()));
    let told =
        trace.records.iter().filter(|it| it.node == NodeId(0)).filter_map(|it| match it.what {
            What::Deliver { indication: Reading { earliest, latest, .. } } => {
                // In the drawing, time 0 is half way between two responses.
                let second = (it.at + MILLIS * 10).checked_sub(15 * SECONDS).unwrap() / SECONDS;
                Some((second, (latest - earliest + MILLIS / 2) / (2 * MILLIS)))
            }
            _ => None,
        });
    let told: Vec<_> = told.filter(|(second, _)| second % 15 == 0).collect();
    let tooth = |at| [(at, 7), (at, 1)];
    let expected = [vec![(0, 4)], tooth(15).into(), vec![(30, 4)], tooth(45).into(), vec![(60, 4)]];
    let expected = [expected.concat(), tooth(75).into(), vec![(90, 4)]].concat();
    assert_eq!(told, expected);
}

#[test]
fn recorded_r8_6_shows_the_wait_and_the_timestamp_within_it() {
    let figure = distsys::lectures::CourseRun::named("R8.6").unwrap().figure();
    for text in ["T1 takes 16", "8 ms", "true time 16", "T2 takes 24"] {
        assert!(figure.contains(text), "{text}");
    }
}
