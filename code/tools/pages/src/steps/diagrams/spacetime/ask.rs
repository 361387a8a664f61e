//! The setting `ask:`, which lets the reader type the timestamps into the picture.
//!
//! The page gets a second picture, with room for a field at each event, and the causes of each event. From these,
//! `code/web/review/timestamps.js` computes the timestamps, so the page never contains them.

use figures::drawing::escape;
use figures::layout::measure::{Direction, Point};
use figures::layout::{Label, Layout, Look};
use figures::sketch::Sketch;
use serde_json::{Value, json};

use super::{is_step, laid_out};
use crate::steps::diagrams::lines::Mistake;

/// Loads the script. It has no braces, which a figure's HTML cannot contain.
const LOADER: &str = "<script>document.head.appendChild(document.createElement('script')).src = \
                      path_to_root + 'review/timestamps.js';</script>";

/// The clock whose timestamps the reader types.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ask {
    Lamport,
    Vector,
}

impl Ask {
    /// Reads the value of `ask:`.
    pub(super) fn read(value: &str) -> Result<Self, String> {
        match value.to_lowercase().as_str() {
            "lamport" => Ok(Ask::Lamport),
            "vector" | "vectors" => Ok(Ask::Vector),
            _ => Err("name one clock: write `ask: lamport` or `ask: vector`".to_owned()),
        }
    }

    /// Returns the HTML from which the script makes the form. `draw` turns a layout into a picture.
    pub(super) fn form(
        self,
        sketch: &Sketch,
        draw: impl FnOnce(&Layout) -> String,
    ) -> Result<String, Mistake> {
        let (layout, fields) = self.layout(sketch)?;
        let data = json!({
            "clock": if self == Ask::Lamport { "lamport" } else { "vector" },
            "nodes": sketch.nodes,
            "events": events(sketch, &fields),
        });
        let (data, svg) = (escape(&data.to_string()), draw(&layout));
        Ok(format!("<template data-ask=\"{data}\">{svg}</template>{LOADER}"))
    }

    /// Returns a layout with room for the fields, and the labels that stood in for them, from the top.
    fn layout(self, sketch: &Sketch) -> Result<(Layout, Vec<Label>), Mistake> {
        let digits = if self == Ask::Lamport { 6 } else { 2 * sketch.nodes.len() + 3 };
        let mut padded = sketch.clone();
        for event in padded.events.iter_mut().filter(|event| is_step(event.kind)) {
            event.stamp = "0".repeat(digits);
        }
        let mut layout = laid_out(&padded)?;
        stretch(&mut layout);
        let fields = layout.labels.extract_if(.., |label| label.look == Look::Deliver).collect();
        Ok((layout, fields))
    }
}

/// Describes the events that have fields. `sent` is the position of a message's send event in the same list.
fn events(sketch: &Sketch, fields: &[Label]) -> Vec<Value> {
    let describe = |field: &Label| {
        let index = field.index?;
        let message = sketch.messages.iter().find(|message| message.end == Some(index));
        let sent = message.and_then(|it| fields.iter().position(|of| of.index == Some(it.sent)));
        let (left, right, ..) = field.place.room.bounds();
        Some(json!({
            "node": sketch.events[index].node,
            "says": sketch.events[index].sentence,
            "sent": sent,
            "left": left,
            "width": right - left,
            "y": field.place.centre.y,
        }))
    };
    fields.iter().filter_map(describe).collect()
}

/// Makes a layout half as tall again, because a field that a finger can hit is taller than a line of text.
fn stretch(layout: &mut Layout) {
    // The names and the tops of the lifelines stay where they are.
    let top = layout.spans.iter().map(|span| span.top).min().unwrap_or_default();
    let lower = |y: &mut i32| *y += (*y - top).max(0) / 2;
    lower(&mut layout.height);
    layout.spans.iter_mut().flat_map(|it| [&mut it.top, &mut it.bottom]).for_each(lower);
    layout.arrows.iter_mut().flat_map(|it| [&mut it.from.y, &mut it.to.y]).for_each(lower);
    layout.marks.iter_mut().for_each(|mark| lower(&mut mark.at.y));
    for Label { place, .. } in &mut layout.labels {
        lower(&mut place.centre.y);
        let Direction { x, y } = place.along;
        place.along = Direction::between(Point::at(0, 0), Point::at(x, y * 3 / 2));
    }
}
