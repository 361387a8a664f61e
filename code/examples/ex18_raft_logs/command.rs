//! The command `cargo book exercise 18`: three Raft logs. A run that leads to them, the entries that may be committed,
//! the nodes that can be elected, and how the logs become equal again.
//! The answer that the page shows is `answers/ex18_raft_logs.rs`.

use distsys::draw::svg;
use distsys::lectures::raft::shown::roles;
use distsys::lectures::raft::{Run, puzzle};
use distsys::node::NodeId;
use distsys::node::names::{A, B, C};
use distsys::raft::course::Packet;
use distsys::scenarios::raft::style;
use distsys::sim::What;
use lexopt::Arg;
use notebook::{full, listed};
use std::collections::BTreeSet;
use std::fmt::Display;
use std::path::PathBuf;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    match exercise() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}\n\n{HELP}");
            ExitCode::from(2)
        }
    }
}

const HELP: &str = "\
Exercise 18: three Raft logs.

Options:
  --svg FILE       draw the run that leads to them into FILE
  --full           print every detail, without the conclusion
  --help           this text
Exit status: 0, or 2 if the options are wrong.";

/// Reads the options: the file for the picture, if any. `Err` holds the mistake in them.
fn options() -> Result<Option<PathBuf>, lexopt::Error> {
    let mut file = None;
    let mut parser = notebook::arguments();
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("svg") => file = Some(PathBuf::from(parser.value()?)),
            Arg::Short('h') | Arg::Long("help") => {
                println!("{HELP}");
                std::process::exit(0);
            }
            other => return Err(other.unexpected()),
        }
    }
    Ok(file)
}

fn exercise() -> Result<(), String> {
    let file = options().map_err(|error| error.to_string())?;
    let past = puzzle::past()?;
    println!("(a) A sequence of events that leads to these logs\n");
    print_logs(&past);
    println!("\nAs in the exercise: {}", yes(puzzle::is_reached(&past)));
    println!("\n(b) The possible commit lengths\n");
    let longest = print_lengths()?;
    println!("\n(c) The possible leaders of term 4\n");
    let mut electable = Vec::new();
    for candidate in [A, B, C] {
        electable.extend(print_election(candidate)?.then_some(candidate));
    }
    println!("\n(d) The messages between B and C when B leads in term 4\n");
    print_repair()?;
    let conclusion = format!(
        "No node can have committed more than {longest} entries, and only {} can be elected in term 4. If B leads, it \
         shortens the prefix until C's log matches, and C then truncates its log and appends B's entries.",
        listed(&electable)
    );
    notebook::conclude_without("every field of the messages", &conclusion);
    if let Some(file) = file {
        let (name, picture) = (file.display(), svg(&roles(past.trace().text()), &style()));
        std::fs::write(&file, picture).map_err(|e| format!("cannot write {name}: {e}"))?;
    }
    Ok(())
}

fn yes(it: bool) -> &'static str {
    if it { "yes" } else { "no" }
}

fn print_logs(run: &Run) {
    for log in puzzle::logs(run) {
        let entries = log.entries.iter().map(|(msg, term)| format!("{msg}/{term}"));
        println!("{}  {}", log.name, entries.collect::<Vec<_>>().join("  "));
    }
}

/// Prints the possible commit lengths, and returns the greatest.
fn print_lengths() -> Result<u64, String> {
    let (lengths, states) = puzzle::commit_lengths()?;
    for (index, node) in [A, B, C].into_iter().enumerate() {
        let here: BTreeSet<_> = lengths.iter().map(|lengths| lengths[index].to_string()).collect();
        println!("{node}  {}", here.into_iter().collect::<Vec<_>>().join(" or "));
    }
    let together: Vec<_> = lengths.iter().map(|[a, b, c]| format!("{a}{b}{c}")).collect();
    println!("\nA, B and C together: {}", together.join(", "));
    if full() {
        println!("States examined: {states}");
    }
    Ok(lengths.into_iter().flatten().max().unwrap_or(0))
}

/// Prints the votes for the candidate, and returns whether it is elected.
fn print_election(candidate: NodeId) -> Result<bool, String> {
    let run = puzzle::election(candidate)?;
    let mut votes = Vec::new();
    for record in &run.trace().records {
        if let What::Receive { id, packet: Packet::VoteResponse(vote) } = &record.what
            && id.to == candidate
            && vote.term == 4
        {
            votes.push(format!("{} {}", id.from, yes(vote.granted)));
        }
    }
    let leads = puzzle::is_elected(candidate)?;
    println!("{candidate} asks:  {}  elected: {}", votes.join(", "), yes(leads));
    Ok(leads)
}

fn print_repair() -> Result<(), String> {
    let repaired = puzzle::repair()?;
    let before = repaired.trace().records.len();
    print_packets(&repaired, 0, Some(4));
    println!();
    print_logs(&repaired);
    println!("\nC has removed m7 from its log, so it broadcasts m7 again\n");
    let forwarded = puzzle::forward(repaired)?;
    print_packets(&forwarded, before, None);
    println!();
    print_logs(&forwarded);
    Ok(())
}

/// Prints the packets about logs between B and C, from that record of the run on. If a term is given, it prints only
/// the packets of this term.
fn print_packets(run: &Run, from: usize, only: Option<u64>) {
    for record in &run.trace().records[from..] {
        let What::Receive { id, packet } = &record.what else { continue };
        let (term, text) = match packet {
            Packet::LogRequest(request) => (Some(request.term), format!("{request:?}")),
            Packet::LogResponse(response) => (Some(response.term), format!("{response:?}")),
            Packet::Forward(forward) => (None, format!("{forward:?}")),
            Packet::VoteRequest(_) | Packet::VoteResponse(_) => continue,
        };
        if [(B, C), (C, B)].contains(&(id.from, id.to)) && (only.is_none() || term == only) {
            let text = in_short(packet).filter(|_| !full()).unwrap_or(text);
            println!("{} to {}  {text}", id.from, id.to);
        }
    }
}

/// Returns the fields of a packet that matter for the repair of a log.
fn in_short<M: Display>(packet: &Packet<M>) -> Option<String> {
    Some(match packet {
        Packet::LogRequest(it) => {
            let suffix: Vec<_> =
                it.suffix.iter().map(|it| format!("{}/{}", it.msg, it.term)).collect();
            format!(
                "LogRequest   prefix_len {}, prefix_term {}, leader_commit {}, suffix [{}]",
                it.prefix_len,
                it.prefix_term,
                it.leader_commit,
                suffix.join(", ")
            )
        }
        Packet::LogResponse(it) => format!("LogResponse  success {}, ack {}", it.success, it.ack),
        Packet::Forward(it) => format!("Forward      {}", it.msg),
        Packet::VoteRequest(_) | Packet::VoteResponse(_) => return None,
    })
}
