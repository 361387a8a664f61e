//! The module's only import. A message in either direction is a line of JSON, followed by pickled values.

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::cell::RefCell;
use std::process::abort;

/// The greatest length of a reply. `ROOM` in `handlers.py` is the same.
const ROOM: usize = 16 << 20;

#[allow(unsafe_code, reason = "an import cannot be declared without it")]
#[link(wasm_import_module = "host")]
unsafe extern "C" {
    /// Replaces the message at this address by the reply, or by an empty line to end the grading. A result would cost a
    /// fifth of a grading's time under wasmtime for Python.
    fn call(message: *mut u8, length: usize);
}

thread_local! {
    static BUFFER: RefCell<Vec<u8>> = RefCell::new(vec![0; ROOM]);
}

/// Sends a message, and passes the JSON of the reply and the bytes after it to `read`. Traps if the host ends the grading.
pub(crate) fn exchange<R: DeserializeOwned, T>(
    head: &impl Serialize,
    values: &[&[u8]],
    read: impl FnOnce(R, &[u8]) -> T,
) -> T {
    let mut message = serde_json::to_vec(head).unwrap_or_else(|_| abort());
    message.push(b'\n');
    values.iter().for_each(|value| message.extend_from_slice(value));
    BUFFER.with_borrow_mut(|buffer| {
        buffer.resize(ROOM.max(message.len()), 0);
        buffer[..message.len()].copy_from_slice(&message);
        #[allow(unsafe_code, reason = "the host writes at most ROOM bytes")]
        let () = unsafe { call(buffer.as_mut_ptr(), message.len()) };
        let reply = &buffer[..];
        let end = reply.iter().position(|byte| *byte == b'\n').unwrap_or_else(|| abort());
        read(serde_json::from_slice(&reply[..end]).unwrap_or_else(|_| abort()), &reply[end + 1..])
    })
}

/// Sends a message whose reply has no pickled values.
pub(crate) fn ask<R: DeserializeOwned>(head: &impl Serialize, values: &[&[u8]]) -> R {
    exchange(head, values, |reply, _| reply)
}

/// Sends a message that needs no reply.
pub(crate) fn tell(head: &impl Serialize) {
    ask::<()>(head, &[]);
}
