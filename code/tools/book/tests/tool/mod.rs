//! The program under test.

use std::path::PathBuf;
use std::sync::LazyLock;

/// A copy of the tool, because the tests of `cargo book` rebuild it while these tests run.
pub(crate) static TOOL: LazyLock<PathBuf> =
    LazyLock::new(|| shell::private(shell::program!("book").as_ref()).expect("it is built"));
