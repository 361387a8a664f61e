//! Guarantees of a shop and a payments service to each other and to the customer (notes, section
//! 2.1).

use crate::{Verdict, Violation, ms};
use algorithms::generals::{Done, Number, Order};
use simulator::trace::{Terms, Trace, What};
use std::collections::BTreeMap;

/// Goods are paid: when the shop sends the goods, they are paid for, and the money is not refunded
/// later.
pub fn goods_are_paid<V: Terms<Indication = Done>>(trace: &Trace<V>) -> Verdict {
    let mut accounts = Accounts::new();
    for (index, record) in (0..).zip(&trace.records) {
        let What::Deliver { indication } = record.what else { continue };
        let account = enter(&mut accounts, indication);
        if account.dispatched > 0 && account.charged == account.refunded {
            let at = ms(record.at);
            return Err(Violation {
                explanation: format!(
                    "at {at}: {indication:?}, so the goods are dispatched without being paid for"
                ),
                records: vec![index],
            });
        }
    }
    Ok(())
}

/// No order is charged, refunded or dispatched twice.
pub fn nobody_pays_twice<V: Terms<Indication = Done>>(trace: &Trace<V>) -> Verdict {
    let mut accounts = Accounts::new();
    for (index, record) in (0..).zip(&trace.records) {
        let What::Deliver { indication } = record.what else { continue };
        let account = enter(&mut accounts, indication);
        if account.charged.max(account.refunded).max(account.dispatched) > 1 {
            return Err(Violation {
                explanation: format!("at {}: {indication:?}, a second time", ms(record.at)),
                records: vec![index],
            });
        }
    }
    Ok(())
}

/// Settlement: eventually, the goods of an order are either sent and paid for, or neither.
///
/// A liveness property: check it only when faults have stopped and the run has ended. Only for runs
/// without a crash.
pub fn settlement<V: Terms<Request = Order, Indication = Done>>(trace: &Trace<V>) -> Verdict {
    let mut accounts = Accounts::new();
    let mut orders = Vec::new();
    for (index, record) in (0..).zip(&trace.records) {
        match record.what {
            What::Request { request, .. } => orders.push((index, request.number)),
            What::Deliver { indication } => {
                enter(&mut accounts, indication);
            }
            What::Crash { .. } => return Ok(()),
            _ => {}
        }
    }
    for (index, number) in orders {
        let Account { charged, refunded, dispatched, called_off } =
            accounts.get(&number).copied().unwrap_or_default();
        let (paid, over) = (charged > refunded, dispatched + called_off > 0);
        if !over || paid != (dispatched > 0) {
            let done = |what, count| match count {
                0 => format!("never {what}"),
                _ => format!("{what} {}", crate::times(count as usize)),
            };
            return Err(Violation {
                explanation: format!(
                    "in the end, order {number} was {}, {} and {}",
                    done("charged", charged),
                    done("refunded", refunded),
                    done("dispatched", dispatched)
                ),
                records: vec![index],
            });
        }
    }
    Ok(())
}

/// Actions for each order.
type Accounts = BTreeMap<Number, Account>;

#[derive(Clone, Copy, Debug, Default)]
struct Account {
    charged: u32,
    refunded: u32,
    dispatched: u32,
    called_off: u32,
}

/// Records an action, and returns the account of its order.
fn enter(accounts: &mut Accounts, done: Done) -> Account {
    let (Done::Charged(number)
    | Done::Refunded(number)
    | Done::Dispatched(number)
    | Done::CalledOff(number)) = done;
    let account = accounts.entry(number).or_default();
    match done {
        Done::Charged(_) => account.charged += 1,
        Done::Refunded(_) => account.refunded += 1,
        Done::Dispatched(_) => account.dispatched += 1,
        Done::CalledOff(_) => account.called_off += 1,
    }
    *account
}
