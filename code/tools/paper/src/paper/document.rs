//! Documents for paper: a chapter with its contents and its appendix, or all of the notebook.

use std::collections::{BTreeMap, BTreeSet};

use front::course::{Chapter, Course};

use super::light::{
    FoldedCode, Kind, Note, PrintFilter, element, explains_signs, is, page_of, text,
};
use super::optional::{mark, mark_of, mark_page};
use crate::CREDIT;
use crate::tree::{Element, Node, text_of, write};

const STYLE: &str = include_str!("../../paper.css");
/// The scripts of a PDF, and of the page for printing.
const HIGHLIGHT: &str = "for (const code of document.querySelectorAll('code.language-rust')) hljs.highlightBlock(code);";
const PRINT: &str = include_str!("../../paper.js");

/// The style of the element with which mdBook separates the pages.
const BREAK: &str = "break-before: page; page-break-before: always;";

/// The name of an element that holds the section of a link, until it gets its place in the sentence.
const SECTION: &str = "section-of-link";

/// A chapter, or pages that belong to none.
#[derive(Debug)]
pub(super) struct Document {
    /// The chapter's number, where it is one.
    pub(super) number: Option<u32>,
    /// Such as `4 Broadcast protocols and logical time`, as HTML that is also safe in a string of CSS.
    title: String,
    pages: Vec<Node>,
    notes: Vec<Note>,
}

/// The title and the files of the notebook that a document uses.
pub(super) struct Links {
    title: String,
    icon: String,
    styles: Vec<String>,
    highlight: String,
}

impl Links {
    /// Looks the files up in mdBook's page, because their names may contain a hash.
    pub(super) fn of(html: &str) -> Self {
        // The megabytes in between are the pages.
        let (before, rest) = html.split_once("<main>").unwrap_or((html, ""));
        let frame = [before, rest.rsplit("</main>").next().unwrap_or_default()].concat();
        let hrefs = notes::html::attributes(&frame, &["href", "src"]);
        let file = |start: &'static str, end: &'static str| {
            hrefs.iter().find(move |href| href.starts_with(start) && href.ends_with(end)).cloned()
        };
        let styles = ["fonts/fonts", "highlight", "code/web/theme/notebook", "code/web/theme/runs"];
        let title = html
            .split_once("<h1 class=\"menu-title\">")
            .and_then(|(_, rest)| rest.split_once("</h1>"));
        Self {
            title: safe(&notes::html::text(title.map_or("", |(title, _)| title))),
            icon: file("favicon", ".svg").or(file("favicon", ".png")).unwrap_or_default(),
            styles: styles.into_iter().filter_map(|start| file(start, ".css")).collect(),
            highlight: file("highlight", ".js").unwrap_or_default(),
        }
    }
}

/// Makes a title safe both as HTML and in a string of CSS.
fn safe(title: &str) -> String {
    title.replace('<', "‹").replace('>', "›").replace('"', "”").replace('\\', "/")
}

impl Document {
    fn of(chapter: Option<&Chapter>) -> Self {
        let title = chapter.map_or_default(|it| safe(&format!("{} {}", it.number, it.title)));
        Self { number: chapter.map(|it| it.number), title, pages: Vec::new(), notes: Vec::new() }
    }

    /// Returns the pages followed by the appendix.
    fn nodes(self) -> Vec<Node> {
        let mut nodes = self.pages;
        let name = self.number.map_or_else(String::new, |number| format!(" of chapter {number}"));
        for (kind, title) in [
            (Kind::Hint, "Hints for the exercises"),
            (Kind::Solution, "Solutions of the exercises"),
            (Kind::Answer, "Answers to the questions"),
        ] {
            let notes: Vec<_> = self.notes.iter().filter(|note| note.kind == kind).collect();
            nodes.extend(appendix(&format!("{title}{name}"), &notes));
        }
        nodes
    }
}

/// Returns a part of the appendix, if it has any notes.
fn appendix(title: &str, notes: &[&Note]) -> Vec<Node> {
    let Some(first) = notes.first() else { return Vec::new() };
    let id = format!("id=\"appendix-{}\"", first.id);
    let mut nodes = vec![Node::Element(Element::new("h1", &id, vec![text(title)]))];
    for of_section in notes.chunk_by(|a, b| a.section == b.section) {
        let start = nodes.len();
        nodes.push(element("h2", "section", vec![text(&of_section[0].section)]));
        for note in of_section {
            let (id, start) = (format!("id=\"{}\"", note.id), nodes.len());
            nodes.push(Node::Element(Element::new("h3", &id, note.title.clone())));
            nodes.extend(note.body.clone());
            mark(&mut nodes[start..], &note.mark);
        }
        mark(&mut nodes[start..=start], common_mark(of_section));
    }
    mark(&mut nodes[..1], common_mark(notes));
    nodes
}

