//! Shared by the programs that try all small executions: the size of the search, and its summary.

use crate::{conclude_without, full};
use distsys::lectures::practice::letter;
use distsys::node::NodeId;
use distsys::spec::causality::{Event, Relation, happens_before};
use distsys::spec::executions::{drawings, in_time, up_to_renaming};
use lexopt::{Arg, Parser, ValueExt};
use std::process::ExitCode;

/// How far a program goes.
pub struct Scope {
    nodes: u32,
    events: usize,
}

const HELP: &str = "\
Options:
  --nodes N     greatest number of nodes, 1 to 4 (default 3)
  --events N    greatest number of events in all, 1 to 8 (default 7); 8 take a while
  --full        print every detail, without the conclusion
  --help        this text
Exit status: 0 if all claims hold and all mutants fail, 1 if not, 2 if the options are wrong.";

/// A drawing, with the happens-before relation of its events.
pub struct Small {
    /// The number of nodes.
    pub nodes: u32,
    /// The events of all nodes.
    pub events: Vec<Event>,
    /// The happens-before relation of the events.
    pub before: Relation,
    /// Whether its events can happen one after another.
    pub can_happen: bool,
}

impl Scope {
    /// Reads the options of the program; `Err` holds the exit status.
    pub fn read(about: &str) -> Result<Scope, ExitCode> {
        match Scope::parse(about) {
            Ok(Some(scope)) => Ok(scope),
            Ok(None) => Err(ExitCode::SUCCESS),
            Err(error) => {
                eprintln!("error: {error}\n\n{HELP}");
                Err(ExitCode::from(2))
            }
        }
    }

    fn parse(about: &str) -> Result<Option<Scope>, lexopt::Error> {
        let mut scope = Scope { nodes: 3, events: 7 };
        let mut parser = crate::arguments();
        while let Some(argument) = parser.next()? {
            match argument {
                Arg::Long("nodes") => {
                    scope.nodes = number(&mut parser, "--nodes", 4)? as u32;
                }
                Arg::Long("events") => scope.events = number(&mut parser, "--events", 8)?,
                Arg::Short('h') | Arg::Long("help") => {
                    println!("{about}\n\n{HELP}");
                    return Ok(None);
                }
                other => return Err(other.unexpected()),
            }
        }
        Ok(Some(scope))
    }

    /// All drawings, smaller ones first; prints which they are.
    pub fn drawings(&self) -> Vec<Small> {
        let mut all = Vec::new();
        for nodes in 1..=self.nodes {
            for size in nodes as usize..=self.events {
                all.extend(drawings(nodes, size).into_iter().map(|it| Small::new(nodes, it)));
            }
        }
        if full() {
            self.print_counts(&all);
        } else {
            println!("The program draws every space-time diagram {}.\n", self.size());
        }
        all.sort_by_key(|it| (it.events.len(), it.nodes, it.messages()));
        all
    }

    fn size(&self) -> String {
        let plural = |number: usize| if number == 1 { "" } else { "s" };
        let (nodes, events) = (self.nodes as usize, self.events);
        format!("with up to {nodes} node{} and {events} event{}", plural(nodes), plural(events))
    }

    /// Prints the conclusion, which is `statement` if all claims hold, and returns the exit status.
    pub fn end(&self, claims: &[&Claims], statement: &str) -> ExitCode {
        let all_hold = claims.iter().all(|it| it.all_hold);
        let all_refuted = claims.iter().all(|it| it.all_refuted);
        let holds = format!("In every execution {}, {statement}.", self.size());
        let conclusion = match (all_hold, all_refuted) {
            (true, true) => holds,
            (true, false) => {
                holds + " These executions are too small to refute every false version."
            }
            (false, _) => "A claim that was proved fails, so the code has a bug.".to_string(),
        };
        conclude_without("the numbers of drawings", &conclusion);
        if all_hold && all_refuted { ExitCode::SUCCESS } else { ExitCode::from(1) }
    }

