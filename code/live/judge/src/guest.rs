//! Calls the reader's module, and serves the functions that it imports (`../../guest/host.rs`).
//!
//! Neither module can read the other's memory. So values cross as numbers, and two buffers here hold them in the format of
//! `postcard`.

#![allow(unsafe_code, reason = "the reader's module calls these functions by their names")]

use crate::host;
use crate::operation::{self, news};
use contract::lines::{self, Line, Noted};
use distsys::layer::{Choices, Context, Env, NodeId, Reading};
use grader::page::instances;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;

/// The prefix of the library's types in the reader's module, where the library is a module.
const BUNDLED: &str = "playground::distsys::";

thread_local! {
    /// The arguments of the current operation, and the number of bytes that have been read.
    static GIVEN: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    static READ: Cell<usize> = const { Cell::new(0) };
    static WRITTEN: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    /// Whether the current operation has panicked.
    static HAS_PANICKED: Cell<bool> = const { Cell::new(false) };
    /// The message of a panic that has not ended its run yet.
    static PANIC: Cell<Option<String>> = const { Cell::new(None) };
    /// Holds the choices of the current event.
    static LENT: RefCell<Env> = RefCell::new(Env::new(NodeId(0), Reading::default(), Choices::default()));
    static PLACEMENT: Cell<Option<usize>> = const { Cell::new(None) };
    static LAYERS: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
}

/// Prepares the reader's module for a run in the placement with this index.
pub(crate) fn begin(placement: usize) {
    PANIC.take();
    if PLACEMENT.replace(Some(placement)) != Some(placement) {
        call(operation::BEGIN, placement as u32, 0);
    }
}

/// Sets the values that the next operation reads.
pub(crate) fn give(values: &impl Serialize) {
    let mut bytes = GIVEN.take();
    bytes.clear();
    postcard::to_extend(values, &mut bytes).unwrap_or_else(|_| misunderstood());
    GIVEN.set(bytes);
    READ.set(0);
}

/// Carries out an operation. Returns `None` if it panics.
pub(crate) fn call(operation: u32, a: u32, b: u32) -> Option<u32> {
    WRITTEN.with_borrow_mut(Vec::clear);
    let result = host::call(operation, a, b);
    (!HAS_PANICKED.take()).then_some(result)
}

/// Carries out an operation, and returns what it writes.
pub(crate) fn ask<T: DeserializeOwned>(operation: u32, a: u32, b: u32) -> Option<T> {
    call(operation, a, b).map(|_| written())
}

/// Returns the bytes that the last operation has written.
pub(crate) fn written_bytes() -> Vec<u8> {
    WRITTEN.with_borrow(Vec::clone)
}

fn written<T: DeserializeOwned>() -> T {
    let mut bytes = WRITTEN.take();
    let Ok((value, [])) = postcard::take_from_bytes(&bytes) else { misunderstood() };
    bytes.clear();
    WRITTEN.set(bytes);
    value
}

/// Lends the choices of an event to the handler that `handle` calls. A panic since the last event ends the run.
pub(crate) fn in_event<T>(env: &mut Env, handle: impl FnOnce() -> T) -> T {
    LENT.with_borrow_mut(|lent| std::mem::swap(&mut lent.choices, &mut env.choices));
    let result = handle();
    LENT.with_borrow_mut(|lent| std::mem::swap(&mut lent.choices, &mut env.choices));
    if let Some(message) = PANIC.take() {
        grader::foreign::raise(env, &message);
    }
    result
}

/// Gives up, because the two modules disagree on a type. An owner may have changed it since this module was compiled.
pub(crate) fn misunderstood() -> ! {
    host::say("@misunderstood");
    std::process::abort()
}

#[unsafe(no_mangle)]
extern "C" fn put(mut number: u64) {
    WRITTEN.with_borrow_mut(|bytes| {
        while number >= 0x80 {
            bytes.push(number as u8 | 0x80);
            number >>= 7;
        }
        bytes.push(number as u8);
    });
}

#[unsafe(no_mangle)]
extern "C" fn take() -> u64 {
    let mut number = 0;
    for shift in (0..u64::BITS).step_by(7) {
        let byte = take_bytes(1);
        number |= (byte & 0x7f) << shift;
        if byte < 0x80 {
            break;
        }
    }
    number
}

#[unsafe(no_mangle)]
extern "C" fn put_bytes(word: u64, count: u32) {
    WRITTEN.with_borrow_mut(|bytes| bytes.extend(word.to_le_bytes().iter().take(count as usize)));
}

#[unsafe(no_mangle)]
extern "C" fn take_bytes(count: u32) -> u64 {
    let start = READ.replace(READ.get() + count as usize);
    GIVEN.with_borrow(|given| {
        let Some(bytes) = given.get(start..READ.get()) else { misunderstood() };
        bytes.iter().rfold(0, |word, &byte| word << 8 | u64::from(byte))
    })
}

#[unsafe(no_mangle)]
extern "C" fn choose(bound: u32) -> u32 {
    type AnyLayer = distsys::link::Fifo<()>;
    LENT.with_borrow_mut(|env| Context::<AnyLayer>::new(env, &mut VecDeque::new()).choose(bound))
}

#[unsafe(no_mangle)]
extern "C" fn tick() {
    instances::tick();
}

#[unsafe(no_mangle)]
extern "C" fn tell(news: u32) {
    match news {
        news::PANIC => note_panic(written()),
        news::PRINT => grader::page::print(format_args!("{}", written::<String>())),
        news::NOTE => {
            let (layer, effect, number): (String, String, u32) = written();
            let line = Line { file: "main.rs", number };
            lines::pass_on(Noted { layer: kept(&layer), effect, line });
        }
        news::LABEL => {
            let (plain, padded): (String, String) = written();
            description::mind(&format_args!("{padded}"));
            give(&description::label(&plain));
        }
        news::DISCARD => WRITTEN.with_borrow_mut(Vec::clear),
        _ => misunderstood(),
    }
}

/// Returns whether the trap that the host has caught is the end of a panic.
#[unsafe(no_mangle)]
extern "C" fn has_panicked() -> u32 {
    HAS_PANICKED.get().into()
}

fn note_panic((message, line): (String, u32)) {
    HAS_PANICKED.set(true);
    instances::note_panic((line > 0).then_some(line));
    // This fails the run even if no further handler is called.
    LENT.with_borrow_mut(|env| grader::foreign::raise(env, &message));
    PANIC.set(Some(message));
}

/// Returns the name of a layer's type as it is in a program with the library's crates.
fn kept(layer: &str) -> &'static str {
    let name = layer.replace(BUNDLED, "");
    LAYERS.with_borrow_mut(|known| {
        known.iter().copied().find(|it| **it == name).unwrap_or_else(|| {
            known.push(name.leak());
            known[known.len() - 1]
        })
    })
}
