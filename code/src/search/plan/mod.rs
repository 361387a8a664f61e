//! The search that every judge uses: all methods, one after the other, under one budget.

mod targets;

pub use targets::short_runs;

use crate::generator::{adversarial_workload, drawn_workload, with_drawn_faults};
use crate::{Guided, Rounds, Rule, Systematic, Tried};
use contract::model::Timing;
use scenarios::{AnyWorld, Circumstances, Guarantee, Run, RunVerdict, Scenario};
use simulator::Allowed;
use std::panic::{AssertUnwindSafe, catch_unwind};
use targets::{Drawing, Targets};

/// How long a search goes on. It counts runs and events, so the result does not depend on the machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Budget {
    /// The number of runs with the faults of a menu.
    pub seeds: u64,
    /// The number of events for the aimed searches. The other methods take their lengths from it.
    pub events: u64,
}

impl Budget {
    /// The budget of a test, and of *Edit and run*.
    pub const USUAL: Budget = Budget { seeds: 200, events: 200_000 };

    /// Returns the budget with this number of events.
    #[must_use]
    pub const fn with_events(self, events: u64) -> Self {
        Budget { events, ..self }
    }
}

/// The generator draws a run, and each scene gets a variation, for every so many events of the budget.
const EVENTS_PER_RUN: u64 = 1_000;
/// Adversarial runs go on until they have had the events of the budget, but at most one is drawn for this many.
const EVENTS_PER_ADVERSARIAL_RUN: u64 = 100;

/// A scenario gets the whole budget if the first few runs of its menus have this many events on average.
const LONG_RUN: u64 = 100;
const SAMPLES: usize = 4;

/// A way to look for a run that goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Method {
    /// Scripts, and menus of faults with many seeds.
    Seeds,
    /// Every small change to short runs.
    Changes,
    /// The guided search, with faults that end when the menu says. It judges progress too.
    Timely,
    /// The search in rounds.
    Rounds,
    /// The guided search, with faults of any length.
    Guided,
    /// The fault generator.
    Generator,
    /// The fault generator, with [adversarial](scenarios::drawn::ADVERSARIAL) requests.
    Adversary,
    /// Runs that take their times and their sizes from the program.
    Scaled,
}

impl Method {
    /// All methods, in the order in which [`Search::run`] tries them.
    pub const ALL: [Method; 8] = [
        Method::Seeds,
        Method::Changes,
        Method::Timely,
        Method::Rounds,
        Method::Guided,
        Method::Generator,
        Method::Adversary,
        Method::Scaled,
    ];

    /// Describes its runs.
    pub fn about(self) -> &'static str {
        match self {
            Method::Seeds => "runs with random faults from a menu",
            Method::Changes => "small changes to short runs",
            Method::Timely => "runs with aimed faults that end in time",
            Method::Rounds => "chosen orders of events",
            Method::Guided => "runs with aimed faults of any length",
            Method::Generator => "runs with faults that the generator draws",
            Method::Adversary => "runs whose requests meet timers, restarts and outages",
            Method::Scaled => {
                "runs that outlast each timer, lose each set of nodes, or leave one far behind"
            }
        }
    }
}

/// The run that goes wrong, if a search has found one. The error says that a run does not fit the scenario.
type Found = Result<Option<Run>, String>;

/// A run that goes wrong, as the search that has found it judges it.
#[doc(hidden)]
pub enum Find {
    /// It breaks the guarantee that the verdict blames, or cannot be finished.
    Judged(Box<RunVerdict>),
    /// A node or a check panics in it.
    Panics(Box<Run>),
}

/// Makes a run. It passes each version to its argument before it plays that.
type Draw<'a> = &'a dyn Fn(&mut dyn FnMut(&dyn Fn() -> Run)) -> Result<Run, String>;

