//! Solutions as people write them. `SECRET` marks text that must go, and `public` text that must stay.

use front::project::Project;
use notes::dialects::{visible, without_html_comments};
use notes::document::{Document, parser};
use notes::fixture::Fixture;
use notes::problem::Problem;
use pulldown_cmark::html::push_html;
use serde_json::json;

use super::{notice, refusals};
use crate::index::outline::Outline;
use crate::index::withheld::Withheld;
use crate::read::solutions::cut::GAP;
use crate::read::solutions::{Solutions, UNCLOSED, UNMARKED, UNOPENED, refuse_any};
use crate::read::{Vault, dialects};
use crate::steps::tables::without_secret_terms;

const OPEN: &str = "<details class=\"solution\">";

fn without_solutions(text: &str) -> Result<String, Problem> {
    let (project, page) = (Project::at("nowhere".as_ref()), visible(&Document::of(text)));
    Ok(Solutions::find(&Vault::new(&project), &page)?.cut().text().to_owned())
}

fn rendered(text: &str) -> String {
    let (mut html, project) = (String::new(), Project::at("nowhere".as_ref()));
    let page = Document::of(text);
    push_html(
        &mut html,
        parser(page.edited(&dialects::edits(&Vault::new(&project), &page)).text()),
    );
    html
}

/// Hides the solutions with both kinds of line end, and returns the page as HTML.
#[track_caller]
fn published(text: &str) -> String {
    let [_, html] = [text.replace('\n', "\r\n"), text.to_owned()].map(|text| {
        let kept = without_solutions(&text).unwrap_or_else(|tag| panic!("{tag:?} in\n{text}"));
        assert!(!kept.contains("SECRET"), "{text}\nbecomes\n{kept}");
        let html = rendered(&kept);
        let wanted = rendered(&text).matches("public").count();
        assert_eq!(html.matches("public").count(), wanted, "{text}\nbecomes\n{kept}");
        html
    });
    html
}

#[test]
fn a_solution_ends_at_its_own_closing_tag() {
    let inner = "<details>\n<summary>SECRET</summary>\n\nSECRET\n\n</details>";
    let page = format!("public\n\n{OPEN}\n\n{inner}\n\nSECRET\n\n</details>\n\npublic\n");
    assert_eq!(published(&page), format!("<p>public</p>\n{GAP}\n<p>public</p>\n"));
}

#[test]
fn lists_and_quotations_keep_their_shape() {
    let list = format!("1.  {OPEN}\n\n    SECRET\n\n    </details>\n\n    public\n2.  public\n");
    let items = format!("<li>{GAP}\n<p>public</p>\n</li>\n<li>\n<p>public</p>\n</li>");
    assert_eq!(published(&list), format!("<ol>\n{items}\n</ol>\n"));
    let quotation = "> <details\n> class=solution>\n>\n> SECRET\n>\n> </details>\n>\n> public\n";
    assert_eq!(
        published(quotation),
        format!("<blockquote>\n{GAP}\n<p>public</p>\n</blockquote>\n")
    );
}

#[test]
fn a_fold_that_is_shown_as_code_or_has_another_class_stays() {
    for page in [
        format!("```html\n{OPEN}\n```\n\n`{OPEN}`\n\n    {OPEN}\n\n\\{OPEN}\n"),
        "<details class=\"no-solution\" title='class=\"solution\"'>a</details>\n".to_owned(),
    ] {
        assert_eq!(without_solutions(&page), Ok(page));
    }
}

#[test]
fn a_solution_that_is_commented_out_goes() {
    let page = format!("public <!-- {OPEN}SECRET</details> -->\n\n<!--\n{OPEN}\n\nSECRET\n-->\n");
    let kept = without_html_comments(&Document::of(&without_solutions(&page).unwrap()));
    assert!(kept.text().starts_with("public") && !kept.text().contains("SECRET"));
}

