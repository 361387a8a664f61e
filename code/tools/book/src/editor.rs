//! mdBook's code editor, which is larger than most pages: it is loaded only where there is code to edit.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use notes::page::files_below;

/// The prefixes of the editor's file names.
const FILES: [&str; 5] = ["ace-", "mode-rust-", "editor-", "theme-dawn-", "theme-tomorrow_night-"];

/// Removes the editor from all pages of a built book that have no code to edit.
pub(crate) fn leave_out(book: &Path) -> Result<()> {
    for path in files_below(book, "html")? {
        let named = || path.display().to_string();
        let html = fs::read_to_string(&path).with_context(named)?;
        if let Some(html) = without(&html) {
            fs::write(&path, html).with_context(named)?;
        }
    }
    Ok(())
}

/// Returns the page without the editor, if it has one and does not need it.
fn without(html: &str) -> Option<String> {
    let is_editor = |line: &&str| {
        let address = line.trim_start().strip_prefix("<script src=\"").unwrap_or_default();
        let file = address.trim_start_matches("../");
        FILES.iter().any(|name| file.starts_with(name))
    };
    if html.contains(" editable") || !html.lines().any(|line| is_editor(&line)) {
        return None;
    }
    Some(html.split_inclusive('\n').filter(|line| !is_editor(line)).collect())
}

#[cfg(test)]
mod tests {
    use super::without;

    #[test]
    fn a_page_without_code_to_edit_loads_no_editor() {
        let scripts = "<script src=\"../ace-2a3c.js\"></script>\n  <script src=\"../book-609e.js\"></script>\n";
        let page = |class: &str| format!("<code class=\"language-rust{class}\">\n{scripts}");
        let rest = "<code class=\"language-rust\">\n  <script src=\"../book-609e.js\"></script>\n";
        assert_eq!(without(&page("")).as_deref(), Some(rest));
        assert_eq!(without(&page(" editable")), None);
        assert_eq!(without(rest), None);
    }
}
