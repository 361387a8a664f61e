//! The files with which a published page judges an edit by itself.

use std::fs;

use anyhow::{Context as _, Result};
use front::project::Project;
use serde_json::{Value, json};
use snippets::editable::guest::{self, Guest, Guests, Placements};
use snippets::editable::{Editor, PageJudge, Program};
use snippets::run_buttons::{Buttons, script_of};

use super::Files;
use crate::cache::Cache;
use crate::index::placements::{Placement, is_algorithm, placements, unreached};

/// The compiled judge, from the root of the notebook.
pub const MODULE: &str = "code/web/judge/judge.wasm.gz";

/// The folder of the verdicts that `tests/browser/record-verdicts.mjs` writes.
const RECORDED: &str = "code/web/judge/recorded";

/// Its file in the site's folder `bundles`. Some servers would unpack a file that ends in `.gz`.
const PUBLISHED: &str = "judge.bin";

/// Returns what the page needs for the program of an editor.
pub(super) fn of(
    editor: &Editor,
    (guests, buttons): (&Guests<'_>, &Buttons<'_>),
    program: &Program,
    cache: &Cache<'_>,
) -> Result<PageJudge> {
    // A starter stands for the file that it replaces.
    let opened = |file: &str| cache.depend_on(&[file]);
    let original = Program::read(cache.project(), &editor.main, None, &opened);
    let original = original.map_err(anyhow::Error::msg)?;
    let (mut placed, code) = (placements(&original), program.joined());
    placed.retain(|it| it.fits(&code));
    let judged = original.files.iter().filter(|it| is_algorithm(it)).map(|it| &it.module);
    let judged: Vec<_> = judged.collect();
    cache.depend_on(&[guest::FOLDER, RECORDED]);
    if placed.is_empty() {
        let fits =
            !editor.is_local && editor.starter.is_none() && describes_a_plain_algorithm(&code);
        let guest = if fits { guests.of_algorithm(program, buttons)? } else { None };
        let Some(guest) = guest else { return Ok(PageJudge::default()) };
        let judged: Vec<_> = program.files.iter().map(|file| &file.module).collect();
        let data = json!({ "judged": judged, "unreached": [] });
        return Ok(with_guest(data, guest, &[["", "own"], ["unedited", "own"]], Vec::new()));
    }
    let data = json!({ "judged": judged, "unreached": unreached(&original, &placed) });
    let guest = match boundaries_of(&placed) {
        Some(boundaries) => {
            guests.of(program, &|file| judged.contains(&&file.module), &boundaries, buttons)?
        }
        None => None,
    };
    let Some(guest) = guest else { return Ok(PageJudge { data, files: Vec::new() }) };
    let placements: Vec<_> = placed.iter().map(|it| [it.place.module, it.place.scenario]).collect();
    Ok(with_guest(data, guest, &placements, recorded(cache.project(), editor)?))
}

/// Returns whether a program describes an `Algorithm` that needs nothing but what a reader's module has.
fn describes_a_plain_algorithm(code: &str) -> bool {
    let beyond = [".guarantee(", ".linearizable", "my_code", "problems::"];
    code.contains("Algorithm::new")
        && code.contains(".main()")
        && !beyond.iter().any(|text| code.contains(text))
}

fn with_guest(
    mut data: Value,
    Guest { root, own, bundle }: Guest,
    placements: &[[&str; 2]],
    recorded: Vec<(String, String)>,
) -> PageJudge {
    let ((own, own_file), (library, library_file)) =
        (script_of(&own, None), script_of(&bundle, None));
    let names: Vec<_> = recorded.iter().map(|(name, _)| name.trim_end_matches(".js")).collect();
    data["guest"] = json!({ "root": root, "bundles": [own, library], "placements": placements, "recorded": names });
    PageJudge { data, files: [own_file, library_file].into_iter().chain(recorded).collect() }
}

/// Returns the names and the texts of the recorded verdicts of an editor. A name begins with that of the program, and
/// an exercise has only those of its starters, because the others would tell of its solution.
fn recorded(project: &Project, editor: &Editor) -> Result<Vec<(String, String)>> {
    let program = editor.main.rsplit('/').next().unwrap_or_default().trim_end_matches(".rs");
    let start = format!("{program}{}.", if editor.starter.is_some() { "-starter" } else { "" });
    let mut files = Vec::new();
    for entry in fs::read_dir(project.root().join(RECORDED)).into_iter().flatten().flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with(&start) {
            files.push((name, fs::read_to_string(entry.path()).context(RECORDED)?));
        }
    }
    files.sort();
    Ok(files)
}

/// Returns the reader's side of the boundaries, if each placement has one.
fn boundaries_of(placed: &[Placement]) -> Option<Placements> {
    let (mut expressions, mut types) = (Vec::new(), Vec::new());
    for Placement { module, place } in placed {
        let boundary = place.boundary?;
        expressions.push(boundary.for_guest(place.graded(), module));
        types.push(boundary.types());
    }
    Some(Placements { imports: catalogue::boundary::IMPORTS, expressions, types })
}

/// Adds the compiled judge to the files of the pages, if the notebook has it.
pub(crate) fn add_module(project: &Project, files: &mut Files) -> Result<()> {
    let path = project.root().join(MODULE);
    if path.is_file() {
        files.insert(PUBLISHED.into(), fs::read(path).context(MODULE)?);
    }
    Ok(())
}
