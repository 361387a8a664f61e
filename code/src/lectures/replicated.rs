//! Replication using broadcast, section 5.3.

use super::{CourseRun, Played, arrivals, scripted};
use algorithms::link::{self, Fifo};
use algorithms::replication::PrimaryBackup;
use contract::layer::Layer;
use contract::node::MILLIS;
use contract::node::names::{A, B, C, D};
use contract::service::{ReplicatedDatabase, Work};
use figures::Style;
use figures::label::label_by;
use scenarios::replicated::database_style;
use simulator::TraceOf;
use simulator::printed::Printed;

pub(super) const RUNS: &[CourseRun] = &[CourseRun {
    id: "R5.10",
    title: "commit order on the leader and a follower",
    caption: "T2 begins after T1, but commits first. The follower applies the writes in the \
                  leader's commit order: T2, then T1.",
    play: || Played::new(leader_database().text(), drawn()),
}];

/// Options for drawing R5.10.
fn drawn() -> Style {
    Style { label: short_label, ..database_style(&["client 1", "client 2", "leader", "follower"]) }
}

/// Returns a label in the words of the lecture, with the transactions T1 and T2.
fn short_label(text: &str) -> String {
    label_by(text, &|value: &Printed| {
        let name = value.first(&|it| it.number::<u64>().is_some())?.text();
        // A link may have paired the packet with its number.
        let kind = if value.name().is_empty() { value.part(0)? } else { value };
        let says = match kind.name() {
            "Committed" => " is committed",
            "Commit" => " commits",
            "Ok" => ": ok",
            "Done" => " is done",
            _ => "",
        };
        Some(format!("T{name}{says}"))
    })
}

/// Plays R5.10. The clients are A and B, the leader is C, and the follower is D.
pub fn leader_database() -> TraceOf<ReplicatedDatabase> {
    let script = arrivals(&[
        (A, C, 1, Some(8)),
        (B, C, 1, Some(14)),
        (C, B, 1, Some(34)),
        (C, D, 1, Some(36)),
        (C, A, 1, Some(46)),
        (C, D, 2, Some(48)),
    ]);
    let links = Fifo::new(4).over(link::Direct::new());
    let node = PrimaryBackup::new(C, [D]).over(links);
    let work = |name, takes, keys: &str| Work { name, takes, keys: keys.chars().collect() };
    let requests = [(0, A, work(1, 30 * MILLIS, "xy")), (6, B, work(2, 12 * MILLIS, "yz"))];
    scripted(vec![node; 4], script, requests, 60)
}
