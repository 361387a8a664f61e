//! Transactions in the notation of Elle: `:f :txn, :value [[:r x nil] [:append x 1]]`.

use super::objects::{NEVER, something};
use crate::formats::{Clients, Datum, Event, FormatError, Kind, Log};
use crate::history::linearizability::tables;
use crate::txn::{Action, Outcome, Store, Transaction};
use std::collections::{BTreeMap, BTreeSet};

/// Transactions of a log, with their lines in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transactions {
    /// The transactions.
    pub transactions: Vec<Transaction<Datum, Datum>>,
    /// For each transaction, the line that begins it.
    pub lines: Vec<u64>,
}

/// Returns the operations of the log as transactions on such a store.
pub fn transactions(store: Store, log: &Log) -> Result<Transactions, FormatError> {
    let mut reader = Reader::new(store, None);
    for event in &log.events {
        reader.read(event.clone(), &Clients::default())?;
    }
    let Numbered { transactions, lines, data } = reader.end(true)?;
    let transactions =
        transactions.iter().map(|it| it.translate(&|number| data.get(*number).clone()));
    Ok(Transactions { transactions: transactions.collect(), lines })
}

/// Transactions of a file with numbers for keys and values, which take less memory.
pub struct Numbered {
    /// The transactions.
    pub transactions: Vec<Transaction<u32, u32>>,
    /// For each transaction, the line that begins it.
    pub lines: Vec<u64>,
    /// The keys and values behind the numbers.
    pub data: Data,
}

/// Keys and values by number.
pub struct Data(tables::Numbered<Datum>);

impl Data {
    /// Returns the key or value with this number.
    pub fn get(&self, number: u32) -> &Datum {
        self.0.value(number)
    }
}

/// Builds transactions from events, one after the other.
pub struct Reader {
    store: Store,
    /// Initial value of every key, if it is not empty at first.
    first: Option<Datum>,
    read: Numbered,
    /// The open transaction of each process. A process may begin another one after one whose outcome
    /// is unknown, because that one may take effect at any later time.
    open: BTreeMap<u32, Begun>,
    events: u64,
    /// The error for the first end without a beginning, and whether any transaction has a
    /// beginning.
    unmatched: Option<FormatError>,
    begins: bool,
}

struct Begun {
    f: String,
    line: u64,
    at: u64,
    /// Index among all transactions.
    index: usize,
    asked: Vec<Action<u32, u32>>,
}

/// Returns an action without the values that were read.
fn place(action: &Action<u32, u32>) -> (u32, Option<u32>) {
    match action {
        Action::Write(key, value) => (*key, Some(*value)),
        Action::Read(key, _) => (*key, None),
    }
}

/// Returns how the end of a transaction differs from its beginning, apart from the values that were read.
fn difference(asked: &[Action<u32, u32>], reported: &[Action<u32, u32>]) -> Option<String> {
    match asked.iter().zip(reported).position(|(asked, reported)| place(asked) != place(reported)) {
        Some(part) => Some(format!("part {} has another operation, key or value", part + 1)),
        None if asked.len() == reported.len() => None,
        None => Some(format!("the number of its parts is {}, not {}", reported.len(), asked.len())),
    }
}

impl Reader {
    /// Creates a reader for transactions on such a store, each key of which has the initial value
    /// `first`.
    pub fn new(store: Store, first: Option<Datum>) -> Self {
        let data = Data(tables::Numbered::with_room_for(0));
        let read = Numbered { transactions: Vec::new(), lines: Vec::new(), data };
        let (open, unmatched) = (BTreeMap::new(), None);
        Reader { store, first, read, open, events: 0, unmatched, begins: false }
    }

    /// Reads the next event.
    pub fn read(&mut self, event: Event, clients: &Clients) -> Result<(), FormatError> {
        let at = self.events;
        self.events += 1;
        let process = clients.call(event.process);
        if let Some(key) = event.key.as_ref().filter(|_| event.f == "txn") {
            let key = key.shown();
            let reason = format!("a transaction names its keys in its parts, not as :key {key}");
            return Err(FormatError::new(event.line, reason));
        }
        if event.kind == Kind::Invoke {
            return self.begin(event, &process, at);
        }
        match self.open.remove(&event.process) {
            Some(begun) => self.complete(event, &process, at, &begun),
            None => {
                let (kind, f) = (event.kind, &event.f);
                let reason = format!("{kind} of {f}, but process {process} has nothing open");
                let error = FormatError::new(event.line, reason);
                if self.begins {
                    return Err(error);
                }
                self.unmatched.get_or_insert(error);
                self.alone(event, at)
            }
        }
    }

