//! Rust source as a flat list of tokens, without comments and the content of literals.

use proc_macro2::{Delimiter, Spacing, Span, TokenStream, TokenTree};
use std::ops::Range;

/// A word or a sign, with its line.
#[derive(Clone, Debug)]
pub(super) struct Token {
    pub(super) text: String,
    pub(super) line: u32,
}

const PAIRS: [&str; 11] = ["::", "=>", "->", "==", "!=", "<=", ">=", "+=", "-=", "^=", ".."];

pub(super) fn is_of_a_name(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

/// Returns the tokens of a file, or none if it is not Rust. Each text or character literal becomes one quotation mark.
pub(super) fn tokens(code: &str) -> Vec<Token> {
    flat(code.parse().unwrap_or_default())
}

fn flat(stream: TokenStream) -> Vec<Token> {
    let token = |text: &str, at: Span| Token { text: text.into(), line: at.start().line as u32 };
    let (mut tokens, mut trees) = (Vec::new(), stream.into_iter().peekable());
    while let Some(tree) = trees.next() {
        let mut text = match &tree {
            TokenTree::Group(group) => {
                let (open, close) = match group.delimiter() {
                    Delimiter::Parenthesis => ("(", ")"),
                    Delimiter::Bracket => ("[", "]"),
                    Delimiter::Brace | Delimiter::None => ("{", "}"),
                };
                tokens.push(token(open, group.span_open()));
                tokens.extend(flat(group.stream()));
                tokens.push(token(close, group.span_close()));
                continue;
            }
            TokenTree::Literal(it) if it.to_string().contains(['"', '\'']) => "\"".to_string(),
            word_or_sign => word_or_sign.to_string(),
        };
        if matches!(&tree, TokenTree::Punct(sign) if sign.spacing() == Spacing::Joint) {
            let second = trees.next_if(|next| PAIRS.contains(&&*format!("{text}{next}")));
            text.extend(second.map(|sign| sign.to_string()));
        }
        tokens.push(token(&text, tree.span()));
    }
    tokens
}

/// Returns the text of a token, or an empty text outside the list.
pub(super) fn text(tokens: &[Token], at: usize) -> &str {
    tokens.get(at).map_or("", |token| &token.text)
}

/// Returns the index after a token, or after the whole group if the token opens a bracket.
pub(super) fn skip(tokens: &[Token], from: usize) -> usize {
    let mut depth = 0;
    for at in from..tokens.len() {
        match text(tokens, at) {
            "(" | "[" | "{" => depth += 1,
            ")" | "]" | "}" => depth -= 1,
            _ => {}
        }
        if depth <= 0 {
            return at + 1;
        }
    }
    tokens.len().max(from + 1)
}

/// Returns the index of the next of these tokens that is outside all brackets, or else the end.
pub(super) fn next(tokens: &[Token], mut at: usize, wanted: &[&str]) -> usize {
    while at < tokens.len() && !wanted.contains(&text(tokens, at)) {
        at = skip(tokens, at);
    }
    at.min(tokens.len())
}

/// Returns the pattern and the body of each arm of the `match` at this index.
pub(super) fn arms(tokens: &[Token], at: usize) -> Vec<(Range<usize>, Range<usize>)> {
    let open = next(tokens, at, &["{"]);
    let inside = &tokens[..(skip(tokens, open) - 1).min(tokens.len())];
    let (mut arms, mut from) = (Vec::new(), open + 1);
    loop {
        let arrow = next(inside, from, &["=>"]);
        if arrow >= inside.len() {
            return arms;
        }
        let end = match text(inside, arrow + 1) {
            "{" => skip(inside, arrow + 1),
            _ => next(inside, arrow, &[","]),
        };
        arms.push((from..arrow, arrow..end));
        from = end;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_literals_hide_their_brackets() {
        let all = tokens("a /* { /* } */ ( */ '{' // }\n\"\\\"}\n\" &'b c::d");
        let all: Vec<_> = all.iter().map(|it| format!("{}@{}", it.text, it.line)).collect();
        assert_eq!(all.join(" "), "a@1 \"@1 \"@2 &@3 '@3 b@3 c@3 ::@3 d@3");
    }

    #[test]
    fn any_text_can_be_split() {
        let parts =
            ["match", " ", "{", "}", "{}", "()", "=>", ",", "\"", "'a", "é", "/*", "r#\"", "\n"];
        let mut seed = 1_u64;
        for _ in 0..2_000 {
            let mut part = || {
                seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
                parts[(seed >> 33) as usize % parts.len()]
            };
            let source: String = (0..12).map(|_| part()).collect();
            let all = tokens(&source);
            assert!(all.iter().all(|it| it.line as usize <= source.lines().count()), "{source}");
            assert!(arms(&all, 0).iter().all(|(_, body)| body.end <= all.len()), "{source}");
        }
    }
}
