//! The runs of the fault generator. Like a script, it plays the nodes to make a run, so its classes count as situations.

use super::{Situation, Trials};
use distsys::scenarios::{Run, Scenario};
use distsys::search::{adversarial_workload, drawn_workload, with_drawn_faults};
use templates::Runs;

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

/// The bit in the number of a drawn run that has it reported after each decision, which takes longer than the run. A
/// further field of `Task::Steer` would break the programs that make tasks.
pub(crate) const ALOUD: u64 = 1 << 40;

const fn drawn(name: &'static str, class: Runs, runs: u64) -> Situation {
    Situation { name, unless: "", class, runs, parameters: &[], script: |_| Ok(()) }
}

impl Situation {
    /// Returns whether the generator makes its runs.
    pub fn is_drawn(&self) -> bool {
        self.is_adversarial() || DRAWN.iter().any(|it| it.name == self.name)
    }

    pub(crate) fn is_adversarial(&self) -> bool {
        ADVERSARIAL.iter().any(|it| it.name == self.name)
    }
}

impl Trials {
    /// Returns the situations of the scripts, and then those of the generator.
    pub(crate) fn all_situations(&self) -> impl Iterator<Item = &'static Situation> + use<> {
        self.situations.iter().chain(&DRAWN).chain(&ADVERSARIAL)
    }

    /// Draws the run with this number, with the faults of its class and all milder ones.
    pub(crate) fn draw(
        &self,
        scenario: &Scenario,
        situation: &Situation,
        number: u64,
        on_run: &mut dyn FnMut(&Run),
    ) -> Result<Run, String> {
        let (class, is_adversarial) = (situation.class, situation.is_adversarial());
        let place = DRAWN.iter().position(|it| it.class == class).unwrap_or(0);
        let workload = if is_adversarial { adversarial_workload } else { drawn_workload };
        let run = workload(
            scenario,
            &(self.hunts)(scenario),
            (number & !ALOUD) * DRAWN.len() as u64 + place as u64,
        );
        let all = scenario.allowed_in(&run);
        let mut allowed = match class {
            Runs::Crashes => all,
            Runs::Cut => all.without_crashes(),
            _ => all.without_outages(),
        };
        allowed.is_adversarial = is_adversarial;
        allowed.lasting_cuts |= class == Runs::Cut && self.outlasts_cuts && all.lasting_cuts;
        with_drawn_faults(scenario, &run, allowed, &mut |so_far| {
            if number & ALOUD > 0 {
                on_run(&so_far());
            }
        })
    }
}
