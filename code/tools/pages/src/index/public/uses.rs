//! The files that a page uses. All are named from the root of the notebook.
//!
//! A public use can publish a file, so it must be certain. For a private use, it is enough that the file's name is mentioned.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::Result;
use front::course::markdown::decoded;
use front::project::Project;
use front::script::{Script, is_python};
use notes::dialects::visible;
use notes::document::Document;
use notes::html::{self, Token};
use notes::page::Page;
use snippets::editable::{Program, editors};

use crate::cache::kept;
use crate::index::scripts;
use crate::paths::beside;
use crate::read::{Vault, dialects};

/// The attributes that name files.
const ADDRESSES: [&str; 6] = ["href", "xlink:href", "src", "srcset", "poster", "data"];
/// The endings of the attachments that make a browser load further files.
const WITH_LINKS: [&str; 4] = [".css", ".htm", ".html", ".svg"];
/// The size in bytes above which a file is not read, because it is neither a page nor a part of one.
const LARGEST: u64 = 4 << 20;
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
}

kept!(Uses { public, read, private });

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
            uses.private.extend(mentioned(vault, &hidden, &certain));
            uses.private.extend(certain.difference(&uses.public).cloned());
        }
        uses
    }

    pub(super) fn add(&mut self, more: Self) {
        self.public.extend(more.public);
        self.read.extend(more.read);
        self.private.extend(more.private);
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

/// Returns the files without which these pages below `src/` can be neither built nor tested.
pub fn read_for(project: &Project, pages: &[String]) -> Result<BTreeSet<String>> {
    let vault = Vault::new(project);
    let of_scripts = scripts_of(project, pages)?.into_iter().flat_map(|script| script.files());
    let mut files: BTreeSet<_> = of_scripts.map(|file| project.name_of(&file)).collect();
    for page in pages {
        files.extend(sources(&vault, &shown(project, page)?));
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

/// Returns the file to which an address in the file `from` leads.
pub(crate) fn file_at(from: &str, address: &str) -> String {
    let mut file = decoded(address.split(['#', '?']).next().unwrap_or_default());
    if file.ends_with('/') {
        file += "index.html";
    }
    match file.strip_prefix('/') {
        Some(from_root) => beside("src/SUMMARY.md", from_root),
        None => beside(from, &file),
    }
}

/// Returns the Python that these pages below `src/` run, apart from that of their comments.
pub fn scripts_of(project: &Project, pages: &[String]) -> Result<Vec<Script>> {
    let mut found = Vec::new();
    for page in pages {
        let shown =
            visible(&Page::read(project, &project.src().join(page))?.with_includes(project));
        let runs = shown.directives("run");
        found.extend(runs.iter().filter_map(|run| scripts::named_by(project, &shown, run)?.ok()));
    }
    Ok(found)
}

/// Returns the files of a page's programs to edit, and the Python that it runs.
fn programs(vault: &Vault<'_>, page: &Document) -> BTreeSet<String> {
    let runs = page.directives("run");
    let mut files: BTreeSet<_> =
        runs.iter().flat_map(|run| scripts::files(&vault.cache, page, run)).collect();
    // Readers see nothing of a script's data, so these get no further than other files that no page uses.
    files.retain(|file| is_python(file));
    for editor in editors(page).into_iter().filter_map(|it| it.editor.ok()) {
        let opened = |file: &str| vault.cache.depend_on(&[file]);
        let program = Program::read(vault.cache.project(), &editor.main, None, &opened);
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

/// Returns the text of a file that may be a page or a part of one. Pictures and the like would take minutes to parse.
pub fn text_in(file: &Path) -> Option<String> {
    fs::metadata(file).ok().filter(|it| it.len() <= LARGEST)?;
    let text = shell::read_text(file)
        .or_else(|_| fs::read(file).map(|it| String::from_utf8_lossy(&it).into_owned()));
    text.ok().filter(|text| !text.contains('\0'))
}
