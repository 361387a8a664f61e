//! The modules of `distsys`, and the item that a path means in each of them.

use super::module::{Item, Module};
use anyhow::{Context, Result};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use syntax::Kind;

/// The packages below `code/src` whose items a project can name, each with its module in `distsys`.
const PACKAGES: [(&str, &str); 4] = [
    ("contract", "distsys"),
    ("algorithms", "distsys"),
    ("scenarios", "distsys::scenarios"),
    ("simulator", "distsys::sim"),
];

/// The greatest number of imports between a name and its item. Globs can form cycles.
const IMPORTS: usize = 6;

/// A module's path and the index of an item in it.
pub(super) type Place<'a> = (&'a str, usize);

/// Modules by their paths.
#[derive(Clone, Default)]
pub(crate) struct Library(BTreeMap<String, Module>);

impl Library {
    /// Reads the library below `code`.
    pub(crate) fn read(code: &Path) -> Result<Library> {
        let mut library = Library::default();
        for (package, path) in PACKAGES {
            let folder = code.join("src").join(package);
            library.add(path, read(&folder.join("lib.rs"))?, &folder)?;
        }
        Ok(library)
    }

    /// Adds a module, and the modules that it declares, whose files are in `folder`.
    pub(super) fn add(&mut self, path: &str, module: Module, folder: &Path) -> Result<()> {
        let Module { imports, mut items } = module;
        for item in items.iter_mut().filter(|item| item.kind == Kind::Module) {
            let inner = folder.join(&item.name);
            let module = match item.is_in_own_file() {
                true if inner.join("mod.rs").exists() => read(&inner.join("mod.rs"))?,
                true => read(&inner.with_extension("rs"))?,
                false => std::mem::take(&mut item.inside),
            };
            self.add(&format!("{path}::{}", item.name), module, &inner)?;
        }
        let module = self.0.entry(path.to_owned()).or_default();
        module.imports.extend(imports);
        module.items.extend(items);
        Ok(())
    }

    pub(super) fn item(&self, (module, index): Place) -> &Item {
        &self.0[module].items[index]
    }

    /// Returns the place of every item.
    pub(super) fn places(&self) -> impl Iterator<Item = Place<'_>> {
        self.0.iter().flat_map(|(path, it)| (0..it.items.len()).map(move |at| (&**path, at)))
    }

    /// Returns the path under which a project finds the items of a module: a private module's items
    /// are exported by its parent.
    pub(super) fn public<'a>(&self, module: &'a str) -> &'a str {
        let Some((parent, name)) = module.rsplit_once("::") else { return module };
        let is_private = |it: &Item| it.kind == Kind::Module && it.name == name && !it.is_public;
        if self.0[parent].items.iter().any(is_private) { self.public(parent) } else { module }
    }

    /// Returns the item that a path means in a module. For `Type::member`, this is the type.
    pub(super) fn resolve(&self, module: &str, path: &str) -> Option<Place<'_>> {
        match self.follow(module, path, IMPORTS)? {
            Meaning::Item(place) => Some(place),
            Meaning::Module(_) => None,
        }
    }

    fn follow(&self, module: &str, path: &str, imports: usize) -> Option<Meaning<'_>> {
        let package = PACKAGES
            .iter()
            .rfind(|(_, root)| format!("{module}::").starts_with(&format!("{root}::")));
        let mut meaning = self.module(module)?;
        for (index, name) in path.split("::").enumerate() {
            let Meaning::Module(within) = meaning else { break };
            let root = PACKAGES.iter().find(|(package, _)| index == 0 && *package == name);
            meaning = match name {
                "self" => meaning,
                "distsys" => self.module(name)?,
                "crate" => self.module(package?.1)?,
                "super" => self.module(within.rsplit_once("::")?.0)?,
                _ => match root {
                    Some((_, root)) => self.module(root)?,
                    None => self.named(within, name, imports)?,
                },
            };
        }
        Some(meaning)
    }

    fn module(&self, path: &str) -> Option<Meaning<'_>> {
        self.0.get_key_value(path).map(|(path, _)| Meaning::Module(path))
    }

    /// Looks for a name as Rust does: among the module's own items, then its imports, then its globs.
    fn named(&self, within: &str, name: &str, imports: usize) -> Option<Meaning<'_>> {
        let (within, module) = self.0.get_key_value(within)?;
        if let Some(at) =
            module.items.iter().position(|it| it.name == name && it.kind != Kind::Module)
        {
            return Some(Meaning::Item((within, at)));
        }
        if let Some(inner) = self.module(&format!("{within}::{name}")) {
            return Some(inner);
        }
        let imports = imports.checked_sub(1)?;
        if let Some((path, _)) = module.imports.iter().find(|(_, alias)| alias == name) {
            // An exported macro lies at the root, wherever it is defined.
            let is_macro =
                |&at: &Place| self.item(at).kind == Kind::MacroRules && self.item(at).name == name;
            let is_ours = path.starts_with("crate::");
            let exported = || self.places().filter(|_| is_ours).find(is_macro).map(Meaning::Item);
            return self.follow(within, path, imports).or_else(exported);
        }
        let mut globs = module.imports.iter().filter_map(|(path, _)| path.strip_suffix("::*"));
        globs.find_map(|glob| {
            // Only the name is looked for through other globs, or the search would take exponential time.
            let Meaning::Module(other) = self.follow(within, glob, 0)? else { return None };
            let is_visible = |found: &Meaning| match found {
                Meaning::Item(place) => self.item(*place).is_public,
                Meaning::Module(_) => true,
            };
            self.named(other, name, imports).filter(|found| other != within && is_visible(found))
        })
    }
}

#[derive(Clone, Copy)]
enum Meaning<'a> {
    Module(&'a str),
    Item(Place<'a>),
}

fn read(file: &Path) -> Result<Module> {
    let name = || file.display().to_string();
    Module::parse(&fs::read_to_string(file).with_context(name)?).with_context(name)
}
