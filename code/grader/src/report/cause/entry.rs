//! Puts one event into words: what the builder's layer gets, the effects that it asks for, and the state that it changes.

use super::effect::Effect;
use super::history::{Event, History, Host};
use super::short::{WIDTH, cut, few, value};
use super::state::{self, Change};
use super::survey::{Survey, is_indication, is_of_a_lower_layer};
use crate::solution::lines::{Origin, with_origins};
use distsys::draw::story::Times;
use distsys::lines::Noted;
use distsys::node::{MILLIS, NodeId};
use distsys::sim::printed::{Printed, satisfies};
use distsys::sim::trace::{Record, Undone, What};
use std::collections::{BTreeMap, BTreeSet};

/// An event or a fault, in words.
#[derive(Clone)]
pub(super) struct Entry {
    pub(super) record: usize,
    /// The index of the event; `None` for a fault.
    pub(super) event: Option<usize>,
    pub(super) node: NodeId,
    pub(super) time: String,
    /// What happens, without its time.
    pub(super) head: String,
    pub(super) effects: Vec<Effect>,
    pub(super) changes: Vec<Change>,
    /// A sentence about a crash within the event.
    pub(super) crash: Option<String>,
    pub(super) is_recovery: bool,
    pub(super) panics: bool,
    /// Whether it receives a duplicate or an overtaken packet.
    pub(super) is_out_of_order: bool,
    /// Whether events like it go on until the end of the run.
    pub(super) is_endless: bool,
    /// The reason why the screen must have it.
    pub(super) focus: Option<Focus>,
    /// The timer that expires in it.
    pub(super) timer: Option<String>,
    /// Whether it causes an entry in focus, so that the screen must have it too.
    pub(super) is_origin: bool,
    /// The indexes of the effects with which it does so.
    pub(super) causes: Vec<usize>,
}

/// The part that an event plays in a violation. Only the first is known to be wrong.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Focus {
    /// It breaks a safety guarantee.
    Breaks,
    /// The violation cites one of its results, too.
    Conflicts,
    /// Nothing of note happens after it.
    Last,
}

impl Entry {
    /// Returns whether it is an event that has no effect and changes nothing.
    pub(super) fn does_nothing(&self) -> bool {
        self.event.is_some() && !self.is_recovery && !self.panics && self.rows().is_empty()
    }

    /// Returns its changes, except those from one reading of a clock to another, which most events of some nodes have.
    pub(super) fn news(&self) -> impl Iterator<Item = &Change> {
        let is_time = |value: &str| value.parse::<u64>().is_ok_and(|it| it >= 100 * MILLIS);
        self.changes.iter().filter(move |it| !is_time(&it.old) || !is_time(&it.new))
    }

    /// Returns a row for each effect and change, and for a crash.
    pub(super) fn rows(&self) -> Vec<String> {
        let changes = few(self.changes.iter().map(ToString::to_string).collect(), 100, "changes");
        [
            few(self.effects.iter().map(ToString::to_string).collect(), 100, "effects"),
            changes,
            Vec::from_iter(self.crash.clone()),
        ]
        .concat()
    }
}

/// Describes the events of one run.
pub(super) struct Narrator<'a> {
    history: &'a History,
    survey: &'a Survey,
    /// The sentences of the picture's transcript by their records, without their times.
    pub(super) sentences: BTreeMap<usize, String>,
    pub(super) times: Times,
    /// The records in which packets are sent that are lost, and of which no copy arrives.
    lost: BTreeSet<usize>,
    /// The records in which a packet arrives that has arrived before.
    repeats: BTreeSet<usize>,
    /// The records in which a packet arrives after one that was sent later.
    overtaken: BTreeSet<usize>,
}

