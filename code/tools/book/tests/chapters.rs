//! `mdbook test` with the preprocessor, on a small notebook of nearly empty crates.

use crate::tool;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const WORKSPACE: &str = "[package]\nname = \"distsys\"\nedition = \"2024\"\n\
    [dependencies]\nrand = { path = \"rand\" }\n\
    [workspace]\nmembers = [\"library\", \"my_code\"]\ndefault-members = [\".\", \"library\"]\n";
const LIBRARY: &str =
    "[package]\nname = 'library'\nedition = '2024'\n[dependencies]\ndistsys.path = '..'\n";
const OWN: &str = "code/my_code/src/lib.rs";

pub(crate) const DRAWS: &str = r##"fn main() {
    std::fs::write(std::env::var("NOTEBOOK_FIGURE").unwrap(), r#"{"html":""}"#).unwrap();
}"##;

const FILES: [(&str, &str); 18] = [
    ("code/Cargo.toml", WORKSPACE),
    ("code/src/lib.rs", "pub const ONE: u8 = 1;"),
    (".cargo/config.toml", "build.target-dir = 'elsewhere'"),
    ("code/examples/drawn.rs", DRAWS),
    ("code/library/examples/library_for_snippets.rs", "fn main() {}"),
    ("code/library/Cargo.toml", LIBRARY),
    ("code/my_code/Cargo.toml", "[package]\nname = 'my_code'\nedition = '2024'\n"),
    (OWN, "pub const ONE: u8 = 1;\n#[test] fn it() { assert_eq!(ONE, 1) }"),
    ("helper.rs", "pub const ONE: u8 = 1;"),
    (
        "src/mine.md",
        "```rust\nlet gen = my_code::ONE;\n```\n```rust\nextern crate helper;\nassert_eq!(helper::ONE, 1);\n```\n",
    ),
    ("code/rand/Cargo.toml", "[package]\nname = \"rand\"\nedition = \"2024\"\n"),
    ("code/rand/src/lib.rs", "pub const TWO: u8 = 2;"),
    // The tool recognises its notebook by these two.
    ("code/tools/front/src/course.rs", ""),
    ("code/tools/pages/Cargo.toml", ""),
    (
        "src/SUMMARY.md",
        "- [Good](good.md)\n- [Bad](<b ä d.md>)\n- [Glossary](glossary.md)\n- [Mine](mine.md)\n",
    ),
    (
        "src/good.md",
        "```rust\nassert!(distsys::ONE < rand::TWO);\n```\n\n<!-- {{#include good.md:no}} -->\n\n{{#run drawn}}\n",
    ),
    ("src/b ä d.md", "# Bad\n\n```rust\nassert_eq!(distsys::ONE, rand::TWO);\n```\n"),
    ("src/glossary.md", "\n{{#include good.md:no}}\n"),
];

pub(crate) fn notebook(name: &str) -> PathBuf {
    let root = shell::scratch_folder().join(name);
    let _ = fs::remove_dir_all(&root);
    let command = format!("'{}' preprocess", tool::TOOL.display());
    let book = format!(
        "[book]\nsrc = '.staged/mdbook'\n[rust]\nedition = '2021'\n\
         [preprocessor.notebook]\ncommand = {command:?}\nafter = [\"links\"]\nrenderers = [\"test\"]\n"
    );
    for (name, text) in
        FILES.into_iter().chain([("book.toml", &*book), (".staged/mdbook/SUMMARY.md", "")])
    {
        let path = root.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("the folder is made");
        fs::write(path, text).expect("the file is written");
    }
    root
}

/// Returns whether `mdbook test` passes with these arguments, and its messages; `None` without mdBook.
fn test(root: &Path, arguments: &[&str]) -> Option<(bool, String)> {
    test_with(root, arguments, &[])
}

/// Like [`test`], with these environment variables.
pub(crate) fn test_with(
    root: &Path,
    arguments: &[&str],
    variables: &[(&str, &str)],
) -> Option<(bool, String)> {
    let mut mdbook = Command::new("mdbook");
    mdbook.arg("test").args(arguments).current_dir(root).env_remove("CARGO_TARGET_DIR");
    mdbook.env_remove("DISTSYS_FRESH").envs(variables.iter().copied());
    let output = mdbook.env("CARGO_MANIFEST_DIR", root.join("code/tools/pages")).output().ok()?;
    Some((output.status.success(), String::from_utf8_lossy(&output.stderr).into_owned()))
}