/// A search for a run that goes wrong: one that breaks a guarantee whose premise it meets, or in which a node panics. The
/// same seed gives the same runs. [`shrink`](crate::shrink) shrinks what it finds.
///
/// ```
/// use distsys::scenarios::links;
/// use distsys::search::{Budget, Search};
///
/// let fifo = links::scenarios().into_iter().find(|it| it.name == "fifo-link").unwrap();
/// let mut search = Search::new(&fifo).unwrap();
/// assert_eq!(search.run(Budget::USUAL.with_events(2_000)), Ok(None));
/// assert!(search.runs() > 100);
/// ```
pub struct Search<'a> {
    scenario: &'a Scenario,
    targets: Targets,
    wanted: Option<Vec<&'a str>>,
    seed: u64,
    on_run: Option<&'a mut dyn FnMut(&Run)>,
    finish: fn(&Run, &Scenario, &mut dyn AnyWorld) -> Result<(), String>,
    /// The runs that it has judged itself, and their events. The aimed searches judge their own.
    judged: u64,
    events: u64,
    /// The verdict on the run that it has found last.
    verdict: Option<RunVerdict>,
    /// What it has tried so far, apart from the search in rounds.
    pub tried: Tried,
    /// The number of runs of the search in rounds. Most of them share their beginning with others.
    pub reordered: u64,
    /// The number of runs on which a check has given up. They show nothing.
    pub undecided: u64,
    /// The first run that could not be finished, and did not count as going wrong.
    pub unfinished: Option<Run>,
}

impl<'a> Search<'a> {
    /// Prepares a search with the scenes and hunts of a scenario, or with the faults that its definition names.
    pub fn new(scenario: &'a Scenario) -> Result<Self, String> {
        Ok(match &scenario.setting().named {
            Some(named) => Search::around(
                scenario,
                &Run::new(scenario, 1).with_faults(named.menu.clone()),
                false,
            ),
            None => Search::with(scenario, Targets::of_hunts(scenario)?, 0),
        })
    }

    /// Prepares a search with the workload and the menu of one run. `has_deadline` says that its `until` was given, even if
    /// that has the usual value.
    pub fn around(scenario: &'a Scenario, run: &Run, has_deadline: bool) -> Self {
        Search::with(scenario, Targets::around(scenario, run, has_deadline), run.seed)
    }

    /// Prepares a search in which every method takes these runs as they are. The guided search judges progress too, so
    /// their workloads must outlast any outage.
    pub fn among(scenario: &'a Scenario, runs: Vec<Run>) -> Result<Self, String> {
        Ok(Search::with(scenario, Targets::among(scenario, runs)?, 0))
    }

    fn with(scenario: &'a Scenario, targets: Targets, seed: u64) -> Self {
        // It knows which faults the menus declare, and so can say which of them never struck.
        let declared = if targets.timely.is_empty() { &targets.aimed } else { &targets.timely };
        let tried = Guided::new(scenario, declared.clone(), seed).tried;
        let (wanted, on_run) = (None, None);
        Search {
            scenario,
            targets,
            wanted,
            seed,
            on_run,
            finish: |run, _, world| run.finish(world),
            judged: 0,
            events: 0,
            verdict: None,
            tried,
            reordered: 0,
            undecided: 0,
            unfinished: None,
        }
    }

    /// Looks only for violations of the guarantees with these names. Otherwise a run without an end goes wrong too.
    #[must_use]
    pub fn only(self, guarantees: impl IntoIterator<Item = &'a str>) -> Self {
        Search { wanted: Some(guarantees.into_iter().collect()), ..self }
    }

    /// Sets the seed of the aimed searches and of the generator.
    #[must_use]
    pub fn with_seed(self, seed: u64) -> Self {
        Search { seed, ..self }
    }

    /// Reports each version of a run before it is played, in case it never ends. This makes most methods much slower.
    #[must_use]
    pub fn reporting(self, on_run: &'a mut dyn FnMut(&Run)) -> Self {
        Search { on_run: Some(on_run), ..self }
    }

    /// Ends each run that it judges itself as soon as the nodes have settled.
    #[doc(hidden)]
    #[must_use]
    pub fn ending_once_settled(self) -> Self {
        Search { finish: Run::finish_once_settled, ..self }
    }

    /// Returns the number of runs that have been judged so far.
    pub fn runs(&self) -> u64 {
        self.tried.runs + self.reordered - self.undecided
    }

    /// Returns whether a check has given up in most runs, so that finding nothing is no pass.
    pub fn is_undecided(&self) -> bool {
        2 * self.undecided > self.judged
    }

    /// Tries all methods, up to the first that finds a run.
    pub fn run(&mut self, budget: Budget) -> Found {
        self.first_of(Method::ALL, |search, method| search.play(method, budget))
    }

    /// Searches with one of the methods that return a run, such as [`Search::play`], and returns that run with its verdict.
    #[doc(hidden)]
    pub fn find(&mut self, look: impl FnOnce(&mut Self) -> Found) -> Result<Option<Find>, String> {
        let Some(run) = look(self)? else { return Ok(None) };
        Ok(Some(match self.verdict.take() {
            Some(verdict) => Find::Judged(Box::new(verdict)),
            None => Find::Panics(Box::new(run)),
        }))
    }

