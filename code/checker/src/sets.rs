//! Sets and broadcasts: an element that was added must be in the last read, or in all reads from some moment on.
//!
//! The rules are those of Jepsen's checkers `set` and `set-full`. The only difference is that a read of an element that
//! was never added is always wrong here.

use crate::options::{Consistency, Model, Options};
use crate::{Judgement, some_of};
use histories::formats::{Clients, Completion, Datum, Event, FormatError, Log, Pair};
use histories::numbers::Numbered;
use std::collections::{BTreeMap, BTreeSet};

/// Element that a client tried to add.
struct Element {
    /// Line of the first attempt, and its position among all events.
    line: u64,
    invoked: u64,
    /// Position from which the element was known to be in the set: the end of the attempt, or of the first read that
    /// saw it.
    known: Option<u64>,
    /// Whether an attempt succeeded.
    is_acknowledged: bool,
    /// Positions where the last read began that saw the element, and the last that did not.
    present: Option<u64>,
    absent: Option<u64>,
}

/// A read that returned.
struct Read {
    line: u64,
    invoked: u64,
    returned: u64,
    elements: BTreeSet<u32>,
}

/// History of one set.
#[derive(Default)]
struct History {
    elements: BTreeMap<u32, Element>,
    reads: Vec<Read>,
}

/// Checks the history of a set, or of a set for each key.
pub(crate) fn judge(
    log: &Log,
    clients: &Clients,
    options: &Options,
) -> Result<Judgement, FormatError> {
    let mut names = Numbered::with_room_for(0);
    let sets = histories_of(&log.pairs_of(clients)?, &mut names, options.model)?;
    let mut told = Findings { names: &names, lines: Vec::new(), read: 0, stable: 0, added: 0 };
    for (key, set) in sets {
        let of = key.map(|key| format!(" (key {key})")).unwrap_or_default();
        told.added += set.elements.len();
        match options.model {
            Model::Set => told.last_read(&of, set),
            _ => told.all_reads(&of, set, options.consistency == Consistency::Linearizable),
        }
    }
    Ok(told.judgement(options.model))
}

type Sets<'a> = BTreeMap<Option<&'a Datum>, History>;

/// Returns the histories of the sets by key. If there are keys, a read returns a key and a list.
fn histories_of<'a>(
    pairs: &[Pair<'a>],
    names: &mut Numbered<&'a Datum>,
    model: Model,
) -> Result<Sets<'a>, FormatError> {
    let keyed = |value: &'a Datum| match value.pair() {
        Some((Datum::List(_) | Datum::Set(_), _)) | None => None,
        Some((key, inner @ (Datum::List(_) | Datum::Set(_) | Datum::Nil))) => Some((key, inner)),
        Some(_) => None,
    };
    let has_keys = pairs.iter().any(|pair| match pair.completion {
        Completion::Ok(event, _) => event.f == "read" && keyed(&event.value).is_some(),
        _ => false,
    });
    let mut sets: Sets = BTreeMap::new();
    for pair in pairs {
        let invoke = pair.invoke;
        let split = |value: &'a Datum| match value.pair() {
            _ if invoke.key.is_some() => (invoke.key.as_ref(), value),
            Some((key, value)) if has_keys => (Some(key), value),
            _ => (None, value),
        };
        match invoke.f.to_ascii_lowercase().as_str() {
            "add" | "broadcast" => {
                let (key, value) = split(&invoke.value);
                let element = names.number(value).0;
                sets.entry(key).or_default().add(element, pair);
            }
            "read" => {
                let Completion::Ok(event, returned) = pair.completion else { continue };
                let (key, value) = split(&event.value);
                let elements = elements(value, event.line, names)?;
                let (line, invoked) = (event.line, pair.invoked);
                sets.entry(key).or_default().reads.push(Read { line, invoked, returned, elements });
            }
            // Maelstrom first tells the nodes their neighbours.
            "topology" => {}
            _ => return Err(unknown(model, invoke)),
        }
    }
    Ok(sets)
}

fn unknown(model: Model, Event { f, line, .. }: &Event) -> FormatError {
    let has = if model == Model::Broadcast { "broadcast" } else { "add" };
    let reason = format!("{model} has no operation {f}, only {has} and read: is it another model?");
    FormatError::new(*line, reason)
}

/// Returns the elements in the result of a read.
fn elements<'a>(
    value: &'a Datum,
    line: u64,
    names: &mut Numbered<&'a Datum>,
) -> Result<BTreeSet<u32>, FormatError> {
    match value {
        Datum::List(content) | Datum::Set(content) => {
            Ok(content.iter().map(|element| names.number(element).0).collect())
        }
        other => {
            let what = other.shown();
            let reason = format!("a read of a set gives a list or a set, not {what}");
            Err(FormatError::new(line, reason))
        }
    }
}

impl History {
    fn add(&mut self, element: u32, pair: &Pair) {
        let returned = match pair.completion {
            Completion::Ok(_, returned) => Some(returned),
            _ => None,
        };
        let element = self.elements.entry(element).or_insert(Element {
            line: pair.invoke.line,
            invoked: pair.invoked,
            known: None,
            is_acknowledged: false,
            present: None,
            absent: None,
        });
        element.is_acknowledged |= returned.is_some();
        element.known = [element.known, returned].into_iter().flatten().min();
    }

