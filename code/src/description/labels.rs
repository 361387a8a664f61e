//! The labels of an owner's values.

use crate::names::{has_other_letters, named};
use figures::Style;
use figures::spelled::Speller;
use simulator::printed::{Form, Printed, satisfies};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt::Debug;

thread_local! {
    /// The names of the nodes, which neither a style's `label` nor `Debug` can capture. Each test has its own thread.
    static NAMES: Cell<&'static [&'static str]> = const { Cell::new(&[]) };
    /// The labels that were made with these names. Raft's facts ask for its whole log after every event.
    static KNOWN: Cell<BTreeMap<String, String>> = const { Cell::new(BTreeMap::new()) };
}

/// The number of labels after which all are forgotten, so that a long search does not fill the memory.
const MOST_KNOWN: usize = 10_000;

fn set_names(names: &'static [&'static str]) {
    NAMES.set(names);
    KNOWN.take();
}

/// Returns the style for nodes with these names, which all labels on this thread use from now on.
pub(crate) fn style(names: &'static [&'static str]) -> Style {
    set_names(names);
    let names = names.iter().map(ToString::to_string).collect();
    Style { names, label, quiet: is_quiet, ..Style::default() }
}

/// Lets the labels keep their letters if this value has a letter that is no node, such as `Row::B`.
pub fn mind(value: &impl Debug) {
    if has_other_letters(value, NAMES.get()) {
        set_names(&[]);
    }
}

/// Returns the label of a value. Structs keep the names of their fields, and inner values keep their brackets:
/// `accept Ballot(1, 0), 7`.
pub fn label(printed: &str) -> String {
    let mut known = KNOWN.take();
    if known.len() == MOST_KNOWN {
        known.clear();
    }
    let label = known.entry(printed.to_owned()).or_insert_with(|| new_label(printed)).clone();
    KNOWN.set(known);
    label
}

fn new_label(printed: &str) -> String {
    let rename = |text: &str| named(text, NAMES.get());
    let Ok(value) = Printed::parse(printed) else { return figures::label(&rename(printed)) };
    let mut outermost = &value;
    while let Some(content) = outermost.parts().last().filter(|_| is_of_the_course(outermost)) {
        outermost = content;
    }
    let is_phrase =
        |it: &Printed| it.form() == Form::Tuple && std::ptr::eq(it.text(), outermost.text());
    Speller { is_own: &|it| !is_of_the_course(it) && !is_phrase(it), rename: &rename }.label(&value)
}

/// Returns whether the usual labels have words for this value, or leave it out as a wrapper.
fn is_of_the_course(value: &Printed) -> bool {
    let fields: Vec<_> = value.parts().iter().map(Printed::key).collect();
    matches!(
        (value.name(), &fields[..]),
        ("Some" | "First" | "Second" | "Upper" | "Lower" | "PerNode", [""])
            | ("SendTo", ["to", "msg"])
            | ("Broadcast", ["msg"])
            | ("Deliver", ["from", "msg"])
            | ("Invoke", ["op", "call"])
            | ("Return", ["op", "result"])
            | ("Data" | "Ack", ["incarnation", ..])
    )
}

/// Returns whether a packet is an acknowledgement of the reliable link, and not one of the owner's algorithm.
fn is_quiet(packet: &str) -> bool {
    satisfies(packet, |it| it.name() == "Ack" && it.field("incarnation").is_some())
}
