//! Reads the listing of a report, and compares each row with the trace, the nodes' states and the source.

use super::{Checked, require};
use distsys::draw::story::Times;
use distsys::scenarios::{AnyWorld, Run, Scenario};
use distsys::sim::Move;
use distsys::sim::trace::{Record, Text, Trace, What};

/// The first word of an effect, and the methods with which a line can ask for it.
const METHODS: [(&str, &[&str]); 7] = [
    ("send", &["send(", "request("]),
    ("broadcast", &["broadcast(", "request("]),
    ("request", &["request(", "send(", "broadcast("]),
    ("indicate", &["indicate(", "deliver("]),
    ("store", &["store("]),
    ("set", &["set_timer("]),
    ("cancel", &["cancel_timer("]),
];

struct Checker<'a> {
    records: &'a [Record<Text>],
    times: Times,
    source: Vec<&'a str>,
    /// Whether the builder's layer is above others, so that the trace has other values than the report.
    is_stack: bool,
}

fn state(world: &mut dyn AnyWorld, record: &Record<Text>) -> Option<String> {
    world.simulator().unwrap().node(record.node).map(|node| format!("{node:?}"))
}

pub(super) fn is_stack(scenario: &Scenario, run: &Run) -> bool {
    let mut world = scenario.open(run).unwrap();
    format!("{:?}", world.simulator().unwrap().node_as_built(distsys::layer::names::A))
        .contains("Stack {")
}

/// Returns the beginning of a value that a report may have cut.
fn front(value: &str) -> &str {
    value.split('…').next().unwrap().trim_end()
}

/// Returns a change without its path, which may have colons within brackets.
fn without_path(row: &str) -> &str {
    let is_outside =
        |at: &usize| row[..*at].matches('[').count() == row[..*at].matches(']').count();
    row.match_indices(": ").map(|it| it.0).find(is_outside).map_or("", |at| &row[at + 2..])
}

/// Checks all rows of a report, and returns the records that they are about.
pub(super) fn check(
    (scenario, run): (&Scenario, &Run),
    trace: &Trace<Text>,
    source: &str,
    cause: &grader::Cause,
) -> Result<Vec<usize>, String> {
    let (times, source) = (Times::of(trace), source.lines().collect());
    let checker =
        Checker { records: &trace.records, times, source, is_stack: is_stack(scenario, run) };
    let mut entries: Vec<(&str, &str, Vec<&str>)> = Vec::new();
    for row in cause.listing.lines().map(str::trim_start) {
        match row.split_once(" ms  ").filter(|(time, _)| time.parse::<f64>().is_ok()) {
            Some((time, head)) => entries.push((time, head, Vec::new())),
            None => entries.last_mut().ok_or(row)?.2.push(row),
        }
    }
    let (mut listed, mut world) = (Vec::new(), scenario.open(run)?);
    let mut candidates = cause.records.iter().copied();
    for (time, head, rows) in entries {
        // Several events can have the same time and head, so each of them is tried.
        let mut error = format!("no such event at {time} ms: {head}");
        let found = candidates.find(|&index| {
            if times.number(trace.records[index].at) != time || !checker.is_head(index, head) {
                return false;
            }
            let mut state_after = |records| {
                while world.records() < records && world.play(Move::Next).is_ok() {}
                state(&mut *world, &trace.records[index])
            };
            let is_start = trace.records[index].what == What::Start;
            let states = [state_after(index).filter(|_| !is_start), state_after(index + 1)];
            checker.rows(index, &rows, &states).map_err(|it| error = it).is_ok()
        });
        listed.push(found.ok_or(error)?);
    }
    Ok(listed)
}

/// Returns whether each of these records is listed, if it is a request, a recovery, or a packet of the builder.
pub(super) fn has_all(
    (scenario, run): (&Scenario, &Run),
    trace: &Trace<Text>,
    listed: &[usize],
    mut records: impl Iterator<Item = usize>,
) -> bool {
    let is_stack = is_stack(scenario, run);
    let must_be_listed = |index: usize| match trace.records[index].what {
        What::Request { .. } | What::Recover => true,
        What::Receive { .. } => !is_stack,
        _ => false,
    };
    records.all(|index| listed.contains(&index) || !must_be_listed(index))
}

