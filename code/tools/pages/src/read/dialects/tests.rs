use front::project::Project;
use notes::document::parser;
use notes::fixture::Fixture;
use notes::page::Page;
use notes::problem::Problem;
use pulldown_cmark::html::push_html;

use super::*;
use crate::cache::Cache;
use crate::read::Reader;

fn notebook(text: &str) -> Fixture {
    let summary = "- [A](n/a.md)\n- [B](<m/Bo's page.md>)\n- [C](x/README.md)\n- [D](<n/Raft___Split vote.md>)\n";
    Fixture::new(&[
        ("src/SUMMARY.md", summary),
        ("src/n/a.md", text),
        (
            "src/m/Bo's page.md",
            "---\naliases:\n  - Other name\n  - Diagrams\n---\n# B\n## Why, then?\nA fact. ^fact1\n",
        ),
        ("src/x/README.md", "# C\n\nText\n"),
        ("src/n/Raft___Split vote.md", "title:: Votes: split?\n"),
        ("src/draft.md", ""),
        ("src/manual/diagrams.md", ""),
        ("src/img/p 1.png", ""),
        ("src/img/d.excalidraw.svg", ""),
    ])
}

fn translated(text: &str) -> (String, Vec<Problem>) {
    let fixture = notebook(text);
    let (page, problems) =
        Reader::new(Cache::none(fixture.project()), true).shown("n/a.md", Some(text)).unwrap();
    (page.text().to_owned(), problems)
}

/// Checks that each text is rendered without a warning, with either line ending, to HTML that has the expected part.
#[track_caller]
fn assert_shown(cases: &[(&str, &str)]) {
    for &(text, expected) in cases {
        for text in [text.to_owned(), text.replace('\n', "\r\n")] {
            let (mut html, (markdown, problems)) = (String::new(), translated(&text));
            push_html(&mut html, parser(&markdown));
            assert!(!html.contains("&lt;m"), "{text} shows a tag of MathML: {html}");
            assert!(html.contains(expected) && problems.is_empty(), "{text}: {html} {problems:?}");
        }
    }
}

#[test]
fn notes_are_rendered_with_either_line_ending() {
    assert_shown(&[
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
        ("$$\na\n=\nb\n$$\n\n# $c$\n", "<h1 id=\"c\">"),
        ("# On $a \\to b$\n", "<h1 id=\"on-a-to-b\">On <math"),
        ("| a |\n|-|\n| $\\vert x$ [[a\\|b]] |\n", "</math> <a href=\"../n/a.md\">b</a></td>"),
        ("<details>\n<summary>Is $a$?</summary>\n", "</math>?</summary>"),
        ("[[bo's PAGE#Why then|it]]", "<a href=\"../m/Bo_27s%20page.md#why-then\">it</a>"),
        ("![[p 1.png|30x20]]", "../img/p%201.png\" alt=\"p 1.png\" width=\"30\" height=\"20\""),
        ("[c](../x/README.md#c)", "\"../x/index.md#c\""),
        ("[c]\n\n[c]: ../x/README.md", "\"../x/index.md\""),
        ("> [!abstract]\n> b", "Abstract</strong></p>\n<p>b"),
        ("- > [!tip]- $a$\n  > b\n", "</math></strong></p>\n</summary>\n<p>b</p>\n</details>"),
    ]);
    assert_eq!(translated("\u{feff}---\r\n# c\r\ntags: a\r\n---\r\nb").0, "\n\n\n\nb");
}

