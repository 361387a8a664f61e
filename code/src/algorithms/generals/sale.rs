//! # Goods for money
//!
//! **Implements** [`Sale`]. **Uses** [`FairLossLink`].
//!
//! **Model**: fair-loss links, asynchronous, crash-stop.
//!
//! **Guarantees**: goods are paid (`sale::goods_are_paid`); nobody pays twice
//! (`sale::nobody_pays_twice`); settlement (`sale::settlement`): in the end, either the goods
//! are on their way and the customer has paid, or neither.
//!
//! **How it works**: the shop has the card charged first, and asks again until it gets an
//! answer. Then it sends the goods. If it cannot, because they are sold out or because no
//! answer came for too long, it asks for a refund until it knows that the customer has the
//! money back. The payments service remembers what it did for each order, so it can be
//! asked as often as one likes; and an order that was refunded cannot be charged any more,
//! even if the charge comes late.
//!
//! **Source**: notes, section 2.1, which says that it can be done since a charge can be
//! undone; a later edition has the order charge, dispatch, refund.
//!
//! **Departures**: none; the messages are ours.

/*
ANCHOR: pseudocode
initially
    orders ← {}                   -- at the shop: the phase of each order

on request to sell order k
    orders[k] ← Charging, with patience 5
    ask(k)

on timeout of Ask(k)
    if orders[k] is Charging
        if its patience is 0
            orders[k] ← Refunding
        else
            reduce its patience by 1
    ask(k)

on receiving Paid(k), if orders[k] is Charging
    if the goods are sold out
        orders[k] ← Refunding
        ask(k)
    else
        orders[k] ← Settled
        cancel timer Ask(k), and dispatch the goods

on receiving NotPaid(k), if orders[k] is Refunding
    orders[k] ← Settled
    cancel timer Ask(k), and call the order off

function ask(k)
    send Charge(k) if orders[k] is Charging, else Refund(k), to payments
    start timer Ask(k)
ANCHOR_END: pseudocode

ANCHOR: pseudocode_payments
initially
    here ← {}                     -- for each known order: is it paid?

on receiving Charge(k) from shop
    if k is not in here
        charge the card
        here[k] ← true
    send Paid(k) if here[k] = true, else NotPaid(k), to shop

on receiving Refund(k) from shop
    if k is in here and here[k] = true
        refund the charge
    here[k] ← false               -- even if nothing was charged
    send NotPaid(k) to shop
ANCHOR_END: pseudocode_payments
*/

use crate::generals::{Done, Number, Order, Sale};
use crate::layer::*;
use crate::service::{Deliver, FairLossLink};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

// ANCHOR: state
/// The messages between the shop and the payments service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Word {
    /// Charge the card, unless you have already done so.
    Charge(Number),
    /// Refund the charge, if there was one, and never charge the card again.
    Refund(Number),
    /// The card is charged.
    Paid(Number),
    /// The card is not charged, and never will be.
    NotPaid(Number),
}

/// The shop, or the payments service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Trade {
    /// The shop, with its orders.
    Shop(BTreeMap<Number, Phase>),
    /// The payments service: for each order, whether its card is charged. After a refund,
    /// it is not.
    Payments(BTreeMap<Number, bool>),
}

/// The state of an order at the shop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Phase {
    /// The shop has asked for the money.
    Charging {
        /// How many more times it asks before it gives up.
        patience: u32,
        /// Whether the goods will turn out to be sold out.
        sold_out: bool,
    },
    /// The shop has asked for a refund.
    Refunding,
    /// The order is dispatched, or called off.
    Settled,
}
// ANCHOR_END: state

/// Time to ask about that order again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Ask(pub Number);

/// The node that is the shop.
pub const SHOP: NodeId = NodeId(0);
/// The node that is the payments service.
pub const PAYMENTS: NodeId = NodeId(1);

const AGAIN: Time = 50 * MILLIS;
const PATIENCE: u32 = 5;

impl Trade {
    /// The two nodes.
    pub fn both() -> Vec<Trade> {
        vec![Trade::Shop(BTreeMap::new()), Trade::Payments(BTreeMap::new())]
    }
}

