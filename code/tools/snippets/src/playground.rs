//! Finds out which snippets the Rust Playground can run, by compiling what their pages would send there.
//!
//! The verdicts are stored among the build results, from where the preprocessor puts them on the pages.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

use anyhow::{Context as _, Result};
use front::course::is_of_the_course;
use front::owner;
use front::project::Project;
use notes::problem::Problem;

use crate::bundle::tokens::{Token, tokens_of_piece};
use crate::externs::{Dependency, Externs};
use crate::program::{edition, for_playground, has_only_tests};
use crate::run_buttons::{Breadth, Buttons, Runnable, Sent};

/// The word after the fence of a snippet that the Playground cannot run.
pub(crate) const LOCAL_ONLY: &str = ",local-only";

/// The word of a snippet that can run there only with no more of the library than it reaches.
pub(crate) const NARROW: &str = ",narrow";

/// The words to add after the fence of each snippet, by its hash.
pub(crate) type Verdicts = BTreeMap<String, String>;

/// Returns the file of the verdicts.
pub fn file(project: &Project) -> PathBuf {
    project.target().join("bundles").join("verdicts.json")
}

pub(crate) fn verdicts(project: &Project) -> Verdicts {
    serde_json::from_slice(&fs::read(file(project)).unwrap_or_default()).unwrap_or_default()
}

/// Judges programs, each given with the name of its page. Returns the number of those that can run,
/// and what keeps the others from it. Compiles nothing for a snippet that is recorded, or has compiled before.
pub fn judge(project: &Project, programs: &[(&str, Runnable)]) -> Result<(usize, Vec<Problem>)> {
    let (buttons, old, mut new) = (Buttons::new(project), verdicts(project), Verdicts::new());
    let mut judge = Judge { project, dependencies: Dependency::all(project)?, externs: None };
    let (mut passed, mut problems) = (0, Vec::new());
    fs::create_dir_all(file(project).with_file_name(""))?;
    for (page, Runnable { line, info, code, breadth, is_starter, .. }) in
        programs.iter().filter(|it| !it.1.is_local)
    {
        // The course's own tests compile the bundles of these.
        if buttons.is_recorded(page, code) || *is_starter && is_of_the_course(page) {
            passed += 1;
            continue;
        }
        let Sent { hash, bundle, .. } = buttons.sent(page, code, *breadth)?;
        let verdict = match (bundle, old.get(&hash).filter(|words| *words != LOCAL_ONLY)) {
            (Err(why), _) => Err(why),
            (Ok(bundle), _) if !bundle.is_empty() && edition(info) != "2024" => {
                Err("there, `distsys` needs the edition 2024".to_owned())
            }
            (_, Some(words)) => Ok(words.clone()),
            (Ok(bundle), None) => judge.wide_or_narrow(&buttons, code, *breadth, &bundle)?,
        };
        match &verdict {
            Ok(_) => passed += 1,
            Err(why) => problems.push(Problem::at(
                page,
                *line,
                format!(
                    "on a published page, this snippet cannot run on the Rust Playground: {why}"
                ),
            )),
        }
        new.insert(hash, verdict.unwrap_or_else(|_| LOCAL_ONLY.into()));
    }
    fs::write(file(project), serde_json::to_string(&new)?).context("cannot store the verdicts")?;
    Ok((passed, problems))
}

struct Judge<'a> {
    project: &'a Project,
    dependencies: Vec<Dependency>,
    externs: Option<Externs>,
}

impl Judge<'_> {
    /// Judges a program with its bundle, and if that fails, with only what it reaches.
    fn wide_or_narrow(
        &mut self,
        buttons: &Buttons<'_>,
        code: &str,
        breadth: Breadth,
        bundle: &str,
    ) -> Result<Result<String, String>> {
        let wide = self.verdict(code, bundle)?;
        if wide.is_err()
            && let Ok(narrow) = buttons.sent("", code, breadth.narrowest())?.bundle
            && narrow != bundle
        {
            return Ok(self.verdict(code, &narrow)?.map(|words| words + NARROW));
        }
        Ok(wide)
    }

    /// Returns a word for each crate that the Playground must have, or why the snippet cannot run there.
    fn verdict(&mut self, code: &str, bundle: &str) -> Result<Result<String, String>> {
        let (own, bundled) = (tokens_of_piece(code), tokens_of_piece(bundle));
        let mut needed = BTreeSet::new();
        // A bundle always has the `rand` of the Playground.
        for dependency @ Dependency { name, is_published, .. } in
            self.dependencies.iter().filter(|it| it.name != "rand")
        {
            let is_path = |it: &[Token<'_>]| it[0].is(name) && it[1].is(":") && it[2].is(":");
            if own.windows(3).chain(bundled.windows(3)).any(is_path) {
                if !is_published {
                    return Ok(Err(format!("it lacks the crate `{name}`")));
                }
                let series = dependency.series().map_or_default(|it| format!("@{it}"));
                needed.insert(format!(",needs-{name}{series}"));
            }
        }
        let error = if bundle.is_empty() { None } else { self.first_error(code, bundle)? };
        Ok(error.map_or(Ok(String::from_iter(needed)), |it| {
            Err(format!("the code that is sent with it fails with {it}"))
        }))
    }

    fn first_error(&mut self, code: &str, bundle: &str) -> Result<Option<String>> {
        let externs = match &mut self.externs {
            Some(externs) => externs,
            none => {
                none.insert(Externs::build(self.project)?.without("distsys").without(owner::CRATE))
            }
        };
        let source = file(self.project).with_file_name("snippet.rs");
        fs::write(&source, for_playground(code, bundle)).context("cannot write a snippet")?;
        let mut rustc = Project::rustc();
        rustc.arg(&source).args(["--edition=2024", "--emit=metadata", "-Awarnings", "--out-dir"]);
        rustc.arg(source.with_file_name("")).args(externs.arguments());
        let output = rustc.args(has_only_tests(code).then_some("--test")).output();
        let output = output.context("cannot start rustc")?;
        let said = String::from_utf8_lossy(&output.stderr);
        // The first lines quote the code, by which its author can find it.
        let beginning =
            said.lines().take_while(|it| !it.is_empty()).take(5).filter(|it| !it.contains("--> "));
        Ok((!output.status.success()).then(|| beginning.collect::<Vec<_>>().join("\n")))
    }
}

#[cfg(test)]
mod tests;
