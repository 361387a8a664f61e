//! Fields of an event other than `process`, `type`, `f`, `key` and `value`.
//!
//! Most are notes for people, and skipping them is right. But if a field holds the result of a read
//! under another name, skipping it changes the history.

use super::{Datum, Event, Kind};

/// Part of an operation that a field seems to describe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Process,
    Type,
    F,
    Key,
    Value,
    /// Whether the operation took effect.
    Success,
    /// The time of the event.
    Time,
    /// The time at which the whole operation began or ended.
    Interval,
    /// Nothing that can be told from the name.
    Unknown,
}

/// Returns whether Jepsen or Maelstrom add a field of this name, whatever the test.
pub(super) fn is_usual(name: &str) -> bool {
    matches!(name, "node" | "error" | "exception" | "debug")
}

impl Role {
    /// Returns the role that a name suggests, in any letter case and with any separators.
    pub(super) fn of(name: &str) -> Role {
        let letters = name.chars().filter(|c| c.is_alphanumeric()).take(32);
        let name: String = letters.map(|c| c.to_ascii_lowercase()).collect();
        let without = |ends: &[&str]| {
            let stem = ends.iter().find_map(|end| name.strip_suffix(end));
            stem.filter(|stem| !stem.is_empty()).unwrap_or(&name)
        };
        match without(&["id", "name", "value", "val"]) {
            "process" | "proc" | "p" | "client" | "c" | "thread" | "worker" | "session"
            | "actor" => return Role::Process,
            "type" | "kind" | "event" | "phase" | "status" | "outcome" => return Role::Type,
            "f" | "fn" | "func" | "function" | "op" | "operation" | "method" | "action" | "cmd"
            | "command" => return Role::F,
            "key" | "k" | "keys" | "register" | "reg" | "object" | "obj" | "variable" | "var"
            | "account" | "item" | "row" | "cell" | "resource" => {
                return Role::Key;
            }
            "value" | "v" | "val" | "values" | "result" | "results" | "res" | "output" | "out"
            | "ret" | "return" | "returned" | "response" | "reply" | "read" | "input" | "arg"
            | "args" | "argument" | "arguments" | "expected" | "old" | "new" | "got" | "seen"
            | "observed" | "actual" | "answer" | "rows" | "found" => return Role::Value,
            "ok" | "success" | "succeeded" | "applied" | "committed" | "swapped" => {
                return Role::Success;
            }
            _ => {}
        }
        match without(&["timens", "timeus", "timems", "timestamp", "time", "at", "ns", "us", "ms"])
        {
            "time" | "timens" | "timeus" | "timems" | "timestamp" | "ts" | "t" | "when"
            | "created" | "logged" => Role::Time,
            "start" | "started" | "begin" | "call" | "invoke" | "invoked" | "end" | "ended"
            | "finish" | "finished" | "return" | "returned" | "complete" | "completed" => {
                Role::Interval
            }
            _ if is_nearly(&name, "value") => Role::Value,
            _ if is_nearly(&name, "process") => Role::Process,
            _ if is_nearly(&name, "type") => Role::Type,
            _ if is_nearly(&name, "key") => Role::Key,
            _ if is_nearly(&name, "time") => Role::Time,
            _ => Role::Unknown,
        }
    }
}

/// Skipped field of an event.
pub(super) struct Field {
    pub(super) name: String,
    pub(super) role: Role,
    pub(super) value: Datum,
}

/// The fields that an event has, of those that it may omit.
#[derive(Clone, Copy)]
pub(super) struct Present {
    pub(super) process: bool,
    pub(super) value: bool,
    pub(super) time: bool,
}

impl Field {
    /// Returns what to write instead, if skipping the field may change the meaning of the event.
    pub(super) fn advice(&self, event: &Event, has: Present) -> Option<&'static str> {
        let parts = event.value.list().unwrap_or_default();
        let is_success =
            self.value == Datum::Bool(true) || matches!(self.value.name(), Some("ok" | ":ok"));
        let is_repeated = self.value == event.value
            || parts.contains(&self.value)
            || is_success && event.value != Datum::Nil;
        let is_ok = event.kind == Kind::Ok;
        let counts = is_ok || event.kind == Kind::Invoke;
        let outcome =
            "an operation that took no effect has the type `fail`, or `info` if that is unknown";
        match self.role {
            _ if self.value == Datum::Nil => None,
            Role::Process if !has.process => Some("the client belongs in `process`"),
            Role::Key if event.key.is_none() && !(parts.len() == 2 && parts[0] == self.value) => {
                Some("the key belongs in `key`")
            }
            Role::Type | Role::Success if is_ok && is_failure(&self.value) => Some(outcome),
            Role::Value if counts && !is_repeated => {
                Some("arguments and results belong in `value`")
            }
            Role::Time if !has.time => Some("a time is a number or an ISO 8601 date"),
            Role::Interval if !has.time => Some(INTERVAL),
            Role::Unknown if lacks_value(event, has) => {
                Some("this event has no `value`, where arguments and results belong")
            }
            _ => None,
        }
    }
}

/// Advice for a file that has one record for each operation.
pub(super) const INTERVAL: &str =
    "an operation is two events, `invoke` and its end, and each may have a `time`";

fn is_failure(value: &Datum) -> bool {
    let starts = ["fail", "err", "time", "abort", "info", "unknown", "false"];
    let name = value.name().unwrap_or_default().trim_start_matches(':').to_ascii_lowercase();
    *value == Datum::Bool(false) || starts.iter().any(|start| name.starts_with(start))
}

/// Returns whether the event has no value although its operation needs one. A result may be `nil`.
fn lacks_value(event: &Event, has: Present) -> bool {
    let names: &[&str] = match event.kind {
        Kind::Invoke if event.value == Datum::Nil => {
            &["write", "put", "append", "enqueue", "add", "broadcast"]
        }
        Kind::Ok if !has.value => &["read", "get", "dequeue", "drain", "generate"],
        _ => &[],
    };
    names.iter().any(|name| event.f.eq_ignore_ascii_case(name))
}

/// Returns whether the names differ by at most one typo.
pub(super) fn is_nearly(name: &str, known: &str) -> bool {
    let (name, known) = (name.as_bytes(), known.as_bytes());
    if name.len().abs_diff(known.len()) > 1 {
        return false;
    }
    let same = |a: &mut dyn Iterator<Item = (&u8, &u8)>| {
        a.take_while(|(a, b)| a.eq_ignore_ascii_case(b)).count()
    };
    let begin = same(&mut name.iter().zip(known));
    let end = same(&mut name.iter().rev().zip(known.iter().rev()));
    let longer = name.len().max(known.len());
    let is_swapped = |at: usize| name[at] == known[at + 1] && name[at + 1] == known[at];
    // One letter is extra, missing or wrong, or two letters have changed places.
    begin + end + 1 >= longer
        || (name.len() == known.len() && begin + end + 2 == longer && is_swapped(begin))
}
