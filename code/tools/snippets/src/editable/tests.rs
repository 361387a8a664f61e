use notes::fixture::Fixture;
use notes::stock::shuffled;

use super::*;
use crate::bundle::tokens::{tokens, without_comments};
use crate::run_buttons::{Buttons, Secrets};

const FILES: [(&str, &str); 7] = [
    (
        "code/my ring/main.rs",
        "\u{feff}#[path = \"../node.rs\"]\r\nmod node;\r\nmod a; // mod b;\r\nfn main() { assert_eq!(node::ONE, a::b::ONE); }\r\n",
    ),
    (
        "code/node.rs",
        "// ANCHOR: one\npub const ONE: u8 = 1;\n// ANCHOR_END: one\n\n#[cfg(test)]\nmod tests;\n",
    ),
    ("code/my ring/a.rs", "pub mod b;"),
    ("code/my ring/a/b/mod.rs", "pub const ONE: u8 = 1;"),
    ("code/starter.rs", "pub const ONE: u8 = 0;"),
    ("code/wrong.rs", "\nfn main() { assert!(1 > 2); }"),
    ("code/loop.rs", "#[path = \"loop.rs\"] mod again;"),
];

fn program(fixture: &Fixture, words: &str, hides_solutions: bool) -> Result<Program, String> {
    Editor::parse(words, "src/a.md")?.program(fixture.project(), hides_solutions, &|_| ())
}

#[test]
fn modules_are_found_as_the_compiler_finds_them() {
    let program = program(&Fixture::new(&FILES), "../code/my ring/main.rs --open", false).unwrap();
    assert!(program.files.iter().map(|it| &it.tab).eq(["main.rs", "node.rs", "a.rs", "mod.rs"]));
    let one = "pub const ONE: u8 = 1;\n";
    assert!(program.joined().starts_with(&format!(
        "mod node {{\n{one}}}\nmod a {{\npub mod b {{\n{one}}}\n}} // mod b;\n"
    )));
}

#[test]
fn a_starter_replaces_the_first_module() {
    let (fixture, words) = (
        Fixture::new(&FILES),
        "../code/my ring/main.rs --starter ../code/starter.rs --bare-starter ../code/wrong.rs",
    );
    assert_eq!(program(&fixture, words, false).unwrap().files[1].path, "code/starter.rs");
    assert_eq!(program(&fixture, words, true).unwrap().files[1].path, "code/wrong.rs");
}

#[test]
fn the_test_of_a_page_names_each_mistake_with_its_line() {
    let cases = [
        ("", "name the file"),
        ("../code/absent.rs", "cannot read code/absent.rs"),
        ("../code/wrong.rs --opne", "no option `--opne`"),
        ("../code/wrong.rs --tab a.rs", "there are wrong.rs"),
        ("../code/wrong.rs --starter ../code/starter.rs", "has none"),
        ("../code/loop.rs", "at most 30 files"),
        ("../code/wrong.rs", "wrong.rs:2:13"),
        ("../code/starter.rs", "does not compile"),
        (
            "../code/my ring/main.rs --starter ../code/wrong.rs",
            "does not compile with code/wrong.rs",
        ),
    ];
    let good = "{{#edit ../code/my ring/main.rs --starter ../code/starter.rs}}\n";
    let page = String::from_iter(cases.map(|(words, _)| format!("{{{{#edit {words}}}}}\n"))) + good;
    let fixture = Fixture::new(&FILES);
    let outcome = test(
        fixture.project(),
        &[Document::new("src/a.md", &page)],
        &[],
        &crate::passes::Passes::default(),
        Recorded::RunsAgain,
    )
    .unwrap();
    assert_eq!((outcome.passed, outcome.problems.len()), (1, cases.len()));
    for ((line, (_, said)), problem) in (1..).zip(cases).zip(outcome.problems) {
        assert!(problem.line == Some(line) && problem.what.contains(said), "{problem}");
    }
}

#[test]
fn a_program_with_a_line_of_a_hidden_solution_gets_no_editor() {
    let fixture = Fixture::new(&FILES);
    let secrets = Secrets::from([(fixture.project().code().join("node.rs"), [2].into())]);
    let buttons = Buttons::new(fixture.project()).withholding(secrets);
    for (words, files) in [
        ("../code/my ring/main.rs", 0),
        ("../code/my ring/main.rs --starter ../code/starter.rs", 1),
    ] {
        let program = program(&fixture, words, true).unwrap();
        assert_eq!(
            widget(&Editor::default(), &program, "src/a.md", &buttons, PageJudge::default())
                .unwrap()
                .files
                .len(),
            files
        );
    }
}

#[test]
fn a_listing_names_its_lines_in_the_next_editor_that_is_no_exercise() {
    let node = "use serde::Serialize;\nstruct Same;\n// ANCHOR: a\n#[derive(Debug, Serialize)]\n\
        #[serde(transparent)]\nstruct Same;\n// ANCHOR_END: a\n";
    let page = "{{#edit a.rs}}\n\n```rust,ignore\n{{#include node.rs:a}}\n```\n\n\
        ```rust,ignore\nstruct Same;\n```\n\n{{#edit a.rs --starter node.rs}}\n\n{{#edit a.rs --slow}}\n";
    let fixture =
        Fixture::new(&[("src/a.md", page), ("src/a.rs", "mod node;"), ("src/node.rs", node)]);
    let page = fixture.pages()[0].with_includes(fixture.project());
    let buttons = Buttons::new(fixture.project());
    let mut widgets = Vec::new();
    for Placed { bytes, editor } in editors(&page) {
        let editor = editor.unwrap();
        let program = editor.program(fixture.project(), false, &|_| ()).unwrap();
        widgets.push((
            bytes.start,
            widget(&editor, &program, "src/a.md", &buttons, PageJudge::default()).unwrap(),
        ));
    }
    let fences = page.edited(&mark_listings(&page, &widgets)).fences();
    assert_eq!(fences[0].info, format!("rust,ignore,listing-{}-1-2-3", widgets[2].1.name));
    assert_eq!(fences[1].info, "rust,ignore");
}

