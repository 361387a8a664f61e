//! The verdict on a run. Every judge takes it from here, so that all of them wait, excuse and blame alike.

use crate::waiting::{Waiting, slow_timer};
use crate::{AnyWorld, Circumstances, Guarantee, Outcome, Outcomes, Report, Run, Scenario};
use contract::layer::Time;
use properties::{Kind, Violation};
use simulator::What;

/// A report includes a vain wait for slow timers if that has at most this many records.
const SHORT_WAIT: usize = 5_000;

/// The verdict on a run: the outcome of each guarantee, and the guarantee to blame.
///
/// It keeps the world that has played the run, so the trace becomes text only for a [report](RunVerdict::report).
pub struct RunVerdict {
    /// The run.
    pub run: Run,
    /// The reason why the run could not be finished, if there is one.
    pub error: Option<String>,
    /// The facts that have decided which guarantees apply.
    pub circumstances: Circumstances,
    /// The world after the run and any wait.
    pub world: Box<dyn AnyWorld>,
    findings: Vec<Finding>,
    /// The broken guarantees in the order of blame, each with its [moment].
    blame: Vec<(Guarantee, usize)>,
    /// The number of records and the time before the wait, or after it if that has broken safety.
    planned: (usize, Time),
    is_wait_shown: bool,
}

/// The result of a guarantee's check, and the reason why it does not count, if there is one.
struct Finding {
    guarantee: Guarantee,
    checked: Outcome,
    excuse: Option<&'static str>,
}

impl Run {
    /// Plays the run, and judges it. Only premises excuse it, because an owner may ask for faults beyond the model.
    ///
    /// The run ends when no event is pending, or when nothing has been delivered for [`patience`](Run::patience) after the
    /// last request and the last fault. If only liveness is broken by then, it gets more time. Fails if the run does not fit
    /// the scenario.
    pub fn verdict(&self, scenario: &Scenario) -> Result<RunVerdict, String> {
        self.verdict_under(scenario, self.circumstances(scenario)?)
    }

    /// Like [`Run::verdict`], but these circumstances excuse the run.
    pub fn verdict_under(
        &self,
        scenario: &Scenario,
        circumstances: Circumstances,
    ) -> Result<RunVerdict, String> {
        let mut world = scenario.open(self)?;
        let error = self.finish(&mut *world).err();
        Ok(RunVerdict::of(scenario, self.clone(), world, error, circumstances))
    }
}

impl RunVerdict {
    /// Judges a world that has played the run. Liveness is left out if an `error` says why the run is not over.
    pub fn of(
        scenario: &Scenario,
        run: Run,
        mut world: Box<dyn AnyWorld>,
        error: Option<String>,
        circumstances: Circumstances,
    ) -> Self {
        let circumstances = circumstances.as_played(&mut *world);
        let mut planned = (world.records(), world.now());
        let (findings, is_wait_shown) =
            decide(scenario, &run, &mut *world, error.is_none(), circumstances);
        let mut blame = Vec::new();
        for finding in &findings {
            if let Some(violation) = finding.violation() {
                blame.push((finding.guarantee, moment(&mut *world, &finding.guarantee, violation)));
            }
        }
        // Later violations are often consequences of the first.
        blame.sort_by_key(|(_, moment)| *moment);
        if is_wait_shown && blame.first().is_some_and(|(it, _)| it.kind == Kind::Safety) {
            planned = (world.records(), world.now());
        }
        RunVerdict { run, error, circumstances, world, findings, blame, planned, is_wait_shown }
    }

    /// Returns the guarantee to blame: the one that is broken first, and one of liveness only if the run is safe.
    pub fn blamed(&self) -> Option<Guarantee> {
        Some(self.blame.first()?.0)
    }

    /// Returns all broken guarantees in the order of blame, each with its [moment].
    pub fn blame(&self) -> &[(Guarantee, usize)] {
        &self.blame
    }

    /// Blames only the guarantees that are wanted. The others keep their outcomes.
    pub fn blame_only(&mut self, is_wanted: impl Fn(&Guarantee) -> bool) {
        self.blame.retain(|(guarantee, _)| is_wanted(guarantee));
    }

    /// Returns the violation of the guarantee with this name, unless that is excused.
    pub fn violation(&self, guarantee: &str) -> Option<&Violation> {
        self.findings
            .iter()
            .filter(|it| it.guarantee.name == guarantee)
            .find_map(Finding::violation)
    }

    /// Returns the outcome of each guarantee.
    pub fn outcomes(&self) -> Outcomes {
        self.findings.iter().map(Finding::outcome).collect()
    }

    /// Returns the outcomes before any excuse, for a judge that shows an excused violation as such.
    pub fn before_excuses(&self) -> Outcomes {
        self.findings.iter().map(|it| (it.guarantee, it.checked.clone())).collect()
    }

    /// Returns whether a check has given up on a guarantee that applies and is wanted.
    pub fn is_undecided(&self, is_wanted: impl Fn(&Guarantee) -> bool) -> bool {
        let mut undecided = self.findings.iter().filter(|it| it.checked.is_undecided());
        undecided.any(|it| it.excuse.is_none() && is_wanted(&it.guarantee))
    }

    /// Returns the lines about the guarantees that a report leaves out, because they fail but do not apply.
    pub fn excuses_as_text(&self) -> String {
        let mut text = String::new();
        for Finding { guarantee: Guarantee { name, says, .. }, excuse, .. } in
            self.findings.iter().filter(|it| it.is_waived())
        {
            let reason = excuse.unwrap_or_default();
            text += &format!(
                "excused {name:<32} {says}\n        It does not apply, because {reason}.\n"
            );
        }
        text
    }

