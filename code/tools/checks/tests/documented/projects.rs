//! The projects that `cargo book new` made in the release.

use std::collections::BTreeSet;

use toml::{Table, Value};

use super::*;

pub(super) fn manifest_of(project: &Path) -> Table {
    fs::read_to_string(project.join("Cargo.toml")).unwrap().parse().unwrap()
}

/// Replaces the path of each dependency that has one.
pub(super) fn move_dependencies(manifest: &mut Table, moved: impl Fn(&Path) -> String) {
    for (_, dependency) in manifest["dependencies"].as_table_mut().unwrap() {
        if let Some(folder) = dependency.get_mut("path") {
            *folder = moved(Path::new(folder.as_str().unwrap())).into();
        }
    }
}

/// Writes the projects as one workspace that uses today's crates, and returns their profiles.
fn unpack_workspace(folder: &Path) -> Vec<Value> {
    let members = fixture::unpack(folder);
    let mut profiles = Vec::new();
    for member in &members {
        let project = folder.join(member);
        let mut manifest = manifest_of(&project);
        move_dependencies(&mut manifest, |path| NOW.root().join(path).display().to_string());
        // Only the root of a workspace may have these two tables.
        manifest.remove("workspace");
        profiles.push(manifest.remove("profile").unwrap());
        fs::write(project.join("Cargo.toml"), manifest.to_string()).unwrap();
    }
    let workspace = serde_json::json!({
        "workspace": { "members": members, "resolver": "3" },
        "profile": profiles.last(),
    });
    fs::write(folder.join("Cargo.toml"), toml::to_string(&workspace).unwrap()).unwrap();
    fs::copy(NOW.code().join("Cargo.lock"), folder.join("Cargo.lock")).unwrap();
    profiles
}

#[test]
fn the_manifests_name_crates_and_features_that_exist() {
    let folder = tempfile::tempdir().unwrap();
    let profiles = unpack_workspace(folder.path());
    // Cargo refuses an unknown path or feature, and compiles nothing for this.
    let mut cargo = Command::new(env!("CARGO"));
    let tree = run(cargo.current_dir(&folder).args(["tree", "--all-features", "--prefix=none"]));
    let packages: BTreeSet<_> = tree.lines().filter_map(|line| line.split(' ').next()).collect();

    // Cargo only warns of a profile for an unknown crate, but grading would become slow.
    let settings = profiles.iter().flat_map(|profiles| profiles.as_table().unwrap().values());
    let overrides = settings.filter_map(|profile| profile.get("package")?.as_table());
    let named: BTreeSet<_> = overrides.flat_map(Table::keys).map(String::as_str).collect();
    assert_eq!(&named - &packages, BTreeSet::from(["*"]), "the profiles name these packages");
}

#[test]
fn the_sources_compile_with_the_shared_build() {
    let mut batch = Batch::new();
    let mut variables = Vec::new();
    for name in fixture::unpack(batch.folder()) {
        let project = batch.folder().join(&name);
        let mut programs = files_below(&project, "rs").unwrap();
        let library = project.join("src/lib.rs");
        programs.retain(|file| *file != library);
        let import = format!("use {} as mine;", batch.add_library(&library));
        for program in programs {
            batch.add_program(&program, &import);
        }
        // Cargo tells a project's tests where its program is.
        variables.push((format!("CARGO_BIN_EXE_{name}"), name));
    }
    batch.assert_compiles(&variables);
}

/// The shared build has more features than the projects ask for, so only this test notices an item
/// that has moved behind one of those.
#[test]
#[ignore = "slow"]
fn the_projects_of_all_templates_compile() {
    let folder = tempfile::tempdir().unwrap();
    unpack_workspace(folder.path());
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(&folder).env("CARGO_TARGET_DIR", NOW.target().join("documented/build"));
    cargo.args(["check", "--all-features", "--all-targets", "--keep-going"]);
    run(cargo.arg("--message-format=short"));
}
