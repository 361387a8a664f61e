//! Section 8.1: shared maps and texts.

use super::observe::{Outage, indications, outages};
use super::{Chapter, Goal, Lab, Zoo, all, asks};
use crate::model::challenge::Progress;
use crate::model::played::Played;
use crate::model::state::State;
use distsys::crdt::{OperationMap, Text};
use distsys::draw::{Style, shared_label};
use distsys::node::{NodeId, SECONDS, Time};
use distsys::scenarios::shared_data;
use distsys::sim::What;
use distsys::transform::ServerOrder;

/// The labs of section 8.1.
pub const CASES: Chapter = Chapter {
    name: "cases",
    labs: &[MAP, TEXT, TRANSFORMATION],
    explorers: &[],
    scenarios: || all([shared_data::scenarios]),
    opened: || {
        use shared_data::{convergent, identified, map, ordered, text};
        vec![
            map("operation-map", "Map CRDT by operations", convergent, OperationMap::new),
            text("text", "Text CRDT by operations", identified, |_| Text::new()),
            text("transformation", "Operational transformation", ordered, ServerOrder::new),
        ]
    },
    judge: None,
    zoo: Some(Zoo::of(&[(zoo::topic("shared-data"), zoo::broken::shared_data)])),
};

const TEXT: Lab = Lab {
    name: "text",
    caption: "Type in either editor: each character gets a position that never changes.",
    scenario: "text",
    rivals: &["sequence"],
    parameters: &[("nodes", &[2, 3], 2)],
    faults: &[("delay", &["1ms..20ms", "10ms"])],
    first: ["delay", "nodes"],
    menu: "none",
    goals: &[Goal {
        name: "text-apart",
        says: "Disconnect an editor, type in both, and then reconnect it.",
        hint: "Each editor has its own control for its connection. Edit both texts before you reconnect.",
        learnt: "Each editor accepted edits on its own. Once they were reconnected, both converged to the same text, and no edit was lost.",
        by_settings: false,
        progress: apart,
    }],
    typed: true,
    until: 2 * SECONDS,
    ..Lab::PLAIN
};

const TRANSFORMATION: Lab = Lab {
    name: "transformation",
    caption: "Type in either editor: all edits are totally ordered, and each is transformed against the concurrent edits before it.",
    scenario: "transformation",
    rivals: &[],
    goals: &[Goal {
        name: "transformation-shifted",
        says: "Make an edit land at a different index than the one at which it was typed.",
        hint: "Disconnect an editor. Type at the start of one text and at the end of the other, and then reconnect.",
        learnt: "A concurrent edit had moved the characters, so the receiver shifted the index. Applied unchanged, the edit would have landed in the wrong place.",
        by_settings: false,
        progress: shifted,
    }],
    ..TEXT
};

const MAP: Lab = Lab {
    name: "map-crdt",
    caption: "Each replica accepts writes at once, and the greater timestamp wins if writes are concurrent.",
    scenario: "operation-map",
    rivals: &["state-map", "multi-value-map"],
    parameters: &[("nodes", &[2, 3], 2), ("changes", &[1, 2, 4], 2), ("plan", &[0, 1, 2, 3], 0)],
    faults: &[
        ("delay", &["1ms..20ms", "10ms", "heavy:10ms"]),
        ("partitions", &["0", "1"]),
        ("loss", &["0%", "20%", "40%"]),
    ],
    first: ["partitions", "changes"],
    menu: "until=1s",
    asks: asks::MAPS,
    style: |style| Style { label: calendar_label, ..style },
    explains: in_calendar_words,
    goals: &[Goal {
        name: "map-split",
        says: "Cut the link, set the title at both of its ends, and heal it. Which title wins?",
        hint: "Select the link to cut it. Then select each node in turn.",
        learnt: "Both replicas accepted a write, and all converged to the title with the greatest timestamp. The other write is silently lost.",
        by_settings: false,
        progress: split,
    }],
    until: 2 * SECONDS,
    ..Lab::PLAIN
};

/// Labels a request, packet or indication of a map with the titles and times that the lab's calendars show.
fn calendar_label(text: &str) -> String {
    shared_label(&in_calendar_words(text))
}

/// Replaces each quoted value by a title or a time, according to the last key before it, or else the first key in the text.
fn in_calendar_words(text: &str) -> String {
    let is_key = |part: &&str| matches!(*part, "title" | "time");
    let mut key = text.split('"').find(is_key).unwrap_or_default();
    let parts = text.split('"').map(|part| {
        if is_key(&part) {
            key = part;
        }
        worded(key, part).unwrap_or_else(|| part.to_string())
    });
    parts.collect::<Vec<_>>().join("\"")
}

