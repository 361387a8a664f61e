//! One transaction of two-phase commit: the votes, the locks, and who knows the decision.

use super::canvas::{Canvas, GOOD, INK, LINE, WAIT};

/// What a node knows about the outcome of a transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    /// It has promised nothing.
    #[default]
    Undecided,
    /// It has voted yes, and has not learnt the decision.
    InDoubt,
    /// It knows that the transaction commits.
    Committed,
    /// It knows that the transaction aborts.
    Aborted,
}

impl Phase {
    fn look(self) -> (&'static str, &'static str) {
        match self {
            Phase::Undecided => ("undecided", LINE),
            Phase::InDoubt => ("in doubt", WAIT),
            Phase::Committed => ("committed", GOOD),
            Phase::Aborted => ("aborted", INK),
        }
    }
}

/// A participant of the transaction.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Participant {
    /// Name of the node.
    pub name: String,
    /// Its vote, once it is cast.
    pub vote: Option<bool>,
    /// Whether the coordinator has received this vote.
    pub is_counted: bool,
    /// The keys that it has promised to keep locked.
    pub locks: Vec<String>,
    /// What it knows about the outcome.
    pub phase: Phase,
}

const WIDTH: i32 = 380;
const TOP: i32 = 112;

/// Draws the coordinator above its participants, with each vote on the line between them.
pub fn votes(title: &str, coordinator: Phase, participants: &[Participant]) -> String {
    let mut canvas = Canvas::default();
    let (decision, colour) = coordinator.look();
    canvas.tinted((80, 4), (220, 46), colour);
    canvas.text((WIDTH / 2, 23), "run-name", title);
    canvas.text((WIDTH / 2, 41), "", decision);
    let mut description = format!("{title}: {decision}.");
    let step = (WIDTH / participants.len().max(1) as i32).min(150);
    let start = (WIDTH - step * (participants.len() as i32 - 1)) / 2;
    for (participant, x) in participants.iter().zip((start..).step_by(step as usize)) {
        let (phase, colour) = participant.phase.look();
        let vote = draw_vote(&mut canvas, participant, x);
        canvas.tinted((x - step / 2 + 5, TOP), (step - 10, 72), colour);
        canvas.text((x, TOP + 20), "run-name", &participant.name);
        canvas.text((x, TOP + 39), "", phase);
        description += &format!(" {}: {vote}, {phase}", participant.name);
        if !participant.locks.is_empty() {
            let keys = participant.locks.join(", ");
            draw_lock(&mut canvas, x - 36, TOP + 54);
            canvas.text((x - 18, TOP + 62), "run-start", &format!("on key {keys}"));
            description += &format!(", {keys} locked");
        }
        description.push('.');
    }
    canvas.finish((WIDTH, TOP + 78), &description)
}

/// Draws the line from a participant to the coordinator, and returns its label.
fn draw_vote(canvas: &mut Canvas, participant: &Participant, x: i32) -> &'static str {
    let (says, colour) = match (participant.vote, participant.is_counted) {
        (None, _) => ("no vote yet", LINE),
        (Some(true), true) => ("yes, received", GOOD),
        (Some(true), false) => ("yes, not received", WAIT),
        (Some(false), true) => ("no, received", INK),
        (Some(false), false) => ("no, not received", INK),
    };
    let top = WIDTH / 2 + (x - WIDTH / 2) / 2;
    canvas.path(&format!("M{top} 50L{x} 78M{x} 100V{TOP}"), colour, 2);
    canvas.text((x, 94), "", says);
    says
}

fn draw_lock(canvas: &mut Canvas, x: i32, y: i32) {
    canvas.path(&format!("M{} {y}v-3a3 3 0 0 1 6 0v3", x + 3), WAIT, 2);
    canvas.raw(&format!(
        "<rect x=\"{x}\" y=\"{y}\" width=\"12\" height=\"9\" rx=\"2\" style=\"fill:{WAIT}\"/>"
    ));
}