impl<'a> Narrator<'a> {
    pub(super) fn new(
        history: &'a History,
        survey: &'a Survey,
        sentences: BTreeMap<usize, String>,
        times: Times,
    ) -> Self {
        let (mut lost, mut arrived, mut repeats) =
            (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        let (mut newest, mut overtaken) = (BTreeMap::new(), BTreeSet::new());
        for (index, record) in history.trace.records.iter().enumerate() {
            match (&record.what, history.sending(index)) {
                (What::Lose { .. }, Some(sent)) => _ = lost.insert(sent),
                (What::Receive { .. }, Some(sent)) if !arrived.insert(sent) => {
                    repeats.insert(index);
                }
                (What::Receive { id, .. }, Some(sent)) => {
                    let newest = newest.entry((id.from, id.to)).or_insert(sent);
                    overtaken.extend((sent < *newest).then_some(index));
                    *newest = sent.max(*newest);
                }
                _ => {}
            }
        }
        let lost = &lost - &arrived;
        Narrator { history, survey, sentences, times, lost, repeats, overtaken }
    }

    /// Returns an entry that has only a head.
    pub(super) fn plain(&self, record: usize, head: String) -> Entry {
        let Record { node, at, .. } = self.history.trace.records[record];
        Entry {
            record,
            event: None,
            node,
            time: self.times.ms(at),
            head,
            effects: Vec::new(),
            changes: Vec::new(),
            crash: None,
            is_recovery: matches!(self.history.what(record), What::Recover),
            is_out_of_order: self.repeats.contains(&record) || self.overtaken.contains(&record),
            panics: false,
            is_endless: false,
            focus: None,
            timer: match self.history.what(record) {
                What::Timeout { timer, .. } => Some(value(&format!("{timer:?}"))),
                _ => None,
            },
            is_origin: false,
            causes: Vec::new(),
        }
    }

    /// Replays the event with this index at its host, and describes it.
    pub(super) fn entry(&self, index: usize, host: &mut Host) -> Entry {
        let (event, before, mut returns) =
            (&self.history.events[index], self.survey.state(host), true);
        let notes =
            with_origins(self.survey.own, || returns = self.history.replay(event, host).is_ok());
        let recovers = matches!(self.history.what(event.record), What::Recover);
        // A recovery that fails leaves no node.
        let after = if recovers && !returns { before.clone() } else { self.survey.state(host) };
        let heard = notes.iter().map(|(note, _)| note);
        let heard = heard.filter(|it| Some(it.layer) == self.survey.below && is_indication(it));
        Entry {
            event: Some(index),
            effects: self.effects(event, &notes),
            changes: state::changes(&before, &after),
            crash: self.history.results(event).find_map(|what| match what {
                What::Crash { undone, .. } => {
                    Some(format!("{} {}", self.history.name(event.node), crash(undone)))
                }
                _ => None,
            }),
            panics: !returns,
            ..self.plain(event.record, self.head(event, &heard.map(receipt).collect::<Vec<_>>()))
        }
    }

    /// `heard` describes the indications of the layer below.
    fn head(&self, event: &Event, heard: &[String]) -> String {
        let (node, heard) = (self.history.name(event.node), heard.join(", then "));
        let head = match self.history.what(event.record) {
            What::Start => format!("{node} starts"),
            What::Recover => format!("{node} recovers, and loses its timers"),
            What::Request { request, .. } => {
                let sentence = self.sentences.get(&event.record).cloned();
                sentence.unwrap_or_else(|| format!("{node} is asked for {request:?}"))
            }
            What::Timeout { timer, .. }
                if heard.is_empty() || !satisfies(&format!("{timer:?}"), is_of_a_lower_layer) =>
            {
                format!("{node}'s timer {} expires", value(&format!("{timer:?}")))
            }
            _ if !heard.is_empty() => return format!("{node} receives {}", cut(&heard, 3 * WIDTH)),
            What::Receive { id, packet } => {
                let sent = self.history.sending(event.record).unwrap_or(event.record);
                let sent = self.times.ms(self.history.trace.records[sent].at);
                let again = if self.repeats.contains(&event.record) { " again" } else { "" };
                let packet = value(&format!("{packet:?}"));
                let from = self.history.name(id.from);
                format!("{node} receives {packet} from {from}{again}, sent at {sent}")
            }
            _ => String::new(),
        };
        if heard.is_empty() { head } else { format!("{head}, and then receives {heard}") }
    }

    /// Describes the effects of the builder's layer. Copies of a packet with the same fate share a row.
    fn effects(&self, event: &Event, notes: &[(Noted, Option<Origin>)]) -> Vec<Effect> {
        let is_send = |record: &&usize| matches!(self.history.what(**record), What::Send { .. });
        // Above another layer, the packets on the network are not the builder's.
        let mut sends =
            event.results.iter().filter(|it| self.survey.below.is_none() && is_send(it));
        let mut rows: Vec<Effect> = Vec::new();
        for (note, origin) in notes {
            let Some(origin) = origin else { continue };
            let mut effect = Effect::of(note, origin, self.survey.own != Some(note.layer));
            for receiver in &mut effect.receivers {
                if let Ok(node) = receiver.parse() {
                    *receiver = self.history.name(node);
                }
            }
            if !effect.is_inner && !effect.receivers.is_empty() {
                effect.is_lost = sends.next().is_some_and(|record| self.lost.contains(record));
            }
            match rows.last_mut() {
                Some(last) if effect.is_copy_of(last) => last.receivers.extend(effect.receivers),
                _ => rows.push(effect),
            }
        }
        rows
    }
}

/// Describes an indication of the layer below.
fn receipt(note: &Noted) -> String {
    let printed = Printed::parse(&note.effect).ok();
    let Some(content) = printed.as_ref().and_then(|it| it.part(0)) else {
        return cut(&note.effect, WIDTH);
    };
    match (content.name(), content.field("msg"), content.field("from")) {
        ("Deliver", Some(msg), Some(from)) => format!("{} from {}", value(msg.text()), from.text()),
        _ => value(content.text()),
    }
}

fn crash(undone: &[Undone]) -> String {
    let names = undone.iter().map(|effect| match effect {
        Undone::Send => "send",
        Undone::Deliver => "indicate",
        Undone::Store => "store",
        Undone::TornStore => "the rest of a store",
        Undone::SetTimer => "set timer",
        Undone::CancelTimer => "cancel timer",
    });
    match undone {
        [] => "crashes after the last effect".to_string(),
        _ => format!("crashes before the last effects: {}", names.collect::<Vec<_>>().join(", ")),
    }
}
