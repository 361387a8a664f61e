//! Recognises the project that was set, and the files that students were given for it.

use super::code::Code;
use super::fingerprint::fingerprint;
use super::source::Language;
use super::submissions::{Class, Submission};
use super::worked::Worked;
use anyhow::{Context, Error, Result};
use front::project::Project;
use std::collections::BTreeSet;
use templates::{TEMPLATES, Template};

/// The code that students get with a project.
pub(super) struct Handouts {
    /// The fingerprints of the files to fill in, in this notebook and in the releases.
    starters: BTreeSet<String>,
    pub(super) worked: Worked,
}

impl Handouts {
    pub(super) fn of(project: &Project, template: &'static Template) -> Result<Self> {
        let released = include_str!("handouts.txt").lines().filter(|it| !it.starts_with('#'));
        let released = released.flat_map(|line| line.split(' ').skip(1)).map(String::from);
        let rust = template.given(&project.code()).map_err(Error::msg)?.into_bytes();
        let python = project.code().join(format!("python/projects/{}/starter.py", template.name));
        let current = [rust].into_iter().chain(std::fs::read(python));
        let starters = current.map(|it| without_layout(&it)).chain(released).collect();
        Ok(Handouts { starters, worked: Worked::of(&project.code(), template)? })
    }

    pub(super) fn contains(&self, file: &[u8]) -> bool {
        self.starters.contains(&without_layout(file))
    }
}

/// Returns a fingerprint that ignores white space and a byte order mark, which editors change unasked.
fn without_layout(file: &[u8]) -> String {
    let (text, _) = shell::decode_lossy(file);
    fingerprint(text.split_ascii_whitespace().collect::<String>())
}

/// Returns the project of the majority, among the submissions that name a scenario or a service.
pub(super) fn usual_template(project: &Project, class: &Class) -> Result<&'static Template> {
    let services = shell::read_text(project.code().join("python/distsys/services.py"))?;
    let named = class.submissions.values().filter_map(|it| template_of(it, &services));
    let named: Vec<_> = named.collect();
    let count = |template: &Template| named.iter().filter(|it| it.name == template.name).count();
    TEMPLATES.iter().find(|it| 2 * count(it) > named.len()).context(
        "the submissions do not show which project was set: name it, as in `--project fifo-link`",
    )
}

fn template_of(submission: &Submission, services: &str) -> Option<&'static Template> {
    submission.uploads.iter().filter_map(|it| Code::of(it.entry, &it.name)).find_map(|file| {
        TEMPLATES.iter().find(|it| match file.language {
            Language::Rust => file.text.contains(&format!("{:?}", it.scenario)),
            Language::Python => starters::class_of(services, it.name)
                .is_some_and(|class| file.text.contains(&format!("{class}):"))),
        })
    })
}
