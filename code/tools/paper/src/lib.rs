//! The notebook to take away: the page for printing, the PDFs, and the deck for Anki.

pub mod api;
pub mod build;
pub mod deck;
mod paper;
pub mod published;
mod swap;
mod tree;

/// The attribution in all that leaves the site, as HTML. It spells out the licence's address, for readers on paper.
const CREDIT: &str = "A study notebook for Martin Kleppmann’s Cambridge lectures. Text: CC BY-SA 4.0, \
    <a href=\"https://creativecommons.org/licenses/by-sa/4.0/\">creativecommons.org/licenses/by-sa/4.0</a>.";