#[test]
fn footnotes_and_link_definitions_follow_their_users() {
    let html = published(&format!(
        "public[^in] [a][In] [b][both]\n\n{OPEN}\n\nSECRET[^out] [c][out] [d][both]\n\n\
         [^in]: public [e][deep]\n\n[in]: public.html\n\n</details>\n\n\
         [^out]: SECRET[^further]\n\n    SECRET\n\n[^further]: SECRET\n\n\
         [out]: SECRET.html \"SECRET\"\n[both]: both.html\n[deep]: public.html\n"
    ));
    assert!(html.contains("<a href=\"both.html\">b</a>"), "{html}");
}

#[test]
fn an_unbalanced_fold_is_refused_with_its_file_and_line() {
    let unclosed = format!("a\n\n{OPEN}\n\n<details>\n\nb\n\n</details>\n");
    let page = "{{#include long.txt}}\n\n{{#include part.txt}}\n";
    let files = [("src/a.md", page), ("src/long.txt", "1\n2\n3\n4\n"), ("src/part.txt", &unclosed)];
    let error = Withheld::read(Fixture::new(&files).project()).unwrap_err().to_string();
    assert_eq!(error, format!("src/part.txt:3: {UNCLOSED} (included in src/a.md)"));

    let early = format!("{OPEN}\n\n</details>\n\nSECRET\n\n</details>\n");
    let fixture = Fixture::new(&[("src/b.md", &early)]);
    let error = Withheld::read(fixture.project()).unwrap_err().to_string();
    assert_eq!(error, format!("src/b.md:7: {UNOPENED}"));
    assert!(
        Outline::read(fixture.project(), true).is_ok(),
        "with solutions shown, nothing can leak"
    );
}

#[test]
fn a_solution_without_its_class_is_refused() {
    let fold = |tag: &str, title: &str| {
        format!("{tag}\n<summary>{title}</summary>\n\npublic\n\n</details>\n")
    };
    for (tag, title) in [
        ("<details>", "Solution"),
        ("<details class=\"soluton\">", "<b>Show answer</b>"),
        ("<details open>", "Solution to exercise 24"),
        ("<details>", "Click here to see the answer"),
    ] {
        let refused = without_solutions(&fold(tag, title)).unwrap_err();
        assert_eq!(refused.what, UNMARKED, "{tag} {title}");
    }
    published(&fold("<details class=\"hint\">", "Solution"));
    published(&fold("<details>", "Which answer?"));
    published(&fold("<details>", "Why the server's answer may get lost"));
}

#[test]
fn a_callout_that_is_called_a_solution_goes() {
    for callout in [
        "[!solution]- Solution",
        "[!success]- Answer",
        "[!SOLUTION]+",
        "[!answer] SECRET $x$",
        "[!check] **Solution to 3 (b):** SECRET",
        "[!tip]- Show the answer",
    ] {
        let body = "> SECRET^[a SECRET note][^a]\nSECRET\n>\n> > [!note]-\n> > ![[SECRET.png]]";
        let page = format!("public $a$\n\n> {callout}\n{body}\n\n[^a]: SECRET\n\npublic\n");
        assert!(rendered(&page).contains("<details class=\"callout solution\""), "{callout}");
        published(&page);
        published(&format!("> [!question] public\n> public\n>> {callout}\n>> SECRET\n>\n> public"));
        published(&format!("1. public\n\n   > {callout}\n   > SECRET\n2. public"));
    }
    for kept in ["[!hint]- Solution", "[!question]- Which answer?", "[!note] Answer these"] {
        published(&format!("> {kept}\n> public\n"));
    }
}

#[test]
fn a_solution_in_any_other_form_is_refused_with_its_line() {
    for form in [
        "> [!tip]- Possible solution for the second part",
        "> [!warning]- Wrong answer",
        "> Question\n> [!solution]- Not at the start",
        "<div class=\"solution\">",
        ":::spoiler Solution",
        "::: {.solution}",
        "??? success \"Answer\"",
        "{% solution %}",
        "```ad-success\ntitle: Answer\n```",
        "```admonish success title=\"Solution\" collapsible=true\na\n```",
        "```{admonition} Solution\na\n```",
    ] {
        let page = format!("---\na: b\n---\n> [!note]- $x$\n> a\n\n{form}\n");
        let line = 7 + usize::from(form.contains("Question"));
        assert_eq!(without_solutions(&page), Err(Problem::at("", line, UNMARKED)), "{form}");
    }
    assert!(refuse_any(&Document::of(&format!("{OPEN}a</details>"))).is_err());
}

