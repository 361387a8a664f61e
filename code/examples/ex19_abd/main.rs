// Exercise 19: before a read returns a value, ABD writes it back to a majority.
// A call of `on_set` or a look at a replica stands for a request and its reply.

const A: usize = 0;
const B: usize = 1;
const C: usize = 2;

type Value = Option<&'static str>;

#[derive(Clone, Copy, Default)]
struct Replica {
    t: u64,
    v: Value,
}

impl Replica {
    fn on_set(&mut self, t: u64, v: Value) {
        if t > self.t {
            *self = Replica { t, v };
        }
    }
}

/// Starts a write, whose requests have reached these replicas so far.
fn write(counter: &mut u64, replicas: &mut [Replica], reached: &[usize], v: Value) {
    *counter += 1;
    for &replica in reached {
        replicas[replica].on_set(*counter, v);
    }
}

/// Reads from the majority that replies first.
fn read(replicas: &mut [Replica], majority: [usize; 2], writes_back: bool) -> Value {
    let replies = majority.map(|replica| replicas[replica]);
    let Replica { t, v } = replies.into_iter().max_by_key(|reply| reply.t).unwrap_or_default();
    // The write-back reaches this majority. The request to the third replica is still in flight.
    for replica in majority {
        if writes_back && replicas[replica].t != t {
            replicas[replica].on_set(t, v);
        }
    }
    v
}

/// Returns the results of two reads, one after the other, during an unfinished write.
fn story(writes_back: bool) -> [Value; 2] {
    let (mut counter, mut replicas) = (0, [Replica::default(); 3]);
    write(&mut counter, &mut replicas, &[A, B, C], Some("old"));
    write(&mut counter, &mut replicas, &[A], Some("new"));
    let first = read(&mut replicas, [A, B], writes_back);
    // A crashes, so the next read hears from the other two.
    let second = read(&mut replicas, [B, C], writes_back);
    [first, second]
}

fn main() {
    for (title, writes_back) in [("Without the write-back", false), ("With the write-back", true)] {
        let [first, second] = story(writes_back).map(|v| v.unwrap_or("none"));
        println!("{title}, the first read returns {first}, and the second {second}.");
    }
}
