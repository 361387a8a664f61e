//! Looks up names and paths as the compiler does, except for types of values.

use std::mem;

use front::owner;

use super::items::{Id, Kind, ROOT, Tree};

/// A name lookup that records the `use` lines that it follows.
pub(super) struct Search<'t, 'a> {
    tree: &'t Tree<'a>,
    /// The module in which the name occurs.
    from: Id,
    /// The modules and the `use` that led to the last names.
    pub(super) ways: Vec<Id>,
    /// Each `use` that is being followed now.
    open: Vec<Id>,
}

impl<'t, 'a> Search<'t, 'a> {
    pub(super) fn new(tree: &'t Tree<'a>, from: Id) -> Self {
        Search { tree, from, ways: Vec::new(), open: Vec::new() }
    }

    /// Returns the items that the first word of a path names in `module`; several may have the same name.
    pub(super) fn first(&mut self, module: Id, word: &'a str) -> Vec<Id> {
        match word {
            "crate" => vec![self.tree.crate_of(module)],
            "self" => vec![module],
            "super" => vec![self.tree.items[module].home],
            _ => {
                let found = self.remembered(module, word);
                if found.is_empty() {
                    self.tree.crate_named(word).into_iter().collect()
                } else {
                    found
                }
            }
        }
    }

    /// Looks up a word in a module, with a cache, since the same words come again and again.
    fn remembered(&mut self, module: Id, word: &'a str) -> Vec<Id> {
        if !self.open.is_empty() {
            return self.within(module, word);
        }
        let key = (self.from, module, word.to_owned());
        if let Some((found, ways)) = self.tree.found.borrow().get(&key) {
            self.ways.extend(ways);
            return found.clone();
        }
        let start = self.ways.len();
        let found = self.within(module, word);
        let ways = self.ways[start..].to_vec();
        self.tree.found.borrow_mut().insert(key, (found.clone(), ways));
        found
    }

    /// Returns the items that a path names in `module`, and the index of the word that named them. Words after a type
    /// name its members.
    pub(super) fn path(&mut self, module: Id, path: &[&'a str]) -> (Vec<Id>, usize) {
        let Some((first, rest)) = path.split_first() else { return (vec![module], 0) };
        let mut found = self.first(module, first);
        if !rest.is_empty() {
            found.retain(|id| !matches!(self.tree.items[*id].kind, Kind::Value | Kind::Macro));
            found.extend(self.tree.crate_named(first).filter(|_| found.is_empty()));
        }
        for (i, word) in rest.iter().enumerate() {
            let is_module = |id: &Id| self.tree.items[*id].kind == Kind::Module;
            let modules: Vec<Id> = found.iter().copied().filter(is_module).collect();
            if modules.is_empty() {
                return (found, i);
            }
            self.ways.extend(&modules);
            found = match *word {
                "super" => modules.iter().map(|id| self.tree.items[*id].home).collect(),
                "self" => modules,
                _ => modules.into_iter().flat_map(|id| self.remembered(id, word)).collect(),
            };
        }
        (found, rest.len())
    }

    /// Returns the items that a `use` names; with a star, the modules or enums whose names it brings in.
    pub(super) fn target(&mut self, id: Id) -> Vec<Id> {
        let item = &self.tree.items[id];
        let Kind::Use(path) = &item.kind else { return vec![id] };
        let scope = if item.name == "*" { &["self"][..] } else { &[] };
        self.path(item.home, &[path, scope].concat()).0
    }

    /// Returns the items that `name` means in a module.
    fn within(&mut self, module: Id, name: &'a str) -> Vec<Id> {
        let mut found = Vec::new();
        for id in self.tree.named(module, name) {
            self.follow(id, &mut found);
        }
        // A glob's own path names a module, which shadows those of the other globs. Asking them would try every order.
        let is_here =
            |id: &Id| (self.tree.items[*id].name, self.tree.items[*id].home) == ("*", module);
        let is_shadowed = !found.is_empty() && self.open.last().is_some_and(is_here);
        if !is_shadowed && found.iter().all(|id| self.tree.items[*id].kind == Kind::Module) {
            self.by_globs(module, name, &mut found);
        }
        if found.is_empty() {
            found.extend(self.tree.made.get(&(module, name)));
        }
        found.sort_unstable();
        found.dedup();
        found
    }

    /// Adds an item, or the items that a `use` stands for.
    fn follow(&mut self, id: Id, found: &mut Vec<Id>) {
        let item = &self.tree.items[id];
        if !self.tree.is_visible(id, self.from) || self.open.contains(&id) {
            return;
        }
        if !matches!(item.kind, Kind::Use(_)) {
            return found.push(id);
        }
        self.ways.push(id);
        self.open.push(id);
        let from = mem::replace(&mut self.from, item.home);
        found.extend(self.target(id));
        self.from = from;
        self.open.pop();
    }

    fn by_globs(&mut self, module: Id, name: &'a str, found: &mut Vec<Id>) {
        for id in self.tree.named(module, "*") {
            if !self.tree.is_visible(id, self.from) || self.open.contains(&id) {
                continue;
            }
            self.open.push(id);
            let from = mem::replace(&mut self.from, module);
            let ways = self.ways.len();
            let targets = self.target(id);
            let before = found.len();
            for target in targets {
                if self.tree.items[target].kind == Kind::Module {
                    self.ways.push(target);
                    found.extend(self.within(target, name));
                } else if self.tree.tokens_of(target).iter().any(|token| token.is(name)) {
                    found.push(target);
                }
            }
            self.from = from;
            self.open.pop();
            if found.len() > before {
                self.ways.push(id);
            } else {
                self.ways.truncate(ways);
            }
        }
    }
}

impl<'a> Tree<'a> {
    /// Returns the items of that name that are declared in a module.
    pub(super) fn named(
        &self,
        module: Id,
        name: &'a str,
    ) -> impl Iterator<Item = Id> + use<'_, 'a> {
        self.names.get(&(module, name)).into_iter().flatten().copied()
    }