#[test]
fn formulas_are_found_where_editors_find_them() {
    assert_shown(&[
        ("<center>Figure $n+1$</center>", "</math></center>"),
        ("<details><summary>Is $a<b$?</summary>\nAs $f$ lie.\n</details>", "</math> lie."),
        ("<aside>\n    $$\n    a\n    + b\n    $$\n</aside>", "<mi>b</mi>"),
        (r"a $ x $ b $ a \to b$ c", "</math> b <math"),
        (r"\(x\) and \\( a_i \to b_i \\)", "</math> and <math"),
        ("\\[\na + b\n\\]", "display=\"block\""),
        (r"\[n=2f+1\]", "display=\"block\""),
        (r"\[ r + w > n \]", "display=\"block\""),
        (r"$\boxed{z}$", "<mrow style=\"border: 1px solid; padding: 0.2em\"><mrow><mi>z</mi>"),
        (r"$\textsc{Ack}$", "small-caps\"><mtext>Ack</mtext>"),
        (r"$\cancel{w}$", "linear-gradient"),
        (
            r"$1 + {a \over b} c$",
            "<mfrac><mrow><mi>a</mi></mrow><mrow><mi>b</mi></mrow></mfrac></mrow><mi>c",
        ),
        (r"$n \choose 2$", "linethickness=\"0"),
        (r"$\left( a \over b \right)$", "</mfrac>"),
        (r"$\begin{cases} a \over b & c \end{cases}$", "</mfrac></mtd>"),
        (r"$\newcommand{\hb}[1]{\to #1}$ then $c \hb{d}$", "<mo>→</mo>"),
        (r"$\DeclareMathOperator{\ts}{ts} \def\N{n}$ $\ts \N$", "<mi>n</mi>"),
        (r"$\newcommand{\m}[1]{\text{#1}} \m{ok}$", "<mtext>ok</mtext>"),
        (r"$\newcommand{\hb}{\to} a \hb b$", "<mo>→</mo><mi>b</mi>"),
        (r"M13 $ a \to b $ and $f$1", "</math> and <math"),
        (r"$\Big{(} \Set{a} \bigr{\rangle} \bigcup{b}$", "⟩</mo>"),
        (r"$\large \mathop{\arg\min}_x \textup{a}$", "argmin</mi>"),
        ("$99.9%$", "%"),
    ]);
}

#[test]
fn the_marks_and_paths_of_typora_and_obsidian_are_shown() {
    assert_shown(&[
        (
            "[TOC]\n# A\n### 1. [b](a.md)\n## $c$",
            "<li><a href=\"#1-b\">1. b</a></li>\n<li><a href=\"#c\"><math",
        ),
        (
            "H~2~O, x^2^ and t~1~ to t~2~",
            "H<sub>2</sub>O, x<sup>2</sup> and t<sub>1</sub> to t<sub>2</sub>",
        ),
        ("![a](../img/p 1.png \"T\")", "<img src=\"../img/p%201.png\" alt=\"a\" title=\"T\""),
        ("![a](p%201.png)", "src=\"../img/p%201.png\""),
        (r"![a](C:\Users\me\_pics\p 1.png)", "src=\"../img/p%201.png\""),
        ("<img src=\"/Users/me/p 1.png\" style=\"zoom:50%\">", "src=\"../img/p%201.png\" style"),
        ("![a|120](<p 1.png>)", "alt=\"a\" width=\"120\""),
        ("[b](Bo's%20page.md#Why,%20then?)", "page.md#why-then\""),
        ("[[other NAME]] [[Bo's page#^fact1]]", "page.md#block-fact1\""),
        ("A fact. ^abc123\n", "A fact. <span id=\"block-abc123\"></span></p>"),
        ("A note^[on *it*, and [[a]]].", "<p>on <em>it</em>, and <a href"),
        ("(see https://example.org/a_b_(c)).", "<a href=\"https://example.org/a_b_(c)\">"),
        ("> [!tip]- Q\nA: lazy\nline", "</summary>\n<p>A: lazy\nline</p>\n</details>"),
        ("> > [!tip] Q\n> lazy", "</strong></p>\n<p>lazy</p>\n</blockquote>\n</blockquote>"),
        ("[[vault/m/Bo's page]]", "href=\"../m/Bo_27s%20page.md\""),
        ("![[d.excalidraw|9]]", "src=\"../img/d.excalidraw.svg\""),
        ("**注意：**这里**“a”**b", "<strong>注意：</strong>这里<strong>“a”</strong>b"),
        ("<a name=\"Fig 2\"></a> [it](#Fig 2)", "<a href=\"#Fig%202\">it"),
        ("[[Diagrams]]", "page.md\""),
        ("> a\n> %%\n> b\n> %%\n> c", "<p>a</p>\n<p>c</p>\n</blockquote>"),
        ("- [/] half", "checked"),
        ("List<Entry> of <b>a</b>", "List&lt;Entry&gt; of <b>a"),
        ("<div>%%private%% ==a==</div>", "<div> <mark>a</mark></div>"),
    ]);
}

