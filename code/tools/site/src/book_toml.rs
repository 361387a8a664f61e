//! Reads the settings directly from book.toml, without mdBook.

use std::env;

use anyhow::{Context as _, Result};
use front::project::Project;
use pages::output::settings::Settings;

/// Reads the environment and book.toml.
pub fn settings(project: &Project) -> Result<Settings> {
    let book = read(project)?;
    let keys = book.get("preprocessor").and_then(|table| table.get("notebook"));
    Settings::with_keys(|name| keys.and_then(|keys| keys.get(name)).map(as_text))
}

/// Returns the tables `[output.…]` by name.
pub fn outputs(project: &Project) -> Result<toml::Table> {
    Ok(read(project)?.get("output").and_then(toml::Value::as_table).cloned().unwrap_or_default())
}

/// Returns whether there is a table `[preprocessor.NAME]`.
pub fn has_preprocessor(project: &Project, name: &str) -> Result<bool> {
    Ok(read(project)?.get("preprocessor").and_then(|table| table.get(name)).is_some())
}

/// Returns the book's title, if it has one.
pub fn title(project: &Project) -> Result<Option<String>> {
    text(project, "book", "title")
}

/// Returns the edition of the book's Rust, if it names one.
pub fn edition(project: &Project) -> Result<Option<String>> {
    text(project, "rust", "edition")
}

/// Returns the value of one of mdBook's keys, or of the variable that overrides it.
fn text(project: &Project, table: &str, key: &str) -> Result<Option<String>> {
    let variable = env::var(format!("MDBOOK_{table}__{key}").to_uppercase()).ok();
    let variable = variable.map(|text| serde_json::from_str(&text).unwrap_or(text));
    let written = read(project)?.get(table).and_then(|table| table.get(key)).map(as_text);
    Ok(variable.or(written).filter(|text| !text.trim().is_empty()))
}

fn read(project: &Project) -> Result<toml::Table> {
    let text = shell::read_text(project.root().join("book.toml")).context("book.toml")?;
    text.parse().context("book.toml")
}

fn as_text(value: &toml::Value) -> String {
    match value {
        toml::Value::String(text) => text.clone(),
        toml::Value::Integer(number) => number.to_string(),
        other => format!("{other:?}"),
    }
}
