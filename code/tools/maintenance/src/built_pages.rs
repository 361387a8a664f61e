//! The house rules for the pages as mdBook builds them.

use std::fs;
use std::path::Path;

use anyhow::Result;
use checks::CheckResult;
use checks::rendered::{FOLDER, build};
use front::course::is_of_the_course;
use front::project::Project;
use notes::document::Document;
use notes::html;
use notes::page::Page;
use notes::problem::Problem;
use pages::index::outline::Outline;
use pages::paths::address;
use site::book_toml;
use site::mdbook::{self, Build};

/// Checks that the course builds without a warning, and that its headings get the ids that the
/// check of the links believes in.
pub(crate) fn check(project: &Project, pages: &[Page]) -> Result<CheckResult> {
    let (program, destination) = (mdbook::find(project)?, project.target().join(FOLDER));
    let mut problems = build(project)?;
    problems.retain(|problem| !is_about_notes(&problem.what, pages));
    // An owner's headings may use forms whose ids only mdBook knows. The links to them are checked
    // all the same.
    let outline = Outline::read(project, !book_toml::settings(project)?.hides_solutions)?;
    for page in pages.iter().filter(|page| is_of_the_course(&page.name)) {
        problems.extend(missing_ids(
            &outline.prose(page.below_src())?,
            &destination.join(address(page.below_src())),
        ));
    }
    problems.extend(different_alone(project, &program, pages, &destination)?);
    Ok(CheckResult::Checked(problems))
}

/// The pages that are not the same when they are built without the others, as `cargo book serve`
/// does after an edit.
fn different_alone(
    project: &Project,
    program: &Path,
    pages: &[Page],
    whole: &Path,
) -> Result<Vec<Problem>> {
    // Half of the pages, with gaps of one page and of three.
    let some = pages.iter().enumerate().filter(|(number, _)| [0, 2, 3, 4].contains(&(number % 8)));
    let names = some.map(|(_, page)| page.below_src().to_owned());
    let names: Vec<String> = names.collect();
    let folder = project.target().join("checked-pages");
    let build = Build { folder: &folder, only: Some(&names), is_outdated: &|| false };
    mdbook::build_for_server(project, program, &build)?;
    let read = |folder: &Path, name: &str| fs::read(folder.join(address(name))).ok();
    let differ = names.iter().filter(|name| read(&folder, name) != read(whole, name));
    let what = "is another page when it is built without its neighbours";
    Ok(differ.map(|name| Problem::new(&format!("src/{name}"), what)).collect())
}

/// Returns whether a complaint is only a warning, in a notebook with an owner's pages, and names no
/// page of the course.
fn is_about_notes(complaint: &str, pages: &[Page]) -> bool {
    let (ours, own): (Vec<_>, Vec<_>) = pages.iter().partition(|it| is_of_the_course(&it.name));
    let is_named = |page: &Page| complaint.contains(&format!("`{}`", page.below_src()));
    complaint.starts_with("WARN ") && !own.is_empty() && !ours.into_iter().any(is_named)
}

/// The first heading that the page built from `page` has not.
fn missing_ids(page: &Document, built: &Path) -> Option<Problem> {
    let Ok(text) = fs::read_to_string(built) else {
        return Some(Problem::new(
            page.name(),
            "is not in the built notebook: is it in SUMMARY.md?",
        ));
    };
    let found = html::attributes(&text, &["id"]);
    let missing = page.ids().into_iter().find(|id| !found.contains(id))?;
    Some(Problem::new(page.name(), format!("the built page has no element `{missing}`")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_heading_that_was_built_with_another_id_is_reported() {
        let page = ("src/a.md", "# One\n");
        let same = Fixture::new(&[page, ("a.html", "<h1 id=\"one\">")]);
        let built = |fixture: &Fixture| fixture.project().root().join("a.html");
        assert_eq!(missing_ids(&same.pages()[0].document(), &built(&same)), None);
        let other = Fixture::new(&[page, ("a.html", "<h1 id=\"one-1\">")]);
        assert!(missing_ids(&other.pages()[0].document(), &built(&other)).is_some());
        let unbuilt = Fixture::new(&[page]);
        assert!(missing_ids(&unbuilt.pages()[0].document(), &built(&unbuilt)).is_some());
    }

    #[test]
    fn a_warning_about_an_owner_s_notes_fails_nothing() {
        let pages = Fixture::new(&[("src/glossary.md", ""), ("src/my/glossary.md", "")]).pages();
        assert!(is_about_notes("WARN unclosed HTML tag `<t>` found in `my/glossary.md`", &pages));
        assert!(!is_about_notes("WARN unclosed HTML tag `<t>` found in `glossary.md`", &pages));
        assert!(!is_about_notes("ERROR cannot read `my/glossary.md`", &pages));
        assert!(!is_about_notes("WARN search index is very large", &pages[..1]));
    }
}
