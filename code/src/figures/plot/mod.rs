//! Draws values as lines over an axis.
//!
//! All numbers are integers, so that the same values give the same picture on every machine. Values
//! with decimals are given in tenths, hundredths and so on: see [`Axis::with_decimals`].

use super::drawing::{COLOURS, CSS as RUNS, escape, identifier};
use super::figure::framed;
use super::layout::fit::PHONE;
use super::layout::measure::text_width;

/// Styles of plots, in addition to those of runs. `runs.css` has the same rules for pages.
pub const CSS: &str = include_str!("looks.css");

/// Lines over a common axis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plot {
    /// Title.
    pub title: String,
    /// Horizontal axis.
    pub x: Axis,
    /// Vertical axis.
    pub y: Axis,
    /// The lines.
    pub lines: Vec<Line>,
}

/// An axis of a plot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Axis {
    /// Quantity and unit.
    pub label: String,
    /// Number of decimal digits.
    pub decimals: u32,
    /// Range that the axis covers at least.
    pub at_least: Option<(i64, i64)>,
}

/// One line of a plot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Name, shown at its end.
    pub name: String,
    /// Points `(x, y)`, from left to right.
    pub points: Vec<(i64, i64)>,
    /// Whether only the points are drawn, for individual measurements.
    pub dots: bool,
}

impl Plot {
    /// Creates a plot without lines.
    pub fn new(title: &str, x: Axis, y: Axis) -> Self {
        Plot { title: title.to_string(), x, y, lines: Vec::new() }
    }
    /// Adds a line.
    pub fn line(self, name: &str, points: Vec<(i64, i64)>) -> Self {
        self.with(name, points, false)
    }
    /// Adds a line of which only the points are drawn.
    pub fn dots(self, name: &str, points: Vec<(i64, i64)>) -> Self {
        self.with(name, points, true)
    }
    fn with(mut self, name: &str, points: Vec<(i64, i64)>, dots: bool) -> Self {
        self.lines.push(Line { name: name.to_string(), points, dots });
        self
    }

    /// Returns the plot as an SVG file.
    pub fn svg(&self) -> String {
        self.picture("plot", true)
    }
    /// Returns the plot as a figure for a page, with a caption. `id`
    /// must be unique on the page. The HTML contains no blank lines, because Markdown would end it
    /// there.
    pub fn figure(&self, id: &str, caption: &str) -> String {
        framed(id, &self.inline(id), caption)
    }
    /// Returns only the picture, for a page with its own frame.
    pub fn inline(&self, id: &str) -> String {
        self.picture(&identifier(id), false)
    }
}

impl Axis {
    /// Creates an axis of whole numbers.
    pub fn new(label: &str) -> Self {
        Axis { label: label.to_string(), decimals: 0, at_least: None }
    }
    /// Interprets the values as tenths (1), hundredths (2) and so on of the unit.
    pub fn with_decimals(self, decimals: u32) -> Self {
        Axis { decimals, ..self }
    }
    /// Makes the axis cover at least this range.
    pub fn at_least(self, from: i64, to: i64) -> Self {
        Axis { at_least: Some((from, to)), ..self }
    }
    /// Formats a number for the axis.
    fn number(&self, value: i64) -> String {
        let sign = if value < 0 { "−" } else { "" };
        let one = 10_u64.pow(self.decimals.min(18));
        let (whole, rest) = (value.unsigned_abs() / one, value.unsigned_abs() % one);
        if rest == 0 {
            return format!("{sign}{whole}");
        }
        let digits = format!("{rest:0width$}", width = self.decimals as usize);
        format!("{sign}{whole}.{}", digits.trim_end_matches('0'))
    }
}

/// Greatest size of the area for the lines, and its margins.
const WIDTH: i32 = 420;
const HEIGHT: i32 = 250;
const TOP: i32 = 54;
const BOTTOM: i32 = 54;
/// Width of the circle before the name of a line of dots, with the space after it.
const SYMBOL: i32 = 14;

/// Maps values to positions in the picture.
#[derive(Debug)]
struct Scale {
    least: i64,
    most: i64,
    from: i32,
    to: i32,
    ticks: Vec<i64>,
}

