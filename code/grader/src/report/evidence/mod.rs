//! Names a line of the builder's code, if the failing run has evidence against it.
//!
//! Each rule looks for an event in which one node does something that is wrong in any design, and for the one function
//! that is responsible. A rule that finds the event but several functions ends the search in silence, because later
//! rules would only see the consequences. The worked solution plays no part.

mod case;
mod clocks;
mod commits;
mod crashes;
mod links;
mod logs;
mod maps;
mod packets;
mod queues;
mod sites;
mod source;
mod state;
mod timers;
mod tokens;

pub(crate) use case::is_own;

use crate::verdict::task::Finding;
use case::{Case, Event};
use distsys::node::NodeId;
use distsys::scenarios::{Run, Scenario};
use distsys::sim::Move;
use distsys::sim::trace::{Text, Trace};
use source::{Site, Source};
use std::path::Path;

/// An event in which a node does something wrong.
struct Clue {
    record: usize,
    /// `None` if the evidence fits several functions.
    site: Option<Site>,
    evidence: String,
}

impl Clue {
    fn at(event: &Event, site: Option<Site>, evidence: String) -> Option<Self> {
        Some(Clue { record: event.records.start, site, evidence })
    }

    fn finding(self, source: &Source) -> Option<Finding> {
        let Clue { record, site, evidence } = self;
        let (function, line) = (&source.functions[site?.function], site?.line);
        let line = format!("{}:{line}", source::shown(&function.file));
        Some(Finding { function: function.name.clone(), line, evidence, record })
    }
}

/// The rules, those with the most direct evidence first.
const RULES: [fn(&Case) -> Option<Clue>; 19] = [
    crashes::late_store,
    queues::mishandled_message,
    commits::acts_alone,
    crashes::counts_in_memory,
    crashes::forgets,
    commits::not_stored,
    logs::unjustified_change,
    logs::lost_entry,
    clocks::stays_behind,
    maps::mishandled_key,
    packets::repeat_counts,
    packets::repeat_ignored,
    timers::stops,
    timers::gives_up,
    timers::asks_once,
    commits::keeps_locks,
    crashes::not_resumed,
    links::skips_gap,
    links::stays_unsent,
];

/// Examines a run that breaks a guarantee, given its trace up to the violation. `is_never` says whether the violation
/// is that something never happens.
pub(crate) fn find(
    scenario: &Scenario,
    run: &Run,
    (guarantee, is_never): (&str, bool),
    trace: &Trace<Text>,
) -> Option<Finding> {
    let case = Case::of(scenario, run, (guarantee, is_never), trace)?;
    let clue = RULES.iter().find_map(|rule| rule(&case))?;
    // Without line tables, no call stack has confirmed what was read from the source.
    let mut effects = case.events.iter().flat_map(|event| &event.effects).take(8);
    effects.find(|effect| !case.frames(effect).is_empty())?;
    clue.finding(&case.source)
}

/// Returns the place of a panic, if it is in the builder's code. The explanation ends with the file and line, in brackets.
pub(crate) fn of_panic(explanation: &str, record: usize) -> Option<Finding> {
    let (_, place) = explanation.trim_end_matches([')', '.']).rsplit_once('(')?;
    let (file, line) = place.rsplit_once(':')?;
    let source = Source::of(std::iter::once(file));
    let library =
        Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("src").canonicalize().ok()?;
    let is_own = |site: &Site| !source.functions[site.function].file.starts_with(&library);
    let site = source.at(file, line.parse().ok()?).filter(is_own);
    Clue { record, site, evidence: "The node panics in this line.".to_string() }.finding(&source)
}

/// Replays a run twice, and returns the line of the first effect that differs.
pub(crate) fn of_chance(scenario: &Scenario, run: &Run, trace: &Trace<Text>) -> Option<Finding> {
    let [once, again] = [(); 2].map(|()| Case::of(scenario, run, ("", false), trace));
    let (once, again) = (once?, again?);
    let (event, (effect, _)) =
        once.events.iter().zip(&again.events).find_map(|(event, other)| {
            let mut pairs = event.effects.iter().zip(&other.effects);
            Some((event, pairs.find(|(one, other)| one.noted.effect != other.noted.effect)?))
        })?;
    let evidence = "When the run is repeated, this line is the first to do something else.";
    Clue::at(event, once.decider(event, effect), evidence.to_string())?.finding(&once.source)
}

/// Returns a line for each field of the builder's layer at a node, once the run has this many records. A node that is
/// down has none.
pub(crate) fn fields_after(
    scenario: &Scenario,
    run: &Run,
    node: NodeId,
    records: usize,
) -> Vec<String> {
    let Ok(mut world) = scenario.open(run) else { return Vec::new() };
    while world.records() < records && world.play(Move::Next).is_ok() {}
    let Some(whole) = world.state(node) else { return Vec::new() };
    let own = case::own_layer(scenario, run).map(|layer| state::of_layer(&whole, layer));
    state::in_lines(&own.filter(|it| !it.is_empty()).unwrap_or(whole))
}
