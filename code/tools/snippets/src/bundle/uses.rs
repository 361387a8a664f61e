//! The files that a piece of the sources may run. Unlike a bundle, this must err on the side of too many.

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::Path;

use super::Library;
use super::items::{Id, Kind, ROOT};
use super::names::Search;
use super::needs::{Needs, Reader};
use super::reach::Reach;
use super::tokens::{Kind as Sort, Token};

/// The lists of all scenarios, of all runs of the lectures, and of all labs. Most callers only look up one of them.
const CATALOGUES: [[&str; 2]; 3] =
    [["scenarios", "scenarios"], ["lectures", "runs"], ["lab", "CHAPTERS"]];

/// What a piece of the sources reaches.
#[derive(Default)]
pub struct Uses<'a> {
    /// The files of the items.
    pub files: BTreeSet<&'a Path>,
    /// The strings in these items, and the words after `zoo::`, each with its file. They may name a scenario or a mutant.
    pub names: BTreeSet<(&'a Path, &'a str)>,
    /// The files in which it goes through a whole catalogue, or through all mutants.
    pub enumerating: BTreeSet<&'a Path>,
}

impl<'a> Library<'_, 'a> {
    /// Returns the strings in the code of all files, each with its file.
    pub fn strings(&self) -> BTreeSet<(&'a Path, &'a str)> {
        let strings = |id| {
            self.tree
                .tokens_of(id)
                .iter()
                .filter_map(string_in)
                .map(move |it| (self.tree.file_of(id), it))
        };
        self.leaves().flat_map(strings).collect()
    }

    /// Returns what the code in the `wanted` files reaches.
    pub fn uses_of_files(&self, wanted: &dyn Fn(&Path) -> bool) -> Uses<'a> {
        let items = self.leaves().filter(|id| wanted(self.tree.file_of(*id))).collect();
        self.uses(&[Needs { items, ..Needs::default() }], Uses::default())
    }

    /// Returns what is reached from each place below `folder` that has `name` as a string, after the `label` of a field if
    /// one is given. If it stands in a list, the entries with one of the `others` do not count.
    pub fn uses_of_entry(
        &self,
        folder: &Path,
        label: Option<&str>,
        name: &str,
        others: &[&str],
    ) -> Option<Uses<'a>> {
        let (tree, mut all, mut uses) = (self.tree, Vec::new(), Uses::default());
        let in_folder: Vec<_> = tree.paths.iter().map(|path| path.starts_with(folder)).collect();
        let fits =
            |before: &Token<'_>| label.map_or(!before.is("feature"), |label| before.is(label));
        for id in self.leaves().filter(|id| in_folder[tree.items[*id].file]) {
            let (item, file) = (&tree.items[id], tree.file_of(id));
            let tokens = &tree.files[item.file];
            let is_name =
                |at: &usize| string_in(&tokens[*at]) == Some(name) && fits(&tokens[at - 2]);
            for at in item.tokens.clone().filter(is_name) {
                let mut reader = Reader::new(tree, tree.module_of(id), None);
                for part in entry(tokens, item.tokens.clone(), at, others) {
                    uses.names.extend(names_in(&tokens[part.clone()]).map(|name| (file, name)));
                    reader.read(tokens, part);
                }
                uses.files.insert(file);
                all.push(reader.needs());
            }
        }
        (!all.is_empty()).then(|| self.uses(&all, uses))
    }

    fn uses(&self, roots: &[Needs<'a>], mut uses: Uses<'a>) -> Uses<'a> {
        let tree = self.tree;
        let catalogues =
            CATALOGUES.map(|path| Search::new(tree, ROOT).path(ROOT, &path).0).concat();
        let mut reach = Reach::new(&self.graph);
        reach.is_generous = true;
        // An item that counts as kept is not followed.
        catalogues.iter().for_each(|id| reach.kept[*id] = true);
        roots.iter().for_each(|needs| reach.extend(needs));
        let kept = (0..tree.items.len()).filter(|id| reach.kept[*id]);
        uses.files.extend(
            kept.map(|id| tree.items[id].file)
                .collect::<BTreeSet<_>>()
                .into_iter()
                .map(|it| tree.paths[it]),
        );
        for id in self.leaves().filter(|id| reach.kept[*id]) {
            let tokens = tree.tokens_of(id);
            let has = |word| tokens.iter().any(|token| token.is(word));
            let mut lists_all = self.graph.needs(id).items.iter().any(|it| catalogues.contains(it));
            if !tree.is_of_the_library(id) {
                lists_all |= has("TOPICS")
                    || tokens.windows(4).any(|it| {
                        !it[0].is(".") && it[1].is("mutants") && it[2].is("(") && it[3].is(")")
                    });
                uses.names.extend(names_in(tokens).map(|name| (tree.file_of(id), name)));
            }
            uses.enumerating.extend((lists_all && !has("find")).then(|| tree.file_of(id)));
        }
        uses
    }

    /// Returns the items that have code of their own, and no further items.
    fn leaves(&self) -> impl Iterator<Item = Id> {
        let is_frame = |id: &Id| {
            matches!(
                self.tree.items[*id].kind,
                Kind::Module | Kind::Impl | Kind::Trait | Kind::Use(_)
            )
        };
        (0..self.tree.items.len()).filter(move |id| !is_frame(id))
    }
}

