//! Guarantees of any replicated [`Object`], checked on the operations of clients.

use crate::outcome::Outcome;
use crate::registers::like_one_copy;
use contract::service::{Invoke, Object, Return};
use histories::history::Sequential;
use simulator::trace::{Terms, Trace};
use std::marker::PhantomData;

/// Linearizability: each operation takes effect at one moment between its start and its end, as if there were one copy of
/// `O`, which begins as `O::default()`. All attempts with one `OpId` are one operation. With dozens of concurrent
/// operations, the result may be [undecided](Outcome::Undecided).
pub fn linearizable<O: Object, V>(trace: &Trace<V>) -> Outcome
where
    V: Terms<Request = Invoke<O::Change>, Indication = Return<O::Return>>,
{
    like_one_copy(&OneCopy::<O>(PhantomData), trace)
}

/// An object as its own specification.
struct OneCopy<O>(PhantomData<O>);

impl<O: Object> Sequential for OneCopy<O> {
    type Call = O::Change;
    type Return = O::Return;
    type State = O;
    type Key = ();

    fn initial(&self) -> impl IntoIterator<Item = O> {
        [O::default()]
    }

    fn apply(
        &self,
        state: &O,
        call: &O::Change,
        result: Option<&O::Return>,
    ) -> impl IntoIterator<Item = O> {
        let mut next = state.clone();
        let own = next.call(call);
        result.is_none_or(|it| *it == own).then_some(next)
    }

    fn key(&self, _: &O::Change) {}

    /// The size of its type would leave out all that it has on the heap.
    fn size(&self, state: &O) -> usize {
        size_of::<O>() + 2 * format!("{state:?}").len()
    }
}
