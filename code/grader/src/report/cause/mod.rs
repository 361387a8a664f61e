//! Shows the cause of a violation: the events on which it depends, each with its effects, their lines, and the state that
//! it changes. Nothing here knows an algorithm or reads source code.

mod choice;
mod details;
mod effect;
mod entry;
mod faults;
mod history;
mod listing;
mod nearest;
mod nodes;
mod origin;
mod screen;
mod short;
mod slice;
mod state;
mod survey;

pub(crate) use details::{Details, Edited};
pub(crate) use faults::Needed;
pub(crate) use short::cut;

use crate::verdict::task::Cause;
use choice::Choice;
use distsys::draw::story::Times;
use distsys::draw::transcript;
use distsys::layer::{NodeId, Time};
use distsys::scenarios::{AnyWorld, Run, Scenario};
use distsys::sim::trace::{Text, Trace, What};
use entry::{Entry, Narrator};
use history::History;
use std::collections::{BTreeMap, BTreeSet};
use survey::Survey;

/// A violation whose cause is wanted.
pub(crate) struct Broken<'a> {
    pub(crate) guarantee: &'a str,
    /// The records that it cites.
    pub(crate) cited: &'a [usize],
    /// Whether it is that something never happens.
    pub(crate) is_liveness: bool,
    /// The faults that the screen must have.
    pub(crate) needed: &'a [Needed],
}

impl Cause {
    /// Returns the records of all events and faults on which the violation depends, or else of the most telling ones.
    pub(crate) fn main(&self) -> &[usize] {
        if self.title == choice::OF_A_SLICE { &self.records } else { &self.summarised }
    }
}

/// Finds the cause of the violation with which `trace` ends.
pub(crate) fn find(
    scenario: &Scenario,
    run: &Run,
    trace: &Trace<Text>,
    broken: &Broken,
) -> Option<Cause> {
    let world = &mut *scenario.open(run).ok()?;
    let mut history = History::of(world, trace.records.len())?;
    history.names.clone_from(&scenario.style.names);
    let history = &history;
    let survey = &Survey::of(history);
    let cited =
        broken.cited.iter().copied().filter(|&it| it < history.trace.records.len()).collect();
    let (mut slice, mut late) = (None, Time::MAX);
    if !broken.is_liveness {
        slice = choice::confirmed_slice(history, survey, &cited, world, broken.guarantee);
    } else if !world.pending().is_empty() {
        late = world.planned().midpoint(world.now());
    }
    let mut choice = slice.unwrap_or_else(|| choice::overview(history, survey, &cited, late));

    let sentences = transcript(trace, &scenario.style).into_iter();
    let sentences = sentences.filter_map(|it| Some((it.index, it.text.split_once(": ")?.1.into())));
    let narrator = &Narrator::new(history, survey, sentences.collect(), Times::of(trace));
    let lister = Lister { history, survey, narrator, run, cited: &cited };
    let (mut entries, mut records) = lister.list(&choice, &BTreeSet::new());
    if broken.is_liveness {
        nearest::focus_on_standstill(&mut entries);
    } else {
        nearest::focus_on_conflict(history, &cited, &mut entries);
    }
    if let Some(wider) = lister.with_origins(&mut choice, &entries, world, broken.guarantee) {
        (entries, records) = wider;
    }
    origin::mark(history, &mut entries);
    Some(Cause {
        title: choice.title.to_string(),
        listing: listing::text(&entries),
        records,
        ..summary(history, survey, &entries, &cited, broken, narrator.times)
    })
}

/// Makes the entries for a choice of events.
struct Lister<'a> {
    history: &'a History,
    survey: &'a Survey,
    narrator: &'a Narrator<'a>,
    run: &'a Run,
    cited: &'a BTreeSet<usize>,
}

