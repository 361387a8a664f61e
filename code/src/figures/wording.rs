//! The verdicts of the linearizability checker in the wording of the lessons.

/// Phrases of the checker, which scripts may rely on, and what a picture or a caption says instead.
const WORDING: [(&str, &str); 5] = [
    ("there is no place for `", "there is no valid linearization point for “"),
    ("` of client ", "” by client "),
    ("At no time between its call and its return could it have this result. ", ""),
    ("the state can only be ", "the value must be "),
    ("can be placed in one order", "can be put in a valid order"),
];

pub(crate) fn reworded(verdict: &str) -> String {
    WORDING.iter().fold(verdict.to_string(), |text, (old, new)| text.replace(old, new))
}
