//! Combines all files that builders fill in into one crate, so that tests can check that they
//! compile.

use crate::{TEMPLATES, Template};
use std::fs;
use std::path::Path;

/// Writes the files to the folder `out`, made from the algorithms below `code`. `all.rs` declares
/// them and makes their scenarios, and `for_real.rs` makes the clusters.
pub fn write_given(code: &Path, out: &Path) -> Result<(), String> {
    let mut modules = String::new();
    for template in TEMPLATES {
        let file = out.join(format!("{}.rs", template.module()));
        write(&file, &template.given(code)?)?;
        modules += &format!("#[path = {file:?}]\npub mod {};\n", template.module());
    }
    write(&out.join("all.rs"), &(modules + &scenarios()))?;
    write(&out.join("for_real.rs"), &clusters())
}

impl Template {
    /// Returns the file to fill in, made from the algorithm below `code`.
    pub fn given(&self, code: &Path) -> Result<String, String> {
        let read = |source: &&str| {
            let path = code.join(source);
            let text = fs::read_to_string(&path).map_err(|e| format!("{}: {e}", path.display()))?;
            Ok(text.replace("\r\n", "\n"))
        };
        let sources = self.sources.iter().map(read).collect::<Result<Vec<_>, String>>()?;
        self.to_fill_in(&sources).map_err(|error| format!("template {}: {error}", self.name))
    }
}

fn write(file: &Path, text: &str) -> Result<(), String> {
    fs::write(file, text).map_err(|error| format!("cannot write {}: {error}", file.display()))
}

fn scenarios() -> String {
    let made = |template: &Template| {
        format!("        {},\n", template.made_of(&format!("super::{}", template.module())))
    };
    format!(
        "pub mod all {{\n    use distsys::scenarios::*;\n    pub fn scenarios() -> Vec<Scenario> {{ vec![\n{}    ] }}\n}}\n",
        TEMPLATES.iter().map(made).collect::<String>()
    )
}

fn clusters() -> String {
    let made = |template: &Template| {
        let made = template.cluster(&format!("given::{}", template.module()))?;
        Some(format!("    {made},\n"))
    };
    format!(
        "pub fn all() -> Vec<Algorithm> {{ vec![\n{}] }}\n",
        TEMPLATES.iter().filter_map(made).collect::<String>()
    )
}