    /// Finds for each element the last read that saw it, and the last that did not. If a later read missed an element,
    /// it does not matter whether earlier ones did; so each element is examined once for each read that contains it.
    fn sort_reads(&mut self) {
        self.reads.sort_by_key(|read| std::cmp::Reverse(read.invoked));
        for read in &self.reads {
            for element in &read.elements {
                let Some(element) = self.elements.get_mut(element) else { continue };
                element.present = element.present.max(Some(read.invoked));
                element.known = [element.known, Some(read.returned)].into_iter().flatten().min();
            }
        }
        let mut seen_so_far: BTreeSet<u32> = self.elements.keys().copied().collect();
        for read in &self.reads {
            let missed: Vec<u32> = seen_so_far.difference(&read.elements).copied().collect();
            for number in missed {
                seen_so_far.remove(&number);
                let Some(element) = self.elements.get_mut(&number) else { continue };
                // A read that began before the element was added proves nothing.
                element.absent = Some(read.invoked).filter(|read| *read > element.invoked);
            }
        }
    }
}

/// Mistakes in the history, and counts for the result.
struct Findings<'a> {
    names: &'a Numbered<&'a Datum>,
    lines: Vec<String>,
    /// Number of reads.
    read: usize,
    /// Number of elements that were in the set in the end.
    stable: usize,
    added: usize,
}

impl Findings<'_> {
    fn say(&mut self, what: &str, of: &str, elements: &[(u32, u64)]) {
        if !elements.is_empty() {
            let name = |(element, line): &(u32, u64)| {
                format!("{} (line {line})", self.names.value(*element))
            };
            let all = some_of(elements.iter().map(name), elements.len());
            self.lines.push(format!("{what}{of}: {all}"));
        }
    }

    /// Reports the elements that were never added, each with the first read that saw it.
    fn unexpected(&mut self, of: &str, set: &History, reads: &[Read]) {
        let mut unexpected = BTreeMap::new();
        for read in reads {
            for element in read.elements.iter().filter(|it| !set.elements.contains_key(it)) {
                let first = unexpected.entry(*element).or_insert(read.line);
                *first = read.line.min(*first);
            }
        }
        let unexpected: Vec<_> = unexpected.into_iter().collect();
        self.say("read, but added by nobody", of, &unexpected);
    }

    /// Checks that the last read saw all acknowledged elements.
    fn last_read(&mut self, of: &str, mut set: History) {
        set.reads.sort_by_key(|read| read.returned);
        let Some(last) = set.reads.pop() else { return };
        self.read += 1;
        self.stable += last.elements.iter().filter(|it| set.elements.contains_key(it)).count();
        let lost = set
            .elements
            .iter()
            .filter(|(element, add)| add.is_acknowledged && !last.elements.contains(element));
        let lost: Vec<_> = lost.map(|(element, add)| (*element, add.line)).collect();
        self.say(&format!("lost: added, but not in the last read (line {})", last.line), of, &lost);
        self.unexpected(of, &set, &[last]);
    }

    /// Checks that all elements known to be in the set stayed there and, if the set must be linearizable, that later
    /// reads saw them at once.
    fn all_reads(&mut self, of: &str, mut set: History, is_linearizable: bool) {
        set.sort_reads();
        self.read += set.reads.len();
        let all = || set.elements.iter();
        let missed =
            |it: &Element| it.absent.is_some_and(|absent| it.known.is_some_and(|at| at < absent));
        let is_lost = |it: &Element| missed(it) && it.present < it.absent;
        self.stable +=
            all().filter(|(_, it)| it.present.is_some() && it.present > it.absent).count();
        let place = |(element, it): (&u32, &Element)| (*element, it.line);
        let lost: Vec<_> = all().filter(|(_, it)| is_lost(it)).map(place).collect();
        let stale = all().filter(|(_, it)| is_linearizable && missed(it) && !is_lost(it));
        let stale: Vec<_> = stale.map(place).collect();
        self.say("lost: known to be there, but missing in later reads", of, &lost);
        self.say("stale: known to be there, but missing in a read that began later", of, &stale);
        let reads = std::mem::take(&mut set.reads);
        self.unexpected(of, &set, &reads);
    }

    fn judgement(self, model: Model) -> Judgement {
        let (added, stable) = (self.added, self.stable);
        if !self.lines.is_empty() {
            let lines: String = self.lines.iter().map(|line| format!("  {line}\n")).collect();
            return Judgement::of(
                format!("not kept: of {added} elements some are not as they should be\n{lines}"),
                false,
            );
        }
        if self.read == 0 {
            return Judgement::undecided("no read succeeded, so nothing was tested");
        }
        if stable == 0 && model != Model::Set {
            return Judgement::undecided("no element was ever read, so nothing was tested");
        }
        Judgement::of(
            format!(
                "kept: {stable} of {added} elements were there in the end, and none was lost\n"
            ),
            true,
        )
    }
}
