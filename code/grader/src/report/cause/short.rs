//! Fits printed values into lines, in whichever language they were printed.

use crate::solution::IS_FOREIGN;
use distsys::sim::printed::Printed;

/// The greatest number of characters that are shown of a value.
pub(super) const WIDTH: usize = 1_000;
/// The width of a line, without the indent of the whole report.
pub(super) const COLUMNS: usize = 118;

pub(super) fn width(text: &str) -> usize {
    text.chars().count()
}

/// Leaves out the middle of a long text. It splits no word or number.
pub(crate) fn cut(text: &str, most: usize) -> String {
    let mut letters: Vec<char> = text.replace('\n', " ").chars().collect();
    if letters.len() > most {
        let is_gap = |at: &usize| !letters[at - 1..=*at].iter().all(|it| it.is_alphanumeric());
        let (half, end) = (most.saturating_sub(3) / 2, letters.len());
        let from = (1..=half).rfind(is_gap).unwrap_or(0);
        let to = (end - half..end).find(is_gap).unwrap_or(end);
        letters.splice(from..to, " … ".chars());
    }
    letters.into_iter().collect()
}

/// Shortens a long text: first by the names within nested values, then by the middle of its lists, and last by its own middle.
pub(super) fn shortened(text: &str, most: usize) -> String {
    if width(text) <= most {
        return text.to_string();
    }
    let mut text = without_inner_names(text, 2);
    if width(&text) > most {
        text = without_inner_names(&text, 1);
    }
    let excess = width(&text).saturating_sub(most);
    if let Some((from, to)) = text.find('[').zip(text.rfind(']'))
        && let Some(list) = text.get(from + 1..to).filter(|it| !it.contains('→'))
    {
        let list = cut(list, width(list).saturating_sub(excess).max(12));
        text.replace_range(from + 1..to, &list);
    }
    cut_keeping_arrow(&text, most)
}

/// Like [`cut`], but a change keeps its arrow, without which its two values would read as one.
fn cut_keeping_arrow(text: &str, most: usize) -> String {
    const ARROW: &str = " → ";
    let (short, half) = (cut(text, most), most.saturating_sub(width(ARROW)) / 2);
    match text.split_once(ARROW) {
        Some((old, new)) if !short.contains('→') && half >= width(" … ") => {
            [cut(old, half), cut(new, half)].join(ARROW)
        }
        _ => short,
    }
}

/// Turns `[Entry { term: 1, msg: Some("a") }]` into `[{1, ("a")}]`. The outer `levels` of brackets keep their names.
fn without_inner_names(text: &str, levels: i32) -> String {
    let (mut short, mut depth, mut quote) = (String::new(), 0, None);
    let letters: Vec<_> = text.chars().collect();
    for (at, &letter) in letters.iter().enumerate() {
        if quote.is_none() && matches!(letters[at..], [' ', '{', ' ', ..] | [' ', '}', ..]) {
            continue;
        }
        let start = short.trim_end_matches(|it: char| it.is_alphanumeric() || it == '_').len();
        let word = &short[start..];
        let is_name = match letter {
            _ if quote.is_some() => false,
            ':' | '=' => depth > levels && word.starts_with(char::is_lowercase),
            '{' => depth >= levels && !short[..start].trim_end().ends_with(':'),
            '(' => depth >= 2 && word == "Some",
            _ => false,
        };
        match letter {
            _ if quote.is_some() => quote = quote.filter(|it| *it != letter),
            '"' | '\'' if word.is_empty() => quote = Some(letter),
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth -= 1,
            ' ' if short.ends_with([' ', '{']) => continue,
            _ => {}
        }
        if is_name {
            short.truncate(start);
        }
        if !is_name || matches!(letter, '(' | '{') {
            short.push(letter);
        }
    }
    short
}

/// Appends items to some lines, up to `most` lines. It shortens the longest items, and then leaves out those in the middle.
pub(super) fn flowed(
    first: &[String],
    items: &[String],
    columns: usize,
    most: usize,
) -> Vec<String> {
    let append = |items: &[String], longest: usize| {
        let mut lines = first.to_vec();
        for item in items
            .iter()
            .map(|it| shortened(it, longest.min(width(&without_inner_names(it, 1)).max(60))))
        {
            match lines.last_mut() {
                Some(line) if width(line) + 2 + width(&item) <= columns => {
                    *line += &format!("; {item}");
                }
                _ => lines.push(item),
            }
        }
        lines
    };
    let whole = [columns, columns * 2 / 3].into_iter().map(|longest| append(items, longest));
    let some = (0..items.len().min(20)).rev().map(|kept| {
        let (front, back) = (&items[..kept - kept / 3], &items[items.len() - kept / 3..]);
        append(&[front, &["…".to_string()], back].concat(), columns * 2 / 3)
    });
    whole.chain(some).find(|lines| lines.len() <= most).unwrap_or(first.to_vec())
}

/// Shortens a printed value, and removes what the library has wrapped around it.
pub(super) fn value(text: &str) -> String {
    let Ok(printed) = Printed::parse(text) else { return cut(text, WIDTH) };
    match (printed.layer(), printed.string()) {
        (Some((_, inner)), _) => value(inner.text()),
        // The values of other languages are printed as strings.
        (_, Some(string)) if IS_FOREIGN => cut(&string, WIDTH),
        // A variant that holds a struct of the same name.
        _ => match printed.parts() {
            [inner]
                if !inner.name().is_empty()
                    && inner.name() == printed.name()
                    && inner.form() != printed.form() =>
            {
                value(inner.text())
            }
            _ => cut(text, WIDTH),
        },
    }
}

/// Leaves out the middle of many rows.
pub(super) fn few(mut rows: Vec<String>, most: usize, name: &str) -> Vec<String> {
    if rows.len() > most + 1 {
        let gap = format!("… {} more {name}", rows.len() - most);
        rows.splice(most / 2..rows.len() - most / 2, [gap]);
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_change_keeps_its_arrow() {
        let change = "v: {'north': 0, 'south': 0, 'west': 0} → {'north': 0, 'south': 1, 'west': 0}";
        for most in 9..80 {
            let short = shortened(change, most);
            assert!(short.contains('→') && width(&short) <= most, "{most}: {short}");
        }
    }

    #[test]
    fn nested_values_lose_their_names_before_anything_else_is_lost() {
        let rust = r#"Add { term: 2, log: [Entry { term: 1, msg: Some("a: {") }], commit: 0 }"#;
        assert_eq!(shortened(rust, 60), r#"Add{term: 2, log: [{1, ("a: {")}], commit: 0}"#);
        assert_eq!(without_inner_names(r#"Say { text: " { }" }"#, 1), r#"Say{text: " { }"}"#);
        let python = "A's Add(term=2, log=[E(term=1, msg='x=é')], acked={'B': 1})";
        assert_eq!(shortened(python, 55), "A's Add(term=2, log=[E(1, 'x=é')], acked={'B': 1})");
        assert_eq!(cut("1000,2000,3000,4000", 17), "1000, … ,4000");
        for most in 3..80 {
            assert!([rust, python, "]é["].iter().all(|it| width(&shortened(it, most)) <= most));
        }
    }
}
