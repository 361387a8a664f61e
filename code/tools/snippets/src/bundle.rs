//! The crate as one module, for the Rust Playground, which has no `distsys`.
//!
//! A published page sends the reader's snippet there with this text below it, so that
//! `distsys::link::Fifo` means the same as here.

mod declarations;
mod forms;
mod gates;
mod graph;
mod impls;
mod items;
mod names;
mod needs;
mod reach;
mod uses;
mod widen;
mod write;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use front::owner;
use front::project::{Project, list_files};

pub use ::tokens;
use graph::Graph;
pub use items::Tree;
use items::{Id, Kind, ROOT};
use needs::{Needs, Reader};
use reach::Reach;
use tokens::{Token, tokens};
pub use uses::Uses;
use write::Texts;
pub(crate) use write::{derive_without_serde, names_serde};

/// The last line of a bundle that has the owner's crate.
pub(crate) const OWN_IMPORT: &str = "#[allow(unused)] use distsys::my_code;\n";

/// The items that `code/web/edit/program.js` calls in a program with a harness.
const FOR_EDITOR: &str = "use distsys::harness::{print_text, run_for_page};";

/// The constant of the harness that decides whether the compiler generates the code of its text report.
const TEXT_SWITCH: &str = "const CHECK_PRINTS_TEXT: bool = ";

/// The crate of which a reader's module gets all, and its one module that needs the crate `rand`.
const CONTRACT: &str = "contract";
const RANDOM: &str = "random";

/// The types whose forms `live/guest/forms.rs` has.
const WITH_FORMS: [&str; 2] = ["NodeId", "Reading"];

/// The texts of all sources.
pub struct Sources {
    folder: PathBuf,
    texts: BTreeMap<PathBuf, String>,
    /// The names and the root files of the crates that use the library.
    further: Vec<(&'static str, PathBuf)>,
}

impl Sources {
    /// Reads the sources of the library in `crate_dir`.
    pub fn read(crate_dir: &Path) -> Result<Self> {
        let mut sources =
            Self { folder: crate_dir.join("src"), texts: BTreeMap::new(), further: Vec::new() };
        sources.add_files(&crate_dir.join("src"))?;
        Ok(sources)
    }

    /// Adds a crate that uses the library. One that no other crate imports needs no name.
    pub fn add_crate(&mut self, name: &'static str, root: &Path) -> Result<()> {
        self.further.push((name, root.to_owned()));
        if self.texts.contains_key(root) {
            Ok(())
        } else {
            self.add_files(&root.with_file_name(""))
        }
    }

    /// Adds the owner's crate.
    pub fn add_own_crate(&mut self, project: &Project) -> Result<()> {
        self.add_crate(owner::CRATE, &project.root().join(owner::FOLDER).join("src/lib.rs"))
    }

    fn add_files(&mut self, folder: &Path) -> Result<()> {
        let mut files = Vec::new();
        list_files(folder, &mut files);
        for (path, ..) in
            files.into_iter().filter(|(path, ..)| path.extension() == Some("rs".as_ref()))
        {
            let text = shell::read_text(&path).with_context(|| path.display().to_string())?;
            self.texts.insert(path, text);
        }
        Ok(())
    }

    /// Parses the sources into a tree of the items that bundles may have.
    pub fn tree(&self) -> Result<Tree<'_>> {
        Tree::read(self, &gates::WITHOUT)
    }

    /// Parses the sources for a reader's module, in which the files below this folder replace those of the library.
    pub(crate) fn tree_for_guests(&mut self, stand_ins: &Path) -> Result<Tree<'_>> {
        self.add_files(stand_ins)?;
        for (path, text) in self.texts.clone().into_iter().filter(|it| it.0.starts_with(stand_ins))
        {
            self.texts.insert(self.folder.join(path.strip_prefix(stand_ins)?), text);
        }
        Tree::read(self, gates::WITHOUT_IN_GUESTS)
    }

    /// Parses the sources with all their features.
    pub fn whole_tree(&self) -> Result<Tree<'_>> {
        Tree::read(self, &[])
    }
}

/// The sources to bundle from.
pub struct Library<'t, 'a> {
    tree: &'t Tree<'a>,
    graph: Graph<'t, 'a>,
    texts: Texts<'t, 'a>,
}

impl<'t, 'a> Library<'t, 'a> {
    /// Prepares the items of `tree` for bundling.
    pub fn new(tree: &'t Tree<'a>) -> Self {
        Self { tree, graph: Graph::new(tree), texts: Texts::new(tree) }
    }

