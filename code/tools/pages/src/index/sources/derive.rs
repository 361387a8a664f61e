//! Derives the map with the bundler's resolver, without compiling anything.
//!
//! A scenario, a run of the lectures or a lab begins where its name stands as a string, and any other recording in the
//! file of tests that has its name. From there, the search follows the code, and each string that is such a name.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::Result;
use front::course::{RUNS, is_of_the_course};
use front::project::Project;
use front::{examples, names, owner};
use notes::page::{Page, files_below, sources_below};
use snippets::bundle::{Library, Sources, Uses};

use super::{Files, Key, SourceMap, TOPICS};
use crate::index::zoo::mutants::{self, Mutant};

/// The crate that runs the examples, with its root below `code/`.
const NOTEBOOK: (&str, &str) = ("notebook", "examples/notebook/lib.rs");

/// The code that runs only the scenarios and mutants that its caller names, whichever others it lists.
const GENERAL: [&str; 3] = ["examples/notebook", "src", "tests/golden.rs"];

/// The other crates that tests and modules import.
const CRATES: [(&str, &str); 6] = [
    ("bridge", "python/bridge/src/lib.rs"),
    ("grader", "grader/src/lib.rs"),
    ("lab", "live/lab/src/lib.rs"),
    ("templates", "grader/templates/src/lib.rs"),
    ("tests", "tests/lib.rs"),
    ("viewer", "live/viewer/src/lib.rs"),
];

/// The folders of the test programs that write recordings.
const TESTS: [&str; 2] = ["tests", "tools/check-history/tests"];

/// Each compiled module, with the folder of its own code.
const MODULES: [(&str, &str); 3] =
    [("labs", "live/lab/src"), ("python", "python/bridge/src"), ("viewer", "live/viewer/src")];

/// Returns the map for the code as it is, with the recordings and examples that the course's `pages` show.
pub fn current(project: &Project, pages: &[Page]) -> Result<SourceMap> {
    with_tests(project, pages, &[]).map(|(map, _)| map)
}

/// Like [`current`], but also returns the files of topics that are run by the tests in each of these files or folders.
pub fn with_tests(
    project: &Project,
    pages: &[Page],
    tests: &[&Path],
) -> Result<(SourceMap, Vec<Files>)> {
    let (mut shown, mut run) = (BTreeSet::new(), BTreeSet::new());
    for page in pages.iter().filter(|page| is_of_the_course(&page.name)) {
        let whole = page.with_includes(project);
        shown.extend(whole.includes().into_iter().flat_map(|it| it.read.clone()));
        let directives = whole.directives("run").into_iter().filter_map(|it| it.words.ok());
        run.extend(directives.filter_map(|words| words.split(' ').next().map(str::to_owned)));
    }
    let mut examples = examples::all(project);
    examples.retain(|(name, _)| run.contains(name) || examples::is_of_the_course(name));
    let mut sources = with_examples(project, &examples)?;
    for (name, root) in CRATES {
        sources.add_crate(name, &project.code().join(root))?;
    }
    for folder in TESTS {
        let files = files_below(&project.code().join(folder), "rs")?;
        for root in files.iter().filter(|it| it.ends_with("main.rs")) {
            sources.add_crate("", root)?;
        }
    }
    let tree = sources.whole_tree()?;
    let (finder, topics) = (Finder::new(project, Library::new(&tree), examples), topics(project)?);
    let strings = finder.library.strings();
    let keys = finder.scenarios.iter().map(|name| Key::Scenario(name));
    let keys = keys
        .chain(run.iter().map(|name| Key::Example(name)))
        .chain(MODULES.map(|it| Key::Module(it.0)));
    let mut map = SourceMap::default();
    for key in keys.chain(shown.iter().filter_map(|file| Key::of_file(file))) {
        if let Some(files) = finder.files_of(key, &strings) {
            map.insert(key.to_string(), &(&files & &topics));
        }
    }
    map.insert(TOPICS.to_owned(), &topics);
    let run_by = |place: &&Path| {
        let is_read = TESTS.iter().any(|folder| place.starts_with(project.code().join(folder)));
        let files = is_read.then(|| finder.files_of_code(place)).flatten();
        files.map_or_else(|| topics.clone(), |files| &files & &topics)
    };
    Ok((map, tests.iter().map(run_by).collect()))
}

