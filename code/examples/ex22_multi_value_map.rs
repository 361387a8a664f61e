//! Exercise 22: a map CRDT that keeps concurrent values.
//!
//! Three scenes: all set the keys at once; one after the other; and a network that is cut in two.

use distsys::draw::label::short;
use distsys::scenarios::{Report, Scenario};
use distsys::sim::printed::Printed;
use distsys::sim::{Script, What};
use notebook::{Options, Scene};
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
    notebook::show(&scenario, scenes, options, print_summary)
}

fn scenes(scenario: &Scenario, options: &Options) -> Result<Vec<Scene>, String> {
    let run = options.run(scenario);
    let cut = "partitions=1 until=200ms".parse()?;
    Ok(vec![
        Scene {
            title: "All at once, and no message is late",
            run: run.clone().with("changes", 1).with("apart", 0).with_script(Script::calm()),
        },
        Scene { title: "Now and then", run: run.clone().with("apart", 45) },
        Scene {
            title: "While the network is cut in two",
            run: run.with("apart", 60).with_faults(cut),
        },
    ])
}

/// Prints the values at each node in the end.
fn print_summary(report: &Report) {
    let mut held: BTreeMap<_, BTreeMap<String, String>> = BTreeMap::new();
    for record in &report.trace.records {
        if let What::Deliver { indication } = &record.what
            && let Ok(holds) = Printed::parse(indication)
            && let (Some(key), Some(values)) = (holds.field("key"), holds.field("values"))
        {
            held.entry(record.node).or_default().insert(short(key), short(values));
        }
    }
    for (node, keys) in held {
        let keys: Vec<_> = keys.iter().map(|(key, values)| format!("{key} = {values}")).collect();
        println!("{node} holds  {}", keys.join("   "));
    }
    println!();
}
