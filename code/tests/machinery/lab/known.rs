//! Runs that show each bug of a lab, stored so that no reader waits for a search.

use super::labs;
use crate::wording;
use lab::State;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use tests::{golden, mutants};

/// The scripts of the labs load this file when a reader asks for a counterexample.
const FILE: &str = "../../web/lab/generated/known.js";

/// Bugs whose runs are too long for a page.
const TOO_LONG: [&str; 1] = ["raft-never-backs-off"];

#[test]
fn a_counterexample_is_stored_for_every_bug_and_explained_without_debug_text() {
    let (mut known, mut troubles) = (BTreeMap::new(), Vec::new());
    for (chapter, lab) in labs() {
        for (topic, _) in chapter.zoo.map_or(&[][..], |zoo| zoo.topics) {
            for (mutant, run) in topic.mutants.iter().zip(mutants::smallest_runs(topic)) {
                if mutant.scenario != lab.scenario {
                    continue;
                }
                let run_in_words = serde_json::to_string(&run).expect("a run is plain data");
                let state = State { run, typed: None, ..State::of(lab) };
                match state.check(chapter).and_then(|()| state.play(chapter)) {
                    Err(error) => troubles.push(format!("{}: {error}", mutant.name)),
                    Ok(played) if played.trouble.is_some() => {
                        _ = known.insert(mutant.name, "null".to_string());
                    }
                    Ok(played) if played.verdicts.iter().all(|(_, broken)| broken.is_none()) => {
                        troubles.push(format!("{} breaks nothing in its lab", mutant.name));
                    }
                    Ok(_) => {
                        known.insert(mutant.name, run_in_words);
                        let verdicts =
                            state.view(chapter).expect("it has just been played").verdicts;
                        let reasons = verdicts.into_iter().filter_map(|verdict| verdict.why);
                        troubles.extend(reasons.filter_map(|why| {
                            Some(format!("{}: {}: {why}", mutant.name, wording::fault(&why)?))
                        }));
                    }
                }
            }
        }
    }
    assert_eq!(troubles, Vec::<String>::new());
    let too_long = known.iter().filter(|(_, run)| *run == "null").map(|(name, _)| *name);
    assert_eq!(too_long.collect::<Vec<_>>(), TOO_LONG);
    let mut text = "// Made by `cargo book bless`: the smallest known run in which each bug breaks a guarantee.\n\
                    Object.assign(globalThis, { labKnown: {\n"
        .to_string();
    for (name, run) in known {
        writeln!(text, "\"{name}\": {run},").expect("it is a string");
    }
    golden::check(FILE, &(text + "} });\n"));
}
