//! The teacher's project, in which one submission after the other is compiled.

use super::confinement::Access;
use super::programs;
use super::source::Source;
use crate::grade::{cargo_in, forget_earlier_code};
use anyhow::{Error, Result};
use front::project::Project;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use templates::Template;
use toml_edit::DocumentMut;

/// The variable that tells the judge's workers which program has the submission's code.
const GUEST: &str = "NOTEBOOK_GUEST";

/// A compiled project, which stays for the next grading.
pub(super) struct Build {
    pub(super) folder: PathBuf,
    /// The grader, which has none of a submission's code. It lies where no later compiler can write.
    judge: PathBuf,
    /// The program with the code that was compiled last.
    guest: PathBuf,
    /// What its compiler may use.
    pub(super) access: Access,
}

impl Build {
    /// Writes the project and compiles it, so that a fault of the machine is not blamed on a student.
    pub(super) fn new(project: &Project, template: &Template, folder: PathBuf) -> Result<Self> {
        if folder.join("src").exists() {
            fs::remove_dir_all(folder.join("src"))?;
        }
        scaffold::new::write(project, template, &folder, None)?;
        add_programs(template, &folder)?;
        let build = |name| shell::build(&mut cargo_build(&folder, name)).map_err(Error::msg);
        let judge = folder.with_file_name("judge").with_extension(env::consts::EXE_EXTENSION);
        fs::copy(build("judge")?, &judge)?;
        let guest = build("guest")?;
        Ok(Build { access: access_of_compiler(project, &folder)?, folder, judge, guest })
    }

    /// Replaces the project's library by this source, and returns the command that compiles it.
    pub(super) fn compiler(&self, template: &Template, source: &Source) -> Result<Command> {
        let src = self.folder.join("src");
        fs::remove_dir_all(&src)?;
        source.write(&src)?;
        // The manifest names this file.
        fs::write(src.join("main.rs"), template.program())?;
        self.recompiler()
    }

    /// Returns the command that compiles the project's own code again.
    pub(super) fn recompiler(&self) -> Result<Command> {
        forget_earlier_code(&self.folder)?;
        let mut cargo = cargo_build(&self.folder, "guest");
        cargo.args(["--quiet", "--color=never", "--frozen"]);
        Ok(cargo)
    }

    /// Returns the files that the program of [`Build::grader`] reads.
    pub(super) fn programs(&self) -> Vec<PathBuf> {
        vec![self.judge.clone(), self.guest.clone()]
    }

    /// Returns the command that grades the code that was compiled last, and stores a failed run in this folder.
    pub(super) fn grader(&self, folder: &Path) -> Command {
        let mut judge = Command::new(&self.judge);
        judge.arg("--grade").current_dir(folder).env(GUEST, &self.guest);
        // With this variable, the grader would compile a project that it finds in the submission's folder.
        judge.env_remove("CARGO_MANIFEST_DIR");
        judge
    }
}

/// Adds the judge and the guest to a new project.
fn add_programs(template: &Template, folder: &Path) -> Result<()> {
    let file = folder.join("Cargo.toml");
    let mut manifest = fs::read_to_string(&file)?;
    let parsed: DocumentMut = manifest.parse()?;
    let grader = parsed["dependencies"]["grader"]["path"].as_str().unwrap_or_default();
    let apart = toml_edit::Value::from(format!("{grader}/apart"));
    manifest += &format!("\n[dependencies.apart]\npath = {apart}\n");
    // Every event is written and read twice. At the project's level, that would call unoptimised copies of generic functions.
    for package in ["apart", "postcard", parsed["package"]["name"].as_str().unwrap_or_default()] {
        manifest += &format!("[profile.dev.package.{package}]\nopt-level = 2\ncodegen-units = 1\n");
    }
    for (name, text) in
        [("judge", programs::judge(template)?), ("guest", programs::guest(template)?)]
    {
        manifest += &format!("[[bin]]\nname = \"{name}\"\npath = \"{name}.rs\"\n");
        fs::write(folder.join(name).with_extension("rs"), text)?;
    }
    Ok(fs::write(file, manifest)?)
}

fn cargo_build(folder: &Path, program: &str) -> Command {
    let mut cargo = cargo_in(folder);
    // A wrapper such as sccache would compile in a server, which is not confined.
    cargo.args(["build", "--bin", program]).env("RUSTC_WRAPPER", "");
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
    Ok(Access { reads, lists: vec![project.code()], writes, ..Access::default() })
}
