//! Observable state of each node of a replicated log after each event, extracted from a trace.

use crate::{Verdict, Violation};
use contract::facts::{COMMIT_LENGTH, Fact, FactValue, LEADER, LOG, ROLE, TERM};
use contract::node::{NodeId, PerNode, Time};
use simulator::printed::Entry;
use simulator::trace::{Terms, Trace, What};
use std::rc::Rc;

/// Observable state of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State<'a> {
    /// Record that shows it.
    pub(crate) record: u64,
    /// Time of that record.
    pub(crate) at: Time,
    pub(crate) role: &'a str,
    pub(crate) leads: bool,
    pub(crate) term: u64,
    /// The entries. States with the same log share them.
    pub(crate) log: Rc<Vec<Entry<'a>>>,
    /// The texts from which the entries were parsed.
    texts: &'a [String],
    pub(crate) commit_length: usize,
    /// Whether the node has since crashed within an event, so that its log may have entries that no
    /// record shows.
    pub(crate) may_have_more: bool,
}

impl<'a> State<'a> {
    /// Reads the state that follows this one from a node's facts. Fails if a fact is malformed.
    pub(crate) fn next(
        &self,
        record: u64,
        (node, at): (NodeId, Time),
        facts: &'a [Fact],
    ) -> Result<Self, Violation> {
        let malformed = |what: String| Violation {
            explanation: format!("node {node} reports {what}"),
            records: vec![record],
        };
        let mut state = State { record, at, texts: &[], may_have_more: false, ..self.clone() };
        let (mut role, mut term, mut committed) = ("", None, 0);
        for Fact { name, value } in facts {
            let wrong = |kind| malformed(format!("the fact `{name}` as {value:?}, not as {kind}"));
            match (&**name, value) {
                (ROLE, FactValue::Text(text)) => role = text,
                (TERM, FactValue::Number(number)) => term = Some(*number),
                (LOG, FactValue::List(texts)) => state.texts = texts,
                (COMMIT_LENGTH, FactValue::Number(length)) => committed = *length as usize,
                (ROLE, _) => return Err(wrong("a text")),
                (TERM | COMMIT_LENGTH, _) => return Err(wrong("a number")),
                (LOG, _) => return Err(wrong("a list")),
                _ => {}
            }
        }
        (state.role, state.leads, state.commit_length) = (role, role == LEADER, committed);
        state.term = match term {
            Some(term) => term,
            // These facts are not about a replicated log, so the node is as it was at the start.
            None if !state.leads && state.texts.is_empty() => 0,
            None => return Err(malformed(format!("that it leads or has a log, but no `{TERM}`"))),
        };
        if state.texts != self.texts {
            state.log = Rc::new(self.entries(state.texts).map_err(malformed)?);
        }
        Ok(state)
    }

    /// Returns the entries of the next log. Only those that differ from this state's are parsed.
    fn entries(&self, texts: &'a [String]) -> Result<Vec<Entry<'a>>, String> {
        let known = self.texts.iter().zip(texts).take_while(|(old, new)| old == new).count();
        let mut entries = self.log[..known].to_vec();
        for text in &texts[known..] {
            entries.push(Entry::parse(text).map_err(|error| {
                format!("`{text}` in the fact `{LOG}`, whose entries read MESSAGE/TERM: {error}")
            })?);
        }
        Ok(entries)
    }

    /// Returns the entries that the node considers committed.
    pub(crate) fn committed(&self) -> &[Entry<'a>] {
        &self.log[..self.commit_length.min(self.log.len())]
    }
}

/// Describes an entry in words, such as `"m1" of term 2`.
pub(crate) fn spelled(entry: &Entry) -> String {
    format!("{} from term {}", entry.message, entry.term)
}

/// Lists the messages of entries: `"m1", "m2"`, or `nothing`.
pub(crate) fn listed(entries: &[Entry]) -> String {
    let [first, others @ ..] = entries else { return "nothing".to_string() };
    let mut text = first.message.to_string();
    for entry in others {
        text = text + ", " + entry.message;
    }
    text
}

/// State of all nodes at one moment of a run.
#[derive(Debug)]
pub(crate) struct Moment<'a> {
    /// Last observed state of each node. For a node that is down, the state on its disk.
    pub(crate) states: PerNode<State<'a>>,
    /// Node whose state changed.
    pub(crate) node: NodeId,
    /// Previous state of that node.
    pub(crate) before: State<'a>,
    /// Entries that any node considers committed, in order.
    pub(crate) committed: Vec<Committed<'a>>,
}

/// Committed entry.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Committed<'a> {
    pub(crate) entry: Entry<'a>,
    /// Term of the first node that considered the entry committed.
    pub(crate) term: u64,
    /// Name of that node, and the record that shows it.
    pub(crate) by: NodeId,
    pub(crate) record: u64,
}

impl<'a> Moment<'a> {
    /// Returns the new state of the node that changed.
    pub(crate) fn now(&self) -> State<'a> {
        self.states[self.node].clone()
    }

    /// Returns whether the log of that node is unchanged.
    pub(crate) fn keeps_log(&self) -> bool {
        Rc::ptr_eq(&self.before.log, &self.states[self.node].log)
    }
}

/// Calls `judge` at every moment at which the observable state of a node changes. Fails at the first
/// fact that is malformed.
pub(crate) fn at_every_change<'a, V: Terms>(
    trace: &'a Trace<V>,
    mut judge: impl FnMut(&Moment<'a>) -> Verdict,
) -> Verdict {
    let mut moment = Moment {
        states: PerNode::new(trace.nodes, State::default()),
        node: NodeId(0),
        before: State::default(),
        committed: Vec::new(),
    };
    for (index, record) in (0..).zip(&trace.records) {
        let node = record.node;
        match &record.what {
            What::Facts { facts } => {
                let state = moment.states[node].next(index, (node, record.at), facts)?;
                moment.node = node;
                moment.before = std::mem::replace(&mut moment.states[node], state);
                let state = &moment.states[node];
                let known = moment.committed.len();
                let (term, by, record) = (state.term, node, index);
                for &entry in state.committed().iter().skip(known) {
                    moment.committed.push(Committed { entry, term, by, record });
                }
                judge(&moment)?;
            }
            What::Crash { after_effects, .. } => {
                (moment.states[node].role, moment.states[node].leads) = ("down", false);
                moment.states[node].may_have_more |= after_effects.is_some();
            }
            _ => {}
        }
    }
    Ok(())
}
