//! Refuses a file that can be read in several ways, if its verdict depends on the choice.

use crate::judge_events;
use crate::judgement::Judgement;
use crate::options::{Cause, Consistency, Model, Options};
use crate::outcome::{Outcome, Skipped};
use histories::formats::{FormatError, Kind, Rules, Text, Timing};
use histories::history::linearizability::Budget;

/// Checks the history in these bytes.
///
/// The notebook's own files escape colons, and have no mark that says so. Escapes keep different values different, so a
/// literal reading fails such a file only if texts are appended or compared with `--initial`.
pub(crate) fn judge(bytes: &[u8], options: &Options) -> Outcome {
    let literal = judge_as(bytes, options, true);
    let is_settled = |it: &Judgement| it.verdict == Some(true) || it.is_internal_error;
    if !literal.as_ref().is_ok_and(|(judgement, _)| is_settled(judgement))
        && Text::of(bytes, options.format)?.may_have_escapes()
        && let Ok((mut judgement, skipped)) = judge_as(bytes, options, false)
        && judgement.verdict != Some(false)
    {
        judgement.words += "The file has the layout of the notebook's own histories, so \"::a\" was read as the text \":a\", and \":a\" as a keyword. If another program wrote it, add a blank after the first comma, and check it again.\n";
        return Ok((judgement, skipped));
    }
    literal
}

fn judge_as(bytes: &[u8], options: &Options, literal_strings: bool) -> Outcome {
    let mut rules = Rules::default();
    rules.literal_strings = literal_strings;
    rules.ignored_fields.clone_from(&options.ignored_fields);
    // Like Jepsen's `node`, this names the server that a client used, not an object.
    rules.ignored_fields.push("host".into());
    rules.skips_lines = options.allows(Cause::SkippedLines);
    rules.timing = timing(options);
    let mut text = Text::of(bytes, options.format)?.strict(rules);
    if options.sorts_by_time {
        text.sort_by_time()?;
    }
    let mut events = text.events();
    let judgement = judge_events(&mut events, options)?;
    let fields = events.unknown_fields().to_vec();
    let skipped = Skipped { format: Some(text.format()), count: events.skipped, fields };
    let Some(verdict) = judgement.verdict else { return Ok((judgement, skipped)) };
    let options = Options {
        svg: None,
        allowed: [&options.allowed[..], &[Cause::Untested]].concat(),
        ..options.clone()
    };
    let mut others = Others { options, verdict, bug: None };
    others.without_cut(&text)?;
    for (field, line) in events.suspect_fields() {
        others.with_field(&text, field, *line)?;
    }
    match (events.inversion(), events.tie()) {
        (Some(lines), _) => others.by_time(text, lines)?,
        (None, Some(lines)) if !verdict => others.with_ties(text, lines)?,
        _ => {}
    }
    Ok((others.bug.unwrap_or(judgement), skipped))
}

/// Comparison of other readings with the first. Each method fails if its reading has another verdict.
struct Others {
    options: Options,
    verdict: bool,
    /// An internal error in one of the checks.
    bug: Option<Judgement>,
}

const TRUST: &str = "Add --sort-by-time to trust the times, or --allow unordered-times to trust the order of the file";

impl Others {
    /// Returns the verdict of a history that gets one of this many shares of the budget.
    fn verdict_of(&mut self, text: &Text, shares: usize) -> Result<Option<bool>, FormatError> {
        let steps = self.options.budget.unwrap_or(Budget::default().steps);
        let options = Options {
            budget: Some((steps / shares as u64).max(steps.min(10_000))),
            ..self.options.clone()
        };
        let judgement = judge_events(&mut text.events(), &options)?;
        if !judgement.is_internal_error {
            return Ok(judgement.verdict);
        }
        self.bug = Some(judgement);
        Ok(Some(self.verdict))
    }

    fn without_cut(&mut self, text: &Text) -> Result<(), FormatError> {
        match text.before_cut() {
            Some((before, line))
                if !self.verdict && self.verdict_of(&before, 1) != Ok(Some(false)) =>
            {
                let reason = "the log ends without a line end, so this event may be cut short, and the verdict depends on it: delete the line, or end it if it is complete";
                Err(FormatError::new(line, reason))
            }
            _ => Ok(()),
        }
    }

