//! The teacher's project, in which one submission after the other is compiled.

use super::confinement::Access;
use super::source::Source;
use crate::grade::{cargo_in, forget_earlier_code};
use anyhow::{Error, Result};
use front::project::Project;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use templates::Template;

/// A compiled project, which stays for the next grading.
pub(super) struct Build {
    folder: PathBuf,
    program: PathBuf,
    /// What its compiler may use.
    pub(super) access: Access,
}

impl Build {
    /// Writes the project and compiles it, so that a fault of the machine is not blamed on a student.
    pub(super) fn new(project: &Project, template: &Template, folder: PathBuf) -> Result<Self> {
        if folder.join("src").exists() {
            fs::remove_dir_all(folder.join("src"))?;
        }
        crate::new::write(project, template, &folder, None)?;
        let program = shell::build(&mut cargo_build(&folder)).map_err(Error::msg)?;
        Ok(Build { access: access_of_compiler(project, &folder)?, folder, program })
    }

    /// Replaces the project's library by this source, and returns the command that compiles it. `main.rs` stays the
    /// teacher's, because it calls the grader.
    pub(super) fn compiler(&self, template: &Template, source: &Source) -> Result<Command> {
        let src = self.folder.join("src");
        fs::remove_dir_all(&src)?;
        source.write(&src)?;
        fs::write(src.join("main.rs"), template.program())?;
        self.recompiler()
    }

    /// Returns the command that compiles the project's own code again.
    pub(super) fn recompiler(&self) -> Result<Command> {
        forget_earlier_code(&self.folder)?;
        let mut cargo = cargo_build(&self.folder);
        cargo.args(["--quiet", "--color=never", "--frozen"]);
        Ok(cargo)
    }

    /// Returns what the program of [`Build::grader`] may use.
    pub(super) fn access_of_grader(&self, folder: &Path) -> Access {
        let (reads, writes) = (vec![self.program.clone()], vec![folder.to_owned()]);
        Access { reads, writes, ..Access::default() }
    }

    /// Returns the command that grades the code that was compiled last, and stores a failed run in this folder.
    pub(super) fn grader(&self, folder: &Path) -> Command {
        let mut program = Command::new(&self.program);
        program.arg("--grade").current_dir(folder).env("CARGO_MANIFEST_DIR", folder);
        program
    }
}

fn cargo_build(folder: &Path) -> Command {
    let mut cargo = cargo_in(folder);
    // A wrapper such as sccache would compile in a server, which is not confined.
    cargo.arg("build").env("RUSTC_WRAPPER", "");
    cargo
}

/// The dependencies are compiled already, so Cargo needs only the notebook's manifests. A submission that includes
/// another file does not compile.
fn access_of_compiler(project: &Project, folder: &Path) -> Result<Access> {
    let mut files = Vec::new();
    shell::list_files(&project.code(), &mut files);
    let manifests =
        files.into_iter().map(|(file, ..)| file).filter(|it| it.ends_with("Cargo.toml"));
    let mut reads: Vec<_> = manifests.collect();

    let home = |variable, name| {
        env::var_os(variable).map(PathBuf::from).or(env::home_dir().map(|it| it.join(name)))
    };
    reads.extend(home("RUSTUP_HOME", ".rustup"));
    // Cargo's folder also has the teacher's credentials.
    if let Some(cargo) = home("CARGO_HOME", ".cargo") {
        reads.extend(["bin", "config", "config.toml", "git", "registry"].map(|it| cargo.join(it)));
    }
    let settings = [".cargo/config", ".cargo/config.toml", "rust-toolchain", "rust-toolchain.toml"];
    reads.extend(folder.ancestors().flat_map(|above| settings.map(|it| above.join(it))));
    reads.push(shell::output_of(Project::rustc().arg("--print=sysroot"))?.trim().into());

    let writes = vec![templates::own_target(folder), folder.to_owned()];
    Ok(Access { reads, lists: vec![project.code()], writes, sets_attributes: true })
}
