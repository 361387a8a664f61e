//! The labs: for each algorithm, the controls and the challenges.
//!
//! A lab is data, so every ability works in all of them.

mod asks;
mod boards;
mod broadcasts;
mod cases;
mod consensus;
mod controls;
mod events;
mod generals;
mod models;
mod observe;
mod overlap;
mod replicas;
mod replication;
mod spanner;
mod time;

use crate::board::Board;
use crate::explore::Explorer;
use crate::hunt::Zoo;
use crate::intervention::Ask;
use crate::play::Played;
use crate::puzzle::Judge;
use crate::state::State;
use crate::typed::Typed;
use distsys::draw::figure::framed;
use distsys::draw::{Style, Text, Trace, figure};
use distsys::node::{SECONDS, Time};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::What;
use serde::Serialize;

pub use crate::challenge::Goal;
pub use broadcasts::BROADCASTS;
pub use cases::CASES;
pub use consensus::CONSENSUS;
pub use controls::Control;
pub use events::EVENTS;
pub use models::MODELS;
pub use replicas::{REGISTER, REPLICAS};
pub use replication::REPLICATION;
pub use spanner::SPANNER;
pub use time::TIME;

/// Loads the labs of a page, once, and not where all pages are printed.
pub(crate) const LOADER: &str = include_str!("loader.html");

/// All chapters that have labs.
pub const CHAPTERS: &[Chapter] =
    &[MODELS, TIME, EVENTS, BROADCASTS, REPLICATION, CONSENSUS, REPLICAS, REGISTER, CASES, SPANNER];

/// The labs of a chapter, which share a file.
#[derive(Clone, Copy)]
pub struct Chapter {
    /// Name of its files.
    pub name: &'static str,
    /// Its labs.
    pub labs: &'static [Lab],
    /// Its explorers.
    pub explorers: &'static [Explorer],
    /// The scenarios that they are about.
    pub scenarios: fn() -> Vec<Scenario>,
    /// The scenarios with which its labs open. Until a reader compares or breaks them, a page needs no others.
    pub opened: fn() -> Vec<Scenario>,
    /// Judges the operations of the puzzle, if there is one.
    pub judge: Option<Judge>,
    /// The broken variants. A page loads them only when a reader asks for them.
    pub zoo: Option<Zoo>,
}

/// A lab: an algorithm with controls, challenges and a question.
#[derive(Clone, Copy)]
pub struct Lab {
    /// Its name, in pages and addresses.
    pub name: &'static str,
    /// Its title, if that is not the algorithm's.
    pub title: Option<&'static str>,
    /// The sentence with which it begins.
    pub caption: &'static str,
    /// The algorithm.
    pub scenario: &'static str,
    /// Others that can stand beside it.
    pub rivals: &'static [&'static str],
    /// The seed of the run that is shown first.
    pub seed: u64,
    /// The controls: the name of a parameter, its values, and the initial one.
    pub parameters: &'static [(&'static str, &'static [u64], u64)],
    /// The faults: the name of a knob in the menu, and its values.
    pub faults: &'static [(&'static str, &'static [&'static str])],
    /// The two of all these that matter most: a page shows them first.
    pub first: [&'static str; 2],
    /// What goes wrong in its usual run, as a menu in one line.
    pub menu: &'static str,
    /// The menu with which a page opens it instead, so that the faults are left to the reader.
    pub opening: Option<&'static str>,
    /// This much time is drawn after the moment shown.
    pub until: Time,
    /// Whether the nodes never come to rest. Otherwise a run ends when they only retransmit.
    pub endless: bool,
    /// Whether old packets and timers may be forgotten, because no guarantee is about them.
    pub forgets: bool,
    /// The requests that a reader can make.
    pub asks: &'static [Ask],
    /// Whether a reader can set clocks wrong.
    pub has_clocks: bool,
    /// The picture of the algorithm's state.
    pub board: Option<Board>,
    /// Adapts the style of its scenarios.
    pub style: fn(Style) -> Style,
    /// Whether a record is left out of the diagram.
    pub hides: fn(&What<Text>) -> bool,
    /// Whether readers type the requests, as in a shared text.
    pub typed: bool,
    /// The challenges.
    pub goals: &'static [Goal],
    /// The question of *Predict*.
    pub question: Option<Question>,
}

/// Something to predict before a run is shown.
#[derive(Clone, Copy)]
pub struct Question {
    /// The question.
    pub asks: &'static str,
    /// The right answer: one thing, or several in their order.
    pub answer: fn(&Played) -> Vec<String>,
    /// Among which the reader chooses, if not among the parts of the answer.
    pub choices: fn(&Played) -> Vec<String>,
    /// Takes out of the run what would tell.
    pub hide: fn(&mut Trace<Text>),
}

/// The description of a lab for a page.
#[derive(Clone, Serialize)]
pub(crate) struct About {
    name: &'static str,
    title: &'static str,
    #[serde(rename = "subject")]
    scenario: &'static str,
    caption: &'static str,
    goals: &'static [Goal],
    has_board: bool,
    has_clocks: bool,
    can_compare: bool,
    recovers: bool,
    rivals: Vec<(&'static str, &'static str)>,
    asks: Option<&'static str>,
    #[serde(rename = "twins")]
    mutants: Vec<Patch>,
}

/// A mutant as a reader sees it: the line that is changed, and into what.
#[derive(Clone, Copy, Serialize)]
struct Patch {
    name: &'static str,
    bug: &'static str,
    file: &'static str,
    old: &'static str,
    new: &'static str,
}

