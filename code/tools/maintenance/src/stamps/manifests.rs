//! The parts of manifests and of the lock file on which a compiled module depends.

use toml::{Table, Value};

/// The tables of a manifest that only tests, benchmarks, lints and the choice of packages read.
const UNUSED: [&str; 6] =
    ["bench", "default-members", "dev-dependencies", "lints", "members", "test"];

/// The profiles with which no module is compiled.
const OTHER_PROFILES: [&str; 5] = ["bench", "dev", "front", "mutants", "quick"];

/// The packages in a module, each as `name@version`.
pub(super) struct Packages<'a>(pub(super) Vec<&'a str>);

impl Packages<'_> {
    fn versions_of(&self, name: &str) -> Vec<&str> {
        self.0.iter().filter_map(|it| it.strip_prefix(name)?.strip_prefix('@')).collect()
    }

    /// Removes all from a manifest that cannot change the module.
    pub(super) fn trim(&self, manifest: &mut Table) {
        manifest.retain(|key, _| !UNUSED.contains(&key));
        // The examples beside the workspace are the exercises.
        if manifest.contains_key("workspace") {
            manifest.remove("example");
        }
        if let Some(Value::Table(profiles)) = manifest.get_mut("profile") {
            profiles.retain(|name, _| !OTHER_PROFILES.contains(&name));
        }
        if let Some(Value::Table(workspace)) = manifest.get_mut("workspace") {
            self.trim(workspace);
            if let Some(Value::Table(dependencies)) = workspace.get_mut("dependencies") {
                dependencies.retain(|name, _| !self.versions_of(name).is_empty());
            }
        }
    }

    /// Describes a package as the lock file has it: its checksum, and the versions of its dependencies in the module.
    pub(super) fn locked(&self, lock: &Table, package: &str) -> Option<String> {
        let (name, version) = package.split_once('@')?;
        let has = |entry: &Value, key, text| entry.get(key).and_then(Value::as_str) == Some(text);
        let entries = lock.get("package")?.as_array()?;
        let entry =
            entries.iter().find(|it| has(it, "name", name) && has(it, "version", version))?;
        // The lock file names the version of a dependency only if it has several.
        let with_version = |dependency: &Value| {
            let mut words = dependency.as_str()?.split(' ');
            let name = words.next()?;
            let compiled = *self.versions_of(name).first()?;
            Some(format!("{name}@{}", words.next().unwrap_or(compiled)))
        };
        let dependencies =
            entry.get("dependencies").and_then(Value::as_array).into_iter().flatten();
        let checksum = entry.get("checksum").and_then(Value::as_str).unwrap_or_default();
        Some(format!(
            "{checksum} {}",
            dependencies.filter_map(with_version).collect::<Vec<_>>().join(" ")
        ))
    }
}
