//! Finds the submissions in a folder, as a learning platform unpacks them.

use std::path::{Path, PathBuf};
use std::{fs, io};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Language {
    Python,
    Rust,
}

impl Language {
    fn of(file: &Path) -> Option<Self> {
        match extension(file).as_str() {
            "py" => Some(Language::Python),
            "rs" => Some(Language::Rust),
            _ => None,
        }
    }

    /// Returns the name of the file that students fill in.
    fn main_file(self) -> &'static str {
        match self {
            Language::Python => "main.py",
            Language::Rust => "lib.rs",
        }
    }
}

/// A student's code: a single file, or the folder with the main file.
pub(super) struct Source {
    pub(super) language: Language,
    pub(super) path: PathBuf,
}

impl Source {
    /// Returns the files in the source's language, each with its path relative to the folder of the main file.
    pub(super) fn files(&self) -> io::Result<Vec<(PathBuf, Vec<u8>)>> {
        if self.path.is_file() {
            return Ok(vec![(self.language.main_file().into(), fs::read(&self.path)?)]);
        }
        let (mut files, mut paths) = (Vec::new(), entries(&self.path)?);
        while let Some(path) = paths.pop() {
            if path.is_dir() && !path.is_symlink() {
                paths.extend(entries(&path)?);
            } else if is_plain_file(&path) && Language::of(&path) == Some(self.language) {
                files.push((
                    path.strip_prefix(&self.path).unwrap_or(&path).into(),
                    fs::read(&path)?,
                ));
            }
        }
        Ok(files)
    }

    /// Returns whether a file seems to be another solution: a second main file, or one that cannot be a module, such as
    /// `main(1).py`.
    fn is_mixed(&self) -> bool {
        let main = Path::new(self.language.main_file());
        self.files().unwrap_or_default().iter().any(|(name, _)| {
            let stem = name.file_stem().unwrap_or_default().to_string_lossy();
            name != main && name.ends_with(main)
                || stem.contains(|c: char| !c.is_alphanumeric() && c != '_')
        })
    }
}

/// A file or folder that gets a row in the table.
pub(super) struct Submission {
    pub(super) path: PathBuf,
    /// Its code, or the reason why it has none.
    pub(super) source: Result<Source, &'static str>,
}

pub(super) const UNREADABLE: &str = "its files cannot be read";
const ARCHIVE: &str = "an archive: unpack it and grade again";
const NO_CODE: &str = "no file in Python or Rust";

/// Returns the submissions in a folder, in the order of their paths.
pub(super) fn find(folder: &Path) -> io::Result<Vec<Submission>> {
    let paths = entries(folder)?;
    Ok(paths.iter().filter(|path| !is_companion(path, &paths)).flat_map(|path| at(path)).collect())
}

/// Returns one submission, unless the path holds several solutions, as the folder of a group does.
fn at(path: &Path) -> Vec<Submission> {
    let one = |source| vec![Submission { path: path.into(), source }];
    if path.is_symlink() {
        return one(Err("a symbolic link: replace it by a copy"));
    }
    if !path.is_dir() {
        let is_archive = ["zip", "tar", "gz", "tgz", "7z", "rar"].contains(&&*extension(path));
        let source = Language::of(path).map(|language| Source { language, path: path.into() });
        return one(source.ok_or(if is_archive { ARCHIVE } else { NO_CODE }));
    }
    let mut found = projects(path);
    let is_whole = ["distsys", "src"].iter().any(|it| path.join(it).is_dir());
    if found.is_empty() || !is_whole && found.iter().flat_map(|it| &it.source).any(Source::is_mixed)
    {
        let Ok(inner) = find(path) else { return one(Err(UNREADABLE)) };
        found = inner;
    }
    let has_code = |it: &Submission| !matches!(it.source, Err(NO_CODE));
    if found.iter().filter(|it| has_code(it)).count() > 1 {
        return found;
    }
    one(found.into_iter().find(has_code).map_or(Err(NO_CODE), |it| it.source))
}

