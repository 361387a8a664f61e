//! The tool as people and mdBook start it.

use crate::tool;
use std::io::Write as _;
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};

/// Returns the tool's answer to mdBook.
fn preprocess(input: &str) -> Output {
    let mut tool = Command::new(&*tool::TOOL)
        .arg("preprocess")
        .env("DISTSYS_SOLUTIONS", "hidden")
        .env("DISTSYS_SEED", "23")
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
fn a_page_is_prepared_for_its_readers() {
    let chapter = |content: &str| json!({ "Chapter": { "content": content, "source_path": "a.md", "sub_items": [] } });
    let snippet = "```rust\nprintln!(\"{}\", {{seed}});\n```\n";
    let solution = "<details class=\"solution\">secret</details>\n";
    let book = json!({ "items": [chapter(snippet), chapter(solution), "Separator"] });
    // As under `cargo book`, because the real pages may have files that only their solutions use.
    let config = json!({ "preprocessor": { "notebook": { "removes-files": true } } });
    let output = preprocess(&json!([{ "renderer": "html", "config": config }, book]).to_string());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let book: Value = serde_json::from_slice(&output.stdout).expect("JSON and nothing else");
    let first = book["items"][0]["Chapter"]["content"].as_str().expect("a page");
    assert!(first.starts_with("```rust\nprintln!(\"{}\", 23);\n```\n"), "{first}");
    assert!(first.contains("<script>"), "its Run button needs a script");
    assert_eq!(book["items"][1]["Chapter"]["content"], "<div hidden></div>\n");
    assert_eq!(book["items"][2], "Separator");
}

#[test]
fn a_picture_that_cannot_be_drawn_stops_a_copy_with_hidden_solutions() {
    for content in ["{{#run}}\n", "```spacetime\nB receives m\n```\n"] {
        let chapter = json!({ "content": content, "source_path": "a.md", "sub_items": [] });
        let config = json!({ "preprocessor": { "notebook": { "removes-files": true } } });
        let input = json!([{ "renderer": "html", "config": config }, { "items": [{ "Chapter": chapter }] }]);
        let output = preprocess(&input.to_string());
        assert!(!output.status.success() && output.stdout.is_empty());
        assert!(String::from_utf8_lossy(&output.stderr).contains("a picture cannot be drawn"));
    }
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
