//! The command's verdicts and words for files of transactions.

use crate::command::checked;
use crate::golden;
use crate::txn::{at_once, in_turn};
use histories::txn::{Action, Outcome, Store, Transaction};
use std::fmt::Display;

/// The options for the levels, the weakest first.
pub(crate) const LEVELS: [&str; 5] = [
    "read-uncommitted",
    "read-committed",
    "snapshot-isolation",
    "serializable",
    "strict-serializable",
];

/// Returns the output for the file, including error messages, and the exit status.
pub(crate) fn said(options: &str, input: &str) -> (String, u8) {
    checked(options, input.as_bytes())
}

/// Returns the history as a file in Elle's format.
pub(crate) fn edn<K: Display>(store: Store, history: &[Transaction<K, u32>]) -> String {
    let mut events = Vec::new();
    for (process, transaction) in history.iter().enumerate() {
        let event = |kind: &str| {
            let action = |action: &Action<K, u32>| match (action, store) {
                (Action::Write(key, value), Store::Lists) => format!("[:append {key} {value}]"),
                (Action::Write(key, value), _) => format!("[:w {key} {value}]"),
                (Action::Read(key, it), _) if kind != "ok" || it.is_empty() => {
                    format!("[:r {key} nil]")
                }
                (Action::Read(key, list), Store::Lists) => format!("[:r {key} {list:?}]"),
                (Action::Read(key, value), _) => format!("[:r {key} {}]", value[0]),
            };
            let value: String = transaction.actions.iter().map(action).collect();
            format!("{{:process {process}, :type :{kind}, :f :txn, :value [{value}]}}\n")
        };
        let end = if transaction.outcome == Outcome::Committed { "ok" } else { "fail" };
        events.push((transaction.invoked, event("invoke")));
        events.extend(transaction.returned.map(|at| (at, event(end))));
    }
    events.sort();
    events.into_iter().map(|(_, event)| event).collect()
}

/// Checks that the history satisfies this many levels, and that all others are refuted with the same words, which
/// contain each of `words`.
fn keeps(levels: usize, history: &[Transaction<String, u32>], words: &[&str]) {
    let text = edn(Store::Lists, history);
    let mut reports = Vec::new();
    for (at, level) in LEVELS.iter().enumerate() {
        let (said, status) = said(&format!("list-append --consistency {level}"), &text);
        assert_eq!(status, u8::from(at >= levels), "{level}: {said}");
        reports.extend(said.split_once(": ").filter(|_| status == 1).map(|it| it.1.to_string()));
    }
    assert!(reports.iter().all(|report| *report == reports[0]), "{reports:?}");
    assert!(words.iter().all(|words| reports[0].contains(words)), "{}", reports[0]);
}

#[test]
fn a_list_must_show_the_appends_of_a_transaction_in_their_order() {
    let lost = "T1 appended 1 and then 2, but the read has 2 without 1.";
    keeps(
        0,
        &in_turn(&["w x 1, w x 2", "r x 2"]),
        &[lost, "1 such read. This rules out every level."],
    );
    let swapped = "T1 appended 1 and then 2, but the read has 2 before 1.";
    keeps(0, &in_turn(&["w x 1, w x 2", "w x 3", "r x 2 1 3"]), &[swapped]);
    keeps(0, &in_turn(&["w x 1, w x 2, w x 3", "r x 1 3"]), &["the read has 3 without 2."]);
}

#[test]
fn no_level_lets_a_transaction_read_its_own_future() {
    keeps(
        0,
        &in_turn(&["w x 1, r x 1 2, w x 2"]),
        &["(future-read)", "T1 wrote 2 there only after that."],
    );
}

#[test]
fn read_uncommitted_allows_dirty_reads_but_no_dirty_writes() {
    let satisfied = "The history satisfies read-uncommitted.";
    keeps(1, &at_once(&["failed: w x 1", "r x 1", "w x 2", "r x 2"]), &["(G1a)", satisfied]);
    keeps(1, &at_once(&["w x 1, w x 2", "r x 1"]), &["(G1b)", satisfied]);
    keeps(0, &at_once(&["w x 1, w y 1", "w x 2, w y 2", "r x 1 2, r y 2 1"]), &["(G0)"]);
    // The second transaction may have failed, and then its writes do not count.
    keeps(
        1,
        &at_once(&["w x 1, w y 1", "open: w x 2, w y 2", "r x 1 2, r y 2 1"]),
        &["(G0)", satisfied],
    );
}

