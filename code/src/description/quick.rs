//! The quick runs of an algorithm, which the Rust Playground can compile in time.

use crate::Algorithm;
#[cfg(feature = "thorough")]
use crate::hand_over;
use contract::layer::{Layer, NodeId, Time, Value};
use harness::{Harness, Interface, Setup};
use scenarios::{Definition, Draw, Obligation};
use simulator::erased::{AnyValue, Erased};
use simulator::{Allowed, TraceOf};
use std::process::ExitCode;
use std::sync::Arc;

impl<R: Value, I: Value> Algorithm<R, I> {
    /// Plays the quick runs, as *Edit and run* does without its thorough judge, and prints a verdict on each guarantee. Ends the
    /// program with the status 1 if one is broken. `assert_correct` searches for longer, and shrinks what it finds.
    ///
    /// The program refuses any argument, with the status 2. With `notebook::prelude`, it has options such as `--search`.
    ///
    /// # Panics
    ///
    /// If there is no guarantee, or if the faults cannot be read or played.
    #[track_caller]
    pub fn main(self) -> ExitCode {
        if let Some(algorithm) = hand_over(self) {
            algorithm.quick_harness().check();
        }
        ExitCode::SUCCESS
    }

    /// Returns the harness of the quick runs.
    #[doc(hidden)]
    #[track_caller]
    pub fn quick_harness(self) -> Harness<Erased> {
        let definition = self.defined().unwrap_or_else(|error| panic!("{error}"));
        let menu = definition.setting.named.clone().unwrap_or_default().menu;
        assert!(
            !menu.tampers(),
            "the messages of {} cannot be tampered with: leave out tamper and byzantine",
            definition.title
        );
        let (usual, draws) = (definition.setting.fewest, definition.workload.is_some());
        let harness = Harness::<Erased>::of(erased(definition)).without_scenario();
        let Algorithm { node, workload, faults, includes_model, quick_runs: runs, model, .. } =
            self;
        let setup = move |nodes, seed, has_workload: bool| {
            let requests = if has_workload { erased_requests(workload(nodes)) } else { Vec::new() };
            // The nodes have lost their model with their type.
            Setup::new(seed, vec![node(nodes); nodes as usize])
                .allowing(|it| *it = Allowed::by(model))
                .with_requests(requests)
                .with_menu(&menu.for_seed(seed))
        };
        let of_menu = setup.clone();
        let of_menu = move |seed| of_menu(usual, seed, true);
        let drawn = move |nodes, seed| setup(nodes, seed, !draws);
        match faults {
            Some(faults) if includes_model => {
                harness.runs(runs, faults, of_menu).drawn_runs(runs / 4, drawn)
            }
            Some(faults) => harness.runs(runs, faults, of_menu),
            None => {
                harness.runs(runs / 5, "no node fails", of_menu).drawn_runs(runs - runs / 5, drawn)
            }
        }
    }
}

/// Without the search, no thorough judge waits for the algorithm.
#[cfg(not(feature = "thorough"))]
fn hand_over<R: Value, I: Value>(algorithm: Algorithm<R, I>) -> Option<Algorithm<R, I>> {
    Some(algorithm)
}

type ErasedService = <Erased as Layer>::Implements;

/// Returns the same definition for nodes that have lost their type, so that the harness is compiled only once.
fn erased<R: Value, I: Value>(typed: Definition<Interface<R, I>>) -> Definition<ErasedService> {
    let mut definition = Definition::new(typed.name, typed.title);
    for Obligation { guarantee, check, premise, .. } in typed.obligations {
        let check = Arc::new(move |trace: &TraceOf<ErasedService>| check(&trace.as_service()));
        definition.oblige(guarantee, check).premise = premise;
    }
    definition.workload = typed.workload.map(|draw| -> Draw<AnyValue> {
        Arc::new(move |nodes, seed| erased_requests(draw(nodes, seed)))
    });
    definition.setting = typed.setting;
    definition
}

fn erased_requests<R: Value>(typed: Vec<(Time, NodeId, R)>) -> Vec<(Time, NodeId, AnyValue)> {
    let mut requests = Vec::new();
    for (at, node, request) in typed {
        requests.push((at, node, AnyValue::new(request)));
    }
    requests
}
