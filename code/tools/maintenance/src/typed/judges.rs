//! The quick runs accept correct edits.

use super::Notebook;
use crate::stale::patches::CorrectEdit;
use checks::side_by_side;

#[test]
#[ignore = "slow"]
fn the_quick_runs_accept_correct_edits() {
    let notebook = Notebook::read();
    let rejected = side_by_side(CorrectEdit::all(&notebook.project).unwrap(), |edit| {
        let code = edit.applied(&notebook.project).unwrap();
        Some(format!("{} with {}: {}", edit.harness, edit.about, notebook.failure(&code)?))
    });
    let rejected: Vec<_> = rejected.into_iter().flatten().collect();
    assert!(rejected.is_empty(), "{}", rejected.join("\n"));
}