#[test]
fn a_name_does_not_suggest_that_snapshot_isolation_holds() {
    let history = in_turn(&["w a 1", "w b 1, r a 1, r b 1", "r a, w b 2"]);
    keeps(
        2,
        &history,
        &["read skew (G-single)\n", "T2 wrote to b, too", "satisfies read-committed."],
    );
    let fork = at_once(&["w x 1", "w y 1", "r x 1, r y", "r y 1, r x"]);
    keeps(2, &fork, &["long fork (G-nonadjacent)\n"]);
    let skew = at_once(&["r x, w y 1", "r y, w x 1"]);
    keeps(3, &skew, &["write skew (G2-item)\n", "The history satisfies snapshot-isolation."]);
}

#[test]
fn every_kind_is_counted_and_has_its_shortest_example() {
    let history = at_once(&[
        "failed: w x 1",
        "w x 2",
        "r x 1 2",
        "r x 1",
        "r a, w b 1",
        "r b, w c 1",
        "r c, w a 1",
        "r d, w e 1",
        "r e, w d 1",
    ]);
    let text = edn(Store::Lists, &history);
    let (report, status) = said("list-append", &text);
    assert_eq!((report.matches("2 such").count(), status), (2, 1), "{report}");
    golden::check("txn-report.txt", &report);
}

#[test]
fn the_initial_value_is_shown_as_in_the_file() {
    let skew = "0 :invoke :txn [[:r :b nil] [:w :a 0]]\n1 :invoke :txn [[:r :a nil] [:w :b 0]]\n\
                0 :ok :txn [[:r :b 1] [:w :a 0]]\n1 :ok :txn [[:r :a 1] [:w :b 0]]";
    let (report, _) = said("rw-register --initial 1", skew);
    assert!(report.contains("T2, line 2: [:r :a 1] [:w :b 0]\n"), "{report}");
    let (report, _) = said("rw-register --initial 1", "0 :ok :txn [[:w :a 0] [:r :a 1]]");
    assert!(report.contains("T1 read 1 from :a."), "{report}");
}

#[test]
fn a_file_without_beginnings_has_no_real_time() {
    let ends = "0 :ok :txn [[:w x 1]]\n1 :ok :txn [[:r x nil]]\n2 :ok :txn [[:r y 7]]";
    let (report, status) = said("rw-register", ends);
    assert!(status == 1 && !report.contains("realtime"), "{report}");
}

#[test]
fn writes_alone_test_nothing() {
    let writes = edn(Store::Lists, &in_turn(&["w x 1", "failed: r x, w x 2"]));
    let (words, status) = said("list-append", &writes);
    assert!(status == 2 && words.contains("no committed transaction has a read"), "{words}");
    assert_eq!(said("list-append --allow untested", &writes).1, 0);
    let (words, status) = said("list-append", &edn(Store::Lists, &in_turn(&["w x 1", "r x"])));
    assert!(status == 0 && words.contains("No read saw any write"), "{words}");
}

#[test]
fn an_end_that_differs_from_its_beginning_is_refused() {
    for (end, reason) in [
        (":ok :txn [[:r x nil] [:append x 2]]", "part 2 has another operation, key or value"),
        (":ok :txn [[:r x nil]]", "the number of its parts is 1, not 2"),
        (":info :txn [[:append x 2]]", "part 1 is a write that was not asked for"),
        (":fail :txn [[:r x nil] [:append y 1]]", "part 2 is a write that was not asked for"),
    ] {
        let (words, status) =
            said("list-append", &format!("0 :invoke :txn [[:r x nil] [:append x 1]]\n0 {end}"));
        assert!(status == 3 && words.contains("line 2") && words.contains(reason), "{words}");
    }
    let keyed = "{:process 0, :type :ok, :f :txn, :key 7, :value [[:r x nil]]}";
    assert!(said("list-append", keyed).0.contains("not as :key 7"));
}

#[test]
fn long_lists_and_values_are_cut() {
    let (list, value) = (format!("{:?}", (0..5_000).collect::<Vec<_>>()), "v".repeat(100_000));
    for content in [list, format!("[\"{value}\"]")] {
        let (words, status) = said("list-append", &format!("0 :ok :txn [[:r x {content}]]"));
        assert!(status == 1 && words.len() < 600, "{words}");
    }
}
