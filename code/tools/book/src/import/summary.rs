//! Adds lines to SUMMARY.md, follows renamed pages, and takes out private ones. The owner's order, titles and nesting are kept.

use std::collections::BTreeSet;

use front::course::{OWN_PAGES_END, UNTITLED, item_in};

use super::tree::Node;

/// A line of the file, with its line break.
struct Line {
    text: String,
    /// If it is an item of a list: its indentation, and its page.
    item: Option<(String, Option<String>)>,
}

struct Summary<'a> {
    /// The file as it was. A page that it names at all, even in a comment, is not added.
    old: &'a str,
    lines: Vec<Line>,
    line_break: &'static str,
}

/// Returns the text of SUMMARY.md with all pages of a folder.
pub(super) fn with(old: &str, root: &Node) -> String {
    let mut summary = Summary::of(old);
    let line_break = summary.line_break;
    let before = summary.lines.len();
    if summary.line_of(root).is_some() {
        summary.complete(root);
    } else {
        let last_item = summary.lines.iter().rposition(|line| line.item.is_some());
        let heading = summary.lines.iter().position(|line| line.text.trim_end() == OWN_PAGES_END);
        let at = heading.or(last_item.map(|at| at + 1)).unwrap_or(before);
        let end = summary.insert(at, root, "");
        if end > at && heading.is_some() {
            summary.lines.insert(end, Line { text: line_break.into(), item: None });
        }
    }
    let new: String = summary.lines.iter().map(|line| &*line.text).collect();
    if new.trim_end() == old.trim_end() { old.to_owned() } else { new }
}

/// Returns the text of SUMMARY.md without these pages, and the lines that it has lost. A heading of nothing else goes too.
pub(super) fn without(old: &str, pages: &BTreeSet<String>) -> (String, String) {
    let (mut summary, mut removed) = (Summary::of(old), Vec::new());
    let had_children: Vec<_> =
        (0..summary.lines.len()).map(|at| summary.has_children(at)).collect();
    for at in (0..summary.lines.len()).rev() {
        let line = &summary.lines[at];
        // A page outside the lists has no mark before its link.
        let page = line
            .item
            .clone()
            .map_or_else(|| item_in(&format!("- {}", line.text)), |item| Some(item.1));
        let is_private = page.clone().flatten().is_some_and(|page| pages.contains(&page));
        let has_children = summary.has_children(at);
        if is_private && has_children {
            let start = &line.text[..line.text.find('[').unwrap_or_default()];
            let untitled = format!("{start}[{UNTITLED}](){}", summary.line_break);
            removed.push(std::mem::replace(&mut summary.lines[at].text, untitled));
        } else if is_private || page == Some(None) && had_children[at] && !has_children {
            removed.push(summary.lines.remove(at).text);
        }
    }
    (summary.lines.iter().map(|line| &*line.text).collect(), removed.into_iter().rev().collect())
}

/// Returns the text of SUMMARY.md with a page's new path, also in comments. A title that was the file's name follows it.
pub(super) fn renamed(text: &str, old: &str, new: &str) -> String {
    let title =
        |page: &str| escaped(page.rsplit('/').next().unwrap_or(page).trim_end_matches(".md"));
    let (mut text, wanted) = (text.to_owned(), format!("]({})", target(new)));
    if text.contains(&wanted) {
        return text;
    }
    for path in [old, &old.replace(' ', "%20")] {
        for (open, close) in [("", ""), ("./", ""), ("<", ">"), ("<./", ">")] {
            text = text.replace(&format!("]({open}{path}{close})"), &wanted);
        }
    }
    text.replace(&format!("[{}{wanted}", title(old)), &format!("[{}{wanted}", title(new)))
}

/// Returns the text of SUMMARY.md with a page's new title, unless the owner has given it one of their own.
pub(super) fn retitled(text: &str, page: &str, old: &str, new: &str) -> String {
    let link = |title| format!("[{}]({})", escaped(title), target(page));
    text.replace(&link(old), &link(new))
}

/// Returns the pages that SUMMARY.md lists under another title than an import would give them now.
pub(super) fn with_other_titles<'a>(text: &str, node: &'a Node) -> Vec<&'a str> {
    let differs = |page: &&str| {
        let end = format!("]({})", target(page));
        text.contains(&end) && !text.contains(&format!("[{}{end}", escaped(&node.title)))
    };
    let nested = node.children.iter().flat_map(|child| with_other_titles(text, child));
    node.page.as_deref().filter(differs).into_iter().chain(nested).collect()
}

impl<'a> Summary<'a> {
    fn of(old: &'a str) -> Self {
        let line_break = if old.contains("\r\n") { "\r\n" } else { "\n" };
        let mut is_comment = false;
        let line = |text: &str| {
            let is_item = !is_comment;
            is_comment = (is_comment || text.contains("<!--")) && !text.contains("-->");
            let indentation = text[..text.len() - text.trim_start().len()].to_owned();
            let end = if text.ends_with('\n') { "" } else { line_break };
            Line {
                text: text.to_owned() + end,
                item: item_in(text).filter(|_| is_item).map(|page| (indentation, page)),
            }
        };
        Self { old, lines: old.split_inclusive('\n').map(line).collect(), line_break }
    }

