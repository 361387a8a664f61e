//! Finds a compiler that has the sources of its standard library, from which the labs get a small one for WebAssembly.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result, bail, ensure};

/// The folder of the programs from Debian's `rustc-web` and `cargo-web`.
const DEBIAN: &str = "/usr/bin";

/// A compiler for the labs.
pub(super) enum Toolchain {
    /// The compiler of the notebook.
    Own,
    /// Debian's compiler. It has no linker for WebAssembly, and borrows that of the notebook's.
    Debian { linker: PathBuf },
}

impl Toolchain {
    /// Returns the notebook's compiler, or else Debian's. The error says what to install.
    pub(super) fn find() -> Result<Self> {
        if Self::Own.has_sources() {
            return Ok(Self::Own);
        }
        let tools =
            Self::Own.sysroot()?.join("lib/rustlib").join(Self::Own.ask("--print=host-tuple")?);
        let debian = Self::Debian { linker: tools.join("bin/rust-lld") };
        if debian.has_sources() && Path::new(DEBIAN).join("cargo").is_file() {
            return Ok(debian);
        }
        bail!(
            "the labs are compiled with the sources of Rust's standard library, which are not installed: run \
             `rustup component add rust-src`, or on Debian `apt-get install rustc-web cargo-web rust-web-src`"
        )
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
    pub(super) fn version(&self) -> Result<String> {
        self.ask("--version")
    }

    /// Returns the folder in which the compiler is installed.
    pub(super) fn sysroot(&self) -> Result<PathBuf> {
        Ok(self.ask("--print=sysroot")?.into())
    }

    /// Returns a cargo command that also compiles the standard library, for size.
    pub(super) fn cargo(&self) -> Command {
        let mut cargo = match self {
            Self::Own => Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into())),
            Self::Debian { linker } => {
                let mut cargo = Command::new(Path::new(DEBIAN).join("cargo"));
                cargo.env("RUSTC", self.rustc());
                cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_LINKER", linker);
                for name in ["RUSTUP_TOOLCHAIN", "RUSTC_WORKSPACE_WRAPPER", "RUSTFLAGS", "CARGO"] {
                    cargo.env_remove(name);
                }
                cargo
            }
        };
        // Stable cargo refuses these options without it.
        cargo.env("RUSTC_BOOTSTRAP", "1");
        cargo.args(["-Zbuild-std=std", "-Zbuild-std-features=optimize_for_size"]);
        cargo.arg("-Zprofile-hint-mostly-unused");
        // Cargo would otherwise go by dates, and miss a changed file that is older than its last build.
        cargo.arg("-Zchecksum-freshness");
        cargo
    }

    fn rustc(&self) -> PathBuf {
        match self {
            Self::Own => env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()).into(),
            Self::Debian { .. } => Path::new(DEBIAN).join("rustc"),
        }
    }

    fn has_sources(&self) -> bool {
        self.sysroot().is_ok_and(|root| root.join("lib/rustlib/src/rust/library").is_dir())
    }

    /// Returns the line that the compiler prints for this option.
    fn ask(&self, option: &str) -> Result<String> {
        let output =
            Command::new(self.rustc()).arg(option).output().context("cannot start rustc")?;
        ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr).trim());
        Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
    }
}
