//! Compare-and-swap with messages of its own: a get broadcasts only a barrier, and a set is a swap without a condition.
//! Written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::service::*;
use std::collections::BTreeMap;

/// The change that an operation makes, if any: the key, the expected value if there is a condition, and the new value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Command(OpId, Option<(Key, Option<Option<u64>>, u64)>);

/// A replica, with the operations that were requested from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CompareAndSwap {
    registers: BTreeMap<Key, u64>,
    open: BTreeMap<OpId, SwapOp<u64>>,
}

impl CompareAndSwap {
    /// Makes a node whose registers are empty.
    pub fn new() -> Self {
        Self::default()
    }

    fn write(&mut self, (key, expected, new): (Key, Option<Option<u64>>, u64)) -> bool {
        let fits = expected.is_none_or(|old| old == self.registers.get(&key).copied());
        if fits {
            self.registers.insert(key, new);
        }
        fits
    }
}

impl Layer for CompareAndSwap {
    type Implements = SwapRegisters<u64>;
    type Uses = TotalOrderBroadcast<Command>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Invoke { op, call }: Invoke<SwapOp<u64>>, ctx: &mut Context<Self>) {
        let change = match call {
            SwapOp::Get(_) => None,
            SwapOp::Set(key, new) => Some((key, None, new)),
            SwapOp::Cas { key, old, new } => Some((key, Some(old), new)),
        };
        self.open.insert(op, call);
        ctx.broadcast(Command(op, change));
    }

    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Command>, ctx: &mut Context<Self>) {
        let Command(op, change) = msg;
        let is_written = change.is_some_and(|change| self.write(change));
        let result = match self.open.remove(&op) {
            Some(SwapOp::Get(key)) => SwapResult::Got(self.registers.get(&key).copied()),
            Some(SwapOp::Set(..)) => SwapResult::Done,
            Some(SwapOp::Cas { .. }) => SwapResult::Swapped(is_written),
            None => return,
        };
        ctx.indicate(Return { op, result });
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
