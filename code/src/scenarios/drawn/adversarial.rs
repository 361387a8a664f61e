//! The workloads of adversarial runs: the same request twice, values of every size, and short histories of one key.
//!
//! Stored runs name a workload by its seed, so neither these nor those of the parent module may ever change.

use super::Requests;
use super::schedule::Schedule;
use contract::layer::names::A;
use contract::layer::{MICROS, MILLIS, NodeId};
use contract::random::{Draws, Purpose, below, draws};
use contract::service::{Broadcast, Call, Invoke, MapRequest, Propose, RegisterOp, SendTo};

/// The lengths to which words grow, in bytes. They meet the limits of one byte, of a batch and of a datagram.
const LENGTHS: [usize; 4] = [70, 300, 700, 1_000];

/// Draws a number of nodes from `fewest` to five. Quorums of four and five overlap in ways that those of three cannot.
pub fn nodes(fewest: u32, seed: u64) -> u32 {
    const SIZES: [u32; 8] = [2, 2, 3, 3, 4, 4, 5, 5];
    fewest.max(SIZES[below(&mut draws(seed, Purpose::Workload, 1, 0), 8) as usize])
}

/// Changes the words of a workload.
struct Words {
    draws: Draws,
    /// Of four words, this many are long.
    long: u64,
    /// The previous word, if words may repeat.
    previous: Option<String>,
    may_repeat: bool,
}

impl Words {
    fn new(seed: u64, may_repeat: bool) -> Self {
        let mut draws = draws(seed, Purpose::Workload, 2, 0);
        let long = below(&mut draws, 4);
        Words { draws, long, previous: None, may_repeat }
    }

    fn change(&mut self, word: &mut String) {
        if below(&mut self.draws, 4) < self.long {
            let length = LENGTHS[below(&mut self.draws, 4) as usize];
            while word.len() < length {
                word.push('.');
            }
        }
        if self.may_repeat {
            if let Some(previous) = self.previous.take().filter(|_| below(&mut self.draws, 3) == 0)
            {
                *word = previous;
            }
            self.previous = Some(word.clone());
        }
    }
}

fn sends_of(mut requests: Requests<SendTo<String>>, mut words: Words) -> Requests<SendTo<String>> {
    for (_, _, request) in &mut requests {
        words.change(&mut request.msg);
    }
    requests
}

/// Changes [`super::sends`].
pub fn sends(nodes: u32, seed: u64) -> Requests<SendTo<String>> {
    sends_of(super::sends(nodes, seed), Words::new(seed, true))
}

/// Changes [`super::distinct_sends`].
pub fn distinct_sends(nodes: u32, seed: u64) -> Requests<SendTo<String>> {
    sends_of(super::distinct_sends(nodes, seed), Words::new(seed, false))
}

fn broadcasts_of(nodes: u32, seed: u64, may_repeat: bool) -> Requests<Broadcast<String>> {
    let mut words = Words::new(seed, may_repeat);
    let mut requests = super::distinct_broadcasts(nodes, seed);
    for (_, _, request) in &mut requests {
        words.change(&mut request.msg);
    }
    requests
}

/// Changes [`super::broadcasts`].
pub fn broadcasts(nodes: u32, seed: u64) -> Requests<Broadcast<String>> {
    broadcasts_of(nodes, seed, true)
}

/// Changes [`super::distinct_broadcasts`].
pub fn distinct_broadcasts(nodes: u32, seed: u64) -> Requests<Broadcast<String>> {
    broadcasts_of(nodes, seed, false)
}

/// Changes [`super::calls`]. The server works longer on a long word, so its reply outlasts the client's retries.
pub fn calls(nodes: u32, seed: u64) -> Requests<Call<String>> {
    let (mut words, mut requests) = (Words::new(seed, true), super::calls(nodes, seed));
    requests.truncate(5);
    for (_, _, request) in &mut requests {
        words.change(&mut request.args);
    }
    requests
}

/// Changes [`super::proposals`].
pub fn proposals(nodes: u32, seed: u64) -> Requests<Propose<String>> {
    let (mut words, mut requests) = (Words::new(seed, true), super::proposals(nodes, seed));
    for (_, _, request) in &mut requests {
        words.change(&mut request.value);
    }
    requests
}

/// Changes [`super::gets_and_sets`], so that a set often repeats the one before it.
pub fn gets_and_sets(nodes: u32, seed: u64) -> Requests<Invoke<RegisterOp<u64>>> {
    let mut draws = draws(seed, Purpose::Workload, 2, 0);
    let (mut requests, mut previous) = (super::gets_and_sets(nodes, seed), None);
    for (_, _, request) in &mut requests {
        if let RegisterOp::Set(key, value) = &mut request.call {
            if let Some(same) = previous.filter(|_| below(&mut draws, 3) == 0) {
                (*key, *value) = same;
            }
            previous = Some((*key, *value));
        }
    }
    requests
}

/// Like [`gets_and_sets`], but only A sets.
pub fn one_writer(nodes: u32, seed: u64) -> Requests<Invoke<RegisterOp<u64>>> {
    let mut requests = gets_and_sets(nodes, seed);
    for (_, node, request) in &mut requests {
        if let RegisterOp::Set(..) = request.call {
            *node = A;
        }
    }
    requests
}

/// Writes and removes one key of a store.
pub fn store(nodes: u32, seed: u64) -> Requests<MapRequest<char, Option<u64>>> {
    let mut requests = Vec::new();
    for (at, node, value) in short_history(nodes, seed) {
        let value = (value > 0).then_some(value);
        requests.push((at, node, MapRequest::Set { key: 'x', value }));
    }
    requests
}

/// Writes one key of a map.
pub fn map(nodes: u32, seed: u64) -> Requests<MapRequest<String, String>> {
    let mut requests = Vec::new();
    for (at, node, value) in short_history(nodes, seed) {
        requests.push((at, node, MapRequest::Set { key: "x".into(), value: format!("v{value}") }));
    }
    requests
}

/// Returns a few values for one key. A map is judged by its final values, so every further write would cover up the
/// mistakes before it. Either all values differ, or 0 keeps coming back.
fn short_history(nodes: u32, seed: u64) -> Requests<u64> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 8), Vec::new());
    let (length, repeats) = (3 + it.below(3), it.below(2) == 0);
    let are_all_slow = it.below(3) > 0;
    while it.number < length {
        it.advance();
        // Writes that follow each other at once meet the same reading of a clock; slow ones see each other.
        if are_all_slow || it.below(2) == 0 {
            it.at += (400 + it.below(1_100)) * MILLIS;
        }
        let is_zero = repeats && (length - it.number).is_multiple_of(2);
        // An ideal causal broadcast needs the microsecond to deliver a node's own message first.
        requests.push((it.at + it.number * MICROS, it.node, if is_zero { 0 } else { it.number }));
    }
    requests
}

/// Draws up to six of these requests, each for its node. They come in any order and at any time, and may repeat.
pub fn any_of<R: Clone>(choices: &[(NodeId, R)], seed: u64) -> Requests<R> {
    let (mut it, mut requests) = (Schedule::new(1, seed, 8), Vec::new());
    let length = if choices.is_empty() { 0 } else { 2 + it.below(5) };
    while it.number < length {
        it.advance();
        let (node, request) = &choices[it.below(choices.len() as u64) as usize];
        requests.push((it.at, *node, request.clone()));
    }
    requests
}
