//! Decides to which page a source file belongs.
//!
//! It belongs to the nearest folder that has pages. A folder without pages may also hold unrelated work, so it counts only if
//!
//! - the folder with the pages is that of one exercise, or
//! - it is a program as a whole, with a `main.py` or a `Cargo.toml`, or
//! - a public page links to it, or to a source file in it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use front::course::is_of_the_course;
use front::project::is_folder_of_a_tool;
use walkdir::{DirEntry, WalkDir};

use super::program::{Program, is_source};
use super::{folder_of, graded};
use crate::index::outline::Outline;
use crate::paths::with_slashes;

/// The names of the page that speaks for its folder, in lower case.
const MAIN_PAGES: [&str; 2] = ["index", "readme"];

/// The greatest number of source files in a folder without pages that are still read as an exercise's programs and tests.
const MOST_SOURCES: usize = 500;

/// The pages and the source files below `src/`.
#[derive(Default)]
pub(super) struct Folders {
    src: PathBuf,
    /// The pages of each folder that has any.
    pages: BTreeMap<PathBuf, Vec<FolderPage>>,
    /// The page of each source file that has one, below `src/`.
    pub(super) pages_of_sources: BTreeMap<PathBuf, String>,
    /// The source files that belong to a private page only because it lies beside them, and so does a public one.
    pub(super) private_by_default: Vec<PathBuf>,
    /// The folders without pages that have so many source files that they are libraries, such as `vendor`, each with its
    /// page. Their files are read only if a program imports them.
    pub(super) pages_of_libraries: Vec<(PathBuf, String)>,
}

struct FolderPage {
    /// Its path below `src/`.
    path: String,
    /// The name of its file in lower case, without the ending.
    stem: String,
    is_public: bool,
}

impl Folders {
    /// The pages of the outline count as public, apart from the `private` ones.
    pub(super) fn read(outline: &Outline<'_>, private: &BTreeSet<String>) -> Self {
        let project = outline.cache().project();
        let src = project.src();
        let mut folders = Self { src: src.clone(), ..Self::default() };
        let mut sources = Vec::new();
        for file in walk(&src, &|_| true) {
            let path = with_slashes(file.strip_prefix(&src).unwrap_or(&file));
            if is_source(&file) {
                sources.extend((!is_of_a_grader(&file)).then_some(file));
            } else if path.ends_with(".md") && path != "SUMMARY.md" {
                let is_public = outline.pages.contains_key(&path) && !private.contains(&path)
                    || is_of_the_course(&format!("src/{path}"));
                let page = FolderPage { stem: stem_of(&file), path, is_public };
                folders.pages.entry(folder_of(&file).into()).or_default().push(page);
            }
        }
        let mut linked = BTreeMap::new();
        for (page, facts) in outline.pages.iter().filter(|(page, _)| !private.contains(*page)) {
            for target in facts.mentions.links.iter().map(|link| project.root().join(link)) {
                let folder = if is_source(&target) { folder_of(&target).into() } else { target };
                linked.entry(folder).or_insert(page);
            }
        }
        for library in folders.libraries_among(&sources) {
            let inside: Vec<_> =
                sources.extract_if(.., |file| file.starts_with(&library)).collect();
            let page = folders.page_of(&inside[0], &linked);
            folders.pages_of_libraries.extend(page.map(|page| (library, page)));
        }
        let with_page = |file: PathBuf| Some((folders.page_of(&file, &linked)?, file));
        let found: Vec<_> = sources.into_iter().filter_map(with_page).collect();
        folders.pages_of_sources = found.into_iter().map(|(page, file)| (file, page)).collect();
        let by_default =
            folders.pages_of_sources.keys().filter(|file| folders.is_private_by_default(file));
        folders.private_by_default = by_default.cloned().collect();
        folders
    }

    /// Each is the outermost folder of its kind below a page.
    fn libraries_among(&self, sources: &[PathBuf]) -> Vec<PathBuf> {
        let mut sizes = BTreeMap::<&Path, usize>::new();
        for siblings in sources.chunk_by(|one, next| one.parent() == next.parent()) {
            let above = siblings[0].ancestors().skip(1);
            let outermost = above.take_while(|folder| !self.pages.contains_key(*folder)).last();
            let Some(folder) = outermost else { continue };
            *sizes.entry(folder).or_default() += siblings.len();
        }
        sizes.retain(|folder, size| *size > MOST_SOURCES && folder.starts_with(&self.src));
        sizes.into_keys().map(Path::to_owned).collect()
    }

    /// Returns whether a page below `src/` is public.
    pub(super) fn is_public(&self, page: &str) -> bool {
        let beside = self.pages.get(folder_of(&self.src.join(page)));
        beside.into_iter().flatten().any(|other| other.path == page && other.is_public)
    }

