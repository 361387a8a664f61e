//! An owner's exercises. An exercise is a page with the programs beside it: Python files of any name, or a Cargo package.
//!
//! The import, the rules for git, the tests, `cargo book exercise` and the index all ask this module.
//!
//! | question | answer in |
//! | --- | --- |
//! | what does a `{{#run}}` name? | [`Run`] |
//! | which files does a program need? | [`Needs`] |
//! | to which page does a source file belong? | `folders` |
//! | which programs does no page run? | [`Exercises::unrun`] |
//! | which exercises are there? | [`Exercises::list`] |
//! | which tests run with a page? | [`Suites`] |
//! | is a folder a graded project? | `graded` |

mod folders;
mod graded;
mod list;
mod needs;
mod numbers;
mod package;
mod program;
mod python;
mod run;
mod suites;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use front::course::markdown::{headings, plain};
use front::course::{Exercise, is_of_the_course};
use front::project::{Project, clean};
use notes::document::Document;
use notes::problem::Problem;

use super::outline::Outline;
use super::public::Names;
use crate::cache::kept;
use crate::paths::file_at;
use folders::Folders;
pub use list::OwnExercise;
pub use needs::Needs;
pub(crate) use needs::Sources;
pub(crate) use package::toolchain_file;
use program::is_python;
pub use program::{Program, is_source};
pub use run::{Run, Target, Task, split};
pub use suites::Suites;

/// What a page says about programs.
#[derive(Default)]
pub(crate) struct Mentions {
    runs: Vec<Mention>,
    /// The files and folders to which it links, from the root of the notebook.
    links: Vec<String>,
    /// The source files that it includes, from there too.
    includes: Vec<String>,
    /// The numbers of the exercises that its first heading names.
    numbers: Vec<u32>,
}

/// A `{{#run}}`.
struct Mention {
    /// The file in which it was typed. As for an include, its paths lead from there.
    file: String,
    line: usize,
    words: String,
    /// The number of the exercise in whose section it stands.
    exercise: Option<u32>,
}

kept!(Mentions { runs, links, includes, numbers });
kept!(Mention { file, line, words, exercise });

impl Mentions {
    /// Reads the `published` text of a page.
    pub(crate) fn on(published: &Document) -> Self {
        let mut mentions = Self::default();
        for directive in published.directives("run") {
            let Ok(words) = directive.words else { continue };
            let start = directive.bytes.start;
            let origin = published.origin(start);
            let exercise = exercise_at(published, published.line_at(start));
            mentions.runs.push(Mention {
                file: origin.file.into(),
                line: origin.line,
                words,
                exercise,
            });
        }
        if !is_of_the_course(published.name()) {
            let file = |target: &str| file_at(published.name(), target.trim_end_matches('/'));
            mentions.links = published.links().iter().map(|link| file(&link.target)).collect();
            let included = published.includes().into_iter().flat_map(|all| &all.read);
            mentions.includes = included.filter(|file| is_source(file.as_ref())).cloned().collect();
            let title = headings(published.text()).first().map(|first| plain(&first.text));
            mentions.numbers = numbers::in_title(&title.unwrap_or_default());
        }
        mentions
    }
}

/// Returns the number of the exercise whose section has this line.
fn exercise_at(page: &Document, line: usize) -> Option<u32> {
    let mut open: Option<(u32, usize)> = None;
    for heading in headings(page.text()).iter().take_while(|heading| heading.line < line) {
        open = match Exercise::in_title(&heading.text) {
            Some((number, _)) => Some((number, heading.level)),
            None => open.filter(|(_, level)| heading.level > *level),
        };
    }
    open.map(|(number, _)| number)
}

/// A `{{#run}}` that is in order, with its place.
pub struct Placed {
    /// The page, below `src/`.
    pub page: String,
    /// The file and line at which it was typed, with its words.
    pub place: Problem,
    /// What it runs.
    pub run: Run,
    exercise: Option<u32>,
}

