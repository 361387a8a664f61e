//! The files that a page uses. All are named from the root of the notebook.
//!
//! A public use publishes a file, so it must be certain. For a private use, it is enough that the file's name is mentioned. But
//! many exercises have a `main.py`, so their code is held back only by a name that leads to it.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Result, bail};
use front::course::markdown::decoded;
use front::examples;
use front::project::Project;
use notes::dialects::{Comments, FrontMatter, visible, without_html_comments};
use notes::document::Document;
use notes::html::{self, Token};
use notes::page::Page;
use notes::problem::Problem;
use snippets::editable::{Program, editors};

use super::site::Used;
use super::{folder, says_it_is_private};
use crate::cache::kept;
use crate::index::exercises::{Run, Sources, Target, is_source};
use crate::paths::{beside, file_at, text_in};
use crate::read::solutions::Solutions;
use crate::read::{Reader, Reading, Vault, dialects};

/// The attributes that name files.
const ADDRESSES: [&str; 6] = ["href", "xlink:href", "src", "srcset", "poster", "data"];
/// The endings of the attachments that make a browser load further files.
const WITH_LINKS: [&str; 4] = [".css", ".htm", ".html", ".svg"];
/// The greatest length of a file's name, in characters.
const LONGEST_NAME: usize = 255;

/// The endings of the files that may be pages under another name.
const LIKE_PAGES: [&str; 6] = [".canvas", ".htm", ".html", ".markdown", ".md", ".txt"];

/// Returns the files that a site needs for a page, and warnings about those that it cannot get.
/// `page` is the page before the steps, and `finished` is what mdBook renders.
pub(crate) fn of_finished(
    reader: &Reader<'_>,
    page: &Document,
    finished: &Document,
) -> Result<(Used, Vec<Problem>)> {
    let vault = &reader.vault;
    let mut used = Used { linked: loaded(vault, finished), shown: BTreeSet::new() };
    let shown: BTreeSet<_> = page.text().lines().map(str::trim).chain([""]).collect();
    for file in page.includes().into_iter().flat_map(|includes| &includes.read) {
        let text = || text_in(&vault.cache.project().root().join(file)).unwrap_or_default();
        if file.starts_with("src/") && text().lines().all(|line| shown.contains(line.trim())) {
            used.shown.insert(file.clone());
        }
    }
    let mut warnings = Vec::new();
    for file in used.linked.clone() {
        if let Some(why) = unfit(reader, page, &file)? {
            used.linked.remove(&file);
            warnings
                .push(Problem::new(page.name(), format!("the site lacks {file}, because {why}")));
        }
    }
    Ok((used, warnings))
}

