use std::collections::BTreeSet;

use super::*;
use crate::steps::diagrams::tests::{Dice, assert_refused, drawn_texts, exercise};

pub(super) fn words(block: &str) -> Vec<String> {
    figure("d", block).unwrap_or_else(|all| panic!("{block}: {all:?}")).sentences
}

/// An event of a random run, with the events right before it: at its node, and the sending of its message.
struct Step {
    node: usize,
    causes: Vec<usize>,
}

/// Writes a random run, and keeps the graph of its events.
struct Author {
    dice: Dice,
    block: String,
    steps: Vec<Step>,
    /// The sending and the receiver of each message in flight.
    in_flight: Vec<(usize, usize)>,
    down: Vec<bool>,
}

const NAMES: [&str; 5] = ["Zoë", "web server", "B", "数据库", "10.0.0.1:80"];

impl Author {
    fn of(seed: u64) -> Self {
        let mut dice = Dice(seed);
        let nodes = 1 + dice.below(NAMES.len());
        let block = format!("nodes: {},\nclocks: both\n", NAMES[..nodes].join(", "));
        let mut author = Author {
            dice,
            block,
            steps: Vec::new(),
            in_flight: Vec::new(),
            down: vec![false; nodes],
        };
        for _ in 0..author.dice.below(30) {
            let line = author.line();
            author.block += &(line + "\n");
        }
        author
    }

    fn step(&mut self, node: usize, sending: Option<usize>) -> usize {
        let before = self.steps.iter().rposition(|step| step.node == node);
        self.steps.push(Step { node, causes: before.into_iter().chain(sending).collect() });
        self.steps.len() - 1
    }

    fn line(&mut self) -> String {
        let node = self.dice.below(self.down.len());
        let name = NAMES[node];
        let waiting = self.in_flight.iter().rposition(|&(_, to)| to == node);
        match (self.dice.below(10), waiting) {
            (choice, _) if choice == 0 || self.down[node] => {
                self.down[node] ^= true;
                format!("{name} {}", if self.down[node] { "crashes" } else { "recovers" })
            }
            (1, _) => format!("{name}: step {}", self.step(node, None)),
            (2, Some(at)) => format!("m{} to {name} is lost", self.in_flight.remove(at).0),
            (3..=6, Some(at)) => {
                let (sent, _) = self.in_flight.remove(at);
                self.step(node, Some(sent));
                let copy = (self.dice.below(4) == 0).then(|| self.step(node, Some(sent)));
                format!("{name} receives m{sent}{}", copy.map_or("", |_| " twice"))
            }
            (choice, _) => self.send(node, choice % 2 == 0),
        }
    }

    fn send(&mut self, node: usize, at_once: bool) -> String {
        let receivers: BTreeSet<usize> = (0..2).map(|_| self.dice.below(self.down.len())).collect();
        let sent = self.step(node, None);
        for &to in &receivers {
            if !at_once {
                self.in_flight.push((sent, to));
            } else if !self.down[to] {
                self.step(to, Some(sent));
            }
        }
        let (from, to) =
            (NAMES[node], receivers.iter().map(|&to| NAMES[to]).collect::<Vec<_>>().join(", "));
        if at_once {
            format!("{from} -> {to}: m{sent}")
        } else {
            format!("{from} sends m{sent} to {to}")
        }
    }

    /// Returns the timestamps of an event by their meaning, without any clock: the length of the longest chain that
    /// ends in it, and the number of each node's events in its past.
    fn timestamps(&self, event: usize) -> (usize, String) {
        let (mut past, mut front, mut length) = (BTreeSet::new(), BTreeSet::from([event]), 0);
        while !front.is_empty() {
            length += 1;
            past.extend(front.iter().copied());
            front = front.iter().flat_map(|&event| self.steps[event].causes.clone()).collect();
        }
        let count =
            |node| past.iter().filter(|&&event| self.steps[event].node == node).count().to_string();
        (length, format!("⟨{}⟩", (0..self.down.len()).map(count).collect::<Vec<_>>().join(",")))
    }
}

#[test]
fn timestamps_count_the_longest_chain_and_the_past_of_each_event() {
    for seed in 0..150 {
        let author = Author::of(seed);
        let block = &author.block;
        let figure = figure("d", block).unwrap_or_else(|mistake| panic!("{block}{mistake:?}"));
        let times: Vec<_> = (0..author.steps.len()).map(|event| author.timestamps(event)).collect();
        let drawn: Vec<_> =
            times.iter().map(|(lamport, vector)| format!("{lamport} {vector}")).collect();
        assert_eq!(drawn_texts(&figure.svg, "run-told"), drawn, "{block}");
        let said = figure
            .sentences
            .iter()
            .filter_map(|sentence| Some(sentence.split_once(" (Lamport timestamp ")?.1));
        let expected =
            times.iter().map(|(lamport, vector)| format!("{lamport}, vector timestamp {vector})"));
        assert!(said.eq(expected), "{block}");
    }
}

