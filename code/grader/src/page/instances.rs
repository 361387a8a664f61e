//! The judge on a published site (`live/judge`), where each of the page's workers has instances of one WebAssembly module.
//!
//! One instance is the [`Judge`]. It gives [`Order`]s to further instances, which take the place of processes: they run the
//! reader's code, and are replaced if they die.

pub use super::printing::is_heard;
pub use super::recording::note_panic;
pub use super::witness::Death;

use super::witness::{self, Ending, Question};
use super::{Original, Runner, combined, of_the_course, output, searching, verdict};
use crate::solution::watchdog::{self, Watch};
use crate::solution::{fuel, limits};
use crate::trials::plan::Effort;
use crate::trials::watched::watched;
use crate::verdict::task::{Answer, Player, Task};
use crate::workers::execute::carry_out_within_limits;
use crate::workers::pool::confirmed;
use crate::workers::tasks::Tasks;
use distsys::scenarios::Scenario;
use serde::{Deserialize, Serialize};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::time::Duration;
use templates::Template;

/// Returns the scenario with this index in the reader's program.
pub type Make = fn(usize) -> Result<Scenario, String>;

/// Gives an order as JSON to another instance, which is a new one if the flag is set. Returns what it says, and how it has
/// died if the host knows that.
pub type Give = fn(&str, bool) -> (String, Option<Death>);

/// The time that a [`tick`] stands for.
const TICK: Duration = Duration::from_millis(1);

thread_local! {
    static WATCH: RefCell<Watch> = RefCell::new(Watch::new(fuel::used));
    /// The scenarios in which this instance has carried out orders.
    static SCENARIOS: RefCell<BTreeMap<usize, Scenario>> = const { RefCell::new(BTreeMap::new()) };
}

/// Prepares this instance, which passes its lines to `say`.
pub fn begin(say: fn(&str)) {
    output::divert(say);
    limits::allow_each_run(limits::SECONDS);
}

/// Gives a lab the time for one more answer.
pub fn allow_time_for_lab() {
    limits::allow_each_run(limits::SECONDS);
}

/// Notes that the reader's code has done a unit of work, and ends this instance if that was too much.
pub fn tick() {
    if !fuel::spend(TICK) {
        die(&Death::Flood);
    }
    if WATCH.with_borrow_mut(Watch::is_stuck) {
        die(&Death::Stuck);
    }
}

fn die(death: &Death) -> ! {
    output::say("death", death);
    std::process::abort()
}

/// Work for an instance that runs the reader's code.
#[derive(Serialize, Deserialize)]
pub struct Order {
    /// The index of the scenario.
    index: usize,
    job: Job,
}

#[derive(Serialize, Deserialize)]
enum Job {
    Task(Task),
    Witness(Question),
}

impl Order {
    /// Carries out the order, and says the results.
    pub fn carry_out(self, make: Make) -> Result<(), String> {
        self.carry_out_beside(make, of_the_course)
    }

    /// Does the same, with another source of the unedited code.
    #[doc(hidden)]
    pub fn carry_out_beside(self, make: Make, original: Original) -> Result<(), String> {
        SCENARIOS.with_borrow_mut(|scenarios| {
            let scenario = match scenarios.entry(self.index) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(new) => new.insert(watched(make(self.index)?)),
            };
            match self.job {
                Job::Task(task) => {
                    watchdog::arm(None, || die(&Death::Flood));
                    let report = |answer: &Answer| output::say("trying", answer);
                    output::say("answer", &carry_out_within_limits(scenario, task, &report));
                }
                Job::Witness(question) => {
                    witness::answer(scenario, original, question, |on_event| {
                        watchdog::arm(Some(on_event), || die(&Death::Flood));
                    });
                }
            }
            Ok(())
        })
    }
}

/// The instances that work for the judge in one scenario.
#[derive(Clone, Copy)]
struct Helpers {
    index: usize,
    give: Give,
    compares: bool,
}

