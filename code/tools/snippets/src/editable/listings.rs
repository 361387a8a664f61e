//! Finds the listings of a page that show lines of a program, so that the editor can take their place.

use notes::document::{Document, Edits, Fence};

use super::Widget;

/// The lines of a file that the editor shows.
#[derive(Clone, Debug)]
pub struct ShownLines {
    /// The file's name from the root of the notebook.
    pub path: String,
    /// For each line in the editor, the number of its line in the file; 0 for a blank or rewritten line.
    pub origins: Vec<usize>,
}

cache::kept!(ShownLines { path, origins });

/// Returns the [`ShownLines::origins`] of a text that was made from `source` by tidying it.
pub(super) fn origins(source: &str, shown: &str) -> Vec<usize> {
    let source: Vec<_> = source.lines().map(str::trim).collect();
    let mut passed = 0;
    let mut origins = Vec::new();
    for line in shown.lines().map(str::trim) {
        match source[passed..].iter().position(|it| is_shown_as(it, line)) {
            Some(skipped) => {
                passed += skipped + 1;
                origins.push(passed);
            }
            None => origins.push(0),
        }
    }
    origins
}

fn is_shown_as(source: &str, shown: &str) -> bool {
    // A derive loses serde's traits.
    let are_derives = source.starts_with("#[derive") && shown.starts_with("#[derive");
    !shown.is_empty() && (source == shown || are_derives)
}

/// Gives each listing of a program's file the class `listing-PROGRAM-FILE-FIRST-LAST`, with the index of the file and
/// its lines in the editor. Each widget comes with the offset of its directive.
pub fn mark_listings(page: &Document, widgets: &[(usize, Widget)]) -> Edits {
    let mut edits = Edits::default();
    if widgets.is_empty() {
        return edits;
    }
    for fence in page.fences().iter().filter(|it| it.is_listing() && !it.says("editable")) {
        // A directive usually follows its listings, so the next one is tried first.
        let next = widgets.partition_point(|(at, _)| *at < fence.bytes.start);
        let mut nearest = widgets[next..].iter().chain(widgets[..next].iter().rev());
        if let Some(class) = nearest.find_map(|(_, widget)| class_of(page, fence, widget)) {
            let opening = page.text()[fence.bytes.clone()].lines().next().unwrap_or_default();
            edits.insert(fence.bytes.start + opening.len(), format!(",{class}"));
        }
    }
    edits
}

/// Returns the class of a listing, if all its lines come from one file of the widget's program.
fn class_of(page: &Document, fence: &Fence, widget: &Widget) -> Option<String> {
    let listed: Vec<_> = fence.lines().map(|number| page.origin(page.line(number).start)).collect();
    let index =
        widget.shown.iter().position(|file| listed.iter().all(|it| it.file == file.path))?;
    let origins = &widget.shown[index].origins;
    let is_listed = |origin: &usize| listed.iter().any(|it| it.line == *origin);
    let first = origins.iter().position(is_listed)? + 1;
    let last = origins.iter().rposition(is_listed)? + 1;
    Some(format!("listing-{}-{index}-{first}-{last}", widget.name))
}
