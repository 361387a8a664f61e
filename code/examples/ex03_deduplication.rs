//! Exercise 3: a server that drops repeated requests.
//!
//! First, calls with retries over a network that loses packets: how often is each call executed, with and without a
//! table of executed calls? Then a crash of the server at every possible point. Last, a table that is too small.

use distsys::draw::label::short;
use distsys::layer::MILLIS;
use distsys::scenarios::{Report, Run, Scenario};
use distsys::search::Systematic;
use distsys::sim::printed::Printed;
use distsys::sim::{FaultMenu, Network, Text, Trace, What};
use notebook::Options;
use std::collections::BTreeMap;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let about = "Exercise 3: repeated requests, dropped by the server. Of the options, --seed, --loss, --zoo and --replay count.";
    let options = match Options::read(about) {
        Ok(options) => options,
        Err(status) => return status,
    };
    notebook::end(exercise(&options))
}

fn exercise(options: &Options) -> Result<ExitCode, String> {
    if let Some(status) = options.replayed()? {
        return Ok(status);
    }
    if options.json || options.messages.or(options.nodes).is_some() {
        return Err(
            "exercise 3 takes --seed, --loss, --duplicate, --faults, --zoo and --replay".into()
        );
    }
    if let Some(scenes) = options.mutant_caught()? {
        return notebook::show(&options.scenario("")?, scenes, options, |_| ());
    }
    let mut bad = false;
    println!("1. Two clients call over a network that loses packets\n");
    for name in ["remote-call", "remote-call-once"] {
        bad |= calls(&options.scenario(name)?, options)?;
    }
    println!("2. The server crashes, at every point at which it can\n");
    for name in ["remote-call", "remote-call-once"] {
        bad |= every_crash(&options.scenario(name)?)?;
    }
    println!("3. Three clients, and room for the result of one\n");
    for name in ["remote-call-once", "remote-call-once-little-room"] {
        bad |= many_seeds(&options.scenario(name)?, options)?;
    }
    Ok(if bad { ExitCode::from(1) } else { ExitCode::SUCCESS })
}

/// Result of one call: how often it was executed, and the client's answer.
type Outcome = (usize, String);

/// The calls of a run, each with its result.
fn outcomes(trace: &Trace<Text>) -> Result<BTreeMap<String, Outcome>, String> {
    let (mut calls, mut names) = (BTreeMap::<String, Outcome>::new(), BTreeMap::new());
    for record in &trace.records {
        let (What::Request { request: text, .. } | What::Deliver { indication: text }) =
            &record.what
        else {
            continue;
        };
        let value = Printed::parse(text).map_err(|error| format!("{text}: {error}"))?;
        let field = |name| value.field(name).ok_or_else(|| format!("{text} has no field {name}"));
        match value.name() {
            "Call" => {
                let call = format!("{} {}", record.node, short(field("args")?));
                names.insert(field("op")?.text(), call.clone());
                calls.insert(call, (0, "no result".to_string()));
            }
            "Executed" => {
                let call = format!("{} {}", field("client")?.text(), short(field("args")?));
                calls.entry(call).or_default().0 += 1;
            }
            _ => {
                if let Some(call) = names.get(field("op")?.text()) {
                    calls.entry(call.clone()).or_default().1 = answer(field("result")?);
                }
            }
        }
    }
    Ok(calls)
}

/// The client's answer, in words.
fn answer(result: &Printed) -> String {
    match (result.inside("Ok"), result.inside("Err").map(Printed::name)) {
        (Some(number), _) => format!("receipt {}", number.text()),
        (_, Some("TimedOut")) => "a time-out".to_string(),
        (_, Some("Unknown")) => "the answer \"unknown\"".to_string(),
        _ => short(result),
    }
}

/// Whether a guarantee was broken.
fn is_bad(report: &Report) -> bool {
    report.error.is_some() || report.broken().is_some()
}

/// One run, call by call.
fn calls(scenario: &Scenario, options: &Options) -> Result<bool, String> {
    let report = options.run(scenario).with("nodes", 3).report(scenario)?;
    println!("{}", scenario.title);
    println!("   call         executed   the client gets");
    for (call, (executed, answer)) in outcomes(&report.trace)? {
        println!("   {call:12} {executed:>6} ×   {answer}");
    }
    println!();
    Ok(is_bad(&report))
}

/// Crashes the server at every point, and prints the result of the first call.
fn every_crash(scenario: &Scenario) -> Result<bool, String> {
    let calm = FaultMenu { until: 0, ..FaultMenu::of_network(Network::calm()) };
    let run = Run::new(scenario, 1).with("calls", 1).with_faults(calm);
    let (mut counts, mut bad, mut points) = (BTreeMap::<Outcome, u32>::new(), false, 0);
    for next in Systematic::crashes(1, 100 * MILLIS).of_run(scenario, &run).skip(1) {
        let report = next?.run.report(scenario)?;
        // Only crashes of the server.
        let crashed = |what: &What<Text>| matches!(what, What::Crash { .. });
        if !report.trace.records.iter().any(|it| crashed(&it.what) && it.node.0 == 1) {
            continue;
        }
        points += 1;
        bad |= is_bad(&report);
        for outcome in outcomes(&report.trace)?.into_values() {
            *counts.entry(outcome).or_default() += 1;
        }
    }
    println!("{}: {points} points", scenario.title);
    print_counts(&counts);
    Ok(bad)
}

/// Plays many runs, and counts the results of all calls.
fn many_seeds(scenario: &Scenario, options: &Options) -> Result<bool, String> {
    let (mut counts, mut bad) = (BTreeMap::<Outcome, u32>::new(), false);
    for seed in 0..100 {
        let run = options.run(scenario).with("nodes", 4).with_seed(options.seed() + seed);
        let report = run.report(scenario)?;
        bad |= is_bad(&report);
        for (executed, answer) in outcomes(&report.trace)?.into_values() {
            let answer =
                if answer.starts_with("receipt") { "its receipt".to_string() } else { answer };
            *counts.entry((executed, answer)).or_default() += 1;
        }
    }
    println!("{}, 100 runs", scenario.title);
    print_counts(&counts);
    Ok(bad)
}

fn print_counts(counts: &BTreeMap<Outcome, u32>) {
    for ((executed, answer), times) in counts {
        println!("   {times:>5} calls   executed {executed} ×, the client gets {answer}");
    }
    println!();
}
