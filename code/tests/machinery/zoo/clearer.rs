//! Runs for the lessons, where a mutant's smallest run hides the cause or the harm.

use distsys::node::MILLIS;
use distsys::scenarios::{Report, Run};
use serde_json::{Value, json};
use tests::mutants;
use tests::strict::Strict;
use zoo::Mutant;

/// Plays the run that a lesson shows of this mutant, up to the millisecond at which its story ends.
pub(super) fn report(mutant: &Mutant, smallest: &Run) -> Option<Report> {
    let (parameters, mut script, end) = plan(mutant.name)?;
    script["calm"] = true.into();
    let run = Run {
        parameters: serde_json::from_value(parameters).unwrap(),
        script: serde_json::from_value(script).unwrap(),
        ..smallest.clone()
    };
    let mut report = run.strict_report(&mutant.scenario().unwrap()).unwrap();
    assert!(report.promised, "{}: the run stays within the model", mutant.name);
    assert!(mutants::survives(&mutants::scenario(mutant.scenario), mutant, run), "{}", mutant.name);
    report.trace.records.retain(|record| record.at <= end * MILLIS);
    Some(report)
}

/// Returns the parameters, the script and the last millisecond of a run.
fn plan(mutant: &str) -> Option<(Value, Value, u64)> {
    let after = |millis: u64| json!({ "After": [millis * MILLIS] });
    Some(match mutant {
        // No other node crashes, and the late heartbeat arrives.
        "detector-only-the-way" => {
            let pause =
                json!([[1_000 * MILLIS, { "Pause": 1 }], [1_100 * MILLIS, { "Resume": 1 }]]);
            (json!({}), json!({ "faults": pause, "fates": { "B>A#2": after(200) } }), 1_300)
        }
        // The read begins visibly after the swap has returned.
        "swap-get-is-local" => (
            json!({ "apart": 0, "gap": 3, "nodes": 2, "operations": 4 }),
            json!({ "without": [1, 2, 3, 4, 5, 6] }),
            20,
        ),
        // One transaction overtakes the other, so the replicas end with different values.
        "backup-order-of-start" => {
            (json!({ "apart": 5, "nodes": 3, "transactions": 3 }), json!({ "without": [0] }), 100)
        }
        // A single repair overwrites the write, and the phases hardly overlap.
        "repair-new-timestamp" => (
            json!({ "apart": 0, "operations": 1, "writers": 1, "last_get": 60 }),
            json!({ "without": [1], "fates": { "A>C#1": "Lost", "A>B#1": after(12), "C>A#1": "Lost" } }),
            80,
        ),
        // Only one request is delayed, and it arrives just after the refund.
        "sale-forgets-the-refund" => {
            let mut fates = json!({ "A>B#5": after(130), "A>B#6": "Lost" });
            (1..5).for_each(|request| fates[format!("A>B#{request}")] = "Lost".into());
            (json!({ "orders": 1, "sold-out": 0 }), json!({ "fates": fates }), 440)
        }
        // Each read reaches exactly one quorum, and no packet is delayed.
        "abd-no-write-back" => (
            json!({ "apart": 0, "gap": 25, "operations": 2 }),
            json!({ "without": [2, 3, 5], "fates": { "A>B#1": "Lost", "A>C#1": "Lost", "B>C#1": "Lost", "B>A#2": "Lost" } }),
            46,
        ),
        _ => return None,
    })
}
