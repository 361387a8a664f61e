//! Exercise 5: a FIFO link for nodes that crash and come back.
//!
//! A sends three messages to B, with pauses in between. One of the two nodes crashes, at every
//! point at which it can: before the first effect of a handler, between any two, after the last.
//! Soon it is back. What does B deliver? The program asks this of three links: exercise 4's, which
//! knows nothing of recovery, and the two that exercise 5 leads to.

use distsys::draw::label::{label, message};
use distsys::layer::{MILLIS, Time};
use distsys::model::Nodes;
use distsys::scenarios::{Report, Run, Scenario};
use distsys::search::Systematic;
use distsys::sim::printed::Printed;
use distsys::sim::{EventId, FaultMenu, Network, Text, What};
use notebook::{Explanation, Options, Point, Scene, full, listed};
use std::collections::{BTreeMap, BTreeSet};
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let about = "Exercise 5: FIFO links for nodes that crash and recover, with a crash at every possible point.";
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
    if options.network_was_asked_for() || options.nodes.is_some() {
        return Err("exercise 5 crashes two nodes on a fault-free network: --loss, --duplicate, --faults and --nodes do not apply".to_string());
    }
    if options.messages.is_some_and(|messages| messages > 10) {
        return Err("exercise 5 tries every crash: --messages takes 1 to 10".to_string());
    }
    if let Some(scenes) = options.mutant_caught()? {
        return notebook::show(&options.scenario("")?, scenes, options, |_| ());
    }
    let names = ["fifo-link", "fifo-link-at-most-once", "fifo-link-at-least-once"];
    let names = if options.mutant.is_some() { &names[..1] } else { &names[..] };
    if !full() && !options.json {
        return compare(names, options);
    }
    let mut status = ExitCode::SUCCESS;
    for name in names {
        let scenario = options.scenario(name)?;
        let runs = every_crash(&scenario, options)?;
        if !options.json {
            print_points(&scenario, &runs);
        }
        if let Some(bad) = first_bad(&runs) {
            let title = "The first of the runs that break a guarantee";
            let scene = Scene { title, run: bad };
            let shown = notebook::show(&scenario, vec![scene], options, |_| ())?;
            if scenario.model.nodes == Nodes::CrashRecovery {
                status = shown;
            }
        }
    }
    Ok(status)
}

/// How long a node is down: it is back before the next message.
const DOWN: Time = 100 * MILLIS;

/// The runs of a link, one for each point at which a node can crash.
type Runs = Vec<(Run, Report)>;

fn every_crash(scenario: &Scenario, options: &Options) -> Result<Runs, String> {
    let calm = FaultMenu { until: 0, ..FaultMenu::of_network(Network::calm()) };
    let messages = options.messages.unwrap_or(1);
    let run = Run::new(scenario, options.seed()).with("messages", messages).with("rounds", 3);
    let run = run.with_faults(calm);
    let mut runs = Vec::new();
    // The first of the variations is the run without a crash.
    for next in Systematic::crashes(1, DOWN).of_run(scenario, &run).skip(1) {
        let run = next?.run;
        let report = run.verdict(scenario)?.report(scenario);
        runs.push((run, report));
    }
    Ok(runs)
}

fn first_bad(runs: &Runs) -> Option<Run> {
    runs.iter().find(|(_, report)| notebook::is_bad(report)).map(|(run, _)| run.clone())
}

/// Shows a run in which the link of exercise 4 fails, and compares the three links. If a link that should survive
/// crashes fails, it shows that run instead.
fn compare(names: &[&str], options: &Options) -> Result<ExitCode, String> {
    let (mut links, mut failing) = (Vec::new(), None);
    for name in names {
        let scenario = options.scenario(name)?;
        let runs = every_crash(&scenario, options)?;
        failing = first_bad(&runs).map(|run| (scenario, run)).or(failing);
        links.push(runs);
    }
    let Some((scenario, run)) = failing else {
        let kept = "Every link's guarantees hold, wherever the crash occurs.";
        let conclusion = if options.mutant.is_some() { notebook::MUTANT_SURVIVES } else { kept };
        notebook::conclude_without("every crash point", conclusion);
        return Ok(ExitCode::SUCCESS);
    };
    let must_survive = scenario.model.nodes == Nodes::CrashRecovery;
    let title = if must_survive || options.mutant.is_some() {
        scenario.title
    } else {
        "The FIFO link of exercise 4"
    };
    println!("{title}\n");
    let point = Point { scene: 1, is_violation: true, explain: &|_| explain(&links) };
    let scene = Scene { title: "A node crashes and recovers", run };
    let point = (!must_survive).then_some(&point);
    let status = notebook::show_point(&scenario, vec![scene], options, |_| (), point)?;
    Ok(if must_survive { status } else { ExitCode::SUCCESS })
}