impl Scale {
    /// Creates a scale for all these values between the positions `from` and `to`, with about
    /// `wanted` ticks. If `round` is set, the scale ends at ticks.
    fn over(
        values: impl Iterator<Item = i64> + Clone,
        (from, to): (i32, i32),
        wanted: i64,
        round: bool,
    ) -> Self {
        let (least, most) = (values.clone().min().unwrap_or(0), values.max().unwrap_or(1));
        let most = if most > least { most } else { least.saturating_add(1) };
        let step = step((most - least).div_euclid(wanted).max(1));
        let ends = if round {
            (least.div_euclid(step), -(-most).div_euclid(step))
        } else {
            (-(-least).div_euclid(step), most.div_euclid(step))
        };
        let ticks: Vec<i64> = (ends.0..=ends.1).map(|tick| tick * step).collect();
        let least = ticks.first().map_or(least, |&first| least.min(first));
        let most = ticks.last().map_or(most, |&last| most.max(last));
        Scale { least, most, from, to, ticks }
    }
    /// Returns the position of a value, in tenths of a pixel.
    fn place(&self, value: i64) -> i64 {
        let (from, to) = (i128::from(self.from) * 10, i128::from(self.to) * 10);
        let (part, whole) = (i128::from(value - self.least), i128::from(self.most - self.least));
        (from + (to - from) * part / whole) as i64
    }
}

/// Returns the smallest of 1, 2, 5, 10, 20, 50 and so on that is at least `least`.
fn step(least: i64) -> i64 {
    let mut power = 1;
    loop {
        for step in [1, 2, 5].map(|digit| digit * power) {
            if step >= least || power > i64::MAX / 100 {
                return step;
            }
        }
        power *= 10;
    }
}

/// Formats tenths of a pixel as pixels.
fn px(tenths: i64) -> String {
    match (tenths / 10, tenths % 10) {
        (whole, 0) => whole.to_string(),
        (whole, rest) => format!("{whole}.{rest}"),
    }
}

impl Plot {
    fn picture(&self, id: &str, alone: bool) -> String {
        let all = || self.lines.iter().flat_map(|line| &line.points);
        let (xs, ys) = (self.x.at_least, self.y.at_least);
        let ends = |ends: Option<(i64, i64)>| ends.into_iter().flat_map(|(from, to)| [from, to]);
        let up =
            Scale::over(all().map(|point| point.1).chain(ends(ys)), (TOP + HEIGHT, TOP), 5, true);
        let numbers = up.ticks.iter().map(|&tick| text_width(&self.y.number(tick)));
        let left = 18 + numbers.max().unwrap_or(0);
        let names = self.lines.iter().map(|line| line.indent() + text_width(&line.name));
        let names = names.max().unwrap_or(0);
        let right = left + (PHONE - left - names - 22).clamp(WIDTH * 2 / 3, WIDTH);
        let along =
            Scale::over(all().map(|point| point.0).chain(ends(xs)), (left, right), 6, false);
        let width = (right + names + 22).max(text_width(&self.title) * 5 / 4 + 24);
        let mut out = self.open(id, (width, TOP + HEIGHT + BOTTOM), alone);
        out += &self.axes(&along, &up);
        let ends = self.ends(&up);
        for ((place, line), end) in self.lines.iter().enumerate().zip(ends) {
            out += &line.drawn(place, &along, &up, end);
        }
        out + "</svg>\n"
    }

    fn open(&self, id: &str, (width, height): (i32, i32), alone: bool) -> String {
        let (start, looks) = if alone {
            (
                "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"run-svg run-alone\"",
                format!(
                    "<style>\n{COLOURS}{RUNS}{CSS}</style>\n\
                 <rect class=\"run-paper\" width=\"{width}\" height=\"{height}\"/>\n"
                ),
            )
        } else {
            ("<svg class=\"run-svg\"", String::new())
        };
        let title = escape(&self.title);
        let told: Vec<_> = self.lines.iter().map(|line| self.describe(line)).collect();
        format!(
            "{start} width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
             role=\"img\" aria-labelledby=\"{id}-title {id}-desc\">\n\
             <title id=\"{id}-title\">{title}</title>\n<desc id=\"{id}-desc\">{}</desc>\n{looks}\
             <text class=\"run-name run-start\" x=\"12\" y=\"22\">{title}</text>\n",
            escape(&told.join("; "))
        )
    }

