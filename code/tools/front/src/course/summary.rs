//! Reads SUMMARY.md. It belongs to the notebook's owner, and only commands that say so change it.

use std::collections::BTreeSet;
use std::path::Path;

use super::markdown::{decoded, headings, list_item, plain, prose};
use crate::project::{Project, clean};

/// The record of the listed pages that git does not get because they are private, one in each line.
/// It is committed, so that a clone can tell such a page from a mistyped path.
pub const KEPT_FROM_GIT: &str = "own/kept-from-git.txt";

/// The folder below `src/` that neither a site nor git gets.
pub const PRIVATE_FOLDER: &str = "private/";

/// The title that replaces that of a page which is left out, if other pages are nested in it.
pub const UNTITLED: &str = "Notes";

/// An item of the outermost level of SUMMARY.md.
#[derive(Debug, PartialEq, Eq)]
pub enum Item {
    Entry(Entry),
    /// The title of a part, in Markdown.
    Part(String),
    Separator,
}

/// Line of SUMMARY.md, with the lines that are nested in it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    pub title: String,
    /// The title as it was typed, unless it is not from SUMMARY.md.
    pub markdown: Option<String>,
    /// Path below `src/`. A line such as `- [Consensus]()` has none.
    pub page: Option<String>,
    /// Its line in SUMMARY.md, from 1.
    pub line: usize,
    /// Number in the sidebar, such as `[4, 1]`. Empty for a line that is no list item.
    pub number: Vec<u32>,
    pub children: Vec<Entry>,
}

impl Item {
    fn entry(&self) -> Option<&Entry> {
        if let Self::Entry(entry) = self { Some(entry) } else { None }
    }
}

impl Entry {
    /// Returns this entry and all entries in it, in order.
    pub(super) fn all(&self) -> Vec<&Self> {
        std::iter::once(self).chain(self.children.iter().flat_map(Self::all)).collect()
    }
}

/// Reads the table of contents, with the pages that the `project` adds and without those that it
/// leaves out.
pub fn contents(project: &Project) -> Result<Vec<Item>, String> {
    let mut items = as_written(project)?;
    let absent = absent_among(project, &items);
    let (private, held_back) =
        project.added().iter().partition::<Vec<_>, _>(|page| page.starts_with(PRIVATE_FOLDER));
    for (part, pages) in [("Private", private), ("Private imports", held_back)] {
        items.extend((!pages.is_empty()).then(|| Item::Part(part.into())));
        for page in pages {
            let in_its_folder = page.split_once('/').map_or(&**page, |(_, rest)| rest);
            let title = in_its_folder.trim_end_matches(".md").into();
            items.push(Item::Entry(Entry { title, page: Some(page.clone()), ..Entry::default() }));
        }
    }
    Ok(without(items, &(project.left_out() | &absent)))
}

fn as_written(project: &Project) -> Result<Vec<Item>, String> {
    let text = shell::read_text(project.src().join("SUMMARY.md"));
    parse(&text.map_err(|error| format!("src/SUMMARY.md: {error}"))?)
}

/// Returns the private pages that SUMMARY.md may list, and that this clone lacks.
pub fn absent_pages(project: &Project) -> BTreeSet<String> {
    absent_among(project, &as_written(project).unwrap_or_default())
}

fn absent_among(project: &Project, items: &[Item]) -> BTreeSet<String> {
    let record = shell::read_text(project.root().join(KEPT_FROM_GIT)).unwrap_or_default();
    let entries = items.iter().filter_map(Item::entry).flat_map(Entry::all);
    let listed = entries.filter_map(|entry| entry.page.as_deref());
    let private = listed.filter(|page| page.starts_with(PRIVATE_FOLDER)).chain(record.lines());
    private.filter(|page| !project.src().join(page).exists()).map(Into::into).collect()
}

/// Reads the entries of the outermost level.
pub(super) fn read(project: &Project) -> Result<Vec<Entry>, String> {
    let entry = |item| if let Item::Entry(entry) = item { Some(entry) } else { None };
    Ok(contents(project)?.into_iter().filter_map(entry).collect())
}

