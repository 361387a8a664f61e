//! Finds the items that a snippet reaches.
//!
//! The types of values are not known here, so a call `x.name()` reaches the functions of that name of all types that
//! are reached. An `impl` is kept once every item in its first line is; one without a trait also needs a function
//! that is called.

use std::collections::HashSet;
use std::mem;

use super::graph::{Graph, PARSE};
use super::impls::Interface;
use super::items::{Id, Kind};
use super::needs::{Needs, Reader};
use super::write::names_serde;

/// The items reached up to now.
#[derive(Clone)]
pub(super) struct Reach<'g, 't, 'a> {
    graph: &'g Graph<'t, 'a>,
    pub(super) kept: Vec<bool>,
    open: Vec<Id>,
    /// Functions that are called on values.
    functions: HashSet<&'a str>,
    of_type: HashSet<(Id, &'a str)>,
    /// Items to keep as soon as something is parsed.
    readers: Vec<Id>,
    /// All names of functions that are called.
    called: HashSet<&'a str>,
    /// Whether the code that is kept uses serde.
    pub(super) has_serde: bool,
    /// Whether unknown code may call any function of a trait, as the simulator calls the handlers of a node.
    pub(super) is_generous: bool,
}

impl<'g, 't, 'a> Reach<'g, 't, 'a> {
    /// Starts with no item.
    pub(super) fn new(graph: &'g Graph<'t, 'a>) -> Self {
        let (open, functions, of_type, readers, called, has_serde) = Default::default();
        let kept = vec![false; graph.tree.items.len()];
        Reach {
            graph,
            kept,
            open,
            functions,
            of_type,
            readers,
            called,
            has_serde,
            is_generous: false,
        }
    }

    /// Adds all items that are reached from a piece of code.
    pub(super) fn extend(&mut self, needs: &Needs<'a>) {
        self.add(needs);
        loop {
            while let Some(id) = self.open.pop() {
                self.enter(id);
            }
            self.add_traits();
            if self.has_serde {
                self.add_serde();
            }
            for id in mem::take(&mut self.readers) {
                self.keep_addition(id);
            }
            if self.open.is_empty() {
                return;
            }
        }
    }

    fn add(&mut self, needs: &Needs<'a>) {
        for &id in &needs.items {
            self.keep(id);
        }
        for &name in &needs.functions {
            if self.functions.insert(name) {
                self.called.insert(name);
                self.try_parts(name);
            }
        }
        for &(owner, name) in &needs.of_type {
            let is_new = owner.is_some_and(|owner| self.of_type.insert((owner, name)));
            if self.called.insert(name) || is_new {
                self.try_parts(name);
            }
        }
    }

    fn keep(&mut self, id: Id) {
        if !self.kept[id] {
            self.kept[id] = true;
            self.open.push(id);
        }
    }

    fn enter(&mut self, id: Id) {
        let graph = self.graph;
        let item = &graph.tree.items[id];
        self.keep(item.home);
        self.add(graph.needs(id));
        for &waiting in graph.waiting.get(&id).into_iter().flatten() {
            if graph.impls[&waiting].interface == Interface::Own {
                graph.tree.items[waiting].parts.iter().for_each(|part| self.try_part(*part));
            } else if self.is_ready(waiting) {
                self.keep_addition(waiting);
            }
        }
        for &call in graph.calls.get(&id).into_iter().flatten() {
            self.keep_addition(call);
        }
        if matches!(item.kind, Kind::Impl | Kind::Trait) {
            for &part in &item.parts {
                self.try_part(part);
            }
        }
        if graph.tree.is_an_owners(id) {
            self.keep_unnamed(id);
            self.has_serde |= item.kind != Kind::Module
                && names_serde(&graph.tree.files[item.file][item.start..item.tokens.end]);
        }
    }

    /// Keeps the parts of an item that code may use without naming them: traits, their `impl`s, and what macros make.
    fn keep_unnamed(&mut self, id: Id) {
        let Graph { tree, impls, .. } = self.graph;
        let is_unnamed = |id: Id| {
            matches!(tree.items[id].kind, Kind::Trait | Kind::Call)
                || impls.get(&id).is_some_and(|it| it.interface != Interface::Own)
        };
        for &part in tree.items[id].parts.iter().filter(|part| is_unnamed(id) || is_unnamed(**part))
        {
            self.keep(part);
        }
    }

    /// Returns whether all items in the first line of an `impl` are kept.
    fn is_ready(&self, id: Id) -> bool {
        let keys = &self.graph.impls[&id].keys;
        !keys.is_empty() && keys.iter().all(|key| self.kept[*key])
    }

    /// Keeps an item that extends a type: at once, or when something is parsed.
    fn keep_addition(&mut self, id: Id) {
        if self.graph.readers.contains(&id) && !self.called.contains(PARSE) && !self.is_generous {
            self.readers.push(id);
        } else {
            self.keep(id);
        }
    }

    fn try_parts(&mut self, name: &'a str) {
        for &part in self.graph.parts.get(name).into_iter().flatten() {
            self.try_part(part);
        }
    }

    /// Keeps a part of an `impl` or a trait if its parent is kept or ready, and the part is needed.
    fn try_part(&mut self, id: Id) {
        let item = &self.graph.tree.items[id];
        let home = self.graph.impls.get(&item.home);
        let is_own = home.is_some_and(|home| home.interface == Interface::Own);
        if self.kept[id] || !(self.kept[item.home] || is_own && self.is_ready(item.home)) {
            return;
        }
        let is_wanted = match home.map(|home| (home.interface, home.owner)) {
            Some((Interface::ForeignTrait, _)) => true,
            Some((Interface::Own, Some(owner))) => {
                self.functions.contains(item.name) || self.of_type.contains(&(owner, item.name))
            }
            _ => self.is_generous || item.kind != Kind::Value || self.called.contains(item.name),
        };
        if is_wanted {
            self.keep(id);
        }
    }

    /// Adds what the code that serde derives for the kept types calls.
    fn add_serde(&mut self) {
        let tree = self.graph.tree;
        self.called.insert(PARSE);
        for (id, item) in tree.items.iter().enumerate() {
            if self.kept[id] && item.kind == Kind::Type {
                let mut reader = Reader::new(tree, item.home, Some(id));
                reader.read_serde(&tree.files[item.file], item.start..item.tokens.end);
                self.add(&reader.needs());
            }
        }
    }

    /// Returns whether a trait is kept, or implemented for a type that is.
    fn is_in_use(&self, id: Id) -> bool {
        let Graph { impls, waiting, .. } = self.graph;
        let is_ready = |it: &Id| impls[it].keys.iter().all(|key| *key == id || self.kept[*key]);
        self.kept[id] || waiting.get(&id).is_none_or(|impls| impls.iter().any(is_ready))
    }

    /// Keeps the traits whose functions may be called in a module that is kept.
    fn add_traits(&mut self) {
        let tree = self.graph.tree;
        for &module in &self.graph.modules {
            if !self.kept[module] {
                continue;
            }
            for (id, ways) in self.graph.traits(module) {
                let mut parts = tree.items[*id].parts.iter();
                if parts.any(|part| self.called.contains(tree.items[*part].name))
                    && self.is_in_use(*id)
                {
                    self.keep(*id);
                    ways.iter().for_each(|way| self.keep(*way));
                }
            }
        }
    }
}
