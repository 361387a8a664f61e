//! The parts of `cargo book test --rest`.

use std::path::Path;
use std::str::FromStr;

use anyhow::{Error, bail};

/// A part. Each test program and each check belongs to exactly one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The library, the zoo, the labs and the real network.
    Library,
    /// The grader, its projects and its known solutions.
    Grader,
    /// The commands, and the house rules for the pages.
    Tools,
    /// The bundler, and the checks that compile the pages' Rust.
    Bundles,
}

impl Part {
    /// Returns the part with the tests of the package in this folder below `code/`.
    pub(crate) fn of_package(folder: &Path) -> Self {
        let parts =
            [("grader", Self::Grader), ("tools/snippets", Self::Bundles), ("tools", Self::Tools)];
        let part = parts.into_iter().find(|(start, _)| folder.starts_with(start));
        part.map_or(Self::Library, |(_, part)| part)
    }
}

impl FromStr for Part {
    type Err = Error;

    fn from_str(name: &str) -> Result<Self, Error> {
        Ok(match name {
            "library" => Self::Library,
            "grader" => Self::Grader,
            "tools" => Self::Tools,
            "bundles" => Self::Bundles,
            _ => bail!("there is no part `{name}`; there are library, grader, tools and bundles"),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_that_no_part_names_is_tested_with_the_library() {
        let folders = ["grader/solutions", "tools/snippets", "tools/pages", "new"];
        let parts =
            ["grader", "bundles", "tools", "library"].map(|name| name.parse::<Part>().unwrap());
        assert_eq!(folders.map(|folder| Part::of_package(folder.as_ref())), parts);
    }
}
