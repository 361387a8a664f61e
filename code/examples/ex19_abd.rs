//! Exercise 19: the ABD register.
//!
//! Two scenes: one node sets and the others get; and the same while two of three replicas hear of a set late, where a get
//! has to write back.

use distsys::draw::label;
use distsys::layer::MILLIS;
use distsys::node::names::{A, B, C};
use distsys::scenarios::{Report, Scenario};
use distsys::sim::printed::Printed;
use distsys::sim::{Fate, PacketId, Script, What};
use notebook::{Options, Scene};
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let options = match Options::read(
        "Exercise 19: the ABD register, with one writer. A sets, the others get; all three are replicas.",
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
    let scenario = options.scenario("abd")?;
    let scenes = match options.mutant_caught()? {
        Some(scenes) => scenes,
        None => scenes(&scenario, options),
    };
    if !options.json {
        println!("{}\n", scenario.title);
    }
    notebook::show(&scenario, scenes, options, print_operations)
}

fn scenes(scenario: &Scenario, options: &Options) -> Vec<Scene> {
    let run = options.run(scenario).with("operations", 2);
    let packet = |to| PacketId { from: A, to, ordinal: 1, copy: 0 };
    let late = [B, C].map(|to| (packet(to), Fate::After(vec![150 * MILLIS])));
    let script = Script { fates: late.into(), ..Script::default() };
    vec![
        Scene { title: "A sets, the others get", run: run.clone() },
        Scene { title: "Two replicas receive the first set late", run: run.with_script(script) },
    ]
}

/// The operations, as the clients see them.
fn print_operations(report: &Report) {
    let client = |text: &str| Printed::parse(text).ok()?.find_field("client")?.number::<u64>();
    for asked in &report.trace.records {
        let What::Request { request, .. } = &asked.what else { continue };
        let returned = report.trace.records.iter().find_map(|it| match &it.what {
            What::Deliver { indication } if client(indication) == client(request) => {
                Some((it.at / MILLIS, label(indication)))
            }
            _ => None,
        });
        let from = asked.at / MILLIS;
        match returned {
            Some((to, result)) => {
                println!(
                    "{}  {:<10} {from:>4} to {to:>4} ms  {result}",
                    asked.node,
                    label(request)
                );
            }
            None => {
                println!("{}  {:<10} {from:>4} ms on    never returns", asked.node, label(request));
            }
        }
    }
    println!();
}
