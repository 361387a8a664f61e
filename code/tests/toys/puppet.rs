//! Node that follows instructions, effect by effect.

use contract::facts::{LEADER, ROLE, TERM};
use contract::layer::*;
use contract::service::{Deliver, FairLossLink};

/// Instruction for a puppet.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Do {
    /// Send a packet with instructions for its receiver.
    Send(NodeId, Vec<Do>),
    /// Tell this number to the application.
    Say(u32),
    /// Remember this number, also on stable storage.
    Store(u32),
    /// Remember this number, in memory only.
    Note(u32),
    /// Set the timer with this name to a duration in this range.
    Set(&'static str, Time, Time),
    /// Cancel the timer with this name.
    Cancel(&'static str),
    /// Read the clock, and tell its reading to the application.
    ReadClock,
    /// Choose a number below this one, and tell it to the application.
    Choose(u32),
    /// Report from now on that it leads in this term; without a term, that it does not lead.
    Lead(Option<u64>),
    /// Choose a number of coins, at most two, and throw them; tell the application the number, then
    /// each result.
    ThrowCoins,
}

/// Message of a puppet to the application.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PuppetEvent {
    /// A number from [`Do::Say`].
    Said(u32),
    /// The timer with this name expired at this reading of the clock.
    Rang(&'static str, Reading),
    /// The reading of the clock.
    Clock(Reading),
    /// The result of a choice.
    Chose(u32),
}

/// Service of a puppet.
#[derive(Clone, Debug)]
pub struct Strings;
impl Service for Strings {
    type Request = Vec<Do>;
    type Indication = PuppetEvent;
}

/// Node that follows the instructions of the application and of packets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Puppet {
    /// Name from its creation.
    pub name: u32,
    /// Numbers that it remembers.
    pub memory: Vec<u32>,
    /// The term in which it claims to lead.
    pub leads: Option<u64>,
}

/// Stable storage of a puppet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log(pub Vec<u32>);

impl Stable for Log {
    type Change = u32;
    fn apply(&mut self, entry: u32) {
        self.0.push(entry);
    }
    fn tears(entries: &[&u32]) -> Vec<u32> {
        log_tears(entries)
    }
}

impl Puppet {
    /// Creates `n` puppets that remember nothing.
    pub fn troupe(n: u32) -> Vec<Puppet> {
        (0..n).map(|name| Puppet { name, ..Puppet::default() }).collect()
    }

    fn perform(&mut self, acts: Vec<Do>, ctx: &mut Context<Self>) {
        for act in acts {
            match act {
                Do::Send(to, acts) => ctx.send(to, acts),
                Do::Say(number) => ctx.indicate(PuppetEvent::Said(number)),
                Do::Store(number) => {
                    self.memory.push(number);
                    ctx.store(number);
                }
                Do::Note(number) => self.memory.push(number),
                Do::Set(timer, from, to) => ctx.set_timer(timer, from..to),
                Do::Cancel(timer) => ctx.cancel_timer(timer),
                Do::ReadClock => ctx.indicate(PuppetEvent::Clock(ctx.clock())),
                Do::Lead(term) => self.leads = term,
                Do::Choose(bound) => choose(bound, ctx),
                Do::ThrowCoins => {
                    let coins = ctx.choose(3);
                    ctx.indicate(PuppetEvent::Chose(coins));
                    (0..coins).for_each(|_| choose(2, ctx));
                }
            }
        }
    }
}

fn choose(bound: u32, ctx: &mut Context<Puppet>) {
    let answer = ctx.choose(bound);
    ctx.indicate(PuppetEvent::Chose(answer));
}

impl Layer for Puppet {
    type Implements = Strings;
    type Uses = FairLossLink<Vec<Do>>;
    type Timer = &'static str;
    type Stable = Log;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(&mut self, acts: Vec<Do>, ctx: &mut Context<Self>) {
        self.perform(acts, ctx);
    }
    fn on_receive(&mut self, packet: Deliver<Vec<Do>>, ctx: &mut Context<Self>) {
        self.perform(packet.msg, ctx);
    }
    fn on_timeout(&mut self, timer: &'static str, ctx: &mut Context<Self>) {
        ctx.indicate(PuppetEvent::Rang(timer, ctx.clock()));
    }
    fn on_recovery(fresh: Self, stable: Log, _: &mut Context<Self>) -> Self {
        Puppet { memory: stable.0, ..fresh }
    }
    fn facts(&self) -> Vec<Fact> {
        let mut facts = vec![Fact::number("remembers", self.memory.len() as u64)];
        if let Some(term) = self.leads {
            facts.extend([Fact::text(ROLE, LEADER), Fact::number(TERM, term)]);
        }
        facts
    }
}
