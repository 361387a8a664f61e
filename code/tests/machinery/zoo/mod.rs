//! The smallest run of each mutant, drawn in `src/zoo/runs/MUTANT.svg` for the pages of the zoo.
//! Readers guess the mistake there, so the figure states only the guarantee and how the run breaks
//! it. Some runs are also on the pages of their algorithms, together with the mistake:
//! `golden/zoo-MUTANT.html`. The pages take the texts of all riddles from `golden/zoo-riddles.jsonl`.

mod clearer;
mod evidence;
mod excerpt;
mod marks;
mod showing;
mod stories;
mod topics;

use distsys::draw::annotations::Annotations;
use distsys::draw::explanation::with_nodes;
use distsys::draw::{Style, boxed};
use distsys::node::{MILLIS, NodeId};
use distsys::scenarios::{Report, Scenario};
use distsys::sim::What;
use excerpt::Excerpt;
use rayon::prelude::*;
use serde::Serialize;
use std::collections::BTreeSet;
use tests::strict::Strict;
use tests::{golden, mutants};
use zoo::{Mutant, TOPICS, Topic};

/// Folder of the figures, relative to that of the golden files.
const RUNS: &str = "../../../src/zoo/runs";
/// Folder of the figures that give a solution away, which must not be below `src/`. A figure that
/// is moved there stays there.
const OF_SOLUTIONS: &str = "zoo-of-solutions";

/// The widths of a riddle's box on a laptop, and on a phone of 360 pixels.
const WIDTHS: (i32, i32) = (720, 354);

/// Mutants of whose long runs a lesson shows only the end, from this millisecond on.
const CROPPED: [(&str, u64); 2] =
    [("raft-reads-without-waiting", 1_830), ("raft-vote-in-memory", 490)];
/// Mutants of whose runs a lesson shows only the beginning, up to this millisecond.
const ENDED: [(&str, u64); 4] = [
    ("ntp-forgets-the-servers-work", 110),
    ("entropy-removed-for-good", 530),
    ("last-writer-no-name", 11),
    ("quorum-write-one", 26),
];

/// The texts that stand above a mutant's figure.
#[derive(Serialize)]
struct Riddle {
    guarantee: &'static str,
    mutant: &'static str,
    /// How the run breaks the guarantee.
    outcome: String,
    /// Title of the algorithm.
    scenario: &'static str,
}

/// The runs come from the golden files of the topics.
#[test]
fn the_smallest_run_of_each_mutant_is_drawn() {
    let mut riddles: Vec<Riddle> = TOPICS.par_iter().flat_map_iter(each_is_drawn).collect();
    riddles.sort_by_key(|riddle| riddle.mutant);
    let line = |riddle: &Riddle| serde_json::to_string(riddle).expect("it is plain data") + "\n";
    golden::check("zoo-riddles.jsonl", &riddles.iter().map(line).collect::<String>());
}

#[test]
fn each_mutant_has_one_picture_and_there_are_no_others() {
    let files = |folder| std::fs::read_dir(golden::path(folder)).expect("it is there").flatten();
    let mut missing: BTreeSet<_> = zoo::mutants().map(|it| format!("{}.svg", it.name)).collect();
    for file in files(RUNS).chain(files(OF_SOLUTIONS)) {
        let is_expected = missing.remove(&*file.file_name().to_string_lossy());
        assert!(is_expected, "{} is of no mutant, or exists twice", file.path().display());
    }
    // Another test is then drawing the pictures of new mutants.
    let is_blessed = std::env::var_os("BLESS").is_some();
    assert!(missing.is_empty() || is_blessed, "run `cargo book bless` to draw these: {missing:?}");
}

fn each_is_drawn(topic: &Topic) -> Vec<Riddle> {
    let mut riddles = Vec::new();
    for (mutant, run) in topic.mutants.iter().zip(mutants::smallest_runs(topic)) {
        let report =
            run.strict_report(&mutant.scenario().expect("it is built")).expect("it can be run");
        let original = mutants::scenario(mutant.scenario);
        let (part, what_came) = violation(&report, mutant.breaks, &original.style);
        let guarantee = original.promises.iter().find(|guarantee| guarantee.name == mutant.breaks);
        let riddle = Riddle {
            guarantee: guarantee.expect("the original guarantees it").says,
            mutant: mutant.name,
            outcome: format!(
                "{}.{}",
                with_nodes(&what_came, &report.trace, &original.style),
                part.left_out
            ),
            scenario: original.title,
        };
        let picture = picture(&riddle, &original, &part);
        let violation = report.breaks(mutant.breaks).expect("it breaks the guarantee");
        let faults = showing::misleading(&picture, &report.trace, violation);
        assert!(faults.is_empty(), "{}: {faults:?}", mutant.name);
        riddles.push(riddle);
        let [usual, moved] = [RUNS, OF_SOLUTIONS].map(|it| format!("{it}/{}.svg", mutant.name));
        golden::check(if golden::path(&moved).exists() { &moved } else { &usual }, &picture);
        let name = format!("zoo-{}", mutant.name);
        if golden::is_shown(&format!("{name}.html")) {
            let report = clearer::report(mutant, &run).unwrap_or(report);
            golden::check(&format!("{name}.html"), &for_lesson(&name, mutant, &original, &report));
        }
    }
    riddles
}

