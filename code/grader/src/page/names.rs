//! Puts the names of an algorithm's nodes into the text of its states and effects.

/// Replaces each capital letter that stands alone, outside quotes, by the name of its node. Paxos calls its third node B,
/// so a state with the usual letter C would name another node than the picture does.
pub(super) fn with_names(text: &str, names: &[String]) -> String {
    let joins = |c: char| c.is_alphanumeric() || "_'".contains(c);
    let (mut named, mut is_quoted, mut is_escaped) = (String::new(), false, false);
    for (at, c) in text.char_indices() {
        is_quoted ^= c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        let is_alone =
            !text[..at].ends_with(joins) && !text[at + c.len_utf8()..].starts_with(joins);
        match ('A'..='Z').zip(names).find(|(letter, _)| *letter == c) {
            Some((_, name)) if is_alone && !is_quoted => named += name,
            _ => named.push(c),
        }
    }
    named
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_letters_of_nodes_are_replaced() {
        let names = ["P", "A", "B"].map(String::from);
        let state = r#"Acceptor { heard: {B, C, D}, key: 'A', word: "B \" C", last: A }"#;
        let named = r#"Acceptor { heard: {A, B, D}, key: 'A', word: "B \" C", last: P }"#;
        assert_eq!(with_names(state, &names), named);
    }
}
