//! Workloads of registers, maps, texts and transactions.

use super::schedule::Schedule;
use super::{Requests, WORK};
use contract::layer::names::A;
use contract::layer::{MICROS, MILLIS, NodeId, SECONDS};
use contract::service::{
    CommitRequest, Edit, Invoke, MapRequest, OpId, RegisterOp, SwapOp, Transaction, Write,
};
use std::collections::BTreeMap;

/// Lets every node set and get.
pub fn gets_and_sets(nodes: u32, seed: u64) -> Requests<Invoke<RegisterOp<u64>>> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 28), Vec::new());
    // An outage makes all sets concurrent, and the quick runs try every order of these.
    let (rarity_of_sets, mut sets_left) = (2 + it.below(5), 6);
    while it.advance() {
        let (key, sets) =
            (it.key(), it.number == 1 || sets_left > 0 && it.below(rarity_of_sets) == 0);
        sets_left -= u32::from(sets);
        let call = if sets { RegisterOp::Set(key, it.value()) } else { RegisterOp::Get(key) };
        requests.push((it.at, it.node, Invoke { op: it.op(), call }));
    }
    // A set that no get follows would test nothing.
    for _ in 0..3 {
        (it.at, it.number) = (it.at + 60 * MILLIS, it.number + 1);
        requests.push((
            it.at,
            it.any_node(),
            Invoke { op: it.op(), call: RegisterOp::Get(it.key()) },
        ));
    }
    requests
}

/// Lets A set, and every node get.
pub fn one_writer(nodes: u32, seed: u64) -> Requests<Invoke<RegisterOp<u64>>> {
    let mut requests = gets_and_sets(nodes, seed);
    for (_, node, request) in &mut requests {
        if let RegisterOp::Set(..) = request.call {
            *node = A;
        }
    }
    requests
}

/// Lets every node get, set and compare-and-swap. Half of the swaps expect the value that was last asked for.
pub fn swaps(nodes: u32, seed: u64) -> Requests<Invoke<SwapOp<u64>>> {
    let (mut it, mut requests, mut last) = (Schedule::new(nodes, seed, 12), Vec::new(), None);
    while it.advance() {
        let (key, new) = (it.key(), it.value());
        let call = match it.below(7) {
            0 | 1 => SwapOp::Get(key),
            2 => SwapOp::Set(key, new),
            3 => SwapOp::Cas { key, old: None, new },
            4 => SwapOp::Cas { key, old: Some(it.value()), new },
            _ => SwapOp::Cas { key, old: last, new },
        };
        if !matches!(call, SwapOp::Get(_)) {
            last = Some(new);
        }
        requests.push((it.at, it.node, Invoke { op: it.op(), call }));
    }
    requests
}

/// Writes, removes and reads the keys of a store. In the end, every node reads.
pub fn store(nodes: u32, seed: u64) -> Requests<MapRequest<char, Option<u64>>> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 16), Vec::new());
    while it.advance() {
        let key = it.key();
        let request = match it.below(8) {
            0 => MapRequest::Read { key },
            1 | 2 => MapRequest::Set { key, value: None },
            _ => MapRequest::Set { key, value: Some(it.value()) },
        };
        requests.push((it.at, it.node, request));
    }
    for node in NodeId::all(nodes) {
        requests.push((it.at + 60 * MILLIS, node, MapRequest::Read { key: it.key() }));
    }
    requests
}

/// Sets and reads the keys of a map.
pub fn map(nodes: u32, seed: u64) -> Requests<MapRequest<String, String>> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 14), Vec::new());
    while it.advance() {
        let key = String::from(it.key());
        let request = match it.below(6) {
            0 => MapRequest::Read { key },
            _ => MapRequest::Set { key, value: it.word() },
        };
        // An ideal causal broadcast needs the microsecond to deliver a node's own message first.
        requests.push((it.at + it.number * MICROS, it.node, request));
    }
    requests
}

/// Edits the start of a text, where the edits conflict. All characters differ.
pub fn edits(nodes: u32, seed: u64) -> Requests<Edit> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 20), Vec::new());
    while it.advance() {
        let index = it.below((it.keys + 1).min(it.number.div_ceil(2)));
        let value = match it.number {
            2 => 'é',
            5 => '🙂',
            number => char::from(b'a' + number as u8 - 1),
        };
        let deletes = it.number > 1 && it.below(3) == 0;
        let edit = if deletes { Edit::Delete { index } } else { Edit::Insert { index, value } };
        requests.push((it.at + it.number * MICROS, it.node, edit));
    }
    requests
}

/// Lets any node be the client of a transaction at some nodes. The numbers of the transactions are in no order.
pub fn transactions(nodes: u32, seed: u64) -> Requests<CommitRequest> {
    let (mut it, mut requests) = (Schedule::new(nodes, seed, 20), Vec::new());
    // Either several transactions are open at once, on several keys, or most have the nodes to themselves.
    let are_crowded = it.below(2) == 0;
    if are_crowded {
        (it.keys, it.is_steady) = (3 + it.below(3), true);
    }
    while it.advance() {
        let (certain, mut work) = (it.any_node(), BTreeMap::new());
        for node in NodeId::all(nodes) {
            if node == certain || are_crowded || it.below(3) > 0 {
                let mut writes = Vec::new();
                for _ in 0..=it.below(4) / 3 {
                    let key = if are_crowded {
                        char::from(b'x' - (it.number % it.keys) as u8)
                    } else {
                        it.key()
                    };
                    writes.push(Write { key, value: it.value() });
                }
                work.insert(node, writes);
            }
        }
        let tx = Transaction((it.number * 37 % 101) as u32);
        requests.push((it.at, it.node, CommitRequest::Begin(tx, work)));
        requests.push((it.at + WORK, it.node, CommitRequest::Commit(tx)));
        if !are_crowded {
            it.at += it.below(3) * 2 * WORK;
        }
    }
    requests
}

/// Like [`gets_and_sets`]. Seconds later, every node gets x once more.
pub fn with_last_gets(nodes: u32, seed: u64) -> Requests<Invoke<RegisterOp<u64>>> {
    let mut requests = gets_and_sets(nodes, seed);
    let end = requests[requests.len() - 1].0 + 5 * SECONDS;
    for node in NodeId::all(nodes) {
        let op = OpId { client: 1 + requests.len() as u32 + node.0, number: 0 };
        requests.push((end, node, Invoke { op, call: RegisterOp::Get('x') }));
    }
    requests
}
