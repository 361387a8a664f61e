//! The part of a program's output that a page shows.

use std::env;
use std::path::Path;

use anyhow::{Result, ensure};
use figures::drawing::escape;
use front::project::Project;
use snippets::deadline::Ended;

use super::limits::Finished;

/// The greatest number of lines that a page shows of an output, and of the end of a failure's.
const LINES: usize = 500;
pub(super) const LINES_OF_A_FAILURE: usize = 40;
/// The greatest number of characters that it shows of a line.
const WIDTH: usize = 2000;

/// The signs that end a path in a message.
const AFTER_A_PATH: &str = "\"'`:,;)]>";

/// An output, cut to the size of a page.
#[derive(Clone)]
pub(super) struct Output {
    pub(super) has_passed: bool,
    /// That of a failure begins with its cause, and keeps its end, where the traceback is.
    pub(super) text: String,
}

crate::cache::kept!(Output { has_passed, text });

impl Output {
    /// Cuts the output of a program that has run in this folder.
    pub(super) fn of(finished: &Finished, project: &Project, folder: &Path) -> Self {
        let Finished { ended: Ended { has_passed, said, was_stopped, .. }, uncaught } = finished;
        let has_passed = *has_passed && uncaught.is_none();
        let own_folders = OwnFolders::of(project, folder);
        let tidy = |line: &str| as_in_a_terminal(line, &own_folders);
        let mut lines: Vec<_> = said.trim_end().lines().collect();
        let mut text = Vec::new();
        if has_passed {
            text.extend(lines.iter().take(LINES).map(|line| tidy(line)));
            text.extend(
                (lines.len() > LINES).then(|| format!("… and {} more lines", lines.len() - LINES)),
            );
        } else {
            let stopped = (*was_stopped && !lines.is_empty()).then(|| lines.remove(0));
            text.push(tidy(stopped.or(uncaught.as_deref()).unwrap_or_else(|| cause(&lines))));
            let skipped = lines.len().saturating_sub(LINES_OF_A_FAILURE);
            text.extend((skipped > 0).then(|| format!("… {skipped} earlier lines")));
            text.extend(lines[skipped..].iter().map(|line| tidy(line)));
        }
        Self { has_passed, text: text.join("\n") }
    }

    /// Returns a short text about a program in this folder, without the owner's folders.
    pub(super) fn of_text(text: &str, project: &Project, folder: &Path) -> Self {
        let own_folders = OwnFolders::of(project, folder);
        let lines: Vec<_> = text.lines().map(|line| as_in_a_terminal(line, &own_folders)).collect();
        Self { has_passed: true, text: lines.join("\n") }
    }

    /// Returns the HTML in one line, below the `command` that prints it. The error is the failure of the program `name`.
    pub(super) fn html(&self, name: &str, command: &str) -> Result<String> {
        ensure!(self.has_passed, "{name} fails: {}", self.text);
        let command = format!("<code>{}</code>", escape(command));
        if self.text.is_empty() {
            return Ok(format!(
                "<p class=\"quiet-note\">{command} succeeds, and prints nothing.</p>"
            ));
        }
        Ok(self.below(&format!("{command} prints:")))
    }

    /// Returns the HTML in one line, below a sentence of HTML.
    pub(super) fn below(&self, sentence: &str) -> String {
        let lines: Vec<_> = self.text.lines().map(escape).collect();
        format!(
            "<p class=\"quiet-note\">{sentence}</p><pre><code class=\"language-text\">{}</code></pre>",
            lines.join("&#10;")
        )
    }
}

/// Returns the line that says why a program has ended with an error.
fn cause<'a>(lines: &[&'a str]) -> &'a str {
    let has_traceback = lines.iter().any(|line| line.starts_with("  File \""));
    let panic = lines
        .iter()
        .position(|line| line.starts_with("thread '") && line.contains(" panicked at "));
    match (lines.last(), panic.and_then(|at| lines.get(at + 1))) {
        (Some(last), _) if last.starts_with("EOFError: EOF when reading a line") => {
            "EOFError: it asks for more input than the page gives it: end the directive with `< FILE`, and put a line into that file for each question"
        }
        (Some(exception), _) if has_traceback => exception,
        (_, Some(message)) => message,
        (Some(last), _) if last.starts_with("error: ") => last,
        _ => "its exit status is not 0",
    }
}

