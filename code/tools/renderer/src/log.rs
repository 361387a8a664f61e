//! mdBook's messages, in the form in which the program `mdbook` prints them.

use std::fmt::{Debug, Write as _};

use tracing::field::{Field, Visit};
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Level, Metadata, Subscriber};

/// Prints progress and warnings, as in ` WARN unclosed HTML tag`.
struct Log {
    /// The least important level that is printed.
    most: Level,
}

/// Prints mdBook's messages from now on; with `MDBOOK_LOG=warn`, only warnings.
pub(crate) fn to_standard_error() {
    let is_quiet = std::env::var("MDBOOK_LOG").is_ok_and(|level| level == "warn");
    let most = if is_quiet { Level::WARN } else { Level::INFO };
    // It fails only if there is a subscriber already, and this is the only one.
    let _ = tracing::subscriber::set_global_default(Log { most });
}

impl Subscriber for Log {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        // Of the libraries below mdBook, only errors.
        let is_own = metadata.target().starts_with("mdbook");
        *metadata.level() <= if is_own { self.most } else { Level::WARN }
    }

    fn event(&self, event: &Event<'_>) {
        let mut message = Message(String::new());
        event.record(&mut message);
        eprintln!("{:>5} {}", event.metadata().level(), message.0);
    }

    // mdBook opens no spans.
    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}

    fn record_follows_from(&self, _: &Id, _: &Id) {}

    fn enter(&self, _: &Id) {}

    fn exit(&self, _: &Id) {}
}

/// The text of an event.
struct Message(String);

impl Visit for Message {
    fn record_debug(&mut self, field: &Field, value: &dyn Debug) {
        if field.name() == "message" {
            // Writing to a String cannot fail.
            let _ = write!(self.0, "{value:?}");
        }
    }
}
