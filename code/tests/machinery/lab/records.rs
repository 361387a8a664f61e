//! The records from which a page draws and narrates a run.

use super::reader::Reader;
use super::texts::types;
use distsys::node::names::{A, B};
use distsys::sim::Fault;
use lab::Action;
use serde_json::{Value, json};

/// Returns the values of each record of this kind.
fn values(Reader { state, chapter }: &Reader, kind: &str) -> Vec<Value> {
    let text = state.records(&state.run.subject, chapter).expect("a run");
    let pairs: Vec<(Value, Value)> = serde_json::from_str(&text).expect("JSON");
    pairs.into_iter().filter(|it| it.0["what"].get(kind).is_some()).map(|it| it.1).collect()
}

#[test]
fn values_keep_their_structure_and_large_numbers_their_digits() {
    let commit = Reader::of("two-phase-commit");
    assert!(values(&commit, "Send").contains(&json!([{ "is": "Vote", "0": "T1", "1": true }])));
    let work = json!([{ "is": "Write", "key": "a", "value": 1 }]);
    assert_eq!(values(&commit, "Request")[0][0]["1"], json!({ "C": work, "D": work }));
    let quoted = values(&Reader::of("text").does(types(0, 2, "\"")), "Deliver");
    assert_eq!(quoted.last().expect("a text")[0]["text"], "hi\"");
    let ahead = Reader::of("commit-wait").strikes(0, Fault::Step(A, 1 << 53));
    let stamp = &values(&ahead, "Deliver")[0][0]["result"]["at"];
    assert!(stamp.as_str().and_then(|it| it.parse::<u64>().ok()) > Some(1 << 53), "{stamp}");
}

#[test]
fn a_merge_shows_every_edit_and_its_arrival_with_unique_characters() {
    for name in ["text", "transformation"] {
        let apart = Reader::of(name).does(Action::Connect(B, false));
        let merged = apart
            .does(types(0, 2, " Alice"))
            .does(types(1, 2, " Bob"))
            .does(Action::Connect(B, true));
        let edits = values(&merged, "Request");
        assert_eq!((edits.len(), values(&merged, "Deliver").len()), (12, 24), "{name}");
        assert_eq!(edits[2][0], edits[8][0]);
        assert_ne!(edits[2][1], edits[8][1], "the two spaces can be told apart");
        assert!(
            merged.view().transcript.words.iter().any(|(_, says)| says.contains("insert B")),
            "{name}"
        );
    }
}

#[test]
fn a_long_text_keeps_its_latest_edits_and_their_neighbours() {
    let long = Reader::of("text").does(types(0, 2, &"x".repeat(200))).does(types(1, 1, "Z"));
    let edits = values(&long, "Request");
    let sent = Value::from(values(&long, "Send")).to_string();
    assert!(
        edits.iter().all(|it| sent.contains(&it[1]["value"].to_string())),
        "each has its packet"
    );
    let letters: String = edits.iter().filter_map(|it| it[0]["value"].as_str()).collect();
    assert!(
        letters.starts_with("hi") && letters.ends_with('Z') && letters.len() < 150,
        "{letters}"
    );
}
