//! The reference at the end of a project's README: every item of the library that the project's
//! files name, and every item in the declarations of these.

mod library;
mod module;

use anyhow::Result;
pub(crate) use library::Library;
use library::Place;
use module::Module;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use syntax::Kind;

/// Members for runtimes and for stacks of layers. They are shown only if the project calls them,
/// because their types would double the length of the reference.
const RARE: [(&str, &str); 5] = [
    ("Context", "new"),
    ("Context", "env"),
    ("Context", "inside"),
    ("Layer", "over"),
    ("Layer", "outline"),
];

/// Traits that only connect layers, so that their implementations say nothing to a builder.
const PLUMBING: [&str; 1] = ["AtLeast"];

/// The modules that every project has, in the order in which they close the reference.
const COMMON: [&str; 7] = ["layer", "stable", "node", "facts", "model", "scenarios", "sim"];

/// Items that the README's rules name, or that most solutions need, whatever the given code uses.
const ALWAYS: &str = "MILLIS SECONDS NoTimer PerNode log_tears";

/// Returns the reference, as Markdown. `lib` and `main` are the project's files, and `about` is the description of
/// its task.
pub(crate) fn reference(library: &Library, lib: &str, main: &str, about: &str) -> Result<String> {
    let mut library = library.clone();
    library.add("mine", Module::parse(lib)?, Path::new(""))?;
    library.add("main", Module::parse(main)?, Path::new(""))?;
    let mut blocks: BTreeMap<Place, Vec<Place>> = BTreeMap::new();
    for place in library.places() {
        let Some((of_trait, name)) = library.item(place).implements() else { continue };
        if let Some(of) = library.resolve(place.0, name)
            && !of_trait.is_some_and(|name| PLUMBING.contains(&name))
        {
            blocks.entry(of).or_default().push(place);
        }
    }
    let named = |module: &str, text: &str| -> Vec<Place> {
        paths(text).iter().filter_map(|path| library.resolve(module, path)).collect()
    };
    let mentioned = quoted(lib) + &quoted(about);
    let roots = [("mine", lib), ("mine", &mentioned), ("main", main), ("distsys::layer", ALWAYS)];
    let mut wanted: Vec<_> = roots.iter().flat_map(|(module, text)| named(module, text)).collect();
    let mut entries = BTreeMap::new();
    while let Some(place) = wanted.pop() {
        if !place.0.starts_with("distsys") || entries.contains_key(&place) {
            continue;
        }
        let parts = entry(&library, place, blocks.get(&place).map_or(&[], Vec::as_slice), lib);
        wanted.extend(parts.iter().flat_map(|(module, text)| named(module, text)));
        let parts: Vec<_> = parts.into_iter().map(|(_, text)| text).collect();
        entries.insert(place, parts.join("\n"));
    }
    Ok(as_markdown(&library, entries))
}

/// Returns the declaration of an item and those of its `impl` blocks, each with its module.
fn entry<'a>(
    library: &Library,
    place: Place<'a>,
    blocks: &[Place<'a>],
    lib: &str,
) -> Vec<(&'a str, String)> {
    let item = library.item(place);
    // A builder never looks inside the types of the simulator, or inside the layers below.
    let is_layer = |at: &Place| matches!(library.item(*at).implements(), Some((Some("Layer"), _)));
    let is_below = blocks.iter().any(is_layer) && !paths(lib).contains(&item.name);
    if is_below || ["scenarios", "sim"].contains(&topic(place.0)) && item.kind == Kind::Struct {
        return vec![(place.0, item.outline())];
    }
    let omit = |member: &str| {
        RARE.contains(&(&item.name, member)) && !lib.contains(&format!(".{member}("))
    };
    let declared = |&at: &Place<'a>| (at.0, library.item(at).declaration(&omit));
    // An `impl` block without a trait and without public members is left out.
    let is_empty =
        |text: &str| text.starts_with("impl") && !text.contains(" for ") && !text.contains("pub ");
    [place].iter().chain(blocks).map(declared).filter(|(_, text)| !is_empty(text)).collect()
}

/// Returns the first name after `distsys` in the path of a module.
fn topic(module: &str) -> &str {
    module.split("::").nth(1).unwrap_or_default()
}

fn as_markdown(library: &Library, entries: BTreeMap<Place, String>) -> String {
    let mut sections: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for ((module, _), text) in entries {
        let module = library.public(module);
        let common = COMMON.iter().position(|name| *name == topic(module));
        sections.entry((common, topic(module) != "service", module)).or_default().push(text);
    }
    let section = |((.., module), entries): ((_, _, &str), Vec<String>)| {
        format!("\n### `{module}`\n\n```rust\n{}\n```\n", entries.join("\n\n"))
    };
    sections.into_iter().map(section).collect()
}

/// Returns the texts between backticks, one a line.
fn quoted(source: &str) -> String {
    source.split('`').skip(1).step_by(2).map(|text| format!("{text}\n")).collect()
}

/// Returns the paths that code uses, without the names of fields, methods and variants, and without
/// the names that it declares.
fn paths(code: &str) -> BTreeSet<String> {
    let (mut paths, mut in_enum) = (BTreeSet::new(), false);
    for line in code.lines() {
        let line = line.split("//").next().unwrap_or_default();
        let is_variant = in_enum && line.starts_with("    ") && !line.starts_with("     ");
        in_enum = line.contains("enum ") && line.ends_with('{') || in_enum && line != "}";
        let line: String = line.split('"').step_by(2).collect();
        let is_part = |c: char| c.is_alphanumeric() || c == '_' || c == ':';
        let mut start = 0;
        for word in line.split(|c| !is_part(c)) {
            let at = start + line[start..].find(word).unwrap_or(0);
            let before = &line[..at];
            start = at + word.len();
            let is_declared = ["fn ", "type ", "const "].iter().any(|it| before.ends_with(it))
                || word.ends_with(':')
                    && !word.ends_with("::")
                    && word.starts_with(char::is_lowercase)
                || is_variant && before.trim().is_empty();
            let is_member = before.ends_with('.') && !before.ends_with("..");
            if word.starts_with(char::is_alphabetic) && !is_declared && !is_member {
                paths.insert(word.trim_end_matches(':').to_owned());
            }
        }
    }
    paths
}
