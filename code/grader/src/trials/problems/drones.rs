//! Scripts for problem 3, which lead the drones through several terms.

use crate::trials::{Director, Halt, Situation, Steered};
use distsys::layer::{MICROS, NodeId};
use distsys::sim::PacketId;
use templates::Runs;

/// Mistakes in consensus that take three or four terms to show, which no search reaches in a student's time.
pub(super) const TERMS: &[Situation] = &[
    Situation {
        name: "a drone accepts a proposal without having voted, and then gets an older one",
        unless: "if a leader is not elected in one round trip",
        class: Runs::Cut,
        runs: 6,
        parameters: &[("scene", 2)],
        script: older_proposal_comes_late,
    },
    Situation {
        name: "a candidate hears of an old proposal while a newer one is on its way to a majority",
        unless: "if a leader is not elected in one round trip",
        class: Runs::Cut,
        runs: 6,
        parameters: &[("scene", 2)],
        script: old_proposal_is_passed_on,
    },
];

fn older_proposal_comes_late(director: &mut Director) -> Steered {
    let (mut it, [a, b, c]) = Campaigns::begin(director)?;
    let old = it.win(a, b)?;
    let new = it.win(b, a)?;
    it.conclude(&new, &[b, c])?;
    it.deliver(&old, &[c])?;
    it.director.reached();
    let last = it.win(a, c)?;
    it.conclude(&last, &[a, c])
}

fn old_proposal_is_passed_on(director: &mut Director) -> Steered {
    let (mut it, [a, b, c]) = Campaigns::begin(director)?;
    let old = it.win(b, a)?;
    it.deliver(&old, &[b])?;
    let new = it.win(c, a)?;
    it.stand(a, b)?;
    it.conclude(&new, &[b, c])?;
    it.director.reached();
    let last = it.win(a, b)?;
    it.conclude(&last, &[a, b])
}

/// Packets that are held back.
type Packets = Vec<PacketId>;

/// Elections among three drones, in which no packet arrives and no timer expires until the script says so.
struct Campaigns<'d, 'a> {
    director: &'d mut Director<'a>,
    volunteers: Vec<NodeId>,
}

impl<'d, 'a> Campaigns<'d, 'a> {
    /// The number of elections in which a drone may have to stand before its term is the highest.
    const TRIES: usize = 4;

    /// Starts the drones, and returns them in the order that the seed selects.
    fn begin(director: &'d mut Director<'a>) -> Steered<(Self, [NodeId; 3])> {
        let mut drones = [0, 1, 2].map(NodeId);
        drones.rotate_left(director.seed() as usize % 3);
        if director.seed().is_multiple_of(2) {
            drones.reverse();
        }
        director.slow_down();
        let mut campaigns = Campaigns { director, volunteers: Vec::new() };
        campaigns.reactions()?;
        Ok((campaigns, drones))
    }

    /// Returns the packets that the last decisions have caused.
    fn reactions(&mut self) -> Steered<Packets> {
        self.director.wait(MICROS)?;
        Ok(self.director.freeze())
    }

    /// Lets those of the packets arrive that are for these drones, and returns what they send.
    fn deliver(&mut self, packets: &[PacketId], to: &[NodeId]) -> Steered<Packets> {
        self.director.release(|it| packets.contains(&it) && to.contains(&it.to), 1);
        self.reactions()
    }

    /// Lets a drone stand once and hear from one other. Returns what it sends then.
    fn stand(&mut self, candidate: NodeId, voter: NodeId) -> Steered<Packets> {
        if !self.volunteers.contains(&candidate) {
            self.volunteers.push(candidate);
            self.director.ask(candidate, 1)?;
        }
        self.director.thaw(candidate);
        self.director.until(|it| !it.in_flight().is_empty())?;
        let requests = self.reactions()?;
        let votes = self.deliver(&requests, &[candidate, voter])?;
        self.deliver(&votes, &[candidate])
    }

    /// Lets a drone stand until a vote makes it send something, which is taken for its proposal.
    fn win(&mut self, candidate: NodeId, voter: NodeId) -> Steered<Packets> {
        for _ in 0..Self::TRIES {
            let proposal = self.stand(candidate, voter)?;
            if !proposal.is_empty() {
                return Ok(proposal);
            }
        }
        Err(Halt::Waited)
    }

    /// Lets a proposal reach a majority, and their acknowledgements its leader.
    fn conclude(&mut self, proposal: &[PacketId], majority: &[NodeId]) -> Steered {
        let leader = proposal.first().ok_or(Halt::Waited)?.from;
        let acknowledgements = self.deliver(proposal, majority)?;
        self.deliver(&acknowledgements, &[leader]).map(drop)
    }
}
