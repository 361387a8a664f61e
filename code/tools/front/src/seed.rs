//! The seed that a teacher has set for all exercises, in `DISTSYS_SEED` or else in book.toml.

use std::env;

use toml::de::{DeTable, DeValue};

use crate::project::Project;

/// Returns the teacher's seed, if there is one.
pub(crate) fn seed(project: &Project) -> Result<Option<String>, String> {
    let seed = match env::var("DISTSYS_SEED") {
        Ok(seed) if !seed.is_empty() => Some(seed),
        _ => {
            let text = shell::read_text(project.root().join("book.toml"));
            let seed = text.map_err(|error| error.to_string()).and_then(|text| in_book(&text));
            seed.map_err(|error| format!("book.toml: {error}"))?
        }
    };
    match seed {
        Some(seed) if seed.parse::<u64>().is_err() => {
            Err(format!("a seed is a whole number, not \"{seed}\""))
        }
        seed => Ok(seed),
    }
}

/// Returns the key `seed` of `[preprocessor.notebook]`.
fn in_book(text: &str) -> Result<Option<String>, String> {
    let book = DeTable::parse(text).map_err(|error| error.to_string())?.into_inner();
    let notebook = book.get("preprocessor").and_then(|all| all.get_ref().get("notebook"));
    let Some(seed) = notebook.and_then(|keys| keys.get_ref().get("seed")) else { return Ok(None) };
    let number = seed.get_ref().as_integer();
    let number =
        number.and_then(|number| u64::from_str_radix(number.as_str(), number.radix()).ok());
    Ok(Some(match (number, seed.get_ref()) {
        (Some(number), _) => number.to_string(),
        (None, DeValue::String(seed)) => seed.to_string(),
        (None, _) => text[seed.span()].to_owned(),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_seed_is_read_in_every_spelling() {
        let book = |lines: &str| {
            format!("[book]\ntitle = \"x\"\n\n[preprocessor.notebook]\n{lines}\n[output.html]\n")
        };
        assert_eq!(in_book(&book("# seed = 7")), Ok(None));
        for line in
            ["seed = 7  # of every exercise", "seed = \"7\"\r", "\"seed\" = 7", "seed = 0x7"]
        {
            assert_eq!(in_book(&book(line)), Ok(Some("7".to_owned())), "{line}");
        }
        assert_eq!(in_book("preprocessor.notebook.seed = 7"), Ok(Some("7".to_owned())));
        assert!(in_book(&book("seed = ")).unwrap_err().contains("line 5"));
    }
}
