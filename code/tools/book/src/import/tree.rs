//! The pages of a folder as a table of contents: their titles, their nesting and their order.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::Result;
use front::course::markdown::{Heading, decoded, headings, plain};
use front::course::{Entry, Item};
use front::project::Project;
use notes::dialects::{FrontMatter, property, visible, without_comments};
use notes::document::Document;
use pages::index::public::{Reason, reason_for_page};

use super::books::Book;
use super::original::has_open_comment;

/// The tables of contents of other tools. They give an order, and are no pages.
const CONTENTS: [&str; 2] = ["summary.md", "_sidebar.md"];

/// A page or a folder.
#[derive(Debug)]
pub(super) struct Node {
    /// The name of its file without `.md`, or of its folder.
    pub(super) name: String,
    pub(super) title: String,
    /// Its path below `src/`. A folder has one if it has a page of its own, such as a README.md.
    pub(super) page: Option<String>,
    pub(super) children: Vec<Node>,
}

/// The texts of the pages of a folder, by their paths from that folder.
type Texts<'a> = BTreeMap<&'a str, &'a str>;

/// The title and the chapters of each mdBook, by the path of its folder below `src/`.
type Books = BTreeMap<String, (Option<String>, Vec<Node>)>;

/// Reads the `public` pages of the folder with this path below `src`. Pages that cannot be listed are named in the `report`.
pub(super) fn read(
    project: &Project,
    folder: &str,
    public: &BTreeSet<String>,
    books: &[Book],
    report: &mut Vec<String>,
) -> Result<Option<Node>> {
    let src = &project.src();
    let mut names = super::names_anew(project, folder)?;
    let mut pages = Vec::new();
    for name in super::files_below(&src.join(folder), report)? {
        if !super::is_markdown(&name) {
            continue;
        }
        let file = src.join(folder).join(&name);
        let text = shell::read_text(&file);
        let page = format!("src/{folder}/{name}");
        if let Some(reason) =
            reason_for_page(&mut names, &page, text.as_deref().unwrap_or_default())?
        {
            if let Err(doubt) = FrontMatter::of(text.as_deref().unwrap_or_default()).is_private() {
                report.push(format!("warning: {page} is treated as a draft: {doubt}"));
            } else if reason == Reason::FrontMatter {
                report.push(format!(
                    "{page} says that it is private or a draft, so it is not published."
                ));
            } else if reason != Reason::Dot {
                report.push(format!("Left out {}: {page}.", reason.in_words()));
            }
            continue;
        }
        let in_path = is_unspellable(&page)
            .then_some("its path has a sign that SUMMARY.md cannot hold: rename it");
        match obstacle(&file, text.as_deref().ok()).or(in_path) {
            Some(why) => {
                report.push(format!("warning: src/{folder}/{name} is not listed, because {why}"));
            }
            // A table of contents only gives the order.
            None if !public.contains(&name) && can_list(&file) => {}
            None => pages.push((name, without_comments(&Document::of(&text?)).text().to_owned())),
        }
    }
    let texts: Texts<'_> = pages.iter().map(|(name, text)| (&**name, &**text)).collect();
    let (public, mut of_books) = (texts.keys().copied().collect(), Books::new());
    for book in books {
        let root = format!("{folder}/{}", book.root).trim_end_matches('/').to_owned();
        let chapters =
            chapters(book.contents(&public)?, &|page| format!("{folder}/{}", book.path_of(page)));
        of_books.insert(root, (book.title.clone(), chapters));
    }
    Ok(node(folder, texts, "", &mut of_books))
}

/// Returns the nodes of a book's table of contents. A part becomes a node without a page. `path` leads from `src/` to a page.
fn chapters(items: Vec<Item>, path: &dyn Fn(&str) -> String) -> Vec<Node> {
    let (mut nodes, mut is_in_part) = (Vec::<Node>::new(), false);
    for item in items {
        match item {
            Item::Separator => {}
            Item::Part(title) => {
                nodes.push(chapter(Entry { title: plain(&title), ..Entry::default() }, path));
                is_in_part = true;
            }
            // The unnumbered pages at the end of a book belong to no part.
            Item::Entry(entry) => match nodes.last_mut() {
                Some(part) if is_in_part && !entry.number.is_empty() => {
                    part.children.push(chapter(entry, path));
                }
                _ => {
                    nodes.push(chapter(entry, path));
                    is_in_part = false;
                }
            },
        }
    }
    nodes
}

