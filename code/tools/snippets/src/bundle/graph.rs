//! The items of the sources and their dependencies.

use std::cell::OnceCell;
use std::collections::{HashMap, HashSet};

use super::impls::{Impl, Interface};
use super::items::{Id, Kind, Tree};
use super::names::Search;
use super::needs::{Needs, Reader};
use super::tokens::Token;

/// Traits that parse values. If a snippet parses nothing, only serde would need them.
const READERS: [&str; 2] = ["FromStr", "TryFrom"];
pub(super) const PARSE: &str = "parse";

/// A trait, with the `use` and the modules that led to it.
type Import = (Id, Vec<Id>);

/// The items and their dependencies, which are computed when an item is first reached.
pub(super) struct Graph<'t, 'a> {
    pub(super) tree: &'t Tree<'a>,
    /// All modules.
    pub(super) modules: Vec<Id>,
    needs: Vec<OnceCell<Needs<'a>>>,
    /// The public items in the signature of each item.
    pub(super) signatures: Vec<OnceCell<Vec<Id>>>,
    /// The first line of each `impl`.
    pub(super) impls: HashMap<Id, Impl>,
    /// The `impl`s that wait for an item.
    pub(super) waiting: HashMap<Id, Vec<Id>>,
    /// The macro calls that may add an `impl` to each type.
    pub(super) calls: HashMap<Id, Vec<Id>>,
    /// Items that are needed only if something is parsed.
    pub(super) readers: HashSet<Id>,
    /// The functions, constants and types in `impl`s and traits, by their names.
    pub(super) parts: HashMap<&'a str, Vec<Id>>,
    /// The traits whose functions can be called in a module, with the `use` that brought each in.
    traits: Vec<OnceCell<Vec<Import>>>,
}

impl<'t, 'a> Graph<'t, 'a> {
    pub(super) fn new(tree: &'t Tree<'a>) -> Self {
        let (modules, impls, waiting, calls, readers, parts) = Default::default();
        let needs = tree.items.iter().map(|_| OnceCell::new()).collect();
        let traits = tree.items.iter().map(|_| OnceCell::new()).collect();
        let signatures = vec![OnceCell::new(); tree.items.len()];
        let mut graph = Graph {
            tree,
            modules,
            needs,
            signatures,
            impls,
            waiting,
            calls,
            readers,
            parts,
            traits,
        };
        for (id, item) in tree.items.iter().enumerate() {
            match item.kind {
                Kind::Module => graph.modules.push(id),
                Kind::Impl => graph.add_impl(id),
                Kind::Trait => graph.add_parts(id),
                Kind::Call => graph.add_call(id),
                _ => {}
            }
        }
        graph
    }

    /// Records the types for which a macro call may generate an `impl`.
    fn add_call(&mut self, id: Id) {
        if self.tree.is_an_owners(id) {
            self.add_owners_call(id);
        }
        if self.tree.made.values().any(|made| *made == id) {
            return;
        }
        let item = &self.tree.items[id];
        if let Some((definition, _)) = self.tree.called(item.home, &[item.name]) {
            self.add_reader(id, self.tree.tokens_of(definition));
        }
        for token in self.tree.tokens_of(id) {
            let found = Search::new(self.tree, item.home).first(item.home, token.text);
            let tree = self.tree;
            // Otherwise a type would reach into each crate that uses the library.
            let is_near =
                |it: Id| tree.is_of_the_library(id) || tree.crate_of(it) == tree.crate_of(id);
            let types =
                found.into_iter().filter(|&it| tree.items[it].kind == Kind::Type && is_near(it));
            types.for_each(|item| self.calls.entry(item).or_default().push(id));
        }
    }

    /// Records an owner's traits and types that a macro names, because its call may implement them in a module that nothing uses.
    fn add_owners_call(&mut self, id: Id) {
        let (tree, item) = (self.tree, &self.tree.items[id]);
        let is_theirs = |it: &Id| {
            tree.is_an_owners(*it) && matches!(tree.items[*it].kind, Kind::Trait | Kind::Type)
        };
        let mut reader = Reader::new(tree, tree.module_of(id), None);
        reader.read(&tree.files[item.file], item.tokens.clone());
        for named in reader.needs().items.into_iter().filter(is_theirs) {
            self.calls.entry(named).or_default().push(id);
        }
    }

    fn add_reader(&mut self, id: Id, tokens: &[Token<'a>]) {
        if tokens.iter().any(|token| READERS.iter().any(|name| token.is(name))) {
            self.readers.insert(id);
        }
    }

    fn add_parts(&mut self, id: Id) {
        for &part in &self.tree.items[id].parts {
            self.parts.entry(self.tree.items[part].name).or_default().push(part);
        }
    }

    fn add_impl(&mut self, id: Id) {
        self.add_parts(id);
        let found = Impl::read(self.tree, id);
        if found.interface == Interface::ForeignTrait {
            let line = self.tree.items[id].tokens.start..found.end;
            self.add_reader(id, &self.tree.files[self.tree.items[id].file][line]);
        }
        for &key in &found.keys {
            self.waiting.entry(key).or_default().push(id);
        }
        self.impls.insert(id, found);
    }

    /// Returns the dependencies of an item; for an `impl` or a trait, only those of its first line.
    pub(super) fn needs(&self, id: Id) -> &Needs<'a> {
        self.needs[id].get_or_init(|| {
            let (tree, item) = (self.tree, &self.tree.items[id]);
            let owner = self.impls.get(&item.home).and_then(|it| it.owner);
            let mut reader = Reader::new(tree, tree.module_of(id), owner);
            match item.kind {
                Kind::Module | Kind::Use(_) | Kind::Macro => {}
                _ => reader.read(
                    &tree.files[item.file],
                    item.tokens.start..item.brace.unwrap_or(item.tokens.end),
                ),
            }
            reader.needs()
        })
    }

    /// Replaces the words of a snippet by the same words of the sources, which live longer.
    pub(super) fn adopt(&self, needs: Needs<'_>) -> Needs<'a> {
        let own = |name| {
            let part = self.parts.get_key_value(name).map(|(name, _)| *name);
            part.or((name == PARSE).then_some(PARSE))
        };
        let functions = needs.functions.into_iter().filter_map(own).collect();
        let of_type = needs.of_type.into_iter();
        let of_type = of_type.filter_map(|(id, name)| Some((id, own(name)?))).collect();
        Needs { items: needs.items, functions, of_type }
    }

    /// Returns the traits whose functions can be called in a module.
    pub(super) fn traits(&self, module: Id) -> &[Import] {
        self.traits[module].get_or_init(|| {
            let tree = self.tree;
            let mut traits = Vec::new();
            for &id in &tree.items[module].parts {
                let is_local = tree.items[id].kind == Kind::Trait;
                if !is_local && !matches!(tree.items[id].kind, Kind::Use(_)) {
                    continue;
                }
                let mut search = Search::new(tree, module);
                let found = search.target(id);
                let mut ways = search.ways;
                ways.push(id);
                for item in found {
                    match tree.items[item].kind {
                        Kind::Trait => traits.push((item, ways.clone())),
                        Kind::Module if tree.items[id].name == "*" => {
                            let inner = tree.items[item].parts.iter();
                            let inner = inner.filter(|id| tree.items[**id].kind == Kind::Trait);
                            traits.extend(inner.map(|id| (*id, ways.clone())));
                        }
                        _ => {}
                    }
                }
            }
            traits
        })
    }
}
