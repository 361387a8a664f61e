//! The front matter of a page: YAML between `---` lines, or simple TOML between `+++` lines.

use front::course::markdown;
use yaml_rust2::parser::{Event, Parser};

/// The keys that keep a page private, each with the value that does so.
const PRIVACY: [(&str, bool); 5] = [
    ("publish", false),
    ("draft", true),
    ("published", false),
    ("dg-publish", false),
    ("private", true),
];

/// The words that must be understood if they occur. Other tools also use the remaining keys for dates and the like.
const DECISIVE: [&str; 2] = ["publish", "draft"];

/// A key at the top level, in lower case, with all the scalars in its value as they were typed.
type Property = (String, Vec<String>);

/// The front matter of a page. The default is that of a page without any.
#[derive(Debug, Default)]
pub struct FrontMatter {
    /// The number of lines that it takes up.
    pub lines: usize,
    /// Why it cannot be read, if it cannot.
    pub error: Option<String>,
    properties: Vec<Property>,
    mentions_privacy: bool,
}

impl FrontMatter {
    /// Reads the front matter at the start of a page's text.
    pub fn of(text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}');
        let mut lines = text.trim_start().lines().map(str::trim_end);
        let Some(rule) = lines.next().filter(|it| it.starts_with("---") || *it == "+++") else {
            return Self::default();
        };
        let length = lines.clone().position(|line| line == rule || line == "...");
        let Some(length) = length.filter(|_| text.starts_with(rule) && rule.len() == 3) else {
            let mut paragraph =
                lines.skip_while(|it| it.is_empty()).take_while(|it| !it.is_empty());
            let error = "it must begin with `---` in the first line, and end with another `---`";
            let mentions_privacy = paragraph.any(mentions_privacy);
            return Self { error: Some(error.into()), mentions_privacy, ..Self::default() };
        };
        let block =
            lines.take(length).map(|it| if rule == "+++" { toml_as_yaml(it) } else { it.into() });
        let block = Vec::from_iter(block).join("\n");
        match properties(&block) {
            Ok(properties) => Self { lines: length + 2, properties, ..Self::default() },
            Err(error) => Self {
                // Keys with a slip are still no prose, whereas a paragraph between two rules is.
                lines: markdown::front_matter(text),
                error: (length > 0).then_some(error),
                properties: Vec::new(),
                mentions_privacy: mentions_privacy(&block),
            },
        }
    }

    /// Returns the values of a key: one for `key: a`, and several for a list.
    pub fn values(&self, key: &str) -> Vec<String> {
        let values = self.properties.iter().filter(|it| it.0 == key).flat_map(|it| &it.1);
        values.filter(|value| !value.trim().is_empty()).cloned().collect()
    }

    /// Returns whether it keeps its page private. The error says why that is in doubt.
    pub fn is_private(&self) -> Result<bool, String> {
        if let Some(error) = self.error.as_ref().filter(|_| self.mentions_privacy) {
            return Err(format!(
                "the front matter may say that this page is private, but cannot be read: {error}"
            ));
        }
        let mut is_private = false;
        for (key, values) in &self.properties {
            if let Some(pair) =
                values.windows(2).find(|it| keeps_private(&it[0].to_lowercase(), &it[1]))
            {
                return Err(format!(
                    "`{}` is indented below `{key}`, so it may not be meant for this page: move it to the start of its line, or remove it",
                    pair[0]
                ));
            }
            let value = values.join(" ");
            // Obsidian writes no value for a box that has never been ticked.
            let is_clear = truth(&value).is_some() || key == "draft" && value.is_empty();
            if DECISIVE.contains(&key.as_str()) && !is_clear {
                return Err(format!(
                    "`{key}: {value}` does not say whether this page is private: write `true` or `false`"
                ));
            }
            is_private |= keeps_private(key, &value);
        }
        Ok(is_private)
    }
}

fn mentions_privacy(text: &str) -> bool {
    let text = text.to_lowercase();
    DECISIVE.iter().chain(&["private:"]).any(|word| text.contains(word))
}

fn keeps_private(key: &str, value: &str) -> bool {
    truth(value).is_some_and(|truth| PRIVACY.contains(&(key, truth)))
}

/// Reads a truth value in any spelling of YAML 1.1, which many tools for notes still follow.
fn truth(value: &str) -> Option<bool> {
    match &*value.trim().to_lowercase() {
        "true" | "yes" | "on" => Some(true),
        "false" | "no" | "off" => Some(false),
        _ => None,
    }
}