    fn has_children(&self, at: usize) -> bool {
        let next = || (at + 1..self.lines.len()).find_map(|next| self.depth(next));
        self.depth(at).is_some_and(|depth| next() > Some(depth))
    }

    /// Returns the line of a node: that of its page, or else the item without a page that holds its children. If the
    /// owner has removed that item, it is the line of its first child.
    fn line_of(&self, node: &Node) -> Option<usize> {
        let has_page =
            |line: &Line| line.item.as_ref().is_some_and(|it| it.1.is_some() && it.1 == node.page);
        // A folder whose own page has become private still has that page's line.
        let is_in_folder =
            |page: &str| node.page.is_none() && page.rsplit('/').nth(1) == Some(&node.name);
        self.lines.iter().position(has_page).or_else(|| {
            let child = node.children.iter().filter_map(|child| self.line_of(child)).min()?;
            let parent = (0..child)
                .rfind(|at| self.depth(*at).is_some() && self.depth(*at) < self.depth(child));
            Some(
                parent
                    .filter(|at| {
                        self.lines[*at]
                            .item
                            .as_ref()
                            .is_some_and(|it| it.1.as_deref().is_none_or(is_in_folder))
                    })
                    .unwrap_or(child),
            )
        })
    }

    fn depth(&self, at: usize) -> Option<usize> {
        Some(self.lines[at].item.as_ref()?.0.replace('\t', "    ").len())
    }

    fn indentation(&self, at: usize) -> String {
        self.lines[at].item.as_ref().map_or_default(|item| item.0.clone())
    }

    /// Returns the line after an item and all that is nested in it.
    fn end_of(&self, item: usize) -> usize {
        let is_inside =
            |at: &usize| self.depth(*at).is_none() || self.depth(*at) > self.depth(item);
        let nested = (item + 1..self.lines.len()).take_while(is_inside);
        nested.filter(|at| self.depth(*at).is_some()).last().unwrap_or(item) + 1
    }

    /// Adds the missing pages of a node that has a line: each after the sibling before it, or before the first one.
    fn complete(&mut self, node: &Node) {
        let Some(own) = self.line_of(node) else { return };
        let first = node.children.iter().find_map(|child| self.line_of(child));
        let (mut at, mut indentation) = match first {
            Some(first) => (first, self.indentation(first)),
            None => (self.end_of(own), self.indentation(own) + "  "),
        };
        if let Some(page) = node.page.as_ref().filter(|page| !self.names(page)) {
            let Line { text, item } = &mut self.lines[own];
            match item {
                Some((_, empty @ None)) if text.contains("]()") => {
                    *text = text.replacen("]()", &format!("]({})", target(page)), 1);
                    *empty = Some(page.clone());
                }
                _ => at = self.insert_line(at, node, &indentation),
            }
        }
        for child in &node.children {
            if self.line_of(child).is_none() {
                at = self.insert(at, child, &indentation);
                continue;
            }
            self.complete(child);
            if let Some(line) = self.line_of(child) {
                (at, indentation) = (self.end_of(line), self.indentation(line));
            }
        }
    }

    /// Inserts a node with its children, and returns the line after them.
    fn insert(&mut self, at: usize, node: &Node, indentation: &str) -> usize {
        if !self.lacks(node) {
            return at;
        }
        let (at, inner) = (self.insert_line(at, node, indentation), format!("{indentation}  "));
        node.children.iter().fold(at, |at, child| self.insert(at, child, &inner))
    }

    fn insert_line(&mut self, at: usize, node: &Node, indentation: &str) -> usize {
        let page = node.page.clone().filter(|page| !self.names(page));
        let title = escaped(&node.title);
        let target = page.as_deref().map_or_default(target);
        let text = format!("{indentation}- [{title}]({target}){}", self.line_break);
        self.lines.insert(at, Line { text, item: Some((indentation.into(), page)) });
        at + 1
    }

    fn lacks(&self, node: &Node) -> bool {
        node.page.as_ref().is_some_and(|page| !self.names(page))
            || node.children.iter().any(|it| self.lacks(it))
    }

    fn names(&self, page: &str) -> bool {
        names(self.old, page)
    }
}

/// Returns whether the text of SUMMARY.md names a page, even in a comment.
pub(super) fn names(text: &str, page: &str) -> bool {
    let is_whole =
        |(at, _): (usize, &str)| ["(", "<", "./"].iter().any(|start| text[..at].ends_with(start));
    [page, &page.replace(' ', "%20")].iter().any(|page| text.match_indices(page).any(is_whole))
}

fn escaped(title: &str) -> String {
    let escaped = |c: char| ["\\[]*_`<&".contains(c).then_some('\\'), Some(c)];
    title.chars().flat_map(escaped).flatten().collect::<String>().replace("](", "] (")
}

fn target(page: &str) -> String {
    if page.contains([' ', '(', ')']) { format!("<{page}>") } else { page.to_owned() }
}
