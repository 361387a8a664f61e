//! Hashes that are the same on every machine.

use tokens::without_comments;

/// Returns the first `digits` of the SHA-256 of some bytes, in hexadecimal.
pub fn sha256(bytes: impl AsRef<[u8]>, digits: usize) -> String {
    let hash = hmac_sha256::Hash::hash(bytes.as_ref());
    hash.iter().take(digits / 2).map(|byte| format!("{byte:02x}")).collect()
}

/// Returns a short hash of these bytes.
pub fn of_bytes(bytes: impl AsRef<[u8]>) -> String {
    sha256(bytes, 16)
}

/// Returns a hash of Rust code, in which comments and white space do not count. It begins with [`of_items`].
pub fn of_rust(text: &str) -> String {
    let code = without_comments(text);
    format!("{}-{}", of_bare_items(&code), of_bytes(code))
}

/// Like [`of_rust`], but without the declarations of modules and the re-exports, which change whenever
/// an algorithm is added to a folder.
pub fn of_items(text: &str) -> String {
    of_bare_items(&without_comments(text))
}

/// Takes code that comes from [`without_comments`].
fn of_bare_items(code: &str) -> String {
    let is_declaration = |statement: &str| {
        let words: Vec<_> = statement.split_whitespace().take(5).collect();
        matches!(words[..], ["pub", "mod", _, ";"] | ["mod", _, ";"] | ["pub", "use", ..])
    };
    of_bytes(code.split_inclusive(';').filter(|it| !is_declaration(it)).collect::<String>())
}
