//! Append-only logs: the workload kafka.

use super::{MALFORMED, error};
use crate::server::ClientProtocol;
use crate::wire::Real;
use contract::layer::*;
use contract::service::{Invoke, Object, OpId, Operations, Return};
use histories::formats::Datum;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Logs by key, and the committed offsets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Logs {
    logs: BTreeMap<String, Vec<Datum>>,
    committed: BTreeMap<String, u64>,
}

/// Operations on logs, in Maelstrom's terms.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) enum Operation {
    /// Append a message to a log.
    Send { key: String, msg: Datum },
    /// Read logs, each from this offset on.
    Poll(BTreeMap<String, u64>),
    /// Record up to which offset logs have been processed.
    CommitOffsets(BTreeMap<String, u64>),
    /// Read the committed offsets of these logs.
    ListCommittedOffsets(Vec<String>),
}

/// Result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) enum Answer {
    /// Offset of the appended message.
    Offset(u64),
    /// Messages of each log, with their offsets.
    Messages(BTreeMap<String, Vec<(u64, Datum)>>),
    /// The offsets are committed.
    Done,
    /// Committed offset of each log.
    Offsets(BTreeMap<String, u64>),
}

/// Maximum number of messages of a log in the answer to one poll.
const MOST: usize = 32;

impl Object for Logs {
    type Return = Answer;
    fn call(&mut self, operation: &Operation) -> Answer {
        match operation {
            Operation::Send { key, msg } => {
                let log = self.logs.entry(key.clone()).or_default();
                log.push(msg.clone());
                Answer::Offset(log.len() as u64 - 1)
            }
            Operation::Poll(offsets) => {
                let read = |(key, &offset): (&String, &u64)| {
                    let messages = (0..).zip(self.logs.get(key)?.iter().cloned());
                    Some((key.clone(), messages.skip(offset as usize).take(MOST).collect()))
                };
                Answer::Messages(offsets.iter().filter_map(read).collect())
            }
            Operation::CommitOffsets(offsets) => {
                for (key, &offset) in offsets {
                    let committed = self.committed.entry(key.clone()).or_default();
                    *committed = offset.max(*committed);
                }
                Answer::Done
            }
            Operation::ListCommittedOffsets(keys) => {
                let offset = |key: &String| Some((key.clone(), *self.committed.get(key)?));
                Answer::Offsets(keys.iter().filter_map(offset).collect())
            }
        }
    }
}

impl Stable for Logs {
    type Change = Operation;
    fn apply(&mut self, operation: Operation) {
        self.call(&operation);
    }
}

/// Protocol between the logs and their clients.
#[derive(Debug, Default)]
pub(super) struct Reader;

impl<N: Real<Implements = Operations<Logs>>> ClientProtocol<N> for Reader {
    fn ask(
        &mut self,
        _: &N,
        number: u64,
        _: Time,
        question: &str,
    ) -> Result<Vec<RequestOf<N>>, String> {
        let body: Value = serde_json::from_str(question).unwrap_or_default();
        let call = operation(&body).map_err(|reason| error(MALFORMED, &reason))?;
        Ok(vec![Invoke { op: OpId { client: 0, number }, call }])
    }

    fn tell(&mut self, Return { op, result }: Return<Answer>) -> Option<(u64, String)> {
        let answer = match result {
            Answer::Offset(offset) => json!({ "type": "send_ok", "offset": offset }),
            Answer::Messages(logs) => {
                let messages = |log: Vec<(u64, Datum)>| -> Vec<Value> {
                    log.into_iter().map(|(offset, msg)| json!([offset, msg.json()])).collect()
                };
                let logs: BTreeMap<_, _> =
                    logs.into_iter().map(|(key, log)| (key, messages(log))).collect();
                json!({ "type": "poll_ok", "msgs": logs })
            }
            Answer::Done => json!({ "type": "commit_offsets_ok" }),
            Answer::Offsets(offsets) => {
                json!({ "type": "list_committed_offsets_ok", "offsets": offsets })
            }
        };
        Some((op.number, answer.to_string()))
    }
}

/// Parses the operation that a request asks for.
fn operation(body: &Value) -> Result<Operation, String> {
    let wrong = |error: serde_json::Error| error.to_string();
    let offsets = || BTreeMap::deserialize(&body["offsets"]).map_err(wrong);
    match body["type"].as_str() {
        Some("send") => Ok(Operation::Send {
            key: String::deserialize(&body["key"]).map_err(wrong)?,
            msg: Datum::of_json(body["msg"].clone())?,
        }),
        Some("poll") => Ok(Operation::Poll(offsets()?)),
        Some("commit_offsets") => Ok(Operation::CommitOffsets(offsets()?)),
        Some("list_committed_offsets") => {
            Ok(Operation::ListCommittedOffsets(Vec::deserialize(&body["keys"]).map_err(wrong)?))
        }
        _ => {
            Err("this node knows send, poll, commit_offsets and list_committed_offsets".to_string())
        }
    }
}