/// Removes these pages, and the titles of the parts that have no others.
fn without(items: Vec<Item>, pages: &BTreeSet<String>) -> Vec<Item> {
    let mut parts: Vec<Vec<Item>> = Vec::new();
    for item in items {
        match parts.last_mut() {
            Some(part) if !matches!(item, Item::Part(_)) => part.push(item),
            _ => parts.push(vec![item]),
        }
    }
    // The unnumbered pages at the end of a book do not keep the title of the last part.
    let has_numbers = |part: &[Item]| {
        part.iter().filter_map(Item::entry).map(|entry| !entry.number.is_empty()).max()
    };
    for part in &mut parts {
        let before = has_numbers(part);
        part.retain_mut(|item| match item {
            Item::Entry(entry) => leave_out(entry, pages),
            _ => true,
        });
        if has_numbers(part) != before {
            part.retain(|item| !matches!(item, Item::Part(_)));
        }
    }
    parts.into_iter().flatten().collect()
}

/// Removes these pages and their titles from an entry, and returns whether anything is left of it.
/// The other pages keep their numbers.
fn leave_out(entry: &mut Entry, pages: &BTreeSet<String>) -> bool {
    let was_group = !entry.children.is_empty();
    entry.children.retain_mut(|child| leave_out(child, pages));
    let is_left_out = entry.page.take_if(|page| pages.contains(page)).is_some();
    if is_left_out {
        (entry.title, entry.markdown) = (UNTITLED.into(), None);
    }
    entry.page.is_some() || !entry.children.is_empty() || !(is_left_out || was_group)
}

/// Returns the pages that SUMMARY.md lists, in its order, as paths below `src/`.
pub fn listed_pages(project: &Project) -> Result<Vec<String>, String> {
    Ok(read(project)?.iter().flat_map(Entry::all).filter_map(|it| it.page.clone()).collect())
}

/// Returns all entries of SUMMARY.md, in its order.
pub fn listed_entries(project: &Project) -> Result<Vec<Entry>, String> {
    Ok(read(project)?.iter().flat_map(Entry::all).cloned().collect())
}

/// The heading above which an owner's pages go, because updates of the course change nothing there.
pub const OWN_PAGES_END: &str = "# Study and reference";

/// Returns the page of a line that is an item of a list. An item such as `- [Consensus]()` has none.
pub fn item_in(line: &str) -> Option<Option<String>> {
    link(list_item(line)?.trim_start()).map(|entry| entry.page)
}

/// Reads SUMMARY.md as mdBook would. A line that may be meant to list a page, but cannot be read,
/// is an error.
fn parse(text: &str) -> Result<Vec<Item>, String> {
    let (mut items, mut pages, headings) = (Vec::new(), BTreeSet::new(), headings(text));
    let heading_in = |number: usize| headings.iter().find(|heading| heading.line == number);
    // The columns at which the texts of the open list items begin.
    let mut columns: Vec<usize> = Vec::new();
    let (mut is_first, mut is_below_a_title) = (true, false);
    for (number, line) in prose(text) {
        let line = line.replace('\t', "    ");
        let refusal = |why: &str| Err(format!("src/SUMMARY.md:{number}: {why}"));
        let is_underline = is_below_a_title;
        is_below_a_title = heading_in(number).is_some() && !line.trim_start().starts_with('#');
        if line.trim().is_empty() || is_underline {
            continue;
        }
        let is_title_of_the_file = std::mem::take(&mut is_first);
        let item = list_item(&line).map(str::trim_start);
        if let Some(heading) = heading_in(number).filter(|heading| heading.level == 1) {
            items.extend((!is_title_of_the_file).then(|| Item::Part(heading.text.clone())));
            columns.clear();
        } else if is_rule(&line) {
            items.push(Item::Separator);
            columns.clear();
        } else if let Some(entry) = link(item.unwrap_or(line.trim_start())) {
            if entry.page.as_ref().is_some_and(|page| !pages.insert(page.clone())) {
                return refusal("this page is listed twice: remove one of its lines");
            } else if entry.page.as_ref().is_some_and(|page| page.starts_with('/')) {
                return refusal("a page's path leads from src/: remove the slash at its beginning");
            } else if item.is_none() && links_in(&line) > 1 {
                return refusal(ONE_LINK);
            }
            let indentation = line.len() - line.trim_start().len();
            columns.retain(|&column| item.is_some() && column <= indentation);
            add(&mut items, Entry { line: number, ..entry }, item.map(|_| columns.len()));
            columns.extend(item.map(|item| line.len() - item.len()));
        } else if item.is_some() || links_in(&line) > 0 && !line.trim_start().starts_with('#') {
            return refusal(ONE_LINK);
        }
    }
    Ok(items)
}

