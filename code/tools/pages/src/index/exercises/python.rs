//! What the text of a Python file says about other files, and about itself.

mod tokens;

use std::path::{Path, PathBuf};

use super::{folder_of, joined};
use crate::cache::kept;
use tokens::{Statement, Token, statements};

/// The words that begin a statement which only defines something.
const DEFINING: [&str; 6] = ["import", "from", "def", "class", "async", "pass"];
/// The functions that import a module whose name is a string.
const IMPORTING: [&str; 3] = ["import_module", "__import__", "run_module"];
/// The built-in functions by which a program can open a file without any import.
const OPENING: [&str; 3] = ["open", "eval", "exec"];
/// Common modules of the standard library that open no file and no socket.
const COMPUTING: &str = "__future__ abc argparse bisect collections copy dataclasses datetime decimal \
    enum fractions functools hashlib heapq itertools json math operator pprint queue random re \
    statistics string struct sys textwrap threading time typing uuid";

/// A file of Python.
#[derive(Debug, Default)]
pub(super) struct Source {
    pub(super) imports: Vec<Import>,
    /// The strings of each statement that has any.
    pub(super) strings: Vec<Vec<String>>,
    /// Whether it changes `sys.path`.
    pub(super) changes_path: bool,
    /// Whether it asks where it lies, and so may build paths from the folders above.
    pub(super) uses_own_path: bool,
    /// Whether it imports modules by strings.
    pub(super) imports_by_name: bool,
    /// Whether it does more than define things.
    pub(super) acts: bool,
    /// Whether it has an `if __name__ == "__main__"`.
    pub(super) has_guard: bool,
    pub(super) reads_input: bool,
    /// Whether it may open a file by a built-in function.
    pub(super) reaches_out: bool,
    /// Whether the name of one of its functions or methods begins with `test`.
    defines_tests: bool,
}

/// An import of one module.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Import {
    /// The number of dots before its name.
    pub(super) level: usize,
    /// Its dotted name. For `from a import b` this is `a.b`, although `b` need not be a module.
    pub(super) name: String,
    /// Whether it stands in a block, and so may never run.
    pub(super) is_indented: bool,
}

kept!(Source {
    imports,
    strings,
    changes_path,
    uses_own_path,
    imports_by_name,
    acts,
    has_guard,
    reads_input,
    reaches_out,
    defines_tests
});
kept!(Import { level, name, is_indented });

impl Source {
    pub(super) fn of(text: &str) -> Self {
        let mut source = Self::default();
        for statement in statements(text) {
            let tokens = &statement.tokens[..];
            let has = |part: &[Token<'_>]| tokens.windows(part.len()).any(|window| window == part);
            let has_in_sys = |name| has(&[Token::Word("sys"), Token::Mark('.'), Token::Word(name)]);
            let imports = imports_in(&statement);
            source.changes_path |= has_in_sys("path")
                || has(&[Token::Word("addsitedir")])
                || imports.iter().any(|import| import.name == "sys.path");
            source.uses_own_path |= has(&[Token::Word("__file__")]);
            source.imports_by_name |= IMPORTING.iter().any(|name| has(&[Token::Word(name)]));
            source.has_guard |= has(&[Token::Word("__name__")]) && has(&[Token::Text("__main__")]);
            source.reads_input |= has_in_sys("stdin") || calls_input(tokens);
            source.reaches_out |= OPENING.iter().any(|name| has(&[Token::Word(name)]));
            source.acts |= !statement.is_indented && !only_defines(tokens);
            source.defines_tests |= tokens.windows(2).any(
                |pair| matches!(pair, [Token::Word("def"), Token::Word(name)] if name.starts_with("test")),
            );
            source.imports.extend(imports);
            let strings: Vec<_> = tokens.iter().filter_map(text_of).map(str::to_owned).collect();
            source.strings.extend((!strings.is_empty()).then_some(strings));
        }
        source
    }

    /// Returns whether it is a file of tests, given its path. A script or an imported helper may also have such a name.
    pub(super) fn is_suite(&self, file: &Path, is_imported: bool) -> bool {
        let is_framework =
            |import: &Import| matches!(import.name.split('.').next(), Some("unittest" | "pytest"));
        let has_framework = self.imports.iter().any(is_framework);
        if self.defines_tests {
            return has_framework && !file.ends_with("conftest.py") || is_named_as_tests(file);
        }
        is_named_as_tests(file) && !is_imported && (has_framework || !self.acts)
    }
}

/// Returns whether a file has a name such as `test_clock.py`, `clock_test.py` or `tests.py`.
pub(super) fn is_named_as_tests(file: &Path) -> bool {
    let stem = file.file_stem().unwrap_or_default().to_string_lossy();
    stem.starts_with("test_") || stem.ends_with("_test") || ["test", "tests"].contains(&&*stem)
}

fn text_of<'a>(token: &Token<'a>) -> Option<&'a str> {
    if let Token::Text(text) = token { Some(text) } else { None }
}

