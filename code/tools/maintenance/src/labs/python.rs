//! `cargo book labs --python`: compiles the grader for Python to WebAssembly.

use std::fs;
use std::io::Write as _;

use anyhow::{Context as _, Result};
use flate2::{Compression, write::GzEncoder};
use front::project::Project;
use notes::problem::Problem;

use super::toolchain::Toolchain;
use super::{build, sources};

/// The module, and the hashes of its sources, below `code/`.
const MODULE: &str = "python/distsys/grader.wasm.gz";
const RECORD: &str = "python/bridge/sources.txt";

/// The folders after whose change the module may grade differently from a Rust project, or not fit the scripts.
const SOURCES: [&str; 9] = [
    "grader/src",
    "grader/templates/src",
    "live/lab",
    "python/bridge/src",
    "src/contract",
    "src/properties",
    "src/scenarios",
    "src/search",
    "src/simulator",
];

const USED_IN_PART: [&str; 7] =
    ["algorithms", "grader", "histories", "lab", "lectures", "properties", "scenarios"];

/// Compiles and writes the module.
pub(crate) fn write(project: &Project) -> Result<()> {
    let (record, toolchain) = (record(project)?, Toolchain::find_or_install()?);
    let arguments = ["rustc", "--package", "bridge", "--crate-type", "cdylib"];
    let cargo = build::command(project, &toolchain, &arguments, "python", &USED_IN_PART)?;
    let module = build::run(&toolchain, vec![cargo])?
        .remove("bridge")
        .context("cargo has made no module")?;
    let mut packer = GzEncoder::new(Vec::new(), Compression::best());
    packer.write_all(&module)?;
    let packed = packer.finish()?;
    println!(
        "code/{MODULE} has {} kB. The compiler was {}.",
        packed.len() / 1000,
        toolchain.version()?
    );
    fs::write(project.code().join(MODULE), packed).context(MODULE)?;
    fs::write(project.code().join(RECORD), record).context(RECORD)
}

/// Returns a problem if the module was compiled from other sources.
pub(crate) fn check(project: &Project) -> Result<Option<Problem>> {
    let recorded = fs::read_to_string(project.code().join(RECORD)).unwrap_or_default();
    let is_stale = recorded.lines().ne(record(project)?.lines());
    let what = "not built from these sources of the grader: run `cargo book labs --python`";
    Ok(is_stale.then(|| Problem::new(&format!("code/{MODULE}"), what.to_owned())))
}

fn record(project: &Project) -> Result<String> {
    SOURCES
        .iter()
        .map(|folder| Ok(format!("{folder} {}\n", sources::hash(project, folder)?)))
        .collect()
}
