//! Each requirement in a project's README has a check, and a mistake that fails it. `requirements.txt` lists them.
//!
//! `ONLY=part-of-name` selects the mistakes to grade.

use crate::shortcuts::Candidate;
use crate::verdicts::graded;
use distsys::raft::{ELECTION, HEARTBEAT};
use distsys::scenarios::Scenario;
use grader::{Failure, Why, judged, watched};
use solutions::SOLUTIONS;
use std::collections::BTreeSet;
use templates::{Judged, Step, TEMPLATES, Template};
use zoo::Topic;

/// A row of the table, for one project.
struct Row {
    project: &'static str,
    quote: &'static str,
    guarantee: &'static str,
    mistake: &'static str,
}

fn read(path: &str) -> String {
    let text = std::fs::read_to_string(format!("{}/{path}", shell::package_folder().display()));
    text.expect(path).replace("\r\n", "\n")
}

fn rows() -> Vec<Row> {
    let (mut rows, mut projects) = (Vec::new(), Vec::new());
    for line in read("requirements.txt").leak().lines() {
        if let Some(names) = line.strip_prefix("= ") {
            projects = names.split(' ').collect();
        } else if let [quote, guarantee, mistakes] = line.split(" | ").collect::<Vec<_>>()[..] {
            assert_eq!(mistakes.split(' ').count(), projects.len(), "one for each project: {line}");
            let pairs = projects.iter().zip(mistakes.split(' '));
            rows.extend(pairs.map(|(project, mistake)| Row { project, quote, guarantee, mistake }));
        } else {
            assert!(line.is_empty() || line.starts_with('#'), "this is no row: {line}");
        }
    }
    rows
}

/// Splits paragraphs and lists into sentences, each on one line.
fn sentences(text: &str) -> Vec<String> {
    let blocks = text.split("\n\n").flat_map(|it| it.split("\n- "));
    let blocks = blocks.map(|it| it.split_whitespace().collect::<Vec<_>>().join(" "));
    blocks.flat_map(|it| it.split_terminator(". ").map(String::from).collect::<Vec<_>>()).collect()
}

/// Returns the differences between the rows of a project and its README, whose own part is `about`.
fn mismatches(project: &str, about: &str) -> Vec<String> {
    let rows: Vec<_> = rows().into_iter().filter(|row| row.project == project).collect();
    let (before, rest) = about.split_once("## What is required\n").expect("it has this section");
    let (required, after) = rest.split_once("\n## ").expect("another section follows");
    let table = read(&format!("../templates/guarantees/{project}.md"));
    let (required, mut wrong) = (sentences(required), Vec::new());
    for sentence in required.iter().filter(|it| !rows.iter().any(|row| it.contains(row.quote))) {
        wrong.push(format!("no row quotes \"{sentence}\""));
    }
    for sentence in sentences(&[before, after].concat()).iter().filter(|it| it.contains(" must")) {
        wrong.push(format!("\"{sentence}\" belongs under \"What is required\""));
    }
    let text = required.join("\n") + &table;
    let is_guarantee = |it: &&str| it.contains("::") && !it.contains(char::is_uppercase);
    let named: BTreeSet<_> = text.split('`').skip(1).step_by(2).filter(is_guarantee).collect();
    for name in &named ^ &rows.iter().map(|row| row.guarantee).collect() {
        wrong.push(format!("{name} is in the README or in the rows, but not in both"));
    }
    for row in rows.iter().filter(|row| !text.contains(row.quote)) {
        wrong.push(format!("the README does not require \"{}\"", row.quote));
    }
    wrong.iter().map(|what| format!("{project}: {what}")).collect()
}

fn about(project: &str) -> String {
    read(&format!("../templates/about/{project}.md"))
}

#[test]
fn the_table_has_exactly_the_requirements_of_the_readmes() {
    let wrong: Vec<_> =
        TEMPLATES.iter().flat_map(|it| mismatches(it.name, &about(it.name))).collect();
    assert!(wrong.is_empty(), "see grader/solutions/requirements.txt:\n{}", wrong.join("\n"));
}