    /// Prints how many drawings there are of each size.
    fn print_counts(&self, all: &[Small]) {
        println!("All ways to draw events on lines and messages between them:\n");
        println!("  nodes  events  drawings         possible  up to renaming of nodes");
        let mut classes = 0;
        for nodes in 1..=self.nodes {
            for size in nodes as usize..=self.events {
                let has_size = |it: &&Small| (it.nodes, it.events.len()) == (nodes, size);
                let drawn: Vec<_> = all.iter().filter(has_size).collect();
                let happen: Vec<_> = drawn.iter().filter(|it| it.can_happen).collect();
                let events: Vec<_> = happen.iter().map(|it| it.events.clone()).collect();
                let different = up_to_renaming(nodes, &events).len();
                let (number, possible) = (drawn.len(), happen.len());
                println!("  {nodes:>5}  {size:>6}  {number:>8}  {possible:>15}  {different:>23}");
                classes += different;
            }
        }
        let possible = all.iter().filter(|it| it.can_happen).count();
        println!("  in all         {:>8}  {possible:>15}  {classes:>23}\n", all.len());
    }
}

fn number(parser: &mut Parser, option: &str, most: usize) -> Result<usize, lexopt::Error> {
    match parser.value()?.parse()? {
        number if (1..=most).contains(&number) => Ok(number),
        number => Err(format!("{option} takes 1 to {most}, not {number}").into()),
    }
}

impl Small {
    fn new(nodes: u32, events: Vec<Event>) -> Self {
        let before = happens_before(&events);
        let can_happen = in_time(&events).is_some();
        Small { nodes, events, before, can_happen }
    }

    /// Returns the number of messages that are received.
    pub fn messages(&self) -> usize {
        self.events.iter().filter(|event| event.received.is_some()).count()
    }

    /// The events of each node, and the messages, in two lines.
    pub fn text(&self, note: impl Fn(usize) -> String) -> String {
        let name = |e: usize| format!("{}{}", letter(e), note(e));
        let of = |node: NodeId| {
            let events = (0..self.events.len()).filter(|&e| self.events[e].node == node);
            format!("{node}: {}", events.map(name).collect::<Vec<_>>().join(", "))
        };
        let lines: Vec<_> = NodeId::all(self.nodes).map(of).collect();
        let arrow = |(to, event): (usize, &Event)| {
            Some(format!("{} to {}", letter(event.received?), letter(to)))
        };
        let arrows: Vec<_> = self.events.iter().enumerate().filter_map(arrow).collect();
        let messages = if arrows.is_empty() { "none".to_string() } else { arrows.join(", ") };
        format!("events    {}\n          messages  {messages}", lines.join("   "))
    }
}

/// Counts and prints the claims that hold.
pub struct Claims<'a> {
    /// The drawings that the claims are about.
    pub all: Vec<&'a Small>,
    /// Whether every claim has held so far.
    all_hold: bool,
    /// Whether every mutant has failed so far.
    all_refuted: bool,
}

impl<'a> Claims<'a> {
    /// About these.
    pub fn new(all: impl IntoIterator<Item = &'a Small>) -> Self {
        Claims { all: all.into_iter().collect(), all_hold: true, all_refuted: true }
    }

    /// Something that has been proved: it must hold in all of them.
    pub fn claim(&mut self, says: &str, holds: impl Fn(&Small) -> bool) {
        let fails = self.all.iter().filter(|it| !holds(it)).count();
        let all = self.all.len();
        match fails {
            0 if !full() => println!("  holds   {says}"),
            0 => println!("  holds in all {all:>5}            {says}"),
            _ => println!("  FAILS in {fails:>5} of {all:>5}       {says}"),
        }
        self.all_hold &= fails == 0;
    }

    /// Something that is not true: it must fail somewhere. Prints the smallest case.
    pub fn mutant(
        &mut self,
        says: &str,
        note: impl Fn(&Small, usize) -> String,
        holds: impl Fn(&Small) -> bool,
    ) {
        let failing: Vec<_> = self.all.iter().filter(|it| !holds(it)).collect();
        let (fails, all) = (failing.len(), self.all.len());
        match fails {
            _ if full() => println!("  fails in {fails:>5} of {all:>5}       {says}"),
            0 => println!("  no counterexample of this size: {says}"),
            _ => println!("  false   {says}"),
        }
        match failing.first() {
            Some(smallest) => {
                println!("          {}", smallest.text(|event| note(smallest, event)));
            }
            None => self.all_refuted = false,
        }
    }
}

/// Nothing to add.
pub fn plain(_: &Small, _: usize) -> String {
    String::new()
}
