//! Returns the plain text of a file, without what terminals and log collectors have put around it.

use super::{BYTES, FormatError, wrappers};
use std::borrow::Cow;

/// Beginnings of files that contain a history, but not as plain text, with advice for the user.
const PACKED: [(&[u8], &str); 5] = [
    (b"\x1f\x8b", "the file is compressed by gzip: decompress it first"),
    (b"PK\x03\x04", "the file is a zip archive: unpack it first"),
    (b"\x28\xb5\x2f\xfd", "the file is compressed by zstd: decompress it first"),
    (b"```", "the file begins with a fence of Markdown: keep what stands between the fences"),
    (b"JEPSEN", "this is Jepsen's store of a test: check the history.edn beside it"),
];

/// Returns the text in `bytes`, which may have the line ends of any system. Also returns the first
/// line with invalid bytes, which become U+FFFD.
pub(super) fn decode<'a>(bytes: &'a [u8]) -> Result<(Cow<'a, str>, Option<u64>), FormatError> {
    check_size(bytes.len() as u64)?;
    if let Some((_, reason)) = PACKED.iter().find(|(start, _)| bytes.starts_with(start)) {
        return Err(FormatError::new(1, *reason));
    }
    // UTF-16 without a byte order mark would pass for a log in which no line is an event.
    if matches!(bytes, [1..=0xff, 0, ..] | [0, 1..=0xff, ..]) {
        return Err(not_utf8(1));
    }
    let (mut text, damaged) = shell::decode_lossy(bytes);
    // Old programs end a line with a carriage return alone.
    if text.contains('\r') && !text.contains('\n') {
        text = text.replace('\r', "\n").into();
    }
    let plain = |text: Cow<'a, str>| {
        if text.contains(ESCAPE) { without_colours(&text).into() } else { text }
    };
    let text = plain(text);
    Ok((wrappers::unwrapped(&text).map_or(text, |inner| plain(inner.into())), damaged))
}

/// Fails if a file of this many bytes is too large to be read.
pub fn check_size(bytes: u64) -> Result<(), FormatError> {
    if bytes <= BYTES {
        return Ok(());
    }
    let limit = BYTES >> 20;
    let reason = format!(
        "the file has more than {limit} MiB, which is the most that this program reads: split it, for example by key"
    );
    Err(FormatError::new(1, reason))
}

const ESCAPE: char = '\x1b';

/// Removes a terminal's control sequences, except between quotes, where they are part of a value.
fn without_colours(mut text: &str) -> String {
    let (mut plain, mut is_quoted, mut is_escaped) = (String::new(), false, false);
    while let Some(c) = text.chars().next() {
        text = &text[c.len_utf8()..];
        if c == ESCAPE
            && !is_quoted
            && let Some(rest) = text.strip_prefix(['[', '('])
            && let rest = rest.trim_start_matches(|c| ('0'..='?').contains(&c))
            && let Some(rest) = rest.strip_prefix(|c: char| c.is_ascii_alphabetic())
        {
            text = rest;
            continue;
        }
        is_quoted = c != '\n' && is_quoted != (c == '"' && !is_escaped);
        is_escaped = c == '\\' && !is_escaped;
        plain.push(c);
    }
    plain
}

pub(super) fn not_utf8(line: u64) -> FormatError {
    FormatError::new(line, "this line is not UTF-8 text: save the file as UTF-8")
}
