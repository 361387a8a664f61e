//! `cargo book labs --viewer`: compiles the viewer of judged runs to WebAssembly.
//!
//! The viewer shares no parts with the labs, so that either can be compiled without the other.

use std::fs;

use crate::stamps::VIEWER;
use anyhow::{Context as _, Result};
use front::project::Project;

use super::build::{self, Built};
use super::toolchain::Toolchain;
use super::{PACKERS, share};

/// This file chooses the profile and packs the module, so it is in the stamp.
pub(super) const RECIPE: &str = "code/tools/maintenance/src/labs/viewer.rs";

const USED_IN_PART: [&str; 7] =
    ["algorithms", "histories", "lab", "lectures", "properties", "scenarios", "search"];

/// Compiles, writes and stamps the module.
pub fn write(project: &Project) -> Result<()> {
    let toolchain = Toolchain::find_or_install()?;
    let arguments = ["rustc", "--package", "viewer", "--crate-type", "cdylib"];
    let cargo = build::command(project, &toolchain, &arguments, "lab", &USED_IN_PART)?;
    let Built { modules, mut inputs } = build::run(project, &toolchain, vec![cargo])?;
    let piece = share::pieces(&modules)?.pop().context("cargo has made no module")?;
    let compiler = toolchain.version();
    let header = format!("// Made by `cargo book {}` with {compiler}", VIEWER.command);
    let script = format!("{header}\n{}", piece.statement()?);
    println!("{} has {} kB. The compiler was {compiler}.", VIEWER.path, script.len() / 1000);
    fs::write(project.root().join(VIEWER.path), script).context(VIEWER.path)?;
    inputs.extend(PACKERS.into_iter().chain([RECIPE, VIEWER.path]).map(str::to_owned));
    VIEWER.write_stamp(project, &inputs)
}
