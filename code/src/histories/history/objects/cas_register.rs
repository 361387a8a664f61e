//! A register with compare-and-swap.

use crate::basics::Value;
use crate::history::sequential::{Effect, Sequential, arrow, done};

/// Call to a register with compare-and-swap.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "runs", derive(serde::Serialize, serde::Deserialize))]
pub enum CasCall<V> {
    /// Read the value.
    Read,
    /// Write this value.
    Write(V),
    /// Write `to` if the value is `from`.
    Cas {
        /// The expected value.
        from: V,
        /// The new value.
        to: V,
    },
}

/// Result of a [`CasCall`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "runs", derive(serde::Serialize, serde::Deserialize))]
pub enum CasReturn<V> {
    /// The value that was read.
    Read(V),
    /// The value was written.
    Written,
    /// Whether the value was replaced.
    Swapped(bool),
}

/// A register of values `V` with compare-and-swap.
#[derive(Clone, Debug)]
pub struct CasRegister<V> {
    initial: Vec<V>,
    /// The names of a read and a write.
    names: [&'static str; 2],
}

impl<V> CasRegister<V> {
    /// Creates a register with this initial value.
    pub fn holding(value: V) -> Self {
        Self::holding_one_of(vec![value])
    }
    /// Creates a register whose initial value is one of these, but not known.
    pub fn holding_one_of(initial: Vec<V>) -> Self {
        CasRegister { initial, names: ["read", "write"] }
    }
    /// Calls a read *get* and a write *set*, as the lectures do.
    #[must_use]
    pub fn with_get_and_set(self) -> Self {
        CasRegister { names: ["get", "set"], ..self }
    }
}

impl<V: Value> Sequential for CasRegister<V> {
    type Call = CasCall<V>;
    type Return = CasReturn<V>;
    type State = V;
    type Key = ();

    fn initial(&self) -> impl IntoIterator<Item = V> {
        self.initial.iter().cloned()
    }

    // ANCHOR: apply
    fn apply(
        &self,
        state: &V,
        call: &CasCall<V>,
        result: Option<&CasReturn<V>>,
    ) -> impl IntoIterator<Item = V> {
        let (answer, next) = match call {
            CasCall::Read => (CasReturn::Read(state.clone()), state),
            CasCall::Write(value) => (CasReturn::Written, value),
            CasCall::Cas { from, to } if from == state => (CasReturn::Swapped(true), to),
            CasCall::Cas { .. } => (CasReturn::Swapped(false), state),
        };
        result.is_none_or(|result| *result == answer).then(|| next.clone())
    }
    // ANCHOR_END: apply

    fn key(&self, _: &CasCall<V>) {}

    fn effect(&self, call: &CasCall<V>, result: Option<&CasReturn<V>>) -> Effect {
        match call {
            CasCall::Read => Effect::None,
            CasCall::Write(_) => Effect::Replaces,
            CasCall::Cas { .. } if result == Some(&CasReturn::Swapped(false)) => Effect::None,
            CasCall::Cas { .. } => Effect::Any,
        }
    }

    fn words(&self, call: &CasCall<V>, result: Option<&CasReturn<V>>) -> String {
        let [read, write] = self.names;
        match (call, result) {
            (CasCall::Read, Some(CasReturn::Read(value))) => arrow(read, Some(value)),
            (CasCall::Read, _) => arrow(read, None),
            (CasCall::Write(value), _) => done(format!("{write} {value:?}"), result.is_some()),
            (CasCall::Cas { from, to }, _) => {
                let call = format!("cas {from:?} {to:?}");
                match result {
                    Some(CasReturn::Swapped(swapped)) => arrow(&call, Some(swapped)),
                    _ => arrow(&call, None),
                }
            }
        }
    }
}
