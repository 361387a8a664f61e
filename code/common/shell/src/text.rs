//! Text as editors and shells save it: UTF-8 or UTF-16, with or without a byte order mark. Windows PowerShell writes
//! UTF-16 for `>`, and UTF-8 with a mark for `Out-File -Encoding utf8`.

use std::fs;
use std::io::{self, BufRead};
use std::path::Path;

const MARK: char = '\u{feff}';

/// Reads a text file. Errors name the line that is not text, but not the file.
pub fn read_text(file: impl AsRef<Path>) -> io::Result<String> {
    decode(fs::read(file)?)
}

/// Returns the text in these bytes, without its byte order mark.
pub fn decode(bytes: Vec<u8>) -> io::Result<String> {
    let mut text = match unit_of(&bytes) {
        Some(unit) => utf16(&bytes, unit)?,
        None => String::from_utf8(bytes).map_err(|error| {
            not_text(&error.as_bytes()[..error.utf8_error().valid_up_to()], "UTF-8")
        })?,
    };
    text.drain(..text.len() - text.trim_start_matches(MARK).len());
    Ok(text)
}

/// Returns the lines of an input as they arrive. UTF-16 is read to its end first, because it comes from a file.
pub fn lines<'a>(
    mut input: impl BufRead + 'a,
) -> io::Result<Box<dyn Iterator<Item = io::Result<String>> + 'a>> {
    let start = input.fill_buf()?;
    // A terminal would be read again after its end.
    if start.is_empty() {
        return Ok(Box::new(std::iter::empty()));
    }
    if unit_of(start).is_some() {
        let mut bytes = Vec::new();
        input.read_to_end(&mut bytes)?;
        return Ok(Box::new(io::Cursor::new(decode(bytes)?).lines()));
    }
    Ok(Box::new(input.lines().map(|line| Ok(line?.trim_start_matches(MARK).to_owned()))))
}

/// Returns the byte order if the bytes are UTF-16. Without a mark, the zero byte of a first ASCII character shows it.
fn unit_of(bytes: &[u8]) -> Option<fn([u8; 2]) -> u16> {
    match bytes {
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => Some(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => Some(u16::from_be_bytes),
        _ => None,
    }
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> io::Result<String> {
    let (units, rest) = bytes.as_chunks::<2>();
    let mut text = String::with_capacity(units.len());
    for character in char::decode_utf16(units.iter().copied().map(unit)) {
        let character = character.map_err(|_| not_text(text.as_bytes(), "UTF-16"))?;
        text.push(character);
    }
    if rest.is_empty() { Ok(text) } else { Err(not_text(text.as_bytes(), "UTF-16")) }
}

/// Returns the error for the bytes that follow this valid text.
fn not_text(valid: &[u8], encoding: &str) -> io::Error {
    let line = valid.split(|&byte| byte == b'\n').count();
    let reason = format!("line {line} is not {encoding} text: save the file as UTF-8");
    io::Error::new(io::ErrorKind::InvalidData, reason)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the text in all six forms.
    fn saved(text: &str) -> Vec<Vec<u8>> {
        let forms = |text: String| {
            let utf16 = |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
            [utf16(u16::to_le_bytes), utf16(u16::to_be_bytes), text.clone().into_bytes()]
        };
        [text.to_owned(), format!("{MARK}{text}")].into_iter().flat_map(forms).collect()
    }

    #[test]
    fn every_short_text_is_read_in_every_form() {
        let alphabet = ["", "a", "\r\n", "\n", "é", "\u{10a}", "→", "🦀"];
        for number in 0..alphabet.len().pow(3) {
            let rest = [number % 8, number / 8 % 8, number / 64].map(|digit| alphabet[digit]);
            let text = format!("{{{}", rest.concat());
            for bytes in saved(&text) {
                let read: Vec<_> = lines(&bytes[..]).unwrap().map(Result::unwrap).collect();
                assert_eq!(read, text.lines().collect::<Vec<_>>(), "{bytes:?}");
                assert_eq!(decode(bytes).unwrap(), text);
            }
        }
    }

    #[test]
    fn a_cut_character_is_refused_with_its_line() {
        for mut bytes in saved("a\nb\n🦀") {
            for _ in 0..3 {
                bytes.pop();
                let error = decode(bytes.clone()).unwrap_err().to_string();
                assert!(error.starts_with("line 3 is not UTF-"), "{bytes:?}: {error}");
            }
        }
    }
}
