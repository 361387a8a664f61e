//! Hides the solutions for a teacher's copy.
//!
//! Hiding is the first step on a page, and everything that is made from the pages (cards, links of the zoo, bundles,
//! figures) is made from what is left. Where a solution cannot be hidden, the build stops.

mod cut;
mod folds;
mod tags;
#[cfg(test)]
mod tests;

use crate::include;
use crate::page::Page;
use crate::problem::Problem;
use crate::project::Project;
use folds::Unbalanced;

/// Reads all pages as they are published: with their solutions only if these are `shown`.
pub(crate) fn pages(project: &Project, shown: bool) -> Result<Vec<Page>, String> {
    let mut pages = Page::all(project)?;
    for page in pages.iter_mut().filter(|_| !shown) {
        let public = cut::without_solutions(&page.text);
        page.text = public.map_err(|tag| problem(&page.name, &page.text, &tag).to_string())?;
    }
    Ok(pages)
}

/// Returns the `content` that mdBook has for a page below `src/`, includes expanded, without its solutions.
pub(crate) fn hidden(project: &Project, page: &str, content: &str) -> Result<String, String> {
    cut::without_solutions(content).map_err(|tag| {
        let in_content = problem(&format!("src/{page}"), content, &tag);
        in_source(project, page).unwrap_or(in_content).to_string()
    })
}

fn problem(file: &str, text: &str, tag: &Unbalanced) -> Problem {
    Problem::at(file, text[..tag.at].matches('\n').count() + 1, tag.what)
}

/// Finds the unbalanced tag of a page in the file that contains it, which may be an included one.
fn in_source(project: &Project, page: &str) -> Option<Problem> {
    let page = Page::read(project, &project.src().join(page)).ok()?;
    let (lines, _) = include::expand(project, &page);
    let text: String = lines.iter().flat_map(|line| [line.text.as_str(), "\n"]).collect();
    let tag = folds::find(&text).err()?;
    let line = lines.get(text[..tag.at].matches('\n').count())?;
    let what = match &page.name {
        name if *name == line.file => tag.what.to_owned(),
        name => format!("{} (included by {name})", tag.what),
    };
    Some(Problem::at(&line.file, line.number, what))
}
