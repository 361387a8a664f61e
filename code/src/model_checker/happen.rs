//! Effects of events in the checker: a handler runs on a copy of the node, and its effects are
//! carried out.

use crate::{
    Action, Envelope, Explorable, Explored, GlobalState, Host, Input, Packets, Shared, Steps,
};
use contract::layer::*;
use contract::service::{Deliver, SendTo};
use simulator::step::{Event, step};
use simulator::trace::{Record, Trace, What};
use std::collections::VecDeque;
use std::sync::Arc;

/// Result of a handler, before any effect is carried out.
#[derive(Clone)]
pub(super) struct Outcome<N: Layer> {
    pub(super) state: N,
    pub(super) effects: VecDeque<Effect<N>>,
    pub(super) env: Env,
}

impl<N: Explorable> Explored<N> {
    /// Returns the state to which the action leads.
    pub(super) fn after(&self, now: &GlobalState<N>, action: &Action<N>) -> GlobalState<N> {
        self.after_outcome(now, action, None)
    }

    /// Returns the state to which the action leads. Runs the handler only if its outcome is not given.
    pub(super) fn after_outcome(
        &self,
        now: &GlobalState<N>,
        action: &Action<N>,
        outcome: Option<Outcome<N>>,
    ) -> GlobalState<N> {
        let mut next = GlobalState { steps: Steps(now.steps.0 + 1), ..now.clone() };
        match action {
            Action::Event { node, input, answers, crash } => {
                let run = || self.outcome(now, *node, input, Choices::enumerated(answers.clone()));
                let outcome = outcome.unwrap_or_else(run);
                self.happen(&mut next, *node, input, outcome, *crash);
            }
            Action::Crash(node) => Self::crash(&mut next, *node),
            Action::Lose(envelope) => self.take_out(&mut next, envelope),
            Action::Tick => next.at += self.ticks.each,
        }
        next
    }

    /// Carries out the outcome of `input`. If `crash` is given, the node crashes after this number
    /// of effects, where stores that are written at once count as one.
    pub(super) fn happen(
        &self,
        now: &mut GlobalState<N>,
        node: NodeId,
        input: &Input<N>,
        outcome: Outcome<N>,
        crash: Option<u32>,
    ) {
        // Most packets that arrive again change nothing, so the host need not be copied and hashed.
        if let Input::Receive(envelope) = input
            && crash.is_none()
            && outcome.only_sends(now.hosts[node].state.as_ref())
        {
            self.take_out(now, envelope);
            for effect in outcome.effects {
                if let Effect::Request(sent) = effect {
                    self.send(now, node, sent);
                }
            }
            return;
        }
        self.change_host(now, node, input, outcome, crash);
    }

    /// Like [`happen`](Self::happen), but always makes a new host.
    fn change_host(
        &self,
        now: &mut GlobalState<N>,
        node: NodeId,
        input: &Input<N>,
        mut outcome: Outcome<N>,
        crash: Option<u32>,
    ) {
        let (effects, Outcome { state, env, .. }) = (outcome.carried_out(crash), outcome);
        let mut host = now.hosts[node].with(Some(state));
        let mut news = EventRecords { at: now.at, node, cause: None, records: Vec::new() };
        match input {
            Input::Start => {}
            Input::Request(ordinal) => {
                let request = self.requests[*ordinal as usize].1.clone();
                news.see(What::Request { ordinal: *ordinal, request });
                news.cause = Some(now.seen.records.len() as u64);
                host.requests += 1;
            }
            Input::Receive(envelope) => self.take_out(now, envelope),
            Input::Timeout(timer) => {
                host.timers.remove(timer);
                now.timeouts = now.timeouts.map(|left| left - 1);
            }
            Input::Recover => news.see(What::Recover),
        }
        for effect in effects {
            match effect {
                Effect::Request(sent) => self.send(now, node, sent),
                Effect::SetTimer(timer, span) => {
                    host.timers.insert(timer, self.due(now, node, span.start));
                }
                effect => host.carry_out(effect, &mut news),
            }
        }
        if crash.is_some() {
            host.crash(&mut news);
        }
        now.hosts[node] = self.shared(host);
        now.endless = now.endless.or(env.endless.then_some(node));
        news.add_to(&mut now.seen);
    }

    /// Hashes a host. If time passes, its node's `Debug` text counts too, because the `Hash` of a
    /// `Workspace` leaves out the times of its locks. No such node can be renamed for a symmetry.
    fn shared(&self, host: Host<N>) -> Shared<Host<N>> {
        if self.ticks.most == 0 || self.symmetry.is_some() || host.state.is_none() {
            return Shared::new(host);
        }
        let text = format!("{:?}", host.state);
        Shared::described(host, &text)
    }

    /// Crashes a node between two events.
    fn crash(now: &mut GlobalState<N>, node: NodeId) {
        let mut host = now.hosts[node].with(None);
        let mut news = EventRecords { at: now.at, node, cause: None, records: Vec::new() };
        host.crash(&mut news);
        now.hosts[node] = Shared::new(host);
        news.add_to(&mut now.seen);
    }