    /// Tries one method, with its share of the budget.
    pub fn play(&mut self, method: Method, Budget { seeds, events }: Budget) -> Found {
        let runs = events / EVENTS_PER_RUN;
        let events = self.share_of(events);
        let has_safety = !self.aims(false).is_empty();
        let has_endless = has_safety && !self.targets.aimed.is_empty();
        let timely = match (self.targets.timely.is_empty(), has_endless) {
            (true, _) => 0,
            (false, true) => events / 2,
            (false, false) => events,
        };
        // The search in rounds needs fewer events to make faults coincide.
        let has_rounds =
            has_endless && self.targets.reordered.iter().any(|it| self.may_reorder(it));
        let rounds = if has_rounds { events / 2 - events / 16 } else { 0 };
        match method {
            Method::Seeds => {
                self.repeat(1..=seeds.div_ceil(self.targets.seeded.len().max(1) as u64))
            }
            Method::Changes => self.vary(runs as usize),
            Method::Timely => self.aim_in_time(timely),
            Method::Rounds => self.reorder(rounds),
            Method::Guided => self.aim(events - timely.max(rounds)),
            Method::Generator => self.draw(self.seeds_of_generator(runs)),
            Method::Adversary => {
                let enough = self.events + events;
                let seeds = self.seeds_of_generator(events / EVENTS_PER_ADVERSARIAL_RUN);
                self.first_of(seeds.zip(0..), |search, (seed, played)| {
                    let is_done = played >= runs / 2 && search.events >= enough;
                    if is_done { Ok(None) } else { search.draw_adversarial([seed]) }
                })
            }
            Method::Scaled => self.scale(runs),
        }
    }

    /// Returns the events that the scenario gets of a budget. The course's scenarios with short runs get fewer, because the
    /// same events would repeat each of their few behaviours many times. An owner's workload may be short for a deep bug.
    fn share_of(&self, events: u64) -> u64 {
        if self.scenario.setting().named.is_some() || self.targets.seeded.is_empty() {
            return events;
        }
        let length = |run: &Run| {
            let mut world = self.scenario.open(run).ok()?;
            run.finish(&mut *world).ok()?;
            Some(world.moves().len() as u64)
        };
        let samples = self.targets.seeded.iter().take(SAMPLES);
        let lengths = samples
            .clone()
            .map(|run| catch_unwind(AssertUnwindSafe(|| length(run))).ok().flatten());
        let mean = lengths.map(|it| it.unwrap_or(LONG_RUN)).sum::<u64>() / samples.len() as u64;
        events / LONG_RUN * mean.clamp(LONG_RUN / 5, LONG_RUN)
    }

    /// Returns this many seeds, none of which a search with the next seed has.
    fn seeds_of_generator(&self, runs: u64) -> impl Iterator<Item = u64> + use<> {
        let first = self.seed.wrapping_mul(runs);
        (0..runs).map(move |number| u64::from(first.wrapping_add(number) as u32))
    }

    fn may_reorder(&self, run: &Run) -> bool {
        ![self.scenario.model.timing, run.faults.synchrony.timing()].contains(&Timing::Synchronous)
    }

    /// Plays the calm scripts, unless it has done so before, and then all other runs with each of these seeds.
    pub fn repeat(&mut self, seeds: impl IntoIterator<Item = u64>) -> Found {
        let (scripts, seeded) =
            (std::mem::take(&mut self.targets.scripts), self.targets.seeded.clone());
        let repeated =
            seeds.into_iter().flat_map(|seed| seeded.iter().map(move |it| it.with_seed(seed)));
        self.first_of(scripts.into_iter().chain(repeated), |search, run| search.judge(run, true))
    }

    /// Plays up to `most` variations of each scene, those with the fewest changes first.
    pub fn vary(&mut self, most: usize) -> Found {
        let scenario = self.scenario;
        let mut systematic = Systematic::of(scenario, 2).at_most(most);
        if scenario.allowed_in(&Run::new(scenario, 0)).crashes == 0 {
            systematic.crashes.clear();
        }
        let scenes = self.targets.scenes.clone();
        let variations = scenes.iter().flat_map(|scene| systematic.of_run(scenario, scene));
        self.first_of(variations, |search, variation| {
            let run = variation?.run;
            // A change may delay a packet beyond the bound on which a synchronous algorithm relies.
            if scenario.model.timing == Timing::Synchronous && !run.stays_within(scenario)? {
                return Ok(None);
            }
            search.judge(run, true)
        })
    }

