//! The files of a program: the one with `main`, and those that its `mod` lines lead to.

use front::project::Project;

use super::beside;
use super::tidy::{tidy, without_unused_serde};
use crate::bundle::tokens::{Token, tokens};
use crate::passes::MODULE_PATH;

/// The greatest number of files in a program. It also ends the reading of modules that include each other.
const MOST_FILES: usize = 30;

/// A file as the editor shows it.
#[derive(Clone, Debug)]
pub struct File {
    /// Its name from the root of the notebook.
    pub path: String,
    /// The label of its tab, which no other file of the program has.
    pub tab: String,
    /// The path of its module, such as `::course::log`; empty for the file with `main`.
    pub module: String,
    /// Its text.
    pub text: String,
    /// Its text on disk.
    pub(crate) source: String,
}

/// A program of one or more files.
#[derive(Clone, Debug)]
pub struct Program {
    /// The file with `main`, and then each module before its submodules.
    pub files: Vec<File>,
}

/// A `mod name;`.
struct Declaration<'a> {
    name: &'a str,
    /// The value of its `#[path]`.
    path: Option<&'a str>,
    /// The offset of its semicolon.
    end: usize,
}

struct Reader<'a> {
    project: &'a Project,
    /// The file that replaces the next module.
    starter: Option<&'a str>,
    opened: &'a dyn Fn(&str),
    files: Vec<File>,
}

impl Program {
    /// Reads the program in `main`, with a `starter` in the place of its first module.
    pub fn read(
        project: &Project,
        main: &str,
        starter: Option<&str>,
        opened: &dyn Fn(&str),
    ) -> Result<Self, String> {
        let mut reader = Reader { project, starter, opened, files: Vec::new() };
        reader.read(main, "", true)?;
        if reader.starter.is_some() {
            return Err(format!("a starter replaces the first `mod …;` of {main}, which has none"));
        }
        without_unused_serde(&mut reader.files);
        Ok(Program { files: reader.files })
    }

    /// Returns the program as one file, as `code/web/edit/program.js` does.
    pub fn joined(&self) -> String {
        self.with_modules(&self.files[0])
    }

    /// Returns whether each `#[path]` has led to one of its files. One inside braces has not.
    pub fn has_all_modules(&self) -> bool {
        self.files.iter().all(|File { source, .. }| {
            let tokens = tokens(source).unwrap_or_default();
            let followed = declarations(source, &tokens)
                .into_iter()
                .filter_map(|declaration| declaration.path);
            followed.count() == source.matches(MODULE_PATH).count()
        })
    }

    fn with_modules(&self, file: &File) -> String {
        let mut text = file.text.clone();
        let tokens = tokens(&file.text).unwrap_or_default();
        for Declaration { name, end, .. } in declarations(&file.text, &tokens).into_iter().rev() {
            let module = format!("{}::{name}", file.module);
            if let Some(inner) = self.files.iter().find(|it| it.module == module) {
                text.replace_range(end..=end, &format!(" {{\n{}}}", self.with_modules(inner)));
            }
        }
        text
    }
}

impl Reader<'_> {
    /// Reads a file and its modules. These lie beside it if it `owns_folder`, and else in a folder with its name.
    fn read(&mut self, path: &str, module: &str, owns_folder: bool) -> Result<(), String> {
        if self.files.len() == MOST_FILES {
            return Err(format!(
                "a program to edit has at most {MOST_FILES} files, and {path} is one more"
            ));
        }
        (self.opened)(path);
        let text = shell::read_text(self.project.root().join(path));
        let text =
            text.map_err(|error| format!("cannot read {path}: {error}"))?.replace("\r\n", "\n");
        let tokens = tokens(&text).map_err(|error| format!("{path} is not Rust: {error}"))?;
        let name = path.rsplit('/').next().unwrap_or(path);
        // A harness often has the name of its algorithm's file, which needs that name more.
        if let Some(main) = self.files.first_mut().filter(|it| it.tab == name) {
            main.tab = "main.rs".into();
        }
        let tab = if self.files.iter().any(|it| it.tab == name) { path } else { name };
        let (tab, shown) = (tab.to_owned(), tidy(path, &text, &tokens));
        let source = text.clone();
        self.files.push(File {
            path: path.into(),
            tab,
            module: module.into(),
            text: shown,
            source,
        });
        let folder = if owns_folder { "." } else { name.trim_end_matches(".rs") };
        for Declaration { name, path: given, .. } in declarations(&text, &tokens) {
            let module = format!("{module}::{name}");
            let [alone, nested] =
                [".rs", "/mod.rs"].map(|end| beside(path, &format!("{folder}/{name}{end}")));
            match (self.starter.take(), given) {
                (Some(starter), _) => self.read(starter, &module, true)?,
                (None, Some(given)) => self.read(&beside(path, given), &module, true)?,
                (None, None) if self.exists(&nested) => self.read(&nested, &module, true)?,
                (None, None) => self.read(&alone, &module, false)?,
            }
        }
        Ok(())
    }

    fn exists(&self, path: &str) -> bool {
        (self.opened)(path);
        self.project.root().join(path).is_file()
    }
}

/// Returns the modules that a file declares outside any braces, except those for tests.
fn declarations<'a>(text: &str, tokens: &[Token<'a>]) -> Vec<Declaration<'a>> {
    let (mut found, mut at, mut path, mut is_test) = (Vec::new(), 0, None, false);
    while at < tokens.len() {
        match tokens[at..].iter().take(4).map(|it| it.text).collect::<Vec<_>>()[..] {
            ["[", "path", "=", given] => path = Some(given),
            ["[", "cfg", "(", "test"] => is_test = true,
            ["mod", name, ";", ..] if !is_test => {
                found.push(Declaration { name, path, end: tokens[at + 2].offset_in(text) });
            }
            [";" | "{", ..] => (path, is_test) = (None, false),
            _ => {}
        }
        at = tokens[at].close.max(at) + 1;
    }
    found
}