    /// Returns the items that a program reaches. Fails if it is not Rust.
    pub fn bundle(&self, program: &str) -> Result<Bundle<'_, 't, 'a>> {
        let tokens = tokens(program).context("a snippet is not Rust")?;
        let mut reach = Reach::new(&self.graph);
        let mut needs = Needs::default();
        if tokens.iter().any(|token| token.is("distsys") || token.is(owner::CRATE)) {
            needs = self.needs(&tokens);
            reach.has_serde = names_serde(&tokens);
            reach.extend(&needs);
        }
        Ok(Bundle { library: self, reach, named: needs.items, is_for_editor: false })
    }

    fn needs(&self, tokens: &[Token<'_>]) -> Needs<'a> {
        let mut reader = Reader::new(self.tree, ROOT, None);
        reader.read(tokens, 0..tokens.len());
        self.graph.adopt(reader.needs())
    }
}

/// A part of the library that compiles by itself.
#[derive(Clone)]
pub struct Bundle<'l, 't, 'a> {
    library: &'l Library<'t, 'a>,
    reach: Reach<'l, 't, 'a>,
    /// The items that the program names.
    named: Vec<Id>,
    /// Whether its harness prints only data.
    is_for_editor: bool,
}

impl Bundle<'_, '_, '_> {
    /// Returns whether the program calls `Harness::check`.
    pub(crate) fn checks_a_harness(&self) -> bool {
        self.text().contains(TEXT_SWITCH)
    }

    /// Adapts the harness, if there is one, to the editor of a page, which wants its verdicts as data.
    pub fn for_editor(mut self) -> Self {
        if self.checks_a_harness() {
            self.reach.extend(&self.library.needs(&tokens::tokens_of_piece(FOR_EDITOR)));
            self.is_for_editor = true;
        }
        self
    }

    /// Adds every public function of the types that the program uses, so that a reader's edits compile.
    pub(crate) fn with_types(mut self) -> Self {
        self.reach.extend(&widen::to_types(&self.library.graph, self.named.clone()));
        self
    }

    /// Adds all that is public in the modules from which the program takes anything.
    pub(crate) fn with_modules(self) -> Self {
        Self { named: widen::to_modules(self.library.tree, self.named), ..self }.with_types()
    }

    /// Adds all that is public in the contract, so that an edit can use any of it.
    pub(crate) fn with_contract(mut self) -> Self {
        let tree = self.library.tree;
        let contract = tree.crate_named(CONTRACT);
        let mut modules = self.library.graph.modules.clone();
        modules.retain(|id| Some(tree.crate_of(*id)) == contract && tree.items[*id].name != RANDOM);
        self.named.extend(widen::to_modules(tree, modules));
        self.with_types()
    }

    /// Returns the same as [`Self::text`], with a form for each type in `crossing` that derives `Serialize`.
    pub(crate) fn text_with_forms(&self, crossing: &Self) -> String {
        let tree = self.library.tree;
        let crosses = |id: Id| {
            let item = &tree.items[id];
            item.kind == Kind::Type
                && crossing.reach.kept[id]
                && !WITH_FORMS.contains(&item.name)
                && names_serde(&tree.files[item.file][item.start..item.tokens.start])
        };
        self.library.texts.bundle(&self.reach.kept, false, &crosses)
    }

    /// Returns the names of the items that this bundle has and a `narrower` one lacks.
    pub(crate) fn names_beyond(&self, narrower: &Self) -> BTreeSet<&str> {
        let items = self.library.tree.items.iter().enumerate();
        let added = items.filter(|(id, _)| self.reach.kept[*id] && !narrower.reach.kept[*id]);
        added.map(|(_, item)| item.name).collect()
    }

    /// Returns whether it has code from one of these lines of these files.
    pub(crate) fn has_any(&self, lines: &BTreeMap<PathBuf, BTreeSet<usize>>) -> bool {
        let tree = self.library.tree;
        let is_code = |id: &usize| {
            let is_frame = matches!(
                tree.items[*id].kind,
                Kind::Module | Kind::Impl | Kind::Trait | Kind::Use(_)
            );
            self.reach.kept[*id] && !is_frame
        };
        let is_among = |id| {
            lines
                .get(tree.file_of(id))
                .is_some_and(|it| it.range(tree.lines_of(id)).next().is_some())
        };
        !lines.is_empty() && (0..tree.items.len()).filter(is_code).any(is_among)
    }

    /// Returns `mod distsys { … }`; empty if the program does not use the crate.
    pub fn text(&self) -> String {
        let Reach { kept, has_serde, .. } = &self.reach;
        if !kept[ROOT] {
            return String::new();
        }
        let text = self.library.texts.bundle(kept, *has_serde, &|_| false);
        if self.is_for_editor {
            text.replace(&format!("{TEXT_SWITCH}true"), &format!("{TEXT_SWITCH}false"))
        } else {
            text
        }
    }
}

#[cfg(test)]
pub(crate) mod tests;