fn string_in<'a>(token: &Token<'a>) -> Option<&'a str> {
    (token.kind == Sort::Literal).then_some(token.text)?.strip_prefix('"')?.strip_suffix('"')
}

fn names_in<'a>(tokens: &[Token<'a>]) -> impl Iterator<Item = &'a str> {
    let of_zoo =
        tokens.windows(4).filter(|it| it[0].is("zoo") && it[2].is(":")).map(|it| it[3].text);
    tokens.iter().filter_map(string_in).chain(of_zoo)
}

/// Returns the parts of an `item` that belong to the name `at`: all up to the end of its statement, apart from the entries
/// of its list that have one of the `others`.
fn entry(
    tokens: &[Token<'_>],
    item: Range<usize>,
    at: usize,
    others: &[&str],
) -> Vec<Range<usize>> {
    let around = |bracket| {
        (item.start..at).find(|open| tokens[*open].is(bracket) && tokens[*open].close > at)
    };
    let body = around("{").filter(|_| tokens[item.start].is("fn"));
    let statement =
        body.and_then(|open| pieces(tokens, open, ";").into_iter().find(|it| it.contains(&at)));
    let is_other = |piece: &Range<usize>| {
        !piece.contains(&at)
            && tokens[piece.clone()].iter().filter_map(string_in).any(|it| others.contains(&it))
    };
    let (mut parts, mut start) = (Vec::new(), item.start);
    for other in around("[").into_iter().flat_map(|open| pieces(tokens, open, ",")).filter(is_other)
    {
        parts.push(start..other.start);
        start = other.end;
    }
    parts.push(start..statement.as_ref().map_or(item.end, |it| it.end).max(start));
    parts.extend(statement.and_then(|it| entry_of_variable(tokens, it, item.end)));
    parts
}

/// If a statement binds a variable, such as a definition that gets its nodes later, returns the entry of a list before `end`
/// that first uses it.
fn entry_of_variable(
    tokens: &[Token<'_>],
    statement: Range<usize>,
    end: usize,
) -> Option<Range<usize>> {
    let variable = match &tokens[statement.clone()] {
        [keyword, variable, equals, ..] if keyword.is("let") && equals.is("=") => variable.text,
        _ => return None,
    };
    let used = (statement.end..end).find(|at| tokens[*at].is(variable))?;
    let list = (statement.end..used).find(|at| tokens[*at].is("[") && tokens[*at].close > used)?;
    pieces(tokens, list, ",").into_iter().find(|it| it.contains(&used))
}

/// Splits the inside of a bracket at a mark.
fn pieces(tokens: &[Token<'_>], open: usize, mark: &str) -> Vec<Range<usize>> {
    let (mut pieces, mut start, mut at) = (Vec::new(), open + 1, open + 1);
    while at < tokens[open].close {
        if tokens[at].is(mark) {
            pieces.push(start..at);
            start = at + 1;
        }
        at = tokens[at].close.max(at) + 1;
    }
    pieces.push(start..at);
    pieces
}
