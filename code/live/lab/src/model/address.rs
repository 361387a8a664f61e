//! States as addresses hold them: the name of the lab, and the state in letters that no address changes.

use crate::model::chapter::Chapter;
use crate::model::state::State;

/// Base64 for addresses (RFC 4648, section 5), without padding.
const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

impl State {
    /// Returns the part of an address after `#lab=`: `fifo-link:eyJ…`.
    pub fn address(&self) -> String {
        // A state is plain data.
        let text = serde_json::to_string(self).unwrap_or_default();
        format!("{}:{}", self.lab, encoded(text.as_bytes()))
    }

    /// Reads the text that [`address`](State::address) returns. The error explains any other text.
    pub fn from_address(address: &str, chapter: &Chapter) -> Result<State, String> {
        let (_, code) = address.split_once(':').ok_or("it names no lab")?;
        let bytes = decoded(code).ok_or("it is truncated or has been altered")?;
        let text = String::from_utf8(bytes).map_err(|_| "it is truncated or has been altered")?;
        State::read(&text, chapter)
    }
}

fn encoded(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len().div_ceil(3) * 4);
    for chunk in bytes.chunks(3) {
        let byte = |i: usize| usize::from(chunk.get(i).copied().unwrap_or(0));
        let word = byte(0) << 16 | byte(1) << 8 | byte(2);
        for i in 0..=chunk.len() {
            text.push(char::from(LETTERS[word >> (18 - 6 * i) & 63]));
        }
    }
    text
}

/// The bytes; `None` if something else than [`encoded`] wrote the text.
fn decoded(text: &str) -> Option<Vec<u8>> {
    let value = |letter: &u8| LETTERS.iter().position(|other| other == letter);
    let mut bytes = Vec::with_capacity(text.len() / 4 * 3);
    for chunk in text.as_bytes().chunks(4) {
        let values = chunk.iter().map(value).collect::<Option<Vec<_>>>()?;
        let word =
            values.iter().fold(0, |word, value| word << 6 | value) << (6 * (4 - chunk.len()));
        let [_, _, _, _, _, a, b, c] = (word as u64).to_be_bytes();
        bytes.extend(&[a, b, c][..chunk.len() - 1]);
    }
    (encoded(&bytes) == text).then_some(bytes)
}
