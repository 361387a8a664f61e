//! Draws space-time diagrams for a box of a given width: those of labs and reports, and the files of the zoo.

use crate::drawing::{COLOURS, CSS, escape};
use crate::figure::{explain_bars, mark};
pub use crate::layout::boxed::Space;
use crate::layout::boxed::{Boxed, lay_out};
use crate::layout::measure::Letters;
use crate::layout::{Layout, Look};
use crate::story::Story;
use crate::svg::{Live, Medium, draw};
use crate::transcript::Narrator;
use crate::{Style, Text, Trace};
use contract::node::Time;
use std::collections::BTreeSet;

/// Returns the run as [`crate::svg::live`] does, but no wider than the box. `number` returns the number that a
/// record has in the SVG.
pub fn live(
    prefix: &str,
    trace: &Trace<Text>,
    style: &Style,
    space: Space,
    number: &dyn Fn(usize) -> usize,
) -> Live {
    let mut story = Story::drawn(trace, style);
    // A report names the time of each marked event.
    let marked = style.marked.iter().filter_map(|&index| trace.records.get(index));
    story.named_times = marked.map(|record| record.at).collect();
    let teller = Narrator::of(&story, style);
    let Boxed { mut layout, letters, .. } = lay_out(&story, style, space);
    let heights = layout.heights(trace);
    renumber(&mut layout, number);
    let svg = in_letters(draw(prefix, &teller, &layout, "", Medium::Lab), letters);
    Live { svg, heights, words: teller.sentences() }
}

fn renumber(layout: &mut Layout, number: &dyn Fn(usize) -> usize) {
    let Layout { spans, arrows, marks, labels, .. } = layout;
    let spans = spans.iter_mut().filter_map(|it| it.index.as_mut());
    let arrows = arrows.iter_mut().flat_map(|it| [Some(&mut it.index), it.end.as_mut()]).flatten();
    let labels = labels.iter_mut().filter_map(|it| it.index.as_mut());
    for index in spans.chain(arrows).chain(labels).chain(marks.iter_mut().map(|it| &mut it.index)) {
        *index = number(*index);
    }
}

/// Returns the run as an SVG file for the first of these widths, with rings around the marked records, and with
/// `named_times` on its axis. Only these records are red, and no fault is.
///
/// For a page's script, the file also has the transcript and, unless it fits as it is, a layout for the second width. Neither
/// is drawn. It has only the rules of style that it uses, because there are hundreds of these files.
pub fn file(
    trace: &Trace<Text>,
    style: &Style,
    named_times: BTreeSet<Time>,
    (wide, narrow): (i32, i32),
) -> String {
    let mut story = Story::drawn(trace, style);
    story.named_times = named_times;
    let teller = Narrator::of(&story, style);
    let within = |width| {
        let Boxed { mut layout, letters, .. } =
            lay_out(&story, style, Space { width, labels_routine: true });
        explain_bars(&mut layout);
        let rings = mark_only(&mut layout, &style.marked);
        let breaks = breaks(&mut layout);
        let svg = in_letters(draw("run", &teller, &layout, &breaks, Medium::Lab), letters);
        (layout.width, with_plain_faults(svg).replacen("</svg>\n", &rings, 1))
    };
    let (width, svg) = within(wide);
    let (head, shapes) = parted(&svg);
    let for_phones = (width > narrow).then(|| {
        let (_, svg) = within(narrow);
        let opening = svg.split(" role=").next().unwrap_or_default();
        format!("<defs>\n{opening}>\n{}</svg>\n</defs>\n", parted(&svg).1)
    });
    let opening = "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"run-svg run-alone\"";
    let head = head.replacen("<svg class=\"run-svg\"", opening, 1);
    let shapes = format!("<rect class=\"run-paper\" width=\"100%\" height=\"100%\"/>\n{shapes}");
    let rules = rules_for(&shapes);
    let (colours, for_phones) = (colours_for(&rules), for_phones.unwrap_or_default());
    let words: String = teller
        .sentences()
        .iter()
        .map(|it| format!("{} {}\n", it.index, escape(&it.text)))
        .collect();
    format!(
        "{head}<style>{colours}{rules}</style>\n{shapes}<metadata>\n{words}</metadata>\n{for_phones}</svg>\n"
    )
}

