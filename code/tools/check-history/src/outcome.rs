//! What the command prints: text for people, or one object of JSON for programs.

use crate::judgement::{Finding, Judgement, counted};
use crate::options::Options;
use histories::formats::json::Quoted;
use histories::formats::{Format, FormatError};
use std::fmt::Display;

/// Exit status if the file or the options cannot be read.
const REFUSED: u8 = 3;

/// Maximum number of characters in a line of the output.
const WIDTH: usize = 1_000;

/// Result of the command: a judgement, or an error whose line is 0 unless the file has caused it.
pub(crate) type Outcome = Result<(Judgement, Skipped), FormatError>;

/// Parts of a file that were not read.
#[derive(Debug, Default)]
pub(crate) struct Skipped {
    pub(crate) format: Option<Format>,
    /// Number of lines or events that are no operations of clients.
    pub(crate) count: u64,
    /// Names of unknown fields.
    pub(crate) fields: Vec<String>,
}

impl Skipped {
    /// Returns a note for the reader, to whom a name or a high number may reveal a typo.
    fn note(&self) -> String {
        let fields = match self.fields.as_slice() {
            [] => String::new(),
            [field] => format!("The field `{field}` was ignored.\n"),
            fields => format!("The fields `{}` were ignored.\n", fields.join("`, `")),
        };
        let what = match self.format {
            _ if self.count == 0 => return fields,
            Some(Format::Log) => counted(self.count, "line was", "lines were"),
            _ => counted(self.count, "event was", "events were"),
        };
        format!("{fields}{what} skipped: no operation of a client.\n")
    }
}

/// Returns the exit status.
pub(crate) fn status(outcome: &Outcome) -> u8 {
    outcome.as_ref().map_or(REFUSED, |(judgement, _)| judgement.status())
}

/// Returns the text for people. `options` is `None` if they could not be parsed.
pub(crate) fn text(outcome: &Outcome, options: Option<&Options>) -> String {
    narrowed(&match (outcome, options) {
        (Ok((judgement, skipped)), _) => judgement.words.clone() + &skipped.note(),
        (Err(error), Some(options)) if error.line > 0 => {
            format!("error: {}, {error}\n", options.file.display())
        }
        (Err(error), _) => format!("error: {}\n", error.reason),
    })
}

/// Returns the object for programs, in one line.
pub(crate) fn json(outcome: &Outcome, options: Option<&Options>) -> String {
    let nothing = Default::default();
    let (judgement, skipped) = outcome.as_ref().unwrap_or(&nothing);
    let status = status(outcome);
    let verdicts = ["valid", "invalid", "undecided", "refused", "internal-error"];
    let or_null = |json: Option<String>| json.unwrap_or_else(|| "null".to_string());
    let line = outcome.as_ref().err().map(|error| error.line).filter(|line| *line > 0);
    let fields = array(skipped.fields.iter().map(quoted));
    object(&[
        ("verdict", quoted(verdicts[usize::from(status)])),
        ("status", status.to_string()),
        ("model", or_null(options.map(|options| quoted(options.model)))),
        ("consistency", or_null(options.map(|options| quoted(options.consistency)))),
        ("words", quoted(text(outcome, options))),
        ("line", or_null(line.map(|line| line.to_string()))),
        ("findings", array(judgement.findings.iter().map(finding))),
        ("rules_out", array(judgement.rules_out.iter().map(quoted))),
        ("skipped", object(&[("count", skipped.count.to_string()), ("fields", fields)])),
    ]) + "\n"
}

fn finding(finding: &Finding) -> String {
    object(&[
        ("kind", quoted(&finding.kind)),
        ("count", finding.count.to_string()),
        ("lines", array(finding.lines.iter().map(u64::to_string))),
        ("words", quoted(narrowed(&finding.words))),
    ])
}

fn quoted(text: impl Display) -> String {
    Quoted(&text.to_string()).to_string()
}

fn array(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", items.collect::<Vec<_>>().join(","))
}

fn object(members: &[(&str, String)]) -> String {
    let members = members.iter().map(|(name, json)| format!("\"{name}\":{json}"));
    format!("{{{}}}", members.collect::<Vec<_>>().join(","))
}

/// Leaves out the middle of each overlong line. Names in a file can be as long as its values.
fn narrowed(text: &str) -> String {
    let narrow = |line: &str| {
        let mut starts = line.char_indices().map(|(at, _)| at);
        match (starts.nth(WIDTH / 2), starts.nth_back(WIDTH / 2)) {
            (Some(from), Some(to)) => format!("{}…{}", &line[..from], &line[to..]),
            _ => line.to_string(),
        }
    };
    text.split_inclusive('\n').map(narrow).collect()
}
