//! The pages of the notebook, as far as the tool reads them: fences, links, ids and includes.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Error, Result, bail};
use front::course::{Exercise, listed_pages, markdown};
use front::project::Project;
use pulldown_cmark::{CodeBlockKind, CowStr, Event, LinkType, Options, Parser, Tag, TagEnd};
use walkdir::WalkDir;

use crate::dialects::{formulas, masked, without_comments, without_front_matter};
use crate::html;

/// A page, read from disk.
#[derive(Debug)]
pub struct Page {
    /// The path from the root of the notebook: `src/introduction.md`.
    pub name: String,
    /// The file.
    pub path: PathBuf,
    /// The Markdown, with its includes not expanded.
    pub text: String,
}

/// A link's line and target.
#[derive(Debug, PartialEq, Eq)]
pub struct Link {
    /// The line of the page.
    pub line: usize,
    /// The address that the link leads to.
    pub target: String,
}

/// A fenced block of code.
#[derive(Debug)]
pub struct Fence {
    /// The line of the opening fence.
    pub line: usize,
    /// Text after the opening fence: `rust,editable`.
    pub info: String,
    /// The text between the fences.
    pub code: String,
}

impl Fence {
    /// Returns whether one of the words after the fence is `word`.
    pub fn says(&self, word: &str) -> bool {
        self.info.split([',', ' ']).any(|part| part == word)
    }
}

impl Page {
    /// Reads the page at `path`.
    pub fn read(project: &Project, path: &Path) -> Result<Self> {
        let name = project.name_of(path);
        let text = fs::read_to_string(path).with_context(|| name.clone())?;
        Ok(Self {
            name,
            path: path.to_path_buf(),
            text: text.trim_start_matches('\u{feff}').replace("\r\n", "\n"),
        })
    }

    /// Reads the pages that SUMMARY.md lists, sorted by name. Other files are drafts, which are neither built nor checked.
    pub fn all(project: &Project) -> Result<Vec<Self>> {
        let mut paths: Vec<_> = listed_pages(project)
            .map_err(Error::msg)?
            .iter()
            .map(|page| project.src().join(page))
            .collect();
        paths.sort();
        paths.dedup();
        paths.iter().map(|path| Self::read(project, path)).collect()
    }

    /// Returns the path below `src/`.
    pub fn below_src(&self) -> &str {
        self.name.strip_prefix("src/").unwrap_or(&self.name)
    }

    /// Returns the targets of all links and pictures, in Markdown and in HTML.
    pub fn links(&self) -> Vec<Link> {
        let mut links = Vec::new();
        let text = without_comments(&without_front_matter(&self.text));
        let markdown = masked(&text, &formulas(&text));
        for (event, range) in parser(&markdown).into_offset_iter() {
            let line = line_of(&text, range.start);
            match event {
                Event::Start(Tag::Link { link_type, dest_url, .. })
                    if link_type != LinkType::Email =>
                {
                    links.push(Link { line, target: dest_url.into_string() });
                }
                Event::Start(Tag::Image { dest_url, .. }) => {
                    links.push(Link { line, target: dest_url.into_string() });
                }
                _ => {}
            }
        }
        for (tag, range) in html::in_markdown(&markdown) {
            for target in tag.values(&["href", "src"]) {
                links.push(Link { line: line_of(&text, range.start), target });
            }
        }
        links.sort_by_key(|link| link.line);
        links
    }

    /// Returns the ids that a link into this page can name, as mdBook makes them.
    pub fn ids(&self) -> Vec<String> {
        let mut ids = Ids::default();
        for event in parser(&self.text) {
            ids.read(event);
        }
        // The preprocessor adds these where a heading has another id.
        let exercises =
            markdown::headings(&self.text).into_iter().filter_map(|it| Exercise::under(&it, ""));
        let anchors = exercises.map(|exercise| format!("exercise-{}", exercise.number));
        let anchors: Vec<_> = anchors.filter(|id| !ids.found.contains(id)).collect();
        [ids.found, anchors].concat()
    }

    /// Returns the ids of the headings.
    pub fn headings(&self) -> Vec<String> {
        let (mut ids, mut headings) = (Ids::default(), Vec::new());
        for event in parser(&self.text) {
            let is_heading = matches!(event, Event::End(TagEnd::Heading(_)));
            ids.read(event);
            headings.extend(ids.found.last().filter(|_| is_heading).cloned());
        }
        headings
    }

    /// Returns the fenced blocks of code.
    pub fn fences(&self) -> Vec<Fence> {
        fences(&self.text)
    }
}

/// Returns the fenced blocks of code in a text.
pub fn fences(text: &str) -> Vec<Fence> {
    let mut fences: Vec<Fence> = Vec::new();
    let mut open = false;
    // The line of the last fence, and where it begins.
    let (mut line, mut at) = (1, 0);
    for (event, range) in parser(text).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                line += text[at..range.start].matches('\n').count();
                at = range.start;
                fences.push(Fence { line, info: info.into_string(), code: String::new() });
                open = true;
            }
            Event::End(TagEnd::CodeBlock) => open = false,
            Event::Text(code) if open => {
                if let Some(fence) = fences.last_mut() {
                    fence.code.push_str(&code);
                }
            }
            _ => {}
        }
    }
    fences
}

