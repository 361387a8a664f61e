//! The remote calls of chapter 1. B is the server.

use super::link::of_sends;
use crate::drawn::{self, adversarial};
use crate::links::{self, Word};
use crate::{Definition, rpc};
use contract::service::{FifoLink, RemoteCall};

type Calls = Definition<RemoteCall<Word, u64>>;

fn of_calls(name: &'static str, title: &'static str) -> Calls {
    Definition::new(name, title).drawing(drawn::calls).against(adversarial::calls)
}

/// Calls that are retried a few times.
pub fn remote_call() -> Calls {
    of_calls("remote-call", "Remote call, tried again").owing(rpc::plain_guarantees())
}

/// Calls that the server deduplicates.
pub fn remote_call_once() -> Calls {
    of_calls("remote-call-once", "Remote call, deduplicated").owing(rpc::once_guarantees())
}

/// Calls that the server deduplicates, although it has room for only one client's results.
pub fn remote_call_once_little_room() -> Calls {
    let title = "Remote call, deduplicated, with a table for one client";
    of_calls("remote-call-once-little-room", title).owing(rpc::little_guarantees())
}

/// Calls on one connection, whose responses are matched by their order.
pub fn shared_connection_by_order() -> Calls {
    of_calls("shared-connection-by-order", "Calls on one connection, matched by order")
        .owing(rpc::connection_guarantees())
}

/// Calls on one connection, whose responses are matched by their numbers.
pub fn shared_connection_by_number() -> Calls {
    of_calls("shared-connection-by-number", "Calls on one connection, matched by number")
        .owing(rpc::connection_guarantees())
}

/// Messages over a stream of bytes.
pub fn framed_link() -> Definition<FifoLink<Word>> {
    of_sends("framed-link", "Messages over a stream of bytes").owing(links::fifo_guarantees())
}
