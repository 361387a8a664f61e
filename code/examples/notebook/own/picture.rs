//! The picture of a run for a terminal, with the top layer only.

use crate::colour_wanted;
use distsys::draw::{Style, terminal_lines};
use distsys::scenarios::Report;

/// The greatest number of lines. Of a longer run, the beginning is drawn, and the part that leads to a violation.
const LINES: usize = 80;

/// Draws the run.
pub(super) fn picture(report: &Report, style: &Style) -> String {
    let violation = report.broken().and_then(|(_, violation)| violation.records.iter().max());
    let violation = violation.map_or(0, |&record| record as usize);
    let mut trace = report.trace.clone();
    // Drawing takes long, and no more than these records are needed to fill the lines.
    trace.records.truncate(violation + 25 * LINES);
    let drawn = terminal_lines(&trace, colour_wanted(), style);
    let to_violation = drawn.events.iter().take_while(|(record, _)| *record <= violation).count();
    let end = to_violation.max(LINES).min(drawn.events.len());
    let mut lines: Vec<_> = drawn.events[..end].iter().map(|(_, line)| line.clone()).collect();
    if end > LINES {
        lines.splice(LINES / 2..end - LINES / 2, [format!("… {} more events", end - LINES)]);
    }
    lines.insert(0, drawn.header);
    if end < drawn.events.len() || trace.records.len() < report.trace.records.len() {
        lines.push("… the run continues (--json lists all events)".to_owned());
    }
    lines.join("\n") + "\n"
}
