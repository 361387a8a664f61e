//! Compares the lists of projects with the files and the code that each project needs of its own.

use crate::{TEMPLATES, python_names};
use std::collections::BTreeSet;
use std::fs;

type Names = BTreeSet<String>;

fn read(path: &str) -> String {
    fs::read_to_string(shell::code_folder().join(path)).unwrap_or_default()
}

/// Returns each `NAME` for which the file at this path exists.
fn files(path: &str) -> Names {
    let folder = shell::code_folder().join(path.split_once("NAME").unwrap().0);
    let entries = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let names = entries.map(|it| it.file_stem().unwrap().display().to_string());
    names.filter(|name| shell::code_folder().join(path.replace("NAME", name)).is_file()).collect()
}

/// Returns each `NAME` for which the file contains this text, apart from white space.
fn entries(path: &str, text: &str) -> Names {
    let [file, text] = [&read(path), text].map(|it| it.replace(char::is_whitespace, ""));
    let (before, after) = text.split_once("NAME").unwrap();
    let starts = file.match_indices(before).map(|(at, _)| &file[at + before.len()..]);
    let names = starts.filter_map(|rest| Some(rest.split_once(after)?.0));
    let is_name = |name: &&str| name.chars().all(|c| c.is_alphanumeric() || "-_".contains(c));
    names.filter(is_name).map(String::from).collect()
}

#[test]
fn every_project_has_its_parts_and_none_is_left_over() {
    let rust: Names = TEMPLATES.iter().map(|it| it.name.into()).collect();
    let python: Names = python_names().into_iter().map(String::from).collect();
    let mut wrong = Vec::new();
    let mut compare = |wanted: &Names, found: Names, part: &str| {
        for name in wanted ^ &found {
            let state = if wanted.contains(&name) { "missing" } else { "left over" };
            wrong.push(format!("{state}: {}", part.replace("NAME", &name)));
        }
    };
    compare(&python, &python & &rust, "NAME in TEMPLATES");
    for (wanted, path) in [
        (&rust, "grader/templates/about/NAME.md"),
        (&rust, "grader/templates/guarantees/NAME.md"),
        (&python, "python/projects/NAME/starter.py"),
        (&python, "python/projects/NAME/solution.py"),
        (&python, "python/projects/NAME/wording.txt"),
    ] {
        compare(wanted, files(path), path);
    }
    for (path, text) in [
        ("python/bridge/src/projects.rs", "(\"NAME\", |"),
        ("python/distsys/services.py", "_project = \"NAME\""),
        ("python/tests/test_projects.py", "\"NAME\": {"),
    ] {
        compare(&python, entries(path, text), &format!("`{text}` in {path}"));
    }
    // The folder has other pages, too, and an owner may add more.
    let (page, editor) = ("../src/python/NAME.md", "<div class=\"python-project\"></div>");
    let (pages, others): (Names, Names) =
        files(page).into_iter().partition(|it| read(&page.replace("NAME", it)).contains(editor));
    compare(&python, pages, &format!("{page} with `{editor}`"));
    let listed = &entries("../src/SUMMARY.md", "(python/NAME.md)") - &(&others - &python);
    compare(&python, listed, "python/NAME.md in ../src/SUMMARY.md");
    assert!(
        wrong.is_empty(),
        "see \"Adding a project\" in grader/README.md:\n{}",
        wrong.join("\n")
    );
}
