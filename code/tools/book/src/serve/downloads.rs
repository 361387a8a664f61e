//! The page for printing and the deck for Anki. They are made when a reader first asks for one, so that the first
//! page does not wait until their code is compiled.

use std::path::Path;

use anyhow::Result;

use site::offers::DECK;

/// A function that adds the downloads to the built pages in a folder.
pub type MakeDownloads = dyn Fn(&Path) -> Result<()> + Send + Sync;

/// Returns whether a request with this path needs the downloads.
pub(super) fn are_needed_for(path: &str) -> bool {
    path.strip_prefix('/').is_some_and(|file| ["print.html", DECK].contains(&file))
}