/// Returns the mark for the heading of these notes, which is left out only if all of them are.
fn common_mark<'a>(notes: &[&'a Note]) -> &'a str {
    if notes.iter().all(|it| it.mark == notes[0].mark) { &notes[0].mark } else { "" }
}

/// Splits mdBook's print page into its pages, each with its chapter and, if that is known, its path.
fn pages<'a>(
    main: &'a [Node],
    course: &'a Course,
) -> Vec<(&'a [Node], Option<&'a Chapter>, &'a str)> {
    let is_break =
        |node: &Node| matches!(node, Node::Element(it) if it.attribute("style").starts_with(BREAK));
    let pages: Vec<_> = main.split(is_break).collect();
    if pages.len() == course.pages.len() {
        return pages
            .into_iter()
            .zip(&course.pages)
            .map(|(page, path)| (page, course.chapter_of(path), path.as_str()))
            .collect();
    }
    eprintln!(
        "warning: a page has a page break like mdBook's own, so only pages with numbered headings are in the PDFs"
    );
    let starts: Vec<_> = (0..main.len()).filter(|&at| is(&main[at], "h1")).collect();
    let page = |(i, &start): (usize, &usize)| {
        let number = text_of(&main[start..=start]).split_once('.').and_then(|it| it.0.parse().ok());
        let chapter = course.chapters.iter().find(|chapter| Some(chapter.number) == number);
        (&main[start..starts.get(i + 1).copied().unwrap_or(main.len())], chapter, "")
    };
    starts.iter().enumerate().map(page).collect()
}

/// Splits mdBook's print page into documents.
pub(super) fn documents(main: &[Node], course: &Course, code: FoldedCode) -> Vec<Document> {
    let mut documents: Vec<Document> = Vec::new();
    let mut filter = PrintFilter::new(code);
    for (page, chapter, path) in pages(main, course) {
        if chapter.is_none() && is_for_the_screen(page) {
            continue;
        }
        let number = chapter.map(|chapter| chapter.number);
        // Drops mdBook's empty page-break elements, because sections follow each other on the same sheet.
        let page =
            page.iter().filter(|node| !is(node, "div") || !text_of(&[(*node).clone()]).is_empty());
        let mut page: Vec<_> = page.cloned().collect();
        mark_page(&mut page, path);
        let light = filter.apply(page);
        let notes = std::mem::take(&mut filter.notes);
        // The pages of a chapter stay together, whatever is listed between them.
        let known = documents.iter().rposition(|document| document.number == number);
        let known = known.filter(|at| number.is_some() || at + 1 == documents.len());
        let at = known.unwrap_or_else(|| {
            documents.push(Document::of(chapter));
            documents.len() - 1
        });
        documents[at].pages.extend(light);
        documents[at].notes.extend(notes);
    }
    documents
}

/// Returns whether a page is of no use on paper: the page *Review*, those of the bug zoo, which have riddles,
/// and those with an editor for Python.
fn is_for_the_screen(page: &[Node]) -> bool {
    page.iter().any(|node| {
        let Node::Element(it) = node else { return false };
        it.attribute("id") == "review-cards"
            || it.has_class("riddles")
            || it.has_class("python-project")
    })
}

/// Returns the section that each id of the chapters is in: `4.1`.
pub(super) fn sections(documents: &[Document]) -> BTreeMap<String, String> {
    let mut sections = BTreeMap::new();
    let mut add = |title: &str, nodes: &[Node]| {
        let mut ids = BTreeSet::new();
        collect_ids(nodes, &mut ids);
        let number = title.split(' ').next().unwrap_or_default();
        if number.starts_with(|c: char| c.is_ascii_digit()) {
            sections.extend(ids.into_iter().map(|id| (id, number.to_owned())));
        }
    };
    for document in documents.iter().filter(|document| document.number.is_some()) {
        let mut title = String::new();
        for node in &document.pages {
            if is(node, "h1") {
                title = text_of(std::slice::from_ref(node));
            }
            add(&title, std::slice::from_ref(node));
        }
        document.notes.iter().for_each(|note| add(&note.section, &note.body));
    }
    sections
}

