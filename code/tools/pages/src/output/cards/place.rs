//! Finds the lab and the picture of the section that a question names.

use std::ops::Range;

use notes::document::Document;

use crate::index::facts::figures;
use crate::paths::address;

/// The explanation, lab and picture that a card links to.
pub(super) struct Place {
    pub(super) link: String,
    pub(super) lab: Option<String>,
    pub(super) picture: Option<String>,
}

impl Place {
    /// Returns the place of the heading with this id. Without an id, that is the whole page, of which no picture is chosen.
    pub(super) fn of(page: &Document, path: &str, id: Option<&str>) -> Place {
        let heading = page.headings().into_iter().find(|it| Some(&*it.id) == id);
        let start = heading.map(|it| it.bytes.start);
        let address = address(path);
        Place {
            lab: lab(page, start.unwrap_or(0)).map(|name| format!("{address}#{name}")),
            picture: start.and_then(|start| picture(page, start)),
            link: address + &id.map_or_default(|id| format!("#{id}")),
        }
    }
}

/// Returns the name of the live lab in this part of the page, or else of the last one before it, or of the next.
fn lab(page: &Document, at: usize) -> Option<String> {
    let (part, mut labs) = (part(page, at, 2), figures(page));
    labs.retain(|(_, name)| name.starts_with("lab-"));
    let inside = labs.iter().find(|lab| part.contains(&lab.0));
    let before = labs.iter().rfind(|lab| lab.0 < at);
    inside.or(before).or(labs.first()).map(|(_, name)| name.clone())
}

/// Returns the first picture between the heading at this place and the next one.
fn picture(page: &Document, at: usize) -> Option<String> {
    let part = part(page, at, 6);
    let (_, name) = figures(page).into_iter().find(|picture| part.contains(&picture.0))?;
    Some(format!("code/tests/golden/{name}.html"))
}

/// Returns the part of a page around `at` that lies between two headings of at most this level.
fn part(page: &Document, at: usize, level: usize) -> Range<usize> {
    let headings = page.headings();
    let mut starts = headings.iter().filter(|it| it.level <= level).map(|it| it.bytes.start);
    let start = starts.clone().rfind(|start| *start <= at).unwrap_or(0);
    start..starts.find(|start| *start > at).unwrap_or(page.text().len())
}
