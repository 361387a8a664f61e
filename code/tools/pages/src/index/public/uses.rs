//! The files that a page uses. All are named from the root of the notebook.
//!
//! A public use can publish a file, so it must be certain. For a private use, it is enough that the file's name is mentioned. But
//! many exercises have a `main.py`, so their code is held back only by a name that leads to it.

use std::collections::BTreeSet;

use anyhow::Result;
use front::course::markdown::decoded;
use front::project::Project;
use notes::dialects::visible;
use notes::document::Document;
use notes::html::{self, Token};
use notes::page::Page;
use snippets::editable::{Program, editors};

use crate::cache::kept;
use crate::index::exercises::{Run, Sources, is_source};
use crate::paths::{beside, file_at, text_in};
use crate::read::{Vault, dialects};

/// The attributes that name files.
const ADDRESSES: [&str; 6] = ["href", "xlink:href", "src", "srcset", "poster", "data"];
/// The endings of the attachments that make a browser load further files.
const WITH_LINKS: [&str; 4] = [".css", ".htm", ".html", ".svg"];
/// The greatest length of a file's name, in characters.
const LONGEST_NAME: usize = 255;

/// The files that some pages use.
#[derive(Default)]
pub(super) struct Uses {
    /// Those that readers get: the pictures, the targets of links, and the files that are included in full.
    pub(super) public: BTreeSet<String>,
    /// Those that a build reads for the public text.
    pub(super) read: BTreeSet<String>,
    /// Those that the remaining text uses.
    pub(super) private: BTreeSet<String>,
    /// The source files elsewhere that have a name which the remaining text mentions.
    pub(super) namesakes: BTreeSet<String>,
}

kept!(Uses { public, read, private, namesakes });

impl Uses {
    /// Returns the uses of a page, given the `whole` of it and the part that is `published`.
    pub(super) fn of(vault: &Vault<'_>, whole: &Document, published: &Document) -> Self {
        let mut uses = Self {
            public: linked(vault, published),
            read: programs(vault, published),
            ..Self::default()
        };
        let shown: BTreeSet<_> = published.text().lines().map(str::trim).collect();
        let is_shown = |line: &str| line.trim().is_empty() || shown.contains(line.trim());
        let mut hidden = String::new();
        for (number, line) in (1..).zip(whole.text().lines()).filter(|it| !it.1.trim().is_empty()) {
            let file = whole.origin(whole.line(number).start).file.to_owned();
            if is_shown(line) {
                uses.read.insert(file);
            } else {
                uses.private.insert(file);
                // Line by line, because a comment's marks may have disturbed the Markdown around them.
                hidden.extend([line.trim(), "\n\n"]);
            }
        }
        let root = vault.cache.project().root();
        let is_shown_in_full =
            |file: &&String| text_in(&root.join(file)).is_some_and(|it| it.lines().all(is_shown));
        uses.public.extend(uses.read.iter().filter(is_shown_in_full).cloned());
        if !hidden.is_empty() {
            let mut certain = linked(vault, whole);
            certain.extend(linked(vault, &Document::new(whole.name(), &hidden)));
            certain.extend(programs(vault, whole).difference(&uses.read).cloned());
            for file in mentioned(vault, &hidden, &certain) {
                let is_meant = !is_source(file.as_ref()) || leads_to(whole.name(), &hidden, &file);
                if is_meant { &mut uses.private } else { &mut uses.namesakes }.insert(file);
            }
            uses.private.extend(certain.difference(&uses.public).cloned());
        }
        uses
    }

    /// Forgets the uses of the public text.
    pub(super) fn only_private(self) -> Self {
        Self { private: self.private, namesakes: self.namesakes, ..Self::default() }
    }

    pub(super) fn add(&mut self, more: Self) {
        self.public.extend(more.public);
        self.read.extend(more.read);
        self.private.extend(more.private);
        self.namesakes.extend(more.namesakes);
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
    page.text = visible(&page.document()).text().to_owned();
    Ok(visible(&page.with_includes(project)))
}

/// Returns the files that a page includes, and its programs.
fn sources(vault: &Vault<'_>, page: &Document) -> BTreeSet<String> {
    let mut files = programs(vault, page);
    files.extend(page.includes().into_iter().flat_map(|include| include.read.clone()));
    files
}

/// Returns the files that a page in its author's dialect links to or embeds, and those that these load in turn.
fn linked(vault: &Vault<'_>, page: &Document) -> BTreeSet<String> {
    let page = page.edited(&dialects::edits(vault, page));
    let mut addresses: Vec<_> = page.links().into_iter().map(|link| link.target).collect();
    addresses.extend(page.tags().iter().flat_map(|(tag, _)| addresses_in(tag)));
    let styles = page.elements("style").into_iter().filter_map(|style| style.inner());
    addresses.extend(styles.flat_map(|css| urls_in(&page.text()[css])));
    let mut due: Vec<_> = addresses.iter().map(|it| file_at(page.name(), it)).collect();
    let mut files = BTreeSet::new();
    while let Some(file) = due.pop() {
        if files.insert(file.clone()) && WITH_LINKS.iter().any(|ending| file.ends_with(ending)) {
            vault.cache.depend_on(&[&file]);
            let text = text_in(&vault.cache.project().root().join(&file)).unwrap_or_default();
            let tags = html::in_html(&text);
            let addresses =
                tags.iter().flat_map(|(tag, _)| addresses_in(tag)).chain(urls_in(&text));
            due.extend(addresses.map(|it| file_at(&file, &it)));
        }
    }
    files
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
    urls.map(|(url, _)| url.trim_matches([' ', '"', '\'']).to_owned()).collect()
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
        if run.as_ref().is_ok_and(|run| run.program().is_none()) {
            continue;
        }
        // Any new file in the folder may belong to it.
        vault.cache.keep_nothing();
        // Readers see nothing of a program's data, so these get no further than other files that no page uses.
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