/// Returns the part of the introduction that explains the pictures, from its picture to the last sign.
pub(super) fn legend(introduction: &Document) -> Vec<Node> {
    let pages = &introduction.pages;
    let signs = pages.chunks(1).position(explains_signs);
    let start = signs.and_then(|at| pages[..at].iter().rposition(|node| is(node, "h2")));
    let Some(start) = start else { return Vec::new() };
    let Node::Element(mut heading) = pages[start].clone() else { return Vec::new() };
    heading.name = "h1".to_owned();
    let rest = &pages[start + 1..];
    let end = rest.iter().position(|node| is(node, "h2")).unwrap_or(rest.len());
    // The text before the picture only says where else it is shown.
    let start = rest[..end].iter().position(|node| is(node, "figure")).unwrap_or_default();
    // The text after the tables of signs applies only on screen.
    let is_table = |node: &Node| is(node, "table") || is(node, "div");
    let end = rest[..end].iter().rposition(is_table).map_or(end, |last| last + 1);
    [Node::Element(heading)].into_iter().chain(rest[start..end].to_vec()).collect()
}

/// Renders the whole notebook for printing from the browser. Its code is not highlighted, which would add a quarter
/// to its elements.
pub(super) fn whole(documents: Vec<Document>, links: &Links) -> String {
    let nodes = documents.into_iter().flat_map(Document::nodes).collect();
    page(&links.title, nodes, &["h1"], links, &BTreeMap::new(), PRINT)
}

/// Renders one chapter for a PDF. Links to other chapters become section numbers from `sections`.
pub(super) fn chapter(
    document: Document,
    legend: Vec<Node>,
    links: &Links,
    sections: &BTreeMap<String, String>,
) -> String {
    let title = document.title.clone();
    let mut nodes = document.nodes();
    nodes.extend(legend);
    page(&title, nodes, &["h1", "h2"], links, sections, HIGHLIGHT)
}

/// Renders a page with a table of contents that lists the headings of these ranks.
fn page(
    title: &str,
    mut nodes: Vec<Node>,
    ranks: &[&str],
    links: &Links,
    sections: &BTreeMap<String, String>,
    script: &str,
) -> String {
    let mut ids = BTreeSet::new();
    collect_ids(&nodes, &mut ids);
    nodes = nodes.into_iter().flat_map(|node| without_dead_links(node, &ids, sections)).collect();
    let styles = links.styles.iter();
    let styles: String =
        styles.map(|href| format!("<link rel=\"stylesheet\" href=\"{href}\">\n")).collect();
    let subtitle = if title == links.title { "" } else { &links.title };
    format!(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"UTF-8\">\n\
         <meta name=\"robots\" content=\"noindex\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <title>{title}</title>\n<link rel=\"icon\" href=\"{icon}\">\n{styles}<style>\n{STYLE}@page {{ @top-left {{ content: \"{title}\"; }} }}\n\
         </style>\n</head>\n<body>\n<main class=\"content\">\n\
         <header><p>{subtitle}</p><p class=\"title\">{title}</p><p>{CREDIT}</p></header>\n\
         {contents}\n{body}</main>\n<script src=\"{highlight}\"></script>\n\
         <script>{script}</script>\n</body>\n</html>\n",
        contents = write(&[contents(&nodes, ranks)]),
        body = write(&nodes),
        highlight = links.highlight,
        icon = links.icon,
    )
}

/// Returns the list of the headings that have an id.
fn contents(nodes: &[Node], ranks: &[&str]) -> Node {
    let entries = nodes.iter().filter_map(|node| match node {
        Node::Element(heading) if ranks.contains(&heading.name.as_str()) => Some(heading),
        _ => None,
    });
    let entries = entries.filter(|heading| !heading.attribute("id").is_empty()).map(|heading| {
        let id = heading.attribute("id");
        let title = Element::new("a", &format!("href=\"#{id}\""), heading.children.clone());
        let number = Element::new("a", &page_of(id), Vec::new());
        let rank = format!("rank-{}", heading.name);
        let mut entry = element("li", &rank, vec![Node::Element(title), Node::Element(number)]);
        mark(std::slice::from_mut(&mut entry), mark_of(heading));
        entry
    });
    element("ul", "contents", entries.collect())
}

fn collect_ids(nodes: &[Node], ids: &mut BTreeSet<String>) {
    for node in nodes {
        if let Node::Element(element) = node {
            ids.insert(element.attribute("id").to_owned());
            collect_ids(&element.children, ids);
        }
    }
}

