//! Forged packets: tampering, spoofing and replay.
//!
//! On arbitrary links, any packet may be forged. A Byzantine node forges only its own packets. For
//! adversaries with a strategy, see [`Adversary`](crate::adversary::Adversary).

use crate::event::PacketId;
use crate::network::Rate;
use crate::random::{Draws, Purpose, below, draws, link};
use contract::node::{MILLIS, NodeId, SECONDS, Time};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// A function that changes a packet. The result should be a packet that a node could have sent,
/// because nodes ignore most others. It must depend only on the packet and the draws.
#[derive(Clone)]
pub struct Mutator<P>(Arc<Tamper<P>>);

type Tamper<P> = dyn Fn(&P, &mut Draws) -> P + Send + Sync;

impl<P, F: Fn(&P, &mut Draws) -> P + Send + Sync + 'static> From<F> for Mutator<P> {
    fn from(change: F) -> Self {
        Mutator(Arc::new(change))
    }
}

impl<P> fmt::Debug for Mutator<P> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("Mutator")
    }
}

/// Rates of forgery by an adversary on the links, which makes the links arbitrary.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Forging {
    /// Probability that a packet is changed.
    pub tampering: Rate,
    /// Probability that a packet names a false sender.
    pub spoofing: Rate,
    /// Probability that the adversary sends a packet again, up to ten seconds later.
    pub replay: Rate,
}

/// Changes that an adversary made to a packet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Forgery {
    /// Seed of the mutator's draws, if the content was changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tampered: Option<u64>,
    /// The false sender, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sender: Option<NodeId>,
}

/// The adversary's plan for a packet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Plot {
    pub(crate) forgery: Forgery,
    /// The packet is not sent.
    pub(crate) silent: bool,
    /// The packet arrives once more after this time.
    pub(crate) replay: Option<Time>,
}

/// Rates for the packets of a Byzantine node. It cannot name false senders, because that would
/// require arbitrary links.
const BYZANTINE: Forging =
    Forging { tampering: Rate::percent(50), spoofing: Rate::NEVER, replay: Rate::percent(20) };
/// Probability that a Byzantine node does not send a packet.
const SILENCE: Rate = Rate::percent(20);

impl Forging {
    /// Returns whether no packet is ever forged.
    pub fn is_never(&self) -> bool {
        *self == Forging::default()
    }

    /// Returns the plan for this packet in a run of `nodes` nodes. `traitor` says whether its sender
    /// is Byzantine.
    pub(crate) fn plot(self, seed: u64, id: PacketId, nodes: u32, traitor: bool) -> Plot {
        let mut draws = draws(seed, Purpose::Forgery, link(id.from, id.to), id.ordinal);
        let by_links = self.draw(&mut draws, id, nodes);
        let by_sender = BYZANTINE.draw(&mut draws, id, nodes);
        let silent = SILENCE.strikes(&mut draws);
        if !traitor {
            return by_links;
        }
        let Forgery { tampered, sender } = by_sender.forgery;
        let forgery = Forgery {
            tampered: tampered.or(by_links.forgery.tampered),
            sender: sender.or(by_links.forgery.sender),
        };
        Plot { forgery, silent, replay: by_sender.replay.or(by_links.replay) }
    }

    /// Makes the same number of draws for every outcome.
    fn draw(self, draws: &mut Draws, id: PacketId, nodes: u32) -> Plot {
        let tampers = self.tampering.strikes(draws);
        let spoofs = self.spoofing.strikes(draws);
        let replays = self.replay.strikes(draws);
        let number = below(draws, u64::from(u32::MAX));
        let other = below(draws, u64::from(nodes.saturating_sub(1))) as u32;
        let later = MILLIS + below(draws, 10 * SECONDS);
        // Skip the sender itself.
        let other = NodeId(if other >= id.from.0 { other + 1 } else { other });
        Plot {
            forgery: Forgery {
                tampered: tampers.then_some(number),
                sender: (spoofs && nodes > 1).then_some(other),
            },
            silent: false,
            replay: replays.then_some(later),
        }
    }
}

impl Forgery {
    /// Returns the changed packet, or `None` if the mutator did not change it.
    pub(crate) fn tampered<P: PartialEq>(
        self,
        packet: &P,
        mutator: Option<&Mutator<P>>,
    ) -> Option<P> {
        let mut draws = draws(self.tampered?, Purpose::Forgery, 0, 0);
        Some((mutator?.0)(packet, &mut draws)).filter(|changed| changed != packet)
    }
}
