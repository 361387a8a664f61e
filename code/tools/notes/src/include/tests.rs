use std::fs;

use super::*;
use crate::fixture::Fixture;
use crate::stock;

const CODE: &str = "use a;\n// ANCHOR: one\nfn one() {}\n// ANCHOR_END: one\n// ANCHOR: open\nx\n\
    // ANCHOR: twice\n1\n// ANCHOR_END: twice\n// ANCHOR: twice\n2\n// ANCHOR_END: twice\n\
    // ANCHOR: empty\n// ANCHOR_END: empty\n";

const FILES: [(&str, &str); 8] = [
    ("src/my notes.txt", "one\n\ntwo\n"),
    ("src/again.rs", "// ANCHOR: a\n1\n// ANCHOR: a\n2\n// ANCHOR_END: a\n"),
    ("src/a.rs", CODE),
    ("src/windows.rs", "// ANCHOR: ü\r\n\tü();\r\n\r\n// ANCHOR_END: ü\r\nend"),
    ("src/empty.rs", ""),
    ("src/sub/outer.txt", "<{{#include inner.txt}}>\n{{#include ../a.rs:none}}\n"),
    ("src/sub/inner.txt", "in\nner\n"),
    ("src/circle.txt", "o{{#include circle.txt}}"),
];

fn expanded(page: &str) -> Expanded {
    let fixture = Fixture::new(&[&FILES[..], &[("src/p.md", page)]].concat());
    Expanded::of(fixture.project(), &fixture.pages()[0])
}

#[test]
fn each_line_knows_its_file_and_its_place_in_the_page() {
    let page = expanded("top\n- {{#include sub/outer.txt:1}} {{#include a.rs:one}}\nend\n");
    let found = page.lines.iter().zip(&page.places);
    let found: Vec<_> =
        found.map(|(it, place)| (&*it.text, &*it.file, it.number, *place)).collect();
    let expected = [
        ("top", "src/p.md", 1, 1),
        ("- <in", "src/sub/inner.txt", 1, 2),
        ("  ner> fn one() {}", "src/sub/inner.txt", 2, 2),
        ("end", "src/p.md", 3, 3),
    ];
    assert_eq!(found, expected);
    assert_eq!(page.problems, []);
}

#[test]
fn included_lines_stay_in_their_list_or_quotation() {
    for (before, margin) in [
        ("   ", "   "),
        ("> > ", "> > "),
        ("> 10. - ", ">       "),
        ("- See ", "  "),
        ("  # ", "  # "),
        ("-1 ", ""),
    ] {
        let page = expanded(&format!("{before}{{{{#include sub/outer.txt:1}}}}\nend\n"));
        assert_eq!(page.text(), format!("{before}<in\n{margin}ner>\nend\n"));
    }
}

#[test]
fn a_path_may_be_quoted() {
    for (directive, text) in [
        (r#"include "my notes.txt""#, "one\n\ntwo\n"),
        (r#"include "my\ notes.txt":3 "#, "two\n"),
        (r#"rustdoc_include "my notes.txt":1:2"#, "one\n\n# two\n"),
        (r#"playground "my notes.txt" editable"#, "```rust,editable\none\n\ntwo\n```\n\n"),
    ] {
        assert_eq!(expanded(&["{{#", directive, "}}"].concat()).text(), text);
    }
    assert_eq!(expanded(r#"{{#include "a.rs}}"#).problems.len(), 1);
}

#[test]
fn a_mistake_is_named_with_the_line_of_the_page() {
    for (include, mistake) in [
        ("a.rs:three", "a.rs: there is no anchor `three`"),
        ("a.rs:open", "a.rs: the anchor `open` is never closed (ANCHOR_END: open)"),
        ("again.rs:a", "again.rs: the anchor `a` is opened twice"),
        ("a.rs:empty", "a.rs: the anchor `empty` is empty"),
        ("a.rs:5:99", "a.rs: there are no lines 5 to 99, it has 14"),
        ("sub/outer.txt", "../a.rs: there is no anchor `none`"),
        ("circle.txt", "circle.txt: includes are nested more than 10 deep"),
        ("none.rs", "cannot include none.rs: "),
    ] {
        let problems = expanded(&format!("One.\n\n{{{{#include {include}}}}}\n")).problems;
        let [problem] = &problems[..] else { panic!("{include}: {problems:?}") };
        assert!(problem.to_string().starts_with(&format!("src/p.md:3: {mistake}")), "{problem}");
    }
}

#[test]
fn a_page_that_includes_itself_often_stays_small() {
    let page = expanded(&"{{#include p.md}} ".repeat(30));
    assert!(page.text().len() < 10_000 && page.problems.len() == 1, "{:?}", page.problems);
}

#[test]
fn an_escaped_include_is_none() {
    assert!(!is_include(r"\{{#include x.rs}}") && !is_include("{{#run x}}"));
    assert!(is_include("{{#include x.rs:y}}"));
}

#[needs::tools(mdbook)]
#[test]
fn random_pages_expand_as_in_stock_mdbook() {
    let parts = ["", ":one", ":open", ":twice", ":none", ":3", ":0", ":2:", "::2", ":3:99", ":4:2"];
    let includes = parts.map(|part| format!("{{{{#include a.rs{part}}}}}"));
    let hidden = parts.map(|part| format!("{{{{ #rustdoc_include a.rs{part} }}}}"));
    let others = "{{#include sub/outer.txt}}|{{#include windows.rs:ü}}|{{#include\nwindows.rs}}|\
        {{#include empty.rs}}|{{#include circle.txt}}|{{#include none.rs}}|{{#playground a.rs}}|\
        {{#playground empty.rs editable no_run}}|{{#title T}}|{{#run x}}|{{#include }}|{{#include a.rs|\
        \\|{|}|{{#|}}|\n|\n|\n|\n|\r\n|\t|> |ä ";
    let pieces = includes.iter().chain(&hidden).map(String::as_str).chain(others.split('|'));
    let pieces: Vec<_> = pieces.collect();
    let page = |seed| (format!("src/{seed}.md"), stock::shuffled(&pieces, 12, seed) + "\n");
    let pages: Vec<_> = (0..300).map(page).collect();
    let summary: String = (0..300).map(|seed| format!("- [{seed}]({seed}.md)\n")).collect();
    let mut files = vec![("book.toml", "[output.markdown]\n"), ("src/SUMMARY.md", &summary)];
    files.extend(pages.iter().map(|(name, text)| (&**name, &**text)).chain(FILES));
    let fixture = Fixture::new(&files);
    let output = stock::mdbook("build", &fixture);
    assert!(output.status.success(), "{output:?}");
    for page in fixture.pages() {
        let built = fixture.project().root().join(page.name.replace("src/", "book/"));
        let theirs = fs::read_to_string(built).unwrap().replace("\r\n", "\n");
        let ours = Expanded::of(fixture.project(), &page).text();
        assert_eq!(without_margins(&ours), without_margins(&theirs), "{:?}", page.text);
    }
}

/// Removes the margins, which mdBook 0.5.4 does not repeat.
fn without_margins(text: &str) -> Vec<&str> {
    text.split('\n').map(|line| line.trim_start_matches([' ', '\t', '>'])).collect()
}
