//! Labels for values of a builder's own types.
//!
//! A scenario's style has words for the packets of the worked solution. For other packets it drops the names of the
//! fields, or takes a packet for one of its own that has the same name. So it labels only those values whose shapes
//! occur in runs of the worked solution, and all others are spelled out.

use distsys::draw::label;
use distsys::scenarios::{Scenario, scenarios};
use distsys::sim::trace::What;
use std::collections::BTreeSet;
use std::sync::OnceLock;

/// The name of this program's scenario, and the labels of its style. A label is a function, which captures nothing.
static USUAL: OnceLock<(&str, Label)> = OnceLock::new();
type Label = fn(&str) -> String;

/// The number of random runs from which shapes are collected, and the most records of each.
const RUNS: usize = 4;
const RECORDS: usize = 1_500;
/// The greatest depth of nested values that is looked at.
const DEPTH: usize = 20;

/// Returns the scenario with labels that fit any types. For the only scenario of a program: any further one stays as
/// it is.
pub fn with_own_labels(mut scenario: Scenario) -> Scenario {
    static KNOWN: OnceLock<Shapes> = OnceLock::new();
    if USUAL.get_or_init(|| (scenario.name, scenario.style.label)).0 == scenario.name {
        scenario.style.label = |text| match USUAL.get() {
            Some(&(name, usual)) => {
                KNOWN.get_or_init(|| Shapes::of_worked(name)).label(text, usual)
            }
            None => label(text),
        };
    }
    scenario
}

/// The shapes of the values that a worked solution uses.
#[derive(Default)]
struct Shapes(BTreeSet<String>);

impl Shapes {
    fn of_worked(name: &str) -> Shapes {
        let mut shapes = Shapes::default();
        let Some(worked) = scenarios().into_iter().find(|it| it.name == name) else {
            return shapes;
        };
        for run in worked.scenes().into_iter().chain(worked.hunts().into_iter().take(RUNS)) {
            let Ok(mut world) = worked.open(&run) else { continue };
            world.limit(RECORDS);
            // A run that reaches the limit has shown its shapes, too.
            let _ = run.finish(&mut *world);
            for record in world.trace().records {
                match &record.what {
                    What::Request { request: text, .. }
                    | What::Send { packet: text, .. }
                    | What::Deliver { indication: text }
                    | What::SetTimer { timer: text, .. } => shapes.add(text, DEPTH),
                    What::Store { changes } => changes.iter().for_each(|it| shapes.add(it, DEPTH)),
                    _ => {}
                }
            }
        }
        shapes
    }

    fn add(&mut self, text: &str, depth: usize) {
        let Some(value) = Compound::of(text).filter(|_| depth > 0) else { return };
        self.0.extend(value.shape());
        value.parts.iter().for_each(|(_, part)| self.add(part, depth - 1));
    }

    fn is_foreign(&self, value: &Compound) -> bool {
        value.shape().is_some_and(|shape| !self.0.contains(&shape))
    }

    fn knows(&self, text: &str, depth: usize) -> bool {
        Compound::of(text).filter(|_| depth > 0).is_none_or(|value| {
            !self.is_foreign(&value) && value.parts.iter().all(|(_, it)| self.knows(it, depth - 1))
        })
    }

    fn label(&self, text: &str, usual: Label) -> String {
        if self.knows(text, DEPTH) { usual(text) } else { label(&self.spelled(text, DEPTH)) }
    }

    /// Replaces each foreign struct by a string with its fields, which [`label()`] shows as it is.
    fn spelled(&self, text: &str, depth: usize) -> String {
        let Some(value) = Compound::of(text).filter(|_| depth > 0) else { return text.to_owned() };
        let is_spelled =
            value.open == '{' && self.is_foreign(&value) && !SERVICES.contains(&value.name);
        let parts = value.parts.iter().map(|&(field, part)| {
            let part = self.spelled(part, depth - 1);
            match field {
                "" => part,
                _ if is_spelled => format!("{field}={}", inner_label(&part)),
                _ => format!("{field}: {part}"),
            }
        });
        let (name, parts) = (value.name, parts.collect::<Vec<_>>().join(", "));
        match value.open {
            '{' if is_spelled => format!("{:?}", format!("{name}({parts})")),
            '{' => format!("{name} {{ {parts} }}"),
            '(' => format!("{name}({parts})"),
            _ => format!("[{parts}]"),
        }
    }
}

/// Returns the label of a value inside another one: a tuple keeps its brackets.
fn inner_label(text: &str) -> String {
    let list = label(&format!("[{text}]"));
    list.strip_prefix('[').and_then(|it| it.strip_suffix(']')).unwrap_or(&list).to_owned()
}

/// Requests and indications that [`label()`] turns into verbs. Those to a layer below occur in no trace.
const SERVICES: [&str; 3] = ["SendTo", "Broadcast", "Deliver"];

