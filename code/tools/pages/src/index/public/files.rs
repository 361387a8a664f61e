//! The decision on the files below `src/` that are not pages. All paths are relative to that folder.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use front::course::is_of_the_course;
use front::project::{Project, is_folder_of_a_tool};
use notes::dialects::{Comments, FrontMatter, visible};
use notes::document::{Document, Edits};
use notes::page::Page;
use walkdir::WalkDir;

use super::folders::{self, Folders, Pages, around};
use super::held_back::has_rules_among_pages;
use super::names::{Names, is_dot_name, is_for_hosts};
use super::uses::Uses;
use super::{Publication, Reason, reason_for_page, unselected};
use crate::index::exercises::{Code, Exercises};
use crate::index::imported;
use crate::index::outline::Outline;
use crate::index::withheld::Withheld;
use crate::paths::{folded, text_in};
use crate::read::Reading;
use crate::read::solutions::Solutions;

/// The folders of the course's scripts, which load their files by themselves.
const SCRIPTS: [&str; 5] = ["edit/", "lab/", "python/", "review/", "search/"];
/// The one dot-file that comes with the course. It is of no use on a site, but no secret either.
const ALIAS: &str = ".cargo/config.toml";

/// The files that deserve their owner's attention. All others are published.
#[derive(Debug, Default)]
pub struct Files {
    /// Those that must not be published. A folder, such as `.git` or that of a tool, stands for all that is in it.
    pub private: BTreeMap<String, Reason>,
    /// Those that are published although no page uses them.
    pub unused: Vec<String>,
    /// Those that are published only because a public page uses them.
    pub rescued: Vec<String>,
    /// The pages that are published although they do not opt in, as others beside them do.
    pub unselected: Vec<String>,
    /// The links to folders whose files are published although git ignores the link.
    pub linked: Vec<String>,
    /// The code of the public exercises. Unlike the other paths, its paths begin at the root of the notebook.
    pub code: Code,
}

impl Files {
    /// Decides on all files, given the public pages. `is_written` says whether a build has made a file.
    pub(crate) fn of(
        outline: &Outline<'_>,
        withheld: &Withheld,
        is_written: &dyn Fn(&str) -> bool,
    ) -> Result<Self> {
        let mut names = Names::new(outline.cache().project().root());
        let mut files = Self::with(outline, withheld, is_written, &mut names)?;
        files.linked = ignored_links(outline.cache().project(), &mut names)?;
        Ok(files)
    }

    /// Decides on the owner's files by these rules, with all solutions shown, and without reading the course.
    pub fn of_owner(project: &Project, names: &mut Names) -> Result<Self> {
        let own = Publication::own_pages(project, names)?;
        Self::with(&Outline::read(&own, true)?, &Withheld::default(), &|_| false, names)
    }

    fn with(
        outline: &Outline<'_>,
        withheld: &Withheld,
        is_written: &dyn Fn(&str) -> bool,
        names: &mut Names,
    ) -> Result<Self> {
        let project = outline.cache().project();
        let mut files = Self::default();
        files
            .private
            .extend(withheld.files(project).into_iter().map(|it| (it.into(), Reason::Solution)));
        let (mut pages, mut own): (Vec<_>, Vec<_>) =
            all_files(project).partition(|file| is_page(file));
        own.retain(|file| {
            !is_shipped(file) && !is_written(file) && !files.private.contains_key(file)
        });
        let of_tools = folders::of_tools(&project.src(), &own);
        let folder_of_a_tool =
            |file: &str| around(file).find_map(|folder| of_tools.get(folder).copied());
        pages.retain(|page| outline.pages.contains_key(page) || folder_of_a_tool(page).is_none());
        files.unselected = unselected_pages(project, &pages)
            .into_iter()
            .filter(|it| outline.pages.contains_key(it))
            .collect();
        if own.is_empty() {
            return Ok(files);
        }
        let (users, imported) = (Users::of(outline, &pages, names)?, imported::copies(project)?);
        files.code = users.code(names, &own)?;
        let used = users.uses.public.iter().chain(&users.uses.read);
        let partly_used: BTreeSet<_> =
            used.filter_map(|name| folder_of_a_tool(name.strip_prefix("src/")?)).collect();
        for file in &own {
            match folder_of_a_tool(file)
                .filter(|_| !users.uses.public.contains(&format!("src/{file}")))
            {
                Some(folder) if !partly_used.contains(folder) => {
                    files.withhold(folder, Reason::Tool);
                }
                Some(_) => files.withhold(file, Reason::Tool),
                None => files.decide(outline, file, names, &users, imported.contains(file))?,
            }
        }
        Ok(files)
    }

