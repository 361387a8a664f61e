//! The command `cargo book exercise 15`: which broadcast implies which.
//!
//! It asks the answer's functions which services allow each small execution. Where one service
//! allows what another forbids, it draws the smallest such execution.

#[expect(dead_code, reason = "the answer has its own `main`")]
#[path = "main.rs"]
mod answer;

use distsys::draw::label::{label, message};
use distsys::draw::{Style, svg, terminal};
use distsys::node::NodeId;
use distsys::service::hierarchy;
use distsys::sim::{Text, Trace, What};
use distsys::spec::broadcast_executions::{Execution, NodeStep, Which, each};
use distsys::spec::{causal_broadcast, fifo_broadcast, total_order};
use lexopt::{Arg, ValueExt};
use notebook::full;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;

const HELP: &str = "\
Exercise 15: which broadcast implies which, checked in all small executions.
Options:
  --nodes N      greatest number of nodes, 1 to 4 (default 3)
  --messages N   greatest number of messages, 1 to 4 (default 3); 4 with 3 nodes takes several minutes
  --svg FOLDER   draw the executions found into FOLDER
  --full         print every detail, without the conclusion
  --help         this text
Exit status: 0 if every arrow of the hierarchy is confirmed, 1 if not, 2 if the options are wrong.";

struct Options {
    nodes: u32,
    messages: usize,
    svg: Option<PathBuf>,
}

pub(crate) fn main() -> ExitCode {
    match options().and_then(|options| options.map_or(Ok(ExitCode::SUCCESS), |it| exercise(&it))) {
        Ok(status) => status,
        Err(error) => {
            eprintln!("error: {error}\n\n{HELP}");
            ExitCode::from(2)
        }
    }
}

fn options() -> Result<Option<Options>, String> {
    let mut options = Options { nodes: 3, messages: 3, svg: None };
    let mut parser = notebook::arguments();
    let within = |number: u32, name: &str| match number {
        1..=4 => Ok(number),
        _ => Err(format!("{name} takes 1 to 4, not {number}")),
    };
    let text = |error: lexopt::Error| error.to_string();
    while let Some(argument) = parser.next().map_err(text)? {
        match argument {
            Arg::Long("nodes") => {
                options.nodes =
                    within(parser.value().and_then(|it| it.parse()).map_err(text)?, "--nodes")?;
            }
            Arg::Long("messages") => {
                options.messages =
                    within(parser.value().and_then(|it| it.parse()).map_err(text)?, "--messages")?
                        as usize;
            }
            Arg::Long("svg") => options.svg = Some(parser.value().map_err(text)?.into()),
            Arg::Short('h') | Arg::Long("help") => {
                println!("{HELP}");
                return Ok(None);
            }
            other => return Err(other.unexpected().to_string()),
        }
    }
    if options.nodes == 4 && options.messages == 4 {
        return Err("4 nodes and 4 messages make hundreds of millions of executions".to_string());
    }
    Ok(Some(options))
}

/// Comparison of two services: the number of executions that the first allows and the second does not, and the smallest
/// of them.
type Apart = BTreeMap<(&'static str, &'static str), (u64, Option<Execution>)>;