    fn with_field(&mut self, text: &Text, field: &str, line: u64) -> Result<(), FormatError> {
        let other = Some(!self.verdict);
        // With these options, the order of the events is settled or does not matter.
        let has_order = self.options.sorts_by_time || timing(&self.options) == Timing::Ignored;
        let (role, advice) = if !has_order
            && text.sorted_by(field).is_some_and(|it| self.verdict_of(&it, 1) == Ok(other))
        {
            ("clock", "rename it to `time` and add --sort-by-time")
        } else if self.verdict_by_key(text, field) == other {
            ("key", "make it the key of its operations, or split the file by it")
        } else {
            return Ok(());
        };
        let does = if self.verdict { "breaks" } else { "keeps" };
        let owner = match (self.options.model, role) {
            (Model::Mutex, "key") => {
                "If it names the owner of the mutex, move it to `value` and use --owner value. "
            }
            _ => "",
        };
        let reason = format!(
            "the verdict depends on the field `{field}`: the history {does} the guarantee only if that is a {role}. {owner}If it is a {role}, {advice}. To ignore it, add --allow field:{field}"
        );
        Err(FormatError::new(line, reason))
    }

    /// Returns the verdict if each value of the field names an object of its own, unless it describes a request.
    fn verdict_by_key(&mut self, text: &Text, field: &str) -> Option<bool> {
        let parts = text.split_by(field)?;
        let (shares, mut verdict) = (parts.len(), Some(true));
        if (shares > HANDFUL
            || names_request(field, self.options.model)
            || text.is_only_in_responses(field))
            && text.split_by(field)?.all(|part| is_one_operation(&part))
        {
            return None;
        }
        for part in parts {
            match self.verdict_of(&part, shares) {
                Ok(Some(false)) => return Some(false),
                Ok(Some(true)) => {}
                _ => verdict = None,
            }
        }
        verdict
    }

    fn with_ties(&mut self, mut text: Text, [first, second]: [u64; 2]) -> Result<(), FormatError> {
        if text.sort_by_time().and_then(|()| self.verdict_of(&text, 1)) != Ok(Some(true)) {
            return Ok(());
        }
        let reason = format!(
            "events have equal times, first line {first} and this one, and the history keeps the guarantee only if their operations may overlap. {TRUST}"
        );
        Err(FormatError::new(second, reason))
    }

    fn by_time(&mut self, mut text: Text, [first, second]: [u64; 2]) -> Result<(), FormatError> {
        let consequence = match text.sort_by_time().and_then(|()| self.verdict_of(&text, 1)) {
            Ok(Some(verdict)) if verdict == self.verdict => return Ok(()),
            Ok(None) => "is not decided in the order of its times".into(),
            Ok(Some(false)) => {
                "keeps the guarantee in the order of the file, but not in that of its times".into()
            }
            Ok(Some(true)) => {
                "keeps the guarantee in the order of its times, but not in that of the file".into()
            }
            Err(error) => format!("cannot be read in the order of its times ({error})"),
        };
        let reason = format!(
            "`time` goes backwards, first from line {first} to this one, and the history {consequence}. {TRUST}"
        );
        Err(FormatError::new(second, reason))
    }
}

/// Largest number of operations that may plausibly all have different keys.
const HANDFUL: usize = 5;

/// Returns whether the name suggests the id of a request. Any id does for transactions, which name their keys.
fn names_request(field: &str, model: Model) -> bool {
    let name = field.to_ascii_lowercase().replace(['_', '-'], "");
    let stem = name.strip_suffix("id");
    stem.is_some() && matches!(model, Model::ListAppend | Model::RwRegister | Model::LongFork)
        || ["req", "request", "trace", "tx", "txn", "transaction"].contains(&stem.unwrap_or(&name))
}

fn is_one_operation(text: &Text) -> bool {
    let mut events = text.events();
    let kinds = [(); 3].map(|()| events.next().ok().flatten().map(|event| event.kind));
    matches!(
        kinds,
        [_, None, _] | [Some(Kind::Invoke), Some(Kind::Ok | Kind::Fail | Kind::Info), None]
    )
}

/// Returns the events whose order can change the verdict.
fn timing(options: &Options) -> Timing {
    use Consistency::{Eventual, Linearizable, StrictSerializable};
    match (options.model, options.consistency) {
        _ if options.allows(Cause::UnorderedTimes) => Timing::Ignored,
        (Model::TotalQueue | Model::UniqueIds, _) => Timing::Ignored,
        (_, Linearizable | StrictSerializable | Eventual) => Timing::All,
        (_, consistency) if consistency.is_about_sessions() => Timing::EachProcess,
        _ => Timing::Ignored,
    }
}
