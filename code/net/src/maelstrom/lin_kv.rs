//! A linearizable map: the workload lin-kv.

use super::{DIFFERS, MALFORMED, NO_KEY, NOT_SUPPORTED, error};
use crate::cluster::key_value::{Answer, KeyValue};
use crate::server::ClientProtocol;
use crate::wire::Real;
use contract::layer::*;
use contract::service::{Invoke, OpId, Operations, Return};
use histories::formats::Datum;
use histories::history::objects::MapCall;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Protocol between the map and its clients.
#[derive(Debug, Default)]
pub(super) struct MapProtocol {
    /// Type of the answer to each open operation, if it succeeds.
    asked: BTreeMap<u64, &'static str>,
}

impl<N: Real<Implements = Operations<KeyValue>>> ClientProtocol<N> for MapProtocol {
    fn ask(
        &mut self,
        _: &N,
        number: u64,
        _: Time,
        question: &str,
    ) -> Result<Vec<RequestOf<N>>, String> {
        let body: Value = serde_json::from_str(question).unwrap_or_default();
        let datum = |name: &str| {
            Datum::of_json(body[name].clone()).map_err(|reason| error(MALFORMED, &reason))
        };
        let (call, answer) = match body["type"].as_str() {
            Some("read") => (MapCall::Get(datum("key")?), "read_ok"),
            Some("write") => (MapCall::Put(datum("key")?, datum("value")?), "write_ok"),
            Some("cas") => {
                let (from, to) = (datum("from")?, datum("to")?);
                (MapCall::Cas { key: datum("key")?, from, to }, "cas_ok")
            }
            _ => return Err(error(NOT_SUPPORTED, "this node knows read, write and cas")),
        };
        self.asked.insert(number, answer);
        Ok(vec![Invoke { op: OpId { client: 0, number }, call }])
    }

    fn tell(&mut self, Return { op, result }: Return<Answer>) -> Option<(u64, String)> {
        let answer = self.asked.remove(&op.number)?;
        let answer = match result {
            Answer::Got(Datum::Nil) | Answer::Refused(Datum::Nil) => {
                error(NO_KEY, "there is no such key")
            }
            Answer::Got(value) => json!({ "type": answer, "value": value.json() }).to_string(),
            Answer::Done => json!({ "type": answer }).to_string(),
            Answer::Refused(value) => error(DIFFERS, &format!("its value is {value}")),
        };
        Some((op.number, answer))
    }
}