#[test]
fn syntax_that_stays_raw_is_named_with_its_line() {
    for (text, named) in [
        (":::info\nA box\n:::", "the box `:::info`"),
        ("!!! note\n    A box", "the box `!!! note`"),
        ("![](<p 1.png>){width=50%}", "`{width=50%}`"),
        ("![](p.png =100x)", "`=100x`"),
        ("a {% include a.html %}", "`{% include a.html %}`"),
        ("{{ site.baseurl }}", "`{{ site.baseurl }}`"),
        ("<details><summary>![[p 1.png]]</summary>a</details>", "wiki link is shown as text"),
        ("a :smile:", "`:smile:`"),
        ("```mermaid\ngraph\n```", "`mermaid` block"),
        ("<aside>**a**</aside>", "it is in HTML"),
        ("\\begin{align}", "`$$` around"),
        ("[!note] a", "must begin a quotation"),
        ("![[e.excalidraw]]", "export it"),
        ("[[x/Bo's page]]", "leads nowhere"),
        (r"$\operatorname{\alpha}$", r"such as \alpha"),
        ("![[a]]", "only pictures are embedded"),
        ("<img src=\"gone.png\">", "gone.png leads nowhere"),
        ("![](/Users/me/my gone.png)", "gone.png leads nowhere"),
        ("[[a#^gone]]", "names a block"),
        (r"$\frac{a}{\nope b}$", r"the command \nope is unknown"),
        ("$a#b$", r"write \$"),
    ] {
        let problems = translated(&format!("Text\n\n{text}\n")).1;
        let [Problem { line: Some(3), what, .. }] = &problems[..] else {
            panic!("{text}: {problems:?}")
        };
        assert!(what.contains(named) && what.contains("dollar") == (text == "$a#b$"), "{what}");
    }
    assert_eq!(translated(r"$\no_a$").0, "&#36;&#92;no&#95;a&#36;");
    assert_eq!(translated("a\n\n:::info\nb\n:::\n").0, "a\n\n\\:::info\nb\n\\:::\n");
}