impl Placed {
    /// Returns all runs, in the order of the pages.
    pub(crate) fn all(outline: &Outline<'_>) -> impl Iterator<Item = Self> {
        let project = outline.cache().project();
        outline.course.pages.iter().flat_map(move |page| {
            let facts = outline.pages.get(page).into_iter();
            facts.flat_map(|facts| &facts.mentions.runs).filter_map(move |mention| {
                let Mention { file, line, words, exercise } = mention;
                let run = Run::read(project, file, words).ok()?;
                let place = Problem::at(file, *line, words);
                Some(Self { page: page.clone(), place, run, exercise: *exercise })
            })
        })
    }
}

/// A program that no page runs, and the line that would run it.
pub struct Unrun {
    /// The page to which it belongs, below `src/`.
    pub page: String,
    /// The program.
    pub program: Program,
    /// The directive for that page.
    pub line: String,
}

/// The code that goes with the pages of an outline, named from the root of the notebook.
#[derive(Debug, Default)]
pub struct Code {
    /// The source files beside these pages, the programs that they run, and all that these import.
    pub sources: BTreeSet<String>,
    /// The files that the pages' runs cannot do without: their sources and their input.
    pub required: BTreeSet<String>,
    /// The other files that these runs name.
    pub named: BTreeSet<String>,
    /// The other files that any of the sources may read.
    pub data: BTreeSet<String>,
}

/// The programs of a notebook, and their pages. The pages of its outline count as public.
pub struct Exercises<'a> {
    outline: &'a Outline<'a>,
    sources: Sources<'a>,
    folders: Folders,
    /// All runs, in the order of the pages.
    pub runs: Vec<Placed>,
}

impl<'a> Exercises<'a> {
    /// Looks at the folders below `src/`, and runs nothing.
    pub fn of(outline: &'a Outline<'a>) -> Self {
        Self::with_private(outline, &BTreeSet::new())
    }

    /// Like [`Exercises::of`], but the files are shared out among the pages as if the outline lacked the `private` ones.
    fn with_private(outline: &'a Outline<'a>, private: &BTreeSet<String>) -> Self {
        let runs = Placed::all(outline).collect();
        let (sources, folders) = (Sources::new(outline.cache()), Folders::read(outline, private));
        let mut exercises = Self { outline, sources, folders, runs };
        exercises.give_tests_to_their_code();
        exercises
    }

    /// Gives a test to a public page instead of a private one beside it, if it imports only code that the public page uses.
    fn give_tests_to_their_code(&mut self) {
        let is_test = |file: &&PathBuf| is_python(file) && python::is_named_as_tests(file);
        let tests: Vec<_> =
            self.folders.private_by_default.iter().filter(is_test).cloned().collect();
        if tests.is_empty() {
            return;
        }
        let mut public_code = BTreeMap::new();
        for placed in self.runs.iter().filter(|placed| self.folders.is_public(&placed.page)) {
            public_code
                .extend(self.needs(&placed.run).code.into_iter().map(|file| (file, &placed.page)));
        }
        for (page, facts) in
            self.outline.pages.iter().filter(|(page, _)| self.folders.is_public(page))
        {
            let included = facts.mentions.includes.iter();
            public_code.extend(included.map(|file| (self.project().root().join(file), page)));
        }
        for test in tests {
            let modules = self.sources.imported_by(&test);
            let pages: Option<Vec<_>> =
                modules.iter().map(|module| public_code.get(module)).collect();
            let page = public_code.get(&test).or_else(|| pages?.first().copied());
            self.folders.pages_of_sources.extend(page.map(|&page| (test, page.clone())));
        }
    }

    /// Returns the files that a run needs.
    pub fn needs(&self, run: &Run) -> Needs {
        self.sources.of_run(run)
    }

    /// Returns the code of the public pages. Of the sources beside them, only the `candidates` count, and what these need.
    pub(crate) fn code(&self, candidates: &BTreeSet<String>) -> Code {
        let mut of_runs = Needs::default();
        self.runs.iter().for_each(|placed| of_runs.add(self.needs(&placed.run)));
        let mut all = of_runs.clone();
        for (file, _) in self.public_sources() {
            if candidates.contains(&self.project().name_of(file)) {
                all.add(self.sources.of_file(file));
            }
        }
        let is_open = |file: &&PathBuf| !self.folders.is_among_private_pages(file);
        let name = |file: &PathBuf| self.project().name_of(file);
        Code {
            sources: all.code.iter().map(name).collect(),
            required: of_runs.code.iter().chain(&of_runs.input).map(name).collect(),
            named: of_runs.data.iter().filter(is_open).map(name).collect(),
            data: all.data.iter().filter(is_open).map(name).collect(),
        }
    }

