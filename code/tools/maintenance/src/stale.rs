//! The one list of the generated files: how to see that one is stale, and how to renew it.
//!
//! `cargo book test --generated` reports what is stale, and `cargo book bless` renews it. Looking compiles no algorithm, and
//! a comment makes nothing stale.

mod golden;
pub(crate) mod patches;
#[cfg(test)]
mod tests;
mod writing;

use std::cell::OnceCell;
use std::fs;
use std::process::Command;

use anyhow::{Context as _, Error, Result, anyhow, bail, ensure};
use front::compile::compile;
use front::programs::tool_arguments;
use front::project::Project;
use notes::page::Page;
use notes::problem::Problem;
use pages::index::originals;
use pages::index::sources::{self, SourceMap, derive};
use pages::steps::runs;
use snippets::externs::Externs;
use snippets::recorded;

use crate::stamps::MODULES;
use crate::tables;
use checks::{Mode, downloads};
use golden::{Keys, Writer};

/// A kind of generated file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The patches of the broken variants. They are written by hand, but go stale in the same way.
    Patches,
    /// The hashes by which an edit of the library is told from the course's own code.
    Stamp,
    /// The map of the sources.
    Map,
    /// The recorded outputs of the snippets.
    Outputs,
    /// The recorded pictures of `{{#run}}`.
    Runs,
    /// The expected outputs of the tests.
    Golden,
    /// The tables, and the names of the cards.
    Tables,
    /// The times at which the cards have changed.
    CardTimes,
    /// The committed WebAssembly.
    Modules,
}

impl Kind {
    /// All kinds, in the order in which they are renewed. The zoo leaves out the mutants of files that differ from the stamp,
    /// tables and cards show golden files, and no code that fails a test may be compiled into a module.
    pub const ALL: [Self; 9] = [
        Self::Patches,
        Self::Stamp,
        Self::Map,
        Self::Outputs,
        Self::Runs,
        Self::Golden,
        Self::Tables,
        Self::CardTimes,
        Self::Modules,
    ];

    /// Returns its name in a report.
    pub fn name(self) -> &'static str {
        match self {
            Self::Patches => "patches",
            Self::Stamp => "stamp of the library",
            Self::Map => "map of the sources",
            Self::Outputs => "recorded outputs",
            Self::Runs => "recorded runs",
            Self::Golden => "golden files",
            Self::Tables => "tables of the course",
            Self::CardTimes => "times of the cards",
            Self::Modules => "compiled modules",
        }
    }

    /// Returns why a stale file of this kind is only named, if it fails no check.
    pub(crate) fn why_it_may_lag(self) -> Option<&'static str> {
        match self {
            Self::Golden => Some(
                "only the tests can tell whether they differ, and `cargo book bless` runs those",
            ),
            Self::Modules => Some("you need not compile them, because the next release will"),
            _ => None,
        }
    }
}

/// How much to renew.
#[derive(Clone, Copy, Debug)]
pub enum Scope<'a> {
    /// What is stale.
    Stale,
    /// The same, but of the golden files only those whose tests run this topic.
    Topic(&'a str),
    /// Everything, even if it seems to fit.
    All,
}

/// The generated files of a notebook.
pub struct Generated<'a> {
    project: &'a Project,
    pages: Vec<Page>,
    /// What is derived from the code, which takes seconds.
    derived: OnceCell<(SourceMap, Vec<Writer>)>,
}

impl<'a> Generated<'a> {
    /// Reads the pages.
    pub fn of(project: &'a Project) -> Result<Self> {
        Ok(Self { project, pages: Page::all(project)?, derived: OnceCell::new() })
    }

    /// Returns the stale files of one kind, each with the command that helps.
    pub fn stale(&self, kind: Kind) -> Result<Vec<Problem>> {
        let Self { project, pages, .. } = self;
        let file_if = |file: &str, is_stale: bool| {
            Vec::from_iter(is_stale.then(|| Problem::new(file, "is out of date")))
        };
        let found = match kind {
            Kind::Stamp => file_if(originals::FILE, originals::is_stale(project)?),
            Kind::Map => file_if(sources::FILE, SourceMap::read(project) != self.derived()?.0),
            Kind::Outputs => recorded::fresh::stale(project, pages)?,
            Kind::Runs => runs::recorded::check(project, pages).1,
            Kind::Golden => {
                let names: Vec<_> = self
                    .keys()?
                    .changed(&self.derived()?.1)
                    .iter()
                    .map(|writer| writer.name())
                    .collect();
                let what = format!(
                    "the code of these tests has changed since they were blessed: {}",
                    names.join(", ")
                );
                Vec::from_iter((!names.is_empty()).then(|| Problem::new(golden::FILE, what)))
            }
            // These name their own remedies.
            Kind::Patches => return patches::misfits(project),
            Kind::Tables => return Ok(tables::check_course(project)?.1),
            Kind::CardTimes => return downloads::undated_cards(project),
            Kind::Modules => return Ok(MODULES.iter().filter_map(|it| it.lag(project)).collect()),
        };
        let with_remedy = |problem: Problem| Problem {
            what: problem.what + ": run `cargo book bless`",
            ..problem
        };
        Ok(found.into_iter().map(with_remedy).collect())
    }

