//! The counterexample on the front page, stored so that the page needs no engine.

use super::opened;
use lab::{Chapter, State};
use serde_json::{Value, json};
use tests::{golden, mutants};

/// The front page plays the run in this file.
const FILE: &str = "../../web/lab/generated/counterexample.js";
const HEADER: &str =
    "// Made by `cargo book bless`: the front page's counterexample, up to its violation.";

/// The first of the bugs that Raft's lab offers.
const BUG: &str = "raft-vote-in-memory";

/// Returns the engine's answer to a question of a page.
fn ask(chapter: &Chapter, question: &Value) -> Value {
    let answer = lab::answer(chapter, &question.to_string());
    let mut answer: Value = serde_json::from_str(&answer).expect("the answer is JSON");
    assert_eq!(answer["error"], Value::Null);
    answer["ok"].take()
}

/// Returns the item of a list that has this name.
fn named<'a>(list: &'a Value, name: &str) -> &'a Value {
    list.as_array().expect("a list").iter().find(|item| item["name"] == name).expect(name)
}

/// Returns the items of a list whose time, at this JSON pointer, is at most `end`.
fn until(list: &Value, pointer: &str, end: u64) -> Value {
    let time = |item: &Value| item.pointer(pointer).and_then(Value::as_u64).expect("a time");
    list.as_array().expect("a list").iter().filter(|item| time(item) <= end).cloned().collect()
}

#[test]
fn the_front_page_stores_a_run_with_two_leaders_in_one_term() {
    let (chapter, state) = opened("raft");
    let topics = chapter.zoo.map_or(&[][..], |zoo| zoo.topics);
    let (_, run) = topics
        .iter()
        .flat_map(|(topic, _)| topic.mutants.iter().zip(mutants::smallest_runs(topic)))
        .find(|(mutant, _)| mutant.name == BUG)
        .expect("the chapter has this mutant");
    let state = State { run, ..state };
    let about = ask(chapter, &json!({ "Open": { "lab": "raft" } }));
    let view = ask(chapter, &json!({ "Show": { "state": state } }));
    let records = ask(chapter, &json!({ "Records": { "state": state, "subject": BUG } }));

    let verdict = named(&view["verdicts"], "raft::election_safety");
    assert_eq!(verdict["verdict"], "broken");
    let end = verdict["at"].as_u64().expect("a violation has a time");
    let stage = &view["stages"][0];
    let stage = json!({
        "cuts": until(&stage["cuts"], "/at", end),
        "scenes": until(&stage["scenes"], "/at", end),
        "timers": until(&stage["timers"], "/set", end),
        "trips": until(&stage["trips"], "/leaves", end),
    });
    let stored = json!({
        "bug": named(&about["lab"]["twins"], BUG),
        "records": until(&records, "/0/at", end),
        "view": {
            "address": view["address"],
            "nodes": view["nodes"],
            "stages": [stage],
            "state": { "run": { "subject": BUG } },
        },
    });
    golden::check(FILE, &format!("{HEADER}\nglobalThis.labCounterexample = {stored};\n"));
}
