//! The names of the nodes or clients of a block, and their order.

use super::lines::{Block, Mistake, listed, quoted, split_all, split_first};

/// Greatest number of nodes or clients.
pub(super) const MOST_NAMES: usize = 12;
/// Greatest number of characters in a name.
const LONGEST_NAME: usize = 30;

/// Parts of a name that show that the line was meant differently.
const SUSPICIOUS: [&str; 10] = [":", ",", " and ", "->", "<-", "=>", "→", "←", "--", " -x "];

/// The names of a block.
pub(super) struct Names {
    /// The setting that lists them: `nodes` or `clients`.
    setting: &'static str,
    is_declared: bool,
    names: Vec<String>,
}

impl Names {
    /// Starts with the names that the block lists under this setting, if it does.
    pub(super) fn of(block: &Block, setting: &'static str) -> Result<Self, Mistake> {
        let mut names = Names { setting, is_declared: false, names: Vec::new() };
        if let Some(line) = block.setting(setting) {
            line.read(|list| names.declare(list, block))?;
        }
        Ok(names)
    }

    fn declare(&mut self, list: &str, block: &Block) -> Result<(), String> {
        let mut listed = split_all(list, &[",", " and "]);
        // Without commas, blanks separate the names, unless a line uses the whole text as one name.
        let is_used = block.lines.iter().any(|line| line.text.starts_with(list));
        if listed == [list] && !list.contains('"') && !is_used {
            listed = list.split(' ').collect();
        }
        for name in listed.into_iter().map(|name| quoted(name).unwrap_or(name)) {
            if self.find(name).is_some() {
                return Err(format!("`{name}` is listed twice: remove one"));
            }
            self.add(name)?;
        }
        self.is_declared = true;
        match self.names.is_empty() {
            true => Err(format!("list the names in their order: `{}: A, B, C`", self.setting)),
            false => Ok(()),
        }
    }

    /// Takes note of a name as a line has it, and returns the name without quotation marks.
    pub(super) fn mention<'a>(&mut self, written: &'a str) -> Result<&'a str, String> {
        let (name, setting) = (quoted(written).unwrap_or(written), self.setting);
        if self.find(name).is_some() {
            return Ok(name);
        }
        if split_first(written, &SUSPICIOUS).is_some() {
            return Err(format!(
                "`{name}` does not look like one name: write a line for each event, with arrows as \
                 in `A -> B: m1`, or put the name in quotation marks"
            ));
        }
        if self.is_declared && !name.is_empty() {
            let all = listed(&self.names);
            return Err(format!(
                "`{name}` is none of {all}: correct it, or add it to `{setting}:`"
            ));
        }
        match self.names.iter().find(|other| other.to_lowercase() == name.to_lowercase()) {
            Some(other) => Err(format!(
                "`{name}` and `{other}` differ only in case: write `{other}`, or list both in `{setting}:`"
            )),
            None => self.add(name).map(|()| name),
        }
    }

    fn add(&mut self, name: &str) -> Result<(), String> {
        if name.trim().is_empty() {
            return Err("a name is missing: write one such as `A`".to_owned());
        }
        if name.chars().count() > LONGEST_NAME {
            return Err(format!("a name has at most {LONGEST_NAME} characters: shorten `{name}`"));
        }
        if self.names.len() == MOST_NAMES {
            let setting = self.setting;
            return Err(format!("a block has at most {MOST_NAMES} {setting}: leave out `{name}`"));
        }
        self.names.push(name.to_owned());
        Ok(())
    }

    pub(super) fn find(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|other| other == name)
    }

    /// Returns the names in their order: as listed, else sorted if they are all like `A` or all like `P1`, else as they
    /// first appear.
    pub(super) fn in_order(mut self) -> Vec<String> {
        let stem = |name: &str| name.trim_end_matches(|c: char| c.is_ascii_digit()).to_owned();
        let are_letters = self.names.iter().all(|name| name.len() == 1);
        let are_numbered = self.names.windows(2).all(|pair| stem(&pair[0]) == stem(&pair[1]));
        if !self.is_declared && (are_letters || are_numbered) {
            self.names.sort_by_key(|name| (name.len(), name.clone()));
        }
        self.names
    }
}

/// Returns the place of a name that was mentioned.
pub(super) fn place_of(names: &[String], name: &str) -> usize {
    names.iter().position(|other| other == name).unwrap_or_default()
}
