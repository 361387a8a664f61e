//! The notebook to take away: the page for printing, the PDFs, and the deck for Anki.

pub mod deck;
mod paper;
pub mod site;
pub mod tree;

pub use paper::Chromium;
