//! Abbreviates the frequent words of a bundle, which makes it a quarter shorter.
//!
//! The code becomes the body of a macro, and the words become its arguments:
//!
//! ```text
//! macro_rules! words{($a:tt$b:tt$c:tt)=>{ … $b.$c+=1; … }}
//! words!{$ self ordinal}
//! ```
//!
//! After the expansion the compiler sees the original tokens, so its messages and `Debug` print the real names. Only the
//! lines that it quotes are abbreviated, and `run.js` spells those out.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::mem::take;
use std::rc::Rc;

use super::items::attribute;
use super::tokens::{Kind, Token, tokens_of_piece};

/// The number of the word `$`. It is always abbreviated, so that the library's own macros survive the expansion.
const DOLLAR: usize = 0;

/// A piece of code: its words by their numbers, each with the text before it, and the text after the last.
struct Piece {
    words: Vec<(String, usize)>,
    rest: String,
}

/// An abbreviator of bundles. It remembers each piece of code, because most of them are in many bundles.
pub(super) struct Abbreviator {
    words: Vec<String>,
    numbers: HashMap<String, usize>,
    pieces: HashMap<String, Rc<Piece>>,
}

impl Abbreviator {
    pub(super) fn new() -> Self {
        let mut new = Self { words: Vec::new(), numbers: HashMap::new(), pieces: HashMap::new() };
        new.number("$");
        new
    }

    /// Returns a macro and its call, which expands to these pieces of code. No piece may end within a function.
    pub(super) fn abbreviate(&mut self, code: &[String]) -> String {
        let pieces: Vec<Rc<Piece>> = code.iter().map(|code| self.piece(code)).collect();
        let mut spellings: Vec<Option<String>> = vec![None; self.words.len()];
        let (mut parameters, mut arguments) = (String::new(), Vec::new());
        for (number, short) in self.choose(&pieces) {
            parameters.extend([&short, ":tt"]);
            arguments.push(self.words[number].as_str());
            spellings[number] = Some(short);
        }
        let mut body = Body::default();
        for piece in &pieces {
            for (before, number) in &piece.words {
                body.push(before);
                match &spellings[*number] {
                    Some(short) => body.push_abbreviation(short),
                    None => body.push(&self.words[*number]),
                }
            }
            body.push(&piece.rest);
        }
        let (body, arguments) = (body.text, arguments.join(" "));
        format!("\nmacro_rules! words{{({parameters})=>{{{body}\n}}}}\nwords!{{{arguments}}}")
    }

    /// Chooses the words that are worth an abbreviation. The most frequent ones get the shortest.
    fn choose(&self, pieces: &[Rc<Piece>]) -> Vec<(usize, String)> {
        let mut counts = vec![0; self.words.len()];
        for (_, number) in pieces.iter().flat_map(|piece| &piece.words) {
            counts[*number] += 1;
        }
        let mut frequent: Vec<usize> =
            (DOLLAR + 1..counts.len()).filter(|it| counts[*it] > 1).collect();
        // Ties go by the spelling: the numbers depend on the earlier bundles, and a bundle must not.
        frequent.sort_by_key(|it| (Reverse(counts[*it]), &self.words[*it]));
        let mut chosen = vec![(DOLLAR, abbreviation(0))];
        for number in frequent {
            let (count, length, short) =
                (counts[number], self.words[number].len(), abbreviation(chosen.len()));
            if count * length > (count + 1) * short.len() + ":tt ".len() + length {
                chosen.push((number, short));
            }
        }
        chosen
    }

    fn piece(&mut self, code: &str) -> Rc<Piece> {
        if let Some(piece) = self.pieces.get(code) {
            return Rc::clone(piece);
        }
        let piece = Rc::new(self.read(code));
        self.pieces.insert(code.to_owned(), Rc::clone(&piece));
        piece
    }

    /// Splits a piece of code at its words. The brackets of `#[derive(…)]` count as one word.
    fn read(&mut self, code: &str) -> Piece {
        let tokens = tokens_of_piece(code);
        // By the hygiene of macros, `"{node}"` would not find a variable whose name is an argument.
        let in_strings: Vec<&str> = tokens.iter().flat_map(placeholders).collect();
        let (mut words, mut rest, mut at) = (Vec::new(), String::new(), 0);
        while let Some(token) = tokens.get(at) {
            rest.push_str(token.gap);
            let derive = attribute(&tokens, at).filter(|all| is_plain_derive(&tokens[all.clone()]));
            at += 1;
            if let Some(derive) = derive {
                let word: String = tokens[at..derive.end].iter().map(|it| it.text).collect();
                words.push((take(&mut rest) + "#", self.number(&word)));
                at = derive.end;
            } else if token.is("$") || token.kind == Kind::Word && !in_strings.contains(&token.text)
            {
                words.push((take(&mut rest), self.number(token.text)));
            } else {
                rest.push_str(token.text);
            }
        }
        Piece { words, rest }
    }

    fn number(&mut self, word: &str) -> usize {
        if let Some(number) = self.numbers.get(word) {
            return *number;
        }
        self.numbers.insert(word.to_owned(), self.words.len());
        self.words.push(word.to_owned());
        self.words.len() - 1
    }
}

/// The body of the macro, with blanks only where two tokens would merge.
#[derive(Default)]
struct Body {
    text: String,
    ends_with_abbreviation: bool,
}

impl Body {
    fn push(&mut self, code: &str) {
        let Some(first) = code.bytes().next() else { return };
        if take(&mut self.ends_with_abbreviation)
            && (first.is_ascii_alphanumeric() || b"_#\"'".contains(&first))
        {
            self.text.push(' ');
        }
        self.text.push_str(code);
    }

    fn push_abbreviation(&mut self, short: &str) {
        if self.text.as_bytes().last() == Some(&b' ') {
            self.text.pop();
        }
        self.text.push_str(short);
        self.ends_with_abbreviation = true;
    }
}

/// Returns whether an attribute is a `derive` without variables of a macro.
fn is_plain_derive(attribute: &[Token<'_>]) -> bool {
    attribute[2].is("derive") && !attribute.iter().any(|token| token.is("$"))
}

/// Returns `$a` to `$Z`, then `$aa` and so on.
fn abbreviation(index: usize) -> String {
    const LETTERS: &str = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    let start = (index / LETTERS.len()).checked_sub(1).map_or("$".to_owned(), abbreviation);
    start + &LETTERS[index % LETTERS.len()..][..1]
}

/// Returns the words that a string for `format!` may name: `part` and `width` for `"{part:0width$}"`.
fn placeholders<'a>(token: &Token<'a>) -> impl Iterator<Item = &'a str> + use<'a> {
    let text = if token.kind == Kind::Literal { token.text } else { "" };
    let insides = text.split('{').skip(1).filter_map(|part| part.split('}').next());
    let words = insides.flat_map(|inside| inside.split(|c: char| !c.is_alphanumeric() && c != '_'));
    words.map(|word| word.trim_start_matches(|c: char| c.is_ascii_digit()))
}
