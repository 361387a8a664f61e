//! `cargo book labs --python`: compiles the grader for Python to WebAssembly.

use std::fs;
use std::io::Write as _;

use anyhow::{Context as _, Result};
use checks::stamps::PYTHON;
use flate2::{Compression, write::GzEncoder};
use front::project::Project;

use super::build::{self, Built};
use super::toolchain::Toolchain;

/// This file chooses the profile and packs the module, so it is in the stamp.
pub(super) const RECIPE: &str = "code/tools/maintenance/src/labs/python.rs";

const USED_IN_PART: [&str; 7] =
    ["algorithms", "grader", "histories", "lab", "lectures", "properties", "scenarios"];

/// Compiles, writes and stamps the module.
pub(crate) fn write(project: &Project) -> Result<()> {
    let toolchain = Toolchain::find_or_install()?;
    let arguments = ["rustc", "--package", "bridge", "--crate-type", "cdylib"];
    let cargo = build::command(project, &toolchain, &arguments, "python", &USED_IN_PART)?;
    let Built { modules, mut inputs } = build::run(project, &toolchain, vec![cargo])?;
    let mut packer = GzEncoder::new(Vec::new(), Compression::best());
    packer.write_all(modules.get("bridge").context("cargo has made no module")?)?;
    let (packed, file) = (packer.finish()?, PYTHON.path);
    println!("{file} has {} kB. The compiler was {}.", packed.len() / 1000, toolchain.version()?);
    fs::write(project.root().join(file), packed).context(file)?;
    inputs.extend([RECIPE, file].map(str::to_owned));
    PYTHON.write_stamp(project, &inputs)
}
