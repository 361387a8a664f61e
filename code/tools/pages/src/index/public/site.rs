//! The files that a site gets beside its pages: from `src/`, and the scripts of `code/web/`. All paths
//! are relative to the root of the site.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use front::course::PRIVATE_FOLDER;
use front::project::{Project, clean};

use super::{Inventory, Names};
use crate::index::withheld::Withheld;
use crate::paths::{PRIVATE_ATTACHMENTS, with_slashes};

/// The key of `[preprocessor.notebook]` that names the files which no page uses.
pub(crate) const ALSO_PUBLISH: &str = "also-publish";

/// The folders of `code/web` that every site gets whole, because their scripts load each other. The
/// theme is not among them, because mdBook copies it.
const SCRIPTS: [&str; 5] = ["edit", "lab", "python", "review", "search"];

/// The picture in the previews of links.
const PREVIEW: &str = "preview.png";

/// The files of a site, each with the file that is copied there.
pub(crate) type Copies = BTreeMap<String, PathBuf>;

/// The files that the visible text of some pages uses, from the root of the notebook. They need not exist.
#[derive(Debug, Default)]
pub(crate) struct Used {
    /// Those that a browser loads: pictures, the targets of links, and what these load in turn.
    pub(crate) linked: BTreeSet<String>,
    /// Those that the pages include in full. Of a program that they only run, readers get the output.
    pub(crate) shown: BTreeSet<String>,
}

crate::cache::kept!(Used { linked, shown });

impl Used {
    pub(crate) fn add(&mut self, more: Self) {
        self.linked.extend(more.linked);
        self.shown.extend(more.shown);
    }
}

/// Returns those of the `used` files that a site can have. Only a preview, which has added pages, also
/// gets their attachments.
pub(crate) fn of_pages(project: &Project, used: &Used, withheld: &Withheld) -> Result<Copies> {
    let mut folders = vec![project.src()];
    folders.extend((!project.added().is_empty()).then(|| project.root().join(PRIVATE_ATTACHMENTS)));
    let (secret, mut names) = (withheld.files(project), Names::new(project.root()));
    let mut copies = Copies::new();
    for name in used.linked.union(&used.shown) {
        let Some(file) = name.strip_prefix("src/") else { continue };
        let mut places = folders.iter().map(|folder| folder.join(file));
        let Some(original) = places.find(|place| place.is_file()) else { continue };
        if stands_for_a_page(project, file) || secret.contains(file) {
            continue;
        }
        // Readers need no copy of what a page shows, so any sign of privacy keeps that back.
        if used.linked.contains(name) || names.reason(name)?.is_none() {
            copies.insert(file.into(), original);
        }
    }
    Ok(copies)
}

/// Returns whether a link to this file means a page that mdBook renders. A file of that name is an
/// editor's export, which would replace the page, and may have its comments and solutions.
fn stands_for_a_page(project: &Project, file: &str) -> bool {
    let Some(stem) = file.strip_suffix(".html") else { return file.ends_with(".md") };
    let page = project.src().join(format!("{stem}.md"));
    page.is_file()
        || page.ends_with("index.md") && page.with_file_name("README.md").is_file()
        || ["index", "print"].contains(&stem)
}

/// Returns the files of a whole site, given those that its pages have `used`, and those that
/// book.toml has `named`.
pub(crate) fn copies(
    project: &Project,
    used: &Used,
    named: &[String],
    withheld: &Withheld,
) -> Result<Copies> {
    let mut others = vec![PREVIEW.to_owned()];
    for name in named {
        others.extend(files_named(project, name)?);
    }
    let (mut copies, secret) = (of_pages(project, used, withheld)?, withheld.files(project));
    for file in others.into_iter().filter(|file| !secret.contains(&**file)) {
        let original = project.src().join(&file);
        copies.extend(original.is_file().then_some((file, original)));
    }
    for file in SCRIPTS.iter().flat_map(|folder| Inventory::of(&project.web(), folder).files) {
        let original = project.web().join(&file);
        if copies.insert(file.clone(), original).is_some() {
            bail!(
                "src/{file}: the site has a file of its own at this address: rename yours or its folder"
            );
        }
    }
    Ok(copies)
}

/// Returns whether a file comes with the course: a picture of the zoo, or that of previews.
pub(crate) fn is_shipped(file: &str) -> bool {
    file.starts_with("zoo/runs/") || file == PREVIEW
}

/// Returns the file that book.toml names, or the files of that folder that are not private.
fn files_named(project: &Project, name: &str) -> Result<Vec<String>> {
    let (src, start) = (project.src(), format!("book.toml: `{ALSO_PUBLISH}` names \"{name}\""));
    let path = clean(&src.join(name.replace('\\', "/")));
    let below = path.strip_prefix(&src).ok().filter(|below| *below != Path::new(""));
    let Some(file) = below.filter(|_| path.exists()).map(with_slashes) else {
        bail!("{start}, which is not a file or folder below src/: write its path from there");
    };
    if format!("{file}/").starts_with(PRIVATE_FOLDER) {
        bail!("{start}, but no site gets anything of src/{PRIVATE_FOLDER}: move it out of there");
    }
    if path.is_file() {
        if file.ends_with(".md") {
            bail!("{start}, but mdBook copies no Markdown: list the page in src/SUMMARY.md");
        }
        return Ok(vec![file]);
    }
    let (mut names, mut files) = (Names::new(project.root()), Vec::new());
    // Git ignores every dot folder, such as `.well-known`, so its rules say nothing about one.
    let is_folder_ignored = names.is_ignored(&format!("src/{file}"))?;
    for inner in Inventory::of(&src, &file).files {
        if is_folder_ignored || !names.is_ignored(&format!("src/{inner}"))? {
            files.push(inner);
        }
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;

    #[test]
    fn an_owner_s_file_is_not_replaced_by_one_of_the_notebook_s() {
        let files = [("code/web/lab/run.js", ""), ("src/lab/run.js", ""), ("src/lab/mine.js", "")];
        let fixture = Fixture::new(&files);
        let with = |file: &str| {
            let used = Used { linked: [file.into()].into(), ..Used::default() };
            copies(fixture.project(), &used, &[], &Withheld::default())
        };
        assert!(with("src/lab/mine.js").unwrap().contains_key("lab/mine.js"));
        assert!(with("src/lab/run.js").unwrap_err().to_string().starts_with("src/lab/run.js: "));
    }
}
