//! Guarantee of a fair-loss link (notes, section 2.3), in addition to [no
//! creation](crate::reliable_link::no_creation).

use crate::links::{Links, Sent};
use crate::{Verdict, Violation};
use contract::layer::Value;
use contract::service::{Deliver, SendTo};
use simulator::trace::{Terms, Trace};

/// Number of times a message must be sent to count as sent "again and again".
pub const AGAIN_AND_AGAIN: usize = 30;

/// Fair loss: a message that is sent again and again, here [`AGAIN_AND_AGAIN`] times, is delivered,
/// if neither its sender nor its receiver crashes.
///
/// A liveness property: check it only when faults have stopped and the run has ended.
pub fn fair_loss<V, M: Value>(trace: &Trace<V>) -> Verdict
where
    V: Terms<Request = SendTo<M>, Indication = Deliver<M>>,
{
    let links = Links::of(trace);
    for (&(from, to), link) in &links.links {
        let lasting =
            |sent: &&Sent<M>| links.stays_up(from, sent.record) && links.stays_up(to, sent.record);
        for msg in link.sent.iter().filter(lasting).map(|sent| &sent.msg) {
            let alike = link.sent.iter().filter(lasting).filter(|sent| sent.msg == *msg);
            let times: Vec<_> = alike.map(|sent| sent.record).collect();
            let delivered = link.delivered.iter().any(|delivered| delivered.msg == *msg);
            if times.len() >= AGAIN_AND_AGAIN && !delivered {
                return Err(Violation {
                    explanation: format!(
                        "node {from} sent {msg:?} to {to} {} times, and {to} never delivered it",
                        times.len()
                    ),
                    records: times,
                });
            }
        }
    }
    Ok(())
}