#[test]
fn a_solution_in_no_fold_stops_the_build() {
    let page = "## Solution\n\n> **Answer.** a\n\n<font color=red>Solution: a</font>\n\nThe answer is: a\n\n## Answer times\n\n\
                > [!solution]-\n> **Answer:** a\n\n> [!hint] Solution\n\n```text\nSolution: a\n```\n\n\
                ```rust title=\"Solution\"\n```\n\nSolution. a\n\n<div>\nAnswer\n</div>\n\n- Answer: a\n";
    let fixture = Fixture::new(&[("src/a.md", page)]);
    let error = Outline::read(fixture.project(), false).err().unwrap().to_string();
    let lines = error.split("src/a.md:").skip(1).map(|rest| rest.split(':').next().unwrap());
    assert_eq!(lines.collect::<Vec<_>>(), ["1", "3", "5", "16", "20", "23", "25", "29"]);
    assert_eq!(Outline::read(fixture.project(), true).unwrap().pages["a.md"].warnings, []);
}

#[test]
fn an_answer_that_is_marked_as_a_hint_gets_no_warning() {
    let page = "<details class=\"hint answer\">\n<summary>Answer</summary>\n\n**Answer:** a\n\n</details>\n";
    let fixture = Fixture::new(&[("src/a.md", page)]);
    let outline = Outline::read(fixture.project(), false).unwrap();
    assert_eq!(outline.pages["a.md"].warnings, []);
}

#[test]
fn pictures_in_the_forms_of_editors_are_withheld_and_an_embedded_page_is_refused() {
    let page = "![[both.svg]]\n\n> [!solution]-\n> ![[a b.svg|9]] ![](b.svg) ![](c.svg =9x) ![[both.svg]]\n> [[b]]\n";
    let pictures = ["src/far/a b.svg", "src/far/b.svg", "src/c.svg", "src/both.svg", "src/b.md"];
    let read = |page: &str| {
        let fixture =
            Fixture::new(&[&pictures.map(|it| (it, ""))[..], &[("src/a.md", page)]].concat());
        let withheld = Withheld::read(fixture.project()).map_err(|error| error.to_string())?;
        Ok::<_, String>(Vec::from_iter(withheld.files(fixture.project())).join(", "))
    };
    assert_eq!(read(page).unwrap(), "c.svg, far/a b.svg, far/b.svg");
    let refused = read(&page.replace("[[b]]", "![[b]]")).unwrap_err();
    assert!(refused.starts_with("src/a.md:5: this solution embeds a page"), "{refused}");
}

/// A page whose solution uses files in every way, beside files that the lesson uses as well.
const WITH_FILES: [(&str, &str); 12] = [
    ("src/SUMMARY.md", "- [A](./own/a.md)\n"),
    (
        "src/own/a.md",
        "![](both.png)\n\n{{#include both.txt:1}}\n\n{{#include fold.html}}\n\n<details class=\"solution\">\n\n\
         {{#include answer.md}}\n\n![](both.png) <IMG SRC='../raw.png?v=2'>[^a]\n\n{{#include both.txt:2}}\n\n\
         <dfn id=\"term-b\">b</dfn>\n\n</details>\n\n[^a]: [notes][n]\n\n[n]: notes.pdf\n",
    ),
    ("src/own/answer.md", "![](gr%C3%B6%C3%9Fe%201.png)\n\n{{#include output.txt}}\n"),
    ("src/own/fold.html", "<details class=\"solution\">SECRET</details>\n"),
    ("src/own/both.txt", "public\nSECRET\n"),
    ("src/own/output.txt", "SECRET\n"),
    ("src/own/größe 1.png", ""),
    ("src/own/notes.pdf", ""),
    ("src/raw.png", ""),
    ("src/own/both.png", ""),
    ("src/own/unused.png", ""),
    ("src/own/draft.md", "<details class=\"solution\">\n\n![](notes.pdf)\n"),
];

