//! Steps for scripts in which no packet arrives and no timer expires until the script says so.

use crate::trials::{Director, Halt, Steered};
use distsys::layer::{MICROS, NodeId};
use distsys::sim::{Fault, PacketId};

/// Packets that are held back.
pub(super) type Packets = Vec<PacketId>;

/// Starts the nodes, and holds back their first packets and timers.
pub(super) fn begin(director: &mut Director) -> Steered {
    director.slow_down();
    reactions(director).map(drop)
}

/// Returns the packets that the last decisions have caused.
pub(super) fn reactions(director: &mut Director) -> Steered<Packets> {
    director.wait(MICROS)?;
    Ok(director.freeze())
}

/// Lets those of the packets arrive that are for these nodes, in the given order, and returns what the nodes send.
pub(super) fn deliver(
    director: &mut Director,
    packets: &[PacketId],
    to: &[NodeId],
) -> Steered<Packets> {
    for packet in packets.iter().filter(|it| to.contains(&it.to)) {
        director.release(|it| it == *packet, 1);
    }
    reactions(director)
}

/// The number of points at which scripts interrupt a handler: after its first effect, its second, and so on.
pub(super) const CRASH_POINTS: u64 = 3;

/// Like [`deliver`] to one node, which crashes within its handler, at the point that the seed selects, and recovers.
pub(super) fn deliver_and_crash(
    director: &mut Director,
    packets: &[PacketId],
    node: NodeId,
) -> Steered<Packets> {
    let packet = packets.iter().find(|it| it.to == node).ok_or(Halt::Waited)?;
    director.release(|it| it == *packet, 1);
    director.wait(MICROS)?;
    director.crash_in_last_event(node, 1 + (director.seed() % CRASH_POINTS) as u32);
    director.fault(Fault::Recover(node));
    reactions(director)
}