    /// Plays one run of the fault generator for each seed.
    pub fn draw(&mut self, seeds: impl IntoIterator<Item = u64>) -> Found {
        self.first_of(seeds, |search, seed| {
            let run = match &search.targets.drawing {
                Drawing::Never => return Ok(None),
                Drawing::FromHunts(hunts) => drawn_workload(search.scenario, hunts, seed),
                Drawing::Around { run, .. } => run.with_seed(seed),
            };
            search.judge_with_drawn_faults(&run, false)
        })
    }

    /// Like [`Search::draw`], with adversarial requests.
    pub fn draw_adversarial(&mut self, seeds: impl IntoIterator<Item = u64>) -> Found {
        self.first_of(seeds, |search, seed| {
            let Some(runs) = search.free_bases() else { return Ok(None) };
            search.judge_with_drawn_faults(&adversarial_workload(search.scenario, runs, seed), true)
        })
    }

    /// Returns the runs whose workloads may be replaced. A run of the course's scenario that is given by hand keeps its own.
    fn free_bases(&self) -> Option<&[Run]> {
        match &self.targets.drawing {
            Drawing::FromHunts(hunts) => Some(hunts),
            Drawing::Around { run, .. } if self.scenario.setting().named.is_some() => {
                Some(std::slice::from_ref(&**run))
            }
            Drawing::Around { .. } | Drawing::Never => None,
        }
    }

    /// Plays the runs of each [`Rule`], in proportion to this number of the generator's runs.
    fn scale(&mut self, runs: u64) -> Found {
        let Some(bases) = self.free_bases().map(<[Run]>::to_vec) else { return Ok(None) };
        let (scenario, keeps_to_menu) = (self.scenario, self.keeps_to_menu());
        let allow = |run: &Run| allowed_in(scenario, run, keeps_to_menu);
        let allowed = allow(bases.first().unwrap_or(&Run::new(scenario, 0)));
        self.first_of(Rule::ALL, |search, rule| {
            let usual = Budget::USUAL.events / EVENTS_PER_RUN;
            let count = rule.runs(scenario, allowed) * runs / usual;
            search.first_of(search.seeds_of_generator(count), |search, number| {
                search.judge_drawn(&|report| {
                    rule.run((scenario, &bases), number, &allow, &mut |run| report(&|| run.clone()))
                })
            })
        })
    }

    fn keeps_to_menu(&self) -> bool {
        matches!(self.targets.drawing, Drawing::Around { keeps_to_menu: true, .. })
    }

    fn judge_with_drawn_faults(&mut self, run: &Run, is_adversarial: bool) -> Found {
        let scenario = self.scenario;
        let mut allowed = allowed_in(scenario, run, self.keeps_to_menu()).for_seed(run.seed);
        allowed.is_adversarial = is_adversarial;
        self.judge_drawn(&|report| with_drawn_faults(scenario, run, allowed, report))
    }

    /// Draws a run, and judges it. If a node panics meanwhile, judges the run so far, which panics again.
    fn judge_drawn(&mut self, draw: Draw) -> Found {
        let on_run = &mut self.on_run;
        let mut report = |so_far: &dyn Fn() -> Run| on_run.iter_mut().for_each(|it| it(&so_far()));
        let run = catch_unwind(AssertUnwindSafe(|| draw(&mut report))).unwrap_or_else(|_| {
            let mut last = None;
            let again =
                catch_unwind(AssertUnwindSafe(|| draw(&mut |so_far| last = Some(so_far()))));
            again.unwrap_or_else(|_| last.ok_or_else(|| "a run cannot be drawn".to_owned()))
        })?;
        // Such a run keeps neither the rates nor the times of a menu, and progress may rely on these.
        self.judge(run, !self.keeps_to_menu())
    }

    /// Lets the guided search play this many events.
    pub fn aim(&mut self, events: u64) -> Found {
        // After a timely search, it must not repeat that one's runs.
        let seed = if self.targets.timely.is_empty() { self.seed } else { !self.seed };
        let guided = Guided::new(self.scenario, self.targets.aimed.clone(), seed);
        self.guide(guided, self.targets.aims_at_progress, events)
    }

    fn aim_in_time(&mut self, events: u64) -> Found {
        let Some(run) = self.targets.timely.first() else { return Ok(None) };
        let guided = Guided::new(self.scenario, [run.clone()], self.seed).until(run.faults.until);
        self.guide(guided, true, events)
    }

