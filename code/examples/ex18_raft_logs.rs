//! Exercise 18: three logs of Raft. A run that leads to them, the entries that may be committed, the nodes that can be
//! elected, and how the logs become equal again.

use distsys::draw::svg;
use distsys::lectures::raft::shown::roles;
use distsys::lectures::raft::{Run, puzzle};
use distsys::node::NodeId;
use distsys::node::names::{A, B, C};
use distsys::raft::course::Packet;
use distsys::scenarios::raft::style;
use distsys::sim::What;
use lexopt::Arg;
use std::collections::BTreeSet;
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
Exercise 18: three logs of Raft.

Options:
  --svg FILE       draw the run that leads to them into FILE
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
    println!("(a) A course of events that leads to these logs\n");
    print_logs(&past);
    println!("\nAs in the exercise: {}", yes(puzzle::is_reached(&past)));
    println!("\n(b) The possible commit lengths\n");
    print_lengths()?;
    println!("\n(c) The possible leaders of term 4\n");
    for candidate in [A, B, C] {
        print_election(candidate)?;
    }
    println!("\n(d) The messages between B and C when B leads in term 4\n");
    print_repair()?;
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

fn print_lengths() -> Result<(), String> {
    let (lengths, situations) = puzzle::commit_lengths()?;
    for (index, node) in [A, B, C].into_iter().enumerate() {
        let here: BTreeSet<_> = lengths.iter().map(|lengths| lengths[index].to_string()).collect();
        println!("{node}  {}", here.into_iter().collect::<Vec<_>>().join(" or "));
    }
    let together: Vec<_> = lengths.iter().map(|[a, b, c]| format!("{a}{b}{c}")).collect();
    println!("\nA, B and C together: {}", together.join(", "));
    println!("Situations examined: {situations}");
    Ok(())
}

fn print_election(candidate: NodeId) -> Result<(), String> {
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
    Ok(())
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
            println!("{} to {}  {text}", id.from, id.to);
        }
    }
}
