//! `cargo book new`: creates a project from a template.

pub mod log;

use crate::folders::{absolute, quoted};
use crate::reference::{Library, reference};
use crate::{ladder, projects};
use anyhow::{Context, Error, Result, bail, ensure};
use front::project::Project;
use lexopt::{Arg, Parser, ValueExt};
use std::fs;
use std::path::{Path, PathBuf};
use templates::{Source, Template, Texts};

/// Creates a new project, or lists the templates if no name is given.
pub fn run(mut arguments: Parser) -> Result<()> {
    let (mut values, mut git, mut is_python) = (Vec::new(), None, false);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Value(value) if values.len() < 2 => values.push(value),
            Arg::Long("git") => git = Some(arguments.value()?.string()?),
            Arg::Long("python") => is_python = true,
            other => bail!("{}; try `cargo book help`", other.unexpected()),
        }
    }
    let project = Project::find().map_err(Error::msg)?;
    let Some(name) = values.first() else {
        print!("{}", ladder::ladder(&projects::all(&project)));
        return Ok(());
    };
    let template = Template::named(&name.to_string_lossy()).map_err(Error::msg)?;
    let folder = values.get(1).with_context(|| {
        format!("where to? As in `cargo book new {0} ../my-{0}`", template.name)
    })?;
    let folder = free_folder(&project, Path::new(folder))?;
    if is_python {
        ensure!(
            git.is_none(),
            "a project for Python has its own copy of the grader: leave out --git"
        );
        starters::write(&project.code(), template.name, &folder)?;
        log::add(&project, &folder, template.title, log::IN_PYTHON)?;
        println!("{} is yours to write: main.py in {}.\n", template.title, folder.display());
        println!("  cd {}\n  python3 -m pip install wasmtime\n  python3 main.py", quoted(&folder));
        return Ok(());
    }
    write(&project, template, &folder, git)?;
    // Before the first line, because the program ends if its output is closed.
    projects::remember(&project, &folder);
    log::add(&project, &folder, template.title, log::IN_RUST)?;
    println!("{} is yours to write: src/lib.rs in {}.\n", template.title, folder.display());
    println!("  cd {}\n  cargo test", quoted(&folder));
    println!("\nThe first time, that compiles the simulator and the grader, too.");
    Ok(())
}

/// Returns the absolute path of a new project's folder. Fails if the folder is not empty, or is
/// inside the notebook but outside the log.
pub(crate) fn free_folder(project: &Project, folder: &Path) -> Result<PathBuf> {
    let folder = absolute(folder)?;
    let name = folder.display();
    let is_allowed = log::contains(project, &folder) || folder.starts_with(project.target());
    if folder.starts_with(project.root()) && !is_allowed {
        bail!(
            "{name} is inside the notebook, but not among its pages: choose a folder such as src/answers/my-raft or ../my-raft"
        );
    }
    match fs::read_dir(&folder).map(Iterator::count) {
        Ok(1..) => bail!(
            "there is something in {name} already, and nothing is overwritten: choose a new folder"
        ),
        Err(_) if folder.exists() => bail!("{name} is not a folder"),
        _ => Ok(folder),
    }
}

/// Writes a project in Rust into the folder.
pub fn write(
    project: &Project,
    template: &Template,
    folder: &Path,
    git: Option<String>,
) -> Result<()> {
    let source = git.map_or(Source::Path(log::path_to_code(project, folder)), Source::Git);
    let library = Library::read(&project.code())?;
    let files = files_of(template, &project.code(), &library, &package_name(folder), &source)?;
    for (name, mut text) in files {
        if name == "Cargo.toml" && !front::owner::modules_in_library(project).is_empty() {
            text = text.replacen("default-features = false, ", "", 1);
        }
        if name == "README.md" {
            // Its Rust consists of declarations, which must not be tested if the README becomes a page.
            text = text.replace("```rust\n", "```rust,ignore\n");
        }
        let path = folder.join(name);
        let parent = path.parent().unwrap_or(folder);
        let written = fs::create_dir_all(parent).and_then(|()| fs::write(&path, text));
        written.with_context(|| format!("cannot write {}", path.display()))?;
    }
    // Use the versions with which the notebook was tested, which are the same for all projects.
    // Otherwise cargo would choose newer ones.
    let _ = fs::copy(project.code().join("Cargo.lock"), folder.join("Cargo.lock"));
    Ok(())
}

/// Returns the files of a new project, each with its path and text, from the notebook's folder `code`.
fn files_of(
    template: &Template,
    code: &Path,
    library: &Library,
    package: &str,
    source: &Source,
) -> Result<Vec<(&'static str, String)>> {
    let read = |path: String| {
        let path = code.join(path);
        let text = fs::read_to_string(&path).map(|text| text.replace("\r\n", "\n"));
        text.with_context(|| path.display().to_string())
    };
    let given = template.given(code).map_err(Error::msg)?;
    let about = read(format!("grader/templates/about/{}.md", template.name))?;
    let texts = Texts {
        guarantees: read(format!("grader/templates/guarantees/{}.md", template.name))?,
        reference: reference(library, &given, &template.program(), &about)?,
        about,
        given,
    };
    Ok(template.files(package, source, &texts))
}

/// Returns a valid package name, derived from the name of the folder.
fn package_name(folder: &Path) -> String {
    let name = folder.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    let is_plain = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    let name: String = name.chars().map(|c| if is_plain(c) { c } else { '-' }).collect();
    // Names that cargo, Rust or the project itself uses.
    let taken = [
        "test",
        "core",
        "std",
        "alloc",
        "proc_macro",
        "mine",
        "grader",
        "distsys",
        "live",
        "cluster",
    ];
    match name.chars().next() {
        Some(first) if first.is_ascii_alphabetic() && !taken.contains(&&*name) => name,
        _ => format!("my-{name}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_has_a_name_that_cargo_takes() {
        for (folder, name) in [
            ("../my-raft", "my-raft"),
            ("x/My Raft", "my-raft"),
            ("2pc", "my-2pc"),
            ("test", "my-test"),
        ] {
            assert_eq!(package_name(Path::new(folder)), name);
        }
    }
}
