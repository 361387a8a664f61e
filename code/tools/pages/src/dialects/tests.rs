use notes::fixture::Fixture;
use pulldown_cmark::html::push_html;

use super::*;

fn notebook(text: &str) -> Fixture {
    let summary = "- [A](n/a.md)\n- [B](<m/Bo's page.md>)\n- [C](x/README.md)\n";
    Fixture::new(&[
        ("src/SUMMARY.md", summary),
        ("src/n/a.md", text),
        ("src/m/Bo's page.md", "# B\n## Why, then?\n"),
        ("src/x/README.md", "# C\n\nText\n"),
        ("src/draft.md", ""),
        ("src/img/p 1.png", ""),
    ])
}

fn translated(text: &str) -> (String, Vec<Problem>) {
    page(&Vault::new(notebook(text).project()), "n/a.md", text)
}

#[test]
fn notes_are_rendered_with_either_line_ending() {
    for (text, expected) in [
        ("$a < b * c * d$", "<mo>&lt;</mo>"),
        ("$$a \\tag{1}$$", "<mn>1</mn>"),
        (r"$a \mod n \space \rarr \set{\R \or \mbox{no}} \subset b$", "<mtext>no</mtext>"),
        (r"$$\begin{matrix} a \\ [b] \\[1em] c \end{matrix}$$", "<mi>b</mi>"),
        ("a == b is ==*very* true==", "a == b is <mark><em>very</em> true</mark>"),
        ("a %%x [[gone]]%%b\n\n%%\ny\n\nz\n%%\n\nc", "<p>a b</p>\n<p>c</p>"),
        (r"$A\sub V^\infin\ x$", "<mtext>\u{a0}</mtext>"),
        (r"$n \log_2 n$", "<msub><mi>log</mi><mn>2</mn></msub>"),
        ("the $n$th", "</math>th"),
        ("$`a`$", "<mi>a</mi>"),
        ("$\\text{<b>*a*}$", "&lt;b&gt;*a*"),
        ("> $$\n> a\n> =\n>\n> + b \\\\ c\n> $$\n", "<mi>c</mi>"),
        ("- ```math\n  a\n  ```\n", "display=\"block\""),
        ("# On $a \\to b$\n", "<h1 id=\"on-a-to-b\">On <math"),
        ("| a |\n|-|\n| $\\vert x$ [[a\\|b]] |\n", "</math> <a href=\"../n/a.md\">b</a></td>"),
        ("<details>\n<summary>Is $a$?</summary>\n", "</math>?</summary>"),
        ("[[bo's PAGE#Why then|it]]", "<a href=\"../m/Bo_27s%20page.md#why-then\">it</a>"),
        ("![[p 1.png|30x20]]", "../img/p%201.png\" alt=\"p 1.png\" width=\"30\" height=\"20\""),
        ("[c](../x/README.md#c)", "\"../x/index.md#c\""),
        ("[c]\n\n[c]: ../x/README.md", "\"../x/index.md\""),
        ("> [!abstract]\n> b", "Abstract</strong></p>\n<p>b"),
        ("- > [!tip]- $a$\n  > b\n", "</math></strong></p>\n</summary>\n<p>b</p>\n</details>"),
    ] {
        for text in [text.to_owned(), text.replace('\n', "\r\n")] {
            let (mut html, (markdown, problems)) = (String::new(), translated(&text));
            push_html(&mut html, parser(&markdown));
            assert!(html.contains(expected) && problems.is_empty(), "{text}: {html} {problems:?}");
        }
    }
    assert_eq!(translated("\u{feff}---\r\n# c\r\ntags: a\r\n---\r\nb").0, "\n\n\n\nb");
}

#[test]
fn text_stays_text() {
    for text in [
        "$5 and $10",
        "$5-$10",
        "a==b, c==d, e == f ==> g ====",
        "5%% and 6%%, `%%a%%`\n```\n%% a\n%% b\n```",
        "5$/10$",
        "$HOME/$USER",
        "$A:$B",
        "${A}${B}",
        "`$a$ [[a]]`",
        "<code>$a$</code>",
        "```\n$$\na\n$$\n```",
        "[[1, 2], [3]]",
        "[[1]](a.md)",
        "---\nProse\n---\n",
        "> [!NOTE]\n> a",
    ] {
        assert_eq!(translated(text), (text.to_owned(), Vec::new()));
    }
}

#[test]
fn mistakes_are_reported_with_their_source_lines() {
    let text = "---\na: b\n---\n{{#include ../x/README.md}}\n$\\nope$\n[[gone]]\n[[draft]]\n[[a#no]]\n![](no.png)";
    let lines: Vec<_> = translated(text).1.iter().filter_map(|problem| problem.line).collect();
    assert_eq!(lines, [5, 6, 7, 8, 9]);
}

#[test]
fn cards_have_formulas_links_and_pictures() {
    let text = "# A\n\n<details class=\"check\">\n<summary>Is $a$?</summary>\n\n$f[i](x)$ [[Bo's page]] ![[p 1.png]]\n\n</details>\n";
    let fixture = notebook(text);
    assert!(fixture.pages().iter().all(|page| page.links().is_empty()));
    let card = crate::cards::all(fixture.project(), true).unwrap().remove(0);
    assert!(card.question.contains("<math"));
    for part in ["<math", "\"m/Bo_27s%20page.html\"", "\"img/p%201.png\""] {
        assert!(card.answer.contains(part), "{}", card.answer);
    }
}

#[test]
fn a_comment_reaches_neither_the_page_nor_a_card() {
    let text = "# A\n\n%% secret %% Quorums overlap in one replica.\n\n<details class=\"check\">\n\
                <summary>Do quorums overlap? %%secret%%</summary>\n\nIn one replica. %%secret%%\n\n</details>\n";
    let fixture = notebook(text);
    crate::cards::write(fixture.project(), true).unwrap();
    let cards = std::fs::read_to_string(fixture.project().src().join("bundles/cards.js")).unwrap();
    for shown in [cards, translated(text).0] {
        assert!(shown.contains("Do quorums overlap?") && !shown.contains("secret"), "{shown}");
    }
}

#[test]
fn the_lessons_do_not_change() {
    let project = Project::find().unwrap();
    let vault = Vault::new(&project);
    for source in Page::all(&project).unwrap().iter().filter(|it| it.name.starts_with("src/ch0")) {
        let (lines, _) = include::expand(&project, source);
        let text: String = lines.into_iter().map(|line| line.text + "\n").collect();
        assert!(page(&vault, source.below_src(), &text) == (text, Vec::new()), "{}", source.name);
    }
}

#[test]
fn random_markup_leaves_the_text_around_it() {
    let parts: Vec<_> =
        "$,$$,\n,\r\n,> ,[!a]-,[[,]],!,|,é,a,#, ,`,\\,{,},^,<,- ,\t".split(',').collect();
    let (fixture, mut seed) = (notebook(""), 1_u32);
    let vault = Vault::new(fixture.project());
    let mut next = |_| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        parts[(seed >> 16) as usize % parts.len()]
    };
    for _ in 0..10_000 {
        let text = format!("First\n\n{}\n\nLast", (0..14).map(&mut next).collect::<String>());
        let result = part(&vault, "n/a.md", &text);
        assert!(result.starts_with("First\n\n") && result.ends_with("\nLast"), "{text}");
    }
}
