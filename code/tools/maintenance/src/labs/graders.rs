//! `cargo book labs --python` and `--judge`: compile the grader to WebAssembly, for nodes in Python and in Rust.

use std::fs;
use std::io::Write as _;

use crate::stamps::{JUDGE, Module, PYTHON};
use anyhow::{Context as _, Result};
use flate2::{Compression, write::GzEncoder};
use front::project::Project;

use super::build::{self, Built};
use super::toolchain::Toolchain;

/// This file chooses the profile and packs the module, so it is in the stamp.
pub(super) const RECIPE: &str = "code/tools/maintenance/src/labs/graders.rs";

const USED_IN_PART: [&str; 7] =
    ["algorithms", "grader", "histories", "lab", "lectures", "properties", "scenarios"];

/// Compiles, writes and stamps the grader for Python.
pub fn write_for_python(project: &Project) -> Result<()> {
    write(project, &PYTHON, "bridge")
}

/// Does the same for the judge of a published page.
pub fn write_for_rust(project: &Project) -> Result<()> {
    write(project, &JUDGE, "page_judge")
}

fn write(project: &Project, module: &Module, package: &str) -> Result<()> {
    let toolchain = Toolchain::find_or_install()?;
    let arguments = ["rustc", "--package", package, "--crate-type", "cdylib"];
    let cargo = build::command(project, &toolchain, &arguments, "python", &USED_IN_PART)?;
    let Built { modules, mut inputs } = build::run(project, &toolchain, vec![cargo])?;
    let mut packer = GzEncoder::new(Vec::new(), Compression::best());
    packer.write_all(modules.get(package).context("cargo has made no module")?)?;
    let (packed, file) = (packer.finish()?, module.path);
    println!("{file} has {} kB. The compiler was {}.", packed.len() / 1000, toolchain.version());
    fs::write(project.root().join(file), packed).context(file)?;
    inputs.extend([RECIPE, file].map(str::to_owned));
    module.write_stamp(project, &inputs)
}