/// Recognises a private file, and a page under another name, such as `notes.markdown`, which would be copied with all
/// that is private in it. Fails if it has a solution that is to be hidden.
fn unfit(reader: &Reader<'_>, page: &Document, file: &str) -> Result<Option<&'static str>> {
    let (lower, vault) = (file.to_lowercase(), &reader.vault);
    let is_page_private = || {
        let text = text_in(&vault.cache.project().root().join(page.name())).unwrap_or_default();
        folder::contains(page.name()) || says_it_is_private(&text)
    };
    // Only a preview has private pages, so only it gets these files.
    if folder::contains(file) && !file.ends_with(".md") && !is_page_private() {
        return Ok(Some("it is in the private folder"));
    }
    let is_like_a_page = LIKE_PAGES.iter().any(|ending| lower.ends_with(ending));
    if file.ends_with(".md") || !is_like_a_page && !lower.contains(".md.") {
        return Ok(None);
    }
    vault.cache.depend_on(&[file]);
    let Some(text) = text_in(&vault.cache.project().root().join(file)) else { return Ok(None) };
    let document = Document::of(&text);
    let has_solution = || !Solutions::find(vault, &document).is_ok_and(|all| all.folds.is_empty());
    if !reader.shows_solutions && has_solution() {
        let what = format!("this page links to {file}, in which a solution cannot be hidden");
        bail!(Problem::new(page.name(), what));
    }
    let is_markdown = lower.contains(".md") || lower.ends_with(".markdown");
    let has_comments = || {
        !Comments::of(&document).closed.is_empty()
            || without_html_comments(&document).text() != text
    };
    Ok(if FrontMatter::of(&text).is_private().unwrap_or(is_markdown) {
        Some("its front matter keeps it private")
    } else if is_markdown && has_comments() || lower.ends_with(".canvas") && text.contains("%%") {
        Some("comments can be removed only from pages")
    } else {
        None
    })
}

/// The files that some pages use, for the decision on what git gets.
#[derive(Default)]
pub(super) struct Uses {
    /// Those that the public text needs.
    pub(super) public: BTreeSet<String>,
    /// Those that the remaining text uses.
    pub(super) private: BTreeSet<String>,
    /// The source files elsewhere that have a name which the remaining text mentions.
    pub(super) namesakes: BTreeSet<String>,
    /// The files that any of the text includes.
    pub(super) included: BTreeSet<String>,
}

kept!(Uses { public, private, namesakes, included });

impl Uses {
    /// Returns the uses of a public page.
    pub(super) fn of_public(vault: &Vault<'_>, page: &Reading) -> Self {
        let (project, name) = (vault.cache.project(), page.prose.name().to_owned());
        let shown = Page { path: project.root().join(&name), name, text: page.prose.text().into() };
        let mut uses = Self::of(vault, &page.whole, &page.published);
        // A clone needs every file that the visible text includes, however little it shows of one.
        uses.public.extend(
            shown.with_includes(project).includes().into_iter().flat_map(|all| all.read.clone()),
        );
        uses
    }

    /// Returns the uses of a page, given the `whole` of it and the part that is `published`.
    pub(super) fn of(vault: &Vault<'_>, whole: &Document, published: &Document) -> Self {
        let public = &linked(vault, published) | &programs(vault, published);
        let included = whole.includes().into_iter().flat_map(|all| all.read.clone()).collect();
        let mut uses = Self { public, included, ..Self::default() };
        let shown: BTreeSet<_> = published.text().lines().map(str::trim).collect();
        let mut hidden = String::new();
        for (number, line) in (1..).zip(whole.text().lines()).filter(|it| !it.1.trim().is_empty()) {
            let file = whole.origin(whole.line(number).start).file.to_owned();
            if shown.contains(line.trim()) {
                uses.public.insert(file);
            } else {
                uses.private.insert(file);
                // Line by line, because a comment's marks may have disturbed the Markdown around them.
                hidden.extend([line.trim(), "\n\n"]);
            }
        }
        if !hidden.is_empty() {
            let mut certain = &linked(vault, whole) | &programs(vault, whole);
            certain.extend(linked(vault, &Document::new(whole.name(), &hidden)));
            certain.extend(&data(vault, whole) - &data(vault, published));
            for file in mentioned(vault, &hidden, &certain) {
                let is_meant = !is_source(file.as_ref()) || leads_to(whole.name(), &hidden, &file);
                if is_meant { &mut uses.private } else { &mut uses.namesakes }.insert(file);
            }
            uses.private.extend(certain.difference(&uses.public).cloned());
        }
        uses
    }

    pub(super) fn add(&mut self, more: Self) {
        self.public.extend(more.public);
        self.private.extend(more.private);
        self.namesakes.extend(more.namesakes);
        self.included.extend(more.included);
    }
}

/// Returns the files without which a page below `src/` cannot be shown. Those of its comments are not among them.
pub fn attachments(project: &Project, pages: &[String]) -> Result<BTreeSet<String>> {
    let vault = Vault::new(project);
    let mut files = BTreeSet::new();
    for page in pages {
        let shown = shown(project, page)?;
        files.extend(linked(&vault, &shown));
        files.extend(sources(&vault, &shown));
    }
    Ok(files)
}

fn shown(project: &Project, page: &str) -> Result<Document> {
    let mut page = Page::read(project, &project.src().join(page))?;
    page.text = without_html_comments(&visible(&page.document())).text().to_owned();
    Ok(visible(&page.with_includes(project)))
}

/// Returns the files that a page includes, and its programs.
fn sources(vault: &Vault<'_>, page: &Document) -> BTreeSet<String> {
    let mut files = programs(vault, page);
    files.extend(page.includes().into_iter().flat_map(|include| include.read.clone()));
    files
}

/// Like [`loaded`], but for a page in its author's dialect.
fn linked(vault: &Vault<'_>, page: &Document) -> BTreeSet<String> {
    loaded(vault, &page.edited(&dialects::edits(vault, page)))
}

/// Returns the files that a page links to or embeds, and those that these load in turn.
fn loaded(vault: &Vault<'_>, page: &Document) -> BTreeSet<String> {
    let mut addresses: Vec<_> = page.links().into_iter().map(|link| link.target).collect();
    addresses.extend(page.tags().iter().flat_map(|(tag, _)| addresses_in(tag)));
    let styles = page.elements("style").into_iter().filter_map(|style| style.inner());
    addresses.extend(styles.flat_map(|css| urls_in(&page.text()[css])));
    let mut due: Vec<_> = files_at(page.name(), addresses).collect();
    let mut files = BTreeSet::new();
    while let Some(file) = due.pop() {
        // A server answers a request for a folder with its index.
        if Path::new(&file).extension().is_none() {
            due.push(format!("{file}/index.html"));
        }
        if files.insert(file.clone()) && WITH_LINKS.iter().any(|ending| file.ends_with(ending)) {
            vault.cache.depend_on(&[&file]);
            let text = text_in(&vault.cache.project().root().join(&file)).unwrap_or_default();
            let tags = html::in_html(&text);
            let addresses =
                tags.iter().flat_map(|(tag, _)| addresses_in(tag)).chain(urls_in(&text));
            due.extend(files_at(&file, addresses));
        }
    }
    files
}

/// Returns the files below `src/` to which the addresses in a file lead.
fn files_at(
    from: &str,
    addresses: impl IntoIterator<Item = String>,
) -> impl Iterator<Item = String> {
    let is_local = |address: &String| {
        let first = address.split(['/', '#', '?']).next().unwrap_or_default();
        !address.starts_with(['#', '?']) && !address.starts_with("//") && !first.contains(':')
    };
    let files = addresses.into_iter().filter(is_local).map(|address| file_at(from, &address));
    files.filter(|file| file.starts_with("src/"))
}

/// Returns the addresses in a tag's attributes.
pub(crate) fn addresses_in(tag: &Token) -> Vec<String> {
    let mut addresses = tag.values(&ADDRESSES);
    addresses.extend(
        tag.attribute("srcset")
            .into_iter()
            .flat_map(|list| list.split([',', ' ']).map(str::to_owned)),
    );
    addresses.extend(tag.attribute("style").into_iter().flat_map(urls_in));
    addresses
}

fn urls_in(css: &str) -> Vec<String> {
    let urls = css.split("url(").skip(1).filter_map(|rest| rest.split_once(')'));
    let imports = css.split("@import").skip(1).filter_map(|rest| rest.split_once(';'));
    urls.chain(imports).map(|(url, _)| url.trim_matches([' ', '"', '\'']).to_owned()).collect()
}

/// Returns the files that these pages below `src/` include, and those of their programs.
pub fn read_for(project: &Project, pages: &[String]) -> Result<BTreeSet<String>> {
    let vault = Vault::new(project);
    let mut files = BTreeSet::new();
    for page in pages {
        files.extend(sources(&vault, &shown(project, page)?));
    }
    Ok(files)
}

/// Returns the files of a page's programs to edit, and the code that it runs.
fn programs(vault: &Vault<'_>, page: &Document) -> BTreeSet<String> {
    let project = vault.cache.project();
    let mut files = BTreeSet::new();
    for directive in page.directives("run") {
        let run = Run::of(project, page, &directive);
        if let Ok(Run { target: Target::Named(words), .. }) = &run {
            files
                .extend(examples::named_in(project, words).map(|(_, file)| project.name_of(&file)));
            continue;
        }
        // Any new file in the folder may belong to it.
        vault.cache.keep_nothing();
        let code = run.iter().flat_map(|run| Sources::new(&vault.cache).of_run(run).code);
        files.extend(code.map(|file| project.name_of(&file)));
    }
    for editor in editors(page).into_iter().filter_map(|it| it.editor.ok()) {
        let opened = |file: &str| vault.cache.depend_on(&[file]);
        let program = Program::read(project, &editor.main, None, &opened);
        files.extend(program.into_iter().flat_map(|it| it.files).map(|file| file.path));
        files
            .extend([Some(editor.main), editor.starter, editor.bare_starter].into_iter().flatten());
    }
    files
}

/// Returns the files that the programs of a page may read.
fn data(vault: &Vault<'_>, page: &Document) -> BTreeSet<String> {
    let (project, mut files) = (vault.cache.project(), BTreeSet::new());
    for run in page.directives("run").iter().flat_map(|run| Run::of(project, page, run)) {
        let needs = Sources::new(&vault.cache).of_run(&run);
        files.extend(needs.data.iter().chain(&needs.input).map(|file| project.name_of(file)));
    }
    files
}

/// Returns the files whose names occur in a text, in any syntax. Of several with one name, all count, unless one is `certain`.
fn mentioned(vault: &Vault<'_>, text: &str, certain: &BTreeSet<String>) -> Vec<String> {
    let mut files = Vec::new();
    for piece in decoded(text).split(['\n', '/', '\\']) {
        for (dot, _) in piece.match_indices('.') {
            let end = piece.len()
                - piece[dot + 1..].trim_start_matches(|c: char| c.is_ascii_alphanumeric()).len();
            if end == dot + 1 {
                continue;
            }
            // A name may contain spaces, so it may begin at any word before the dot. The longest that exists is meant.
            let starts = piece[..dot].char_indices().rev().take(LONGEST_NAME).map(|(at, _)| at);
            let starts =
                starts.filter(|at| !piece[..*at].ends_with(|c: char| c.is_ascii_alphanumeric()));
            let named = starts.map(|start| vault.cache.inputs.named(&piece[start..end]));
            let named = named.filter(|paths| !paths.is_empty()).last().unwrap_or_default();
            let named: Vec<_> = named.iter().map(|path| format!("src/{path}")).collect();
            if !named.iter().any(|file| certain.contains(file)) {
                files.extend(named);
            }
        }
    }
    files
}

/// Returns whether a name in the `text` of a page means this file: the file lies beside the page, or the text also has its folder.
fn leads_to(page: &str, text: &str, file: &str) -> bool {
    let mut parts = file.rsplit('/');
    let name = parts.next().unwrap_or_default();
    let text = decoded(text).replace('\\', "/");
    let mut path = name.to_owned();
    // Every package has a `src/main.rs`, so only a path from the page, or one that begins with another folder, is certain.
    for folder in parts {
        if beside(page, &path) == file && text.contains(&path) {
            return true;
        }
        path = format!("{folder}/{path}");
        if !["src", "bin"].contains(&folder) && text.contains(&path) {
            return true;
        }
    }
    false
}
