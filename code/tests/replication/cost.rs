//! Cost of anti-entropy, with a tree of hashes and by exchanging all records.

use distsys::draw::plot::{Axis, Plot};
use distsys::draw::tree::{self, Level};
use distsys::layer::NodeId;
use distsys::node::names::{A, B};
use distsys::node::{MILLIS, SECONDS};
use distsys::replication::anti_entropy::Packet;
use distsys::replication::merkle::{Part, hash_of, records_in};
use distsys::replication::register::Register;
use distsys::replication::{AntiEntropy, LastWriterWins};
use distsys::sim::{Network, What, World};
use std::collections::BTreeMap;
use tests::golden;

type Record = LastWriterWins<u64>;

/// Number of records at each replica.
const RECORDS: u32 = 1_000;
/// Size in bytes of a hash in a packet. A record with its key and timestamp takes 24.
const HASH: usize = 8;
const RECORD: usize = 24;

/// Returns the records of A, and those of B, which has missed the last write to `differing` keys.
fn replicas(differing: u32) -> [BTreeMap<u32, Record>; 2] {
    let once = |key| Record::default().write(NodeId(key % 2), 0, Some(u64::from(key)));
    let new = (0..RECORDS)
        .map(|key| (key, if key < differing { once(key).write(A, 0, Some(0)) } else { once(key) }))
        .collect();
    [new, (0..RECORDS).map(|key| (key, once(key))).collect()]
}

/// Lets A compare these replicas.
fn compared([new, old]: [BTreeMap<u32, Record>; 2]) -> World<AntiEntropy<u32, Record>> {
    let node = |records, every| AntiEntropy::new([A, B], every).holding(records);
    let nodes = vec![node(new, SECONDS), node(old, 1_000 * SECONDS)];
    let mut world = World::new(1, nodes);
    world.network = Network::calm();
    world.run_until(2 * SECONDS + 500 * MILLIS).unwrap();
    world
}

/// Returns the packets and bytes of one comparison in which B has missed the last write to
/// `differing` keys. Both replicas have the same records afterwards.
fn cost(differing: u32) -> (u64, u64) {
    let world = compared(replicas(differing));
    let trace = world.trace();
    let compared = |what: &&What<_>| matches!(what, What::Timeout { .. });
    let rounds = trace.records.iter().map(|it| &it.what).filter(compared).count() as u64;
    let (mut packets, mut bytes) = (0, 0);
    for record in &trace.records {
        let What::Send { packet, .. } = &record.what else { continue };
        packets += 1;
        bytes += match packet {
            Packet::Write(..) => 0,
            Packet::Hashes(part, hashes) => part.0.len() + HASH * hashes.len(),
            Packet::Ours(part, records) => part.0.len() + RECORD * records.len(),
            Packet::Theirs(records) => RECORD * records.len(),
        };
    }
    // Subtracts later comparisons, which find no difference and send only the hashes of all
    // records.
    packets -= rounds - 1;
    bytes -= (rounds as usize - 1) * 16 * HASH;
    let written = trace.records.iter().map(|it| match &it.what {
        What::Store { changes } => changes.len() as u32,
        _ => 0,
    });
    assert_eq!(written.sum::<u32>(), differing, "B adopts the records that it has missed");
    (packets, bytes as u64)
}

#[test]
fn recorded_reconciling_costs_in_proportion_to_the_difference() {
    let all = u64::from(RECORDS) * RECORD as u64;
    let differing = [0, 1, 2, 4, 8, 16, 32, 64, 100, 150, 200, 300];
    let costs: Vec<_> = differing.iter().map(|&d| (d, cost(d))).collect();
    let mut table = String::from(
        "| differing keys | packets | bytes | bytes, everything exchanged |\n| --- | --- | --- | --- |\n",
    );
    for (d, (packets, bytes)) in &costs {
        table += &format!("| {d} | {packets} | {bytes} | {} |\n", 2 * all);
    }
    golden::check("merkle-cost.md", &table);
    assert_eq!(costs[0].1.0, 1, "equal replicas: one packet");
    for (d, (_, bytes)) in &costs[1..] {
        assert!(*bytes <= 128 + u64::from(*d) * 700, "{d} keys cost {bytes} bytes");
    }
    let points = |of: fn(&(u64, u64)) -> u64| {
        costs.iter().map(|(d, cost)| (i64::from(*d), of(cost) as i64)).collect::<Vec<_>>()
    };
    let most = i64::from(*differing.last().unwrap());
    let plot = Plot::new(
        "The cost of reconciling two replicas",
        Axis::new("keys that differ (out of 1,000)"),
        Axis::new("bytes").at_least(0, 2 * all as i64),
    )
    .line("Merkle tree", points(|cost| cost.1))
    .line("all records, both ways", vec![(0, 2 * all as i64), (most, 2 * all as i64)]);
    let caption = "The lines show how many bytes two replicas with 1,000 records each exchange if one of them has missed some writes. A \
                   hash counts as 8 bytes, and a record as 24.";
    golden::check("merkle-plot.html", &plot.figure("merkle-plot", caption));
}

/// Each level of the picture is a packet of the run, compared with the hashes of its receiver.
#[test]
fn recorded_one_missed_write_differs_along_one_path() {
    let before = replicas(1);
    let mut levels = Vec::new();
    for record in &compared(before.clone()).trace().records {
        let What::Receive { packet: Packet::Hashes(part, hashes), .. } = &record.what else {
            continue;
        };
        if part.0.len() < levels.len() {
            break;
        }
        let own = &before[record.node.0 as usize];
        let differs: Vec<_> =
            part.parts().zip(hashes).map(|(part, hash)| hash_of(own, &part) != *hash).collect();
        let differing: Vec<Part> =
            part.parts().zip(&differs).filter(|it| *it.1).map(|it| it.0).collect();
        let [child] = &differing[..] else { panic!("{differing:?}") };
        let name = child.0.iter().map(u8::to_string).collect::<Vec<_>>().join(".");
        let says = match records_in(own, child).count() {
            1 => format!("part {name}: 1 record"),
            count => format!("part {name}: {count} records"),
        };
        levels.push(Level { differs, says });
    }
    assert_eq!(levels.len(), 3);
    let caption = "A's and B's hashes differ only in the red parts. The replicas compare 48 hashes, and never \
                   descend into a grey part.";
    golden::check(
        "merkle-tree.html",
        &tree::figure("merkle-tree", caption, "all 1,000 records", &levels),
    );
}
