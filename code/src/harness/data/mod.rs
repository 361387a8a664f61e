//! A report as data for a page: a `Verdict` of `tests/browser/verdict.d.ts`.

mod json;
mod records;
mod run;

use crate::report::{Finding, Report, Tried};
use crate::words::shortened;
use json::Json;

/// The Playground ends a program that prints more than 640 KiB. This many bytes are for the runs of all its verdicts.
const MOST_OUTPUT: usize = 560_000;

/// A run that passes gets only this fraction of the remaining room, because further harnesses may follow.
const SHARE_OF_PASS: usize = 3;

/// An explanation is cut off after this many bytes.
const LONGEST_EXPLANATION: usize = 1_500;

impl Report {
    /// Returns the JSON that a page gets, after earlier verdicts of `printed` bytes.
    #[doc(hidden)]
    pub fn to_verdict(&self, printed: usize) -> String {
        let (mut json, mut remarks) = (Json::new(), Json::new());
        json.begin_object("").string("judge", "quick").string("title", self.title);
        add_outcome(&mut json, self);
        if let (Some(accident), Some(_)) = (&self.accident, self.broken) {
            remarks.string("", &sentence(&format!("in addition, {}", accident.explanation)));
        }
        if let Some(about) = self.first_skipped {
            let remark = format!(
                "These nodes take many steps, so there was room for fewer runs than usual, from those with “{about}” on."
            );
            remarks.string("", &remark);
        }
        if let Some(remark) = self.remark_on_undecided() {
            remarks.string("", &remark);
        }
        if let (Some((line, column)), Some(_)) = (&self.place, &self.accident) {
            json.begin_list("places").begin_object("").plain("line", line).plain("column", column);
            json.end_object().end_list();
        }
        add_guarantees(&mut json, self);
        json.begin_list("tried");
        for Tried { count, about } in &self.tried {
            json.begin_object("").plain("count", count).string("about", about);
            json.plain("isShown", &(*about == self.shown.about)).end_object();
        }
        json.end_list();
        if !self.shown.trace.records.is_empty() {
            let share = if self.holds() { SHARE_OF_PASS } else { 1 };
            run::add_run(
                &mut json,
                self,
                MOST_OUTPUT.saturating_sub(printed) / share,
                &mut remarks,
            );
        }
        json.begin_list("remarks").plain("", &remarks.code).end_list().end_object();
        json.code
    }
}

fn add_outcome(json: &mut Json, report: &Report) {
    let (outcome, headline): (&str, &str) = if let Some(index) = report.broken
        && let Finding { says, failure: Some(failure), .. } = &report.findings[index]
    {
        json.string("broken", says);
        ("broken", &failure.explanation)
    } else if let Some(accident) = &report.accident {
        (if accident.is_mistake { "accident" } else { "unjudged" }, &accident.explanation)
    } else if report.is_undecided() {
        ("unjudged", "most runs were too hard to check")
    } else {
        ("holds", "every guarantee holds in the runs that were tried")
    };
    json.string("outcome", outcome).string("headline", &sentence(headline));
}

fn add_guarantees(json: &mut Json, report: &Report) {
    json.begin_list("guarantees");
    for finding in &report.findings {
        json.begin_object("").string("says", finding.says);
        match &finding.failure {
            Some(it) => json.string("is", "broken").string("why", &sentence(&it.explanation)),
            None if report.confirms(finding) => json.string("is", "holds"),
            None => json.string("is", "undecided"),
        };
        json.end_object();
    }
    json.end_list();
}

/// Gives a clause a full stop, and a capital letter unless it begins with a name such as `x` or `m1`.
fn sentence(clause: &str) -> String {
    let mut text = shortened(clause, LONGEST_EXPLANATION);
    if let [first @ b'a'..=b'z', b'a'..=b'z', ..] | [first @ b'a', b' ', ..] = *text.as_bytes() {
        text = format!("{}{}", first.to_ascii_uppercase() as char, text.split_at(1).1);
    }
    if !matches!(text.as_bytes(), [.., b'.' | b'?' | b'!']) {
        text.push('.');
    }
    text
}