#[test]
fn files_and_terms_that_only_solutions_use_are_withheld() {
    let fixture = Fixture::new(&WITH_FILES);
    let withheld = Withheld::read(fixture.project()).unwrap();
    let files = Vec::from_iter(withheld.files(fixture.project())).join(", ");
    let own = "own/both.txt, own/fold.html, own/größe 1.png, own/notes.pdf, own/output.txt";
    assert_eq!(files, format!("{own}, raw.png"));
    let rows = "| a | [1](own/a.md#term-a) |\n| b | [1](own/a.md#term-b) |\n";
    let glossary = Document::new("src/glossary.md", rows);
    assert_eq!(
        glossary.edited(&without_secret_terms(&glossary, withheld.places())).text(),
        "| a | [1](own/a.md#term-a) |\n"
    );
}

#[test]
fn a_build_stops_where_mdbook_itself_would_lead_to_a_solution() {
    let config =
        json!({ "output": { "html": { "edit-url-template": "https://example.org/{path}" } } });
    let error = refusals::check_hiding(&config, &Withheld::default()).unwrap_err();
    assert!(error.to_string().ends_with("remove `edit-url-template`"), "{error}");
}

#[test]
fn an_output_that_the_preprocessor_does_not_serve_is_refused() {
    let check = |renderers: &[&str]| {
        let outputs = json!({ "html": {}, "markdown": {} });
        let preprocessors = json!({ "notebook": { "renderers": renderers } });
        refusals::check_outputs(&json!({ "output": outputs, "preprocessor": preprocessors }))
    };
    assert!(check(&["html"]).unwrap_err().to_string().starts_with("book.toml: [output.markdown]"));
    check(&["html", "markdown"]).unwrap();
}

#[test]
fn stock_mdbook_can_publish_the_course_without_its_solutions() {
    let project = Project::find().unwrap();
    let outline = Outline::read(&project, false).unwrap();
    let withheld = outline.zoo_and_withheld().unwrap().1;
    let files = withheld.files(&project).into_iter().filter(|file| file.starts_with("zoo/"));
    assert_eq!(
        files.collect::<Vec<_>>(),
        [""; 0],
        "these belong in code/tests/golden/zoo-of-solutions"
    );
    assert_eq!(withheld.exposed(), []);
    if crate::output::cards::own_work(&project).unwrap().is_none() {
        assert_eq!(notice::own_folds(&withheld), [""; 0], "add these titles to course-folds.txt");
    }
}

/// Returns the files that are withheld from a page with this public text and this solution, or the refusal.
fn outcome(public: &str, solution: &str) -> String {
    let fixture = Fixture::new(&[
        ("src/a.md", &format!("{public}\n\n{OPEN}\n\n{solution}\n\n</details>\n")),
        ("src/b.md", &format!("SECRET\n\n{OPEN}\n\nSECRET\n\n</details>\n")),
        ("src/c.rs", "public\nSECRET\nshared\n"),
        ("src/d.txt", "SECRET"),
        ("src/my g.txt", "SECRET"),
        ("src/e.txt", "SECRET {{#include d.txt}}"),
        ("src/f.txt", "{{#include b.md:1}}"),
    ]);
    let withheld = Withheld::read(fixture.project()).unwrap();
    match refusals::check_hiding(&json!({}), &withheld) {
        Ok(()) => Vec::from_iter(withheld.files(fixture.project())).join(" "),
        Err(error) => format!("stops at {}", error.to_string().split(": ").next().unwrap()),
    }
}

