//! Finds the directives that lack a brace, or whose names are one slip away from a known one. mdBook would publish them as text.

/// The directives of mdBook and of this notebook.
const KNOWN: [&str; 6] = ["include", "rustdoc_include", "playground", "title", "run", "edit"];

/// Returns the advice for the first mistyped directive in a line of this `page`.
pub(super) fn advice(line: &str, page: &str) -> Option<String> {
    let unescaped = line.split("\\{{").next()?;
    if let Some(name) = KNOWN[..3].iter().find(|name| lacks_brace(unescaped, name, page)) {
        return Some(["a brace is missing: write `{{#", name, " …}}`"].concat());
    }
    unescaped.split("{{").skip(1).find_map(|rest| {
        let (typed, arguments) = rest.split_once("}}")?.0.trim().split_once(char::is_whitespace)?;
        let meant = match typed.strip_prefix('#') {
            // Templates have such blocks, too, but close them.
            Some(name) if KNOWN.contains(&name) || page.contains(&["{{/", name].concat()) => None,
            Some("") => {
                KNOWN.into_iter().find(|it| arguments.split_whitespace().next() == Some(it))
            }
            Some(name) => KNOWN.into_iter().find(|it| is_slip(it, &name.to_lowercase())),
            None => (typed == KNOWN[0] && arguments.contains(".rs")).then_some(KNOWN[0]),
        }?;
        Some(
            ["there is no directive `{{", typed, " …}}`; did you mean `{{#", meant, " …}}`?"]
                .concat(),
        )
    })
}

/// Returns whether a line has this directive of mdBook without its two braces on each side. It may end in a later line.
fn lacks_brace(line: &str, name: &str, page: &str) -> bool {
    let Some(start) = line.find(&["{#", name, " "].concat()) else { return false };
    let rest = page
        .find(line)
        .filter(|_| !line[start..].contains('}'))
        .map_or(&line[start..], |at| &page[at + start..]);
    let is_closed = rest
        .split_once('}')
        .is_some_and(|(inside, after)| after.starts_with('}') && !inside.contains("{{"));
    !line[..start].ends_with('{') || !is_closed
}

/// Returns whether two words differ by at most one letter, or by the order of two neighbours.
fn is_slip(meant: &str, typed: &str) -> bool {
    let same = meant.bytes().zip(typed.bytes()).take_while(|(a, b)| a == b).count();
    match (&meant.as_bytes()[same..], &typed.as_bytes()[same..]) {
        ([a, b, one @ ..], [c, d, other @ ..]) if (a, b, one) == (d, c, other) => true,
        (one, other) => {
            one.get(1..) == other.get(1..)
                || one.get(1..) == Some(other)
                || other.get(1..) == Some(one)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stock::shuffled;

    #[test]
    fn a_slip_gets_the_likely_spelling() {
        for typed in
            ["#inlcude", "#Include", "#includes", "#inclde", "#inklude", "# include", "include"]
        {
            let said = advice(&["{{", typed, " a.rs:b}}"].concat(), "").expect(typed);
            assert!(said.ends_with("did you mean `{{#include …}}`?"), "{said}");
        }
        assert!(advice("{{#rustdoc-include a}}", "").unwrap().contains("#rustdoc_include"));
    }

    #[test]
    fn a_missing_brace_is_named() {
        for line in ["{{#include a}", "{#include a}}", "{#include a}", "{{#include a"] {
            assert!(
                advice(line, &[line, "\n{{#include b}}"].concat()).unwrap().contains("brace"),
                "{line}"
            );
        }
        assert_eq!(advice("{{#include a", "{{#include a\n}}"), None);
    }

    #[test]
    fn the_directives_of_other_tools_are_left_alone() {
        let lines = "{{#quiz a}}|{{#exclude a}}|{{#runs a}}{{/runs}}|\\{{#inlcude a}}|{{ include \"a\" . }}|{{#run a}}";
        lines.split('|').for_each(|line| assert_eq!(advice(line, line), None, "{line}"));
    }

    #[test]
    fn only_a_line_with_a_slip_gets_advice() {
        for seed in 0..5_000 {
            let line = shuffled(&["{{#", "{{#run ", "{{#rnu ", "a}}", "é", "\\"], 5, seed);
            assert!(advice(&line, "").is_none() || line.contains("rnu"), "{line}");
        }
    }
}
