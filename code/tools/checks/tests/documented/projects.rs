//! The projects that `cargo book new` made in the release.

use super::*;

/// The folder with a project of each template.
pub(super) static PROJECTS: LazyLock<PathBuf> = LazyLock::new(|| {
    let folder = emptied(RELEASE.root().with_extension("projects"));
    for guarantees in fs::read_dir(RELEASE.code().join("grader/templates/guarantees")).unwrap() {
        let path = guarantees.unwrap().path();
        let name = path.file_stem().unwrap();
        let mut cargo = Command::new(env!("CARGO"));
        cargo.current_dir(RELEASE.root()).env("CARGO_TARGET_DIR", RELEASE.code().join("target"));
        run(cargo.args(["book", "new"]).arg(name).arg(folder.join(name)));
    }
    folder
});

/// Points a project at today's crates, and returns the profiles that it gives up to join a workspace.
fn adopt(project: &Path) -> toml::Value {
    let path = project.join("Cargo.toml");
    let mut manifest: toml::Table = fs::read_to_string(&path).unwrap().parse().unwrap();
    for (_, dependency) in manifest["dependencies"].as_table_mut().unwrap() {
        let Some(folder) = dependency.get_mut("path") else { continue };
        let below = Path::new(folder.as_str().unwrap()).strip_prefix(RELEASE.root()).unwrap();
        *folder = NOW.root().join(below).to_str().unwrap().into();
    }
    manifest.remove("workspace");
    let profiles = manifest.remove("profile").unwrap();
    fs::write(path, manifest.to_string()).unwrap();
    profiles
}

#[needs::tools(releases)]
#[test]
fn the_projects_of_all_templates_compile() {
    let projects = fs::read_dir(&*PROJECTS).unwrap().map(|entry| entry.unwrap().path());
    let projects: Vec<_> = projects.collect();
    assert!(projects.len() >= 23, "{projects:?}");
    // In one workspace, they share one build of the library.
    let mut profiles: Vec<_> = projects.iter().map(|project| adopt(project)).collect();
    let members: Vec<_> = projects.iter().map(|it| it.file_name().unwrap().to_str()).collect();
    let workspace = serde_json::json!({
        "workspace": { "members": members, "resolver": "3" },
        "profile": profiles.pop(),
    });
    fs::write(PROJECTS.join("Cargo.toml"), toml::to_string(&workspace).unwrap()).unwrap();
    fs::copy(NOW.code().join("Cargo.lock"), PROJECTS.join("Cargo.lock")).unwrap();

    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(&*PROJECTS).env("CARGO_TARGET_DIR", NOW.target().join("documented/build"));
    cargo.args(["check", "--all-features", "--all-targets", "--keep-going"]);
    let said = run(cargo.arg("--message-format=short"));
    // Cargo only warns of a profile for an unknown crate, but grading would become slow.
    assert!(!said.contains("did not match any packages"), "{said}");
}
