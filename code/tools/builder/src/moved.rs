//! Projects whose notebook has moved to another folder.

use anyhow::{Context, Result};
use front::project::Project;
use scaffold::folders::absolute;
use scaffold::new::log;
use std::fs;
use std::path::Path;
use toml_edit::visit_mut::{self, VisitMut};
use toml_edit::{DocumentMut, Item, KeyMut, Value};

/// Corrects the path of the notebook in a project's Cargo.toml if either has moved, and
/// reports it. In the log, an absolute path is wrong too, because no clone has it.
pub(crate) fn fix_notebook_path(project: &Project, folder: &Path) -> Result<()> {
    let path = folder.join("Cargo.toml");
    let name = || path.display().to_string();
    let text = fs::read_to_string(&path).with_context(name)?;
    let folder = absolute(folder)?;
    let code = log::path_to_code(project, &folder);
    let exists = |old: &str| {
        folder.join(old).join("Cargo.toml").is_file()
            && !(log::contains(project, &folder) && Path::new(old).has_root())
    };
    let Some(fixed) = with_new_path(&text, &code, exists) else { return Ok(()) };
    shell::replace(&path, fixed).with_context(name)?;
    eprintln!("The notebook has moved: {} says now that it is in {code}.", path.display());
    Ok(())
}

/// Returns the text of a Cargo.toml in which `code` replaces the old path of the notebook, or
/// `None` if the old path still exists. It leaves the report of an invalid manifest to cargo.
fn with_new_path(text: &str, code: &str, exists: impl Fn(&str) -> bool) -> Option<String> {
    let mut manifest: DocumentMut = text.parse().ok()?;
    let old = manifest.get("dependencies")?.get("distsys")?.get("path")?.as_str()?.to_owned();
    if old.is_empty() || exists(&old) {
        return None;
    }
    NewPath { old: old.trim_end_matches(['/', '\\']), new: code }.visit_document_mut(&mut manifest);
    Some(saved_like(text, &manifest))
}

/// Returns a manifest with the line ends and the byte order mark of `text`, which `toml_edit` does not keep.
pub(crate) fn saved_like(text: &str, manifest: &DocumentMut) -> String {
    let mut fixed = manifest.to_string();
    if text.contains("\r\n") {
        fixed = fixed.replace("\r\n", "\n").replace('\n', "\r\n");
    }
    let mark = if text.starts_with('\u{feff}') { "\u{feff}" } else { "" };
    format!("{mark}{}", shell::without_mark(&fixed))
}

/// Replaces the folder `old` in every `path` that leads to it or below it.
struct NewPath<'a> {
    old: &'a str,
    new: &'a str,
}

impl VisitMut for NewPath<'_> {
    fn visit_table_like_kv_mut(&mut self, key: KeyMut<'_>, item: &mut Item) {
        if key.get() == "path"
            && let Some(value) = item.as_value_mut()
            && let Some(below) = value.as_str().and_then(|path| path.strip_prefix(self.old))
            && (below.is_empty() || below.starts_with(['/', '\\']))
        {
            let mut path = Value::from(format!("{}{below}", self.new));
            *path.decor_mut() = value.decor().clone();
            *value = path;
        }
        visit_mut::visit_table_like_kv_mut(self, key, item);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OLD: &str = "[dependencies]\ndistsys = { path = \"/old/code\" }\ngrader = { path = \"/old/code/grader\" }\n\n\
                       [[bin]]\npath = \"src/main.rs\"\n\n[dependencies.zoo]\npath = \"/old/code/zoo\"\n";

    #[test]
    fn the_new_folder_is_named_only_if_the_old_one_is_gone() {
        assert_eq!(with_new_path(OLD, "/new", |_| false), Some(OLD.replace("/old/code", "/new")));
        assert_eq!(with_new_path(OLD, "/new/code", |old| old == "/old/code"), None);
        let git = "[dependencies]\ndistsys = { git = \"/old\" }";
        assert_eq!(with_new_path(git, "/new/code", |_| false), None);
    }

    #[test]
    fn a_project_that_has_moved_into_the_log_gets_relative_paths() {
        let root = tempfile::tempdir().unwrap();
        let project = Project::at(root.path());
        let folder = project.src().join("mine");
        let manifest =
            OLD.replace("/old/code", &project.code().display().to_string().replace('\\', "/"));
        for folder in [&folder, &project.code()] {
            fs::create_dir_all(folder).unwrap();
            fs::write(folder.join("Cargo.toml"), &manifest).unwrap();
        }
        fix_notebook_path(&project, &folder).unwrap();
        let fixed = fs::read_to_string(folder.join("Cargo.toml")).unwrap();
        assert_eq!(fixed, OLD.replace("/old/code", "../../code"));
    }

    #[test]
    fn any_folder_can_be_named() {
        let folder = r#"C:\it's "new"\code"#;
        let fixed: DocumentMut = with_new_path(OLD, folder, |_| false).unwrap().parse().unwrap();
        assert_eq!(fixed["dependencies"]["distsys"]["path"].as_str(), Some(folder));
    }

    #[test]
    fn comments_layout_and_other_paths_stay() {
        let manifest = |code: &str| {
            format!(
                "[dependencies] # Mine.\n# Was: path = \"/old/code\"\nother.path = '/old/code-2'\n\n\
                 [dependencies.distsys]\n  features=[ 'raft' ]\n  path  =  \"{code}\" # Here.\n"
            )
        };
        let as_on_windows = |text: String| format!("\u{feff}{}", text.replace('\n', "\r\n"));
        for saved in [|text| text, as_on_windows] {
            let fixed = with_new_path(&saved(manifest("/old/code")), "/new", |_| false);
            assert_eq!(fixed, Some(saved(manifest("/new"))));
        }
    }
}