    fn begin(&mut self, event: Event, process: &str, at: u64) -> Result<(), FormatError> {
        self.begins = true;
        if let Some(error) = self.unmatched.take() {
            return Err(error);
        }
        let (line, number, f) = (event.line, event.process, event.f.clone());
        if let Some(Begun { line: began, .. }) = self.open.get(&number) {
            let reason = format!(
                "process {process} begins an operation while its operation of line {began} is open: a process \
                 does one thing at a time"
            );
            return Err(FormatError::new(line, reason));
        }
        let index = self.read.transactions.len();
        let asked = self.actions(event)?;
        // The values that it read are not known.
        let actions = asked.iter().filter(|action| is_write(action)).cloned().collect();
        self.open.insert(number, Begun { f, line, at, index, asked });
        let outcome = Outcome::Unknown;
        self.push(Transaction { actions, outcome, invoked: at, returned: None }, line);
        Ok(())
    }

    fn complete(
        &mut self,
        event: Event,
        process: &str,
        at: u64,
        begun: &Begun,
    ) -> Result<(), FormatError> {
        let (line, kind, began) = (event.line, event.kind, begun.line);
        if begun.f != event.f {
            let (f, asked) = (&event.f, &begun.f);
            let reason =
                format!("{kind} of {f}, but process {process} asked for {asked} in line {began}");
            return Err(FormatError::new(line, reason));
        }
        let another = |how: String| {
            let reason = format!("this is not the transaction that began in line {began}: {how}");
            Err(FormatError::new(line, reason))
        };
        if kind != Kind::Ok {
            // The value may be an error, or only the part that was executed.
            let asked: BTreeSet<_> = begun.asked.iter().map(place).collect();
            let reported = self.actions(event).unwrap_or_default();
            let new = reported.iter().position(|it| is_write(it) && !asked.contains(&place(it)));
            if let Some(part) = new {
                return another(format!("part {} is a write that was not asked for", part + 1));
            }
            if kind == Kind::Fail {
                self.read.transactions[begun.index].outcome = Outcome::Aborted;
            }
            return Ok(());
        }
        let actions = self.actions(event)?;
        if let Some(how) = difference(&begun.asked, &actions) {
            return another(how);
        }
        let (outcome, returned) = (Outcome::Committed, Some(at));
        self.read.transactions[begun.index] =
            Transaction { actions, outcome, invoked: begun.at, returned };
        Ok(())
    }

    /// Returns all transactions. Unless real time matters (`is_timed`), a file may have only ends.
    pub fn end(self, is_timed: bool) -> Result<Numbered, FormatError> {
        match self.unmatched {
            Some(FormatError { line, reason }) if is_timed => {
                let more = "this file has no :invoke, and when transactions began matters here";
                Err(FormatError::new(line, format!("{reason}: {more}")))
            }
            _ => Ok(self.read),
        }
    }

    /// Adds a transaction that has only an end in the file. Real time does not order it.
    fn alone(&mut self, event: Event, at: u64) -> Result<(), FormatError> {
        let (line, kind) = (event.line, event.kind);
        let outcome = match kind {
            Kind::Ok => Outcome::Committed,
            Kind::Fail => Outcome::Aborted,
            Kind::Info | Kind::Invoke => Outcome::Unknown,
        };
        let is_told = kind == Kind::Ok || event.value.list().is_some();
        let mut actions = if is_told { self.actions(event)? } else { Vec::new() };
        actions.retain(|action| kind == Kind::Ok || is_write(action));
        self.push(Transaction { actions, outcome, invoked: at, returned: None }, line);
        Ok(())
    }

    fn push(&mut self, transaction: Transaction<u32, u32>, line: u64) {
        self.read.transactions.push(transaction);
        self.read.lines.push(line);
    }

