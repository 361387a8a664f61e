//! A FIFO link in the manner of TCP: wrapping sequence numbers, and a sliding reassembly queue.
//! The link below already retransmits, so there are neither acknowledgements nor timers.

use distsys::layer::*;
use distsys::link::SeqNo;
use distsys::service::{Deliver, FifoLink, ReliableLink, SendTo};
use std::collections::VecDeque;

/// The initial sequence number. It is just before the wrap, so that wrapping is no rare event.
const ISN: SeqNo = SeqNo::MAX - 2;

/// Both directions of the stream with one peer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Connection<M> {
    /// The next number to send.
    snd_nxt: SeqNo,
    /// The next number to deliver.
    rcv_nxt: SeqNo,
    /// Slot `i` is for the segment `rcv_nxt + i`; an empty slot is a hole.
    reassembly: VecDeque<Option<M>>,
}

impl<M> Connection<M> {
    /// How far `seq` is ahead of `rcv_nxt`, in serial arithmetic; `None` if it is behind.
    fn offset(&self, seq: SeqNo) -> Option<usize> {
        let ahead = seq.wrapping_sub(self.rcv_nxt);
        (ahead <= SeqNo::MAX / 2).then_some(ahead as usize)
    }

    /// Puts a segment into its slot, unless it is an old one.
    fn accept(&mut self, seq: SeqNo, payload: M) {
        let Some(slot) = self.offset(seq) else { return };
        if slot >= self.reassembly.len() {
            self.reassembly.resize_with(slot + 1, || None);
        }
        self.reassembly[slot] = Some(payload);
    }

    /// Takes out the segments before the first hole.
    fn read(&mut self) -> Vec<M> {
        let ready = self.reassembly.iter().take_while(|slot| slot.is_some()).count();
        self.rcv_nxt = self.rcv_nxt.wrapping_add(ready as SeqNo);
        self.reassembly.drain(..ready).flatten().collect()
    }
}

/// One endpoint, with a connection to every node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fifo<M> {
    connections: PerNode<Connection<M>>,
}

impl<M: Value> Fifo<M> {
    /// For a system of `n` nodes.
    pub fn new(n: u32) -> Self {
        let idle = Connection { snd_nxt: ISN, rcv_nxt: ISN, reassembly: VecDeque::new() };
        Fifo { connections: PerNode::new(n, idle) }
    }
}

impl<M: Value> Layer for Fifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<(M, SeqNo)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        let conn = &mut self.connections[to];
        ctx.send(to, (msg, conn.snd_nxt));
        conn.snd_nxt = conn.snd_nxt.wrapping_add(1);
    }

    fn on_receive(&mut self, segment: Deliver<(M, SeqNo)>, ctx: &mut Context<Self>) {
        let Deliver { from, msg: (payload, seq) } = segment;
        let conn = &mut self.connections[from];
        conn.accept(seq, payload);
        for msg in conn.read() {
            ctx.deliver(from, msg);
        }
    }

    /// Crash-stop: nothing is kept.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
