//! The lab of a project's own algorithm.

use distsys::model::Nodes;
use distsys::scenarios::{Guarantee, Parameter, Run, Scenario, scenarios};
use distsys::sim::FaultMenu;
use lab::{CHAPTERS, Chapter, Lab, State};
use std::sync::OnceLock;

/// Name of the worked solution, which the page can show beside the project's code.
pub(crate) const WORKED: &str = "worked";

/// Function that creates the scenario with the project's nodes.
static OWN: OnceLock<fn() -> Scenario> = OnceLock::new();

/// Creates a chapter with the project's lab only.
pub(crate) fn chapter(own: fn() -> Scenario) -> Chapter {
    let own = graded(*OWN.get_or_init(|| own));
    // A program has one lab, which it needs until it ends.
    let labs = Box::leak(Box::new([lab_of(&own)]));
    // Search for failing runs in the project's code only.
    let search = CHAPTERS.iter().find_map(|chapter| chapter.zoo);
    let zoo = search.map(|mut search| {
        search.topics = &[];
        search
    });
    Chapter {
        name: "own",
        labs,
        explorers: &[],
        scenarios: offered,
        opened: offered,
        judge: None,
        zoo,
    }
}

/// Returns the project's scenario as the grader runs it.
pub(crate) fn graded(own: fn() -> Scenario) -> Scenario {
    grader::with_own_labels(grader::watched(own()))
}

/// Returns the project's scenario, the worked solution, and all other scenarios that can be shown
/// beside it.
fn offered() -> Vec<Scenario> {
    let Some(own) = OWN.get() else { return Vec::new() };
    let mut own = graded(*own);
    own.title = "your code";
    // These guarantees apply only to runs without faults, and are shown only if they are broken.
    let is_listed = |it: &Guarantee| ![grader::ANSWERS, grader::LEADS].contains(it);
    own.promises.retain(is_listed);
    let mut all = scenarios();
    if let Some(place) = all.iter().position(|it| it.name == own.name) {
        // The grader's runs can have parameters that the notebook's scenario lacks.
        let mut worked = grader::watched(all.remove(place));
        worked.promises.retain(is_listed);
        (worked.name, worked.title) = (WORKED, "the worked solution");
        all.push(worked);
    }
    all.push(own);
    all
}

/// Returns the notebook's lab with this scenario, or else a generic lab.
pub fn lab_of(own: &Scenario) -> Lab {
    let known = CHAPTERS.iter().flat_map(|chapter| chapter.labs);
    let lab = known.copied().find(|lab| lab.scenario == own.name).unwrap_or_else(|| any(own));
    let (parameters, all) = (with_room(own, lab.parameters), scenarios());
    // A run names all parameters of its lab, so a rival must have them, too.
    let has_all = |rival: &Scenario| {
        parameters.iter().all(|choice| rival.parameters.iter().any(|it| it.name == choice.0))
    };
    let rivals =
        lab.rivals.iter().filter(|name| all.iter().any(|it| it.name == **name && has_all(it)));
    let worked = all.iter().any(|it| it.name == own.name).then_some(WORKED);
    let rivals = worked.into_iter().chain(rivals.copied()).collect();
    Lab {
        // The page has a title of its own.
        caption: "",
        rivals: Vec::leak(rivals),
        parameters: Vec::leak(parameters),
        goals: &[],
        question: None,
        // A builder's nodes meet faults at once, have packets of their own, and keep their whole trace.
        opening: None,
        style: Lab::PLAIN.style,
        board: lab.board.filter(|board| !board.reads_packets),
        forgets: false,
        ..lab
    }
}

/// The value up to which a lab accepts any parameter, even without a control for it.
const ROOM: u64 = 12;

/// Parameter that a reader can set: its name, its values, and the usual one.
type Choice = (&'static str, &'static [u64], u64);

/// Returns these choices, extended by the largest value of each parameter in the grader's runs, so
/// that every failing run can be shown.
fn with_room(own: &Scenario, choices: &[Choice]) -> Vec<Choice> {
    let runs: Vec<Run> = own.hunts().into_iter().chain(own.scenes()).collect();
    let mut given = grader::parameters_in_grading(own);
    given.retain(|(_, value)| *value > ROOM);
    given.extend(runs.into_iter().flat_map(|run| run.parameters));
    let choice = |&Parameter { name, default, .. }: &Parameter| {
        let known = choices.iter().find(|choice| choice.0 == name).copied();
        let (_, values, usual) = known.unwrap_or((name, &[], default));
        let most = given.iter().filter(|it| it.0 == name).map(|it| it.1).max();
        match most.filter(|most| values.iter().chain([&default]).all(|value| value < most)) {
            Some(most) => {
                let values = if values.is_empty() {
                    vec![default, most]
                } else {
                    [values, &[most]].concat()
                };
                Some((name, &*Vec::leak(values), usual))
            }
            None => known,
        }
    };
    own.parameters.iter().filter_map(choice).collect()
}

/// Creates a lab for a scenario that has none in the notebook.
fn any(own: &Scenario) -> Lab {
    // The scenario's runs without faults are short.
    let short = own.scenes().into_iter().next().map_or_default(|scene| scene.parameters);
    let usual = |it: &Parameter| short.get(it.name).copied().unwrap_or(it.default);
    let parameters =
        own.parameters.iter().map(|it| (it.name, &*Vec::leak(values(it, usual(it))), usual(it)));
    let usual = own.hunts().into_iter().next().unwrap_or_else(|| Run::new(own, 1)).faults;
    let recovery = own.model.nodes != Nodes::CrashStop;
    let (synchrony, until) = (usual.synchrony, usual.until);
    let menu = FaultMenu { synchrony, until, recovery, ..FaultMenu::default() };
    Lab {
        name: own.name,
        scenario: own.name,
        parameters: Vec::leak(parameters.collect()),
        faults: &[
            ("crashes", &["0", "1", "2"]),
            ("partitions", &["0", "1", "2"]),
            ("loss", &["0%", "20%", "40%"]),
            ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
        ],
        first: ["crashes", "loss"],
        menu: Box::leak(menu.to_string().into_boxed_str()),
        endless: true,
        ..Lab::PLAIN
    }
}

/// Returns some values of a parameter around the usual one.
fn values(&Parameter { least, most, .. }: &Parameter, usual: u64) -> Vec<u64> {
    let around = [usual.saturating_sub(1), usual, usual + 1, 2 * usual];
    let mut values = around.map(|value| value.clamp(least, most)).to_vec();
    values.dedup();
    values
}

/// Returns the address of a run on the page, at the event that the last report marks in it.
pub(crate) fn address(chapter: &Chapter, run: Run) -> Option<String> {
    let now = grader::marked_in(&run).unwrap_or(0);
    let state = State { run, now, typed: None, ..State::of(chapter.labs.first()?) };
    Some(format!("#lab={}", state.address()))
}
