//! The state of a lab. The whole lab is a function of it, and an address contains it.

use crate::model::chapter::Chapter;
use crate::model::intervention::Intervention;
use crate::model::lab::Lab;
use crate::model::typed::Typed;
use distsys::node::{SECONDS, Time};
use distsys::scenarios::{Parameters, Run};
use distsys::sim::hand::Move;
use distsys::sim::knobs::{Knob, Value};
use serde::{Deserialize, Serialize};

/// The longest text of a state that is read, in bytes.
const LONGEST: usize = 131_072;
/// The most faults of a kind that are drawn.
const MOST_FAULTS: u32 = 20;
/// The most moves of a run by hand.
const MOST_MOVES: usize = 2_000;
/// The most interventions.
const MOST_INTERVENTIONS: usize = 500;
/// The latest moment that is shown. At the usual speed, a reader has then watched for hours.
const LATEST: Time = 3_600 * SECONDS;

/// Everything that a lab shows depends on this.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct State {
    /// The name of the lab.
    pub lab: String,
    /// The run. Its scenario is the lab's, another of the same kind, or a mutant.
    pub run: Run,
    /// The reader's moves, if there are any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hand: Option<Hand>,
    /// The scenario that is shown beside it, under the same schedule.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub beside: Option<String>,
    /// Whether the lower layers are drawn, too: acknowledgements, heartbeats and repeated packets.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub everything: bool,
    /// Whether the diagram leaves out the timestamps that the lab adds to labels, which would give a drill away.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub plain: bool,
    /// The typed text, in labs where readers type the requests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub typed: Option<Typed>,
    /// What the reader has done to the running system, in order of time.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub interventions: Vec<(Time, Intervention)>,
    /// The moment around which the run is shown.
    #[serde(default, skip_serializing_if = "is_start")]
    pub now: Time,
}

fn is_start(time: &Time) -> bool {
    *time == 0
}

/// A run in the hands of a reader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Hand {
    /// Number of events before the reader took over.
    #[serde(default)]
    pub after: u32,
    /// The reader's moves.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub moves: Vec<Move>,
    /// Whether all the rest then comes by itself.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub rest: bool,
}

impl State {
    /// How a lab is when its page is opened.
    pub fn of(lab: &Lab) -> Self {
        let mut run = lab.run();
        // A test reads all menus.
        run.faults = lab.opening.and_then(|menu| menu.parse().ok()).unwrap_or(run.faults);
        State {
            lab: lab.name.to_string(),
            run,
            interventions: Vec::new(),
            now: 0,
            hand: None,
            beside: None,
            everything: false,
            plain: false,
            typed: lab.typed(),
        }
    }

    /// Reads a state from an address. The error names the mistake.
    ///
    /// A state that was read can be shown: it names a lab of this chapter, and its run is short enough for a page.
    pub fn read(text: &str, chapter: &Chapter) -> Result<Self, String> {
        if text.len() > LONGEST {
            return Err(format!("it is longer than {LONGEST} characters"));
        }
        let state: State = serde_json::from_str(text).map_err(|error| {
            if !error.is_data() {
                return "it is truncated or has been altered".to_string();
            }
            // Without the position, which means nothing to a reader.
            let message = error.to_string();
            format!("it is changed: {}", message.split(" at line ").next().unwrap_or_default())
        })?;
        state.check(chapter)?;
        Ok(state)
    }

    /// Whether it can be shown; says why not.
    pub fn check(&self, chapter: &Chapter) -> Result<(), String> {
        let lab = chapter.lab(&self.lab)?;
        let scenario = self.scenario(&self.run.subject, chapter)?;
        for (name, value) in self
            .run
            .parameters
            .iter()
            .filter(|it| !distsys::scenarios::drawn::PARAMETERS.contains(&it.0.as_str()))
        {
            let most = lab.most(&scenario, name)?;
            if *value > most {
                return Err(format!("{name} is {value}, and this lab has room for {most}"));
            }
        }
        if let Some(other) = &self.beside {
            self.scenario(other, chapter)?;
        }
        if let Some(typed) = &self.typed {
            typed.check()?;
        }
        self.check_faults()?;
        let moves = self.hand.as_ref().map_or(0, |hand| hand.moves.len());
        if moves > MOST_MOVES {
            return Err(format!("{moves} moves by hand are more than {MOST_MOVES}"));
        }
        self.check_interventions(lab, &scenario.parameters(&self.run.parameters)?)?;
        scenario.open(&self.run).map(drop)
    }

    fn check_interventions(&self, lab: &Lab, run: &Parameters) -> Result<(), String> {
        let times = || self.interventions.iter().map(|(at, _)| *at);
        if self.interventions.len() > MOST_INTERVENTIONS
            || times().chain([self.now]).any(|at| at > LATEST)
        {
            return Err("this run has become too long for a page: start again".to_string());
        }
        if !times().is_sorted() {
            return Err("its interventions are not in order of time".to_string());
        }
        for (_, intervention) in &self.interventions {
            intervention.events(lab, run)?;
            if let Intervention::Move(Move::Fault(fault)) = intervention
                && fault.nodes().iter().any(|node| node.0 >= run.nodes())
            {
                return Err("a fault names a node that does not exist".to_string());
            }
        }
        Ok(())
    }

    /// Whether there are no more faults than a run of a lab can bear.
    fn check_faults(&self) -> Result<(), String> {
        for Knob { name, value, .. } in self.run.faults.clone().all_knobs() {
            if let Value::Count(many) = value
                && *many > MOST_FAULTS
            {
                return Err(format!("{name} is {many}, and a lab has room for {MOST_FAULTS}"));
            }
        }
        Ok(())
    }
}
