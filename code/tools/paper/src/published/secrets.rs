//! The texts and files that belong to solutions, taken from a notebook that was built with them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::tree::{Element, Node, parse, text_of, write};
use anyhow::Result;
use front::course::markdown::decoded;
use front::project::{Project, clean};

use super::files;
use super::included::Included;
use super::letters::{SHORTEST, Search, letters};
use super::lines;

/// Pages that only repeat others. A text does not become public by being on one of them.
const REPEATING: [&str; 2] = ["print.html", "glossary.html"];
/// The least number of bytes in a piece of code or output, whose single lines often recur in other programs.
const SHORTEST_LISTING: usize = 2 * SHORTEST;

/// A sentence, some rows of a table or lines of a listing, or a whole picture.
pub(super) struct Text {
    pub(super) page: String,
    pub(super) letters: String,
    /// The beginning of the text, for a message.
    pub(super) quotation: String,
}

/// A file that a solution shows or links to.
pub(super) struct File {
    pub(super) page: String,
    pub(super) bytes: Vec<u8>,
}

/// The code of the solutions, and everything else in them that no author has also put outside one.
pub(super) struct Secrets {
    pub(super) texts: Vec<Text>,
    pub(super) files: Vec<File>,
    pub(super) included: Included,
}

impl Secrets {
    pub(super) fn of(project: &Project, site: &Path) -> Result<Self> {
        let all = files::all(site)?;
        let (mut texts, mut files, mut included) = (Vec::new(), Vec::new(), Included::default());
        let (mut public_html, mut public_files) = (String::new(), Vec::new());
        let mut code = Vec::new();
        let is_page = |name: &str| name.ends_with(".html") && !REPEATING.contains(&name);
        for (name, html) in all.iter().filter(|file| is_page(&file.0)) {
            let (public, solutions) = split(&String::from_utf8_lossy(html));
            included.add(project, name, &public, &solutions);
            let page = format!("src/{}.md", name.trim_end_matches(".html"));
            code.extend(lines::of_page(&page, &public, &solutions));
            let content = |path| all.iter().find(|it| Path::new(&it.0) == path && !is_page(&it.0));
            let used = |nodes| targets(name, nodes).into_iter().filter_map(content).map(|it| &it.1);
            files.extend(used(&solutions).map(|it| File { page: page.clone(), bytes: it.clone() }));
            public_files.extend(used(&public));
            public_html += &write(&public);
            let sources = editors(&public).into_iter().filter_map(content);
            public_html.extend(sources.map(|it| String::from_utf8_lossy(&it.1)));
            texts.extend(pieces(&solutions).into_iter().map(|piece| {
                let words: Vec<_> = piece.split_whitespace().take(12).collect();
                let quotation = format!("\"{} …\"", words.join(" "));
                Text { page: page.clone(), letters: letters(&piece), quotation }
            }));
        }
        let public = Search::new(texts.iter().map(|it| it.letters.as_str())).find_in(&public_html);
        let texts = texts.into_iter().enumerate().filter(|(number, _)| !public.contains(number));
        files.retain(|file| !public_files.contains(&&file.bytes));
        let texts = texts.map(|(_, text)| text).chain(lines::distinctive(project, &included, code));
        Ok(Self { texts: texts.collect(), files, included })
    }
}

/// Returns whether a rendered page has a solution's fold.
pub(super) fn has_solution(html: &str) -> bool {
    !take(&mut parse(html), &is_solution).is_empty()
}

/// Returns whether an element is a solution by its class, or by the title that a reader sees. Thus a form that the
/// hiding does not know is still searched for.
fn is_solution(element: &Element) -> bool {
    let classes = element.attribute("class").to_lowercase();
    let has = |wanted: &str| classes.split_whitespace().any(|class| class == wanted);
    let is_blank = |node: &&Node| text_of(std::slice::from_ref(node)).trim().is_empty();
    let is_titled = || {
        let title = element.children.iter().find(|node| !is_blank(node)).map(std::slice::from_ref);
        let title = letters(&text_of(title.unwrap_or_default()));
        ["solution", "answer"].contains(&&*title)
    };
    match &*element.name {
        "details" => has("solution") || (!has("hint") && !has("check") && is_titled()),
        // A callout that is not folded.
        "blockquote" => is_titled() && !write(&element.children).contains("data-callout=\"hint"),
        _ => false,
    }
}

/// Splits a page into the author's public text, and the solutions with their footnotes.
fn split(html: &str) -> (Vec<Node>, Vec<Node>) {
    let mut public = parse(html);
    let mut solutions = take(&mut public, &is_solution);
    // Scripts and riddles are generated, and must not repeat a solution.
    take(&mut public, &|it| it.name == "script" && it.attribute("src").is_empty());
    take(&mut public, &|it| it.has_class("riddles"));
    loop {
        let links: BTreeSet<_> = values(&public, &["href"]).into_iter().collect();
        let notes = take(&mut public, &|it| {
            let id = it.attribute("id");
            id.starts_with("footnote-") && !links.contains(&format!("#{id}"))
        });
        if notes.is_empty() {
            return (public, solutions);
        }
        solutions.extend(notes);
    }
}

