//! The goal of each challenge, stated plainly on the text of a trace. Nothing here uses the engine's judges.

use distsys::node::NodeId;
use distsys::node::names::{A, B, C};
use distsys::sim::{Record, Text, What};
use std::collections::BTreeSet;

type Run = [Record<Text>];

/// A record with a text.
#[derive(Clone, Copy)]
pub(super) struct Event<'a> {
    pub(super) index: usize,
    pub(super) node: NodeId,
    pub(super) text: &'a str,
}

impl<'a> Event<'a> {
    pub(super) fn between(&self, open: &str, close: &str) -> &'a str {
        self.text.split_once(open).and_then(|it| it.1.split(close).next()).unwrap_or("")
    }

    fn word(&self) -> &'a str {
        self.between("\"", "\"")
    }

    fn number(&self, after: &str) -> u64 {
        self.between(after, ",").parse().expect("a number")
    }

    fn op(&self) -> &'a str {
        self.between("OpId {", "}")
    }
}

/// Returns the records of a kind whose text contains `part`.
pub(super) fn events<'a>(run: &'a Run, kind: &str, part: &str) -> Vec<Event<'a>> {
    let event = |(index, record): (usize, &'a Record<Text>)| match (kind, &record.what) {
        ("request", What::Request { request: text, .. })
        | ("send", What::Send { packet: text, .. })
        | ("receive", What::Receive { packet: text, .. })
        | ("deliver", What::Deliver { indication: text })
            if text.contains(part) =>
        {
            Some(Event { index, node: record.node, text })
        }
        _ => None,
    };
    run.iter().enumerate().filter_map(event).collect()
}

fn any_pair(left: &[Event], right: &[Event], holds: impl Fn(&Event, &Event) -> bool) -> bool {
    left.iter().any(|one| right.iter().any(|other| holds(one, other)))
}

fn last(run: &Run, node: NodeId, is: impl Fn(&What<Text>) -> bool) -> Option<usize> {
    run.iter().rposition(|it| it.node == node && is(&it.what))
}

pub(super) fn is_down(run: &Run, node: NodeId) -> bool {
    last(run, node, |it| matches!(it, What::Crash { .. }))
        > last(run, node, |it| *it == What::Recover)
}

fn is_paused(run: &Run, node: NodeId) -> bool {
    last(run, node, |it| *it == What::Pause)
        > last(run, node, |it| matches!(it, What::Resume | What::Crash { .. }))
}

fn is_cut(run: &Run, from: NodeId, to: NodeId) -> bool {
    last(run, from, |it| *it == What::Cut { to }) > last(run, from, |it| *it == What::Heal { to })
}

/// Whether a packet with this part has arrived over a link, or still can.
fn gets_through(run: &Run, link: (NodeId, NodeId), part: &str) -> bool {
    events(run, "send", part).iter().any(|sent| {
        let What::Send { id, .. } = run[sent.index].what else { return false };
        let is_copy = |it: distsys::sim::PacketId| {
            (it.from, it.to, it.ordinal) == (id.from, id.to, id.ordinal)
        };
        let copies =
            run.iter().filter(|it| matches!(it.what, What::Duplicate { id } if is_copy(id)));
        let lost = run.iter().filter(|it| matches!(it.what, What::Lose { id, .. } if is_copy(id)));
        (id.from, id.to) == link && lost.count() <= copies.count()
    })
}

/// Returns the messages that a node has received or broadcast since its last crash, and has never delivered.
pub(super) fn undelivered(run: &Run, node: NodeId) -> BTreeSet<&str> {
    let crash = last(run, node, |it| matches!(it, What::Crash { .. }));
    let known = [events(run, "receive", "\""), events(run, "request", "Broadcast")].concat();
    let delivered = events(run, "deliver", "");
    let known =
        known.iter().filter(|it| it.node == node && Some(it.index) > crash).map(Event::word);
    known.filter(|word| !delivered.iter().any(|it| it.node == node && it.word() == *word)).collect()
}

fn buffers(run: &Run, messages: usize) -> bool {
    events(run, "receive", "\"").iter().any(|it| {
        let end = run
            .iter()
            .rposition(|effect| effect.cause == Some(it.index as u64) && effect.is_effect());
        undelivered(&run[..=end.unwrap_or(it.index)], it.node).len() >= messages
    })
}

/// Whether a run meets a goal. `messages` is the parameter of that name.
pub(super) fn meets(goal: &str, run: &Run, messages: u64) -> bool {
    let told = |part| events(run, "deliver", part);
    let is_alone = || told("Attack").len() == 1 && told("Retreat").len() == 1;
    match goal {
        "fifo-held-back" | "causal-held-back" => buffers(run, 1),
        "fifo-last-first" => buffers(run, 2),
        "link-twice" => arrives_twice(run),
        "detector-wrong" => told("Suspect")
            .iter()
            .any(|it| !is_down(&run[..it.index], it.between("(", ")").parse().expect("a node"))),
        "generals-alone" => is_alone(),
        "generals-more-messages" => is_alone() && messages >= 5,
        "lamport-jump" => told("").iter().any(|it| rise(run, it, "time: ") >= 4),
        "vector-through-another" | "before-through-another" => {
            told("from: B").iter().any(|it| it.node == C && rise(run, it, "[") > 0)
        }
        "total-not-by-time" => overtakes(run),
        "reliable-survives" => any_pair(&events(run, "request", ""), &told(""), |sent, got| {
            let is_orphan = sent.word() == got.word() && is_down(run, sent.node);
            is_orphan
                && sent.node != got.node
                && !gets_through(run, (sent.node, got.node), sent.word())
        }),
        "quorum-one-down" => told("Done")
            .iter()
            .any(|it| [A, B, C].iter().any(|node| is_down(&run[..it.index], *node))),
        "quorum-stale-answer" => told("client: 100").iter().any(|it| answers_differ(run, it)),
        "raft-second-term" | "raft-two-leaders" | "raft-overwritten" => of_raft(goal, run),
        "commit-in-doubt" => told("Ready").iter().any(|it| is_blocked(run, it)),
        "commit-aborts" => told("Abort").iter().any(|it| {
            let votes = events(run, "deliver", &format!("Ready({})", it.between("(", ",")));
            it.node == B && votes.iter().map(|it| it.node).collect::<BTreeSet<_>>().len() == 2
        }),
        "map-split" => merges(run, "\"title\""),
        "text-apart" => !is_cut(run, A, B) && merges(&run[latest_cut(run)..], ""),
        "transformation-shifted" => shifts(run),
        "wait-wrong-clock" => is_stamped_too_early(run),
        _ => panic!("{goal} has no oracle"),
    }
}

