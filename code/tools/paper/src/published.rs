//! Whether a copy with hidden solutions publishes anything of a solution.
//!
//! The check shares no code with the hiding. It builds the notebook with its solutions, and takes their texts from the
//! HTML that mdBook has rendered. Then it builds the notebook without them in the same folder, so that stale files would
//! show, and searches every file.

mod files;
mod included;
mod letters;
mod lines;
mod secrets;

use std::collections::BTreeMap;
use std::env;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, anyhow, bail};
use front::project::Project;
use notes::problem::Problem;

use crate::build;
use crate::paper::Chromium;
use secrets::Secrets;

/// The folder in which the check builds the notebook, below that of all build results.
pub const FOLDER: &str = "checked-solutions";
/// The hidden commands that are `cargo book build` and `cargo book pdf` for that folder.
pub const BUILD: &str = "build-for-the-check";
/// See [`BUILD`].
pub const PDF: &str = "pdf-for-the-check";
/// The same for `cargo book doc`.
pub const DOC: &str = "doc-for-the-check";

/// Returns why the PDFs cannot be checked on this machine, if they cannot.
pub fn without_pdfs() -> Option<String> {
    let reader = Command::new(files::PDF_READER).arg("-v").output();
    let no_reader = |_| "there is no pdftotext (on Debian: apt install poppler-utils)".to_owned();
    Chromium::find().err().map(|why| format!("{why:#}")).or(reader.err().map(no_reader))
}

/// Builds the notebook with and without solutions, and searches the second for the solutions of the first.
pub fn check(project: &Project, with_pdfs: bool) -> Result<Vec<Problem>> {
    let site = project.target().join(FOLDER);
    build(BUILD, "shown")?;
    let secrets = Secrets::of(project, &site)?;
    let said = build(if with_pdfs { PDF } else { BUILD }, "hidden")?;
    // The API documentation takes minutes to make, so it is searched only if the owner's site has it.
    if project.target().join(build::FOLDER).join("api").exists() {
        build(DOC, "hidden")?;
    } else {
        eprintln!(
            "note: the API documentation is not searched, because `cargo book doc` has not added it to the site"
        );
    }
    // Only the owner can judge the things that this build lists.
    let is_notice = |line: &&str| {
        ["warning: src", "note: ", "  src/", "  code/", "  and "]
            .iter()
            .any(|it| line.starts_with(it))
    };
    said.lines().filter(is_notice).for_each(|line| eprintln!("{line}"));
    if secrets.texts.is_empty() {
        bail!("no solution was found in the site that shows them, so none can be searched for");
    }
    leaks(&secrets, &site)
}

/// Builds the notebook in a process of its own, with the variable that a teacher sets. Returns its messages.
fn build(command: &str, solutions: &str) -> Result<String> {
    let lost = "cannot start the build";
    let mut tool = Command::new(env::current_exe().context(lost)?);
    tool.arg(command).env("DISTSYS_SOLUTIONS", solutions);
    let output = tool.output().context(lost)?;
    let said = String::from_utf8_lossy(&output.stderr);
    if output.status.success() {
        return Ok(said.into_owned());
    }
    Err(anyhow!("the notebook cannot be built with solutions {solutions}:\n{}", said.trim_end()))
}