/// Removes the outermost elements that fit, and returns them.
pub(super) fn take(nodes: &mut Vec<Node>, fits: &dyn Fn(&Element) -> bool) -> Vec<Node> {
    let is_taken = |node: &mut Node| matches!(node, Node::Element(element) if fits(element));
    let mut taken: Vec<_> = nodes.extract_if(.., is_taken).collect();
    for node in nodes {
        if let Node::Element(element) = node {
            taken.extend(take(&mut element.children, fits));
        }
    }
    taken
}

/// Returns the values of these attributes in all elements.
fn values(nodes: &[Node], names: &[&str]) -> Vec<String> {
    let mut found = Vec::new();
    for node in nodes {
        if let Node::Element(element) = node {
            let own = names.iter().map(|name| element.attribute(name)).filter(|it| !it.is_empty());
            found.extend(own.map(str::to_owned).chain(values(&element.children, names)));
        }
    }
    found
}

/// Returns the paths in the site that a part of a page refers to, with the bundles of its Run buttons.
fn targets(page: &str, nodes: &[Node]) -> Vec<PathBuf> {
    let beside = |target: &String| {
        let file = decoded(target.split(['#', '?']).next().unwrap_or_default());
        clean(&Path::new(page).with_file_name("").join(file))
    };
    let classes = values(nodes, &["class"]).join(" ");
    let bundles = classes.split(' ').filter_map(|class| class.strip_prefix("library-"));
    let bundles = bundles.map(|name| PathBuf::from(format!("bundles/{name}.js")));
    values(nodes, &["href", "src"])
        .iter()
        .map(beside)
        .chain(bundles)
        .chain(editors(nodes))
        .collect()
}

/// Returns the files with the code and the output that each *Edit and run* shows. Starters do not count: a text of a
/// solution must not become public through one.
fn editors(nodes: &[Node]) -> Vec<PathBuf> {
    let is_editor =
        |it: &Element| it.has_class("editable-program") && it.attribute("data-draft").is_empty();
    let names = values(&take(&mut nodes.to_vec(), &is_editor), &["data-source"]);
    names.iter().map(|name| PathBuf::from(format!("bundles/{name}.js"))).collect()
}

/// Cuts solutions into the texts to search for.
fn pieces(solutions: &[Node]) -> Vec<String> {
    let mut rest = solutions.to_vec();
    take(&mut rest, &|it| ["script", "style", "defs", "desc"].contains(&it.name.as_str()));
    // The marks beside a listing are the zoo's texts.
    take(&mut rest, &|it| it.attribute("name") == "why");
    let mut pieces = values(&rest, &["title", "alt"]);
    // Other runs have the same labels, events and verdicts, so only a whole picture or caption is a solution's own.
    for figure in take(&mut rest, &|it| it.name == "figure" || it.name == "svg") {
        let mut figure = vec![figure];
        pieces.extend(take(&mut figure, &|it| it.name == "figcaption").chunks(1).map(text_of));
        for picture in take(&mut figure, &|it| it.name == "svg" || it.name == "details") {
            let Node::Element(mut picture) = picture else { continue };
            picture.children.retain(|it| !matches!(it, Node::Element(it) if it.name == "title"));
            pieces.push(text_of(&picture.children));
        }
        rest.extend(figure);
    }
    for listing in take(&mut rest, &|it| it.name == "pre") {
        pieces.extend(joined(text_of(&[listing]).split_inclusive('\n'), SHORTEST_LISTING));
    }
    for table in take(&mut rest, &|it| it.name == "table") {
        let rows = take(&mut vec![table], &|it| it.name == "tr");
        let rows: Vec<_> = rows.chunks(1).map(text_of).collect();
        pieces.extend(joined(rows.iter().map(String::as_str), SHORTEST));
    }
    for block in
        take(&mut rest, &|it| it.name == "p" || it.name == "li").chunks(1).chain(rest.chunks(1))
    {
        pieces.extend(joined(text_of(block).split_inclusive(['.', '?', '!']), SHORTEST));
    }
    pieces.retain(|piece| letters(piece).len() >= SHORTEST);
    pieces
}

/// Joins consecutive parts until each piece has this many bytes of letters. A short end joins the piece before it.
fn joined<'a>(parts: impl Iterator<Item = &'a str>, shortest: usize) -> Vec<String> {
    let (mut pieces, mut piece) = (Vec::new(), String::new());
    for part in parts {
        piece += part;
        if letters(&piece).len() >= shortest {
            pieces.push(std::mem::take(&mut piece));
        }
    }
    if !letters(&piece).is_empty() {
        pieces.push(pieces.last().cloned().unwrap_or_default() + &piece);
    }
    pieces
}
