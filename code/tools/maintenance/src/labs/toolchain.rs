//! The compiler with the sources of its standard library, from which the labs get a small one for WebAssembly.

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use front::project::Project;

/// The notebook's compiler, once it is known to have these sources.
pub(super) struct Toolchain {
    sysroot: PathBuf,
    version: String,
    cargo: OsString,
}

impl Toolchain {
    /// Returns the compiler. The error says what to install.
    pub(super) fn find() -> Result<Self> {
        let sysroot = PathBuf::from(ask("--print=sysroot")?);
        ensure!(
            sysroot.join("lib/rustlib/src/rust/library").is_dir(),
            "the labs are compiled with the sources of Rust's standard library, which are not installed: run \
             `rustup component add rust-src`"
        );
        let cargo = env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
        Ok(Self { sysroot, version: ask("--version")?, cargo })
    }

    /// As [`Self::find`], but lets rustup install the sources if they are missing.
    pub(super) fn find_or_install() -> Result<Self> {
        Self::find().or_else(|missing| {
            println!("The labs need the sources of Rust's standard library: rustup component add rust-src");
            match Command::new("rustup").args(["component", "add", "rust-src"]).status() {
                Ok(status) if status.success() => Self::find(),
                _ => Err(missing),
            }
        })
    }

    /// Returns the compiler's name and version.
    pub(super) fn version(&self) -> &str {
        &self.version
    }

    /// Returns the folder in which the compiler is installed.
    pub(super) fn sysroot(&self) -> &Path {
        &self.sysroot
    }

    /// Returns a cargo command that also compiles the standard library, for size.
    pub(super) fn cargo(&self) -> Command {
        let mut cargo = Command::new(&self.cargo);
        // Stable cargo refuses these options without it.
        cargo.env("RUSTC_BOOTSTRAP", "1");
        cargo.args(["-Zbuild-std=std", "-Zbuild-std-features=optimize_for_size"]);
        cargo.arg("-Zprofile-hint-mostly-unused");
        // Cargo would otherwise go by dates, and miss a changed file that is older than its last build.
        cargo.arg("-Zchecksum-freshness");
        cargo
    }
}

/// Returns the line that the compiler prints for this option.
fn ask(option: &str) -> Result<String> {
    let output = Project::rustc().arg(option).output().context("cannot start rustc")?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
