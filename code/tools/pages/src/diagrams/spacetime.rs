//! Blocks of the kind `spacetime`: a run with one event on each line.

mod ask;
mod clocks;
mod run;
mod statement;
#[cfg(test)]
mod tests;

use figures::layout::Layout;
use figures::sketch::{Kind, Sketch};

use super::figure::Figure;
use super::lines::{Block, Mistake, listed};
use super::names::Names;
use ask::Ask;
use clocks::Clocks;
use run::Run;
use statement::Statement;

const SETTINGS: [&[&str]; 4] = [
    &["nodes", "processes", "participants"],
    &["clocks", "clock", "timestamps"],
    &["ask"],
    &["caption", "title"],
];

/// Draws a block. The ids in the picture start with `id`.
pub(super) fn figure(id: &str, text: &str) -> Result<Figure, Mistake> {
    let block = Block::read(text, &SETTINGS)?;
    let (sketch, clocks) = sketch(&block)?;
    let ask = ask(&block, &sketch)?;
    let nodes = listed(&sketch.nodes);
    let title = match block.caption() {
        "" => format!("A run of {nodes}"),
        caption => caption.to_owned(),
    };
    let description = format!("Space-time diagram, time flowing down, with {nodes} as columns.");
    let draw = |id: &str, layout: &Layout| sketch.inline(id, layout, &title, &description);
    let form = ask.map(|ask| ask.form(&sketch, |layout| draw(&format!("{id}-form"), layout)));
    Ok(Figure {
        svg: draw(id, &laid_out(&sketch)?),
        form: form.transpose()?,
        title,
        caption: vec![block.caption().to_owned(), clocks.legend(&sketch.nodes)],
        fold: "The same run in words",
        sentences: sentences(&sketch),
    })
}

fn laid_out(sketch: &Sketch) -> Result<Layout, Mistake> {
    let layout = sketch.layout();
    if layout.left_out > 0 {
        let what = "there is no room for all labels: split the diagram, or shorten the labels";
        return Err(Mistake::of_block(what));
    }
    Ok(layout)
}

/// Returns the clock whose timestamps the reader is to type, if any.
fn ask(block: &Block, sketch: &Sketch) -> Result<Option<Ask>, Mistake> {
    let read = |value| {
        if sketch.events.iter().any(|event| !event.stamp.is_empty()) {
            return Err(
                "a diagram either shows timestamps or asks for them: remove `clocks:` or `ask:`"
                    .to_owned(),
            );
        }
        if !sketch.events.iter().any(|event| is_step(event.kind)) {
            return Err("no event has a timestamp: write a line such as `A -> B: m1`".to_owned());
        }
        Ask::read(value)
    };
    block.setting("ask").map(|line| line.read(read)).transpose()
}

/// Reads the run of a block, with its timestamps.
fn sketch(block: &Block) -> Result<(Sketch, Clocks), Mistake> {
    let clocks = block.setting("clocks").map(|line| line.read(Clocks::read));
    let clocks = clocks.transpose()?.unwrap_or_default();
    let mut names = Names::of(block, "nodes")?;
    let mut statements = Vec::new();
    for line in &block.lines {
        statements.push(line.read(|text| Statement::read(text, &mut names))?);
    }
    let mut run = Run::of(names.in_order());
    for (line, statement) in block.lines.iter().zip(&statements) {
        line.read(|_| run.play(statement))?;
    }
    let mut sketch = run.sketch;
    if sketch.nodes.is_empty() {
        return Err(Mistake::of_block(
            "the block has no events: write a line such as `A -> B: m1`",
        ));
    }
    clocks.stamp(&mut sketch);
    Ok((sketch, clocks))
}

/// Returns a sentence for each event, and for each message that is still in flight.
fn sentences(sketch: &Sketch) -> Vec<String> {
    let open = sketch.messages.iter().filter(|message| message.end.is_none());
    let open =
        open.map(|message| format!("{} is still in flight", run::described(sketch, message)));
    sketch.events.iter().map(|event| event.sentence.clone()).chain(open).collect()
}

/// Returns whether events of this kind are steps of a node, which its clocks count.
fn is_step(kind: Kind) -> bool {
    matches!(kind, Kind::Send | Kind::Receive | Kind::Local | Kind::Deliver)
}
