//! The tables of measurements, made from `results.json`.

#[cfg(test)]
mod verdicts;

use std::fmt::Write as _;
use std::fs;

use anyhow::{Context as _, Error, Result, bail, ensure};
use benches::{Curve, Figure, Machine, Report, Section, Target, number};
use front::project::Project;

/// The page for readers, and the file with the other measurements.
const FILES: [&str; 2] = ["src/engine/performance.md", "code/benches/RESULTS.md"];

/// The marker that opens the generated part of a section; the section's name follows.
const BEGIN: &str = "<!-- measured: ";
const END: &str = "<!-- end -->";
/// The name in the marker for the missed targets of all sections.
const MISSED: &str = "missed";

/// Returns each file's name, its current text and its expected text.
pub(crate) fn files(project: &Project) -> Result<Vec<(&'static str, String, String)>> {
    let report = Report::read(&project.code().join("benches/results.json")).map_err(Error::msg)?;
    let (mut files, mut all) = (Vec::new(), String::new());
    for name in FILES {
        let found = fs::read_to_string(project.root().join(name));
        let found = found.context(name)?.replace("\r\n", "\n");
        let wanted = with_measured(&found, &report).context(name)?;
        all += &found;
        files.push((name, found, wanted));
    }
    shows_each_once(&all, &report).map(|()| files)
}

/// Fails unless `text` has exactly one marker for each section of the report, and one for the missed targets.
fn shows_each_once(text: &str, report: &Report) -> Result<()> {
    for name in report.0.keys().map(String::as_str).chain([MISSED]) {
        let marker = format!("{BEGIN}{name} -->");
        let count = text.matches(&marker).count();
        ensure!(count == 1, "{} need `{marker}` once, not {count} times", FILES.join(" and "));
    }
    Ok(())
}

/// Replaces the tables between the markers in `text`. Fails unless each pair of markers has its section in the report.
fn with_measured(text: &str, report: &Report) -> Result<String> {
    let mut pieces = text.split(BEGIN);
    let mut page = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (name, rest) = piece.split_once(" -->").context("a broken marker")?;
        let (_, after) =
            rest.split_once(END).with_context(|| format!("the end marker of {name} is missing"))?;
        let tables = match report.0.get(name) {
            Some(section) => measured(section),
            None if name == MISSED => missed(report),
            None => bail!("there is no measurement of {name}: see code/benches/README.md"),
        };
        let _ = write!(page, "{BEGIN}{name} -->\n\n{tables}\n{END}{after}");
    }
    Ok(page)
}

/// Returns a table of the missed targets. The measured values are in the tables of their sections.
fn missed(report: &Report) -> String {
    let mut rows = String::new();
    for (name, section) in &report.0 {
        for Target { of, to, wanted, .. } in section.targets.iter().filter(|it| !it.is_met()) {
            let unit = match to {
                Some(other) => format!("× {other}"),
                None => section.figure(of).map_or_default(|it| it.unit.clone()),
            };
            let _ = writeln!(rows, "| {name} | {of} | {wanted} {unit} |");
        }
    }
    if rows.is_empty() {
        return "All recorded targets are met.\n".to_owned();
    }
    format!("| benchmark | figure | target |\n| --- | --- | --- |\n{rows}")
}

/// Returns all tables from one run of a program.
fn measured(section: &Section) -> String {
    let Section { about, command, date, machine, figures, targets, curves } = section;
    let Machine { cpu, cores, os, rust } = machine;
    let tables = figures.chunk_by(|a, b| a.runs.len() == b.runs.len()).map(|it| table(it, targets));
    let tables = tables.chain(curves.iter().map(growth)).collect::<Vec<_>>().join("\n");
    let cores = if *cores == 1 { "1 core".to_owned() } else { format!("{cores} cores") };
    format!(
        "{about}\n\n{tables}\n<small>Measured on {date} ({cpu}, {cores}, {os}, {rust}) with `{command}`.</small>\n"
    )
}

/// Returns a table of figures that have the same number of rounds. A single round has no median and no range.
fn table(figures: &[Figure], targets: &[Target]) -> String {
    let Some(first) = figures.first() else { return String::new() };
    let rounds = first.runs.len();
    // A unit that all figures share is named only once.
    let shared = figures.iter().all(|it| it.unit == first.unit).then_some(&*first.unit);
    let has_ratios = figures.iter().any(|it| !ratios(&it.name, targets).is_empty());
    let row =
        |cells: [&str; 3]| format!("| {} |\n", cells[..2 + usize::from(has_ratios)].join(" | "));
    let head = match rounds {
        1 => "measured once".to_owned(),
        _ => format!("median of {rounds} (range)"),
    };
    let mut text = row([shared.unwrap_or("figure"), &head, "ratio"]) + &row(["---"; 3]);
    for Figure { name, unit, median, runs } in figures {
        let lowest = number(runs.iter().copied().fold(f64::INFINITY, f64::min));
        let highest = number(runs.iter().copied().fold(0.0, f64::max));
        let range = if rounds == 1 { String::new() } else { format!(" ({lowest}–{highest})") };
        let unit = if shared.is_some() { String::new() } else { format!(" {unit}") };
        text += &row([name, &format!("{}{unit}{range}", number(*median)), &ratios(name, targets)]);
    }
    text
}

