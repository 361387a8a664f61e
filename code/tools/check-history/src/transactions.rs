//! Histories of transactions: serializability, and weaker guarantees.

mod picture;
mod shown;

use crate::judgement::{Finding, Judgement, plural};
use crate::options::{Consistency, Model, Options};
use crate::ties::Ties;
use crate::workload::whole_number;
use crate::{NOTHING_SUCCEEDED, undecided_text};
use histories::formats::words::{Numbered, Reader};
use histories::formats::{Datum, Events, FormatError};
use histories::txn::{
    self, Action, Ambiguous, Anomaly, Guarantee, Kind, Outcome, Phenomenon, Proof, Report, Store,
};
use shown::{Names, call};
use std::collections::{BTreeMap, BTreeSet};

/// Each level, the weakest first, with its option and the words for a history that satisfies it.
const LEVELS: [(Guarantee, Consistency, &str); 5] = [
    (Guarantee::ReadUncommitted, Consistency::ReadUncommitted, "read uncommitted"),
    (Guarantee::ReadCommitted, Consistency::ReadCommitted, "read committed"),
    (Guarantee::SnapshotIsolation, Consistency::SnapshotIsolation, "snapshot isolated"),
    (Guarantee::Serializable, Consistency::Serializable, "serializable"),
    (Guarantee::StrictSerializable, Consistency::StrictSerializable, "strictly serializable"),
];

/// Checks the transactions of a file. Stores only numbers for their values, because lists are long
/// and repeat the same values.
pub(crate) fn judge(events: &mut Events, options: &Options) -> Result<Judgement, FormatError> {
    let store = match options.model {
        Model::ListAppend => Store::Lists,
        _ => Store::Registers,
    };
    let level = LEVELS.into_iter().find(|level| level.1 == options.consistency);
    let (guarantee, _, adjective) = level.expect("the options allow only levels of transactions");
    let (mut read, clients) = read_all(events, store, guarantee, options)?;
    let steps = options.budget.unwrap_or(txn::STEPS);
    let mut report = txn::judge(store, guarantee, &read.transactions, steps);
    if !matches!(report, Ok(Report::Holds(_)))
        && let Some(ties) = Ties::of(&events.ticks)
    {
        let ordered = loosen(&mut read, &ties);
        report = txn::judge_with(store, guarantee, &read.transactions, &ordered, steps);
    }
    let names =
        Names { store, read: &read, initial: options.initial.as_ref().unwrap_or(&Datum::Nil) };
    Ok(match report.map_err(|error| ambiguous(&error, &read))? {
        Report::Holds(proof) => {
            let mut pass = kept(guarantee, adjective, &proof);
            let pair = txn::reversal(store, guarantee, &read.transactions, &clients, &proof, steps);
            if let Some(pair) = pair {
                let process = events.clients.call(clients[pair[0]]);
                pass.words += &reversed(guarantee, pair, &process, &read);
            }
            tested(pass, &read, options)
        }
        Report::Broken { findings, holds } => {
            findings.iter().try_for_each(|finding| same_form(&finding.example, &read))?;
            broken(adjective, &findings, holds, &names, options)
        }
        Report::NotDecided(lack) => {
            Judgement { words: undecided_text(lack, &[], options), ..Judgement::default() }
        }
        Report::InternalError(reason) => Judgement::internal_error(&reason),
        other => Judgement::internal_error(&format!("{other:?}")),
    })
}

/// Returns the transactions of a file, and the process of each.
fn read_all(
    events: &mut Events,
    store: Store,
    guarantee: Guarantee,
    options: &Options,
) -> Result<(Numbered, Vec<u32>), FormatError> {
    let mut reader = Reader::new(store, options.initial.clone());
    let mut processes = Vec::new();
    while let Some(event) = events.next()? {
        processes.push(event.process);
        reader.read(event, &events.clients)?;
    }
    let read = reader.end(guarantee == Guarantee::StrictSerializable)?;
    let clients = read.transactions.iter().map(|it| processes[it.invoked as usize]).collect();
    Ok((read, clients))
}

/// Moves the transactions to the loose order. Returns each after the last one that its process had committed.
fn loosen(read: &mut Numbered, ties: &Ties) -> Vec<[usize; 2]> {
    let (mut ordered, mut last) = (Vec::new(), BTreeMap::new());
    for (index, transaction) in read.transactions.iter_mut().enumerate() {
        let process = ties.ticks[transaction.invoked as usize].process;
        ordered.extend(last.get(&process).map(|before| [*before, index]));
        ties.loosen(&mut transaction.invoked);
        if let Some(returned) = &mut transaction.returned {
            ties.loosen(returned);
            last.insert(process, index);
        }
    }
    ordered
}