    fn withhold(&mut self, file: &str, reason: Reason) {
        self.private.insert(file.into(), reason);
    }

    fn decide(
        &mut self,
        outline: &Outline<'_>,
        file: &str,
        names: &mut Names,
        users: &Users<'_>,
        is_imported: bool,
    ) -> Result<()> {
        let (name, uses) = (format!("src/{file}"), &users.uses);
        let in_text = reason_in_text(outline, file);
        let has_private_names =
            file == ".gitignore" && has_rules_among_pages(outline.cache().project());
        let reason = if has_private_names {
            Some(Reason::PrivateUse)
        } else {
            names.reason(&name)?.or(in_text)
        };
        let can_be_public = !matches!(in_text, Some(Reason::FrontMatter | Reason::Comments))
            && !file.ends_with(".git");
        if uses.public.contains(&name) && can_be_public {
            self.rescued.extend(reason.map(|_| file.to_owned()));
        } else if let Some(reason) = reason {
            self.withhold(file, reason);
        } else if is_for_hosts(file) {
            // No page uses such a file, and none can withhold it.
        } else if self.code.sources.contains(&name) {
            // An exercise's code is as public as its page.
            self.unused.extend((!uses.read.contains(&name)).then(|| file.to_owned()));
        } else if users.is_private(file) || uses.namesakes.contains(&name) {
            self.withhold(file, Reason::PrivateUse);
        } else if uses.read.contains(&name) {
            // A public page shows a part of it, or runs it.
        } else if users.of_unlisted.private.contains(&name)
            || users.of_unlisted.namesakes.contains(&name)
        {
            self.withhold(file, Reason::UnlistedUse);
        } else if users.folders.holds_back(file) {
            self.withhold(file, Reason::PrivateFolder);
        } else if users
            .exercises
            .page_of(&name)
            .is_some_and(|page| users.private_pages.contains(&folded(page)))
        {
            self.withhold(file, Reason::PrivateUse);
        } else if is_imported {
            self.withhold(file, Reason::Unneeded);
        } else {
            self.unused.push(file.into());
        }
        Ok(())
    }

    /// Removes the copies of the private files from a built site.
    pub fn remove_from(&self, site: &Path) -> Result<()> {
        let copies = self.private.keys().map(String::as_str).chain([ALIAS]).map(|it| site.join(it));
        for copy in copies.filter(|copy| copy.exists()) {
            let removed =
                if copy.is_dir() { fs::remove_dir_all(&copy) } else { fs::remove_file(&copy) };
            removed.with_context(|| format!("cannot remove {}", copy.display()))?;
        }
        // mdBook makes every folder of `src/`, and a folder's name may be private too.
        for entry in WalkDir::new(site).min_depth(1).contents_first(true) {
            let entry = entry?;
            if entry.file_type().is_dir() && fs::read_dir(entry.path())?.next().is_none() {
                fs::remove_dir(entry.path())?;
            }
        }
        Ok(())
    }

    /// Returns the name under which a private file is reported: that of the dot folder around it, if there is one.
    pub fn reported(file: &str) -> &str {
        let mut ends = file.match_indices('/').map(|(at, _)| &file[..at]);
        ends.find(|folder| folder.rsplit('/').next().is_some_and(is_dot_name)).unwrap_or(file)
    }
}

