//! Tests the programs that pages offer for editing. Each is compiled from its files on disk, so that a message names their lines.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{self, Command};

use anyhow::{Context as _, Result};
use front::project::Project;
use notes::document::Document;
use notes::problem::Problem;

use super::{Editor, Placed, Program, editors};
use crate::Outcome;
use crate::deadline::output_in_time;
use crate::passes::{Key, Passes, Test};
use crate::run_buttons::Buttons;

/// What becomes of a program of the course that has been recorded with exactly the code that it has now.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Recorded {
    /// The recording counts as a remembered pass.
    Counts,
    /// The program is run all the same.
    RunsAgain,
}

/// Runs the program of each directive, and compiles its starters. `crates` are the compiler's arguments that name the crates.
pub fn test(
    project: &Project,
    pages: &[Document],
    crates: &[String],
    passes: &Passes,
    recorded: Recorded,
) -> Result<Outcome> {
    let folder = project.target().join("programs").join(process::id().to_string());
    fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
    let mut tester = Tester { project, folder: &folder, crates, results: BTreeMap::new() };
    let buttons = Buttons::new(project);
    let mut outcome = Outcome::default();
    let mut passed = Vec::new();
    for page in pages {
        for Placed { bytes, editor } in editors(page) {
            let key = key(project, page, editor.as_ref().ok(), passes);
            if let Some(count) = key.remembered() {
                outcome.remembered += count;
                continue;
            }
            let has_passed = recorded == Recorded::Counts
                && editor.as_ref().is_ok_and(|editor| is_recorded(project, page, editor, &buttons));
            match editor.and_then(|editor| tester.test(&editor, has_passed)) {
                Ok(()) => {
                    if has_passed {
                        outcome.remembered += 1;
                    } else {
                        outcome.passed += 1;
                    }
                    passed.push((key, 1));
                }
                Err(what) => {
                    let line = page.origin(bytes.start).line_of_page;
                    outcome.problems.push(Problem::at(
                        page.name(),
                        line,
                        what.trim_end().replace('\n', "\n    "),
                    ));
                }
            }
        }
    }
    passes.note(passed);
    // A leftover folder does no harm.
    let _ = fs::remove_dir_all(&folder);
    Ok(outcome)
}

/// Returns whether the program has a recording. That of its starter would say nothing about the algorithm.
fn is_recorded(project: &Project, page: &Document, editor: &Editor, buttons: &Buttons<'_>) -> bool {
    let program = Program::read(project, &editor.main, None, &|_| ());
    program.is_ok_and(|program| buttons.is_recorded(page.name(), &program.joined()))
}

/// Returns the keys under which the passes of a page's programs are remembered.
pub fn keys(project: &Project, page: &Document, passes: &Passes) -> Vec<Key> {
    editors(page).iter().map(|it| key(project, page, it.editor.as_ref().ok(), passes)).collect()
}

fn key(project: &Project, page: &Document, editor: Option<&Editor>, passes: &Passes) -> Key {
    let Some(editor) = editor else { return Key::default() };
    let Ok(program) = Program::read(project, &editor.main, None, &|_| ()) else {
        return Key::default();
    };
    let files = program.files.iter().map(|file| &file.path);
    let files = files.chain(&editor.starter).chain(&editor.bare_starter).map(String::as_str);
    let test = Test { page: page.name(), text: &format!("{editor:?}"), files: files.collect() };
    if program.has_all_modules() { passes.key_with_modules(&test) } else { passes.key(&test) }
}

struct Tester<'a> {
    project: &'a Project,
    folder: &'a Path,
    crates: &'a [String],
    /// The result of each program that has run, by the file with its `main`.
    results: BTreeMap<String, Result<(), String>>,
}

impl Tester<'_> {
    /// Runs the program, unless it `has_passed` already, and compiles its starters.
    fn test(&mut self, editor: &Editor, has_passed: bool) -> Result<(), String> {
        editor.program(self.project, false, &|_| ())?;
        if !has_passed {
            if !self.results.contains_key(&editor.main) {
                self.results.insert(editor.main.clone(), self.run(&editor.main));
            }
            self.results[&editor.main].clone()?;
        }
        for (starter, is_bare) in [(&editor.starter, false), (&editor.bare_starter, true)] {
            let Some(starter) = starter else { continue };
            let (program, file) =
                (editor.program(self.project, is_bare, &|_| ())?, self.folder.join("starter.rs"));
            fs::write(&file, program.joined()).map_err(|error| error.to_string())?;
            let compiled = self.compile(&file, "--emit=metadata");
            compiled.map_err(|said| {
                format!("{} does not compile with {starter}:\n{said}", editor.main)
            })?;
        }
        Ok(())
    }

    fn run(&self, main: &str) -> Result<(), String> {
        let compiled = self.compile(Path::new(main), "--emit=link");
        compiled.map_err(|said| format!("{main} does not compile:\n{said}"))?;
        let mut program = Command::new(self.folder.join("program.exe"));
        program.current_dir(self.folder);
        let ended = output_in_time(&mut program, self.folder)
            .map_err(|error| format!("{main}: {error:#}"))?;
        if ended.has_passed { Ok(()) } else { Err(format!("{main} fails:\n{}", ended.said)) }
    }

    /// Returns the arguments that make `notebook::prelude` the library's, as in the editor, if that crate was not built.
    fn stand_in_for_notebook(&self) -> Vec<String> {
        const NOTEBOOK: &str = "--extern=notebook=";
        if self.crates.iter().any(|it| it.starts_with(NOTEBOOK)) {
            return Vec::new();
        }
        let library = self.crates.iter().filter_map(|it| it.strip_prefix("--extern=distsys="));
        library.map(|file| format!("{NOTEBOOK}{file}")).collect()
    }

    /// Compiles a file. The error is the compiler's message.
    fn compile(&self, file: &Path, emit: &str) -> Result<(), String> {
        let mut rustc = Project::rustc();
        rustc
            .current_dir(self.project.root())
            .arg(file)
            .args(self.crates)
            .args(self.stand_in_for_notebook());
        rustc.args(["--edition=2024", "--crate-name=program", "-Awarnings", emit, "-o"]);
        let output = rustc.arg(self.folder.join("program.exe")).output();
        let output = output.map_err(|error| format!("cannot start rustc: {error}"))?;
        if output.status.success() {
            Ok(())
        } else {
            Err(String::from_utf8_lossy(&output.stderr).into())
        }
    }
}