#[test]
fn the_types_of_a_starter_have_their_documentation_but_no_bodies_and_no_secrets() {
    let library = "pub mod solved;\npub struct Unused;\npub struct Pair;\n/// A list.\npub struct List;\n\
        impl List {\n    /// Yields pairs.\n    pub fn iter(&self) -> Pair {\n        Pair\n    }\n    fn private() {}\n}\n";
    let solved = "pub struct Answer;\nimpl crate::List {\n    pub fn trick() {}\n}\n";
    let fixture = Fixture::new(&[("code/src/lib.rs", library), ("code/src/solved.rs", solved)]);
    let starter = "use distsys::{List, solved::Answer};\nstruct Mine(List, Answer);";
    let shown = Buttons::new(fixture.project()).declarations(starter).unwrap();
    assert!(shown.contains("Answer") && shown.contains("trick"), "{shown}");
    let secrets = Secrets::from([(fixture.project().code().join("src/solved.rs"), [1].into())]);
    assert_eq!(
        Buttons::new(fixture.project()).withholding(secrets).declarations(starter).unwrap(),
        "/// A list.\npub struct List;\n\nimpl List {\n    /// Yields pairs.\n    pub fn iter(&self) -> Pair;\n}\n\n\
         pub struct Pair;\n"
    );
}

#[test]
fn serde_stays_only_in_a_program_that_uses_it() {
    let derives = "use serde::Serialize;\n#[derive(Debug, Serialize)]\n#[serde(transparent)]\nstruct A(u8);\n";
    let uses = format!("{derives}fn main() {{ serde_json::to_string(&A(1)); }}\n");
    let fixture = Fixture::new(&[("src/a.rs", derives), ("src/b.rs", &uses)]);
    assert_eq!(
        program(&fixture, "a.rs", false).unwrap().joined(),
        "#[derive(Debug)]\nstruct A(u8);\n"
    );
    assert_eq!(program(&fixture, "b.rs", false).unwrap().joined(), uses);
}

#[test]
fn tidying_changes_no_code() {
    let pieces = [
        "a();\n",
        "b ",
        "\n// ANCHOR: a\n",
        "//! ü\n",
        "\"\n// ANCHOR: b\n\"",
        "/*\nANCHOR: p\nx\n*/\n",
        "/* c */",
        "\n",
        "{ }",
    ];
    for seed in 0..3_000 {
        let text = shuffled(&pieces, 1 + seed as usize % 8, seed);
        let tidied = tidy::tidy("code/src/algorithms/a.rs", &text, &tokens(&text).unwrap());
        assert_eq!(without_comments(&tidied), without_comments(&text), "{text}");
        assert!(!tidied.contains("ANCHOR: a"), "{text}");
    }
}

#[test]
fn any_words_and_any_file_give_a_program_or_a_message() {
    let fixture = Fixture::new(&[("src/b.rs", "")]);
    let words = [" --tab", " --starter", " a.rs", " ", "=", "--", "\"", "\\", "ü", "..", " --open"];
    let code = [
        "mod ",
        "b",
        ";",
        "#",
        "[path]",
        "[path = \"b.rs\"]",
        "[cfg(test)]",
        "{}",
        "(",
        "use serde:",
        "[derive]",
        "[serde]",
        "\n",
    ];
    for seed in 0..2_000 {
        std::fs::write(
            fixture.project().src().join("a.rs"),
            shuffled(&code, seed as usize % 7, seed),
        )
        .unwrap();
        match program(
            &fixture,
            &format!("a.rs{}", shuffled(&words, seed as usize % 3, seed)),
            false,
        ) {
            Ok(program) => assert!(tokens(&program.joined()).is_ok()),
            Err(message) => assert!(!message.is_empty()),
        }
    }
}

#[test]
fn the_file_of_an_algorithm_runs_on_the_playground() {
    let project = Project::find().unwrap();
    let code =
        Program::read(&project, "code/examples/chandy_lamport.rs", None, &|_| ()).unwrap().joined();
    let bundle = Buttons::new(&project)
        .sent("", &code, crate::run_buttons::Breadth::Editor)
        .unwrap()
        .bundle
        .unwrap();
    let folder = Fixture::new(&[]);
    let program = crate::bundle::tests::crates_of_the_playground(&project)
        .compile_program(folder.project().root(), &crate::program::for_playground(&code, &bundle))
        .unwrap();
    let output = std::process::Command::new(program).output().unwrap();
    let said = String::from_utf8(output.stdout).unwrap();
    assert!(
        output.status.success() && said.contains("@verdict") && said.contains("\"holds\""),
        "{said}"
    );
}

#[test]
fn an_algorithm_that_implements_serde_by_hand_is_sent_without_it() {
    let main = "code/harnesses/examples/timestamped.rs";
    let program = Program::read(&Project::find().unwrap(), main, None, &|_| ()).unwrap();
    assert!(program.files[1].source.contains("Serialize for MultiValue"));
    assert!(!program.joined().contains("serde"));
}