/// Refuses a read of a number that was written in another form, such as `2.0` for `2`.
fn same_form(anomaly: &Anomaly<u32, u32>, read: &Numbered) -> Result<(), FormatError> {
    let Anomaly::Unwritten(txn::Seen { reader, key, of: Some((found, _)), .. }) = anomaly else {
        return Ok(());
    };
    let number = |value: &u32| whole_number(read.data.get(*value));
    for action in read.transactions.iter().flat_map(|it| &it.actions) {
        if let Action::Write(to, value) = action
            && to == key
            && number(value).is_some()
            && number(value) == number(found)
        {
            let [found, value] = [found, value].map(|it| read.data.get(*it).shown());
            let reason = format!(
                "this transaction reads {found}, but {value} is written: write each value in one way"
            );
            return Err(FormatError::new(read.lines[*reader], reason));
        }
    }
    Ok(())
}

fn ambiguous(error: &Ambiguous<u32, u32>, read: &Numbered) -> FormatError {
    let [first, second] = error.writers.map(|writer| read.lines[writer]);
    let [key, value] = [error.key, error.value].map(|number| read.data.get(number).shown());
    let reason = format!(
        "{value} is written to key {key} a second time, after line {first}: which of them a read saw cannot be told"
    );
    FormatError::new(second, reason)
}

/// Returns the pass for a proof that was replayed.
fn kept(guarantee: Guarantee, adjective: &str, proof: &Proof) -> Judgement {
    let all = match proof.commits.len() {
        1 => "the 1 transaction has".to_string(),
        number => format!("all {number} transactions have"),
    };
    let words = match guarantee {
        Guarantee::Serializable | Guarantee::StrictSerializable => {
            let first: Vec<String> = proof.commits.iter().take(12).map(|it| call(*it)).collect();
            let more = if proof.commits.len() > first.len() { ", …" } else { "" };
            format!("{adjective}: {all} an order\nFor example {}{more}.\n", first.join(", "))
        }
        Guarantee::SnapshotIsolation => {
            format!("{adjective}: {all} an order of starts and commits\n")
        }
        _ => format!("{adjective}: {all} an order of writes that fits the reads\n"),
    };
    Judgement::of(words, true)
}

/// Returns the note for a pass that needs to break the order of a client, such as that of these two transactions.
fn reversed(guarantee: Guarantee, pair: [usize; 2], process: &str, read: &Numbered) -> String {
    let [first, second] = pair.map(|index| format!("{} (line {})", call(index), read.lines[index]));
    let example = match guarantee {
        Guarantee::SnapshotIsolation => format!("{second} starts before {first} commits"),
        _ => format!("{second} comes before {first}"),
    };
    format!(
        "No such order keeps each client's own transactions in sequence, which this guarantee does not require.\n\
         In the order that was found, {example}, although process {process} ran {} first.\n",
        call(pair[0])
    )
}

/// Withdraws a pass if no read could have shown an anomaly, and qualifies it if no read saw a write.
fn tested(mut pass: Judgement, read: &Numbered, options: &Options) -> Judgement {
    let committed = || read.transactions.iter().filter(|it| it.outcome == Outcome::Committed);
    let reads = || {
        committed().flat_map(|it| &it.actions).filter_map(|action| match action {
            Action::Read(key, content) => Some((key, content)),
            Action::Write(..) => None,
        })
    };
    if committed().next().is_none() {
        pass.words = pass.words.lines().take(1).map(|line| format!("{line}\n")).collect();
        return pass.untested(NOTHING_SUCCEEDED, options);
    }
    if reads().next().is_none() {
        return pass
            .untested("no committed transaction has a read, so nothing was tested", options);
    }
    let mut attempted = read.transactions.iter().flat_map(|it| &it.actions);
    if options.initial.is_some() && attempted.all(|it| matches!(it, Action::Read(..))) {
        pass.words += "There is no write, so only the initial state was tested.\n";
    } else if reads().all(|(_, content)| content.is_empty()) {
        let keys: BTreeSet<_> = reads().map(|(key, _)| key).collect();
        let mut actions = committed().flat_map(|it| &it.actions);
        if !actions.any(|it| matches!(it, Action::Write(key, _) if keys.contains(key))) {
            let reason = "no write succeeded for a key that was read, so nothing was tested";
            return pass.untested(reason, options);
        }
        pass.words += "No read saw any write, so this says little about the database.\n";
    }
    pass
}