/// Lists the files as mdBook finds them, but each `.git` as a whole.
fn all_files(project: &Project) -> impl Iterator<Item = String> {
    let all = WalkDir::new(project.src()).follow_links(true).sort_by_file_name().into_iter();
    let entries =
        all.filter_entry(|entry| !entry.path().parent().is_some_and(|it| it.ends_with(".git")));
    let files = entries.flatten().filter(|it| !it.file_type().is_dir() || it.file_name() == ".git");
    files.map(|file| project.name_of(file.path()).replacen("src/", "", 1))
}

/// Returns whether mdBook takes a file for a page, and so does not copy it.
fn is_page(file: &str) -> bool {
    Path::new(file).extension().is_some_and(|it| it == "md")
}

/// Returns whether a file is of a kind that the course has in that place.
fn is_shipped(file: &str) -> bool {
    let is_script = SCRIPTS.iter().any(|folder| file.starts_with(folder))
        && [
            ".js",
            ".css",
            ".html",
            "/NOTICES.txt",
            "/sources.txt",
            "/LICENSE-ts-fsrs",
            "/LICENSE-minisearch",
        ]
        .iter()
        .any(|ending| file.ends_with(ending));
    let is_picture =
        file == "preview.png" || file.starts_with("zoo/runs/") && file.ends_with(".svg");
    file == ALIAS || (is_script || is_picture) && !file.contains("/.")
}

/// The pages as the users of files, also those that SUMMARY.md does not list.
struct Users<'a> {
    exercises: Exercises<'a>,
    uses: Uses,
    /// The uses of unlisted pages.
    of_unlisted: Uses,
    /// The folded names of the private pages.
    private_pages: BTreeSet<String>,
    folders: Folders,
}

impl<'a> Users<'a> {
    /// Returns whether private text uses a file, or the file goes with such text.
    fn is_private(&self, file: &str) -> bool {
        self.uses.private.contains(&format!("src/{file}"))
            || goes_with_private_text(file, &self.private_pages, &self.uses)
    }

    /// Returns the code of the public pages, given the owner's `files`.
    fn code(&self, names: &mut Names, files: &[String]) -> Result<Code> {
        let mut candidates = BTreeSet::new();
        for file in files {
            let name = format!("src/{file}");
            let is_used_elsewhere =
                self.is_private(file) || self.of_unlisted.private.contains(&name);
            let is_shown = self.uses.public.contains(&name) || self.uses.read.contains(&name);
            if self.exercises.page_of(&name).is_some()
                && (is_shown || !is_used_elsewhere)
                && names.reason(&name)?.is_none()
            {
                candidates.insert(name);
            }
        }
        Ok(self.exercises.code(&candidates))
    }

    fn of(outline: &'a Outline<'a>, pages: &[String], names: &mut Names) -> Result<Self> {
        let vault = &outline.reader.vault;
        let project = vault.cache.project();
        let mut users = Self {
            exercises: Exercises::of(outline),
            uses: Uses::default(),
            of_unlisted: Uses::default(),
            private_pages: BTreeSet::new(),
            folders: Folders::default(),
        };
        for page in outline.pages.keys() {
            users.folders.add(page, Pages::Public);
            users.uses.add(vault.cache.get(&format!("uses of {page}"), &[], || {
                let Reading { whole, published, .. } = &*outline.reader.page(page)?;
                Ok(Uses::of(vault, whole, &without_html_comments(published)))
            })?);
        }
        let unselected = unselected_pages(project, pages);
        for page in pages.iter().filter(|page| !outline.pages.contains_key(*page)) {
            let name = format!("src/{page}");
            let path = project.root().join(&name);
            let text = text_in(&path).unwrap_or_default();
            let reason = reason_for_page(names, &name, &text)?;
            let is_private = reason.is_some() || unselected.contains(page);
            if !is_private && is_of_the_course(&name) {
                users.folders.add(page, Pages::Public);
                continue;
            }
            let is_included = users.uses.read.contains(&name);
            let whole = Page { name, path, text }.with_includes(project);
            let all = Uses::of(vault, &whole, &Document::of("")).only_private();
            if is_private {
                users.private_pages.insert(folded(page));
                users.uses.add(all);
                // An old version says nothing of the files beside it.
                if !matches!(reason, Some(Reason::Backup | Reason::Dot)) {
                    users.folders.add(page, Pages::Private);
                }
            } else {
                users.uses.add(Uses::of(vault, &whole, &visible(&whole)).only_private());
                if !is_included {
                    users.of_unlisted.add(all);
                }
            }
        }
        Ok(users)
    }
}