/// The `{:?}` output of a struct, a tuple or a collection.
struct Compound<'a> {
    name: &'a str,
    open: char,
    /// The values inside, each with its field or key, if it has one.
    parts: Vec<(&'a str, &'a str)>,
}

impl<'a> Compound<'a> {
    fn of(text: &'a str) -> Option<Self> {
        let start = text.find(|c: char| !c.is_alphanumeric() && c != '_' && c != ' ')?;
        let (name, rest) = text.split_at(start);
        let open = rest.chars().next()?;
        let (_, close) =
            [('(', ')'), ('[', ']'), ('{', '}')].into_iter().find(|it| it.0 == open)?;
        let part = |part: &'a str| match split(part, ':')?[..] {
            [field, value] => Some((field, value)),
            _ => Some(("", part)),
        };
        let parts = split(rest[1..].strip_suffix(close)?, ',')?.into_iter().map(part);
        Some(Compound { name: name.trim(), open, parts: parts.collect::<Option<_>>()? })
    }

    /// Returns the name with the names of the fields, or with the kinds of the values. Options, collections and plain
    /// tuples have no shape.
    fn shape(&self) -> Option<String> {
        let kind = |&(field, value): &(&'a str, &'a str)| match value {
            _ if !field.is_empty() => field,
            "true" | "false" => "bool",
            "None" => "Some",
            _ if value.len() == 1 && value.starts_with(char::is_uppercase) => "node",
            _ => value.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default(),
        };
        let kinds: Vec<_> = self.parts.iter().map(kind).collect();
        (!["", "Some"].contains(&self.name)).then(|| format!("{} {kinds:?}", self.name))
    }
}

/// Splits a text at the separators outside brackets and quotes. Returns `None` if these are not balanced.
fn split(text: &str, separator: char) -> Option<Vec<&str>> {
    let (mut depth, mut quote, mut is_escaped) = (0, None, false);
    let mut is_balanced = true;
    let parts = text.split(|c| {
        match (quote, c) {
            _ if std::mem::take(&mut is_escaped) => {}
            (Some(_), '\\') => is_escaped = true,
            (Some(open), _) => quote = Some(open).filter(|open| *open != c),
            (None, '"' | '\'') => quote = Some(c),
            (None, '(' | '[' | '{') => depth += 1,
            (None, ')' | ']' | '}') => depth -= 1,
            (None, _) => return c == separator && depth == 0,
        }
        is_balanced &= depth >= 0;
        false
    });
    let parts = parts.map(str::trim).filter(|part| !part.is_empty()).collect();
    (is_balanced && depth == 0 && quote.is_none()).then_some(parts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use distsys::random::{Purpose, below, draws};

    fn labels(scenario: &str) -> impl Fn(&str) -> String + use<> {
        let usual = scenarios().into_iter().find(|it| it.name == scenario).unwrap().style.label;
        let shapes = Shapes::of_worked(scenario);
        move |text| shapes.label(text, usual)
    }

    #[test]
    fn own_packets_keep_the_names_of_their_fields() {
        let label = labels("raft");
        let append =
            r#"Append { term: 1, entries: [Slot { at: (2, B), msg: Some("a, }") }], hint: None }"#;
        assert_eq!(label(append), "Append(term=1, entries=[Slot(at=(2, B), msg=a, })], hint=–)");
        assert_eq!(label(r#"Deliver { from: A, msg: "a1" }"#), "deliver a1");
        let below =
            r#"Data { incarnation: 0, base: 1, number: 2, msg: Mine { seq: 7, text: "m1" } }"#;
        assert_eq!(labels("fifo-link")(below), "Data 2: Mine(seq=7, text=m1)");
    }

    #[test]
    fn an_own_packet_is_not_taken_for_a_worked_one_of_its_name() {
        let label = labels("two-phase-commit");
        assert_eq!(label("Vote(T1, true)"), "yes to T1");
        assert_eq!(label("Vote(T1, Yes)"), "Vote(T1, Yes)");
        assert_eq!(label("Decision(T1, true)"), "Decision(T1, true)");
    }

    #[test]
    fn any_text_gets_a_label() {
        let pieces = ["A", "ä", " { ", " }", "(", ")", "[", "]", "x: ", ", ", "\"", "'", "\\", "1"];
        for seed in 0..2_000 {
            let mut draws = draws(seed, Purpose::Timer, 0, 0);
            let mut piece = |_| pieces[below(&mut draws, pieces.len() as u64) as usize];
            let text =
                format!("Own {{ x: {} }}", (0..seed % 9).map(&mut piece).collect::<String>());
            assert!(Shapes::default().label(&text, label).starts_with("Own"), "{text}");
        }
    }
}
