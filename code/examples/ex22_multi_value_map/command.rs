//! Exercise 22: a map CRDT that keeps concurrent values.
//!
//! Three scenes: all set the keys at once; one after the other; and a network that is cut in two.

use distsys::draw::label::short;
use distsys::node::NodeId;
use distsys::scenarios::{Report, Scenario};
use distsys::sim::printed::Printed;
use distsys::sim::{Script, What};
use notebook::{Explanation, Options, Point, Scene};
use std::collections::BTreeMap;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let options = match Options::read(
        "Exercise 22: a multi-value map, over causal broadcast, over eager reliable broadcast, over retransmission.",
    ) {
        Ok(options) => options,
        Err(status) => return status,
    };
    notebook::end(exercise(&options))
}

fn exercise(options: &Options) -> Result<ExitCode, String> {
    if let Some(status) = options.replayed()? {
        return Ok(status);
    }
    let scenario = options.scenario("multi-value-map")?;
    let scenes = match options.mutant_caught()? {
        Some(scenes) => scenes,
        None => scenes(&scenario, options)?,
    };
    if !options.json {
        println!("{}\n", scenario.title);
    }
    let point = Point { scene: 1, is_violation: false, explain: &explain };
    let summarise = |report: &Report| println!("{}", table(&held(report)));
    notebook::show_point(&scenario, scenes, options, summarise, Some(&point))
}

fn scenes(scenario: &Scenario, options: &Options) -> Result<Vec<Scene>, String> {
    let run = options.run(scenario);
    let cut = "partitions=1 until=200ms".parse()?;
    Ok(vec![
        Scene {
            title: "All at once, and no message is late",
            run: run.clone().with("changes", 1).with("apart", 0).with_script(Script::calm()),
        },
        Scene { title: "Occasional writes", run: run.clone().with("apart", 45) },
        Scene { title: "During a network partition", run: run.with("apart", 60).with_faults(cut) },
    ])
}

fn explain(report: &Report) -> Explanation {
    let held = held(report);
    let first = held.values().next().cloned().unwrap_or_default();
    let conclusion = match first.iter().find(|(_, values)| values.contains(',')) {
        _ if held.values().any(|keys| *keys != first) => {
            "The correct nodes end with the same values, but a node that has crashed differs from them.".to_string()
        }
        Some((key, values)) => format!(
            "All correct nodes end with the same values. They keep {key} = {values}, because these writes were concurrent, so \
             that none of them overwrote another."
        ),
        None => "All correct nodes end with the same values, and no key is left with concurrent values.".to_string(),
    };
    Explanation { table: table(&held), conclusion, ..Explanation::default() }
}

/// The values of each key at each node.
type Held = BTreeMap<NodeId, BTreeMap<String, String>>;

/// Returns the values at the end of the run.
fn held(report: &Report) -> Held {
    let mut held = Held::new();
    for record in &report.trace.records {
        if let What::Deliver { indication } = &record.what
            && let Ok(holds) = Printed::parse(indication)
            && let (Some(key), Some(values)) = (holds.field("key"), holds.field("values"))
        {
            held.entry(record.node).or_default().insert(short(key), short(values));
        }
    }
    held
}

fn table(held: &Held) -> String {
    let mut text = String::new();
    for (node, keys) in held {
        let keys: Vec<_> = keys.iter().map(|(key, values)| format!("{key} = {values}")).collect();
        text += &format!("{node} holds  {}\n", keys.join("   "));
    }
    text
}
