// Exercise 18: Raft produces the three logs, holds the elections, and repairs C's log.

use distsys::layer::names::{A, B, C};
use distsys::layer::{Choices, Effect, Env, NodeId, PerNode, Reading, Stable};
use distsys::raft::course::{Entry, Packet, Raft, RaftState, Timer};
use distsys::service::{Broadcast, Deliver, SendTo};
use distsys::step::{Event, step};
use std::collections::VecDeque;

type Msg = &'static str;

/// A message, and the followers to which the leader replicates it.
type Replicated = (Msg, &'static [NodeId]);

/// The leader of each term, and the messages that it appends.
const TERMS: [(NodeId, &[Replicated]); 3] = [
    (A, &[("m1", &[B, C]), ("m2", &[])]),
    (B, &[("m4", &[C]), ("m5", &[]), ("m6", &[])]),
    (C, &[("m7", &[])]),
];
const ELECTION: Event<Raft<Msg>> = Event::Timeout(Timer::Election);

pub(crate) fn main() {
    let mut cluster = Cluster {
        nodes: PerNode::new(3, Raft::new(3)),
        disks: PerNode::new(3, RaftState::default()),
    };
    for (leader, messages) in TERMS {
        cluster.run(leader, ELECTION, &[]);
        for &(msg, followers) in messages {
            cluster.run(leader, Event::Request(Broadcast { msg }), followers);
        }
    }
    let logs = [A, B, C].map(|node| text(&cluster.disks[node].log));
    let bounds = [A, B, C].map(|node| cluster.entries_on_a_quorum(node));
    let votes = [A, B, C].map(|node| cluster.clone().votes_for(node));
    println!("   {:22}  (b) commit_length  (c) votes in term 4", "(a) log");
    for (i, node) in [A, B, C].iter().enumerate() {
        println!("{node}  {:22}  at most {:<9}  {} of 3", logs[i], bounds[i], votes[i]);
        let is_complete = cluster.has_all_committed(*node);
        assert!(votes[i] < 2 || is_complete, "a winner should have every committed entry");
    }

    if votes[1] < 2 {
        println!("(d) B cannot win term 4, so it repairs no log.");
        return;
    }
    println!("(d) B repairs C's log:");
    let committed = cluster.disks[B].commit_length;
    for packet in cluster.run(B, ELECTION, &[C]) {
        if let Packet::LogRequest(r) = packet {
            print!("  LogRequest(B, {}, {}, {}, ", r.term, r.prefix_len, r.prefix_term);
            println!("{}, [{}])", r.leader_commit, text(&r.suffix));
        } else if let Packet::LogResponse(r) = packet {
            println!("    LogResponse(C, {}, {}, {})", r.term, r.ack, r.success);
        }
    }

    let [leader, follower] = [B, C].map(|node| &cluster.disks[node]);
    assert!(follower.log.starts_with(&leader.log), "C should end up with B's entries");
    assert_eq!(leader.commit_length, committed, "B should commit no entry of an older term");
}

#[derive(Clone)]
struct Cluster {
    nodes: PerNode<Raft<Msg>>,
    disks: PerNode<RaftState<Msg>>,
}

impl Cluster {
    /// Handles an event and its consequences, and returns the packets that arrive.
    /// Log requests arrive only at the nodes in `reach`, and forwarded messages are lost.
    fn run(&mut self, at: NodeId, event: Event<Raft<Msg>>, reach: &[NodeId]) -> Vec<Packet<Msg>> {
        let (mut queue, mut arrived) = (VecDeque::from([(at, event)]), Vec::new());
        while let Some((me, event)) = queue.pop_front() {
            let mut env = Env::new(me, Reading::default(), Choices::default());
            let mut effects = VecDeque::new();
            step(&mut self.nodes[me], event, &mut env, &mut effects);
            for effect in effects {
                match effect {
                    Effect::Store(change) => self.disks[me].apply(change),
                    Effect::Request(SendTo { to, msg }) => match msg {
                        Packet::LogRequest(_) if !reach.contains(&to) => {}
                        Packet::Forward(_) => {}
                        _ => {
                            arrived.push(msg.clone());
                            queue.push_back((to, Event::Receive(Deliver { from: me, msg })));
                        }
                    },
                    _ => {}
                }
            }
        }
        arrived
    }

    fn entries_on_a_quorum(&self, node: NodeId) -> usize {
        let copies = |entry| self.disks.0.iter().filter(|disk| disk.log.contains(entry)).count();
        self.disks[node].log.iter().take_while(|&entry| copies(entry) >= 2).count()
    }

    fn has_all_committed(&self, node: NodeId) -> bool {
        let log = &self.disks[node].log;
        self.disks.0.iter().all(|disk| log.starts_with(&disk.log[..disk.commit_length as usize]))
    }

    fn votes_for(mut self, candidate: NodeId) -> usize {
        self.run(candidate, ELECTION, &[]);
        self.disks.0.iter().filter(|disk| disk.voted_for == Some(candidate)).count()
    }
}

fn text(log: &[Entry<Msg>]) -> String {
    let entries: Vec<_> = log.iter().map(|entry| format!("{}/{}", entry.msg, entry.term)).collect();
    entries.join(", ")
}
