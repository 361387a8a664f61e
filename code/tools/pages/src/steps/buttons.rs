//! The Run buttons, whose data come from the package `snippets`.

use anyhow::Result;
use front::project::Project;
use notes::document::{Document, Edits};
use notes::include::warn;
use notes::page::Page;
use snippets::run_buttons::{self, Breadth, Button, Buttons};
use snippets::{playground, recorded};

use crate::cache::{Cache, kept};

kept!(Button { words, bundle, recorded });

/// Makes the Run buttons of a page work. Each is kept by itself, so that an edit of the prose bundles nothing.
pub(super) fn edits(page: &Document, buttons: &Buttons<'_>, cache: &Cache<'_>) -> Result<Edits> {
    let mut count = 0;
    run_buttons::edits(page, &mut |code| {
        count += 1;
        cache.get(
            &format!("snippet {count} of {}", page.name()),
            &[code, buttons.secrets_hash()],
            || {
                depend_on_inputs(cache, code);
                buttons.of(page.name(), code, Breadth::Modules)
            },
        )
    })
}

/// Names the files from which the button of this code is made.
pub(super) fn depend_on_inputs(cache: &Cache<'_>, code: &str) {
    cache
        .depend_on(&[recorded::FILE, &cache.project().name_of(&playground::file(cache.project()))]);
    if Buttons::needs_library(code) {
        cache.depend_on(&["code/src"]);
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
    let (passed, problems) = playground::judge(project, &blocks)?;
    warn(&problems);
    if !problems.is_empty() {
        eprintln!(
            "The page says so too. To do without a Run button, mark the block `rust,noplayground`."
        );
    }
    Ok(passed)
}
