//! The runs of the fault generator. Like a script, it plays the nodes to make a run, so its classes count as situations.

use super::{Situation, Trials};
use crate::solution::limits::is_large;
use distsys::scenarios::{Run, Scenario};
use distsys::search::{
    LARGE, MODERATE, Rule, adversarial_workload, drawn_workload, with_drawn_faults,
};
use distsys::sim::Allowed;
use templates::{Runs, Template};

/// The classes of drawn runs. Each gets `runs` times half of [`templates::Template::seeds`] of them.
static DRAWN: [Situation; 3] = [
    drawn("any faults of packets", Runs::Lossy, 2),
    drawn("any outages of links and nodes", Runs::Cut, 2),
    drawn("any crashes", Runs::Crashes, 4),
];

/// The same classes with [adversarial](distsys::scenarios::drawn::ADVERSARIAL) requests.
static ADVERSARIAL: [Situation; 3] = [
    drawn("requests that meet timers and late packets", Runs::Lossy, 1),
    drawn("requests that meet outages", Runs::Cut, 1),
    drawn("requests that meet restarts", Runs::Crashes, 2),
];

/// The runs that take their scale from the program, each with its rule.
static SCALED: [(Situation, Rule); 14] = [
    (drawn("clocks that are fast and ahead", Runs::Lossy, 1), Rule::FastClocks),
    (drawn("requests that collide", Runs::Lossy, 1), Rule::Collisions),
    (drawn("requests and packets that come as a timer is due", Runs::Cut, 1), Rule::Deadlines),
    (drawn("an absence that outlasts every timer", Runs::Cut, 1), Rule::Absence),
    (drawn("a node that falls far behind", Runs::Cut, 1), Rule::Backlog(LARGE)),
    (drawn("old packets long after restarts", Runs::Crashes, 1), Rule::Echoes),
    (drawn("each set of nodes that stays down", Runs::Crashes, 1), Rule::Losses),
    (drawn("a clock that goes back across a restart", Runs::Crashes, 1), Rule::Rewind),
    (drawn("old packets after two restarts in a row", Runs::Crashes, 1), Rule::Relapse),
    (drawn("old packets after hundreds of operations", Runs::Lossy, 1), Rule::Oblivion(MODERATE)),
    (drawn("a timer in each phase of an operation", Runs::Cut, 1), Rule::Phases),
    (drawn("a late timer after a change of leader", Runs::Crashes, 1), Rule::Succession),
    (drawn("a value that is written again", Runs::Cut, 1), Rule::Rewrites),
    (drawn("restarts after hundreds of operations", Runs::Crashes, 1), Rule::Longevity(MODERATE)),
];

const fn drawn(name: &'static str, class: Runs, runs: u64) -> Situation {
    Situation { name, unless: "", class, runs, parameters: &[], script: |_| Ok(()) }
}

impl Situation {
    /// Returns whether the generator makes its runs.
    pub fn is_drawn(&self) -> bool {
        self.is_adversarial()
            || self.rule().is_some()
            || DRAWN.iter().any(|it| it.name == self.name)
    }

    pub(crate) fn is_adversarial(&self) -> bool {
        ADVERSARIAL.iter().any(|it| it.name == self.name)
    }

    fn rule(&self) -> Option<Rule> {
        SCALED.iter().find(|(scaled, _)| scaled.name == self.name).map(|(_, rule)| *rule)
    }
}

impl Trials {
    /// Returns the situations of the scripts, and then those of the generator.
    pub(crate) fn all_situations(&self) -> impl Iterator<Item = &'static Situation> + use<> {
        let scaled = SCALED.iter().map(|(situation, _)| situation);
        self.situations.iter().chain(&DRAWN).chain(&ADVERSARIAL).chain(scaled)
    }

    /// Returns the usual number of runs of a situation that is drawn.
    pub(crate) fn count(
        &self,
        template: &Template,
        scenario: &Scenario,
        situation: &Situation,
    ) -> u64 {
        let allowed = self.allowed(scenario, &Run::new(scenario, 0), situation.class);
        match self.rule(situation) {
            Some(rule @ (Rule::Backlog(_) | Rule::Oblivion(_) | Rule::Longevity(_))) => {
                rule.runs(scenario, allowed)
            }
            Some(rule) => self.scaled * rule.runs(scenario, allowed) / 100,
            None if situation.is_adversarial() => {
                self.adversarial * situation.runs * template.seeds / 2
            }
            None => situation.runs * template.seeds / 2,
        }
    }

    fn rule(&self, situation: &Situation) -> Option<Rule> {
        match situation.rule()? {
            Rule::Backlog(_) => Some(Rule::Backlog(self.backlog)),
            Rule::Oblivion(size) => Some(Rule::Oblivion(size.min(self.backlog))),
            Rule::Longevity(_) => Some(Rule::Longevity(self.longevity)),
            rule => Some(rule),
        }
    }

    /// Returns the faults of a class and of all milder ones.
    fn allowed(&self, scenario: &Scenario, run: &Run, class: Runs) -> Allowed {
        let all = scenario.allowed_in(run);
        let mut allowed = match class {
            Runs::Crashes => all,
            Runs::Cut => all.without_crashes(),
            _ => all.without_outages(),
        };
        allowed.lasting_cuts |= class == Runs::Cut && self.outlasts_cuts && all.lasting_cuts;
        allowed
    }

    /// Draws the run with this number. If it `is_aloud`, `on_run` gets the run after each decision.
    pub(crate) fn draw(
        &self,
        scenario: &Scenario,
        situation: &Situation,
        number: u64,
        is_aloud: bool,
        on_run: &mut dyn FnMut(&Run),
    ) -> Result<Run, String> {
        let (class, hunts) = (situation.class, (self.hunts)(scenario));
        if let Some(rule) = self.rule(situation) {
            let allow = |run: &Run| self.allowed(scenario, run, class);
            return rule.run((scenario, &hunts), number, &allow, &mut |run| {
                if is_aloud || is_large(scenario, run) {
                    on_run(run);
                }
            });
        }
        let place = DRAWN.iter().position(|it| it.class == class).unwrap_or(0);
        let is_adversarial = situation.is_adversarial();
        let workload = if is_adversarial { adversarial_workload } else { drawn_workload };
        let run = workload(scenario, &hunts, number * DRAWN.len() as u64 + place as u64);
        let mut allowed = self.allowed(scenario, &run, class);
        allowed.is_adversarial = is_adversarial;
        with_drawn_faults(scenario, &run, allowed, &mut |so_far| {
            if is_aloud {
                on_run(&so_far());
            }
        })
    }
}
