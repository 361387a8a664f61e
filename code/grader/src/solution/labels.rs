//! Labels for values of a builder's own types.
//!
//! A scenario's style has words for the packets of the worked solution. For other packets it drops the names of the
//! fields, or takes a packet for one of its own that has the same name. So it labels only those values whose shapes
//! occur in runs of the worked solution, and all others are spelled out.

use distsys::draw::label;
use distsys::draw::spelled::Speller;
use distsys::scenarios::{Scenario, scenarios};
use distsys::sim::printed::{Form, Printed};
use distsys::sim::trace::What;
use std::collections::BTreeSet;
use std::sync::OnceLock;

/// The name of this program's scenario, and the labels of its style. A label is a function, which captures nothing.
static USUAL: OnceLock<(&str, Label)> = OnceLock::new();
type Label = fn(&str) -> String;

/// The number of random runs from which shapes are collected, and the most records of each.
const RUNS: usize = 4;
const RECORDS: usize = 1_500;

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
                    | What::SetTimer { timer: text, .. } => shapes.read(text),
                    What::Store { changes } => changes.iter().for_each(|it| shapes.read(it)),
                    _ => {}
                }
            }
        }
        shapes
    }

    /// Adds the shapes in a text. One that cannot be parsed has none.
    fn read(&mut self, text: &str) {
        Printed::parse(text).iter().for_each(|value| self.add(value));
    }

    fn add(&mut self, value: &Printed) {
        self.0.extend(shape(value));
        value.parts().iter().for_each(|part| self.add(part));
    }

    fn is_foreign(&self, value: &Printed) -> bool {
        shape(value).is_some_and(|shape| !self.0.contains(&shape))
    }

    fn label(&self, text: &str, usual: Label) -> String {
        match Printed::parse(text) {
            Ok(value) if value.first(&|it| self.is_foreign(it)).is_none() => usual(text),
            Ok(value) => {
                Speller { is_own: &|it| self.is_spelled(it), rename: &str::to_owned }.label(&value)
            }
            Err(_) => label(text),
        }
    }

    fn is_spelled(&self, value: &Printed) -> bool {
        let is_verb = value.form() == Form::Braces && SERVICES.contains(&value.name());
        self.is_foreign(value) && !is_verb
    }
}

/// Requests and indications that [`label()`] turns into verbs. Those to a layer below occur in no trace.
const SERVICES: [&str; 3] = ["SendTo", "Broadcast", "Deliver"];

/// Returns the name of a value with the names of its fields, or with the kinds of its parts. Words, options, collections
/// and plain tuples have no shape.
fn shape(value: &Printed) -> Option<String> {
    let kind = |part: &Printed| match part.name() {
        _ if !part.key().is_empty() => part.key().to_owned(),
        "true" | "false" => "bool".to_owned(),
        "None" => "Some".to_owned(),
        _ if part.is_node() => "node".to_owned(),
        // `T1` and `T2` are of one kind, and so are all numbers.
        name => name.chars().take_while(|c| c.is_alphabetic()).collect(),
    };
    let has_shape = value.form() != Form::Word && !["", "Some"].contains(&value.name());
    let kinds = || value.parts().iter().map(kind).collect::<Vec<_>>();
    has_shape.then(|| format!("{} {:?}", value.name(), kinds()))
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
        let acked = r#"Acked { by: {A: 1, B: 2}, at: {("x", 1): None} }"#;
        assert_eq!(label(acked), "Acked(by={A: 1, B: 2}, at={(x, 1): –})");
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
