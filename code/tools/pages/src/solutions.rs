//! Hides the solutions for a teacher's copy.
//!
//! Hiding is the first step on a page, and everything that is made from the pages (cards, links of the zoo, bundles,
//! figures) is made from what is left. Where a solution cannot be hidden, the build stops.

mod copies;
mod cut;
mod folds;
pub mod refusals;
#[cfg(test)]
mod tests;
mod withheld;

use anyhow::{Result, anyhow};
use front::project::Project;
use notes::include::{self, Line};
use notes::page::Page;
use notes::problem::Problem;

use crate::zoo::Zoo;
use folds::Unbalanced;
pub use withheld::Withheld;

/// The depth to which mdBook follows includes in included files.
const NESTED_INCLUDES: usize = 10;

/// Reads the pages as they are published: with their solutions only if these are `shown`.
pub fn pages(project: &Project, shown: bool) -> Result<Vec<Page>> {
    if shown {
        return Page::all(project);
    }
    let mut pages = Page::all(project)?;
    for page in &mut pages {
        let public = cut::without_solutions(&page.text);
        page.text = public.map_err(|tag| anyhow!(in_text(&page.name, &page.text, &tag)))?;
    }
    Ok(pages)
}

/// Returns the zoo as it is published, and the things that are withheld unless the solutions are `shown`.
pub fn zoo_and_withheld(project: &Project, shown: bool) -> Result<(Zoo, Withheld)> {
    let mut withheld = if shown { Withheld::default() } else { Withheld::read(project)? };
    let pages = pages(project, shown)?;
    let mut zoo = Zoo::read(project, &pages)?;
    zoo.withhold(project, &pages, &mut withheld)?;
    Ok((zoo, withheld))
}

/// Returns the `content` that mdBook has for a page below `src/`, includes expanded, without its solutions.
pub fn hidden(page: &str, content: &str) -> Result<String> {
    cut::without_solutions(content)
        .map_err(|tag| anyhow!(in_text(&format!("src/{page}"), content, &tag)))
}

/// Returns the lines of a page with its includes, and with those in included files down to this depth.
fn expanded(project: &Project, page: &Page, depth: usize) -> Vec<Line> {
    let nested = |line: Line| {
        if depth == 0 || line.file == page.name || !include::is_include(&line.text) {
            return vec![line];
        }
        let path = project.root().join(&line.file);
        expanded(project, &Page { name: line.file, path, text: line.text }, depth - 1)
    };
    include::expand(project, page).0.into_iter().flat_map(nested).collect()
}

fn in_text(file: &str, text: &str, tag: &Unbalanced) -> String {
    Problem::at(file, text[..tag.at].matches('\n').count() + 1, tag.what).to_string()
}

/// Reports an unbalanced tag among the expanded lines of a page in the file that contains it.
fn in_source(page: &Page, lines: &[Line], tag: &Unbalanced) -> String {
    let mut end = 0;
    let line = lines.iter().find(|line| {
        end += line.text.len() + 1;
        tag.at < end
    });
    let (file, number) = line.map_or((&page.name, 1), |line| (&line.file, line.number));
    let by =
        if *file == page.name { String::new() } else { format!(" (included by {})", page.name) };
    Problem::at(file, number, format!("{}{by}", tag.what)).to_string()
}
