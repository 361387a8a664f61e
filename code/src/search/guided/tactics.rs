//! Varies the kinds, the number and the pace of faults from run to run.

use super::injection::FaultKind::{
    self, Crash, Cut, Isolate, Pause, Restart, RestartAndCutSender, Timer,
};
use crate::rng::Rng;

/// The kinds of faults, each as often as it is to be drawn.
pub(super) const FAULT_KINDS: &[FaultKind] = &[
    Restart,
    Restart,
    RestartAndCutSender,
    Crash,
    Crash,
    Isolate,
    Isolate,
    Isolate,
    Cut,
    Cut,
    Cut,
    Pause,
    Timer,
];
/// The length of a run that is attacked for as long as it has requests.
pub(super) const WHOLE: u64 = 960;

/// The random choices that hold for a whole run.
pub(super) struct Tactics {
    /// The kinds of which the fault at the starting state is one.
    pub(super) first: &'static [FaultKind],
    /// The kinds of all other faults.
    pub(super) kinds: Vec<FaultKind>,
    /// The number of those faults that are left.
    pub(super) faults_left: u64,
    /// They strike within this many events, but not within the first `warm_up` of them.
    pub(super) length: u64,
    pub(super) warm_up: u64,
    /// One in this many rare steps is struck.
    pub(super) odds: u64,
    /// Old packets are tried after one in this many steps, and after all timeouts and recoveries.
    pub(super) probes: u64,
    /// The number of old packets that may still arrive.
    pub(super) old_packets: u64,
    /// Whether the first timers expire together.
    pub(super) races: bool,
    /// Whether the first fault outlasts all timers.
    pub(super) is_long_fault: bool,
}

impl Tactics {
    /// Draws tactics for a new run.
    pub(super) fn opening(rng: &mut Rng, length: u64) -> Self {
        let size = u64::from(length.ilog2()) - 4;
        Tactics {
            first: &[],
            kinds: (0..=rng.below(4)).filter_map(|_| rng.pick(FAULT_KINDS)).collect(),
            faults_left: 1 + rng.below(8 + 4 * size),
            length,
            warm_up: rng.below(length / 2),
            odds: 1 << rng.below(3 + size / 2),
            probes: if rng.one_in(2) { 3 } else { 30 },
            old_packets: 6,
            races: rng.one_in(2),
            is_long_fault: false,
        }
    }

    /// Draws tactics for this visit to a known state. The faults that find most come first.
    pub(super) fn continuing(rng: &mut Rng, visit: u64) -> Self {
        let length = 30 << rng.pick(&[0, 0, 0, 1, 1, 2]).unwrap_or(0);
        let tactics = Tactics::opening(rng, length);
        let first: &[FaultKind] = match visit % 5 {
            1 | 4 => &[Isolate],
            2 => &[Restart],
            3 => &[RestartAndCutSender],
            _ => FAULT_KINDS,
        };
        let faults_left = if rng.one_in(2) { 0 } else { tactics.faults_left };
        Tactics { first, faults_left, warm_up: rng.below(8), races: false, ..tactics }
    }

    /// Draws tactics with one long fault.
    pub(super) fn long_fault(rng: &mut Rng) -> Self {
        let first = &[Isolate, Isolate, Cut, Cut, Crash, Pause];
        Tactics { first, faults_left: 0, is_long_fault: true, ..Tactics::continuing(rng, 0) }
    }
}
