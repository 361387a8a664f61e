//! Rewords the requirements of a Rust project for Python, so that there is only one text to maintain.

use anyhow::{Context as _, Result};

/// Applies the lines `old => new` of a project's `wording.txt`, in which ` … ` stands for any text. Fails if one of them
/// no longer applies.
pub(crate) fn translated(about: &str, wording: &str) -> Result<String> {
    let mut text = unwrapped(about);
    for rule in wording.lines() {
        let (old, new) = rule.split_once(" =>").with_context(|| format!("no `=>` in: {rule}"))?;
        let old =
            found(&text, old).with_context(|| format!("the requirements no longer say: {old}"))?;
        text = text.replace(old, new.trim_start());
    }
    Ok(text.trim().to_owned())
}

fn found<'a>(text: &'a str, pattern: &str) -> Option<&'a str> {
    let (first, last) = pattern.split_once(" … ").unwrap_or((pattern, pattern));
    let rest = &text[text.find(first)?..];
    Some(&rest[..rest.find(last)? + last.len()])
}

/// Joins the lines of each paragraph and of each item of a list.
fn unwrapped(markdown: &str) -> String {
    let mut text = String::new();
    for line in markdown.lines() {
        let begins = line.is_empty() || line.starts_with(['-', '|', '#']) || text.ends_with('\n');
        text.extend([if begins { "\n" } else { " " }, line.trim_start()]);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::translated;

    #[test]
    fn a_rule_applies_across_lines_or_fails() {
        assert_eq!(translated("- a b\n  c d\n- e\n\nf", "a … c => x").unwrap(), "- x d\n- e\n\nf");
        assert!(translated("a b", "a … c => x").is_err());
    }
}
