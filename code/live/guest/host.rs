//! All that the reader's code can reach: a few functions of the judge, which get and return numbers.

use super::forms::{Form, put_text};
use super::operation::news;
use std::fmt::{Arguments, Debug};
use std::panic::Location;

#[link(wasm_import_module = "judge")]
unsafe extern "C" {
    /// Writes a number.
    pub safe fn put(number: u64);
    /// Reads a number.
    pub safe fn take() -> u64;
    /// Writes the lowest `count` bytes of a word.
    pub safe fn put_bytes(word: u64, count: u32);
    /// Reads up to eight bytes.
    pub safe fn take_bytes(count: u32) -> u64;
    /// Makes a free choice.
    pub safe fn choose(bound: u32) -> u32;
    /// Tells the judge one of the [`news`].
    safe fn tell(news: u32);
    /// Tells the judge that a unit of fuel is used up.
    safe fn tick();
}

/// Whether the judge wants the notes and the prints of the current handler.
static mut IS_HEARD: bool = false;

pub(super) fn set_heard(is_heard: bool) {
    // SAFETY: There is only one thread.
    unsafe { IS_HEARD = is_heard };
}

fn is_heard() -> bool {
    // SAFETY: There is only one thread.
    unsafe { IS_HEARD }
}

/// The judge makes loops and functions call this export now and then.
#[cfg_attr(target_family = "wasm", unsafe(no_mangle))]
pub extern "C" fn out_of_fuel() {
    tick();
}

/// Takes the place of standard output and standard error in the macros that print.
pub fn print(arguments: Arguments) {
    if is_heard() {
        put_text(&std::fmt::format(arguments));
        tell(news::PRINT);
    }
}

/// Notes that the caller's line asks for an effect of the layer with this type.
#[track_caller]
pub fn note(layer: &str, effect: &dyn Debug) {
    if is_heard() {
        let effect = format!("{effect:?}");
        put_text(layer);
        put_text(&effect);
        put(Location::caller().line().into());
        tell(news::NOTE);
    }
}

/// Returns the words in which a picture shows a message of an `Algorithm`.
pub fn label(message: &dyn Debug) -> String {
    let (plain, padded) = (format!("{message:?}"), format!("{message:_<2?}"));
    put_text(&plain);
    put_text(&padded);
    tell(news::LABEL);
    <String as Form<String>>::take()
}

/// Lets each panic tell its message before it traps.
pub(super) fn report_panics() {
    std::panic::set_hook(Box::new(|panic| {
        set_heard(false);
        tell(news::DISCARD);
        let message = match panic.payload().downcast_ref::<String>() {
            Some(message) => message,
            None => *panic.payload().downcast_ref().unwrap_or(&"it says no more"),
        };
        put_text(message);
        // The whole program is one file.
        put(match panic.location() {
            Some(place) if place.file() == file!() => place.line().into(),
            _ => 0,
        });
        tell(news::PANIC);
    }));
}
