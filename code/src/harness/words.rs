//! Pieces of sentences that the text and the data of a report share.

use simulator::{Record, Text, What};

/// A value in a sentence is cut off after this many bytes.
const LONGEST_VALUE: usize = 150;

/// Returns the text if it has at most `most` bytes, and otherwise its beginning with an ellipsis.
pub(crate) fn shortened(text: &str, mut most: usize) -> String {
    if text.len() <= most {
        return text.to_owned();
    }
    while !text.is_char_boundary(most) {
        most -= 1;
    }
    format!("{} …", text.split_at(most).0)
}

/// Returns a clause that names an event in which a handler is called.
pub(crate) fn event_in_words(Record { node, what, .. }: &Record<Text>) -> String {
    let short = |value| shortened(value, LONGEST_VALUE);
    match what {
        What::Request { request, .. } => format!("{node} gets the request `{}`", short(request)),
        What::Receive { id, packet } => {
            format!("{node} receives `{}` from {}", short(packet), id.from)
        }
        What::Timeout { timer, .. } => format!("{node} handles the timer `{}`", short(timer)),
        What::Recover => format!("{node} recovers"),
        _ => format!("{node} starts"),
    }
}
