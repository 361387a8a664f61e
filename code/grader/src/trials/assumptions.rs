//! The runs in which a builder's algorithm must keep its guarantees.

use distsys::scenarios::{Premise, Run, Scenario};
use distsys::spec::Kind;

/// Returns the reason why guarantees of this kind do not apply to the run, if they do not.
pub fn excuse(scenario: &Scenario, run: &Run, kind: Kind) -> Result<Option<&'static str>, String> {
    let circumstances = run.circumstances_in_model(scenario)?;
    // Only the course's designs are known to make progress with timers that are all alike.
    let premise = (kind == Kind::Liveness).then_some(Premise::FairTimers);
    Ok(circumstances.excuse(kind, premise))
}

#[cfg(test)]
mod tests {
    use super::*;
    use distsys::node::names::{A, B};
    use distsys::sim::{Fault, Script};
    use templates::Template;

    fn excused(template: &str, change: impl Fn(Run) -> Run) -> [bool; 2] {
        let scenario = crate::trials::watched::worked(Template::named(template).unwrap()).unwrap();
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
