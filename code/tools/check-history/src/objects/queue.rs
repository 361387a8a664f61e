//! Linearizability of a queue without a search, if no value is enqueued twice.
//!
//! Elements leave in the order in which they enter, so it suffices to order *items*: the elements,
//! and the dequeues that found the queue empty. Each item takes effect as early as it can. An empty
//! dequeue comes as soon as it fits, because it delays nothing beyond a deadline. Otherwise, of the
//! elements that may be next, the one whose dequeue can be earliest comes next: moving it to the
//! front of any valid order keeps that order valid. So if no item fits, there is no order.
//!
//! **Source**: the kinds of anomalies are those of Henzinger, Sezgin and Vafeiadis,
//! "Aspect-oriented linearizability proofs" (2013).

use super::anomalies::{Anomalies, Kind};
use super::history::{Call, Group, NEVER, Op, Placed};
use super::tape::{Id, NIL};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

/// Returns an order of the operations, if one is found. Otherwise adds the anomalies that are found;
/// there is one unless a value is enqueued twice.
pub(super) fn decide(group: &Group, initial: &[Id], found: &mut Anomalies) -> Option<Vec<Placed>> {
    let before = found.total();
    let mut items = items(group, initial, found)?;
    take_unknown(&group.ops, &mut items);
    overtaken(&items, found);
    if found.total() > before {
        return None;
    }
    let stuck = match Schedule::of(&items).run() {
        Ok(order) => return Some(order),
        Err(stuck) => stuck,
    };
    let kind = if stuck.is_empty() { Kind::NotEmpty } else { Kind::NoOrder };
    found.add(kind, &[stuck.enqueue], stuck.dequeue?);
    None
}

/// First and last position at which an operation can take effect.
#[derive(Clone, Copy)]
struct Span {
    from: i64,
    to: i64,
}

const LATE: i64 = NEVER as i64;

impl Span {
    fn of(op: &Op) -> Self {
        Span { from: op.invoked.into(), to: op.returned.into() }
    }
}

/// An element, or a dequeue that found the queue empty and so enters and leaves at once.
struct Item<'a> {
    enters: Span,
    enqueue: Option<&'a Op>,
    dequeue: Option<&'a Op>,
}

impl Item<'_> {
    fn leaves(&self) -> Span {
        self.dequeue.map_or(Span { from: LATE, to: LATE }, Span::of)
    }

    fn is_empty(&self) -> bool {
        self.dequeue.is_some_and(|op| op.found() == Some(NIL))
    }

    /// Returns the call of the item's drain and the number of its step, if a drain took it.
    fn step(&self) -> Option<(u32, u32)> {
        let op = self.dequeue?;
        if let Call::Drain { step, .. } = op.call { Some((op.invoked, step)) } else { None }
    }
}

/// Returns the items, or `None` if a value is enqueued twice. Adds the dequeues that no enqueue
/// explains.
fn items<'a>(group: &'a Group, initial: &[Id], found: &mut Anomalies) -> Option<Vec<Item<'a>>> {
    let enqueued = |op: &'a Op| if let Call::Enqueue(it) = op.call { Some((it, op)) } else { None };
    let failed: BTreeMap<Id, &Op> = group.failed.iter().filter_map(enqueued).collect();
    let first = initial.iter().zip(-(initial.len() as i64)..);
    let first = first.map(|(value, at)| (*value, Span { from: at, to: at }, None));
    let others = group.ops.iter().filter_map(enqueued).map(|(it, op)| (it, Span::of(op), Some(op)));
    let mut items = Vec::new();
    // The first item with each value, and how many with that value have not been dequeued.
    let mut values: BTreeMap<Id, (usize, u32)> = BTreeMap::new();
    for (value, enters, enqueue) in first.chain(others) {
        values.entry(value).or_insert((items.len(), 0)).1 += 1;
        items.push(Item { enters, enqueue, dequeue: None });
    }
    let is_unique = values.len() == items.len();
    for (value, op) in group.ops.iter().filter_map(|op| Some((op.found()?, op))) {
        match (values.get_mut(&value), failed.get(&value).copied()) {
            _ if value == NIL => {
                items.push(Item { enters: Span::of(op), enqueue: None, dequeue: Some(op) });
            }
            (None, None) => found.add(Kind::NeverWritten, &[], op),
            (None, failed) => found.add(Kind::FailedWrite, &[failed], op),
            (Some(&mut (at, 0)), _) => {
                found.add(Kind::Duplicated, &[items[at].enqueue, items[at].dequeue], op);
            }
            (Some((at, left)), _) => {
                (*left, items[*at].dequeue) = (*left - 1, Some(op));
                if i64::from(op.returned) < items[*at].enters.from {
                    found.add(Kind::FutureRead, &[items[*at].enqueue], op);
                }
            }
        }
    }
    // An enqueue with an unknown outcome whose element never came out need not have taken effect.
    // An element from the future has been reported, and says nothing about the others.
    items.retain(|item| item.dequeue.is_some() || item.enters.to != LATE);
    items.retain(|item| item.enters.from <= item.leaves().to);
    is_unique.then_some(items)
}

/// Lets the dequeues with unknown outcomes take the elements that never came out. The element that
/// was acknowledged first is in the way first, so it gets the dequeue that began first.
fn take_unknown<'a>(ops: &'a [Op], items: &mut [Item<'a>]) {
    let mut left: Vec<&mut Item> = items.iter_mut().filter(|it| it.dequeue.is_none()).collect();
    left.sort_by_key(|item| item.enters.to);
    let unknown = ops.iter().filter(|op| op.call == Call::Dequeue && !op.is_ok());
    for (item, op) in left.into_iter().zip(unknown) {
        item.dequeue = Some(op);
    }
}

