//! Golden files of runs, and all of [`support::golden`].

pub use support::golden::*;

use distsys::draw::annotations::Annotations;
use distsys::draw::{Style, figure};
use distsys::layer::MILLIS;
use distsys::sim::{Text, Trace, What};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The runs in which something goes wrong, each with the labels of the indications that show it.
const VIOLATIONS: [(&str, &[&str]); 11] = [
    ("R7.8-available", &["return v0"]),
    ("art-by-index", &["shows \"carts\"", "shows \"carst\""]),
    ("byzantine-three", &["decide to attack", "decide to retreat"]),
    ("commit-early-votes", &["commit T1", "abort T1"]),
    ("durable-at-least-once", &["deliver alfa"]),
    ("quorums-found", &["return 1", "return nothing"]),
    ("rpc-charged-twice", &["charges the card"]),
    ("text-equal-positions", &["shows \"b\""; 2]),
    ("text-identifier-used-again", &["shows \"\"", "shows \"y\""]),
    ("transformation-three-edits", &["shows \"ac\"", "shows \"ca\""]),
    ("two-generals-alone", &["decide to attack", "decide to retreat"]),
];

/// Compares a run with its golden files: the trace itself, and the figure that a page includes.
#[track_caller]
pub fn check_run(name: &str, caption: &str, trace: &Trace<Text>, style: &Style) {
    if support::effort::edited() {
        return;
    }
    check(&format!("{name}.txt"), &trace.to_string());
    let labels = VIOLATIONS.iter().find(|it| it.0 == name).map_or(&[][..], |it| it.1);
    let Style { marked, .. } = figure::marking(trace, style, labels);
    assert_eq!(marked.len(), labels.len(), "{name} lacks one of {labels:?}");
    let style = Style { marked: &marked | &style.marked, ..style.clone() };
    check(&format!("{name}.html"), &figure(name, caption, trace, &style));
}

/// Like [`check_run`], for a figure with annotations. All of them must be drawn.
#[track_caller]
pub fn check_figure(
    name: &str,
    caption: &str,
    trace: &Trace<Text>,
    style: &Style,
    annotations: &Annotations,
) {
    if support::effort::edited() {
        return;
    }
    check(&format!("{name}.txt"), &trace.to_string());
    check(&format!("{name}.html"), &annotations.figure(name, caption, trace, style));
    assert_eq!(annotations.missing(trace, style), [""; 0], "in {name}");
}

/// Returns the records of a period in milliseconds, for [`Style::only`]. Earlier faults that have not ended by then are
/// among them, so that the picture shows which nodes are down and which links are cut.
pub fn during(trace: &Trace<Text>, millis: &RangeInclusive<u64>) -> BTreeSet<usize> {
    let mut shown: BTreeSet<usize> = BTreeSet::new();
    for (index, record) in trace.records.iter().enumerate() {
        let is_ended = |fault: &usize| {
            let fault = &trace.records[*fault];
            fault.node == record.node
                && match (&fault.what, &record.what) {
                    (What::Cut { to }, What::Heal { to: healed }) => to == healed,
                    (What::Crash { .. }, What::Recover) => true,
                    _ => false,
                }
        };
        if record.at / MILLIS < *millis.start() {
            shown.retain(|fault| !is_ended(fault));
            shown.extend(
                matches!(record.what, What::Cut { .. } | What::Crash { .. }).then_some(index),
            );
        } else if millis.contains(&(record.at / MILLIS)) {
            shown.insert(index);
        }
    }
    shown
}
