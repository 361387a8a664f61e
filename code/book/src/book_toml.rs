//! Reads the settings directly from book.toml, without mdBook.

use std::fs;

use crate::project::Project;
use crate::settings::Settings;

impl Settings {
    /// Reads the environment and book.toml.
    pub(crate) fn read(project: &Project) -> Result<Self, String> {
        let path = project.root().join("book.toml");
        let text = fs::read_to_string(&path).map_err(|error| format!("book.toml: {error}"))?;
        let book: toml::Table = text.parse().map_err(|error| format!("book.toml: {error}"))?;
        let keys = book.get("preprocessor").and_then(|table| table.get("notebook"));
        Self::with_keys(|name| keys.and_then(|keys| keys.get(name)).map(as_text))
    }
}

fn as_text(value: &toml::Value) -> String {
    match value {
        toml::Value::String(text) => text.clone(),
        toml::Value::Integer(number) => number.to_string(),
        other => format!("{other:?}"),
    }
}
