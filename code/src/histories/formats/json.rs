//! Histories as JSON: one object a line, as the notebook writes them, or an array of objects.
//!
//! ```json
//! {"process":0,"type":"invoke","f":"write","value":3}
//! {"process":0,"type":"ok","f":"write","value":3}
//! ```
//!
//! | key | value |
//! | --- | --- |
//! | `process` | the process: a number from 0 to 4294967295, or a name; events of `"nemesis"` are skipped |
//! | `type` | `"invoke"`, `"ok"`, `"fail"` or `"info"` |
//! | `f` | the name of the operation |
//! | `key` | the key, if the operation has one; may be left out |
//! | `value` | the argument or the result; `null` may be left out |
//!
//! Other keys and comments are skipped. An event without a `value` must not have a key such as `vale`, because the typo
//! would turn it into a read of nothing.
//!
//! Values that exist only in EDN are written as `{"edn": "#{1 2}"}`. A keyword is a text with a colon, `":a"`; a text
//! that itself begins with a colon gets one more, `"::a"`. Other programs do not escape colons, so read their files with
//! [`Rules::literal_strings`](super::Rules::literal_strings).

use super::{Datum, Event, atoms, edn};
use std::fmt::Write as _;

/// Returns an event as a line of JSON.
pub(super) fn write(event: &Event) -> String {
    let key = event.key.as_ref().map_or_default(|key| format!("\"key\":{},", Shown(key)));
    let Event { process, kind, f, value, .. } = event;
    let (f, value) = (Quoted(f), Shown(value));
    format!("{{\"process\":{process},\"type\":\"{kind}\",\"f\":{f},{key}\"value\":{value}}}")
}

/// Returns the value of a JSON token without quotes.
pub(super) fn atom(token: &str) -> Option<Datum> {
    match token {
        "null" => Some(Datum::Nil),
        "true" => Some(Datum::Bool(true)),
        "false" => Some(Datum::Bool(false)),
        _ => number(token),
    }
}

/// Returns a number. JSON does not distinguish 3 from 3.0, so a whole number is an integer however it is written.
fn number(token: &str) -> Option<Datum> {
    if let Ok(number) = token.parse() {
        return Some(Datum::Int(number));
    }
    let digits = token.strip_prefix('-').unwrap_or(token);
    let is_number = digits.starts_with(|c: char| c.is_ascii_digit())
        && digits.bytes().all(|b| b.is_ascii_digit() || b"+-.eE".contains(&b));
    if !is_number {
        return None;
    }
    if digits.bytes().all(|b| b.is_ascii_digit()) {
        return Some(Datum::Other(token.to_string()));
    }
    let number: f64 = token.parse().ok().filter(|number: &f64| number.is_finite())?;
    let exact = atoms::decimal(token);
    if let Some(whole) = exact.as_ref().and_then(|it| it.strip_suffix(".0")?.parse().ok()) {
        return Some(Datum::Int(whole));
    }
    // Seventeen digits identify an `f64`, so a number with more digits has another type.
    match digits.split(['e', 'E']).next()?.replace('.', "").trim_matches('0').len() {
        0 => Some(Datum::Int(0)),
        ..=17 if number != 0.0 => Some(Datum::Other(format!("{number:?}"))),
        _ => atoms::atom(&format!("{token}M")),
    }
}

/// Returns the value of a JSON text: a keyword if it begins with a colon and is a valid one, and otherwise text.
pub(super) fn text_of(text: String) -> Datum {
    if text.starts_with("::") {
        return Datum::Text(text[1..].to_string());
    }
    let keyword = text.starts_with(':').then(|| edn::datum_of(&text, 1));
    match keyword {
        Some(Ok(keyword)) if keyword.name() == Some(&text[1..]) => keyword,
        _ => Datum::Text(text),
    }
}

/// Formats a value as JSON.
struct Shown<'a>(&'a Datum);

impl std::fmt::Display for Shown<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
        match self.0 {
            Datum::Nil => f.write_str("null"),
            Datum::Bool(truth) => write!(f, "{truth}"),
            Datum::Int(number) => write!(f, "{number}"),
            Datum::Text(text) if text.starts_with(':') => {
                write!(f, "{}", Quoted(&format!(":{text}")))
            }
            Datum::Text(text) => write!(f, "{}", Quoted(text)),
            Datum::Keyword(_) => write!(f, "{}", Quoted(&self.0.to_string())),
            Datum::List(parts) => {
                f.write_char('[')?;
                for (place, part) in parts.iter().enumerate() {
                    let gap = if place == 0 { "" } else { "," };
                    write!(f, "{gap}{}", Shown(part))?;
                }
                f.write_char(']')
            }
            Datum::Set(_) | Datum::Map(_) | Datum::Other(_) => {
                write!(f, "{{\"edn\":{}}}", Quoted(&self.0.to_string()))
            }
        }
    }
}

/// Formats a text as a string of JSON.
#[derive(Clone, Copy, Debug)]
pub struct Quoted<'a>(pub &'a str);

impl std::fmt::Display for Quoted<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
        f.write_char('"')?;
        for c in self.0.chars() {
            match c {
                '"' => f.write_str("\\\"")?,
                '\\' => f.write_str("\\\\")?,
                '\n' => f.write_str("\\n")?,
                '\r' => f.write_str("\\r")?,
                '\t' => f.write_str("\\t")?,
                c if c < ' ' => write!(f, "\\u{:04x}", u32::from(c))?,
                c => f.write_char(c)?,
            }
        }
        f.write_char('"')
    }
}

/// Conversion from and to values of `serde_json`.
#[cfg(feature = "json")]
mod values {
    use super::{Datum, Shown, text_of};
    use crate::formats::edn;
    use serde_json::Value;

    impl Datum {
        /// Returns the value as JSON in this format.
        pub fn json(&self) -> Value {
            serde_json::from_str(&Shown(self).to_string()).unwrap_or_default()
        }

        /// Returns the value that this JSON stands for, or the reason why it is invalid.
        pub fn of_json(value: Value) -> Result<Datum, String> {
            match value {
                Value::Null => Ok(Datum::Nil),
                Value::Bool(truth) => Ok(Datum::Bool(truth)),
                Value::Number(number) => number.as_i64().map(Datum::Int).ok_or_else(|| {
                    format!("{number} is no whole number of 64 bits: write it as {{\"edn\": \"{number}\"}}")
                }),
                Value::String(text) => Ok(text_of(text)),
                Value::Array(parts) => {
                    parts.into_iter().map(Datum::of_json).collect::<Result<_, _>>().map(Datum::List)
                }
                Value::Object(object) => match object.get("edn") {
                    Some(Value::String(text)) if object.len() == 1 => {
                        edn::datum_of(text, 1).map_err(|error| error.reason)
                    }
                    _ => Err("a value may be an object only as {\"edn\": \"…\"}".to_string()),
                },
            }
        }
    }
}
