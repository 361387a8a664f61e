//! Makes a page's list of steps agree with the failing run that is shown below it.

use distsys::layer::{MILLIS, Time};
use distsys::sim::trace::Loss;
use distsys::sim::{Record, Text, What};
use serde::Serialize;
use std::collections::BTreeMap;
use templates::{Runs, Template};

/// The time that a packet takes in a run that has been shrunk.
pub(crate) const USUAL_DELAY: Time = 10 * MILLIS;

/// What a failing run means for one step.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StepInRun {
    /// The words after its name if it is the step that fails.
    pub failure: &'static str,
    /// Whether the run has the faults that its description names. Shrinking may have removed them.
    pub is_described: bool,
}

/// Returns what a failing run with these records means for each step.
pub fn steps_in_run(template: &Template, records: &[Record<Text>]) -> Vec<StepInRun> {
    let (class, failure) = worst_fault(records);
    let in_run = |step: &templates::Step| StepInRun { failure, is_described: step.runs <= class };
    template.steps.iter().map(in_run).collect()
}

/// Returns the class of the worst fault among some records, and the label of a step that fails with it.
fn worst_fault(records: &[Record<Text>]) -> (Runs, &'static str) {
    let has = |is_it: fn(&What<Text>) -> bool| records.iter().any(|record| is_it(&record.what));
    // Shrinking takes a node out of a run by a crash at its very beginning.
    if records.iter().any(|it| it.at > 0 && matches!(it.what, What::Crash { .. })) {
        (Runs::Crashes, "fails with a crash")
    } else if has(|it| matches!(it, What::Cut { .. })) {
        (Runs::Cut, "fails with a cut link")
    } else if has(|it| matches!(it, What::Pause | What::Slow { .. })) {
        (Runs::Cut, "fails with a paused or slow node")
    } else if has(|it| matches!(it, What::Lose { why: Loss::Network, .. })) {
        (Runs::Lossy, "fails with a lost packet")
    } else if has(|it| matches!(it, What::Duplicate { .. })) {
        (Runs::Lossy, "fails with a duplicate")
    } else if has_late_packet(records) {
        (Runs::Lossy, "fails with a late packet")
    } else {
        (Runs::Calm, "fails")
    }
}

fn has_late_packet(records: &[Record<Text>]) -> bool {
    let mut sent = BTreeMap::new();
    for record in records {
        match record.what {
            What::Send { id, .. } => _ = sent.insert(id, record.at),
            What::Receive { id, .. }
                if sent.get(&id).is_some_and(|at| record.at > at + USUAL_DELAY) =>
            {
                return true;
            }
            _ => {}
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trials::watched::worked;
    use distsys::node::names::{A, B};
    use distsys::scenarios::Run;
    use distsys::sim::{Fate, Fault, PacketId, Script};

    fn steps(script: Script) -> BTreeMap<&'static str, StepInRun> {
        let template = Template::named("abd").unwrap();
        let scenario = worked(template).unwrap();
        let trace = Run::new(&scenario, 0).with_script(script).played_trace(&scenario).unwrap();
        let all = steps_in_run(template, &trace.records);
        template.steps.iter().map(|it| it.name).zip(all).collect()
    }

    #[test]
    fn a_step_about_outages_names_only_the_faults_of_the_run() {
        let about = |script| {
            let step = &steps(script)["goes on with a majority"];
            (step.failure, step.is_described)
        };
        let late =
            (PacketId { from: A, to: B, ordinal: 1, copy: 0 }, Fate::After(vec![90 * MILLIS]));
        assert_eq!(
            about(Script { fates: [late].into(), ..Script::calm() }),
            ("fails with a late packet", false)
        );
        let cut = Some(vec![(MILLIS, Fault::Cut(vec![A], vec![B]))]);
        assert_eq!(
            about(Script { faults: cut, ..Script::calm() }),
            ("fails with a cut link", true)
        );
    }
}
