//! Stores the functions that several modules have in common only once.
//!
//! A *part* holds the functions that all modules of a group contain. Each of these modules is compressed with the part
//! as its dictionary, so that such a function costs it a few bytes. A page loads a module with its parts, and thus no
//! function that the module does not contain.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use base64::prelude::{BASE64_STANDARD, Engine as _};

use super::build::FAST;
use super::pack;
use super::wasm::Module;

/// Modules in WebAssembly, by name.
pub(super) type Modules = BTreeMap<String, Vec<u8>>;

/// A part or a module, before it is compressed.
pub(super) struct Piece {
    pub(super) name: String,
    /// The names and ids of the parts that make up its dictionary. Each of them needs only parts that precede it here.
    needs: Vec<(String, String)>,
    dictionary: Vec<u8>,
    bytes: Vec<u8>,
}

impl Piece {
    fn new(name: &str, parts: &[&Part], bytes: Vec<u8>) -> Self {
        Piece {
            name: name.to_owned(),
            needs: parts.iter().map(|part| (part.name.clone(), part.id.clone())).collect(),
            dictionary: parts.iter().flat_map(|part| part.functions.concat()).collect(),
            bytes,
        }
    }

    /// Returns a hash of the piece, by which a page recognises a part from another build in the browser's cache.
    fn id(&self) -> String {
        stamp::sha256([&self.dictionary[..], &self.bytes].concat(), 8)
    }

    /// Returns the statement with which a script hands this piece to `code/web/lab/engine.js`.
    pub(super) fn statement(&self) -> Result<String> {
        let Piece { name, needs, dictionary, bytes } = self;
        let packed = BASE64_STANDARD.encode(pack::compressed(bytes, dictionary.clone())?);
        let (id, needs) = (self.id(), serde_json::to_string(needs)?);
        Ok(format!(
            "(globalThis.labPieces ??= {{}})[\"{name}\"] = {{ id: \"{id}\", needs: {needs}, packed: \"{packed}\" }};\n"
        ))
    }
}

struct Part<'a> {
    name: String,
    id: String,
    modules: BTreeSet<&'a str>,
    functions: Vec<&'a [u8]>,
}

/// Returns the groups of modules that share a part, the larger ones first.
fn groups(modules: &Modules) -> Vec<(String, BTreeSet<&str>)> {
    let names = || modules.keys().map(String::as_str);
    let zoos = || names().filter(|name| name.ends_with("-zoo"));
    let pairs = || zoos().map(|zoo| [zoo.trim_end_matches("-zoo"), zoo]);
    // Code that is compiled for speed has next to nothing in common with code that is compiled for size.
    let (fast, small) = pairs().flatten().partition(|name| FAST.contains(name));
    let all = [("common", small), ("common-fast", fast), ("common-zoo", zoos().collect())];
    let chapters = pairs().filter(|[chapter, _]| !FAST.contains(chapter));
    let chapters = chapters.map(|pair| (format!("common-{}", pair[0]), pair.into()));
    all.map(|(name, group)| (name.to_owned(), group)).into_iter().chain(chapters).collect()
}

/// Returns the parts that all of these modules load.
fn parts_of<'a>(parts: &'a [Part], modules: &BTreeSet<&str>) -> Vec<&'a Part<'a>> {
    parts.iter().filter(|part| modules.iter().all(|module| part.modules.contains(module))).collect()
}

/// Returns the parts and the modules.
pub(super) fn pieces(modules: &Modules) -> Result<Vec<Piece>> {
    let mut code = BTreeMap::new();
    for (name, wasm) in modules {
        let functions = Module::parse(wasm)?.functions.into_iter().map(pack::unlinked_function);
        code.insert(name.as_str(), functions.collect::<Vec<_>>());
    }
    let functions_of = |module: &str| code.get(module).into_iter().flatten().map(Vec::as_slice);
    let (mut parts, mut pieces) = (Vec::<Part>::new(), Vec::new());
    for (name, group) in groups(modules) {
        let sets = group.iter().map(|module| functions_of(module).collect::<BTreeSet<_>>());
        let Some(mut common) = sets.reduce(|one, other| &one & &other) else { continue };
        // No module loads a function twice.
        let overlapping = parts.iter().filter(|part| !part.modules.is_disjoint(&group));
        for function in overlapping.flat_map(|part| &part.functions) {
            common.remove(function);
        }
        // In the order of a module, so that one copy covers several functions.
        let in_order = group.iter().take(1).flat_map(|module| functions_of(module));
        let functions: Vec<_> = in_order.filter(|function| common.remove(function)).collect();
        if !functions.is_empty() {
            let piece = Piece::new(&name, &parts_of(&parts, &group), functions.concat());
            parts.push(Part { name, id: piece.id(), modules: group, functions });
            pieces.push(piece);
        }
    }
    for (name, wasm) in modules {
        let parts = parts_of(&parts, &[name.as_str()].into());
        pieces.push(Piece::new(name, &parts, pack::unlinked(&Module::parse(wasm)?)?));
    }
    Ok(pieces)
}