    fn send(&self, now: &mut GlobalState<N>, from: NodeId, sent: SendTo<N::Packet>) {
        let envelope = Envelope { from, to: sent.to, packet: sent.msg };
        let forged = self.forging.map(|forge| forge(&envelope));
        if self.packets == Packets::Reliable || now.packets.count(&envelope) == 0 {
            Arc::make_mut(&mut now.packets).insert(envelope);
            now.sent = now.sent.map(|sent| sent + 1);
        }
        for envelope in forged.unwrap_or_default() {
            if now.packets.count(&envelope) == 0 {
                Arc::make_mut(&mut now.packets).insert(envelope);
            }
        }
    }

    /// Removes a packet that arrived, unless the network may deliver it again.
    fn take_out(&self, now: &mut GlobalState<N>, envelope: &Envelope<N::Packet>) {
        if self.packets == Packets::Reliable {
            Arc::make_mut(&mut now.packets).remove(envelope);
        }
    }

    /// Runs the node's handler for `input` on a copy of its state.
    pub(super) fn outcome(
        &self,
        now: &GlobalState<N>,
        node: NodeId,
        input: &Input<N>,
        choices: Choices,
    ) -> Outcome<N> {
        let host = &now.hosts[node];
        let fresh = || self.nodes[node.0 as usize].clone();
        let event = match input {
            Input::Start => Event::Start,
            Input::Request(place) => Event::Request(self.requests[*place as usize].1.clone()),
            Input::Receive(Envelope { from, packet, .. }) => {
                Event::Receive(Deliver { from: *from, msg: packet.clone() })
            }
            Input::Timeout(timer) => Event::Timeout(timer.clone()),
            Input::Recover => Event::Recover(host.stable.clone()),
        };
        let state = host.state.clone().unwrap_or_else(fresh);
        Outcome::of(state, event, Env::new(node, self.clocks[node].read(now.at), choices))
    }
}

impl<N: Explorable> GlobalState<N> {
    /// Returns whether an input that was possible a moment ago still is.
    pub(super) fn admits(&self, node: NodeId, input: &Input<N>) -> bool {
        self.endless.is_none()
            && match input {
                Input::Timeout(timer) => self.hosts[node].timers.contains_key(timer),
                _ => true,
            }
    }
}

impl<N: Explorable> Host<N> {
    /// Returns the host with another state.
    fn with(&self, state: Option<N>) -> Self {
        let (stable, timers) = (self.stable.clone(), self.timers.clone());
        Host { state, stable, timers, requests: self.requests, crashes: self.crashes }
    }
    fn carry_out(&mut self, effect: Effect<N>, news: &mut EventRecords<N>) {
        match effect {
            Effect::Request(_) | Effect::SetTimer(..) => {}
            Effect::Indicate(indication) => news.see(What::Deliver { indication }),
            Effect::Store(change) => self.stable.apply(change),
            Effect::CancelTimer(timer) => {
                self.timers.remove(&timer);
            }
        }
    }
    /// Does not record the number of effects before the crash, because their results are all that
    /// matters.
    fn crash(&mut self, news: &mut EventRecords<N>) {
        self.state = None;
        self.timers.clear();
        self.crashes += 1;
        let what = What::CRASH;
        news.records.push(Record { at: news.at, node: news.node, cause: news.cause, what });
    }
}

/// Records of one event.
struct EventRecords<N: Explorable> {
    at: Time,
    node: NodeId,
    /// Index of the record of the event itself, which is the cause of a crash within it.
    cause: Option<u64>,
    records: Vec<Record<N>>,
}

impl<N: Explorable> EventRecords<N> {
    fn see(&mut self, what: What<N>) {
        self.records.push(Record { at: self.at, node: self.node, cause: None, what });
    }
    fn add_to(self, seen: &mut Shared<Trace<N>>) {
        if !self.records.is_empty() {
            let mut trace = Trace::clone(seen);
            trace.records.extend(self.records);
            *seen = Shared::new(trace);
        }
    }
}

impl<N: Layer> Outcome<N> {
    fn of(mut state: N, event: Event<N>, mut env: Env) -> Self {
        let mut effects = VecDeque::new();
        step(&mut state, event, &mut env, &mut effects);
        Outcome { state, effects, env }
    }
    /// Returns whether the node still has the state `before`, and all its effects are packets.
    pub(super) fn only_sends(&self, before: Option<&N>) -> bool {
        !self.env.endless
            && self.effects.iter().all(|effect| matches!(effect, Effect::Request(_)))
            && before == Some(&self.state)
    }
    /// Removes and returns the effects that are carried out before the crash, if there is one.
    fn carried_out(&mut self, crash: Option<u32>) -> VecDeque<Effect<N>> {
        let start = crash.and_then(|steps| self.starts_of_steps().get(steps as usize).copied());
        let mut effects = std::mem::take(&mut self.effects);
        effects.truncate(start.unwrap_or(effects.len()));
        effects
    }

    /// Returns the indices of the effects before which a crash makes a difference: the stores of a
    /// step are written at once.
    pub(super) fn starts_of_steps(&self) -> Vec<usize> {
        let mut steps = self.env.steps.iter().copied();
        // Number of stores that still belong to the current step.
        let mut left = 0;
        let mut starts = Vec::new();
        for (place, effect) in self.effects.iter().enumerate() {
            let is_store = matches!(effect, Effect::Store(_));
            if !is_store || left == 0 {
                starts.push(place);
            }
            if is_store {
                if left == 0 {
                    left = steps.next().unwrap_or(usize::MAX);
                }
                left -= 1;
            }
        }
        starts
    }
}