    /// Describes a line in words.
    fn describe(&self, line: &Line) -> String {
        let point = |(x, y): &(i64, i64)| format!("{} at {}", self.y.number(*y), self.x.number(*x));
        let highest = line.points.iter().max_by_key(|point| point.1);
        let [first, last, highest] =
            [line.points.first(), line.points.last(), highest].map(|it| it.map(point));
        let said =
            |words: &str, point: Option<String>| point.map(|point| format!("{words} {point}"));
        let said = [said("from", first), said("to", last), said("with a maximum of", highest)];
        let said: Vec<_> = said.into_iter().flatten().collect();
        let (y, x) = (&self.y.label, &self.x.label);
        format!("{}, {y} against {x}: {}", line.name, said.join(", "))
    }

    fn axes(&self, along: &Scale, up: &Scale) -> String {
        let (left, right, bottom) = (along.from, along.to, up.from);
        let mut out = String::new();
        for &tick in &up.ticks {
            let (y, number) = (px(up.place(tick)), self.y.number(tick));
            let (end, base) = (left - 8, px(up.place(tick) + 40));
            out += &format!(
                "<path class=\"plot-grid\" d=\"M{left} {y}H{right}\"/>\n\
                 <text class=\"run-time run-end\" x=\"{end}\" y=\"{base}\">{number}</text>\n"
            );
        }
        for &tick in &along.ticks {
            let (x, number) = (px(along.place(tick)), self.x.number(tick));
            let (end, base) = (bottom + 5, bottom + 20);
            out += &format!(
                "<path class=\"run-line\" d=\"M{x} {bottom}V{end}\"/>\n\
                 <text class=\"run-time\" x=\"{x}\" y=\"{base}\">{number}</text>\n"
            );
        }
        let zero = if up.least < 0 && up.most > 0 { up.place(0) } else { i64::from(bottom) * 10 };
        let (zero, middle, foot) = (px(zero), i32::midpoint(left, right), bottom + 40);
        let (x, y) = (escape(&self.x.label), escape(&self.y.label));
        out += &format!(
            "<path class=\"run-line\" d=\"M{left} {zero}H{right}\"/>\n\
             <text x=\"{middle}\" y=\"{foot}\">{x}</text>\n\
             <text class=\"run-start\" x=\"12\" y=\"40\">{y}</text>\n"
        );
        out
    }

    /// Returns the heights of the lines' names, which are near the ends of the lines and at least
    /// 26 pixels apart, so that two are not read as one.
    fn ends(&self, up: &Scale) -> Vec<i64> {
        let end = |line: &Line| line.points.last().map_or(i64::from(TOP) * 10, |p| up.place(p.1));
        let mut order: Vec<(i64, usize)> = self.lines.iter().map(end).zip(0..).collect();
        order.sort_unstable();
        for place in 1..order.len() {
            order[place].0 = order[place].0.max(order[place - 1].0 + 260);
        }
        // Move names that are below the picture up, together with those above them.
        let mut floor = i64::from(TOP + HEIGHT) * 10;
        for (height, _) in order.iter_mut().rev() {
            *height = (*height).min(floor);
            floor = *height - 260;
        }
        order.sort_unstable_by_key(|&(_, line)| line);
        order.into_iter().map(|(height, _)| height).collect()
    }
}

impl Line {
    /// Returns the room for a symbol before the name. A line needs none, because it leads to its name.
    fn indent(&self) -> i32 {
        if self.dots { SYMBOL } else { 0 }
    }

    /// Draws the line in the style for its number, with its name at the height `end`.
    fn drawn(&self, place: usize, along: &Scale, up: &Scale, end: i64) -> String {
        let at = |(x, y): &(i64, i64)| (px(along.place(*x)), px(up.place(*y)));
        let points = self.points.iter().map(at);
        let shape: String = if self.dots {
            let symbol = ((along.to + SYMBOL - 2).to_string(), px(end));
            let circles = points.chain([symbol]);
            circles.map(|(x, y)| format!("<circle cx=\"{x}\" cy=\"{y}\" r=\"3.5\"/>\n")).collect()
        } else {
            let places: Vec<_> = points.map(|(x, y)| format!("{x} {y}")).collect();
            format!("<path d=\"M{}\"/>\n", places.join("L"))
        };
        let (x, y, name) = (along.to + 8 + self.indent(), px(end + 40), escape(&self.name));
        format!(
            "<g class=\"plot-line plot-{}\">\n{shape}\
             <text class=\"run-start\" x=\"{x}\" y=\"{y}\">{name}</text>\n</g>\n",
            place % 6
        )
    }
}