    fn number(&mut self, datum: Datum) -> u32 {
        self.read.data.0.number(datum).0
    }

    fn actions(&mut self, event: Event) -> Result<Vec<Action<u32, u32>>, FormatError> {
        let Event { line, kind, f, value, .. } = event;
        let wrong = |reason| FormatError::new(line, reason);
        let parts = match value {
            Datum::List(parts) if f == "txn" || parts.iter().all(|part| part.list().is_some()) => {
                parts
            }
            _ if f != "txn" => {
                return Err(wrong(format!(
                    "a database has no operation {f}, only txn: is it another model?"
                )));
            }
            other => {
                let what = other.shown();
                return Err(wrong(format!(
                    "a transaction is a list such as [[:r x nil] [:append x 1]], not {what}"
                )));
            }
        };
        parts.into_iter().map(|part| self.action(part, kind).map_err(wrong)).collect()
    }

    fn action(&mut self, part: Datum, kind: Kind) -> Result<Action<u32, u32>, String> {
        let mut parts = match part {
            Datum::List(parts) if matches!(parts.len(), 2 | 3) => parts.into_iter(),
            other => {
                let what = other.shown();
                return Err(format!("a part of a transaction is such as [:r x nil], not {what}"));
            }
        };
        let (f, key) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
        let name = f.name().unwrap_or_default().trim_start_matches(':').to_ascii_lowercase();
        let is_read = matches!(name.as_str(), "r" | "read");
        let value = match parts.next() {
            Some(value) => value,
            // Before its end, a read has no value.
            None if is_read && kind != Kind::Ok => Datum::Nil,
            None => {
                return Err(format!("[{} {}] has no value: is it nil?", f.shown(), key.shown()));
            }
        };
        if is_read {
            let content = self.content(value, kind)?;
            let key = self.number(key);
            let content = content.into_iter().map(|value| self.number(value));
            return Ok(Action::Read(key, content.collect()));
        }
        self.written(&f, &name, key, value)
    }

    fn written(
        &mut self,
        f: &Datum,
        name: &str,
        key: Datum,
        value: Datum,
    ) -> Result<Action<u32, u32>, String> {
        match (name, self.store) {
            ("append", Store::Lists) => Ok(self.write(key, value)),
            ("w" | "write", Store::Registers) => {
                something(name, &value, NEVER)?;
                if Some(&value) == self.first.as_ref() {
                    let (key, value) = (key.shown(), value.shown());
                    return Err(format!(
                        "{value} is written to key {key}, which holds it at first: which of them a read saw cannot be told"
                    ));
                }
                Ok(self.write(key, value))
            }
            (_, Store::Lists) => Err(format!(
                "with lists, :r and :append are known, not {}: is it rw-register?",
                f.shown()
            )),
            (_, Store::Registers) => Err(format!(
                "with registers, :r and :w are known, not {}: is it list-append?",
                f.shown()
            )),
        }
    }

    /// Returns the values that were read, one by one.
    fn content(&self, value: Datum, kind: Kind) -> Result<Vec<Datum>, String> {
        let first = self.first.as_ref().unwrap_or(&Datum::Nil);
        match (self.store, value) {
            (Store::Lists, Datum::Nil) => Ok(Vec::new()),
            (Store::Lists, Datum::List(content)) => Ok(content),
            // The tag keeps a result of 5 from passing for [5].
            (Store::Lists, other) if kind == Kind::Ok && !matches!(other, Datum::Set(_)) => {
                Ok(vec![other.tagged("not-a-list")])
            }
            (Store::Lists, other) => {
                Err(format!("a list is read, not {}: is it rw-register?", other.shown()))
            }
            (Store::Registers, value) if value == *first => Ok(Vec::new()),
            (Store::Registers, value @ Datum::List(_)) if kind != Kind::Ok => {
                Err(format!("{} is a list: is it list-append?", value.shown()))
            }
            (Store::Registers, value) => Ok(vec![value]),
        }
    }

    fn write(&mut self, key: Datum, value: Datum) -> Action<u32, u32> {
        Action::Write(self.number(key), self.number(value))
    }
}

fn is_write<K, V>(action: &Action<K, V>) -> bool {
    matches!(action, Action::Write(..))
}
