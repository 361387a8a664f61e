//! Gossip: the probability that a node is missed, simulated and computed.

use distsys::broadcast::Gossip;
use distsys::draw::plot::{Axis, Plot};
use distsys::node::NodeId;
use distsys::service::Broadcast;
use distsys::sim::{Network, Rate, World};
use tests::{effort, golden};

/// Returns how many of the simulated runs miss a node, and the average number of nodes that a run
/// reaches, in hundredths.
fn simulated(n: u32, fan_out: u32, loss: u32, runs: u64) -> (u64, u64) {
    let (mut missed, mut told) = (0, 0);
    for seed in 0..runs {
        let mut world = World::new(seed, vec![Gossip::new(n, fan_out); n as usize]).untraced();
        world.network = Network { loss: Rate::percent(loss), ..Network::reliable() };
        world.request(NodeId(0), Broadcast { msg: () });
        world.run().unwrap();
        missed += u64::from(world.delivered() < u64::from(n));
        told += world.delivered();
    }
    (missed, told * 100 / runs)
}

/// Returns the exact probability that a node is missed. Nodes can be taken to forward the message
/// one after the other, and only the number of informed nodes matters.
fn exact(n: u32, fan_out: u32, loss: u32) -> f64 {
    let n = n as usize;
    // Probability of each number of informed nodes after the k-th of them has forwarded the
    // message.
    let mut know = vec![0.0; n + 1];
    know[1] = 1.0;
    for k in 1..=n {
        let mut next = vec![0.0; n + 1];
        next[..k].copy_from_slice(&know[..k]); // gossip had already ended
        for knowing in k..=n {
            for (new, chance) in new_ones(n, knowing, fan_out, loss).into_iter().enumerate() {
                next[(knowing + new).min(n)] += know[knowing] * chance;
            }
        }
        know = next;
    }
    1.0 - know[n]
}

/// Returns the probabilities that a node informs 0, 1, … new nodes when it sends to `fan_out` of
/// the other nodes, and `knowing` of all nodes are informed already.
fn new_ones(n: usize, knowing: usize, fan_out: u32, loss: u32) -> Vec<f64> {
    let through = 1.0 - f64::from(loss) / 100.0;
    // Updated pick by pick; indexed by how many picked nodes were uninformed, and by how many of
    // those receive the message.
    let mut picked = vec![vec![0.0; fan_out as usize + 1]; fan_out as usize + 1];
    picked[0][0] = 1.0;
    for pick in 0..fan_out as usize {
        let mut next = vec![vec![0.0; fan_out as usize + 1]; fan_out as usize + 1];
        for fresh in 0..=pick {
            for told in 0..=fresh {
                let chance = picked[fresh][told];
                let remaining = (n - 1 - pick) as f64;
                let hit = ((n - knowing) as f64 - fresh as f64).max(0.0) / remaining;
                next[fresh][told] += chance * (1.0 - hit);
                if fresh < fan_out as usize {
                    next[fresh + 1][told + 1] += chance * hit * through;
                    next[fresh + 1][told] += chance * hit * (1.0 - through);
                }
            }
        }
        picked = next;
    }
    (0..=fan_out as usize).map(|told| picked.iter().map(|row| row[told]).sum()).collect()
}

/// Returns the probability that a node is missed by the page's rule of thumb: on average n * e^-f
/// nodes are missed, so none is missed with probability e^-(n * e^-f).
fn rule_of_thumb(n: u32, fan_out: u32, loss: u32) -> f64 {
    let reaching = f64::from(fan_out) * (1.0 - f64::from(loss) / 100.0);
    let missed = f64::from(n) * (-reaching).exp();
    1.0 - (-missed).exp()
}

/// Converts a probability to tenths of a per cent.
fn per_mille(chance: f64) -> i64 {
    (chance * 1_000.0).round() as i64
}

