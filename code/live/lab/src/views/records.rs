//! The records of a run with their values as JSON, from which a page draws and narrates it.

use crate::model::chapter::Chapter;
use crate::model::state::State;
use distsys::sim::printed::{Form, Printed};
use distsys::sim::{Record, Text, What};
use serde::ser::{Serialize, SerializeMap, Serializer};

/// The greatest integer that JavaScript represents exactly.
const EXACT: u64 = (1 << 53) - 1;

/// A value as a script reads it: `Vote(T1, true)` becomes `{"is": "Vote", "0": "T1", "1": true}`.
struct Plain<'a>(&'a Printed<'a>);

impl Serialize for Plain<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let (value, parts) = (self.0, self.0.parts());
        if matches!(value.form(), Form::Word | Form::Quoted | Form::Other) {
            let number = value.number::<i64>().filter(|it| it.unsigned_abs() <= EXACT);
            return match (number, value.boolean()) {
                (Some(number), _) => to.serialize_i64(number),
                (_, Some(boolean)) => to.serialize_bool(boolean),
                _ => to.serialize_str(value.string().as_deref().unwrap_or(value.text())),
            };
        }
        if value.name().is_empty() && parts.iter().all(|part| part.key().is_empty()) {
            return to.collect_seq(parts.iter().map(Plain));
        }
        let mut map = to.serialize_map(None)?;
        if !value.name().is_empty() {
            map.serialize_entry("is", value.name())?;
        }
        for (place, part) in parts.iter().enumerate() {
            match part.key() {
                "" => map.serialize_entry(place.to_string().as_str(), &Plain(part))?,
                key => map.serialize_entry(key, &Plain(part))?,
            }
        }
        map.end()
    }
}

/// Returns the request, packet, indication, expired timer or stored changes of a record.
fn texts(record: &Record<Text>) -> &[String] {
    match &record.what {
        What::Request { request: text, .. }
        | What::Send { packet: text, .. }
        | What::Receive { packet: text, .. }
        | What::Deliver { indication: text }
        | What::Timeout { timer: text, .. } => std::slice::from_ref(text),
        What::Store { changes } => changes,
        _ => &[],
    }
}

/// The values of a record. In a typed text, they are followed by the same values with unique characters.
struct Values<'a>(&'a Record<Text>, Option<&'a Record<Text>>);

impl Serialize for Values<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let texts = [self.0].into_iter().chain(self.1).flat_map(texts);
        let values: Vec<_> = texts.filter_map(|text| Printed::parse(text).ok()).collect();
        to.collect_seq(values.iter().map(Plain))
    }
}

impl State {
    /// Returns JSON with a pair for each record that is shown: the record, and its values. `subject` names the run's
    /// own algorithm or the one beside it.
    pub fn records(&self, subject: &str, chapter: &Chapter) -> Result<String, String> {
        let played = self.play_as(&self.scenario(subject, chapter)?, chapter)?;
        let pair = |(index, record)| (record, Values(record, played.unique.get(index)));
        let pairs: Vec<_> = played.trace.records.iter().enumerate().map(pair).collect();
        serde_json::to_string(&pairs).map_err(|error| error.to_string())
    }
}
