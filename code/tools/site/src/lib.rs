//! Builds the site with mdBook, for the server, the downloads and the checks.

pub mod book_toml;
pub mod command;
mod editor;
pub mod links;
pub mod mdbook;
pub mod offers;
pub mod pyodide;
