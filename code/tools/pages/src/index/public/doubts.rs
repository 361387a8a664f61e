//! The mistakes that leave in doubt what is private. They stop a build and fail a test.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use anyhow::Result;
use front::course::{PRIVATE_FOLDER, is_of_the_course};
use front::project::Project;
use notes::dialects::{
    Comments, FrontMatter, broken_html_comment, visible, without_front_matter,
    without_html_comments,
};
use notes::document::Document;
use notes::problem::Problem;
use pulldown_cmark::{CodeBlockKind, Event, Tag};
use snippets::editable::editors;

use super::{Names, Reason, folder, says_it_is_private};
use crate::read::Vault;

const ESCAPE: &str = "To show these signs, write `\\%%` or put them into backticks";

/// Returns the doubts about a page, which has its includes.
pub fn of_page(project: &Project, page: &Document) -> Vec<Problem> {
    let found = [
        of_front_matter(page.name(), page.text()),
        of_marks(page),
        of_html_comments(page),
        of_includes(project, page),
        of_private_folder(project, page),
        of_revealed_text(project, page),
    ];
    found.into_iter().flatten().chain(idle_marks(page)).collect()
}

pub(super) fn of_front_matter(name: &str, text: &str) -> Option<Problem> {
    FrontMatter::of(text).is_private().err().map(|why| Problem::at(name, 1, why))
}

