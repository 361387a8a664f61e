// Exercise 17: with physical timestamps, clock skew loses acknowledged writes.

const WRITES: usize = 100;
/// The time between two writes, in ms.
const INTERVAL: u64 = 10;
/// How far B's clock is ahead of A's in each experiment, in ms.
const SKEWS: [u64; 4] = [0, 5, 20, 1_000];

#[derive(Clone, Copy)]
pub(crate) enum Clock {
    Physical,
    Lamport,
}

/// Counts the writes that lose to an older value when these nodes write one after another.
pub(crate) fn lost(clock: Clock, writers: &[char], interval: u64, skew: u64) -> u64 {
    // Each write reaches both replicas before the next, so one timestamp represents both.
    let (mut stored, mut lost) = ((0, 'A'), 0);
    for (number, &writer) in (1..).zip(writers) {
        let time = match clock {
            Clock::Physical => number * interval + if writer == 'B' { skew } else { 0 },
            Clock::Lamport => stored.0 + 1,
        };
        // Last writer wins, and the writer's name breaks a tie.
        if (time, writer) > stored {
            stored = (time, writer);
        } else {
            lost += 1;
        }
    }
    lost
}

fn main() {
    let writers = ['B', 'A'].repeat(WRITES / 2);
    println!("Writes lost out of {WRITES}, with one write every {INTERVAL} ms:");
    println!("   skew  physical  Lamport");
    for skew in SKEWS {
        let physical = lost(Clock::Physical, &writers, INTERVAL, skew);
        let lamport = lost(Clock::Lamport, &writers, INTERVAL, skew);
        println!("{skew:4} ms  {physical:8}  {lamport:7}");
    }
}
