// Exercise 5: with its state in stable storage, a FIFO link survives crashes.

use std::collections::BTreeMap;

type Msg = &'static str;

#[derive(Default)]
struct Sender {
    last_sent: u64,
    unconfirmed: BTreeMap<u64, Msg>,
}

impl Sender {
    /// Stores a message and the new counter, in one atomic step before it is sent.
    fn store(&mut self, msg: Msg) -> (u64, Msg) {
        self.last_sent += 1;
        self.unconfirmed.insert(self.last_sent, msg);
        (self.last_sent, msg)
    }
}

struct Receiver {
    next_received: u64,
    buffer: BTreeMap<u64, Msg>,
}

impl Receiver {
    fn new() -> Self {
        Receiver { next_received: 1, buffer: BTreeMap::new() }
    }

    /// Stores a message unless it is an old one, and returns the number to confirm.
    fn receive(&mut self, (number, msg): (u64, Msg), delivered: &mut Vec<Msg>) -> u64 {
        if number >= self.next_received {
            self.buffer.insert(number, msg);
        }
        while let Some(msg) = self.buffer.remove(&self.next_received) {
            // At least once: a crash between these two lines would repeat the delivery.
            delivered.push(msg);
            self.next_received += 1;
        }
        number
    }
}

/// Plays one story, and returns B's deliveries. Exercise 4's link has no stable storage.
fn story(is_stable: bool) -> Vec<Msg> {
    let (mut a, mut b, mut delivered) = (Sender::default(), Receiver::new(), Vec::new());
    a.store("alfa"); // Its packet is lost, so bravo arrives early.
    let confirmed = b.receive(a.store("bravo"), &mut delivered);
    a.unconfirmed.remove(&confirmed);

    for (crashing, next) in [('A', "charlie"), ('B', "delta")] {
        if is_stable {
            // When either node has recovered, A resends all unconfirmed messages.
            for packet in a.unconfirmed.clone() {
                a.unconfirmed.remove(&b.receive(packet, &mut delivered));
            }
        } else if crashing == 'A' {
            a = Sender::default();
        } else {
            b = Receiver::new();
        }
        // The confirmation of this message is still in flight at the next crash.
        b.receive(a.store(next), &mut delivered);
    }
    delivered
}

fn main() {
    println!("A sends alfa and bravo, crashes, and sends charlie. B crashes. A sends delta.");
    println!("Exercise 4's link:    B delivers {}", story(false).join(" "));
    println!("With stable storage:  B delivers {}", story(true).join(" "));
}
