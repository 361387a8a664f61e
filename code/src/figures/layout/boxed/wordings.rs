//! The ways to word a label, from its full text down to its kind.

use crate::label::words;
use crate::layout::texts::is_spelled;

/// The number of characters beyond which a label has no room in any box.
pub(super) const LONGEST: usize = 240;

/// Words that lead to a field, and say nothing without it.
const LEADING: [&str; 12] =
    ["after", "as", "at", "by", "for", "from", "in", "of", "on", "term", "to", "with"];
/// The keys under which a dictionary of Python names its kind.
const KIND_KEYS: [&str; 4] = ["'type'", "'kind'", "'op'", "'tag'"];

/// Returns the wordings of a packet, the longest first. It has raw values only if it has no kind.
pub(super) fn of_packet(label: &str) -> Vec<String> {
    let label = in_one_line(label);
    if !is_raw(&label) {
        return shortened(&label);
    }
    if let Some(wordings) = of_numbered_message(&label) {
        return wordings;
    }
    let Some(kind) = raw_kind(&label) else { return vec!["packet".to_string()] };
    // A text among the values is usually the application's message, by which the reader follows the packet.
    let message = strings(&label).find(|it| as_words(it) != kind);
    message.map(|it| format!("{kind} {it}")).into_iter().chain([kind]).collect()
}

/// Words a packet that is only a message with a timestamp or a sequence number: `(3, m1)`, and then `m1`.
fn of_numbered_message(label: &str) -> Option<Vec<String>> {
    let values = label.trim_matches(['(', ')', '[', ']']).split(", ");
    let values: Vec<&str> = values.map(|it| it.trim_matches('\'')).collect();
    let is_number = |it: &str| it.parse::<u64>().is_ok();
    // Unlike the name of a kind, that of a message ends with a digit.
    let is_message = |it: &str| {
        it.starts_with(char::is_alphabetic)
            && it.ends_with(|c: char| c.is_ascii_digit())
            && it.chars().all(char::is_alphanumeric)
    };
    let message = match values[..] {
        [number, message] | [message, number] if is_number(number) && is_message(message) => {
            message
        }
        _ => return None,
    };
    Some(vec![format!("({})", values.join(", ")), message.to_string()])
}

/// Returns the wordings of a request, an indication or a note, the longest first.
pub(super) fn of_event(label: &str) -> Vec<String> {
    let label = in_one_line(label);
    match label.strip_prefix("store ") {
        Some(value) if is_raw(value) => {
            let kind = raw_kind(value).map(|kind| format!("store {kind}"));
            kind.into_iter().chain(["store".to_string()]).collect()
        }
        _ if is_spelled(&label) && label.starts_with(|c: char| !c.is_lowercase()) => {
            [label.clone()].into_iter().chain(raw_kind(&label)).collect()
        }
        _ if is_of_python(&label) => {
            raw_kind(&label).map_or_else(|| shortened(&label), |it| vec![it])
        }
        _ => shortened(&label),
    }
}

/// Returns a label, then fewer and fewer of its clauses, and then its kind.
fn shortened(label: &str) -> Vec<String> {
    let is_outside_brackets = |at: &usize| {
        let count = |signs: &str| label[..*at].chars().filter(|c| signs.contains(*c)).count();
        count("([{⟨") == count(")]}⟩") && count("\"").is_multiple_of(2)
    };
    let ends = [", ", ": ", "; ", " after "].into_iter().flat_map(|it| label.match_indices(it));
    let questions = label.match_indices("? ").map(|(at, _)| at + 1);
    let mut ends: Vec<usize> =
        ends.map(|(at, _)| at).chain(questions).filter(is_outside_brackets).collect();
    ends.sort_unstable();
    // A long list would give a wording for each of its elements.
    ends.truncate(2);
    // Half of a list of values would read as the whole list.
    ends.retain(|&at| !continues_a_list(&label[at..]));
    let mut all = vec![label.to_string()];
    all.extend(ends.into_iter().rev().map(|end| label[..end].to_string()));
    all.extend(kind(label));
    all.retain(|it| !it.ends_with('…') && it.contains(char::is_alphabetic) || it == label);
    all.dedup();
    all
}