/// Returns the report of all findings, of which the first rules out most.
fn broken(
    adjective: &str,
    findings: &[txn::Finding<u32, u32>],
    holds: Option<Guarantee>,
    names: &Names,
    options: &Options,
) -> Judgement {
    let mut judgement = Judgement::of(String::new(), false);
    for finding in findings {
        let words = described(finding, names, options);
        judgement.words += &if judgement.findings.is_empty() {
            format!("not {adjective}: {words}")
        } else {
            format!("\nAlso: {words}")
        };
        let lines = finding.involved().into_iter().map(|index| names.read.lines[index]).collect();
        let (kind, count) = (finding.kind.name().to_string(), finding.count);
        judgement.findings.push(Finding { kind, count, lines, words });
    }
    let weakest = findings[0].rules_out;
    judgement.rules_out = levels(|level| level >= weakest);
    let open = levels(|level| level < weakest && Some(level) > holds);
    let gap = if findings.len() > 1 { "\n" } else { "" };
    if let Some((_, level, _)) = LEVELS.iter().find(|level| Some(level.0) == holds) {
        judgement.words += &format!("{gap}The history satisfies {level}.\n");
    }
    if !open.is_empty() {
        judgement.words += &format!("Not decided: {}.\n", open.join(", "));
    }
    if options.svg.is_some() {
        judgement.svg = picture::svg(adjective, &findings[0], names);
    }
    judgement
}

/// Returns the options for these levels.
fn levels(is_wanted: impl Fn(Guarantee) -> bool) -> Vec<String> {
    LEVELS.iter().filter(|level| is_wanted(level.0)).map(|level| level.1.to_string()).collect()
}

/// Returns the name of a finding, its example, its count, and the levels that it rules out.
fn described(finding: &txn::Finding<u32, u32>, names: &Names, options: &Options) -> String {
    let named = names.finding(finding);
    let mut words = named.title() + "\n";
    // At other levels, a read need not see the writes that were acknowledged before it.
    let is_timed = options.consistency == Consistency::StrictSerializable;
    let lost = is_timed.then(|| lost_append(finding, names)).flatten();
    for sentence in lost.into_iter().chain(named.sentences(names.store, call)) {
        words += &format!("  {sentence}\n");
    }
    for index in finding.involved() {
        let (line, text) = (names.read.lines[index], names.transaction(index, finding));
        words += &format!("{}, line {line}: {text}\n", call(index));
    }
    let count = match (finding.kind, &finding.example) {
        (Phenomenon::NoOrder, _) => String::new(),
        (_, Anomaly::Cycle(_)) => format!("At least {}. ", plural(finding.count, "such cycle")),
        (Phenomenon::IncompatibleOrder, _) => {
            format!("At least {}. ", plural(finding.count, "such read"))
        }
        _ => format!("{}. ", plural(finding.count, "such read")),
    };
    let levels = levels(|level| level >= finding.rules_out);
    let levels = match levels.split_last() {
        _ if levels.len() == LEVELS.len() => "every level".to_string(),
        Some((last, before @ [_, ..])) => format!("{} and {last}", before.join(", ")),
        _ => levels.concat(),
    };
    format!("{words}{count}This rules out {levels}.\n")
}

/// Describes an acknowledged append in a cycle, if its list was read afterwards and never had the value.
fn lost_append(finding: &txn::Finding<u32, u32>, names: &Names) -> Option<String> {
    let (Anomaly::Cycle(edges), Store::Lists) = (&finding.example, names.store) else {
        return None;
    };
    let Numbered { transactions, lines, data, .. } = names.read;
    let is_committed = |index: usize| transactions[index].outcome == Outcome::Committed;
    edges.iter().filter(|edge| is_committed(edge.to)).find_map(|edge| {
        let (Kind::ReadWrite(key, value) | Kind::WriteWrite(key, _, value)) = edge.kind else { return None };
        let ended = transactions[edge.to].returned?;
        let mut later = (0..transactions.len()).filter(|it| is_committed(*it) && transactions[*it].invoked > ended);
        let last = later.clone().rfind(|it| names.read_at(*it, key, |_| true).is_some())?;
        let is_lost = later.all(|it| names.read_at(it, key, |list| list.contains(&value)).is_none());
        let [key, value] = [key, value].map(|number| data.get(number).shown());
        let (writer, reader, line) = (call(edge.to), call(last), lines[last]);
        is_lost.then(|| format!(
            "{writer}'s append of {value} to key {key} was acknowledged, but no later read has it, not even the last ({reader}, line {line})."
        ))
    })
}