/// Returns the data that the script gets for a block.
pub(super) fn asked(block: &str) -> serde_json::Value {
    let form =
        figure("d", block).unwrap_or_else(|mistake| panic!("{block}{mistake:?}")).form.unwrap();
    assert!(!form.contains("run-told") && !form.contains("timestamp "), "{form}");
    serde_json::from_str(&notes::html::attributes(&form, &["data-ask"])[0]).unwrap()
}

#[test]
fn a_form_has_a_field_and_the_causes_of_each_event_but_no_timestamp() {
    for seed in 0..100 {
        let author = Author::of(seed);
        if author.steps.is_empty() {
            continue;
        }
        let clock = ["lamport", "vector"][seed as usize % 2];
        let block = author.block.replace("clocks: both", &format!("ask: {clock}"));
        let data = asked(&block);
        let events = data["events"].as_array().unwrap();
        assert_eq!((data["clock"].as_str(), events.len()), (Some(clock), author.steps.len()));
        let number = |at: usize, key: &str| events[at][key].as_u64().map(|it| it as usize);
        for (at, step) in author.steps.iter().enumerate() {
            let keys = events[at].as_object().unwrap().keys().map(String::as_str);
            assert_eq!(
                keys.collect::<BTreeSet<_>>(),
                ["left", "node", "says", "sent", "width", "y"].into()
            );
            let before = (0..at).rfind(|&other| number(other, "node") == Some(step.node));
            assert_eq!(number(at, "node"), Some(step.node), "{block}");
            assert_eq!(
                before.into_iter().chain(number(at, "sent")).collect::<Vec<_>>(),
                step.causes,
                "{block}"
            );
            let above = at.checked_sub(1).and_then(|above| number(above, "y")).unwrap_or_default();
            assert!(number(at, "y") > Some(above + 20), "a field needs 20 pixels: {block}");
        }
    }
}

#[test]
fn markup_in_a_label_reaches_the_script_as_text() {
    let label = "</template>'&amp;\"";
    assert_eq!(
        asked(&format!("Ask: Lamport\nA: {label}"))["events"][0]["says"],
        format!("A: {label}")
    );
}

#[test]
fn every_label_is_inside_the_picture_and_covers_no_other() {
    for seed in 0..100 {
        let block = Author::of(seed).block.replace(": m", ": a rather long label, m");
        let layout = super::wording_tests::sketched(&block).layout();
        assert_eq!(layout.left_out, 0, "{block}");
        for (index, label) in layout.labels.iter().enumerate() {
            let (left, right, top, bottom) = label.place.room.bounds();
            assert!(
                left >= 0 && right <= layout.width && top >= 0 && bottom <= layout.height,
                "{block}{label:?}"
            );
            let covered =
                layout.labels[..index].iter().find(|it| it.place.room.overlaps(&label.place.room));
            assert_eq!(covered, None, "{block}{label:?}");
        }
        assert!(layout.marks.is_sorted_by(|a, b| a.at.y < b.at.y), "{block}");
    }
}

#[test]
fn sends_and_receipts_do_not_look_like_timers() {
    let svg = figure("d", "A -> B: m1\nB crashes").unwrap().svg;
    assert!(svg.contains("run-head") && svg.contains("run-crash"), "{svg}");
    assert!(!svg.contains("run-tick"), "{svg}");
}

#[test]
fn different_ways_to_write_a_run_mean_the_same() {
    let same = [
        [
            "A sends m to B\nB receives m",
            "\u{feff}A\tSENDS  m to B # why\n// then\nB receives m from A \r\n",
            "A->B:m",
            "A → B：\"m\"",
        ],
        ["A sends m to B\nm is lost", "A -x B: m", "A -> B: m (lost)", "A sends m to B (lost)"],
        [
            "A sends m to B and C",
            "nodes: A B C\nA broadcasts m",
            "A sends m to all\nNodes: A, B, C",
            "A sends m to B, \"C\"",
        ],
    ];
    for blocks in same {
        blocks.iter().for_each(|block| assert_eq!(words(block), words(blocks[0]), "{block}"));
    }
}

#[test]
fn keywords_in_labels_and_debug_output_are_plain_text() {
    let labels = [
        "Ack",
        "msg: First(Some(1))",
        "go to bed",
        "letter from A",
        "A -> B: x",
        "it is lost",
        "a # b",
    ];
    for label in labels {
        let block = format!(
            "A -> B: {label}\nB: {label}\nB sends \"{label}\" to A\nA receives \"{label}\" from B"
        );
        let (svg, shown) = (figure("d", &block).unwrap().svg, label.replace('>', "&gt;"));
        assert_eq!(drawn_texts(&svg, "run-packet\""), [shown.as_str(); 2]);
        assert_eq!(drawn_texts(&svg, "run-asked"), [shown]);
    }
    assert_eq!(
        words("A sends go to bed to B\nB receives go to bed")[1],
        "B receives \"go to bed\" from A"
    );
}

