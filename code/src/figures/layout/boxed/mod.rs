//! Lays out a run for a box of a given width, in which it is shown without being scaled.
//!
//! Every node is in view, and no label covers another label or another event's arrow. What finds no such place is left out:
//! first the labels of routine packets, then the fields of the other packets, and only then whole labels. The
//! transcript has the full text of each.

mod columns;
mod place;
mod spots;
mod times;
mod wordings;

use self::columns::{Margins, Plan};
use super::Layout;
use super::measure::Letters;
use super::rows::{Moment, moments};
use crate::Style;
use crate::story::Story;

/// The narrowest and the widest box. A hidden box has no width at all.
const WIDTHS: (i32, i32) = (240, 4000);
/// The width for each node from which a picture has the usual letters.
const ROOMY: i32 = 150;
/// The number of moments that the attempts to make room for labels may lay out in all, which bounds the work for a long run.
const EFFORT: usize = 1200;
/// The least and the greatest number of these attempts.
const ATTEMPTS: (usize, usize) = (4, 20);
/// The height in pixels that is as bad as the loss of one routine label.
const HEIGHT_OF_A_POINT: i32 = 12;

/// The box in which a picture is shown.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
pub struct Space {
    /// Its width in pixels.
    pub width: i32,
    /// Whether routine packets have labels where there is room.
    pub labels_routine: bool,
}

/// A layout for a box.
pub(crate) struct Boxed {
    pub(crate) layout: Layout,
    pub(crate) letters: Letters,
    /// What the reader loses by the labels that are shortened or left out, and by the height.
    cost: i32,
}

/// Returns the layout that loses least. The labels of the style's marked records are kept longest.
pub(crate) fn lay_out(story: &Story, style: &Style, space: Space) -> Boxed {
    // No label is cut off in the middle: it has shorter wordings instead.
    let style = &Style { width: wordings::LONGEST, ..style.clone() };
    let moments = moments(story, style);
    let space = Space { width: space.width.clamp(WIDTHS.0, WIDTHS.1), ..space };
    let best_with = |letters, margins| {
        settled(&Plan::of(story, style, &moments, space, letters, margins), &moments)
    };
    if space.width / story.trace.nodes.max(1).cast_signed() >= ROOMY {
        return best_with(Letters::USUAL, Margins::WithLabels);
    }
    let outside = best_with(Letters::SMALL, Margins::WithLabels);
    let inside = best_with(Letters::SMALL, Margins::Bare);
    if inside.cost < outside.cost { inside } else { outside }
}

/// Moves events apart for as long as labels lack room, and returns the best of these layouts.
fn settled(plan: &Plan, moments: &[Moment]) -> Boxed {
    let attempt = |extra: &[i32]| {
        let (layout, losses) = place::all(plan, moments, extra);
        let cost = losses.points + layout.height / HEIGHT_OF_A_POINT;
        (Boxed { layout, letters: plan.letters, cost }, losses.cramped)
    };
    let mut extra = vec![0; moments.len()];
    let (mut best, mut cramped) = attempt(&extra);
    for round in 1..(EFFORT / moments.len().max(1)).clamp(ATTEMPTS.0, ATTEMPTS.1) {
        if cramped.is_empty() {
            break;
        }
        plan.frame.lower(&mut extra, &cramped, round);
        let next;
        (next, cramped) = attempt(&extra);
        if next.cost < best.cost {
            best = next;
        }
    }
    best
}
