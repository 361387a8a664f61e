//! A stock mdBook without our preprocessor, as the oracle of tests.

use std::process::{Command, Output};

use crate::fixture::Fixture;

/// Runs `mdbook` with this subcommand on a fixture that has a book.toml. Without mdBook, says so and returns `None`.
pub(crate) fn mdbook(subcommand: &str, fixture: &Fixture) -> Option<Output> {
    let output = Command::new("mdbook").arg(subcommand).arg(fixture.project().root()).output();
    if output.is_err() {
        // Not `eprintln!`, whose text the test harness hides.
        let message = b"skipped: a comparison with stock mdBook, which is not on the PATH\n";
        let _ = std::io::Write::write_all(&mut std::io::stderr(), message);
    }
    output.ok()
}

/// Returns a text of `length` pieces, which the seed chooses.
pub(crate) fn shuffled(pieces: &[&str], length: usize, seed: u64) -> String {
    let mut state = seed;
    let piece = |_| {
        state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        pieces[(state >> 33) as usize % pieces.len()]
    };
    (0..length).map(piece).collect()
}
