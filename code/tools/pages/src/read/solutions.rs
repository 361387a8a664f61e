//! Hides the solutions for a teacher's copy: the `<details>` elements with the class `solution`.
//!
//! They are found in the page as readers would see it, whatever syntax has made their folds, and are cut out of what the
//! author wrote. Everything else is made from what is left. Where a solution cannot be hidden, the build stops.

pub(crate) mod cut;

use std::collections::BTreeSet;
use std::ops::Range;

use notes::document::{Document, Fence, Fold};
use notes::problem::Problem;
use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::Vault;
use super::dialects::{self, foreign_box};
use super::titles::{looks_like_a_solution, mentions_a_solution, names_a_solution};

pub(crate) const UNCLOSED: &str = "this solution is never closed, so it cannot be hidden: end it, and each <details> in it, with </details>";
pub(crate) const UNOPENED: &str = "this </details> closes nothing, so a solution may end too early to be hidden: remove it, or add its <details>";
pub(crate) const UNMARKED: &str = "this looks like a solution, but would be published: write <details class=\"solution\"> or `> [!solution]-`, or `hint` in the place of `solution` to keep it";
const SPILLED: &str = "this solution ends in the middle of a file that it includes, so the rest would be published: put a `>` before the include, or write the solution as <details class=\"solution\">";
const SPLIT: &str = "this solution begins in an included file and goes on after it, so the search and the cards would quote it: begin it in the page";
const UNFOLDED: &str = "this looks like a solution, but is in no fold, so it cannot be hidden: put it into `> [!solution]-` or <details class=\"solution\">, or into `> [!hint]-` to publish it";
const GUESSED: &str = "this callout is hidden because of its title: make it a `[!solution]` if that is right, or a `[!hint]` to publish it";

/// The solutions of a page.
pub(crate) struct Solutions {
    /// The page in its author's dialect.
    pub(crate) written: Document,
    /// The page as readers would see it with its solutions.
    pub(crate) shown: Document,
    /// The bytes of each outermost solution in `shown`.
    pub(crate) folds: Vec<Range<usize>>,
}

impl Solutions {
    /// Finds the solutions, or the first place that keeps them from being hidden.
    pub(crate) fn find(vault: &Vault<'_>, written: &Document) -> Result<Self, Problem> {
        let shown = written.edited(&dialects::edits(vault, written));
        let folds = folds_of(&shown)?;
        if let Some(at) = foreign_solutions(&shown).into_iter().find(|at| !is_in(&folds, *at)) {
            return Err(shown.problem(at, UNMARKED));
        }
        let solutions = Self { written: written.clone(), shown, folds };
        solutions.as_written().iter().try_for_each(|fold| check_includes(written, fold))?;
        Ok(solutions)
    }

    /// Returns the bytes of `written` from which each solution is made.
    pub(crate) fn as_written(&self) -> Vec<Range<usize>> {
        self.folds.iter().map(|fold| self.shown.bytes_in(&self.written, fold)).collect()
    }

    /// Returns `written` without them.
    pub(crate) fn cut(&self) -> Document {
        self.written.edited(&cut::edits(&self.written, self.as_written()))
    }

    /// Returns the headings, paragraphs and blocks outside solutions that are called solutions. Nothing says where they end,
    /// so they cannot be hidden.
    pub(crate) fn unfolded(&self) -> Vec<Problem> {
        let (text, mut found) = (self.shown.text(), Vec::new());
        let public = self.shown.folds().into_iter().filter(is_marked_public);
        let public: Vec<_> = public.filter_map(|fold| fold.element.outer()).collect();
        let mut events = self.shown.events().iter().peekable();
        while let Some((event, range)) = events.next() {
            let label = match (event, events.peek()) {
                (Event::Start(Tag::Heading { .. }), _) => &text[range.clone()],
                (
                    Event::Start(Tag::Paragraph | Tag::Item),
                    Some((Event::Start(Tag::Strong | Tag::Emphasis), label)),
                ) => &text[label.clone()],
                (Event::Start(Tag::Paragraph | Tag::Item | Tag::HtmlBlock), _) => {
                    &text[range.clone()]
                }
                (Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))), _)
                    if mentions_a_solution(info) =>
                {
                    "solution"
                }
                (Event::Start(Tag::CodeBlock(_)), Some((Event::Text(code), _)))
                    if !code.starts_with(char::is_lowercase) =>
                {
                    code
                }
                _ => continue,
            };
            // The class `hint` says that the author wants this fold published.
            if !label.contains("callout-title")
                && !label.starts_with("<details class=\"hint")
                && without_tags(label).trim().lines().next().is_some_and(names_a_solution)
                && !is_in(&self.folds, range.start)
                && !is_in(&public, range.start)
            {
                found.push(self.shown.problem(range.start, UNFOLDED));
            }
        }
        found.dedup();
        found
    }

    /// Returns the callouts that are hidden only because of a title such as "Solutions to split brain", which names no exercise.
    pub(crate) fn guessed(&self) -> Vec<Problem> {
        let is_guessed = |fold: &Range<usize>| {
            let line = &self.written.text()[self.written.line(self.written.line_at(fold.start))];
            let Some((kind, title)) = line.split_once(']').filter(|(kind, _)| kind.contains("[!"))
            else {
                return false;
            };
            let has_subject = [" to ", " of ", " for "].iter().any(|word| title.contains(word));
            !mentions_a_solution(kind)
                && has_subject
                && !title.contains(|c: char| c.is_ascii_digit())
        };
        self.as_written()
            .into_iter()
            .filter(is_guessed)
            .map(|fold| self.written.problem(fold.start, GUESSED))
            .collect()
    }

    /// Returns the place and the title of each published fold that has no class that says that it is public.
    pub(crate) fn other_folds(&self) -> Vec<Problem> {
        let mut found = Vec::new();
        for fold in self.shown.folds().iter().filter(|it| !is_marked_public(it)) {
            let origin = self.shown.origin(fold.element.open.start);
            // The folds of generated figures are not the owner's.
            if !is_in(&self.folds, fold.element.open.start) && !origin.file.starts_with("code/") {
                found.push(Problem::at(origin.file, origin.line, title(&self.shown, fold)));
            }
        }
        found
    }
}

