//! The seed that a teacher has set for all exercises, in `DISTSYS_SEED` or else in book.toml.

use std::env;
use std::process::{Command, Stdio};

use crate::compile::compile;
use crate::programs::tool_arguments;
use crate::project::Project;

/// Returns the teacher's seed, if there is one.
pub(crate) fn seed(project: &Project) -> Result<Option<String>, String> {
    let in_environment = env::var("DISTSYS_SEED").ok().filter(|seed| !seed.is_empty());
    let seed = match in_environment {
        Some(seed) => Some(seed),
        None => {
            let text = shell::read_text(project.root().join("book.toml"));
            match in_book(&text.map_err(|error| format!("book.toml: {error}"))?) {
                Ok(seed) => seed,
                Err(Unclear) => ask_the_tool(project)?,
            }
        }
    };
    match seed {
        Some(seed) if seed.parse::<u64>().is_err() => {
            Err(format!("a seed is a whole number, not \"{seed}\""))
        }
        seed => Ok(seed),
    }
}

/// Error: the setting is written in a way that needs a full TOML parser.
#[derive(Debug, PartialEq, Eq)]
struct Unclear;

/// Finds the key `seed` below `[preprocessor.notebook]`, if it is written as in the comments of
/// book.toml.
fn in_book(text: &str) -> Result<Option<String>, Unclear> {
    let mut is_ours = false;
    for line in text.lines().map(str::trim) {
        let line = line.split('#').next().unwrap_or_default().trim_end();
        if line.starts_with('[') {
            is_ours = line == "[preprocessor.notebook]";
        }
        let Some((key, value)) = line.split_once('=').filter(|_| line.contains("seed")) else {
            continue;
        };
        let value = value.trim().trim_matches('"');
        let is_plain = key.trim() == "seed" && value.bytes().all(|byte| byte.is_ascii_digit());
        return if is_ours && is_plain { Ok(Some(value.to_owned())) } else { Err(Unclear) };
    }
    Ok(None)
}

/// Asks the tool, which has a full TOML parser, for the seed in book.toml.
fn ask_the_tool(project: &Project) -> Result<Option<String>, String> {
    let mut tool = Command::new(compile(project, &tool_arguments("book"), &[])?);
    let output = tool.args(["setting", "seed"]).stderr(Stdio::inherit()).output();
    let output = output.map_err(|error| format!("cannot start the tool: {error}"))?;
    if !output.status.success() {
        return Err("book.toml could not be read: see above".to_owned());
    }
    let seed = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    Ok(Some(seed).filter(|seed| !seed.is_empty()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_seed_is_read_as_book_toml_shows_it() {
        let book = |lines: &str| {
            format!("[book]\ntitle = \"x\"\n\n[preprocessor.notebook]\n{lines}\n[output.html]\n")
        };
        assert_eq!(in_book(&book("# seed = 7")), Ok(None));
        assert_eq!(in_book(&book("seed = 7  # of every exercise")), Ok(Some("7".to_owned())));
        assert_eq!(
            in_book(&book("solutions = \"shown\"\r\nseed = \"7\"\r")),
            Ok(Some("7".to_owned()))
        );
        for unclear in ["\"seed\" = 7", "seed = 0x7", "seed = 1_000"] {
            assert_eq!(in_book(&book(unclear)), Err(Unclear), "{unclear}");
        }
        assert_eq!(in_book("preprocessor.notebook.seed = 7"), Err(Unclear));
    }
}
