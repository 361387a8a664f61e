//! Searches for texts by their letters and digits alone, so that markup, escapes and line breaks make no difference.

use std::collections::{BTreeMap, BTreeSet};

/// The least number of bytes in a text to search for. Shorter texts would be found by chance.
pub(super) const SHORTEST: usize = 40;
/// The number of bits in a hash.
const BITS: usize = 20;

/// Returns the letters and digits of a text in lower case, without the escapes of HTML, JSON and addresses.
pub(super) fn letters(text: &str) -> String {
    let mut letters = String::with_capacity(text.len());
    let mut end_of_escape = 0;
    for (at, c) in text.char_indices() {
        match c {
            _ if at < end_of_escape => {}
            'a'..='z' | '0'..='9' => letters.push(c),
            'A'..='Z' => letters.push(c.to_ascii_lowercase()),
            '&' | '\\' | '%' => end_of_escape = at + escape(&text.as_bytes()[at..]),
            '\u{80}'.. if c.is_alphanumeric() => letters.extend(c.to_lowercase()),
            _ => {}
        }
    }
    letters
}

/// Returns the length of the escape at the start of a text.
fn escape(text: &[u8]) -> usize {
    match text {
        [b'\\', b'u', ..] => 6,
        [b'\\', b'n' | b't' | b'r', ..] => 2,
        [b'%', b'2'..=b'7', digit, ..] if digit.is_ascii_hexdigit() => 3,
        [b'&', rest @ ..] => {
            // The search index escapes text that is already escaped.
            let again = if rest.starts_with(b"amp;") { 4 } else { 0 };
            let name =
                rest[again..].iter().take_while(|c| c.is_ascii_alphanumeric() || **c == b'#');
            let end = again + name.count();
            1 + if rest.get(end) == Some(&b';') { end } else { again }
        }
        _ => 1,
    }
}

/// Returns a text without anything that looks like a tag.
fn without_tags(text: &str) -> String {
    let mut parts = text.split('<');
    let first = parts.next();
    first.into_iter().chain(parts.map(|it| it.split_once('>').map_or(it, |it| it.1))).collect()
}

/// A search for many texts at once, by a rolling hash of their beginnings.
pub(super) struct Search<'a> {
    /// The texts with their numbers, by hash.
    texts: BTreeMap<usize, Vec<(usize, &'a str)>>,
    /// Whether any text has this hash.
    hashes: Vec<bool>,
}

/// Adds a byte to the hash of the last [`BITS`] bytes. Earlier bytes are shifted out.
fn rolled(hash: usize, byte: u8) -> usize {
    ((hash << 1) ^ (byte as usize * 40_503)) & ((1 << BITS) - 1)
}

impl<'a> Search<'a> {
    /// Prepares the search for texts that [`letters`] has returned.
    pub(super) fn new(texts: impl Iterator<Item = &'a str>) -> Self {
        let mut search = Self { texts: BTreeMap::new(), hashes: vec![false; 1 << BITS] };
        for (number, text) in texts.enumerate() {
            let hash = text.bytes().take(BITS).fold(0, rolled);
            search.hashes[hash] = true;
            search.texts.entry(hash).or_default().push((number, text));
        }
        search
    }

    /// Returns the numbers of the texts that a file contains, between its tags or within them.
    pub(super) fn find_in(&self, file: &str) -> BTreeSet<usize> {
        let (mut found, hashes) = (BTreeSet::new(), self.hashes.as_slice());
        for letters in [letters(file), letters(&without_tags(file))] {
            let (bytes, mut hash, mut read) = (letters.as_bytes(), 0, 0);
            while read < bytes.len() {
                (hash, read) = (rolled(hash, bytes[read]), read + 1);
                if hashes[hash] && read >= BITS {
                    let is_here =
                        |it: &&(_, &str)| bytes[read - BITS..].starts_with(it.1.as_bytes());
                    found.extend(self.texts[&hash].iter().filter(is_here).map(|it| it.0));
                }
            }
        }
        found
    }
}
