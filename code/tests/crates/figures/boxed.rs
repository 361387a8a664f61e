//! Diagrams for a box: they keep to its width, and leave out detail in a fixed order.
//! `tests/browser/legibility.mjs` measures the real ones in a browser.

use crate::figures::pen::{Pen, whole};
use crate::figures::random::random;
use crate::figures::runs::{all, crowded, hostile};
use contract::layer::names::{A, B, C};
use figures::boxed::{Space, live};
use figures::{Layers, Style};
use simulator::random::{Purpose, below, draws};
use simulator::trace::{Text, Trace};

fn drawn(trace: &Trace<Text>, style: &Style, width: i32) -> String {
    live("x", trace, style, Space { width, labels_routine: true }, &|record| record).svg
}

/// Returns the lines of the labels of this class.
fn labels<'a>(svg: &'a str, class: &str) -> Vec<&'a str> {
    let texts = svg.lines().filter(|line| line.starts_with(&format!("<text class=\"{class}")));
    texts.map(|line| line.split(['>', '<']).nth(2).unwrap()).collect()
}

fn width_of(svg: &str) -> i32 {
    svg.split(" width=\"").nth(1).unwrap().split('"').next().unwrap().parse().unwrap()
}

/// Returns the label that a packet with this text gets if it is alone between two nodes.
fn label_of(packet: &str, width: i32) -> String {
    let mut pen = Pen::new(2);
    let id = pen.send(0, A, B, packet);
    pen.receive(10, id);
    let style =
        Style { label: str::to_owned, quiet: |_| false, layers: Layers::All, ..Style::default() };
    labels(&drawn(&pen.trace, &style, width), "run-packet").join(" ")
}

#[test]
fn every_run_keeps_to_its_box_with_all_its_nodes() {
    let runs = all().into_iter().map(|(_, trace)| trace).chain([crowded(), hostile()]);
    for trace in runs.chain((0..support::effort::share_of(30)).map(random)) {
        for width in [320, 500, 850] {
            let svg = drawn(&trace, &Style::default(), width);
            assert!(width_of(&svg) <= width, "{} pixels in a box of {width}", width_of(&svg));
            assert_eq!(labels(&svg, "run-name").len(), trace.nodes as usize);
        }
    }
}

#[test]
fn no_packet_starts_at_or_below_a_later_time_of_the_axis() {
    let after = |text: &str, start: &str| -> f64 {
        let rest = text.split(start).nth(1).unwrap();
        rest.split(['"', '<', 'L', 'C'])
            .next()
            .unwrap()
            .rsplit(' ')
            .next()
            .unwrap()
            .parse()
            .unwrap()
    };
    // The longer the request's label, the further down its packet starts.
    for words in 1..=4 {
        let mut pen = Pen::new(2);
        pen.ask(1, A, B, &"alfa ".repeat(words));
        let id = pen.send(1, A, B, "Data");
        pen.deliver(2, B, A, "bravo");
        pen.receive(11, id);
        let svg = drawn(&pen.trace, &whole(), 320);
        let ways = svg.lines().filter(|line| line.contains("class=\"run-way\""));
        let sent = ways.map(|way| after(way, "d=\"M")).reduce(f64::max).unwrap();
        let times = svg.lines().filter(|line| line.starts_with("<text class=\"run-time"));
        let is_later = |line: &&str| line.contains(">2<") || line.contains(">11<");
        // The baseline of a time is 4 pixels below its middle.
        let first = times.filter(is_later).map(|it| after(it, " y=\"") - 4.0).reduce(f64::min);
        assert!(sent < first.unwrap(), "a packet of 1 ms starts at {sent} in {svg}");
    }
}

#[test]
fn routine_packets_lose_their_labels_before_others_lose_their_fields() {
    const WHOLE: &str = "append m1 and m2 after 7, term 4, 6 committed, 3 in flight, 2 lost";
    let mut pen = Pen::new(2);
    for (at, from, to, packet) in [(0, A, B, WHOLE), (20, B, A, "Ack 9")] {
        let id = pen.send(at, from, to, packet);
        pen.receive(at + 10, id);
    }
    let style =
        Style { label: str::to_owned, quiet: |it| it.starts_with("Ack"), ..Style::default() };
    let at = |width| labels(&drawn(&pen.trace, &style, width), "run-packet").join(" ");
    assert_eq!(at(850), format!("{WHOLE} Ack 9"));
    assert_eq!(at(240), "append m1 and m2 after 7");
    let words =
        live("x", &pen.trace, &style, Space { width: 240, labels_routine: true }, &|it| it).words;
    assert!(words[0].text.contains(WHOLE) && words[2].text.contains("Ack 9"));
}

#[test]
fn a_packet_of_raw_values_is_labelled_with_its_kind() {
    for (packet, label) in [
        ("('log_request', 3, 0, 0, 0, [(3, 1)])", "log request"),
        ("('DATA', 0, 'm1')", "data m1"),
        ("{'term': 2, 'type': 'vote'}", "vote"),
        ("AppendEntries(term=3, entries=[])", "append entries"),
        ("1, Proposal B 0: b1", "proposal"),
        ("state [2, 0], [[0, 0], [1, 0]]", "state"),
        ("(0, 'm1')", "(0, m1)"),
        ("('m1', 0)", "(m1, 0)"),
        ("1, A2", "(1, A2)"),
        ("('ACK', 3)", "ack"),
        ("[[0, 0], [1, 0]]", "packet"),
        ("m1 ⟨1,0,0⟩", "m1 ⟨1,0,0⟩"),
        ("yes, term 1", "yes, term 1"),
    ] {
        assert_eq!(label_of(packet, 850), label, "{packet}");
    }
}

#[test]
fn a_list_of_named_values_is_not_cut_short() {
    const REPLY: &str = "t1 = 00.230, t2 = 00.243, t3 = 00.244";
    for width in (200..600).step_by(20) {
        let label = label_of(REPLY, width);
        assert!([REPLY, ""].contains(&label.as_str()), "{label} at {width} pixels");
    }
}

#[test]
fn a_delivery_names_its_sender_only_if_two_nodes_send_that_message() {
    let mut pen = Pen::new(3);
    for (at, from, msg) in [(0, A, "alfa"), (10, A, "bravo"), (20, C, "bravo")] {
        pen.ask(at, from, B, msg);
    }
    pen.deliver(30, B, A, "alfa");
    pen.deliver(40, B, C, "bravo");
    let svg = drawn(&pen.trace, &Style::default(), 850);
    assert_eq!(labels(&svg, "run-told").join(" "), "deliver alfa deliver bravo from C");
}

#[test]
fn no_text_widens_a_picture() {
    const PARTS: [&str; 16] = [
        "(", ")", "[", "{", "'", "\"", ", ", ": ", "? ", " after ", "…", "größer", "Vote", "7",
        "\n", "🦊",
    ];
    for seed in 0..500 {
        let mut draws = draws(seed, Purpose::Workload, 0, 0);
        let length = below(&mut draws, 60);
        let text: String = (0..length).map(|_| PARTS[below(&mut draws, 16) as usize]).collect();
        let mut pen = Pen::new(2);
        let id = pen.send(0, A, B, &text);
        pen.receive(10, id);
        pen.deliver(10, B, A, &text);
        for label in [str::to_owned, Style::default().label] {
            let style = Style { label, names: vec![text.clone(); 2], ..Style::default() };
            assert!(width_of(&drawn(&pen.trace, &style, 320)) <= 320, "{text:?}");
        }
    }
}
