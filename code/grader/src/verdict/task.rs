//! Tasks for a player, and their answers. Both are plain data, so that they can be sent between processes.

use distsys::layer::Time;
use distsys::scenarios::Run;
use distsys::search::Tried;
use serde::{Deserialize, Serialize};

/// An executor of tasks.
pub trait Player {
    /// Returns the answers to the tasks in order, up to the first that satisfies `enough`. Later tasks may be started,
    /// but their answers are discarded.
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer>;
}

/// A request to a player.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Task {
    /// Finds the guarantees that the run breaks. With `twice`, also checks that it is deterministic.
    Play {
        /// The run.
        run: Run,
        /// Whether it is played a second time, and compared.
        twice: bool,
    },
    /// Steers the nodes into a situation, and finds the guarantees that the run breaks.
    Steer {
        /// The name of the template.
        template: String,
        /// The index of the situation among those of the template.
        situation: usize,
        /// The number of the run.
        number: u64,
        /// Whether a drawn run is reported after each decision, which takes longer than the run.
        is_aloud: bool,
    },
    /// Searches small variations of the run, fewest changes first, for one that breaks a given guarantee.
    Vary {
        /// The run.
        run: Run,
        /// The maximum number of runs to try.
        most: usize,
        /// The guarantees to check.
        judged: Vec<String>,
    },
    /// Aims faults at runs with these workloads and menus, until one breaks a given guarantee.
    Aim {
        /// The runs.
        runs: Vec<Run>,
        /// The seed of the search.
        seed: u64,
        /// Its budget.
        events: u64,
        /// The guarantees to check.
        judged: Vec<String>,
        /// Whether each run is reported before it is played, which takes longer than the run.
        is_aloud: bool,
    },
    /// Tries orders of events with these workloads and menus, until one breaks a given safety guarantee.
    Reorder {
        /// The runs.
        runs: Vec<Run>,
        /// The seed of the search.
        seed: u64,
        /// Its budget.
        events: u64,
        /// The guarantees to check.
        judged: Vec<String>,
        /// Whether the run is reported before each event.
        reports_runs: bool,
    },
    /// Searches for the smallest run that breaks the guarantee.
    Shrink {
        /// A run that breaks the guarantee.
        run: Run,
        /// The guarantee.
        guarantee: String,
    },
    /// Describes the run up to the point where it breaks the guarantee.
    Show {
        /// The run.
        run: Run,
        /// The guarantee. If the scenario has no such guarantee, the whole run is shown.
        guarantee: String,
        /// The number of events after which to stop, if the run cannot be finished.
        events: Option<usize>,
        /// Whether colours are wanted.
        colour: bool,
        /// Whether the run is also played without each of its faults, so that the summary can name those that it needs.
        names_faults: bool,
    },
    /// Reports each event before it happens, so that the last report names the event that never finishes. Gives up if there are too many.
    Walk(Run),
    /// Measures the nodes' traffic without faults, and the time until there is a leader.
    Measure,
}

/// A player's result or progress report.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Answer {
    /// The result of a run.
    Played(Judgement),
    /// The result of a script.
    Steered {
        /// The run that the script has made.
        run: Run,
        /// Whether it has reached the situation.
        is_reached: bool,
        /// The result of the run.
        judgement: Judgement,
    },
    /// The first failing run, if any, with the guarantees that it breaks; and the number of runs tried.
    Found(Option<(Run, Vec<String>)>, usize),
    /// No aimed fault has broken a guarantee.
    Withstood(Tried),
    /// The smallest run.
    Smallest(Run),
    /// The run that shrinking had reached when it gave up.
    PartlyShrunk(Run),
    /// The description of the run.
    Shown(Box<Shown>),
    /// The run is over.
    Over,
    /// The measured cost.
    Cost(Cost),
    /// The task is invalid, for this reason.
    Unfit(String),
    /// Progress report: this run is being tried.
    Trying(Run),
    /// Progress report: this event is about to happen.
    Next(String),
    /// The worker died, or a flood ended the run: the reason, and the run that it was trying, if that was not the requested run.
    Died(String, Option<Run>),
}

/// The result of one run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Judgement {
    /// The guarantees that the run breaks, the earliest first.
    pub broken: Vec<String>,
    /// Whether a check has used up its budget.
    pub is_undecided: bool,
    /// Whether the run was played with fewer requests, because it was too large for the nodes.
    pub is_smaller: bool,
}

impl Answer {
    /// Returns the answer for a run that breaks these guarantees.
    pub fn breaking(broken: Vec<String>) -> Self {
        Answer::Played(Judgement { broken, ..Judgement::default() })
    }

    /// Returns the result of its run, if it is about one.
    pub fn judgement(&self) -> Option<&Judgement> {
        match self {
            Answer::Played(judgement) | Answer::Steered { judgement, .. } => Some(judgement),
            _ => None,
        }
    }

    /// Returns whether this is a progress report rather than the final answer.
    pub(crate) fn is_progress(&self) -> bool {
        matches!(self, Answer::Trying(_) | Answer::Next(_))
    }
}

/// The description of a run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Shown {
    /// A sentence about the violation; empty if the guarantee is kept.
    pub explanation: String,
    /// The events that lead to the violation; empty if the guarantee is kept.
    #[serde(default)]
    pub cause: Cause,
    /// A sentence about the end of the run, if the guarantee is judged there.
    #[serde(default)]
    pub ending: String,
    /// The events that show the violation, in words.
    pub conflict: Vec<String>,
    /// The last event at the node that went wrong, in words.
    pub last_event: String,
    /// The time at which something went wrong, and at which the run is cut off; `None` if the
    /// violation is that something never happens.
    pub wrong_at: Option<Time>,
    /// The run for a terminal; of a long run, only the decisive part.
    pub terminal: String,
    /// The report for a file: the violation, the whole listing of its cause, and the whole run.
    #[serde(default)]
    pub whole: String,
    /// The run as a standalone SVG picture; of a long run, only the decisive part.
    pub svg: String,
}

/// The events that lead to a violation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    /// The sentence that introduces the listing.
    pub title: String,
    /// The events, each with its effects, their lines, and the state that it changes.
    pub listing: String,
    /// The records of these events and faults, and of the events of lower layers that connect them.
    pub records: Vec<usize>,
    /// The part for the screen: the state of the nodes, and the events that lead most directly to the violation.
    pub summary: String,
    /// The records of the events and faults in the summary.
    pub summarised: Vec<usize>,
    /// The records and times of the events on which the summary focuses, and at which a debugger stops.
    pub marked: Vec<(usize, Time)>,
}

/// The cost of a solution in a few runs without faults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cost {
    /// The number of packets that the nodes send in all of these runs.
    pub packets: u64,
    /// The time until a node leads, summed over these runs. A run without a leader adds 0.
    pub leaderless: Time,
}