/// Returns the links to folders that git ignores. What is behind a link follows only its own rules.
fn ignored_links(project: &Project, names: &mut Names) -> Result<Vec<String>> {
    let all = WalkDir::new(project.src()).min_depth(1).sort_by_file_name().into_iter();
    let entries = all.filter_entry(|entry| !is_dot_name(&entry.file_name().to_string_lossy()));
    let mut links = Vec::new();
    for link in entries.flatten().filter(|entry| entry.path_is_symlink() && entry.path().is_dir()) {
        let name = project.name_of(link.path());
        if names.reason(&name)? == Some(Reason::Ignored)
            && !around(&name)
                .chain([&*name])
                .any(|folder| is_folder_of_a_tool(&project.root().join(folder)))
        {
            links.push(name.replacen("src/", "", 1));
        }
    }
    Ok(links)
}

/// Returns the owner's pages that do not opt in, although others in the same folder of `src/` do.
fn unselected_pages(project: &Project, pages: &[String]) -> BTreeSet<String> {
    let own = pages.iter().filter(|page| !is_of_the_course(&format!("src/{page}")));
    let own: Vec<_> = own
        .map(|page| (page.as_str(), text_in(&project.src().join(page)).unwrap_or_default()))
        .collect();
    let folder = |page: &str| page.split_once('/').map(|(folder, _)| folder.to_owned());
    let folders = own.chunk_by(|a, b| folder(a.0) == folder(b.0));
    folders
        .flat_map(|pages| unselected(pages.iter().map(|(page, text)| (*page, text.as_str()))))
        .collect()
}

/// Returns whether a file is named after a private page, as editors name its exports and its folder of pictures, or is in a
/// folder to which only private text links.
fn goes_with_private_text(file: &str, private_pages: &BTreeSet<String>, uses: &Uses) -> bool {
    file.match_indices(['.', '/', '(']).map(|(end, _)| &file[..end]).any(|start| {
        let folder = format!("src/{start}/index.html");
        private_pages.contains(&folded(&format!("{}.md", start.trim_end())))
            || uses.private.contains(&folder) && !uses.public.contains(&folder)
    })
}

/// Such comments stay in a page's source, but an author who comments a picture out does not mean to publish it.
fn without_html_comments(page: &Document) -> Document {
    let mut edits = Edits::default();
    // Only a comment with a dot can name a file, and any edit makes the page be parsed again.
    for (_, bytes) in page.comments().filter(|(comment, _)| comment.contains('.')) {
        edits.replace(bytes.clone(), "");
    }
    page.edited(&edits)
}

/// Recognises a page under another name, such as `notes.markdown`. mdBook would copy it with all that is private in it.
fn reason_in_text(outline: &Outline<'_>, file: &str) -> Option<Reason> {
    let lower = file.to_lowercase();
    // These may mention the tag of a solution.
    if [".js", ".css", ".svg"].iter().any(|ending| lower.ends_with(ending)) {
        return None;
    }
    let text = text_in(&outline.cache().project().src().join(file))?;
    let page = Document::of(&text);
    let is_markdown = lower.contains(".md") || lower.ends_with(".markdown");
    let has_solution = || {
        ["olution", "OLUTION", "[!"].iter().any(|word| text.contains(word))
            && !Solutions::find(&outline.reader.vault, &page).is_ok_and(|it| it.folds.is_empty())
    };
    if FrontMatter::of(&text).is_private().unwrap_or(is_markdown) {
        Some(Reason::FrontMatter)
    } else if is_markdown && !Comments::of(&page).closed.is_empty()
        || lower.ends_with(".canvas") && text.contains("%%")
    {
        Some(Reason::Comments)
    } else if lower.contains(".md.") {
        Some(Reason::Backup)
    } else {
        (!outline.reader.shows_solutions && has_solution()).then_some(Reason::Solution)
    }
}
