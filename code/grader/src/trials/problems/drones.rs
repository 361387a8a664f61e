//! Scripts for problem 3, which lead the drones through several terms.

use super::waves::{self, Packets};
use crate::trials::{Director, Halt, Situation, Steered};
use distsys::layer::NodeId;
use distsys::sim::PacketId;
use templates::Runs;

/// Among three drones, a leader that accepts its own proposal at once hides most of these mistakes, so five take part.
const LATE_PROPOSAL: Situation = Situation {
    name: "a drone accepts a proposal without having voted, and then gets an older one",
    unless: "if a leader is not elected in one round trip",
    class: Runs::Cut,
    runs: 10,
    parameters: &[("scene", 2), ("nodes", 5)],
    script: |director| older_proposal_comes_late(director, |_, _| {}),
};

/// Mistakes in consensus that take three or four terms to show, which no search reaches in a student's time.
pub(super) const TERMS: &[Situation] = &[
    LATE_PROPOSAL,
    Situation {
        name: "drones with proposals of different terms restart before they report them",
        class: Runs::Crashes,
        script: |director| older_proposal_comes_late(director, Director::restart),
        ..LATE_PROPOSAL
    },
    Situation {
        name: "a leader repeats its proposal after a rival's term, and gets acknowledgements from both of its terms",
        runs: 15,
        script: proposal_is_repeated,
        ..LATE_PROPOSAL
    },
    Situation {
        name: "a candidate hears of an old proposal while a newer one is on its way to a majority",
        runs: 6,
        parameters: &[("scene", 2)],
        script: old_proposal_is_passed_on,
        ..LATE_PROPOSAL
    },
];

/// `meanwhile` happens to each of the last two voters, once it has entered a later term.
fn older_proposal_comes_late<'a>(
    director: &mut Director<'a>,
    meanwhile: fn(&mut Director<'a>, NodeId),
) -> Steered {
    let (mut it, [a, b, c, d, e]) = Campaigns::begin(director)?;
    let old = it.win(a, &[b, c])?;
    it.deliver(&old, &[a])?;
    let new = it.win(b, &[c, d])?;
    it.conclude(&new, &[b, c, e])?;
    meanwhile(it.director, e);
    it.deliver(&old, &[e])?;
    it.stand(d, &[a])?;
    meanwhile(it.director, a);
    waves::reactions(it.director)?;
    it.director.reached();
    let last = it.win(d, &[a, e])?;
    it.conclude(&last, &[a, d, e])
}

fn proposal_is_repeated(director: &mut Director) -> Steered {
    let (mut it, [a, b, c, d, e]) = Campaigns::begin(director)?;
    let first = it.win(a, &[b, c])?;
    let acknowledgements = it.deliver(&first, &[a, b])?;
    // Either `b` must note the new term of a proposal that it has already, or its old acknowledgement must not count,
    // whether that arrives late or in time.
    let (reached, is_late): (&[_], _) = match it.director.seed() % 3 {
        0 => (&[a, b, c], true),
        1 => (&[a, c], true),
        _ => (&[a, c], false),
    };
    if !is_late {
        it.deliver(&acknowledgements, &[a])?;
    }
    let rival = it.win(e, &[c, d])?;
    it.deliver(&rival, &[e])?;
    let repeated = it.win(a, &[b, c])?;
    if is_late {
        it.deliver(&acknowledgements, &[a])?;
    }
    it.conclude(&repeated, reached)?;
    it.director.reached();
    let last = it.win(e, &[b, d])?;
    it.conclude(&last, &[b, d, e])
}

fn old_proposal_is_passed_on(director: &mut Director) -> Steered {
    let (mut it, [a, b, c]) = Campaigns::begin(director)?;
    let old = it.win(b, &[a])?;
    it.deliver(&old, &[b])?;
    let new = it.win(c, &[a])?;
    it.stand(a, &[b])?;
    it.conclude(&new, &[b, c])?;
    it.director.reached();
    let last = it.win(a, &[b])?;
    it.conclude(&last, &[a, b])
}

/// Elections in which the script chooses the candidates and their voters.
struct Campaigns<'d, 'a> {
    director: &'d mut Director<'a>,
    volunteers: Vec<NodeId>,
}

impl<'d, 'a> Campaigns<'d, 'a> {
    /// The number of elections in which a drone may have to stand before its term is the highest.
    const TRIES: usize = 4;

    /// Starts the drones, and returns them in the order that the seed selects.
    fn begin<const N: usize>(director: &'d mut Director<'a>) -> Steered<(Self, [NodeId; N])> {
        let mut drones = std::array::from_fn(|index| NodeId(index as u32));
        drones.rotate_left(director.seed() as usize % N);
        if director.seed().is_multiple_of(2) {
            drones.reverse();
        }
        waves::begin(director)?;
        Ok((Campaigns { director, volunteers: Vec::new() }, drones))
    }

    fn deliver(&mut self, packets: &[PacketId], to: &[NodeId]) -> Steered<Packets> {
        waves::deliver(self.director, packets, to)
    }

    /// Lets a drone stand once and hear from these others. Returns what it sends then.
    fn stand(&mut self, candidate: NodeId, voters: &[NodeId]) -> Steered<Packets> {
        if !self.volunteers.contains(&candidate) {
            self.volunteers.push(candidate);
            self.director.ask(candidate, 1)?;
        }
        self.director.thaw(candidate);
        self.director.until(|it| !it.in_flight().is_empty())?;
        let requests = waves::reactions(self.director)?;
        let votes = self.deliver(&requests, &[&[candidate], voters].concat())?;
        self.deliver(&votes, &[candidate])
    }

    /// Lets a drone stand until the votes make it send something, which is taken for its proposal.
    fn win(&mut self, candidate: NodeId, voters: &[NodeId]) -> Steered<Packets> {
        for _ in 0..Self::TRIES {
            let proposal = self.stand(candidate, voters)?;
            if !proposal.is_empty() {
                return Ok(proposal);
            }
        }
        Err(Halt::Waited)
    }

    /// Lets a proposal reach these drones, and their acknowledgements its leader.
    fn conclude(&mut self, proposal: &[PacketId], drones: &[NodeId]) -> Steered {
        let leader = proposal.first().ok_or(Halt::Waited)?.from;
        let acknowledgements = self.deliver(proposal, drones)?;
        self.deliver(&acknowledgements, &[leader]).map(drop)
    }
}
