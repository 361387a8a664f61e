//! The Run buttons, whose data come from the package `snippets`.

use std::collections::BTreeSet;

use anyhow::Result;
use front::course::is_of_the_course;
use front::project::Project;
use front::{names, owner};
use notes::document::{Document, Edits};
use notes::include::warn;
use notes::page::Page;
use snippets::run_buttons::{self, Breadth, Buttons, Runnable};
use snippets::{playground, recorded};

use crate::cache::Cache;

/// Makes the Run buttons of a page work. Each is kept by itself, so that an edit of the prose bundles nothing.
/// `playground` is the address of another compiler than the Rust Playground.
pub(super) fn edits(
    page: &Document,
    buttons: &Buttons<'_>,
    playground: Option<&str>,
    cache: &Cache<'_>,
) -> Result<Edits> {
    let mut count = 0;
    let mut edits = run_buttons::edits(page, playground, &mut |code| {
        count += 1;
        cache.get(
            &format!("snippet {count} of {}", page.name()),
            &[code, buttons.secrets_hash()],
            || {
                let button = buttons.of(page.name(), code, Breadth::Modules)?;
                depend_on_inputs(cache, code, button.bundle.as_ref().map(|(_, text)| &**text));
                Ok(button)
            },
        )
    })?;
    // mdBook would give the course's snippets whatever edition an owner has chosen for theirs.
    for fence in run_buttons::runnable(page) {
        if is_of_the_course(page.name()) && !fence.info.contains("edition") {
            let opening = page.text()[fence.bytes.clone()].lines().next().unwrap_or_default();
            edits.insert(fence.bytes.start + opening.len(), ",edition2024");
        }
    }
    Ok(edits)
}

/// Names the files from which the button of this code is made. `sent` is the text of its bundle, if it has one. A topic or
/// an owner's module counts as a whole, if either names it.
pub(super) fn depend_on_inputs(cache: &Cache<'_>, code: &str, sent: Option<&str>) {
    let project = cache.project();
    cache.depend_on(&[recorded::FILE, &project.name_of(&playground::file(project))]);
    if code.contains(owner::CRATE) {
        cache.depend_on(&[format!("{}/src", owner::FOLDER)]);
    }
    if Buttons::needs_library(code) {
        let modules = sent.map(|text| {
            text.split("mod ").filter_map(|it| it.split(' ').next()).collect::<BTreeSet<_>>()
        });
        let is_unused = |name: &String| {
            !code.contains(&format!("{name}::"))
                && modules.as_ref().is_some_and(|all| !all.contains(&**name))
        };
        let topics = names::topics(project).known.into_iter().filter(is_unused);
        let own = owner::modules_in_library(project).into_iter().filter(is_unused);
        let own = own.flat_map(|name| [format!("code/src/{name}.rs"), format!("code/src/{name}")]);
        let unused = topics.map(|name| format!("code/src/algorithms/{name}")).chain(own);
        cache.depend_on_all_but("code/src", &unused.collect());
    }
}

/// Warns of each snippet that cannot run on a published page, which says so from the next build on. Returns the number
/// of the others.
pub fn check(project: &Project, pages: &[Page]) -> Result<usize> {
    let mut blocks = Vec::new();
    for page in pages {
        let programs = run_buttons::programs(project, &page.with_includes(project));
        blocks.extend(programs.into_iter().map(|program| (&*page.name, program)));
    }
    let (all, mut recorded) = (blocks.len(), are_recorded(project, &blocks)?.into_iter());
    blocks.retain(|_| recorded.next() == Some(false));
    let (_, problems) = playground::judge(project, &blocks)?;
    warn(&problems);
    if !problems.is_empty() {
        eprintln!(
            "The page says so too. To do without a Run button, mark the block `rust,noplayground`."
        );
    }
    Ok(all - problems.len())
}

/// Returns whether each program has a recording. Finding out bundles them all, so the answer is kept.
fn are_recorded(project: &Project, programs: &[(&str, Runnable)]) -> Result<Vec<bool>> {
    let cache = Cache::open(project, true);
    let texts: Vec<_> =
        programs.iter().flat_map(|(page, program)| [*page, &program.code]).collect();
    cache.get("recorded programs", &texts, || {
        cache.depend_on(&[recorded::FILE, "code/src", owner::FOLDER]);
        let buttons = Buttons::new(project);
        Ok(programs
            .iter()
            .map(|(page, program)| buttons.is_recorded(page, &program.code))
            .collect())
    })
}