fn chapter(entry: Entry, path: &dyn Fn(&str) -> String) -> Node {
    let children = entry.children.into_iter().map(|child| chapter(child, path)).collect();
    Node {
        name: String::new(),
        title: entry.title,
        page: entry.page.as_deref().map(path),
        children,
    }
}

impl Node {
    fn has(&self, page: &str) -> bool {
        self.page.as_deref() == Some(page) || self.children.iter().any(|child| child.has(page))
    }
}

/// Returns whether a file would get a line in SUMMARY.md if it were public.
pub(super) fn can_list(file: &Path) -> bool {
    let text = shell::read_text(file).ok();
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    obstacle(file, text.as_deref()).is_none() && !is_contents(&name, &text.unwrap_or_default())
}

/// Returns the reason why a file cannot be a page, if there is one.
pub(super) fn obstacle_in(file: &Path) -> Option<&'static str> {
    obstacle(file, shell::read_text(file).ok().as_deref())
}

fn obstacle(file: &Path, text: Option<&str>) -> Option<&'static str> {
    let Some(text) = text else { return Some("it is not text in UTF-8: save it in that encoding") };
    let name = file.file_name()?.to_string_lossy();
    if !name.ends_with(".md") {
        Some("its name does not end in .md")
    } else if has_open_comment(text) {
        Some(
            "it has a comment whose end is unclear: close each `%%` and `<!--`, and begin a long `<!--` below an empty line",
        )
    } else if name.eq_ignore_ascii_case("README.md") && file.with_file_name("index.md").exists() {
        Some("it would have the address of the index.md beside it")
    } else if name.ends_with(".excalidraw.md") || !property(text, "excalidraw-plugin").is_empty() {
        Some("it is a drawing of Excalidraw: export it as SVG or PNG")
    } else {
        None
    }
}

/// Returns whether SUMMARY.md cannot spell a path.
pub(super) fn is_unspellable(page: &str) -> bool {
    page.contains(['<', '>', '\\', '\n', '\t']) || decoded(page) != page
}

/// A page may be called Summary, too, so most lines of a table of contents must be links.
fn is_contents(name: &str, text: &str) -> bool {
    let links = text.lines().filter(|line| line.contains("](")).count();
    CONTENTS.contains(&&*name.to_lowercase())
        && 2 * links > text.lines().filter(|line| !line.trim().is_empty()).count()
}

