//! A state in the forms in which a reader takes it away.

use crate::model::chapter::Chapter;
use crate::model::state::State;
use distsys::draw::{shiviz, svg};

impl State {
    /// Returns the run as a file: `svg`, `json` (the whole run) or `shiviz`.
    pub fn saved(&self, form: &str, chapter: &Chapter) -> Result<String, String> {
        let scenario = self.scenario(&self.run.subject, chapter)?;
        let trace = &self.play(chapter)?.trace;
        match form {
            "svg" => Ok(svg(trace, &scenario.style)),
            "shiviz" => Ok(shiviz(trace, &scenario.style)),
            "json" => serde_json::to_string(trace).map_err(|error| error.to_string()),
            other => Err(format!("{other:?} is no form to save a run in")),
        }
    }
}