fn of_marks(page: &Document) -> Option<Problem> {
    let page = without_front_matter(page);
    let Comments { closed, unclosed } = Comments::of(&page);
    let comments: Vec<_> = closed
        .iter()
        .cloned()
        .chain(unclosed.map(|at| at..page.line(page.line_at(at)).end))
        .collect();
    if let Some(at) = mark_between_backticks(&page, &comments) {
        let what = "it is unclear whether a `%%` between backticks ends this comment: remove the backticks from the comment";
        return Some(page.problem(at, what));
    }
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

fn of_html_comments(page: &Document) -> Option<Problem> {
    let page = visible(page);
    let what = "this `<!--` has no `-->` in its paragraph, so a comment might be published: \
        close it, and begin a longer one below an empty line. To show these signs, put them into backticks";
    broken_html_comment(&page).map(|at| page.problem(at, what))
}

/// Finds code with a mark in a comment. Obsidian ends the comment there, although its author may not mean to.
fn mark_between_backticks(page: &Document, comments: &[Range<usize>]) -> Option<usize> {
    let events = if comments.is_empty() { &[] } else { page.events() };
    let code = events
        .iter()
        .filter(|(event, _)| matches!(event, Event::Code(code) if code.contains("%%")));
    let is_inside =
        |code: &&Range<usize>| comments.iter().any(|it| it.start < code.start && code.end < it.end);
    code.map(|(_, bytes)| bytes).find(is_inside).map(|code| code.start)
}

fn of_includes(project: &Project, page: &Document) -> Option<Problem> {
    let is_private = |file: &str| {
        folder::contains(file)
            || shell::read_text(project.root().join(file)).is_ok_and(|it| says_it_is_private(&it))
    };
    let (file, line) = parts(page).into_iter().find(|(file, _)| is_private(file))?;
    // The page's own file decides, because an include in its first line brings front matter along.
    (!is_private(page.name())).then(|| private_part(page.name(), &file, line))
}

/// Finds a file of the private folder whose text a public page would show, by an include or in an editor.
fn of_private_folder(project: &Project, page: &Document) -> Option<Problem> {
    let mut included = page.includes().into_iter().flat_map(|all| &all.read);
    if !included.any(|file| folder::contains(file)) && !page.text().contains(PRIVATE_FOLDER) {
        return None;
    }
    let own_text = shell::read_text(project.root().join(page.name())).unwrap_or_default();
    if folder::contains(page.name()) || says_it_is_private(&own_text) {
        return None;
    }
    let shown = without_html_comments(&visible(page));
    let lines = (1..).zip(shown.text().lines()).filter(|(_, line)| !line.trim().is_empty());
    let mut origins = lines.map(|(number, _)| shown.origin(shown.line(number).start));
    // `of_includes` reports Markdown.
    let is_private = |file: &str| folder::contains(file) && !file.ends_with(".md");
    if let Some(origin) = origins.find(|origin| is_private(origin.file)) {
        return Some(private_part(page.name(), origin.file, origin.line_of_page));
    }
    let all_editors = editors(&shown).into_iter().filter_map(|found| found.editor.ok());
    let files =
        all_editors.flat_map(|editor| [Some(editor.main), editor.starter, editor.bare_starter]);
    let file = files.flatten().find(|file| is_private(file))?;
    Some(Problem::new(
        page.name(),
        format!("this page is public, but its editor shows {file}, which is private"),
    ))
}

/// Finds included words that their own file hides: its front matter, or lines from inside a comment.
fn of_revealed_text(project: &Project, page: &Document) -> Option<Problem> {
    let mut files = BTreeMap::new();
    for (file, _) in parts(page) {
        let written = Document::of(&shell::read_text(project.root().join(&file)).ok()?);
        files.insert(file, (without_html_comments(&visible(&written)), written));
    }
    if files.is_empty() {
        return None;
    }
    let shown = without_html_comments(&visible(page));
    // A page that shows Markdown as code means to show all of it.
    let fences = shown.fences();
    for number in 1..=shown.text().lines().count() {
        let start = shown.line(number).start;
        let origin = shown.origin(start);
        let Some((own_view, written)) = files.get(origin.file) else { continue };
        let hidden = &words_in(written, origin.line) - &words_in(own_view, origin.line);
        if !hidden.is_disjoint(&words_in(&shown, number))
            && !fences.iter().any(|fence| fence.bytes.contains(&start))
        {
            let what = format!(
                "this include would publish line {} of {}, which is front matter or a comment there: include only the lines that are public",
                origin.line, origin.file
            );
            return Some(Problem::at(page.name(), origin.line_of_page, what));
        }
    }
    None
}

fn words_in(page: &Document, line: usize) -> BTreeSet<&str> {
    let words = page.text()[page.line(line)].split(|c: char| !c.is_alphanumeric());
    words.filter(|word| !word.is_empty()).collect()
}

/// Finds one of a public page's [`parts`] that git ignores, or that an import has held back.
pub(super) fn of_parts(
    names: &mut Names,
    page: &str,
    parts: &[(String, usize)],
) -> Result<Option<Problem>> {
    for (file, line) in parts {
        if file.starts_with("src/")
            && !is_of_the_course(file)
            && matches!(names.reason(file)?, Some(Reason::Ignored | Reason::HeldBack))
        {
            return Ok(Some(private_part(&format!("src/{page}"), file, *line)));
        }
    }
    Ok(None)
}

/// Returns the other Markdown files whose text a page shows, each with the first line that includes it.
pub(crate) fn parts(page: &Document) -> Vec<(String, usize)> {
    let mut parts: Vec<(String, usize)> = Vec::new();
    if !page.includes().is_some_and(|all| all.read.iter().any(|file| file.ends_with(".md"))) {
        return parts;
    }
    let shown = visible(page);
    for (number, _) in (1..).zip(shown.text().lines()).filter(|(_, line)| !line.trim().is_empty()) {
        let origin = shown.origin(shown.line(number).start);
        let is_new = origin.file != page.name() && parts.iter().all(|it| it.0 != origin.file);
        if is_new && origin.file.ends_with(".md") {
            parts.push((origin.file.to_owned(), origin.line_of_page));
        }
    }
    parts
}

fn private_part(page: &str, file: &str, line: usize) -> Problem {
    let what = format!(
        "this page is public, but includes {file}, which is private: move the shared text to a file of its own"
    );
    Problem::at(page, line, what)
}

pub(super) fn of_summary(project: &Project) -> Option<Problem> {
    let summary =
        Document::new("src/SUMMARY.md", &shell::read_text(project.src().join("SUMMARY.md")).ok()?);
    let comment = Comments::of(&summary).closed.into_iter().next()?;
    Some(summary.problem(
        comment.start,
        "this kind of comment hides nothing in the table of contents: write <!-- and --> instead",
    ))
}

/// Finds a title in SUMMARY.md that still has the words which the page's heading now has in a comment.
pub(super) fn of_title(project: &Project, name: &str, text: &str) -> Option<Problem> {
    let heading =
        text.lines().find_map(|line| line.strip_prefix("# ")).filter(|it| it.contains("%%"))?;
    let words = heading.replace("%%", "");
    let title = format!("[{}]", words.split_whitespace().collect::<Vec<_>>().join(" "));
    let summary = shell::read_text(project.src().join("SUMMARY.md")).ok()?;
    let index = summary.lines().position(|line| line.contains(&title))?;
    let what = format!("this title would publish a comment in the heading of {name}: change it");
    Some(Problem::at("src/SUMMARY.md", index + 1, what))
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
    for (event, bytes) in if page.text().contains("%%") { page.events() } else { &[] } {
        let is_indented = matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)));
        if is_indented && page.text()[bytes.clone()].matches("%%").count() > 1 {
            warnings.push(page.problem(
                bytes.start,
                "indented text is code, so what it has between `%%` and `%%` is published",
            ));
        }
    }
    warnings
}

