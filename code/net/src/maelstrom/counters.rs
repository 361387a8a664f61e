//! Counters: the workloads g-counter and pn-counter.

use super::{MALFORMED, NOT_SUPPORTED, error};
use crate::server::ClientProtocol;
use crate::wire::Real;
use contract::layer::*;
use contract::service::{Holds, MapRequest, SharedMap};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Counter on a shared map. Each node has one key, which holds the sum of all that was added at
/// this node. The counter is the sum over all keys, so that no two nodes ever write the same key.
#[derive(Debug)]
pub(super) struct Sum {
    me: NodeId,
    added: BTreeMap<NodeId, i64>,
    asked: Option<u64>,
}

impl Sum {
    pub(super) fn new(me: NodeId, _: u32) -> Self {
        Sum { me, added: BTreeMap::new(), asked: None }
    }
}

impl<N: Real<Implements = SharedMap<NodeId, i64>>> ClientProtocol<N> for Sum {
    fn ask(
        &mut self,
        _: &N,
        number: u64,
        _: Time,
        question: &str,
    ) -> Result<Vec<RequestOf<N>>, String> {
        let body: Value = serde_json::from_str(question).unwrap_or_default();
        match body["type"].as_str() {
            Some("add") => {
                let delta = body["delta"].as_i64();
                let delta =
                    delta.ok_or_else(|| error(MALFORMED, "delta is to be a whole number"))?;
                let own = self.added.get(&self.me).copied().unwrap_or(0);
                self.asked = Some(number);
                Ok(vec![MapRequest::Set { key: self.me, value: own + delta }])
            }
            Some("read") => {
                let value: i64 = self.added.values().sum();
                Err(json!({ "type": "read_ok", "value": value }).to_string())
            }
            _ => Err(error(NOT_SUPPORTED, "this node knows add and read")),
        }
    }

    fn tell(&mut self, Holds { key, values }: Holds<NodeId, i64>) -> Option<(u64, String)> {
        self.added.extend(values.first().map(|value| (key, *value)));
        let number = if key == self.me { self.asked.take() } else { None };
        number.map(|number| (number, json!({ "type": "add_ok" }).to_string()))
    }
}
