//! Annotations are drawn where their events are, and one that finds no place is reported.

use contract::node::MILLIS;
use contract::node::names::{A, B};
use figures::annotations::{Annotations, Events};
use figures::{Style, figure};
use lectures::clocks::{exchange_style, ntp_exchange};
use simulator::{Text, Trace};

/// A asks at 0 ms, B hears it at 5 ms and answers at 10 ms, and A has the answer at 15 ms.
fn exchange() -> Trace<Text> {
    ntp_exchange(5 * MILLIS, 5 * MILLIS).text()
}

fn drawn(annotations: &Annotations) -> String {
    annotations.figure("x", "caption", &exchange(), &exchange_style())
}

/// Returns the numbers in the first line that contains this text.
fn numbers(html: &str, text: &str) -> Vec<f64> {
    let line = html.lines().find(|line| line.contains(text)).expect(text);
    let words = line.split(|c: char| !c.is_ascii_digit() && c != '.');
    words.filter_map(|word| word.parse().ok()).collect()
}

/// Returns the heights at which the arrows begin.
fn departures(html: &str) -> Vec<f64> {
    let ways = html.lines().filter(|line| line.contains("run-way"));
    ways.map(|line| numbers(line, "")[1]).collect()
}

#[test]
fn the_axis_is_drawn_only_on_request() {
    assert!(!drawn(&Annotations::new()).contains("run-time"));
    let usual = figure("x", "caption", &exchange(), &exchange_style());
    assert!(usual.contains(">ms</text>"));
    assert_eq!(drawn(&Annotations::new().with_axis()), usual);
}

#[test]
fn a_bar_reaches_from_its_first_event_to_its_last() {
    let trace = exchange();
    let run = Events::of(&trace);
    let html = drawn(&Annotations::new().wait(&run.at(A).sends(), &run.deliveries(), "waits"));
    let [_, top, _, height, ..] = numbers(&html, "--run-wait")[..] else { panic!("{html}") };
    assert_eq!(top, departures(&html)[0]);
    assert_eq!(top + height, numbers(&html, "run-deliver-dot")[1]);
    let label = numbers(&html, "waits</text>")[1];
    assert!(top < label && label < top + height);
}

#[test]
fn a_line_at_the_time_of_an_event_passes_through_it() {
    let html = drawn(&Annotations::new().line(10 * MILLIS, "timestamp"));
    assert_eq!(numbers(&html, "stroke-dasharray")[1], departures(&html)[1]);
    assert!(html.contains("timestamp</text>"));
}

#[test]
fn a_record_has_a_box_even_at_an_event_that_the_style_hides() {
    let trace = exchange();
    let hidden = Events::of(&trace).timeouts();
    let html = drawn(&Annotations::new().record(&hidden, "x < y"));
    let [left, top, width, height, ..] = numbers(&html, "<rect class=\"run-store\"")[..] else {
        panic!("{html}")
    };
    let [_, x, y, ..] = numbers(&html, "x &lt; y</text>")[..] else { panic!("{html}") };
    assert!(left < x && x < left + width && top < y && y < top + height);
}

#[test]
fn only_calls_within_a_group_are_horizontal() {
    let is_level = |html: &str| numbers(html, "run-way")[1] == numbers(html, "run-way")[3];
    assert!(is_level(&drawn(&Annotations::new().group(A..=B, "one node"))));
    assert!(!is_level(&drawn(&Annotations::new().group(A..=A, "one node"))));
}

#[test]
fn faded_packets_are_faint_and_omitted_ones_stay_in_the_transcript() {
    let trace = exchange();
    let request = Events::of(&trace).at(A).sends();
    let faded = drawn(&Annotations::new().fade(&request));
    assert_eq!(faded.matches("run-arrow run-quiet").count(), 1);
    assert_eq!(faded.matches("<text class=\"run-packet").count(), 1);
    let omitted = drawn(&Annotations::new().omit(&request));
    assert_eq!(departures(&omitted).len(), 1);
    assert_eq!(omitted.matches("<li").count(), drawn(&Annotations::new()).matches("<li").count());
}

#[test]
fn nothing_but_a_wrong_event_is_red() {
    let trace = exchange();
    let run = Events::of(&trace);
    let is_red = |html: &str| ["run-violation", "run-fault", "run-bad"].map(|it| html.contains(it));
    let marks = Annotations::new().wait(&run.at(A).sends(), &run.deliveries(), "waits");
    let marks = marks.record(&run.timeouts(), "x").line(MILLIS, "t").group(A..=A, "node");
    assert_eq!(is_red(&drawn(&marks)), [false; 3]);
    assert_eq!(is_red(&drawn(&marks.wrong(&run.deliveries()))), [true, true, false]);
}

#[test]
fn an_annotation_without_a_place_is_reported() {
    let trace = exchange();
    let run = Events::of(&trace);
    let (asks, answers) = (run.at(A).sends(), run.at(B).sends());
    let faulty = [
        Annotations::new().instant(&run.stores(), "no event"),
        Annotations::new().instant(&run.sends(), "two events"),
        Annotations::new().wait(&asks, &answers, "two nodes"),
        Annotations::new().wait(&run.deliveries(), &asks, "backwards"),
        Annotations::new().wrong(&run.containing("nowhere")),
        Annotations::new().instant(&asks, "omitted").omit(&asks),
    ];
    for annotations in faulty {
        assert_eq!(annotations.missing(&trace, &Style::default()).len(), 1, "{annotations:?}");
    }
}
