//! Plays one run, and checks the guarantees in it.

use crate::accident::Accident;
use crate::journal::Journal;
use crate::play::{MOST_RECORDS, Player, guarded};
use crate::progress::{Progress, progress};
use crate::report::Failure;
use crate::{Check, Runs};
use contract::layer::Time;
use properties::{Kind, Violation};
use scenarios::{Circumstances, Waiting};
use simulator::{Node, TraceOf, What, World};

/// A run waits for at most this many records, because the Playground has little time.
const MOST_OF_WAIT: usize = 33_000;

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
    /// The time until which it has been played, and the number of records at which it stops waiting.
    end: Time,
    most_records: usize,
    /// The number of further periods of patience that it may get before it is over.
    periods_left: usize,
    waiting: Waiting,
    /// The finding to blame, among those whose example it has become.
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
        let mut periods_left = 1;
        for record in &trace.records {
            match record.what {
                What::Request { .. } => periods_left += 1,
                What::Crash { .. } => {
                    (circumstances.has_crash, circumstances.has_faults) = (true, true);
                }
                What::Lose { .. } | What::Cut { .. } | What::Pause => {
                    circumstances.has_faults = true;
                }
                _ => {}
            }
        }
        Trial {
            end: player.setup.end(),
            most_records: trace.records.len() + MOST_OF_WAIT,
            waiting: Waiting::new(patience(&player.setup.world)),
            broken: None,
            checks,
            player,
            trace,
            accident,
            circumstances,
            periods_left,
        }
    }

    /// Lets the run go on for one more stage, and returns whether there was one. Like any other run, it is over only once
    /// nothing has been delivered for its patience, and then it waits.
    fn play_next_stage(&mut self) -> bool {
        let (world, records) = (&self.player.setup.world, self.trace.records.len());
        let stage = if self.periods_left > 0 {
            Some((self.end + patience(world), self.most_records))
        } else {
            self.waiting.next_stage(self.end, records, Waiting::last_slow_timer(world))
        };
        let Some((end, most_records)) = stage else { return false };
        let room = most_records.min(self.most_records).saturating_sub(records);
        let delivered = world.delivered();
        self.end = self.end.max(end);
        self.accident = self.player.play(self.end - self.player.setup.end(), room);
        self.trace = judged_trace(&mut self.player);
        let is_quiet = self.player.setup.world.delivered() == delivered;
        self.periods_left = if is_quiet { 0 } else { self.periods_left.saturating_sub(1) };
        room > 0
    }

    fn check_all(&mut self, kind: Kind) {
        for index in 0..self.checks.len() {
            if !progress().begin_check(index, kind, self.circumstances) {
                continue;
            }
            if let Some(violation) = self.violation(index, kind) {
                let is_first = progress().report.is_blamed_before(index, self.broken);
                if is_first {
                    self.broken = Some(index);
                }
                progress().note_violation(index, violation, is_first);
            }
        }
    }

    fn violation(&mut self, index: usize, kind: Kind) -> Option<Violation> {
        while kind == Kind::Safety || self.accident.is_none() {
            let outcome = self.checks[index](&self.trace);
            if outcome.is_undecided() {
                progress().report.findings[index].undecided += 1;
            }
            let violation = outcome.violation()?;
            if self.player.is_given_up() {
                return Some(self.first_violation(index, violation));
            }
            if kind == Kind::Safety || !self.play_next_stage() {
                return Some(violation);
            }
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
            match self.checks[index](&trace).violation() {
                Some(earlier) => (broken, violation) = (middle, earlier),
                None => kept = middle,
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

/// Returns the patience of a run. The links of an ideal service have delays of their own, which may be the longest.
fn patience<N: Node>(world: &World<N>) -> Time {
    let slowest = world.links_apart.values().map(|link| link.delay.longest()).max();
    Waiting::patience_in(&world.network, slowest.unwrap_or(0))
}
