//! Draws logs for the box of a report, with the places that break a guarantee.

use super::{HEAD, HEIGHT, Log, MARGIN, ROW};
use super::{describe, grid_of_cells, least_cell, longest, roles, room_for_states, with_legend};
use crate::board::canvas::Canvas;
use crate::label::cut;
use crate::layout::fit::wrapped;
use crate::layout::measure::{LINE, text_width};

/// The greatest width of an entry's box, unless its text needs more.
const WIDEST: i32 = 110;
/// The least number of indexes that are shown if there is room.
const FEWEST: usize = 3;
/// The number of characters at which the text of an entry is cut.
const LONGEST: usize = 16;
/// The room for a name on the board of roles, and the width of a role's box there.
const ROLES: (i32, i32) = (36, 90);

/// The places in logs that show a violation.
#[derive(Clone, Debug, Default)]
pub struct Culprits {
    /// The number of a log, and the index of an entry or `None` for role and term.
    pub places: Vec<(usize, Option<usize>)>,
    /// What is wrong there.
    pub says: String,
}

/// Draws as many entries as fit into this width: those around the culprit, or else the last ones.
/// Returns nothing if the logs are empty and nothing is wrong.
pub fn within(logs: &[Log], width: i32, culprits: &Culprits) -> Option<String> {
    let culprit = culprits.places.iter().find_map(|(_, index)| *index);
    let length = longest(logs).max(culprit.map_or(0, |index| index + 1));
    if length == 0 && culprits.places.is_empty() {
        return None;
    }
    let description = format!("The logs. {} {}", describe(logs), culprits.says);
    let logs: Vec<Log> = logs.iter().map(with_short_entries).collect();
    let left = if length == 0 { ROLES.0 } else { room_for_states(&logs) };
    let room = width - left - MARGIN;
    let columns = ((room / least_cell(&logs)).max(1) as usize).min(length.max(FEWEST));
    let cell = (room / columns as i32).min(WIDEST).max(least_cell(&logs));
    let last = culprit.map_or(length, |index| length.min(index + columns.div_ceil(2)));
    let first = last.saturating_sub(columns);
    let (mut canvas, (right, bottom)) = if length == 0 {
        roles(&logs, left)
    } else {
        let (canvas, size) = grid_of_cells(&logs, left, first..first + columns, cell);
        with_legend(&logs, canvas, size)
    };
    for &(row, index) in &culprits.places {
        let (x, wide) = match index {
            Some(index) => (left + cell * (index - first) as i32 - 1, cell + 2),
            None => (2, if length == 0 { left + ROLES.1 } else { left - 4 }),
        };
        canvas.violation((x, HEAD + ROW * row as i32 - 2), (wide, HEIGHT + 4));
    }
    let size = with_caption(&mut canvas, (right, bottom), &culprits.says, width);
    Some(canvas.finish(size, description.trim_end()))
}

/// Says below a picture of this size what is wrong, in lines of at most `width`, and returns the new size.
fn with_caption(
    canvas: &mut Canvas,
    (right, mut bottom): (i32, i32),
    says: &str,
    width: i32,
) -> (i32, i32) {
    if says.is_empty() {
        return (right, bottom);
    }
    let says = wrapped(&format!("✗ {says}"), width - 2 * MARGIN);
    for line in says.lines() {
        bottom += LINE + 2;
        canvas.text((MARGIN, bottom - 4), "run-start run-fault", line);
    }
    (right.max(text_width(&says) + 2 * MARGIN), bottom + 2)
}

fn with_short_entries(log: &Log) -> Log {
    let entries = log.entries.iter().map(|(message, term)| (cut(message, LONGEST), *term));
    Log { entries: entries.collect(), ..log.clone() }
}
