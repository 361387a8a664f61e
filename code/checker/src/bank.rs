//! A bank: transfers move money between accounts, and all reads must find the same sum. The rules
//! are those of Jepsen's test `bank`.

use crate::options::Options;
use crate::{Judgement, some_of};
use histories::formats::{Clients, Completion, Datum, FormatError, Log, Pair};
use std::collections::BTreeSet;

/// Checks the reads of all accounts.
pub(crate) fn judge(
    log: &Log,
    clients: &Clients,
    options: &Options,
) -> Result<Judgement, FormatError> {
    let total = match &options.initial {
        Some(Datum::Int(total)) => Some((i128::from(*total), None)),
        Some(other) => {
            let reason = format!("--initial of a bank is the sum of all accounts, not {other}");
            return Err(FormatError::new(0, reason));
        }
        None => None,
    };
    let mut bank = Bank { total, accounts: None, may_owe: options.may_owe };
    let (mut reads, mut wrong) = (0, Vec::new());
    for pair in log.pairs_of(clients)? {
        if let Some((balances, line)) = balances(&pair)? {
            reads += 1;
            wrong.extend(bank.error(balances, line));
        }
    }
    Ok(match wrong.len() {
        _ if reads == 0 => Judgement::undecided("no read succeeded, so nothing was tested"),
        0 => {
            let total = bank.total.map(|(total, _)| total).unwrap_or_default();
            let words =
                format!("kept: each of {reads} reads finds {total} in all accounts together\n");
            Judgement::of(words, true)
        }
        number => {
            let all = some_of(wrong.into_iter().map(|line| format!("\n  {line}")), number);
            Judgement::of(format!("not kept: {number} of {reads} reads are wrong{all}\n"), false)
        }
    })
}

/// A balance for each account, and the line of the read that found them.
type Balances<'a> = (&'a [(Datum, Datum)], u64);

/// Returns the result of a read; `None` for a transfer, and for a read that did not succeed.
fn balances<'a>(pair: &Pair<'a>) -> Result<Option<Balances<'a>>, FormatError> {
    let f = pair.invoke.f.to_ascii_lowercase();
    match (f.as_str(), pair.completion) {
        ("read", Completion::Ok(event, _)) => match &event.value {
            Datum::Map(balances) => Ok(Some((balances, event.line))),
            other => {
                let what = other.shown();
                let reason = format!(
                    "a read of a bank gives a balance for each account, as in {{0 10, 1 90}}, not {what}"
                );
                Err(FormatError::new(event.line, reason))
            }
        },
        ("read" | "transfer", _) => Ok(None),
        _ => {
            let reason = format!(
                "a bank has no operation {f}, only transfer and read: is it another model?"
            );
            Err(FormatError::new(pair.invoke.line, reason))
        }
    }
}

/// Expected result of every read.
struct Bank<'a> {
    /// Sum of all accounts, and the line of the read that found it.
    total: Option<(i128, Option<u64>)>,
    accounts: Option<BTreeSet<&'a Datum>>,
    may_owe: bool,
}

impl<'a> Bank<'a> {
    /// Returns the mistake in these balances, if there is one.
    fn error(&mut self, balances: &'a [(Datum, Datum)], line: u64) -> Option<String> {
        let found: BTreeSet<&Datum> = balances.iter().map(|(account, _)| account).collect();
        let known = self.accounts.get_or_insert_with(|| found.clone());
        let sum: Option<i128> = balances.iter().map(|(_, balance)| number(balance)).sum();
        let Some(sum) = sum else {
            let (account, balance) = balances.iter().find(|(_, it)| number(it).is_none())?;
            return Some(format!(
                "line {line}: the account {account} holds {balance}, which is no whole number"
            ));
        };
        let (expected, first) = *self.total.get_or_insert((sum, Some(line)));
        if let Some(other) = found.symmetric_difference(known).next() {
            return Some(format!("line {line}: the account {other} is not in every read"));
        }
        if sum != expected {
            let of = first.map(|first| format!(", as in line {first}")).unwrap_or_default();
            return Some(format!(
                "line {line}: all accounts hold {sum} together, not {expected}{of}"
            ));
        }
        let owes = balances.iter().find(|(_, balance)| number(balance) < Some(0));
        let (account, balance) = owes.filter(|_| !self.may_owe)?;
        Some(format!("line {line}: the account {account} holds {balance} (--negative allows that)"))
    }
}

fn number(balance: &Datum) -> Option<i128> {
    match balance {
        Datum::Int(balance) => Some((*balance).into()),
        // Some programs write every number as text.
        Datum::Text(balance) => balance.trim().parse().ok(),
        _ => None,
    }
}
