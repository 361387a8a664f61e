//! What each guarantee assumes of a run. Safety needs far less than progress does.

use crate::trials::Trials;
use distsys::layer::{MILLIS, Time};
use distsys::model::{Links, Model, Timing};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::fault::keeps_clocks;
use distsys::sim::{EventId, FaultMenu, Rate, Script, Synchrony};
use distsys::spec::Kind;
use templates::Template;

/// The longest delay of a network in which an algorithm that relies on timeouts must make progress.
const SLOWEST: Time = 100 * MILLIS;
/// The greatest loss of such a network.
const LOSSIEST: Rate = Rate::percent(20);

/// Returns the reason why guarantees of this kind do not apply to the run, if they do not.
pub fn excuse(scenario: &Scenario, run: &Run, kind: Kind) -> Result<Option<&'static str>, String> {
    let nodes = scenario.parameters(&run.parameters)?.nodes();
    let (assumed, Model { links, nodes: failures, timing }) = (scenario.model, run.model(nodes));
    let is_forged = !run.script.forged.is_empty() || !run.menu().forging.is_never();
    // Up to any moment, a link that is cut for ever looks like one that is cut for a while.
    let links = if kind == Kind::Safety && !is_forged { links.min(Links::FairLoss) } else { links };
    let needs_time = kind == Kind::Liveness || assumed.timing == Timing::Synchronous;
    Ok(if links > assumed.links {
        Some("the links are worse than the algorithm assumes")
    } else if failures > assumed.nodes {
        Some("nodes fail in a way that the algorithm need not tolerate")
    } else if Trials::of(Template::of_scenario(scenario.name)?.name).trusts_clocks
        && !keeps_clocks(&run.plan(nodes))
    {
        Some("a clock is further off than its node assumes")
    } else if needs_time && timing > assumed.timing && !is_timely(run, nodes, assumed.timing) {
        Some("the network never becomes fast and reliable enough for timeouts to work")
    } else if kind == Kind::Liveness && run.script.calm {
        Some("the timers and random choices of this run are fixed, and progress needs fair ones")
    } else {
        None
    })
}

/// Whether a run that promises no bound on delays keeps one anyway, once its faults are over.
fn is_timely(run: &Run, nodes: u32, assumed: Timing) -> bool {
    let (network, mut bounded) = (run.menu().network, run.clone());
    let last_fault = run.plan(nodes).iter().map(|(at, _)| *at).max();
    let stable_from = last_fault.unwrap_or(0).max(run.faults.until);
    bounded.faults.synchrony = Synchrony::PartiallySynchronous { bound: SLOWEST, stable_from };
    let is_good = network.delay.longest() <= SLOWEST && network.loss <= LOSSIEST;
    is_good && bounded.model(nodes).timing <= assumed
}

/// Returns the run with the same faults, but with timers and choices that are drawn from the seed.
///
/// In a calm run, every timer is as short as it may be and every choice is 0, so correct nodes can split their votes for
/// ever. And a decision about a timer names it as one solution does, and means nothing for another.
pub(crate) fn fair(run: Run) -> Run {
    let faults = if run.script.calm { run.menu() } else { run.faults.clone() };
    let planned = run.script.faults.clone().or(run.script.calm.then(Vec::new));
    let mut script = Script { calm: false, faults: planned, ..run.script };
    let is_nameless = |event: &EventId| !matches!(event, EventId::Timer { .. });
    script.timers.retain(|event, _| is_nameless(event));
    script.crashes.retain(|event, _| is_nameless(event));
    script.torn.retain(|event, _| is_nameless(event));
    script.choices.clear();
    Run { faults, script, ..run }
}

/// Whether nothing goes wrong in a run.
pub(crate) fn is_faultless(run: &Run) -> bool {
    let Script { faults, fates, crashes, torn, absent, .. } = &run.script;
    let FaultMenu { network, synchrony, until, .. } = run.menu();
    run.menu() == FaultMenu { synchrony, until, ..FaultMenu::of_network(network) }
        && network.model() == Links::Reliable
        && faults.as_ref().is_none_or(Vec::is_empty)
        && (fates.is_empty() && crashes.is_empty() && torn.is_empty() && absent.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;
    use distsys::node::names::{A, B};
    use distsys::sim::Fault;

    fn excused(template: &str, change: impl Fn(Run) -> Run) -> [bool; 2] {
        let scenario = crate::worked(Template::named(template).unwrap()).unwrap();
        let run = change(Run::new(&scenario, 1));
        [Kind::Safety, Kind::Liveness].map(|kind| excuse(&scenario, &run, kind).unwrap().is_some())
    }

    fn with(menu: &str) -> impl Fn(Run) -> Run {
        move |run| run.with_faults(menu.parse().unwrap())
    }

    #[test]
    fn raft_must_be_safe_in_every_run_and_make_progress_in_good_ones() {
        assert_eq!(excused("raft", |run| run), [false, false]);
        assert_eq!(excused("raft", with("loss=20% crashes=2 recovery until=2s")), [false, false]);
        assert_eq!(excused("raft", with("loss=80%")), [false, true]);
        assert_eq!(excused("raft", with("loss=100%")), [false, true]);
        assert_eq!(excused("raft", |run| run.with_script(Script::calm())), [false, true]);
        let faults = Some(vec![(0, Fault::Cut(vec![A], vec![B]))]);
        let cut =
            |run: Run| run.with_script(Script { faults: faults.clone(), ..Script::default() });
        assert_eq!(excused("raft", cut), [false, true]);
    }

    #[test]
    fn nothing_is_asked_of_a_node_that_need_not_recover() {
        assert_eq!(excused("fifo-link", with("crashes=2 recovery")), [true, true]);
    }
}
