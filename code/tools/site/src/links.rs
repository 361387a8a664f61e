//! Whether every link inside the notebook leads somewhere. Links to other sites are not followed.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Result;
use front::course::is_of_the_course;
use front::course::markdown::decoded;
use front::project::{Project, clean};
use notes::dialects::{formulas, masked, visible};
use notes::document::Link;
use notes::page::Page;
use notes::problem::Problem;
use pages::index::public::linked_folder;
use pages::index::zoo::{Listing, Zoo};
use pages::read::generated;
use pages::read::{Vault, dialects};

/// Files and folders of the built notebook that are not in `src/`.
const BUILT: [&str; 5] = ["index.html", "print.html", crate::offers::DECK, "pdf", "bundles"];

/// The pages with the ids that a link into each can name.
type Ids<'a> = BTreeMap<&'a Path, Vec<String>>;

/// Follows the links of all `pages`, and returns the number of those that lead somewhere, and the problems of the others.
pub fn check(project: &Project, pages: &[Page]) -> Result<(usize, Vec<Problem>)> {
    // The check of the registry reports a zoo that cannot be read.
    let mut zoo = Zoo::read(project).ok();
    let whole: Vec<_> = pages.iter().map(|page| page.with_includes(project)).collect();
    if let Some(zoo) = &mut zoo {
        zoo.find_in(whole.iter().map(|it| (it.below_src(), Listing::all_in(it))).collect());
    }
    let mut ids = Ids::new();
    for (page, whole) in pages.iter().zip(&whole) {
        let of_zoo = zoo.iter().flat_map(|zoo| zoo.ids(page.below_src()));
        ids.insert(&page.path, of_zoo.chain(whole.ids()).collect());
    }
    let (mut passed, vault) = (0, Vault::new(project));
    let mut problems = Vec::new();
    // Such a link still leads to its page. The house rules demand that no mutant is left out.
    let is_left_out =
        |link: &str| zoo.iter().flat_map(|it| &it.misfits).any(|name| link.ends_with(name));
    for page in pages {
        let text = visible(&page.document());
        let text = masked(&text, &formulas(&text));
        // The preprocessor writes the tables anew, so their committed links are not published.
        let tables = generated::blocks(&text);
        let is_written =
            |link: &Link| !tables.iter().any(|it| it.bytes.contains(&link.bytes.start));
        for link in text.links().into_iter().filter(|it| is_internal(&it.target) && is_written(it))
        {
            // An owner's editor finds more files and headings than a browser, and the preprocessor follows it.
            let is_redirected = || {
                !is_of_the_course(&page.name)
                    && matches!(
                        dialects::redirected(&vault, page.below_src(), &link.target),
                        Ok(Some(_))
                    )
            };
            // Readers get only the text of such a link.
            // A wiki link may lead to a note that is yet to be written, also as a label's target.
            if link.target.starts_with("[[") || vault.is_dropped(page.below_src(), &link.target) {
                continue;
            }
            match follow(project, &page.path, &link.target, &ids) {
                Err(_) if is_redirected() || is_left_out(&link.target) => passed += 1,
                Err(_)
                    if linked_folder::file_for(&vault, page.below_src(), &link.target)?
                        .is_some() =>
                {
                    passed += 1;
                }
                Ok(()) => passed += 1,
                Err(what) => problems.push(text.problem(link.bytes.start, &what)),
            }
        }
    }
    Ok((passed, problems))
}

/// Returns whether a link has neither a scheme nor a path from the root of its server.
fn is_internal(target: &str) -> bool {
    let start = target.split(['/', '#', '?']).next().unwrap_or_default();
    !start.contains(':') && !target.starts_with('/')
}

fn follow(project: &Project, from: &Path, target: &str, ids: &Ids<'_>) -> Result<(), String> {
    let (file, fragment) = target.split_once('#').unwrap_or((target, ""));
    let file = decoded(file.split('?').next().unwrap_or_default());
    let to = match &*file {
        "" => from.to_path_buf(),
        file => clean(&from.parent().unwrap_or(Path::new("")).join(file)),
    };
    if BUILT.iter().any(|built| to.starts_with(project.src().join(built))) {
        return Ok(());
    }
    // A text to highlight may follow the id, `lab=…` is the state of a live lab, and `edit=…` opens an editor.
    let id = decoded(fragment.split(":~:").next().unwrap_or_default());
    let is_no_id = id.is_empty() || id.starts_with("lab=") || id.starts_with("edit=");
    match sources(&to).iter().find_map(|source| ids.get(source.as_path())) {
        Some(ids) if is_no_id || ids.contains(&id) => Ok(()),
        Some(_) => Err(format!("the link to {target}: there is no heading or element `{id}`")),
        None if is_api_documentation(project, &to) || is_in_web(project, &to) => Ok(()),
        None if to.is_dir() => Err(format!(
            "the link to {target} leads to a folder without a listed page or a public program: add a README.md there, or link to one of its files"
        )),
        None if !to.is_file() => Err(format!("the link to {target} leads nowhere")),
        None if to.starts_with(project.src()) && to.extension() == Some("md".as_ref()) => {
            Err(format!("the link to {target} leads to a page that SUMMARY.md does not list"))
        }
        None => Ok(()),
    }
}

