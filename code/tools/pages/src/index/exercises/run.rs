//! An owner's program in Python, such as an exercise that is a folder with a `main.py`.

mod exercises;
mod files;
mod interpreter;
#[cfg(test)]
mod tests;

use std::path::{Path, PathBuf};

use crate::names;
use crate::project::{Project, clean};
pub use files::is_named;
pub use interpreter::Python;

/// The file with which the program in a folder begins.
pub const MAIN: &str = "main.py";

/// The words with which a shell redirects or joins commands.
const OF_A_SHELL: [&str; 6] = ["<", ">", ">>", "|", "&&", "2>&1"];

/// A file to run, with its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Script {
    /// Its whole path.
    pub file: PathBuf,
    /// The arguments that follow its name.
    pub arguments: Vec<String>,
}

impl Script {
    /// Reads the words of a `{{#run}}` on the `page` with this path from the root. Returns `None` if they name no Python.
    pub fn named(project: &Project, page: &str, words: &str) -> Option<Result<Self, String>> {
        let beside_page =
            |path: &str| clean(&project.root().join(page).with_file_name(path.replace('\\', "/")));
        let (path, arguments) = path_and_arguments(words, |path| beside_page(path).is_file())?;
        let file = if is_python(&path) {
            beside_page(&path)
        } else {
            let main = beside_page(&path).join(MAIN);
            // An example or a scenario keeps its name, even if a folder has it too.
            let is_folder = path.contains(['/', '\\'])
                || path == "."
                || main.is_file() && names::runs(project).check(&path).is_err();
            is_folder.then_some(main)?
        };
        if !file.is_file() {
            let name = project.name_of(&file);
            return Some(Err(format!("there is no file {name}: the path is relative to the page")));
        }
        // Taken for an argument, such a sign would give a wrong output without any message.
        if let Some(sign) = arguments.split_whitespace().find(|word| OF_A_SHELL.contains(word))
            && !arguments.contains(['"', '\''])
        {
            return Some(Err(format!(
                "no shell runs this line, so `{sign}` does not work: let the program open the file, or put the sign in quotes"
            )));
        }
        let arguments = split(arguments).ok_or("a quotation mark is not closed".to_owned());
        Some(arguments.map(|arguments| Self { file, arguments }))
    }

    /// Returns the `main.py` in a folder, if there is one.
    pub fn in_folder(folder: &Path) -> Option<Self> {
        let file = folder.join(MAIN);
        file.is_file().then_some(Self { file, arguments: Vec::new() })
    }

    /// Returns the folder in which it runs.
    pub fn folder(&self) -> &Path {
        self.file.parent().unwrap_or(&self.file)
    }
}

/// Returns whether a file has the ending of Python.
pub fn is_python(file: impl AsRef<Path>) -> bool {
    file.as_ref().extension().is_some_and(|ending| ending.eq_ignore_ascii_case("py"))
}

/// Separates the first word, or quoted path, from the rest. As in an include, a path that `exists` may have spaces.
fn path_and_arguments(words: &str, exists: impl Fn(&str) -> bool) -> Option<(String, &str)> {
    if let Some(quote) = words.chars().next().filter(|first| ['"', '\''].contains(first)) {
        let (path, arguments) = words[1..].split_once(quote)?;
        return Some((path.to_owned(), arguments));
    }
    let spaces = words.match_indices(char::is_whitespace).map(|(at, _)| at);
    let ends: Vec<_> = spaces.chain([words.len()]).collect();
    let of_a_file = ends.iter().find(|&&end| is_python(&words[..end]) && exists(&words[..end]));
    let (path, arguments) = words.split_at(*of_a_file.unwrap_or(&ends[0]));
    (!path.is_empty()).then(|| (path.to_owned(), arguments))
}

/// Splits arguments at blanks as a POSIX shell does, with its quotes and backslashes, but expands nothing. Returns `None`
/// if a quote is not closed. This package has no dependencies, so a test of `pages` compares this with the crate `shlex`.
pub fn split(text: &str) -> Option<Vec<String>> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut quote = None;
    let mut rest = text.chars().peekable();
    while let Some(sign) = rest.next() {
        match (quote, sign) {
            (None, ' ' | '\t') => words.extend(word.take()),
            (None, '"' | '\'') => {
                quote = Some(sign);
                word.get_or_insert_default();
            }
            (Some(open), _) if open == sign => quote = None,
            (None, '\\') => word.get_or_insert_default().push(rest.next()?),
            (Some('"'), '\\') => {
                let escaped = rest.next_if(|next| ['"', '\\', '$', '`'].contains(next));
                word.get_or_insert_default().push(escaped.unwrap_or(sign));
            }
            _ => word.get_or_insert_default().push(sign),
        }
    }
    words.extend(word);
    quote.is_none().then_some(words)
}
