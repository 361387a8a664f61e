//! Causality and logical clocks, sections 3.3 and 4.1.

use super::cones::light_cones;
use super::{CourseRun, Played, arrivals, scripted};
use algorithms::clock::logical::{ClockRequest, Timestamps};
use algorithms::clock::{Lamport, Vector, VectorTime, Wall};
use algorithms::link::Direct;
use contract::layer::names::{A, B, C};
use contract::layer::{Layer, MILLIS, NodeId, SECONDS, Service, Time, Value};
use contract::service::{ReliableLink, SendTo};
use figures::Style;
use figures::label::{label_by, short};
use properties::causality::Stamps;
use simulator::clock::{EPOCH, LocalClock};
use simulator::printed::{Form, Printed};
use simulator::{Node, Record, Script, Text, Trace, TraceOf, What, WorldOf};
use std::collections::BTreeMap;

pub(super) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R3.2",
        title: "a reply overtakes its question",
        caption: "A says \"the moon is made of cheese\" (m1), and B replies \"no, it isn't\" \
                  (m2). C sees the reply first, because m1 is delayed.",
        play: || Played::new(moon().text(), Style::default()),
    },
    CourseRun {
        id: "R3.3",
        title: "the same run with physical timestamps",
        caption: "B sends m2 after receiving m1, but B's clock is 20 ms behind A's, so m2 gets \
                  the earlier timestamp.",
        play: || {
            Played::new(
                without_requests(&dated_moon().text()),
                Style { label: wall_words, ..Style::default() },
            )
        },
    },
    CourseRun {
        id: "R3.4",
        title: "the happens-before relation",
        caption: "An event happens before every event that you can reach from it by following \
                  the lines downwards and the arrows forwards. No such path connects e with a, \
                  b, c or d.",
        play: || {
            Played::new(named(&events(false, Lamport::new()), &NAMES, |_| String::new()), bare())
        },
    },
    CourseRun {
        id: "R3.5",
        title: "light cones",
        caption: "The shaded cone below an event contains everything that its light can reach. \
                  Neither a nor b can influence the other, but both can influence c.",
        play: light_cones,
    },
    CourseRun {
        id: "R4.1",
        title: "Lamport timestamps",
        caption: "Each message carries the Lamport timestamp of its send event. B's counter is 0 \
                  when m1 arrives with 2, so c gets max(0, 2) + 1 = 3.",
        play: || {
            let text = |time: &u64| format!(" = {time}");
            Played::new(named(&events(true, Lamport::new()), &NAMES, text), stamped())
        },
    },
    CourseRun {
        id: "R4.2",
        title: "vector timestamps",
        caption: "Each vector counts the events at A, B and C in the event's causal history. \
                  Event f counts two events at A, although A sent nothing to C, because m2 \
                  carried this count from B.",
        play: || {
            let text = |time: &VectorTime| format!(" = {time}");
            Played::new(named(&events(true, Vector::new(3)), &NAMES, text), stamped())
        },
    },
];

/// Messages of the example: time in milliseconds, sender, receiver and content. m1 is A's statement
/// and m2 is B's answer.
const SAID: [(u64, NodeId, NodeId, &str); 4] =
    [(0, A, C, "m1"), (0, A, B, "m1"), (6, B, C, "m2"), (6, B, A, "m2")];

/// Returns the arrival times of these messages. The one from A to C is slow.
fn late() -> Script {
    arrivals(&[(A, C, 1, Some(25)), (A, B, 1, Some(4)), (B, C, 1, Some(12)), (B, A, 1, Some(13))])
}

/// Plays R3.2, without clocks.
pub fn moon() -> TraceOf<ReliableLink<&'static str>> {
    let requests = SAID.map(|(at, from, to, msg)| (at, from, SendTo { to, msg }));
    scripted(vec![Direct::new(); 3], late(), requests, 60)
}

/// Plays R3.3, in which each message has a timestamp with the time of day, about ten o'clock.
pub fn dated_moon() -> TraceOf<Timestamps<u64, &'static str>> {
    let mut world = WorldOf::new(0, vec![Wall::new(); 3]).with_script(late());
    let ten = (10 * 3_600 * SECONDS + 30 * MILLIS) as i64;
    for (node, behind) in [(A, 0), (B, 20 * MILLIS as i64), (C, 0)] {
        world.set_clock(node, LocalClock { offset: ten - behind, ..LocalClock::default() });
    }
    for (at, node, to, msg) in SAID {
        world.request_at(at * MILLIS, node, ClockRequest::Send { to, msg });
    }
    played(world)
}