/// Stops the build if a finished page has a solution, which only a step after the hiding can have made.
pub(crate) fn refuse_any(finished: &Document) -> Result<(), Problem> {
    let what = "this solution cannot be hidden: write it as <details class=\"solution\">";
    folds_of(finished)?.first().map_or(Ok(()), |fold| Err(finished.problem(fold.start, what)))
}

/// Returns the bytes of each outermost solution in mdBook's own Markdown.
fn folds_of(page: &Document) -> Result<Vec<Range<usize>>, Problem> {
    let (mut solutions, mut closing) = (Vec::new(), BTreeSet::new());
    for fold in page.folds() {
        let start = fold.element.open.start;
        closing.extend(fold.element.close.as_ref().map(|it| it.start));
        if is_in(&solutions, start) {
            continue;
        }
        if fold.element.tag.has_class("solution") {
            solutions.push(fold.element.outer().ok_or_else(|| page.problem(start, UNCLOSED))?);
        } else if !is_marked_public(&fold) && looks_like_a_solution(&title(page, &fold)) {
            return Err(page.problem(start, UNMARKED));
        }
    }
    for (tag, Range { start, .. }) in page.tags() {
        if tag.closes("details") && !closing.contains(start) {
            return Err(page.problem(*start, UNOPENED));
        }
        if tag.has_class("solution") && !is_in(&solutions, *start) {
            return Err(page.problem(*start, UNMARKED));
        }
    }
    Ok(solutions)
}

/// Refuses a solution that has only a part of an include. In a callout, an include without a `>` gives none to its lines.
fn check_includes(page: &Document, fold: &Range<usize>) -> Result<(), Problem> {
    let (first, last) = (page.origin(fold.start), page.origin(fold.end));
    if first.file != page.name() && first.line_of_page != last.line_of_page {
        return Err(page.problem(fold.start, SPLIT));
    }
    let is_included = |line: &Range<usize>| {
        let origin = page.origin(line.start);
        !line.is_empty() && origin.line_of_page == last.line_of_page && origin.file != first.file
    };
    let lines = (page.line_at(fold.end)..).map(|number| page.line(number));
    if lines.take_while(is_included).skip(1).any(|line| !page.text()[line].trim().is_empty()) {
        return Err(page.problem(fold.start, SPILLED));
    }
    Ok(())
}

/// Returns the offsets of the boxes of other dialects that are called solutions. They are shown as text.
fn foreign_solutions(page: &Document) -> Vec<usize> {
    let (fences, mut found) = (page.fences(), Vec::new());
    for (number, line) in (1..).zip(page.text().lines()) {
        if foreign_box(line).is_some_and(mentions_a_solution)
            && !fences.iter().any(|it| it.lines().contains(&number))
        {
            found.push(page.line(number).start);
        }
    }
    // Admonitions of mdBook, Obsidian and MyST have their titles after the fence, or in their first lines.
    let is_box = |fence: &&Fence| {
        ["ad-", "admon", "{", "solution", "answer"]
            .iter()
            .any(|it| fence.info.to_lowercase().starts_with(it))
    };
    for fence in fences.iter().filter(is_box) {
        let title = fence.code.lines().next().filter(|line| line.starts_with("title:"));
        if mentions_a_solution(&fence.info) || title.is_some_and(mentions_a_solution) {
            found.push(fence.bytes.start);
        }
    }
    found
}

fn is_in(folds: &[Range<usize>], at: usize) -> bool {
    folds.iter().any(|fold| fold.contains(&at))
}

fn is_marked_public(fold: &Fold<'_>) -> bool {
    ["hint", "check"].iter().any(|class| fold.element.tag.has_class(class))
}

/// Returns the title of a fold, in one line.
fn title(page: &Document, fold: &Fold<'_>) -> String {
    let title = without_tags(fold.summary.clone().map_or("Details", |it| &page.text()[it]));
    title
        .split_whitespace()
        .filter(|word| word.contains(|c| c != '>'))
        .collect::<Vec<_>>()
        .join(" ")
}

fn without_tags(html: &str) -> String {
    html.split('<').map(|part| part.split_once('>').map_or(part, |it| it.1)).collect()
}