impl Lister<'_> {
    /// Returns the entries, and the records of the chosen events and their faults.
    fn list(&self, choice: &Choice, origins: &BTreeSet<usize>) -> (Vec<Entry>, Vec<usize>) {
        let Lister { history, survey, narrator, run, cited } = *self;
        let mut faults = faults(history, &choice.events, cited, choice.is_slice);
        // In such a run, the ending says that nodes are slow.
        faults
            .retain(|&it| !run.has_late_timers() || !matches!(history.what(it), What::Slow { .. }));
        let mut entries =
            listing::entries(history, survey, narrator, &choice.events, &faults, origins);
        for entry in &mut entries {
            entry.is_endless = entry.event.is_some_and(|it| choice.endless.contains(&it));
        }
        let records = choice.events.iter().map(|&index| history.events[index].record);
        (entries, records.chain(faults).collect::<BTreeSet<_>>().into_iter().collect())
    }

    /// Adds the events that cause those in focus to the choice, and lists it again with the same focus. Returns `None` if
    /// there is nothing to add.
    fn with_origins(
        &self,
        choice: &mut Choice,
        entries: &[Entry],
        world: &mut dyn AnyWorld,
        guarantee: &str,
    ) -> Option<(Vec<Entry>, Vec<usize>)> {
        let Lister { history, survey, cited, .. } = *self;
        let index = |record: &usize| history.events.partition_point(|it| it.record < *record);
        let mut origins = origin::missing(history, entries);
        origins.retain(|record| survey.kinds[index(record)].is_some());
        if origins.is_empty() {
            return None;
        }
        let focus: BTreeMap<_, _> =
            entries.iter().filter_map(|it| Some((it.record, it.focus?))).collect();
        if !choice.is_slice {
            choice.events.extend(origins.iter().map(index));
        } else if origins.iter().any(|record| !choice.events.contains(&index(record))) {
            // A slice must also have the events on which the new ones depend.
            let needed = cited.iter().chain(&origins).chain(focus.keys()).copied().collect();
            *choice = choice::confirmed_slice(history, survey, &needed, world, guarantee)?;
        }
        let (mut entries, records) = self.list(choice, &origins);
        for entry in &mut entries {
            entry.focus = focus.get(&entry.record).copied();
        }
        Some((entries, records))
    }
}

/// Returns the part of a cause that is for the screen.
fn summary(
    history: &History,
    survey: &Survey,
    entries: &[Entry],
    cited: &BTreeSet<usize>,
    broken: &Broken,
    times: Times,
) -> Cause {
    let Broken { is_liveness, needed, .. } = *broken;
    let ranked = nearest::ranked(history, survey, cited, entries, broken);
    let records = &history.trace.records;
    let marked = entries.iter().filter(|it| it.focus.is_some());
    let involved = ranked.iter().filter(|it| is_liveness || it.focus.is_some());
    let state =
        nodes::rows(history, survey, &involved.map(|it| it.node).collect::<Vec<_>>(), is_liveness);
    let waits = if is_liveness { nodes::waits(history, survey) } else { Vec::new() };
    let (shown, events) = screen::fitting(&ranked, |shown| {
        // Their title and the empty line below them take two more lines.
        let faults = faults::rows(needed, shown, times).len();
        state.len() + waits.len() + if faults > 0 { faults + 2 } else { 0 }
    });
    let mut summary = String::new();
    for (title, rows) in [
        ("The state in the end:", state),
        ("What the nodes wait for:", waits),
        ("The failure needs these faults, besides any below:", faults::rows(needed, &shown, times)),
        ("The main events, in brief:", events),
    ] {
        if !rows.is_empty() {
            summary += &format!("{title}\n  {}\n\n", rows.join("\n  "));
        }
    }
    Cause {
        summary: summary.trim_end().to_string(),
        summarised: shown.iter().map(|it| it.record).collect(),
        marked: marked.map(|it| (it.record, records[it.record].at)).collect(),
        ..Cause::default()
    }
}

/// Returns the records of the faults to list. Any of them can keep something from happening, but a cut link does not
/// change what a node does, or when.
fn faults(
    history: &History,
    events: &BTreeSet<usize>,
    cited: &BTreeSet<usize>,
    is_slice: bool,
) -> BTreeSet<usize> {
    let events = events.iter().map(|&index| &history.events[index]);
    let last: BTreeMap<NodeId, usize> = events.map(|event| (event.node, event.record)).collect();
    let mut faults = BTreeSet::new();
    for (index, record) in history.trace.records.iter().enumerate() {
        let is_shown = match record.what {
            What::Crash { .. }
            | What::Clock { .. }
            | What::Pause
            | What::Resume
            | What::Slow { .. } => {
                !is_slice || cited.contains(&index) || last.get(&record.node) > Some(&index)
            }
            What::Cut { .. } | What::Heal { .. } => !is_slice,
            _ => false,
        };
        if is_shown {
            faults.insert(index);
        }
    }
    faults
}

/// Returns a line for each field of the builder's layer at each node, once the run has this many records.
pub(crate) fn states(scenario: &Scenario, run: &Run, records: usize) -> Vec<Vec<String>> {
    let history = scenario.open(run).ok().and_then(|mut world| History::of(&mut *world, records));
    let Some(history) = history else { return Vec::new() };
    let (survey, mut hosts) = (Survey::of(&history), history.hosts());
    for event in history.events.iter().take_while(|event| event.record < records) {
        let _ = history.replay(event, &mut hosts[event.node.0 as usize]);
    }
    hosts.iter().map(|host| state::fields(&survey.state(host))).collect()
}
