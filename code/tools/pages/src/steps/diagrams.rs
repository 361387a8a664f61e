//! Diagrams from a few lines of text: fenced blocks of the kinds `spacetime` and `history` become figures.
//!
//! The crate `figures` draws them without the simulator and the algorithms, so that a first page waits for neither.

mod figure;
mod history;
mod lines;
mod names;
mod spacetime;
#[cfg(test)]
mod tests;

use notes::document::{Document, Edits, Fence};
use notes::problem::Problem;
use stamp::sha256;

use figure::Figure;
use lines::Mistakes;

/// Draws the text of a block; the ids in the picture start with the first argument.
type Draw = fn(&str, &str) -> Result<Figure, Mistakes>;

/// The words after the opening fence, and their languages.
const KINDS: [(&str, Draw); 3] = [
    ("spacetime", spacetime::figure),
    ("space-time", spacetime::figure),
    ("history", history::figure),
];

/// Starts a line of HTML. Markdown ends such a block with its line, so no blank line has to follow it.
const OPENING: &str = "<!-- diagram -->";

/// Replaces the blocks of a page by their pictures, or by their mistakes. `translated` translates the author's dialect in a
/// picture's caption.
pub(super) fn edits(page: &Document, translated: &dyn Fn(&str) -> String) -> Edits {
    let whole = |figure: Figure, id: &str| translated(&figure.html(id));
    replaced(page, page.below_src(), &whole, &|at, what| page.problem(at, what).to_string())
}

/// Draws the blocks in a part of a page, such as the answer of a card. The ids depend on the text of the part, and
/// mistakes are shown without their places, because [`edits`] reports those. No picture has fields to type in.
pub(crate) fn drawn_in_part(part: &Document) -> Document {
    let plain = |figure: Figure, id: &str| Figure { form: None, ..figure }.html(id);
    part.edited(&replaced(part, part.text(), &plain, &|_, what| what.to_owned()))
}

/// Returns the number of a page's diagrams that can be drawn, and the mistakes in the others.
pub fn check(page: &Document) -> (usize, Vec<Problem>) {
    let drawn =
        diagrams(page).into_iter().filter(|(fence, draw)| draw("checked", &fence.code).is_ok());
    (drawn.count(), edits(page, &str::to_owned).problems(page))
}

/// Replaces each block by its picture, or by the messages that `explain` returns for its mistakes. Different `owner`s
/// give different ids, because the print page shows all pages at once.
fn replaced(
    page: &Document,
    owner: &str,
    show: &dyn Fn(Figure, &str) -> String,
    explain: &dyn Fn(usize, &str) -> String,
) -> Edits {
    let mut edits = Edits::default();
    for (number, (fence, draw)) in (1..).zip(diagrams(page)) {
        let id = format!("diagram-{}-{number}", sha256(owner, 10));
        let html = match draw(&id, &fence.code) {
            Ok(figure) => show(figure, &id),
            Err(Mistakes(all)) => {
                let lines: Vec<_> = [""].into_iter().chain(fence.code.lines()).collect();
                let mut messages = Vec::new();
                for mistake in all {
                    let at = page.line(fence.line + mistake.line).start;
                    messages.push((
                        explain(at, &mistake.what),
                        *lines.get(mistake.line).unwrap_or(&""),
                    ));
                    edits.warn(at, mistake.what);
                }
                figure::complaint(&messages)
            }
        };
        edits.replace(fence.bytes, [OPENING, &html].concat());
    }
    edits
}

/// Returns the blocks that describe diagrams.
fn diagrams(page: &Document) -> Vec<(Fence, Draw)> {
    let diagram = |fence: Fence| {
        let (_, draw) =
            KINDS.iter().find(|(kind, _)| fence.language().eq_ignore_ascii_case(kind))?;
        Some((fence, *draw))
    };
    page.fences().into_iter().filter_map(diagram).collect()
}
