//! Decides which step a violation is charged to.

use super::task::{Answer, Judgement};
use crate::solution::guard::{ANSWERS, LEADS, NO_PANIC, SAME_AGAIN, is_about_the_code};
use distsys::scenarios::Scenario;
use distsys::spec::Kind;
use templates::{Judged, Runs, Step};

/// The reason why a step fails.
#[derive(Clone, Debug, PartialEq)]
pub enum Why {
    /// The run breaks the guarantee with this name.
    Broken(String),
    /// The run could not be completed, for this reason: for instance, it has no end or takes too
    /// much memory.
    Died(String),
    /// No run is possible at all, for this reason.
    Unfit(String),
}

impl Why {
    /// Returns the reason in one line.
    pub(super) fn in_words(&self, scenario: &Scenario) -> String {
        match self {
            Why::Broken(name) => {
                let promise = scenario.promises.iter().find(|it| it.name == name);
                format!("broken: {} ({name})", promise.unwrap_or(&SAME_AGAIN).says)
            }
            Why::Died(_) => "a run could not be finished".to_string(),
            Why::Unfit(error) => error.clone(),
        }
    }
}

pub(super) fn is_liveness(guarantee: &str, scenario: &Scenario) -> bool {
    scenario.promises.iter().any(|it| it.name == guarantee && it.kind == Kind::Liveness)
}

/// Returns the names of the guarantees that a step judges. Guarantees about the code itself count
/// at every step.
pub fn judged(step: &Step, scenario: &Scenario) -> Vec<String> {
    let guarantees = scenario.promises.iter().filter(|guarantee| match step.judged {
        _ if guarantee.name == ANSWERS.name => step.runs == Runs::Calm,
        _ if guarantee.name == LEADS.name => step.runs == Runs::Idle,
        Judged::All | Judged::ChieflySafety | Judged::Chiefly(_) => true,
        Judged::Safety => guarantee.kind == Kind::Safety,
        Judged::These(names) => names.contains(&guarantee.name),
    });
    let guarantees =
        guarantees.map(|guarantee| guarantee.name).chain([NO_PANIC.name, SAME_AGAIN.name]);
    guarantees.map(str::to_string).collect()
}

/// Returns the guarantees that a step owns: those that no earlier step judges in the same runs, and those about the code.
pub(super) fn owned(steps: &[Step], step: usize, scenario: &Scenario) -> Vec<String> {
    let earlier = steps[..step].iter().filter(|it| it.runs == steps[step].runs);
    let earlier: Vec<_> = earlier.flat_map(|it| judged(it, scenario)).collect();
    let mut owned = judged(&steps[step], scenario);
    owned.retain(|name| is_about_the_code(name) || !earlier.contains(name));
    owned
}

/// Returns the reason why an answer fails the step with this index. A violation of safety does not count if the run has an
/// earlier one that another step owns.
pub fn why_step_fails(
    steps: &[Step],
    step: usize,
    scenario: &Scenario,
    answer: &Answer,
) -> Option<Why> {
    let own = why(answer, &owned(steps, step, scenario))?;
    let alike = steps.iter().filter(|it| it.runs == steps[step].runs);
    let earliest = why(answer, &alike.flat_map(|it| judged(it, scenario)).collect::<Vec<_>>())?;
    (own == earliest || matches!(&own, Why::Broken(name) if is_liveness(name, scenario)))
        .then_some(own)
}

/// Returns the first step about losses or cut links that names this safety guarantee. To the nodes, a cut link is only lost
/// or late packets, so the guarantee decides between these steps, and not the faults that a run happens to have.
fn named_without_crashes(
    steps: &[Step],
    (scenario, guarantee): (&Scenario, &str),
) -> Option<usize> {
    if is_liveness(guarantee, scenario) {
        return None;
    }
    steps.iter().position(|step| match (step.runs, step.judged) {
        (Runs::Lossy | Runs::Cut, Judged::These(names) | Judged::Chiefly(names)) => {
            names.contains(&guarantee)
        }
        _ => false,
    })
}

/// Returns the step to charge if a search breaks a guarantee in a run whose smallest version has this class.
pub(super) fn step_of_find(
    steps: &[Step],
    (scenario, guarantee): (&Scenario, &str),
    class: Runs,
) -> Option<usize> {
    let owner = |class| {
        let judges = |step| judged(step, scenario).iter().any(|name| name == guarantee);
        steps.iter().position(|step| step.runs == class && judges(step))
    };
    match class {
        // It must not matter whether the search has used losses or a cut link.
        Runs::Lossy | Runs::Cut if !is_liveness(guarantee, scenario) => {
            named_without_crashes(steps, (scenario, guarantee)).or_else(|| owner(Runs::Lossy))
        }
        class => owner(class),
    }
}

/// Returns the step to charge if a planned run of `step` breaks a guarantee. That is an earlier one if the faults of `step`
/// are beside the point. `smallest` returns the class of the run after shrinking, and is called only if that matters.
pub fn step_of(
    steps: &[Step],
    step: usize,
    (scenario, guarantee): (&Scenario, &str),
    smallest: impl FnOnce() -> Runs,
) -> usize {
    let names = |it: &Step| matches!(it.judged, Judged::These(all) if all.contains(&guarantee));
    let may_own = |it: &Step| {
        judged(it, scenario).iter().any(|name| name == guarantee)
            && (names(it) || !names(&steps[step]))
    };
    let owner = |class| steps[..step].iter().position(|it| it.runs == class && may_own(it));
    let is_safety = !is_liveness(guarantee, scenario);
    // To the nodes, a cut link is only lost packets, so it breaks the promise of a step that is about safety under losses.
    let about_safety =
        owner(Runs::Lossy).filter(|&it| is_safety && steps[it].judged != Judged::All);
    let named = named_without_crashes(&steps[..step], (scenario, guarantee))
        .filter(|&earlier| may_own(&steps[earlier]));
    let earlier = match steps[step].runs {
        _ if is_about_the_code(guarantee) => None,
        Runs::Cut => about_safety,
        Runs::Crashes if owner(Runs::Lossy).or(owner(Runs::Cut)).is_some() => match smallest() {
            Runs::Crashes => None,
            Runs::Cut => named.or(about_safety).or(owner(Runs::Cut)),
            _ => named.or(owner(Runs::Lossy)).or(owner(Runs::Cut)),
        },
        _ => None,
    };
    earlier.unwrap_or(step)
}

/// Returns the reason why an answer fails these guarantees. If the run breaks several, that is the earliest.
pub fn why(answer: &Answer, judged: &[String]) -> Option<Why> {
    match answer {
        Answer::Played(Judgement { broken, .. })
        | Answer::Steered { judgement: Judgement { broken, .. }, .. }
        | Answer::Found(Some((_, broken)), _) => {
            broken.iter().find(|name| judged.contains(name)).cloned().map(Why::Broken)
        }
        Answer::Died(how, _) => Some(Why::Died(how.clone())),
        Answer::Unfit(error) => Some(Why::Unfit(error.clone())),
        _ => None,
    }
}
