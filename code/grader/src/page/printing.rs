//! What the reader's code prints. Only the run that is shown needs it, so all other runs do not even format it.

use std::cell::{Cell, RefCell};
use std::fmt::Arguments;

/// The number of bytes that are kept for one event.
const MOST: usize = 4_000;

thread_local! {
    static SINK: Cell<Option<fn(&str)>> = const { Cell::new(None) };
    static ROOM: Cell<usize> = const { Cell::new(0) };
    static COLLECTED: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Returns whether [`print()`] would keep anything.
pub fn is_heard() -> bool {
    SINK.get().is_some() && ROOM.get() > 0
}

/// Takes the place of standard output and standard error in the macros that print.
pub fn print(arguments: Arguments) {
    let room = ROOM.get();
    let Some(sink) = SINK.get().filter(|_| room > 0) else { return };
    let text = arguments.to_string();
    ROOM.set(room.saturating_sub(text.len()));
    if text.len() < room {
        return sink(&text);
    }
    let end = (0..=room).rfind(|&end| text.is_char_boundary(end)).unwrap_or(0);
    sink(&format!("{}… (this event prints too much to show)", &text[..end]));
}

/// Passes what the next event prints to `sink`.
pub(super) fn begin_event(sink: fn(&str)) {
    SINK.set(Some(sink));
    ROOM.set(MOST);
}

/// Returns what an event prints.
pub(super) fn collected(event: &mut dyn FnMut()) -> String {
    begin_event(|text| COLLECTED.with_borrow_mut(|all| all.push_str(text)));
    event();
    SINK.set(None);
    COLLECTED.take()
}
