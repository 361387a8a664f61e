//! The pages on which readers write Python, and the files that these load.

use std::fs;

use anyhow::{Context as _, Result};
use front::project::Project;
use front::python::{problem_of, python_project_of};
use notes::document::{Document, Edits, Element};
use serde_json::{Map, json};
use starters::{MODULE, Starter, common_files};

use super::Files;
use crate::cache::Cache;
use crate::read::dialects::literal;

/// The files from which `starters` makes a project.
const INPUTS: [&str; 7] = [
    "code/python/problems",
    "code/python/projects",
    "code/python/distsys",
    "code/grader/templates/about",
    "code/grader/templates/guarantees",
    "code/web/lab/NOTICES.txt",
    "LICENSE-MIT",
];

/// The grader's file in the site's folder `bundles`. Some servers would unpack a file that ends in `.gz`.
const GRADER: &str = "python/grader.bin";

/// What the page of a practice problem says above its editor.
const INVITATION: &str = "**Run your design.** Write your answer to (c) [in Python](craft.md#python), and press *Run*. You get a pass, \
    or a short run that breaks a guarantee. A pass is not the argument, which an exam also wants.";

/// Loads the editor's scripts in order. mdBook copies it into print.html, where a path relative to the page would be wrong.
const LOADER: &str = "<script>addEventListener('DOMContentLoaded', () => { \
    for (const file of ['lab/scripts.js', 'python/load.js']) \
    document.head.append(Object.assign(document.createElement('script'), { async: false, src: path_to_root + file })); \
    });</script>";

/// Puts the editor into the page of a project, with the requirements, or into that of a practice problem.
pub(super) fn edits(page: &Document, cache: &Cache<'_>) -> Result<Edits> {
    let (mut edits, code) = (Edits::default(), cache.project().code());
    let starter = match (python_project_of(page.below_src()), problem_of(page.below_src())) {
        (Some(name), _) => Starter::read(&code, name)?,
        (_, Some(name)) => Starter::of_problem(&code, name)?,
        _ => return Ok(edits),
    };
    cache.depend_on(&INPUTS);
    let name = starter.template.name;
    edits.files.push((format!("python/{name}.json"), manifest(cache.project(), &starter)?));
    let html = match starter.flawed {
        Some(_) => {
            format!("<div class=\"screen\">\n\n{INVITATION}\n\n{}\n\n</div>", editor(&starter))
        }
        None => format!("{}\n\n{}", editor(&starter), starter.manual),
    };
    for place in page.divs("python-project").iter().filter_map(Element::outer) {
        edits.replace(place, &html);
    }
    Ok(edits)
}

/// Returns the HTML that the scripts turn into an editor.
fn editor(starter: &Starter) -> String {
    let steps = starter.template.steps.iter().map(|it| {
        format!(
            "<li><strong>{}</strong> <span>{}</span></li>",
            literal(it.name),
            literal(it.wanted)
        )
    });
    let flawed = starter.flawed.as_ref().map(|it| format!(" data-flawed=\"{}\"", literal(it)));
    format!(
        "<div class=\"python-project\" data-project=\"{}\"{}><pre class=\"python-starter\">{}</pre><ol class=\"python-steps\">{}</ol></div>\n\
         {LOADER}",
        starter.template.name,
        flawed.unwrap_or_default(),
        literal(&starter.code),
        steps.collect::<String>(),
    )
}

/// Returns whether these files belong to a page with an editor for Python.
pub(crate) fn has_editor(files: &Files) -> bool {
    files.keys().any(|name| name.starts_with("python/"))
}

/// Adds the compiled grader to the files of the pages, if one of them needs it.
pub(crate) fn add_module(project: &Project, files: &mut Files) -> Result<()> {
    if has_editor(files) {
        files.insert(
            GRADER.into(),
            fs::read(project.code().join("python").join(MODULE)).context(MODULE)?,
        );
    }
    Ok(())
}

/// Returns a project's files other than `main.py`, and the address and size of the grader.
fn manifest(project: &Project, starter: &Starter) -> Result<String> {
    let module = fs::metadata(project.code().join("python").join(MODULE)).context(MODULE)?;
    let files = common_files(&project.code())?
        .into_iter()
        .chain([("README.md".to_owned(), starter.readme.clone())]);
    let manifest = json!({
        "files": files.map(|(path, text)| (path, json!(text))).collect::<Map<_, _>>(),
        "module": [format!("bundles/{GRADER}"), module.len()],
    });
    Ok(manifest.to_string())
}
