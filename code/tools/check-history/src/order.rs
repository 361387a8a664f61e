//! Chooses between the order of a file and the order of its times.

use crate::options::{Cause, Consistency, Model, Options};
use crate::outcome::{Outcome, Skipped};
use histories::formats::{FormatError, Rules, Text, Timing};

/// Checks the history in these bytes. If its times and its order disagree about which operation
/// precedes which, it is checked in both orders, and refused if the verdicts differ.
pub(crate) fn judge(bytes: &[u8], options: &Options) -> Outcome {
    let mut rules = Rules::default();
    rules.ignored_fields.clone_from(&options.ignored_fields);
    rules.skips_lines = options.allows(Cause::SkippedLines);
    rules.timing = timing(options);
    let mut text = Text::of(bytes, options.format)?.strict(rules);
    if options.sorts_by_time {
        text.sort_by_time()?;
    }
    let mut events = text.events();
    let judgement = crate::judge_events(&mut events, options)?;
    let fields = events.unknown_fields().to_vec();
    let skipped = Skipped { format: Some(text.format()), count: events.skipped, fields };
    let (Some([first, second]), Some(verdict)) = (events.inversion(), judgement.verdict) else {
        return Ok((judgement, skipped));
    };
    let by_time =
        text.sort_by_time().and_then(|()| crate::judge_events(&mut text.events(), options));
    let consequence = match by_time {
        Ok(other) if other.is_internal_error => return Ok((other, skipped)),
        Ok(other) if other.verdict == Some(verdict) => return Ok((judgement, skipped)),
        Ok(other) if other.verdict.is_none() => "is not decided in the order of its times".into(),
        Ok(_) if verdict => {
            "keeps the guarantee in the order of the file, but not in that of its times".into()
        }
        Ok(_) => {
            "keeps the guarantee in the order of its times, but not in that of the file".into()
        }
        Err(error) => format!("cannot be read in the order of its times ({error})"),
    };
    let reason = format!(
        "`time` goes backwards, first from line {first} to this one, and the history {consequence}. Add --sort-by-time to trust the times, or --allow unordered-times to trust the order of the file"
    );
    Err(FormatError::new(second, reason))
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
