//! The owner's programs in Python that a page runs.

use std::collections::BTreeSet;

use front::project::Project;
use front::script::Script;
use notes::document::{Directive, Document};

use crate::cache::Cache;

/// Returns the script that a `{{#run}}` names, or what is wrong with it. Returns `None` if it names no Python.
pub(crate) fn named_by(
    project: &Project,
    page: &Document,
    directive: &Directive,
) -> Option<Result<Script, String>> {
    // As for an include, the path leads from the file in which the directive was typed.
    let file = page.origin(directive.bytes.start).file;
    Script::named(project, file, directive.words.as_ref().ok()?)
}

/// Returns the files of the script that a `{{#run}}` names, from the root of the notebook.
pub(crate) fn files(cache: &Cache<'_>, page: &Document, directive: &Directive) -> BTreeSet<String> {
    let project = cache.project();
    let Some(script) = named_by(project, page, directive) else { return BTreeSet::new() };
    // Any new file in the folder may belong to it.
    cache.keep_nothing();
    script.iter().flat_map(Script::files).map(|file| project.name_of(&file)).collect()
}
