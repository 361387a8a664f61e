// The workloads and faults for quorums and ABD.

use distsys::harness::{Setup, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{MILLIS, NodeId, SECONDS, Time};
use distsys::random::{Draws, below};
use distsys::service::{Invoke, OpId, RegisterOp, Registers};
use distsys::sim::{Delay, Fault, Network, Node, Rate, Text, Trace, What};

/// Asks A to set, and then random nodes to set and get, every `apart` milliseconds.
pub fn operations(
    nodes: u32,
    seed: u64,
    count: u32,
    apart: u64,
) -> Workload<Invoke<RegisterOp<u64>>> {
    let (mut draws, mut requests) = (Draws::new(seed), Vec::new());
    for client in 0..count {
        let number = u64::from(client);
        let node = if number == 0 { A } else { NodeId(below(&mut draws, nodes.into()) as u32) };
        let key = if number % 7 == 6 { 'y' } else { 'x' };
        let sets = number == 0 || below(&mut draws, 5) < 2;
        let call = if sets { RegisterOp::Set(key, number + 1) } else { RegisterOp::Get(key) };
        let op = OpId { client, number: 0 };
        requests.push(((1 + number * apart) * MILLIS, node, Invoke { op, call }));
    }
    requests
}

pub fn late_get(node: NodeId) -> Workload<Invoke<RegisterOp<u64>>> {
    let op = OpId { client: 1_000, number: 0 };
    vec![(300 * MILLIS, node, Invoke { op, call: RegisterOp::Get('x') })]
}

/// Cuts A off at the given time, except for a moment in which it starts a get. Then C gets.
pub fn two_gets<N: Node<Implements = Registers<u64>>>(setup: Setup<N>, cut_at: Time) -> Setup<N> {
    let get = |client| Invoke { op: OpId { client, number: 0 }, call: RegisterOp::Get('x') };
    let (cut, heal) = (Fault::Cut(vec![A], vec![B, C]), Fault::Heal(vec![A], vec![B, C]));
    let faults = vec![
        (cut_at, cut.clone()),
        (49 * MILLIS, heal.clone()),
        (65 * MILLIS, cut),
        (SECONDS, heal),
    ];
    let gets = vec![(50 * MILLIS, A, get(1)), (200 * MILLIS, C, get(2))];
    setup.with_network(Network::calm()).with_faults(faults).with_requests(gets)
}

/// Returns whether A, and no other node, has stored something before the second request.
pub fn only_a_has_stored(trace: &Trace<Text>) -> bool {
    let mut has_stored = false;
    for record in &trace.records {
        match record.what {
            What::Request { ordinal: 1, .. } => break,
            What::Store { .. } if record.node != A => return false,
            What::Store { .. } => has_stored = true,
            _ => {}
        }
    }
    has_stored
}

/// Returns whether two nodes crash while they handle a packet.
pub fn two_crash_on_receipt(trace: &Trace<Text>) -> bool {
    let mut crashes = 0;
    for record in &trace.records {
        if let (What::Crash { .. }, Some(event)) = (&record.what, record.cause) {
            crashes +=
                u32::from(matches!(trace.records[event as usize].what, What::Receive { .. }));
        }
    }
    crashes == 2
}

/// Returns a network on which a write often reaches only some replicas until it is repeated.
pub fn lossy() -> Network {
    let (loss, duplication) = (Rate::percent(35), Rate::percent(30));
    Network {
        delay: Delay::Uniform(MILLIS, 4 * MILLIS),
        loss,
        duplication,
        late_duplication: duplication,
        ..Network::fair_loss()
    }
}

/// Crashes the nodes in turn, in the middle of a step or after it, and restarts them.
pub fn restarts(seed: u64) -> Vec<(Time, Fault)> {
    let mut faults = Vec::new();
    for turn in 0..9 {
        let (node, at) = (NodeId(turn % 3), (u64::from(turn) * 60 + seed) * MILLIS);
        faults.push((at, Fault::CrashWithin(node, 1 + seed as u32 % 3)));
        faults.push((at + 20 * MILLIS, Fault::Crash(node)));
        faults.push((at + 25 * MILLIS, Fault::Recover(node)));
    }
    faults
}
