//! A report as text, for a terminal.

use crate::excerpt;
use crate::journal::Journal;
use crate::report::{Finding, Report, Tried};
use contract::layer::NodeId;
use simulator::What;
use std::fmt;

/// States are shown only if each has at most this many bytes.
const LONGEST_STATE: usize = 320;

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let verdict = match self.accident {
            _ if self.broken.is_some() => "a guarantee is broken",
            Some(_) => "a run could not be finished",
            None if self.is_undecided() => "there is no verdict",
            None => "every guarantee holds in the runs below",
        };
        writeln!(f, "{}: {verdict}.\n", self.title)?;
        write_failures(f, self)?;
        for finding in &self.findings {
            if self.confirms(finding) {
                writeln!(f, "holds   {}", finding.says)?;
            }
        }
        if let Some(remark) = self.remark_on_undecided() {
            writeln!(f, "{remark}")?;
        }
        writeln!(f, "\nRuns tried:")?;
        for &Tried { count, about } in &self.tried {
            let mark = if !self.holds() && about == self.shown.about { '*' } else { ' ' };
            writeln!(f, "{count:>5} {mark} {about}")?;
        }
        if !self.shown.printed.is_empty() {
            write!(f, "\nFrom a run that printed something:\n{}", excerpt::printing(&self.shown))?;
        }
        Ok(())
    }
}

fn write_failures(f: &mut fmt::Formatter, report: &Report) -> fmt::Result {
    for index in 0..report.findings.len() {
        if let Finding { says, failure: Some(failure), .. } = &report.findings[index] {
            writeln!(f, "BROKEN  {says}\n        {}", failure.explanation)?;
        }
        if report.broken == Some(index) {
            write_run(f, report)?;
        }
    }
    if let Some(accident) = &report.accident {
        writeln!(f, "STOPPED before all guarantees could be checked")?;
        writeln!(f, "        {}", accident.explanation)?;
        if report.broken.is_none() {
            write_run(f, report)?;
        }
    }
    Ok(())
}

fn write_run(f: &mut fmt::Formatter, report: &Report) -> fmt::Result {
    let (seed, events) = (report.shown.seed, excerpt::events(&report.shown));
    write!(f, "\n  From the run with seed {seed}, of the kind marked * below:\n{events}")?;
    if report.is_standstill()
        && let Some(states) = last_states(&report.shown)
    {
        write!(f, "  At its end:\n{states}")?;
    }
    writeln!(f)
}

/// Returns a line for each node, unless a state is unknown or too long.
fn last_states(run: &Journal) -> Option<String> {
    let mut lines = String::new();
    for node in NodeId::all(run.trace.nodes) {
        let life = run.trace.records.iter().rfind(|it| {
            it.node == node && matches!(it.what, What::Start | What::Recover | What::Crash { .. })
        });
        let state = match life?.what {
            What::Crash { .. } => "is down",
            _ => &run.states.iter().rfind(|it| it.node == node)?.text,
        };
        if state.len() > LONGEST_STATE || run.states_end.is_some() {
            return None;
        }
        lines += &format!("    {node}  {state}\n");
    }
    Some(lines)
}
