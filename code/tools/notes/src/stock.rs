//! A stock mdBook without our preprocessor, as the oracle of tests.

use std::process::{Command, Output};

use crate::fixture::Fixture;

/// Runs `mdbook` with this subcommand on a fixture that has a book.toml.
pub fn mdbook(subcommand: &str, fixture: &Fixture) -> Output {
    let output = Command::new("mdbook").arg(subcommand).arg(fixture.project().root()).output();
    output.expect("mdBook is on the PATH")
}

/// Returns a text of `length` pieces, which the seed chooses.
pub fn shuffled(pieces: &[&str], length: usize, seed: u64) -> String {
    let mut state = seed;
    let piece = |_| {
        state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        pieces[(state >> 33) as usize % pieces.len()]
    };
    (0..length).map(piece).collect()
}
