//! A log whose reads are entries of their own. Snapshots and members are left to the library's Raft.
//!
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::raft;
use distsys::service::*;
use distsys::stack::Stack;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::marker::PhantomData;

/// A message of the application, or the mark of a read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Item<M> {
    Message(M),
    Mark(OpId),
}

/// The layer that turns reads into entries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Marks<M, S> {
    open: BTreeSet<OpId>,
    types: PhantomData<(M, S)>,
}

/// The number of nodes, from which a node is built.
pub struct Extended(u32);

impl Extended {
    pub fn new(n: u32) -> Self {
        Extended(n)
    }

    pub fn with_members<M: Value, S: Value>(
        self,
        members: Vec<NodeId>,
    ) -> Stack<Marks<M, S>, raft::Extended<Item<M>, S>> {
        let marks = Marks { open: BTreeSet::new(), types: PhantomData };
        marks.over(raft::Extended::new(self.0).with_members(members))
    }
}

impl<M: Value, S: Value> Layer for Marks<M, S> {
    type Implements = ReplicatedLog<M, S>;
    type Uses = ReplicatedLog<Item<M>, S>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, call: LogCall<M, S>, ctx: &mut Context<Self>) {
        ctx.request(match call {
            LogCall::Append(msg) => LogCall::Append(Item::Message(msg)),
            LogCall::Read(op) => {
                self.open.insert(op);
                LogCall::Append(Item::Mark(op))
            }
            LogCall::Compact { length, state } => LogCall::Compact { length, state },
            LogCall::Change(change) => LogCall::Change(change),
        });
    }

    fn on_receive(&mut self, event: LogEvent<Item<M>, S>, ctx: &mut Context<Self>) {
        match event {
            LogEvent::Deliver { length, from, msg: Item::Message(msg) } => {
                ctx.indicate(LogEvent::Deliver { length, from, msg });
            }
            LogEvent::Deliver { msg: Item::Mark(op), .. } | LogEvent::Ready(op) => {
                if self.open.remove(&op) {
                    ctx.indicate(LogEvent::Ready(op));
                }
            }
            LogEvent::Restore { length, state } => {
                ctx.indicate(LogEvent::Restore { length, state });
                // The snapshot may have replaced a mark.
                for op in &self.open {
                    ctx.request(LogCall::Append(Item::Mark(*op)));
                }
            }
            LogEvent::Members(members) => ctx.indicate(LogEvent::Members(members)),
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
