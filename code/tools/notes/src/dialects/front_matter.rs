//! The front matter of a page: YAML between `---` lines, or simple TOML between `+++` lines, or Logseq's `key:: value`.
//!
//! TOML is rewritten as YAML line by line, so a string of several lines, or a table within a line, may not be readable.

use front::course::markdown;
use yaml_rust2::parser::{Event, Parser};

use crate::conventions::{Sign, signs, with_line_feeds};

/// The keys that must be understood if they occur. Other tools also use the remaining keys for dates and the like.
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
        let text = &with_line_feeds(text);
        let mut read = Self::between_rules(text);
        read.properties.extend(of_logseq(text.lines().skip(read.lines)));
        // Hugo also reads JSON, which is YAML too.
        let json = text.starts_with('{').then(|| text.split_inclusive('}').next()).flatten();
        read.properties.extend(json.and_then(|it| properties(it).ok()).unwrap_or_default());
        read
    }

    fn between_rules(text: &str) -> Self {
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
        let block = block.collect::<Vec<_>>().join("\n");
        match properties(&block) {
            // A page of slides may begin with a rule.
            Ok(_) if markdown::begins_with_a_rule(text) => {
                let error = "a heading follows its first `---`".to_owned();
                Self {
                    error: Some(error),
                    mentions_privacy: mentions_privacy(&block),
                    ..Self::default()
                }
            }
            Ok(properties) => Self { lines: length + 2, properties, ..Self::default() },
            Err(error) => Self {
                // Keys with a slip are still no prose, whereas a paragraph between two rules is.
                lines: markdown::front_matter(text),
                error: (length > 0).then_some(error),
                properties: block.lines().filter_map(rescued_property).collect(),
                mentions_privacy: mentions_privacy(&block),
            },
        }
    }

    /// Returns the values of a key: one for `key: a`, and several for a list.
    pub fn values(&self, key: &str) -> Vec<String> {
        let values = self.properties.iter().filter(|it| it.0 == key).flat_map(|it| &it.1);
        values.filter(|value| !value.trim().is_empty()).cloned().collect()
    }

    /// Returns whether it selects its page for publication, as `publish: true` does.
    pub fn opts_in(&self) -> bool {
        self.properties.iter().any(|(key, values)| selects(key, &values.join(" ")))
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

/// Returns whether a text that is no valid YAML has a key, and not just the word, that may keep its page private.
fn mentions_privacy(text: &str) -> bool {
    text.split(['\n', '{', ',', '}']).filter_map(loose_property).any(|(key, values)| {
        let is_one_word = values[0].split_whitespace().count() < 2;
        let is_unclear =
            DECISIVE.contains(&key.as_str()) && is_one_word && truth(&values[0]).is_none();
        is_unclear || keeps_private(&key, &values[0])
    })
}

/// Reads a line that looks like `key: value`, whatever is around it.
fn loose_property(line: &str) -> Option<Property> {
    let (key, value) = line.split_once([':', '='])?;
    let bare = |text: &str| text.trim_matches(|c: char| !c.is_alphanumeric()).to_lowercase();
    Some((bare(key), vec![bare(value.split(" #").next()?)]))
}

/// Reads a title or a key that opts in from front matter that is no valid YAML. A colon in a title is the usual slip.
fn rescued_property(line: &str) -> Option<Property> {
    let title = line.strip_prefix("title: ").filter(|it| !it.contains("{{"));
    let title = title.map(|it| ("title".into(), vec![it.trim().into()]));
    title.or_else(|| loose_property(line).filter(|(key, values)| selects(key, &values[0])))
}

/// Reads the properties with which a page of Logseq begins, perhaps after a heading. They stay in its text.
fn of_logseq<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<Property> {
    let lines = lines.map(|line| line.trim_start_matches(['-', '*', ' ', '\t']));
    let lines = lines.filter(|line| !line.is_empty()).skip_while(|line| line.starts_with("# "));
    let pairs =
        lines.map_while(|line| line.split_once("::").filter(|(key, _)| !key.contains([' ', '`'])));
    let property = |(key, value): (&str, &str)| match (key.to_lowercase(), value.trim()) {
        (key, names) if key == "alias" => Some((
            key,
            names.split(',').map(|it| it.trim_matches([' ', '[', ']']).into()).collect(),
        )),
        (key, value) if key == "title" || keeps_private(&key, value) || selects(&key, value) => {
            Some((key, vec![value.into()]))
        }
        _ => None,
    };
    pairs.filter_map(property).collect()
}

fn keeps_private(key: &str, value: &str) -> bool {
    signs().any(
        |sign| matches!(sign, Sign::Hides(its, hides) if its == key && truth(value) == Some(hides)),
    )
}

fn selects(key: &str, value: &str) -> bool {
    truth(value) == Some(true)
        && signs().any(|sign| matches!(sign, Sign::Selects(its) if its == key))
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
        let [unix, windows, mac] =
            [("", "\n"), ("\u{feff}", "\r\n"), ("", "\r")].map(|(mark, end)| {
                let saved = format!("{mark}---\n{block}\n---\nText\n").replace('\n', end);
                FrontMatter::of(&shell::decode(saved.as_bytes()).unwrap()).is_private().ok()
            });
        assert_eq!([unix; 2], [windows, mac], "{block}");
        unix
    }

    #[test]
    fn a_page_is_private_or_public_or_in_doubt() {
        let private = "publish: false # until May|a key of many words: 1\nPublish: False|draft: TRUE|\"publish\": 'no'|\
            {draft: yes}|publish: true\ndraft: true|publish:\n  false|date: {{date}}\npublished: false|public: false";
        let public = "publish: true|draft: false|draft:|tags: [draft]|title: a: b|published: 2026-01-01|\
            note: >\n  publish: false|a: b # draft: true|title: Publish/subscribe: a primer|\
            up: [[Brokers]], [[Publish and subscribe]]|\n## Brokers\n\n- publish: send to a topic\n|title: a: b\npublish: true";
        let in_doubt = "publish:false|publish: flase|publish:|title: a: b\npublish: false|site:\n  publish: false|\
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
    fn logseq_s_properties_and_the_keys_that_opt_in_are_read() {
        let read = |text| {
            Some(FrontMatter::of(text)).map(|it| (it.is_private().unwrap(), it.opts_in())).unwrap()
        };
        assert_eq!(read("tags:: exam\npublic:: false\n\n- Text"), (true, false));
        for before in ["---\ntitle: E\n---\n\n", "-\n  ", "- # Heading\n  "] {
            assert!(
                FrontMatter::of(&format!("{before}public:: false\n- Text")).is_private().unwrap(),
                "{before}"
            );
        }
        assert_eq!(FrontMatter::of("title:: Raft: terms\n").values("title"), ["Raft: terms"]);
        assert_eq!(read("{\"title\": \"a\", \"draft\": true}\nText"), (true, false));
        assert_eq!(read("- public:: true\n- Text"), (false, true));
        assert_eq!(read("---\ntitle: a: b\npublish: true\n---\n"), (false, true));
        assert_eq!(read("Logseq has public:: false for that."), (false, false));
        assert_eq!(FrontMatter::of("---\n\n## Brokers\n\nNote: listen\n\n---\n").lines, 0);
    }

    #[test]
    fn values_are_read_as_they_were_typed() {
        let slip = FrontMatter::of("---\ntitle: Publish/subscribe: a primer\n---\n");
        assert_eq!(slip.properties[0].1, ["Publish/subscribe: a primer"]);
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
