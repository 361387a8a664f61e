// Exercise 17: with physical timestamps, clock skew loses acknowledged writes.

use distsys::layer::NodeId;
use distsys::layer::names::{A, B};
use distsys::replication::register::Register;
use distsys::replication::timestamped::{ByTimeOfDay, LastWriterWins};

const WRITES: u64 = 100;
/// The time between two writes, in ms.
const INTERVAL: u64 = 10;
/// How far B's clock is ahead of A's in each experiment, in ms.
const SKEWS: [u64; 4] = [0, 5, 20, 1_000];

/// Counts the writes that lose to an older value when these nodes write one after another.
pub(crate) fn lost<R: Register<Written = u64>>(writers: &[NodeId], every: u64, skew: u64) -> u64 {
    // Each write reaches both replicas before the next, so one record represents both.
    let mut record = R::default();
    let mut lost = 0;
    for (value, &writer) in (1..).zip(writers) {
        let now = value * every;
        let clock = if writer == B { now + skew } else { now };
        record = record.merge(&record.write(writer, clock, Some(value)));
        if record.values() != [Some(value)] {
            lost += 1;
        }
    }
    lost
}

fn main() {
    let writers: Vec<_> = [B, A].into_iter().cycle().take(WRITES as usize).collect();
    let physical = SKEWS.map(|skew| lost::<ByTimeOfDay<u64>>(&writers, INTERVAL, skew));
    let lamport = SKEWS.map(|skew| lost::<LastWriterWins<u64>>(&writers, INTERVAL, skew));
    println!("Writes lost out of {WRITES}, with one write every {INTERVAL} ms:");
    println!("   skew  physical  Lamport");
    for (i, skew) in SKEWS.iter().enumerate() {
        println!("{skew:4} ms  {:8}  {:7}", physical[i], lamport[i]);
    }

    assert!(lamport.iter().all(|&lost| lost == 0), "Lamport timestamps should lose no write");
    for (skew, lost) in SKEWS.into_iter().zip(physical) {
        // B also wins if the timestamps are equal.
        let expected = if skew < INTERVAL { 0 } else { WRITES / 2 };
        assert_eq!(lost, expected, "A's writes should be lost once the skew reaches the interval");
    }
}
