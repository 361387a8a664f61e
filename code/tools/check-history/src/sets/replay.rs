//! Replay of an order of the operations of a set. It shares no code with the decision, so a bug in either shows as a
//! disagreement.

use histories::formats::{Completion, Datum, Event, Pair};
use std::collections::{BTreeMap, BTreeSet};

/// Checks that the order has every successful operation once and no failed one, respects real time, and gives each read
/// the result that the file has.
pub(super) fn replay(pairs: &[Pair], order: &[usize], has_keys: bool) -> Result<(), String> {
    let mut sets: BTreeMap<Option<&Datum>, BTreeSet<&Datum>> = BTreeMap::new();
    let (mut is_placed, mut now) = (vec![false; pairs.len()], 0);
    for &index in order {
        let Pair { invoke, invoked, completion } = pairs[index];
        let wrong =
            |what| Err(format!("in the order, the operation of line {} {what}", invoke.line));
        now = invoked.max(now);
        let end = match completion {
            _ if std::mem::replace(&mut is_placed[index], true) => return wrong("occurs twice"),
            Completion::Fail => return wrong("takes effect although it failed"),
            Completion::Ok(_, returned) if returned < now => return wrong("comes too late"),
            Completion::Ok(end, _) => end,
            Completion::Unknown => invoke,
        };
        let is_read = invoke.f.eq_ignore_ascii_case("read");
        let Event { value, .. } = if is_read { end } else { invoke };
        let (key, value) = match value.pair() {
            Some((key, value)) if has_keys => (Some(key), value),
            _ => (invoke.key.as_ref().or(end.key.as_ref()), value),
        };
        let set = sets.entry(key).or_default();
        match value {
            _ if !is_read => drop(set.insert(value)),
            Datum::List(read) | Datum::Set(read) if *set == read.iter().collect() => {}
            Datum::Nil if set.is_empty() => {}
            _ => return wrong("has another result"),
        }
    }
    let is_missing = |(pair, is_placed): &(&Pair, bool)| {
        let matters = !pair.invoke.f.eq_ignore_ascii_case("topology");
        matters && !is_placed && matches!(pair.completion, Completion::Ok(..))
    };
    match pairs.iter().zip(is_placed).find(is_missing) {
        Some((pair, _)) => {
            Err(format!("the order lacks the operation of line {}", pair.invoke.line))
        }
        None => Ok(()),
    }
}
