//! The mistakes that leave in doubt what is private. They stop a build and fail a test.

use std::fs;

use front::project::Project;
use notes::dialects::{Comments, FrontMatter, visible, without_front_matter};
use notes::document::Document;
use notes::problem::Problem;
use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::says_it_is_private;

const ESCAPE: &str = "To show these signs, write `\\%%` or put them into backticks";

/// Returns the doubts about a page, which has its includes.
pub fn of_page(project: &Project, page: &Document) -> Vec<Problem> {
    let found =
        [of_front_matter(page.name(), page.text()), of_marks(page), of_includes(project, page)];
    found.into_iter().flatten().chain(marks_in_unexpected_code(page)).collect()
}

pub(super) fn of_front_matter(name: &str, text: &str) -> Option<Problem> {
    FrontMatter::of(text).is_private().err().map(|why| Problem::at(name, 1, why))
}

fn of_marks(page: &Document) -> Option<Problem> {
    let page = without_front_matter(page);
    let Comments { closed, unclosed } = Comments::of(&page);
    let last = unclosed?;
    let mut what = "this `%%` has no partner, so a comment might be published".to_owned();
    // One forgotten mark shifts all later pairs, so that the first of them spans several lines.
    if let Some(suspect) = closed.iter().find(|it| page.text()[it.start..it.end].contains('\n')) {
        what += &format!(
            "; perhaps the comment in line {} was never closed",
            page.origin(suspect.start).line
        );
    }
    Some(page.problem(last, &format!("{what}. {ESCAPE}")))
}

fn of_includes(project: &Project, page: &Document) -> Option<Problem> {
    let is_private = |file: &&String| {
        file.ends_with(".md")
            && fs::read_to_string(project.root().join(file)).is_ok_and(|it| says_it_is_private(&it))
    };
    let private = Vec::from_iter(page.includes()?.read.iter().filter(is_private));
    if private.is_empty() || says_it_is_private(page.text()) {
        return None;
    }
    let shown = visible(page);
    let lines = (1..).zip(shown.text().lines()).filter(|(_, line)| !line.trim().is_empty());
    let mut origins = lines.map(|(number, _)| shown.origin(shown.line(number).start));
    let origin = origins.find(|origin| private.iter().any(|file| *file == origin.file))?;
    let what = format!(
        "this page is public, but includes {}, which is private: move the shared text to a file of its own",
        origin.file
    );
    Some(Problem::at(page.name(), origin.line_of_page, what))
}

pub(super) fn of_summary(project: &Project) -> Option<Problem> {
    let summary = Document::new(
        "src/SUMMARY.md",
        &fs::read_to_string(project.src().join("SUMMARY.md")).ok()?,
    );
    let comment = Comments::of(&summary).closed.into_iter().next()?;
    Some(summary.problem(
        comment.start,
        "mdBook reads this file itself, and would publish this comment: write <!-- and --> instead",
    ))
}

/// Returns warnings about text that a page's author may not expect to be left out.
pub(crate) fn surprises(page: &Document) -> Vec<Problem> {
    let mut warnings = Vec::new();
    if let FrontMatter { lines: 1.., error: Some(error), .. } = FrontMatter::of(page.text()) {
        warnings.push(Problem::at(
            page.name(),
            1,
            format!("the front matter cannot be read: {error}"),
        ));
    }
    let page = without_front_matter(page);
    for comment in Comments::of(&page).surprising(&page) {
        let last = page.origin(comment.end - 1).line;
        let what = format!(
            "the text from this `%%` to the next, in line {last}, is left out as a comment. {ESCAPE}"
        );
        warnings.push(page.problem(comment.start, &what));
    }
    warnings
}

/// Finds pairs of marks in blocks that their author may take for prose: indented text, and the boxes of Obsidian's plugins.
fn marks_in_unexpected_code(page: &Document) -> Vec<Problem> {
    let page = visible(page);
    let events = if page.text().contains("%%") { page.events() } else { &[] };
    let blocks = events.iter().filter(|(event, _)| match event {
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => info.starts_with("ad-"),
        other => matches!(other, Event::Start(Tag::CodeBlock(_))),
    });
    let pairs = blocks.filter(|(_, bytes)| page.text()[bytes.clone()].matches("%%").count() > 1);
    let marks =
        pairs.filter_map(|(_, bytes)| Some(bytes.start + page.text()[bytes.clone()].find("%%")?));
    let what = "this `%%` is in a block of code, so it would hide nothing: move the comment out of the block, or put real code between lines of ```";
    marks.map(|at| page.problem(at, what)).collect()
}
