//! The values that the guest keeps for the judge.

use crate::hashing::HasherCalls;
use crate::protocol::Introduction;
use contract::layer::Value;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::any::Any;
use std::cell::RefCell;
use std::fmt::Debug;
use std::rc::Rc;

/// A value of any type. It gets a number when it is sent to the judge, and is found by that number when it comes back.
#[derive(Clone)]
pub struct Kept(Rc<dyn AnyValue>, Told);

/// What the judge is told about a value at once, because it would ask anyway.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Told {
    Nothing,
    /// The searches hash packets and changes.
    Hash,
    /// The simulator also prints every timer.
    HashAndText,
}

trait AnyValue: Any + Debug {
    fn equals(&self, other: &dyn Any) -> bool;
    fn hash_into(&self, calls: &mut HasherCalls);
}

impl<T: Value> AnyValue for T {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
    fn hash_into(&self, calls: &mut HasherCalls) {
        self.hash(calls);
    }
}

#[derive(Default)]
struct Table {
    values: Vec<Option<Kept>>,
    free: Vec<u32>,
}

thread_local! {
    static TABLE: RefCell<Table> = RefCell::default();
}

/// Stops keeping the value with this number.
pub(super) fn release(number: u32) {
    TABLE.with_borrow_mut(|table| {
        table.values[number as usize] = None;
        table.free.push(number);
    });
}

const WRONG_TYPE: &str = "the judge gives each value back in its own role";

impl Kept {
    pub(super) fn new(value: impl Value, told: Told) -> Self {
        Kept(Rc::new(value), told)
    }

    pub(super) fn get<T: Value>(&self) -> &T {
        (&*self.0 as &dyn Any).downcast_ref().expect(WRONG_TYPE)
    }

    /// Returns the value, or a copy if the judge still needs it.
    pub(super) fn take<T: Value>(self) -> T {
        Rc::unwrap_or_clone((self.0 as Rc<dyn Any>).downcast().expect(WRONG_TYPE))
    }

    /// Returns whether the judge still needs the value.
    pub(super) fn is_shared(&self) -> bool {
        Rc::strong_count(&self.0) > 1
    }

    pub(super) fn equals(&self, other: &Self) -> bool {
        (*self.0).equals(&*other.0)
    }

    pub(super) fn calls(&self) -> HasherCalls {
        let mut calls = HasherCalls::default();
        (*self.0).hash_into(&mut calls);
        calls
    }

    pub(super) fn text(&self, is_pretty: bool) -> String {
        if is_pretty { format!("{:#?}", self.0) } else { format!("{:?}", self.0) }
    }
}

impl Serialize for Kept {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let calls = (self.1 != Told::Nothing).then(|| self.calls());
        let text = (self.1 == Told::HashAndText).then(|| self.text(false));
        let number = TABLE.with_borrow_mut(|Table { values, free }| {
            let number = free.pop().unwrap_or_else(|| {
                values.push(None);
                values.len() as u32 - 1
            });
            values[number as usize] = Some(self.clone());
            number
        });
        Introduction { number, calls, text }.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Kept {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let number = u32::deserialize(deserializer)?;
        let kept = TABLE.with_borrow(|table| table.values.get(number as usize).cloned().flatten());
        kept.ok_or_else(|| D::Error::custom("no value has this number"))
    }
}
