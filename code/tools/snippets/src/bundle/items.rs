//! The items of all crates as a tree: modules and their contents, and the functions of each `impl` and `trait`.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, HashMap};
use std::ops::Range;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use front::owner;
use front::project::clean;

use super::Sources;
use super::gates::is_gate;
use super::tokens::{Kind as Sort, Token, tokens};

/// The index of an item.
pub(super) type Id = usize;

/// The module `distsys` itself, which is the facade.
pub(super) const ROOT: Id = 0;

/// Kind of an item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Kind<'a> {
    Module,
    /// A struct, enum or union.
    Type,
    Alias,
    Trait,
    /// A function, constant or static.
    Value,
    /// A macro's definition.
    Macro,
    /// A macro call in item position.
    Call,
    Impl,
    /// One name of a `use`, with its full path.
    Use(Vec<&'a str>),
}

/// An item of a module, an `impl` or a `trait`.
#[derive(Clone, Debug)]
pub(super) struct Item<'a> {
    pub(super) kind: Kind<'a>,
    /// The item's name; `*` for a `use` of all names.
    pub(super) name: &'a str,
    /// The enclosing item.
    pub(super) home: Id,
    pub(super) is_public: bool,
    /// Whether it is a module with `#[macro_use]`.
    pub(super) shares_macros: bool,
    /// The index of the item's file.
    pub(super) file: usize,
    /// The item without its attributes and without `pub`.
    pub(super) tokens: Range<usize>,
    /// The token index at which the attributes begin.
    pub(super) start: usize,
    /// The token index of the brace that opens the item's parts.
    pub(super) brace: Option<usize>,
    pub(super) parts: Vec<Id>,
}

/// The items that a word names, and the modules and `use` lines through which they were found.
type Found = (Vec<Id>, Vec<Id>);

/// All items.
pub struct Tree<'a> {
    pub(super) items: Vec<Item<'a>>,
    pub(super) files: Vec<Vec<Token<'a>>>,
    /// The items of that name in a module.
    pub(super) names: HashMap<(Id, &'a str), Vec<Id>>,
    /// The macro call that generates an item, by module and item name.
    pub(super) made: HashMap<(Id, &'a str), Id>,
    /// The facade's modules that are crates.
    pub(super) crates: Vec<Id>,
    /// Cache: the items that a word names, by the module that asks and the module in which it looks.
    pub(super) found: RefCell<HashMap<(Id, Id, String), Found>>,
    /// Cache: the items that each `use` brings in.
    pub(super) targets: Vec<OnceCell<Vec<Id>>>,
    texts: &'a BTreeMap<PathBuf, String>,
    /// The path of each file.
    pub(super) paths: Vec<&'a Path>,
    /// The features that are off.
    pub(super) lacks: &'static [&'static str],
    /// The number of the items of `distsys`, which come before those of further crates.
    pub(super) of_library: usize,
    /// The macros that an owner has defined.
    pub(super) owners_macros: Vec<Id>,
}

/// The location from which items are read.
struct Place<'p> {
    home: Id,
    file: usize,
    /// The folder that holds the modules declared here.
    folder: &'p Path,
}