/// Returns whether the rest of a label begins with a comma and a single value, which may have a name.
fn continues_a_list(rest: &str) -> bool {
    let next = rest.strip_prefix(", ").and_then(|it| it.split(", ").next());
    next.is_some_and(|it| !it.contains(' ') || it.contains(" = "))
}

/// Returns the words with which a label begins: `vote?` for `vote in term 1?`, and `m1` for `m1 ⟨1,0⟩`.
fn kind(label: &str) -> Option<String> {
    let is_word = |it: &&str| it.len() > 1 && it.chars().all(|c| c.is_alphabetic() || c == '-');
    let clause = label.split([',', ':', ';']).next()?.split_inclusive('?').next()?;
    let all = || clause.trim_end_matches('?').split(' ');
    let mut kind: Vec<&str> = all().take_while(is_word).take(3).collect();
    while kind.last().is_some_and(|it| LEADING.contains(it)) {
        kind.pop();
    }
    // The name before an equals sign is that of a field.
    if kind.is_empty() && !label.contains(" = ") {
        let is_name = |it: &&str| it.len() > 1 && it.starts_with(char::is_alphabetic);
        kind.extend(all().next().filter(is_name).filter(|it| !LEADING.contains(it)));
    }
    let mark = if clause.ends_with('?') { "?" } else { "" };
    (!kind.is_empty()).then(|| kind.join(" ") + mark)
}

/// Returns whether a label has values as a program prints them: with their type, nested, or in a row without names.
fn is_raw(label: &str) -> bool {
    let is_nested = ["[[", "[(", "([", "((", "{("].iter().any(|it| label.contains(it));
    let is_bare = |part: &&str| !part.contains(' ');
    let begins_with_number =
        label.split_once(", ").is_some_and(|(first, _)| first.parse::<u64>().is_ok());
    is_spelled(label)
        || is_nested
        || is_of_python(label)
        || begins_with_number
        || label.split(", ").skip(1).filter(is_bare).count() > 2
            && !label.contains(['[', '(', '{', '⟨'])
}

/// Returns whether a label is a tuple, a list or a dictionary that contains a text.
fn is_of_python(label: &str) -> bool {
    label.starts_with(['(', '[', '{']) && label.contains('\'')
}

/// Returns the name of a raw value's type, or the text that stands for it in a tuple or a dictionary.
fn raw_kind(label: &str) -> Option<String> {
    let after_key = KIND_KEYS.iter().find_map(|key| Some(label.split_once(&format!("{key}: "))?.1));
    let is_name = |it: &&str| it.chars().count() > 1 && it.starts_with(char::is_alphabetic);
    let names =
        after_key.unwrap_or(label).split(|c: char| !c.is_alphanumeric() && !"_-".contains(c));
    let is_constant = |it: &&str| ["None", "True", "False", "true", "false"].contains(it);
    names.filter(is_name).find(|it| !is_constant(it)).map(as_words)
}

/// Writes `log_request`, `LOG_REQUEST` and `LogRequest` as `log request`.
fn as_words(name: &str) -> String {
    if name.contains(char::is_lowercase) { words(name) } else { name.to_lowercase() }
        .replace('_', " ")
}

/// Returns the texts in single quotes, apart from the keys of a dictionary.
fn strings(label: &str) -> impl Iterator<Item = &str> {
    let parts: Vec<&str> = label.split('\'').collect();
    let is_value = |&at: &usize| parts.get(at + 1).is_some_and(|next| !next.starts_with(':'));
    let values = (1..parts.len()).step_by(2).filter(is_value).map(|at| parts[at]);
    values.filter(|it| it.chars().count() > 1).collect::<Vec<_>>().into_iter()
}

/// Undoes the breaking of a value into lines.
fn in_one_line(label: &str) -> String {
    let blank = |line: &str| if line.ends_with(['(', '=']) { "" } else { " " };
    label.lines().flat_map(|line| [line, blank(line)]).collect::<String>().trim_end().to_string()
}
