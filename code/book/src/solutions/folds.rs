//! Finds the folds of a page that hold solutions: `<details>` elements with the class `solution`.

use std::ops::Range;

use super::tags::{self, Token};

/// A tag without a partner, which leaves open where a solution ends.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Unbalanced {
    /// The tag's offset in the page.
    pub(super) at: usize,
    pub(super) what: &'static str,
}

pub(super) const UNCLOSED: &str = "this solution is never closed, so it cannot be hidden: end it, and each <details> in it, with </details>";
pub(super) const UNOPENED: &str = "this </details> closes nothing, so a solution may end too early to be hidden: remove it, or add its <details>";

/// Returns the bytes of each outermost solution, in the order of the page.
pub(super) fn find(text: &str) -> Result<Vec<Range<usize>>, Unbalanced> {
    among(&tags::in_markdown(text))
}

/// Finds the solutions of a page whose tags are already known.
pub(super) fn among(tokens: &[(Token, Range<usize>)]) -> Result<Vec<Range<usize>>, Unbalanced> {
    let mut folds = Vec::new();
    let mut depth = 0_usize;
    // The start of the solution that is open, and the number of folds around it.
    let mut open: Option<(usize, usize)> = None;
    for (token, range) in tokens {
        match token {
            Token::Start { name, .. } if name == "details" => {
                if open.is_none() && opens_solution(token) {
                    open = Some((range.start, depth));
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
                    && tags::in_html(comment).iter().any(|(token, _)| opens_solution(token)) =>
            {
                folds.push(range.clone());
            }
            _ => {}
        }
    }
    open.map_or(Ok(folds), |(at, _)| Err(Unbalanced { at, what: UNCLOSED }))
}

fn opens_solution(token: &Token) -> bool {
    let Token::Start { name, attributes } = token else { return false };
    let mut classes = attributes.get("class").into_iter().flat_map(|all| all.split_whitespace());
    name == "details" && classes.any(|class| class.eq_ignore_ascii_case("solution"))
}
