//! Which changes end a pass. `tools/book/tests/remembering.rs` breaks each kind of input under the real `mdbook test`.

use notes::fixture::Fixture;

use super::*;

const OF_THE_COURSE: &str = "src/glossary.md";
const OWN: &str = "src/own.md";

fn write(project: &Project, name: &str, text: &str) {
    let path = project.root().join(name);
    fs::create_dir_all(path.with_file_name("")).unwrap();
    fs::write(path, text).unwrap();
}

/// Returns whether each test was remembered, and then notes that all have passed.
fn pass<const N: usize>(project: &Project, tests: [(&str, &str); N]) -> [bool; N] {
    let library = format!("--extern=distsys={}", project.target().join("a.rlib").display());
    let passes = Passes::open(project, &[library]).unwrap();
    let keys = tests.map(|(page, text)| passes.key(&Test { page, text, files: Vec::new() }));
    let remembered = keys.each_ref().map(|key| key.remembered().is_some());
    passes.note(keys.map(|key| (key, 1)));
    remembered
}

#[test]
fn a_change_ends_the_passes_that_may_depend_on_it_and_no_others() {
    let fixture = Fixture::new(&[]);
    let project = fixture.project();
    let tests = [(OF_THE_COURSE, "f()"), (OF_THE_COURSE, "my_code::f()"), (OWN, "f()")];
    assert_eq!(pass(project, tests), [false; 3]);
    for (files, expected) in [
        ("src/a.md src/.a.md.swp .staged/mdbook/bundles/a.js book/a.html .git/index", [true; 3]),
        ("code/my_code/src/a.rs src/a.csv data/a.txt", [true, false, false]),
        ("code/src/a.rs code/Cargo.lock book.toml .cargo/config.toml", [false; 3]),
        ("code/tools/a.rs code/target/a.rlib", [false; 3]),
    ] {
        for file in files.split(' ') {
            write(project, file, "# changed");
            assert_eq!(pass(project, tests), expected, "{file}");
        }
    }
}

#[test]
fn code_that_may_read_anything_always_runs() {
    let fixture = Fixture::new(&[("code/my_code/src/lib.rs", "use std::{fs::File};")]);
    let tests = [
        "std::env::var(name)",
        "use std::{fs as f};",
        "#[path = \"/a.rs\"] mod a;",
        "my_code::f()",
        "let env = Command::Bid;",
    ]
    .map(|code| (OWN, code));
    pass(fixture.project(), tests);
    assert_eq!(pass(fixture.project(), tests), [false, false, false, false, true]);
}

#[test]
fn a_pass_does_not_count_if_a_file_was_saved_during_the_test() {
    let fixture = Fixture::new(&[("code/src/a.rs", "broken")]);
    let passes = Passes::open(fixture.project(), &[]).unwrap();
    let key = passes.key(&Test { page: OWN, text: "f()", files: Vec::new() });
    write(fixture.project(), "code/src/a.rs", "fixed");
    passes.note([(key.clone(), 1)]);
    assert_eq!(key.remembered(), None);
}

#[test]
fn only_the_latest_versions_are_kept() {
    let fixture = Fixture::new(&[]);
    for version in 0..=VERSIONS {
        write(fixture.project(), "code/src/a.rs", &version.to_string());
        pass(fixture.project(), [(OWN, "f()")]);
    }
    assert_eq!(fs::read_dir(fixture.project().target().join(FOLDER)).unwrap().count(), VERSIONS);
}

#[test]
fn a_false_test_in_a_file_that_two_snippets_include_fails_without_the_first_one_too() {
    let block = |line| format!("```rust\n{{{{#include a.rs:{line}}}}}\n```\n");
    let code = "fn a() {}\nfn b() {}\n#[test] fn it() { panic!() }\n";
    let fixture = Fixture::new(&[(OWN, ""), ("src/a.rs", code)]);
    let project = fixture.project();
    for page in [block(1) + &block(2), block(2)] {
        write(project, OWN, &page);
        let snippets = crate::snippets_of(&fixture.pages()[0].with_includes(project));
        let passes = Passes::open(project, &[]).unwrap();
        assert_eq!(crate::run(project, &snippets, &[], &passes).unwrap().problems.len(), 1);
    }
}

#[test]
fn an_owner_s_file_that_is_written_during_the_tests_costs_only_the_owner_s_passes() {
    let fixture = Fixture::new(&[]);
    let passes = Passes::open(fixture.project(), &[]).unwrap();
    let keys =
        [OF_THE_COURSE, OWN].map(|page| passes.key(&Test { page, text: "f()", files: Vec::new() }));
    write(fixture.project(), "src/log.txt", "written by a program");
    passes.note(keys.clone().map(|key| (key, 1)));
    assert_eq!(keys.map(|key| key.remembered()), [Some(1), None]);
}

#[test]
fn a_program_to_edit_is_remembered_unless_it_has_a_module_that_the_editor_does_not_follow() {
    let is_remembered = |main: &str| {
        let files = [(OWN, "{{#edit ../code/a.rs}}\n"), ("code/a.rs", main), ("code/b.rs", "")];
        let fixture = Fixture::new(&files);
        let project = fixture.project();
        let passes = Passes::open(project, &[]).unwrap();
        let page = fixture.pages()[0].with_includes(project);
        let key = crate::editable::keys(project, &page, &passes).remove(0);
        passes.note([(key.clone(), 1)]);
        key.remembered().is_some()
    };
    assert!(is_remembered("#[path = \"b.rs\"] mod a;"));
    assert!(!is_remembered("mod inner { #[path = \"/b.rs\"] mod a; }"));
}