impl Patch {
    fn of(&zoo::Mutant { name, bug, module: file, old, new, .. }: &zoo::Mutant) -> Self {
        Patch { name, bug, file, old, new }
    }
}

/// The scenarios of several topics.
fn all<const N: usize>(topics: [fn() -> Vec<Scenario>; N]) -> Vec<Scenario> {
    topics.into_iter().flat_map(|topic| topic()).collect()
}

impl Chapter {
    /// Returns the chapter with the scenarios of its labs only: without their rivals and the broken variants.
    pub const fn without_zoo(self) -> Self {
        Chapter { zoo: None, scenarios: self.opened, ..self }
    }

    /// The lab of that name.
    pub fn lab(&self, name: &str) -> Result<&'static Lab, String> {
        let names = || self.labs.iter().map(|lab| lab.name).collect::<Vec<_>>().join(", ");
        let found = self.labs.iter().find(|lab| lab.name == name);
        found.ok_or_else(|| format!("there is no lab {name:?} here; there are {}", names()))
    }

    /// Returns the broken variants of its algorithms, each with the function that makes it.
    fn mutants(&self) -> impl Iterator<Item = (&'static zoo::Mutant, zoo::Maker)> {
        let topics = self.zoo.map_or(&[][..], |zoo| zoo.topics).iter();
        topics.flat_map(|(topic, maker)| topic.mutants.iter().map(|mutant| (mutant, *maker)))
    }

    /// The explorer of that name.
    pub fn explorer(&self, name: &str) -> Result<&'static Explorer, String> {
        let found = self.explorers.iter().find(|explorer| explorer.name == name);
        found.ok_or_else(|| format!("there is no explorer {name:?} here"))
    }

    /// The scenario of that name, which may be a mutant.
    pub fn scenario(&self, name: &str) -> Result<Scenario, String> {
        let found = (self.scenarios)().into_iter().find(|scenario| scenario.name == name);
        let found = found.or_else(|| {
            let (mutant, maker) = self.mutants().find(|(mutant, _)| mutant.name == name)?;
            maker(mutant.name)
        });
        found.ok_or_else(|| format!("there is no algorithm {name:?} here"))
    }
}

impl Lab {
    /// A lab without controls, challenges or a board, for others to begin with.
    pub const PLAIN: Lab = Lab {
        name: "",
        title: None,
        caption: "",
        scenario: "",
        rivals: &[],
        seed: 1,
        parameters: &[],
        faults: &[],
        first: ["", ""],
        menu: "none",
        opening: None,
        until: 3 * SECONDS,
        endless: false,
        forgets: false,
        asks: &[],
        has_clocks: false,
        board: None,
        style: |style| style,
        hides: |_| false,
        typed: false,
        goals: &[],
        question: None,
    };

    /// Returns the initial typed text.
    pub(crate) fn typed(&self) -> Option<Typed> {
        self.typed.then(Typed::greeting)
    }

    /// Its usual run.
    pub fn run(&self) -> Run {
        Run {
            version: distsys::sim::trace::VERSION,
            subject: self.scenario.to_string(),
            parameters: self.parameters.iter().map(|it| (it.0.to_string(), it.2)).collect(),
            // A test reads all menus.
            faults: self.menu.parse().unwrap_or_default(),
            heal: distsys::scenarios::Heal::All,
            script: distsys::sim::Script::default(),
            seed: self.seed,
        }
    }

    /// Returns the description of the lab for a page.
    pub(crate) fn about(&self, chapter: &Chapter) -> Result<About, String> {
        // A small module has no rivals. The page asks again when it has loaded the whole one.
        let rivals =
            self.rivals.iter().filter_map(|&name| Some((name, chapter.scenario(name).ok()?.title)));
        let mutants = chapter.mutants().filter(|(mutant, _)| mutant.scenario == self.scenario);
        let scenario = chapter.scenario(self.scenario)?;
        Ok(About {
            name: self.name,
            title: self.title.unwrap_or(scenario.title),
            recovers: scenario.model.nodes != distsys::model::Nodes::CrashStop,
            scenario: self.scenario,
            caption: self.caption,
            goals: self.goals,
            has_board: self.board.is_some(),
            has_clocks: self.has_clocks,
            // A small module cannot tell whether there are mutants. Only the generals have none.
            can_compare: !self.rivals.is_empty()
                || chapter.name != "own" && self.name != generals::TWO_GENERALS.name,
            rivals: rivals.collect(),
            asks: self.question.map(|question| question.asks),
            mutants: mutants.map(|(mutant, _)| Patch::of(mutant)).collect(),
        })
    }

    /// Returns the text that a page includes: the diagram of the first run and the board at its end, which the live lab
    /// replaces.
    pub fn page(&self, chapter: &Chapter) -> Result<String, String> {
        let state = State::of(self);
        let (scenario, played) = (state.scenario(self.scenario, chapter)?, state.play(chapter)?);
        let id = format!("lab-{}", self.name);
        let style = Style { only: crate::view::drawn(self, &played), ..scenario.style };
        let mut picture = figure(&format!("{id}-static"), self.caption, &played.trace, &style);
        let board = state.board(usize::MAX, chapter)?.concat();
        if !board.is_empty() {
            picture += &framed(
                &format!("{id}-board"),
                &board,
                "The boxes show the state of each node at the end of this run.",
            );
        }
        Ok(format!(
            "<div class=\"lab run\" id=\"{id}\" data-lab=\"{}\" data-chapter=\"{}\">\n{picture}</div>\n{LOADER}",
            self.name, chapter.name
        ))
    }
}
