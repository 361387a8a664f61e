// The workloads for text CRDTs.

use distsys::harness::Workload;
use distsys::layer::names::{A, B};
use distsys::layer::{MICROS, MILLIS, NodeId};
use distsys::random::{Draws, below};
use distsys::service::Edit;

/// Lets random nodes edit the start of the text, `apart` milliseconds after one another.
pub fn edits(nodes: u32, seed: u64, count: u64, apart: u64) -> Workload<Edit> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for number in 0..count {
        let node = NodeId(below(&mut draws, nodes.into()) as u32);
        let (index, value) =
            (below(&mut draws, 3.min(1 + number / 2)), char::from(b'a' + number as u8));
        let deletes = number > 0 && below(&mut draws, 3) == 0;
        let edit = if deletes { Edit::Delete { index } } else { Edit::Insert { index, value } };
        // The extra microseconds keep a request from coinciding with another event.
        let at = (1 + number * apart) * MILLIS + number * MICROS;
        requests.push((at, node, edit));
    }
    requests
}

pub fn replace_and_delete() -> Workload<Edit> {
    vec![
        (MILLIS, A, Edit::Insert { index: 0, value: 'a' }),
        (100 * MILLIS, A, Edit::Delete { index: 0 }),
        (100_200 * MICROS, A, Edit::Insert { index: 0, value: 'b' }),
        (100_400 * MICROS, B, Edit::Delete { index: 0 }),
    ]
}
