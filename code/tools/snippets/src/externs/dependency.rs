//! The dependencies of `distsys` and of the owner's crate that a snippet may name.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use front::owner;
use front::project::Project;
use serde_json::Value;

/// Returns the packages of the workspace, as `cargo metadata` describes them.
pub(crate) fn packages(project: &Project) -> Result<Vec<Value>> {
    let output = project.cargo("metadata").args(["--no-deps", "--format-version=1"]).output();
    let output = output.context("cannot start cargo")?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr).trim());
    let mut metadata: Value = serde_json::from_slice(&output.stdout)?;
    Ok(serde_json::from_value(metadata["packages"].take())?)
}

/// An entry of the manifest.
pub(crate) struct Dependency {
    /// The name by which code knows it.
    pub(crate) name: String,
    package: String,
    /// The version that the manifest asks for, such as `^0.14.0`.
    requirement: String,
    /// Whether it comes from a registry, under this name.
    pub(crate) is_published: bool,
    /// Its folder, if the manifest gives a path.
    pub(crate) folder: Option<PathBuf>,
}

impl Dependency {
    /// Returns them all, apart from the crates in `code/src`, which `distsys` exports. The course's come last, because
    /// its snippets need its versions.
    pub(crate) fn all(project: &Project) -> Result<Vec<Self>> {
        let packages = packages(project)?;
        let list = |name| packages.iter().find(|it| it["name"] == name)?["dependencies"].as_array();
        let lists = [owner::CRATE, "distsys"].into_iter().filter_map(list);
        let is_exported =
            |path: &str| Path::new(path).parent().is_some_and(|it| it.ends_with("code/src"));
        let others = lists.flatten().filter(|it| !it["path"].as_str().is_some_and(is_exported));
        Ok(others.filter_map(Self::read).filter(|it| it.name != "distsys").collect())
    }

    fn read(entry: &Value) -> Option<Self> {
        let (package, alias) = (entry["name"].as_str()?, entry["rename"].as_str());
        let source = entry["source"].as_str().unwrap_or_default();
        Some(Self {
            name: alias.unwrap_or(package).replace('-', "_"),
            package: package.to_owned(),
            requirement: entry["req"].as_str()?.to_owned(),
            is_published: source.starts_with("registry+") && alias.is_none(),
            folder: entry["path"].as_str().map(PathBuf::from),
        })
    }

    /// Returns the numbers that all compatible versions begin with, such as `1` or `0.14`, if the manifest names them.
    pub(crate) fn series(&self) -> Option<String> {
        let numbers: Vec<_> =
            self.requirement.trim_start_matches(['^', '~', '=']).split('.').collect();
        let last = numbers.iter().position(|number| *number != "0")?;
        numbers[last].parse::<u64>().is_ok().then(|| numbers[..=last].join("."))
    }

    /// Returns the name by which code knows its library, which need not be that of the package: `md-5` has `md5`.
    pub(super) fn name_of(&self, artifact: &Value) -> String {
        let is_renamed = self.name != self.package.replace('-', "_");
        artifact["target"]["name"].as_str().filter(|_| !is_renamed).unwrap_or(&self.name).to_owned()
    }

    /// Finds its library among cargo's artifacts, which may have other versions of it.
    pub(super) fn find<'a>(&self, artifacts: &'a [Value]) -> Option<&'a Value> {
        let start = format!("{}@", self.package);
        let is_its =
            |artifact| super::package_of(artifact).is_some_and(|it| it.starts_with(&start));
        let wanted = self.requirement.trim_start_matches(['^', '~', '=']).split('.');
        let wanted: Vec<_> = wanted.filter_map(|number| number.parse::<u64>().ok()).collect();
        let libraries =
            artifacts.iter().filter(|it| is_its(it) && !super::library_files(it).is_empty());
        libraries.max_by_key(|artifact| {
            let version = super::version(artifact);
            (version.iter().zip(&wanted).take_while(|(a, b)| a == b).count(), version)
        })
    }
}
