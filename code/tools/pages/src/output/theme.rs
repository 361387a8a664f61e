//! The head of every page: the link previews, and what an owner has in the folder `theme`.
//!
//! A preprocessor cannot change the head. But mdBook reads its theme after the preprocessors have run, so this step
//! writes the theme's template for the head.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use front::project::{Project, clean, list_files};
use notes::problem::Problem;
use serde_json::Value;
use shell::update;
use stamp::sha256;

use crate::paths::HEAD;
use crate::steps::Files;

/// The theme that book.toml names.
const THEME: &str = "code/web/theme";
/// The owner's folder.
pub const OWN: &str = "theme";
const OWN_HEAD: &str = "theme/head.hbs";
const OWN_STYLE: &str = "theme/style.css";

/// mdBook puts the template before its style sheets. The script moves the link behind them, so that the owner's rules win.
const STYLE_LINK: &str = "<link rel=\"stylesheet\" href=\"{{ path_to_root }}bundles/own-style.css\">\n\
    <script>document.documentElement.append(document.currentScript.previousElementSibling)</script>\n";

/// Writes the template, which begins with `head`, and adds the owner's style sheet to `files`. Returns warnings about
/// the owner's files. `html` is `[output.html]` of book.toml.
pub(crate) fn write(
    project: &Project,
    html: &Value,
    mut head: String,
    files: &mut Files,
) -> Result<Vec<Problem>> {
    if !is_path(&html["theme"], THEME) {
        return Ok(Vec::new());
    }
    let mut warnings = Vec::new();
    for name in own_files(project, html) {
        let read = || fs::read_to_string(project.root().join(&name)).with_context(|| name.clone());
        if name == OWN_HEAD {
            head += &read()?;
        } else if name == OWN_STYLE {
            files.insert("own-style.css".into(), read()?.into_bytes());
            head += STYLE_LINK;
        } else {
            let what = format!(
                "this file is not used: put CSS into {OWN_STYLE}, a replacement for a file of mdBook into {THEME}, \
                 and other files below src/, with their paths in `also-publish` of book.toml"
            );
            warnings.push(Problem::new(&name, what));
        }
    }
    let path = project.root().join(HEAD);
    if !path.exists() || fs::read_to_string(&path).is_ok_and(|old| is_generated(&old)) {
        update(&path, signed(&head)).context(HEAD)?;
    } else {
        let what = format!(
            "this file has your text, so the link previews and the folder {OWN} are not added to it, and git ignores \
             it: move your lines to {OWN_HEAD}, and delete it"
        );
        warnings.push(Problem::new(HEAD, what));
    }
    Ok(warnings)
}

fn is_path(value: &Value, path: &str) -> bool {
    value.as_str().is_some_and(|it| clean(it.as_ref()) == Path::new(path))
}

/// Returns the files in the owner's folder, except those that book.toml loads.
fn own_files(project: &Project, html: &Value) -> Vec<String> {
    let mut files = Vec::new();
    list_files(&project.root().join(OWN), &mut files);
    files.sort();
    let lists = ["additional-css", "additional-js"].map(|key| html[key].as_array());
    let is_loaded = |name: &str| lists.into_iter().flatten().flatten().any(|it| is_path(it, name));
    files.iter().map(|(file, ..)| project.name_of(file)).filter(|name| !is_loaded(name)).collect()
}

/// Puts a comment with a checksum before a template.
fn signed(text: &str) -> String {
    let checksum = sha256(text, 64);
    format!("{{{{! Generated. Your own lines belong in /{OWN_HEAD}. {checksum} }}}}\n{text}")
}

/// Returns whether a template is as a build has left it.
fn is_generated(text: &str) -> bool {
    if let Some((_, rest)) = text.split_once('\n').filter(|_| text.starts_with("{{!")) {
        return signed(rest) == text;
    }
    // Releases up to 041ab92d wrote no checksum, and only these lines.
    let tags = ["type", "site_name", "title", "description", "url"]
        .map(|name| format!("<meta property=\"og:{name}\""));
    let others = ["<meta name=\"twitter:card\"", "{{#with (lookup {", "{{#if (", "{{/"];
    let is_known = |line: &str| {
        let mut starts = tags.iter().map(String::as_str).chain(others);
        starts.any(|it| line.starts_with(it)) || line.ends_with("/preview.png\">")
    };
    let has_pages = text.contains("(or (eq path ") || text.contains("(lookup {");
    has_pages && text.ends_with("}}\n") && text.lines().all(is_known)
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;
    use serde_json::json;

    use super::*;

    /// Returns the template after a build, the files that get a warning, and those that the pages load.
    fn built(files: &[(&str, &str)]) -> (String, Vec<String>, Files) {
        let (fixture, mut loaded) = (Fixture::new(files), Files::new());
        let html = json!({ "theme": THEME, "additional-js": ["./theme/listed.js"] });
        let warnings = write(fixture.project(), &html, "new\n".into(), &mut loaded).unwrap();
        let template = fs::read_to_string(fixture.project().root().join(HEAD)).unwrap();
        (template, warnings.into_iter().map(|it| it.file).collect(), loaded)
    }

    #[test]
    fn a_template_is_replaced_only_if_it_is_as_a_build_has_left_it() {
        let mine = "<meta name=\"author\" content=\"Me\">\n";
        let oldest = "{{#if (or (eq path \"a.md\"))}}\n<meta property=\"og:title\" content=\"A\">\n{{/if}}\n";
        let unsigned = crate::output::previews::template(&[], Some("https://example.org"));
        for old in [oldest.to_owned(), signed("old\n"), unsigned] {
            assert_eq!(built(&[(HEAD, &old)]).0, signed("new\n"));
            for edited in [mine.to_owned(), format!("{old}{mine}"), format!("{mine}{old}")] {
                let (template, warned, _) = built(&[(HEAD, &edited)]);
                assert_eq!((template, warned), (edited, vec![HEAD.to_owned()]));
            }
        }
    }

    #[test]
    fn each_file_of_an_owner_s_theme_is_used_or_gets_a_warning() {
        let names = [OWN_HEAD, OWN_STYLE, "theme/listed.js", "theme/css/chrome.css"];
        let (template, warned, loaded) = built(&names.map(|name| (name, name)));
        assert!(template.ends_with(&format!("new\n{OWN_HEAD}{STYLE_LINK}")), "{template}");
        assert_eq!(loaded["own-style.css"], OWN_STYLE.as_bytes());
        assert_eq!(warned, ["theme/css/chrome.css"]);
    }
}