/// Returns a problem for each file of the site, and each page whose solutions it gives away.
fn leaks(secrets: &Secrets, site: &Path) -> Result<Vec<Problem>> {
    let search = letters::Search::new(secrets.texts.iter().map(|text| text.letters.as_str()));
    let mut problems = Vec::new();
    for (name, bytes) in files::unpacked(site)? {
        for file in secrets.files.iter().filter(|file| file.bytes == bytes) {
            let what = format!("only a solution uses this file, but it is published as {name}");
            problems.push(Problem::new(&file.page, what));
        }
        let text = String::from_utf8_lossy(&bytes);
        if name.ends_with(".html") && secrets::has_solution(&text) {
            problems.push(Problem::new(&name, "is published with a solution's fold"));
        }
        problems.extend(secrets.included.leaks(&name, &text));
        let mut by_page: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for found in search.find_in(&text).into_iter().map(|found| &secrets.texts[found]) {
            by_page.entry(&found.page).or_default().push(&found.quotation);
        }
        problems.extend(by_page.into_iter().map(|(page, found)| {
            let (count, first) = (found.len(), found[0]);
            Problem::new(page, format!("{name} publishes {count} of its solutions' texts: {first}"))
        }));
    }
    Ok(problems)
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    const SHARED: &str = "<p>Both the lesson and the solution contain this long sentence.</p>";
    const SENTENCE: &str =
        "The receiver’s <em>counter</em> says which message &amp; packet comes next.";
    const TABLE: &str = "<table><tr><td>first message</td><td>[1, 0, 0]</td></tr>\
        <tr><td>second message</td><td>[2, 0, 0]</td></tr><tr><td>third message</td><td>[3, 0, 0]</td></tr></table>";
    const PICTURE: &str =
        "<g><text>A sends alfa to B and bravo to C</text><text>C receives bravo first</text></g>";
    const OUTPUT: &str = "the first run keeps every guarantee of the link\nthe second run breaks the order of two messages\nafter 17 ms\n";
    const FOOTNOTE: &str = "Only the solution refers to this footnote about sequence numbers.";

    /// Returns the problems of a site that has one further file.
    fn problems(name: &str, content: impl AsRef<[u8]>) -> Vec<String> {
        let solution = format!(
            "<details open=\"\" class=\"wide solution\"><summary>Solution</summary>{SHARED}\
             <details><pre><code>{OUTPUT}</code></pre></details><p>{SENTENCE}<a href=\"#footnote-a\">1</a></p>{TABLE}\
             <svg><title>A run</title>{PICTURE}</svg><img src=\"../my%20proof.png\"></details>"
        );
        let page = format!("<main>{SHARED}{solution}<li id=\"footnote-a\">{FOOTNOTE}</li></main>");
        let shown = Fixture::new(&[("site/own/a.html", &page), ("site/my proof.png", "PNG")]);
        let secrets = Secrets::of(shown.project(), &shown.project().root().join("site")).unwrap();
        let hidden = Fixture::new(&[("site/own/a.html", SHARED), (&format!("site/{name}"), "")]);
        std::fs::write(hidden.project().root().join("site").join(name), content).unwrap();
        let found = leaks(&secrets, &hidden.project().root().join("site")).unwrap();
        found.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn a_text_that_the_lesson_has_too_is_no_leak() {
        assert_eq!(problems("print.html", SHARED), [""; 0]);
    }

    #[test]
    fn each_part_of_a_solution_is_found_in_the_form_that_a_file_gives_it() {
        let indexed = r#"{"body":"The receiver\u2019s counter says which\nmessage &amp;amp; packet comes next."}"#;
        for (name, text) in [
            ("print.html", SENTENCE),
            ("searchindex.js", indexed),
            ("b.html", TABLE),
            ("b.html", FOOTNOTE),
            ("zoo/run.svg", &format!("<svg><title>Another title</title>{PICTURE}</svg>")),
            ("bundles/a.js", &format!("if (a <b) recorded = {OUTPUT:?}; a > b")),
            ("copy.png", "PNG"),
        ] {
            let found = problems(name, text);
            assert!(found.len() == 1 && found[0].contains(name), "{text}: {found:?}");
            assert!(found[0].starts_with("src/own/a.md: "), "{found:?}");
        }
    }

    #[test]
    fn a_solution_is_known_by_its_class_or_by_its_title() {
        let title = |word| format!("<p><strong data-callout=\"success\">{word}</strong></p>");
        for (html, count) in [
            ("<details class=\"solution\">42</details>".to_owned(), 1),
            (
                format!(
                    "<details class=\"callout\">\n<summary>{}</summary>42</details>",
                    title("Answer")
                ),
                1,
            ),
            (format!("<blockquote>\n{}<p>42</p></blockquote>", title("Solution")), 1),
            (
                format!(
                    "<details class=\"hint\"><summary>{}</summary>42</details>",
                    title("Solution")
                ),
                0,
            ),
        ] {
            assert_eq!(problems("b.html", &html).len(), count, "{html}");
        }
    }

    #[test]
    fn an_included_line_is_found_in_a_page_in_a_download_and_among_hidden_lines() {
        let starter = "<main>are enough</main><code>the_task()<span class=\"boring\">the_trick()</span></code>";
        let (part, code) =
            ("<main>Two rounds</main>", "the_task()\nANCHOR: x\nthe_trick()\nANCHOR_END: x\n");
        let page = format!("{starter}<details class=\"solution\">Two rounds the_trick()</details>");
        let found = |solution: &str| {
            let fixture = Fixture::new(&[
                ("src/a.md", &["{{#rustdoc_include c.rs:1}}", solution].concat()),
                ("src/b.md", "[Two rounds](a.md)"),
                ("src/c.rs", code),
                ("src/d.txt", "Two rounds\n\nare enough"),
                ("shown/a.html", &page),
                ("shown/b.html", part),
                ("hidden/a.html", starter),
                ("hidden/b.html", part),
                ("hidden/c.rs", code),
            ]);
            let root = fixture.project().root();
            let secrets = Secrets::of(fixture.project(), &root.join("shown")).unwrap();
            let found = leaks(&secrets, &root.join("hidden")).unwrap();
            found.iter().filter_map(|it| it.what.split(' ').next()).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(found("{{#include b.md}} {{#include c.rs:x}}"), "a.html b.html c.rs");
        assert_eq!(found(r#"{{#include "b.md"}} {{#include "c.rs":x}}"#), "a.html b.html c.rs");
        assert_eq!(found("\n> {{#include d.txt}}"), "a.html", "a line has left the callout");
        assert_eq!(found(""), "", "a solution may repeat a public line");
    }

    #[test]
    fn a_line_of_a_solution_on_another_page_is_a_leak_unless_another_program_has_it() {
        let line = "while let Some(message) = buffer.remove(next_expected) {";
        let listing = format!("<pre><code class=\"language-rust\">{line}</code></pre>");
        let solution = format!("<details class=\"solution\">{listing}</details>");
        for (other_program, count) in
            [("code/notes.txt", 1), ("code/src/other.rs", 0), ("code/python/problems/flawed.py", 0)]
        {
            let fixture = Fixture::new(&[
                ("shown/a.html", &solution),
                ("shown/b.html", &listing),
                ("hidden/b.html", &listing),
                (other_program, line),
            ]);
            let root = fixture.project().root();
            let secrets = Secrets::of(fixture.project(), &root.join("shown")).unwrap();
            assert_eq!(leaks(&secrets, &root.join("hidden")).unwrap().len(), count);
        }
    }

    #[test]
    fn the_files_of_the_python_download_are_searched() {
        let manifest = serde_json::json!({ "files": { "distsys/node.py": OUTPUT } }).to_string();
        assert_eq!(problems("bundles/python/raft.json", manifest).len(), 1);
        let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
        std::io::Write::write_all(&mut packed, OUTPUT.repeat(9).as_bytes()).unwrap();
        assert_eq!(problems("bundles/python/grader.bin", packed.finish().unwrap()).len(), 1);
    }
}
