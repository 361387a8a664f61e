//! Expands mdBook's `{{#include …}}`, `{{#rustdoc_include …}}` and `{{#playground …}}` to the text that mdBook makes of
//! them, and keeps the origin of each line. Unlike in mdBook 0.5.4, a path may be quoted, and included lines stay in their list
//! or quotation.
//!
//! It also reports the mistakes that mdBook accepts in silence: a missing anchor becomes an empty listing, and an
//! unclosed one the rest of the file.

mod directives;
mod hashes;
mod margin;
mod mistyped;
mod selection;
#[cfg(test)]
mod tests;
mod verdict;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use front::project::{Project, clean};

use crate::page::Page;
use crate::problem::Problem;
use directives::{Directive, directives};
pub use hashes::with_literal_hashes;
use selection::{Selection, Wanted};
pub use verdict::Verdict;

/// The depth of nested includes at which mdBook gives up.
const DEEPEST: usize = 10;

/// A line of a page after its includes are expanded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The text, without its line break.
    pub text: String,
    /// The line's source file, relative to the root of the notebook.
    pub file: String,
    /// The number of the line in that file.
    pub number: usize,
    /// Whether `{{#rustdoc_include …}}` has put it into the page without selecting it.
    pub is_hidden: bool,
}

/// A page with every include in its place.
#[derive(Default)]
pub struct Expanded {
    /// The lines of the page and of the included files.
    pub lines: Vec<Line>,
    /// For each of the lines, the line of the page that holds or includes it.
    pub places: Vec<usize>,
    /// The further origins of lines that are joined from several files, each with the index of its line.
    pub joined: Vec<(usize, Line)>,
    /// The numbers of the lines, from 1, in which a directive has lost its backslash.
    pub escaped: BTreeSet<usize>,
    /// The files of the page's own includes that are not broken, relative to the root of the notebook.
    pub included: Vec<String>,
    /// All files that were looked for, at any depth, relative to the root of the notebook.
    pub read: BTreeSet<String>,
    /// The includes that are broken.
    pub problems: Vec<Problem>,
    /// Those of the problems in spite of which the page gets some lines.
    harmless: Vec<Problem>,
    /// The text of each line of an included file that only looks like a hidden line, by its file and number.
    literal_hashes: BTreeMap<(String, usize), String>,
}

impl Expanded {
    /// Expands the includes of a page.
    pub fn of(project: &Project, page: &Page) -> Self {
        let expanded = Self::default();
        let mut writer =
            Writer { project, page: &page.name, expanded, open: None, is_too_deep: false };
        let line = |(number, text): (usize, &str)| Line {
            text: text.to_owned(),
            file: page.name.clone(),
            number,
            is_hidden: false,
        };
        let text = &page.text;
        let lines: Vec<_> = (1..).zip(text.lines()).map(line).collect();
        let folder = page.path.parent().unwrap_or(Path::new(""));
        writer.expand(&Source { lines: &lines, folder, place: None, depth: 0, margin: "" });
        for line in lines.iter().filter(|line| line.text.contains('{')) {
            if let Some(advice) = mistyped::advice(&line.text, text) {
                writer.report(line.number, advice);
            }
        }
        writer.expanded.problems.sort_by_key(|problem| problem.line);
        writer.expanded
    }

    /// Returns the text as mdBook renders it.
    pub fn text(&self) -> String {
        self.lines.iter().flat_map(|line| [line.text.as_str(), "\n"]).collect()
    }
}

/// Prints a warning for each of these problems.
pub fn warn(problems: &[Problem]) {
    for problem in problems {
        eprintln!("warning: {problem}");
    }
}

/// Returns whether `line` has an include.
pub fn is_include(line: &str) -> bool {
    directives(line).iter().any(|(_, directive)| matches!(directive, Directive::File { .. }))
}

/// Returns the words of the last `{{#title}}` in a text, which is the one that counts.
pub fn title_in(text: &str) -> Option<&str> {
    directives(text).into_iter().rev().find_map(|(_, directive)| match directive {
        Directive::Title(words) => Some(words),
        _ => None,
    })
}

/// Lines that may have includes: those of a page, or those that were included.
struct Source<'a> {
    lines: &'a [Line],
    /// The folder from which their paths lead.
    folder: &'a Path,
    /// The line of the page that includes them.
    place: Option<usize>,
    depth: usize,
    /// The text that each of them gets in front, except the first.
    margin: &'a str,
}

struct Writer<'a> {
    project: &'a Project,
    page: &'a str,
    expanded: Expanded,
    /// While the last line is unfinished, the depth of the source that counts as its origin.
    open: Option<usize>,
    /// Whether the page's current include has reached [`DEEPEST`]. Its other branches might then take for ever.
    is_too_deep: bool,
}

