//! `cargo book new NUMBER`: copies the answer to one of the course's exercises into a project that runs by itself.

use crate::folders::quoted;
use crate::new::free_folder;
use anyhow::{Context, Error, Result, bail, ensure};
use front::course::EXERCISES_OF_THE_COURSE;
use front::examples;
use front::project::Project;
use lexopt::{Arg, Parser, ValueExt};
use std::fs;
use std::path::{Path, PathBuf};
use toml_edit::{DocumentMut, InlineTable, Item};

/// Files of a project, each with its path and text.
type Files = Vec<(String, String)>;

/// Copies the exercise with this number into the folder that the arguments name.
pub fn run(number: u32, mut arguments: Parser) -> Result<()> {
    let (mut folder, mut git) = (None, None);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Value(value) if folder.is_none() => folder = Some(PathBuf::from(value)),
            Arg::Long("git") => git = Some(arguments.value()?.string()?),
            Arg::Long("python") => {
                bail!("the answers are in Rust; `cargo book new` lists the projects for Python")
            }
            other => bail!("{}; try `cargo book help`", other.unexpected()),
        }
    }
    let project = Project::find().map_err(Error::msg)?;
    let original = folder_of(&project, number)?;
    let folder = folder
        .with_context(|| format!("where to? As in `cargo book new {number} ../ex{number}`"))?;
    let folder = free_folder(&project, &folder)?;
    let name = folder.display();
    let source = match git {
        Some(url) => ("git", url),
        None => ("path", path_of_library(&project, &folder)?),
    };
    let files = files_of(&project, &original, source)?;
    fs::create_dir_all(folder.join("src")).with_context(|| format!("cannot create {name}"))?;
    for (file, text) in files {
        let path = folder.join(file);
        fs::write(&path, text).with_context(|| format!("cannot write {}", path.display()))?;
    }
    println!("The answer to exercise {number} is yours to change: src/main.rs in {name}.\n");
    println!("  cd {}\n  cargo run", quoted(&folder));
    Ok(())
}

/// Returns the folder of one of the course's exercises.
fn folder_of(project: &Project, number: u32) -> Result<PathBuf> {
    let mut names = examples::all(project).into_iter().map(|(name, _)| name);
    let name = names
        .find(|it| examples::is_of_the_course(it) && examples::exercise_of(it) == Some(number))
        .with_context(|| {
            format!("there is no exercise {number}: the course has 1 to {EXERCISES_OF_THE_COURSE}")
        })?;
    Ok(project.code().join("examples").join(name))
}

/// Returns the path by which a project in this folder finds the library.
fn path_of_library(project: &Project, folder: &Path) -> Result<String> {
    if let Ok(below) = folder.strip_prefix(project.src()) {
        // A relative path also works in a clone of the owner's log.
        return Ok("../".repeat(below.components().count() + 1) + "code");
    }
    ensure!(
        !folder.starts_with(project.root()) || folder.starts_with(project.target()),
        "{} is inside the notebook: choose a folder beside it or below src/, as in ../my-answer",
        folder.display()
    );
    Ok(project.code().display().to_string())
}

/// Returns the files of a copy of the exercise in `original`. The `source` is the key and the value with which Cargo
/// finds the library.
fn files_of(project: &Project, original: &Path, source: (&str, String)) -> Result<Files> {
    let manifest: DocumentMut = read(&original.join("Cargo.toml"))?.parse()?;
    let algorithm = manifest["package"].get("metadata").and_then(|it| it.get("algorithm"));
    let algorithm = algorithm.and_then(Item::as_array).into_iter().flatten();
    let algorithm: Vec<_> = algorithm.filter_map(|file| file.as_str()).collect();
    let mut files = sources(project, original, &algorithm)?;

    let mut dependencies = String::new();
    if let Some(library) = manifest.get("dependencies").and_then(|it| it.get("distsys")) {
        let mut library: InlineTable = library.as_inline_table().cloned().unwrap_or_default();
        // The copy gets the whole library, so that its owner can also search and draw.
        library.remove("package");
        library.remove("path");
        library.insert(source.0, source.1.into());
        // An owner's modules in the library may use any topic.
        if front::owner::modules_in_library(project).is_empty() {
            library.insert("default-features", false.into());
        }
        library.fmt();
        dependencies += &format!("distsys = {}\n", library.to_string().trim());
    }
    if files.iter().any(|(_, text)| text.contains("use serde::")) {
        dependencies += "serde = { version = \"1\", features = [\"derive\"] }\n";
    }
    let name = manifest["package"]["name"].as_str().context("the package has no name")?;
    let manifest = format!(
        "[package]\nname = \"{name}\"\nedition = \"2024\"\n\n[dependencies]\n{dependencies}\n\
         # Debug information would make the first build slower.\n[profile.dev.package.\"*\"]\ndebug = false\n\n\
         # This project is no member of a workspace around it.\n[workspace]\n"
    );
    // Only the title, the question and the answer, because the other paragraphs' links would lead nowhere.
    let readme = read(&original.join("README.md"))?;
    let summary: String = readme.split_inclusive("\n\n").take(3).collect();
    let advice =
        "Type `cargo run` to run the program in `src/main.rs`, and `cargo test` to check it.\n";
    files.extend([
        ("Cargo.toml".into(), manifest),
        // The versions with which the notebook was tested.
        ("Cargo.lock".into(), read(&project.code().join("Cargo.lock"))?),
        (".gitignore".into(), "/target\n".into()),
        ("README.md".into(), summary + advice),
    ]);
    Ok(files)
}

/// Returns the answer's program, its tests, and these files of `code/src/algorithms` as its modules, so that they can be changed.
fn sources(project: &Project, original: &Path, algorithm: &[&str]) -> Result<Files> {
    let mut main = read(&original.join("main.rs"))?;
    let (mut files, mut modules) = (Files::new(), Vec::new());
    for file in algorithm {
        let module = file.trim_end_matches(".rs").split_once('/');
        let (topic, module) = module.with_context(|| format!("{file} is in no topic"))?;
        let text = read(&project.code().join("src/algorithms").join(file))?;
        let text = text.replace("crate::", "distsys::");
        let text = text.replace("super::", &format!("distsys::{topic}::"));
        files.push((format!("src/{module}.rs"), text));
        modules.push((topic, module));

        let declaration = format!(
            "\n#[allow(dead_code, reason = \"this program uses only a part of it\")]\nmod {module};\n\nuse "
        );
        main = main.replacen("\nuse ", &declaration, 1);
        main = main.replace(&format!("code/src/algorithms/{file}"), &format!("{module}.rs"));
    }
    files.push(("src/main.rs".into(), main + "\n#[cfg(test)]\nmod tests;\n"));
    files.push(("src/tests.rs".into(), read(&original.join("tests.rs"))?));
    for (_, text) in &mut files {
        for (topic, module) in &modules {
            *text = text
                .replace(&format!("distsys::{topic}::{module}::"), &format!("crate::{module}::"));
        }
    }
    Ok(files)
}

fn read(path: &Path) -> Result<String> {
    let text = shell::read_text(path).with_context(|| format!("cannot read {}", path.display()))?;
    Ok(text.replace("\r\n", "\n"))
}
