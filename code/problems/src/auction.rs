//! Problem 2: an auction on three servers that have a FIFO-total order broadcast.

use crate::given::{Given, Role};
use crate::problem::Problem;
use crate::runs::{self, Drawing, SCENE, hunt};
use distsys::harness::{Event, Events, Workload};
use distsys::layer::names::{A, B, C};
use distsys::layer::{Links, MILLIS, Model, NodeId, Nodes, SECONDS, Time, Timing};
use distsys::scenarios::{Definition, Parameter, Parameters, Run, Scenario};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::json;

/// The last node is the [`Sequencer`](crate::Sequencer).
const NAMES: &[&str] = &["A", "B", "C", "broadcast"];
const SERVERS: [NodeId; 3] = [A, B, C];
const BUYERS: [Buyer; 3] = ["Ann", "Bob", "Cat"];

/// The time without an accepted bid after which the lot is sold.
pub const QUIET: Time = 3 * SECONDS;

/// The name of a buyer.
pub type Buyer = &'static str;

/// A buyer offers an amount.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Bid(pub Buyer, pub u32);

/// What a server says about a buyer and an amount.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize)]
pub enum Notice {
    /// The bid is accepted.
    Accepted(#[serde(deserialize_with = "buyer")] Buyer, u32),
    /// The bid is refused.
    Refused(#[serde(deserialize_with = "buyer")] Buyer, u32),
    /// The lot is sold.
    Sold(#[serde(deserialize_with = "buyer")] Buyer, u32),
}

fn buyer<'de, D: Deserializer<'de>>(source: D) -> Result<Buyer, D::Error> {
    let name = String::deserialize(source)?;
    let known = BUYERS.into_iter().find(|it| *it == name);
    known.ok_or_else(|| D::Error::custom(format!("there is no buyer {name:?}")))
}

/// Checks that all servers announce the same sale, and accept no other bid that is as high.
pub fn one_sale(events: &Events<Bid, Notice>) -> Result<(), String> {
    let mut first = None;
    for (server, notice) in events.indications() {
        let Notice::Sold(buyer, price) = *notice else { continue };
        let (other, sale) = *first.get_or_insert((server, (buyer, price)));
        if sale != (buyer, price) {
            return Err(format!(
                "{other} sells the lot to {} for {}, and {server} to {buyer} for {price}",
                sale.0, sale.1
            ));
        }
    }
    let Some((_, sale)) = first else { return Ok(()) };
    for (_, notice) in events.indications() {
        if let Notice::Accepted(buyer, amount) = *notice
            && amount >= sale.1
            && (buyer, amount) != sale
        {
            return Err(format!(
                "the lot goes to {} for {}, although {buyer} was told that {amount} is accepted",
                sale.0, sale.1
            ));
        }
    }
    Ok(())
}

/// Checks that no sale comes too soon after its bid.
pub fn fair_warning(events: &Events<Bid, Notice>) -> Result<(), String> {
    for (now, server, event) in events.all() {
        let Event::Indication(Notice::Sold(buyer, price)) = *event else { continue };
        let bid = Event::Request(Bid(buyer, price));
        match events.all().find(|(.., earlier)| **earlier == bid) {
            Some((then, ..)) if then + QUIET <= now => {}
            Some((then, ..)) if then <= now => {
                let after = (now - then) / MILLIS;
                return Err(format!("{server} sells the lot {after} ms after {buyer} bid {price}"));
            }
            _ => return Err(format!("{server} sells the lot to {buyer}, who has not bid {price}")),
        }
    }
    Ok(())
}

/// Checks that no bid is both accepted and refused. A sale counts as accepting its bid.
pub fn one_answer(events: &Events<Bid, Notice>) -> Result<(), String> {
    for (_, notice) in events.indications() {
        let Notice::Refused(buyer, amount) = *notice else { continue };
        let is_given = |notice| events.indications().any(|(_, other)| *other == notice);
        if is_given(Notice::Accepted(buyer, amount)) {
            return Err(format!("{buyer} is told that {amount} is both accepted and refused"));
        }
        if is_given(Notice::Sold(buyer, amount)) {
            return Err(format!("{buyer} gets the lot for {amount}, although that bid is refused"));
        }
    }
    Ok(())
}

/// A bid, with all its copies.
struct Offer {
    buyer: Buyer,
    amount: u32,
    /// The time of its first copy, and the highest amount that had been accepted by then.
    first: Time,
    price_then: u32,
    is_accepted: bool,
    /// The time and the server of its first refusal.
    refusal: Option<(Time, NodeId)>,
}

fn offers(events: &Events<Bid, Notice>) -> Vec<Offer> {
    let (mut offers, mut price) = (Vec::<Offer>::new(), 0);
    for (now, server, event) in events.all() {
        let (buyer, amount) = match *event {
            Event::Request(Bid(buyer, amount))
            | Event::Indication(
                Notice::Accepted(buyer, amount)
                | Notice::Refused(buyer, amount)
                | Notice::Sold(buyer, amount),
            ) => (buyer, amount),
            Event::Crash | Event::Recovery => continue,
        };
        let known = offers.iter_mut().find(|offer| (offer.buyer, offer.amount) == (buyer, amount));
        match (event, known) {
            (Event::Request(_), None) => {
                let (is_accepted, refusal) = (false, None);
                offers.push(Offer {
                    buyer,
                    amount,
                    first: now,
                    price_then: price,
                    is_accepted,
                    refusal,
                });
            }
            (Event::Indication(Notice::Refused(..)), Some(offer)) => {
                offer.refusal.get_or_insert((now, server));
            }
            (Event::Indication(_), Some(offer)) => {
                (offer.is_accepted, price) = (true, price.max(amount));
            }
            _ => {}
        }
    }
    offers
}

/// Checks the answers that are wrong in whichever order the servers put the bids.
fn follows_the_rules(events: &Events<Bid, Notice>) -> Result<(), String> {
    let offers = offers(events);
    for (place, offer @ &Offer { buyer, amount, price_then, .. }) in offers.iter().enumerate() {
        let is_tie = |other: &Offer| other.is_accepted && other.amount == amount;
        if offer.is_accepted && price_then >= amount {
            return Err(format!(
                "{amount} from {buyer} is accepted, although {price_then} had been accepted before"
            ));
        }
        if let Some(other) = offers[..place].iter().find(|other| offer.is_accepted && is_tie(other))
        {
            return Err(format!("{amount} is accepted both from {} and from {buyer}", other.buyer));
        }
        if let Some((now, server)) = offer.refusal.filter(|_| !offer.is_accepted)
            && !may_refuse(&offers, amount, now)
        {
            return Err(format!(
                "{server} refuses {amount} from {buyer}, although no bid as high can have been accepted, and the lot is unsold"
            ));
        }
    }
    Ok(())
}

/// Returns whether a bid as high may have been accepted by this time, or the lot may have been sold.
fn may_refuse(offers: &[Offer], amount: u32, now: Time) -> bool {
    let standing = || offers.iter().filter(|offer| offer.is_accepted || offer.refusal.is_none());
    let is_outbid = standing().any(|offer| offer.first <= now && offer.amount >= amount);
    // Every bid that is ever accepted comes before the sale.
    let is_old = |offer: &Offer| offer.first + QUIET <= now;
    is_outbid || standing().any(is_old) && standing().filter(|offer| offer.is_accepted).all(is_old)
}

/// Checks that the correct servers answer their bids, and announce the sale if a bid is accepted.
pub fn termination(events: &Events<Bid, Notice>) -> Result<(), String> {
    let mut correct = events.correct_nodes();
    correct.retain(|node| SERVERS.contains(node));
    for (server, &Bid(buyer, amount)) in events.requests().filter(|(at, _)| correct.contains(at)) {
        let answers = [Notice::Accepted(buyer, amount), Notice::Refused(buyer, amount)];
        if !events.indications_at(server).iter().any(|notice| answers.contains(notice)) {
            return Err(format!("{server} never answers the bid of {amount} from {buyer}"));
        }
    }
    let is_sale = |notice: &Notice| matches!(notice, Notice::Sold(..));
    let is_accepted = events.indications().any(|(_, it)| !matches!(it, Notice::Refused(..)));
    match correct.iter().find(|&&it| !events.indications_at(it).iter().any(is_sale)) {
        Some(silent) if is_accepted => Err(format!("{silent} never announces the sale")),
        _ => Ok(()),
    }
}

const PARAMETERS: &[Parameter] = &[runs::nodes(4, 4), runs::one_of(SCENE, "the bids", 4)];

fn workload(parameters: &Parameters) -> Workload<Bid> {
    let bid = |at: u64, server, buyer, amount| (at * MILLIS, server, Bid(buyer, amount));
    match parameters.get(SCENE) {
        0 => vec![bid(1, A, "Ann", 10), bid(500, B, "Bob", 20), bid(900, C, "Cat", 20)],
        // Another buyer, and then the same one, bids at the last moment.
        1 => vec![bid(1, A, "Ann", 10), bid(3_000, B, "Bob", 20)],
        2 => vec![bid(1, B, "Ann", 10), bid(3_010, C, "Ann", 20)],
        // Copies come after a higher bid, and after the sale.
        _ => vec![
            bid(1, A, "Ann", 10),
            bid(500, B, "Bob", 20),
            bid(900, C, "Ann", 10),
            bid(5_000, A, "Bob", 20),
            bid(5_100, B, "Cat", 30),
        ],
    }
}

fn drawn(_: u32, seed: u64) -> Workload<Bid> {
    let mut it = Drawing::new(seed);
    let (length, mut level) = (2 + it.below(4), 1);
    let bid = |_| {
        let amount = 10 * if it.below(3) == 0 { 1 + it.below(level) } else { level };
        level += it.below(4).min(1);
        let at = it.next_time(&[(0, 30), (100, 2_000), (2_960, 3_040), (2_960, 3_040)]);
        (at, it.pick(&SERVERS), Bid(it.pick(&BUYERS), amount))
    };
    (0..length).map(bid).collect()
}

fn hunts(scenario: &Scenario) -> Vec<Run> {
    let menus = ["delay=1ms..40ms reorder=20%", "reorder=20% pauses=1 crashes=1 until=4s"];
    (0..4).flat_map(|scene| menus.map(|faults| hunt(scenario, scene, faults))).collect()
}

fn given(parameters: &Parameters, me: NodeId) -> Given {
    Given {
        requests: &["Bid(buyer: str, amount: int)"],
        answers: &[
            "Accepted(buyer: str, amount: int)",
            "Refused(buyer: str, amount: int)",
            "Sold(buyer: str, price: int)",
        ],
        constants: json!({ "nodes": NAMES[..SERVERS.len()] }),
        has_broadcast: true,
        role: if SERVERS.contains(&me) { Role::Design } else { Role::Absent },
        clock_origin: [600, 0, 1_200, 0][me.0 as usize] * SECONDS,
        ..Given::of(NAMES, parameters)
    }
}

/// Returns the problem. Its nodes run above a [`Sequencer`](crate::Sequencer).
pub fn problem() -> Problem<Bid, Notice> {
    let definition = Definition::new("auction", "A fish auction")
        .named(NAMES)
        .drawing(drawn)
        .allowing(|it| it.crashes = 1);
    // The sequencer needs no timing, and a design that is correct under partial synchrony is safe without it.
    let model =
        Model { links: Links::Reliable, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };
    let scenes = |scenario: &_| runs::scenes(scenario, 0..4);
    Problem { definition, model, parameters: PARAMETERS, workload, scenes, hunts, given }
        .safety(
            "one_sale",
            "all servers that announce a sale name the same buyer and price, and no higher bid is ever answered with Accepted",
            one_sale,
        )
        .safety(
            "fair_warning",
            "no server announces the sale less than three seconds after the winning bid first reached a server",
            fair_warning,
        )
        .safety("one_answer", "all copies of a bid get the same answer", one_answer)
        .safety(
            "the_rules",
            "a new bid is accepted if the lot is unsold and the amount exceeds every bid accepted so far",
            follows_the_rules,
        )
        .eventually(
            "termination",
            "a correct server answers every bid that it receives, and eventually announces the sale if a bid is accepted",
            SECONDS,
            |trace| {
                let events = Events::of(trace);
                let correct = events.correct_nodes();
                let has_broadcast = correct.iter().any(|node| !SERVERS.contains(node));
                if has_broadcast && correct.len() >= 3 { termination(&events) } else { Ok(()) }
            },
        )
}
