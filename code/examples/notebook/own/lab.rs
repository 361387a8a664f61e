//! The live lab of an algorithm under `cargo book serve`: the program reads the page's questions as lines, and answers
//! each with a line.

use super::search::{Subject, message};
use crate::figure::variable;
use distsys::layer::Time;
use distsys::scenarios::{Parameter, Run, Scenario};
use distsys::sim::Script;
use lab::{CHAPTERS, Chapter, Lab, State};
use serde_json::{Value, json};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::OnceLock;

/// The variable with the name of the lab.
const NAME: &str = "NOTEBOOK_LAB";
/// The variable with the prefix of each answer. All other lines are output of the algorithm.
const MARK: &str = "NOTEBOOK_ANSWER";

/// The algorithm, with the run that the page shows first. A chapter can only hold functions, which find it here.
static SHOWN: OnceLock<Subject> = OnceLock::new();

/// Returns whether the server has started this program for a lab.
pub(super) fn is_wanted() -> bool {
    variable(NAME).is_some()
}

/// Answers questions until standard input ends. The lab opens with the run `first`.
pub(super) fn answer_questions(
    subject: Subject,
    first: Run,
    caption: String,
    until: Option<Time>,
) -> Result<(), String> {
    let (name, mark) = (variable(NAME).unwrap_or_default(), variable(MARK).unwrap_or_default());
    let lab = lab_of(name.leak(), caption.leak(), &(subject.scenario)(), &first)?;
    let lab = Lab { until: until.unwrap_or(lab.until), ..lab };
    let address = State { run: first.clone(), ..State::of(&lab) }.address();
    // The lab's search begins with the faults of the first run, not with the script of a run that was shrunk.
    let is_shrunk = first.script != Script::default();
    let usual = if is_shrunk { subject.usual } else { first };
    SHOWN.get_or_init(|| Subject { usual, ..subject });
    let chapter = chapter(lab);
    for question in shell::questions() {
        let answer = || lab::answer(&chapter, &opening_at(&address, question));
        let answer = catch_unwind(AssertUnwindSafe(answer)).unwrap_or_else(|panic| {
            json!({ "error": format!("The code panics: {}", message(&*panic)) }).to_string()
        });
        println!("{mark}{answer}");
    }
    Ok(())
}

/// Returns the question, with this address if it opens the lab without one.
fn opening_at(address: &str, question: String) -> String {
    let Ok(mut parsed) = serde_json::from_str::<Value>(&question) else { return question };
    match parsed.pointer_mut("/Open/address") {
        Some(given @ Value::Null) => *given = json!(address),
        _ => return question,
    }
    parsed.to_string()
}

fn chapter(lab: Lab) -> Chapter {
    // The search, without the course's broken variants.
    let zoo = CHAPTERS.iter().find_map(|chapter| chapter.zoo).map(|mut search| {
        search.topics = &[];
        search
    });
    let labs = vec![lab].leak();
    Chapter { name: "own", labs, explorers: &[], scenarios, opened: scenarios, judge: None, zoo }
}

fn scenarios() -> Vec<Scenario> {
    let scenario = |subject: &Subject| (subject.scenario)().with_hunts(|_| Vec::new(), hunts);
    SHOWN.get().map(scenario).into_iter().collect()
}

/// Returns the run whose seeds the lab's search tries. That search also ends runs by crashing a minority, unless the
/// script fixes the faults; so it does for a run without crashes.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let Some(Subject { usual, .. }) = SHOWN.get() else { return Vec::new() };
    let nodes = scenario.parameters(&usual.parameters).map_or(0, |values| values.nodes());
    let faults = (usual.faults.crashes == 0).then(|| usual.plan(nodes));
    vec![usual.clone().with_script(Script { faults, ..Script::default() })]
}

/// Creates a lab with controls for the scenario's parameters and for the most common faults.
fn lab_of(
    name: &'static str,
    caption: &'static str,
    scenario: &Scenario,
    first: &Run,
) -> Result<Lab, String> {
    let values = scenario.parameters(&first.parameters)?;
    let control = |&Parameter { name, least, most, .. }: &Parameter| {
        let usual = values.get(name);
        let around = [usual.saturating_sub(1), usual, usual + 1, usual + 2];
        let mut choices = around.map(|value| value.clamp(least, most)).to_vec();
        choices.dedup();
        (name, &*choices.leak(), usual)
    };
    Ok(Lab {
        name,
        caption,
        scenario: scenario.name,
        seed: first.seed,
        parameters: scenario.parameters.iter().map(control).collect::<Vec<_>>().leak(),
        faults: &[
            ("loss", &["0%", "20%", "40%"]),
            ("crashes", &["0", "1", "2"]),
            ("partitions", &["0", "1", "2"]),
            ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
        ],
        first: ["loss", "crashes"],
        menu: first.faults.to_string().leak(),
        endless: true,
        ..Lab::PLAIN
    })
}
