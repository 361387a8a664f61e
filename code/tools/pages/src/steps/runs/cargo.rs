//! Compiles the program of a page with Cargo. For an owner's package, Cargo runs in its folder, and so reads its configuration.

use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;

use anyhow::{Context as _, Error, Result, bail, ensure};
use front::project::Project;
use serde_json::Value;
use snippets::externs::artifacts;

use crate::cache;
use crate::index::exercises::toolchain_file;

/// The greatest number of lines of the compiler's messages that a page shows.
const LINES: usize = 40;
/// The folder in which the owner's packages are built, below that of all build results.
const FOLDER: &str = "packages";
const MANIFEST: &str = "Cargo.toml";

/// Compiles the program of a graded project in the project's own build folder, where the builder's
/// `cargo test` finds the simulator and the grader compiled.
pub(super) fn of_graded(folder: &Path, main: &Path) -> Result<PathBuf> {
    let workspace = workspace_of(folder)?;
    let (option, name) = target_of(&workspace, &folder.join(MANIFEST), main)?;
    let mut build = cargo_in(folder, "build");
    templates::compile_in_own_target(build.args([option, name]), folder);
    compile(build, name)
}

/// Compiles the program of an owner's package that begins at `main`, and returns the `cargo run`
/// that starts it. If `main` is the manifest, it is the package's default program. Further
/// arguments go to the program.
pub(super) fn run_of(project: &Project, package: &Path, main: &Path) -> Result<Command> {
    let package = Package::read(project, package)?;
    let (option, name) = target_of(&package.workspace, &package.manifest(), main)?;
    // Compiling comes first, because it must not count against the program's limits.
    let mut build = package.cargo("build");
    build.args([option, name]);
    artifacts_of(build, name)?;
    // The build has shown the warnings, and they are no part of the program's output.
    let mut run = package.cargo("run");
    run.args([option, name, "--quiet", "--config", "build.warnings='allow'", "--"]);
    Ok(run)
}

/// Compiles the tests of an owner's package, and returns the command that runs them all.
pub(super) fn tests_of(project: &Project, package: &Path) -> Result<Command> {
    let package = Package::read(project, package)?;
    let mut build = package.cargo("test");
    build.arg("--no-run");
    artifacts_of(build, "cargo test")?;
    let mut test = package.cargo("test");
    // The page shows a line for each test, so no setting may silence these.
    test.args(["--no-fail-fast", "--color=never"]).env("CARGO_TERM_QUIET", "false");
    Ok(test)
}

/// An owner's package.
struct Package<'a> {
    project: &'a Project,
    folder: &'a Path,
    /// The answer of `cargo metadata`.
    workspace: Value,
}

impl<'a> Package<'a> {
    fn read(project: &'a Project, folder: &'a Path) -> Result<Self> {
        Ok(Self { project, folder, workspace: workspace_of(folder)? })
    }

    fn manifest(&self) -> PathBuf {
        self.folder.join(MANIFEST)
    }

    /// Returns a command that builds outside the pages.
    fn cargo(&self, subcommand: &str) -> Command {
        let target = self.target();
        let mut cargo = cargo_in(self.folder, subcommand);
        cargo.arg("--target-dir").arg(&target).env("CARGO_BUILD_BUILD_DIR", &target);
        cargo
    }

    /// Returns the build folder. Each workspace has its own, because Cargo would mix up two packages of one name.
    fn target(&self) -> PathBuf {
        let all = self.project.target().join(FOLDER);
        let workspace = self.workspace["workspace_root"].as_str().unwrap_or_default();
        // A build folder inside the notebook moves with it. One outside may serve several notebooks.
        let name = if all.starts_with(self.project.root()) {
            self.project.name_of(workspace.as_ref())
        } else {
            workspace.to_owned()
        };
        all.join(cache::hash(&[&name]))
    }
}

/// Returns the answer of `cargo metadata` in the folder of a package.
fn workspace_of(folder: &Path) -> Result<Value> {
    let mut metadata = cargo_in(folder, "metadata");
    let described = metadata.args(["--no-deps", "--format-version=1", "--color=never"]).output();
    let described = described.context("cannot start cargo")?;
    let complaint = String::from_utf8_lossy(&described.stderr);
    ensure!(
        described.status.success(),
        "Cargo cannot read the package:\n{}",
        beginning(complaint.lines())
    );
    Ok(serde_json::from_slice(&described.stdout)?)
}

