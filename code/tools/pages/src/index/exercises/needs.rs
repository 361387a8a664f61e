//! The files that a program needs, as far as its text shows them. Nothing is run.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use front::project::Project;

use super::folders::{files_below, is_own_file};
use super::program::{MANIFEST, Program, is_python, is_rust, is_source};
use super::python::Import;
use super::{Run, Target, Task, folder_of, graded, joined, package, python};
use crate::cache::Cache;

/// The greatest length of a string that is taken for a path.
const LONGEST_PATH: usize = 255;
/// The signs that stand for any text in a pattern or in a format string.
const PLACEHOLDERS: [char; 3] = ['*', '{', '%'];

/// The files of a program, by their whole paths.
#[derive(Clone, Debug, Default)]
pub struct Needs {
    /// Its source files, with all that these import or include.
    pub code: BTreeSet<PathBuf>,
    /// The files that its strings name. It may read them, write them, or mean something else.
    pub data: BTreeSet<PathBuf>,
    /// The files that it gets as its standard input.
    pub input: BTreeSet<PathBuf>,
    /// The Python modules that it always imports, and that are not among its files.
    pub modules: BTreeSet<String>,
    /// Whether it reads its standard input.
    pub reads_input: bool,
    /// Whether its Rust calls `catch_unwind`.
    pub catches_panics: bool,
    /// Whether it may open a file or a socket, or start a program, and so meet another program.
    pub reaches_out: bool,
}

impl Needs {
    pub(super) fn add(&mut self, more: Self) {
        self.code.extend(more.code);
        self.data.extend(more.data);
        self.input.extend(more.input);
    }

    /// Returns all its files.
    pub fn files(&self) -> impl Iterator<Item = &PathBuf> {
        self.code.iter().chain(&self.data).chain(&self.input)
    }
}

/// Reads source files.
pub(crate) struct Sources<'a>(&'a Cache<'a>);

/// The search for the files of one program.
struct Search<'a> {
    sources: &'a Sources<'a>,
    /// The folder in which the program runs.
    folder: &'a Path,
    /// The folders in which Python looks for modules.
    path: Vec<PathBuf>,
    /// The code that is yet to be read.
    due: Vec<PathBuf>,
    needs: Needs,
}

impl<'a> Sources<'a> {
    pub(crate) fn new(cache: &'a Cache<'a>) -> Self {
        Self(cache)
    }

    pub(crate) fn of_run(&self, run: &Run) -> Needs {
        let needs = match &run.target {
            Target::Program(program, arguments) => {
                self.with_arguments(program, arguments, run.task)
            }
            Target::Named(_) => Needs::default(),
        };
        Needs { input: run.input.iter().cloned().collect(), ..needs }
    }

    /// Returns the files of a run, and the other sources in its folder, because a solution must be hidden whole.
    pub(crate) fn all_that_may_belong_to(&self, run: &Run) -> Vec<PathBuf> {
        let entries =
            run.program().into_iter().flat_map(|program| fs::read_dir(program.folder())).flatten();
        let beside = entries.flatten().map(|entry| entry.path()).filter(|file| is_source(file));
        beside.chain(self.of_run(run).files().cloned()).collect()
    }

    pub(super) fn of_program(&self, program: &Program) -> Needs {
        self.with_arguments(program, &[], Task::Run)
    }

    /// Returns a source file with all that it needs by itself.
    pub(super) fn of_file(&self, file: &Path) -> Needs {
        let program = Program::at(file);
        let mut search =
            Search::new(self, program.as_ref().map_or(folder_of(file), Program::folder));
        search.add_code([file.to_owned()]);
        search.finish(&[])
    }

    /// Returns the modules that a file imports.
    pub(super) fn imported_by(&self, file: &Path) -> Vec<PathBuf> {
        if !is_python(file) {
            return Vec::new();
        }
        let mut search = Search::new(self, folder_of(file));
        search.follow_imports(file, &self.python(file));
        search.due.retain(|module| module != file);
        search.due
    }

    /// Returns the program that begins with a file, if one does. Python that `is_imported` is one only if it says so.
    pub(super) fn program_in(&self, file: &Path, is_imported: bool) -> Option<Program> {
        let is_program = if is_python(file) {
            let source = self.python(file);
            let is_for_packaging =
                ["__init__.py", "setup.py"].iter().any(|name| file.ends_with(name));
            let is_main = Program::at(file).is_some_and(|program| program.stands_for_folder());
            // Tests run with their page anyway.
            let is_suite = python::is_named_as_tests(file) && source.is_suite(file, is_imported);
            let is_script = source.has_guard || source.acts && !is_imported;
            is_main || is_script && !is_for_packaging && !is_suite
        } else if let Some(program) = Program::at(file).filter(|it| graded::is_in_rust(it.folder()))
        {
            // A graded project is one program, although its grader and its viewer have a `main` too.
            is_rust(file) && program.stands_for_folder()
        } else {
            is_rust(file)
                && !file.ends_with("build.rs")
                && package::Source::of(&text_of(file)).has_main
        };
        Program::at(file).filter(|_| is_program)
    }