/// Makes the words of these records the only red ones, and returns rings around their events.
fn mark_only(layout: &mut Layout, marked: &BTreeSet<usize>) -> String {
    // An arrival has no words of its own, so its packet's stand for it.
    let arrivals =
        layout.arrows.iter().filter(|arrow| arrow.end.is_some_and(|end| marked.contains(&end)));
    let packets: BTreeSet<usize> = arrivals.map(|arrow| arrow.index).collect();
    for label in &mut layout.labels {
        if label.index.is_some_and(|index| packets.contains(&index)) {
            label.look = Look::Fault;
        } else if label.look == Look::Fault {
            label.look = Look::Note;
        }
    }
    mark(layout, marked)
}

/// Takes the red from the signs of crashes, cuts and lost packets.
fn with_plain_faults(svg: String) -> String {
    ["run-crash", "run-cut", "run-cross"].iter().fold(svg, |svg, sign| {
        svg.replace(&format!("class=\"{sign}\""), &format!("class=\"{sign} run-plain\""))
    })
}

/// Takes the breaks of the time axis out of a layout, and returns all of them as two paths, which makes a file smaller.
fn breaks(layout: &mut Layout) -> String {
    let heights = std::mem::take(&mut layout.breaks);
    let path = |(class, above, length): (&str, i32, i32)| {
        let points =
            heights.iter().flat_map(|y| layout.columns.iter().map(move |x| (x, y - above)));
        let strokes: String = points.map(|(x, y)| format!("M{x} {y}v{length}")).collect();
        format!("<path class=\"{class}\" d=\"{strokes}\"/>\n")
    };
    if heights.is_empty() {
        String::new()
    } else {
        [("run-gap", 9, 18), ("run-dots", 6, 13)].map(path).concat()
    }
}

fn in_letters(svg: String, letters: Letters) -> String {
    if letters == Letters::USUAL {
        return svg;
    }
    svg.replacen(" role=", &format!(" style=\"font-size:{}px\" role=", letters.0), 1)
}

/// Divides a picture into its head and its shapes. These keep the pattern for a pause only if they use it.
fn parted(svg: &str) -> (&str, &str) {
    let (head, rest) = svg.split_at(svg.find("<defs>").unwrap_or(0));
    match rest.split_once("</defs>\n") {
        Some((_, shapes)) if !shapes.contains("run-paused") => (head, shapes),
        _ => (head, rest),
    }
}

/// Returns the rules whose classes all occur in these shapes.
fn rules_for(shapes: &str) -> String {
    let occurs =
        |class: &str| [' ', '"'].iter().any(|end| shapes.contains(&format!("{class}{end}")));
    let is_used = |rule: &&str| {
        let selector = rule.split('{').next().unwrap_or_default();
        let classes = selector.split([' ', ',']).filter_map(|it| it.trim().strip_prefix('.'));
        classes.filter(|class| *class != "run-svg").all(occurs)
    };
    CSS.split_inclusive('}')
        .filter(is_used)
        .map(|rule| without_blanks(&without_scope(rule)))
        .collect()
}

/// Removes `.run-svg` from a selector of parts, because a file has nothing else that the rule could match.
fn without_scope(rule: &str) -> String {
    let Some((selector, body)) = rule.split_once(" {") else { return rule.to_string() };
    format!("{} {{{body}", selector.replace(".run-svg ", ""))
}

/// Returns the definitions of the colours that these rules use.
fn colours_for(rules: &str) -> String {
    let is_used = |line: &&str| match line.trim().split_once(':') {
        Some((name, _)) if name.starts_with("--") => rules.contains(&format!("var({name})")),
        _ => true,
    };
    without_blanks(&COLOURS.lines().filter(is_used).collect::<String>())
}

fn without_blanks(css: &str) -> String {
    let css = css.split_whitespace().collect::<Vec<_>>().join(" ");
    [(" {", "{"), ("{ ", "{"), ("; ", ";"), (": ", ":"), (" }", "}"), (";}", "}")]
        .iter()
        .fold(css, |css, (long, short)| css.replace(long, short))
}