/// Rewrites `key = value` or `[table]`. The strings, lists and comments of TOML are YAML already.
fn toml_as_yaml(line: &str) -> String {
    match line.split_once('=') {
        Some((key, value)) => format!("{}: {value}", key.trim()),
        None if line.starts_with('[') => format!("{line:?}:"),
        None => format!(" {line}"),
    }
}

/// Reads a mapping from the parser's events, so that no alias is expanded and `1.10` does not become a number.
fn properties(yaml: &str) -> Result<Vec<Property>, String> {
    const NO_MAPPING: &str = "each line must be of the form `key: value`";
    let mut parser = Parser::new_from_str(yaml);
    // The scalars of each key and each value, alternately.
    let mut nodes = Vec::new();
    let mut scalars = Vec::new();
    let mut depth = 0;
    loop {
        let (event, _) = parser
            .next_token()
            .map_err(|error| format!("{} in line {}", error.info(), error.marker().line() + 1))?;
        match event {
            Event::StreamEnd => break,
            Event::SequenceStart(..) if depth == 0 => return Err(NO_MAPPING.into()),
            Event::MappingStart(..) | Event::SequenceStart(..) => {
                depth += 1;
                continue;
            }
            Event::MappingEnd | Event::SequenceEnd => depth -= 1,
            Event::Scalar(text, ..) => scalars.push(text),
            Event::Alias(_) => scalars.push("*".into()),
            _ => continue,
        }
        if depth == 1 {
            nodes.push(std::mem::take(&mut scalars));
        }
    }
    if nodes.is_empty() {
        return Err(NO_MAPPING.into());
    }
    Ok(nodes.chunks(2).map(|pair| (pair[0].concat().to_lowercase(), pair[1..].concat())).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stock::shuffled;

    fn is_private(block: &str) -> Option<bool> {
        let [unix, windows] = [("", "\n"), ("\u{feff}", "\r\n")].map(|(mark, end)| {
            FrontMatter::of(&format!("{mark}---\n{block}\n---\nText\n").replace('\n', end))
                .is_private()
                .ok()
        });
        assert_eq!(unix, windows, "{block}");
        unix
    }

    #[test]
    fn a_page_is_private_or_public_or_in_doubt() {
        let private = "publish: false # until May|a key of many words: 1\nPublish: False|draft: TRUE|\"publish\": 'no'|\
            {draft: yes}|publish: true\ndraft: true|publish:\n  false|date: {{date}}\npublished: false";
        let public = "publish: true|draft: false|draft:|tags: [draft]|title: a: b|published: 2026-01-01|\
            note: >\n  publish: false|a: b # draft: true";
        let in_doubt = "publish:false|publish: flase|publish:|title: a: b\npublish: true|site:\n  publish: false|\
            - draft: true|a: &x true\ndraft: *x|publish = false";
        for (blocks, expected) in [(private, Some(true)), (public, Some(false)), (in_doubt, None)] {
            blocks.split('|').for_each(|block| assert_eq!(is_private(block), expected, "{block}"));
        }
        for page in
            ["\n---\ndraft: true\n---\n", "---\ndraft: true\n\nText", "----\ndraft: true\n----\n"]
        {
            assert!(FrontMatter::of(page).is_private().is_err(), "{page}");
        }
        let toml = "+++\ntags = [\n  'a',\n]\ndraft = true\n[extra]\n+++\n";
        assert_eq!(FrontMatter::of(toml).is_private(), Ok(true));
    }

    #[test]
    fn values_are_read_as_they_were_typed() {
        let page = FrontMatter::of("---\ntitle: 1.10\naliases: [\"a, b\", c]\n---\n");
        assert_eq!([page.values("title"), page.values("aliases")].concat(), ["1.10", "a, b", "c"]);
    }

    #[test]
    fn no_other_line_makes_a_private_page_public() {
        let pieces = [
            "a", ": ", "\n", "\n  ", "- ", "[", "]", "\"", "'", "#", "é", "\t", "|", "&a ", "*a",
            "{", "? ",
        ];
        for seed in 0..2_000 {
            let noise = shuffled(&pieces, 6, seed);
            for block in [format!("{noise}\npublish: false"), format!("publish: false\n{noise}")] {
                assert_ne!(is_private(&block), Some(false), "{block}");
            }
        }
    }
}