// ANCHOR: shop
/// The shop receives an answer about an order.
fn shop(phase: &mut Phase, word: Word, ctx: &mut Context<Trade>) {
    match (*phase, word) {
        // ANCHOR: beside on receiving Paid
        (Phase::Charging { sold_out: false, .. }, Word::Paid(number)) => {
            *phase = Phase::Settled;
            ctx.cancel_timer(Ask(number));
            ctx.indicate(Done::Dispatched(number));
        }
        (Phase::Charging { sold_out: true, .. }, Word::Paid(number)) => {
            *phase = Phase::Refunding;
            ask(number, *phase, ctx);
        }
        // ANCHOR: beside on receiving NotPaid
        (Phase::Refunding, Word::NotPaid(number)) => {
            *phase = Phase::Settled;
            ctx.cancel_timer(Ask(number));
            ctx.indicate(Done::CalledOff(number));
        }
        // A late answer to an earlier question.
        _ => {}
    }
}

// ANCHOR: beside function ask
/// The shop asks about an order, and sets a timer to ask again.
fn ask(number: Number, phase: Phase, ctx: &mut Context<Trade>) {
    match phase {
        Phase::Charging { .. } => ctx.send(PAYMENTS, Word::Charge(number)),
        Phase::Refunding => ctx.send(PAYMENTS, Word::Refund(number)),
        Phase::Settled => return,
    }
    ctx.set_timer(Ask(number), AGAIN..AGAIN + 1);
}
// ANCHOR_END: shop

// ANCHOR: payments
/// The payments service answers a question about an order.
fn payments(here: &mut BTreeMap<Number, bool>, word: Word, ctx: &mut Context<Trade>) {
    match word {
        // ANCHOR: beside on receiving Charge
        Word::Charge(number) => {
            if !here.contains_key(&number) {
                ctx.indicate(Done::Charged(number));
            }
            let paid = *here.entry(number).or_insert(true);
            ctx.send(SHOP, if paid { Word::Paid(number) } else { Word::NotPaid(number) });
        }
        // ANCHOR: beside on receiving Refund
        Word::Refund(number) => {
            // Even if nothing was charged: the charge may still be in flight.
            if here.insert(number, false) == Some(true) {
                ctx.indicate(Done::Refunded(number));
            }
            ctx.send(SHOP, Word::NotPaid(number));
        }
        Word::Paid(_) | Word::NotPaid(_) => {}
    }
}
// ANCHOR_END: payments

impl Layer for Trade {
    type Implements = Sale;
    type Uses = FairLossLink<Word>;
    type Timer = Ask;
    type Stable = ();
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

    // ANCHOR: order
    // ANCHOR: beside on request to sell
    /// A customer orders at the shop.
    fn on_request(&mut self, Order { number, sold_out }: Order, ctx: &mut Context<Self>) {
        if let Trade::Shop(orders) = self {
            let phase = Phase::Charging { patience: PATIENCE, sold_out };
            orders.insert(number, phase);
            ask(number, phase, ctx);
        }
    }
    // ANCHOR_END: order

    /// One hears from the other.
    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Word>, ctx: &mut Context<Self>) {
        let (Word::Charge(number)
        | Word::Refund(number)
        | Word::Paid(number)
        | Word::NotPaid(number)) = msg;
        match self {
            Trade::Payments(here) => payments(here, msg, ctx),
            Trade::Shop(orders) => {
                if let Some(phase) = orders.get_mut(&number) {
                    shop(phase, msg, ctx);
                }
            }
        }
    }

    // ANCHOR: timeout
    // ANCHOR: beside on timeout of Ask
    /// No answer for too long: ask again, or give the order up.
    fn on_timeout(&mut self, Ask(number): Ask, ctx: &mut Context<Self>) {
        let Trade::Shop(orders) = self else { return };
        let Some(phase) = orders.get_mut(&number) else { return };
        match phase {
            Phase::Charging { patience: 0, .. } => *phase = Phase::Refunding,
            Phase::Charging { patience, .. } => *patience -= 1,
            Phase::Refunding | Phase::Settled => {}
        }
        ask(number, *phase, ctx);
    }
    // ANCHOR_END: timeout

    /// Starts without state. In the crash-stop model, no node recovers.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
