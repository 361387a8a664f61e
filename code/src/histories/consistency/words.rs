//! Verdicts as text.

use super::registers::{Access, What};
use super::{ConsistencyVerdict, Reason, Why};
use crate::basics::Value;

/// Returns the verdict as text: the result in the first line, then the reasons, one sentence per
/// line. `place` returns where an access can be found, such as its line in a file.
pub fn explain<K: Value, V: Value>(
    guarantee: &str,
    accesses: &[Access<K, V>],
    verdict: &ConsistencyVerdict,
    place: impl Fn(usize) -> String,
) -> String {
    explain_of(guarantee, accesses, verdict, &place, &|client| client.to_string())
}

/// Like [`explain`]; `client` returns the name of a client.
pub fn explain_of<K: Value, V: Value>(
    guarantee: &str,
    accesses: &[Access<K, V>],
    verdict: &ConsistencyVerdict,
    place: &dyn Fn(usize) -> String,
    client: &dyn Fn(u32) -> String,
) -> String {
    let wording = Wording { accesses, place, client };
    match verdict {
        ConsistencyVerdict::Kept => {
            let s = if accesses.len() == 1 { "" } else { "s" };
            format!("{guarantee}: no violation in {} operation{s}\n", accesses.len())
        }
        ConsistencyVerdict::NotDecided(lack) => lack.explain(""),
        ConsistencyVerdict::Broken(steps) => {
            let mut text = format!("not {guarantee}: these operations contradict each other\n");
            for step in steps {
                text += &format!("  {}\n", wording.sentence(step));
            }
            text
        }
    }
}

struct Wording<'a, K, V> {
    accesses: &'a [Access<K, V>],
    place: &'a dyn Fn(usize) -> String,
    client: &'a dyn Fn(u32) -> String,
}

impl<K: Value, V: Value> Wording<'_, K, V> {
    fn sentence(&self, Reason { accesses, why }: &Reason) -> String {
        let called = |index: usize| (self.client)(self.accesses[index].client);
        let client = accesses.first().map_or_default(|&index| called(index));
        match (why, accesses.as_slice()) {
            (Why::InTurn | Why::WroteBefore | Why::ReadBefore, &[first, second]) => {
                let (did, then) = (self.did(first), self.did(second));
                let so = if *why == Why::InTurn { "" } else { ", so the first is older" };
                format!("Client {client} {did}, and then {then}{so}.")
            }
            (Why::Read, &[write, read]) => {
                let (did, by) = (self.did(write), called(read));
                format!("Client {client} {did}; client {by} read it{}.", (self.place)(read))
            }
            (Why::Overwritten, &[older, newer, read]) => {
                let (did, of) = (self.did(older), called(newer));
                let (by, then) = (called(read), self.did(read));
                format!(
                    "Client {client} {did} before client {by} {then}, which client {of} wrote, so the first is older."
                )
            }
            (Why::SawNothing, &[_, read]) => {
                format!("So client {} should have read a value.", called(read))
            }
            (_, accesses) => {
                let did: Vec<String> = accesses.iter().map(|&index| self.did(index)).collect();
                format!("Client {client} {}, which no client wrote.", did.join(" and "))
            }
        }
    }

    /// Returns an access as text.
    fn did(&self, index: usize) -> String {
        let Access { key, what, .. } = &self.accesses[index];
        let key = format!("{key:?}");
        let of = |word: &str| if key == "()" { String::new() } else { format!(" {word} {key}") };
        let did = match what {
            What::Read(None) => format!("read nothing{}", of("from")),
            What::Read(Some(value)) => format!("read {value:?}{}", of("from")),
            What::Write(value) | What::MaybeWrite(value) => format!("wrote {value:?}{}", of("to")),
        };
        did + &(self.place)(index)
    }
}