/// Adds each element that was still in the queue when a later item had left.
fn overtaken(items: &[Item], found: &mut Anomalies) {
    // For each item in the order of entering, the first to leave among it and all later ones.
    let mut later: Vec<(i64, &Item)> = items.iter().map(|it| (it.enters.from, it)).collect();
    later.sort_by_key(|(from, _)| *from);
    for at in (1..later.len()).rev() {
        if later[at].1.leaves().to < later[at - 1].1.leaves().to {
            later[at - 1].1 = later[at].1;
        }
    }
    let mut elements: Vec<&Item> = items.iter().filter(|item| !item.is_empty()).collect();
    elements.sort_by_key(|item| item.step());
    // Of the elements that the current drain has taken, the one that entered last.
    let mut drained: Option<&Item> = None;
    for item in elements {
        let drain = |item: &Item| item.step().map(|(drain, _)| drain);
        drained = drained.filter(|other| drain(item).is_some() && drain(other) == drain(item));
        let first = later.get(later.partition_point(|(from, _)| *from <= item.enters.to));
        let first = first.map(|it| it.1).filter(|other| other.leaves().to < item.leaves().from);
        if let Some(other) = first.or(drained.filter(|it| it.enters.from > item.enters.to))
            && let Some(culprit) = other.dequeue
        {
            let out = item.dequeue.filter(|op| op.is_ok());
            let kind = match (out, other.is_empty()) {
                (_, true) if other.step().is_some() => Kind::LeftByDrain,
                (None, _) => Kind::Lost,
                (Some(_), true) => Kind::NotEmpty,
                (Some(_), false) => Kind::Reordered,
            };
            found.add(kind, &[item.enqueue, other.enqueue, out], culprit);
        }
        drained = drained.filter(|other| other.enters.from > item.enters.from).or(Some(item));
    }
}

/// Indices of items, the one with the earliest position first.
type Earliest = BinaryHeap<Reverse<(i64, usize)>>;

/// Order of items under construction.
struct Schedule<'a> {
    items: &'a [Item<'a>],
    is_placed: Vec<bool>,
    /// For each item, how many of two conditions are unmet: no other item must enter before it, and
    /// the previous step of its drain is placed.
    unmet: Vec<u8>,
    /// The item of each step of a drain.
    steps: BTreeMap<(u32, u32), usize>,
    /// Items by the first position at which they can enter, until they meet the first condition.
    waiting: Earliest,
    /// Items by the last position at which they can enter, and at which they can leave.
    deadlines: [Earliest; 2],
    /// Elements and empty dequeues that meet both conditions, by the position at which they can leave.
    ready: [Earliest; 2],
}

impl<'a> Schedule<'a> {
    fn of(items: &'a [Item<'a>]) -> Self {
        let by = |at: fn(&Item) -> i64| items.iter().map(at).zip(0..).map(Reverse).collect();
        let continues = |item: &Item| u8::from(item.dequeue.is_some_and(Op::continues));
        Schedule {
            items,
            is_placed: vec![false; items.len()],
            unmet: items.iter().map(|item| 1 + continues(item)).collect(),
            steps: items.iter().zip(0..).filter_map(|(it, at)| Some((it.step()?, at))).collect(),
            waiting: by(|item| item.enters.from),
            deadlines: [by(|item| item.enters.to), by(|item| item.leaves().to)],
            ready: Default::default(),
        }
    }

    /// Returns the order of the operations, or the item that had to leave next when none fitted.
    fn run(mut self) -> Result<Vec<Placed>, &'a Item<'a>> {
        let mut order = Vec::new();
        // The positions at which the last item entered and left.
        let (mut entered, mut left) = (i64::MIN, i64::MIN);
        while let [Some((enter_by, _)), Some((leave_by, urgent))] = [0, 1].map(|it| self.next(it)) {
            while let Some(&Reverse((from, index))) = self.waiting.peek()
                && from <= enter_by
            {
                self.waiting.pop();
                self.meet(index);
            }
            let fits = |heap: &Earliest, by| heap.peek().is_some_and(|it| it.0.0.max(left) <= by);
            let is_empty = fits(&self.ready[1], enter_by.min(leave_by));
            let any = is_empty || fits(&self.ready[0], leave_by);
            let Some(Reverse((from, index))) =
                self.ready[usize::from(is_empty)].pop().filter(|_| any)
            else {
                return Err(&self.items[urgent]);
            };
            let item = &self.items[index];
            left = left.max(from);
            entered = if is_empty { left } else { entered.max(item.enters.from) };
            for (op, at) in [(item.enqueue, entered), (item.dequeue, left)] {
                order.extend(op.map(|op| Placed { at: at as u32, invoked: op.invoked }));
            }
            self.is_placed[index] = true;
            let next = item.step().and_then(|(drain, step)| self.steps.get(&(drain, step + 1)));
            if let Some(&next) = next {
                self.meet(next);
            }
        }
        order.sort_by_key(|placed| placed.at);
        Ok(order)
    }

    /// Returns the earliest deadline of this kind among the items that are not placed, with its item.
    fn next(&mut self, kind: usize) -> Option<(i64, usize)> {
        let deadlines = &mut self.deadlines[kind];
        while self.is_placed[deadlines.peek()?.0.1] {
            deadlines.pop();
        }
        deadlines.peek().map(|first| first.0)
    }

    /// Notes that the item meets one more condition.
    fn meet(&mut self, index: usize) {
        self.unmet[index] -= 1;
        if self.unmet[index] == 0 {
            let item = &self.items[index];
            let from = item.enters.from.max(item.leaves().from);
            self.ready[usize::from(item.is_empty())].push(Reverse((from, index)));
        }
    }
}
