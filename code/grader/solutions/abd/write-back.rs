//! ABD in which a get always takes two rounds.
//!
//! In the notebook, a get sends the newest value only to replicas that did not answer with it, and
//! ends after one round if a majority did. Here a get always asks a majority to write the value
//! that it has read, as in the paper (Attiya, Bar-Noy and Dolev 1995). There is one type of
//! request, and an answer repeats the question that it belongs to.
//!
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::quorum::majority;
use distsys::service::*;
use std::collections::BTreeMap;

/// The number of a set and the value that it wrote. The greater pair is newer.
type Pair = (u64, Option<u64>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Question {
    /// What is the value of this register?
    Look(Key),
    /// Store this value, unless you have a newer one.
    Write(Key, Pair),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    Ask(OpId, Question),
    /// The question, and the replica's value of the register after it.
    Answer(OpId, Question, Pair),
}

/// The current round of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Round {
    is_get: bool,
    question: Question,
    answers: BTreeMap<NodeId, Pair>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Abd {
    replicas: Vec<NodeId>,
    patience: Time,
    rounds: BTreeMap<OpId, Round>,
    kept: RegisterState,
}

impl Abd {
    pub fn new(replicas: Vec<NodeId>, patience: Time) -> Self {
        Abd { replicas, patience, rounds: BTreeMap::new(), kept: RegisterState::default() }
    }

    fn store(&mut self, step: RegisterWrite, ctx: &mut Context<Self>) {
        self.kept.apply(step.clone());
        ctx.store(step);
    }

    fn begin(&mut self, op: OpId, is_get: bool, question: Question, ctx: &mut Context<Self>) {
        self.rounds.insert(op, Round { is_get, question, answers: BTreeMap::new() });
        self.on_timeout(op, ctx);
    }

    /// Answers a question at a replica.
    fn answer(&mut self, question: &Question, ctx: &mut Context<Self>) -> Pair {
        let (Question::Look(key) | Question::Write(key, _)) = *question;
        let own = self.kept.registers.get(&key).copied().unwrap_or_default();
        match *question {
            Question::Write(_, pair) if pair > own => {
                self.store(RegisterWrite::Holds(key, pair), ctx);
                pair
            }
            _ => own,
        }
    }

    /// Ends the round if a majority has answered.
    fn on_answer(&mut self, op: OpId, ctx: &mut Context<Self>) {
        let Some(Round { is_get, question, answers }) = self.rounds.get(&op) else { return };
        if answers.len() < majority(self.replicas.len()) {
            return;
        }
        let newest = answers.values().max().copied().unwrap_or_default();
        match *question {
            Question::Look(key) => self.begin(op, true, Question::Write(key, newest), ctx),
            Question::Write(_, (_, value)) => {
                let result =
                    if *is_get { RegisterResult::Got(value) } else { RegisterResult::Done };
                self.rounds.remove(&op);
                ctx.cancel_timer(op);
                ctx.indicate(Return { op, result });
            }
        }
    }
}

impl Layer for Abd {
    type Implements = Registers<u64>;
    type Uses = FairLossLink<Packet>;
    type Timer = OpId;
    type Stable = RegisterState;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(
        &mut self,
        Invoke { op, call }: Invoke<RegisterOp<u64>>,
        ctx: &mut Context<Self>,
    ) {
        match call {
            RegisterOp::Get(key) => self.begin(op, true, Question::Look(key), ctx),
            RegisterOp::Set(key, value) => {
                let number = self.kept.sets + 1;
                self.store(RegisterWrite::Sets(number), ctx);
                self.begin(op, false, Question::Write(key, (number, Some(value))), ctx);
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Ask(op, question) => {
                let pair = self.answer(&question, ctx);
                ctx.send(from, Packet::Answer(op, question, pair));
            }
            Packet::Answer(op, question, pair) => {
                let round = self.rounds.get_mut(&op).filter(|round| round.question == question);
                if let Some(round) = round {
                    round.answers.insert(from, pair);
                    self.on_answer(op, ctx);
                }
            }
        }
    }

    /// Asks all replicas that have not answered, and repeats this after a while.
    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        let Some(Round { question, answers, .. }) = self.rounds.get(&op) else { return };
        for &node in self.replicas.iter().filter(|node| !answers.contains_key(node)) {
            ctx.send(node, Packet::Ask(op, question.clone()));
        }
        ctx.set_timer(op, self.patience..self.patience + 1);
    }

    fn on_recovery(fresh: Self, kept: RegisterState, _: &mut Context<Self>) -> Self {
        Abd { kept, ..fresh }
    }
}

/// The state on stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RegisterState {
    /// As the writer: the number of its sets.
    sets: u64,
    /// As a replica: the value of each register.
    registers: BTreeMap<Key, Pair>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RegisterWrite {
    Sets(u64),
    Holds(Key, Pair),
}

impl Stable for RegisterState {
    type Change = RegisterWrite;
    fn apply(&mut self, step: RegisterWrite) {
        match step {
            RegisterWrite::Sets(sets) => self.sets = sets,
            RegisterWrite::Holds(key, pair) => _ = self.registers.insert(key, pair),
        }
    }
}
