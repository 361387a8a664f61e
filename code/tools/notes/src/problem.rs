//! Problems that the checks find, with their places.

use std::fmt;

/// A problem and its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// A path from the root of the notebook.
    pub file: String,
    /// The line, counted from 1; `None` for the whole file.
    pub line: Option<usize>,
    /// The message.
    pub what: String,
}

cache::kept!(Problem { file, line, what });

impl Problem {
    /// Creates a problem of a whole file.
    pub fn new(file: &str, what: impl Into<String>) -> Self {
        Self { file: file.to_owned(), line: None, what: what.into() }
    }

    /// Creates a problem of one line.
    pub fn at(file: &str, line: usize, what: impl Into<String>) -> Self {
        Self { file: file.to_owned(), line: Some(line), what: what.into() }
    }

    /// Fails if there are any `problems`, with a line for each.
    pub fn refuse<'a>(problems: impl IntoIterator<Item = &'a Self>) -> anyhow::Result<()> {
        let lines: Vec<_> = problems.into_iter().map(Self::to_string).collect();
        anyhow::ensure!(lines.is_empty(), "{}", lines.join("\nerror: "));
        Ok(())
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "{}:{line}: {}", self.file, self.what),
            None => write!(f, "{}: {}", self.file, self.what),
        }
    }
}

impl std::error::Error for Problem {}
