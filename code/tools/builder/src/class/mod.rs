//! `cargo book grade` for a folder of submissions: a table, and a report for each.

mod graders;
mod rust;
mod submissions;
mod table;

use crate::folders::absolute;
use crate::python::Python;
use anyhow::{Context, Result, bail, ensure};
use front::project::Project;
use graders::Graders;
use rust::Build;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::num::NonZeroU32;
use std::path::{Path, PathBuf};
use std::time::Duration;
use submissions::{Language, Source, Submission};
use table::Grade;
use templates::{TEMPLATES, Template};

/// The usual time limit for one submission.
const SECONDS: u32 = 600;

/// The options that only a class has.
#[derive(Default, PartialEq)]
pub(crate) struct Options {
    pub(crate) template: Option<&'static Template>,
    pub(crate) out: Option<PathBuf>,
    pub(crate) timeout: Option<NonZeroU32>,
}

/// Grades every submission in the folder. Fails only if the class cannot be graded at all.
pub(crate) fn run(
    project: &Project,
    folder: &Path,
    options: &Options,
    thorough: bool,
) -> Result<()> {
    let all =
        submissions::find(folder).with_context(|| format!("cannot read {}", folder.display()))?;
    let sources = Vec::from_iter(all.iter().filter_map(|it| it.source.as_ref().ok()));
    ensure!(
        !sources.is_empty(),
        "{} is no project of `cargo book new`, and has no submission in Python or Rust. If it has archives, unpack them",
        folder.display()
    );
    let template = options.template.map_or_else(|| usual_template(project, &sources), Ok)?;
    let out = free_folder(&absolute(folder)?, options.out.as_deref())?;
    println!(
        "{}: grading the submissions, {} in all. Their code runs without a sandbox.",
        template.title,
        all.len()
    );
    let uses = |language| sources.iter().any(|it| it.language == language);
    let python = uses(Language::Python).then(|| Python::find(project)).transpose()?;
    let rust = uses(Language::Rust)
        .then(|| Build::new(project, template, out.join("submission")))
        .transpose()?;
    let seconds = options.timeout.map_or(if thorough { 20 * SECONDS } else { SECONDS }, u32::from);
    let timeout = Duration::from_secs(seconds.into());
    let graded =
        grade_all(&Graders { template, python, rust, thorough, timeout }, &all, folder, &out);
    graded.with_context(|| format!("the results in {} are incomplete", out.display()))
}

/// Writes each row as soon as it is known, so that an interrupted grading leaves its results.
fn grade_all(graders: &Graders, all: &[Submission], class: &Path, out: &Path) -> Result<()> {
    fs::create_dir_all(out)?;
    let (path, steps) = (out.join("grades.csv"), graders.template.steps.len().to_string());
    let (mut csv, mut passes) = (File::create_new(&path)?, 0);
    csv.write_all(table::HEADER.as_bytes())?;
    for (number, Submission { path, source }) in (1..).zip(all) {
        let name = path.strip_prefix(class)?.to_string_lossy().replace(char::is_control, " ");
        print!("[{number}/{}] {name}: ", all.len());
        io::stdout().flush()?;
        let plain = name.chars().take(50).map(|c| if c.is_alphanumeric() { c } else { '_' });
        let folder = format!("{number:03}-{}", String::from_iter(plain));
        fs::create_dir(out.join(&folder))?;
        let file = format!("{folder}/report.txt");
        let mut report = File::create_new(out.join(&file))?;
        let Grade { result, passed, note } = match source {
            Ok(source) => graders.grade(source, &out.join(folder), &report)?,
            Err(reason) => Grade::missing(reason),
        };
        let reason = if note.is_empty() { String::new() } else { format!(" ({note})") };
        let summary = format!("{result}{reason}, {passed} of {steps} steps");
        writeln!(report, "\n{name}: {summary}")?;
        let language = source.as_ref().map_or(String::new(), |it| format!("{:?}", it.language));
        let (name, passed) = (table::as_text(&name), passed.to_string());
        csv.write_all(
            table::row(&[&name, &language, result, &passed, &steps, &note, &file]).as_bytes(),
        )?;
        println!("{summary}");
        passes += usize::from(result == "passed");
    }
    println!("\n{passes} of {} passed every step. The table is {}", all.len(), path.display());
    Ok(())
}