/// Turns links to targets missing from this document into text, followed by the section if the target is in another
/// chapter.
fn without_dead_links(
    node: Node,
    ids: &BTreeSet<String>,
    sections: &BTreeMap<String, String>,
) -> Vec<Node> {
    let Node::Element(mut element) = node else { return vec![node] };
    let children = element.children.into_iter();
    let children = children.flat_map(|child| without_dead_links(child, ids, sections)).collect();
    element.children = with_sections(children);
    let target = element.attribute("href");
    let id = target.strip_prefix('#');
    let is_alive = id.map_or_else(|| target.starts_with("http"), |id| ids.contains(id));
    if element.name != "a" || target.is_empty() || is_alive {
        return vec![Node::Element(element)];
    }
    let section = id.and_then(|id| sections.get(id));
    let mut nodes = element.children;
    if let Some(section) = section.filter(|section| !names(&text_of(&nodes), section)) {
        nodes.push(Node::Element(Element::new(SECTION, "", vec![text(section)])));
    }
    nodes
}

/// Moves each section reference, in brackets, to the end of the clause that contained its link.
fn with_sections(nodes: Vec<Node>) -> Vec<Node> {
    let mut held: Vec<String> = Vec::new();
    let mut placed = Vec::new();
    for node in nodes {
        match node {
            Node::Element(element) if element.name == SECTION => {
                let section = format!("section {}", text_of(&element.children));
                if !held.contains(&section) {
                    held.push(section);
                }
            }
            Node::Text(text) if !held.is_empty() => {
                let ends = text.match_indices(['.', ',', ':', ')', '?']);
                let mut ends = ends
                    .map(|(at, _)| at)
                    .filter(|&at| text[at + 1..].chars().next().is_none_or(char::is_whitespace));
                placed.push(Node::Text(match ends.next() {
                    Some(at) => format!("{}{}{}", &text[..at], in_brackets(&mut held), &text[at..]),
                    None => text,
                }));
            }
            other => placed.push(other),
        }
    }
    if !held.is_empty() {
        placed.push(Node::Text(in_brackets(&mut held)));
    }
    placed
}

fn in_brackets(sections: &mut Vec<String>) -> String {
    format!(" ({})", std::mem::take(sections).join(" and "))
}

/// Returns whether the text of a link already says where the section is: `section 5.1`, or `chapter 5`.
fn names(text: &str, section: &str) -> bool {
    let chapter = section.split('.').next().unwrap_or_default();
    text.contains(section) || text.to_lowercase().contains(&format!("chapter {chapter}"))
}

