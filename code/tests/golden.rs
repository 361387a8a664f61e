//! Golden files of runs, and all of [`support::golden`].

pub use support::golden::*;

use distsys::draw::Style;
use distsys::draw::annotations::Annotations;
use distsys::layer::MILLIS;
use distsys::sim::{Text, Trace, What};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// Compares a run with its golden files: the trace itself, and the figure that a page includes.
#[track_caller]
pub fn check_run(name: &str, caption: &str, trace: &Trace<Text>, style: &Style) {
    check_figure(name, caption, trace, style, &Annotations::default());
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
