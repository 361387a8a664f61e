//! The figure of a run, for `{{#run}}` on a page. The preprocessor names a file, and the program writes JSON into it.

use distsys::draw::{Style, figure};
use distsys::layer::Time;
use distsys::scenarios::Report;
use distsys::sim::What;
use serde_json::json;

/// The variable with the path of the file.
const FILE: &str = "NOTEBOOK_FIGURE";
/// The variable with the id of the figure.
const ID: &str = "NOTEBOOK_FIGURE_ID";
/// The number of records that are drawn of a run that keeps its guarantees.
const DRAWN: usize = 400;
/// The greatest number of records that are drawn to show a violation.
const DRAWN_IF_BROKEN: usize = 1_000;

/// Returns an environment variable by which the notebook's tool talks to this program.
pub(crate) fn variable(name: &str) -> Option<String> {
    std::env::var_os(name)?.into_string().ok()
}

/// Writes the figure if a page has asked for it, and returns whether one has. `has_lab` says whether the program can
/// also answer the questions of a live lab.
pub(crate) fn write_if_wanted(
    title: &str,
    report: &Report,
    style: &Style,
    until: Option<Time>,
    has_lab: bool,
) -> Result<bool, String> {
    let Some(file) = variable(FILE) else { return Ok(false) };
    let mut trace = report.trace.clone();
    trace.records.truncate(drawn(report, until));
    let is_cut = trace.records.len() < report.trace.records.len();
    let stop = if title.ends_with(['.', '!', '?', ':']) { "" } else { "." };
    let mut caption = format!("{title}{stop} {}", style.as_drawn(&verdict(report)));
    if is_cut {
        caption += " Later events are not shown.";
    }
    let violation = report.broken().into_iter().flat_map(|(_, violation)| &violation.records);
    let marked = violation.map(|&it| it as usize).filter(|&it| it < trace.records.len()).collect();
    let style = Style { goes_on: is_cut, marked, ..style.clone() };
    let html = figure(&variable(ID).unwrap_or_default(), caption.trim_end(), &trace, &style);
    let text = json!({ "html": html, "lab": has_lab }).to_string();
    std::fs::write(&file, text).map_err(|error| format!("cannot write {file}: {error}"))?;
    Ok(true)
}

/// Returns the number of records to draw: those until this time, if there is one. Otherwise, a run that goes on and on
/// is drawn up to its violation, or up to the last of its first events that the application sees.
fn drawn(report: &Report, until: Option<Time>) -> usize {
    let records = &report.trace.records;
    if let Some(until) = until {
        return records.partition_point(|record| record.at <= until).min(DRAWN_IF_BROKEN);
    }
    if records.len() <= DRAWN {
        return records.len();
    }
    if let Some(&last) = report.broken().and_then(|(_, violation)| violation.records.iter().max()) {
        return DRAWN_IF_BROKEN.min(last as usize + 1);
    }
    let is_seen =
        |what: &What<_>| matches!(what, What::Deliver { .. } | What::Crash { .. } | What::Recover);
    records[..DRAWN].iter().rposition(|record| is_seen(&record.what)).map_or(DRAWN, |last| last + 1)
}

/// Returns the verdicts in a sentence.
fn verdict(report: &Report) -> String {
    match (report.broken(), &report.error) {
        (Some((guarantee, violation)), _) => {
            let outside =
                if report.promised { "" } else { ", whose faults are outside the model," };
            let why = violation.explanation.trim_end_matches('.');
            format!(
                "This run{outside} breaks the guarantee \u{201c}{}\u{201d}: {why}.",
                guarantee.says
            )
        }
        (None, Some(error)) => format!("This run cannot be finished: {error}"),
        (None, None) if report.verdicts.is_empty() => String::new(),
        (None, None) => "This run satisfies every guarantee.".to_owned(),
    }
}