    /// Returns the page below `src/` to which a source file belongs, be it public or not.
    pub(crate) fn page_of(&self, file: &str) -> Option<&str> {
        self.folders.pages_of_sources.get(&self.project().root().join(file)).map(String::as_str)
    }

    /// Returns whether a file is a test that belongs to a public page because of the code that it imports.
    pub(crate) fn tests_public_code(&self, file: &str) -> bool {
        self.folders.private_by_default.contains(&self.project().root().join(file))
            && self.page_of(file).is_some_and(|page| self.folders.is_public(page))
    }

    /// Returns the page below `src/` to which the library around a file belongs.
    pub(crate) fn page_of_library(&self, file: &str) -> Option<&str> {
        let file = self.project().root().join(file);
        let mut libraries = self.folders.pages_of_libraries.iter();
        libraries.find(|(folder, _)| file.starts_with(folder)).map(|(_, page)| page.as_str())
    }

    /// Returns the programs of public pages that no page runs, and that no test therefore covers.
    pub fn unrun(&self) -> Vec<Unrun> {
        let mut covered = BTreeSet::new();
        self.runs.iter().for_each(|placed| covered.extend(self.needs(&placed.run).code));
        let mut programs = self.programs();
        programs.retain(|(program, _)| !covered.contains(program.file()));
        let unrun = |(program, page): (Program, &str)| {
            let mut path = relative(folder_of(&self.project().src().join(page)), program.path());
            // Without a slash, a scenario or an example of the same name would run instead.
            if program.path().is_dir() && path != "." {
                path.push('/');
            }
            let quote = if path.contains(char::is_whitespace) { "\"" } else { "" };
            let reads_input = !program.is_graded() && self.sources.of_program(&program).reads_input;
            let input = if reads_input { " < input.txt" } else { "" };
            let line = format!("{{{{#run {quote}{path}{quote}{input}}}}}");
            Unrun { page: page.into(), program, line }
        };
        programs.into_iter().map(unrun).collect()
    }

    /// Returns the programs beside the public pages, each with its page. A module that others import is no program.
    fn programs(&self) -> Vec<(Program, &str)> {
        let mut imported = BTreeSet::new();
        for (file, _) in self.public_sources() {
            imported.extend(self.sources.imported_by(file));
        }
        let program = |(file, page): (&PathBuf, &'a str)| {
            Some((self.sources.program_in(file, imported.contains(file))?, page))
        };
        let mut programs: Vec<_> = self.public_sources().filter_map(program).collect();
        // The lists are published, so they must not name what is held back.
        let mut names = Names::new(self.project().root());
        programs.retain(|(program, _)| {
            names.is_public(&self.project().name_of(program.file())).unwrap_or(false)
        });
        programs
    }

    fn public_sources(&self) -> impl Iterator<Item = (&PathBuf, &'a str)> {
        let all = self.folders.pages_of_sources.iter();
        all.filter_map(|(file, page)| {
            Some((file, self.outline.pages.get_key_value(page)?.0.as_str()))
        })
    }

    fn project(&self) -> &'a Project {
        self.outline.cache().project()
    }
}

fn folder_of(file: &Path) -> &Path {
    file.parent().unwrap_or(file)
}

/// Returns the path that a string names from a folder, with either kind of slash.
fn joined(folder: &Path, path: &str) -> PathBuf {
    clean(&folder.join(path.replace('\\', "/")))
}

/// Returns the way from a folder to a path in or below it.
fn relative(folder: &Path, path: &Path) -> String {
    let way = crate::paths::with_slashes(path.strip_prefix(folder).unwrap_or(path));
    if way.is_empty() { ".".into() } else { way }
}
