//! Plays one run, and checks the guarantees in it.

use crate::accident::Accident;
use crate::journal::Journal;
use crate::play::{MOST_RECORDS, Player, guarded};
use crate::progress::{Progress, progress};
use crate::report::Failure;
use crate::{Check, Runs};
use contract::layer::{SECONDS, Time};
use properties::{Kind, Violation};
use scenarios::Circumstances;
use simulator::{Node, TraceOf, What};

/// If a guarantee of liveness is not yet met, a run goes on, so that a slow design does not fail. These are the stages:
/// the time after the planned end, and the number of further records that suffice.
const GRACE: [(Time, usize); 2] = [(30 * SECONDS, 30_000), (1_000 * SECONDS, 3_000)];

/// Only this many records of a run that was given up are judged, because many checks take quadratic time.
const JUDGED_OF_FLOOD: usize = 4_000;

/// The description of a scripted run whose situation is not known to have arisen.
const OFF_SCRIPT: &str = "packets and faults at hand-set times";

/// A run that has been played to its planned end.
struct Trial<'a, N: Node> {
    checks: &'a [Check<N::Implements>],
    player: Player<N>,
    trace: TraceOf<N::Implements>,
    accident: Option<Accident>,
    circumstances: Circumstances,
    /// The number of stages of [`GRACE`] that it has had.
    graces: usize,
    /// The first finding whose example it has become.
    broken: Option<usize>,
}

/// Adds a run to the report in progress. `kind` is the index of `runs` in its harness.
pub(crate) fn judge<N: Node>(
    checks: &[Check<N::Implements>],
    runs: &Runs<N>,
    kind: usize,
    seed: u64,
) {
    let about = if runs.arises.is_some() { OFF_SCRIPT } else { runs.about };
    progress().runs += 1;
    progress().journal = Journal { seed, kind, about, ..Journal::EMPTY };
    let (mut player, mut broken) = (None, None);
    let mut accident = guarded(&mut || {
        player = Some(Player::new((runs.setup)(seed)));
        None
    });
    if let Some(player) = player {
        let mut trial = Trial::play(checks, player);
        if runs.arises.is_none() {
            trial.check_all(Kind::Liveness);
        }
        trial.check_all(Kind::Safety);
        (broken, accident) = (trial.broken, trial.accident);
    }
    let mut journal = progress().take_journal();
    match runs.arises {
        Some(arises) if arises(&journal.trace) => journal.about = runs.about,
        Some(_) if broken.is_none() && accident.is_none() => return,
        _ => {}
    }
    progress().report.add_run(journal, broken, accident);
}

impl<'a, N: Node> Trial<'a, N> {
    fn play(checks: &'a [Check<N::Implements>], mut player: Player<N>) -> Self {
        let mut circumstances = Circumstances::default();
        circumstances.is_drawn = player.setup.generator.is_some();
        let accident = player.play(0, MOST_RECORDS);
        let trace = judged_trace(&mut player);
        circumstances.has_faults = circumstances.is_drawn;
        for record in &trace.records {
            match record.what {
                What::Crash { .. } => {
                    (circumstances.has_crash, circumstances.has_faults) = (true, true);
                }
                What::Lose { .. } | What::Cut { .. } | What::Pause => {
                    circumstances.has_faults = true;
                }
                _ => {}
            }
        }
        Trial { checks, player, trace, accident, circumstances, graces: 0, broken: None }
    }

    fn check_all(&mut self, kind: Kind) {
        for index in 0..self.checks.len() {
            if !progress().begin_check(index, kind, self.circumstances) {
                continue;
            }
            if let Some(violation) = self.violation(index, kind) {
                let is_first = !matches!(self.broken, Some(other) if other < index);
                if is_first {
                    self.broken = Some(index);
                }
                progress().note_violation(index, violation, is_first);
            }
        }
    }

    fn violation(&mut self, index: usize, kind: Kind) -> Option<Violation> {
        while kind == Kind::Safety || self.accident.is_none() {
            let Err(violation) = self.checks[index](&self.trace) else { break };
            if violation.is_undecided() {
                progress().report.findings[index].undecided += 1;
                break;
            }
            if self.player.is_given_up() {
                return Some(self.first_violation(index, violation));
            }
            if kind == Kind::Safety || self.graces == GRACE.len() {
                return Some(violation);
            }
            let (longer, records) = GRACE[self.graces];
            self.graces += 1;
            self.accident = self.player.play(longer, records);
            self.trace = judged_trace(&mut self.player);
        }
        None
    }

    /// Finds the event of a flood that breaks a guarantee first, by a binary search.
    fn first_violation(&self, index: usize, mut violation: Violation) -> Violation {
        let (mut kept, mut broken) = (0, self.trace.records.len());
        while kept + 1 < broken {
            let (middle, mut trace) =
                (kept.midpoint(broken), self.player.setup.trace().erased_below());
            trace.records.truncate(progress().journal.whole_events(middle));
            match self.checks[index](&trace) {
                Err(earlier) if !earlier.is_undecided() => (broken, violation) = (middle, earlier),
                _ => kept = middle,
            }
        }
        violation
    }
}

fn judged_trace<N: Node>(player: &mut Player<N>) -> TraceOf<N::Implements> {
    if player.is_given_up()
        && let Some(trace) = &mut player.setup.world.trace
    {
        let judged = progress().journal.whole_events(JUDGED_OF_FLOOD);
        trace.records.truncate(judged);
    }
    player.setup.trace().erased_below()
}

impl Progress {
    /// Returns whether a guarantee is of this kind and is to be checked in the current run.
    fn begin_check(&mut self, index: usize, kind: Kind, run: Circumstances) -> bool {
        let finding = &mut self.report.findings[index];
        if run.excuse(finding.kind, finding.premise).is_some() {
            return false;
        }
        finding.is_checked |= finding.kind == kind;
        finding.kind == kind && finding.wants(&self.journal)
    }

    fn note_violation(&mut self, index: usize, violation: Violation, is_marked: bool) {
        let Violation { explanation, records } = violation;
        let (kind, length) = (self.journal.kind, self.journal.trace.records.len());
        self.report.findings[index].failure = Some(Failure { kind, length, explanation });
        if is_marked {
            self.journal.marked = records;
        }
    }
}