/// Returns the files of topics, of examples and of the owner that a `{{#run}}` with these words does not run, as the code is now.
pub(crate) fn unused_by_run(
    project: &Project,
    words: &str,
    example: Option<(String, PathBuf)>,
) -> Result<Files> {
    let examples = Vec::from_iter(example);
    let mut sources = with_examples(project, &examples)?;
    if owner::has_crate(project) {
        sources.add_own_crate(project)?;
    }
    let tree = sources.whole_tree()?;
    let finder = Finder::new(project, Library::new(&tree), examples);
    let mut words = words.split(|c: char| c.is_whitespace() || "=\"'".contains(c));
    let name = words.next().unwrap_or_default();
    let name = finder.examples.first().map_or(name, |(name, _)| name);
    let used = finder.is_name(name).then(|| finder.files_of_names(words.chain([name]))).flatten();
    let Some(used) = used else { return Ok(Files::new()) };
    let own = owners_files(project);
    let text = |file: &String| shell::read_text(project.root().join(file)).unwrap_or_default();
    // The resolver follows neither `include!` nor `#[macro_use]`.
    let is_unclear =
        |file: &String| ["include!", "macro_use"].iter().any(|it| text(file).contains(it));
    if own.intersection(&used).any(is_unclear) {
        return Ok(Files::new());
    }
    Ok(&(&topics(project)? | &own) - &used)
}

/// Returns the Rust files of all examples, of the owner's crate, and of their modules in the library.
fn owners_files(project: &Project) -> Files {
    let modules = owner::modules_in_library(project).into_iter();
    let modules =
        modules.flat_map(|name| [format!("code/src/{name}.rs"), format!("code/src/{name}")]);
    let places = modules.chain(["src", "tests"].map(|it| format!("{}/{it}", owner::FOLDER)));
    let files =
        places.flat_map(|place| files_below(&project.root().join(place), "rs").unwrap_or_default());
    files
        .chain(examples::all(project).into_iter().map(|(_, file)| file))
        .map(|it| project.name_of(&it))
        .collect()
}

fn with_examples(project: &Project, examples: &[(String, PathBuf)]) -> Result<Sources> {
    let mut sources = Sources::read(&project.code())?;
    sources.add_crate(NOTEBOOK.0, &project.code().join(NOTEBOOK.1))?;
    examples.iter().try_for_each(|(_, file)| sources.add_crate("", file))?;
    Ok(sources)
}

/// Returns the files of topics.
fn topics(project: &Project) -> Result<Files> {
    let mut all = Files::new();
    for part in ["algorithms", "lectures", "scenarios"] {
        for file in sources_below(&project.code().join("src").join(part))? {
            let is_of_topic =
                part == "algorithms" || shell::read_text(&file)?.contains("algorithms::");
            all.extend((is_of_topic && !file.ends_with("lib.rs")).then(|| project.name_of(&file)));
        }
    }
    Ok(all)
}

/// The strings in the code, each with its file.
type Strings<'a> = BTreeSet<(&'a Path, &'a str)>;

/// A finder of files. Each of its functions returns `None` for something that may run all of them.
struct Finder<'t, 'a> {
    project: &'t Project,
    library: Library<'t, 'a>,
    scenarios: Vec<String>,
    lectures: Vec<&'static str>,
    mutants: BTreeMap<&'static str, &'static Mutant>,
    examples: Vec<(String, PathBuf)>,
    /// The results so far, by a name or by a path.
    known: RefCell<BTreeMap<String, Option<Files>>>,
}

impl<'t, 'a> Finder<'t, 'a> {
    fn new(
        project: &'t Project,
        library: Library<'t, 'a>,
        examples: Vec<(String, PathBuf)>,
    ) -> Self {
        Self {
            project,
            library,
            scenarios: names::scenarios().known,
            lectures: RUNS.iter().flat_map(|run| run.ids).copied().collect(),
            mutants: mutants::TOPICS
                .iter()
                .flat_map(|it| it.mutants)
                .map(|it| (it.name, it))
                .collect(),
            examples,
            known: RefCell::default(),
        }
    }

    fn files_of(&self, key: Key<'_>, strings: &Strings<'_>) -> Option<Files> {
        match key {
            Key::Scenario(name) | Key::Example(name) => self.files_of_name(name),
            Key::Module(name) => self.files_of_code(
                &self.project.code().join(MODULES.iter().find(|it| it.0 == name)?.1),
            ),
            Key::Recording(name) => match name.split_once('-') {
                Some(("lab", lab)) => self.files_of_lab(lab),
                Some(("zoo" | "errata", mutant)) if self.is_name(mutant) => {
                    self.files_of_name(mutant)
                }
                None if examples::exercise_of(name).is_some() => self.files_of_code(
                    &self.examples.iter().find(|(example, _)| example.starts_with(name))?.1,
                ),
                _ if self.lectures.contains(&name) => self.files_of_name(name),
                _ => self.files_of_writers(name, strings),
            },
        }
    }

