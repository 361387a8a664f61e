//! The crate as one module, for the Rust Playground, which has no `distsys`.
//!
//! A published page sends the reader's snippet there with this text below it, so that
//! `distsys::link::Fifo` means the same as here.

mod graph;
mod impls;
mod items;
mod names;
mod needs;
mod reach;
pub mod tokens;
mod widen;
mod write;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use notes::page::files_below;

use graph::Graph;
pub use items::Tree;
use items::{Id, Kind, ROOT};
use needs::{Needs, Reader};
use reach::Reach;
use tokens::{Token, tokens};
use write::Texts;
pub(crate) use write::{derive_without_serde, names_serde};

/// The texts of all sources.
pub struct Sources {
    folder: PathBuf,
    texts: BTreeMap<PathBuf, String>,
}

impl Sources {
    /// Reads the sources of the library in `crate_dir`.
    pub fn read(crate_dir: &Path) -> Result<Self> {
        let folder = crate_dir.join("src");
        let mut texts = BTreeMap::new();
        for path in files_below(&folder, "rs")? {
            let text = fs::read_to_string(&path).with_context(|| path.display().to_string())?;
            texts.insert(path, text.trim_start_matches('\u{feff}').to_owned());
        }
        Ok(Self { folder, texts })
    }

    /// Parses the sources into a tree of items.
    pub fn tree(&self) -> Result<Tree<'_>> {
        Tree::read(&self.folder, &self.texts)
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
        if tokens.iter().any(|token| token.is("distsys")) {
            needs = self.needs(&tokens);
            reach.has_serde = names_serde(&tokens);
            reach.extend(&needs);
        }
        Ok(Bundle { library: self, reach, named: needs.items })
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
}

impl Bundle<'_, '_, '_> {
    /// Adds every public function of the types that the program uses, so that a reader's edits compile.
    pub fn with_types(mut self) -> Self {
        self.reach.extend(&widen::to_types(&self.library.graph, self.named.clone()));
        self
    }

    /// Adds all that is public in the modules from which the program takes anything.
    pub fn with_modules(self) -> Self {
        Self { named: widen::to_modules(self.library.tree, self.named), ..self }.with_types()
    }

    /// Returns whether it has code from one of these lines of these files.
    pub fn has_any(&self, lines: &BTreeMap<PathBuf, BTreeSet<usize>>) -> bool {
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
        if kept[ROOT] { self.library.texts.bundle(kept, *has_serde) } else { String::new() }
    }
}

#[cfg(test)]
pub(crate) mod tests;