/// A collector of a page's ids, in the order in which mdBook assigns them.
#[derive(Default)]
struct Ids {
    found: Vec<String>,
    /// The text of the heading that is open, and the id that its author gave it.
    heading: Option<(String, Option<String>)>,
    /// The block of HTML that is open. Its tags may span several lines.
    block: String,
}

impl Ids {
    fn read(&mut self, event: Event<'_>) {
        match event {
            Event::Start(Tag::Heading { id, .. }) => {
                self.heading = Some((String::new(), id.map(CowStr::into_string)));
            }
            Event::End(TagEnd::Heading(_)) => {
                if let Some((text, id)) = self.heading.take() {
                    let id = id.unwrap_or_else(|| id_of_heading(&text));
                    self.found.push(unique(id, &self.found));
                }
            }
            Event::Text(text) | Event::Code(text) => {
                if let Some((heading, _)) = &mut self.heading {
                    heading.push_str(&text);
                }
            }
            Event::Html(line) => self.block.push_str(&line),
            Event::End(TagEnd::HtmlBlock) => {
                self.found.extend(html::attributes(&std::mem::take(&mut self.block), &["id"]));
            }
            Event::InlineHtml(tag) => self.found.extend(html::attributes(&tag, &["id"])),
            _ => {}
        }
    }
}

fn id_of_heading(text: &str) -> String {
    let kept = |c: char| match c {
        c if c.is_alphanumeric() || c == '_' || c == '-' => Some(c),
        c if c.is_whitespace() => Some('-'),
        _ => None,
    };
    text.trim().to_lowercase().chars().filter_map(kept).collect()
}

fn unique(id: String, used: &[String]) -> String {
    if !used.contains(&id) {
        return id;
    }
    let numbered = (1..).map(|n| format!("{id}-{n}")).find(|id| !used.contains(id));
    numbered.unwrap_or(id)
}

/// Creates a parser with mdBook's options.
pub fn parser(text: &str) -> Parser<'_> {
    Parser::new_ext(text, options())
}

/// Returns mdBook's options for the parser.
pub fn options() -> Options {
    Options::ENABLE_TABLES
        | Options::ENABLE_FOOTNOTES
        | Options::ENABLE_STRIKETHROUGH
        | Options::ENABLE_TASKLISTS
        | Options::ENABLE_HEADING_ATTRIBUTES
        | Options::ENABLE_SMART_PUNCTUATION
        | Options::ENABLE_DEFINITION_LIST
        | Options::ENABLE_GFM
}

/// Returns the number of the line that holds the byte `offset`.
fn line_of(text: &str, offset: usize) -> usize {
    text[..offset].matches('\n').count() + 1
}

/// Returns every file below `dir` whose name ends in `.extension`, in the order of their paths.
pub fn files_below(dir: &Path, extension: &str) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in WalkDir::new(dir).follow_links(true).sort_by_file_name() {
        // A broken link, such as an editor's lock file, counts as a file.
        let path = match entry {
            Ok(entry) if entry.file_type().is_dir() => continue,
            Ok(entry) => entry.into_path(),
            Err(error) => match error.path() {
                Some(link) if link.is_symlink() && !link.exists() => link.to_owned(),
                _ => bail!("{error}"),
            },
        };
        if path.extension().is_some_and(|found| found == extension) {
            files.push(path);
        }
    }
    Ok(files)
}

/// Returns the Rust files below `dir` without the tests: a folder `tests`, or a file `tests.rs`.
pub fn sources_below(dir: &Path) -> Result<Vec<PathBuf>> {
    let is_test = |file: &Path| file.iter().any(|name| name == "tests" || name == "tests.rs");
    let mut files = files_below(dir, "rs")?;
    files.retain(|file| !file.strip_prefix(dir).is_ok_and(is_test));
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn page(text: &str) -> Page {
        Page { name: "src/p.md".into(), path: "src/p.md".into(), text: text.into() }
    }

    #[test]
    fn headings_get_the_ids_that_mdbook_gives_them() {
        let text = "# FIFO: links, and `on_receive`!\n\n## Twice\n\n## Twice\n\n## Named {#own}\n\
                    \n<div id=\"box\">x</div>\n";
        let ids = ["fifo-links-and-on_receive", "twice", "twice-1", "own", "box"];
        assert_eq!(page(text).ids(), ids);
    }

    #[test]
    fn links_are_found_in_markdown_and_in_html_with_their_lines() {
        let text = "[a](x.md#y)\n\n![b](z.svg)\n\n<a href=\"w.md\">c</a> `[no](link)`\n";
        let found: Vec<_> = page(text).links().into_iter().map(|l| (l.line, l.target)).collect();
        let expected = [(1, "x.md#y"), (3, "z.svg"), (5, "w.md")];
        assert_eq!(found, expected.map(|(line, target)| (line, target.to_owned())));
    }

    #[test]
    fn fences_carry_their_line_and_their_words() {
        let fences = page("one\n\n```rust,editable\nlet x = 1;\n```\n").fences();
        assert_eq!((fences[0].line, fences[0].code.as_str()), (3, "let x = 1;\n"));
        assert!(fences[0].says("editable") && !fences[0].says("edit"));
    }
}
