//! What the pages for Python need from the server besides their files.

use std::fs;

use loopback::{Answer, answer, set, text};
use pages::output::pyodide::{PYODIDE_FILES, pyodide_path};

use site::command::project;
use site::pyodide;

/// The frame in which a reader's Python runs.
pub(super) const FRAME: &str = "python/frame.html";

/// Answers with that frame. Unlike a page, it gets neither the token nor the server's origin.
pub(super) fn frame(content: Vec<u8>) -> Answer {
    let mut answer = answer(200, "text/html; charset=utf-8", content);
    set(&mut answer, "content-security-policy", "sandbox allow-scripts; frame-ancestors 'self'");
    answer
}

/// Answers with a file of Pyodide, if the path names one. The first such request downloads them all.
pub(super) fn pyodide_file(path: &str) -> Option<Answer> {
    let name = path.strip_prefix(&format!("/{}/", pyodide_path()))?;
    let (name, ..) = PYODIDE_FILES.into_iter().find(|it| it.0 == name)?;
    Some(match project().and_then(|it| Ok(fs::read(pyodide::folder(&it)?.join(name))?)) {
        Ok(content) => answer(200, "application/octet-stream", content),
        Err(error) => text(503, format!("{error:#}\n")),
    })
}
