//! The verdicts of a run, for a terminal.

use crate::Report;

impl Report {
    /// Returns whether a guarantee is broken, or the run could not be finished.
    pub fn is_bad(&self) -> bool {
        self.error.is_some() || self.broken().is_some()
    }

    /// Returns a line for each guarantee, which says whether it holds.
    pub fn verdicts_as_text(&self) -> String {
        let mut lines = Vec::new();
        for (guarantee, violation) in &self.verdicts {
            let word = if violation.is_some() { "BROKEN" } else { "holds" };
            lines.push(format!("{word:<8}{:<32} {}", guarantee.name, guarantee.says));
            lines.extend(violation.iter().map(|it| format!("        {}", it.explanation)));
        }
        for (guarantee, details) in &self.undecided {
            lines.push(format!("unknown {:<32} {}", guarantee.name, guarantee.says));
            lines.push(format!("        the check has used up its budget: {details}"));
        }
        lines.extend(self.marks_as_text());
        lines.extend(self.error.iter().map(|error| format!("ERROR   {error}")));
        if !self.promised {
            let note = "(The faults of this run are outside the algorithm's model, so its guarantees do not apply.)";
            lines.push(note.to_owned());
        }
        lines.into_iter().map(|line| line + "\n").collect()
    }

    /// Returns the line that counts the notable events of the run, if there were any.
    pub fn marks_as_text(&self) -> Option<String> {
        let marks = self.marks();
        let seen: Vec<_> = marks.iter().map(|(mark, times)| format!("{mark} {times} ×")).collect();
        (!seen.is_empty()).then(|| format!("seen    {}", seen.join(", ")))
    }
}
