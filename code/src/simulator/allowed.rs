//! The faults that a system model allows, from which the fault generator draws.

use crate::menu::{FaultMenu, Partitions};
use contract::model::{Links, Model, Nodes, Timing};
use contract::node::Time;

/// The kinds of faults that the generator may draw. Unlike a [`FaultMenu`], it has no rates and no times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Allowed {
    /// The bounds on delays and pauses.
    pub timing: Timing,
    /// Single packets and single links may be slow.
    pub delays: bool,
    /// Packets may be lost.
    pub loss: bool,
    /// Packets may arrive again, at any later time.
    pub duplicates: bool,
    /// Links may be cut for a while, in one direction or both.
    pub cuts: bool,
    /// Some nodes may be cut off for ever.
    pub lasting_cuts: bool,
    /// Nodes may pause, and single timers may be late.
    pub pauses: bool,
    /// The greatest number of crashes.
    pub crashes: u32,
    /// A node may crash between two effects of a handler.
    pub crashes_within_events: bool,
    /// A crashed node may recover.
    pub recovery: bool,
    /// A time of day may jump. Models say nothing about clocks, so this is off unless a scenario turns it on.
    pub clock_steps: bool,
    /// Timers may run this much too fast, in parts per million, although no clock leaves its uncertainty.
    pub drift_ppm: u32,
    /// A gap between two requests may be widened if it is at least this long. Guarantees may rely on the times of a
    /// workload, so this is `None` unless the workload is made for it.
    pub widens_gaps_from: Option<Time>,
    /// Requests and replies are timed to meet timers and outages, and times of day stand far apart, as far as the other
    /// fields allow.
    pub is_adversarial: bool,
}

impl Allowed {
    /// Returns all that the model allows, except lies: these need a function that changes the algorithm's packets.
    pub const fn by(model: Model) -> Self {
        let is_lossy = !matches!(model.links, Links::Reliable);
        Allowed {
            timing: model.timing,
            delays: true,
            loss: is_lossy,
            duplicates: is_lossy,
            cuts: is_lossy,
            lasting_cuts: is_lossy,
            pauses: true,
            crashes: u32::MAX,
            crashes_within_events: true,
            recovery: !matches!(model.nodes, Nodes::CrashStop),
            clock_steps: false,
            drift_ppm: 0,
            widens_gaps_from: None,
            is_adversarial: false,
        }
    }

    /// Leaves out the faults that take a node or its memory away.
    #[must_use]
    pub const fn without_crashes(self) -> Self {
        Allowed { crashes: 0, lasting_cuts: false, ..self }
    }

    /// Leaves out crashes, cuts and pauses.
    #[must_use]
    pub const fn without_outages(self) -> Self {
        Allowed { cuts: false, pauses: false, ..self.without_crashes() }
    }

    /// Leaves out the worst faults for some seeds, because many guarantees oblige no node after a crash.
    #[must_use]
    pub const fn for_seed(self, seed: u64) -> Self {
        match seed % 5 {
            0 => self.without_outages(),
            2 => self.without_crashes(),
            _ => self,
        }
    }

    /// Leaves out what a menu does not have. To the nodes, a cut is only a series of lost packets.
    #[must_use]
    pub fn within(self, menu: &FaultMenu) -> Self {
        let network = menu.network;
        let copies = [network.duplication, network.late_duplication, network.stale_duplication];
        let loss = !network.loss.is_never();
        Allowed {
            loss: self.loss && loss,
            duplicates: self.duplicates && copies.iter().any(|rate| !rate.is_never()),
            cuts: self.cuts && (loss || menu.partitions != Partitions::default()),
            lasting_cuts: false,
            pauses: self.pauses && menu.pauses > 0,
            crashes: self.crashes.min(menu.crashes),
            recovery: self.recovery && menu.recovery,
            ..self
        }
    }
}
