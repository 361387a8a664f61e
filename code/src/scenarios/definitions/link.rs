//! The links of chapter 2.

use crate::Definition;
use crate::drawn::{self, adversarial};
use crate::links::{self, Word};
use contract::layer::Service;
use contract::service::{Deliver, FifoLink, ReliableLink, SendTo};

pub(crate) fn of_sends<S: Service<Request = SendTo<Word>, Indication = Deliver<Word>>>(
    name: &'static str,
    title: &'static str,
) -> Definition<S> {
    Definition::new(name, title).drawing(drawn::sends).against(adversarial::sends).at_least(1)
}

/// For guarantees that tell messages apart by their text.
fn of_distinct_sends<S: Service<Request = SendTo<Word>, Indication = Deliver<Word>>>(
    name: &'static str,
    title: &'static str,
) -> Definition<S> {
    of_sends(name, title).drawing(drawn::distinct_sends).against(adversarial::distinct_sends)
}

/// The reliable link.
pub fn reliable_link() -> Definition<ReliableLink<Word>> {
    of_sends("reliable-link", "Reliable link by retransmission").owing(links::reliable_guarantees())
}

/// The FIFO link.
pub fn fifo_link() -> Definition<FifoLink<Word>> {
    of_sends("fifo-link", "FIFO link").owing(links::fifo_guarantees())
}

/// The FIFO link for nodes that recover, which delivers at most once.
pub fn fifo_link_at_most_once() -> Definition<FifoLink<Word>> {
    of_distinct_sends("fifo-link-at-most-once", "FIFO link with crash-recovery, at most once")
        .owing(links::at_most_once_guarantees())
}

/// The FIFO link for nodes that recover, which delivers at least once.
pub fn fifo_link_at_least_once() -> Definition<FifoLink<Word>> {
    of_distinct_sends("fifo-link-at-least-once", "FIFO link with crash-recovery, at least once")
        .owing(links::at_least_once_guarantees())
}

/// The authenticated link.
#[cfg(feature = "auth")]
pub fn authenticated_link<S: crate::authenticated::Link>() -> Definition<S> {
    of_distinct_sends("authenticated-link", "Authenticated link")
        .owing(crate::authenticated::guarantees())
        .at_least(2)
}
