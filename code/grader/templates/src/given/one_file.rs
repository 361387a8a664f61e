//! Joins the files of an algorithm, because a builder begins with one file.

use super::strip::without;
use std::collections::{BTreeMap, BTreeSet};
use syntax::{Import, Item, Kind};

/// Returns the files as one. Imports come first. Declarations of modules, and imports and aliases between the files,
/// are left out.
pub(super) fn in_one_file(files: &[String]) -> Result<String, syntax::Error> {
    if let [only] = files {
        return Ok(only.clone());
    }
    let (mut imports, mut parts) = (Imports::default(), Vec::new());
    for file in files {
        let items = syntax::parse(file)?;
        for item in &items {
            if let Kind::Use(paths) = &item.kind {
                paths
                    .iter()
                    .filter(|it| is_from_elsewhere(item, it))
                    .for_each(|it| imports.add(it));
            }
        }
        let rest = without(file, items.iter().filter(|it| connects_files(it)).map(Item::whole));
        parts.push(rest.trim().to_owned());
    }
    parts.retain(|part| !part.is_empty());
    Ok(format!("{}\n{}\n", imports.text(), parts.join("\n\n")))
}

fn connects_files(item: &Item) -> bool {
    match &item.kind {
        Kind::Use(_) => true,
        Kind::Module => item.body.is_none(),
        // Such an alias has the same name as its type.
        Kind::Type(path) => path.starts_with("super::"),
        _ => false,
    }
}

/// Returns whether a single file needs this import, too, because it is not between the files.
fn is_from_elsewhere(item: &Item, import: &Import) -> bool {
    match import.path.split("::").next() {
        Some("crate") => true,
        Some("super" | "self") => false,
        _ => !item.is_public,
    }
}

/// The imported names of each module.
#[derive(Default)]
struct Imports(BTreeMap<Vec<String>, BTreeSet<String>>);

impl Imports {
    fn add(&mut self, Import { path, alias }: &Import) {
        let mut module: Vec<_> = path.split("::").map(str::to_owned).collect();
        let name = module.pop().unwrap_or_default();
        let alias = alias.as_ref().map_or_default(|alias| format!(" as {alias}"));
        self.0.entry(module).or_default().insert(name + &alias);
    }

    fn text(&self) -> String {
        let line = |(module, names): (&Vec<String>, &BTreeSet<String>)| {
            let list = names.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
            let is_plain = names.len() == 1 && !list.starts_with("self");
            let list = if is_plain { list } else { format!("{{{list}}}") };
            format!("use {};\n", [&module[..], &[list]].concat().join("::"))
        };
        self.0.iter().map(line).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::in_one_file;

    #[test]
    fn imports_come_first_and_once() {
        let main = "mod part;\n\npub use crate::node::{\n    Id,\n};\npub use part::Part;\n\nuse self::part::Piece;\nuse std::fmt;\n\nstruct Whole(Part);\n";
        let part = "use super::{\n    Whole,\n};\nuse crate::layer::*;\nuse std::{fmt, io::{Read as _}};\n\n/// Alias.\npub type Id<V> =\n    super::Id<V>;\n\nconst HELP: &str = \"\nuse it;\n\";\n";
        let expected = "use crate::layer::*;\nuse crate::node::Id;\nuse std::fmt;\nuse std::io::Read as _;\n\nstruct Whole(Part);\n\nconst HELP: &str = \"\nuse it;\n\";\n";
        assert_eq!(in_one_file(&[main, part].map(str::to_owned)).unwrap(), expected);
    }
}
