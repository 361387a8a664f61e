//! The events of a file, with a number for each distinct value, so that an event takes 24 bytes.

use histories::formats::{Clients, Datum, Event, Events, FormatError, Kind, VALUES};
use histories::history::objects::Append as _;
use histories::numbers::Numbered;
use std::borrow::Cow;

/// Number of a value. Two values are equal if and only if their numbers are.
pub(crate) type Id = u32;

/// Number of `nil`.
pub(crate) const NIL: Id = 0;

/// Table of distinct values.
pub(crate) struct Values {
    nodes: Numbered<Node>,
    /// Approximate number of elements in the lists, sets and maps of the table.
    elements: u64,
}

#[derive(PartialEq, Eq, Hash)]
enum Node {
    Whole(Datum),
    /// A list of two, such as a key with its value.
    Pair(Id, Id),
}

impl Values {
    fn new() -> Self {
        let mut values = Values { nodes: Numbered::with_room_for(0), elements: 0 };
        values.id(Datum::Nil);
        values
    }

    /// Returns the number of the value.
    pub(crate) fn id(&mut self, value: Datum) -> Id {
        let (node, bytes) = match value {
            Datum::Nil if self.nodes.len() > 0 => return NIL,
            Datum::List(mut parts) if parts.len() == 2 => {
                let mut id = |at: usize| self.id(std::mem::take(&mut parts[at]));
                (Node::Pair(id(0), id(1)), 0)
            }
            Datum::List(_) | Datum::Set(_) | Datum::Map(_) => {
                let bytes = value.heap();
                (Node::Whole(value), bytes)
            }
            value => (Node::Whole(value), 0),
        };
        let (id, is_new) = self.nodes.number(node);
        if is_new {
            self.elements += (bytes / size_of::<Datum>()) as u64;
        }
        id
    }

    /// Returns the value with this number.
    pub(crate) fn get(&self, id: Id) -> Cow<'_, Datum> {
        match self.nodes.value(id) {
            Node::Whole(value) => Cow::Borrowed(value),
            Node::Pair(first, second) => {
                let parts = [first, second].map(|id| self.get(*id).into_owned());
                Cow::Owned(Datum::List(parts.into()))
            }
        }
    }

    /// Returns the elements of a list of two.
    pub(crate) fn pair(&self, id: Id) -> Option<(Id, Id)> {
        match self.nodes.value(id) {
            Node::Pair(first, second) => Some((*first, *second)),
            Node::Whole(_) => None,
        }
    }

    /// Returns the beginning of the value, for a message.
    pub(crate) fn shown(&self, id: Id) -> String {
        self.get(id).shown()
    }
}

/// An [`Event`] with numbers in place of its name, key and value.
#[derive(Clone, Copy)]
pub(crate) struct Row {
    pub(crate) line: u32,
    pub(crate) process: u32,
    pub(crate) kind: Kind,
    pub(crate) f: u32,
    /// [`NIL`] unless the key is separate from the value.
    pub(crate) key: Id,
    pub(crate) value: Id,
}

/// All events of a file. The index of an event is called its position.
pub(crate) struct Tape {
    pub(crate) rows: Vec<Row>,
    pub(crate) values: Values,
    pub(crate) clients: Clients,
    names: Numbered<String>,
}

impl Tape {
    /// Reads all events.
    pub(crate) fn of(events: &mut Events) -> Result<Self, FormatError> {
        let (mut rows, mut values) = (Vec::new(), Values::new());
        let mut names = Numbered::with_room_for(0);
        while let Some(Event { line, process, kind, mut f, key, value }) = events.next()? {
            f.make_ascii_lowercase();
            let (key, value) = (values.id(key.unwrap_or_default()), values.id(value));
            if values.nodes.len() as u64 + values.elements > VALUES {
                let reason = format!(
                    "there are more than {VALUES} values, which is the most that this program keeps: split the history, for example by key"
                );
                return Err(FormatError::new(line, reason));
            }
            // A file has at most 1 GiB, so its lines and events can be counted in 32 bits.
            rows.push(Row { line: line as u32, process, kind, f: names.number(f).0, key, value });
        }
        Ok(Tape { rows, values, clients: events.clients.clone(), names })
    }

    /// Returns the name of the event's operation, in lower case.
    pub(crate) fn name(&self, row: &Row) -> &str {
        self.names.value(row.f)
    }

    /// Returns the line of the event at this position.
    pub(crate) fn line(&self, position: u32) -> u64 {
        self.rows[position as usize].line.into()
    }
}
