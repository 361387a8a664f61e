//! A map CRDT whose state is the set of all updates.
//!
//! The notebook's maps store the last update of each key. Here the state is a set that only grows,
//! and the merge of two states is their union. The value of a key is looked up: it is that of the
//! last update. A node that learns of an update broadcasts its whole state.
//!
//! It was written with the grader, so it is not independent.

use distsys::crdt::Timestamp;
use distsys::layer::*;
use distsys::service::shared_data::{Holds, MapRequest, SharedMap};
use distsys::service::{BestEffortBroadcast, Deliver};
use std::collections::BTreeSet;

/// All updates, each with its timestamp, key and value, in the order of the timestamps.
type History = BTreeSet<(Timestamp, String, String)>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct OperationMap {
    history: History,
}

impl OperationMap {
    pub fn new() -> Self {
        OperationMap::default()
    }

    /// Indicates the value of the key.
    fn tell(&self, key: &str, ctx: &mut Context<Self>) {
        let last = self.history.iter().rfind(|(_, set, _)| set == key);
        let values = last.map(|(_, _, value)| value.clone()).into_iter().collect();
        ctx.indicate(Holds { key: key.to_string(), values });
    }

    fn learn(&mut self, other: &History, ctx: &mut Context<Self>) {
        let news: History = other.difference(&self.history).cloned().collect();
        if !news.is_empty() {
            self.history.extend(news.clone());
            for (_, key, _) in &news {
                self.tell(key, ctx);
            }
            ctx.broadcast(self.history.clone());
        }
    }
}

impl Layer for OperationMap {
    type Implements = SharedMap<String, String>;
    type Uses = BestEffortBroadcast<History>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: MapRequest<String, String>, ctx: &mut Context<Self>) {
        match request {
            MapRequest::Read { key } => self.tell(&key, ctx),
            MapRequest::Set { key, value } => {
                let last = self.history.last().map_or(0, |((time, _), ..)| *time);
                self.learn(&[((last + 1, ctx.me), key, value)].into(), ctx);
            }
        }
    }

    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<History>, ctx: &mut Context<Self>) {
        self.learn(&msg, ctx);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
