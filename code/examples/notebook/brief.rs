//! The output of an exercise without `--full`: at most 80 lines, with the conclusion last.

use crate::show::smaller;
use crate::{Options, Scene, colour_wanted, full, is_bad};
use distsys::draw::{Layers, Style, terminal_lines};
use distsys::scenarios::{Report, RunVerdict, Scenario};
use distsys::sim::What;
use distsys::spec::Kind;
use std::collections::BTreeSet;

/// The greatest number of lines that an exercise prints.
const LINES: usize = 80;
/// The width at which a conclusion is wrapped.
const WIDTH: usize = 100;
/// The number of records after a violation that a diagram considers, because some runs go on and on.
const AFTER: usize = 2_000;

/// The point that an exercise makes with its scenes.
pub struct Point<'a> {
    /// The number of the scene that makes it, from 1. A scene that goes wrong is shown in its place.
    pub scene: usize,
    /// Whether the point is a violation. Otherwise, `explain` is asked only about a run that keeps its guarantees.
    pub is_violation: bool,
    /// Explains the run that is shown.
    pub explain: &'a dyn Fn(&Report) -> Explanation,
}

/// An exercise's explanation of a run.
#[derive(Default)]
pub struct Explanation {
    /// The records to draw; all if it is empty. A diagram that does not fit is left out.
    pub only: BTreeSet<usize>,
    /// The text below the diagram, in whole lines.
    pub table: String,
    /// The conclusion, in one or two sentences.
    pub conclusion: String,
}

/// Prints the conclusion, unless `--full` was given.
pub fn conclude(conclusion: &str) {
    if !full() {
        print!("\n{}", wrapped(conclusion));
    }
}

/// Like [`conclude`], after a line that says what `--full` adds.
pub fn conclude_without(left_out: &str, conclusion: &str) {
    if !full() {
        print!("{}", ending(left_out, conclusion));
    }
}

fn ending(left_out: &str, conclusion: &str) -> String {
    format!("\n--full prints everything, including {left_out}.\n\n{}", wrapped(conclusion))
}

fn wrapped(conclusion: &str) -> String {
    let (mut text, mut line) = (String::new(), String::from("Conclusion:"));
    for word in conclusion.split_whitespace() {
        if line.chars().count() + word.chars().count() >= WIDTH {
            text += &(std::mem::take(&mut line) + "\n");
        } else {
            line.push(' ');
        }
        line += word;
    }
    text + &line + "\n"
}

/// Joins words as a sentence does: `a, b and c`.
pub fn listed(words: &[impl ToString]) -> String {
    let words: Vec<_> = words.iter().map(ToString::to_string).collect();
    match words.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => words.concat(),
    }
}

/// Prints one of the scenes that were played, and a line for each of the others.
pub(crate) fn print(
    scenario: &Scenario,
    played: &[(Scene, Report)],
    verdicts: &[RunVerdict],
    options: &Options,
    point: Option<&Point>,
) -> Result<(), String> {
    let usual = point.map_or(0, |point| point.scene - 1).min(played.len() - 1);
    let chosen = played.iter().position(|(_, report)| is_bad(report)).unwrap_or(usual);
    let (scene, report) = &played[chosen];
    let is_hunted = options.mutant.is_some() && options.seed.is_none() && options.replay.is_none();
    let mut heading = match options.scene.or((played.len() > 1).then_some(chosen + 1)) {
        Some(number) => format!("Scene {number}: {}\n", scene.title),
        None if is_hunted => format!("The bug: {}\n", scene.title),
        None => format!("{}\n", scene.title),
    };
    let mut report = report.clone();
    if let Some((name, smaller)) = smaller(scenario, &verdicts[chosen], &report, options)? {
        heading += &format!("This run breaks {name}.\n");
        report = smaller;
    }
    let point = point.filter(|it| options.mutant.is_none() && it.is_violation == is_bad(&report));
    let explanation = point.map(|point| (point.explain)(&report));
    let (excuses, others) = (verdicts[chosen].excuses_as_text(), others(played, chosen));
    let below = below_diagram(&report, explanation.as_ref(), options, &excuses, &others);
    // The exercise may have printed a title, and a blank line comes before the diagram.
    let room = LINES.saturating_sub(3 + heading.lines().count() + below.lines().count());
    let layers = if scenario.style.layers == Layers::All { Layers::All } else { Layers::Packets };
    let style = Style { layers, ..scenario.style.clone() };
    let lines = match explanation.filter(|_| !is_bad(&report)) {
        Some(Explanation { only, .. }) => diagram(&report, &Style { only, ..style }),
        None => cropped(&report, &style, room),
    };
    print!("{heading}");
    if lines.len() <= room {
        println!("\n{}", lines.join("\n"));
    }
    print!("{below}");
    Ok(())
}

/// Returns a line for each scene that is not shown.
fn others(played: &[(Scene, Report)], chosen: usize) -> String {
    let others = (1..).zip(played).filter(|(number, _)| *number != chosen + 1);
    let line = |(number, (scene, report)): (usize, &(Scene, Report))| {
        let verdict = if is_bad(report) { "also fails" } else { "satisfies every guarantee" };
        format!("--scene {number} ({}) {verdict}.\n", scene.title)
    };
    others.map(line).collect()
}

