//! `{{#edit FILE}}`: a Rust program that readers edit and run in the page, with a tab for each of its files.

mod files;
pub mod guest;
mod listings;
mod test;
#[cfg(test)]
mod tests;
mod tidy;
mod widget;

use std::ops::Range;
use std::path::Path;

use front::project::{Project, clean};
use notes::document::{Directive, Document};

pub use files::{File, Program};
pub use listings::{ShownLines, mark_listings};
pub use test::{Recorded, keys, test};
pub use widget::{PageJudge, Widget, widget};

/// The name of the directive.
pub const DIRECTIVE: &str = "edit";

const OPTIONS: &str = "--tab NAME, --open, --slow, --local, --starter FILE and --bare-starter FILE";

/// What one directive asks for. Files are named from the root of the notebook.
#[derive(Debug, Default)]
pub struct Editor {
    /// The file with `main`.
    pub main: String,
    /// The tab that is shown first.
    tab: Option<String>,
    /// Whether the editor opens by itself when it comes into view.
    is_open: bool,
    /// Whether the page warns that the Playground may not compile the program in time.
    pub is_slow: bool,
    /// Whether the program runs only under `cargo book serve`.
    pub is_local: bool,
    /// The file that takes the place of the first module, for the reader to complete.
    pub starter: Option<String>,
    /// The starter for a copy with hidden solutions.
    pub bare_starter: Option<String>,
}

/// A directive on a page.
pub struct Placed {
    /// Its bytes in the page.
    pub bytes: Range<usize>,
    /// What it asks for, or what is wrong with it.
    pub editor: Result<Editor, String>,
}

/// Returns the directives of a page.
pub fn editors(page: &Document) -> Vec<Placed> {
    let placed = |Directive { bytes, words }| {
        let editor = words.and_then(|words| Editor::parse(&words, page.origin(bytes.start).file));
        Placed { bytes, editor }
    };
    page.directives(DIRECTIVE).into_iter().map(placed).collect()
}

impl Editor {
    /// Reads the words of a directive that was typed in this file. Paths may contain spaces.
    fn parse(words: &str, file: &str) -> Result<Self, String> {
        let words = words.replace('\t', " ");
        let mut parts = words.split(" --").map(str::trim);
        let Some(main) = parts.next().filter(|it| !it.is_empty() && !it.starts_with("--")) else {
            return Err("name the file with `main` first, as in {{#edit ../code/ring.rs}}".into());
        };
        let mut editor = Editor { main: beside(file, main), ..Editor::default() };
        for option in parts {
            match option.split_once([' ', '=']).map_or((option, ""), |it| (it.0, it.1.trim())) {
                ("open", "") => editor.is_open = true,
                ("slow", "") => editor.is_slow = true,
                ("local", "") => editor.is_local = true,
                ("tab" | "starter" | "bare-starter", "") => {
                    return Err(format!("name a file after --{option}"));
                }
                ("tab", name) => editor.tab = Some(name.to_owned()),
                ("starter", path) => editor.starter = Some(beside(file, path)),
                ("bare-starter", path) => editor.bare_starter = Some(beside(file, path)),
                _ => return Err(format!("there is no option `--{option}`; there are {OPTIONS}")),
            }
        }
        if editor.bare_starter.is_some() && editor.starter.is_none() {
            return Err("--bare-starter needs a --starter, whose place it takes".into());
        }
        Ok(editor)
    }

    /// Reads the program that the reader gets. `opened` is called with each file that is looked for.
    pub fn program(
        &self,
        project: &Project,
        hides_solutions: bool,
        opened: &dyn Fn(&str),
    ) -> Result<Program, String> {
        let starter =
            self.bare_starter.as_ref().filter(|_| hides_solutions).or(self.starter.as_ref());
        let program = Program::read(project, &self.main, starter.map(String::as_str), opened)?;
        let tabs: Vec<_> = program.files.iter().map(|file| file.tab.as_str()).collect();
        match &self.tab {
            Some(tab) if !tabs.contains(&tab.as_str()) => {
                Err(format!("there is no tab {tab}; there are {}", tabs.join(", ")))
            }
            _ => Ok(program),
        }
    }
}

/// Returns the name of the file to which `path` leads from the folder of `file`.
fn beside(file: &str, path: &str) -> String {
    let path = path.trim_matches('"').replace('\\', "/");
    clean(&Path::new(file).with_file_name(path)).display().to_string().replace('\\', "/")
}
