// Tries the text CRDT on top of causal broadcast.

#[path = "../../src/algorithms/crdt/text.rs"]
mod text;

#[path = "shared/edits.rs"]
mod edits;

use distsys::harness::{Harness, Setup, ideal};
use distsys::scenarios::definitions;
use distsys::*;
use edits::replace_and_delete;

fn main() {
    let nodes = |n, seed| {
        let nodes = vec![text::Text::new(); n as usize];
        Setup::over(ideal::causal_broadcast(), seed, nodes).with_own_messages_at_once()
    };
    Harness::of(definitions::text())
        .runs(3, "A replaces a character while B deletes it", move |seed| {
            nodes(2, seed).with_requests(replace_and_delete())
        })
        .usual_runs(nodes)
        .check();
}