/// Plays R3.4, R4.1 or R4.2: the events a to f, and g if `with_g` is set, with timestamps of this
/// clock.
pub fn events<T: Value, N>(with_g: bool, clock: N) -> TraceOf<Timestamps<T, &'static str>>
where
    N: Node + Layer<Implements = Timestamps<T, &'static str>>,
{
    let script = arrivals(&[(A, B, 1, Some(10)), (B, C, 1, Some(20))]);
    let mut requests = vec![
        (0, A, ClockRequest::Local),                     // a
        (2, C, ClockRequest::Local),                     // e
        (5, A, ClockRequest::Send { to: B, msg: "m1" }), // b; received: c
    ];
    requests.extend(with_g.then_some((15, A, ClockRequest::Local))); // g
    requests.push((15, B, ClockRequest::Send { to: C, msg: "m2" })); // d; received: f
    scripted(vec![clock; 3], script, requests, 60)
}

/// Names of the events of that run, in order for each node.
pub const NAMES: [&[&str]; 3] = [&["a", "b", "g"], &["c", "d"], &["e", "f"]];

/// Returns the names of the events of a run, in the order of [`Stamps`].
pub fn names<T: Value>(stamps: &Stamps<T>, names: &[&[&'static str]]) -> Vec<&'static str> {
    let mut so_far = vec![0; names.len()];
    let name = |node: NodeId| {
        let next = &mut so_far[node.0 as usize];
        *next += 1;
        names[node.0 as usize].get(*next - 1).copied().unwrap_or("?")
    };
    stamps.events.iter().map(|event| event.node).map(name).collect()
}

/// Plays the run to the end.
pub(super) fn played<S: Service>(mut world: WorldOf<S>) -> TraceOf<S> {
    let ended = world.run();
    assert!(ended.is_ok(), "a run of a few messages ends");
    world.trace()
}

/// Returns the run as text. Each event has its name and the text of `time` for its timestamp.
pub fn named<T: Value>(
    trace: &TraceOf<Timestamps<T, &'static str>>,
    all: &[&[&'static str]],
    time: impl Fn(&T) -> String,
) -> Trace<Text> {
    let stamps = Stamps::of(trace);
    let names = names(&stamps, all);
    let mut text = trace.text();
    for (record, Record { cause, what, .. }) in text.records.iter_mut().zip(&trace.records) {
        let event = stamps.records.iter().position(|&event| Some(event) == *cause);
        if let (Some(event), What::Deliver { indication }) = (event, what) {
            let told = format!("{}{}", names[event], time(&indication.time));
            record.what = What::Deliver { indication: told };
        }
    }
    without_requests(&text)
}

/// Removes the requests of the applications, whose effects are visible anyway.
pub(super) fn without_requests(trace: &Trace<Text>) -> Trace<Text> {
    let mut places = BTreeMap::new();
    let mut kept = Trace::new(trace.nodes);
    for (index, record) in (0..).zip(&trace.records) {
        if !matches!(record.what, What::Request { .. }) {
            places.insert(index, kept.records.len() as u64);
            let cause = record.cause.and_then(|cause| places.get(&cause)).copied();
            kept.records.push(Record { cause, ..record.clone() });
        }
    }
    kept
}

/// Options for drawing a run without timestamps.
fn bare() -> Style {
    Style { label: |text| short_label(text, false), ..Style::default() }
}

/// Options for drawing a run with the timestamps of the messages.
pub fn stamped() -> Style {
    Style { label: |text| short_label(text, true), ..Style::default() }
}

/// Returns the label of an event or message, with the timestamp if `stamped` is set.
pub(super) fn short_label(text: &str, stamped: bool) -> String {
    label_by(text, &|value| {
        let (time, msg) = timed(value)?;
        Some(if stamped { format!("({}, {})", angled(time), short(msg)) } else { short(msg) })
    })
}

/// Returns the timestamp and the message of a packet.
fn timed<'a, 'b>(packet: &'b Printed<'a>) -> Option<(&'b Printed<'a>, &'b Printed<'a>)> {
    match (packet.form(), packet.name(), packet.parts()) {
        (Form::Tuple, "", [time, msg]) => Some((time, msg)),
        _ => None,
    }
}

/// Writes a timestamp as the lectures do: a vector as `⟨1,0,2⟩`.
pub(super) fn angled(time: &Printed) -> String {
    let parts = time.parts().iter().map(Printed::text).collect::<Vec<_>>().join(",");
    match time.form() {
        Form::List => format!("⟨{parts}⟩"),
        Form::Tuple => format!("{}({parts})", time.name()),
        _ => time.text().to_string(),
    }
}

/// Returns the label of a message or an event, with the time of day.
fn wall_words(text: &str) -> String {
    label_by(text, &|value| match timed(value) {
        Some((time, msg)) => Some(format!("{} at {}", short(msg), time_of_day(time.number()?))),
        None => Some(time_of_day(value.find_struct("Stamped")?.field("time")?.number()?)),
    })
}

/// Formats the reading of a simulated time-of-day clock.
pub fn time_of_day(reading: Time) -> String {
    let ms = reading.saturating_sub(EPOCH) / MILLIS;
    let (s, ms) = (ms / 1_000, ms % 1_000);
    format!("{:02}:{:02}:{:02}.{ms:03}", s / 3_600, s / 60 % 60, s % 60)
}
