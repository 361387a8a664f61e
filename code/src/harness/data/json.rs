//! A writer of JSON. The Playground has no time to compile serde's derived code.

use std::fmt::{Display, Write as _};

/// JSON in the making. It inserts the commas. An element of a list has the empty key.
pub(super) struct Json {
    pub(super) code: String,
}

impl Json {
    pub(super) fn new() -> Self {
        Json { code: String::new() }
    }

    /// Adds a value that prints as JSON, such as a number.
    pub(super) fn plain(&mut self, key: &str, value: &dyn Display) -> &mut Self {
        if !matches!(self.code.as_bytes(), [] | [.., b'[' | b'{']) {
            self.code.push(',');
        }
        if !key.is_empty() {
            let _ = write!(self.code, "\"{key}\":");
        }
        let _ = write!(self.code, "{value}");
        self
    }

    /// Adds a string.
    pub(super) fn string(&mut self, key: &str, text: &str) -> &mut Self {
        self.plain(key, &"\"");
        for letter in text.chars() {
            match letter {
                '"' => self.code += "\\\"",
                '\\' => self.code += "\\\\",
                // To JavaScript, the last two end a line.
                '\0'..' ' | '\u{2028}' | '\u{2029}' => {
                    let _ = write!(self.code, "\\u{:04x}", letter as u32);
                }
                _ => self.code.push(letter),
            }
        }
        self.code.push('"');
        self
    }

    pub(super) fn begin_object(&mut self, key: &str) -> &mut Self {
        self.plain(key, &"{")
    }

    pub(super) fn end_object(&mut self) -> &mut Self {
        self.code.push('}');
        self
    }

    pub(super) fn begin_list(&mut self, key: &str) -> &mut Self {
        self.plain(key, &"[")
    }

    pub(super) fn end_list(&mut self) -> &mut Self {
        self.code.push(']');
        self
    }

    /// Adds a list of strings.
    pub(super) fn strings(&mut self, key: &str, texts: &[String]) -> &mut Self {
        self.begin_list(key);
        for text in texts {
            self.string("", text);
        }
        self.end_list()
    }
}
