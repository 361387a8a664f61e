//! The lab in which a reader takes over a run of an algorithm that they have edited in a page.

use crate::project;
use distsys::scenarios::{Run, Scenario};
use lab::{Chapter, Lab, State};
use serde_json::{Value, json};

/// A lab that opens with one run of the reader's nodes. A program can have only one.
pub struct TakenOver {
    chapter: Chapter,
    address: String,
}

impl TakenOver {
    /// Creates the lab with this name. `run` is JSON.
    pub fn new(own: fn() -> Scenario, name: String, run: &str) -> Result<Self, String> {
        let run: Run = serde_json::from_str(run).map_err(|it| format!("this is no run: {it}"))?;
        let chapter = project::chapter(own);
        let lab = Lab { name: name.leak(), ..chapter.labs[0] };
        let address = State { run, typed: None, ..State::of(&lab) }.address();
        Ok(TakenOver { chapter: Chapter { labs: vec![lab].leak(), ..chapter }, address })
    }

    /// Offers no other algorithm beside the reader's, because that might show the solution of an exercise.
    #[must_use]
    pub fn without_rivals(self) -> Self {
        let lab = Lab { rivals: &[], ..self.chapter.labs[0] };
        TakenOver { chapter: Chapter { labs: vec![lab].leak(), ..self.chapter }, ..self }
    }

    /// Answers a question of the lab's scripts.
    pub fn answer(&self, question: String) -> String {
        let mut opening: Value = serde_json::from_str(&question).unwrap_or_default();
        let question = match opening.pointer_mut("/Open/address") {
            Some(asked) => {
                *asked = json!(self.address);
                opening.to_string()
            }
            None => question,
        };
        crate::view::adapted(lab::answer(&self.chapter, &question))
    }
}
