//! Worlds in which the panic of a node ends the run and breaks a guarantee.

use super::{IS_FOREIGN, limits, watchdog};
use distsys::facts::Fact;
use distsys::layer::Env;
use distsys::node::{NodeId, Time};
use distsys::scenarios::{AnyWorld, Guarantee, Judge, Outcome, Outcomes, Scenario};
use distsys::sim::hand::{Move, PendingEvent};
use distsys::sim::trace::{Text, Trace, What};
use distsys::spec::{Kind, Violation};
use std::any::Any;
use std::cell::Cell;
use std::panic::{self, AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

/// The guarantee that nodes do not panic.
pub const NO_PANIC: Guarantee = Guarantee {
    name: "node::no_panic",
    says: if IS_FOREIGN { "no node raises an exception" } else { "no node panics" },
    kind: Kind::Safety,
};
/// The guarantee that nodes are deterministic: a run that is repeated has the same trace.
pub const SAME_AGAIN: Guarantee = Guarantee {
    name: "node::deterministic",
    says: "a node does the same when the same happens",
    kind: Kind::Safety,
};

/// The guarantee that requests have a result. It is judged in runs without faults. Nodes that never
/// indicate anything break hardly any other guarantee.
pub const ANSWERS: Guarantee = Guarantee {
    name: "node::answers",
    says: "in a calm run, requests have a result",
    kind: Kind::Liveness,
};

/// The guarantee that a node leads in the end. It is judged in runs without requests and faults,
/// where no other guarantee needs a leader.
pub const LEADS: Guarantee = Guarantee {
    name: "node::leads",
    says: "when nothing goes wrong, a node leads in the end",
    kind: Kind::Liveness,
};

/// The error of a run whose nodes have sent too many packets, or that [`stop_storm`] has ended.
pub(crate) const FLOOD: &str = "the nodes never come to rest, because of a flood of events";
/// A flood has more packets than this, plus an allowance for each request so far.
const MOST_PACKETS: usize = 200_000;
const PACKETS_PER_REQUEST: usize = 2_000;

/// Returns whether the guarantee is one that the grader adds: no panics, or determinism.
pub(crate) fn is_about_the_code(guarantee: &str) -> bool {
    [NO_PANIC.name, SAME_AGAIN.name].contains(&guarantee)
}

/// Catches the panics of a scenario's nodes, and adds the guarantees [`NO_PANIC`], [`ANSWERS`] and [`LEADS`]. The last
/// always holds unless the algorithm `elects` a leader.
pub(crate) fn guarded(scenario: Scenario, elects: bool) -> Scenario {
    let added = [NO_PANIC, ANSWERS, LEADS];
    if elects {
        scenario.with_worlds(&added, |open| watch(open, true))
    } else {
        scenario.with_worlds(&added, |open| watch(open, false))
    }
}

type Opened = Result<Box<dyn AnyWorld>, String>;

fn watch(open: impl FnOnce() -> Opened, elects: bool) -> Opened {
    limits::begin_run();
    let world =
        caught(open).map_err(|words| format!("a node panics as soon as it starts: {words}"))??;
    Ok(Box::new(Watched { world, elects, ending: None, limit: usize::MAX, checkpoint: LONG }))
}

thread_local! {
    /// The message of the last call of [`raise`].
    static RAISED: Cell<Option<String>> = const { Cell::new(None) };
    static IS_IN_A_RUN: Cell<bool> = const { Cell::new(true) };
}

/// Ends the run as a panic in this handler would, because WebAssembly cannot unwind.
pub fn raise(env: &mut Env, message: &str) {
    RAISED.set(Some(message.to_string()));
    // This is the only way in which a handler can stop the simulator.
    env.endless = true;
}

/// Ends the run as a flood, for a host that measures its time.
pub fn stop_storm(env: &mut Env) {
    raise(env, FLOOD);
}

/// Returns the result of `act`, or the message with which a node has panicked or has called [`raise`].
fn caught<T>(act: impl FnOnce() -> T) -> Result<T, String> {
    RAISED.set(None);
    let result = watchdog::watching(|| catch_unwind(AssertUnwindSafe(act)));
    let result = result.map_err(|panic| panic_message(&*panic))?;
    RAISED.take().map_or(Ok(result), Err)
}

/// Does the same as `caught` for a single call of a handler, which belongs to no world.
pub(crate) fn outside_a_run(call: impl FnOnce()) -> Result<(), String> {
    IS_IN_A_RUN.set(false);
    let result = caught(call);
    IS_IN_A_RUN.set(true);
    result
}

/// Returns whether the time of the current handler counts towards the limit of a run.
pub fn is_in_a_run() -> bool {
    IS_IN_A_RUN.get()
}

/// The number of records from which a run ends early if it has broken a safety guarantee.
const LONG: usize = 12_000;
/// The greatest number of records between two checks, which bounds the memory that a flood takes.
const LONGEST_STRETCH: usize = 250_000;

struct Watched {
    world: Box<dyn AnyWorld>,
    elects: bool,
    /// The message of the panic that has ended the run, or [`FLOOD`].
    ending: Option<String>,
    /// The greatest number of records, and the number at which the run is next checked for safety and for a flood.
    limit: usize,
    checkpoint: usize,
}

impl Watched {
    fn guard(
        &mut self,
        act: impl FnOnce(&mut dyn AnyWorld) -> Result<(), String>,
    ) -> Result<(), String> {
        if let Some(words) = &self.ending {
            return Err(words.clone());
        }
        caught(|| act(&mut *self.world)).inspect_err(|words| {
            self.ending = Some(words.clone());
            // After a panic, the trace ends with the event. After `raise`, the simulator has recorded more.
            if let Some(Trace { records, .. }) = self.simulator().and_then(|it| it.trace.as_mut()) {
                let end = records.iter().rposition(|it| matches!(it.what, What::Endless));
                records.truncate(end.unwrap_or(usize::MAX));
            }
        })?
    }

    fn panic(&self) -> Option<&str> {
        self.ending.as_deref().filter(|it| *it != FLOOD)
    }

    fn is_flooded(&mut self) -> bool {
        let Some(trace) = self.simulator().and_then(|it| it.trace.as_ref()) else { return false };
        let (mut packets, mut most) = (0, MOST_PACKETS);
        for record in &trace.records {
            match record.what {
                What::Send { .. } => packets += 1,
                What::Request { .. } => most += PACKETS_PER_REQUEST,
                _ => {}
            }
        }
        packets > most
    }
}

/// The file and line of the last panic.
static PLACE: Mutex<String> = Mutex::new(String::new());

/// Stops panics from printing anything. They are reported with the run.
pub(crate) fn keep_panics_quiet() {
    panic::set_hook(Box::new(|panic| {
        if let (Some(at), Ok(mut place)) = (panic.location(), PLACE.lock()) {
            *place = format!(" ({}:{})", at.file(), at.line());
        }
    }));
}

/// Returns the message and the place of a panic.
fn panic_message(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    let text = text.or(panic.downcast_ref::<&str>().copied()).unwrap_or("it says no more");
    let place = PLACE.lock().map_or_default(|place| place.clone());
    format!("{text}{place}")
}

/// Returns a violation if a run without faults has a request, and no node has ever indicated
/// anything.
fn silence(world: &dyn AnyWorld, over: bool) -> Option<Violation> {
    if !over || world.delivered() > 0 {
        return None;
    }
    let records = world.trace().records;
    if records.iter().any(|record| goes_wrong(&record.what)) {
        return None;
    }
    let asked = records.iter().position(|record| matches!(record.what, What::Request { .. }))?;
    let node = records[asked].node;
    let explanation = format!("node {node} gets a request, and no node ever indicates anything");
    Some(Violation { explanation, records: vec![asked as u64] })
}

/// Whether a record is a fault.
fn goes_wrong(what: &What<Text>) -> bool {
    matches!(
        what,
        What::Lose { .. }
            | What::Duplicate { .. }
            | What::Crash { .. }
            | What::Pause
            | What::Cut { .. }
    )
}

/// Returns a violation if a run has neither requests nor faults, and no node leads.
fn leaderless(world: &dyn AnyWorld, over: bool) -> Option<Violation> {
    let leads = |node| world.facts(node).iter().any(Fact::is_leader);
    if !over || NodeId::all(world.beginning(0).nodes).any(leads) {
        return None;
    }
    let is_busy = |what: &What<Text>| goes_wrong(what) || matches!(what, What::Request { .. });
    // The text of a whole trace takes long to make, and most runs have a request near their start.
    let has_work = |records| world.beginning(records).records.iter().any(|it| is_busy(&it.what));
    if has_work(50) || has_work(usize::MAX) {
        return None;
    }
    let explanation = "the run is over, and no node reports that it leads".to_string();
    Some(Violation { explanation, records: Vec::new() })
}

#[expect(clippy::disallowed_methods, reason = "the checks from which a verdict is made")]
impl AnyWorld for Watched {
    fn plan_further(&mut self, at: Time, event: distsys::scenarios::Further) -> Result<(), String> {
        self.world.plan_further(at, event)
    }
    fn simulator(&mut self) -> Option<&mut distsys::sim::World<distsys::sim::erased::Erased>> {
        self.world.simulator()
    }
    fn pending(&self) -> Vec<PendingEvent> {
        self.world.pending()
    }
    fn play(&mut self, action: Move) -> Result<(), String> {
        self.guard(|world| world.play(action))
    }
    fn step_back(&mut self) -> bool {
        self.ending = None;
        self.world.step_back()
    }
    fn moves(&self) -> &[Move] {
        self.world.moves()
    }
    /// Nodes whose state is corrupt often keep each other busy. The time limit would then hide the violation.
    fn finish(&mut self, until: Time) -> Result<(), String> {
        loop {
            let limit = self.limit.min(self.checkpoint);
            let result = self.guard(|world| watchdog::finish(world, until, limit));
            let is_paused =
                result.is_err() && (self.checkpoint + 1..=self.limit).contains(&self.records());
            if !is_paused || self.outcomes(false).iter().any(|(_, it)| it.is_broken()) {
                return result;
            }
            if self.is_flooded() {
                watchdog::report_flood();
                return Err(self.ending.insert(FLOOD.to_string()).clone());
            }
            self.checkpoint += LONGEST_STRETCH.min(3 * self.checkpoint);
        }
    }
    fn limit(&mut self, records: usize) {
        self.limit = records;
    }
    fn records(&self) -> usize {
        self.world.records()
    }
    fn now(&self) -> Time {
        self.world.now()
    }
    fn trace(&self) -> Trace<Text> {
        self.world.trace()
    }
    fn beginning(&self, records: usize) -> Trace<Text> {
        self.world.beginning(records)
    }
    fn facts(&self, node: NodeId) -> Vec<Fact> {
        self.world.facts(node)
    }
    fn state(&self, node: NodeId) -> Option<String> {
        self.world.state(node)
    }
    fn outcomes(&self, over: bool) -> Outcomes {
        let mut outcomes = self.world.outcomes(over && self.panic().is_none());
        for guarantee in [NO_PANIC, ANSWERS, LEADS] {
            match self.breaks(guarantee.name, over) {
                Some(violation) => outcomes.push((guarantee, Outcome::Broken(violation))),
                None if guarantee == NO_PANIC => outcomes.push((guarantee, Outcome::Holds)),
                // The other two are judged only in some runs, so they are listed only when they are broken.
                None => {}
            }
        }
        outcomes
    }
    fn breaks(&self, guarantee: &str, over: bool) -> Option<Violation> {
        let over = over && self.panic().is_none();
        if guarantee == NO_PANIC.name {
            let words = self.panic()?;
            let last = self.records().saturating_sub(1) as u64;
            let verb = if IS_FOREIGN { "raises an exception" } else { "panics" };
            let explanation = format!("a node {verb}: {words}");
            return Some(Violation { explanation, records: vec![last] });
        }
        if guarantee == ANSWERS.name {
            return silence(&*self.world, over);
        }
        if guarantee == LEADS.name {
            return leaderless(&*self.world, over && self.elects);
        }
        self.world.breaks(guarantee, over)
    }
    fn judged_by(&self, judge: &Judge, over: bool) -> Outcomes {
        self.world.judged_by(judge, over && self.panic().is_none())
    }
    fn requests(&self) -> u32 {
        self.world.requests()
    }
    fn planned(&self) -> Time {
        self.world.planned()
    }
    fn delivered(&self) -> u64 {
        self.world.delivered()
    }
}
