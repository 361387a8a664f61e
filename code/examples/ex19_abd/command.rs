//! Exercise 19: the ABD register.
//!
//! Two scenes: one node sets and the others get; and the same while two of three replicas hear of a set late, where a get
//! has to write back.

use distsys::draw::label;
use distsys::layer::MILLIS;
use distsys::node::names::{A, B, C};
use distsys::scenarios::{Report, Scenario};
use distsys::sim::printed::{Printed, mentions};
use distsys::sim::{Fate, PacketId, Script, Text, What};
use notebook::{Explanation, Options, Point, Scene};
use std::collections::BTreeSet;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let options = match Options::read(
        "Exercise 19: the ABD register, with one writer. A writes and the other nodes read; all three are replicas.",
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
    let explain = |report: &Report| explain(report, scenario.style.label);
    let point = Point { scene: 2, is_violation: false, explain: &explain };
    notebook::show_point(&scenario, scenes, options, print_operations, Some(&point))
}

fn scenes(scenario: &Scenario, options: &Options) -> Vec<Scene> {
    let run = options.run(scenario).with("operations", 2);
    let packet = |to| PacketId { from: A, to, ordinal: 1, copy: 0 };
    let late = [B, C].map(|to| (packet(to), Fate::After(vec![150 * MILLIS])));
    let script = Script { fates: late.into(), ..Script::default() };
    vec![
        Scene { title: "A writes, and the other nodes read", run: run.clone() },
        Scene { title: "Two replicas receive the first write late", run: run.with_script(script) },
    ]
}

/// An operation, with the indexes of its records.
struct Operation<'a> {
    request: &'a str,
    /// Its request, the packets sent for it, and its return.
    records: Vec<usize>,
    /// The record of its return, and its result.
    returned: Option<(usize, &'a str)>,
    is_get: bool,
    writes_back: bool,
}

fn operations(report: &Report) -> Vec<Operation<'_>> {
    let id = |text: &str| Some(Printed::parse(text).ok()?.find("OpId")?.text().to_string());
    let mut all: Vec<(_, Operation)> = Vec::new();
    for (index, record) in report.trace.records.iter().enumerate() {
        let what: &What<Text> = &record.what;
        let (What::Request { request: text, .. }
        | What::Send { packet: text, .. }
        | What::Deliver { indication: text }) = what
        else {
            continue;
        };
        let id = id(text);
        if let What::Request { request, .. } = what {
            let (records, is_get) = (Vec::new(), mentions(request, "Get"));
            all.push((
                id.clone(),
                Operation { request, records, returned: None, is_get, writes_back: false },
            ));
        }
        let Some((_, operation)) = all.iter_mut().find(|(other, _)| *other == id) else { continue };
        if operation.returned.is_none() {
            operation.records.push(index);
            operation.writes_back |= operation.is_get && mentions(text, "Set");
            operation.returned = matches!(what, What::Deliver { .. }).then_some((index, text));
        }
    }
    all.into_iter().map(|(_, operation)| operation).collect()
}

/// Lists the operations, and draws the first get that writes back, together with the sets so far.
fn explain(report: &Report, label: fn(&str) -> String) -> Explanation {
    let (records, operations) = (&report.trace.records, operations(report));
    let gets = || operations.iter().filter(|it| it.is_get && it.returned.is_some());
    let drawn = gets().find(|it| it.writes_back).or(gets().next());
    let mut only: BTreeSet<_> = drawn.iter().flat_map(|get| get.records.clone()).collect();
    let (began, mut table) = (only.first().copied().unwrap_or(0), String::new());
    for operation in &operations {
        if !operation.is_get {
            only.extend(operation.records.iter().filter(|&&record| record < began));
        }
        let (asked, ms) =
            (operation.records[0], |index: usize| (records[index].at + MILLIS / 2) / MILLIS);
        let end = match operation.returned {
            Some((index, result)) => format!("to {:>4} ms  {}", ms(index), label(result)),
            None => "ms on       never returns".to_string(),
        };
        let back = if operation.writes_back { ", with a write-back" } else { "" };
        let (node, request) = (records[asked].node, label(operation.request));
        table += &format!("{node}  {request:<12}{:>4} {end}{back}\n", ms(asked));
    }
    let conclusion = match gets().filter(|it| it.writes_back).count() {
        0 => "The history is linearizable. Every get that returned found its value on a majority, so none had to write it back."
            .to_string(),
        number => format!(
            "The history is linearizable. In {number} {}, the replicas disagreed, so the client wrote the newest value \
             back to a majority before returning it.",
            if number == 1 { "get" } else { "gets" }
        ),
    };
    Explanation { only, table, conclusion }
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