impl Writer<'_> {
    fn expand(&mut self, source: &Source<'_>) {
        if source.lines.is_empty() {
            return;
        }
        let text =
            source.lines.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join("\n");
        let (mut done, mut row) = (0, 0);
        for (range, directive) in directives(&text) {
            row = self.write(&text[done..range.start], source, row);
            let written = &text[range.clone()];
            let stays = match directive {
                Directive::Escaped => {
                    self.expanded.escaped.insert(self.expanded.lines.len());
                    &written[1..]
                }
                Directive::Title(_) => "",
                Directive::File { path, form } => {
                    let is_read = self.include(&path, &form, source, &source.lines[row]);
                    if is_read { "" } else { written }
                }
            };
            self.write(stays, source, row);
            row += written.matches('\n').count();
            done = range.end;
        }
        self.write(&text[done..], source, row);
    }

    /// Appends text that begins in this `row` of the source, and returns the row in which it ends.
    fn write(&mut self, text: &str, source: &Source<'_>, mut row: usize) -> usize {
        for (i, piece) in text.split('\n').enumerate() {
            if i > 0 {
                (row, self.open) = (row + 1, None);
            }
            let Line { file, number, is_hidden, .. } = &source.lines[row];
            let line =
                |text| Line { text, file: file.clone(), number: *number, is_hidden: *is_hidden };
            let index = self.expanded.lines.len().saturating_sub(1);
            match self.open.zip(self.expanded.lines.last_mut()) {
                Some((depth, last)) if depth >= source.depth => {
                    last.text.push_str(piece);
                    self.expanded.joined.push((index, line(piece.to_owned())));
                }
                Some((_, last)) => {
                    self.expanded.joined.push((index, last.clone()));
                    *last = line(last.text.clone() + piece);
                }
                None => {
                    self.expanded.lines.push(line([source.margin, piece].concat()));
                    self.expanded.places.push(source.place.unwrap_or(*number));
                }
            }
            self.open = self.open.max(Some(source.depth));
        }
        row
    }

    /// Appends a file that the line `at` of `source` includes. Returns whether the file can be read.
    fn include(&mut self, name: &str, form: &Form<'_>, source: &Source<'_>, at: &Line) -> bool {
        let place = source.place.unwrap_or(at.number);
        let path = source.folder.join(name);
        let file = self.project.name_of(&clean(&path));
        self.expanded.read.insert(file.clone());
        let text = match shell::read_text(clean(&path)) {
            Ok(text) => text,
            Err(error) => {
                self.report(place, format!("cannot include {name}: {error}"));
                return false;
            }
        };
        self.is_too_deep &= source.depth > 0;
        if self.is_too_deep {
            return true;
        }
        if source.depth == DEEPEST {
            self.is_too_deep = true;
            let what = format!("{name}: includes are nested more than {DEEPEST} deep");
            self.report(place, what + "; does a file include itself?");
            return true;
        }
        self.note_literal_hashes(&file, &text);
        let (lines, mistake) = form.lines(&text, &file, at);
        match mistake {
            Some(what) => {
                let what = format!("{name}: {what}");
                if lines.iter().any(|line| !line.is_hidden) {
                    self.expanded.harmless.push(Problem::at(self.page, place, &what));
                }
                self.report(place, what);
            }
            None if source.depth == 0 => self.expanded.included.push(file),
            None => {}
        }
        let folder = path.parent().unwrap_or(source.folder);
        let margin = &self.margin_in(source);
        let depth = source.depth + 1;
        self.expand(&Source { lines: &lines, folder, place: Some(place), depth, margin });
        true
    }

    /// Returns the margin of an include that begins at the end of the last line.
    fn margin_in(&self, source: &Source<'_>) -> String {
        let margin = self.expanded.lines.last().map_or_default(|line| margin::after(&line.text));
        // The line begins with the margin of its source, but text after that may make a comment mark look like prose.
        if margin.len() < source.margin.len() { source.margin.to_owned() } else { margin }
    }

    fn note_literal_hashes(&mut self, file: &str, text: &str) {
        if file.ends_with(".rs") {
            for (number, line) in hashes::literal_in(text) {
                self.expanded.literal_hashes.insert((file.to_owned(), number), line.to_owned());
            }
        }
    }

    fn report(&mut self, place: usize, what: String) {
        let problem = Problem::at(self.page, place, what);
        if !self.expanded.problems.contains(&problem) {
            self.expanded.problems.push(problem);
        }
    }
}

/// The way in which a file is included.
#[derive(Debug, PartialEq, Eq)]
enum Form<'a> {
    /// Only the selected lines.
    Plain(Selection<'a>),
    /// All lines, with those hidden that are not selected.
    Rustdoc(Selection<'a>),
    /// All lines in a fence, which has these words after `rust`.
    Playground(Vec<&'a str>),
}

impl Form<'_> {
    /// Returns the lines that the line `at` includes from the `text` of `file`, and the mistake in the selection.
    fn lines(&self, text: &str, file: &str, at: &Line) -> (Vec<Line>, Option<String>) {
        let all: Vec<&str> = text.lines().collect();
        let keeps_rest = matches!(self, Form::Rustdoc(_));
        let (wanted, mistake) = match self {
            Form::Plain(part) | Form::Rustdoc(part) => part.wanted(&all),
            Form::Playground(_) => (vec![Wanted::Yes; all.len()], None),
        };
        let line = |(number, (text, wanted)): (usize, (&str, Wanted))| {
            let text = match wanted {
                Wanted::Yes => text.to_owned(),
                Wanted::Again if keeps_rest => text.to_owned(),
                Wanted::No if keeps_rest => format!("# {text}"),
                Wanted::Again | Wanted::No | Wanted::Never => return None,
            };
            Some(Line {
                text,
                file: file.to_owned(),
                number,
                is_hidden: at.is_hidden || wanted == Wanted::No,
            })
        };
        let mut lines: Vec<_> = (1..).zip(all.into_iter().zip(wanted)).filter_map(line).collect();
        if let Form::Playground(words) = self {
            let own = |text: &str| Line { text: text.to_owned(), ..at.clone() };
            lines.insert(0, own(&[&["```rust"], &words[..]].concat().join(",")));
            lines.extend(text.is_empty().then(|| own("")));
            lines.extend([own("```"), own("")]);
        }
        (lines, mistake)
    }
}
