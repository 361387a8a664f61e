//! The patches that no longer apply to the algorithms. Only a person can rewrite one.

use anyhow::{Context as _, Error, Result, ensure};
use front::project::Project;
use notes::page::{files_below, sources_below};
use notes::problem::Problem;
use pages::index::zoo::{Mutant, all_mutants};
use serde::Deserialize;
use snippets::editable::Program;

const MUTANTS: &str = "code/zoo/src/mutants";
const ALGORITHMS: &str = "code/src/algorithms";
const CORRECT_EDITS: &str = "code/harnesses/correct-edits.json";

/// An edit that the quick runs of a harness must accept.
#[derive(Deserialize)]
pub(crate) struct CorrectEdit {
    pub(crate) harness: String,
    pub(crate) about: String,
    /// Each text is replaced wherever it occurs in the program.
    edits: Vec<(String, String)>,
}

impl CorrectEdit {
    pub(crate) fn all(project: &Project) -> Result<Vec<Self>> {
        serde_json::from_str(&text_of(project, CORRECT_EDITS)).context(CORRECT_EDITS)
    }

    /// Returns the edited program.
    pub(crate) fn applied(&self, project: &Project) -> Result<String> {
        let main = format!("code/harnesses/examples/{}.rs", self.harness);
        let mut code = Program::read(project, &main, None, &|_| ()).map_err(Error::msg)?.joined();
        for (old, new) in &self.edits {
            ensure!(code.contains(old), "its program no longer has {old:?}");
            code = code.replace(old, new);
        }
        Ok(code)
    }
}

/// Returns a problem for each, at the place where it is written.
pub(crate) fn misfits(project: &Project) -> Result<Vec<Problem>> {
    Ok([of_zoo(project)?, of_harnesses(project)?, of_browser_tests(project)?].concat())
}

fn of_harnesses(project: &Project) -> Result<Vec<Problem>> {
    let misfit = |edit: &CorrectEdit| {
        let (CorrectEdit { harness, about, .. }, why) = (edit, edit.applied(project).err()?);
        let what =
            format!("the edit of {harness} with {about} does not apply, because {why}: correct it");
        Some(Problem::new(CORRECT_EDITS, what))
    };
    Ok(CorrectEdit::all(project)?.iter().filter_map(misfit).collect())
}

fn of_zoo(project: &Project) -> Result<Vec<Problem>> {
    let mut problems = Vec::new();
    for Mutant { name, module, old, .. } in all_mutants() {
        let file = format!("{ALGORITHMS}/{module}");
        let times = match text_of(project, &file).matches(old).count() {
            1 => continue,
            0 => "no longer".to_owned(),
            several => format!("{several} times"),
        };
        let topic = module.split('/').next().unwrap_or_default();
        let what = format!(
            "the patch of {name} does not apply, because its `old` occurs {times} in {file}: correct it, and run `cargo book bless {topic}`"
        );
        problems.push(Problem { what, ..place_of(project, name)? });
    }
    Ok(problems)
}

/// Returns the place of a mutant in the zoo's tables.
fn place_of(project: &Project, mutant: &str) -> Result<Problem> {
    for file in files_below(&project.root().join(MUTANTS), "rs")? {
        let name = project.name_of(&file);
        let text = text_of(project, &name);
        let line = text.lines().position(|line| line.contains(&format!("\"{mutant}\"")));
        if let Some(index) = line.filter(|_| !name.ends_with("mod.rs")) {
            return Ok(Problem::at(&name, index + 1, ""));
        }
    }
    Ok(Problem::new(MUTANTS, ""))
}

/// Checks the edits that the browser tests type, which have the form `["fifo.rs", "old", "new"]`.
fn of_browser_tests(project: &Project) -> Result<Vec<Problem>> {
    let algorithms = sources_below(&project.root().join(ALGORITHMS))?;
    let mut problems = Vec::new();
    for script in
        std::fs::read_dir(project.code().join("tests/browser")).into_iter().flatten().flatten()
    {
        let script = project.name_of(&script.path());
        let text = if script.ends_with(".mjs") { text_of(project, &script) } else { continue };
        for (number, line) in (1..).zip(text.lines()) {
            for [file, old] in edits_in(line) {
                let mut meant = algorithms.iter().filter(|path| path.ends_with(&file)).peekable();
                if meant.peek().is_some()
                    && !meant.any(|path| text_of(project, &project.name_of(path)).contains(&old))
                {
                    let what = format!(
                        "this test replaces `{old}`, which {file} no longer has: correct the edit"
                    );
                    problems.push(Problem::at(&script, number, what));
                }
            }
        }
    }
    Ok(problems)
}

/// Returns the file and the old text of each edit in a line. Such an array is also JSON.
fn edits_in(line: &str) -> Vec<[String; 2]> {
    let edit = |(at, _): (usize, &str)| {
        let mut values = serde_json::Deserializer::from_str(&line[at..]).into_iter::<[String; 3]>();
        let [file, old, _] = values.next()?.ok()?;
        Some([file, old])
    };
    line.match_indices("[\"").filter_map(edit).collect()
}

fn text_of(project: &Project, file: &str) -> String {
    shell::read_text(project.root().join(file)).unwrap_or_default().replace("\r\n", "\n")
}

#[cfg(test)]
mod tests {
    use std::fs;

    use notes::fixture::Fixture;

    use super::*;

    #[test]
    fn a_renamed_field_and_a_changed_timeout_name_each_patch_that_has_them() {
        let (real, copy) = (Project::find().unwrap(), Fixture::new(&[]));
        let folders = [ALGORITHMS, MUTANTS, "code/harnesses"]
            .map(|folder| files_below(&real.root().join(folder), "rs").unwrap());
        let names = folders.iter().flatten().map(|file| real.name_of(file));
        for name in
            names.chain(["code/tests/browser/differences.mjs", CORRECT_EDITS].map(String::from))
        {
            let text = text_of(&real, &name);
            let renamed = if name.ends_with("link/fifo.rs") {
                text.replace("last_sent", "sent_count")
            } else if name.ends_with("detector/heartbeat.rs") {
                text.replace("growth: period / 2", "growth: period")
            } else {
                text
            };
            let path = copy.project().root().join(&name);
            fs::create_dir_all(path.with_file_name(""))
                .and_then(|()| fs::write(path, renamed))
                .unwrap();
        }
        assert_eq!(misfits(&real).unwrap(), []);
        let said: String =
            misfits(copy.project()).unwrap().iter().map(|problem| format!("{problem}\n")).collect();
        for named in [
            "fifo-one-counter-sending",
            "fifo-own-twice",
            "fifo-counts-after-sending",
            "differences.mjs:",
            "the edit of failure_detector with",
            "bless link`",
        ] {
            assert!(said.contains(named), "{named} is missing in\n{said}");
        }
    }
}
