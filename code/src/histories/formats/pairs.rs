//! Operations, as pairs of the events that begin and end them.

use super::{Clients, Event, FormatError, Kind, Log};
use std::collections::BTreeMap;

/// Operation of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pair<'a> {
    /// The event that began it.
    pub invoke: &'a Event,
    /// Position of that event among all events.
    pub invoked: u64,
    /// The end of the operation.
    pub completion: Completion<'a>,
}

/// End of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Completion<'a> {
    /// It took effect: the event that says so, and its position among all events.
    Ok(&'a Event, u64),
    /// It did not take effect.
    Fail,
    /// It may or may not have taken effect.
    Unknown,
}

impl Log {
    /// Returns the operations, in the order in which they began.
    ///
    /// A process executes one operation at a time. After an operation with an unknown outcome
    /// (`info`), the process must not begin another, because the operation stays open: Jepsen
    /// continues with a new process.
    pub fn pairs(&self) -> Result<Vec<Pair<'_>>, FormatError> {
        self.pairs_of(&Clients::default())
    }

    /// Like [`Log::pairs`], but errors use the names of the processes in the file.
    pub fn pairs_of(&self, clients: &Clients) -> Result<Vec<Pair<'_>>, FormatError> {
        let calls = self.events.iter().zip(0..).filter(|(event, _)| event.kind == Kind::Invoke);
        let open = |(invoke, invoked)| Pair { invoke, invoked, completion: Completion::Unknown };
        let mut pairs: Vec<Pair> = calls.map(open).collect();
        let heads = self.events.iter().map(|event| EventHead {
            line: event.line,
            process: event.process,
            kind: event.kind,
            f: &event.f,
        });
        pair_events(heads, clients, false, |operation, at| {
            let event = &self.events[at];
            pairs[operation].completion = match event.kind {
                Kind::Ok => Completion::Ok(event, at as u64),
                Kind::Fail => Completion::Fail,
                Kind::Info | Kind::Invoke => Completion::Unknown,
            };
        })?;
        Ok(pairs)
    }
}

/// An [`Event`] without its key and value.
#[derive(Clone, Copy, Debug)]
pub struct EventHead<'a> {
    /// Line in the file.
    pub line: u64,
    /// Number of the process.
    pub process: u32,
    /// Type of the event.
    pub kind: Kind,
    /// Name of the operation.
    pub f: &'a str,
}

/// Calls `end` for each event that ends an operation, with the index of the operation and the position of the event.
/// The rules are those of [`Log::pairs`], except that `may_continue` lets a process continue after an `info`.
pub fn pair_events<'a>(
    events: impl Iterator<Item = EventHead<'a>>,
    clients: &Clients,
    may_continue: bool,
    mut end: impl FnMut(usize, usize),
) -> Result<(), FormatError> {
    let mut open: BTreeMap<u32, Open> = BTreeMap::new();
    let (mut events, mut begun) = (events.enumerate(), 0);
    while let Some((at, event)) = events.next() {
        match (event.kind, open.remove(&event.process)) {
            (Kind::Invoke, None) => {
                open.insert(event.process, (begun, event, None));
                begun += 1;
            }
            (Kind::Ok | Kind::Fail | Kind::Info, Some((operation, invoke, None)))
                if invoke.f == event.f =>
            {
                end(operation, at);
                if event.kind == Kind::Info && !may_continue {
                    open.insert(event.process, (operation, invoke, Some(event.line)));
                }
            }
            (_, before) => {
                let begins = begun > 0 || events.any(|(_, later)| later.kind == Kind::Invoke);
                return Err(FormatError::new(event.line, unpaired(clients, event, before, begins)));
            }
        }
    }
    Ok(())
}

/// Index of an open operation, its `invoke`, and the line of the `info` that leaves it open for ever.
type Open<'a> = (usize, EventHead<'a>, Option<u64>);

/// Explains why an event does not fit the open operation of its process. `begins` says whether the file has any
/// `invoke`: it may have only ends, which suffice for transactions.
fn unpaired(clients: &Clients, event: EventHead, open: Option<Open>, begins: bool) -> String {
    let (process, EventHead { kind, f, .. }) = (clients.call(event.process), event);
    match (kind, open.map(|(_, invoke, info)| (invoke.f, invoke.line, info))) {
        (Kind::Invoke, Some((_, began, None))) => format!(
            "process {process} begins an operation while its operation of line {began} is open: a process \
             does one thing at a time"
        ),
        (Kind::Invoke, Some((_, began, Some(info)))) => format!(
            "process {process} begins an operation, but since line {info}, the result of its operation \
             of line {began} is unknown: continue as another process"
        ),
        (_, Some((asked, began, None))) => {
            format!("{kind} of {f}, but process {process} asked for {asked} in line {began}")
        }
        _ if begins => format!("{kind} of {f}, but process {process} has nothing open"),
        _ => format!(
            "{kind} of {f}, but process {process} has nothing open: this file has no :invoke, and when \
             operations began matters here"
        ),
    }
}
