//! The questions that a result may ask of the disk. It stays valid while their answers stay the same.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::time::SystemTime;

use ::cache::{Contents, Kept, hash};
use front::course::listed_pages;
use front::project::{Project, list_files};
use notes::dialects::property;
use notes::page::Page;
use walkdir::WalkDir;

use crate::index::public::held_back::private_attachments;
use crate::paths::{HEAD, beside, folded, with_slashes};

/// Something that a result depends on, besides its arguments.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Input {
    /// A file, or all files in a folder, by the path from the root of the notebook.
    Files(String),
    /// Whether SUMMARY.md lists a page.
    Listed(String),
    /// The files below `src/` that have a name.
    Named(String),
    /// The page that has an alias.
    Alias(String),
    /// The variables that a page's program sees.
    Environment,
    /// A failure, which may not happen again: a compiler may have been stopped.
    Failure,
}

impl Kept for Input {
    fn write(&self, text: &mut String) {
        let (kind, name): (usize, _) = match self {
            Self::Files(path) => (0, path),
            Self::Listed(page) => (1, page),
            Self::Named(name) => (2, name),
            Self::Alias(alias) => (3, alias),
            Self::Environment => (4, &String::new()),
            Self::Failure => (5, &String::new()),
        };
        kind.write(text);
        name.write(text);
    }

    fn read(text: &mut &str) -> Option<Self> {
        let kinds = [Self::Files, Self::Listed, Self::Named, Self::Alias, |_| Self::Environment];
        Some(kinds.get(usize::read(text)?)?(String::read(text)?))
    }
}

/// The notebook as one build sees it. Each part is read when it is first needed. Pages are named from `src/`.
pub(crate) struct Inputs<'a> {
    pub(super) project: &'a Project,
    pub(super) began: SystemTime,
    /// The inputs of the result that is being made.
    pub(super) asked: RefCell<BTreeSet<Input>>,
    /// The state of each input. One that cannot be relied on has none.
    states: RefCell<BTreeMap<Input, Option<String>>>,
    listed: BTreeSet<String>,
    /// The paths for each file name in lower case.
    files: OnceCell<BTreeMap<String, Vec<String>>>,
    /// The page for each of Obsidian's `aliases`, in lower case.
    aliases: OnceCell<BTreeMap<String, String>>,
}

impl<'a> Inputs<'a> {
    pub(super) fn new(project: &'a Project) -> Self {
        let began = SystemTime::now();
        let listed = listed_pages(project).iter().flatten().map(|it| beside("", it)).collect();
        let (asked, states, files, aliases) = Default::default();
        Self { project, began, asked, states, listed, files, aliases }
    }

    /// Says that the result which is being made depends on these inputs.
    pub(crate) fn add(&self, inputs: &BTreeSet<Input>) {
        self.asked.borrow_mut().extend(inputs.iter().cloned());
    }

    /// Returns the result of `make` with its inputs, which also count for the result that is being made.
    pub(crate) fn of<T>(&self, make: impl FnOnce() -> T) -> (T, BTreeSet<Input>) {
        let outer = self.asked.take();
        let result = make();
        let inner = self.asked.replace(outer);
        self.add(&inner);
        (result, inner)
    }

    /// Returns whether SUMMARY.md lists a page.
    pub(crate) fn lists(&self, page: &str) -> bool {
        self.asked.borrow_mut().insert(Input::Listed(page.into()));
        self.listed.contains(page)
    }

    /// Returns the paths of all files that have this name, in any case.
    pub(crate) fn named(&self, name: &str) -> &[String] {
        let name = folded(name);
        let paths = self.files.get_or_init(|| self.read()).get(&name);
        self.asked.borrow_mut().insert(Input::Named(name));
        paths.map_or(&[], Vec::as_slice)
    }

    /// Returns the page that has this alias, in any case.
    pub(crate) fn aliased(&self, alias: &str) -> Option<&str> {
        let of_page = |page: &String| {
            let text = self.text(page);
            let mut aliases = ["aliases", "alias"].map(|key| property(&text, key)).concat();
            // Logseq's links name a page by its `title::`, whatever its file is called.
            if !text.starts_with(['-', '+']) {
                aliases.extend(property(&text, "title"));
            }
            aliases.iter().map(|alias| (folded(alias), page.clone())).collect::<Vec<_>>()
        };
        let all = self.aliases.get_or_init(|| self.listed.iter().flat_map(of_page).collect());
        self.asked.borrow_mut().insert(Input::Alias(alias.into()));
        all.get(&folded(alias)).map(String::as_str)
    }

    fn read(&self) -> BTreeMap<String, Vec<String>> {
        let (src, mut files) = (self.project.src(), BTreeMap::<_, Vec<_>>::new());
        let all = WalkDir::new(&src).follow_links(true).sort_by_file_name().into_iter();
        // Obsidian keeps deleted files in `.trash`, and no link leads there.
        let entries = all
            .filter_entry(|entry| [".git", ".trash"].iter().all(|name| entry.file_name() != *name));
        for entry in entries.flatten().filter(|entry| entry.file_type().is_file()) {
            let name = folded(&entry.file_name().to_string_lossy());
            files
                .entry(name)
                .or_default()
                .extend(entry.path().strip_prefix(&src).map(with_slashes));
        }
        // Only a preview adds pages, and only it has their attachments.
        if !self.project.added().is_empty() {
            for (file, _) in private_attachments(self.project) {
                let name = folded(file.rsplit('/').next().unwrap_or(&file));
                files.entry(name).or_default().push(file);
            }
        }
        files
    }

    /// Returns the text of a page. The caller must depend on its file.
    pub(crate) fn text(&self, page: &str) -> String {
        let page = Page::read(self.project, &self.project.src().join(page));
        page.map_or_default(|page| page.text)
    }

    pub(super) fn state(&self, input: &Input) -> Option<String> {
        let read = || match input {
            Input::Files(path) => self.state_of_files(path),
            Input::Listed(page) => Some(self.lists(page).to_string()),
            Input::Named(name) => Some(self.named(name).join("\n")),
            Input::Alias(alias) => Some(self.aliased(alias).unwrap_or_default().to_owned()),
            Input::Environment => Some(crate::steps::runs::environment::hash(self.project)),
            Input::Failure => None,
        };
        self.states.borrow_mut().entry(input.clone()).or_insert_with(read).clone()
    }

    /// Hashes the names and the contents of files.
    fn state_of_files(&self, path: &str) -> Option<String> {
        let mut files = Vec::new();
        list_files(&self.project.root().join(path), &mut files);
        files.retain(|(file, ..)| !file.ends_with(HEAD));
        let contents = Contents::of(files.iter().map(|(file, ..)| file.as_path()));
        // A file that was saved during this build may have been read before the save.
        let during = self.began..=SystemTime::now();
        let is_saved =
            files.iter().any(|(_, date, _)| date.is_some_and(|date| during.contains(&date)));
        let is_read = contents.0.values().all(Option::is_some);
        (is_read && !is_saved).then(|| hash(&contents))
    }
}