impl<'a> Tree<'a> {
    /// Reads the facade, the crates below it, and the further ones.
    pub(super) fn read(sources: &'a Sources, lacks: &'static [&'static str]) -> Result<Self> {
        let Sources { folder, texts, further } = sources;
        let (items, files, names, made, crates, found, targets, paths) = Default::default();
        let mut tree = Tree {
            items,
            files,
            names,
            made,
            crates,
            found,
            targets,
            texts,
            paths,
            lacks,
            of_library: 0,
            owners_macros: Vec::new(),
        };
        let root = Head::default().item(&Place { home: ROOT, file: 0, folder });
        let root = Item { kind: Kind::Module, name: "distsys", is_public: true, ..root };
        tree.items.push(root.clone());
        tree.read_file(&folder.join("lib.rs"), ROOT, folder)?;
        for path in texts.keys().filter(|path| path.ends_with("lib.rs") && path.starts_with(folder))
        {
            let Some(home) = path.parent().filter(|home| *home != folder) else { continue };
            let name = home.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            // Skips the crates that the facade names only with features that a bundle lacks.
            let is_named =
                |item: &Item<'_>| matches!(&item.kind, Kind::Use(path) if path[0] == name);
            if tree.items.iter().any(is_named) {
                let id = tree.add(Item { name, ..root.clone() });
                tree.crates.push(id);
                tree.read_file(path, id, home)?;
            }
        }
        tree.of_library = tree.items.len();
        for (name, path) in further {
            let id = tree.add(Item { name, ..root.clone() });
            tree.crates.push(id);
            tree.read_file(path, id, &path.with_file_name(""))?;
        }
        tree.targets.resize_with(tree.items.len(), OnceCell::new);
        let is_theirs = |id: &Id| tree.items[*id].kind == Kind::Macro && tree.is_an_owners(*id);
        tree.owners_macros = (0..tree.items.len()).filter(is_theirs).collect();
        tree.note_what_macros_make();
        Ok(tree)
    }

    fn read_file(&mut self, path: &Path, home: Id, folder: &Path) -> Result<()> {
        let (path, text) = self
            .texts
            .get_key_value(path)
            .with_context(|| format!("{}: no such file", path.display()))?;
        let tokens = tokens(text).with_context(|| path.display().to_string())?;
        let (file, all) = (self.files.len(), 0..tokens.len());
        self.files.push(tokens);
        self.paths.push(path);
        self.items[home].file = file;
        let place = Place { home, file, folder };
        self.read_items(&place, all)
    }

    fn read_items(&mut self, place: &Place<'_>, range: Range<usize>) -> Result<()> {
        let mut at = range.start;
        while at < range.end {
            let head = Head::read(&self.files[place.file], at, self.lacks);
            at = head.end;
            match self.files[place.file].get(head.keyword) {
                _ if head.is_gated => {}
                Some(keyword) if keyword.is("use") => self.read_use(place, &head),
                _ => self.read_item(place, &head)?,
            }
        }
        Ok(())
    }

    fn read_item(&mut self, place: &Place<'_>, head: &Head) -> Result<()> {
        let tokens = &self.files[place.file];
        let text = |index: usize| tokens.get(index).map_or("", |token: &Token<'a>| token.text);
        let keyword = text(head.keyword);
        let (kind, name) = match keyword {
            "macro_rules" => (Kind::Macro, text(head.keyword + 2)),
            "impl" => (Kind::Impl, ""),
            "mod" => (Kind::Module, text(head.keyword + 1)),
            "struct" | "enum" | "union" => (Kind::Type, text(head.keyword + 1)),
            "type" => (Kind::Alias, text(head.keyword + 1)),
            "trait" => (Kind::Trait, text(head.keyword + 1)),
            "fn" | "const" | "static" => (Kind::Value, text(head.keyword + 1)),
            _ => (Kind::Call, keyword),
        };
        let has_parts = matches!(kind, Kind::Module | Kind::Impl | Kind::Trait);
        let is_module = kind == Kind::Module;
        let brace = head.brace.filter(|_| has_parts);
        let [shares_macros, is_exported] =
            ["macro_use", "macro_export"].map(|it| head.has(tokens, it));
        let item = Item { kind, name, shares_macros, brace, ..head.item(place) };
        let path = head.path(tokens).map(|it| clean(&self.paths[place.file].with_file_name(it)));
        let root = self.crate_of(place.home);
        if is_exported && (root == ROOT || self.items[root].name == owner::CRATE) {
            self.export(item, root);
            return Ok(());
        }
        let id = self.add(item);
        let folder = place.folder.join(name);
        match brace {
            Some(open) => {
                let inside = open + 1..self.files[place.file][open].close;
                let folder = if is_module { &folder } else { place.folder };
                self.read_items(&Place { home: id, file: place.file, folder }, inside)
            }
            None if is_module => {
                if let Some(path) = path {
                    return self.read_file(&path, id, &path.with_file_name(""));
                }
                let alone = place.folder.join(format!("{name}.rs"));
                let is_alone = self.texts.contains_key(&alone);
                let path = if is_alone { alone } else { folder.join("mod.rs") };
                self.read_file(&path, id, &folder)
            }
            None => Ok(()),
        }
    }

    /// Moves a macro to the top of its crate, without its attributes: `macro_export` would put it beside the snippet.
    fn export(&mut self, item: Item<'a>, root: Id) {
        self.add(Item { home: root, is_public: true, start: item.tokens.start, ..item });
        self.items[root].parts.rotate_right(1);
    }

    fn read_use(&mut self, place: &Place<'_>, head: &Head) {
        let mut leaves = Vec::new();
        let range = head.keyword + 1..head.end - 1;
        read_leaves(&self.files[place.file], range, &mut Vec::new(), &mut leaves);
        for (path, name) in leaves {
            self.add(Item { kind: Kind::Use(path), name, ..head.item(place) });
        }
    }

    fn add(&mut self, item: Item<'a>) -> Id {
        let id = self.items.len();
        self.items[item.home].parts.push(id);
        self.names.entry((item.home, item.name)).or_default().push(id);
        self.items.push(item);
        id
    }

    /// Returns the tokens of an item, without its attributes and its visibility.
    pub(super) fn tokens_of(&self, id: Id) -> &[Token<'a>] {
        let item = &self.items[id];
        &self.files[item.file][item.tokens.clone()]
    }

    /// Returns whether other crates may use an item. Unlike `is_public`, this excludes `pub(crate)` and `#[doc(hidden)]`.
    pub(super) fn is_exported(&self, id: Id) -> bool {
        let item = &self.items[id];
        let head = &self.files[item.file][item.start..item.tokens.start];
        let hides =
            |pair: &[Token<'_>]| pair[0].is("pub") && pair[1].is("(") || pair[1].is("hidden");
        item.is_public && !head.windows(2).any(hides)
    }

    /// Returns the file of an item.
    pub(super) fn file_of(&self, id: Id) -> &'a Path {
        self.paths[self.items[id].file]
    }

    /// Returns the text of an item's file.
    pub(super) fn source_of(&self, id: Id) -> &'a str {
        &self.texts[self.file_of(id)]
    }

    /// Returns the numbers of the lines of an item that is not a module.
    pub(super) fn lines_of(&self, id: Id) -> Range<usize> {
        let (text, tokens) = (&self.texts[self.file_of(id)], self.tokens_of(id));
        let line = |token: Option<&Token<'_>>| {
            1 + text[..token.map_or(0, |it| it.offset_in(text))].matches('\n').count()
        };
        line(tokens.first())..line(tokens.last()) + 1
    }

