//! Operations as people type them at the prompt, and results as the prompt prints them.

use super::client::Outcome;
use super::key_value::{self, asked};
use super::words;
use histories::formats::{Datum, Event, Kind};
use std::fmt;

/// The operations on a map that have no result.
const WRITES: [&str; 6] = ["put", "set", "write", "append", "cas", "txn"];

/// The operations that the prompt takes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Commands {
    /// `put`, `get`, `cas` and `txn`.
    Map,
    /// `txn` and `get`, for two-phase commit.
    Transactions,
    /// Those of a builder's state machine, which this text lists. The node checks them.
    Own(String),
}

impl Commands {
    /// Returns whether operations are written as those of a map.
    fn has_keys(&self) -> bool {
        matches!(self, Commands::Map | Commands::Transactions)
    }

    /// Parses a line of words or of JSON, and returns the operation's name and value.
    pub fn parse(&self, line: &str) -> Result<(String, Datum), String> {
        let words: Vec<_> = line.split_whitespace().collect();
        match (self, words.as_slice()) {
            (_, []) => Err("the command is empty".to_string()),
            (_, [first, ..]) if first.starts_with('{') => asked(line).map(|it| (it.f, it.value)),
            (Commands::Map, [name, values @ ..]) => on_map(name, values),
            (Commands::Transactions, [name, values @ ..]) => {
                on_map(name, values).map_err(|_| format!("write {self}"))
            }
            (Commands::Own(_), _) => own(line),
        }
    }

    /// Returns the result of the operation `f` as a short text for people.
    pub fn in_short(&self, f: &str, Outcome { kind, value }: &Outcome) -> String {
        let text = value.name().map_or_else(|| value.to_string(), str::to_string);
        match (kind, value.pair()) {
            (Kind::Ok, Some((_, value))) if f == "get" || f == "read" => value.to_string(),
            (Kind::Ok, _) if self.has_keys() && WRITES.contains(&f) => "ok".to_string(),
            (Kind::Ok | Kind::Invoke, _) => text,
            (Kind::Fail, _) if f == "txn" && value.list().is_some() => {
                "not done: it has aborted".to_string()
            }
            (Kind::Fail, Some((_, value))) => format!("not done: it is {value}"),
            (Kind::Fail, None) => format!("not done: {text}"),
            (Kind::Info, _) => format!("the result is unknown: {text}"),
        }
    }
}

/// Lists the operations, and the prompt's other commands.
impl fmt::Display for Commands {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Commands::Map => write!(f, "put x 1, get x, cas x 1 2, at B get x")?,
            Commands::Transactions => write!(f, "txn x 1 y 2, get x; at B COMMAND")?,
            Commands::Own(names) => write!(f, "{names}; at B COMMAND")?,
        }
        write!(f, ", kill A, restart A, cut A B, heal, status, quit")
    }
}

/// Splits a builder's own command into its name and its other words.
fn own(line: &str) -> Result<(String, Datum), String> {
    let mut words = words::split(line).map_err(|error| error.to_string())?.into_iter();
    let f = words.next().unwrap_or_default();
    let value = Datum::List(words.map(Datum::Text).collect());
    let event = Event { line: 0, process: 0, kind: Kind::Invoke, f, key: None, value };
    // A history does not allow every word as a name.
    match asked(&key_value::line(event.clone())) {
        Ok(_) => Ok((event.f, event.value)),
        Err(_) => Err(format!(
            "`{}` is not a name; write a name and its values, with spaces between them",
            event.f
        )),
    }
}

/// Parses an operation on a map. Words that are not JSON are strings.
fn on_map(name: &str, words: &[&str]) -> Result<(String, Datum), String> {
    let datum = |word: &&str| {
        let value = serde_json::from_str(word).unwrap_or_else(|_| (*word).into());
        Datum::of_json(value)
    };
    let values = words.iter().map(datum).collect::<Result<Vec<_>, _>>()?;
    let value = match (name, values.as_slice()) {
        ("get", [key]) => Datum::List(vec![key.clone(), Datum::Nil]),
        ("put", [_, _]) => Datum::List(values),
        ("cas", [key, from, to]) => {
            Datum::List(vec![key.clone(), Datum::List(vec![from.clone(), to.clone()])])
        }
        ("txn", writes) if !writes.is_empty() && writes.len().is_multiple_of(2) => {
            let write = |it: &[Datum]| Datum::List([&[Datum::Text("w".to_string())], it].concat());
            Datum::List(writes.chunks(2).map(write).collect())
        }
        _ => {
            return Err(
                "write put x 1, get x, cas x 1 2 or txn x 1 y 2, also at a node of your choice, \
                        as in at B get x; or kill A, restart A, cut A B, heal, status, quit"
                    .to_string(),
            );
        }
    };
    Ok((name.to_string(), value))
}
