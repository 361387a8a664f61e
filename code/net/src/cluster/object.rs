//! Protocol for clients of a replicated object: the notebook's map, or a builder's own state machine.

use super::commands::Commands;
use super::key_value::{self, MOST_ASKED, asked, line, refusal};
use super::{names, words};
use crate::server::ClientProtocol;
use crate::wire::{Real, Wire};
use algorithms::replication::exactly_once::NO_SESSION;
use contract::layer::*;
use contract::service::{Invoke, OpId, Refusal, Return};
use histories::formats::{Datum, Event, Kind};
use std::any::Any;
use std::collections::BTreeMap;

/// The way in which an object's calls `C` and results `R` are written in a history.
#[derive(Clone, Debug)]
struct Notation<C, R> {
    commands: Commands,
    call: fn(&Event) -> Result<C, String>,
    result: fn(Event, R) -> String,
}

impl<C: Value + Wire, R: Value> Notation<C, R> {
    /// Returns Jepsen's notation for the map, so that its histories can be checked. Any other object gets a notation that
    /// follows from its types, so that its author has no trait to implement.
    fn new() -> Self {
        let of_map: &dyn Any =
            &Notation { commands: Commands::Map, call: key_value::call, result: key_value::result };
        of_map.downcast_ref().cloned().unwrap_or_else(|| Notation {
            commands: Commands::Own(words::usage::<C>()),
            call: own_call,
            result: |event, result| own_result(event, &result),
        })
    }
}

/// Parses an invocation of a builder's own command.
pub fn own_call<T: Wire>(event: &Event) -> Result<T, String> {
    let mut command = vec![event.f.clone()];
    if event.value != Datum::Nil {
        command.extend(words_in(&event.value));
    }
    words::parse(&command).map_err(|error| error.to_string())
}

fn words_in(value: &Datum) -> Vec<String> {
    match value {
        Datum::List(values) => values.iter().flat_map(words_in).collect(),
        Datum::Text(text) => vec![text.clone()],
        Datum::Nil => vec!["null".to_string()],
        other => vec![other.to_string()],
    }
}

fn own_result(event: Event, result: &impl Value) -> String {
    line(Event { kind: Kind::Ok, value: Datum::Text(format!("{result:?}")), ..event })
}

/// Protocol between an object and its clients. Requests and answers are lines of a history, so that the
/// lines that clients write and read are the history.
#[derive(Clone, Debug)]
pub struct ObjectProtocol<C, R> {
    notation: Notation<C, R>,
    /// The open operations, each with the number of the latest question for it.
    asked: BTreeMap<OpId, (u64, Event, Invoke<C>)>,
}

impl<C: Value + Wire, R: Value> Default for ObjectProtocol<C, R> {
    fn default() -> Self {
        ObjectProtocol { notation: Notation::new(), asked: BTreeMap::new() }
    }
}

impl<C, R> ObjectProtocol<C, R> {
    /// Returns the commands that the prompt takes for this object.
    pub(super) fn commands(&self) -> Commands {
        self.notation.commands.clone()
    }
}

impl<C: Clone, R, N> ClientProtocol<N> for ObjectProtocol<C, R>
where
    N: Real<Implements: Service<Request = Invoke<C>, Indication = Return<R>>>,
{
    fn ask(
        &mut self,
        node: &N,
        number: u64,
        _: Time,
        question: &str,
    ) -> Result<Vec<RequestOf<N>>, String> {
        if question == names::MAY_RETRY {
            return Err(N::RECOGNISES_RETRIES.to_string());
        }
        let event = asked(question)?;
        let call = (self.notation.call)(&event).map_err(|reason| refusal(&event, &reason))?;
        let name = names::name_in(question).map_err(|reason| refusal(&event, &reason))?;
        if N::RECOGNISES_RETRIES && name.is_some_and(|name| name.client == NO_SESSION) {
            return Err(refusal(&event, &format!("a \"process\" is less than {NO_SESSION}")));
        }
        // Our number is the time of day. In the client's session, it would make all its own numbers too old.
        let client = if N::RECOGNISES_RETRIES { NO_SESSION } else { event.process };
        let op = name.unwrap_or(OpId { client, number });
        let request = Invoke { op, call };
        if let Some(why) = node.refusal(&request) {
            return Err(names::refused(event, op, why));
        }
        // Otherwise this question would get the result of the other command.
        if self.asked.get(&op).is_some_and(|(_, open, _)| {
            (&open.f, &open.key, &open.value) != (&event.f, &event.key, &event.value)
        }) {
            return Err(names::refused(event, op, Refusal::NameTaken));
        }
        self.asked.insert(op, (number, event, request.clone()));
        if self.asked.len() > MOST_ASKED {
            let oldest = self.asked.iter().min_by_key(|(_, it)| it.0).map(|(op, _)| *op);
            oldest.and_then(|op| self.asked.remove(&op));
        }
        Ok(vec![request])
    }

    fn tell(&mut self, Return { op, result }: Return<R>) -> Option<(u64, String)> {
        let (number, event, _) = self.asked.remove(&op)?;
        Some((number, (self.notation.result)(event, result)))
    }

    fn refused(&mut self, node: &N) -> Vec<(u64, String)> {
        let mut answers = Vec::new();
        if N::RECOGNISES_RETRIES {
            self.asked.retain(|op, (number, event, request)| {
                let why = node.refusal(request);
                answers.extend(why.map(|why| (*number, names::refused(event.clone(), *op, why))));
                why.is_none()
            });
        }
        answers
    }
}
