//! Replicas that hold records from the start.

use distsys::node::SECONDS;
use distsys::node::names::{A, B};
use distsys::replication::merkle::{MerkleTree, Part, hash_of};
use distsys::replication::register::Register;
use distsys::replication::{AntiEntropy, LastWriterWins};
use distsys::service::MapRequest;
use distsys::sim::{Fault, What, World};
use std::hash::{Hash, Hasher};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use tests::golden;

#[test]
fn a_restart_keeps_the_first_records_and_their_changes() {
    let record = |key| (key, LastWriterWins::default().write(A, 0, Some(1_u64)));
    let node = AntiEntropy::new([A], 0).holding(['x', 'y', 'z'].map(record).into());
    let mut world = World::new(0, vec![node]);
    world.request(A, MapRequest::Set { key: 'y', value: Some(2) });
    world.request(A, MapRequest::Set { key: 'z', value: None });
    world.run().unwrap();
    let before = world.node(A).cloned();
    world.fault_at(SECONDS, Fault::Crash(A));
    world.fault_at(2 * SECONDS, Fault::Recover(A));
    world.run().unwrap();
    golden::pin(world.node(A), before.as_ref());
    for (key, value) in [('x', Some(1)), ('y', Some(2)), ('z', None)] {
        world.request(A, MapRequest::Read { key });
        world.run().unwrap();
        let read = world.trace().records.into_iter().rev().find_map(|record| match record.what {
            What::Deliver { indication } => Some(indication.values),
            _ => None,
        });
        assert_eq!(read, Some(vec![value]), "{key}");
    }
}

#[test]
fn remembered_hashes_follow_every_write() {
    let (mut records, all) = (MerkleTree::new([].into()), Part::default());
    for write in 0..300_u32 {
        records.insert(write % 200, write);
        let defined: Vec<_> = all.parts().map(|part| hash_of(&records, &part)).collect();
        assert_eq!(records.hashes_in(&all), defined);
    }
}

static HASHED: AtomicU64 = AtomicU64::new(0);

/// A key that counts how often it is hashed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Counted(u64);

impl Hash for Counted {
    fn hash<H: Hasher>(&self, state: &mut H) {
        HASHED.fetch_add(1, Relaxed);
        self.0.hash(state);
    }
}

#[test]
fn repairing_ten_times_the_keys_takes_at_most_fifteen_times_the_hashes() {
    let [few, many] = [200, 2_000].map(|keys| {
        let replica = |(writer, every)| {
            let record =
                |key| (Counted(key), LastWriterWins::default().write(writer, 0, Some(key)));
            AntiEntropy::new([A, B], every).holding((0..keys).map(record).collect())
        };
        let mut world = World::new(0, [(A, SECONDS), (B, 0)].map(replica).into()).untraced();
        world.run_until(2 * SECONDS - 1).unwrap();
        assert_eq!(world.delivered(), keys);
        HASHED.swap(0, Relaxed)
    });
    assert!(many <= 15 * few, "{few} and {many} hashes");
}