fn cargo_in(package: &Path, subcommand: &str) -> Command {
    let mut cargo = shell::cargo();
    if toolchain_file(package).is_some() {
        // Rustup reads the file only if it has not chosen a toolchain for this process already.
        cargo = Command::new("cargo");
        cargo.env_remove("RUSTUP_TOOLCHAIN");
    }
    cargo.arg(subcommand).current_dir(package);
    cargo
}

/// Returns the option and the name with which Cargo builds a program.
fn target_of<'a>(
    workspace: &'a Value,
    manifest: &Path,
    main: &Path,
) -> Result<(&'static str, &'a str)> {
    let is_at = |path: &Value, file: &Path| {
        path.as_str()
            .is_some_and(|path| Path::new(path).canonicalize().ok() == file.canonicalize().ok())
    };
    let mut packages = workspace["packages"].as_array().into_iter().flatten();
    let package = packages.find(|package| is_at(&package["manifest_path"], manifest));
    let package = package.context("this is a workspace: name the folder of one of its packages")?;
    let targets = || package["targets"].as_array().into_iter().flatten();
    let programs: Vec<_> = targets().filter(|target| target["kind"][0] == "bin").collect();
    let chosen = match programs[..] {
        _ if main != manifest => targets().find(|target| is_at(&target["src_path"], main)),
        [only] => Some(only),
        _ => programs.iter().copied().find(|target| target["name"] == package["default_run"]),
    };
    match chosen.map(|target| (target["kind"][0].as_str(), target["name"].as_str())) {
        Some((Some("bin"), Some(name))) => Ok(("--bin", name)),
        Some((Some("example"), Some(name))) => Ok(("--example", name)),
        None if main == manifest && programs.len() > 1 => {
            bail!("the package has several programs: name the file of one, as in src/bin/NAME.rs")
        }
        _ => bail!(
            "no program of its package begins here: name a file with a `main`, such as src/main.rs, or put `--tests` before the path"
        ),
    }
}

/// Runs a `cargo build` of one program, showing its progress, and returns a copy that later builds leave alone. The error has
/// the compiler's messages.
pub(super) fn compile(cargo: Command, name: &str) -> Result<PathBuf> {
    let artifacts = artifacts_of(cargo, name)?;
    let program = artifacts.iter().find_map(|artifact| artifact["executable"].as_str());
    let program = program.with_context(|| format!("`{name}` is no program"))?;
    shell::private(program.as_ref()).map_err(Error::msg)
}

/// Runs a build, showing its progress, and returns Cargo's descriptions of the results.
fn artifacts_of(mut cargo: Command, name: &str) -> Result<Vec<Value>> {
    cargo.args(["--message-format=json-render-diagnostics", "--color=never"]);
    let cargo = cargo.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let mut cargo = cargo.context("cannot start cargo")?;
    let progress = cargo.stderr.take().context("cannot read cargo's messages")?;
    let messages = thread::spawn(move || {
        let lines = BufReader::new(progress).lines().map_while(Result::ok);
        let lines = lines.filter(|line| !line.trim_start().starts_with("Finished"));
        lines.inspect(|line| eprintln!("{line}")).collect::<Vec<_>>()
    });
    let output = cargo.wait_with_output().context("lost cargo")?;
    let messages = messages.join().unwrap_or_default();
    let errors = messages.iter().skip_while(|line| !line.starts_with("error"));
    ensure!(
        output.status.success(),
        "`{name}` does not compile:\n{}",
        beginning(errors.map(String::as_str))
    );
    Ok(artifacts(&String::from_utf8_lossy(&output.stdout)))
}

fn beginning<'a>(mut lines: impl Iterator<Item = &'a str>) -> String {
    let text = lines.by_ref().take(LINES).collect::<Vec<_>>().join("\n").trim().to_owned();
    match lines.count() {
        0 => text,
        more => format!("{text}\n… and {more} more lines"),
    }
}
