//! `mdbook test` remembers a pass, but not once any of its inputs is broken.

use std::fs;
use std::path::{Path, PathBuf};

use crate::chapters::{notebook, test_with};

const LESSON: &str = "```rust,edition2021\nassert_eq!(distsys::ONE + 1, rand::TWO);\n```\n";
const OWN_PAGE: &str = "```rust\n{{#include part.rs:1}}\nlet gen = my_code::ONE;\n```\n\n\
    {{#edit program.rs}}\n\n{{#run drawn}}\n";

/// Two snippets, the test in `part.rs`, the program, the run, and the two tests of the owner's crate.
const ALL_REMEMBERED: &str = "note: 7 of the notebook's tests";

/// Returns a notebook whose tests have just passed.
fn tested_notebook(name: &str) -> PathBuf {
    let root = notebook(name);
    for (file, text) in [
        ("src/SUMMARY.md", "- [Lesson](glossary.md)\n  - [Own](own.md)\n"),
        ("src/glossary.md", LESSON),
        ("src/own.md", OWN_PAGE),
        ("src/part.rs", "fn shown() {}\n#[test] fn not_shown() { assert!(true) }\n"),
        ("src/program.rs", "mod module;\nfn main() { assert!(module::HOLDS) }\n"),
        ("src/module.rs", "pub const HOLDS: bool = true;\n"),
        ("code/my_code/tests/more.rs", "#[test] fn it() { assert!(true) }\n"),
        // An example that names the environment itself would never be remembered.
        ("code/examples/drawn.rs", "mod figure;\nfn main() { figure::main() }\n"),
        ("code/examples/figure/mod.rs", &format!("pub {}", crate::chapters::DRAWS)),
    ] {
        fs::create_dir_all(root.join(file).with_file_name("")).unwrap();
        fs::write(root.join(file), text).unwrap();
    }
    let said = expect(true, &root, &[]);
    assert!(!said.contains("remembered"), "{said}");
    assert!(said.find("'Own'").unwrap() < said.find("'Lesson'").unwrap(), "{said}");
    root
}

#[track_caller]
fn expect(should_pass: bool, root: &Path, variables: &[(&str, &str)]) -> String {
    let (passes, said) = test_with(root, &[], variables).unwrap();
    assert_eq!(passes, should_pass, "{said}");
    said
}

/// Makes each replacement in turn, while all passes are remembered.
fn each_fails(root: &Path, mistakes: &[(&str, &str, &str)]) {
    for (file, right, wrong) in mistakes {
        println!("{wrong} in {file}");
        let said = expect(true, root, &[]);
        assert!(said.contains(ALL_REMEMBERED), "{said}");
        let path = root.join(file);
        let text = fs::read_to_string(&path).unwrap();
        let date = fs::metadata(&path).unwrap().modified().unwrap();
        fs::write(&path, text.replace(right, wrong)).unwrap();
        if file.starts_with("code/src") {
            // Cargo by itself overlooks a file that is restored from a backup with its old date.
            fs::File::options().write(true).open(&path).unwrap().set_modified(date).unwrap();
        }
        expect(false, root, &[]);
        expect(false, root, &[]);
        fs::write(&path, text).unwrap();
        // A crate that is compiled incrementally does not get its old bytes back, so its tests run once more.
        expect(true, root, &[]);
    }
}

#[needs::tools(mdbook)]
#[test]
fn a_pass_is_remembered_until_its_code_changes_or_all_tests_are_asked_for() {
    let root = tested_notebook("remembering");
    fs::write(root.join("src/own.md"), format!("More prose.\n\n{OWN_PAGE}")).unwrap();
    each_fails(&root, &[("src/glossary.md", "+ 1", "+ 2")]);
    assert!(!expect(true, &root, &[("DISTSYS_FRESH", "1")]).contains("remembered"));
}

#[needs::tools(mdbook)]
#[test]
#[ignore = "slow"]
fn each_kind_of_input_turns_a_remembered_pass_red() {
    let root = tested_notebook("remembering-inputs");
    each_fails(
        &root,
        &[
            ("src/own.md", "```rust", "```rust,should_panic"),
            ("src/own.md", "run drawn", "run missing"),
            ("src/part.rs", "true", "false"),
            ("src/module.rs", "true", "false"),
            ("code/examples/figure/mod.rs", "NOTEBOOK_FIGURE", "MISSING"),
            ("code/src/lib.rs", "= 1", "= 2"),
            ("code/rand/src/lib.rs", "= 2", "= 3"),
            ("code/Cargo.lock", "version = 4", "version = 400"),
            ("code/my_code/src/lib.rs", "= 1", "= 2"),
            ("code/my_code/tests/more.rs", "true", "false"),
            ("book.toml", "2021", "2024"),
        ],
    );
    assert!(expect(true, &root, &[]).contains(ALL_REMEMBERED));
    expect(false, &root, &[("DISTSYS_TEST_TIMEOUT", "soon")]);
    // Cargo stands in for another version of rustdoc, which accepts no snippet.
    assert!(!expect(false, &root, &[("RUSTDOC", env!("CARGO"))]).contains("remembered"));
}
