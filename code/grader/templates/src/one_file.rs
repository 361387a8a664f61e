//! Joins the files of an algorithm, because a builder begins with one file.

use crate::blank::without_old_names;
use std::collections::{BTreeMap, BTreeSet};

/// Returns the files as one. Imports come first. Modules and imports between the files are left
/// out.
///
/// It works on lines, and relies on the layout of rustfmt.
pub(crate) fn in_one_file(files: &[String]) -> String {
    if let [only] = files {
        return only.clone();
    }
    let (mut imports, mut text) = (Imports::default(), String::new());
    for file in files {
        let file = without_aliases(&without_old_names(file));
        let mut lines = file.lines().filter(|line| !line.starts_with("//!"));
        let mut is_old = false;
        while let Some(line) = lines.next() {
            if line.starts_with("#[allow(deprecated") {
                is_old = true;
            } else if ["use ", "pub use ", "mod "].iter().any(|start| line.starts_with(start)) {
                let mut import = line.to_owned();
                while !import.ends_with(';') {
                    import += " ";
                    import += lines.next().unwrap_or(";").trim_start();
                }
                if is_from_elsewhere(&import) && !is_old {
                    imports.add(&import);
                }
                is_old = false;
            } else if !line.is_empty() || !text.ends_with("\n\n") && !text.is_empty() {
                text += line;
                text += "\n";
            }
        }
        text += "\n";
    }
    imports.text() + "\n" + text.trim() + "\n"
}

/// Removes aliases of types from the other files, which have the same name as these types.
fn without_aliases(file: &str) -> String {
    let is_alias = |item: &&str| item.contains("pub type ") && item.contains(" = super::");
    file.split("\n\n").filter(|item| !is_alias(item)).collect::<Vec<_>>().join("\n\n")
}

/// The imported names of each module.
#[derive(Default)]
struct Imports(BTreeMap<String, BTreeSet<String>>);

impl Imports {
    /// Adds an import such as `use std::collections::{BTreeMap, BTreeSet};`.
    fn add(&mut self, import: &str) {
        let path =
            import.trim_start_matches("pub ").trim_start_matches("use ").trim_end_matches(';');
        let (module, names) = path.rsplit_once("::").unwrap_or(("", path));
        let (module, names) = path.split_once("::{").unwrap_or((module, names));
        let names = names.trim_end_matches('}').split(',').map(|name| name.trim().to_owned());
        let all = self.0.entry(module.to_owned()).or_default();
        all.extend(names.filter(|name| !name.is_empty()));
    }

    fn text(&self) -> String {
        let line = |(module, names): (&String, &BTreeSet<String>)| {
            let list = names.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
            let list = if names.len() == 1 { list } else { format!("{{{list}}}") };
            format!("use {module}::{list};\n")
        };
        self.0.iter().map(line).collect()
    }
}

/// Whether a single file needs this import, too, because it is not between the files.
fn is_from_elsewhere(import: &str) -> bool {
    let between_files = ["use super::", "use self::"].iter().any(|start| import.starts_with(start));
    import.starts_with("use ") && !between_files || import.starts_with("pub use crate::")
}

#[cfg(test)]
mod tests {
    use super::in_one_file;

    #[test]
    fn imports_come_first_and_once() {
        let main = "//! Main.\n\nmod part;\n\npub use crate::node::{\n    Id,\n};\n#[allow(deprecated)]\npub use crate::old::Old;\npub use part::Part;\n\nuse self::part::Piece;\nuse std::fmt;\n\nstruct Whole(Part);\n";
        let part = "//! Part.\n\nuse super::{\n    Whole,\n};\nuse crate::layer::*;\nuse std::fmt;\n\nstruct Part;\n";
        let files = [main, part].map(str::to_owned);
        let expected = "use crate::layer::*;\nuse crate::node::Id;\nuse std::fmt;\n\nstruct Whole(Part);\n\nstruct Part;\n";
        assert_eq!(in_one_file(&files), expected);
    }
}
