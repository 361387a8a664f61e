//! `cargo book test --commands`: types the commands that README and the notebook's own pages print, as a reader does.
//!
//! The tests compile all exercises and topics together, whereas a reader's command compiles only its own. So only this
//! check notices that one of them does not compile alone, or makes the compiler warn.

mod snapshot;
mod typing;

use std::collections::BTreeMap;

use anyhow::{Context as _, Result};
use front::course::{EXERCISES_OF_THE_COURSE, is_of_the_course};
use front::project::Project;
use notes::document::parser;
use notes::page::Page;
use notes::problem::Problem;
use pulldown_cmark::{Event, Tag, TagEnd};
use serde::Deserialize;

use checks::CheckResult;
use snapshot::Snapshot;
use typing::Terminal;

/// The file that says how to type the commands that cannot be typed as they are printed.
const FILE: &str = "code/tools/maintenance/commands.toml";

/// The beginnings of commands.
const PROGRAMS: [&str; 4] = ["cargo ", "mdbook ", "check-history ", "cd code"];

/// An entry of [`FILE`], whose first lines explain the fields.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Entry {
    printed: Vec<String>,
    typed: Option<Vec<String>>,
    status: i32,
    prints: String,
    until: Option<String>,
    rewrites: Vec<String>,
    skipped: Option<String>,
}

impl Entry {
    /// Returns whether one of its patterns fits the command. A `*` at the end of a pattern stands for any text.
    fn covers(&self, command: &str) -> bool {
        let fits =
            |it: &String| it.strip_suffix('*').map_or(it == command, |it| command.starts_with(it));
        self.printed.iter().any(fits)
    }
}

/// Types every command, and reports those that fail or warn at the page that prints them.
pub(crate) fn check(project: &Project) -> Result<CheckResult> {
    let mut pages = Page::all(project)?;
    pages.retain(|page| is_of_the_course(&page.name));
    pages.insert(0, Page::read(project, &project.root().join("README.md"))?);
    let mut commands = printed(&pages);
    for number in 1..=EXERCISES_OF_THE_COURSE {
        commands.entry(format!("cargo book exercise {number}")).or_insert("README.md");
    }
    let text = shell::read_text(project.root().join(FILE)).context(FILE)?;
    let mut table: BTreeMap<String, Vec<Entry>> = toml::from_str(&text).context(FILE)?;
    let entries = table.remove("command").unwrap_or_default();
    let terminal = Terminal::new(project)?;
    let mut results = Vec::new();
    // The plain commands come first, because some of them create the projects that others need.
    for (command, page) in &commands {
        if !entries.iter().any(|entry| entry.covers(command)) {
            let typed = terminal.type_in(command, &Entry::default());
            results.push(typed.map_err(|what| Problem::new(page, what)));
        }
    }
    for entry in &entries {
        let Some((_, page)) = commands.iter().find(|(command, _)| entry.covers(command)) else {
            results.push(Err(Problem::new(FILE, format!("no page prints {:?}", entry.printed))));
            continue;
        };
        if let Some(why) = &entry.skipped {
            println!("skipped `{}`: {why}", entry.printed.join("`, `"));
            continue;
        }
        let rewritten = entry.rewrites.iter().map(|path| project.root().join(path));
        let before = Snapshot::take(rewritten.collect())?;
        for command in entry.typed.as_ref().unwrap_or(&entry.printed) {
            results.push(terminal.type_in(command, entry).map_err(|it| Problem::new(page, it)));
        }
        before.restore()?;
    }
    let problems: Vec<_> = results.iter().filter_map(|result| result.clone().err()).collect();
    Ok(CheckResult::Counted(results.len() - problems.len(), problems))
}

/// Returns the commands in the code spans and code blocks of these pages, each with the first page that prints it.
fn printed(pages: &[Page]) -> BTreeMap<String, &str> {
    let mut commands = BTreeMap::new();
    for page in pages {
        let mut is_block = false;
        for event in parser(&page.text) {
            let code = match event {
                Event::Code(code) => code,
                Event::Text(code) if is_block => code,
                Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock) => {
                    is_block = !is_block;
                    continue;
                }
                _ => continue,
            };
            for line in code.lines().map(str::trim) {
                let line = line.split(" #").next().unwrap_or(line).trim().replace("{{seed}}", "1");
                if PROGRAMS.iter().any(|program| line.starts_with(program)) {
                    commands.entry(line).or_insert(&*page.name);
                }
            }
        }
    }
    commands
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn commands_are_found_in_code_only() {
        let page = "Type `cargo book\nrun`, cargo willing.\n\n> ```sh\n> cargo book exercise 4 --seed {{seed}}  # why\n> ls\n> ```\n";
        let pages = Fixture::new(&[("src/a.md", page)]).pages();
        let commands: Vec<_> = printed(&pages).into_keys().collect();
        assert_eq!(commands, ["cargo book exercise 4 --seed 1", "cargo book run"]);
    }
}
