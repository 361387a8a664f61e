//! Turns the explanation of a violation into a caption, which has words for values and few digits.

use distsys::draw::label::label;

/// Phrases of explanations that name a value by its variant, and what a caption says instead.
const PHRASES: [(&str, &str); 12] = [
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
    ("{'", "{"),
    ("': ", " = "),
];

/// Returns the explanation as a reader would write it.
pub(crate) fn in_words(explanation: &str) -> String {
    let replace = |text: String, (old, new): &(&str, &str)| text.replace(old, new);
    let mut text = PHRASES.iter().fold(explanation.to_string(), replace);
    if explanation.contains("{'") {
        text = text.replace(", '", ", ");
    }
    if text.split(' ').next().is_some_and(|first| first.contains('(')) {
        text.insert_str(0, "the operation ");
    }
    rounded(&text.split(' ').map(variant).collect::<Vec<_>>())
}

/// Writes a variant such as `Deposit(1000),` as `"deposit 1000",`.
fn variant(word: &str) -> String {
    match word.rfind(')').filter(|_| word.starts_with(char::is_uppercase) && word.contains('(')) {
        Some(end) => format!("\"{}\"{}", label(&word[..=end]), &word[end + 1..]),
        None => word.to_string(),
    }
}

/// Joins the words, and rounds decimals to as few digits as keep different numbers apart, but to at least one.
fn rounded(words: &[String]) -> String {
    let number = |word: &String| word.replace('−', "-").parse::<f64>().ok();
    let round = |value: f64, digits: usize| {
        let text = format!("{value:.digits$}").replace('-', "−");
        text.trim_end_matches('0').trim_end_matches('.').to_string()
    };
    let count = |digits| {
        let all = words.iter().filter_map(number).chain([0.0]).map(|it| round(it, digits));
        all.collect::<std::collections::BTreeSet<_>>().len()
    };
    let digits = (1..3).find(|&digits| count(digits) == count(3)).unwrap_or(3);
    let short = |word: &String| match number(word) {
        Some(value) if word.contains('.') && !word.ends_with('.') => round(value, digits),
        _ => word.clone(),
    };
    words.iter().map(short).collect::<Vec<_>>().join(" ")
}

#[test]
fn numbers_keep_the_digits_that_tell_them_apart() {
    assert_eq!(in_words("ends at 5.004 ms with −7.722 ms"), "ends at 5 ms with −7.7 ms");
    assert_eq!(in_words("off by 9.073 ms, not 9.061 ms"), "off by 9.07 ms, not 9.06 ms");
}