    /// Returns the report for a reader, whose first violation is that of the guarantee to blame. Its trace includes the wait,
    /// if that has helped or shows what slow timers do.
    pub fn report(&self, scenario: &Scenario) -> Report {
        let whole = (self.world.records(), self.world.now());
        let mut report =
            self.report_up_to(scenario, if self.is_wait_shown { whole } else { self.planned });
        for (guarantee, violation) in &mut report.verdicts {
            if self.is_wait_shown && self.violation(guarantee.name).is_some() {
                *violation = self.world.breaks(guarantee.name, true).or(violation.take());
            }
        }
        let place = |wanted: Option<Guarantee>| {
            report.verdicts.iter().position(|(guarantee, _)| Some(*guarantee) == wanted)
        };
        let first = report.broken().map(|(guarantee, _)| *guarantee);
        if let (Some(first), Some(blamed)) = (place(first), place(self.blamed())) {
            report.verdicts[first..=blamed].rotate_right(1);
        }
        report
    }

    /// Returns the report on the run without the wait, unless that has broken safety. The guarantees are in the order of
    /// their definition.
    pub fn report_as_planned(&self, scenario: &Scenario) -> Report {
        self.report_up_to(scenario, self.planned)
    }

    fn report_up_to(&self, scenario: &Scenario, (records, end): (usize, Time)) -> Report {
        let (mut verdicts, mut undecided) = (Vec::new(), Vec::new());
        for Finding { guarantee, checked, .. } in self.findings.iter().filter(|it| !it.is_waived())
        {
            match checked.clone() {
                Outcome::Undecided(details) => undecided.push((*guarantee, details)),
                decided => verdicts.push((*guarantee, decided.violation())),
            }
        }
        let trace = self.world.beginning(records);
        let (healed, bound) = self.run.end(&*self.world);
        Report {
            verdicts,
            undecided,
            promised: self.run.promised(scenario, trace.nodes),
            went_on: end.saturating_sub(healed),
            bound,
            error: self.error.clone(),
            trace,
        }
    }
}

impl Finding {
    fn violation(&self) -> Option<&Violation> {
        match &self.checked {
            Outcome::Broken(violation) if self.excuse.is_none() => Some(violation),
            _ => None,
        }
    }

    fn outcome(&self) -> (Guarantee, Outcome) {
        (self.guarantee, self.excuse.map_or_else(|| self.checked.clone(), Outcome::Excused))
    }

    /// Returns whether the guarantee needs its excuse.
    fn is_waived(&self) -> bool {
        self.excuse.is_some() && self.checked != Outcome::Holds
    }
}

/// Checks and excuses each guarantee. If only liveness is broken, lets the run go on, because chance or a slow timer may
/// delay correct nodes. Also returns whether that wait is worth showing.
#[expect(clippy::disallowed_methods, reason = "this is the verdict")]
fn decide(
    scenario: &Scenario,
    run: &Run,
    world: &mut dyn AnyWorld,
    is_over: bool,
    circumstances: Circumstances,
) -> (Vec<Finding>, bool) {
    let finding = |(guarantee, checked)| {
        let excuse = scenario.excuse(&guarantee, circumstances);
        Finding { guarantee, checked, excuse }
    };
    let mut findings: Vec<_> = world.outcomes(is_over).into_iter().map(finding).collect();
    let mut late: Vec<_> = findings.iter_mut().filter(|it| it.violation().is_some()).collect();
    let is_unsafe = late.iter().any(|it| it.guarantee.kind == Kind::Safety);
    if late.is_empty() || is_unsafe {
        return (findings, false);
    }
    let (unmet, records, is_slow) = (late.len(), world.records(), slow_timer(world).is_some());
    let mut waiting = Waiting::new(run.patience());
    // Nodes that flood the network or fail in the first stage get no second look.
    let mut has_waited = matches!(waiting.go_on(world), Some(Ok(_)));
    while has_waited {
        late.retain_mut(|finding| {
            let is_broken = world.breaks(finding.guarantee.name, true).is_some();
            if !is_broken {
                finding.checked = Outcome::Holds;
            }
            is_broken
        });
        has_waited = !late.is_empty() && waiting.go_on(world).is_some();
    }
    let is_wait_shown = late.len() < unmet || is_slow && world.records() <= records + SHORT_WAIT;
    if is_wait_shown && scenario.owes_safety_in_waits {
        check_safety_again(world, &mut findings);
    }
    (findings, is_wait_shown)
}

/// Adds the violations of safety that have happened during a wait.
#[expect(clippy::disallowed_methods, reason = "this is the verdict")]
fn check_safety_again(world: &dyn AnyWorld, findings: &mut [Finding]) {
    for (guarantee, outcome) in world.outcomes(false).into_iter().filter(|(_, it)| it.is_broken()) {
        if let Some(finding) = findings.iter_mut().find(|it| it.guarantee == guarantee) {
            finding.checked = outcome;
        }
    }
}

/// Returns the record of the event that breaks a guarantee. Liveness is broken only after all events.
pub fn moment(world: &mut dyn AnyWorld, guarantee: &Guarantee, violation: &Violation) -> usize {
    if guarantee.kind == Kind::Liveness {
        return usize::MAX;
    }
    let last = violation.records.iter().max().map_or(world.records(), |&last| last as usize);
    let trace = world.simulator().and_then(|it| it.trace.as_ref());
    let record = trace.and_then(|it| it.records.get(last));
    let result = record.filter(|it| matches!(it.what, What::Deliver { .. } | What::Facts { .. }));
    result.and_then(|it| it.cause).map_or(last, |cause| cause as usize)
}
