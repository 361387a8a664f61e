//! Makes a picture taller and wider until its labels fit.

use super::Layout;
use std::collections::BTreeMap;

/// Greatest number of attempts to make room for labels before those that do not fit are left out.
const ROUNDS: usize = 24;
/// Greatest width to which a picture is widened in order to keep labels off arrows, which is that of a page.
const PAGE: i32 = 740;
/// Greatest number of attempts to move labels off arrows.
const POLISH: usize = 10;

/// A picture that can still grow.
pub(crate) trait Draft {
    /// Places all labels. `failures` says how often the label with each index did not fit in earlier attempts.
    fn attempt(&self, failures: &BTreeMap<usize, u32>) -> Attempt;

    /// Adds vertical space for the labels with these indexes.
    fn lower(&mut self, indexes: &[usize], round: usize);

    /// Adds space between all columns, unless that makes the picture wider than `most`.
    fn widen(&mut self, more: i32, most: i32);
}

/// A layout, with the indexes of the labels that need more room.
pub(crate) struct Attempt {
    pub(crate) layout: Layout,
    /// Labels that did not fit.
    pub(crate) homeless: Vec<usize>,
    /// Labels that cover an arrow.
    pub(crate) crossed: Vec<usize>,
}

/// Returns the best layout that a limited number of attempts finds.
pub(crate) fn settle(draft: &mut dyn Draft) -> Layout {
    let mut failures: BTreeMap<usize, u32> = BTreeMap::new();
    let mut best: Option<Layout> = None;
    let (mut round, mut polish) = (0, 0);
    loop {
        let Attempt { layout, homeless, crossed } = draft.attempt(&failures);
        let best = match &mut best {
            Some(best) if faults(best) <= faults(&layout) => best,
            best => best.insert(layout),
        };
        round += 1;
        polish += usize::from(homeless.is_empty());
        if faults(best) == (0, 0) || polish > POLISH || round == ROUNDS {
            return best.clone();
        }
        for &index in &homeless {
            *failures.entry(index).or_default() += 1;
        }
        if homeless.is_empty() {
            draft.lower(&crossed, round);
            draft.widen(if polish > 2 { 18 } else { 0 }, PAGE);
        } else {
            draft.lower(&homeless, round);
            draft.widen(if round.is_multiple_of(4) { 30 } else { 0 }, i32::MAX);
        }
    }
}

/// Returns the number of labels left out and the number that cover arrows. Smaller is better.
fn faults(layout: &Layout) -> (usize, usize) {
    (layout.left_out, layout.crossed)
}
