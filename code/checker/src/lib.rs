//! Checks whether a history satisfies the guarantee of a consistency model: the programs `cargo book check` and
//! `check-history`. Also contains `cargo book replay`.

mod bank;
mod judgement;
mod object;
mod objects;
mod options;
mod queue;
#[cfg(feature = "replay")]
mod replay;
mod sessions;
mod sets;
mod total_queue;
mod transactions;

#[cfg(feature = "replay")]
pub use replay::replay;

use histories::formats::{Datum, Format, FormatError, Log, Text};
use histories::history::linearizability::Lack;
use judgement::{Judgement, counted, plural};
use options::{Answer, Consistency, Model, Options};
use std::ffi::OsString;
use std::fs::File;
use std::io::{self, Read, Write};

const NOTHING_SUCCEEDED: &str = "no operation succeeded, so nothing was tested";

/// Exit status if the file or the options cannot be read.
const UNREADABLE: u8 = 3;

/// Executes the command with these arguments, of which the first is the name of the program, and returns the exit
/// status. `command` is the command that people type, for messages.
pub fn run(
    command: &str,
    arguments: impl IntoIterator<Item = OsString>,
    stdin: impl Read,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> u8 {
    let options = match Options::parse(command, arguments) {
        Ok(Answer::Check(options)) => options,
        Ok(Answer::Help(help)) => return told(out, &help, 0),
        Err(error) => {
            let error = format!("error: {error}; try `{command} --help`\n");
            return told(err, &error, UNREADABLE);
        }
    };
    match judge(&options, stdin) {
        Ok(judgement) => told(out, &judgement.words, judgement.status()),
        Err(error) => told(err, &format!("error: {error}\n"), UNREADABLE),
    }
}

/// Writes the text and returns the status. Ignores errors, because the reader may have closed the output.
fn told(to: &mut dyn Write, text: &str, status: u8) -> u8 {
    let _ = to.write_all(text.as_bytes()).and_then(|()| to.flush());
    status
}

fn judge(options: &Options, stdin: impl Read) -> Result<Judgement, String> {
    let name = options.file.display();
    let bytes = match options.file.as_os_str() == "-" {
        true => bytes(stdin),
        false => File::open(&options.file).and_then(bytes),
    };
    let bytes = bytes.map_err(|error| format!("cannot read {name}: {error}"))?;
    let mut judgement = judged(&bytes, options).map_err(|error| match error.line {
        0 => error.reason,
        _ => format!("{name}, {error}"),
    })?;
    match (&options.svg, &judgement.svg) {
        (None, _) => {}
        (Some(_), None) => judgement.words += "Nothing is drawn: this verdict has no picture.\n",
        (Some(file), Some(svg)) => {
            let written = std::fs::write(file, svg);
            written.map_err(|error| format!("cannot write {}: {error}", file.display()))?;
        }
    }
    Ok(judgement)
}

/// Reads the input, up to one byte more than the maximum.
fn bytes(input: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    input.take(histories::formats::BYTES + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Checks the history in these bytes. An error about an option has the line 0.
fn judged(bytes: &[u8], options: &Options) -> Result<Judgement, FormatError> {
    let text = Text::of(bytes, options.format)?;
    let (format, skipped, mut judgement) = match options.model {
        _ if options.consistency == Consistency::ReadUncommitted => {
            return Err(FormatError::new(0, "read-uncommitted is not supported"));
        }
        Model::ListAppend | Model::RwRegister | Model::LongFork => {
            let mut events = text.events();
            let judgement = transactions::judge(&mut events, options)?;
            (text.format(), events.skipped, judgement)
        }
        model => {
            let (mut log, mut clients) = Log::of(&text)?;
            drop(text);
            if !options.consistency.is_about_sessions() {
                clients.divide(&mut log.events);
            }
            let (format, skipped) = (log.format, log.skipped);
            let judgement = match (model, options.consistency) {
                (Model::Set | Model::SetFull | Model::Broadcast, _) => {
                    sets::judge(&log, &clients, options)
                }
                (Model::GCounter | Model::PnCounter | Model::UniqueIds, _) => {
                    Err(FormatError::new(0, format!("--model {model} is not supported")))
                }
                (Model::Bank, _) => bank::judge(&log, &clients, options),
                (Model::TotalQueue, _) => total_queue::judge(&log, &clients),
                (_, Consistency::Linearizable | Consistency::Sequential) => {
                    objects::judge(log, &clients, options)
                }
                _ => sessions::judge(log, &clients, options),
            };
            (format, skipped, judgement?)
        }
    };
    if skipped > 0 {
        judgement.words += &left_out(format, skipped);
    }
    Ok(judgement)
}

/// Returns a text with the number of skipped lines or events. A high number may reveal a typo.
fn left_out(format: Format, skipped: u64) -> String {
    let what = match format {
        Format::Log => counted(skipped, "line was", "lines were"),
        _ => counted(skipped, "event was", "events were"),
    };
    format!("{what} skipped: no operation of a client.\n")
}

/// Returns the text for an unfinished check: it says that this is a limit of the program, and what to do instead.
fn lacking(lack: Lack, keys: &[&Datum], options: &Options) -> String {
    let of = match keys {
        [] => String::new(),
        keys => {
            let names = some_of(keys.iter().map(|key| key.shown()), keys.len());
            let word = if keys.len() == 1 { "key" } else { "keys" };
            format!(" for {word} {names}; all other keys are linearizable")
        }
    };
    match lack {
        Lack::Steps => {
            let steps = options
                .budget
                .unwrap_or(histories::history::linearizability::Budget::default().steps);
            format!(
                "not decided: the budget of {} was used up{of}\nAllow more with --budget, or check a shorter history.\n",
                plural(steps, "step")
            )
        }
        Lack::Bytes => format!(
            "not decided: the memory that this program allows itself was used up{of}\nThat says nothing about the history. A larger --budget would not help: check a shorter one, or each key by itself.\n"
        ),
    }
}

/// Returns the first names, and the number of the others.
fn some_of(names: impl Iterator<Item = String>, all: usize) -> String {
    const SHOWN: usize = 12;
    let shown: Vec<String> = names.take(SHOWN).collect();
    let separator = if shown.iter().any(|name| name.starts_with('\n')) { "" } else { ", " };
    let more = match all - shown.len() {
        0 => String::new(),
        more => format!(" and {more} more"),
    };
    shown.join(separator) + &more
}