/// Returns the ratios of a figure to others. Their names lose the workload after the comma if it is the figure's own.
fn ratios(name: &str, targets: &[Target]) -> String {
    let workload = name.find(", ").map_or("", |at| &name[at..]);
    let ratio = |Target { of, to, ratio, .. }: &Target| {
        let to = to.as_deref().filter(|_| of == name)?;
        Some(format!("{} × {}", number(*ratio), to.strip_suffix(workload).unwrap_or(to)))
    };
    targets.iter().filter_map(ratio).collect::<Vec<_>>().join("; ")
}

/// Returns a table of the points of a curve, below its fitted exponent.
fn growth(Curve { name, x, y, points, exponent }: &Curve) -> String {
    let (xs, ys): (Vec<_>, Vec<_>) = points.iter().map(|it| (number(it.0), number(it.1))).unzip();
    let (xs, ys, rule) = (xs.join(" | "), ys.join(" | "), " --: |".repeat(points.len()));
    format!("{name} (exponent {exponent}):\n\n| {x} | {xs} |\n| --- |{rule}\n| {y} | {ys} |\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use benches::Wanted;
    use benches::machine::date;

    fn report() -> Report {
        let figures = vec![
            Figure::new("ours", "ns", vec![2_000.0, 1_000.0, 3_000.0]),
            Figure::new("theirs", "ns", vec![1_000.0; 3]),
        ];
        let mut section = Section::new("Work.", "cargo bench", figures);
        section.claim("twice theirs", "ours", "theirs", Wanted::AtMost(1.5));
        section.curves.push(Curve::new("Time", "n", "ms", vec![(1.0, 1.0), (100.0, 100.0)]));
        Report([("work".to_string(), section)].into())
    }

    #[test]
    fn what_was_measured_stands_between_its_markers_and_nothing_else_is_touched() {
        let text = "a\n<!-- measured: work -->\nold\n<!-- end -->\nb\n";
        let page = with_measured(text, &report()).unwrap();
        assert!(page.starts_with("a\n<!-- measured: work -->\n\nWork.\n"), "{page}");
        assert!(page.ends_with("\n<!-- end -->\nb\n") && !page.contains("old"));
        assert!(page.contains("| ours | 2,000 (1,000–3,000) | 2 × theirs |\n"), "{page}");
        assert!(page.contains("| ns | median") && !page.contains("1.5"), "{page}");
        assert!(page.contains("(exponent 1):\n\n| n | 1 | 100 |\n"), "{page}");
        assert_eq!(with_measured(&page, &report()).unwrap(), page, "writing again");
    }

    #[test]
    fn each_table_states_its_rounds_and_one_round_has_no_median_or_range() {
        let figures = [vec![3.0, 1.0, 2.0], vec![18.9]].map(|runs| Figure::new("wait", "s", runs));
        let text = measured(&Section::new("Work.", "cargo bench", figures.into()));
        let (several, once) = text.split_once("\n\n| s | measured once |\n").unwrap();
        assert!(several.contains("median of 3") && several.contains("| 2 (1–3) |"), "{text}");
        assert!(once.starts_with("| --- | --- |\n| wait | 18.9 |\n"), "{text}");
        let mixed = table(&["s", "MB"].map(|unit| Figure::new("wait", unit, vec![1.0])), &[]);
        assert!(mixed.ends_with("| wait | 1 s |\n| wait | 1 MB |\n"), "{mixed}");
    }

    #[test]
    fn exactly_the_missed_targets_are_listed() {
        let page =
            |it: &Report| with_measured("<!-- measured: missed --><!-- end -->", it).unwrap();
        let mut report = report();
        let work = report.0.get_mut("work").unwrap();
        work.claim("met", "ours", "theirs", Wanted::AtLeast(2.0));
        work.claim("missed", "theirs", "ours", Wanted::AtLeast(0.6));
        work.add_with_limit(Figure::new("disk", "GB", vec![3.0]), 2.0);
        let rows = "--- |\n\
            | work | ours | at most 1.5 × theirs |\n\
            | work | theirs | at least 0.6 × ours |\n\
            | work | disk | at most 2 GB |\n\n";
        assert!(page(&report).contains(rows), "{}", page(&report));
        report.0.get_mut("work").unwrap().targets.retain(|it| it.claim == "met");
        assert!(page(&report).contains("\nAll recorded targets are met.\n"));
    }

    #[test]
    fn a_page_with_other_numbers_is_stale() {
        let text = "<!-- measured: work --><!-- end -->";
        let page = with_measured(text, &report()).unwrap();
        let mut faster = report();
        let figures = &mut faster.0.get_mut("work").unwrap().figures;
        figures[0].median = 1_999.0;
        assert_ne!(with_measured(&page, &faster).unwrap(), page);
    }

    #[test]
    fn what_nobody_measured_and_what_nobody_shows_is_refused() {
        let refused = |text: &str| with_measured(text, &report()).unwrap_err().to_string();
        let (work, missed) = ("<!-- measured: work -->", "<!-- measured: missed -->");
        let shown = |times| shows_each_once(&(work.repeat(times) + missed), &report());
        assert_eq!([0, 1, 2].map(|times| shown(times).is_ok()), [false, true, false]);
        assert!(shows_each_once(work, &report()).is_err());
        assert!(
            refused("<!-- measured: play --><!-- end -->")
                .contains("there is no measurement of play")
        );
        assert!(refused("<!-- measured: work -->").contains("the end marker of work is missing"));
    }

    #[test]
    fn the_page_keeps_the_anchors_of_its_released_headings() {
        let released = "how-fast-and-compared-with-what a-message-in-the-simulator whole-runs a-history-judged \
            long-histories how-costs-grow the-model-checker raft a-text-replayed search how-long-a-reader-waits \
            how-long-it-takes-to-be-graded grading-python";
        let project = Project::find().unwrap();
        let ids = notes::page::Page::read(&project, &project.root().join(FILES[0]))
            .unwrap()
            .document()
            .ids();
        for id in released.split(' ') {
            assert!(ids.iter().any(|it| it == id), "{id}");
        }
    }

    #[test]
    fn digits_stand_in_groups() {
        let numbers = [0.5, 12.0, 123.0, 1_234.0, 1_234_567.0].map(number);
        assert_eq!(numbers, ["0.5", "12", "123", "1,234", "1,234,567"]);
    }

    #[test]
    fn days_become_dates_also_around_leap_days() {
        let dates = [0, 11_016, 11_017, 20_453, 20_454].map(date);
        assert_eq!(dates, ["1970-01-01", "2000-02-29", "2000-03-01", "2025-12-31", "2026-01-01"]);
    }

    #[test]
    fn the_exponent_of_a_power_is_found() {
        for power in [0.5, 1.0, 2.0] {
            let points = (1..6).map(|i| 10_f64.powi(i)).map(|x| (x, 7.0 * x.powf(power)));
            let curve = Curve::new("", "", "", points.collect());
            assert!((curve.exponent - power).abs() <= 0.01, "{curve:?}");
        }
    }

    #[test]
    fn numbers_keep_three_digits() {
        let rounded = [0.012_345, 1.2345, 123.45, 12_345.6, 0.0]
            .map(|value| Figure::new("", "", vec![value]).median);
        assert_eq!(rounded, [0.0123, 1.23, 123.0, 12_346.0, 0.0]);
    }

    #[test]
    fn a_ratio_is_the_median_of_the_ratios_in_the_same_round() {
        let ours = Figure::new("ours", "ns", vec![1.0, 20.0, 3.0]);
        let peer = Figure::new("peer", "ns", vec![2.0, 40.0, 3.0]);
        assert_eq!(ours.ratio_to(&peer), 0.5);
    }

    #[test]
    fn what_is_recorded_agrees_with_itself() {
        let path = Project::find().unwrap().code().join("benches/results.json");
        for (name, section) in Report::read(&path).unwrap().0 {
            for Figure { median, runs, .. } in &section.figures {
                assert_eq!(*median, Figure::new("", "", runs.clone()).median, "{name}: {runs:?}");
            }
            for target in &section.targets {
                let of = section.figure(&target.of).unwrap();
                let to = target.to.as_ref().map(|name| section.figure(name).unwrap());
                let wanted = to.map_or(of.median, |to| of.ratio_to(to));
                assert_eq!(target.ratio, wanted, "{name}: {target:?}");
            }
            for curve in &section.curves {
                let again = Curve::new("", "", "", curve.points.clone());
                assert_eq!(curve.exponent, again.exponent, "{name}: {curve:?}");
            }
        }
    }
}