/// Returns the figure for a lesson, whose caption names the bug.
fn for_lesson(id: &str, mutant: &Mutant, original: &Scenario, report: &Report) -> String {
    let (mut part, what_came) = violation(report, mutant.breaks, &original.style);
    // The figure has no column for a client.
    let what_came = match what_came.split_once(" by client ") {
        Some((start, end)) => start.to_owned() + end.trim_start_matches(char::is_numeric),
        None => what_came,
    };
    let mut style = style(original, &part);
    if let Some((_, from)) = CROPPED.iter().find(|it| it.0 == mutant.name) {
        style.only =
            &golden::during(&part.shown.trace, &(*from..=u64::MAX)) | &part.shown.records();
        part.left_out = " Earlier events are not shown.";
    }
    if let Some((_, end)) = ENDED.iter().find(|it| it.0 == mutant.name) {
        part.shown.trace.records.retain(|record| record.at / MILLIS <= *end);
        part.left_out = " Later events are not shown.";
    }
    match mutant.name {
        "oral-any-name" => {
            send_as_forged(&mut part);
            (style.label, style.only) = (with_claimed_sender, heard_by_b(&part));
        }
        "framing-one-message-a-piece" => style.show.choices = false,
        _ => {}
    }
    let story = stories::of(mutant.name).map_or(capitalised(&what_came) + ".", str::to_owned);
    let (story, annotations) = if ABOUT_TIME.contains(&mutant.name) {
        (story, Annotations::new().with_axis())
    } else {
        (without_time(&story), marks::of(mutant.name, &part.shown.trace, &mut style))
    };
    let caption = format!("{}. {story}{}", capitalised(mutant.bug), part.left_out);
    annotations.figure(id, &caption, &part.shown.trace, &style)
}

/// The mutants whose figures need the axis of milliseconds.
const ABOUT_TIME: [&str; 5] = [
    "commit-half-the-wait",
    "detector-only-the-way",
    "discipline-steps-the-monotonic-clock",
    "ntp-forgets-the-servers-work",
    "snapshot-does-not-wait",
];

/// Removes a phrase such as "at 21 ms" from a sentence.
fn without_time(sentence: &str) -> String {
    let Some((before, after)) = sentence.split_once(" ms") else { return sentence.to_owned() };
    assert!(!after.contains(" ms"), "{sentence:?} has several times");
    let before = before.trim_end_matches(char::is_numeric);
    match (before.strip_suffix(" at "), before.strip_suffix("At ")) {
        (Some(start), _) => format!("{start}{after}"),
        (_, Some(start)) => start.to_owned() + &capitalised(after.trim_start_matches([',', ' '])),
        _ => panic!("{sentence:?} is about time"),
    }
}

/// Lets a traitor send its forgeries itself, where the simulator replaces its honest packets.
fn send_as_forged(part: &mut Excerpt) {
    for record in part.shown.trace.records.clone() {
        let What::Forge { id, packet, .. } = record.what else { continue };
        let mut all = part.shown.trace.records.iter_mut().map(|it| &mut it.what);
        if let Some(send) = all.find(|it| matches!(it, What::Send { id: sent, .. } if *sent == id))
        {
            *send = What::Send { id, packet };
        }
    }
}

/// Returns the records of the generals' run without its timers, and without the reports to other generals than B.
fn heard_by_b(part: &Excerpt) -> BTreeSet<usize> {
    let (commander, b) = (NodeId(0), NodeId(1));
    let is_shown = |&index: &usize| match &part.shown.trace.records[index].what {
        What::Send { id, .. } | What::Receive { id, .. } | What::Lose { id, .. } => {
            id.from == commander || id.to == b
        }
        // The note on C's forgery would stand beside D's genuine report.
        What::Forge { .. } | What::Timeout { .. } => false,
        _ => true,
    };
    (0..part.shown.trace.records.len()).filter(is_shown).collect()
}

/// Returns the part of a run that shows how it breaks a guarantee, and says so in words.
fn violation(report: &Report, broken: &str, style: &Style) -> (Excerpt, String) {
    let part = Excerpt::of(report, broken, style);
    let explanation = &report.breaks(broken).expect("it breaks the guarantee").explanation;
    (part, style.as_drawn(&distsys::draw::explanation::in_words(explanation)))
}

/// Returns the figure, with the guarantee and its violation as the title.
fn picture(riddle: &Riddle, original: &Scenario, part: &Excerpt) -> String {
    let Riddle { scenario, guarantee, outcome, .. } = riddle;
    let title = format!("{scenario}. Guaranteed: {guarantee}. Here: {outcome}");
    // A message may be delivered in the part of the run that is left out. And if the text is about one node, no label may
    // say that another has failed.
    let trace = &part.shown.trace;
    let goes_on = !part.left_out.is_empty() || evidence::named_nodes(trace, outcome).len() == 1;
    let style = Style { title, goes_on, ..style(original, part) };
    boxed::file(trace, &style, part.shown.times(), WIDTHS)
}

/// Returns the style of the scenario's runs, with the violation marked, and with every kind of record that its evidence has.
fn style(original: &Scenario, part: &Excerpt) -> Style {
    let mut style = Style { marked: part.shown.marked.clone(), ..original.style.clone() };
    for index in part.shown.records() {
        match part.shown.trace.records[index].what {
            What::Facts { .. } => {
                style.show.facts = true;
                style.width = style.width.max(60);
            }
            What::Timeout { .. } => style.show.timers = true,
            _ => {}
        }
    }
    style
}

/// Labels a general's report with the sender that it names, which is usually left out because it is the true one.
fn with_claimed_sender(text: &str) -> String {
    let label = (distsys::scenarios::generals::style().label)(text);
    match text.split_once("], plan").and_then(|(path, _)| path.rsplit_once(", ")) {
        Some((_, sender)) if label.contains("said") => format!("from {sender}: {label}"),
        _ => label,
    }
}

fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map_or_default(|c| c.to_uppercase().collect::<String>());
    first + letters.as_str()
}
