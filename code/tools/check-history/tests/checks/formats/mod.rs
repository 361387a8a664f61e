//! Histories in the formats of other tools: read, written, and rejected with an error message.

mod edn;
mod json;
mod limits;
mod log;
mod pairs;
mod round;
mod values;
mod words;
mod wrapped;

use histories::formats::{Event, Format, Log};

/// Reads a history, and detects its format.
fn read(text: &str) -> Log {
    Log::read(text.as_bytes(), None).unwrap()
}

/// Returns the error message for this history.
fn refused(text: &str, format: Format) -> String {
    Log::read(text.as_bytes(), Some(format)).unwrap_err().to_string()
}

/// Returns a short text for each event.
fn event_texts(log: &Log) -> Vec<String> {
    let tell = |event: &Event| {
        let Event { line, process, kind, f, key, value } = event;
        let key = key.as_ref().map_or_default(|key| format!("{key} "));
        format!("{line}: {process} {kind} {f} {key}{value}")
    };
    log.events.iter().map(tell).collect()
}
