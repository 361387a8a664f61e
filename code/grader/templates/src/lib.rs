//! Projects for builders of an algorithm: the given code, the functions to write, and the steps in
//! which these are graded.
//!
//! A template has no text of its own: it is the worked algorithm without the bodies of some
//! functions (`Template::given`, with the feature `given`), so the two cannot drift apart.

mod broadcasts;
mod for_real;
#[cfg(feature = "given")]
mod given;
mod ladder;
mod links;
mod logs;
#[cfg(test)]
mod parts;
mod problems;
mod progress;
mod project;
mod python;
mod raft;
mod registers;
mod shared_data;
mod target;
mod transactions;

#[cfg(feature = "given")]
pub use given::write_given;
pub use ladder::LADDER;
pub use progress::{note_steps, steps_passed};
pub use project::{Source, Texts};
pub use python::{IN_PYTHON, python_names, python_project_of};
#[doc(hidden)]
pub use python::{PROBLEMS, problem_of};
pub use target::{compile_in_own_target, own_target};

/// An algorithm for builders to write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Template {
    /// The name for `cargo book new`.
    pub name: &'static str,
    /// The name of the worked algorithm's scenario in `distsys`.
    pub scenario: &'static str,
    /// The name that people see.
    pub title: &'static str,
    /// The path of its page in the notebook, below `src/` and without `.md`.
    pub page: &'static str,
    /// The files of the worked algorithm, relative to `code/`, in the order in which a builder
    /// reads them.
    pub sources: &'static [&'static str],
    /// The service that the algorithm implements, if builders can write tests for it, too.
    pub service: Option<&'static str>,
    /// The functions whose bodies are to be written, each with its task.
    pub bodies: &'static [(&'static str, &'static str)],
    /// The steps of the grader, in order.
    pub steps: &'static [Step],
    /// The number of drawn runs for each class of faults. Crashes get twice as many.
    pub seeds: u64,
}

/// A step of the grader: guarantees, and the runs in which they must hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The algorithm's new ability, as in "elects a leader".
    pub name: &'static str,
    /// The guarantee, in a sentence.
    pub wanted: &'static str,
    /// The class of the runs.
    pub runs: Runs,
    /// The guarantees that are judged.
    pub judged: Judged,
    /// The functions to write for this step.
    pub write: &'static [&'static str],
    /// A question for the builder if the step fails.
    pub ask: &'static str,
}

/// Classes of runs, by the worst fault in them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Runs {
    /// Runs without requests and without faults.
    Idle,
    /// Runs without faults.
    Calm,
    /// Packets are slow, lost, duplicated or reordered.
    Lossy,
    /// Links are cut, and nodes pause or are slow.
    Cut,
    /// Nodes crash, and recover if the model allows it.
    Crashes,
    /// Every single change of a calm run, then pairs of changes, up to this many variants of each
    /// run.
    Changes(u32),
}

/// The guarantees of a scenario that a step judges.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Judged {
    /// All guarantees.
    All,
    /// All guarantees, although the step promises only safety. In a mark, a standstill does not cost this step if it
    /// also costs one that promises progress.
    ChieflySafety,
    /// All guarantees, although the step's description names only these. If a search breaks one of them without a crash,
    /// this step is charged.
    Chiefly(&'static [&'static str]),
    /// All safety guarantees.
    Safety,
    /// The guarantees with these names.
    These(&'static [&'static str]),
}

/// All templates, the large ones first.
pub const TEMPLATES: &[Template] = &[
    raft::RAFT,
    transactions::TWO_PHASE,
    shared_data::EVENTUAL,
    logs::LOG,
    logs::STORE,
    links::FIFO,
    links::DURABLE,
    links::RELIABLE,
    broadcasts::RELIABLE,
    broadcasts::GOSSIP,
    broadcasts::FIFO,
    broadcasts::CAUSAL,
    broadcasts::LEADER,
    broadcasts::LAMPORT,
    registers::QUORUM,
    registers::ABD,
    registers::SWAP,
    shared_data::OPERATIONS,
    shared_data::STATES,
    shared_data::VALUES,
    shared_data::TEXT,
    shared_data::TRANSFORMATION,
    transactions::COMMIT_WAIT,
];

