//! The files below `src/` that links can name, and the paths under which they are published.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use front::course::listed_pages;
use front::project::{Project, clean};
use notes::page::Page;
use walkdir::WalkDir;

/// An index of `src/`, read when it is first needed. All paths are relative to that folder.
pub(crate) struct Vault<'a> {
    pub(super) project: &'a Project,
    pub(super) listed: BTreeSet<String>,
    /// The paths for each file name in lower case.
    files: OnceCell<BTreeMap<String, Vec<String>>>,
    /// The ids of the headings of each page, by their letters.
    headings: RefCell<BTreeMap<String, BTreeMap<String, String>>>,
}

impl<'a> Vault<'a> {
    pub(crate) fn new(project: &'a Project) -> Self {
        let listed =
            listed_pages(project).unwrap_or_default().iter().map(|it| beside("", it)).collect();
        Self { project, listed, files: OnceCell::new(), headings: RefCell::default() }
    }

    /// Finds the file whose path ends in `name`, in any case. Of several, the nearest to `page` wins.
    pub(super) fn find(&self, page: &str, name: &str) -> Option<&str> {
        let files = self.files.get_or_init(|| self.read());
        [format!("{name}.md"), name.to_owned()].iter().find_map(|name| {
            let near = beside(page, name).to_lowercase();
            let end = format!("/{}", name.trim_start_matches('/')).to_lowercase();
            let named = files.get(end.rsplit('/').next()?)?.iter().map(String::as_str);
            let is_near = |file: &str| file.to_lowercase() == near;
            named
                .filter(|file| is_near(file) || format!("/{file}").to_lowercase().ends_with(&end))
                .max_by_key(|file| {
                    let shared = file.split('/').zip(page.split('/')).take_while(|(a, b)| a == b);
                    (is_near(file), shared.count(), std::cmp::Reverse(file.len()))
                })
        })
    }

    fn read(&self) -> BTreeMap<String, Vec<String>> {
        let (src, mut files) = (self.project.src(), BTreeMap::<_, Vec<_>>::new());
        let entries = WalkDir::new(&src).follow_links(true).sort_by_file_name().into_iter();
        for entry in entries.flatten().filter(|entry| entry.file_type().is_file()) {
            let name = entry.file_name().to_string_lossy().to_lowercase();
            files
                .entry(name)
                .or_default()
                .extend(entry.path().strip_prefix(&src).map(with_slashes));
        }
        files
    }

    /// Returns the id of the heading with this text or id, ignoring case and punctuation.
    pub(super) fn heading(&self, page: &str, heading: &str) -> Option<String> {
        let letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
        let read = || {
            let Ok(page) = Page::read(self.project, &self.project.src().join(page)) else {
                return BTreeMap::new();
            };
            let named =
                front::course::markdown::headings(&page.text).into_iter().filter_map(|it| {
                    let id = it.attributes.iter().find_map(|word| word.strip_prefix('#'))?;
                    Some((letters(&it.text), id.to_owned()))
                });
            named.chain(page.ids().into_iter().rev().map(|id| (letters(&id), id))).collect()
        };
        self.headings
            .borrow_mut()
            .entry(page.into())
            .or_insert_with(read)
            .get(&letters(heading))
            .cloned()
    }
}

fn with_slashes(path: &Path) -> String {
    path.display().to_string().replace('\\', "/")
}

/// Returns the file that a relative path on `page` names.
pub(super) fn beside(page: &str, path: &str) -> String {
    with_slashes(&clean(&Path::new(page).with_file_name("").join(path)))
}

/// Returns the path that mdBook must use for a page. A README.md is the index of its folder, and characters that
/// would break the sidebar's script or an address are replaced by their codes. Other files keep their paths.
pub(crate) fn published(file: &str) -> String {
    if file.strip_suffix(".md").is_none() {
        return file.to_owned();
    }
    let (folder, name) = file.split_at(file.rfind('/').map_or(0, |slash| slash + 1));
    let name = if name.eq_ignore_ascii_case("README.md") { "index.md" } else { name };
    let safe =
        |c| if "'\"#?%:".contains(c) { format!("_{:x}", u32::from(c)) } else { String::from(c) };
    folder.chars().chain(name.chars()).map(safe).collect()
}
