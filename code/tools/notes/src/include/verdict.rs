//! Decides which mistakes in the includes of a page fail its test and stop a build.

use std::ops::Range;

use front::course::is_of_the_course;
use pulldown_cmark::Event;

use super::Expanded;
use crate::dialects::visible;
use crate::document::Document;
use crate::page::Page;
use crate::problem::Problem;

/// The mistakes in the includes of a page.
#[derive(Default)]
pub struct Verdict {
    /// Those that fail its test and stop a build.
    pub failures: Vec<Problem>,
    /// The others.
    pub warnings: Vec<Problem>,
}

impl Verdict {
    /// Judges a page. An owner's page fails only if readers lose a listing, so not for an include that is commented out
    /// or quoted in a sentence.
    pub fn of(page: &Page, includes: &Expanded) -> Self {
        if is_of_the_course(&page.name) || includes.problems.is_empty() {
            return Self { failures: includes.problems.clone(), warnings: Vec::new() };
        }
        let lines = lines_with_directives(&visible(&page.document()));
        let fails = |it: &Problem| {
            !includes.harmless.contains(it) && it.line.is_some_and(|line| lines.contains(&line))
        };
        let (failures, warnings) = includes.problems.iter().cloned().partition(fails);
        Self { failures, warnings }
    }
}

/// Returns the numbers of the lines that have the start of a directive, or of a mistyped one, outside comments and inline code.
fn lines_with_directives(page: &Document) -> Vec<usize> {
    let code = page.events().iter().filter(|(event, _)| matches!(event, Event::Code(_)));
    let quoted: Vec<&Range<usize>> =
        code.map(|(_, bytes)| bytes).chain(page.comments().map(|(_, bytes)| bytes)).collect();
    let starts = ["{{", "{#"].iter().flat_map(|start| page.text().match_indices(start));
    let starts = starts.map(|(at, _)| at);
    let meant = starts.filter(|at| !quoted.iter().any(|bytes| bytes.contains(at)));
    meant.map(|at| page.origin(at).line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::Fixture;

    #[test]
    fn an_owner_s_page_fails_where_a_listing_is_lost() {
        let page = "```rust\n{{#include gone.rs}}\n{{#include a.rs:twcie}}\n{{#inlcude a.rs}}\n{{#include a.rs:90:99}}\n\
            {{#include a.rs:open}}\n{{#include a.rs:1:99}}\n{{#rustdoc_include a.rs:twice}}\n```\n\
            <!-- {{#include gone.rs}} -->\n\nWrite `{{#include file.rs}}`.\n";
        let file = "// ANCHOR: twice\na\n// ANCHOR_END: twice\n".repeat(2) + "// ANCHOR: open\nb\n";
        let fixture = Fixture::new(&[("src/a.md", page), ("src/a.rs", &file)]);
        let page = &fixture.pages()[0];
        let Verdict { failures, warnings } =
            Verdict::of(page, &Expanded::of(fixture.project(), page));
        let lines = |all: Vec<Problem>| all.iter().filter_map(|it| it.line).collect::<Vec<_>>();
        assert_eq!([lines(failures), lines(warnings)], [[2, 3, 4, 5], [6, 7, 10, 12]]);
    }
}