    /// Records the names that each macro call in item position may declare.
    fn note_what_macros_make(&mut self) {
        const KEYWORDS: [&str; 6] = ["struct", "enum", "fn", "const", "type", "trait"];
        let is_call = |id: &Id| self.items[*id].kind == Kind::Call;
        for id in (0..self.items.len()).filter(is_call).collect::<Vec<_>>() {
            let Item { home, name, .. } = self.items[id];
            let Some((definition, _)) = self.called(home, &[name]) else { continue };
            let pairs = self.tokens_of(definition).windows(2);
            let declared = pairs.filter(|pair| KEYWORDS.iter().any(|word| pair[0].is(word)));
            if declared.clone().all(|pair| pair[0].is("fn") || pair[0].is("type")) {
                continue;
            }
            let given = self.tokens_of(id).iter().filter(|token| token.kind == Sort::Word);
            let names = declared.map(|pair| pair[1].text).chain(given.map(|token| token.text));
            let names: Vec<&str> = names.collect();
            // Two calls of a macro share some words, which must not make the first call depend on the second.
            for name in names {
                self.made.entry((home, name)).or_insert(id);
            }
        }
    }
}

/// Returns the names that a `use` brings in, each with its full path.
pub(super) fn read_leaves<'a>(
    tokens: &[Token<'a>],
    range: Range<usize>,
    prefix: &mut Vec<&'a str>,
    leaves: &mut Vec<(Vec<&'a str>, &'a str)>,
) {
    let depth = prefix.len();
    let mut at = range.start;
    while at < range.end {
        let token = &tokens[at];
        at += 1;
        match token.text {
            "{" => {
                read_leaves(tokens, at..token.close, prefix, leaves);
                at = token.close + 1;
            }
            "," => prefix.truncate(depth),
            ":" => {}
            "*" => leaves.push((prefix.clone(), "*")),
            word => {
                prefix.push(word);
                if at < range.end && tokens[at].is(":") {
                    continue;
                }
                if word == "self" && prefix.len() > 1 {
                    prefix.pop();
                }
                let mut name = prefix.last().copied().unwrap_or_default();
                if at + 1 < range.end && tokens[at].is("as") {
                    name = tokens[at + 1].text;
                    at += 2;
                }
                leaves.push((prefix.clone(), name));
            }
        }
    }
    prefix.truncate(depth);
}

