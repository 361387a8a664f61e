//! Compares the cost of a solution with that of the worked one: the number of packets, and the time
//! until a node leads.

use crate::verdict::task::{Answer, Cost, Task};
use distsys::facts::Fact;
use distsys::layer::{MILLIS, SECONDS, Time};
use distsys::scenarios::{Run, Scenario};
use distsys::sim::trace::What;

/// The number of runs to measure.
const RUNS: u64 = 3;
/// The length of each of these runs.
const LONG: Time = 10 * SECONDS;
/// A solution that costs more than this many times the worked one gets a warning.
const TIMES: u64 = 10;

/// Measures the cost of a scenario's nodes.
pub(crate) fn cost(scenario: &Scenario) -> Result<Cost, String> {
    let mut cost = Cost::default();
    for seed in 0..RUNS {
        let mut world = scenario.open(&Run::new(scenario, seed))?;
        world.finish(LONG)?;
        let records = world.trace().records;
        let sent = records.iter().filter(|record| matches!(record.what, What::Send { .. }));
        cost.packets += sent.count() as u64;
        let leads = records.iter().find(|record| match &record.what {
            What::Facts { facts } => facts.iter().any(Fact::is_leader),
            _ => false,
        });
        cost.leaderless += leads.map_or(0, |record| record.at);
    }
    Ok(cost)
}

/// Measures the builder's nodes with `ask`, and describes how they compare with the worked
/// solution.
pub(crate) fn compared(
    worked: &Scenario,
    ask: impl FnOnce(&Task) -> Answer,
) -> Result<String, String> {
    let worked = cost(worked)?;
    match ask(&Task::Measure) {
        Answer::Cost(own) => Ok(in_words(own, worked)),
        other => Err(format!("the nodes' packets cannot be counted: {other:?}")),
    }
}

fn in_words(own: Cost, worked: Cost) -> String {
    let seconds = RUNS * LONG / SECONDS;
    let mut text = format!(
        "In {seconds} quiet seconds, your nodes send {} packets (the worked solution: {}).",
        own.packets, worked.packets
    );
    if worked.leaderless > 0 {
        let millis = |cost: Cost| cost.leaderless / RUNS / MILLIS;
        text += &format!(
            "\nA node leads after {} ms on average (the worked solution: {} ms).",
            millis(own),
            millis(worked)
        );
    }
    if own.packets > TIMES * worked.packets {
        text += "\nWarning: that is more than ten times as many packets. Which of them tell a node nothing new?";
    }
    if own.leaderless > TIMES * worked.leaderless {
        text += "\nWarning: that is more than ten times as long. Which timer begins an election, and how often does one fail?";
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use distsys::scenarios::scenarios;

    #[test]
    fn only_ten_times_as_much_is_worth_a_warning() {
        let worked = Cost { packets: 30, leaderless: 900 * MILLIS };
        let warnings = |packets, leaderless| {
            in_words(Cost { packets, leaderless }, worked).matches("Warning: ").count()
        };
        assert_eq!(warnings(300, 9 * SECONDS), 0);
        assert_eq!(warnings(301, 9 * SECONDS), 1);
        assert_eq!(warnings(300, 9 * SECONDS + 1), 1);
        let text = in_words(Cost { packets: 60, leaderless: 600 * MILLIS }, worked);
        assert!(text.contains("send 60 packets (the worked solution: 30)"), "{text}");
        assert!(text.contains("after 200 ms on average (the worked solution: 300 ms)"), "{text}");
    }

    #[test]
    fn packets_are_counted_and_the_first_leader_is_found() {
        let named = |name: &str| scenarios().into_iter().find(|it| it.name == name).unwrap();
        let link = cost(&named("fifo-link")).unwrap();
        // Each run has five messages, and each message is acknowledged.
        assert_eq!(link, Cost { packets: RUNS * 10, leaderless: 0 });
        let raft = cost(&named("raft")).unwrap();
        assert!(raft.leaderless > 0 && raft.leaderless < RUNS * SECONDS, "{raft:?}");
    }
}
