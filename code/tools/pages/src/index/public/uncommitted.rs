//! Finds the runs that pass here but not in a clone, because git ignores a file that they need.

use anyhow::Result;
use front::project::Project;
use notes::document::Document;
use notes::problem::Problem;

use super::{Names, Reason, reason_for_page};
use crate::cache::Cache;
use crate::index::exercises::{Run, Sources};

/// Returns a problem for each such file of a page. `whole` is the page with its front matter, and `shown` is without.
pub fn of_page(project: &Project, whole: &Document, shown: &Document) -> Vec<Problem> {
    // A build stops if git cannot be asked.
    problems(project, whole, shown).unwrap_or_default()
}

fn problems(project: &Project, whole: &Document, shown: &Document) -> Result<Vec<Problem>> {
    let cache = Cache::none(project);
    let mut names = Names::new(project.root());
    let mut problems = Vec::new();
    for directive in shown.directives("run") {
        let Ok(run) = Run::of(project, shown, &directive) else { continue };
        let needs = Sources::new(&cache).of_run(&run);
        let required =
            needs.code.iter().chain(&needs.input).filter(|file| file.starts_with(project.src()));
        for name in required.map(|file| project.name_of(file)) {
            let advice = match names.reason(&name)? {
                Some(Reason::Folder) => "move it out of the private folder",
                Some(Reason::HeldBack) => "import its folder again",
                Some(Reason::Ignored) => "remove the rule that `git check-ignore -v` names",
                _ => continue,
            };
            let what = format!(
                "this run needs {name}, which git ignores, so it would fail in a clone: {advice}"
            );
            problems.push(shown.problem(directive.bytes.start, &what));
        }
    }
    let is_private =
        !problems.is_empty() && reason_for_page(&mut names, whole.name(), whole.text())?.is_some();
    Ok(if is_private { Vec::new() } else { problems })
}
