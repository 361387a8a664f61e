//! Builds the site with mdBook, and serves it.

pub mod book_toml;
pub mod command;
mod editor;
pub mod import;
pub mod links;
pub mod mdbook;
pub mod offers;
pub mod pyodide;
pub mod serve;
