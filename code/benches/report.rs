//! The measured values: `results.json`, from which the notebook's page is written.

use crate::machine::{Machine, today};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::Path;

/// Everything that was measured, by the name of its part.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Report(pub BTreeMap<String, Section>);

/// The results of one run of one program.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Section {
    /// Description of the measurement, in a sentence or two.
    pub about: String,
    /// The command that measures it again, from the root of the repository.
    pub command: String,
    /// When it was measured: `2026-01-31`.
    pub date: String,
    /// On what.
    pub machine: Machine,
    /// The measured figures.
    pub figures: Vec<Figure>,
    /// The targets, and whether they were reached.
    #[serde(default)]
    pub targets: Vec<Target>,
    /// How costs grow.
    #[serde(default)]
    pub curves: Vec<Curve>,
}

/// One thing that was measured, in one round or in several.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Figure {
    /// What.
    pub name: String,
    /// In what, such as `ns a message`.
    pub unit: String,
    /// The median of the runs.
    pub median: f64,
    /// Every run, in the order of the rounds.
    pub runs: Vec<f64>,
}

/// A bound on a figure, or on the ratio of two figures.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Target {
    /// The claim in words.
    pub claim: String,
    /// The name of the figure.
    pub of: String,
    /// The name of the figure by which it is divided, if any.
    pub to: Option<String>,
    /// The median, over the rounds, of the figure divided by the other one in the same round, or else by 1.
    pub ratio: f64,
    /// The target.
    pub wanted: Wanted,
}

/// A bound on a value.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Wanted {
    /// Not more than this.
    AtMost(f64),
    /// Not less than this.
    AtLeast(f64),
}

/// How a cost grows with something.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Curve {
    /// The growing quantity.
    pub name: String,
    /// With what, and its unit.
    pub x: String,
    /// The cost, and its unit.
    pub y: String,
    /// The measured points.
    pub points: Vec<(f64, f64)>,
    /// The `k` for which the cost is nearest to a constant times `x` to the power of `k`.
    pub exponent: f64,
}

impl Report {
    /// Reads what `write` wrote.
    pub fn read(path: &Path) -> Result<Self, String> {
        let text = std::fs::read_to_string(path).map_err(|e| format!("{}: {e}", path.display()))?;
        serde_json::from_str(&text).map_err(|error| format!("{}: {error}", path.display()))
    }
    /// Writes it as JSON.
    pub fn write(&self, path: &Path) -> Result<(), String> {
        let text = serde_json::to_string_pretty(self).map_err(|error| error.to_string())?;
        std::fs::write(path, text + "\n").map_err(|e| format!("{}: {e}", path.display()))
    }
}

impl Section {
    /// Results that were measured just now on this machine.
    pub fn new(about: &str, command: &str, figures: Vec<Figure>) -> Self {
        Section {
            about: about.to_string(),
            command: command.to_string(),
            date: today(),
            machine: Machine::this(),
            figures,
            targets: Vec::new(),
            curves: Vec::new(),
        }
    }
    /// The figure of that name.
    pub fn figure(&self, name: &str) -> Option<&Figure> {
        self.figures.iter().find(|figure| figure.name == name)
    }
    /// Claims a bound on the ratio of two figures.
    ///
    /// # Panics
    ///
    /// If there is no such figure.
    pub fn claim(&mut self, claim: &str, of: &str, to: &str, wanted: Wanted) {
        let figure = |name| self.figure(name).unwrap_or_else(|| panic!("no figure {name:?}"));
        let ratio = figure(of).ratio_to(figure(to));
        let [claim, of, to] = [claim, of, to].map(str::to_string);
        self.targets.push(Target { claim, of, to: Some(to), ratio, wanted });
    }
    /// Adds a figure, and claims an upper bound on it.
    pub fn add_with_limit(&mut self, figure: Figure, most: f64) {
        let (claim, of) = (format!("{}, in {}", figure.name, figure.unit), figure.name.clone());
        let (ratio, wanted) = (figure.median, Wanted::AtMost(most));
        self.targets.push(Target { claim, of, to: None, ratio, wanted });
        self.figures.push(figure);
    }
    /// Prints the results. If the program was called with `--record`, they replace those of its last run in
    /// `results.json`.
    pub fn finish(self, name: &str) -> Result<(), String> {
        print!("{self}");
        let verdict = self.verdict();
        if std::env::args().any(|argument| argument == "--record") {
            let path = shell::code_folder().join("benches/results.json");
            let mut report = Report::read(&path)?;
            report.0.insert(name.to_string(), self);
            report.write(&path)?;
        } else {
            println!("not recorded: call with --record");
        }
        verdict
    }