    /// Returns the items that a `use` brings in; none if they come from another crate.
    pub(super) fn target(&self, id: Id) -> &[Id] {
        self.targets[id].get_or_init(|| Search::new(self, self.items[id].home).target(id))
    }

    /// Returns the macro that `path!` calls in a module, and the `use` lines through which it was found.
    pub(super) fn called(&self, module: Id, path: &[&'a str]) -> Option<(Id, Vec<Id>)> {
        let is_macro = |id: &Id| self.items[*id].kind == Kind::Macro;
        let mut above = Some(module);
        while let (Some(id), [name]) = (above, path) {
            if let Some(found) = self.named(id, name).find(is_macro) {
                return Some((found, Vec::new()));
            }
            above = if id == ROOT { None } else { Some(self.items[id].home) };
        }
        let mut search = Search::new(self, module);
        // An owner may have brought it in with `#[macro_use]`.
        let is_theirs =
            |id: &Id| path == [self.items[*id].name] && self.crate_of(*id) == self.crate_of(module);
        let found = search.path(module, path).0.into_iter().find(is_macro);
        let found = found.or_else(|| self.owners_macros.iter().copied().find(is_theirs))?;
        Some((found, search.ways))
    }

    /// Returns the crate of that name, or the facade.
    pub(super) fn crate_named(&self, name: &str) -> Option<Id> {
        if name == self.items[ROOT].name {
            return Some(ROOT);
        }
        self.crates.iter().copied().find(|id| self.items[*id].name == name)
    }

    /// Returns the crate that an item is in, or the facade.
    pub(super) fn crate_of(&self, id: Id) -> Id {
        // Only a child of the facade can be a crate, which spares most searches of the list.
        if id == ROOT || self.items[id].home == ROOT && self.crates.contains(&id) {
            id
        } else {
            self.crate_of(self.items[id].home)
        }
    }

    /// Returns whether an item belongs to `distsys`, rather than to a crate that uses it.
    pub(super) fn is_of_the_library(&self, id: Id) -> bool {
        id < self.of_library
    }

    /// Returns whether an item is in the owner's crate, or in a module that they have added to the facade. The guesses that
    /// keep a bundle small are tested only on the course's code.
    pub(super) fn is_an_owners(&self, id: Id) -> bool {
        let home = self.crate_of(id);
        home == ROOT || self.items[home].name == owner::CRATE
    }

    /// Returns the module that an item is in, or the item itself if it is one.
    pub(super) fn module_of(&self, id: Id) -> Id {
        match self.items[id].kind {
            Kind::Module => id,
            _ => self.module_of(self.items[id].home),
        }
    }

    /// Returns whether an item may be named in the module `from`.
    fn is_visible(&self, id: Id, from: Id) -> bool {
        let item = &self.items[id];
        item.is_public || self.is_inside(from, item.home)
    }

    fn is_inside(&self, module: Id, outer: Id) -> bool {
        module == outer || module != ROOT && self.is_inside(self.items[module].home, outer)
    }
}
