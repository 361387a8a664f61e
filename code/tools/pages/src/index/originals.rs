//! The files of the library that have been edited since the course's runs were recorded.

#[path = "../../../../zoo/src/originals.rs"]
mod stamp;

use std::fs;

use anyhow::{Context as _, Result};
use front::project::Project;
use notes::page::sources_below;

/// The stamp of the library, from the root of the notebook.
pub const FILE: &str = "code/zoo/originals.txt";

const LIBRARY: &str = "code/src";

/// All that [`edited`] reads.
pub(crate) const INPUTS: [&str; 2] = [FILE, LIBRARY];

/// Returns the stamp for the library as it is. The files of `distsys` itself only export the other crates.
pub fn current(project: &Project) -> Result<String> {
    let files = sources_below(&project.root().join(LIBRARY))?;
    let paths = files.iter().map(|file| project.name_of(file).split_off(LIBRARY.len() + 1));
    Ok(paths.filter(|path| path.contains('/')).map(|path| line(project, &path) + "\n").collect())
}

/// Writes the stamp. Returns whether that has changed it.
pub fn bless(project: &Project) -> Result<bool> {
    let (file, text) = (project.root().join(FILE), current(project)?);
    if shell::read_text(&file).is_ok_and(|old| old.lines().eq(text.lines())) {
        return Ok(false);
    }
    fs::write(file, text).map(|()| true).context(FILE)
}

/// Returns the files of the course's library, from the root of the notebook.
pub(crate) fn all(project: &Project) -> Vec<String> {
    let stamp = shell::read_text(project.root().join(FILE)).unwrap_or_default();
    stamp
        .lines()
        .filter_map(|line| Some(format!("{LIBRARY}/{}", line.rsplit_once(' ')?.0)))
        .collect()
}

/// Returns the files that differ from the stamp, from the root of the notebook. New files do not count.
pub fn edited(project: &Project) -> Vec<String> {
    let stamp = shell::read_text(project.root().join(FILE)).unwrap_or_default();
    let edited = |old: &str| {
        let (path, _) = old.rsplit_once(' ')?;
        (line(project, path) != old).then(|| format!("{LIBRARY}/{path}"))
    };
    stamp.lines().filter_map(edited).collect()
}

fn line(project: &Project, path: &str) -> String {
    let text = shell::read_text(project.root().join(LIBRARY).join(path));
    stamp::line(path, &text.unwrap_or_default())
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
