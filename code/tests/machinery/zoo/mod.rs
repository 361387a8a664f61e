//! The smallest run of each mutant, drawn in `src/zoo/runs/MUTANT.svg` for the pages of the zoo.
//! Readers guess the mistake there, so the figure states only the guarantee and how the run breaks
//! it. Some runs are also on the pages of their algorithms, together with the mistake:
//! `golden/zoo-MUTANT.html`.

mod excerpt;
mod topics;

use distsys::draw::{Style, figure, svg};
use distsys::scenarios::Scenario;
use distsys::sim::What;
use excerpt::Excerpt;
use rayon::prelude::*;
use std::collections::BTreeSet;
use tests::{golden, mutants};
use zoo::{Mutant, TOPICS, Topic};

/// Folder of the figures, relative to that of the golden files.
const RUNS: &str = "../../../src/zoo/runs";
/// Folder of the figures that give a solution away, which must not be below `src/`. A figure that
/// is moved there stays there.
const OF_SOLUTIONS: &str = "zoo-of-solutions";

/// The runs come from the golden files of the topics.
#[test]
fn the_smallest_run_of_each_mutant_is_drawn() {
    TOPICS.par_iter().for_each(each_is_drawn);
}

#[test]
fn each_mutant_has_one_picture_and_there_are_no_others() {
    let files = |folder| std::fs::read_dir(golden::path(folder)).expect("it is there").flatten();
    let mut missing: BTreeSet<_> = zoo::mutants().map(|it| format!("{}.svg", it.name)).collect();
    for file in files(RUNS).chain(files(OF_SOLUTIONS)) {
        let is_expected = missing.remove(&*file.file_name().to_string_lossy());
        assert!(is_expected, "{} is of no mutant, or exists twice", file.path().display());
    }
    assert!(missing.is_empty(), "these are missing: {missing:?}");
}

fn each_is_drawn(topic: &Topic) {
    for (mutant, run) in topic.mutants.iter().zip(mutants::smallest_runs(topic)) {
        let report = run.report(&mutant.scenario().expect("it is built")).expect("it can be run");
        let original = mutants::scenario(mutant.scenario);
        let part = Excerpt::of(&report, mutant.breaks, &original.style);
        let violation = report.breaks(mutant.breaks).expect("it breaks the guarantee");
        let what_came =
            original.style.as_drawn(&violation.explanation.replace('`', "").replace("\\\"", ""));
        let riddle = riddle(mutant, &original, &part, &what_came);
        let [usual, moved] = [RUNS, OF_SOLUTIONS].map(|it| format!("{it}/{}.svg", mutant.name));
        golden::check(if golden::path(&moved).exists() { &moved } else { &usual }, &riddle);
        let name = format!("zoo-{}", mutant.name);
        if golden::is_shown(&format!("{name}.html")) {
            let [bug, what_came] = [mutant.bug, &what_came].map(capitalised);
            let caption = format!("{bug}. {what_came}.{}", part.left_out);
            let figure = figure(&name, &caption, &part.trace, &style(&original, &part));
            golden::check(&format!("{name}.html"), &figure);
        }
    }
}

/// Returns the figure, with the guarantee and its violation as the title. The texts that show the
/// violation are highlighted.
fn riddle(mutant: &Mutant, original: &Scenario, part: &Excerpt, what_came: &str) -> String {
    let guarantee = original.promises.iter().find(|guarantee| guarantee.name == mutant.breaks);
    let guarantee = guarantee.expect("the original guarantees it").says;
    let scenario = original.title;
    let title = format!("{scenario}. Guaranteed: {guarantee}. Here: {what_came}.{}", part.left_out);
    let picture = svg(&part.trace, &Style { title, ..style(original, part) });
    if part.conflict.is_empty() {
        return picture;
    }
    let conflict = part.conflict.iter().map(|index| format!("[data-index=\"{index}\"]"));
    let conflict = conflict.collect::<Vec<_>>().join(", ");
    let looks = format!(
        ".run-svg text:is({conflict}) {{ fill: var(--run-bad); font-weight: 600; }}\n</style>"
    );
    picture.replacen("</style>", &looks, 1)
}

/// Returns the style of the scenario's runs, with room for the facts that this run keeps.
fn style(original: &Scenario, part: &Excerpt) -> Style {
    let mut style = original.style.clone();
    let is_fact = |&index: &usize| matches!(part.trace.records[index].what, What::Facts { .. });
    if part.conflict.iter().any(is_fact) {
        style.show.facts = true;
        style.width = style.width.max(60);
    }
    style
}

fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|c| c.to_uppercase().collect::<String>()).unwrap_or_default();
    first + letters.as_str()
}
