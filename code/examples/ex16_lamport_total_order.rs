//! Exercise 16: total order broadcast by Lamport timestamps.
//!
//! Three scenes: all nodes broadcast at once; they take turns; and only A broadcasts, so that its messages can be
//! delivered only thanks to acknowledgements.

use distsys::draw::label::{label, message};
use distsys::scenarios::{Report, Scenario};
use distsys::sim::What;
use notebook::{Options, Scene};
use std::collections::BTreeMap;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let options = match Options::read(
        "Exercise 16: total order broadcast by Lamport clocks, over FIFO broadcast, over eager reliable broadcast, over \
         retransmission.",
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
    let scenario = options.scenario("lamport-total-order")?;
    let scenes = match options.mutant_caught()? {
        Some(scenes) => scenes,
        None => scenes(&scenario, options),
    };
    if !options.json {
        println!("{}\n", scenario.title);
    }
    notebook::show(&scenario, scenes, options, print_summary)
}

fn scenes(scenario: &Scenario, options: &Options) -> Vec<Scene> {
    let run = options.run(scenario);
    vec![
        Scene { title: "All at once", run: run.clone().with("apart", 0) },
        Scene { title: "One after the other", run: run.clone().with("apart", 45) },
        Scene { title: "Only A broadcasts", run: run.with("senders", 1) },
    ]
}

/// Prints each node's deliveries, and the number of packets.
fn print_summary(report: &Report) {
    let mut delivered: BTreeMap<_, Vec<String>> = BTreeMap::new();
    let (mut packets, mut broadcasts) = (0, 0);
    for record in &report.trace.records {
        match &record.what {
            What::Deliver { indication } => {
                delivered.entry(record.node).or_default().push(label(message(indication)));
            }
            What::Send { .. } => packets += 1,
            What::Request { .. } => broadcasts += 1,
            _ => {}
        }
    }
    for (node, words) in delivered {
        println!("{node} delivered  {}", words.join(" "));
    }
    println!("{packets} packets for {broadcasts} messages\n");
}