const ONE_LINK: &str = "write each entry on a line of its own, as `- [Title](page.md)`";

fn links_in(line: &str) -> usize {
    line.split("<!--").next().unwrap_or_default().matches("](").count()
}

fn without_comments(title: &str) -> String {
    let mut parts = title.split("<!--");
    let start = parts.next().unwrap_or_default();
    let after_comments = parts.map(|part| part.split_once("-->").map_or(part, |(_, rest)| rest));
    std::iter::once(start).chain(after_comments).collect()
}

fn is_rule(line: &str) -> bool {
    let signs = line.replace(' ', "");
    signs.len() >= 3 && ['-', '*', '_'].iter().any(|sign| signs.trim_matches(*sign).is_empty())
}

/// Adds an entry at the end. An item of a list has a `depth`, from 0, and gets the next number.
fn add(items: &mut Vec<Item>, mut entry: Entry, depth: Option<usize>) {
    let count = |siblings: usize| u32::try_from(siblings + 1).unwrap_or(u32::MAX);
    if let (Some(depth @ 1..), Some(Item::Entry(outermost))) = (depth, items.last_mut()) {
        let mut parent = outermost;
        for _ in 1..depth {
            let last = parent.children.len() - 1;
            parent = &mut parent.children[last];
        }
        entry.number = [&parent.number[..], &[count(parent.children.len())]].concat();
        parent.children.push(entry);
        return;
    }
    let mut entries = items.iter().rev().filter_map(Item::entry);
    let previous = entries.find_map(|entry| entry.number.first());
    entry.number.extend(depth.map(|_| previous.map_or(1, |previous| previous + 1)));
    items.push(Item::Entry(entry));
}

/// Returns the entry for the link at the start of a text.
fn link(text: &str) -> Option<Entry> {
    let (title, rest) = text.trim_start_matches(['*', '_']).strip_prefix('[')?.split_once("](")?;
    let target = match rest.trim_start().strip_prefix('<') {
        Some(rest) => rest.split_once('>')?.0,
        None => {
            let mut depth = 1;
            let end = rest.find(|c| {
                depth += i32::from(c == '(') - i32::from(c == ')');
                depth == 0
            })?;
            rest[..end].split_whitespace().next().unwrap_or_default()
        }
    };
    let page = clean(Path::new(&decoded(target))).display().to_string().replace('\\', "/");
    Some(Entry {
        title: plain(without_comments(title).trim()),
        markdown: Some(title.into()),
        page: Some(page).filter(|page| !page.is_empty()),
        ..Entry::default()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_nested_and_numbered_as_in_the_sidebar() {
        let text = "# Summary\r\n[A](./a.md)\r\n\n* [B]()\n\t* [C `x`](<c d.md>) \n\
                    \t\t1. [D](d%20(1).md \"title\")\n<!--\n- [No](no.md)\n-->\n\t* [E](e.md)\n\n\
                    # Part\n\n- [F<!-- no -->](f.md)\n - [G](g.md)\n\n---\n[H](h.md)\n";
        let items = parse(text).unwrap();
        let line = |it: &Entry| {
            format!("{:?} {} {}", it.number, it.title, it.page.as_deref().unwrap_or("-"))
        };
        let expected = [
            "[] A a.md",
            "[1] B -",
            "[1, 1] C x c d.md",
            "[1, 1, 1] D d (1).md",
            "[1, 2] E e.md",
            "[2] F f.md",
            "[3] G g.md",
            "[] H h.md",
        ];
        let entries = items.iter().filter_map(Item::entry).flat_map(Entry::all);
        assert_eq!(entries.map(line).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn a_line_that_cannot_be_read_is_refused_with_its_number() {
        for line in [
            "- Text",
            "- [B][label]",
            "See [B](b.md)",
            "[B](b.md) [C](c.md)",
            "[A](./a.md)",
            "[B](/b.md)",
        ] {
            let error = parse(&format!("- [A](a.md)\n\n{line}\n")).unwrap_err();
            assert!(error.starts_with("src/SUMMARY.md:3: "), "{line}: {error}");
        }
    }
}
