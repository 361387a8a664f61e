//! A notebook without the course, in a git repository. It uses the real notebook's programs, so an
//! example takes seconds.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use front::compile::compile;
use front::programs::tool_arguments;
use front::project::Project;

use crate::copy::{Copy, Size, files_in};

/// The parts of the real notebook without which none can be built, or found by its tools.
const REAL: [&str; 7] = [
    ".gitignore",
    ".staged/mdbook/SUMMARY.md",
    "code/src/algorithms",
    "code/tools/front/src/course.rs",
    "code/tools/pages/cards.json",
    "code/web/theme",
    "code/zoo/originals.txt",
];

const BOOK: &str = "[book]\nsrc = '.staged/mdbook'\n[build]\nextra-watch-dirs = ['src']\n\
    [preprocessor.notebook]\nafter = ['links']\n[output.html]\ntheme = 'code/web/theme'\n";
const SUMMARY: &str = "[Front](introduction.md)\n\n# The course\n\n- [Reading](reading.md)\n\n\
    # Study and reference\n\n- [Glossary](glossary.md)\n";
const FRONT_PAGE: &str = "# Front\n\n<!-- generated: chapters -->\n<!-- end -->\n\n\
    <!-- generated: sections -->\n<!-- end -->\n\n<!-- generated: exercises -->\n<!-- end -->\n";
const GLOSSARY: &str = "# Glossary\n\n<!-- generated: glossary -->\n<!-- end -->\n";

/// The settings of git, which replace those of the person who runs the test.
const GIT_SETTINGS: &str = "../gitconfig";

/// Creates a small notebook that also has these parts of the real one, and commits it.
pub(crate) fn notebook(parts: &[&str]) -> Copy {
    let mut files = files_in(&Project::find().unwrap(), REAL.iter().chain(parts).copied());
    for (name, text) in [
        ("book.toml", BOOK),
        ("code/src/lib.rs", ""),
        ("src/SUMMARY.md", SUMMARY),
        ("src/introduction.md", FRONT_PAGE),
        ("src/reading.md", "# Reading\n"),
        ("src/glossary.md", GLOSSARY),
        (GIT_SETTINGS, "[user]\nname = Ada\nemail = ada@example.org\n"),
    ] {
        files.insert(name.into(), text.into());
    }
    let copy = Copy::with(Size::Small, files);
    for line in ["git init --initial-branch main", "git add --all", "git commit -m Course"] {
        copy.enter(line);
    }
    copy
}

/// Returns the command for a line that is typed at the root of a small notebook.
pub(crate) fn command(copy: &Copy, line: &str) -> Command {
    let words = shlex::split(line).expect(line);
    let words: Vec<_> = words.iter().map(String::as_str).collect();
    let (program, arguments) = match words[..] {
        ["cargo", "book", name, ..] => (program_of(name), &words[2..]),
        _ => (words[0].into(), &words[1..]),
    };
    let mut command = Command::new(program);
    command.args(arguments).current_dir(copy.project().root());
    for (name, _) in env::vars_os() {
        if ["GIT_", "DISTSYS_"].iter().any(|start| name.to_string_lossy().starts_with(start)) {
            command.env_remove(name);
        }
    }
    command.env("GIT_CONFIG_NOSYSTEM", "1").env("GIT_CONFIG_GLOBAL", copy.path(GIT_SETTINGS));
    // The manual shows git's messages in English.
    command.env("LANGUAGE", "en").env("DISTSYS_PYODIDE", "none");
    // By this variable, a tool finds its notebook. Only the real one has handouts and graders.
    if !matches!(words[..], ["cargo", "book", "new" | "grade", ..]) {
        command.env("CARGO_MANIFEST_DIR", copy.path("code/tools/pages"));
    }
    command
}

/// Returns the real notebook's program for a command of `cargo book`. Cargo gets the same
/// arguments as from that command, so it finds the program compiled.
fn program_of(command: &str) -> PathBuf {
    let arguments = match command {
        "import" => tool_arguments("book"),
        "exercise" | "private" => tool_arguments("pages"),
        "build" => tool_arguments("paper"),
        "new" | "grade" => front::programs::arguments_for(command, &[]).to_vec(),
        _ => panic!("a small notebook has no `cargo book {command}`"),
    };
    compile(&Project::find().unwrap(), &arguments, &[]).unwrap()
}