/// Returns a submission for each language whose main file is in the folder, or for Rust in its `src`.
fn projects(folder: &Path) -> Vec<Submission> {
    let project = |(language, path): (Language, PathBuf)| {
        let main = path.join(language.main_file());
        is_plain_file(&main)
            .then_some(Submission { path: main, source: Ok(Source { language, path }) })
    };
    let places = [
        (Language::Python, folder.into()),
        (Language::Rust, folder.into()),
        (Language::Rust, folder.join("src")),
    ];
    places.into_iter().filter_map(project).collect()
}

/// Returns whether a file only accompanies a submission: as the archive of a folder, or as Blackboard's receipt.
fn is_companion(path: &Path, siblings: &[PathBuf]) -> bool {
    let stem = path.with_extension("");
    let start = format!("{}_", stem.display());
    path.is_file()
        && match extension(path).as_str() {
            "zip" => stem.is_dir(),
            "txt" => siblings.iter().any(|it| it.to_string_lossy().starts_with(&start)),
            _ => false,
        }
}

/// Returns the sorted contents of a folder, without those that tools and the notebook have put there.
fn entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        // A student's own folder may be called `distsys`, too, so the contents decide.
        let marks = ["pyvenv.cfg", "CACHEDIR.TAG", "grader.wasm.gz"];
        let is_generated = name.starts_with('.')
            || ["__MACOSX", "__pycache__", "Thumbs.db", "desktop.ini"].contains(&&*name)
            || marks.iter().any(|it| path.join(it).exists()) && projects(&path).is_empty();
        paths.extend((!is_generated).then_some(path));
    }
    paths.sort();
    Ok(paths)
}

fn extension(path: &Path) -> String {
    path.extension().unwrap_or_default().to_string_lossy().to_lowercase()
}

fn is_plain_file(path: &Path) -> bool {
    path.is_file() && !path.is_symlink()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a line for each submission among these files, with its files or the reason why it has none.
    fn found(files: &[&str]) -> Vec<String> {
        let class = tempfile::tempdir().unwrap();
        let files = Vec::from_iter(files.iter().map(|name| (PathBuf::from(name), Vec::new())));
        crate::class::write_files(class.path(), &files).unwrap();
        let line = |it: Submission| {
            let files = it.source.map(|source| source.files().unwrap().into_iter());
            let names = files.map(|it| Vec::from_iter(it.map(|it| it.0.display().to_string())));
            let what = names.map_or_else(String::from, |names| names.join(" "));
            format!("{}: {what}", it.path.strip_prefix(&class).unwrap().display())
                .replace('\\', "/")
        };
        find(class.path()).unwrap().into_iter().map(line).collect()
    }

    #[test]
    fn a_students_folder_is_one_submission_however_deep_the_code_is() {
        let files = [
            "Zoë Ng/distsys/main.py",
            "Zoë Ng/distsys/util.py",
            "Zoë Ng/distsys/distsys/node.py",
            "Zoë Ng/distsys/distsys/grader.wasm.gz",
            "Zoë Ng/distsys.zip",
            "Zoë Ng/__MACOSX/main.py",
            "Zoë Ng/essay.pdf",
            "al/a/b/src/lib.rs",
            "al/a/b/tests/grade.rs",
            "bo/essay.pdf",
            "cy/link.zip",
        ];
        let without = [format!("bo: {NO_CODE}"), format!("cy: {ARCHIVE}")];
        assert_eq!(
            found(&files),
            ["Zoë Ng: util.py main.py", "al: lib.rs", &without[0], &without[1]]
        );
    }

    #[test]
    fn renamed_files_and_several_attempts_get_a_row_each() {
        let files = ["w/al_1.txt", "w/al_1_lib.rs", "w/bo/main (1).PY", "w/bo/main.py", "w/._x.py"];
        assert_eq!(
            found(&files),
            ["w/al_1_lib.rs: lib.rs", "w/bo/main (1).PY: main.py", "w/bo/main.py: main.py"]
        );
    }
}
