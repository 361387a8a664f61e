//! A write quorum, a read quorum, and the replicas that are in both.

use super::canvas::{Canvas, GOOD, LINE, ONE, TWO, listed};

/// The replicas that have answered one operation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QuorumSet {
    /// The operation, such as `write x = 1`.
    pub title: String,
    /// The indexes of the replicas.
    pub members: Vec<usize>,
}

const WIDTH: i32 = 380;
/// The top of the replicas' boxes, and their height.
const REPLICAS: (i32, i32) = (62, 50);

/// Draws the replicas, each with its name and its value. The write quorum encloses its members from above, and the read
/// quorum from below.
pub fn overlap(replicas: &[(String, String)], write: &QuorumSet, read: &QuorumSet) -> String {
    let mut canvas = Canvas::default();
    let step = ((WIDTH - 8) / replicas.len().max(1) as i32).min(100);
    let start = (WIDTH - step * replicas.len() as i32) / 2;
    let left = |replica: usize| start + step * replica as i32;
    let (top, height) = REPLICAS;
    for (set, colour, y, title) in [(write, ONE, top - 26, 20), (read, TWO, top - 6, 164)] {
        canvas.text((WIDTH / 2, title), "", &set.title);
        for (first, count) in stretches(&set.members) {
            canvas.tinted((left(first) + 1, y), (step * count - 2, height + 32), colour);
        }
    }
    let is_shared =
        |replica: &usize| write.members.contains(replica) && read.members.contains(replica);
    for (replica, (name, value)) in replicas.iter().enumerate() {
        draw_replica(&mut canvas, (left(replica) + 6, step - 12), name, value, is_shared(&replica));
    }
    let names = |wanted: &dyn Fn(&usize) -> bool| {
        let members = (0..replicas.len()).filter(wanted);
        listed(&members.map(|replica| replicas[replica].0.clone()).collect::<Vec<_>>())
    };
    if (0..replicas.len()).any(|replica| is_shared(&replica)) {
        canvas.text((WIDTH / 2, 188), "run-told", &format!("in both: {}", names(&is_shared)));
    }
    let [written, asked] = [write, read].map(|set| names(&|it| set.members.contains(it)));
    let description = format!(
        "{}: {written}. {}: {asked}. In both: {}.",
        write.title,
        read.title,
        names(&is_shared)
    );
    canvas.finish((WIDTH, 198), &description)
}

fn draw_replica(
    canvas: &mut Canvas,
    (x, width): (i32, i32),
    name: &str,
    value: &str,
    is_shared: bool,
) {
    let (top, height) = REPLICAS;
    let (colour, line) = if is_shared { (GOOD, 4) } else { (LINE, 1) };
    canvas.raw(&format!(
        "<rect x=\"{x}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" rx=\"8\" \
             style=\"fill:var(--run-paper);stroke:{colour};stroke-width:{line}\"/>"
    ));
    canvas.text((x + width / 2, top + if value.is_empty() { 30 } else { 21 }), "run-name", name);
    canvas.text((x + width / 2, top + 40), "", value);
}

/// Returns the first member and the length of each stretch of neighbours.
fn stretches(members: &[usize]) -> Vec<(usize, i32)> {
    let mut members = members.to_vec();
    members.sort_unstable();
    members.dedup();
    members.chunk_by(|a, b| a + 1 == *b).map(|it| (it[0], it.len() as i32)).collect()
}
