//! The records of a trace, exactly as serde writes them.

use super::json::Json;
use contract::facts::{Fact, FactValue};
use simulator::clock::LocalClock;
use simulator::trace::Undone;
use simulator::{Forgery, PacketId, Record, Text, What};

impl Json {
    pub(super) fn add_record(&mut self, Record { at, node, cause, what }: &Record<Text>) {
        self.begin_object("").plain("at", at).plain("node", &node.0);
        self.plain("cause", if let Some(cause) = cause { cause } else { &"null" });
        self.add_what(what).end_object();
    }

    fn add_what(&mut self, what: &What<Text>) -> &mut Self {
        match what {
            What::Start => return self.string("what", "Start"),
            What::Recover => return self.string("what", "Recover"),
            What::Pause => return self.string("what", "Pause"),
            What::Resume => return self.string("what", "Resume"),
            What::Betray => return self.string("what", "Betray"),
            What::Aim => return self.string("what", "Aim"),
            What::Endless => return self.string("what", "Endless"),
            What::Request { ordinal, request } => {
                self.variant("Request").plain("ordinal", ordinal).string("request", request)
            }
            What::Send { id, packet } => self.of_packet("Send", id).string("packet", packet),
            What::Duplicate { id } => self.of_packet("Duplicate", id),
            What::Lose { id, why } => self.of_packet("Lose", id).string("why", &format!("{why:?}")),
            What::Receive { id, packet } => self.of_packet("Receive", id).string("packet", packet),
            What::Forge { id, forgery, packet } => {
                self.of_packet("Forge", id).add_forgery(forgery).string("packet", packet)
            }
            What::Deliver { indication: it } => self.variant("Deliver").string("indication", it),
            What::Store { changes } => self.variant("Store").strings("changes", changes),
            What::SetTimer { timer, ordinal, due } => {
                self.of_timer("SetTimer", timer).plain("ordinal", ordinal).plain("due", due)
            }
            What::CancelTimer { timer } => self.of_timer("CancelTimer", timer),
            What::Timeout { timer, ordinal } => {
                self.of_timer("Timeout", timer).plain("ordinal", ordinal)
            }
            What::Choose { choice } => {
                self.variant("Choose").begin_object("choice").plain("bound", &choice.bound);
                self.plain("answer", &choice.answer).end_object()
            }
            What::Facts { facts } => self.variant("Facts").add_facts(facts),
            What::Crash { after_effects, undone } => self.of_crash(*after_effects, undone),
            What::Cut { to } => self.variant("Cut").plain("to", &to.0),
            What::Heal { to } => self.variant("Heal").plain("to", &to.0),
            What::Slow { lag } => self.variant("Slow").plain("lag", lag),
            What::Clock { clock } => self.variant("Clock").add_clock(clock),
        };
        self.end_object().end_object()
    }

    /// Begins a variant with fields.
    fn variant(&mut self, name: &str) -> &mut Self {
        self.begin_object("what").begin_object(name)
    }

    fn of_packet(&mut self, variant: &str, id: &PacketId) -> &mut Self {
        self.variant(variant).string("id", &format!("{id}"))
    }

    fn of_timer(&mut self, variant: &str, timer: &str) -> &mut Self {
        self.variant(variant).string("timer", timer)
    }

    fn of_crash(&mut self, effects: Option<u32>, undone: &[Undone]) -> &mut Self {
        self.variant("Crash");
        self.plain("after_effects", if let Some(effects) = &effects { effects } else { &"null" });
        if undone.is_empty() {
            return self;
        }
        self.begin_list("undone");
        for effect in undone {
            self.string("", &format!("{effect:?}"));
        }
        self.end_list()
    }

    fn add_forgery(&mut self, Forgery { tampered, sender }: &Forgery) -> &mut Self {
        self.begin_object("forgery");
        if let Some(tampered) = tampered {
            self.plain("tampered", tampered);
        }
        if let Some(sender) = sender {
            self.plain("sender", &sender.0);
        }
        self.end_object()
    }

    fn add_clock(&mut self, clock: &LocalClock) -> &mut Self {
        let LocalClock { offset, drift_ppm, uncertainty } = clock;
        self.begin_object("clock").plain("offset", offset).plain("drift_ppm", drift_ppm);
        self.plain("uncertainty", uncertainty).end_object()
    }

    fn add_facts(&mut self, facts: &[Fact]) -> &mut Self {
        self.begin_list("facts");
        for Fact { name, value } in facts {
            self.begin_object("").string("name", name).begin_object("value");
            match value {
                FactValue::Number(number) => self.plain("Number", number),
                FactValue::Text(text) => self.string("Text", text),
                FactValue::List(entries) => self.strings("List", entries),
            };
            self.end_object().end_object();
        }
        self.end_list()
    }
}