/// Compares simulated runs with the exact probability. Returns a row of the table, and the
/// simulated and the exact probability that a node is missed, in tenths of a per cent.
fn compared(n: u32, fan_out: u32, loss: u32, runs: u64) -> (String, i64, i64) {
    let (missed, told) = simulated(n, fan_out, loss, runs);
    let chance = exact(n, fan_out, loss);
    let share = missed as f64 / runs as f64;
    let spread = (chance * (1.0 - chance) / runs as f64).sqrt();
    assert!(
        (share - chance).abs() <= 4.0 * spread + 1.0 / runs as f64,
        "{n} nodes, fan-out {fan_out}, loss {loss}: {share}, not {chance}"
    );
    let (share, chance) = (per_mille(share), per_mille(chance));
    let tenth = |per_mille: i64| format!("{}.{} %", per_mille / 10, per_mille % 10);
    let packets = (u64::from(fan_out) * told + 50) / 100;
    let rule = tenth(per_mille(rule_of_thumb(n, fan_out, loss)));
    let (told, exactly) = (tenth(share), tenth(chance));
    let line =
        format!("| {n} | {loss} % | {fan_out} | {packets} | {told} | {exactly} | {rule} |\n");
    (line, share, chance)
}

#[test]
fn somebody_is_missed_as_often_as_the_theory_says() {
    let runs = effort::seeds(200, 2_000);
    let mut plot = Plot::new(
        "How often gossip misses a node",
        Axis::new("fan-out"),
        Axis::new("runs in which some node is not reached (%)").with_decimals(1).at_least(0, 1_000),
    );
    let mut table = String::from(
        "| nodes | packets lost | fan-out | packets per message | runs that miss a node | exact probability | rule of thumb |\n\
         | --- | --- | --- | --- | --- | --- | --- |\n",
    );
    let mut dots = Vec::new();
    for (n, loss) in [(30, 0), (30, 20), (100, 0)] {
        let mut line = Vec::new();
        for fan_out in 1..=9 {
            let (row, share, chance) = compared(n, fan_out, loss, runs);
            table += &row;
            dots.push((i64::from(fan_out), share));
            line.push((i64::from(fan_out), chance));
        }
        let name =
            if loss == 0 { format!("{n} nodes") } else { format!("{n} nodes, {loss} % lost") };
        plot = plot.line(&name, line);
    }
    dots.sort_unstable();
    plot = plot.dots("simulated", dots);
    if effort::usual() {
        golden::check("gossip.md", &table);
        let caption = "A larger fan-out makes a miss much less likely, and packet loss acts like a \
                       smaller fan-out. The lines are exact, and each circle represents 200 simulated \
                       runs.";
        golden::check("gossip-plot.html", &plot.figure("gossip-plot", caption));
    }
}

#[test]
fn the_exact_chance_is_right_where_it_can_be_counted() {
    // The broadcaster informs one of the two other nodes, which then sends to one of two nodes. The
    // last node is missed half of the time.
    assert!((exact(3, 1, 0) - 0.5).abs() < 1e-12);
    // Every node is informed.
    assert!(exact(5, 4, 0).abs() < 1e-12);
    // There is one other node, and the packet to it is lost half of the time.
    assert!((exact(2, 1, 50) - 0.5).abs() < 1e-12);
}

#[test]
fn among_30_nodes_the_chance_of_missing_a_node_is_as_in_the_table_of_the_lesson() {
    let per_cent = [3, 7].map(|fan_out| (per_mille(exact(30, fan_out, 0)) + 5) / 10);
    assert_eq!(per_cent, [74, 1]);
}

#[test]
fn each_message_has_a_name_of_its_own() {
    let mut world = World::new(0, vec![Gossip::new(3, 2); 3]);
    for msg in ["first", "second"] {
        world.request(NodeId(0), Broadcast { msg });
    }
    world.run().unwrap();
    assert_eq!(world.delivered(), 6);
}
