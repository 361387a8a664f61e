//! Runs the examples of the API documentation as an outside crate would paste them: only their visible lines, in a function
//! that returns nothing, and with no crate but `distsys`. Rustdoc would also offer them the crates of their package.

use anyhow::{Result, ensure};
use checks::Report;
use front::project::Project;
use notes::page::sources_below;
use snippets::externs::Externs;
use std::fs;
use std::process::Command;

pub(crate) fn check(project: &Project, externs: &Externs) -> Result<Report> {
    let mut tests = String::new();
    for file in sources_below(&project.code().join("src"))? {
        let name = project.name_of(&file).replace(|c: char| !c.is_ascii_alphanumeric(), "_");
        for (number, example) in (1..).zip(examples(&shell::read_text(&file)?)) {
            tests += &format!("#[test]\nfn {name}_{number}() {{\n{example}}}\n");
        }
    }
    ensure!(!tests.is_empty(), "the documentation has no examples");
    let source = project.target().join("api_examples.rs");
    let program = source.with_extension("exe");
    // The shared build lacks the feature `check`, which would only export this crate.
    fs::write(&source, tests.replace("distsys::check::", "model_checker::"))?;
    let mut arguments = externs.arguments();
    let is_offered = |argument: &str| {
        ["--extern=distsys=", "--extern=model_checker="]
            .iter()
            .any(|start| argument.starts_with(start))
    };
    arguments.retain(|it| !it.starts_with("--extern=") || is_offered(it));
    shell::output_of(
        Project::rustc()
            .arg(&source)
            .args(["--edition=2024", "--test", "-o"])
            .arg(&program)
            .args(arguments),
    )?;
    Ok(Report::of(&Command::new(program).output()?))
}

/// Returns the visible lines of each block of Rust in the documentation of a file.
fn examples(text: &str) -> Vec<String> {
    let comments = text
        .lines()
        .map(str::trim_start)
        .filter_map(|it| it.strip_prefix("//!").or(it.strip_prefix("///")));
    let visible: String = comments
        .map(str::trim)
        .filter(|it| !it.starts_with("# "))
        .flat_map(|it| [it, "\n"])
        .collect();
    let blocks = visible.split("```").skip(1).step_by(2).filter_map(|it| it.split_once('\n'));
    blocks
        .filter(|(language, _)| ["", "rust"].contains(language))
        .map(|(_, code)| code.to_owned())
        .collect()
}

#[test]
fn hidden_lines_and_other_languages_are_left_out() {
    let text = "//! ```\n//! # use inner::A;\n//! a();\n//! ```\n/// ```json\n/// {}\n/// ```\n  /// ```rust\n  /// b();\n  /// ```";
    assert_eq!(examples(text), ["a();\n", "b();\n"]);
}
