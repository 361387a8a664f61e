//! Protocol for clients of a replicated map in which each node answers at once from its own copy.

use super::key_value::{answer, asked, refusal};
use crate::server::ClientProtocol;
use crate::wire::Real;
use contract::layer::*;
use contract::service::{Holds, MapRequest, SharedMap};
use histories::formats::{Datum, Event, Kind};
use std::collections::VecDeque;
use std::marker::PhantomData;

/// Value that a key can hold. Clients see nil for a key without a value.
pub trait Held: Value {
    /// Converts the value that a client sets.
    fn of(value: Datum) -> Self;
    /// Converts the value to the one that clients read.
    fn into_datum(self) -> Datum;
}

impl Held for Datum {
    fn of(value: Datum) -> Self {
        value
    }
    fn into_datum(self) -> Datum {
        self
    }
}

/// In a store with removals, setting a key to nil removes it.
impl Held for Option<Datum> {
    fn of(value: Datum) -> Self {
        Some(value).filter(|value| *value != Datum::Nil)
    }
    fn into_datum(self) -> Datum {
        self.unwrap_or_default()
    }
}

/// Protocol between a shared map and its clients.
#[derive(Debug)]
pub(crate) struct CopyProtocol<V> {
    /// Open questions. A node answers at once, so there are few at a time.
    asked: VecDeque<(u64, Event)>,
    values: PhantomData<fn(V)>,
}

impl<V> Default for CopyProtocol<V> {
    fn default() -> Self {
        CopyProtocol { asked: VecDeque::new(), values: PhantomData }
    }
}

impl<V: Held> CopyProtocol<V> {
    fn request(
        &mut self,
        number: u64,
        question: &str,
    ) -> Result<Vec<MapRequest<Datum, V>>, String> {
        let event = asked(question)?;
        let Some((key, value)) = event.value.pair() else {
            return Err(refusal(&event, "say which key and value, as in [\"x\", 1]"));
        };
        let (key, value) = (key.clone(), value.clone());
        let request = match event.f.as_str() {
            "get" | "read" => MapRequest::Read { key },
            "put" | "write" => MapRequest::Set { key, value: V::of(value) },
            f => return Err(refusal(&event, &format!("there is no {f:?} here: get and put are"))),
        };
        self.asked.push_back((number, event));
        Ok(vec![request])
    }

    fn answer(&mut self, Holds { key, values }: Holds<Datum, V>) -> Option<(u64, String)> {
        let is_it = |(_, event): &(u64, Event)| event.value.pair().is_some_and(|it| *it.0 == key);
        let (number, event) = self.asked.remove(self.asked.iter().position(is_it)?)?;
        let read = matches!(event.f.as_str(), "get" | "read");
        let mut values: Vec<_> = values.into_iter().map(Held::into_datum).collect();
        values.sort();
        let value = read.then(|| match values.len() {
            0 | 1 => values.pop().unwrap_or_default(),
            _ => Datum::Set(values),
        });
        Some((number, answer(event, Kind::Ok, value)))
    }
}

// Two implementations, because the compiler rejects a generic one for all `V`.
impl<N: Real<Implements = SharedMap<Datum, Datum>>> ClientProtocol<N> for CopyProtocol<Datum> {
    fn ask(
        &mut self,
        _: &N,
        number: u64,
        _: Time,
        asked: &str,
    ) -> Result<Vec<RequestOf<N>>, String> {
        self.request(number, asked)
    }
    fn tell(&mut self, told: Holds<Datum, Datum>) -> Option<(u64, String)> {
        self.answer(told)
    }
}

impl<N: Real<Implements = SharedMap<Datum, Option<Datum>>>> ClientProtocol<N>
    for CopyProtocol<Option<Datum>>
{
    fn ask(
        &mut self,
        _: &N,
        number: u64,
        _: Time,
        asked: &str,
    ) -> Result<Vec<RequestOf<N>>, String> {
        self.request(number, asked)
    }
    fn tell(&mut self, told: Holds<Datum, Option<Datum>>) -> Option<(u64, String)> {
        self.answer(told)
    }
}
