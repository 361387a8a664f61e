//! Transactions on registers: the workload txn-rw-register.

use super::{CONFLICT, MALFORMED, error};
use crate::server::ClientProtocol;
use crate::wire::Real;
use contract::layer::*;
use contract::service::{Invoke, Key, OpId, Return, Transactions, Tx, TxResult};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// One step of a transaction: the key in Maelstrom's form, the key in ours, and the value to write,
/// if the step is a write.
type Access = (Value, Key, Option<u64>);

/// Protocol between the transactions and their clients.
#[derive(Debug, Default)]
pub(super) struct TransactionProtocol {
    asked: BTreeMap<u64, Vec<Access>>,
}

impl<N: Real<Implements = Transactions>> ClientProtocol<N> for TransactionProtocol {
    fn ask(
        &mut self,
        _: &N,
        number: u64,
        _: Time,
        question: &str,
    ) -> Result<Vec<RequestOf<N>>, String> {
        let body: Value = serde_json::from_str(question).unwrap_or_default();
        let steps = body["txn"].as_array().ok_or("a transaction is a list".to_string());
        let steps = steps.and_then(|steps| steps.iter().map(step).collect::<Result<Vec<_>, _>>());
        let steps = steps.map_err(|reason| error(MALFORMED, &reason))?;
        // All reads come first, and the last write to a key counts.
        let reads: BTreeSet<_> =
            steps.iter().filter(|step| step.2.is_none()).map(|step| step.1).collect();
        let writes = steps.iter().filter_map(|(_, key, value)| Some((*key, (*value)?))).collect();
        self.asked.insert(number, steps);
        Ok(vec![Invoke { op: OpId { client: 0, number }, call: Tx::Update { reads, writes } }])
    }

    fn tell(&mut self, Return { op, result }: Return<TxResult>) -> Option<(u64, String)> {
        let steps = self.asked.remove(&op.number)?;
        let TxResult::Committed { mut read, .. } = result else {
            return Some((op.number, error(CONFLICT, "another transaction needed its locks")));
        };
        // A transaction sees its own writes.
        let done = steps.into_iter().map(|(name, key, written)| match written {
            Some(value) => {
                read.insert(key, Some(value));
                json!(["w", name, value])
            }
            None => json!(["r", name, read.get(&key).copied().flatten()]),
        });
        let txn: Vec<_> = done.collect();
        Some((op.number, json!({ "type": "txn_ok", "txn": txn }).to_string()))
    }
}

/// Parses a step of a transaction.
fn step(step: &Value) -> Result<Access, String> {
    let wrong = || {
        format!(
            "a step is [\"r\", key, null] or [\"w\", key, value], with whole numbers, not {step}"
        )
    };
    let [f, name, value] = step.as_array().ok_or_else(wrong)?.as_slice() else {
        return Err(wrong());
    };
    // Our keys are characters. Keys up to a million become the characters after the first plane.
    let key = name
        .as_u64()
        .and_then(|key| char::from_u32(u32::try_from(key).ok()?.checked_add(0x1_0000)?));
    let key =
        key.ok_or_else(|| format!("a key is a number up to {}, not {name}", 0x10_0000 - 1))?;
    match (f.as_str(), value.as_u64()) {
        (Some("r"), _) => Ok((name.clone(), key, None)),
        (Some("w"), Some(value)) => Ok((name.clone(), key, Some(value))),
        _ => Err(wrong()),
    }
}
