//! `cargo book grade` for a class: a table with a row for each student, and a report for each submission.
//!
//! `download` reads the files, `submissions` sorts them by student, `choice` finds each student's solution, and
//! `grading` has the `graders` fill the `output`. `worksheet` prepares the marks for the learning platform.

/// A regular expression that is compiled at its first use.
macro_rules! pattern {
    ($text:literal) => {
        std::sync::LazyLock::new(|| regex_lite::Regex::new($text).expect("the pattern is valid"))
    };
}

mod choice;
mod code;
mod confinement;
mod disk;
mod download;
mod duplicates;
mod fingerprint;
mod graders;
mod grading;
mod handouts;
mod limit;
mod marks;
mod outcome;
mod output;
mod platforms;
mod programs;
mod rust;
mod settings;
mod source;
mod submissions;
mod table;
#[cfg(test)]
mod tests;
mod worked;
mod worksheet;

use anyhow::{Context, Result, ensure};
use confinement::Confinement;
pub(crate) use confinement::launch;
use front::project::Project;
use graders::Graders;
use grading::Grading;
use handouts::{Handouts, usual_template};
use output::Output;
use scaffold::folders::absolute;
use settings::Settings;
use source::Language;
use std::num::NonZeroU32;
use std::path::{Path, PathBuf};
use submissions::Class;
use templates::Template;
use worksheet::Worksheet;

/// The options that only a class has.
#[derive(Default, PartialEq)]
pub(crate) struct Options {
    pub(crate) template: Option<&'static Template>,
    pub(crate) out: Option<PathBuf>,
    pub(crate) timeout: Option<NonZeroU32>,
    pub(crate) worksheet: Option<PathBuf>,
    pub(crate) assignment: Option<String>,
    /// Whether the teacher has said that the code may run unconfined.
    pub(crate) is_disposable: bool,
}

/// Grades every submission in a folder or a zip file. Fails only if the class cannot be graded at all.
pub(crate) fn run(project: &Project, path: &Path, options: &Options, thorough: bool) -> Result<()> {
    let entries = download::read(path)?;
    ensure!(
        entries.iter().any(|it| it.bytes().is_some() && Language::of(&it.path).is_some()),
        "{} is no project of `cargo book new`, and has no readable submission in Python or Rust. If it has archives, unpack them",
        path.display()
    );
    let path = absolute(path)?;
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let class = Class::of(&name, &entries)?;
    let worksheet = Worksheet::wanted(options, &class)?;
    let template = options.template.map_or_else(|| usual_template(project, &class), Ok)?;
    let handouts = Handouts::of(project, template)?;
    let settings = &Settings::new(&project.code(), template, thorough, options.timeout);
    let confinement = Confinement::choose(options.is_disposable)?;
    let output = Output::open(&path, options.out.as_deref())?;
    if let Some(worksheet) = &worksheet {
        print!("{}", worksheet.announcement(&class));
    }
    println!("{}: grading the submissions, {} in all.", template.title, class.submissions.len());
    let grader = &mut Graders::new(project, settings, confinement)?;
    let mut grading = Grading { settings, grader, output };
    let graded = grading.run(&class, &handouts);
    let outcomes = graded.with_context(|| {
        format!("the results in {} are incomplete", grading.output.folder.display())
    })?;
    if let Some(worksheet) = &worksheet {
        print!("\n{}", worksheet.write_copy(&outcomes, template.steps.len(), &mut grading.output)?);
    }
    Ok(())
}
