//! Rewrites the `{:?}` text of values for a reader: with the names of the nodes, and with times as durations.
//!
//! A time is a `u64`, so its text does not tell it from other numbers. The run does: a time is near the time of day, or it is
//! a whole number of microseconds that no request has brought, or it is in a field that has such numbers at other moments.

use crate::Style;
use crate::label::cut;
use contract::node::{MICROS, MILLIS, NodeId};
use simulator::clock::EPOCH;
use simulator::printed::{Form, Printed, mentions};
use simulator::trace::{Text, Trace, What};
use std::collections::BTreeSet;
use std::ops::Range;

/// The numbers that count as times of day.
const OF_DAY: Range<i128> = EPOCH as i128 / 2..EPOCH as i128 * 2;
/// A greater number that is not round is a hash, unless it is a time of day within this distance from the start of the run.
const THREE_YEARS: i128 = 3 * 365 * 86_400 * 1_000_000_000;
/// Names of fields that hold the result of a calculation with times, which need not be round.
const CALCULATED: [&str; 4] = ["delay", "error", "skew", "uncertainty"];
/// The keys that follow `z` in a workload.
const FURTHER_KEYS: Range<char> = '\u{4E00}'..'\u{9FFF}';
/// Times have this many decimals of a millisecond, unless two of them would then look the same.
const DECIMALS: u32 = 2;
const EXACT: u32 = 6;

/// The way in which the values of one run are written.
#[derive(Clone, Debug)]
pub struct Values {
    names: Vec<String>,
    /// The numbers in the requests, which are the application's data.
    data: BTreeSet<i128>,
    /// Those keys of the requests that are among the [`FURTHER_KEYS`].
    keys: BTreeSet<char>,
    /// The names of the fields that hold durations.
    durations: BTreeSet<String>,
    has_drift: bool,
    decimals: u32,
}

impl Values {
    /// Learns from a trace, and from the states of its nodes, which numbers are times.
    pub fn of<'a>(
        trace: &'a Trace<Text>,
        states: impl Iterator<Item = &'a str>,
        style: &Style,
    ) -> Self {
        let (mut data, mut texts) = (BTreeSet::new(), states.collect::<Vec<_>>());
        let (mut waits, mut keys) = (Vec::new(), BTreeSet::new());
        for record in &trace.records {
            match &record.what {
                What::Request { request, .. } => {
                    data.extend(numbers(request).into_iter().map(|(_, number)| number));
                    // The characters of a text must stay single characters.
                    if !mentions(request, "Insert") {
                        keys.extend(request.chars().filter(|key| FURTHER_KEYS.contains(key)));
                    }
                }
                What::Send { packet: text, .. } | What::Deliver { indication: text } => {
                    texts.push(text);
                }
                What::SetTimer { due, .. } => waits.push(i128::from(due.saturating_sub(record.at))),
                _ => {}
            }
        }
        // A request may say how long something takes.
        data.retain(|number| !waits.contains(number));
        // A name with a role, such as "B (coordinator)", is too long for a value.
        let names = style.names.iter().map(|it| it.split(" (").next().unwrap_or(it).to_owned());
        let (names, durations) = (names.collect(), BTreeSet::new());
        let drifts =
            |what: &What<Text>| matches!(what, What::Clock { clock } if clock.drift_ppm != 0);
        let has_drift = trace.records.iter().any(|record| drifts(&record.what));
        let mut values = Values { names, data, keys, durations, has_drift, decimals: DECIMALS };
        let all: BTreeSet<_> = texts.into_iter().flat_map(numbers).collect();
        let evident = all.iter().filter(|(key, it)| is_field(key) && values.is_duration(*it));
        values.durations = evident.map(|(key, _)| (*key).to_owned()).collect();
        let times: BTreeSet<_> = all.iter().filter_map(|&(key, it)| values.time(key, it)).collect();
        let written: BTreeSet<_> = times.iter().map(|&time| in_ms(time, DECIMALS)).collect();
        if written.len() < times.len() {
            values.decimals = EXACT;
        }
        values
    }

    /// Rewrites a value, or a sentence with values in it. Strings stay as they are.
    pub fn written(&self, text: &str) -> String {
        let (mut written, mut key, mut rest) = (String::new(), "", text);
        while let Some((token, after)) = first_token(rest) {
            rest = after;
            if let Some((name, after)) = operation(token, rest) {
                written += &name;
                rest = after;
            } else {
                written += &self.word(key, token).unwrap_or_else(|| token.to_owned());
            }
            if rest.starts_with(": ") {
                key = token;
            } else if token == "," {
                key = "";
            }
        }
        written
    }

    /// Rewrites the value of a field, whose name can tell that a number is a time.
    #[doc(hidden)]
    pub fn in_field(&self, field: &str, text: &str) -> String {
        let written = self.written(&format!("{field}: {text}"));
        written.split_once(": ").map_or_else(String::new, |(_, value)| value.to_owned())
    }

    /// Rewrites only the hashes and the keys in a sentence, so that a reader can say them.
    #[doc(hidden)]
    pub fn pronounceable(&self, text: &str) -> String {
        let (mut written, mut rest) = (String::new(), text);
        while let Some((token, after)) = first_token(rest) {
            written += &self.shortened(token).unwrap_or_else(|| token.to_owned());
            rest = after;
        }
        written
    }

    /// Writes a hash as `#3fa2`, and a key beyond `z` as `k26`.
    fn shortened(&self, word: &str) -> Option<String> {
        if let Ok(number) = word.parse() {
            return self.is_hash(number).then(|| format!("#{:04x}", number & 0xffff));
        }
        let key =
            word.trim_matches('\'').parse::<char>().ok().filter(|key| self.keys.contains(key))?;
        Some(format!("k{}", u32::from(key) - u32::from(FURTHER_KEYS.start)))
    }

    fn is_hash(&self, number: i128) -> bool {
        let is_round = number % i128::from(MICROS) == 0 || number == u64::MAX.into();
        let is_recent = (number - i128::from(EPOCH)).abs() < THREE_YEARS;
        number > THREE_YEARS && !is_round && !is_recent && !self.data.contains(&number)
    }

    fn word(&self, key: &str, word: &str) -> Option<String> {
        if let Some(short) = self.shortened(word) {
            return Some(short);
        }
        if let Ok(number) = word.parse() {
            return Some(in_ms(self.time(key, number)?, self.decimals));
        }
        let node = word.parse::<NodeId>().ok().filter(|node| node.to_string() == word)?;
        self.names.get(node.0 as usize).cloned()
    }

    /// Returns the duration for which a number in this field stands. That of a time of day counts from the start of the run.
    fn time(&self, key: &str, number: i128) -> Option<i128> {
        if self.is_hash(number) {
            return None;
        }
        if OF_DAY.contains(&number) {
            return Some(number - i128::from(EPOCH));
        }
        // The readings of a clock that drifts are not round, but no count in a run is as great as they are.
        let is_reading =
            number >= i128::from(MILLIS) && number < THREE_YEARS && !self.data.contains(&number);
        let is_uneven = is_reading && (self.has_drift || CALCULATED.contains(&key));
        let is_in_field =
            (self.durations.contains(key) || is_uneven) && number.abs() < OF_DAY.start;
        (is_in_field || self.is_duration(number)).then_some(number)
    }

    fn is_duration(&self, number: i128) -> bool {
        (i128::from(MILLIS)..OF_DAY.start).contains(&number.abs())
            && number % i128::from(MICROS) == 0
            && !self.data.contains(&number)
    }
}