const fn step(
    name: &'static str,
    wanted: &'static str,
    (runs, judged): (Runs, Judged),
    write: &'static [&'static str],
    ask: &'static str,
) -> Step {
    Step { name, wanted, runs, judged, write, ask }
}

impl Template {
    /// Returns the template with this name. The error lists all names.
    pub fn named(name: &str) -> Result<&'static Template, String> {
        TEMPLATES.iter().find(|template| template.name == name).ok_or_else(|| {
            let names: Vec<_> = TEMPLATES.iter().map(|template| template.name).collect();
            format!("there is no template {name:?}; there are {}", names.join(", "))
        })
    }

    /// Returns the template whose worked algorithm has this scenario.
    pub fn of_scenario(scenario: &str) -> Result<&'static Template, String> {
        let found = TEMPLATES.iter().find(|template| template.scenario == scenario);
        found.ok_or_else(|| format!("there is no template for {scenario:?}"))
    }

    /// Returns the expression that makes a scenario of the algorithm, as the catalogue has it.
    /// A practice problem has none.
    pub fn made_by(&self) -> &'static str {
        let files = self.sources.iter().filter_map(|file| file.strip_prefix("src/algorithms/"));
        let mut places = files.filter_map(|file| catalogue::Place::of(file, self.scenario));
        places.next().map_or("", catalogue::Place::graded)
    }

    /// Returns the topic to which the template's scenario belongs: a feature of `distsys` and of
    /// the zoo.
    pub fn topic(&self) -> &'static str {
        match self.made_by().split("::").next().unwrap_or_default() {
            "broadcasts" => "broadcast",
            "links" => "link",
            "quorums" | "registers" => "quorum",
            "shared_data" => "crdt",
            "stores" => "replication",
            "transactions" => "spanner",
            module => module,
        }
    }

    /// Returns the feature of `distsys` that a project needs: the topic, or a smaller part of it
    /// that is enough.
    pub fn feature(&self) -> &'static str {
        if self.made_by().starts_with("raft::replicated(") { "raft_alone" } else { self.topic() }
    }

    fn module(&self) -> String {
        self.name.replace('-', "_")
    }

    /// Returns the expression that makes a scenario of the algorithm in this module.
    pub fn made_of(&self, module: &str) -> String {
        self.made_by()
            .replace("{name}", &format!("{:?}", self.scenario))
            .replace("{mutant}", module)
    }
}

/// Returns the texts that the pages of the notebook include, each with its path relative to the
/// notebook: the tables of all templates, of the way to Raft and of the projects for Python,
/// and the steps of each template.
pub fn for_pages() -> Vec<(String, String)> {
    let path = |name: &str| format!("code/grader/templates/given/{name}.md");
    let steps = TEMPLATES.iter().map(|it| (path(&it.module()), it.steps_as_text()));
    let tables =
        [("all", table_of_all()), ("ladder", ladder::as_table()), ("python", table_for_python())];
    tables.into_iter().map(|(name, text)| (path(name), text)).chain(steps).collect()
}

fn table_for_python() -> String {
    let rows =
        IN_PYTHON.iter().map(|(name, title, task)| format!("| [{title}]({name}.md) | {task} |\n"));
    format!("| project | you write |\n| --- | --- |\n{}", rows.collect::<String>())
}

fn table_of_all() -> String {
    let mut text = String::from("| `cargo book new …` | | steps |\n| --- | --- | --: |\n");
    for Template { name, title, page, steps, .. } in TEMPLATES {
        text += &format!("| `{name}` | [{title}](../{page}.md) | {} |\n", steps.len());
    }
    text
}
