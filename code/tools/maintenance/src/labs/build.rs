//! Compiles the package `lab` to WebAssembly.

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use front::project::Project;

use super::MODULES;

const TARGET: &str = "wasm32-unknown-unknown";

/// The folder of the programs from Debian's `rustc-web`, `cargo-web` and `rust-web-src`.
const DEBIAN: &str = "/usr/bin";

/// The optimisation effort for the modules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effort {
    /// For readers: small and fast.
    ForReaders,
    /// For comparing runs: quick to build.
    ToCompare,
}

/// Packages that are compiled for each chapter with only the features that it uses. They are most of the code to
/// compile.
const USED_IN_PART: [&str; 3] = ["distsys", "lab", "zoo"];

/// Modules of the labs with the longest runs, which are compiled for speed more than for size.
const FAST: [&str; 2] = ["consensus", "replication"];

/// Compiles all modules to WebAssembly.
pub(super) fn all(
    project: &Project,
    effort: Effort,
) -> Result<Vec<(&'static str, Vec<u8>)>, String> {
    let (fast, small): (Vec<_>, Vec<_>) =
        MODULES.into_iter().partition(|module| FAST.contains(module));
    let groups = match effort {
        Effort::ForReaders => vec![("lab", "lab", small), ("lab-fast", "lab-fast", fast)],
        Effort::ToCompare => vec![("dev", "debug", MODULES.to_vec())],
    };
    let mut built = Vec::new();
    for (profile, folder, modules) in groups {
        compile(project, effort, profile, &modules)?;
        let examples = project.target().join("labs").join(TARGET).join(folder).join("examples");
        for module in modules {
            let path = examples.join(format!("{}.wasm", module.replace('-', "_")));
            let wasm = fs::read(&path).map_err(|error| format!("{}: {error}", path.display()))?;
            let bare = without_names(&wasm);
            built
                .push((module, bare.ok_or_else(|| format!("{}: no WebAssembly", path.display()))?));
        }
    }
    Ok(built)
}

fn compile(
    project: &Project,
    effort: Effort,
    profile: &str,
    modules: &[&str],
) -> Result<(), String> {
    let mut cargo = cargo()?;
    cargo.args(["build", "--package", "lab", "--profile", profile]);
    cargo.args(modules.iter().flat_map(|module| ["--example", module]));
    cargo.arg("--manifest-path").arg(project.code().join("Cargo.toml"));
    cargo.arg("--target-dir").arg(project.target().join("labs")).args(["--target", TARGET]);
    if effort == Effort::ForReaders {
        cargo.args(USED_IN_PART.iter().flat_map(|package| {
            let hint = format!("profile.{profile}.package.{package}.hint-mostly-unused=true");
            ["--config".to_string(), hint]
        }));
    }
    cargo.env("CARGO_ENCODED_RUSTFLAGS", flags(project)).env("CARGO_INCREMENTAL", "0");
    let status = cargo.status().map_err(|error| format!("cannot start cargo: {error}"))?;
    let failed = || "the labs do not compile to WebAssembly: see above".to_string();
    status.success().then_some(()).ok_or_else(failed)
}

/// Removes the names of functions, which only debuggers use: a third of the module.
fn without_names(wasm: &[u8]) -> Option<Vec<u8>> {
    /// Length of the magic number and the version.
    const HEAD: usize = 8;
    /// The id of custom sections, which do not affect execution.
    const CUSTOM: u8 = 0;
    let (head, mut rest) = wasm.split_at_checked(HEAD)?;
    let mut bare = head.to_vec();
    while let Some((&kind, after)) = rest.split_first() {
        let (length, digits) = leb128(after)?;
        let (section, next) = rest.split_at_checked(1 + digits + length)?;
        if kind != CUSTOM {
            bare.extend(section);
        }
        rest = next;
    }
    Some(bare)
}

/// Reads a number in WebAssembly's encoding: seven bits a byte, the lowest first. Returns it with its length in bytes.
fn leb128(bytes: &[u8]) -> Option<(usize, usize)> {
    let last = bytes.iter().take(5).position(|byte| byte & 0x80 == 0)?;
    let digits = bytes[..=last].iter().rev();
    Some((digits.fold(0, |number, byte| number << 7 | usize::from(byte & 0x7f)), last + 1))
}

/// Returns the compiler flags. Paths are remapped, so that every copy of the notebook builds the same bytes.
fn flags(project: &Project) -> OsString {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| std::env::home_dir().map(|home| home.join(".cargo")));
    let renamed =
        |path: &Path, name: &str| format!("--remap-path-prefix={}={name}", path.display());
    let mut flags = vec![renamed(project.root(), "notebook")];
    flags.extend(home.map(|home| renamed(&home, "cargo")));
    // The text of a panic is never shown: the page starts the module anew.
    flags.extend(["-Zunstable-options", "-Cpanic=immediate-abort"].map(str::to_string));
    flags.join("\u{1f}").into()
}

/// Returns a cargo command that rebuilds the standard library for WebAssembly, small and without panic messages. It
/// uses rustup's sources, or else Debian's; if there are none, the error explains how to install them.
pub(super) fn cargo() -> Result<Command, String> {
    let root = printed(Command::new("rustc").args(["--print", "sysroot"]))?;
    let library = Path::new(root.trim()).join("lib/rustlib");
    let mut command = match library.join("src/rust/library").is_dir() {
        true => Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into())),
        false => of_debian(&library)?,
    };
    // Stable cargo refuses these options without it. All flags are set in one place, since a later setting would
    // replace them.
    command.env("RUSTC_BOOTSTRAP", "1");
    command.args(["-Zbuild-std=std", "-Zbuild-std-features=optimize_for_size"]);
    command.arg("-Zprofile-hint-mostly-unused");
    Ok(command)
}

fn of_debian(library: &Path) -> Result<Command, String> {
    let (cargo, rustc) = (Path::new(DEBIAN).join("cargo"), Path::new(DEBIAN).join("rustc"));
    if !cargo.is_file() || !rustc.is_file() {
        return Err("there are no sources of Rust's standard library here, which the labs are made with: run `rustup \
             component add rust-src`, or on Debian `apt-get install rustc-web cargo-web rust-web-src`"
            .to_string());
    }
    let host = printed(Command::new("rustc").args(["--print", "host-tuple"]))?;
    let mut command = Command::new(cargo);
    command.env("RUSTC", rustc);
    // Debian's compiler has no linker of its own.
    let linker = library.join(host.trim()).join("bin/rust-lld");
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_LINKER", linker);
    for name in ["RUSTUP_TOOLCHAIN", "RUSTC_WORKSPACE_WRAPPER", "RUSTFLAGS", "CARGO"] {
        command.env_remove(name);
    }
    Ok(command)
}

/// Returns the output of a program.
fn printed(command: &mut Command) -> Result<String, String> {
    let output = command.output().map_err(|error| format!("cannot start rustc: {error}"))?;
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_left_out_and_nothing_else() {
        let code = [10, 0x82, 0x00, 7, 8];
        let names = [0, 3, 1, 2, 3];
        let module = [b"\0asm\x01\0\0\0", &code[..], &names, &code].concat();
        assert_eq!(without_names(&module), Some([&module[..8], &code, &code].concat()));
        assert_eq!(without_names(&module[..module.len() - 1]), None);
    }
}
