//! Every picture of the zoo shows its failure. This reads only the pictures and the verdicts, and shares no code with what draws them.

use distsys::node::{MILLIS, NodeId};
use distsys::sim::{Record, Text, Trace, What};
use distsys::spec::Violation;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use tests::golden;

/// The greatest distance in pixels between a ring and the time that belongs to it. An event's effects stand below it.
const NEAR: f64 = 70.0;

/// Returns the texts of a picture that have this class, each with its height.
fn texts<'a>(svg: &'a str, class: &str) -> Vec<(f64, &'a str)> {
    let elements = svg.lines().filter_map(|line| line.strip_prefix("<text ")?.split_once('>'));
    let chosen = elements.filter(|(attributes, _)| attributes.contains(class));
    let read = |(attributes, rest): (&str, &'a str)| {
        (number(attributes, " y").unwrap_or_default(), rest.trim_end_matches("</text>"))
    };
    chosen.map(read).collect()
}

fn number(attributes: &str, name: &str) -> Option<f64> {
    let (_, rest) = attributes.split_once(&format!("{name}=\""))?;
    rest.split_once('"')?.0.parse().ok()
}

/// Returns the times on the axis in milliseconds, each with its height. A late one has its minutes on a line above it.
fn ticks(svg: &str) -> Vec<(f64, f64)> {
    let (mut ticks, mut minutes) = (Vec::new(), 0.0);
    for (y, text) in texts(svg, "run-time") {
        match text.split(' ').collect::<Vec<_>>()[..] {
            [count, _] | [count] if count.starts_with('+') => {}
            [count, "min"] => minutes = count.parse().unwrap(),
            [count, "s"] => {
                ticks.push((y, 1000.0 * (60.0 * minutes + count.parse::<f64>().unwrap())));
            }
            [count] => ticks.extend(count.parse().ok().map(|millis| (y, millis))),
            _ => {}
        }
    }
    ticks
}

/// Returns what a layout fails to show of the outcome that stands above it.
fn faults(svg: &str, outcome: &str) -> Vec<String> {
    let mut faults = Vec::new();
    let rings = svg.lines().filter(|line| line.contains("class=\"run-violation\""));
    let rings: Vec<f64> = rings.filter_map(|line| number(line, "cy")).collect();
    if rings.is_empty() {
        faults.push("no event has a ring".to_owned());
    }
    if texts(svg, "run-fault").is_empty() {
        faults.push("no words are red".to_owned());
    }
    let moments = outcome.split("at ").skip(1).filter_map(|rest| rest.split_once(" ms"));
    let moments: Vec<f64> = moments.filter_map(|(millis, _)| millis.parse().ok()).collect();
    let mut heights = Vec::new();
    for time in moments {
        let own = ticks(svg).into_iter().filter(|(_, tick)| (tick - time).abs() <= 0.5);
        let own: Vec<f64> = own.map(|(y, _)| y).collect();
        if own.is_empty() {
            faults.push(format!("the axis lacks {time} ms"));
        }
        // A crash is a fault, and not the failure.
        if !outcome.contains(&format!("crashed at {time} ms")) {
            heights.extend(own);
        }
    }
    let has_ring = |y: f64| rings.iter().any(|ring| (-8.0..NEAR).contains(&(ring - y)));
    if !heights.is_empty() && !heights.into_iter().any(has_ring) {
        faults.push("no ring is at a time that the text names".to_owned());
    }
    faults
}

/// Returns the sentences of a picture by their numbers, each with its time in milliseconds.
fn sentences(svg: &str) -> BTreeMap<&str, (f64, &str)> {
    let words = svg.split(['<', '>']).skip_while(|part| *part != "metadata").nth(1).unwrap();
    let mut sentences = BTreeMap::new();
    for (index, sentence) in words.lines().filter_map(|line| line.split_once(' ')) {
        if let Some((millis, event)) = sentence.split_once(" ms: ") {
            sentences.insert(index, (millis.parse().unwrap(), event));
        }
    }
    sentences
}

/// Returns the numbers of the events that the elements with this beginning stand for.
fn indexes<'a>(svg: &'a str, beginning: &str) -> Vec<Option<&'a str>> {
    let elements = svg.lines().filter(|line| line.starts_with(beginning));
    elements.map(|line| Some(line.split_once("data-index=\"")?.1.split_once('"')?.0)).collect()
}

/// Returns what is red in a picture although it is no violation, and what the picture lacks of the verdict and of the faults.
pub(super) fn misleading(svg: &str, trace: &Trace<Text>, violation: &Violation) -> Vec<String> {
    let (mut faults, told) = (Vec::new(), sentences(svg));
    let sentence = |index: Option<&str>| told.get(index?).copied();
    let red: Vec<_> = indexes(svg, "<text class=\"run-fault").into_iter().map(sentence).collect();
    let is_request = |event: &str| event.contains(" is asked ") || event.contains(" the request ");
    let has_result = red.iter().flatten().any(|(_, event)| !is_request(event));
    for (_, event) in red.iter().map(|red| red.unwrap_or((0.0, "a cut"))) {
        let is_fault = ["a cut", " crashes", " traitor"].iter().any(|word| event.contains(word));
        if is_fault || has_result && is_request(event) {
            faults.push(format!("this is red: {event}"));
        }
    }
    if ["crash", "cut", "cross"].iter().any(|sign| svg.contains(&format!("\"run-{sign}\""))) {
        faults.push("the sign of a fault is red".to_owned());
    }
    if indexes(svg, "<g class=\"run-mark").into_iter().any(|index| sentence(index).is_none()) {
        faults.push("a step has no sentence".to_owned());
    }

    // A sentence rounds its time.
    let is_told = |at: u64, word: &str| {
        let is_then = |millis: f64| (millis - at as f64 / MILLIS as f64).abs() <= 0.5;
        told.values().any(|&(millis, event)| is_then(millis) && event.contains(word))
    };
    for record in violation.records.iter().map(|&index| &trace.records[index as usize]) {
        if !is_told(record.at, "") {
            faults.push(format!("the verdict's event at {} ns is missing", record.at));
        }
    }
    let failure = red.iter().flatten().map(|&(millis, _)| millis).fold(0.0, f64::max);
    for (node, at, word) in faults_in_force(trace, failure) {
        if !is_told(at, word) {
            faults.push(format!("it is not shown that {node} {word}"));
        }
    }
    faults
}

