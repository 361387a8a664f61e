//! Projects whose notebook has moved to another folder.

use front::project::Project;
use std::fs;
use std::path::Path;

/// Corrects the path of the notebook in a project's Cargo.toml if the notebook has moved, and
/// reports it.
pub(crate) fn find_notebook_again(project: &Project, folder: &Path) -> Result<(), String> {
    let path = folder.join("Cargo.toml");
    let told = |error| format!("{}: {error}", path.display());
    let text = fs::read_to_string(&path).map_err(told)?;
    let code = project.code().display().to_string();
    let is_there = |old: &str| folder.join(old).join("Cargo.toml").is_file();
    let Some(mended) = mended(&text, &code, is_there) else { return Ok(()) };
    fs::write(&path, mended).map_err(told)?;
    eprintln!("The notebook has moved: {} says now that it is in {code}.", path.display());
    Ok(())
}

/// Returns the text of a Cargo.toml in which `code` replaces the old path of the notebook, or
/// `None` if the old path still exists.
fn mended(text: &str, code: &str, is_there: impl Fn(&str) -> bool) -> Option<String> {
    let (_, rest) = text.split_once("\ndistsys = { path = \"")?;
    let (old, _) = rest.split_once('"')?;
    if old.is_empty() || is_there(&old.replace("\\\\", "\\")) {
        return None;
    }
    // Other crates are in folders below the old path, so the closing quotation mark must stay.
    let code = format!("{code:?}");
    let code = &code[..code.len() - 1];
    Some(text.replace(&format!("path = \"{old}"), &format!("path = {code}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    const OLD: &str = "[dependencies]\ndistsys = { path = \"/old/code\" }\ngrader = { path = \"/old/code/grader\" }\n\n\
                       [[bin]]\npath = \"src/main.rs\"\n";

    #[test]
    fn the_new_folder_is_named_only_if_the_old_one_is_gone() {
        let new = OLD.replace("/old/code", "/new \\\"one\\\"/code");
        assert_eq!(mended(OLD, "/new \"one\"/code", |_| false), Some(new));
        assert_eq!(mended(OLD, "/new/code", |old| old == "/old/code"), None);
        assert_eq!(mended("\ndistsys = { git = \"/old\" }", "/new/code", |_| false), None);
    }
}
