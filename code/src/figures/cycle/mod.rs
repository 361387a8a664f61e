//! Draws a cycle of dependencies.

mod operations;

pub use operations::{Cycle, Member, between_operations};

use super::drawing::{COLOURS, CSS, escape, identifier, text_width};
pub use histories::consistency::CycleStep;

const MARGIN: i32 = 10;
const BOX: i32 = 32;
const ARROW: i32 = 54;
/// Greatest number of characters of a text in the picture.
const SHOWN: usize = 90;

/// Returns the cycle as an SVG file.
pub fn svg(title: &str, steps: &[CycleStep]) -> String {
    picture("cycle", title, steps, true)
}

/// Returns the cycle as a figure for a page, with a caption and a picture that scrolls. `id` must
/// be unique on the page. The HTML contains no blank lines, because Markdown would end it there.
pub fn figure(id: &str, caption: &str, title: &str, steps: &[CycleStep]) -> String {
    let id = identifier(id);
    let (caption, label) = (escape(caption), escape(title));
    let picture = picture(&id, title, steps, false);
    format!(
        "<figure class=\"run\" id=\"{id}\">\n\
         <div class=\"run-box\" tabindex=\"0\" role=\"region\" aria-label=\"Picture: {label}\">\n\
         {picture}</div>\n<figcaption>{caption}</figcaption>\n</figure>\n"
    )
}

fn picture(id: &str, title: &str, steps: &[CycleStep], alone: bool) -> String {
    // Repeat the first step at the end to close the cycle.
    let again = steps.first().map(|first| CycleStep { text: "again".to_string(), ..first.clone() });
    let boxes: Vec<&CycleStep> = steps.iter().chain(&again).collect();
    let widest =
        |of: &dyn Fn(&CycleStep) -> i32| boxes.iter().map(|step| of(step)).max().unwrap_or(0);
    let names = widest(&|step| text_width(&step.name) * 5 / 4);
    let texts = names + 12 + widest(&|step| text_width(&shown(&step.text)));
    let labels = widest(&|step| text_width(&shown(&step.why)));
    let width = (texts + 24).max(labels + 60) + 2 * MARGIN;
    let height = 2 * MARGIN + boxes.len() as i32 * (BOX + ARROW) - ARROW;
    let why: Vec<&str> = steps.iter().map(|step| step.why.as_str()).collect();
    let mut out = open(id, title, &why.join(" "), (width, height), alone);
    for (row, step) in (0..).zip(&boxes) {
        let y = MARGIN + row * (BOX + ARROW);
        let (name, text) = (escape(&step.name), escape(&shown(&step.text)));
        let (left, base) = (MARGIN + 12, y + 21);
        out += &format!(
            "<rect class=\"run-note\" x=\"{MARGIN}\" y=\"{y}\" width=\"{}\" height=\"{BOX}\" rx=\"5\"/>\n\
             <text class=\"run-start run-name\" x=\"{left}\" y=\"{base}\">{name}</text>\n\
             <text class=\"run-start\" x=\"{}\" y=\"{base}\">{text}</text>\n",
            texts + 24,
            left + names + 12,
        );
        if row + 1 < boxes.len() as i32 {
            out += &arrow(y + BOX, &shown(&step.why));
        }
    }
    out + "</svg>\n"
}

/// Draws an arrow down from `y`, labelled with its reason.
fn arrow(y: i32, why: &str) -> String {
    let (x, tip) = (MARGIN + 26, y + ARROW);
    let (left, right, head) = (x - 5, x + 5, tip - 10);
    format!(
        "<g class=\"run-arrow\"><path d=\"M{x} {y}V{head}\"/>\
         <path class=\"run-head\" d=\"M{x} {tip}L{left} {head}H{right}Z\"/></g>\n\
         <text class=\"run-start\" x=\"{}\" y=\"{}\">{}</text>\n",
        x + 14,
        y + ARROW / 2 + 4,
        escape(why),
    )
}

fn open(id: &str, title: &str, why: &str, (width, height): (i32, i32), alone: bool) -> String {
    let (title, why) = (escape(title), escape(why));
    let (start, looks) = if alone {
        (
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"run-svg run-alone\"",
            format!(
                "<style>\n{COLOURS}{CSS}</style>\n\
             <rect class=\"run-paper\" width=\"{width}\" height=\"{height}\"/>\n"
            ),
        )
    } else {
        ("<svg class=\"run-svg\"", String::new())
    };
    format!(
        "{start} width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\" aria-labelledby=\"{id}-title {id}-desc\">\n\
         <title id=\"{id}-title\">{title}</title>\n<desc id=\"{id}-desc\">{why}</desc>\n{looks}"
    )
}

/// Returns the beginning of a text, with `…` if it was shortened.
fn shown(text: &str) -> String {
    let mut start: String = text.chars().take(SHOWN).collect();
    if start.len() < text.len() {
        start.push('…');
    }
    start
}
