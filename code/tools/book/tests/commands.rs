//! The tool as people and mdBook start it.

use crate::tool;
use std::io::Write as _;
use std::process::{Command, Output, Stdio};

use serde_json::json;

/// Returns the tool's answer to mdBook.
fn preprocess(input: &str) -> Output {
    let mut tool = Command::new(&*tool::TOOL)
        .arg("preprocess")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the tool starts");
    let mut stdin = tool.stdin.take().expect("the input is piped");
    stdin.write_all(input.as_bytes()).expect("the tool reads");
    drop(stdin);
    tool.wait_with_output().expect("the tool ends")
}

#[test]
fn whatever_is_not_a_book_is_refused() {
    let output = preprocess("no JSON");
    assert!(!output.status.success() && output.stdout.is_empty());
    assert!(String::from_utf8_lossy(&output.stderr).contains("sends a book as JSON"));
}

#[test]
fn an_old_mdbook_is_stopped_with_one_sentence() {
    let context = json!({ "renderer": "html", "mdbook_version": "0.4.52" });
    let book = json!({ "sections": [], "__non_exhaustive": null });
    let output = preprocess(&json!([context, book]).to_string());
    assert!(!output.status.success() && output.stdout.is_empty());
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(said.starts_with("error: mdBook 0.4.52 cannot") && said.lines().count() == 1, "{said}");
}
