//! The files of the built book, and nothing outside its folder.

use std::fs;
use std::path::{Path, PathBuf};

use percent_encoding::percent_decode_str;

/// Returns the file below `root` that a request path names, if it names one.
///
/// The path is taken apart before it meets the file system: a segment that could mean anything but
/// a plain name is refused on every system. Links are followed afterwards, and must not lead out.
pub(super) fn find(root: &Path, request_path: &str) -> Option<PathBuf> {
    let decoded = percent_decode_str(request_path).decode_utf8().ok()?;
    let relative = decoded.strip_prefix('/')?;
    let mut path = root.to_owned();
    let mut segments = relative.split('/').peekable();
    while let Some(segment) = segments.next() {
        let is_last = segments.peek().is_none();
        match segment {
            "" if is_last => path.push("index.html"),
            _ if is_plain_name(segment) => path.push(segment),
            _ => return None,
        }
    }
    let root = fs::canonicalize(root).ok()?;
    let path = fs::canonicalize(path).ok()?;
    (path.starts_with(root) && path.is_file()).then_some(path)
}

/// Returns whether a segment is a file's name: neither empty nor hidden, nor `..`, nor with a separator, drive or
/// stream of any system.
fn is_plain_name(segment: &str) -> bool {
    let odd = |c: char| matches!(c, '\\' | ':') || c.is_control();
    !segment.is_empty() && !segment.starts_with('.') && !segment.contains(odd)
}

/// Returns the content type of a file, by its extension.
pub(super) fn content_type(path: &Path) -> &'static str {
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("json") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("jpg" | "jpeg") => "image/jpeg",
        Some("ico") => "image/x-icon",
        Some("woff2") => "font/woff2",
        Some("woff") => "font/woff",
        Some("wasm") => "application/wasm",
        Some("txt" | "md" | "rs" | "toml") => "text/plain; charset=utf-8",
        Some("pdf") => "application/pdf",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::{find, is_plain_name};

    #[test]
    fn a_plain_name_is_plain_on_every_system() {
        assert!(["index.html", "2.4-fault tolerance.html", "a..b"].into_iter().all(is_plain_name));
        let odd = ["", ".", "..", ".git", "..\\x", "a\\b", "C:", "a:b", "a\0b", "a\nb"];
        assert!(!odd.into_iter().any(is_plain_name));
    }

    #[test]
    fn a_path_is_decoded_exactly_once() {
        let root = tempfile::tempdir().unwrap();
        for name in ["a b", "A", "%41"] {
            std::fs::write(root.path().join(name), name).unwrap();
        }
        let read = |path| Some(std::fs::read_to_string(find(root.path(), path)?).unwrap());
        assert_eq!(
            ["/a%20b", "/%41", "/%2541"].map(|path| read(path).unwrap()),
            ["a b", "A", "%41"]
        );
        assert_eq!(["/%", "/%4", "/%zz", "/%ff"].map(read), [const { None }; 4]);
    }
}
