//! What a page gets for a program: a button, and the files that `src/edit` loads when the reader presses it.

use anyhow::Result;
use notes::hash::sha256;
use serde_json::json;

use super::{Editor, Program};
use crate::run_buttons::{Breadth, Button, Buttons};

/// The replacement of a directive.
#[derive(Default)]
pub struct Widget {
    /// One line of HTML.
    pub html: String,
    /// The names and texts of the files in `src/bundles`: the program, and then its bundle.
    pub files: Vec<(String, String)>,
}

/// Returns the widget of a program on the page with this name. It is empty if the program shows a hidden solution.
pub fn widget(
    editor: &Editor,
    program: &Program,
    page: &str,
    buttons: &Buttons<'_>,
) -> Result<Widget> {
    if program.files.iter().any(|file| buttons.is_secret(&file.path)) {
        return Ok(Widget::default());
    }
    let Button { words, bundle, recorded } = buttons.of(page, &program.joined(), Breadth::Types)?;
    let files = program
        .files
        .iter()
        .map(|it| json!({ "tab": it.tab, "module": it.module, "text": it.text }));
    let data = json!({
        "main": editor.main,
        "files": Vec::from_iter(files),
        "tab": editor.tab,
        "words": words,
        "recorded": recorded.map(|(_, output)| output),
        "isSlow": editor.is_slow,
        "isExercise": editor.starter.is_some(),
    });
    let name = sha256(data.to_string(), 16);
    let script = format!("((window.notebook ??= {{}}).programs ??= {{}})[\"{name}\"] = {data};\n");
    let label = if editor.starter.is_some() { "Solve it in Rust" } else { "Edit and run" };
    let open = if editor.is_open { " data-open" } else { "" };
    let main = editor.main.replace('&', "&amp;").replace('"', "&quot;");
    let draft =
        editor.starter.as_ref().map(|_| format!(" data-draft=\"{main}\"")).unwrap_or_default();
    // It begins with a comment, so that Markdown ends the block with this line.
    let html = format!(
        "<!-- editor --><div class=\"program editable-program\" data-source=\"{name}\"{open}{draft}>\
         <button type=\"button\" aria-expanded=\"false\" aria-label=\"{label}\"></button></div>"
    );
    Ok(Widget { html, files: [(format!("{name}.js"), script)].into_iter().chain(bundle).collect() })
}
