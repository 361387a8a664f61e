//! The lines of a file that an include selects, by an anchor or by their numbers.

/// The lines of a file to include.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Selection<'a> {
    All,
    Anchor(&'a str),
    /// From the first to the last line, counted from 1.
    Lines(usize, Option<usize>),
}

/// Whether a line is selected.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Wanted {
    Yes,
    /// Inside a second anchor of the same name.
    Again,
    No,
    /// The line of an anchor.
    Never,
}

impl<'a> Selection<'a> {
    /// Reads the text after the path and its colon.
    pub(super) fn parse(part: &'a str) -> Self {
        let mut numbers = part.split(':');
        let (first, last) = (numbers.next().unwrap_or_default(), numbers.next());
        match (first, first.parse(), last.map(str::parse)) {
            ("", _, Some(Ok(last))) => Self::Lines(1, Some(last)),
            ("", ..) => Self::All,
            (_, Ok(only), None) => Self::Lines(only, Some(only.max(1))),
            (_, Ok(from), Some(last)) => Self::Lines(from, last.ok()),
            (anchor, Err(_), _) => Self::Anchor(anchor),
        }
    }

    /// Returns mdBook's choice for each of the lines, and the mistake in the selection, if there is one.
    pub(super) fn wanted(&self, lines: &[&str]) -> (Vec<Wanted>, Option<String>) {
        match *self {
            Self::All => (vec![Wanted::Yes; lines.len()], None),
            Self::Anchor(name) => by_anchor(lines, name),
            Self::Lines(from, to) => by_number(lines.len(), from, to.unwrap_or(lines.len())),
        }
    }
}

fn by_number(length: usize, from: usize, last: usize) -> (Vec<Wanted>, Option<String>) {
    let inside = |line| if (from..=last).contains(&line) { Wanted::Yes } else { Wanted::No };
    let is_wrong = from == 0 || from > last || last > length;
    let mistake = is_wrong.then(|| format!("there are no lines {from} to {last}, it has {length}"));
    ((1..=length).map(inside).collect(), mistake)
}

fn by_anchor(lines: &[&str], name: &str) -> (Vec<Wanted>, Option<String>) {
    let (mut open, mut opened) = (false, 0);
    let mut wanted = Vec::with_capacity(lines.len());
    for line in lines {
        let (start, end) = (name_after("ANCHOR:", line), name_after("ANCHOR_END:", line));
        wanted.push(match (start.or(end), open, opened) {
            (Some(_), ..) => Wanted::Never,
            (None, true, 1) => Wanted::Yes,
            (None, true, _) => Wanted::Again,
            (None, false, _) => Wanted::No,
        });
        if open {
            open = end != Some(name);
        } else if start == Some(name) {
            (open, opened) = (true, opened + 1);
        }
    }
    let starts = lines.iter().filter(|line| name_after("ANCHOR:", line) == Some(name)).count();
    let mistake = match (starts, open, wanted.contains(&Wanted::Yes)) {
        (0, ..) => Some(format!("there is no anchor `{name}`")),
        _ if starts > opened => Some(format!("the anchor `{name}` is opened twice")),
        (_, true, _) => Some(format!("the anchor `{name}` is never closed (ANCHOR_END: {name})")),
        (.., false) => Some(format!("the anchor `{name}` is empty")),
        _ => None,
    };
    (wanted, mistake)
}

/// Returns the name of the anchor that follows `mark` in this line.
fn name_after<'a>(mark: &str, line: &'a str) -> Option<&'a str> {
    let in_name = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
    let (_, rest) = line.split_once(mark)?;
    rest.trim_start().split(|c| !in_name(c)).next().filter(|name| !name.is_empty())
}
