// Exercise 5: with its state in stable storage, a FIFO link survives crashes.

use std::collections::BTreeMap;

type Msg = &'static str;

#[derive(Default)]
struct Sender {
    last_sent: u64,
    unconfirmed: BTreeMap<u64, Msg>,
}

struct Receiver {
    next_received: u64,
    buffer: BTreeMap<u64, Msg>,
}

fn new_receiver() -> Receiver {
    Receiver { next_received: 1, buffer: BTreeMap::new() }
}

/// Stores a message and the new counter, in one atomic step before the message is sent.
fn store(a: &mut Sender, msg: Msg) -> (u64, Msg) {
    a.last_sent += 1;
    a.unconfirmed.insert(a.last_sent, msg);
    (a.last_sent, msg)
}

/// A packet arrives. B stores it unless it is an old one, delivers what it can, and confirms.
fn arrive((number, msg): (u64, Msg), a: &mut Sender, b: &mut Receiver, delivered: &mut Vec<Msg>) {
    if number >= b.next_received {
        b.buffer.insert(number, msg);
    }
    while let Some(msg) = b.buffer.remove(&b.next_received) {
        // At least once: a crash between these two lines would repeat the delivery.
        delivered.push(msg);
        b.next_received += 1;
    }
    a.unconfirmed.remove(&number);
}

/// When either node has recovered, A resends all unconfirmed messages.
fn resend(a: &mut Sender, b: &mut Receiver, delivered: &mut Vec<Msg>) {
    for packet in a.unconfirmed.clone() {
        arrive(packet, a, b, delivered);
    }
}

/// Returns B's deliveries. In a crash, a node of exercise 4 loses its state. Ours reloads it.
#[rustfmt::skip]
fn story(is_stable: bool) -> Vec<Msg> {
    let (a, b, delivered) = (&mut Sender::default(), &mut new_receiver(), &mut Vec::new());
    store(a, "alfa"); // Its packet is lost, and A crashes before the link retransmits it.
    arrive(store(a, "bravo"), a, b, delivered);
    if is_stable { resend(a, b, delivered) } else { *a = Sender::default() } // A recovers.

    arrive(store(a, "charlie"), a, b, delivered);
    store(a, "delta"); // The link acknowledges it, but B crashes before storing it.
    if is_stable { resend(a, b, delivered) } else { *b = new_receiver() } // B recovers.
    delivered.clone()
}

fn main() {
    println!("A sends alfa, bravo, charlie and delta. A's crash loses alfa, and B's loses delta.");
    println!("Exercise 4's link:    B delivers {}", story(false).join(" "));
    println!("With stable storage:  B delivers {}", story(true).join(" "));
}
