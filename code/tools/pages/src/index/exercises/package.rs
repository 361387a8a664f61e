//! What the files of a Cargo package say about other files.

use std::path::{Path, PathBuf};

use tokens::{Kind, tokens_of_piece};

use toml::{Table, Value};

use super::program::{MANIFEST, is_rust};
use super::{folder_of, joined};
use crate::index::exercises::folders::files_below;

/// The files by which rustup chooses a toolchain.
const TOOLCHAIN_FILES: [&str; 2] = ["rust-toolchain", "rust-toolchain.toml"];
/// The names without which Rust opens no file and no socket, and starts no program.
const REACHING_OUT: [&str; 4] = ["fs", "net", "Command", "extern"];

/// A file of Rust.
#[derive(Default)]
pub(super) struct Source {
    pub(super) strings: Vec<String>,
    /// The names of the modules that it declares.
    pub(super) modules: Vec<String>,
    /// The paths that the compiler reads: those of `include_str!` and the like, and of `#[path]`.
    pub(super) included: Vec<String>,
    pub(super) has_main: bool,
    pub(super) reads_input: bool,
    pub(super) catches_panics: bool,
    pub(super) reaches_out: bool,
}

impl Source {
    pub(super) fn of(text: &str) -> Self {
        let tokens = tokens_of_piece(text);
        let mut source = Self::default();
        for (at, token) in tokens.iter().enumerate() {
            let before = |by: usize| at.checked_sub(by).map_or("", |at| tokens[at].text);
            source.has_main |= token.is("main") && before(1) == "fn";
            source.reads_input |= token.is("stdin") && before(1) != ".";
            source.catches_panics |= token.is("catch_unwind");
            source.reaches_out |= REACHING_OUT.iter().any(|name| token.is(name));
            source.modules.extend((token.is(";") && before(2) == "mod").then(|| before(1).into()));
            let Some(string) = token.text.split('"').nth(1).filter(|_| token.kind == Kind::Literal)
            else {
                continue;
            };
            let is_included = before(3).starts_with("include") && before(2) == "!"
                || [before(3), before(2)] == ["[", "path"];
            if is_included { &mut source.included } else { &mut source.strings }
                .push(string.into());
        }
        source
    }

    /// Returns the files that the compiler reads because of this one, which lies at `file`.
    pub(super) fn compiled_with(&self, file: &Path) -> Vec<PathBuf> {
        let mut files: Vec<_> =
            self.included.iter().map(|path| joined(folder_of(file), path)).collect();
        for module in &self.modules {
            for folder in [folder_of(file), &file.with_extension("")] {
                files.extend([
                    folder.join(format!("{module}.rs")),
                    folder.join(module).join("mod.rs"),
                ]);
            }
        }
        files.retain(|file| file.is_file());
        files
    }
}

/// Returns the files that each program of a package needs: its library, the packages and files that its manifest names
/// with `path`, and the manifest of its workspace. Its further programs may belong to other pages.
pub(super) fn shared_code(manifest: &Path) -> Vec<PathBuf> {
    let package = folder_of(manifest);
    let mut files = files_below(&package.join("src"));
    files.retain(|file| is_rust(file) && !file.starts_with(package.join("src/bin")));
    files.push(package.join("build.rs"));
    for path in paths_in(&read_manifest(manifest).into()) {
        let path = joined(package, path);
        files.push(if path.is_dir() { path.join(MANIFEST) } else { path });
    }
    files.extend(workspace_of(package));
    files.retain(|file| file.is_file());
    files
}

/// Returns the files of Rust that `cargo test` compiles in a package.
pub(super) fn tested_code(package: &Path) -> Vec<PathBuf> {
    let all = ["src", "tests"].iter().flat_map(|folder| files_below(&package.join(folder)));
    all.filter(|file| is_rust(file)).collect()
}

/// Returns whether a manifest only lists the members of a workspace.
pub(super) fn is_virtual(manifest: &Path) -> bool {
    let manifest = read_manifest(manifest);
    manifest.contains_key("workspace") && !manifest.contains_key("package")
}

/// Returns whether a manifest names other packages, for all platforms or for some.
pub(super) fn has_dependencies(manifest: &Path) -> bool {
    let manifest = read_manifest(manifest);
    let tables = ["dependencies", "target"].iter().filter_map(|key| manifest.get(*key)?.as_table());
    tables.flatten().next().is_some()
}

/// Returns whether a package has a library and no program.
pub(super) fn is_library(package: &Path) -> bool {
    let has = |path: &str| package.join(path).exists();
    has("src/lib.rs")
        && !has("src/main.rs")
        && !has("src/bin")
        && !read_manifest(&package.join(MANIFEST)).contains_key("bin")
}

/// Returns the files that a build of this manifest uses if they exist.
pub(super) fn optional_files(manifest: &Path) -> impl Iterator<Item = PathBuf> {
    let lock = Some(manifest.with_file_name("Cargo.lock")).filter(|file| file.is_file());
    lock.into_iter().chain(toolchain_file(folder_of(manifest)))
}

/// Returns the nearest file that names a toolchain, in or above a package, but below the root of its notebook.
pub(crate) fn toolchain_file(package: &Path) -> Option<PathBuf> {
    let folders = package.ancestors().take_while(|it| !it.join("src/SUMMARY.md").exists());
    folders.flat_map(|it| TOOLCHAIN_FILES.map(|name| it.join(name))).find(|file| file.is_file())
}

/// Returns the nearest manifest with a workspace, in or above a package.
pub(super) fn workspace_of(package: &Path) -> Option<PathBuf> {
    let mut manifests = package.ancestors().map(|folder| folder.join(MANIFEST));
    manifests.find(|file| read_manifest(file).contains_key("workspace"))
}

/// Returns the values of all keys called `path`, at any depth.
fn paths_in(value: &Value) -> Vec<&str> {
    match value {
        Value::Array(items) => items.iter().flat_map(paths_in).collect(),
        Value::Table(table) => {
            let own = table.get("path").and_then(Value::as_str);
            own.into_iter().chain(table.values().flat_map(paths_in)).collect()
        }
        _ => Vec::new(),
    }
}

/// A manifest that is missing or broken counts as empty. Cargo reports it when the program is run.
pub(super) fn read_manifest(file: &Path) -> Table {
    shell::read_text(file).ok().and_then(|text| text.parse().ok()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_found_in_every_form_of_a_dependency() {
        let manifest = "a = { path = \"../a\", version = \"1\" }\r\nb.path='b'\n# c = { path = \"c\" }\n\
                        pathdiff = \"1\"\n[[bin]]\npath = \"x.rs\" # mine\n";
        assert_eq!(paths_in(&manifest.parse::<Table>().unwrap().into()), ["../a", "b", "x.rs"]);
    }
}