    /// Fails if a target is missed.
    pub fn verdict(&self) -> Result<(), String> {
        let missed = self.targets.iter().filter(|target| !target.is_met());
        let missed: Vec<_> = missed.map(|target| target.claim.as_str()).collect();
        if missed.is_empty() { Ok(()) } else { Err(format!("missed: {}", missed.join("; "))) }
    }
}

impl Figure {
    /// Of these runs.
    pub fn new(name: &str, unit: &str, runs: Vec<f64>) -> Self {
        let runs: Vec<_> = runs.into_iter().map(three_digits).collect();
        let (name, unit) = (name.to_string(), unit.to_string());
        Figure { name, unit, median: median(&runs), runs }
    }
    /// The median of the ratios of runs in the same round.
    pub fn ratio_to(&self, other: &Figure) -> f64 {
        let ratios: Vec<_> = self.runs.iter().zip(&other.runs).map(|(a, b)| a / b).collect();
        three_digits(median(&ratios))
    }
}

impl Target {
    /// Whether it is as wanted.
    pub fn is_met(&self) -> bool {
        match self.wanted {
            // A ratio of 0 means that one of the two was not measured.
            Wanted::AtMost(most) => 0.0 < self.ratio && self.ratio <= most,
            Wanted::AtLeast(least) => self.ratio >= least,
        }
    }
}

impl Curve {
    /// Through these points.
    pub fn new(name: &str, x: &str, y: &str, points: Vec<(f64, f64)>) -> Self {
        let points: Vec<_> = points.into_iter().map(|(x, y)| (x, three_digits(y))).collect();
        let [name, x, y] = [name, x, y].map(str::to_string);
        Curve { name, x, y, exponent: exponent(&points), points }
    }
}

impl std::fmt::Display for Wanted {
    fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
        match self {
            Wanted::AtMost(bound) => write!(f, "at most {bound}"),
            Wanted::AtLeast(bound) => write!(f, "at least {bound}"),
        }
    }
}

impl std::fmt::Display for Section {
    fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
        for Figure { name, unit, median, runs } in &self.figures {
            match runs.len() {
                1 => writeln!(f, "{name:40} {median:>12} {unit}")?,
                _ => writeln!(f, "{name:40} {median:>12} {unit}, the median of {runs:?}")?,
            }
        }
        for target in &self.targets {
            let met = if target.is_met() { "met" } else { "MISSED" };
            let Target { claim, ratio, wanted, .. } = target;
            writeln!(f, "{claim}: {ratio}, wanted {wanted}: {met}")?;
        }
        for Curve { name, points, exponent, .. } in &self.curves {
            writeln!(f, "{name}: exponent {exponent} through {points:?}")?;
        }
        Ok(())
    }
}

/// The middle one; of an even number, the mean of the two in the middle. 0 of none.
pub fn median(values: &[f64]) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_by(f64::total_cmp);
    match sorted.len() {
        0 => 0.0,
        n if n % 2 == 1 => sorted[n / 2],
        n => f64::midpoint(sorted[n / 2 - 1], sorted[n / 2]),
    }
}

/// The slope of the straight line that comes nearest to the points (least squares) when both
/// coordinates are logarithms.
fn exponent(points: &[(f64, f64)]) -> f64 {
    let logs: Vec<_> = points.iter().map(|(x, y)| (x.ln(), y.ln())).collect();
    let mean = |of: fn(&(f64, f64)) -> f64| logs.iter().map(of).sum::<f64>() / logs.len() as f64;
    let (mean_x, mean_y) = (mean(|point| point.0), mean(|point| point.1));
    let together: f64 = logs.iter().map(|(x, y)| (x - mean_x) * (y - mean_y)).sum();
    let alone: f64 = logs.iter().map(|(x, _)| (x - mean_x).powi(2)).sum();
    (together / alone * 100.0).round() / 100.0
}

/// Rounds to three digits, or to a whole number: further digits are noise.
fn three_digits(value: f64) -> f64 {
    if value == 0.0 || !value.is_finite() {
        return 0.0;
    }
    let scale = 10_f64.powi((2 - value.abs().log10().floor() as i32).max(0));
    (value * scale).round() / scale
}

/// Formats a number with its digits in groups of three.
pub fn number(value: f64) -> String {
    let text = value.to_string();
    let (whole, fraction) = text.split_once('.').map_or((&*text, ""), |(a, b)| (a, b));
    let mut grouped = String::new();
    for (index, digit) in whole.chars().enumerate() {
        if index > 0 && (whole.len() - index).is_multiple_of(3) {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    if fraction.is_empty() { grouped } else { format!("{grouped}.{fraction}") }
}
