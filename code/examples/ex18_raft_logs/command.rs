//! The command `cargo book exercise 18`: three Raft logs.
//! The answer that the page shows is `main.rs`.
//!
//! It adds a search for the commit lengths that can occur together, and shows C broadcasting its lost message again.

#[path = "main.rs"]
mod answer;

use distsys::draw::svg;
use distsys::lectures::raft::shown::roles;
use distsys::lectures::raft::{Run, puzzle};
use distsys::node::names::{B, C};
use distsys::raft::course::Packet;
use distsys::scenarios::raft::style;
use distsys::sim::What;
use lexopt::Arg;
use notebook::full;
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
    println!("(a) A run of Raft ends with these logs:");
    print_logs(&puzzle::past()?);
    println!();
    answer::main();
    println!();
    let longest = print_lengths()?;
    print_forwarding()?;
    let conclusion = format!(
        "No node can have committed more than {longest} entries. If B leads, it shortens the prefix until C's log \
         matches, and C then truncates its log and appends B's entries."
    );
    notebook::conclude_without("every field of the messages", &conclusion);
    if let Some(file) = file {
        let past = puzzle::past()?;
        let (name, picture) = (file.display(), svg(&roles(past.trace().text()), &style()));
        std::fs::write(&file, picture).map_err(|e| format!("cannot write {name}: {e}"))?;
    }
    Ok(())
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
    let together: Vec<_> = lengths.iter().map(|[a, b, c]| format!("{a}{b}{c}")).collect();
    println!("Possible commit lengths of A, B and C: {}", together.join(", "));
    if full() {
        println!("States examined: {states}");
    }
    Ok(lengths.into_iter().flatten().max().unwrap_or(0))
}

fn print_forwarding() -> Result<(), String> {
    let repaired = puzzle::repair()?;
    let before = repaired.trace().records.len();
    println!("\nC has removed m7 from its log, so it broadcasts m7 again\n");
    let forwarded = puzzle::forward(repaired)?;
    print_packets(&forwarded, before);
    println!();
    print_logs(&forwarded);
    Ok(())
}

/// Prints the packets about logs between B and C, from that record of the run on.
fn print_packets(run: &Run, from: usize) {
    for record in &run.trace().records[from..] {
        if let What::Receive { id, packet } = &record.what
            && [(B, C), (C, B)].contains(&(id.from, id.to))
            && let Some(short) = in_short(packet)
        {
            let text = if full() { format!("{packet:?}") } else { short };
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
