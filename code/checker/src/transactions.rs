//! Histories of transactions: serializability, and weaker guarantees.

use crate::options::{Consistency, Model, Options};
use crate::{Judgement, NOTHING_SUCCEEDED, lacking};
use figures::cycle;
use histories::formats::words::{Data, Numbered, Reader};
use histories::formats::{Datum, Events, FormatError};
use histories::txn::{
    self, Action, Ambiguous, Anomaly, Isolated, Isolation, Level, Outcome, Serializability, Store,
    Transaction, check, explain, isolated,
};

/// Result of the check of a guarantee.
enum Result<K, V> {
    Kept(String),
    Broken(Anomaly<K, V>, String),
    NotDecided(histories::history::linearizability::Lack),
}

/// Checks the transactions of a file. Stores only numbers for their values, because lists are long
/// and repeat the same values.
pub(crate) fn judge(
    events: &mut Events,
    options: &Options,
) -> std::result::Result<Judgement, FormatError> {
    let store = match options.model {
        Model::ListAppend => Store::Lists,
        _ => Store::Registers,
    };
    let mut reader = Reader::new(store, options.initial.clone());
    while let Some(event) = events.next()? {
        reader.read(event, &events.clients)?;
    }
    let read = reader.end(options.consistency == Consistency::StrictSerializable)?;
    let Numbered { transactions, lines, data } = &read;
    let result = verdict(store, transactions, data, options).map_err(|ambiguous| {
        let [first, second] = ambiguous.writers.map(|writer| lines[writer]);
        let (key, value) = (data.get(ambiguous.key), data.get(ambiguous.value));
        let reason = format!(
            "{value} is written to {key} a second time, after line {first}: which of them a read saw cannot be told"
        );
        FormatError::new(second, reason)
    })?;
    Ok(match result {
        Result::Kept(_) if transactions.iter().all(|it| it.outcome != Outcome::Committed) => {
            Judgement::undecided(NOTHING_SUCCEEDED)
        }
        Result::Kept(words) => Judgement::of(words, true),
        Result::NotDecided(lack) => {
            Judgement { words: lacking(lack, &[], options), verdict: None, ..Judgement::default() }
        }
        Result::Broken(anomaly, words) => broken(store, &read, &anomaly, words, options),
    })
}

/// Returns the result for an anomaly, with its transactions.
fn broken(
    store: Store,
    Numbered { transactions, lines, data }: &Numbered,
    anomaly: &Anomaly<Datum, Datum>,
    mut words: String,
    options: &Options,
) -> Judgement {
    let text = |index: usize| {
        let transaction = transactions[index].translate(&|number| data.get(*number).clone());
        written(store, &transaction)
    };
    for index in txn::involved(anomaly) {
        words += &format!("{}, line {}: {}\n", call(index), lines[index], text(index));
    }
    let title = words.lines().next().unwrap_or_default();
    let svg = match anomaly {
        Anomaly::Cycle(edges) if options.svg.is_some() => {
            Some(cycle::svg(title, &txn::steps(store, edges, call, text)))
        }
        _ => None,
    };
    Judgement { words, verdict: Some(false), svg, ..Judgement::default() }
}

/// Checks the guarantee, and returns the result with the names in the file.
fn verdict(
    store: Store,
    transactions: &[Transaction<u32, u32>],
    data: &Data,
    options: &Options,
) -> std::result::Result<Result<Datum, Datum>, Ambiguous<u32, u32>> {
    let name = |number: &u32| data.get(*number).clone();
    let steps = options.budget.unwrap_or(txn::STEPS);
    let (level, guarantee) = match options.consistency {
        Consistency::SnapshotIsolation => {
            return weaker(store, Isolation::SnapshotIsolation, transactions, &name, steps);
        }
        Consistency::ReadCommitted => {
            return weaker(store, Isolation::ReadCommitted, transactions, &name, steps);
        }
        Consistency::StrictSerializable => (Level::StrictSerializable, "strictly serializable"),
        _ => (Level::Serializable, "serializable"),
    };
    let verdict = check(store, level, transactions, steps)?.translate(&name);
    let words = explain(store, guarantee, &verdict, call);
    Ok(match verdict {
        Serializability::Serializable(_) => Result::Kept(words),
        Serializability::NotSerializable(anomaly) => Result::Broken(anomaly, words),
        Serializability::NotDecided(lack) => Result::NotDecided(lack),
    })
}

/// Like [`verdict`], for a guarantee weaker than serializability.
fn weaker(
    store: Store,
    isolation: Isolation,
    transactions: &[Transaction<u32, u32>],
    name: &impl Fn(&u32) -> Datum,
    steps: u64,
) -> std::result::Result<Result<Datum, Datum>, Ambiguous<u32, u32>> {
    let guarantee = match isolation {
        Isolation::SnapshotIsolation => "snapshot isolated",
        Isolation::ReadCommitted => "read committed",
    };
    let (anomaly, is_guessed) = match isolated(store, isolation, transactions, steps)? {
        Isolated::Kept(all) => {
            let words = format!("{guarantee}: of {all} transactions none says otherwise\n");
            return Ok(Result::Kept(words));
        }
        Isolated::NotDecided(lack) => return Ok(Result::NotDecided(lack)),
        Isolated::Broken(anomaly) => (anomaly, false),
        Isolated::NoOrder(cycle) => (Anomaly::Cycle(cycle), true),
    };
    let verdict = Serializability::NotSerializable(anomaly).translate(name);
    let mut words = explain(store, guarantee, &verdict, call);
    if is_guessed {
        words += "  Every other order of the writes leads to such a cycle, too.\n";
    }
    Ok(match verdict {
        Serializability::NotSerializable(anomaly) => Result::Broken(anomaly, words),
        _ => Result::Kept(words),
    })
}

/// Returns the name of a transaction.
fn call(index: usize) -> String {
    format!("T{}", index + 1)
}

/// Maximum number of characters that are shown of a transaction.
const SHOWN: usize = 400;

/// Returns a transaction in the notation of files.
fn written(store: Store, transaction: &Transaction<Datum, Datum>) -> String {
    let actions = transaction.actions.iter().map(|action| match (action, store) {
        (Action::Read(key, content), Store::Lists) => {
            format!("[:r {key} {}]", Datum::List(content.clone()))
        }
        (Action::Read(key, content), Store::Registers) => {
            format!("[:r {key} {}]", content.first().unwrap_or(&Datum::Nil))
        }
        (Action::Write(key, value), Store::Lists) => format!("[:append {key} {value}]"),
        (Action::Write(key, value), Store::Registers) => format!("[:w {key} {value}]"),
    });
    let actions: Vec<String> = actions.collect();
    let outcome = match transaction.outcome {
        Outcome::Committed => "",
        Outcome::Aborted => " (failed)",
        Outcome::Unknown => " (its end is not known)",
    };
    let actions = actions.join(" ");
    match actions.char_indices().nth(SHOWN) {
        Some((end, _)) => format!("{}…{outcome}", &actions[..end]),
        None => actions + outcome,
    }
}