/// Returns whether a statement calls the built-in `input`, and not a method of that name.
fn calls_input(tokens: &[Token<'_>]) -> bool {
    let calls = tokens.windows(2).enumerate();
    let mut calls = calls.filter(|(_, pair)| *pair == [Token::Word("input"), Token::Mark('(')]);
    calls.any(|(at, _)| at == 0 || !matches!(tokens[at - 1], Token::Mark('.') | Token::Word("def")))
}

/// Returns whether a statement is an import, a definition, an assignment or a docstring.
fn only_defines(tokens: &[Token<'_>]) -> bool {
    let target = tokens.iter().take_while(|token| **token != Token::Mark('('));
    match tokens {
        [Token::Word(word), ..] if DEFINING.contains(word) => true,
        [Token::Word("if" | "for" | "while" | "with" | "try" | "assert"), ..] => false,
        [Token::Mark('@') | Token::Text(_), ..] | [Token::Word(_), Token::Text(_)] => true,
        _ => target.into_iter().any(|token| *token == Token::Mark('=')),
    }
}

fn imports_in(statement: &Statement<'_>) -> Vec<Import> {
    let Statement { tokens, is_indented } = statement;
    let Some(at) = tokens.iter().rposition(|token| *token == Token::Word("import")) else {
        return Vec::new();
    };
    let from = tokens[..at].iter().rposition(|token| *token == Token::Word("from"));
    let package = from.map_or(&[][..], |from| &tokens[from + 1..at]);
    let level = package.iter().take_while(|token| **token == Token::Mark('.')).count();
    // After `try:` or `if …:` on the same line, it is in a block too.
    let is_indented = *is_indented || from.unwrap_or(at) > 0;
    let import = |imported: &[Token<'_>]| {
        let imported = imported.iter().take_while(|token| **token != Token::Word("as"));
        let words = package.iter().chain(imported).filter_map(|token| match token {
            Token::Word(word) => Some(*word),
            _ => None,
        });
        Import { level, name: words.collect::<Vec<_>>().join("."), is_indented }
    };
    tokens[at + 1..].split(|token| *token == Token::Mark(',')).map(import).collect()
}

impl Import {
    /// Returns whether it names a module that is known to open no file and no socket.
    pub(super) fn only_computes(&self) -> bool {
        let top = self.name.split('.').next();
        COMPUTING.split(' ').any(|module| Some(module) == top)
    }

    /// Returns the files that it loads, given the `file` that has it and the folders of `sys.path`.
    pub(super) fn files(&self, file: &Path, path: &[PathBuf]) -> Vec<PathBuf> {
        if self.level > 0 {
            let package = joined(folder_of(file), &"../".repeat(self.level - 1));
            let own = Some(package.join("__init__.py")).filter(|file| file.is_file());
            return own.into_iter().chain(self.files_below(&package)).collect();
        }
        let mut found = path.iter().map(|folder| self.files_below(folder));
        found.find(|files| !files.is_empty()).unwrap_or_default()
    }

    /// Returns the module and the `__init__.py` of each package on the way to it.
    pub(super) fn files_below(&self, folder: &Path) -> Vec<PathBuf> {
        let mut files = Vec::new();
        let mut package = folder.to_owned();
        for part in self.name.split('.').filter(|part| !part.is_empty()) {
            let module = package.join(format!("{part}.py"));
            package.push(part);
            let start = package.join("__init__.py");
            if start.is_file() {
                files.push(start);
            } else if module.is_file() {
                files.push(module);
                break;
            }
        }
        files
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::stock::shuffled;

    fn imported(text: &str) -> Vec<String> {
        let name = |import: Import| ".".repeat(import.level) + &import.name;
        Source::of(text).imports.into_iter().map(name).collect()
    }

    #[test]
    fn imports_are_read_in_every_form_but_not_in_strings_or_comments() {
        let text = "import a, b.c as d\r\nfrom ..e import (\r\n  f as g, # import no\r\n  h)\r\n\
                    '''\nimport no\n'''; import i\ntry: from . import j\nfrom k \\\n import *\n\
                    x = \"import no \\\" \" # it's\nraise E from no\n";
        assert_eq!(imported(text), ["a", "b.c", "..e.f", "..e.h", "i", ".j", "k"]);
    }

    #[test]
    fn a_file_that_only_defines_things_does_not_act() {
        let module = "'''Doc.'''\nimport a\nN: int = f(x=1)\n@cache\ndef g():\n    print(1)\nclass C: pass\n";
        assert!(!Source::of(module).acts);
        for line in ["main()", "print(x, end='')", "for i in a: x = 1", "assert N == 1"] {
            assert!(Source::of(&format!("{module}{line}")).acts, "{line}");
        }
    }

    #[test]
    fn only_the_built_in_input_reads_input() {
        let texts =
            ["n = int(input('n'))", "sys.stdin.read()", "a.input()", "def input(): 'input()'"];
        assert_eq!(texts.map(|text| Source::of(text).reads_input), [true, true, false, false]);
    }

    #[test]
    fn an_import_is_found_after_any_code_that_has_no_long_string() {
        let pieces =
            ["(", ")", "'a", "\"b", "\\", "#", "é", " ", ";", "\n", "x = ", ".", "import "];
        for seed in 0..5_000 {
            let text = shuffled(&pieces, 10, seed) + " \nimport last\n";
            assert_eq!(imported(&text).last().map(String::as_str), Some("last"), "{text:?}");
        }
    }
}
