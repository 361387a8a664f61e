//! The data that a page gets. `tests/browser/verdict.d.ts` describes the fields.

use crate::report::text::capitalised;
use distsys::scenarios::Run;
use distsys::sim::{Text, Trace};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::sync::OnceLock;

/// Takes the place of standard output, which WebAssembly lacks.
static DIVERTED: OnceLock<fn(&str)> = OnceLock::new();

pub(super) fn divert(to: fn(&str)) {
    DIVERTED.get_or_init(|| to);
}

/// Prints a value as one line, which begins with `@` and its kind.
pub(super) fn say(kind: &str, value: &impl Serialize) {
    let Ok(json) = serde_json::to_string(value) else { return };
    match DIVERTED.get() {
        Some(say) => say(&format!("@{kind} {json}")),
        None => println!("\n@{kind} {json}"),
    }
}

/// Returns the values of one kind in what has been said, the last one first.
pub(super) fn heard<T: DeserializeOwned>(
    kind: &str,
    said: &str,
) -> impl DoubleEndedIterator<Item = T> {
    let lines = said.lines().rev().filter_map(move |it| it.strip_prefix('@')?.strip_prefix(kind));
    lines.filter_map(|json| serde_json::from_str(json).ok())
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Outcome {
    Holds,
    Broken,
    Accident,
    Unjudged,
}

#[derive(Serialize)]
pub(super) struct Verdict {
    pub(super) outcome: Outcome,
    judge: &'static str,
    pub(super) headline: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) broken: Option<&'static str>,
    /// The handler that does not return.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) handler: Option<String>,
    pub(super) remarks: Vec<String>,
    pub(super) places: Vec<Place>,
    pub(super) guarantees: Vec<Judged>,
    pub(super) steps: Vec<Step>,
    pub(super) tried: Vec<Tried>,
    pub(super) output: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) run: Option<JudgedRun>,
    /// Whether `run` fails, and shrinking it has finished.
    #[serde(rename = "isSmallest", skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_smallest: bool,
    /// The same run with the unedited algorithm.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) original: Option<JudgedRun>,
    /// The number of runs that were compared with the original, if a pass has behaved as it does in all of them.
    #[serde(rename = "sameRuns", skip_serializing_if = "Option::is_none")]
    pub(super) same_runs: Option<usize>,
    /// What the server needs to play the run in a lab: the index of its scenario, and its description. This is text,
    /// because JavaScript would round large numbers.
    #[serde(skip_serializing_if = "Option::is_none")]
    replay: Option<(usize, String)>,
}

impl Verdict {
    pub(super) fn new(outcome: Outcome, headline: &str) -> Self {
        Verdict {
            outcome,
            judge: "thorough",
            headline: capitalised(headline),
            broken: None,
            handler: None,
            remarks: Vec::new(),
            places: Vec::new(),
            guarantees: Vec::new(),
            steps: Vec::new(),
            tried: Vec::new(),
            output: String::new(),
            run: None,
            is_smallest: false,
            original: None,
            same_runs: None,
            replay: None,
        }
    }

    /// Lets the reader take over this run of the scenario with this index.
    pub(super) fn allow_replay(&mut self, index: usize, run: &Run) {
        self.replay = serde_json::to_string(run).ok().map(|run| (index, run));
    }

    /// Adds a pass in another scenario to this pass.
    pub(super) fn and(mut self, other: Verdict) -> Self {
        for tried in other.tried {
            match self.tried.iter_mut().find(|it| it.about == tried.about) {
                Some(same) => same.count += tried.count,
                None => self.tried.push(tried),
            }
        }
        for guarantee in other.guarantees {
            if self.guarantees.iter().all(|it| it.says != guarantee.says) {
                self.guarantees.push(guarantee);
            }
        }
        self.same_runs = self.same_runs.zip(other.same_runs).map(|(one, other)| one + other);
        self.remarks.extend(other.remarks);
        self
    }
}

/// A line of the program as it was compiled.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct Place {
    pub(super) line: u32,
}

#[derive(Serialize)]
pub(super) struct Judged {
    pub(super) says: &'static str,
    pub(super) is: &'static str,
}

#[derive(Clone, Serialize)]
pub(super) struct Step {
    pub(super) name: &'static str,
    pub(super) about: &'static str,
    pub(super) failure: &'static str,
    pub(super) is: &'static str,
    /// The reason why it gets no tick, although it has not failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) why: Option<String>,
}

#[derive(Serialize)]
pub(super) struct Tried {
    pub(super) count: usize,
    pub(super) about: &'static str,
}

#[derive(Serialize)]
pub(super) struct Progress<'a> {
    pub(super) says: &'a str,
    pub(super) part: f32,
    pub(super) steps: &'a [Step],
}

#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Accident {
    Panic,
    Endless,
    Flood,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct JudgedRun {
    pub(super) scenario: String,
    pub(super) about: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) names: Vec<String>,
    pub(super) trace: Trace<Text>,
    pub(super) omitted: usize,
    pub(super) states: Vec<(usize, u32, String)>,
    pub(super) printed: Vec<(usize, String)>,
    pub(super) marked: Vec<usize>,
    pub(super) is_standstill: bool,
    /// How long the judge has waited for what never happens, unless the nodes have come to rest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) waited: Option<String>,
    /// Whether the violation is that the run is not linearizable.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_history: bool,
    /// What the event that is marked does, if the run cannot be finished.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) accident: Option<Accident>,
    /// The records of the faults and the late packets without any of which the run keeps the guarantee.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) needed: Vec<usize>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) main: Vec<usize>,
    pub(super) effects: Vec<(usize, String, Place)>,
}