/// Returns all that follows the diagram, down to the conclusion.
fn below_diagram(
    report: &Report,
    explanation: Option<&Explanation>,
    options: &Options,
    excuses: &str,
    others: &str,
) -> String {
    let mut verdicts = verdicts(report);
    if !is_bad(report) {
        verdicts += excuses;
    }
    if options.faults.is_some() {
        verdicts.extend(report.marks_as_text().map(|line| line + "\n"));
    }
    let table = explanation.map_or("", |it| &it.table);
    let parts =
        if is_bad(report) { [&verdicts, table, others] } else { [table, &verdicts, others] };
    let parts = parts.iter().filter(|part| !part.is_empty());
    let text = parts.fold(String::new(), |text, part| text + "\n" + part);
    let conclusion =
        explanation.map_or_else(|| outcome(report, options, excuses), |it| it.conclusion.clone());
    text + &ending("the packets of all layers", &conclusion)
}

/// Returns the guarantees that were broken, or all of them if the run went well.
fn verdicts(report: &Report) -> String {
    let mut text = String::new();
    for (guarantee, violation) in &report.verdicts {
        match violation {
            Some(violation) => {
                text += &format!("BROKEN  {}: {}\n", guarantee.name, guarantee.says);
                text += &format!("        {}\n", violation.explanation);
            }
            None if is_bad(report) => {}
            None => text += &format!("holds   {}\n", guarantee.says),
        }
    }
    text.extend(report.undecided.iter().map(|(it, _)| format!("unknown {}\n", it.says)));
    text.extend(report.error.iter().map(|error| format!("ERROR   {error}\n")));
    text
}

/// Returns the conclusion about a run that the exercise does not explain.
fn outcome(report: &Report, options: &Options, excuses: &str) -> String {
    let subject = if options.mutant.is_some() { "The broken variant" } else { "This run" };
    let mut text = match (report.broken(), &report.error) {
        (Some((guarantee, _)), _) => {
            format!("{subject} violates the guarantee \u{201c}{}\u{201d}.", guarantee.says)
        }
        (None, Some(_)) => "This run cannot be finished.".to_owned(),
        (None, None) if !excuses.is_empty() => {
            format!("{subject} satisfies every guarantee that applies to it.")
        }
        (None, None) if options.mutant.is_some() => MUTANT_SURVIVES.to_owned(),
        (None, None) => "This run satisfies every guarantee.".to_owned(),
    };
    if !report.promised && is_bad(report) {
        text += " The faults of the run are outside the algorithm's model, so its guarantees do not apply.";
    }
    text
}

/// The conclusion if `--zoo` and `--seed` were given, and nothing went wrong.
pub const MUTANT_SURVIVES: &str = "The broken variant satisfies every guarantee with this seed. Without --seed, the \
                                   program searches for a run in which it fails.";

/// Draws the top layer of the run, and points at the events that show a violation.
fn diagram(report: &Report, style: &Style) -> Vec<String> {
    let violation = violation(report);
    let mut trace = report.trace.clone();
    trace.records.truncate(violation.last().unwrap_or(&0) + AFTER);
    let drawn = terminal_lines(&trace, colour_wanted(), style);
    let marked = |(record, line): (usize, String)| {
        if violation.contains(&record) { line + "   ◀ see BROKEN below" } else { line }
    };
    let mut lines = vec![drawn.header];
    lines.extend(drawn.events.into_iter().map(marked));
    if !style.only.is_empty() || trace.records.len() < report.trace.records.len() {
        lines.push("(Some events are left out.)".to_owned());
    }
    lines
}

fn violation(report: &Report) -> BTreeSet<usize> {
    let records = report.broken().into_iter().flat_map(|(_, violation)| &violation.records);
    records.map(|&record| record as usize).collect()
}

/// Draws as much of the run as fits into `room` lines: first the violation, then the requests, deliveries and crashes,
/// and then the packets nearest to the violation.
fn cropped(report: &Report, style: &Style, room: usize) -> Vec<String> {
    let whole = diagram(report, style);
    if whole.len() <= room {
        return whole;
    }
    let (records, violation) = (&report.trace.records, violation(report));
    let last = violation.last().copied().unwrap_or(0);
    // Later events cannot explain a violation of safety.
    let is_safety = report.broken().is_some_and(|(guarantee, _)| guarantee.kind == Kind::Safety);
    let end = if is_safety && !violation.is_empty() { last + 1 } else { last + AFTER };
    let mut ranked: Vec<usize> = (0..end.min(records.len())).collect();
    ranked.sort_by_key(|&record| {
        let is_major = matches!(
            records[record].what,
            What::Request { .. } | What::Deliver { .. } | What::Crash { .. } | What::Recover
        );
        (!violation.contains(&record), !is_major, record.abs_diff(last))
    });
    let of_first = |number: usize| {
        let only = ranked[..number].iter().copied().collect();
        diagram(report, &Style { only, ..style.clone() })
    };
    let numbers: Vec<usize> = (1..=ranked.len()).collect();
    of_first(numbers.partition_point(|&number| of_first(number).len() <= room))
}