    /// Renews the files of one kind, and names those that have changed.
    pub fn renew(&self, kind: Kind, scope: Scope<'_>) -> Result<()> {
        let Self { project, pages, .. } = self;
        let all = matches!(scope, Scope::All);
        let (file, has_changed) = match kind {
            Kind::Stamp => (originals::FILE, originals::bless(project)?),
            Kind::Map => (sources::FILE, self.write_map()?),
            Kind::Outputs => (
                recorded::FILE,
                recorded::fresh::bless(project, pages, all, &|| Externs::build(project))?,
            ),
            Kind::Runs => (runs::recorded::FILE, runs::recorded::bless(project, pages, all)?),
            Kind::Golden => (golden::FILE, self.bless_golden(scope)?),
            Kind::Tables => {
                return tables::bless(project)
                    .map(|names| names.iter().for_each(|name| println!("{name} rewritten")));
            }
            Kind::CardTimes => return downloads::date_cards(project),
            Kind::Patches => return self.refuse_misfits(),
            Kind::Modules => return self.compile_modules(),
        };
        if has_changed {
            println!("{file} rewritten");
        }
        Ok(())
    }

    fn refuse_misfits(&self) -> Result<()> {
        let misfits: Vec<_> = self.stale(Kind::Patches)?.iter().map(Problem::to_string).collect();
        if !misfits.is_empty() {
            bail!("nothing is renewed while these patches do not apply:\n{}", misfits.join("\n"));
        }
        Ok(())
    }

    fn write_map(&self) -> Result<bool> {
        let is_stale = !self.stale(Kind::Map)?.is_empty();
        if is_stale {
            fs::write(self.project.root().join(sources::FILE), self.derived()?.0.to_string())
                .context(sources::FILE)?;
        }
        Ok(is_stale)
    }

    /// Runs the writers whose code has changed, and returns whether there were any.
    fn bless_golden(&self, scope: Scope<'_>) -> Result<bool> {
        let (writers, keys) = (&self.derived()?.1, self.keys()?);
        let mut due =
            if let Scope::All = scope { writers.iter().collect() } else { keys.changed(writers) };
        if let Scope::Topic(topic) = scope {
            due.retain(|writer| writer.concerns(topic));
        }
        let rounds: [Vec<_>; 2] = [true, false].map(|first| {
            due.iter().copied().filter(|writer| writer.is_of_a_topic() == first).collect()
        });
        for round in rounds.iter().filter(|round| !round.is_empty()) {
            // The tests of the graded projects read what this writes.
            self.renew(Kind::Tables, scope)?;
            for tests in golden::tests_before(round).into_iter().chain([golden::tests_of(round)]) {
                checks::run_only(&checks::compile(self.project, tests)?, Mode::Bless).map_err(
                    |_| anyhow!("a test fails, so some golden files may not be rewritten"),
                )?;
            }
            keys.store(round, writers)?;
        }
        Ok(!due.is_empty())
    }

    fn compile_modules(&self) -> Result<()> {
        for module in MODULES.iter().filter(|module| module.check(self.project).is_some()) {
            let program =
                compile(self.project, &tool_arguments("maintenance"), &[]).map_err(Error::msg)?;
            let status = Command::new(program).args(module.command.split(' ')).status()?;
            ensure!(status.success(), "`cargo book {}` has failed", module.command);
        }
        Ok(())
    }

    fn keys(&self) -> Result<Keys<'a>> {
        Ok(Keys::new(self.project, self.derived()?.0.topics()))
    }

    fn derived(&self) -> Result<&(SourceMap, Vec<Writer>)> {
        if let Some(derived) = self.derived.get() {
            return Ok(derived);
        }
        let mut writers = Writer::all(self.project)?;
        let places: Vec<_> = writers.iter().map(|writer| writer.place.as_path()).collect();
        let (map, runs) = derive::with_tests(self.project, &self.pages, &places)?;
        for (writer, runs) in writers.iter_mut().zip(runs) {
            writer.runs = runs;
        }
        Ok(self.derived.get_or_init(|| (map, writers)))
    }
}
