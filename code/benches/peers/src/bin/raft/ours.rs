//! The same work done by the notebook's Raft: a node is called with an event, and its effects are carried out. Its
//! writes go to a second copy of the log in memory.

use crate::workload::{Cluster, count, entry};
use bytes::Bytes;
use distsys::layer::{Context, Effect, Env, Fact, Layer, NodeId, Reading, Stable};
use distsys::raft::{Options, Packet, Raft, Timer};
use distsys::service::{Broadcast, Deliver};
use std::collections::VecDeque;

type Node = Raft<Bytes>;

/// Its nodes, and the packets on their way.
pub struct Ours {
    nodes: Vec<Node>,
    envs: Vec<Env>,
    disks: Vec<<Node as Layer>::Stable>,
    arrived: u64,
    delivered: Vec<u64>,
    packets: VecDeque<(NodeId, Deliver<Packet<Bytes>>)>,
    effects: VecDeque<Effect<Node>>,
}

impl Ours {
    /// Makes `n` nodes with a leader.
    pub fn new(n: u32, options: Options<Bytes>) -> Self {
        let env = |me| Env::new(me, Reading::default(), Default::default());
        let mut cluster = Ours {
            nodes: vec![Raft::new(n).with(options); n as usize],
            envs: NodeId::all(n).map(env).collect(),
            disks: vec![Default::default(); n as usize],
            arrived: 0,
            delivered: vec![0; n as usize],
            packets: VecDeque::new(),
            effects: VecDeque::new(),
        };
        cluster.at(NodeId(0), |raft, ctx| raft.on_timeout(Timer::Election, ctx));
        while cluster.step() {}
        let leads = cluster.nodes[0].facts().iter().any(Fact::is_leader);
        assert!(leads, "the first node leads");
        cluster
    }
    /// Something happens at a node.
    fn at(&mut self, node: NodeId, event: impl FnOnce(&mut Node, &mut Context<Node>)) {
        let index = node.0 as usize;
        let mut ctx = Context::new(&mut self.envs[index], &mut self.effects);
        event(&mut self.nodes[index], &mut ctx);
        for effect in self.effects.drain(..) {
            match effect {
                Effect::Request(send) => {
                    self.packets.push_back((send.to, Deliver { from: node, msg: send.msg }));
                }
                Effect::Indicate(Deliver { msg, .. }) => count(&mut self.delivered[index], &msg),
                Effect::Store(change) => self.disks[index].apply(change),
                // No time passes, for either program.
                Effect::SetTimer(..) | Effect::CancelTimer(_) => {}
            }
        }
    }
}

impl Cluster for Ours {
    fn propose(&mut self, entries: std::ops::Range<u64>) {
        for number in entries {
            self.at(NodeId(0), |raft, ctx| raft.on_request(Broadcast { msg: entry(number) }, ctx));
        }
    }
    fn step(&mut self) -> bool {
        let waiting = self.packets.len();
        for _ in 0..waiting {
            let (to, packet) = self.packets.pop_front().expect("it has been counted");
            self.at(to, |raft, ctx| raft.on_receive(packet, ctx));
        }
        self.arrived += waiting as u64;
        waiting > 0
    }
    fn delivered(&self) -> Vec<u64> {
        self.delivered.clone()
    }
    fn committed(&self) -> u64 {
        self.delivered[0]
    }
    fn packets(&self) -> u64 {
        self.arrived
    }
}