/// Returns a line without colours and other control codes, and without the owner's folders.
fn as_in_a_terminal(line: &str, own_folders: &OwnFolders) -> String {
    // A progress bar overwrites its line.
    let line = line.trim_end_matches('\r').rsplit('\r').next().unwrap_or_default();
    let mut parts = line.split("\u{1b}[");
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        // Such a sequence ends with its first letter.
        text += part.split_once(|c: char| c.is_ascii_alphabetic()).unwrap_or_default().1;
    }
    text.retain(|c| c == '\t' || !c.is_control());
    let text = own_folders.removed_from(&text);
    match text.char_indices().nth(WIDTH) {
        Some((end, _)) => format!("{} …", &text[..end]),
        None => text,
    }
}

/// The folders of the owner's computer, which a page must not publish, in all the ways in which programs print them.
pub(super) struct OwnFolders {
    /// The program's folder and the notebook's. Paths in these become relative.
    near: Vec<String>,
    /// The home. Of a path in it, only the last name stays.
    home: Vec<String>,
}

impl OwnFolders {
    pub(super) fn of(project: &Project, folder: &Path) -> Self {
        Self::with_home(&[folder, project.root()], env::home_dir().as_deref())
    }

    fn with_home(near: &[&Path], home: Option<&Path>) -> Self {
        let near = near.iter().flat_map(|folder| spellings(folder)).collect();
        Self { near, home: home.map_or_default(spellings) }
    }

    pub(super) fn removed_from(&self, text: &str) -> String {
        let relative =
            |inside: &str| if inside.is_empty() { ".".into() } else { inside.to_owned() };
        let last_name =
            |inside: &str| match inside.rsplit(['/', '\\']).find(|name| !name.is_empty()) {
                Some(name) => format!("…/{name}"),
                None => "…".into(),
            };
        let text = self
            .near
            .iter()
            .fold(text.to_owned(), |text, folder| shortened(&text, folder, &relative));
        self.home.iter().fold(text, |text, folder| shortened(&text, folder, &last_name))
    }
}

/// Returns a folder's path as typed and without links, each also with the slashes of a URL and of a string on Windows.
fn spellings(folder: &Path) -> Vec<String> {
    let paths = [Some(folder.to_owned()), folder.canonicalize().ok()].into_iter().flatten();
    let paths = paths.filter(|path| path.parent().is_some());
    let paths =
        paths.map(|path| path.display().to_string().trim_end_matches(['/', '\\']).to_owned());
    let mut all: Vec<_> = paths
        .flat_map(|path| [path.replace('\\', "\\\\"), path.replace('\\', "/"), path])
        .collect();
    all.dedup();
    all
}

/// Replaces each path in a folder by what `short` makes of its part inside that folder.
fn shortened(text: &str, folder: &str, short: &dyn Fn(&str) -> String) -> String {
    let is_in_name = |sign: char| sign.is_alphanumeric() || "-_".contains(sign);
    let mut result = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once(folder) {
        result += before;
        if before.ends_with(is_in_name) || after.starts_with(is_in_name) {
            result += folder;
            rest = after;
            continue;
        }
        // Only in quotes can a path be known to have blanks.
        let quote = before.chars().next_back().filter(|sign| ['"', '\''].contains(sign));
        let unquoted_end =
            || after.find(|sign: char| sign.is_whitespace() || AFTER_A_PATH.contains(sign));
        let end =
            quote.and_then(|quote| after.find(quote)).or_else(unquoted_end).unwrap_or(after.len());
        let end = if after.starts_with(['/', '\\']) { end } else { 0 };
        result += &short(after[..end].trim_start_matches(['/', '\\']));
        rest = &after[end..];
    }
    result + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_path_in_the_home_is_left() {
        let near = ["/home/ann/my book/src/ex", "/home/ann/my book"].map(Path::new);
        let folders = OwnFolders::with_home(&near, Some(Path::new("/home/ann/")));
        for (printed, shown) in [
            ("File \"/home/ann/my book/src/ex/a.py\", line 1", "File \"a.py\", line 1"),
            ("in /home/ann/my book/src/ex.", "in .."),
            ("/home/ann/my book/src/ex2/a.py", "src/ex2/a.py"),
            (
                "File \"/home/ann/My Tools/lib/threading.py\", line 9",
                "File \"…/threading.py\", line 9",
            ),
            ("at /home/ann/.cargo/registry/rng.rs:3:1, /home/ann", "at …/rng.rs:3:1, …"),
            ("/home/anna/a and /old/home/ann", "/home/anna/a and /old/home/ann"),
        ] {
            assert_eq!(folders.removed_from(printed), shown);
        }
    }
}