/// Returns the project of the majority, among the sources that name a scenario or a service.
fn usual_template(project: &Project, sources: &[&Source]) -> Result<&'static Template> {
    let services = shell::read_text(project.code().join("python/distsys/services.py"))?;
    let template_of = |source: &&Source| {
        let files = source.files().ok()?;
        let text = String::from_iter(files.iter().map(|(_, it)| String::from_utf8_lossy(it)));
        TEMPLATES.iter().find(|it| match source.language {
            Language::Rust => text.contains(&format!("{:?}", it.scenario)),
            Language::Python => starters::class_of(&services, it.name)
                .is_some_and(|class| text.contains(&format!("{class}):"))),
        })
    };
    let named = Vec::from_iter(sources.iter().filter_map(template_of));
    let count = |template: &Template| named.iter().filter(|it| it.name == template.name).count();
    let usual = TEMPLATES.iter().find(|it| 2 * count(it) > named.len());
    usual.context(
        "the submissions do not show which project was set: name it, as in `--project fifo-link`",
    )
}

/// Returns a folder for the results that is outside the class, and empty or new.
fn free_folder(class: &Path, wanted: Option<&Path>) -> Result<PathBuf> {
    let is_free = |path: &Path| fs::read_dir(path).map_or(!path.exists(), |it| it.count() == 0);
    let Some(wanted) = wanted else {
        let name = format!("{}-grades", class.file_name().unwrap_or_default().display());
        let names = [name.clone()].into_iter().chain((2..).map(|it| format!("{name}-{it}")));
        return names
            .map(|it| class.with_file_name(it))
            .find(|it| is_free(it))
            .context("add --out");
    };
    let out = absolute(wanted)?;
    let existing = out.ancestors().find_map(|it| it.canonicalize().ok()).unwrap_or_default();
    if existing.starts_with(class.canonicalize()?) {
        bail!("{} is among the submissions: choose a folder beside them", wanted.display());
    }
    ensure!(
        is_free(&out),
        "there is something in {} already, and nothing is overwritten: choose a new folder",
        wanted.display()
    );
    Ok(out)
}

fn write_files<'a>(
    folder: &Path,
    files: impl IntoIterator<Item = &'a (PathBuf, Vec<u8>)>,
) -> io::Result<()> {
    files.into_iter().try_for_each(|(name, bytes)| {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().unwrap_or(folder))?;
        fs::write(path, bytes)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_replace_nothing_and_stay_out_of_the_class() {
        let root = tempfile::tempdir().unwrap();
        let at = |name: &str| root.path().join(name);
        let files = ["a/x.py", "a-grades/grades.csv"].map(|name| (name.into(), Vec::new()));
        write_files(root.path(), &files).unwrap();
        assert_eq!(free_folder(&at("a"), None).unwrap(), at("a-grades-2"));
        for (out, is_free) in [("a-grades", false), ("a/new/out", false), ("b", true)] {
            assert_eq!(free_folder(&at("a"), Some(&at(out))).is_ok(), is_free, "{out}");
        }
    }

    #[test]
    fn the_project_is_that_of_the_majority() {
        let project = Project::find().unwrap();
        let [raft, abd] = ["raft", "abd"].map(|name| Source {
            language: Language::Python,
            path: project.code().join(format!("python/projects/{name}/starter.py")),
        });
        assert_eq!(usual_template(&project, &[&raft, &abd, &abd]).unwrap().name, "abd");
        assert!(usual_template(&project, &[&raft, &abd]).is_err());
    }
}