    fn with_arguments(&self, program: &Program, arguments: &[String], task: Task) -> Needs {
        let mut search = Search::new(self, program.folder());
        search.add_code([program.file().to_owned()]);
        if let Program::Cargo { package, main } = program {
            search.add_code([package.join(MANIFEST)]);
            if task != Task::Run {
                search.add_code(package::tested_code(package));
            }
            // Only Cargo knows which of these it chooses.
            if main.ends_with(MANIFEST) {
                search.add_code(
                    files_below(&package.join("src/bin")).into_iter().filter(|file| is_rust(file)),
                );
            }
        }
        search.finish(arguments)
    }

    /// Reads a file of Python. The result is kept, because the index of the exercises asks for it after every save.
    pub(super) fn python(&self, file: &Path) -> python::Source {
        let name = self.project().name_of(file);
        let read = || {
            self.0.depend_on(&[&name]);
            Ok(python::Source::of(&text_of(file)))
        };
        self.0.get(&format!("Python in {name}"), &[], read).unwrap_or_default()
    }

    fn project(&self) -> &Project {
        self.0.project()
    }
}

impl<'a> Search<'a> {
    fn new(sources: &'a Sources<'a>, folder: &'a Path) -> Self {
        // The files in a folder `tests` import the code above it.
        let above = folder.parent().filter(|_| folder.ends_with("tests"));
        Self {
            sources,
            folder,
            path: [folder].into_iter().chain(above).map(Path::to_owned).collect(),
            due: Vec::new(),
            needs: Needs::default(),
        }
    }

    fn add_code(&mut self, files: impl IntoIterator<Item = PathBuf>) {
        for file in files {
            if self.needs.code.insert(file.clone()) {
                self.due.push(file);
            }
        }
    }

    fn finish(mut self, arguments: &[String]) -> Needs {
        for argument in arguments {
            let value = argument.split_once('=').map_or(&**argument, |(_, value)| value);
            self.follow_string(self.folder, value);
        }
        // A project's grader is large, and names none of the owner's files, so it is not read.
        let grader = graded::copied_grader(self.folder);
        self.needs.data.extend(grader.iter().flat_map(|folder| files_below(folder)));
        let library = graded::is_in_rust(self.folder).then(|| self.sources.project().code());
        let unread = grader.or(library).filter(|unread| !self.folder.starts_with(unread));
        while let Some(file) = self.due.pop() {
            if unread.as_ref().is_some_and(|folder| file.starts_with(folder)) {
                self.needs.code.remove(&file);
            } else if is_python(&file) {
                self.read_python(&file, arguments);
            } else if is_rust(&file) {
                self.read_rust(&file);
            } else if file.ends_with(MANIFEST) {
                self.needs.reaches_out |= package::has_dependencies(&file);
                self.add_code(package::shared_code(&file));
                self.needs.data.extend(package::optional_files(&file));
            }
        }
        self.needs.data.retain(|file| !self.needs.code.contains(file));
        self.needs
    }

    fn read_rust(&mut self, file: &Path) {
        let source = package::Source::of(&text_of(file));
        self.needs.reads_input |= source.reads_input;
        self.needs.catches_panics |= source.catches_panics;
        self.needs.reaches_out |= source.reaches_out;
        self.add_code(source.compiled_with(file));
        source.strings.iter().for_each(|string| self.follow_string(self.folder, string));
    }

    fn read_python(&mut self, file: &Path, arguments: &[String]) {
        let source = self.sources.python(file);
        self.needs.reads_input |= source.reads_input;
        self.needs.reaches_out |= source.reaches_out || source.imports_by_name;
        self.needs
            .data
            .extend(Some(file.with_file_name("requirements.txt")).filter(|list| list.is_file()));
        self.follow_imports(file, &source);
        if python::is_named_as_tests(file) {
            self.add_code(Some(file.with_file_name("conftest.py")).filter(|it| it.is_file()));
        }
        if source.imports_by_name {
            for name in
                source.strings.iter().flatten().chain(arguments).filter(|name| is_dotted(name))
            {
                let import = Import { level: 0, name: name.clone(), is_indented: true };
                self.add_code(import.files(file, &self.path));
            }
        }
        for strings in &source.strings {
            for folder in BTreeSet::from([self.folder, folder_of(file)]) {
                strings.iter().for_each(|string| self.follow_string(folder, string));
            }
            // As in `Path(__file__).parent.parent / "data" / "a.json"`.
            let starts =
                if source.uses_own_path { self.upwards(file) } else { vec![self.folder.into()] };
            let mut whole = starts.iter().map(|start| joined(start, &strings.join("/")));
            if let Some(named) = whole.find(|path| self.may_be_named(path) && path.is_file()) {
                self.add_named(named);
            }
        }
    }