/// Place of an item whose kind is not yet known.
#[derive(Default)]
struct Head {
    start: usize,
    is_gated: bool,
    is_public: bool,
    keyword: usize,
    brace: Option<usize>,
    end: usize,
}

impl Head {
    fn read(tokens: &[Token<'_>], start: usize, lacks: &[&str]) -> Self {
        let is = |index: usize, text: &str| tokens.get(index).is_some_and(|it| it.is(text));
        let (mut at, mut is_gated) = (start, false);
        while let Some(attribute) = attribute(tokens, at) {
            is_gated |= is_gate(&tokens[attribute.clone()], lacks);
            at = attribute.end;
        }
        let is_public = is(at, "pub");
        if is_public {
            at = if is(at + 1, "(") { tokens[at + 1].close + 1 } else { at + 1 };
        }
        let mut keyword = at;
        let is_function = |at| ["fn", "unsafe", "async", "extern"].iter().any(|word| is(at, word));
        while ["unsafe", "async", "extern"].iter().any(|word| is(keyword, word))
            || is(keyword, "const") && is_function(keyword + 1)
        {
            keyword += 1;
        }
        let ends_with_mark =
            ["use", "type", "const", "static"].iter().any(|word| is(keyword, word));
        let (mut end, mut brace) = (keyword, None);
        while end < tokens.len() && brace.is_none() && !is(end, ";") {
            brace = Some(end).filter(|end| is(*end, "{") && !ends_with_mark);
            end = tokens[end].close.max(end) + 1;
        }
        end += usize::from(brace.is_none());
        Head { start, is_gated, is_public, keyword, brace, end: end.min(tokens.len()) }
    }

    fn has(&self, tokens: &[Token<'_>], attribute: &str) -> bool {
        tokens[self.start..self.keyword].iter().any(|it| it.is(attribute))
    }

    /// Returns the file in its `#[path = "…"]`.
    fn path<'a>(&self, tokens: &[Token<'a>]) -> Option<&'a str> {
        let found = tokens[self.start..self.keyword]
            .windows(3)
            .find(|it| it[0].is("path") && it[1].is("="))?;
        Some(found[2].text.trim_matches('"'))
    }

    /// Makes the item, without the details that depend on its keyword.
    fn item<'a>(&self, place: &Place<'_>) -> Item<'a> {
        Item {
            kind: Kind::Call,
            name: "",
            home: place.home,
            is_public: self.is_public,
            shares_macros: false,
            file: place.file,
            tokens: self.keyword..self.end,
            start: self.start,
            brace: None,
            parts: Vec::new(),
        }
    }
}

/// Returns the attribute at this place, if there is one.
pub(super) fn attribute(tokens: &[Token<'_>], at: usize) -> Option<Range<usize>> {
    if !tokens.get(at)?.is("#") {
        return None;
    }
    let open = if tokens.get(at + 1)?.is("!") { at + 2 } else { at + 1 };
    let bracket = tokens.get(open)?;
    bracket.is("[").then_some(at..bracket.close + 1)
}

/// Returns the end of the item, list element, arm or statement that begins at `at`.
pub(super) fn end_of_part(tokens: &[Token<'_>], mut at: usize) -> usize {
    while let Some(token) = tokens.get(at).filter(|token| token.kind != Sort::Close) {
        at = token.close.max(at) + 1;
        if [",", ";", "{"].iter().any(|end| token.is(end)) {
            break;
        }
    }
    at
}
