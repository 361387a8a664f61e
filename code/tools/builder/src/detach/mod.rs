//! `cargo book detach`: turns a project into a repository of its own, which builds without the notebook's folder.

mod config;
mod git;
mod manifest;
mod pin;
mod repository;

use anyhow::{Context, Error, Result, bail, ensure};
use front::project::Project;
use lexopt::{Arg, Parser, ValueExt};
use manifest::Manifest;
use pin::{Pin, Wanted};
use scaffold::folders::{absolute, quoted};
use std::path::{Path, PathBuf};

/// Pins the notebook in a project, and puts the project into a repository with a workflow.
pub(crate) fn run(mut arguments: Parser) -> Result<()> {
    let (mut folder, mut wanted) = (None, Wanted::default());
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Value(value) if folder.is_none() => folder = Some(PathBuf::from(value)),
            Arg::Long("git") => wanted.url = Some(arguments.value()?.string()?),
            Arg::Long("rev") => wanted.rev = Some(arguments.value()?.string()?),
            other => bail!("{}; try `cargo book help`", other.unexpected()),
        }
    }
    let folder = folder.context("which project? As in `cargo book detach ../my-raft`")?;
    let folder = absolute(&folder)?;
    check_project(&folder)?;
    repository::check(&folder)?;
    let notebook = Project::find().map_err(Error::msg)?;
    let manifest = Manifest::read(&folder)?;
    let pin = Pin::choose(notebook.root(), wanted.or(manifest.wanted()))?;
    save_and_lock(&folder, &manifest.pinned(&pin)?, &pin)?;
    config::fetch_with_git(&folder)?;
    let is_committed = repository::create(&folder)?;
    println!("{} now gets the notebook from {pin}.", folder.display());
    println!("On GitHub, {} grades every push. To publish the project:\n", repository::WORKFLOW);
    println!("  cd {}", quoted(&folder));
    if !is_committed {
        println!("  git add --all\n  git commit -m \"Get the notebook from git\"");
    }
    if git::run(&folder, &["remote", "get-url", "origin"]).is_err() {
        println!("  git remote add origin URL_OF_YOUR_EMPTY_REPOSITORY");
    }
    println!("  git push -u origin HEAD");
    Ok(())
}

/// Fails unless the folder has a project in Rust.
fn check_project(folder: &Path) -> Result<()> {
    let name = folder.display();
    ensure!(folder.is_dir(), "there is no folder {name}");
    if folder.join("tests/grade.rs").is_file() {
        return Ok(());
    }
    ensure!(
        !folder.join("main.py").is_file(),
        "a project in Python has its own copy of the grader, so there is nothing to detach. Type `git init` in {name}, and \
         commit everything, including the folder distsys. In a clone or in CI, `python3 -m pip install wasmtime` and \
         `python3 main.py` grade it"
    );
    bail!("{name} is not a project of `cargo book new`: there is no tests/grade.rs in it")
}

/// Saves the manifests and updates Cargo.lock, for which Cargo must fetch the commit. After a failure, it restores the
/// manifests.
fn save_and_lock(folder: &Path, manifests: &[Manifest], pin: &Pin) -> Result<()> {
    eprintln!("Fetching {pin} …");
    let locked = manifests.iter().try_for_each(Manifest::save).and_then(|()| {
        let mut cargo = shell::cargo();
        cargo.current_dir(folder).args(["update", "--workspace", config::FETCH_WITH_GIT]);
        shell::output_of(&mut cargo).context(
            "the project is unchanged, because Cargo cannot use this version of the notebook; --git and --rev choose another",
        )
    });
    if locked.is_err() {
        manifests.iter().try_for_each(Manifest::restore)?;
    }
    locked.map(drop)
}
