//! Problem 5: box offices sell from one stock while they are offline.

use crate::given::Given;
use crate::problem::{Problem, Traced, broken_at};
use crate::runs::{self, Drawing, SCENE, hunt};
use crate::trouble::{SETTLING, Trouble, settling_time};
use distsys::harness::{Events, Workload};
use distsys::layer::{Links, MILLIS, Model, NodeId, Nodes, PerNode, SECONDS, Time, Timing};
use distsys::scenarios::{Definition, Parameter, Parameters, Run, Scenario};
use distsys::sim::What;
use distsys::spec::{Kind, Verdict};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::VecDeque;
use std::fmt;

/// The names of the offices.
pub const NAMES: &[&str] = &["pier", "station", "theatre"];
/// The number of tickets that each office may sell at first. It is small, so that a short run can sell them all.
pub const SHARE: u32 = 2;

/// A request to an office.
#[derive(Clone, PartialEq, Eq, Hash, Serialize)]
pub enum Ask {
    /// A customer wants one ticket.
    Sell,
    /// The manager wants to give this many tickets to another office.
    Give(u32, NodeId),
    /// Somebody wants to know how many tickets have been sold.
    Count,
}

/// Names the office, as reports do everywhere else.
impl fmt::Debug for Ask {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match *self {
            Ask::Sell => write!(f, "Sell"),
            Ask::Give(k, to) => write!(f, "Give({k}, {})", name(to)),
            Ask::Count => write!(f, "Count"),
        }
    }
}

/// The answer of an office.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize)]
pub enum Answer {
    /// The customer has a ticket.
    Sold,
    /// The tickets are given away.
    Gave(u32, NodeId),
    /// The office has too few tickets.
    Refused,
    /// The number of tickets sold, as far as the office knows.
    Total(u32),
}

fn name(office: NodeId) -> &'static str {
    NAMES[office.0 as usize]
}

/// Checks that no more tickets are sold than the offices' shares add up to.
pub fn never_oversells(events: &Events<Ask, Answer>) -> Result<(), String> {
    let sold = events.indications().filter(|(_, answer)| **answer == Answer::Sold).count();
    let seats = SHARE as usize * events.nodes().len();
    if sold > seats {
        return Err(format!("{sold} tickets have been sold for {seats} seats"));
    }
    Ok(())
}

/// A request with its answer.
struct Exchange<'a> {
    office: NodeId,
    ask: &'a Ask,
    asked: Time,
    /// The answer, with its time and its record.
    answer: Option<(&'a Answer, Time, usize)>,
}

impl Exchange<'_> {
    /// Returns the number of tickets for which the request asks.
    fn needs(&self) -> u32 {
        match self.ask {
            Ask::Sell => 1,
            Ask::Give(k, _) => *k,
            Ask::Count => 0,
        }
    }

    fn is_update(&self) -> bool {
        matches!(self.answer, Some((Answer::Sold | Answer::Gave(..), ..)))
    }
}

/// Pairs the requests of each office with its answers, in order. The error is the record of an answer without a request.
fn exchanges(trace: &Traced<Ask, Answer>) -> Result<Vec<Exchange<'_>>, usize> {
    let (mut all, mut open) = (Vec::new(), PerNode::new(trace.nodes, VecDeque::new()));
    for (index, record) in trace.records.iter().enumerate() {
        match &record.what {
            What::Request { request, .. } => {
                open[record.node].push_back(all.len());
                let (office, asked) = (record.node, record.at);
                all.push(Exchange { office, ask: request, asked, answer: None });
            }
            What::Deliver { indication } => {
                let oldest = open[record.node].pop_front().ok_or(index)?;
                all[oldest].answer = Some((indication, record.at, index));
            }
            _ => {}
        }
    }
    Ok(all)
}