#[test]
fn a_line_that_only_a_solution_includes_is_withheld_or_stops_the_build() {
    for solution in ["{{#include c.rs:2}}", "{{#rustdoc_include c.rs:2}}", "{{#playground c.rs}}"] {
        for (public, wanted) in [
            ("{{#include c.rs}}", ""),
            ("{{#include c.rs:1}}", "c.rs"),
            ("<div class=\"page-test\">\n\n{{#include c.rs}}\n\n</div>", "c.rs"),
            ("%%\n{{#include c.rs}}\n%%", "c.rs"),
            ("{{#rustdoc_include c.rs:1}}", "stops at src/c.rs:2"),
            ("{{#include c.rs:1}} [all](c.rs)", "stops at src/c.rs:2"),
            ("{{#include c.rs:1}}\n\n<!-- {{#include c.rs}} -->", "c.rs"),
        ] {
            assert_eq!(outcome(public, solution), wanted, "{public} and {solution}");
        }
    }
    for (solution, wanted) in [
        ("{{#include b.md}}", "stops at src/b.md:1"),
        ("{{#include f.txt}}", "stops at src/b.md:1"),
        ("{{#include b.md:5}}", ""),
        ("{{#table my g.txt}}", "my g.txt"),
        ("{{#table src/d.txt}} {{#table c.rs}}", "c.rs d.txt"),
        ("{{#include c.rs:2}} {{#include d.txt}}", "c.rs d.txt"),
        ("{{#include e.txt}}", "d.txt e.txt"),
    ] {
        assert_eq!(outcome("", solution), wanted, "{solution}");
    }
    assert_eq!(outcome("{{#rustdoc_include c.rs:1}}", "{{#rustdoc_include c.rs:1}}"), "");
}

#[test]
fn an_include_that_runs_out_of_its_callout_is_refused() {
    let read = |body: &str, part| {
        let page = format!("> [!solution]-\n{body}\n\npublic\n");
        Withheld::read(Fixture::new(&[("src/a.md", &page), ("src/b.txt", part)]).project())
    };
    let (text, code) = ("> {{#include b.txt}}", "> ```\n> {{#include b.txt}}\n> ```");
    let unmarked = "> Text\n{{#include b.txt}}";
    for part in ["a\n\nb", "a\n# b"] {
        let refusal = read(unmarked, part).unwrap_err().to_string();
        assert!(refusal.starts_with("src/a.md:1: "), "{part}");
        assert!(read(text, part).is_ok() && read(code, part).is_ok(), "{part}");
    }
    assert!(read(unmarked, "a\nb\n\n").is_ok());
}

#[test]
fn a_solution_whose_tags_are_included_around_the_page_s_text_is_refused() {
    let page = "{{#include open.txt}}\n\nSECRET\n\n{{#include close.txt}}\n";
    let fixture = Fixture::new(&[
        ("src/a.md", page),
        ("src/open.txt", OPEN),
        ("src/close.txt", "</details>"),
    ]);
    assert!(
        Withheld::read(fixture.project()).unwrap_err().to_string().starts_with("src/open.txt:1: ")
    );
}

#[test]
fn the_notice_lists_the_owner_s_folds_and_linked_pages() {
    let fold = |title| format!("<details><summary>{title}</summary></details>\n\n");
    let page = "> [!done]- Corrigé\n\n> [!hint]- [c](c.md)\n\n> [!solution]-\n\
                > [[b]] [c](c.md) [d](gone.log) {{#include ../code/src/m.rs}}\n> > [!note]- Inner\n";
    let lesson = fold("The whole run") + &fold("Peek");
    let mut files = vec![("src/a.md", page), ("src/write.md", &lesson)];
    files.extend(["src/b.md", "src/c.md", "src/gone.log", "code/src/m.rs"].map(|it| (it, "x")));
    let fixture = Fixture::new(&files);
    let project = fixture.project();
    let notice = notice::text(project, &Withheld::read(project).unwrap()).unwrap();
    assert_eq!(
        notice.lines().filter_map(|line| line.strip_prefix("  ")).collect::<Vec<_>>().join(", "),
        "src/a.md:1: Corrigé, src/write.md:3: Peek, src/b.md"
    );
}

/// A seeded writer of pages.
struct Writer(u64);

