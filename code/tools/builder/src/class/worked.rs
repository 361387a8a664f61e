//! Finds uses of the notebook's worked algorithms in a submission in Rust. The library for Python has no algorithms.
//!
//! The search follows paths, aliases and globs, but knows neither scopes nor macros. A teacher checks what it finds.

use anyhow::{Context, Result};
use regex_lite::Regex;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::LazyLock;
use templates::Template;
use tokens::{Kind, Token};

static LAYER: LazyLock<Regex> = pattern!(r"\bLayer for (\w+)");
static NODE: LazyLock<Regex> = pattern!(r"\{mutant\}::(\w+)");
/// An import may come after its use, so the code is read several times.
const PASSES: usize = 3;

/// The algorithms of a project's topic. A neighbour often solves the project too, as `AbdMultiWriter` does for `Abd`.
pub(super) struct Worked {
    template: &'static Template,
    topic: &'static str,
    layers: BTreeSet<String>,
    modules: BTreeSet<String>,
}

impl Worked {
    pub(super) fn of(code: &Path, template: &'static Template) -> Result<Self> {
        let source = template.sources.iter().find_map(|it| it.strip_prefix("src/algorithms/"));
        let topic =
            source.and_then(|it| it.split('/').next()).context("the project has no topic")?;
        let mut worked =
            Worked { template, topic, layers: BTreeSet::new(), modules: BTreeSet::new() };
        let folder = code.join("src/algorithms").join(topic);
        let mut files = Vec::new();
        shell::list_files(&folder, &mut files);
        files.retain(|(path, ..)| path.extension().is_some_and(|it| it == "rs"));
        for (path, ..) in files {
            let module = path.strip_prefix(&folder)?.with_extension("");
            worked.modules.extend(module.iter().map(|it| it.display().to_string()));
            let text = shell::read_text(&path)?;
            let lines = text.lines().filter(|it| it.starts_with("impl"));
            worked.layers.extend(lines.filter_map(|it| LAYER.captures(it)).map(|it| it[1].into()));
        }
        Ok(worked)
    }

    /// Returns the names of the algorithms that this code takes from the library.
    pub(super) fn used_in(&self, code: &str) -> BTreeSet<String> {
        let tokens = tokens::tokens_of_piece(code);
        let keywords = ["struct", "enum", "type", "trait", "mod", "as"];
        let declarations = tokens.windows(2).filter(|it| keywords.contains(&it[0].text));
        let mut search = Search {
            worked: self,
            declared: declarations.map(|it| it[1].text).collect(),
            imported: BTreeMap::new(),
            globs: BTreeSet::new(),
            found: BTreeSet::new(),
        };
        for _ in 0..PASSES {
            search.read(&tokens);
        }
        // After `pub use distsys::commit::*`, only the teacher's `main.rs` names the node.
        for node in NODE.captures_iter(self.template.made_by()).filter_map(|it| it.get(1)) {
            search.follow(Place::Start, node.as_str());
        }
        search.found
    }
}

/// The place to which the first segments of a path lead.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Place {
    Start,
    Library,
    Topic,
    Elsewhere,
}

struct Search<'a> {
    worked: &'a Worked,
    /// The student's own names, which take precedence over globs.
    declared: BTreeSet<&'a str>,
    imported: BTreeMap<&'a str, Place>,
    globs: BTreeSet<Place>,
    found: BTreeSet<String>,
}

impl<'a> Search<'a> {
    fn read(&mut self, tokens: &[Token<'a>]) {
        let mut place = Place::Start;
        // The place from which the paths in each open bracket start, as in `distsys::{…}`.
        let mut brackets = Vec::new();
        for (index, token) in tokens.iter().enumerate() {
            let continues = matches!(&tokens[..index], [.., a, b] if a.is(":") && b.is(":"));
            let is_alias = tokens[..index].last().is_some_and(|it| it.is("as"));
            let from = if continues { place } else { *brackets.last().unwrap_or(&Place::Start) };
            match token.kind {
                Kind::Open => brackets.push(from),
                Kind::Close => _ = brackets.pop(),
                Kind::Mark if token.is("*") => _ = self.globs.insert(from),
                Kind::Word if is_alias => _ = self.imported.insert(token.text, place),
                Kind::Word if !token.is("as") => place = self.follow(from, token.text),
                _ => {}
            }
        }
    }

    /// Follows one segment of a path, and notes it if it names an algorithm.
    fn follow(&mut self, from: Place, name: &'a str) -> Place {
        if name == "distsys" {
            return Place::Library;
        } else if ["self", "crate", "super"].contains(&name) {
            return from;
        } else if let (Place::Start, Some(place)) = (from, self.imported.get(name)) {
            return *place;
        }
        let is_own = self.declared.contains(name);
        let [in_library, in_topic] = [Place::Library, Place::Topic]
            .map(|it| from == it || from == Place::Start && !is_own && self.globs.contains(&it));
        if in_library && name == self.worked.topic || in_topic && self.worked.modules.contains(name)
        {
            if !is_own {
                self.imported.insert(name, Place::Topic);
            }
            return Place::Topic;
        }
        if in_topic && self.worked.layers.contains(name) {
            self.found.insert(name.into());
        }
        Place::Elsewhere
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::class::tests::random_text;
    use front::project::Project;

    #[test]
    fn every_project_tells_a_solution_of_its_own_from_the_librarys() {
        let code = Project::find().unwrap().code();
        for template in templates::TEMPLATES {
            let worked = Worked::of(&code, template).unwrap();
            let own = template.filled_in(&code, |_, text| text).unwrap();
            assert_eq!(worked.used_in(&own), BTreeSet::new(), "{}", template.name);
            let taken = format!("pub use distsys::{}::*;", worked.topic);
            assert!(!worked.used_in(&taken).is_empty(), "{}", template.name);
        }
    }

    #[test]
    fn a_use_is_found_in_any_spelling_and_among_any_other_code() {
        let abd = Template::named("abd").unwrap();
        let worked = Worked::of(&Project::find().unwrap().code(), abd).unwrap();
        let harmless = [
            "// distsys::quorum::Abd\n",
            "const A: &str = \"distsys::quorum::Abd é\";",
            "use distsys::{layer::*, quorum::abd::Stamped};",
            "use distsys::quorum::*; struct Abd;",
            "fn f() { Phase::Quorum as u8 * 2 }",
        ];
        let uses = [
            "pub use distsys::quorum::Abd;",
            "struct Abd(::distsys :: quorum::abd::Abd<u64>);",
            "use distsys::{layer::*, quorum::{abd::{Abd as Inner}}};",
            "type Abd = q::Abd; use d::quorum::{self as q}; use distsys as d;",
            "use distsys::*; type Abd = quorum::AbdMultiWriter;",
        ];
        let mut random = fastrand::Rng::with_seed(5);
        for _ in 0..200 {
            let [before, after] = [(); 2].map(|()| random_text(&mut random, &harmless));
            assert!(worked.used_in(&before).is_empty(), "{before}");
            let code = format!("{before}{}{after}", random.choice(uses).unwrap());
            assert_eq!(worked.used_in(&code).len(), 1, "{code}");
            // Broken code must not cause a panic.
            worked
                .used_in(&random_text(&mut random, &["'", "\"", "\\", "r#", "/*", "}", "é", "b"]));
        }
    }
}
