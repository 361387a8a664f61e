//! A map CRDT that broadcasts changes of its state ("delta state", Almeida, Shoker and Baquero
//! 2018).
//!
//! The notebook's maps broadcast either each update, over a reliable broadcast, or the whole state.
//! Here a node broadcasts a small map with the changed keys, which is merged like a whole state. A
//! node that learns something new from it broadcasts that again, so the broadcast below need not be
//! reliable.
//!
//! It was written with the grader, so it is not independent.

use distsys::crdt::Timestamp;
use distsys::layer::*;
use distsys::service::shared_data::{Holds, MapRequest, SharedMap};
use distsys::service::{BestEffortBroadcast, Deliver};
use std::collections::BTreeMap;

/// For each key, its value and the timestamp of that value.
type Values = BTreeMap<String, (Timestamp, String)>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct OperationMap {
    values: Values,
}

impl OperationMap {
    pub fn new() -> Self {
        OperationMap::default()
    }

    /// Takes over the values that are newer than its own, and broadcasts them.
    fn merge(&mut self, other: Values, ctx: &mut Context<Self>) {
        let is_new = |(key, new): &(String, (Timestamp, String))| self.values.get(key) < Some(new);
        let news: Values = other.into_iter().filter(is_new).collect();
        if !news.is_empty() {
            self.values.extend(news.clone());
            for (key, (_, value)) in news.clone() {
                ctx.indicate(Holds { key, values: vec![value] });
            }
            ctx.broadcast(news);
        }
    }
}

impl Layer for OperationMap {
    type Implements = SharedMap<String, String>;
    type Uses = BestEffortBroadcast<Values>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: MapRequest<String, String>, ctx: &mut Context<Self>) {
        match request {
            MapRequest::Read { key } => {
                let value = self.values.get(&key).map(|(_, value)| value.clone());
                ctx.indicate(Holds { key, values: value.into_iter().collect() });
            }
            MapRequest::Set { key, value } => {
                let last = self.values.values().map(|((time, _), _)| *time).max();
                let t = (last.unwrap_or(0) + 1, ctx.me);
                self.merge([(key, (t, value))].into(), ctx);
            }
        }
    }

    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Values>, ctx: &mut Context<Self>) {
        self.merge(msg, ctx);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