    fn is_private_by_default(&self, file: &Path) -> bool {
        let Some((_, pages)) = self.nearest(file) else { return false };
        let is_namesake = |page: &FolderPage| page.stem == stem_of(file);
        !self.is_among_private_pages(file)
            && chosen(pages, file).is_some_and(|page| !page.is_public && !is_namesake(page))
    }

    /// `linked` has the paths to which public pages link, each with such a page.
    fn page_of(&self, file: &Path, linked: &BTreeMap<PathBuf, &String>) -> Option<String> {
        let (folder, pages) = self.nearest(file)?;
        let own = chosen(pages, file)?;
        let between: Vec<_> =
            file.ancestors().skip(1).take_while(|above| *above != folder).collect();
        if between.is_empty()
            || self.is_of_one_exercise(folder)
            || between.iter().any(|above| Program::in_folder(above).is_some())
        {
            return Some(own.path.clone());
        }
        let linking = between.iter().find_map(|above| linked.get(*above))?;
        Some(if own.is_public { (*linking).clone() } else { own.path.clone() })
    }

    fn nearest(&self, file: &Path) -> Option<(&PathBuf, &Vec<FolderPage>)> {
        file.ancestors().skip(1).find_map(|folder| self.pages.get_key_value(folder))
    }

    /// Returns whether no folder below this one has pages. At the top of the notes, it must also have only one itself.
    fn is_of_one_exercise(&self, folder: &Path) -> bool {
        let mut with_pages = self.at_and_below(folder);
        let has_one_page = with_pages.next().is_some_and(|pages| pages.len() == 1);
        with_pages.next().is_none() && (has_one_page || !self.is_top(folder))
    }

    fn at_and_below(&self, folder: &Path) -> impl Iterator<Item = &Vec<FolderPage>> {
        let later = self.pages.range(folder.to_owned()..);
        later.take_while(move |(other, _)| other.starts_with(folder)).map(|(_, pages)| pages)
    }

    /// Returns whether a folder is `src/`, or the top of the notes that an import puts there.
    fn is_top(&self, folder: &Path) -> bool {
        folder.strip_prefix(&self.src).map_or(true, |below| below.iter().count() <= 1)
    }

    /// Returns whether the nearest folder with pages has only private ones.
    pub(super) fn is_among_private_pages(&self, file: &Path) -> bool {
        self.nearest(file).is_some_and(|(_, pages)| pages.iter().all(|page| !page.is_public))
    }
}

/// Returns whether a file is in a Python project's copy of the grader, which is not the owner's code.
fn is_of_a_grader(file: &Path) -> bool {
    let folder = folder_of(file);
    graded::copied_grader(folder_of(folder)).is_some_and(|grader| grader == folder)
}

/// Chooses among the pages of a folder: the one that has the file's name, or else the README, or else a private one.
fn chosen<'a>(pages: &'a [FolderPage], file: &Path) -> Option<&'a FolderPage> {
    let stem = stem_of(file);
    let namesake = pages.iter().find(|page| page.stem == stem);
    let main = pages.iter().find(|page| MAIN_PAGES.contains(&&*page.stem));
    let rank =
        |page: &&FolderPage| (page.is_public, is_of_the_course(&format!("src/{}", page.path)));
    namesake.or(main).or_else(|| pages.iter().min_by_key(rank))
}

fn stem_of(file: &Path) -> String {
    file.file_stem().unwrap_or_default().to_string_lossy().to_lowercase()
}

/// Returns the files below a folder, apart from pages, dot-files and the folders of tools.
pub(super) fn files_below(folder: &Path) -> Vec<PathBuf> {
    walk(folder, &|entry| !is_markdown(entry.path()))
}

/// Returns whether a path lies in a folder, and is neither a page, nor a dot-file, nor in the folder of a tool.
pub(super) fn is_own_file(folder: &Path, path: &Path) -> bool {
    let mut way = path.ancestors().take_while(|above| *above != folder);
    path.starts_with(folder)
        && !is_markdown(path)
        && !way.any(|above| is_hidden(above) || is_folder_of_a_tool(above))
}

fn walk(folder: &Path, counts: &dyn Fn(&DirEntry) -> bool) -> Vec<PathBuf> {
    let is_of_a_tool =
        |entry: &DirEntry| entry.file_type().is_dir() && is_folder_of_a_tool(entry.path());
    let all = WalkDir::new(folder).min_depth(1).follow_links(true).sort_by_file_name().into_iter();
    let entries =
        all.filter_entry(|entry| !is_hidden(entry.path()) && !is_of_a_tool(entry) && counts(entry));
    entries.flatten().filter(|entry| entry.file_type().is_file()).map(DirEntry::into_path).collect()
}

fn is_hidden(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."))
}

fn is_markdown(file: &Path) -> bool {
    let ending = file.extension().unwrap_or_default();
    ending.eq_ignore_ascii_case("md") || ending.eq_ignore_ascii_case("markdown")
}
