//! Hashes of source files, by which generated files are known to be stale.

use notes::hash::sha256;
use snippets::bundle::tokens::without_comments;

/// Returns a short hash of these bytes.
pub fn of_bytes(bytes: impl AsRef<[u8]>) -> String {
    sha256(bytes, 16)
}

/// Returns a hash of Rust code, in which comments and white space do not count. It begins with `of_items`.
pub fn of_rust(text: &str) -> String {
    let code = without_comments(text);
    format!("{}-{}", of_items(&code), of_bytes(code))
}

/// Returns a hash of code without its declarations of modules and re-exports, which change whenever an algorithm is
/// added to a folder. `code` comes from [`without_comments`].
pub(crate) fn of_items(code: &str) -> String {
    let is_declaration = |statement: &str| {
        let words: Vec<_> = statement.split_whitespace().collect();
        matches!(words[..], ["pub", "mod", _, ";"] | ["mod", _, ";"] | ["pub", "use", ..])
    };
    of_bytes(code.split_inclusive(';').filter(|it| !is_declaration(it)).collect::<String>())
}