fn answers_at_once(trace: &Traced<Ask, Answer>) -> Verdict {
    let exchanges = match exchanges(trace) {
        Ok(exchanges) => exchanges,
        Err(record) => {
            let office = name(trace.records[record].node);
            return broken_at(record, format!("the {office} answers, although no request is open"));
        }
    };
    for Exchange { office, ask, asked, answer } in exchanges {
        let office = name(office);
        let Some((answer, at, record)) = answer.filter(|(_, at, _)| *at == asked) else {
            let is_it = |it: &distsys::sim::Record<_>| it.at == asked;
            let record = trace.records.iter().rposition(is_it).unwrap_or(0);
            return broken_at(record, format!("the {office} does not answer a request at once"));
        };
        let fits = match (ask, answer) {
            (Ask::Give(k, to), Answer::Gave(given, recipient)) => (k, to) == (given, recipient),
            (Ask::Sell, Answer::Sold | Answer::Refused) | (Ask::Give(..), Answer::Refused) => true,
            (ask, answer) => matches!((ask, answer), (Ask::Count, Answer::Total(_))),
        };
        if !fits {
            let at = at / MILLIS;
            return broken_at(
                record,
                format!("the {office}'s answer at {at} ms does not fit its request"),
            );
        }
    }
    Ok(())
}

/// Checks that an office refuses only if it has too few tickets. `counts` says of a gift whether the office must know of it
/// at a time.
fn refuses_rightly(trace: &Traced<Ask, Answer>, counts: impl Fn(Time, Time) -> bool) -> Verdict {
    let exchanges = exchanges(trace).unwrap_or_default();
    for (index, it) in exchanges.iter().enumerate() {
        let Some((Answer::Refused, at, record)) = it.answer else { continue };
        let mut left = i64::from(SHARE);
        for earlier in exchanges[..index].iter().filter(|it| it.is_update()) {
            let is_gift = matches!(earlier.ask, Ask::Give(_, to) if *to == it.office);
            if earlier.office == it.office {
                left -= i64::from(earlier.needs());
            } else if is_gift && counts(earlier.asked, at) {
                left += i64::from(earlier.needs());
            }
        }
        if left >= i64::from(it.needs()) {
            let (office, needs) = (name(it.office), it.needs());
            let explanation = format!(
                "the {office} refuses a request that needs {needs} of its tickets, although it should have {left} left"
            );
            return broken_at(record, explanation);
        }
    }
    Ok(())
}

fn gifts_arrive(trace: &Traced<Ask, Answer>) -> Verdict {
    let trouble = std::cell::LazyCell::new(|| Trouble::of(trace, SECONDS));
    let settling = settling_time(trace);
    refuses_rightly(trace, |given, now| {
        now - given >= settling && trouble.is_calm(now - settling, now)
    })
}

fn totals_converge(trace: &Traced<Ask, Answer>) -> Verdict {
    let (exchanges, settling) = (exchanges(trace).unwrap_or_default(), settling_time(trace));
    for (index, it) in exchanges.iter().enumerate() {
        let Some((&Answer::Total(total), at, record)) = it.answer else { continue };
        let is_sale = |it: &&Exchange| matches!(it.answer, Some((Answer::Sold, ..)));
        let sales: Vec<_> = exchanges[..index].iter().filter(is_sale).collect();
        let last_sale = sales.last().map_or(0, |it| it.asked);
        if total as usize != sales.len()
            && at - last_sale >= settling
            && Trouble::of(trace, SECONDS).is_calm(at - settling, at)
        {
            let (office, sold) = (name(it.office), sales.len());
            let explanation =
                format!("long after the last sale, the {office} counts {total} instead of {sold}");
            return broken_at(record, explanation);
        }
    }
    Ok(())
}

const PARAMETERS: &[Parameter] = &[runs::nodes(3, 3), runs::one_of(SCENE, "the requests", 4)];

/// Adds a count at each office long after these requests, and then customers for every seat.
fn with_ending(mut requests: Workload<Ask>) -> Workload<Ask> {
    let late = requests.last().map_or(0, |it| it.0) + SETTLING + 10 * SECONDS;
    requests.extend(NodeId::all(3).map(|office| (late, office, Ask::Count)));
    requests.extend(customers(late + MILLIS, 3 * SHARE));
    requests
}