#[needs::tools(mdbook)]
#[test]
fn one_chapter_is_tested_by_itself_and_a_failure_names_page_and_line() {
    let root = notebook("chapters");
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

#[needs::tools(mdbook)]
#[test]
fn an_owner_s_page_gets_their_crate_their_edition_and_their_search_path() {
    let root = notebook("own-chapter");
    let mut rustc = front::project::Project::rustc();
    shell::output_of(rustc.args(["helper.rs", "--crate-type=lib"]).current_dir(&root)).unwrap();
    let mine = || test(&root, &["--chapter", "Mine", "-L", "."]).unwrap();
    let (passes, said) = mine();
    assert!(passes, "{said}");
    assert!(
        !test(&root, &["--chapter", "Mine"]).unwrap().0,
        "the snippet with `helper` is not tested"
    );
    for wrong in ["2", "missing"] {
        let code =
            format!("pub const ONE: u8 = {wrong};\n#[test] fn it() {{ assert_eq!(ONE, 1) }}");
        fs::write(root.join(OWN), code).unwrap();
        let (passes, said) = mine();
        assert!(!passes && said.contains("code/my_code: `cargo test` fails"), "{said}");
    }
    let (passes, said) = test(&root, &["--chapter", "Good"]).unwrap();
    assert!(passes, "the broken crate fails a page that does not use it: {said}");
}

#[needs::tools(mdbook)]
#[test]
fn a_forgotten_language_or_mod_or_closing_mark_gets_advice() {
    let root = notebook("forgotten");
    fs::write(root.join("code/my_code/src/extra.rs"), "#[test] fn it() { panic!() }").unwrap();
    for (page, advice) in [
        ("```\non receiving m do\n```\n\n```rust\nmy_code::ONE;\n```\n", "mark it as `text`"),
        ("```rust,ignore\n{{#include ../code/my_code/src/extra.rs}}\n```\n", "`pub mod extra;`"),
        ("Text %% to do\n", "src/mine.md:1: this `%%` has no partner"),
    ] {
        fs::write(root.join("src/mine.md"), page).unwrap();
        let (passes, said) = test(&root, &["--chapter", "Mine"]).unwrap();
        assert!(!passes && said.contains(advice), "{said}");
    }
}

#[needs::tools(mdbook, python)]
#[test]
fn an_owner_s_python_is_tested_with_its_page_until_it_has_passed() {
    let root = notebook("python");
    fs::write(root.join("src/mine.md"), "# Mine\n\n{{#run ex24/main.py 2}}\n").unwrap();
    fs::create_dir(root.join("src/ex24")).unwrap();
    let main = "import sys, vectors\nassert vectors.MOST == int(sys.argv[1]), 'not the most'\n";
    fs::write(root.join("src/ex24/main.py"), main).unwrap();
    let with_most = |most: u8, variables: &[(&str, &str)]| {
        fs::write(root.join("src/ex24/vectors.py"), format!("MOST = {most}")).unwrap();
        test_with(&root, &["--chapter", "Mine"], variables).unwrap()
    };
    let (passes, said) = with_most(2, &[]);
    assert!(passes && !said.contains("remembered"), "{said}");
    let (passes, said) = with_most(2, &[]);
    assert!(passes && said.contains("note: 1 of the notebook's tests"), "{said}");
    let (passes, said) = with_most(2, &[("PYTHON", "no-such-python")]);
    assert!(
        !passes && said.contains("src/mine.md:3: src/ex24/main.py: Python 3 is needed"),
        "{said}"
    );
    let (passes, said) = with_most(3, &[]);
    let cause = "src/mine.md:3: src/ex24/main.py fails: AssertionError: not the most";
    assert!(!passes && said.contains(cause) && said.contains("Traceback"), "{said}");
}

#[needs::tools(mdbook)]
#[test]
fn a_block_without_a_language_is_text_only_in_a_newly_imported_folder() {
    let root = notebook("plain");
    fs::create_dir_all(root.join("src/v")).and_then(|()| fs::create_dir(root.join("own"))).unwrap();
    fs::write(root.join("src/SUMMARY.md"), "- [Ping](v/ping.md)\n").unwrap();
    let plain = "```\n$ ping b\n```\n\n    64 bytes from b\n";
    let rust = "```rust\nassert!(false);\n```\n";
    for (page, are_text, passes) in
        [(plain, false, false), (plain, true, true), (rust, true, false)]
    {
        let record = format!(r#"{{"v": {{"plain-blocks-are-text": {are_text}}}}}"#);
        fs::write(root.join("own/folders.json"), record).unwrap();
        fs::write(root.join("src/v/ping.md"), page).unwrap();
        let (has_passed, said) = test(&root, &["--chapter", "Ping"]).unwrap();
        assert_eq!(has_passed, passes, "{said}");
    }
}