#[test]
fn a_new_or_changed_requirement_is_noticed() {
    for (old, new) in [
        ("is linearizable.", "is linearizable. A get takes one round."),
        ("is linearizable.", "is regular."),
        ("A node may forget", "A node must forget"),
    ] {
        assert!(!mismatches("abd", &about("abd").replace(old, new)).is_empty(), "{new}");
    }
}

fn is_for(failure: Option<&Failure>, guarantee: &str) -> bool {
    failure.is_some_and(|it| it.why == Why::Broken(guarantee.into()))
}

/// Returns whether the steps that judge this guarantee find it broken, whichever others break first.
fn breaks(
    template: &Template,
    mistake: &str,
    mut scenario: Scenario,
    guarantee: &'static str,
) -> bool {
    scenario.name = template.scenario;
    let (scenario, only) = (watched(scenario), Judged::These(vec![guarantee].leak()));
    let judges = |step: &&Step| judged(step, &scenario).iter().any(|it| it == guarantee);
    let steps = template.steps.iter().filter(judges).map(|step| Step { judged: only, ..*step });
    let template = Template { steps: steps.collect::<Vec<_>>().leak(), ..*template };
    let name = format!("{}/{mistake} for {guarantee}", template.name);
    let grade = Candidate { template: &template, scenario: &scenario }.grade_mistake(&name);
    is_for(grade.failure.as_ref(), guarantee)
}

/// Returns whether the mistake fails the check. The verdicts that other tests establish are reused.
fn fails(project: &str, guarantee: &'static str, mistake: &str) -> bool {
    let template = Template::named(project).expect("it is a project");
    if let Some(patch) = SOLUTIONS.iter().find(|it| it.name == format!("{project}/{mistake}")) {
        return is_for(graded(patch).failure.as_ref(), guarantee)
            || breaks(template, mistake, (patch.scenario)(), guarantee);
    }
    let mut all = zoo::mutants().chain(Topic::UNMET.iter().flat_map(|topic| topic.mutants));
    let mutant = all.find(|it| it.name == mistake && it.scenario == template.scenario);
    let mutant = mutant.unwrap_or_else(|| panic!("{project} has no mistake {mistake}"));
    // The test `the_grader_rejects_every_mutant` replays each line of this file.
    let has_both =
        |line: &str| [mistake, guarantee].iter().all(|it| line.contains(&format!("{it:?}")));
    read("../../tests/golden/grader-zoo.txt").lines().any(has_both)
        || breaks(template, mistake, mutant.scenario().expect("it is built"), guarantee)
}

#[test]
fn each_mistake_fails_its_check() {
    let only = std::env::var("ONLY").unwrap_or_default();
    let mut all: BTreeSet<_> =
        rows().iter().map(|it| (it.project, it.guarantee, it.mistake)).collect();
    for mutant in Topic::UNMET.iter().flat_map(|topic| topic.mutants) {
        let is_used = all.iter().any(|it| (it.1, it.2) == (mutant.breaks, mutant.name));
        assert!(is_used, "no row needs {}", mutant.name);
    }
    all.retain(|(.., mistake)| only.split(',').any(|it| mistake.contains(it)));
    all.retain(|(project, guarantee, mistake)| {
        println!("{project}: {mistake}");
        !fails(project, guarantee, mistake)
    });
    assert!(all.is_empty(), "these mistakes pass their checks: {all:?}");
}

#[test]
fn the_given_timers_of_raft_follow_the_advice() {
    let [start, end, beat] =
        [ELECTION.start, ELECTION.end, HEARTBEAT.start].map(|it| it / distsys::layer::MILLIS);
    let advice = sentences(&about("raft")).join(". ");
    assert!(advice.contains(&format!("{start} to {end} ms, and a heartbeat every {beat} ms")));
    assert!(advice.contains("at least 2.5 heartbeat intervals") && 2 * start >= 5 * beat);
}
