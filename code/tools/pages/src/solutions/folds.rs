//! Finds the folds of a page that hold solutions: `<details>` elements with the class `solution`.

use std::ops::Range;

use notes::html::{self, Token};

/// A tag that leaves open where a solution begins or ends.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Unbalanced {
    /// The tag's offset in the page.
    pub(super) at: usize,
    pub(super) what: &'static str,
}

pub(super) const UNCLOSED: &str = "this solution is never closed, so it cannot be hidden: end it, and each <details> in it, with </details>";
pub(super) const UNOPENED: &str = "this </details> closes nothing, so a solution may end too early to be hidden: remove it, or add its <details>";
pub(super) const UNMARKED: &str = "this fold looks like a solution, but would be published: write <details class=\"solution\">, or class=\"hint\" to keep it";

/// Returns the bytes of each outermost solution, in the order of the page.
pub(super) fn find(text: &str) -> Result<Vec<Range<usize>>, Unbalanced> {
    among(text, &html::in_markdown(text))
}

/// Finds the solutions of a page whose tags are already known.
pub(super) fn among(
    text: &str,
    tokens: &[(Token, Range<usize>)],
) -> Result<Vec<Range<usize>>, Unbalanced> {
    let mut folds = Vec::new();
    let mut depth = 0_usize;
    // The start of the solution that is open, and the number of folds around it.
    let mut open: Option<(usize, usize)> = None;
    for (i, (token, range)) in tokens.iter().enumerate() {
        match token {
            Token::Start { name, .. } if name == "details" => {
                if open.is_none() && opens_solution(token) {
                    open = Some((range.start, depth));
                } else if open.is_none() && is_unmarked(text, &tokens[i..]) {
                    return Err(Unbalanced { at: range.start, what: UNMARKED });
                }
                depth += 1;
            }
            Token::End { name } if name == "details" => {
                let unopened = Unbalanced { at: range.start, what: UNOPENED };
                depth = depth.checked_sub(1).ok_or(unopened)?;
                if let Some((start, _)) = open.take_if(|(_, around)| *around == depth) {
                    folds.push(start..range.end);
                }
            }
            // mdBook publishes comments, and thus a solution that is commented out.
            Token::Comment(comment)
                if open.is_none()
                    && html::in_html(comment).iter().any(|(token, _)| opens_solution(token)) =>
            {
                folds.push(range.clone());
            }
            _ => {}
        }
    }
    open.map_or(Ok(folds), |(at, _)| Err(Unbalanced { at, what: UNCLOSED }))
}

/// Returns whether the fold that these tokens begin is called "Solution", "Show answer" or the like, and has no class that
/// says that it is public.
fn is_unmarked(text: &str, tokens: &[(Token, Range<usize>)]) -> bool {
    let [(fold, _), (Token::Start { name, .. }, start), rest @ ..] = tokens else { return false };
    let is_end = |token: &Token| matches!(token, Token::End { name } if name == "summary");
    let end = rest.iter().take(TAGS_IN_A_TITLE).find(|(token, _)| is_end(token));
    let title = end.and_then(|(_, end)| text.get(start.end..end.start)).unwrap_or_default();
    let title = title.to_lowercase();
    let words: Vec<_> =
        title.split(|c: char| !c.is_alphabetic()).filter(|it| it.len() > 2).collect();
    name == "summary"
        && !["hint", "check"].iter().any(|class| opens(fold, class))
        && !title.contains('?')
        && words.len() <= 3
        && words.iter().any(|word| ["solution", "solutions", "answer", "answers"].contains(word))
}

/// The greatest number of tags within a summary that is as short as "Solution".
const TAGS_IN_A_TITLE: usize = 5;

fn opens_solution(token: &Token) -> bool {
    opens(token, "solution")
}

/// Returns whether the token opens a fold of this class.
fn opens(token: &Token, wanted: &str) -> bool {
    let Token::Start { name, attributes } = token else { return false };
    let mut classes = attributes.get("class").into_iter().flat_map(|all| all.split_whitespace());
    name == "details" && classes.any(|class| class.eq_ignore_ascii_case(wanted))
}