impl Checker<'_> {
    fn results(&self, event: usize) -> impl Iterator<Item = &What<Text>> + Clone {
        self.records.iter().filter(move |it| it.cause == Some(event as u64)).map(|it| &it.what)
    }

    fn is_head(&self, index: usize, head: &str) -> bool {
        let node = self.records[index].node;
        let says = |words: &str| head.starts_with(&format!("{node}{words}"));
        match &self.records[index].what {
            What::Start => says(" starts"),
            What::Recover => says(" recovers"),
            What::Request { .. } => says(" is asked ") || says(" gets the request "),
            What::Receive { .. } if self.is_stack => says(" receives "),
            What::Timeout { timer, .. } if says(" receives ") => timer.contains("Second("),
            What::Receive { id, packet } => {
                let is_same = |it: &distsys::sim::PacketId| {
                    (it.from, it.to, it.ordinal) == (id.from, id.to, id.ordinal)
                };
                let earlier = || self.records[..index].iter();
                let sent =
                    earlier().find(|it| matches!(&it.what, What::Send { id, .. } if is_same(id)));
                let again =
                    earlier().any(|it| matches!(&it.what, What::Receive { id, .. } if is_same(id)));
                let (again, sent) =
                    (if again { " again" } else { "" }, self.times.ms(sent.unwrap().at));
                let value = head.strip_suffix(&format!(" from {}{again}, sent at {sent}", id.from));
                let value = value.and_then(|it| it.strip_prefix(&format!("{node} receives ")));
                value.is_some_and(|value| packet.contains(front(value)))
            }
            What::Timeout { timer, .. } => {
                let name =
                    head.split_once(" expires").and_then(|(it, _)| it.split_once("'s timer "));
                says("'s") && name.is_some_and(|(_, name)| timer.contains(front(name)))
            }
            What::Crash { .. } => says(" crashes"),
            What::Cut { to } => {
                head.starts_with("links are cut") && head.ends_with(&format!("{node}→{to}"))
            }
            What::Heal { to } => {
                head.starts_with("links are healed") && head.ends_with(&format!("{node}→{to}"))
            }
            What::Pause => says(" pauses"),
            What::Resume => says(" resumes"),
            What::Slow { .. } => says(" slows down") || says(" is back to normal"),
            What::Clock { .. } => head.starts_with(&format!("the clock at {node}")),
            _ => false,
        }
    }

    /// `states` are those of the node before and after the event, unless it is down.
    fn rows(&self, event: usize, rows: &[&str], states: &[Option<String>; 2]) -> Checked {
        let undone = self.results(event).find_map(|what| match what {
            What::Crash { undone, .. } => Some(undone.len()),
            _ => None,
        });
        require(undone.is_none() || rows.iter().any(|it| it.contains(" crashes ")), "no crash")?;
        for row in rows.iter().filter(|row| !row.starts_with('…')) {
            let is_true = if let Some((_, effect)) = row.split_once(".rs:") {
                self.is_effect(event, effect, undone.is_some_and(|it| it > 0))
            } else if let Some((_, when)) = row.split_once(" crashes ") {
                undone == Some(when.split_once(": ").map_or(0, |(_, it)| it.split(", ").count()))
            } else {
                let values = without_path(row).split_once(" → ");
                let is_in = |value: &str, state: &Option<String>| {
                    // Without the parts of a list that have not changed.
                    let part =
                        value.split('…').nth(if value[1..].starts_with('…') { 2 } else { 0 });
                    let part = part.unwrap_or("").trim_matches([',', ' ']);
                    value == "absent" || state.as_ref().is_none_or(|state| state.contains(part))
                };
                values.is_some_and(|(old, new)| is_in(old, &states[0]) && is_in(new, &states[1]))
            };
            require(is_true, row)?;
        }
        let is_shortened = rows.iter().any(|row| row.starts_with('…'));
        for what in self.results(event).filter(|_| !self.is_stack && !is_shortened) {
            let word = match what {
                What::Send { .. } => " send ",
                What::Deliver { .. } => ": indicate ",
                What::Store { .. } => ": store ",
                _ => continue,
            };
            require(rows.iter().any(|row| row.contains(word)), &format!("there is no{word}"))?;
        }
        Ok(())
    }

    /// Checks a row such as `84: (lost) send Ping to A, B  (called from line 7)`.
    fn is_effect(&self, event: usize, row: &str, is_cut_short: bool) -> bool {
        let (row, caller) = row.split_once("  (called from line ").unwrap_or((row, "1)"));
        let (line, effect) = row.split_once(": ").unwrap();
        let inner = effect.strip_prefix("(inner layer) ");
        let lost = effect.strip_prefix("(lost) ");
        let (word, value) = inner.or(lost).unwrap_or(effect).split_once(' ').unwrap();
        let text_of = |line: &str| self.source.get(line.parse::<usize>().ok()? - 1).copied();
        let methods = METHODS.iter().find(|it| it.0 == word).unwrap().1;
        let asks = text_of(line).is_some_and(|text| methods.iter().any(|it| text.contains(it)));
        let calls = caller == "1)"
            || text_of(caller.trim_end_matches(')')).is_some_and(|it| it.contains('('));
        let has_panicked = event + 1 == self.records.len();
        (self.source.is_empty() || asks && calls)
            && (self.is_stack
                || inner.is_some()
                || is_cut_short
                || has_panicked
                || self.is_recorded(event, word, value, lost.is_some()))
    }

    fn is_recorded(&self, event: usize, word: &str, value: &str, says_lost: bool) -> bool {
        let has = |is_it: &dyn Fn(&What<Text>) -> bool| self.results(event).any(is_it);
        if let Some((packet, receivers)) = value.rsplit_once(" to ").filter(|_| word == "send") {
            return receivers.split(", ").all(|receiver| {
                has(&|what| {
                    let What::Send { id, packet: sent } = what else { return false };
                    let is_lost = |it: &Record<Text>| matches!(it.what, What::Lose { id: lost, .. } if (lost.from, lost.to, lost.ordinal) == (id.from, id.to, id.ordinal));
                    sent.contains(front(packet))
                        && receiver.starts_with(&id.to.to_string())
                        && (!says_lost || self.records.iter().any(is_lost))
                })
            });
        }
        let timer = value.trim_start_matches("timer ").split(" to ").next().unwrap();
        has(&|what| match (word, what) {
            ("indicate", What::Deliver { indication }) => indication.contains(front(value)),
            ("store", What::Store { changes }) => {
                changes.iter().any(|it| it.contains(front(value)))
            }
            ("set", What::SetTimer { timer: name, .. })
            | ("cancel", What::CancelTimer { timer: name }) => name.contains(front(timer)),
            _ => false,
        })
    }
}
