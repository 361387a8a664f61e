//! Names the likely mistake in a recording, where an error or an anomaly shows only its symptom.

use crate::judgement::Judgement;
use crate::options::Options;
use histories::formats::{Format, FormatError, Text};

/// Returns the cause of this error in the file, or the error itself.
pub(crate) fn cause(error: FormatError, bytes: &[u8], options: &Options) -> FormatError {
    let (text, _) = shell::decode_lossy(bytes);
    let lines = (1..).zip(text.lines().map(str::trim)).filter(|(_, line)| !line.is_empty());
    let has_event = |bytes| Text::of(bytes, None).is_ok_and(|it| it.events().next().is_ok());
    let symptoms = ["resembles an event", "holds no operation", "an event is a map"];
    if symptoms.iter().any(|it| error.reason.contains(it))
        && Text::of(bytes, None).is_ok_and(|it| it.format() == Format::Log)
        && !has_event(bytes)
        && let Some((banner, _)) = lines.clone().next()
        && let Some((first, _)) =
            lines.clone().find(|(_, line)| line.starts_with('{') && has_event(line.as_bytes()))
    {
        let reason = format!(
            "this line is not an event; the events begin in line {first}. A file in JSON or EDN may contain only events, so delete all other lines"
        );
        return FormatError::new(banner, reason);
    }
    if let Some((last, line)) = lines.last()
        && error.line >= last
        && line.starts_with('{')
        && line.matches('{').count() > line.matches('}').count()
        && !has_event(line.as_bytes())
    {
        return FormatError::new(last, "the last line is cut short: complete it or delete it");
    }
    if options.sorts_by_time
        && let Some(rest) = error.reason.strip_prefix("the unknown field ")
        && let Some((field, _)) = rest.split_once(", which would be ignored: a time is")
    {
        let reason = format!(
            "{field}, a format that cannot be read: write a number, or a date as in 2024-05-01T10:00:00.123Z"
        );
        return FormatError::new(error.line, reason);
    }
    error
}

/// Adds advice on timeouts if an operation that failed has taken effect.
pub(crate) fn timeouts(judgement: &mut Judgement) {
    if judgement.findings.iter().any(|it| it.kind.starts_with("failed-write") || it.kind == "G1a") {
        judgement.words += "If the failed operation timed out, record it as `info`: `fail` means that it certainly took no effect.\n";
    }
}
