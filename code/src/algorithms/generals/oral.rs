//! # Byzantine generals: the oral-message algorithm OM(f)
//!
//! **Implements** [`Command`]. **Uses** [`ReliableLink`].
//!
//! **Model**: reliable links, synchronous, Byzantine; at most f traitors among at least
//! 3f + 1 generals.
//!
//! **Guarantees**: agreement (`generals::agreement`): all honest generals decide on the same;
//! obedience (`generals::obedience`): if the commander is honest, on what it says; decision
//! (`generals::decision`).
//!
//! **How it works**: in round 1, the commander tells each general its plan. In each of
//! the f rounds that follow, everyone tells all others what it heard in the round
//! before, and through whom. In the end, each general works its way back: it believes
//! what one general said if the majority of those to whom that was said report so.
//!
//! **Source**: notes, section 2.2, which names the problem; Lamport, Shostak and Pease,
//! "The Byzantine Generals Problem" (1982), section 3, for the algorithm.
//!
//! **Departures**: the paper's recursion down is unrolled into rounds; the recursion up
//! is `OralMessages::obtained`. A general that heard nothing tells nothing, which is
//! heard as the paper's default, Retreat. Timers count the node's own time: clocks are
//! taken to run equally fast.

/*
ANCHOR: pseudocode
initially
    heard ← {}                    -- the plan reported along each path
    start a timer for the end of each round 1, …, f + 1

on request to command plan        -- at the commander, in round 1
    heard[[me]] ← plan
    send Report([me], plan) to every lieutenant

on receiving Report(path, plan) from sender
    if is_credible(sender, path) and path is not in heard
        heard[path] ← plan

on timeout of round r, for r = 1, …, f, at a lieutenant
    for each (path, plan) in heard where path has length r
        send Report(path + [me], plan) to every general not on that path

on timeout of round f + 1
    if me is the commander
        decide heard[[me]], or Retreat if there is none
    else
        decide obtained([commander])

function obtained(path)           -- majority is Retreat on a tie
    told ← heard[path], or Retreat if there is no such report
    if path has length f + 1, return told
    return majority(told, obtained(path + [j]) for each j ∉ path + [me])
ANCHOR_END: pseudocode
*/

use crate::generals::{Command, Decide, FIRST, Path, Plan, Report};
use crate::layer::*;
use crate::service::{Deliver, ReliableLink};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// One general.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OralMessages {
    /// The number of generals.
    n: u32,
    /// The number of traitors that it tolerates: f.
    traitors: u32,
    round_length: Time,
    /// The current round, from 1.
    round: u32,
    /// The reports that this general has received.
    heard: BTreeMap<Path, Plan>,
}

/// The end of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RoundEnds(pub u32);

impl OralMessages {
    /// For `n` generals, of whom at most `traitors` are traitors. Messages that are sent at the
    /// beginning of a round must arrive before it ends.
    pub fn new(n: u32, traitors: u32, round_length: Time) -> Self {
        OralMessages { n, traitors, round_length, round: 1, heard: BTreeMap::new() }
    }

    // ANCHOR: obtained
    // ANCHOR: beside function obtained
    /// The plan that the last general of the path has stated, as general `me` believes.
    fn obtained(&self, me: NodeId, path: &[NodeId]) -> Plan {
        let told = self.heard.get(path).copied().unwrap_or(Plan::Retreat);
        if path.len() as u32 > self.traitors {
            return told;
        }
        let others = NodeId::all(self.n).filter(|node| *node != me && !path.contains(node));
        let reports = others.map(|node| self.obtained(me, &[path, &[node]].concat()));
        majority(std::iter::once(told).chain(reports))
    }
    // ANCHOR_END: obtained

    /// Tells every general that is not on the path.
    fn tell(&self, path: &[NodeId], plan: Plan, ctx: &mut Context<Self>) {
        for node in NodeId::all(self.n).filter(|node| !path.contains(node)) {
            ctx.send(node, Report { path: path.to_vec(), plan });
        }
    }

    // ANCHOR: is_credible
    /// Whether `me` may accept this report: its path leads from the commander to the sender,
    /// names no general twice, and arrives in time.
    fn is_credible(&self, me: NodeId, from: NodeId, path: &[NodeId]) -> bool {
        let different = path.iter().chain([&me]).collect::<BTreeSet<_>>().len() == path.len() + 1;
        let known = path.iter().all(|node| node.0 < self.n);
        let in_time = (self.round..=self.traitors + 1).contains(&(path.len() as u32));
        path.first() == Some(&FIRST) && path.last() == Some(&from) && different && known && in_time
    }
    // ANCHOR_END: is_credible
}

/// Attack if more than half of the plans say so.
pub fn majority(plans: impl IntoIterator<Item = Plan>) -> Plan {
    let (mut attack, mut all) = (0, 0);
    for plan in plans {
        attack += usize::from(plan == Plan::Attack);
        all += 1;
    }
    if 2 * attack > all { Plan::Attack } else { Plan::Retreat }
}

impl Layer for OralMessages {
    type Implements = Command;
    type Uses = ReliableLink<Report>;
    type Timer = RoundEnds;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::Byzantine, Timing::Synchronous);

    // ANCHOR: handlers
    /// Sets a timer for the end of each round.
    fn on_start(&mut self, ctx: &mut Context<Self>) {
        for round in 1..=self.traitors + 1 {
            let end = Time::from(round) * self.round_length;
            ctx.set_timer(RoundEnds(round), end..end + 1);
        }
    }

    // ANCHOR: beside on request to command
    /// The commander tells its plan to all others.
    fn on_request(&mut self, plan: Plan, ctx: &mut Context<Self>) {
        self.heard.insert(vec![ctx.me], plan);
        self.tell(&[ctx.me], plan, ctx);
    }

    // ANCHOR: beside on receiving Report
    /// Notes a report. If a general says two things, the first one counts.
    fn on_receive(
        &mut self,
        Deliver { from, msg: Report { path, plan } }: Deliver<Report>,
        ctx: &mut Context<Self>,
    ) {
        if self.is_credible(ctx.me, from, &path) {
            self.heard.entry(path).or_insert(plan);
        }
    }

    /// Passes on the messages of the round; decides after the last round.
    fn on_timeout(&mut self, RoundEnds(round): RoundEnds, ctx: &mut Context<Self>) {
        self.round = round + 1;
        // ANCHOR: beside on timeout of round f
        if round > self.traitors {
            let plan = match ctx.me {
                FIRST => self.heard.get(&vec![FIRST]).copied().unwrap_or(Plan::Retreat),
                me => self.obtained(me, &[FIRST]),
            };
            return ctx.indicate(Decide(plan));
        }
        // ANCHOR: beside on timeout of round r
        let news = self.heard.iter().filter(|(path, _)| path.len() as u32 == round);
        let me = ctx.me;
        for (path, &plan) in news.filter(|_| me != FIRST) {
            self.tell(&[path.as_slice(), &[me]].concat(), plan, ctx);
        }
    }
    // ANCHOR_END: handlers

    /// Starts with nothing: a general that was down counts as a traitor.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }

    /// It must be built for all nodes.
    fn fits_among(&self, nodes: u32) -> bool {
        self.n == nodes
    }
}
