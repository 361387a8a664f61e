//! Chooses the files that an import copies for exercises in Python, whether or not a page runs them yet.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Result;
use front::project::{Project, is_folder_of_a_tool};
use front::script::{MAIN, Script, is_named, is_python};
use pages::index::public::scripts_of;

use super::{doubts, is_markdown, key};

/// Returns those of `all` files of the folder `src/name` that belong to a program. `shown` are its public pages.
pub(super) fn files<'a>(
    project: &Project,
    name: &str,
    all: &'a [PathBuf],
    shown: &[String],
) -> Result<Vec<&'a PathBuf>> {
    let notes = Notes::new(project.src().join(name), all, |page| {
        shown.contains(&format!("{name}/{}", key(page)))
    });
    let mut scripts = scripts_of(project, shown)?;
    let mains = all.iter().filter(|file| file.ends_with(MAIN) && notes.is_among_public_pages(file));
    scripts.extend(mains.filter_map(|main| Script::in_folder(notes.root.join(main).parent()?)));
    let mut files = Vec::new();
    for script in &scripts {
        let Ok(folder) = script.folder().strip_prefix(&notes.root) else { continue };
        let (named, text, looks_upwards) = (script.files(), script.text(), script.looks_upwards());
        // No reading of Python finds all files that it opens, so a folder of its own comes whole.
        let is_whole = folder != Path::new("") && !notes.has_private_page_below(folder);
        let belongs = |file: &&PathBuf| {
            let name = file.file_name().unwrap_or_default().to_string_lossy();
            let may_be_used = is_whole && file.starts_with(folder)
                || looks_upwards && (is_python(file) || is_named(&name, &text));
            named.contains(&notes.root.join(file))
                || may_be_used && notes.is_among_public_pages(file)
        };
        files.extend(all.iter().filter(|file| !is_markdown(&key(file))).filter(belongs));
    }
    Ok(files)
}

/// The folders of the notes, by their paths from the root of these.
struct Notes<'a> {
    root: PathBuf,
    /// For each folder with pages, whether each of them is public.
    pages: BTreeMap<&'a Path, Vec<bool>>,
}

impl<'a> Notes<'a> {
    fn new(root: PathBuf, all: &'a [PathBuf], is_public: impl Fn(&Path) -> bool) -> Self {
        let mut pages = BTreeMap::<_, Vec<_>>::new();
        for page in all.iter().filter(|file| is_markdown(&key(file))) {
            pages.entry(page.parent().unwrap_or(page)).or_default().push(is_public(page));
        }
        Self { root, pages }
    }

    fn has_private_page_below(&self, folder: &Path) -> bool {
        self.pages.iter().any(|(other, pages)| other.starts_with(folder) && pages.contains(&false))
    }

    /// Returns whether the nearest folder with pages has a public one. The folder of a tool, or one that looks private, has none.
    fn is_among_public_pages(&self, file: &Path) -> bool {
        let folders = || file.ancestors().skip(1);
        let nearest = folders().find_map(|folder| self.pages.get(folder));
        nearest.is_none_or(|pages| pages.contains(&true))
            && !folders().any(|folder| is_folder_of_a_tool(&self.root.join(folder)))
            && !doubts::has_telling_path(&self.root, &key(file))
    }
}