fn arrives_twice(run: &Run) -> bool {
    let ordinal = |it: &Event| match run[it.index].what {
        What::Receive { id, .. } => id.ordinal,
        _ => unreachable!(),
    };
    let all = events(run, "receive", "\"");
    any_pair(&all, &all, |a, b| a.word() == b.word() && ordinal(a) != ordinal(b))
}

/// Returns by how much an event raises a number of its node's timestamp.
fn rise(run: &Run, event: &Event, after: &str) -> u64 {
    let before =
        events(&run[..event.index], "deliver", "").into_iter().rfind(|it| it.node == event.node);
    event.number(after) - before.map_or(0, |it| it.number(after))
}

/// Whether some node's deliveries are no prefix of the broadcasts.
fn overtakes(run: &Run) -> bool {
    let asked: Vec<_> = events(run, "request", "").iter().map(Event::word).collect();
    [A, B, C].iter().any(|node| {
        let there = events(run, "deliver", "").into_iter().filter(|it| it.node == *node);
        !asked.starts_with(&there.map(|it| it.word()).collect::<Vec<_>>())
    })
}

fn answers_differ(run: &Run, result: &Event) -> bool {
    let all = events(&run[..result.index], "receive", &format!("Answer(OpId {{{}", result.op()));
    any_pair(&all, &all, |a, b| a.text != b.text)
}

fn of_raft(goal: &str, run: &Run) -> bool {
    let (mut ever, mut now, mut were_two, mut truncates) =
        (BTreeSet::new(), BTreeSet::new(), false, false);
    for record in run {
        match &record.what {
            What::Facts { facts } if facts.iter().any(distsys::facts::Fact::is_leader) => {
                now.insert(record.node);
            }
            What::Facts { .. } | What::Crash { .. } => _ = now.remove(&record.node),
            What::Store { changes } => truncates |= changes.concat().contains("Truncate"),
            _ => {}
        }
        ever.extend(now.iter().copied());
        were_two |= now.len() > 1;
    }
    match goal {
        "raft-second-term" => ever.len() > 1,
        "raft-two-leaders" => were_two,
        _ => truncates,
    }
}

fn is_blocked(run: &Run, ready: &Event) -> bool {
    let (node, tx) = (ready.node, ready.between("(", ")"));
    let knows = events(run, "deliver", &format!("Ended({tx},")).iter().any(|it| it.node == node);
    let is_silent = is_down(run, B) || is_paused(run, B) || is_cut(run, B, node);
    let is_told = gets_through(run, (B, node), &format!("Decision({tx},"));
    !knows && !is_down(run, node) && (is_paused(run, node) || is_silent && !is_told)
}

fn latest_cut(run: &Run) -> usize {
    last(run, A, |it| matches!(it, What::Cut { .. })).unwrap_or(0)
}

/// Whether A and B both write during one cut, and show the same at some time after its end.
fn merges(run: &Run, key: &str) -> bool {
    let (writes, shown) = (events(run, "request", key), events(run, "deliver", key));
    let shows =
        |node, end| shown.iter().rfind(|it| it.node == node && it.index < end).map(|it| it.text);
    any_pair(&writes, &writes, |a, b| {
        let healed = (a.index..=run.len()).find(|end| !is_cut(&run[..*end], A, B));
        a.node != b.node
            && healed.is_some_and(|healed| {
                (a.index..healed).contains(&b.index)
                    && (healed..=run.len()).any(|end| shows(A, end) == shows(B, end))
            })
    })
}

/// Whether a letter first appears at another index than it was typed at. No letter may be typed twice.
fn shifts(run: &Run) -> bool {
    let shown = events(run, "deliver", "");
    events(run, "request", "Insert").iter().any(|typed| {
        let letter = typed.between("'", "'");
        let landed = shown.iter().find(|it| it.node != typed.node && it.word().contains(letter));
        landed.is_some_and(|it| {
            it.index > latest_cut(run)
                && it.word().find(letter) != Some(typed.number("index: ") as usize)
        })
    })
}

fn is_stamped_too_early(run: &Run) -> bool {
    any_pair(
        &events(run, "deliver", "Committed"),
        &events(run, "deliver", "at: "),
        |first, second| {
            let begins_later = !events(&run[first.index..], "request", second.op()).is_empty();
            begins_later && second.number("at: ") < first.number("at: ")
        },
    )
}