/// Fills in the page numbers of link targets.
pub(super) fn with_numbers(html: &str, numbers: &BTreeMap<String, usize>) -> String {
    let start = page_of("");
    let start = start.trim_end_matches('"');
    let mut parts = html.split(start);
    let mut numbered = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (id, rest) = part.split_once("\">").unwrap_or((part, ""));
        let (label, rest) = rest.split_once("</a>").unwrap_or((rest, ""));
        let label = match numbers.get(id) {
            Some(number) if label.is_empty() => number.to_string(),
            Some(number) => format!("page {number}"),
            None => label.to_owned(),
        };
        numbered.extend([start, id, "\">", &label, "</a>", rest]);
    }
    numbered
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tree::parse;

    const MAIN: &str = "<h1 id=\"about\">About</h1><figure><table><tr><td><svg class=\"run-svg\"></svg></td></tr></table></figure>\
        <h2 id=\"signs\">Reading the pictures</h2><p>As above:</p><figure>F</figure><p>Time flows.</p>\
        <details><summary>More</summary><div><table><tr><td><svg class=\"run-svg\"></svg></td><td></td></tr></table></div></details><p>Unfold.</p><h2>Code</h2><p>c</p>\
        <div style=\"break-before: page\"></div><h1 id=\"a\">4.1 One</h1><p><a href=\"#b\">b</a> <a href=\"#gone\">g</a></p>\
        <details class=\"solution\"><summary>Solution</summary>S</details>\
        <div style=\"break-before: page\"></div><h1 id=\"b\">4.2 Two</h1>\
        <h1 id=\"zoo\">The bug zoo</h1><div class=\"riddles\">R</div><h1 id=\"g\">Glossary</h1>\
        <h1 id=\"review\">Review</h1><div id=\"review-cards\">Cards</div>";

    /// Splits a print page whose pages are listed like those of `MAIN`, or else are a lesson of chapter 4 and one of 5.
    fn documents(main: &[Node]) -> Vec<Document> {
        let [a, b] = ["ch04-broadcast/4.1-logical-time.md", "ch04-broadcast/4.2-delivery-order.md"];
        let summary = if text_of(main).starts_with("About") {
            format!(
                "[A](introduction.md)\n- [Broadcast protocols]()\n  - [a]({a})\n  - [b]({b})\n\n[Z](zoo/links.md)\n[G](glossary.md)\n[R](review.md)\n"
            )
        } else {
            format!("- [a]({a})\n- [c](ch05-replication/5.2-quorums.md)\n")
        };
        let fixture = notes::fixture::Fixture::new(&[("src/SUMMARY.md", &summary)]);
        let html = write(main).replace("<h1", &format!("<div style=\"{BREAK}\"></div><h1"));
        super::documents(
            &parse(&html)[1..],
            &Course::read(fixture.project()).unwrap(),
            FoldedCode::Printed,
        )
    }

    #[test]
    fn pages_become_chapters_and_the_zoo_stays_on_the_screen() {
        let found: Vec<_> = documents(&parse(MAIN)).iter().map(|found| found.number).collect();
        assert_eq!(found, [None, Some(4), None]);
        let page = whole(documents(&parse(MAIN)), &Links::of(""));
        assert!(
            page.contains("Glossary</h1>") && !page.contains("Cards") && !page.contains("bug zoo")
        );
    }

    #[test]
    fn paper_has_the_title_of_the_book() {
        let links = Links::of("<h1 class=\"menu-title\">Ann&#x27;s &lt;notes&gt;</h1>");
        let mut documents = documents(&parse(MAIN));
        let one = chapter(documents.remove(1), Vec::new(), &links, &BTreeMap::new());
        assert!(one.contains("<header><p>Ann's ‹notes›</p>"), "{one}");
        assert!(whole(documents, &links).contains("<title>Ann's ‹notes›</title>"));
    }

    #[test]
    fn the_review_and_the_legend_may_have_any_titles() {
        let main = MAIN.replace("Review", "Recall").replace("Glossary", "Review");
        let documents = documents(&parse(&main.replace("Reading the pictures", "Key")));
        assert_eq!(text_of(&legend(&documents[0])), "KeyFTime flows.");
        let page = whole(documents, &Links::of(""));
        assert!(page.contains("Review</h1>") && !page.contains("Recall"), "{page}");
    }

    #[test]
    fn a_chapter_has_its_solutions_behind_it_and_no_dead_links() {
        let mut documents = documents(&parse(MAIN));
        let legend = legend(&documents[0]);
        assert_eq!(text_of(&legend), "Reading the picturesFTime flows.");
        let links = Links::of("<link href=\"highlight-1.css\"><script src=\"highlight-2.js\">");
        let page = chapter(documents.remove(1), legend, &links, &BTreeMap::new());
        let at = |text: &str| page.find(text).unwrap_or_else(|| panic!("{text} is not in {page}"));
        assert!(at("<title>4 Broadcast protocols") < at("highlight-1.css"));
        assert!(at(">creativecommons.org/licenses/by-sa/4.0<") < at("</header>"));
        assert!(at("4.2 Two</h1>") < at("Solutions of the exercises of chapter 4</h1>"));
        assert!(at("<a href=\"#b\">b</a> g</p>") < at("highlight-2.js"));
        let numbers = BTreeMap::from([("note-1".to_owned(), 12), ("b".to_owned(), 7)]);
        let page = with_numbers(&page, &numbers);
        assert!(
            page.contains("Solution: <a class=\"page\" href=\"#note-1\">page 12</a>"),
            "{page}"
        );
        assert!(page.contains("<a class=\"page\" href=\"#b\">7</a></li>"), "{page}");
    }

    #[test]
    fn a_link_to_another_chapter_says_its_section() {
        let main = "<h1 id=\"a\">4.1 One</h1><h2 id=\"b\">Clocks</h2><h1 id=\"c\">5.1 Two</h1>\
            <p>With <a href=\"#b\">logical</a> clocks it works, <a href=\"#a\">section 4.1</a>, <a href=\"#a\">chapter 4</a>, <a href=\"#c\">here</a></p>";
        let mut documents = documents(&parse(main));
        let sections = sections(&documents);
        let page = chapter(documents.remove(1), Vec::new(), &Links::of(""), &sections);
        let expected = "<p>With logical clocks it works (section 4.1), section 4.1, chapter 4, <a href=\"#c\">here</a></p>";
        assert!(page.contains(expected), "{page}");
    }
}