    /// Returns what is run by the tests that have the name of a recording, or a format that begins like it.
    fn files_of_writers(&self, recording: &str, strings: &Strings<'_>) -> Option<Files> {
        let is_its = |string: &str| match string.split_once('{') {
            Some((start, _)) => start.ends_with('-') && recording.starts_with(start),
            None => string
                .strip_prefix(recording)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('.')),
        };
        // The files directly in such a folder are helpers.
        let is_test = |file: &Path| {
            let above = file.ancestors().nth(2).unwrap_or(file);
            TESTS.iter().any(|it| above.starts_with(self.project.code().join(it)))
        };
        let is_certain = |(file, string): &&(&Path, &str)| {
            let text = shell::read_text(file).unwrap_or_default();
            text.lines().any(|line| {
                line.contains("golden::check") && line.contains(&format!("\"{string}\""))
            })
        };
        let mut writers: Vec<_> =
            strings.iter().filter(|(file, string)| is_its(string) && is_test(file)).collect();
        if writers.iter().any(|it| is_certain(it) && !it.1.contains('{')) {
            writers.retain(is_certain);
        }
        let all =
            writers.iter().map(|(file, _)| self.files_of_code(file)).collect::<Option<Vec<_>>>()?;
        (!all.is_empty()).then(|| all.into_iter().flatten().collect())
    }

    fn is_name(&self, word: &str) -> bool {
        self.scenarios
            .iter()
            .chain(self.examples.iter().map(|(name, _)| name))
            .any(|name| name == word)
            || self.lectures.contains(&word)
            || self.mutants.contains_key(&*word.replace('_', "-"))
    }

    fn files_of_names<'w>(&self, words: impl Iterator<Item = &'w str>) -> Option<Files> {
        let all = words.filter(|word| self.is_name(word)).map(|name| self.files_of_name(name));
        Some(all.collect::<Option<Vec<_>>>()?.into_iter().flatten().collect())
    }

    fn files_of_name(&self, name: &str) -> Option<Files> {
        self.remembered(name, || {
            if let Some((_, file)) = self.examples.iter().find(|(example, _)| example == name) {
                self.files_of_code(file)
            } else if let Some(Mutant { scenario, module, .. }) =
                self.mutants.get(&*name.replace('_', "-"))
            {
                Some(
                    &self.files_of_name(scenario)?
                        | &[format!("code/src/algorithms/{module}")].into(),
                )
            } else if self.lectures.contains(&name) {
                self.files_of_entry("src/lectures", name, &self.lectures)
            } else {
                let scenarios: Vec<_> = self.scenarios.iter().map(String::as_str).collect();
                self.files_of_entry("src/scenarios", name, &scenarios)
            }
        })
    }

    fn files_of_entry(&self, folder: &str, name: &str, others: &[&str]) -> Option<Files> {
        self.followed(&self.library.uses_of_entry(
            &self.project.code().join(folder),
            None,
            name,
            others,
        )?)
    }

    fn files_of_lab(&self, name: &str) -> Option<Files> {
        let folder = self.project.code().join("live/lab/src/catalogue");
        // The name of a scenario also stands in other labs. Any other name may be that of the lab's own scenario, too.
        let lab =
            self.library.uses_of_entry(&folder, self.is_name(name).then_some("name"), name, &[]);
        // A puzzle has no name, but its picture has an id.
        let puzzle =
            || self.library.uses_of_entry(&folder, None, &format!("lab-{name}-static"), &[]);
        self.followed(&lab.or_else(puzzle)?)
    }

    /// Returns what is run by the code in a file or a folder.
    fn files_of_code(&self, place: &Path) -> Option<Files> {
        let find = || self.followed(&self.library.uses_of_files(&|file| file.starts_with(place)));
        self.remembered(&self.project.name_of(place), find)
    }

    /// Returns the files of some code, and those of all that it names.
    fn followed(&self, uses: &Uses<'_>) -> Option<Files> {
        let is_general =
            |file: &Path| GENERAL.iter().any(|it| file.starts_with(self.project.code().join(it)));
        if !uses.enumerating.iter().all(|file| is_general(file)) {
            return None;
        }
        let names =
            uses.names.iter().filter(|(file, word)| self.is_name(word) && !is_general(file));
        let mut files = self.files_of_names(names.map(|(_, name)| *name))?;
        files.extend(uses.files.iter().map(|file| self.project.name_of(file)));
        Some(files)
    }

    fn remembered(&self, key: &str, find: impl FnOnce() -> Option<Files>) -> Option<Files> {
        if let Some(files) = self.known.borrow().get(key) {
            return files.clone();
        }
        // An example may have its own name as a string.
        self.known.borrow_mut().insert(key.to_owned(), Some(Files::new()));
        let files = find();
        self.known.borrow_mut().insert(key.to_owned(), files.clone());
        files
    }
}
