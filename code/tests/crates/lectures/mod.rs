//! The runs of the lectures, compared with the figures on the pages.

use lectures::runs;
use std::collections::BTreeSet;
use support::golden;

#[test]
fn every_run_is_the_one_in_its_golden_files() {
    for run in runs() {
        golden::check(&format!("{}.txt", run.id), &(run.play)().trace.to_string());
        golden::check(&format!("{}.html", run.id), &run.figure());
    }
}

#[test]
fn every_annotation_is_drawn() {
    let mut missing = Vec::new();
    for run in runs() {
        let played = (run.play)();
        let lacks = run.annotations().map(|all| all.missing(&played.trace, &played.style));
        missing.extend(lacks.into_iter().flatten().map(|text| format!("{}: {text}", run.id)));
    }
    assert_eq!(missing, [""; 0]);
}

#[test]
fn no_two_runs_have_one_name() {
    let ids: BTreeSet<_> = runs().iter().map(|run| run.id).collect();
    assert_eq!(ids.len(), runs().len());
}

#[test]
fn no_caption_names_a_run_by_its_id() {
    for run in runs() {
        assert!(runs().iter().all(|other| !run.caption.contains(other.id)), "{}", run.caption);
    }
}
