use super::*;
use crate::fixture::Fixture;
use crate::{html, stock};

#[test]
fn a_piece_keeps_its_file_and_line_through_includes_and_edits() {
    let fixture =
        Fixture::new(&[("src/a.md", "a\n{{#include b.txt}}\nd\n"), ("src/b.txt", "b\nc\n")]);
    let mut page = fixture.pages()[0].with_includes(fixture.project());
    for (bytes, new) in [(0..2, ""), (0..1, "é\n\nx")] {
        let mut edits = Edits::default();
        edits.replace(bytes, new);
        page = page.edited(&edits);
    }
    let problem = |letter| page.problem(page.text().find(letter).unwrap(), "!").to_string();
    assert_eq!(problem('x'), "src/b.txt:1: ! (included in src/a.md)");
    assert_eq!(problem('c'), "src/b.txt:2: ! (included in src/a.md)");
    assert_eq!(problem('d'), "src/a.md:3: !");
}

#[test]
fn an_edit_within_a_replacement_is_dropped_and_one_at_its_edge_is_not() {
    let mut edits = Edits::default();
    edits.append("!");
    edits.replace(0..2, "X");
    (0..=2).for_each(|at| edits.insert(at, at.to_string()));
    assert_eq!(Document::of("abc").edited(&edits).text(), "0X2c!");
}

#[test]
fn headings_get_the_ids_that_mdbook_gives_them() {
    let text = "# FIFO: links, and `on_receive`!\n\n## Twice\n\n## Twice\n\n## Named {#own}\n\
                \n<div id=\"box\">x</div>\n";
    let ids = ["fifo-links-and-on_receive", "twice", "twice-1", "own", "box"];
    assert_eq!(Document::of(text).ids(), ids);
}

#[needs::tools(mdbook)]
#[test]
fn random_headings_get_the_ids_of_stock_mdbook() {
    let pieces = ["a", "É", " ", "?", "-1", "`b`", "*c* ", "--", "&amp;"];
    let heading = |seed| format!("## !{}\n\n", stock::shuffled(&pieces, 2, seed));
    let text = format!("## Mine {{#a}}\n\n{}", (0..300).map(heading).collect::<String>());
    let fixture = Fixture::new(&[("book.toml", ""), ("src/a.md", &text)]);
    assert!(stock::mdbook("build", &fixture).status.success());
    let built = std::fs::read_to_string(fixture.project().root().join("book/a.html")).unwrap();
    let tags = html::in_html(&built).into_iter().filter(|(tag, _)| tag.opens("h2"));
    assert_eq!(
        Document::of(&text).ids(),
        tags.flat_map(|it| it.0.values(&["id"])).collect::<Vec<_>>()
    );
}

#[test]
fn links_are_found_in_markdown_and_in_html() {
    let page = Document::of("[a](x.md#y)\n\n![b](z.svg)\n\n<a href=\"w.md\">c</a> `[no](link)`\n");
    let link = |it: &Link| format!("{} {}", page.line_at(it.bytes.start), it.target);
    assert_eq!(
        page.links().iter().map(link).collect::<Vec<_>>(),
        ["1 x.md#y", "3 z.svg", "5 w.md"]
    );
}

#[test]
fn fences_carry_their_line_and_their_words() {
    let fences = Document::of("one\n\n```rust,editable\nlet x = 1;\n```\n").fences();
    assert_eq!((fences[0].line, fences[0].code.as_str()), (3, "let x = 1;\n"));
    assert!(fences[0].says("editable") && !fences[0].says("edit"));
}

#[test]
fn only_the_shapes_of_generated_figures_are_left_out() {
    let html = "<p>\n<svg a=1><g></svg><b>\n";
    let tags = |name| Document::new(name, html).tags().len();
    assert_eq!([tags("code/tests/golden/a.html"), tags("src/a.md")], [2, 5]);
}

#[test]
fn a_page_s_test_ends_at_its_own_closing_tag() {
    let test = "<div class=\"page-test\">\n\n```rust\n// </div>\n```\n\n<div></div>\n\n</div>";
    let found = |text: &str| Document::of(text).page_tests().pop();
    assert_eq!(found(&format!("{test}\n\nAfter\n")), Some(0..test.len()));
    assert_eq!(found(&format!("````markdown\n{test}\n````\n")), None, "quoted");
    assert_eq!(found(test.trim_end_matches("</div>")), None, "never closed");
}
