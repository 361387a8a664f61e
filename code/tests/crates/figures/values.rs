//! How values are written in reports.

use contract::node::NodeId;
use contract::random::{Purpose, below, draws};
use figures::Style;
use figures::values::{Values, abridged};
use simulator::trace::{Record, Text, Trace, What};

fn values(request: &str, states: &[&str], names: &[&str]) -> Values {
    let what = What::Request { ordinal: 0, request: request.to_owned() };
    let mut trace = Trace::<Text>::new(3);
    trace.records.push(Record { at: 0, node: NodeId(0), cause: None, what });
    let style =
        Style { names: names.iter().map(ToString::to_string).collect(), ..Style::default() };
    Values::of(&trace, states.iter().copied(), &style)
}

#[test]
fn times_become_durations_and_other_numbers_stay() {
    let state = "N { patience: 200000000, last: 86400009884680, value: 5000000, hash: 3735928559, term: 3 }";
    let written =
        "N { patience: 200 ms, last: 9.88 ms, value: 5000000, hash: 3735928559, term: 3 }";
    assert_eq!(values("Set('x', 5000000)", &[state], &[]).written(state), written);
}

#[test]
fn a_field_with_one_duration_has_only_durations() {
    let states = ["N { skew: Some(-2000000), n: 1 }", "N { skew: Some(1234567), n: 1234567 }"];
    let written = states.map(|it| values("", &states, &[]).written(it));
    assert_eq!(written, ["N { skew: Some(−2 ms), n: 1 }", "N { skew: Some(1.23 ms), n: 1234567 }"]);
}

#[test]
fn a_calculated_duration_need_not_be_round() {
    let state = "Sample { error: 55005611, seed: 55005611 }";
    assert_eq!(
        values("", &[state], &[]).written(state),
        "Sample { error: 55.01 ms, seed: 55005611 }"
    );
}

#[test]
fn a_long_word_keeps_its_ends() {
    assert_eq!(
        abridged(&format!("sends \"m8{}!\", too", ".".repeat(300))),
        "sends \"m8......….!\", too"
    );
}

#[test]
fn different_times_look_different() {
    let state = "{86400001000000: 1, 86400001000001: 2}";
    assert_eq!(values("", &[state], &[]).written(state), "{1 ms: 1, 1.000001 ms: 2}");
}

#[test]
fn nodes_and_operations_get_their_names_outside_strings() {
    let values = values("", &[], &["P", "A", "B (coordinator)"]);
    let text = r#"send X(OpId { client: 2, number: 0 }, {B, C, D}, 'A', "B \" 2000000") to A"#;
    assert_eq!(values.written(text), r#"send X(#2, {A, B, D}, 'A', "B \" 2000000") to P"#);
}

#[test]
fn a_text_without_times_and_names_stays_as_it_is() {
    let pieces = ["A", "ä", " { ", " }", "(", ")", "x: ", ", ", "\"", "'", "\\", "-", "OpId", "7 "];
    for seed in 0..2_000 {
        let mut draws = draws(seed, Purpose::Timer, 0, 0);
        let piece = |_| pieces[below(&mut draws, pieces.len() as u64) as usize];
        let text: String = (0..seed % 12).map(piece).collect();
        assert_eq!(values(&text, &[&text], &[]).written(&text), text);
    }
}
