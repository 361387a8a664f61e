//! Writes the items that are kept as one module. Each is written as its source has it, apart from comments, indentation,
//! and the paths and visibilities that differ because all crates become one.

use std::cell::OnceCell;
use std::fmt::Write as _;

use front::owner;

use super::OWN_IMPORT;
use super::forms::form_of;
use super::gates::is_gate;
use super::items::{Id, Item, Kind, ROOT, Tree, attribute, end_of_part};
use super::names::Search;
use super::tokens::Token;

/// Attributes that change nothing in a bundle.
const SILENT: [&str; 5] = ["doc", "allow", "expect", "cfg", "cfg_attr"];

/// Deriving these takes longer than compiling all else of a type, so they are left out unless a program uses serde.
const OF_SERDE: [&str; 2] = ["Serialize", "Deserialize"];

/// Returns whether code names serde, one of its traits, or a crate such as `serde_json`.
pub(crate) fn names_serde(tokens: &[Token<'_>]) -> bool {
    tokens.iter().any(|it| it.text.starts_with("serde") || OF_SERDE.contains(&it.text))
}

/// The texts of items, each written once.
pub(super) struct Texts<'t, 'a> {
    tree: &'t Tree<'a>,
    /// For each item, its text without and with serde.
    texts: Vec<[OnceCell<String>; 2]>,
    /// Each `pub use`.
    exports: Vec<Id>,
    /// For each `use`, the modules and the other `use` lines through which its path leads.
    ways: Vec<OnceCell<Vec<Id>>>,
}

/// A writer of the items that are kept.
struct Writer<'t, 'a> {
    texts: &'t Texts<'t, 'a>,
    kept: Vec<bool>,
    has_serde: bool,
    /// Whether a type gets a form.
    crosses: &'t dyn Fn(Id) -> bool,
    code: String,
}

impl<'t, 'a> Texts<'t, 'a> {
    pub(super) fn new(tree: &'t Tree<'a>) -> Self {
        let items = tree.items.len();
        let is_export =
            |id: &Id| tree.items[*id].is_public && matches!(tree.items[*id].kind, Kind::Use(_));
        let exports = (0..items).filter(is_export).collect();
        Texts {
            tree,
            texts: vec![Default::default(); items],
            exports,
            ways: vec![OnceCell::new(); items],
        }
    }

    /// Returns the module `distsys` with the items that are kept.
    pub(super) fn bundle(
        &self,
        kept: &[bool],
        has_serde: bool,
        crosses: &dyn Fn(Id) -> bool,
    ) -> String {
        let kept = self.with_exports(kept);
        let mut writer = Writer { texts: self, kept, has_serde, crosses, code: String::new() };
        writer.write_parts(ROOT);
        let has_own = self.tree.crate_named(owner::CRATE).is_some_and(|id| writer.kept[id]);
        let import = if has_own { OWN_IMPORT } else { "" };
        format!("#[allow(warnings)]\nmod distsys {{{}\n}}\n{import}", writer.code)
    }

    /// Adds each `pub use` of a kept item, so that an edit finds the item under all its public paths.
    fn with_exports(&self, kept: &[bool]) -> Vec<bool> {
        let (tree, mut all) = (self.tree, kept.to_vec());
        for &id in &self.exports {
            let item = &tree.items[id];
            if !kept[item.home] || !tree.target(id).iter().any(|target| kept[*target]) {
                continue;
            }
            let ways = self.ways[id].get_or_init(|| {
                let mut search = Search::new(tree, item.home);
                search.target(id);
                search.ways
            });
            for &way in ways.iter().chain([&id]) {
                all[way] = true;
            }
        }
        all
    }
}

impl Writer<'_, '_> {
    /// Writes the kept items of a module, an `impl` or a trait.
    fn write_parts(&mut self, home: Id) {
        let Texts { tree, texts, .. } = self.texts;
        for &id in &tree.items[home].parts {
            if !self.is_written(id) {
                continue;
            }
            let item = &tree.items[id];
            let text = &texts[id][usize::from(self.has_serde)];
            let text = text.get_or_init(|| text_of(tree, item, self.has_serde));
            self.code += text;
            if (self.crosses)(id) {
                self.code += &form_of(text);
            }
            if matches!(item.kind, Kind::Module | Kind::Impl | Kind::Trait) {
                self.write_parts(id);
                self.code += "\n}";
            }
        }
    }

    /// Returns whether an item is kept. A `use` also needs its target, unless that is in another crate.
    fn is_written(&self, id: Id) -> bool {
        let tree = self.texts.tree;
        let item = &tree.items[id];
        if self.kept[id] && item.kind == Kind::Impl && !self.has_serde {
            // Like a derived `impl` of serde's traits, a written one is left out.
            let tokens = &tree.files[item.file][item.tokens.clone()];
            return !tokens.split(|it| it.is("{")).next().is_some_and(names_serde);
        }
        let Kind::Use(path) = &item.kind else { return self.kept[id] };
        let found = tree.target(id);
        if found.is_empty() {
            return self.has_serde || path[0] != "serde";
        }
        let is_crate = item.home == ROOT && tree.crate_named(item.name).is_some();
        self.kept[id] && !is_crate && found.iter().any(|id| self.kept[*id])
    }
}

/// Returns the text of an item; of a module, an `impl` or a trait, up to its brace.
fn text_of(tree: &Tree<'_>, item: &Item<'_>, has_serde: bool) -> String {
    let (name, visibility) = (item.name, if item.is_public { "pub " } else { "" });
    match &item.kind {
        Kind::Module if item.shares_macros => format!("\n#[macro_use] {visibility}mod {name} {{"),
        Kind::Module => format!("\n{visibility}mod {name} {{"),
        Kind::Use(path) => {
            let first = absolute(tree, item.home, path[0]);
            let whole = [&[first.as_deref().unwrap_or(path[0])], &path[1..]].concat().join("::");
            match name {
                "*" => format!("\n{visibility}use {whole}::*;"),
                _ if path.last() == Some(&name) => format!("\n{visibility}use {whole};"),
                _ => format!("\n{visibility}use {whole} as {name};"),
            }
        }
        // In a module of its own, because `use` would also import a module of the same name.
        Kind::Macro if item.is_public => format!(
            "\n#[macro_use] mod macro_{name} {{{} pub(crate) use {name}; }}\npub(crate) use macro_{name}::{name};",
            source_of(tree, item, has_serde)
        ),
        _ => source_of(tree, item, has_serde),
    }
}

/// Returns the bundle's path for the first word of a path, if it differs from the word.
fn absolute(tree: &Tree<'_>, module: Id, word: &str) -> Option<String> {
    let root = match word {
        "crate" => tree.crate_of(module),
        // To the owner's crate, a word such as `search` is not a crate.
        _ if !tree.is_of_the_library(module) => {
            tree.crate_named(word).filter(|root| *root == ROOT)?
        }
        _ => tree.crate_named(word).filter(|root| *root != ROOT)?,
    };
    Some(match root {
        ROOT => "crate::distsys".to_owned(),
        _ => format!("crate::distsys::{}", tree.items[root].name),
    })
}

/// Returns the tokens of an item as text.
fn source_of(tree: &Tree<'_>, item: &Item<'_>, has_serde: bool) -> String {
    let tokens = &tree.files[item.file];
    let is = |index: usize, text: &str| tokens.get(index).is_some_and(|it| it.is(text));
    let is_path = |index| is(index, ":") && is(index + 1, ":");
    let module = tree.module_of(item.home);
    let (mut text, mut at) = (String::new(), item.start);
    while at < item.brace.map_or(item.tokens.end, |brace| brace + 1) {
        let token = &tokens[at];
        if let Some(attribute) = attribute(tokens, at) {
            at = attribute.end;
            if is_gate(&tokens[attribute.clone()], tree.lacks) {
                at = end_of_part(tokens, at);
            }
            write_attribute(
                &tokens[attribute],
                has_serde,
                &|word| absolute(tree, module, word),
                &mut text,
            );
            continue;
        }
        text.push_str(if text.is_empty() { "\n" } else { token.gap });
        at += 1;
        if token.is("pub")
            && is(at, "(")
            && ["crate", "super", "in"].iter().any(|it| is(at + 1, it))
        {
            text.push_str("pub");
            at = tokens[at].close + 1;
        } else if is_path(at) && !(at > 2 && is_path(at - 3)) {
            text.push_str(absolute(tree, module, token.text).as_deref().unwrap_or(token.text));
        } else {
            text.push_str(token.text);
        }
    }
    text
}

/// Appends an attribute. `absolute` translates the first word of a path.
fn write_attribute(
    tokens: &[Token<'_>],
    has_serde: bool,
    absolute: &dyn Fn(&str) -> Option<String>,
    text: &mut String,
) {
    let name =
        tokens.iter().find(|it| !["#", "!", "["].contains(&it.text)).map_or("", |it| it.text);
    match name {
        _ if SILENT.contains(&name) => {}
        "serde" if !has_serde => {}
        // Its strings may be paths.
        "serde" => {
            for token in tokens {
                let path = token.text.strip_prefix('"').and_then(|it| it.split_once("::"));
                let moved =
                    path.and_then(|(first, rest)| Some(format!("\"{}::{rest}", absolute(first)?)));
                text.extend([token.gap, moved.as_deref().unwrap_or(token.text)]);
            }
        }
        "derive" if !has_serde => {
            let _ = write!(text, "\n{}", derive_without_serde(tokens));
        }
        _ => text.extend(tokens.iter().flat_map(|token| [token.gap, token.text])),
    }
}

/// Returns an attribute `#[derive(…)]` without the traits of serde.
pub(crate) fn derive_without_serde(tokens: &[Token<'_>]) -> String {
    let names = tokens.get(4..tokens.len() - 2).unwrap_or_default().split(|token| token.is(","));
    let names = names.filter(|name| !name.is_empty() && !names_serde(name));
    let names = names.map(|name| name.iter().map(|token| token.text).collect::<String>());
    format!("#[derive({})]", names.collect::<Vec<_>>().join(", "))
}
