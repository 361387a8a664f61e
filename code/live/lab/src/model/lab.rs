//! The definition of a lab. It is data, so every ability of the engine works in all labs.

use super::board::Board;
use super::challenge::Goal;
use super::intervention::Ask;
use super::played::Played;
use super::typed::Typed;
use distsys::draw::{Style, Text, Trace};
use distsys::node::{SECONDS, Time};
use distsys::scenarios::Run;
use distsys::sim::What;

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
    /// Rewrites the explanation of a violation with the values that the lab's pictures show.
    pub explains: fn(&str) -> String,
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
        explains: str::to_string,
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
}