#[test]
fn a_set_in_a_heading_and_a_footnote_of_one_word_are_shown() {
    assert_shown(&[
        ("## Replicas {A, B, C}\n", r#"<h2 id="replicas">Replicas {A, B, C}</h2>"#),
        ("## Replicas {#own .wide}\n", r#"<h2 id="own" class="wide">Replicas</h2>"#),
        ("Clocks drift.^[ibid.]", "<p>ibid.</p>"),
        ("Logical clocks^[Lamport78] count.", "<p>Lamport78</p>"),
    ]);
}

#[test]
fn text_stays_text() {
    for text in [
        "$5 and $10",
        "$5-$10",
        "a==b, c==d, e == f ==> g ====",
        "5\\%% and 6\\%%, `%%a%%`\n```\n%% a\n%% b\n```",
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
        "a[[i]], log[[index]] and a[[a]]",
        "x^2 + y^2, 2^n+2^m, a^b^c, 2^[log n], ^[a-z]+ and x ^2",
        "1~5,7~9 or about ~3 to ~4 ms, and ~~gone~~",
        "5 $ or 6 $, $ 5 - $ 10, $ ls $ cd, $x = $y",
        r"a \(small\) remark \[1\], \(see my\_file\)",
        "at 10:30:15, a:b:c, std::fmt::Write, the set {a, b}, f(x){y}",
        "[TOC] of a book, a[i](x y) and <https://example.org>",
        "<script>$a$ **b**</script>\n\n<div><code>$a$</code><svg><text>$b$</text></svg></div>",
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
    let page = Document::of(text);
    assert!(masked(&page, &formulas(&page)).links().is_empty());
    let card = crate::output::cards::all(fixture.project(), true).unwrap().remove(0);
    assert!(card.question.contains("<math"));
    for part in ["<math", "\"m/Bo_27s%20page.html\"", "\"img/p%201.png\""] {
        assert!(card.answer.contains(part), "{}", card.answer);
    }
}

#[test]
fn a_card_has_the_macros_of_its_page() {
    let text = "# A\n\n$\\def\\q{Q}$\n\nThe $n$th quorum ==has== [[a|many]] nodes, $r + w$ in all.\n\n\
                <details class=check><summary>Has quorum $\\q$ nodes?</summary>\n\nIn $\\q$.\n\n</details>\n";
    let card = crate::output::cards::all(notebook(text).project(), true).unwrap().remove(0);
    assert!([card.question, card.answer].iter().all(|it| it.contains("<mi>Q</mi>")));
}

#[test]
fn a_comment_reaches_neither_the_page_nor_a_card() {
    let text = "# A\n\n%% secret %% Quorums overlap in one replica.\n\n<details class=\"check\">\n\
                <summary>Do quorums overlap? %%secret%%</summary>\n\nIn one replica. %%secret%%\n\n</details>\n";
    let fixture = notebook(text);
    let outline = crate::index::outline::Outline::read(fixture.project(), true).unwrap();
    let cards = crate::output::cards::script(&outline).unwrap();
    for shown in [cards, translated(text).0] {
        assert!(shown.contains("Do quorums overlap?") && !shown.contains("secret"), "{shown}");
    }
}

#[test]
fn the_pages_of_the_course_do_not_change() {
    let project = Project::find().unwrap();
    let vault = Vault::new(&project);
    for source in
        Page::all(&project).unwrap().iter().filter(|it| front::course::is_of_the_course(&it.name))
    {
        let page = source.with_includes(&project);
        assert!(notes::dialects::visible(&page).text() == page.text(), "{}", page.name());
        let edits = edits(&vault, &page);
        assert_eq!(
            (edits.starts().next().map(|at| page.origin(at)), edits.problems(&page)),
            (None, vec![])
        );
    }
}

#[test]
fn random_markup_leaves_the_text_around_it() {
    let parts: Vec<_> =
        "$,$$,\n,\r\n,> ,[!a]-,[[,]],!,|,é,a,#, ,`,\\,{,},^,<,- ,\t,~,^[,],](,),\\(,\\),\\over ,\\def\\a,:,:::,http://,=,**,：,<p>,.png,%%,5"
        .split(',').collect();
    let (fixture, mut seed) = (notebook(""), 1_u32);
    let vault = Vault::new(fixture.project());
    let mut next = |_| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        parts[(seed >> 16) as usize % parts.len()]
    };
    for _ in 0..10_000 {
        let text = format!("First\n\n{}\n\nLast", (0..14).map(&mut next).collect::<String>());
        let result = part(&vault, &Document::new("src/n/a.md", ""), &text, &Macros::default())
            .text()
            .to_owned();
        assert!(result.starts_with("First\n\n") && result.contains("\nLast"), "{text}");
    }
}

#[test]
fn a_comment_is_no_part_of_a_heading_that_a_link_names() {
    assert_shown(&[("## The rule %%secret%%\n\n[[a#The rule]]", "a.md#the-rule\"")]);
}

#[test]
fn a_link_to_an_unwritten_note_is_its_text() {
    let (text, problems) = translated("[[Matrix clocks|a later note]], [[2026-10-01]], [[1, 2]]");
    assert_eq!((&*text, problems.len()), ("a later note, 2026-10-01, [[1, 2]]", 3));
}

#[test]
fn a_link_finds_a_file_whose_accents_are_saved_as_on_macos() {
    let text = "[[Übung]] [a](Übung.md) ![](é.png) [b](é.pdf) [[é.pdf#page=2|c]]";
    let files = ["src/a.md", "src/U\u{308}bung.md", "src/e\u{301}.png", "src/e\u{301}.pdf"];
    let fixture = Fixture::new(&files.map(|file| (file, text)));
    let (page, _) =
        Reader::new(Cache::none(fixture.project()), true).shown("a.md", Some(text)).unwrap();
    assert_eq!(
        page.text(),
        "[Übung](U%CC%88bung.md) [a](U%CC%88bung.md) ![](e%CC%81.png) [b](e%CC%81.pdf) [c](e%CC%81.pdf#page=2)"
    );
}

#[test]
fn the_namespaces_and_labels_of_logseq_link() {
    assert_shown(&[
        ("[[raft/split vote]]", "Raft___Split%20vote.md\">raft/split vote</a>"),
        ("[the *vote*]([[Raft/Split vote]]).", "Raft___Split%20vote.md\">the <em>vote</em></a>."),
        ("[[Votes: split?]]", "Raft___Split%20vote.md\">Votes: split?</a>"),
        ("[see]([[README]])", "<a href=\"../x/index.md\">see</a>"),
        ("`[a]([[README]])`", "<code>[a]([[README]])</code>"),
    ]);
    let (text, problems) = translated("A [label]([[Unwritten]]).");
    assert_eq!((&*text, problems.len()), ("A label.", 1));
}
