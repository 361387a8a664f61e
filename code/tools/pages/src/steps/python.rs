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

/// The version of Pyodide.
pub const PYODIDE: &str = "314.0.8";
/// The files of its npm package that a page needs, each with its size and its SHA-256.
pub const PYODIDE_FILES: [(&str, usize, &str); 5] = [
    ("pyodide.mjs", 17_758, "1bb8cc14f9405aaa7cd4e00c12edd0a8539de9cc026618d6ee5a9663f367dc70"),
    (
        "pyodide.asm.mjs",
        1_250_259,
        "22514b8be6980e28a02c8b1d6387ce8dfe666fc4edf8d547cff5dce29ff4d972",
    ),
    (
        "pyodide.asm.wasm",
        9_597_892,
        "e14d49ceca9b4a0e274ea918f3a898de2d3880b6e5573a6cfe1a2267ecc70329",
    ),
    (
        "python_stdlib.zip",
        2_545_550,
        "2bd3394a145bfbbe5bbc9d9d6ab9136abbb986c6fef6c142b3a2962227aa5c28",
    ),
    (
        "pyodide-lock.json",
        119_077,
        "5dc2fc119108bc148c7457dc86e7675b5c87e1cafd420b9c34c1eaef7b36c010",
    ),
];

/// The files from which `starters` makes a project.
const INPUTS: [&str; 7] = [
    "code/python/problems",
    "code/python/projects",
    "code/python/distsys",
    "code/grader/templates/about",
    "code/grader/templates/guarantees",
    "src/lab/NOTICES.txt",
    "LICENSE-MIT",
];

/// The grader's file in `src/bundles`. Some servers would unpack a file that ends in `.gz`.
const GRADER: &str = "python/grader.bin";

/// Returns the path of Pyodide's files in a site.
pub fn pyodide_path() -> String {
    format!("python/pyodide-{PYODIDE}")
}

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

/// Adds the compiled grader to the files of the pages, if one of them needs it.
pub(crate) fn add_module(project: &Project, files: &mut Files) -> Result<()> {
    if files.keys().any(|name| name.starts_with("python/")) {
        files.insert(
            GRADER.into(),
            fs::read(project.code().join("python").join(MODULE)).context(MODULE)?,
        );
    }
    Ok(())
}

/// Returns a project's files other than `main.py`, and the addresses and sizes of what the page must load.
fn manifest(project: &Project, starter: &Starter) -> Result<String> {
    let module = fs::metadata(project.code().join("python").join(MODULE)).context(MODULE)?;
    let files = common_files(&project.code())?
        .into_iter()
        .chain([("README.md".to_owned(), starter.readme.clone())]);
    let manifest = json!({
        "files": files.map(|(path, text)| (path, json!(text))).collect::<Map<_, _>>(),
        "module": [format!("bundles/{GRADER}"), module.len()],
        "pyodide": PYODIDE_FILES.map(|(name, size, _)| (format!("{}/{name}", pyodide_path()), size)),
    });
    Ok(manifest.to_string())
}
