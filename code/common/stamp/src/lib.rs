//! Tells whether a committed, generated file is stale.
//!
//! Whatever generates such a file commits a [`Stamp`] with it. Results that stay on one machine use
//! the package `cache` instead.

mod code;

use std::collections::BTreeMap;
use std::fmt;

pub use code::{of_bytes, of_items, of_rust, sha256};

/// The inputs of something generated, each with its hash. Its file has a line for each input.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Stamp(pub BTreeMap<String, String>);

impl Stamp {
    /// Reads the lines of a stamp.
    pub fn parse(text: &str) -> Self {
        let entries = text.lines().filter_map(|line| line.rsplit_once(' '));
        Self(entries.map(|(name, hash)| (name.to_owned(), hash.to_owned())).collect())
    }

    /// Returns whether a file of Rust is new, or differs from the stamp in more than its comments and modules.
    pub fn is_edited(&self, file: &str, text: &str) -> bool {
        self.0.get(file).is_none_or(|hash| !hash.starts_with(&of_items(text)))
    }

    /// Returns the inputs of `now` that this stamp lacks, or has with another hash.
    pub fn changed<'a>(&self, now: &'a Self) -> Vec<&'a str> {
        let changed = now.0.iter().filter(|(name, hash)| self.0.get(*name) != Some(hash));
        changed.map(|(name, _)| name.as_str()).collect()
    }
}

impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(name, hash)| writeln!(f, "{name} {hash}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_counts_even_after_slashes_in_a_string() {
        let code = "fn f() { g(\"http://a\", 1) }";
        let stamp = Stamp::parse(&format!("my file.rs {}\r\n", of_rust(code)));
        assert!(!stamp.is_edited("my file.rs", &format!("mod new; {code} // Why?")));
        assert!(stamp.is_edited("my file.rs", &code.replace('1', "2")));
        assert!(stamp.is_edited("other.rs", code));
        assert_eq!(Stamp::parse(&stamp.to_string()), stamp);
    }
}
