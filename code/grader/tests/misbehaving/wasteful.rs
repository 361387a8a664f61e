//! Tests that a correct solution passes, however much it stores and searches.

use crate::{Test, again, says};
use distsys::commit::TwoPhaseCommit;
use distsys::layer::*;
use distsys::raft::course::Raft;
use distsys::replication::{AntiEntropy, LastWriterWins};
use distsys::scenarios::{Scenario, commit, raft, stores};

const PASS: &str = "Your solution kept every guarantee";

pub(crate) const TESTS: &[(&str, Test)] = &[
    ("wasteful_raft_passes", |test| {
        // Only Linux keeps a process to the memory that it may have.
        let smaller = if cfg!(target_os = "linux") { "played with fewer requests" } else { "" };
        says(again("wasteful raft", test).arg("--grade"), &[PASS, smaller], 0)
    }),
    ("wasteful_commit_passes", |test| {
        says(again("wasteful commit", test).arg("--grade"), &[PASS], 0)
    }),
    ("wasteful_store_passes", |test| {
        says(again("wasteful store", test).arg("--grade"), &[PASS], 0)
    }),
];

/// Returns the scenario of a kind that belongs to these tests.
pub(crate) fn scenario(kind: &str) -> Option<Scenario> {
    Some(match kind {
        "wasteful raft" => raft::replicated("raft", |nodes| Wasteful::new(Raft::new(nodes))),
        "wasteful commit" => commit::two_phase_with_data(
            "two-phase-commit",
            |coordinator, patience| Wasteful::new(TwoPhaseCommit::new(coordinator, patience)),
            |it| it.node.data().clone(),
        ),
        "wasteful store" => stores::last_writer("anti-entropy", |replicas, every| {
            Wasteful::new(AntiEntropy::<char, LastWriterWins<u64>>::new(replicas, every))
        }),
        _ => return None,
    })
}

/// A worked solution that keeps a list of all its changes. It searches that list at each change, and stores its whole state
/// after each effect.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Wasteful<L: Layer> {
    node: L,
    changes: Changes<L>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Changes<L: Layer>(Vec<<L::Stable as Stable>::Change>);

impl<L: Layer> Default for Changes<L> {
    fn default() -> Self {
        Changes(Vec::new())
    }
}

impl<L: Layer> Stable for Changes<L> {
    type Change = Wasteful<L>;

    fn apply(&mut self, all: Wasteful<L>) {
        *self = all.changes;
    }
}

impl<L: Layer> Wasteful<L> {
    fn new(node: L) -> Self {
        Wasteful { node, changes: Changes::default() }
    }

    fn act(&mut self, ctx: &mut Context<Self>, event: impl FnOnce(&mut L, &mut Context<L>)) {
        let ((), effects) = ctx.inside(|ctx| event(&mut self.node, ctx));
        for effect in effects {
            match effect {
                Effect::Request(request) => ctx.request(request),
                Effect::Indicate(indication) => ctx.indicate(indication),
                Effect::SetTimer(timer, after) => ctx.set_timer(timer, after),
                Effect::CancelTimer(timer) => ctx.cancel_timer(timer),
                Effect::Store(change) => {
                    std::hint::black_box(self.changes.0.contains(&change));
                    self.changes.0.push(change);
                }
            }
            ctx.store(self.clone());
        }
    }
}

impl<L: Layer> Layer for Wasteful<L> {
    type Implements = L::Implements;
    type Uses = L::Uses;
    type Timer = L::Timer;
    type Stable = Changes<L>;
    const MODEL: Model = L::MODEL;

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.act(ctx, Layer::on_start);
    }
    fn on_request(&mut self, request: Request<L::Implements>, ctx: &mut Context<Self>) {
        self.act(ctx, |node, ctx| node.on_request(request, ctx));
    }
    fn on_receive(&mut self, heard: Indication<L::Uses>, ctx: &mut Context<Self>) {
        self.act(ctx, |node, ctx| node.on_receive(heard, ctx));
    }
    fn on_timeout(&mut self, timer: L::Timer, ctx: &mut Context<Self>) {
        self.act(ctx, |node, ctx| node.on_timeout(timer, ctx));
    }
    fn on_recovery(fresh: Self, changes: Changes<L>, ctx: &mut Context<Self>) -> Self {
        let mut disk = L::Stable::default();
        changes.0.iter().for_each(|change| disk.apply(change.clone()));
        let mut it = Wasteful { changes, ..fresh };
        it.act(ctx, |node, ctx| *node = L::on_recovery(node.clone(), disk, ctx));
        it
    }
    fn facts(&self) -> Vec<Fact> {
        self.node.facts()
    }
    fn outline(&self) -> Vec<Fact> {
        self.node.outline()
    }
}
