//! Reads SUMMARY.md. It belongs to the notebook's owner, and only `cargo book import` changes it.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use super::markdown::{decoded, list_item, plain, prose};
use crate::project::{Project, clean};

/// Line of SUMMARY.md, with the lines that are nested in it.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) title: String,
    /// Path below `src/`. A line such as `- [Consensus]()` has none.
    pub(super) page: Option<String>,
    /// Number in the sidebar, such as `[4, 1]`. Empty for a line that is no list item.
    pub(super) number: Vec<u32>,
    pub(super) children: Vec<Entry>,
}

impl Entry {
    /// Returns this entry and all entries in it, in order.
    pub(super) fn all(&self) -> Vec<&Self> {
        std::iter::once(self).chain(self.children.iter().flat_map(Self::all)).collect()
    }
}

/// Reads the entries of the outermost level.
pub(super) fn read(project: &Project) -> Result<Vec<Entry>, String> {
    let text = fs::read_to_string(project.src().join("SUMMARY.md"));
    let mut entries = parse(&text.map_err(|error| format!("src/SUMMARY.md: {error}"))?);
    entries.extend(project.added().iter().map(|page| Entry {
        title: page.trim_end_matches(".md").into(),
        page: Some(page.clone()),
        number: Vec::new(),
        children: Vec::new(),
    }));
    leave_out(&mut entries, project.left_out());
    Ok(entries)
}

/// The title that replaces that of a page which is left out, if other pages are nested in it.
pub const UNTITLED: &str = "Notes";

/// Removes these pages and their titles. The others keep their numbers.
fn leave_out(entries: &mut Vec<Entry>, pages: &BTreeSet<String>) {
    entries.retain_mut(|entry| {
        leave_out(&mut entry.children, pages);
        if entry.page.take_if(|page| pages.contains(page)).is_none() {
            return true;
        }
        entry.title = UNTITLED.into();
        !entry.children.is_empty()
    });
}

/// Returns the pages that SUMMARY.md lists, in its order, as paths below `src/`.
pub fn listed_pages(project: &Project) -> Result<Vec<String>, String> {
    Ok(read(project)?.iter().flat_map(Entry::all).filter_map(|it| it.page.clone()).collect())
}

/// Returns the page of a line that is an item of a list. An item such as `- [Consensus]()` has none.
pub fn item_in(line: &str) -> Option<Option<String>> {
    link(list_item(line)?.trim_start()).map(|(_, page)| page)
}

fn parse(text: &str) -> Vec<Entry> {
    let mut entries = Vec::new();
    // The columns at which the texts of the open list items begin.
    let mut columns: Vec<usize> = Vec::new();
    for (_, line) in prose(text) {
        let line = line.replace('\t', "    ");
        let item = list_item(&line).map(str::trim_start);
        let Some((title, page)) = link(item.unwrap_or(line.trim_start())) else { continue };
        let indentation = line.len() - line.trim_start().len();
        columns.retain(|&column| item.is_some() && column <= indentation);
        let (mut siblings, mut number) = (&mut entries, Vec::new());
        for _ in &columns {
            let last = siblings.len() - 1;
            let parent: &mut Entry = &mut siblings[last];
            number.clone_from(&parent.number);
            siblings = &mut parent.children;
        }
        if let Some(item) = item {
            let previous = siblings.iter().rev().find_map(|entry| entry.number.last());
            number.push(previous.map_or(1, |previous| previous + 1));
            columns.push(line.len() - item.len());
        }
        siblings.push(Entry { title, page, number, children: Vec::new() });
    }
    entries
}

/// Returns the title and the page of the link at the start of a text.
fn link(text: &str) -> Option<(String, Option<String>)> {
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
    Some((plain(title.trim()), Some(page).filter(|page| !page.is_empty())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_nested_and_numbered_as_in_the_sidebar() {
        let text = "\u{feff}# Summary\r\n[A](./a.md)\r\n\n* [B]()\n\t* [C `x`](<c d.md>) \n\
                    \t\t1. [D](d%20(1).md \"title\")\n<!--\n- [No](no.md)\n-->\n\t* [E](e.md)\n\n\
                    # Part\n\n- [F](f.md)\n - [G](g.md)\n\n---\n[H](h.md)\n";
        let entries = parse(text);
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
        assert_eq!(entries.iter().flat_map(Entry::all).map(line).collect::<Vec<_>>(), expected);
    }
}