/// Returns the title or time for a value such as `a1`, like `worded` in `/code/web/lab/topics/map-crdt.js`.
fn worded(key: &str, value: &str) -> Option<String> {
    const TITLES: [&[&str]; 4] = [
        &["Gym", "Lunch", "Exam", "Swim"],
        &["Yoga", "Coffee", "Choir", "Golf"],
        &["Chess", "Tea", "Talk", "Walk"],
        &["Picnic", "Film", "Tennis", "Party", "Dinner", "Hike", "Quiz", "Opera"],
    ];
    let author = "abcm".find(value.chars().next()?)?;
    let (titles, number) = (TITLES[author], value[1..].parse::<usize>().ok()?.checked_sub(1)?);
    if key == "time" {
        return (number < 4).then(|| format!("{}:{:02}", 10 + author, 15 * number));
    }
    let (title, round) = (titles[number % titles.len()], number / titles.len());
    Some(if round == 0 { title.to_string() } else { format!("{title} {}", round + 1) })
}

/// Returns the outages of the reader's latest attempt, which began when all editors were last connected.
fn latest_outages(played: &Played) -> Vec<Outage> {
    let mut latest: Vec<Outage> = Vec::new();
    for outage in outages(played) {
        if latest.iter().all(|it| it.ends.is_some_and(|end| end < outage.begins)) {
            latest.clear();
        }
        latest.push(outage);
    }
    latest
}

const OFFLINE: &str =
    "An editor is still disconnected. Reconnect it once you have edited both texts.";

fn apart(state: &State, played: &Played) -> Progress {
    let (outages, time) = (latest_outages(played), |record: usize| played.trace.records[record].at);
    let edits = state.typed.as_ref().map_or(&[][..], |typed| &typed.edits);
    let typists = |outage: &Outage| {
        let period = time(outage.begins)..outage.ends.map_or(Time::MAX, time);
        let types = |node| edits.iter().any(|it| it.1 == node && period.contains(&it.0));
        u8::from(types(outage.link.0)) + u8::from(types(outage.link.1))
    };
    let (typists, is_cut) =
        (outages.iter().map(typists).max(), outages.iter().any(|it| it.ends.is_none()));
    let is_together = !is_cut && played.texts.iter().all(|text| *text == played.texts[0]);
    let last = indications(played).last().map(|(record, ..)| record);
    Progress::of(
        last.filter(|_| typists == Some(2) && is_together),
        &[
            (is_cut, OFFLINE),
            (typists == Some(2), "The texts still differ, because some edits have not arrived."),
            (
                typists == Some(1),
                "Only one side was edited during the disconnection, so there was nothing to merge.",
            ),
            (
                typists == Some(0),
                "Neither side was edited during the disconnection, so there was nothing to merge.",
            ),
        ],
        "The editors have been connected all along. Disconnect one before you type.",
    )
}

fn shifted(_: &State, played: &Played) -> Progress {
    let outages = latest_outages(played);
    Progress::of(
        played.shifted.filter(|shift| outages.first().is_none_or(|it| it.begins < *shift)),
        &[(outages.iter().any(|it| it.ends.is_none()), OFFLINE)],
        "No index had to shift. That takes a concurrent edit further left, so edit both texts while an editor is disconnected.",
    )
}

/// Finds the record with which the replicas agree again, after the title was set at both ends of a cut link.
fn split(_: &State, played: &Played) -> Progress {
    let (outages, all) = (outages(played), &played.trace.records);
    let sets = |outage: &Outage, node: NodeId| {
        all[outage.begins..outage.ends.unwrap_or(all.len())].iter().any(|it| {
            it.node == node && matches!(&it.what, What::Request { request, .. } if request.starts_with("Set { key: \"title\""))
        })
    };
    let conflicts: Vec<_> =
        outages.iter().filter(|it| sets(it, it.link.0) && sets(it, it.link.1)).collect();
    let healed = conflicts.iter().filter_map(|it| it.ends).min();
    Progress::of(
        healed.and_then(|healed| same_title(played, healed)),
        &[
            (
                healed.is_some(),
                "The replicas still show different titles, because a write has not reached all of them.",
            ),
            (
                !conflicts.is_empty(),
                "Both replicas have accepted a write while their link was cut. Now heal the link.",
            ),
            (
                outages.iter().any(|it| it.ends.is_none()),
                "The link is cut, but the title has not been set at both of its ends since then.",
            ),
            (
                !outages.is_empty(),
                "The title was not set at both replicas while their link was cut, so the cut caused no conflict.",
            ),
        ],
        "No link has been cut yet. Select the link between two replicas.",
    )
}

/// Returns the first record, from `start` on, after which all replicas show the same title.
fn same_title(played: &Played, start: usize) -> Option<usize> {
    let mut titles = vec![""; played.trace.nodes as usize];
    played.trace.records.iter().enumerate().position(|(index, record)| {
        if let What::Deliver { indication } = &record.what
            && indication.contains("key: \"title\"")
        {
            titles[record.node.0 as usize] = indication;
        }
        index >= start && titles.iter().all(|title| *title == titles[0])
    })
}