#[test]
fn nodes_stand_as_listed_or_sorted_or_as_they_appear() {
    let columns = |block| drawn_texts(&figure("d", block).unwrap().svg, "run-name");
    assert_eq!(columns("nodes: C, idle, A\nA -> C: m"), ["C", "idle", "A"]);
    assert_eq!(columns("C -> A: m\nB: x"), ["A", "B", "C"]);
    assert_eq!(columns("P10 -> P2: m"), ["P2", "P10"]);
    assert_eq!(columns("web -> db: m"), ["web", "db"]);
}

#[test]
fn a_message_that_does_not_arrive_says_why() {
    let said = words("B crashes\nA -> B: x\nA sends y to B");
    assert_eq!(
        [&said[2], &said[4]],
        ["x from A to B is lost, because B is down", "y from A to B is still in flight"]
    );
}

#[test]
fn a_mistake_has_its_line_and_says_what_to_write() {
    assert_refused(
        figure,
        &[
            ("", 0, "`A -> B: m1`"),
            ("\nA send m to B", 2, "`A sends m1 to B`"),
            ("A sends m", 1, "`A sends m to B`"),
            ("B receives m\nA sends m to B", 1, "`A sends m to B` before"),
            ("A sends m to B\nC receives m", 2, "in flight to C"),
            ("A -> B: m\nB receives m", 2, "already been received"),
            ("A sends m to C\nB sends m to C\nC receives m", 3, "`C receives m from A`"),
            ("A sends m to B, C\nm is lost", 2, "`m from A to B is lost`"),
            ("A crashes\nA -> B: m", 2, "`A recovers`"),
            ("A recovers", 1, "`A crashes`"),
            ("nodes: A, B\nA -> C: m", 2, "add it to `nodes:`"),
            ("A -> B: m\nb: x", 2, "write `B`"),
            ("B <-> A: m", 1, "`A -> B: m1`"),
            ("clocks: matrix\nA: x", 1, "`clocks: vector`"),
            ("clcoks: vector\nA: x", 1, "`clocks: vector`"),
            ("clocks: vector\nclocks: lamport", 2, "twice"),
            ("A: x\nask: both", 2, "`ask: lamport` or `ask: vector`"),
            ("ask:\nA: x", 1, "`ask: lamport` or `ask: vector`"),
            ("aks: vector\nA: x", 1, "`ask: vector`"),
            ("clocks: vector\nask: vector\nA: x", 2, "remove `clocks:` or `ask:`"),
            ("ask: vector\nA crashes", 1, "no event has a timestamp"),
        ],
    );
}

#[test]
fn a_block_at_the_limits_is_drawn_and_one_beyond_them_is_refused() {
    let arrows = |count| {
        (0..count)
            .map(|n| format!("P{} -> P{}: m{n}\n", n % 12, (n * 5 + 3) % 12))
            .collect::<String>()
    };
    let label = |length| format!("A: {}", "é".repeat(length));
    assert_eq!(words(&format!("clocks: both\n{}", arrows(100))).len(), 200);
    assert_eq!(words(&label(60)).len(), 1);
    assert_refused(
        figure,
        &[
            (&arrows(101), 101, "at most 200 events and 100 arrows"),
            (&(arrows(12) + "P12: x"), 13, "at most 12 nodes"),
            (&label(61), 1, "at most 60 characters"),
            (&"#".repeat(20_001), 0, "at most 20000 bytes"),
        ],
    );
}

#[test]
fn the_diagrams_of_exercises_10_and_12_agree_with_their_programs() {
    let lesson = "ch04-broadcast/4.1-logical-time.md";
    for number in [10, 12] {
        let (blocks, printed) = exercise(lesson, number);
        // Such as `B Receives m1  2`, or the same with `[1, 1, 0, 0]`.
        let printed = printed.replace(", ", ",").replace('[', "⟨").replace(']', "⟩");
        let rows = printed.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
        let mut rows: Vec<_> =
            rows.filter(|row| matches!(row[..], [_, "Sends" | "Receives", _, _])).collect();
        assert_eq!(rows.len(), 18);
        let start = |row: &[&str]| format!("{} {} {} ", row[0], row[1].to_lowercase(), row[2]);
        // The program and a diagram may list concurrent events in different orders.
        let by_time = words(&blocks[0]);
        rows.sort_by_key(|row| by_time.iter().position(|it| it.starts_with(&start(row))));
        for block in &blocks {
            let said = words(block);
            assert_eq!(said.len(), rows.len());
            for (sentence, row) in said.iter().zip(&rows) {
                assert!(sentence.starts_with(&start(row)), "{sentence}");
            }
        }
        let stamps = |block: &String| drawn_texts(&figure("d", block).unwrap().svg, "run-told");
        let (solution, questions) = blocks.split_last().unwrap();
        assert_eq!(stamps(solution), rows.iter().map(|row| row[3]).collect::<Vec<_>>());
        assert!(questions.iter().all(|question| stamps(question).is_empty()));
    }
}