/// Returns whether a path leads into the folder that `cargo book doc` adds to the site.
fn is_api_documentation(project: &Project, to: &Path) -> bool {
    let folder = project.src().join("api");
    to.starts_with(&folder) && !folder.exists() && to.extension() != Some("md".as_ref())
}

/// Returns whether a path leads to a file that the site gets from `code/web`.
fn is_in_web(project: &Project, to: &Path) -> bool {
    to.strip_prefix(project.src()).is_ok_and(|file| project.web().join(file).is_file())
}

/// The pages that a path may mean; a link may name a page as it will be published.
fn sources(to: &Path) -> Vec<PathBuf> {
    match to.extension().and_then(|extension| extension.to_str()) {
        Some("md" | "html") if to.file_stem() == Some("index".as_ref()) => {
            vec![to.with_extension("md"), to.with_file_name("README.md")]
        }
        Some("md" | "html") => vec![to.with_extension("md")],
        _ => vec![to.join("index.md"), to.join("README.md")],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    fn problems(files: &[(&str, &str)]) -> Vec<String> {
        let fixture = Fixture::new(files);
        let (_, problems) = check(fixture.project(), &fixture.pages()).unwrap();
        problems.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn links_that_lead_somewhere_are_fine() {
        let one = "# One\n\n[two](sub/b.md#two), [here](#one), [site](https://example.org/)\n";
        let two = "# Two\n\n[one](../a.md), [as published](../a.html#one) ![picture](p.svg)\n";
        let none: [String; 0] = [];
        assert_eq!(
            problems(&[("src/a.md", one), ("src/sub/b.md", two), ("src/sub/p.svg", "")]),
            none
        );
    }

    #[test]
    fn a_link_may_lead_to_the_api_documentation_which_has_no_markdown() {
        let page = ("src/a.md", "[docs](api/distsys/index.html) [mine](api/gone.md)\n");
        assert_eq!(problems(&[page]), ["src/a.md:1: the link to api/gone.md leads nowhere"]);
    }

    #[test]
    fn only_an_owner_may_link_as_in_obsidian() {
        let page = "[by name](b.md#The%20end) ![](p.svg)\n";
        let files = |name| [(name, page), ("src/far/b.md", "# The end\n"), ("src/far/p.svg", "")];
        assert_eq!(problems(&files("src/mine.md")), [""; 0]);
        assert_eq!(problems(&files("src/write.md")).len(), 2);
    }

    #[test]
    fn a_link_may_lead_into_what_a_page_includes() {
        let page = "# One\n\n{{#include ../lab.html}}\n\n[lab](#lab) [gone](#gone)\n";
        let lab = ("lab.html", "<div id=\"lab\">\n</div>\n");
        let expected = ["src/a.md:5: the link to #gone: there is no heading or element `gone`"];
        assert_eq!(problems(&[("src/a.md", page), lab]), expected);
    }

    #[test]
    fn a_dead_link_is_reported_with_page_and_line() {
        let page = "# One\n\n[gone](b.md)\n\n[no such heading](#two)\n\n<img src=\"p.svg\">\n";
        let expected = [
            "src/a.md:3: the link to b.md leads nowhere",
            "src/a.md:5: the link to #two: there is no heading or element `two`",
            "src/a.md:7: the link to p.svg leads nowhere",
        ];
        assert_eq!(problems(&[("src/a.md", page)]), expected);
    }

    #[test]
    fn a_link_to_a_draft_is_reported_and_a_link_in_a_draft_is_not() {
        let summary = ("src/SUMMARY.md", "- [A](a.md)\n");
        let expected =
            ["src/a.md:1: the link to b.md leads to a page that SUMMARY.md does not list"];
        assert_eq!(
            problems(&[summary, ("src/a.md", "[b](b.md)"), ("src/b.md", "[c](c.md)")]),
            expected
        );
    }
}
