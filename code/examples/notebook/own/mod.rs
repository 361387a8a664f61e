//! The program of an algorithm of one's own, with its options, its figure for a page and its live lab.

mod command;
mod course;
mod lab;

use distsys::layer::{NodeId, Service, Value};
use distsys::sim::{Node, TraceOf};
use distsys::spec::Kind;
use distsys::spec::outcome::Outcome;
use std::process::ExitCode;

pub use course::show_scenario;
use description::subject as search;
pub use distsys::prelude::{
    Event, Events, Interface, Workload, causal_broadcast, fifo_broadcast, fifo_links, network,
    raft_broadcast, reliable_broadcast, reliable_links, total_order_broadcast,
};

/// A [`distsys::Algorithm`] whose `main` has options and draws for pages. That needs the labs, which build on `distsys`.
pub struct Algorithm<R: Value, I: Value>(distsys::Algorithm<R, I>);

impl<R: Value, I: Value> Algorithm<R, I> {
    /// See [`distsys::Algorithm::new`].
    pub fn new<N: Node<Implements: Service<Request = R, Indication = I>>>(
        title: &'static str,
        node: impl Fn(u32) -> N + Copy + Send + Sync + 'static,
        workload: impl Fn(u32) -> Workload<R> + Copy + Send + Sync + 'static,
    ) -> Self {
        Algorithm(distsys::Algorithm::new(title, node, workload))
    }

    /// See [`distsys::Algorithm::nodes`].
    #[must_use]
    pub fn nodes(self, nodes: u32) -> Self {
        Algorithm(self.0.nodes(nodes))
    }

    /// See [`distsys::Algorithm::up_to_nodes`].
    #[must_use]
    pub fn up_to_nodes(self, most: u32) -> Self {
        Algorithm(self.0.up_to_nodes(most))
    }

    /// See [`distsys::Algorithm::any_of`].
    #[must_use]
    pub fn any_of(
        self,
        requests: impl Fn(u32) -> Vec<(NodeId, R)> + Send + Sync + 'static,
    ) -> Self {
        Algorithm(self.0.any_of(requests))
    }

    /// See [`distsys::Algorithm::names`].
    #[must_use]
    pub fn names(self, names: &'static [&'static str]) -> Self {
        Algorithm(self.0.names(names))
    }

    /// See [`distsys::Algorithm::faults`].
    #[must_use]
    pub fn faults(self, faults: &'static str) -> Self {
        Algorithm(self.0.faults(faults))
    }

    /// See [`distsys::Algorithm::further_faults`].
    #[must_use]
    pub fn further_faults(self, faults: &'static str) -> Self {
        Algorithm(self.0.further_faults(faults))
    }

    /// See [`distsys::Algorithm::hide_stores`].
    #[must_use]
    pub fn hide_stores(self) -> Self {
        Algorithm(self.0.hide_stores())
    }

    /// See [`distsys::Algorithm::quick_runs`].
    #[must_use]
    pub fn quick_runs(self, quick_runs: u64) -> Self {
        Algorithm(self.0.quick_runs(quick_runs))
    }

    /// See [`distsys::Algorithm::safety`].
    #[must_use]
    pub fn safety(
        self,
        says: &'static str,
        holds: impl Fn(&Events<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        Algorithm(self.0.safety(says, holds))
    }

    /// See [`distsys::Algorithm::liveness`].
    #[must_use]
    pub fn liveness(
        self,
        says: &'static str,
        holds: impl Fn(&Events<R, I>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Self {
        Algorithm(self.0.liveness(says, holds))
    }

    /// See [`distsys::Algorithm::guarantee`].
    #[must_use]
    pub fn guarantee<T: Into<Outcome>>(
        self,
        kind: Kind,
        says: &'static str,
        check: impl Fn(&TraceOf<Interface<R, I>>) -> T + Send + Sync + 'static,
    ) -> Self {
        Algorithm(self.0.guarantee(kind, says, check))
    }

    /// See [`distsys::Algorithm::assert_correct`].
    #[track_caller]
    pub fn assert_correct(self) {
        self.0.assert_correct();
    }

    /// See [`distsys::Algorithm::assert_breaks`].
    #[track_caller]
    pub fn assert_breaks(self, guarantee: &str) {
        self.0.assert_breaks(guarantee);
    }

    /// Runs the program of the example: shows a run, and searches for one that breaks a guarantee. `--help` lists the
    /// options.
    pub fn main(self) -> ExitCode {
        let Some(algorithm) = description::hand_over(self.0) else { return ExitCode::SUCCESS };
        shell::end_when_output_closes();
        crate::end(algorithm.subject().and_then(command::run))
    }
}
