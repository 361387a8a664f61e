//! The files of the library that have been edited since the course's runs were recorded.

use std::fs;

use anyhow::{Context as _, Result};
use front::project::Project;
use notes::page::sources_below;
use stamp::Stamp;

/// The stamp of the library, from the root of the notebook.
pub const FILE: &str = "code/zoo/originals.txt";

const LIBRARY: &str = "code/src";

/// All that [`edited`] reads.
pub(crate) const INPUTS: [&str; 2] = [FILE, LIBRARY];

/// Returns whether the library differs from its stamp, if only by a new file.
pub fn is_stale(project: &Project) -> Result<bool> {
    Ok(stored(project) != current(project)?)
}

/// Writes the stamp. Returns whether that has changed it.
pub fn bless(project: &Project) -> Result<bool> {
    let now = current(project)?;
    if stored(project) == now {
        return Ok(false);
    }
    fs::write(project.root().join(FILE), now.to_string()).map(|()| true).context(FILE)
}

/// Returns the files of the course's library, from the root of the notebook.
pub(crate) fn all(project: &Project) -> Vec<String> {
    stored(project).0.keys().map(|path| format!("{LIBRARY}/{path}")).collect()
}

/// Returns the files that differ from the stamp, from the root of the notebook. New files do not count.
pub fn edited(project: &Project) -> Vec<String> {
    let stamp = stored(project);
    let edited = stamp.0.keys().filter(|path| stamp.is_edited(path, &text_of(project, path)));
    edited.map(|path| format!("{LIBRARY}/{path}")).collect()
}

fn stored(project: &Project) -> Stamp {
    Stamp::parse(&shell::read_text(project.root().join(FILE)).unwrap_or_default())
}

/// Returns the stamp for the library as it is. The files of `distsys` itself only export the other crates.
fn current(project: &Project) -> Result<Stamp> {
    let mut stamp = Stamp::default();
    for file in sources_below(&project.root().join(LIBRARY))? {
        let path = project.name_of(&file).split_off(LIBRARY.len() + 1);
        if path.contains('/') {
            let hash = stamp::of_items(&text_of(project, &path));
            stamp.0.insert(path, hash);
        }
    }
    Ok(stamp)
}

fn text_of(project: &Project, path: &str) -> String {
    shell::read_text(project.root().join(LIBRARY).join(path)).unwrap_or_default()
}

/// Names the first of the edited files, and counts the others.
pub fn named(edited: &[String]) -> Option<String> {
    Some(match edited.split_first()? {
        (first, []) => first.clone(),
        (first, [second]) => format!("{first} and {second}"),
        (first, others) => format!("{first} and {} other files", others.len()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn code_is_an_edit_but_comments_layout_and_new_modules_are_not() {
        let file = "code/src/algorithms/lib.rs";
        let fixture = Fixture::new(&[(file, "fn f() { g() }\n"), (FILE, "")]);
        let project = fixture.project();
        assert!(bless(project).unwrap() && !bless(project).unwrap());
        let after = |text: &str| {
            fs::write(project.root().join(file), text).unwrap();
            edited(project)
        };
        assert_eq!(after("\u{feff}pub mod mine;\r\nfn f() {\r\n  g() // Why?\r\n}"), [""; 0]);
        assert_eq!(after("fn f() { h() }\n"), [file]);
    }
}