/// Says whether something has happened in a run.
type Harm = fn(&Run, &Report) -> bool;

/// The harm that a crash can do.
const HARMS: [(&str, Harm); 2] = [
    ("lose a message", |run, report| {
        let delivered = delivered(report);
        sent(run, report).iter().any(|word| !delivered.contains(word))
    }),
    ("deliver a message twice", |_, report| {
        let delivered = delivered(report);
        delivered.iter().collect::<BTreeSet<_>>().len() < delivered.len()
    }),
];

fn explain(links: &[Runs]) -> Explanation {
    let mut table = "The link of exercise 4 promises nothing after a crash. Here we hold it to its guarantees anyway.\n\
                     A message that is skipped violates order as well as delivery.\n\n\
                     A or B crashes once, at every possible point. Does the link then …\n"
        .to_string();
    let mut abilities = Vec::new();
    for (name, runs) in
        ["link of exercise 4", "at-most-once link", "at-least-once link"].iter().zip(links)
    {
        table += &format!("\n{name}\n");
        let mut harms = Vec::new();
        for (harm, happens) in HARMS {
            let example = runs.iter().find(|(run, report)| happens(run, report));
            let answer = example.map(|(_, report)| format!("yes, B delivers: {}", history(report)));
            table +=
                &format!("  {:<26}{}\n", format!("{harm}?"), answer.as_deref().unwrap_or("no"));
            harms.extend(example.map(|_| harm));
        }
        abilities.push(if harms.is_empty() { "do no harm".to_string() } else { listed(&harms) });
    }
    let conclusion = format!(
        "After a crash, the link of exercise 4 can {}. With its state on stable storage, a link can still {} (at most \
         once), or else {} (at least once).",
        abilities[0], abilities[1], abilities[2]
    );
    Explanation { table, conclusion, ..Explanation::default() }
}

/// Returns the messages that A sent. A message counts as not sent if a crash cut its request short.
fn sent(run: &Run, report: &Report) -> Vec<String> {
    let word = |what: &What<Text>| match what {
        What::Request { ordinal, request }
            if !run.script.crashes.contains_key(&EventId::Request(*ordinal)) =>
        {
            Some(label(Printed::parse(request).ok()?.field("msg")?.text()))
        }
        _ => None,
    };
    report.trace.records.iter().filter_map(|record| word(&record.what)).collect()
}

fn delivered(report: &Report) -> Vec<String> {
    let words = report.trace.records.iter().filter_map(|record| match &record.what {
        What::Deliver { indication } => Some(label(message(indication))),
        _ => None,
    });
    words.collect()
}

/// Prints each outcome, with the points at which a crash leads to it.
fn print_points(scenario: &Scenario, runs: &Runs) {
    let mut outcomes = BTreeMap::<String, Vec<String>>::new();
    for (run, report) in runs {
        let broken = report.broken().map(|(guarantee, _)| format!("  BREAKS {}", guarantee.name));
        outcomes.entry(history(report) + &broken.unwrap_or_default()).or_default().push(point(run));
    }
    println!("{}, with a crash at each of {} points", scenario.title, runs.len());
    for (outcome, points) in outcomes {
        let times = if points.len() == 1 { "time " } else { "times" };
        println!("\n{:5} {times}  {outcome}", points.len());
        println!("{:11}  at {}", "", points.join(", "));
    }
    println!();
}

/// The messages that B delivered, with the crash among them.
fn history(report: &Report) -> String {
    let mut words = Vec::new();
    for record in &report.trace.records {
        match &record.what {
            What::Deliver { indication } => words.push(label(message(indication))),
            What::Crash { .. } => words.push(format!("({} crashes)", record.node)),
            _ => {}
        }
    }
    words.join(" ")
}

/// The point of a crash: the event, and after how many of its effects.
fn point(run: &Run) -> String {
    let crashes = run.script.crashes.iter();
    crashes.map(|(event, done)| format!("{event} after {done}")).collect::<Vec<_>>().join(" and ")
}