    fn guide(&mut self, guided: Guided, judges_progress: bool, events: u64) -> Found {
        let mut guided = guided.only(self.aims(judges_progress));
        let on_run = &mut self.on_run;
        let found =
            guided.search_aloud(events, &mut |run| on_run.iter_mut().for_each(|it| it(run)));
        self.tried = std::mem::take(&mut self.tried).merge(guided.tried);
        self.with_verdict(found?, judges_progress)
    }

    /// Lets the search in rounds play this many events.
    pub fn reorder(&mut self, events: u64) -> Found {
        let wanted = self.aims(false);
        let mut rounds =
            Rounds::new(self.scenario, self.targets.reordered.clone(), self.seed)?.only(wanted);
        if let Some(on_run) = &mut self.on_run {
            rounds = rounds.reporting(&mut **on_run);
        }
        let found = rounds.search(events);
        self.reordered += rounds.runs;
        self.with_verdict(found?, false)
    }

    /// Returns the wanted guarantees that apply to the runs of an aimed search, which always have faults.
    fn aims(&self, judges_progress: bool) -> Vec<&'static str> {
        let mut aimed = Circumstances::default();
        aimed.has_faults = true;
        let aimed = if judges_progress { aimed } else { aimed.for_safety_alone() };
        let all = self.scenario.promises.iter();
        let applying = all.filter(|it| self.scenario.excuse(it, aimed).is_none());
        applying.filter(|it| self.wants(it)).map(|it| it.name).collect()
    }

    fn wants(&self, guarantee: &Guarantee) -> bool {
        self.wanted.as_ref().is_none_or(|all| all.contains(&guarantee.name))
    }

    fn circumstances(&self, run: &Run, judges_progress: bool) -> Result<Circumstances, String> {
        let circumstances = run.circumstances(self.scenario)?;
        Ok(if judges_progress { circumstances } else { circumstances.for_safety_alone() })
    }

    /// Returns the find of an aimed search, and keeps the verdict on it.
    fn with_verdict(&mut self, found: Option<Run>, judges_progress: bool) -> Found {
        let Some(run) = found else { return Ok(None) };
        let judge = || {
            let circumstances = self.circumstances(&run, judges_progress)?;
            let mut verdict = run.verdict_under(self.scenario, circumstances)?;
            verdict.blame_only(|it| self.wants(it));
            Ok::<_, String>(verdict)
        };
        self.verdict = catch_unwind(AssertUnwindSafe(judge)).ok().transpose()?;
        Ok(Some(run))
    }

    /// Plays and counts a run. If it goes wrong, returns it, and keeps the verdict on it.
    fn judge(&mut self, run: Run, judges_progress: bool) -> Found {
        if let Some(on_run) = &mut self.on_run {
            on_run(&run);
        }
        self.verdict = None;
        let goes_wrong = catch_unwind(AssertUnwindSafe(|| {
            let mut world = self.scenario.open(&run)?;
            let error = (self.finish)(&run, self.scenario, &mut *world).err();
            let is_over = error.is_none();
            // The wait of a verdict does not count against the budget.
            self.tried.add(&mut *world);
            self.judged += 1;
            self.events += world.moves().len() as u64;
            let circumstances = self.circumstances(&run, judges_progress)?;
            let mut verdict =
                RunVerdict::of(self.scenario, run.clone(), world, error, circumstances);
            verdict.blame_only(|it| self.wants(it));
            self.undecided += u64::from(verdict.is_undecided(|it| self.wants(it)));
            if !is_over {
                self.unfinished.get_or_insert_with(|| run.clone());
            }
            // The generator may have given correct nodes more work than a run has room for.
            let is_endless =
                !is_over && self.wanted.is_none() && run.version < scenarios::GENERATED;
            self.verdict = (is_endless || verdict.blamed().is_some()).then_some(verdict);
            Ok::<_, String>(self.verdict.is_some())
        }));
        Ok(goes_wrong.unwrap_or(Ok(true))?.then_some(run))
    }

    fn first_of<T>(
        &mut self,
        all: impl IntoIterator<Item = T>,
        mut find: impl FnMut(&mut Self, T) -> Found,
    ) -> Found {
        for it in all {
            if let Some(run) = find(self, it)? {
                return Ok(Some(run));
            }
        }
        Ok(None)
    }
}

/// Returns the faults that a run may get: those of the model, or only the kinds that its menu has.
fn allowed_in(scenario: &Scenario, run: &Run, keeps_to_menu: bool) -> Allowed {
    let allowed = scenario.allowed_in(run);
    if keeps_to_menu { allowed.within(&run.faults) } else { allowed }
}