/// Shortens each word that is too long to read, as a large message is.
pub fn abridged(text: &str) -> String {
    const LONGEST: usize = 40;
    let word =
        |word: &str| match word.char_indices().nth(LONGEST).and(word.char_indices().nth_back(3)) {
            Some((end, _)) => format!("{}{}", cut(word, LONGEST / 4), &word[end..]),
            None => word.to_owned(),
        };
    text.split(' ').map(word).collect::<Vec<_>>().join(" ")
}

/// Splits off a string, a character in quotes, a word, a number, or else one sign.
fn first_token(text: &str) -> Option<(&str, &str)> {
    let joins = |c: char| c.is_alphanumeric() || c == '_';
    let first = text.chars().next()?;
    let after_first = &text[first.len_utf8()..];
    let length = match first {
        '"' | '\'' => {
            let mut is_escaped = false;
            let closes = |c: char| {
                let closes = c == first && !is_escaped;
                is_escaped = c == '\\' && !is_escaped;
                closes
            };
            after_first.find(closes).map_or(0, |end| end + 1)
        }
        _ if joins(first) || first == '-' => {
            after_first.find(|c| !joins(c)).unwrap_or(after_first.len())
        }
        _ => 0,
    };
    Some(text.split_at(first.len_utf8() + length))
}

/// Writes `OpId { client: 2, number: 0 }` as `#2`, and the client's next operation as `#2.1`.
fn operation<'a>(token: &str, rest: &'a str) -> Option<(String, &'a str)> {
    let fields = rest.strip_prefix(" { client: ").filter(|_| token == "OpId")?;
    let (fields, after) = fields.split_once(" }")?;
    let name = fields.strip_suffix(", number: 0").unwrap_or(fields).replace(", number: ", ".");
    Some((format!("#{name}"), after))
}

/// Returns the numbers in a value, each with the name of its field.
fn numbers(text: &str) -> Vec<(&str, i128)> {
    fn add<'a>(value: &Printed<'a>, key: &'a str, all: &mut Vec<(&'a str, i128)>) {
        all.extend(value.number().filter(|_| value.form() == Form::Word).map(|it| (key, it)));
        all.extend(value.key().parse().ok().map(|it| ("", it)));
        for part in value.parts() {
            add(part, if value.name() == "Some" { key } else { part.key() }, all);
        }
    }
    let mut all = Vec::new();
    if let Ok(value) = Printed::parse(text) {
        add(&value, "", &mut all);
    }
    all
}

fn is_field(key: &str) -> bool {
    key.starts_with(char::is_lowercase)
}

fn in_ms(nanos: i128, decimals: u32) -> String {
    let (unit, per_ms) = (10_i128.pow(EXACT - decimals), 10_i128.pow(decimals));
    let rounded = (nanos.abs() + unit / 2) / unit;
    let sign = if nanos < 0 && rounded > 0 { "−" } else { "" };
    let number = format!("{}.{:02$}", rounded / per_ms, rounded % per_ms, decimals as usize);
    format!("{sign}{} ms", number.trim_end_matches('0').trim_end_matches('.'))
}
