//! What a page gets for a program: a button, and the files that `code/web/edit` loads when the reader presses it.

use anyhow::Result;
use serde_json::{Value, json};
use stamp::sha256;

use super::listings::{ShownLines, origins};
use super::{Editor, Program};
use crate::playground::LOCAL_ONLY;
use crate::run_buttons::{Breadth, Button, Buttons};

/// The end of the tab *Types*, for readers who know little Rust.
const COLLECTIONS: &str = include_str!("collections.txt");

/// The replacement of a directive.
#[derive(Default)]
pub struct Widget {
    /// One line of HTML.
    pub html: String,
    /// The names and texts of the files in the site's folder `bundles`: the program, its bundle, and those for its judge.
    pub files: Vec<(String, String)>,
    /// The name under which the program's script stores it.
    pub name: String,
    /// The files whose listings open this editor. An exercise has none, because its drafts are its own.
    pub shown: Vec<ShownLines>,
}

cache::kept!(Widget { html, files, name, shown });

/// What a published page needs to judge a program by itself.
#[derive(Default)]
pub struct PageJudge {
    /// A `JudgeInPage` of `code/web/edit/page-judge.js`, or `null` if the program has only its quick runs there.
    pub data: Value,
    /// The names and texts of further files in the site's folder `bundles`.
    pub files: Vec<(String, String)>,
}

/// Returns the widget of a program on the page with this name. It is empty if the program shows a hidden solution.
pub fn widget(
    editor: &Editor,
    program: &Program,
    page: &str,
    buttons: &Buttons<'_>,
    judge: PageJudge,
) -> Result<Widget> {
    if program.files.iter().any(|file| buttons.is_secret(&file.path)) {
        return Ok(Widget::default());
    }
    let Button { mut words, mut bundle, recorded } =
        buttons.of(page, &program.joined(), Breadth::Types)?;
    if editor.is_local {
        (words, bundle) = (LOCAL_ONLY.into(), None);
    }
    let files = program
        .files
        .iter()
        .map(|it| json!({ "path": it.path, "tab": it.tab, "module": it.module, "text": it.text }));
    let starter = editor.starter.as_ref().and(program.files.get(1));
    let types = starter.and_then(|file| buttons.declarations(&with_quoted_types(&file.text)));
    let data = json!({
        "main": editor.main,
        "files": files.collect::<Vec<_>>(),
        "tab": editor.tab,
        "words": words,
        "recorded": recorded.map(|(_, output)| output),
        "judge": judge.data,
        "isSlow": editor.is_slow,
        "isExercise": editor.starter.is_some(),
        "types": types.map(|of_library| of_library + COLLECTIONS),
    });
    let name = sha256(data.to_string(), 16);
    let script = format!("((window.notebook ??= {{}}).programs ??= {{}})[\"{name}\"] = {data};\n");
    let listed = program.files.iter().filter(|_| starter.is_none());
    let shown = listed
        .map(|it| ShownLines { path: it.path.clone(), origins: origins(&it.source, &it.text) });
    Ok(Widget {
        html: html(editor, program, &name),
        files: [(format!("{name}.js"), script)]
            .into_iter()
            .chain(bundle)
            .chain(judge.files)
            .collect(),
        shown: shown.collect(),
        name,
    })
}

/// Adds to a starter the types that its comments name in backticks, because the reader will need these too.
fn with_quoted_types(starter: &str) -> String {
    let is_type =
        |it: &&str| it.starts_with(char::is_uppercase) && it.chars().all(char::is_alphanumeric);
    let types: Vec<_> = starter.split('`').filter(is_type).collect();
    format!("{starter}type Quoted = ({});", types.join(", "))
}

/// Returns the button. Its box names the files, so that `open.js` finds their drafts without loading the program.
fn html(editor: &Editor, program: &Program, name: &str) -> String {
    let (label, attribute, paths) = if editor.starter.is_some() {
        ("Solve it in Rust", "data-draft", vec![&*editor.main])
    } else {
        ("Edit and run", "data-paths", program.files.iter().map(|it| &*it.path).collect())
    };
    let paths = notes::html::escaped(&paths.join("|"));
    let open = if editor.is_open { " data-open" } else { "" };
    // It begins with a comment, so that Markdown ends the block with this line.
    format!(
        "<!-- editor --><div class=\"program editable-program\" data-source=\"{name}\"{open} {attribute}=\"{paths}\">\
         <button type=\"button\" aria-expanded=\"false\" aria-label=\"{label}\"></button></div>"
    )
}
