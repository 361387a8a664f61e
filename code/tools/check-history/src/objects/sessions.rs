//! Histories of registers: causal consistency and the guarantees for single clients.

use super::anomalies::Anomalies;
use super::history::{Call, Group, History, Op};
use super::linearizability::failing;
use super::object::Part;
use super::{budget, weaker};
use crate::judgement::{Finding, Judgement};
use crate::options::{Consistency, Options};
use crate::undecided_text;
use histories::consistency::{
    Access, Ambiguous, ConsistencyVerdict, What, causal, explain_of, monotonic_reads,
    read_your_writes,
};
use histories::formats::FormatError;

/// Returns what a history that keeps the guarantee is called.
pub(super) fn adjective(level: Consistency) -> &'static str {
    match level {
        Consistency::Sequential => "sequentially consistent",
        Consistency::Causal => "causally consistent",
        Consistency::ReadYourWrites => "reading what it wrote",
        _ => "monotonic in what it reads",
    }
}

/// Checks the history of a register, or of a register for each key.
pub(super) fn judge(
    history: &History,
    level: Consistency,
    options: &Options,
) -> Result<Judgement, FormatError> {
    let check = Check::of(history, history.all(), level, options)?;
    let mut judgement = match &check.verdict {
        ConsistencyVerdict::Kept => {
            return Ok(Judgement::of(weaker::kept(history, level, 0), true));
        }
        ConsistencyVerdict::NotDecided(lack) => {
            return Ok(Judgement {
                words: undecided_text(*lack, &[], options),
                ..Judgement::default()
            });
        }
        ConsistencyVerdict::Broken(_) => Judgement::of(check.explain(history, level), false),
    };
    let mut finding = check.finding(history, level);
    // Causal order spans all keys. The other guarantees hold for each key alone.
    if level != Consistency::Causal && history.groups.len() > 1 {
        let mut broken: Vec<&Group> = Vec::new();
        for group in &history.groups {
            let check = Check::of(history, group.ops.clone(), level, options)?;
            broken.extend((check.verdict != ConsistencyVerdict::Kept).then_some(group));
        }
        finding.count = broken.len() as u64;
        judgement.words += &failing(history, &broken, 0);
    }
    judgement.findings.push(finding);
    Anomalies::default().report(history, level, &mut judgement);
    Ok(judgement)
}

/// A finished check. Values are wrapped as [`Part`]s, which are shown cut to a sensible length.
struct Check {
    ops: Vec<Op>,
    accesses: Vec<Access<Part, Part>>,
    verdict: ConsistencyVerdict,
}

impl Check {
    fn of(
        history: &History,
        mut ops: Vec<Op>,
        level: Consistency,
        options: &Options,
    ) -> Result<Self, FormatError> {
        ops.retain(|op| op.is_ok() || op.call != Call::Read);
        let accesses: Vec<_> = ops.iter().map(|op| access(history, op)).collect();
        let to = |key: &Part| key.0.as_ref().map_or_default(|_| format!(" to {key:?}"));
        if let Some(at) = ops.iter().position(|op| op.written() == Some(history.initial)) {
            let reason = format!(
                "a write{} has the initial value, so it is unknown which of the two a read saw",
                to(&accesses[at].key)
            );
            return Err(FormatError::new(history.line(&ops[at]), reason));
        }
        let verdict = match level {
            Consistency::Causal => causal(&accesses, budget(options).steps),
            Consistency::ReadYourWrites => read_your_writes(&accesses),
            _ => monotonic_reads(&accesses),
        };
        let verdict = verdict.map_err(|Ambiguous { key, value, writes }| {
            let ([first, second], to) = (writes.map(|at| history.line(&ops[at])), to(&key));
            let reason = format!(
                "{value:?} is written{to} a second time, after line {first}: which of them a read saw cannot be told"
            );
            FormatError::new(second, reason)
        })?;
        Ok(Check { ops, accesses, verdict })
    }

    fn explain(&self, history: &History, level: Consistency) -> String {
        let place = |index: usize| format!(" (line {})", history.line(&self.ops[index]));
        let client = |client| history.tape.clients.call(client);
        explain_of(adjective(level), &self.accesses, &self.verdict, &place, &client)
    }

    fn finding(&self, history: &History, level: Consistency) -> Finding {
        let mut lines = Vec::new();
        if let ConsistencyVerdict::Broken(steps) = &self.verdict {
            let accesses = steps.iter().flat_map(|step| &step.accesses);
            lines.extend(accesses.map(|index| history.line(&self.ops[*index])));
        }
        lines.sort_unstable();
        lines.dedup();
        let kind = match level {
            Consistency::Causal => "causal-order-broken",
            Consistency::ReadYourWrites => "own-write-missed",
            _ => "read-goes-back",
        };
        let words = self.explain(history, level).trim_end().to_string();
        Finding { kind: kind.to_string(), count: 1, lines, words }
    }
}

fn access(history: &History, op: &Op) -> Access<Part, Part> {
    let value = |id| Part(Some(history.tape.values.get(id).into_owned()));
    let what = match op.written() {
        Some(written) if op.is_ok() => What::Write(value(written)),
        Some(written) => What::MaybeWrite(value(written)),
        None => What::Read((op.result != history.initial).then(|| value(op.result))),
    };
    Access { client: history.process(op), key: history.part(op.key), what }
}
