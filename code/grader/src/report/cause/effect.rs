//! Puts one effect of a handler into words.

use super::short::{WIDTH, cut, value};
use crate::solution::lines::Origin;
use distsys::lines::Noted;
use distsys::node::ms;
use distsys::sim::printed::Printed;
use std::fmt;

/// An effect, or the copies of a packet that have the same fate.
#[derive(Clone, PartialEq)]
pub(super) struct Effect {
    pub(super) line: String,
    caller: Option<String>,
    pub(super) action: Action,
    pub(super) receivers: Vec<String>,
    /// Whether a layer within the builder's asks for it.
    pub(super) is_inner: bool,
    pub(super) is_lost: bool,
}

/// The kind of an effect, with its content as text.
#[derive(Clone, PartialEq)]
pub(super) enum Action {
    Send(String),
    Store(String),
    SetTimer { timer: String, duration: String },
    CancelTimer(String),
    Other(String),
}

impl Effect {
    pub(super) fn of(note: &Noted, origin: &Origin, is_inner: bool) -> Self {
        let (action, receiver) = action(note, origin.call.as_ref(), value);
        let (line, caller) = (origin.line.clone(), origin.caller.clone());
        Effect {
            line,
            caller,
            action,
            receivers: Vec::from_iter(receiver),
            is_inner,
            is_lost: false,
        }
    }

    /// Describes an effect with its values as they are.
    pub(super) fn in_full(note: &Noted) -> String {
        let (action, receiver) = action(note, None, str::to_owned);
        let receivers = Vec::from_iter(receiver);
        Effect {
            line: String::new(),
            caller: None,
            action,
            receivers,
            is_inner: false,
            is_lost: false,
        }
        .text()
    }

    /// Returns whether both send the same packet in the same way, to whichever nodes.
    pub(super) fn is_copy_of(&self, other: &Effect) -> bool {
        !self.receivers.is_empty()
            && *self == Effect { receivers: self.receivers.clone(), ..other.clone() }
    }

    /// Describes it without its line.
    pub(super) fn text(&self) -> String {
        let remark = match (self.is_inner, self.is_lost) {
            (true, _) => "(inner layer) ",
            (_, true) => "(lost) ",
            _ => "",
        };
        match &self.action {
            Action::Send(packet) => {
                format!("{remark}send {packet} to {}", self.receivers.join(", "))
            }
            Action::Store(change) => format!("{remark}store {change}"),
            Action::SetTimer { timer, duration } => format!("{remark}set timer {timer}{duration}"),
            Action::CancelTimer(timer) => format!("{remark}cancel timer {timer}"),
            Action::Other(text) => format!("{remark}{text}"),
        }
    }
}

impl fmt::Display for Effect {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.text())?;
        self.caller.iter().try_for_each(|line| write!(f, "  (called from {line})"))
    }
}

/// Describes an effect, with each value as `value` prints it. If it sends a packet, the receiver is returned separately.
/// `call` is the call in the builder's language, unless that is Rust.
fn action(
    note: &Noted,
    call: Option<&String>,
    value: fn(&str) -> String,
) -> (Action, Option<String>) {
    let printed = Printed::parse(&note.effect).ok();
    let Some((effect, content)) = printed.as_ref().and_then(|it| Some((it, it.part(0)?))) else {
        return (Action::Other(cut(&note.effect, WIDTH)), None);
    };
    let field = |name| content.field(name).map_or_else(String::new, |it| value(it.text()));
    let text = match (effect.name(), content.name()) {
        ("Request", "SendTo") => return (Action::Send(field("msg")), Some(field("to"))),
        ("Request", "Broadcast") => format!("broadcast {}", field("msg")),
        ("Request", _) => format!("request {}", value(content.text())),
        ("Store", _) => return (Action::Store(value(content.text())), None),
        ("CancelTimer", _) => return (Action::CancelTimer(value(content.text())), None),
        ("SetTimer", _) => {
            let duration =
                effect.part(1).and_then(|range| duration(range.text())).unwrap_or_default();
            return (Action::SetTimer { timer: value(content.text()), duration }, None);
        }
        _ => call.cloned().unwrap_or_else(|| format!("indicate {}", value(content.text()))),
    };
    (Action::Other(text), None)
}

/// Describes a printed range of nanoseconds.
fn duration(range: &str) -> Option<String> {
    let (least, most) = range.split_once("..")?;
    let (least, most) = (ms(least.parse().ok()?), ms(most.parse().ok()?));
    Some(if least == most { format!(" to {least}") } else { format!(" to {least}..{most}") })
}
