//! Colours and sentences for a terminal.

use std::io::{IsTerminal, stdout};

/// Returns the text in this colour, if the output shows colours.
pub(crate) fn paint(colour: &str, text: &str) -> String {
    if is_coloured() { format!("\x1b[{colour}m{text}\x1b[0m") } else { text.to_string() }
}

pub(crate) fn is_coloured() -> bool {
    stdout().is_terminal() && std::env::var_os("NO_COLOR").is_none()
}

/// Prints a text with an indent.
pub(crate) fn print_indented(text: &str) {
    for line in text.lines() {
        println!("  {line}");
    }
}

/// Turns a clause into a sentence.
pub fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map_or_default(|c| c.to_uppercase().collect::<String>());
    first + letters.as_str() + if text.ends_with(['.', '?']) { "" } else { "." }
}
