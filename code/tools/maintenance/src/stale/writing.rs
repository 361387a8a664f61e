//! Recognises the code with which a test writes a golden file.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use syntax::Kind;

/// The code that writes a file by itself.
const DIRECT: [&str; 3] = ["golden::check(", "golden::check_", "\"BLESS\""];
/// The crate that defines `golden::check`. Its other functions only ask whether files are being written.
const SUPPORT: &str = "tests/support";

/// The calls that write a file, directly or through a helper.
pub(super) struct Writing(BTreeSet<String>);

impl Writing {
    /// Finds the helpers among these files: the functions and macros that write, and those beside them that call one.
    pub(super) fn among(files: &BTreeSet<PathBuf>) -> Self {
        let mut writing = Self(DIRECT.map(String::from).into());
        let mut helpers = Vec::new();
        for file in files.iter().filter(|file| !file.with_file_name("").ends_with(SUPPORT)) {
            let text = shell::read_text(file).unwrap_or_default();
            helpers.extend(writing.is_in(&text).then(|| helpers_in(&text)).into_iter().flatten());
        }
        while let Some(at) = helpers.iter().position(|(_, text)| writing.is_in(text)) {
            writing.0.insert(helpers.swap_remove(at).0);
        }
        writing
    }

    /// Returns whether a file has such a call.
    pub(super) fn is_in_file(&self, file: &Path) -> bool {
        shell::read_text(file).is_ok_and(|text| self.is_in(&text))
    }

    fn is_in(&self, text: &str) -> bool {
        let is_in_a_name = |sign: char| sign.is_alphanumeric() || ['_', '.'].contains(&sign);
        let mut found = self.0.iter().flat_map(|call| text.match_indices(call.as_str()));
        found.any(|(at, _)| !text[..at].ends_with(is_in_a_name))
    }
}

/// Returns the start of a call and the text of each function and macro.
fn helpers_in(text: &str) -> Vec<(String, String)> {
    let items = syntax::parse(text).unwrap_or_default();
    let helper = |item: &syntax::Item| {
        let call = match item.kind {
            Kind::MacroRules => format!("{}!", item.name),
            Kind::Function { .. } if item.name != "main" => format!("{}(", item.name),
            _ => return None,
        };
        Some((call, text[item.range.clone()].to_owned()))
    };
    items.iter().filter_map(helper).collect()
}
