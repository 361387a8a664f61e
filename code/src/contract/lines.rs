//! Records the source line in which an algorithm asks for each effect, for tools that explain
//! mistakes.

use crate::layer::{Effect, Layer};
use std::any::type_name;
use std::backtrace::Backtrace;
use std::cell::Cell;
use std::fmt::Debug;
use std::panic::Location;

/// A line of source code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Line {
    /// The file, as the compiler names it.
    pub file: &'static str,
    /// Number of the line, from 1.
    pub number: u32,
}

/// An effect that a layer asked for, with its line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Noted {
    /// Type of the layer.
    pub layer: &'static str,
    /// The effect, as text.
    pub effect: String,
    /// The line that asked for the effect.
    pub line: Line,
}

thread_local! {
    static NOTES: Cell<Option<Vec<Noted>>> = const { Cell::new(None) };
    static LISTENS: Cell<bool> = const { Cell::new(false) };
    static ON_HANDLER: Cell<Option<fn(&'static str)>> = const { Cell::new(None) };
    static STACKS: Cell<Option<Vec<Backtrace>>> = const { Cell::new(None) };
}

/// Runs `act`. Returns its result and all effects that layers asked for on this thread meanwhile. Must not be
/// nested.
pub fn noted<T>(act: impl FnOnce() -> T) -> (T, Vec<Noted>) {
    NOTES.set(Some(Vec::new()));
    LISTENS.set(true);
    let result = act();
    LISTENS.set(false);
    (result, NOTES.take().unwrap_or_default())
}

/// Does the same as [`noted`], and also returns the call stack of each effect.
pub fn traced<T>(act: impl FnOnce() -> T) -> (T, Vec<(Noted, Backtrace)>) {
    STACKS.set(Some(Vec::new()));
    let (result, notes) = noted(act);
    (result, notes.into_iter().zip(STACKS.take().unwrap_or_default()).collect())
}

/// Records an effect, if the caller runs inside [`noted`].
#[track_caller]
pub(crate) fn note<L: Layer>(effect: &Effect<L>) {
    if listens() {
        add(type_name::<L>(), effect, Location::caller());
    }
}

// These are not in `note`, because the compiler would generate their code again for each layer.
/// Returns whether the caller runs inside [`noted`].
#[doc(hidden)]
#[inline(never)]
pub fn listens() -> bool {
    LISTENS.get()
}

fn add(layer: &'static str, effect: &dyn Debug, place: &'static Location<'static>) {
    let line = Line { file: place.file(), number: place.line() };
    pass_on(Noted { layer, effect: format!("{effect:?}"), line });
}

/// Records an effect of a layer that may be in another program, if the caller runs inside [`noted`].
#[doc(hidden)]
pub fn pass_on(note: Noted) {
    let Some(mut notes) = NOTES.take() else { return };
    notes.push(note);
    NOTES.set(Some(notes));
    if let Some(mut stacks) = STACKS.take() {
        stacks.push(Backtrace::force_capture());
        STACKS.set(Some(stacks));
    }
}

/// Has `tell` called with the name of each handler that one layer of a stack makes the other call, on this thread.
#[doc(hidden)]
pub fn follow_handlers(tell: fn(&'static str)) {
    ON_HANDLER.set(Some(tell));
}

/// Notes that a stack calls a handler.
#[inline(never)]
pub(crate) fn enter(handler: &'static str) {
    if let Some(tell) = ON_HANDLER.get() {
        tell(handler);
    }
}