impl Writer {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        usize::try_from(self.0 >> 40).unwrap() % bound
    }

    fn one_of<'a>(&mut self, texts: &[&'a str]) -> &'a str {
        texts[self.below(texts.len())]
    }

    fn blocks(&mut self, word: &str, depth: usize) -> String {
        let blocks: Vec<_> = (0..=self.below(3)).map(|_| self.block(word, depth)).collect();
        blocks.join("\n\n")
    }

    fn block(&mut self, word: &str, depth: usize) -> String {
        const OPENS: [&str; 5] = [
            OPEN,
            "<details open class='solution extra'>",
            "<DETAILS CLASS=Solution>",
            "<details\ttitle=\"a > b\"\nclass = \"wide solution\" >",
            "<div><details class=\"solution\"><summary>SECRET</summary>",
        ];
        const LEAVES: [&str; 8] = [
            "WORD – größer",
            "WORD `</details>` and <!-- </details> --> WORD",
            "```html\n</details>\n\nWORD <details class=\"solution\">\n```",
            "<!-- WORD\n\n</details> -->",
            "<script>\nWORD('</details>')\n</script>",
            "<p title=\"</details>\">WORD</p>",
            "| WORD |\n| --- |\n| <details class=\"solution\">SECRET</details> WORD |",
            "WORD <details class=\"solution\">*SECRET*</details> WORD",
        ];
        let close = self.one_of(&["</details>", "</DETAILS >", "</details>  "]);
        match if depth == 0 { 0 } else { self.below(8) } {
            0 | 1 => self.one_of(&LEAVES).replace("WORD", word),
            2 => format!("<details>\n\n{}\n\n{close}", self.blocks(word, depth - 1)),
            3 => format!("> {}", self.blocks(word, depth - 1).replace('\n', "\n> ")),
            4 => format!("- {}", self.blocks(word, depth - 1).replace('\n', "\n  ")),
            5 => format!(
                "> [!tip]- ==a==\n>\n> {}",
                self.blocks(word, depth - 1).replace('\n', "\n> ")
            ),
            6 => format!(
                "> [!done]- Answer\n>\n> {}",
                self.blocks("SECRET", depth - 1).replace('\n', "\n> ")
            ),
            _ => format!(
                "{}\n\n{}\n\n{close}",
                self.one_of(&OPENS),
                self.blocks("SECRET", depth - 1)
            ),
        }
    }
}

#[test]
fn random_pages_lose_their_solutions_and_nothing_else() {
    for seed in 0..300 {
        published(&(Writer(seed).blocks("public", 3) + "\n"));
    }
}

#[test]
fn a_page_that_is_cut_off_anywhere_is_hidden_or_refused() {
    for seed in 0..300 {
        let mut writer = Writer(seed);
        let page = format!("{OPEN}\n\n{}\n\n</details>\n", writer.blocks("SECRET", 2));
        let page: String = page.chars().take(writer.below(page.len())).collect();
        let kept = without_solutions(&page).unwrap_or_default();
        assert!(!kept.contains("SECRET"), "{page}");
    }
}

#[test]
fn the_rust_of_a_solution_is_kept_out_of_bundles_and_of_the_site() {
    let page = "{{#edit main.rs --starter start.rs}}\n\n<details class=\"solution\">\n\n\
        ```rust\n{{#include ../code/src/m.rs:2}}\n```\n\n{{#edit other.rs}}\n\n</details>\n";
    let fixture = Fixture::new(&[
        ("src/a.md", page),
        ("src/main.rs", "mod answer;"),
        ("src/answer.rs", ""),
        ("src/other.rs", ""),
        ("code/src/m.rs", "fn public() {}\nfn secret() {}\n"),
    ]);
    let (project, withheld) = (fixture.project(), Withheld::read(fixture.project()).unwrap());
    assert_eq!(withheld.rust(project), [(project.code().join("src/m.rs"), [2].into())].into());
    assert_eq!(withheld.files(project), ["answer.rs", "main.rs", "other.rs"].into());
}

#[test]
fn a_callout_that_may_be_hidden_by_mistake_gets_a_warning() {
    let page =
        "> [!tip] Answer to 3\n\n> [!tip] Solutions to split brain\n\n> [!solution] Answer to it\n";
    let fixture = Fixture::new(&[("src/a.md", page)]);
    let outline = Outline::read(fixture.project(), false).unwrap();
    assert_eq!(
        outline.pages["a.md"].warnings.iter().filter_map(|it| it.line).collect::<Vec<_>>(),
        [3]
    );
}