impl Helpers {
    fn order(self, job: Job) -> (String, Option<Death>) {
        let is_fresh = matches!(job, Job::Witness(_));
        let order = serde_json::to_string(&Order { index: self.index, job }).unwrap_or_default();
        let (said, death) = (self.give)(&order, is_fresh);
        let death = death.map(|guess| output::heard("death", &said).next().unwrap_or(guess));
        (said, death)
    }

    fn ask(self, task: &Task) -> Answer {
        confirmed(task, |task| match self.order(Job::Task(task.clone())) {
            (said, None) => {
                let answer = output::heard("answer", &said).next();
                answer.unwrap_or(Answer::Unfit(said))
            }
            (said, Some(death)) => {
                let run = output::heard("trying", &said).find_map(|answer| match answer {
                    Answer::Trying(run) => Some(run),
                    _ => None,
                });
                Answer::Died(death.symptom().to_owned(), run)
            }
        })
    }
}

/// Repeats a grading with the answers that have arrived.
struct Repeating<P> {
    reader: P,
    helpers: Helpers,
}

impl<P: Player> Player for Repeating<P> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        self.reader.play(tasks, enough)
    }
}

impl<P: Player> Runner for Repeating<P> {
    fn index(&self) -> usize {
        self.helpers.index
    }

    fn compares(&self) -> bool {
        self.helpers.compares
    }

    fn witness(&mut self, question: &Question) -> Result<Ending, String> {
        let (said, death) = self.helpers.order(Job::Witness(question.clone()));
        Ok(Ending::read(&said, death))
    }
}

/// The tasks of one scenario, which have the numbers from `first` on.
struct Share {
    scenario: Scenario,
    tasks: Tasks,
    first: usize,
    helpers: Helpers,
}

/// Lists the tasks of some scenarios, has them played, and judges their answers.
pub struct Judge(Vec<Share>);

impl Judge {
    /// Lists the tasks of the scenarios with the `chosen` indexes. `compares` says whether the reader has edited the
    /// course's algorithm, and so may be told what that does.
    pub fn new(chosen: &[usize], compares: bool, make: Make, give: Give) -> Result<Self, String> {
        let (mut shares, mut first) = (Vec::new(), 0);
        for &index in chosen {
            let scenario = watched(make(index)?);
            let tasks = match Template::of_scenario(scenario.name) {
                Ok(template) => Tasks::of_steps(template, &scenario, Effort::Usual)?,
                Err(_) => searching::tasks(&scenario),
            };
            let count = tasks.count();
            shares.push(Share {
                scenario,
                tasks,
                first,
                helpers: Helpers { index, give, compares },
            });
            first += count;
        }
        Ok(Judge(shares))
    }

    /// Returns the numbers of tasks after which there is progress to show.
    pub fn ends(&self) -> Vec<usize> {
        let ends =
            |it: &Share| it.tasks.ends().iter().map(|end| it.first + end).collect::<Vec<_>>();
        self.0.iter().flat_map(ends).collect()
    }

    /// Has the task with this number played, and returns the result as JSON.
    pub fn play(&self, number: usize) -> Result<String, String> {
        let Share { scenario, tasks, first, helpers } =
            self.0.iter().rfind(|it| it.first <= number).ok_or("there is no such task")?;
        let played = tasks.play(number - first, scenario, |task| helpers.ask(task))?;
        serde_json::to_string(&played).map_err(|error| error.to_string())
    }

    /// Returns the verdict as JSON, or `null` if that needs more than the answers to the first tasks.
    pub fn judge(&self, answers: &[String]) -> Result<String, String> {
        let needs_more = Cell::new(false);
        let verdict = combined(self.0.iter().map(|Share { scenario, tasks, first, helpers }| {
            let answers = answers.get(*first..).unwrap_or_default();
            let reader = tasks.reader(answers, &needs_more, |task| helpers.ask(task));
            verdict(scenario, &mut Repeating { reader, helpers: *helpers })
        }));
        let verdict = (!needs_more.get()).then_some(verdict);
        serde_json::to_string(&verdict).map_err(|error| error.to_string())
    }
}
