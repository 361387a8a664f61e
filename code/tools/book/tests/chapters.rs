//! `mdbook test` with the preprocessor, on a small notebook of nearly empty crates.

use crate::tool;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const WORKSPACE: &str = "[package]\nname = \"distsys\"\nedition = \"2024\"\n\
    [dependencies]\nrand = { path = \"rand\" }\n\
    [workspace]\nmembers = [\"tools/playground\"]\n";
const PLAYGROUND: &str = "[package]\nname = \"playground\"\nedition = \"2024\"\n\
    [dependencies]\nrand = { path = \"../../rand\" }\n";

const DRAWS: &str = r##"fn main() {
    std::fs::write(std::env::var("NOTEBOOK_FIGURE").unwrap(), r#"{"html":""}"#).unwrap();
}"##;

const FILES: [(&str, &str); 15] = [
    ("code/Cargo.toml", WORKSPACE),
    ("code/src/lib.rs", "pub const ONE: u8 = 1;"),
    (".cargo/config.toml", "build.target-dir = 'elsewhere'"),
    ("code/examples/drawn.rs", DRAWS),
    ("code/examples/library_for_snippets.rs", "fn main() {}"),
    ("code/tools/playground/Cargo.toml", PLAYGROUND),
    ("code/tools/playground/src/lib.rs", ""),
    ("code/rand/Cargo.toml", "[package]\nname = \"rand\"\nedition = \"2024\"\n"),
    ("code/rand/src/lib.rs", "pub const TWO: u8 = 2;"),
    // The tool recognises its notebook by these two.
    ("code/tools/front/src/course.rs", ""),
    ("code/tools/pages/Cargo.toml", ""),
    ("src/SUMMARY.md", "- [Good](good.md)\n- [Bad](<b ä d.md>)\n- [Glossary](glossary.md)\n"),
    (
        "src/good.md",
        "```rust\nassert!(distsys::ONE < rand::TWO);\n```\n\n{{#include good.md:no}}\n\n{{#run drawn}}\n",
    ),
    ("src/b ä d.md", "# Bad\n\n```rust\nassert_eq!(distsys::ONE, rand::TWO);\n```\n"),
    ("src/glossary.md", "\n{{#include good.md:no}}\n"),
];

fn notebook() -> PathBuf {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("chapters");
    let _ = fs::remove_dir_all(&root);
    let command = format!("'{}' preprocess", tool::TOOL.display());
    let book = format!(
        "[preprocessor.notebook]\ncommand = {command:?}\nafter = [\"links\"]\nrenderers = [\"test\"]\n"
    );
    for (name, text) in FILES.into_iter().chain([("book.toml", &*book)]) {
        let path = root.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("the folder is made");
        fs::write(path, text).expect("the file is written");
    }
    root
}

/// Returns whether `mdbook test` passes with these arguments, and its messages; `None` without mdBook.
fn test(root: &Path, arguments: &[&str]) -> Option<(bool, String)> {
    let mut mdbook = Command::new("mdbook");
    mdbook.arg("test").args(arguments).current_dir(root).env_remove("CARGO_TARGET_DIR");
    let output = mdbook.env("CARGO_MANIFEST_DIR", root.join("code/tools/pages")).output().ok()?;
    Some((output.status.success(), String::from_utf8_lossy(&output.stderr).into_owned()))
}

#[test]
#[ignore = "needs mdBook"]
fn one_chapter_is_tested_by_itself_and_a_failure_names_page_and_line() {
    let root = notebook();
    let (passes, said) = test(&root, &["--chapter", "Good"]).unwrap();
    assert!(passes, "{said}");
    assert!(!root.join("code/target").exists(), "the configured target folder is ignored");
    assert!(said.contains("warning: src/good.md:5: good.md: there is no anchor `no`"), "{said}");

    let bad = "src/b ä d.md:3: this snippet fails:";
    let of_the_course = "src/glossary.md:2: good.md: there is no anchor `no`";
    let (passes, said) = test(&root, &["--chapter", "Bad"]).unwrap();
    assert!(!passes && said.contains(bad) && !said.contains(of_the_course), "{said}");
    let (passes, said) = test(&root, &[]).unwrap();
    assert!(!passes && said.contains(bad) && said.contains(of_the_course), "{said}");
    assert_eq!(said.matches("fails its test").count(), 2, "{said}");
}
