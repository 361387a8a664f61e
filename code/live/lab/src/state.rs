//! The state of a lab. The whole lab is a function of it, and an address contains it.

use crate::labs::{Chapter, Lab};
use crate::typed::Typed;
use distsys::scenarios::Run;
use distsys::sim::hand::Move;
use distsys::sim::knobs::{Knob, Value};
use serde::{Deserialize, Serialize};

/// The longest text of a state that is read, in bytes.
const LONGEST: usize = 32_768;
/// The most faults of a kind that are drawn.
const MOST_FAULTS: u32 = 20;
/// The most moves of a run by hand.
const MOST_MOVES: usize = 2_000;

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
    /// The typed text, in labs where readers type the requests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub typed: Option<Typed>,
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
        State {
            lab: lab.name.to_string(),
            run: lab.run(),
            hand: None,
            beside: None,
            everything: false,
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
        let state: State = serde_json::from_str(text).map_err(|error| error.to_string())?;
        state.check(chapter)?;
        Ok(state)
    }

    /// Whether it can be shown; says why not.
    pub fn check(&self, chapter: &Chapter) -> Result<(), String> {
        let lab = chapter.lab(&self.lab)?;
        let scenario = self.scenario(&self.run.subject, chapter)?;
        for (name, value) in &self.run.parameters {
            let most = lab.most(&scenario, name)?;
            if *value > most {
                return Err(format!("{name} is {value}, and this lab has room for {most}"));
            }
        }
        if let Some(other) = &self.beside {
            self.scenario(other, chapter)?;
        }
        self.typed.as_ref().map_or(Ok(()), Typed::check)?;
        self.check_faults()?;
        let moves = self.hand.as_ref().map_or(0, |hand| hand.moves.len());
        if moves > MOST_MOVES {
            return Err(format!("{moves} moves by hand are more than {MOST_MOVES}"));
        }
        scenario.open(&self.run).map(drop)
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