/// Returns this many customers at each office, who all come before a packet can arrive.
fn customers(at: Time, each: u32) -> Workload<Ask> {
    (0..3 * each).map(|number| (at, NodeId(number % 3), Ask::Sell)).collect()
}

fn workload(parameters: &Parameters) -> Workload<Ask> {
    let [pier, station, theatre] = [0, 1, 2].map(NodeId);
    let sell = |at: u64, office| (at * MILLIS, office, Ask::Sell);
    let give = |at: u64, office, k, to| (at * MILLIS, office, Ask::Give(k, to));
    match parameters.get(SCENE) {
        0 => customers(MILLIS, SHARE + 1),
        1 => with_ending(vec![sell(1, pier), give(100, station, 1, pier)]),
        // The offices sell out in turn, so the last sale is news although no ticket is left.
        3 => with_ending(
            (0..3 * SHARE).map(|it| sell(1 + 1_200 * u64::from(it), NodeId(it / SHARE))).collect(),
        ),
        // Tickets are passed on, and come back.
        _ => with_ending(vec![
            give(1, pier, 2, station),
            sell(100, pier),
            give(3_000, station, 3, theatre),
            sell(3_100, station),
            give(6_000, theatre, 1, pier),
            give(6_100, theatre, 1, pier),
        ]),
    }
}

fn drawn(nodes: u32, seed: u64) -> Workload<Ask> {
    let mut it = Drawing::new(seed);
    let length = 2 + it.below(9);
    let request = |_| {
        let office = NodeId(it.below(nodes));
        let gift = Ask::Give(1 + it.below(2), it.other_than(office, nodes));
        let ask = if it.below(3) == 0 { Ask::Sell } else { gift };
        (it.next_time(&[(0, 50), (50, 1_200)]), office, ask)
    };
    with_ending((0..length).map(request).collect())
}

fn hunts(scenario: &Scenario) -> Vec<Run> {
    let lossy = "loss=20% duplicate=20% reorder=20% stale-duplicate=20%";
    let cut = "duplicate=20% stale-duplicate=20% partitions=2 until=7s";
    [1, 2, 3]
        .into_iter()
        .flat_map(|it| [lossy, cut].map(|faults| hunt(scenario, it, faults)))
        .collect()
}

fn given(parameters: &Parameters, _: NodeId) -> Given {
    Given {
        requests: &["Sell()", "Give(k: int, to: node)", "Count()"],
        answers: &["Sold()", "Gave(k: int, to: node)", "Refused()", "Total(sold: int)"],
        constants: json!({ "share": SHARE }),
        ..Given::of(NAMES, parameters)
    }
}

/// Returns the problem.
pub fn problem() -> Problem<Ask, Answer> {
    let definition = Definition::new("box-office", "Box offices that sell offline")
        .named(NAMES)
        .drawing(drawn)
        .allowing(|it| *it = it.without_crashes());
    let model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };
    let scenes = |scenario: &_| runs::scenes(scenario, 0..4);
    Problem { definition, model, parameters: PARAMETERS, workload, scenes, hunts, given }
        .safety("never_oversells", "the theatre never oversells", never_oversells)
        .guarantee(
            Kind::Safety,
            "at_once",
            "every request is answered at once, without waiting for a message",
            answers_at_once,
        )
        .guarantee(
            Kind::Safety,
            "refusals",
            "an office refuses to sell or to give only if, as far as it knows, it has too few tickets",
            |trace| refuses_rightly(trace, |_, _| false),
        )
        .guarantee(
            Kind::Liveness,
            "gifts",
            "tickets that are given eventually become available at the recipient",
            gifts_arrive,
        )
        .guarantee(
            Kind::Liveness,
            "totals",
            "once sales stop, a count eventually returns the total number of tickets sold, at every office",
            totals_converge,
        )
}
