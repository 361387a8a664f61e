//! The functions of `code/web/edit/judge-instance.js`, and the texts that this module exchanges with it.

use grader::page::instances::Death;
use std::cell::RefCell;

#[allow(unsafe_code, reason = "an import cannot be declared without it")]
#[link(wasm_import_module = "host")]
unsafe extern "C" {
    /// Carries out an operation in the reader's module. It returns after a panic there, but not after any other trap.
    pub(crate) safe fn call(operation: u32, a: u32, b: u32) -> u32;
    /// Passes some bytes to the host.
    safe fn emit(bytes: *const u8, length: usize);
    /// Has another instance answer a question, which is a new instance unless `is_fresh` is 0. The host then writes how
    /// that instance has died, as a line of JSON, and all that it has emitted.
    safe fn ask(question: *const u8, length: usize, is_fresh: u32);
}

thread_local! {
    static INPUT: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// Returns the address at which the host writes a text with this many bytes.
#[allow(unsafe_code, reason = "the host calls it by this name")]
#[unsafe(no_mangle)]
extern "C" fn room(length: usize) -> *mut u8 {
    INPUT.with_borrow_mut(|input| {
        *input = vec![0; length];
        input.as_mut_ptr()
    })
}

/// Grows the memory in one step. The allocator would do so in steps of 64 kB, and WebKit may copy all of it at each.
pub(crate) fn reserve_memory() {
    const BYTES: usize = 64 << 20;
    drop(std::hint::black_box(Vec::<u8>::with_capacity(BYTES)));
}

/// Returns the text that the host has written.
pub(crate) fn input() -> String {
    String::from_utf8(INPUT.take()).unwrap_or_default()
}

pub(crate) fn output(bytes: &[u8]) {
    emit(bytes.as_ptr(), bytes.len());
}

pub(crate) fn say(line: &str) {
    output(line.as_bytes());
}

/// Passes an order of the grader to another instance. Returns the lines that it says, and how it has died.
pub(crate) fn order(order: &str, is_fresh: bool) -> (String, Option<Death>) {
    let question = format!("{{\"Work\":{order}}}");
    ask(question.as_ptr(), question.len(), is_fresh.into());
    let mut reply = input();
    let said = reply.split_off(reply.find('\n').unwrap_or(0));
    (said, serde_json::from_str(&reply).unwrap_or(Some(Death::Other(reply))))
}