/// Returns each fault that lasts until this time in milliseconds: its node, its start, and how a sentence calls it.
fn faults_in_force(trace: &Trace<Text>, millis: f64) -> Vec<(NodeId, u64, &'static str)> {
    let mut in_force = BTreeMap::new();
    for record in trace.records.iter().filter(|it| (it.at as f64) < (millis - 0.5) * MILLIS as f64)
    {
        match record.what {
            What::Crash { .. } => in_force.insert((record.node, None), (record.at, "crashes")),
            What::Pause => in_force.insert((record.node, None), (record.at, "pauses")),
            What::Cut { to } => in_force.insert((record.node, Some(to)), (record.at, "is cut")),
            What::Recover | What::Resume => in_force.remove(&(record.node, None)),
            What::Heal { to } => in_force.remove(&(record.node, Some(to))),
            _ => None,
        };
    }
    in_force.into_iter().map(|((node, _), (at, word))| (node, at, word)).collect()
}

/// Returns the outcome of each mutant, and its layouts: one for a laptop, and unless that fits, one for a phone.
fn pictures() -> Vec<(String, String, Vec<String>)> {
    let riddles = fs::read_to_string(golden::path("zoo-riddles.jsonl")).unwrap();
    let read = |line: &str| {
        let riddle: Value = serde_json::from_str(line).unwrap();
        let [mutant, outcome] =
            ["mutant", "outcome"].map(|it| riddle[it].as_str().unwrap().to_owned());
        let file = |folder| fs::read_to_string(golden::path(&format!("{folder}/{mutant}.svg")));
        let file = file(super::RUNS).or_else(|_| file(super::OF_SOLUTIONS)).unwrap();
        let layouts = file.split("<svg ").skip(1).map(str::to_owned).collect();
        (mutant, outcome, layouts)
    };
    riddles.lines().map(read).collect()
}

#[test]
fn each_picture_marks_its_failure_at_the_time_that_its_text_names() {
    // Another test is then drawing the pictures.
    if std::env::var_os("BLESS").is_some() {
        return;
    }
    let (pictures, mut all) = (pictures(), Vec::new());
    for (mutant, outcome, layouts) in &pictures {
        let found = layouts.iter().flat_map(|layout| faults(layout, outcome));
        all.extend(found.map(|fault| format!("{mutant}: {fault}")));
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
    assert_eq!(pictures.len(), zoo::mutants().count());
    let layouts: usize = pictures.iter().map(|(_, _, layouts)| layouts.len()).sum();
    println!("{} pictures in {layouts} layouts show their failure", pictures.len());
}

#[test]
fn a_red_fault_a_hidden_crash_and_a_missing_event_are_noticed() {
    let record = |millis, what| Record { at: millis * MILLIS, node: NodeId(0), cause: None, what };
    let records = vec![record(1, What::Pause), record(5, What::Start), record(9, What::Start)];
    let trace = Trace { version: 1, nodes: 1, records };
    let violation = Violation { explanation: String::new(), records: vec![1, 2] };
    let svg = "<text class=\"run-fault\" data-index=\"2\">deliver</text>\n\
        <g class=\"run-mark\" data-index=\"0\">\n<path class=\"run-crash run-plain\"/>\n\
        <metadata>\n0 1 ms: A pauses\n1 5 ms: A is asked to send\n2 9 ms: A delivers\n</metadata>";
    assert_eq!(misleading(svg, &trace, &violation), [""; 0]);
    for (old, new, fault) in [
        ("A delivers", "A crashes", "this is red: A crashes"),
        (" run-plain", "", "the sign of a fault is red"),
        ("A pauses", "A sends", "it is not shown that A pauses"),
        ("1 5 ms", "1 7 ms", "the verdict's event at 5000000 ns is missing"),
        ("\n0 1 ms", "\n7 1 ms", "a step has no sentence"),
    ] {
        assert_eq!(misleading(&svg.replace(old, new), &trace, &violation), [fault]);
    }
}

#[test]
fn a_picture_without_its_failure_is_noticed() {
    let svg = "<text class=\"run-time\" x=\"9\" y=\"70\">31</text>\n\
        <text class=\"run-fault\" x=\"90\" y=\"70\">commit</text>\n\
        <circle class=\"run-violation\" cx=\"80\" cy=\"66\" r=\"12\"/>\n";
    let outcome = "at 31 ms, node A commits.";
    assert_eq!(faults(svg, outcome), [""; 0]);
    for (old, new, fault) in [
        ("run-fault", "run-told", "no words are red"),
        (">31<", ">21<", "the axis lacks 31 ms"),
        ("cy=\"66", "cy=\"400", "no ring is at a time that the text names"),
        ("run-violation", "run-back", "no event has a ring"),
    ] {
        assert_eq!(faults(&svg.replace(old, new), outcome)[0], fault);
    }
}
