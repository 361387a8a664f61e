//! Histories of registers: causal consistency and the guarantees for single clients.

use crate::object::{Call, Kind, Object, Part, Return};
use crate::objects::budget;
use crate::options::{Consistency, Options};
use crate::{Judgement, NOTHING_SUCCEEDED, lacking};
use histories::consistency::{
    Access, Ambiguous, ConsistencyVerdict, What, causal, explain_of, monotonic_reads,
    read_your_writes,
};
use histories::formats::words::{Reading, has_keys, operations_of};
use histories::formats::{Clients, Datum, FormatError, Log};
use histories::history::objects::{Register, RegisterCall, RegisterReturn};

/// Checks the history of a register, or of a register for each key.
pub(crate) fn judge(
    log: Log,
    clients: &Clients,
    options: &Options,
) -> Result<Judgement, FormatError> {
    let kind = Kind::Register(Register::holding(Datum::Nil));
    let object = Object { kind, has_keys: has_keys(&log), first: None };
    let Reading { operations, lines } = operations_of(&object, &log, clients)?;
    drop(log);
    let has_succeeded = operations.iter().any(|operation| operation.result.is_some());
    let first = options.initial.clone().unwrap_or_default();
    let told = operations.into_iter().zip(lines).filter_map(|(operation, line)| {
        let (part, Call::Register(call)) = operation.call else { return None };
        let what = what(call, operation.result, &first)?;
        Some((Access { client: operation.op.client, key: part, what }, line))
    });
    let (accesses, lines): (Vec<_>, Vec<_>) = told.unzip();
    let judgement = of(&accesses, &lines, clients, options)?;
    Ok(if has_succeeded { judgement } else { Judgement::undecided(NOTHING_SUCCEEDED) })
}

/// Returns the access to a register in this operation; `None` for a read that never returned.
fn what(call: RegisterCall<Datum>, result: Option<Return>, first: &Datum) -> Option<What<Datum>> {
    Some(match (call, result) {
        (RegisterCall::Read, Some(Return::Register(RegisterReturn::Read(value)))) => {
            What::Read((value != *first).then_some(value))
        }
        (RegisterCall::Read, _) => return None,
        (RegisterCall::Write(value), Some(_)) => What::Write(value),
        (RegisterCall::Write(value), None) => What::MaybeWrite(value),
    })
}

fn of(
    accesses: &[Access<Part, Datum>],
    lines: &[u64],
    clients: &Clients,
    options: &Options,
) -> Result<Judgement, FormatError> {
    let (guarantee, verdict) = match options.consistency {
        Consistency::Causal => ("causally consistent", causal(accesses, budget(options).steps)),
        Consistency::ReadYourWrites => ("reading what it wrote", read_your_writes(accesses)),
        _ => ("monotonic in what it reads", monotonic_reads(accesses)),
    };
    let to = |part: &Part| part.0.as_ref().map(|key| format!(" to {key}")).unwrap_or_default();
    let verdict = verdict.map_err(|Ambiguous { key, value, writes: [first, second] }| {
        let reason = format!(
            "{value} is written{} a second time, after line {}: which of them a read saw cannot be told",
            to(&key),
            lines[first]
        );
        FormatError::new(lines[second], reason)
    })?;
    let is_first = |access: &&Access<Part, Datum>| match &access.what {
        What::Write(value) | What::MaybeWrite(value) => Some(value) == options.initial.as_ref(),
        What::Read(_) => false,
    };
    if let Some(at) = accesses.iter().position(|access| is_first(&access)) {
        let reason = format!(
            "a write{} has the initial value, so it is unknown which of the two a read saw",
            to(&accesses[at].key)
        );
        return Err(FormatError::new(lines[at], reason));
    }
    let place = |index: usize| format!(" (line {})", lines[index]);
    let words = match &verdict {
        ConsistencyVerdict::NotDecided(lack) => lacking(*lack, &[], options),
        verdict => explain_of(guarantee, accesses, verdict, &place, &|client| clients.call(client)),
    };
    let verdict = match verdict {
        ConsistencyVerdict::Kept => Some(true),
        ConsistencyVerdict::Broken(_) => Some(false),
        ConsistencyVerdict::NotDecided(_) => None,
    };
    Ok(Judgement { words, verdict, ..Judgement::default() })
}