/// Returns the node of a folder, unless it has no page. `above` are the tables of contents of the folders around it.
fn node(folder: &str, mut texts: Texts<'_>, above: &str, books: &mut Books) -> Option<Node> {
    let (title, chapters) = books.remove(folder).unwrap_or_default();
    texts.retain(|file, _| !chapters.iter().any(|it| it.has(&format!("{folder}/{file}"))));
    let name = folder.rsplit('/').next().unwrap_or(folder);
    let mut take = |wanted: &str| {
        let file = *texts.keys().find(|file| file.eq_ignore_ascii_case(wanted))?;
        texts.remove_entry(file)
    };
    let own = ["index.md", "README.md", &format!("{name}.md")].into_iter().find_map(&mut take);
    let mut contents = String::new();
    texts.retain(|file, text| {
        let is_contents = is_contents(file, text);
        contents.extend(is_contents.then(|| decoded(text).to_lowercase()));
        !is_contents
    });
    contents.extend([own.map_or_default(|(_, text)| decoded(text).to_lowercase()), above.into()]);
    let (mut children, mut folders) = (Vec::new(), BTreeMap::<&str, Texts<'_>>::new());
    for (path, text) in texts {
        match path.split_once('/') {
            Some((inner, rest)) => drop(folders.entry(inner).or_default().insert(rest, text)),
            None => children
                .push(leaf(path.trim_end_matches(".md"), Some((format!("{folder}/{path}"), text)))),
        }
    }
    let inner = |(inner, texts)| node(&format!("{folder}/{inner}"), texts, &contents, books);
    children.extend(folders.into_iter().filter_map(inner));
    arrange(&mut children, &contents);
    children.splice(..0, chapters);
    let own = own.map(|(file, text)| (format!("{folder}/{file}"), text));
    let is_wanted = own.is_some() || !children.is_empty();
    let node = leaf(name, own);
    is_wanted.then(|| Node { title: title.unwrap_or(node.title), children, ..node })
}

/// Returns the title under which an import lists the page with this path and this text.
pub(super) fn title(page: &str, text: &str) -> String {
    let mut names = page.trim_end_matches(".md").rsplit('/');
    let name = names.find(|name| !["index", "readme"].contains(&&*name.to_lowercase()));
    let text = without_comments(&Document::of(text));
    leaf(name.unwrap_or(page), Some((page.into(), text.text()))).title
}

/// Returns a node without children. Its title is that of its front matter, or the heading of the whole page, or its name.
fn leaf(name: &str, page: Option<(String, &str)>) -> Node {
    let title = page.as_ref().and_then(|(_, text)| {
        let (headings, text_above) = (headings(text), visible(&Document::of(text)));
        let is_title = |it: &&Heading| {
            let is_first = text_above
                .text()
                .lines()
                .take(it.line - 1)
                .all(|line| ["", "[toc]"].contains(&&*line.trim().to_lowercase()));
            let is_alone = it.level == 1 && headings.iter().skip(1).all(|other| other.level > 1);
            // A name with blanks is a title already, as in Obsidian, and the heading may be that of a part.
            let fits = !name.contains(' ') || it.text.starts_with(name);
            is_first && is_alone && fits && !it.text.contains(['<', '[', '$'])
        };
        let heading = headings.first().filter(is_title).map(|it| plain(&it.text));
        property(text, "title").into_iter().next().or(heading)
    });
    let title = title.filter(|title| !title.trim().is_empty()).unwrap_or_else(|| shown(name));
    Node { name: name.into(), title, page: page.map(|it| it.0), children: Vec::new() }
}

/// Sorts the entries of a folder as the table of `contents` links them, if it links most; and else by their names,
/// with 2 before 10. Entries with the same title get their names instead.
fn arrange(nodes: &mut [Node], contents: &str) {
    let place = |node: &Node| {
        let name = node.name.to_lowercase();
        let is_whole = |(at, _): &(usize, &str)| {
            let (before, after) = (&contents[..*at], &contents[at + name.len()..]);
            (before.ends_with(['(', '/', '<'])
                && (after.starts_with(".md") || after.starts_with(['/', ')'])))
                || (before.ends_with("[[") && after.starts_with([']', '|', '#']))
        };
        contents.match_indices(&name).find(is_whole).map(|(at, _)| at)
    };
    let is_guide = 2 * nodes.iter().filter_map(place).count() > nodes.len();
    nodes.sort_by_cached_key(|it| {
        (place(it).filter(|_| is_guide).unwrap_or(usize::MAX), natural(&it.name))
    });
    let mut counts = BTreeMap::<String, usize>::new();
    nodes.iter().for_each(|node| *counts.entry(node.title.clone()).or_default() += 1);
    nodes
        .iter_mut()
        .filter(|node| counts[&node.title] > 1)
        .for_each(|node| node.title = shown(&node.name));
}

/// Returns a file's name as a title. Logseq keeps the page `Raft/Elections` in `Raft___Elections.md`.
fn shown(name: &str) -> String {
    name.replace("___", "/")
}

/// Returns a name in lower case, with its numbers padded to one width.
fn natural(name: &str) -> String {
    let name: Vec<char> = name.to_lowercase().chars().collect();
    let runs = name.chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit());
    let padded = |run: &[char]| match String::from_iter(run) {
        number if run[0].is_ascii_digit() => format!("{number:0>20}"),
        // `Week 2` and `week-10` belong to one series.
        text => text.replace([' ', '-', '_'], "") + " ",
    };
    runs.map(padded).collect()
}
