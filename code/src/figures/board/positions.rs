//! Total order broadcast as one instance of consensus for each position.

use super::canvas::{CHIP, Canvas, GOOD, LINE, PACKET, chip_width, listed};

/// One position in the delivery order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Position {
    /// Each proposal for this position: the name of a node, and its message.
    pub proposals: Vec<(String, String)>,
    /// The message that was decided.
    pub winner: String,
}

/// The width of a position's column, and that of the box in it.
const COLUMN: i32 = 188;
const BOX: i32 = 172;
/// The upper edges of the proposals, the box and the winner.
const PROPOSALS: i32 = 22;
const CONSENSUS: i32 = 76;
const WINNER: i32 = 152;
const BOX_HEIGHT: i32 = 46;

/// Draws a box for each position, with the proposals going in and the winner coming out.
pub fn positions(positions: &[Position]) -> String {
    let mut canvas = Canvas::default();
    let mut description = Vec::new();
    for (number, Position { proposals, winner }) in (1..).zip(positions) {
        let middle = COLUMN * number - COLUMN / 2;
        let left = middle - BOX / 2;
        let room = BOX / proposals.len().max(1) as i32;
        let mut proposed = Vec::new();
        for (place, (node, message)) in (0..).zip(proposals) {
            let x = left + room * place + room / 2;
            canvas.text((x, PROPOSALS - 7), "run-time", &format!("{node} proposes"));
            canvas.chip((x - chip_width(message) / 2, PROPOSALS), PACKET, message);
            draw_arrow(&mut canvas, x, (PROPOSALS + CHIP, CONSENSUS), PACKET);
            proposed.push(format!("{node} proposes {message}"));
        }
        canvas.tinted((left, CONSENSUS), (BOX, BOX_HEIGHT), LINE);
        canvas.text((middle, CONSENSUS + 19), "", "consensus on");
        canvas.text((middle, CONSENSUS + 37), "run-name", &format!("position {number}"));
        draw_arrow(&mut canvas, middle, (CONSENSUS + BOX_HEIGHT, WINNER), GOOD);
        let outcome = format!("all deliver {winner}");
        canvas.chip((middle - chip_width(&outcome) / 2, WINNER), GOOD, &outcome);
        description.push(format!("Position {number}: {}, and {outcome}.", listed(&proposed)));
    }
    let size = (COLUMN * positions.len() as i32, WINNER + CHIP + 4);
    canvas.finish(size, &description.join(" "))
}

/// Draws an arrow that points down.
fn draw_arrow(canvas: &mut Canvas, x: i32, (top, bottom): (i32, i32), colour: &str) {
    canvas.path(&format!("M{x} {top}V{}m-4 -7l4 7l4 -7", bottom - 2), colour, 2);
}
