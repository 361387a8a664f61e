//! Turns bytes into text, as editors and shells save it: UTF-8, or UTF-16 with a byte order mark. Windows PowerShell
//! writes UTF-16 for `>`, and UTF-8 with a mark for `Out-File -Encoding utf8`.
//!
//! Parsers expect text without a mark, so every file that a user may have saved is read through this module.

use std::borrow::Cow;
use std::fs;
use std::io::{self, BufRead};
use std::path::Path;

const MARK: char = '\u{feff}';

/// Reads a text file. Errors name the line that is not text, but not the file.
pub fn read_text(file: impl AsRef<Path>) -> io::Result<String> {
    decode(&fs::read(file)?)
}

/// Returns the text in these bytes, without its byte order mark. The error names the first line that is not text.
pub fn decode(bytes: &[u8]) -> io::Result<String> {
    let (text, damaged) = decode_lossy(bytes);
    // UTF-16 without a mark can be valid UTF-8, in which every other byte is zero.
    let has_zero = bytes.iter().take(2).any(|&byte| byte == 0);
    let Some(line) = has_zero.then_some(1).or(damaged) else { return Ok(text.into()) };
    let reason = format!("line {line} is not UTF-8 text: save the file as UTF-8");
    Err(io::Error::new(io::ErrorKind::InvalidData, reason))
}

/// Like [`decode`], but replaces invalid bytes by U+FFFD. If there are any, also returns the first line with a U+FFFD.
pub fn decode_lossy(bytes: &[u8]) -> (Cow<'_, str>, Option<u64>) {
    let (text, is_valid) = match bytes {
        [0xff, 0xfe, rest @ ..] => {
            (String::from_utf16le_lossy(rest), String::from_utf16le(rest).is_ok())
        }
        [0xfe, 0xff, rest @ ..] => {
            (String::from_utf16be_lossy(rest), String::from_utf16be(rest).is_ok())
        }
        _ => match str::from_utf8(bytes) {
            // A history may have hundreds of megabytes, so valid UTF-8 is not copied.
            Ok(text) => return (without_mark(text).into(), None),
            Err(_) => (String::from_utf8_lossy(bytes).into_owned(), false),
        },
    };
    let before_damage = text.split_once(char::REPLACEMENT_CHARACTER).filter(|_| !is_valid);
    let damaged = before_damage.map(|(before, _)| before.split('\n').count() as u64);
    (without_mark(&text).to_owned().into(), damaged)
}

/// Removes the byte order mark from a text that another program has decoded.
pub fn without_mark(text: &str) -> &str {
    text.trim_start_matches(MARK)
}

/// Returns the lines of an input as they arrive. UTF-16 is read to its end first, because it comes from a file.
pub fn lines<'a>(
    mut input: impl BufRead + 'a,
) -> io::Result<Box<dyn Iterator<Item = io::Result<String>> + 'a>> {
    match input.fill_buf()? {
        // A terminal would be read again after its end.
        [] => Ok(Box::new(std::iter::empty())),
        [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => {
            let mut bytes = Vec::new();
            input.read_to_end(&mut bytes)?;
            Ok(Box::new(io::Cursor::new(decode(&bytes)?).lines()))
        }
        _ => Ok(Box::new(input.lines().map(|line| Ok(without_mark(&line?).to_owned())))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn utf16(text: &str) -> [Vec<u8>; 2] {
        [u16::to_le_bytes, u16::to_be_bytes]
            .map(|unit| text.encode_utf16().flat_map(unit).collect())
    }

    /// Returns the text in all four forms.
    fn saved(text: &str) -> [Vec<u8>; 4] {
        let marked = format!("{MARK}{text}");
        let [little, big] = utf16(&marked);
        [text.into(), marked.into(), little, big]
    }

    #[test]
    fn every_short_text_is_read_in_every_form() {
        let alphabet = ["", "a", "\r\n", "\n", "é", "\u{10a}", "\u{fffd}", "🦀"];
        for number in 0..alphabet.len().pow(3) {
            let rest = [number % 8, number / 8 % 8, number / 64].map(|digit| alphabet[digit]);
            let text = format!("{{{}", rest.concat());
            for bytes in saved(&text) {
                let read: Vec<_> = lines(&bytes[..]).unwrap().map(Result::unwrap).collect();
                assert_eq!(read, text.lines().collect::<Vec<_>>(), "{bytes:?}");
                assert_eq!(decode(&bytes).unwrap(), text);
            }
        }
    }

    #[test]
    fn a_cut_character_is_refused_with_its_line() {
        for mut bytes in saved("a\nb\n🦀") {
            for _ in 0..3 {
                bytes.pop();
                let error = decode(&bytes).unwrap_err().to_string();
                assert!(error.starts_with("line 3 is not UTF-"), "{bytes:?}: {error}");
            }
        }
    }

    #[test]
    fn utf_16_without_a_mark_is_refused() {
        for bytes in utf16("a\nb") {
            let error = decode(&bytes).unwrap_err().to_string();
            assert_eq!(error, "line 1 is not UTF-8 text: save the file as UTF-8");
        }
    }

    #[test]
    fn a_damaged_text_loses_its_mark_too() {
        assert_eq!(decode_lossy(b"\xef\xbb\xbfa\n\xe9"), ("a\n\u{fffd}".into(), Some(2)));
    }
}