fn exercise(options: &Options) -> Result<ExitCode, String> {
    let (apart, looked_at) = look_through(options);
    if full() {
        println!(
            "\n{looked_at} executions in all. The table counts those that the service on the left"
        );
        println!("allows and the service above forbids:\n");
    } else {
        println!("In all small executions, does the service on the left imply the one above?\n");
    }
    print_table(&apart);
    let good = print_arrows(&apart);
    for (number, (weaker, stronger)) in (1..).zip(STRICT) {
        let (_, found) = &apart[&(*weaker, *stronger)];
        println!("\n{number}. {} that is not {}:\n", name(weaker), name(stronger));
        match found {
            Some(execution) => show(execution, number, options)?,
            None => println!("none with so few nodes and messages"),
        }
    }
    print_crashes(options)?;
    let conclusion = if good {
        "FIFO-total order broadcast implies causal broadcast, which implies FIFO broadcast, which implies reliable \
         broadcast, and no converse holds. Total order alone neither implies FIFO or causal order nor follows from them."
    } else {
        "These executions do not confirm the hierarchy. It takes two nodes and two messages to tell all services apart."
    };
    notebook::conclude_without("a diagram of each execution", conclusion);
    Ok(if good { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// Pairs of services that are neighbours in the picture of the hierarchy, where the first does not imply the second.
const STRICT: &[(&str, &str)] = &[
    ("BestEffortBroadcast", "ReliableBroadcast"),
    ("ReliableBroadcast", "FifoBroadcast"),
    ("FifoBroadcast", "CausalBroadcast"),
    ("CausalBroadcast", "FifoTotalOrderBroadcast"),
    ("ReliableBroadcast", "TotalOrderBroadcast"),
    ("TotalOrderBroadcast", "FifoTotalOrderBroadcast"),
];

/// The broadcast services, from weak to strong.
const SERVICES: [&str; 6] = [
    "BestEffortBroadcast",
    "ReliableBroadcast",
    "FifoBroadcast",
    "CausalBroadcast",
    "TotalOrderBroadcast",
    "FifoTotalOrderBroadcast",
];

fn look_through(options: &Options) -> (Apart, u64) {
    let pairs = SERVICES.iter().flat_map(|one| SERVICES.iter().map(move |other| (*one, *other)));
    let mut apart: Apart = pairs.map(|pair| (pair, (0, None))).collect();
    let mut looked_at = 0;
    if full() {
        println!("Nodes  messages  executions");
    }
    for messages in 1..=options.messages {
        for nodes in 1..=options.nodes {
            // Executions in which a node misses a message matter to best-effort broadcast only.
            let which = if messages <= 2 { Which::Partial } else { Which::Complete };
            let mut number = 0;
            each(nodes, messages, which, |execution| {
                number += 1;
                let allowing = allowing(execution);
                for &one in &allowing {
                    for other in SERVICES.iter().filter(|other| !allowing.contains(other)) {
                        if let Some((count, first)) = apart.get_mut(&(one, *other)) {
                            *count += 1;
                            // A single node has no one to differ from.
                            if nodes > 1 {
                                first.get_or_insert_with(|| execution.clone());
                            }
                        }
                    }
                }
            });
            let complete =
                if which == Which::Complete { "  (all nodes deliver all messages)" } else { "" };
            if full() {
                println!("{nodes:>5}  {messages:>8}  {number:>10}{complete}");
            }
            looked_at += number;
        }
    }
    (apart, looked_at)
}

/// Returns the services that allow an execution without a crash.
fn allowing(execution: &Execution) -> Vec<&'static str> {
    let convert = |step: &NodeStep| match *step {
        NodeStep::Broadcast(message) => answer::Step::Broadcast(message),
        NodeStep::Deliver(message) => answer::Step::Deliver(message),
    };
    let run: Vec<Vec<_>> =
        execution.nodes.iter().map(|steps| steps.iter().map(convert).collect()).collect();
    let deliveries = run.iter().flatten().filter(|step| matches!(step, answer::Step::Deliver(_)));
    if deliveries.count() < run.len() * execution.senders.len() {
        return vec!["BestEffortBroadcast"];
    }
    let [fifo, causal, total] = answer::orders(&run, execution.senders.len());
    let orders = [
        ("FifoBroadcast", fifo),
        ("CausalBroadcast", causal),
        ("TotalOrderBroadcast", total),
        ("FifoTotalOrderBroadcast", fifo && total),
    ];
    let kept = orders.into_iter().filter(|(_, holds)| *holds).map(|(service, _)| service);
    ["BestEffortBroadcast", "ReliableBroadcast"].into_iter().chain(kept).collect()
}

fn name(service: &str) -> &'static str {
    match service {
        "BestEffortBroadcast" => "best effort",
        "ReliableBroadcast" => "reliable",
        "FifoBroadcast" => "FIFO",
        "CausalBroadcast" => "causal",
        "TotalOrderBroadcast" => "total order",
        _ => "FIFO-total",
    }
}

fn print_table(apart: &Apart) {
    print!("{:<12}", "");
    for service in SERVICES {
        print!("{:>13}", name(service));
    }
    println!();
    for one in SERVICES {
        print!("{:<12}", name(one));
        for other in SERVICES {
            match apart[&(one, other)].0 {
                count if full() => print!("{count:>13}"),
                0 => print!("{:>13}", "yes"),
                _ => print!("{:>13}", "no"),
            }
        }
        println!();
    }
}

/// Compares the zeros of the table with the implications that the compiler knows.
fn print_arrows(apart: &Apart) -> bool {
    let mut good = true;
    for (stronger, weaker) in hierarchy() {
        if !SERVICES.contains(&stronger) {
            continue;
        }
        for other in SERVICES {
            let implied = apart[&(stronger, other)].0 == 0;
            if implied != weaker.contains(&other) {
                good = false;
                if full() {
                    println!(
                        "{} and {}: the compiler thinks otherwise",
                        name(stronger),
                        name(other)
                    );
                }
            }
        }
    }
    if good && full() {
        println!(
            "\nThere is a 0 exactly where the compiler accepts the service on the left in place of the one above."
        );
    }
    good
}

fn show(execution: &Execution, number: u32, options: &Options) -> Result<(), String> {
    let trace: Trace<Text> = execution.picture().text();
    if full() {
        print!("{}", terminal(&trace, false, &Style::default()));
    } else {
        print_steps(&trace);
    }
    if let Some(folder) = &options.svg {
        let file = folder.join(format!("ex15-{number}.svg"));
        std::fs::write(&file, svg(&trace, &Style::default()))
            .map_err(|error| format!("cannot write {}: {error}", file.display()))?;
    }
    Ok(())
}

/// Prints a line for each node, with what it broadcasts and delivers.
fn print_steps(trace: &Trace<Text>) {
    for node in NodeId::all(trace.nodes) {
        let records = trace.records.iter().filter(|record| record.node == node);
        let steps = records.filter_map(|record| match &record.what {
            What::Request { request, .. } => {
                Some(label(request).replacen("broadcast", "broadcasts", 1))
            }
            What::Deliver { indication } => {
                Some(format!("delivers {}", label(message(indication))))
            }
            What::Crash { .. } => Some("crashes".to_string()),
            _ => None,
        });
        let steps = steps.collect::<Vec<_>>().join(", ");
        println!("   {node} {}", if steps.is_empty() { "delivers nothing" } else { &steps });
    }
}

/// Shows the difference that a crash makes: then the definition of total order matters.
fn print_crashes(options: &Options) -> Result<(), String> {
    let (mut all, mut same, mut prefix) = (0, 0, 0);
    let mut first = None;
    for messages in 1..=options.messages.min(2) {
        for nodes in 2..=options.nodes {
            each(nodes, messages, Which::LastCrashes, |execution| {
                all += 1;
                let trace = execution.trace();
                if fifo_broadcast::order(&trace).is_err()
                    || total_order::same_order(&trace).is_err()
                    || causal_broadcast::order(&trace).is_ok()
                {
                    return;
                }
                same += 1;
                prefix += u32::from(total_order::prefix(&trace).is_ok());
                first.get_or_insert_with(|| execution.clone());
            });
        }
    }
    if full() {
        println!(
            "\nIf the last node may crash, there are {all} further executions. In {same} of them, the deliveries have\n\
             FIFO order and the same order at all nodes, but not causal order. Of these, {prefix} have the prefix\n\
             property."
        );
    }
    let Some(execution) = first else { return Ok(()) };
    let short = "\n7. with a crash, FIFO and the same order at all nodes, but not causal:";
    println!("{}\n", if full() { "The first:" } else { short });
    show(&execution, STRICT.len() as u32 + 1, options)
}
