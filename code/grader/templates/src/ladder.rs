//! A ladder of templates, from a FIFO link to Raft.

use crate::Template;

/// Names of templates in the order in which to build them, each with a lesson that the later ones
/// need.
pub const LADDER: &[(&str, &str)] = &[
    ("fifo-link", "numbers and a buffer put messages back in order"),
    ("fifo-link-recovery", "what a node must have on disk before it sends a packet"),
    ("reliable-broadcast", "a message reaches every node, even if its sender crashes halfway"),
    ("leader-total-order", "one node decides the order for all, as long as it lives"),
    ("quorum-register", "two majorities share a node, so a read meets the last write"),
    ("two-phase-commit", "all nodes decide the same, and may have to wait for one of them"),
    ("raft", "leaders are elected by majorities, and what is committed survives them"),
];

/// Returns the ladder as a table for the pages.
pub(crate) fn as_table() -> String {
    let mut text =
        String::from("| | `cargo book new …` | what it teaches |\n| --: | --- | --- |\n");
    for (number, (name, teaches)) in (1..).zip(LADDER) {
        let title = Template::named(name).map_or(*name, |template| template.title);
        text += &format!("| {number} | `{name}` | **{title}:** {teaches} |\n");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rung_can_be_built() {
        for (name, _) in LADDER {
            assert!(Template::named(name).is_ok(), "{name}");
        }
        assert_eq!((LADDER[0].0, LADDER[LADDER.len() - 1].0), ("fifo-link", "raft"));
    }
}
