//! The work done by the `raft` crate (TiKV's), driven as in its example `five_mem_node`: a node takes all packets and
//! proposals that wait for it, and only then handles one `Ready`. Its log is its own storage in memory.

use crate::workload::{Cluster, count, entry};
use raft::prelude::{ConfState, Entry, Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, RawNode};
use std::collections::VecDeque;

/// Its nodes, and the packets on their way.
pub struct RaftRs {
    nodes: Vec<RawNode<MemStorage>>,
    delivered: Vec<u64>,
    packets: VecDeque<Message>,
    arrived: u64,
}

impl RaftRs {
    /// Makes `nodes` nodes with a leader. With `batch_append`, entries that wait for the same follower go in one
    /// packet.
    pub fn new(nodes: u64, batch_append: bool) -> Self {
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let voters = ConfState::from(((1..=nodes).collect::<Vec<_>>(), vec![]));
        let node = |id| {
            let config = Config {
                batch_append,
                max_size_per_msg: u64::MAX,
                max_inflight_msgs: 256,
                ..Config::new(id)
            };
            let storage = MemStorage::new_with_conf_state(voters.clone());
            RawNode::new(&config, storage, &logger).expect("a configuration that it accepts")
        };
        let nodes: Vec<_> = (1..=nodes).map(node).collect();
        let delivered = vec![0; nodes.len()];
        let mut cluster = RaftRs { nodes, delivered, packets: VecDeque::new(), arrived: 0 };
        cluster.nodes[0].campaign().expect("nobody leads yet");
        while cluster.step() {}
        assert_eq!(cluster.nodes[0].raft.leader_id, 1, "the first node leads");
        cluster
    }
    /// Handles the output of a node: packets, entries to store, entries to deliver.
    fn handle(&mut self, index: usize) {
        let node = &mut self.nodes[index];
        if !node.has_ready() {
            return;
        }
        let mut ready = node.ready();
        self.packets.extend(ready.take_messages());
        deliver(&mut self.delivered[index], ready.take_committed_entries());
        node.store().wl().append(ready.entries()).expect("a log without gaps");
        if let Some(state) = ready.hs() {
            node.store().wl().set_hardstate(state.clone());
        }
        self.packets.extend(ready.take_persisted_messages());
        let mut light = node.advance(ready);
        if let Some(commit) = light.commit_index() {
            node.store().wl().mut_hard_state().set_commit(commit);
        }
        self.packets.extend(light.take_messages());
        deliver(&mut self.delivered[index], light.take_committed_entries());
        node.advance_apply();
    }
}

/// Counts entries, apart from the empty one with which a new leader begins.
fn deliver(delivered: &mut u64, entries: Vec<Entry>) {
    entries.iter().filter(|it| !it.data.is_empty()).for_each(|it| count(delivered, &it.data));
}

impl Cluster for RaftRs {
    /// `RawNode::propose` builds the same message for a single entry, and the leader would then broadcast each one.
    fn propose(&mut self, entries: std::ops::Range<u64>) {
        let entries =
            entries.map(|number| Entry { data: entry(number), ..Entry::default() }).collect();
        let proposal =
            Message { msg_type: MessageType::MsgPropose, from: 1, entries, ..Message::default() };
        self.nodes[0].step(proposal).expect("it leads");
    }
    fn step(&mut self) -> bool {
        (0..self.nodes.len()).for_each(|index| self.handle(index));
        let waiting = self.packets.len();
        for packet in self.packets.drain(..) {
            self.nodes[packet.to as usize - 1].step(packet).expect("a packet of a peer");
        }
        self.arrived += waiting as u64;
        waiting > 0
    }
    fn packets(&self) -> u64 {
        self.arrived
    }
    fn delivered(&self) -> Vec<u64> {
        self.delivered.clone()
    }
    fn committed(&self) -> u64 {
        self.delivered[0]
    }
}
