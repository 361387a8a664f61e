//! Rewrites the explanation of a violation for a caption or a lab, with words for values and few digits.

use crate::label::label;
use crate::wording::reworded;
use crate::{Style, Text, Trace};
use simulator::trace::What;
use std::collections::BTreeSet;

/// Phrases of explanations that name a value by its variant, and what a caption says instead.
const PHRASES: [(&str, &str); 14] = [
    ("`", ""),
    ("\\\"", ""),
    ("decides on ", "decides to "),
    (" on Attack", " to attack"),
    (" on Retreat", " to retreat"),
    ("Attack", "attack"),
    ("Retreat", "retreat"),
    (" off: Slew", " off, and slewed"),
    (" off: Step", " off, and stepped"),
    (" off: Panic", " off, and panicked"),
    (" ms node ", " ms, node "),
    (" ms the ", " ms, the "),
    ("{'", "{"),
    ("': ", " = "),
];

/// Returns the explanation as a reader would write it.
pub fn in_words(explanation: &str) -> String {
    worded(explanation, &[100, 10])
}

/// Like [`in_words`], but with the two decimals that the times in labels and states have.
#[doc(hidden)]
pub fn in_words_for_report(explanation: &str) -> String {
    worded(explanation, &[10])
}

/// Replaces the numbers of clients in an explanation by the nodes that they asked, because pictures
/// show only the nodes.
#[doc(hidden)]
pub fn with_nodes(explanation: &str, trace: &Trace<Text>, style: &Style) -> String {
    let mut parts = explanation.split("client ");
    let mut text = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let end = part.find(|c: char| !c.is_ascii_digit()).unwrap_or(part.len());
        let (number, rest) = part.split_at(end);
        let name = format!("client: {number},");
        let asked = trace.records.iter().find(|record| {
            matches!(&record.what, What::Request { request, .. } if request.contains(&name))
        });
        match asked {
            Some(record) if !number.is_empty() => {
                text += &format!("node {}{rest}", style.name(record.node));
            }
            _ => text += &format!("client {part}"),
        }
    }
    text
}

/// `units` are the numbers of thousandths to which decimals may be rounded, the coarsest first.
fn worded(explanation: &str, units: &[i64]) -> String {
    let replace = |text: String, (old, new): &(&str, &str)| text.replace(old, new);
    let mut text = PHRASES.iter().fold(reworded(explanation), replace);
    if explanation.contains("{'") {
        text = text.replace(", '", ", ");
    }
    if text.split(' ').next().is_some_and(|first| first.contains('(')) {
        text.insert_str(0, "the operation ");
    }
    rounded(&text.split(' ').map(variant).collect::<Vec<_>>(), units)
}

/// Writes a variant such as `Deposit(1000),` as `"deposit 1000",`.
fn variant(word: &str) -> String {
    match word.rfind(')').filter(|_| word.starts_with(char::is_uppercase) && word.contains('(')) {
        Some(end) => format!("\"{}\"{}", label(&word[..=end]), &word[end + 1..]),
        None => word.to_string(),
    }
}

/// Joins the words, and rounds decimals to as few digits as keep different numbers apart.
fn rounded(words: &[String], units: &[i64]) -> String {
    let count = |unit| {
        let numbers = words.iter().filter_map(|word| thousandths(word)).chain([0]);
        numbers.map(|number| to_nearest(unit, number)).collect::<BTreeSet<_>>().len()
    };
    let unit = units.iter().copied().find(|&unit| count(unit) == count(1)).unwrap_or(1);
    let short = |word: &String| match thousandths(word) {
        Some(number) if word.contains('.') => decimal(to_nearest(unit, number)),
        _ => word.clone(),
    };
    words.iter().map(short).collect::<Vec<_>>().join(" ")
}

/// Reads a number with at most three decimals, in thousandths.
fn thousandths(word: &str) -> Option<i64> {
    let (whole, part) = word.split_once('.').unwrap_or((word, "0"));
    let digits = format!("{}{part:0<3}", whole.replace('−', "-"));
    digits.parse().ok().filter(|_| !whole.is_empty() && (1..=3).contains(&part.len()))
}

fn to_nearest(unit: i64, number: i64) -> i64 {
    number.saturating_add(number.signum() * unit / 2) / unit * unit
}

/// Writes thousandths as a decimal without trailing zeros.
fn decimal(thousandths: i64) -> String {
    let (sign, size) = (if thousandths < 0 { "−" } else { "" }, thousandths.unsigned_abs());
    let text = format!("{sign}{}.{:03}", size / 1000, size % 1000);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}
