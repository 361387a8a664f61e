//! Chooses the files that an import copies: the pages, the files that the public ones use, and the code
//! of their exercises.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use front::project::{Project, is_folder_of_a_tool};
use pages::index::exercises::is_source;
use pages::index::public::held_back::HeldBack;
use pages::index::public::{
    Committed, Files, Names, Reason, attachments, linked_folder, read_for, says_it_is_private,
    text_in,
};

use super::{Import, doubts, files_below, is_markdown, is_page, named, questions};

/// Why code stays behind.
const UNCLAIMED: &str =
    "because they are private, or have no public page such as a README.md beside them";

/// The files to copy, by their paths below the imported folder.
#[derive(Default)]
pub(super) struct Selection {
    /// Those that go below `src/`.
    pub(super) files: BTreeSet<String>,
    /// The pages among them that only a preview shows.
    pub(super) held_back: BTreeSet<String>,
    /// The files that are held back whatever else is decided: those that public pages use although
    /// git ignores their originals, and the private pages that get no copy because a commit has an earlier one.
    pub(super) ignored: BTreeSet<String>,
    /// The attachments of the pages that are held back.
    pub(super) for_preview: Vec<String>,
}

/// Returns the files to copy, given the `public` pages.
pub(super) fn files(import: &mut Import<'_>, public: &BTreeSet<String>) -> Result<Selection> {
    let all = files_below(&import.from, &mut import.report)?;
    let mut names = Names::new(&import.from);
    let committed = Committed::among(&import.project.src(), [&import.name])?;
    // Links are resolved in a notebook of their own, exactly as a build will resolve them.
    let folder = tempfile::tempdir().context("cannot make a temporary folder")?;
    let trial = Project::at(folder.path());
    let (mut shown, mut hidden) = (Vec::new(), Vec::new());
    for file in &all {
        let (stand_in, page) = (trial.src().join(import.below_src(file)), import.below_src(file));
        let text = text_in(&import.from.join(file)).unwrap_or_default();
        fs::create_dir_all(stand_in.with_file_name(""))
            .and_then(|()| fs::write(&stand_in, text))?;
        if public.contains(file) {
            shown.push(page);
        } else if is_page(file) && names.reason(file)?.is_none() {
            hidden.push(page);
        }
    }
    let (used, of_hidden) = (attachments(&trial, &shown)?, attachments(&trial, &hidden)?);
    let included = read_for(&trial, &shown)?;
    let Files { mut code, private, .. } = files_of(&trial, &import.name, &all, &shown)?;
    code.sources.extend(linked_programs(import, &used, &private, &mut names)?);

    let (mut selection, mut others) = (Selection::default(), Vec::new());
    for file in all {
        let (path, reason) = (import.below_src(&file), names.reason(&file)?);
        let copy = format!("src/{path}");
        let goes_with_code = (code.sources.contains(&copy) || code.data.contains(&copy))
            && !doubts::has_telling_path(&import.from, &file)
            && reason.is_none();
        if is_page(&file) {
            let is_public =
                public.contains(&file) || included.contains(&copy) && !is_private(import, &file);
            if reason.is_some() {
                others.push(file);
                continue;
            } else if !is_public && committed.has(&path) {
                // Git must not ignore this path, so the next commit would get the private text.
                selection.ignored.insert(file);
                continue;
            }
            selection.held_back.extend((!is_public).then(|| file.clone()));
        } else if used.contains(&copy) || code.required.contains(&copy) || goes_with_code {
            selection.ignored.extend((reason == Some(Reason::Ignored)).then(|| file.clone()));
        } else {
            let is_previewed = of_hidden.contains(&copy) && !is_markdown(&file);
            if is_previewed { &mut selection.for_preview } else { &mut others }.push(file);
            continue;
        }
        selection.files.insert(file);
    }
    import.report.extend(not_copied(&import.from, &others, &mut names)?);
    Ok(selection)
}

/// Decides on the files as a build will, given the pages that are `shown`. `all` files of the notes are in `src/name`.
fn files_of(trial: &Project, name: &str, all: &[String], shown: &[String]) -> Result<Files> {
    fs::create_dir_all(trial.src()).and_then(|()| fs::write(trial.src().join("SUMMARY.md"), ""))?;
    let pages = all.iter().map(|file| format!("{name}/{file}")).filter(|file| is_page(file));
    let mut held_back = HeldBack::default();
    held_back.paths.extend(pages.filter(|page| !shown.contains(page)));
    let mut names = Names::with_record(trial.root(), held_back);
    Files::of_owner(&trial.with_pages(shown.to_vec()), &mut names)
}

/// Returns the program of each folder among the `used` paths, in whatever language, from the root of the notebook.
/// The `private` files, which are named from `src/`, do not count.
fn linked_programs(
    import: &Import<'_>,
    used: &BTreeSet<String>,
    private: &BTreeSet<String>,
    names: &mut Names,
) -> Result<Vec<String>> {
    let (start, mut programs) = (format!("src/{}/", import.name), Vec::new());
    // A link to a folder counts as a use of its index.
    let folders = used.iter().filter_map(|it| it.strip_prefix(&start)?.strip_suffix("/index.html"));
    for folder in folders {
        for program in linked_folder::programs(&import.from, folder) {
            if !private.contains(&import.below_src(&program)) && names.reason(&program)?.is_none() {
                programs.push(format!("{start}{program}"));
                break;
            }
        }
    }
    Ok(programs)
}

fn is_private(import: &Import<'_>, page: &str) -> bool {
    let text = text_in(&import.from.join(page)).unwrap_or_default();
    says_it_is_private(&text)
        || doubts::looks_private(&import.from, page, &text)
        || questions::has_refused(import, page)
}

/// Returns the lines that name the files that stay behind, apart from an editor's own dot-files and the folders of tools.
fn not_copied(from: &Path, files: &[String], names: &mut Names) -> Result<Vec<String>> {
    let mut lists = BTreeMap::<_, Vec<_>>::new();
    let is_of_a_tool = |file: &Path| {
        file.ancestors()
            .skip(1)
            .any(|folder| folder != Path::new("") && is_folder_of_a_tool(&from.join(folder)))
    };
    for file in files.iter().filter(|file| !is_of_a_tool(file.as_ref())) {
        let why = match names.reason(file)? {
            None if is_markdown(file) => "because a page's name must end in .md",
            None if is_source(file.as_ref()) => UNCLAIMED,
            None => "because no public page uses them",
            Some(Reason::Dot) => continue,
            Some(reason) => reason.in_words(),
        };
        lists.entry(why).or_default().push(file.clone());
    }
    Ok(lists
        .into_iter()
        .map(|(why, files)| {
            format!(
                "Not copied, {why}: {}.",
                if why == UNCLAIMED { files.join(", ") } else { named(&files) }
            )
        })
        .collect())
}