    fn follow_imports(&mut self, file: &Path, source: &python::Source) {
        if source.changes_path {
            self.extend_path(file, source);
        }
        for import in &source.imports {
            let mut files = import.files(file, &self.path);
            if files.is_empty() && import.level == 0 {
                files = self.package_above(file, import);
                let top = import.name.split('.').next().unwrap_or_default();
                self.needs
                    .modules
                    .extend((!import.is_indented && !top.is_empty()).then(|| top.into()));
            }
            self.needs.reaches_out |= files.is_empty() && !import.only_computes();
            self.add_code(files);
        }
    }

    /// Adds the folders that a change of `sys.path` may mean: those above the file, and those that its strings name from there.
    fn extend_path(&mut self, file: &Path, source: &python::Source) {
        let upwards = self.upwards(file);
        let mut folders = Vec::new();
        for strings in &source.strings {
            for start in &upwards {
                folders.push(joined(start, strings.join("/").trim_start_matches('/')));
                folders.extend(strings.iter().map(|string| joined(start, string)));
            }
        }
        folders.retain(|folder| self.may_be_named(folder) && folder.is_dir());
        for folder in folders.into_iter().chain(upwards) {
            if !self.path.contains(&folder) {
                self.path.push(folder);
            }
        }
    }

    /// Finds a module in a package further up, as `python -m` in that folder does. A lone file there does not count, because
    /// `import secrets` would otherwise publish an owner's `secrets.py`.
    fn package_above(&self, file: &Path, import: &Import) -> Vec<PathBuf> {
        let in_package = |folder: &PathBuf| {
            let files = import.files_below(folder);
            files.first().is_some_and(|first| folder_of(first) != folder).then_some(files)
        };
        self.upwards(file).iter().find_map(in_package).unwrap_or_default()
    }

    /// Returns the folder of a file, and those above it among the pages.
    fn upwards(&self, file: &Path) -> Vec<PathBuf> {
        let src = self.sources.project().src();
        let above = file.ancestors().skip(2).take_while(|folder| folder.starts_with(&src));
        [folder_of(file)].into_iter().chain(above).map(Path::to_owned).collect()
    }

    /// Adds the file that a string names from a folder, or the files of a folder below the program's, or those of a pattern.
    fn follow_string(&mut self, from: &Path, string: &str) {
        if string.len() > LONGEST_PATH || string.contains('\n') {
            return;
        }
        let literal = match string.find(PLACEHOLDERS) {
            Some(at) => string[..at].rsplit_once('/').map_or("", |(folder, _)| folder),
            None => string,
        };
        let path = joined(from, literal);
        if !self.may_be_named(&path) {
            return;
        }
        let ending = string.rsplit_once("*.").map(|(_, ending)| ending);
        if path.is_file() {
            self.add_named(path);
        } else if path.is_dir()
            && path.starts_with(self.folder)
            && (path != from || ending.is_some())
        {
            let fits = |file: &PathBuf| {
                ending.is_none_or(|ending| file.extension() == Some(ending.as_ref()))
                    && (path != from || folder_of(file) == from)
            };
            self.needs.data.extend(files_below(&path).into_iter().filter(fits));
        }
    }

    /// Python that is named is started as a child, so it is code.
    fn add_named(&mut self, file: PathBuf) {
        if is_python(&file) {
            self.add_code([file]);
        } else {
            self.needs.data.insert(file);
        }
    }

    /// Returns whether a string may bring this path in. Pages, dot-files and the folders of tools have rules of their own.
    fn may_be_named(&self, path: &Path) -> bool {
        let src = self.sources.project().src();
        is_own_file(if self.folder.starts_with(&src) { &src } else { self.folder }, path)
    }
}

fn is_dotted(name: &str) -> bool {
    name.chars().all(|sign| sign.is_alphanumeric() || "._".contains(sign))
}

fn text_of(file: &Path) -> String {
    crate::paths::text_in(file).unwrap_or_default()
}
