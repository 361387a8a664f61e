//! mdBook's code editor, which is larger than most pages: it is loaded only when the reader comes to code to edit.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use notes::page::files_below;

/// The names of the editor's files. A hash follows each, except under `cargo book serve`.
const FILES: [&str; 5] = ["ace", "mode-rust", "editor", "theme-dawn", "theme-tomorrow_night"];

const LOADER: &str = include_str!("editor.js");

/// Removes the editor from all pages of a built book, and gives those with code to edit a script that loads it.
pub(crate) fn defer(book: &Path) -> Result<()> {
    for path in files_below(book, "html")? {
        let named = || path.display().to_string();
        let html = fs::read_to_string(&path).with_context(named)?;
        if let Some(html) = deferred(&html) {
            fs::write(&path, html).with_context(named)?;
        }
    }
    Ok(())
}

/// Returns the page without the editor's scripts, if it has them.
fn deferred(html: &str) -> Option<String> {
    // A script in the text is an owner's, whatever its name.
    let (text, foot) = html.split_at(html.rfind("</main>").unwrap_or(0));
    let files: Vec<_> = foot.lines().filter_map(file_of_editor).collect();
    if files.is_empty() {
        return None;
    }
    let loader = format!("<script data-files=\"{}\">\n{LOADER}</script>\n", files.join(" "));
    let mut loader = html.contains(" editable").then_some(loader.as_str());
    let kept = |line| if file_of_editor(line).is_some() { loader.take() } else { Some(line) };
    Some([text].into_iter().chain(foot.split_inclusive('\n').filter_map(kept)).collect())
}

/// Returns the address of the script in a line, if it is part of the editor.
fn file_of_editor(line: &str) -> Option<&str> {
    let (address, _) = line.trim_start().strip_prefix("<script src=\"")?.split_once('"')?;
    let file = address.trim_start_matches("../");
    let mut ends = FILES.iter().filter_map(|name| file.strip_prefix(name));
    ends.any(|end| end.starts_with(['-', '.'])).then_some(address)
}

#[cfg(test)]
mod tests {
    use super::deferred;

    #[test]
    fn only_a_page_with_code_to_edit_can_load_the_editor() {
        let scripts = "<script src=\"../ace-2a3c.js\"></script>\n  <script src=\"../book-609e.js\"></script>\n";
        let page = |class: &str| format!("<code class=\"language-rust{class}\">\n{scripts}");
        let rest = "<code class=\"language-rust\">\n  <script src=\"../book-609e.js\"></script>\n";
        assert_eq!(deferred(&page("")).as_deref(), Some(rest));
        let editable = deferred(&page(" editable")).unwrap();
        assert!(editable.contains("<script data-files=\"../ace-2a3c.js\">"), "{editable}");
        assert_eq!(deferred(&editable), None);
    }
}