/// Returns a warning if a page that was not imported has `%%comments%%`. Its author may know only mdBook, which keeps such text.
pub(crate) fn of_comments(vault: &Vault<'_>, page: &Document) -> Result<Option<Problem>> {
    if !page.text().contains("%%") {
        return Ok(None);
    }
    let page = without_front_matter(page);
    let comments = Comments::of(&page);
    // The surprising ones have warnings of their own.
    let named: BTreeSet<_> = comments.surprising(&page).map(|comment| comment.start).collect();
    let starts = comments.closed.iter().map(|comment| comment.start);
    let starts: Vec<_> =
        starts.filter(|at| page.text()[*at..].starts_with("%%") && !named.contains(at)).collect();
    let Some(first) = starts.first() else { return Ok(None) };
    if vault.is_imported(page.below_src())? {
        return Ok(None);
    }
    let others = match starts.len() - 1 {
        0 => String::new(),
        more => format!(", and so is that of {more} more on this page"),
    };
    let what = format!(
        "the text from this `%%` to the next is left out as a comment{others}. {ESCAPE}. In a folder that you have imported, comments get no warning"
    );
    Ok(Some(page.problem(*first, &what)))
}

/// Finds pairs of marks that hide nothing, in places that their author may take for prose.
fn idle_marks(page: &Document) -> Vec<Problem> {
    let page = visible(page);
    if !page.text().contains("%%") {
        return Vec::new();
    }
    let place = |event: &Event<'_>, start: usize| match event {
        Event::Code(_) if page.text()[..start].ends_with(|c: char| c.is_ascii_alphabetic()) => {
            Some("code, which begins at a backtick within a word")
        }
        // Other indented text is code, and gets a warning.
        Event::Start(Tag::CodeBlock(CodeBlockKind::Indented))
            if page.text()[start..].trim_start().starts_with(['-', '*', '+']) =>
        {
            Some("indented text, which is code")
        }
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if info.starts_with("ad-") => {
            Some("an `ad-` block, which is shown as code")
        }
        Event::Start(Tag::Link { title, .. } | Tag::Image { title, .. })
            if title.contains("%%") =>
        {
            Some("the title of a link")
        }
        _ => None,
    };
    let places =
        page.events().iter().filter_map(|(event, bytes)| Some((place(event, bytes.start)?, bytes)));
    let mut problems = Vec::new();
    for (place, bytes) in places {
        if let [(first, _), _, ..] =
            page.text()[bytes.clone()].match_indices("%%").collect::<Vec<_>>()[..]
        {
            let what = format!(
                "this `%%` is in {place}, so it would hide nothing: move the comment out. Real code belongs in a block that begins with ```text"
            );
            problems.push(page.problem(bytes.start + first, &what));
        }
    }
    problems
}
