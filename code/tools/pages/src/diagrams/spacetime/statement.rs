//! Reads one line of a `spacetime` block.

use crate::diagrams::lines::{
    label, quoted, split_all, split_at_colon, split_first, split_last, without_comment,
};
use crate::diagrams::names::Names;

/// The words that can follow the name of a node. Of two that start at the same place, the first one counts.
const KEYWORDS: [&str; 19] = [
    ":",
    "：",
    "-->>",
    "-->",
    "->>",
    "->",
    "→",
    " --x ",
    " -x ",
    " sends ",
    " broadcasts ",
    " receives ",
    " delivers ",
    " crashes ",
    " recovers ",
    " restarts ",
    " is lost ",
    " gets lost ",
    " was lost ",
];

const FORMS: &str = "write `A sends m1 to B`, `B receives m1`, `A -> B: m1`, `m1 is lost`, \
                     `A crashes`, `A recovers` or `A: any text`";

/// A line. Names are without their quotation marks.
#[derive(Debug)]
pub(super) enum Statement<'a> {
    Send {
        from: &'a str,
        to: Receivers<'a>,
        label: &'a str,
        fate: Fate,
    },
    /// `message` is as it is written, perhaps with `from A`.
    Receive {
        node: &'a str,
        message: &'a str,
    },
    /// `message` is as it is written, perhaps with `from A` and `to B`.
    Lose {
        message: &'a str,
    },
    Local {
        node: &'a str,
        text: &'a str,
    },
    Deliver {
        node: &'a str,
        label: &'a str,
    },
    Crash {
        node: &'a str,
    },
    Recover {
        node: &'a str,
    },
}

#[derive(Debug)]
pub(super) enum Receivers<'a> {
    AllOthers,
    These(Vec<&'a str>),
}

/// What the line that sends a message says about its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    InFlight,
    Arrives,
    Lost,
}

impl<'a> Statement<'a> {
    /// Reads a line, and adds its nodes to `names`.
    pub(super) fn read(line: &'a str, names: &mut Names) -> Result<Self, String> {
        let at_colon = || split_at_colon(line).map(|(node, text)| (node, ":", text));
        let Some((node, keyword, rest)) = split_first(line, &KEYWORDS).or_else(at_colon) else {
            return Err(format!("this line is no event: {FORMS}"));
        };
        let plain = without_comment(rest);
        Ok(match keyword.trim() {
            ":" | "：" => local(node, rest, names)?,
            "sends" => sends(names.mention(node)?, plain, names)?,
            "broadcasts" => {
                let (from, label) = (names.mention(node)?, label(plain)?);
                Statement::Send { from, to: Receivers::AllOthers, label, fate: Fate::InFlight }
            }
            "receives" => Statement::Receive { node: names.mention(node)?, message: plain },
            "delivers" => Statement::Deliver { node: names.mention(node)?, label: label(plain)? },
            "-x" | "--x" => arrow(names.mention(node)?, rest, Fate::Lost, names)?,
            word if word.ends_with(['>', '→']) => {
                arrow(names.mention(node)?, rest, Fate::Arrives, names)?
            }
            word if !plain.is_empty() => {
                return Err(format!("nothing can follow `{word}`: remove `{plain}`"));
            }
            "crashes" => Statement::Crash { node: names.mention(node)? },
            "recovers" | "restarts" => Statement::Recover { node: names.mention(node)? },
            _ => Statement::Lose { message: node },
        })
    }
}

/// Reads `A: text`.
fn local<'a>(node: &'a str, text: &'a str, names: &mut Names) -> Result<Statement<'a>, String> {
    let is_clock = ["lamport", "vector"].iter().any(|clock| text.eq_ignore_ascii_case(clock));
    if is_clock && names.find(node).is_none() && quoted(node).is_none() {
        return Err(format!(
            "there is no setting `{node}:`; write `clocks: {text}` or `ask: {text}`"
        ));
    }
    Ok(Statement::Local { node: names.mention(node)?, text: label(text)? })
}

/// Reads what follows `A sends`.
fn sends<'a>(from: &'a str, rest: &'a str, names: &mut Names) -> Result<Statement<'a>, String> {
    let (rest, fate) = marked_lost(rest, Fate::InFlight);
    let Some((text, _, to)) = split_last(rest, &[" to "]) else {
        return Err(format!("the receiver is missing: write `{from} sends {rest} to B`"));
    };
    Ok(Statement::Send { from, to: receivers(to, names)?, label: label(text)?, fate })
}

/// Reads what follows `A ->`.
fn arrow<'a>(
    from: &'a str,
    rest: &'a str,
    fate: Fate,
    names: &mut Names,
) -> Result<Statement<'a>, String> {
    let (rest, fate) = marked_lost(rest, fate);
    let (to, text) =
        split_at_colon(rest).filter(|_| names.find(rest).is_none()).unwrap_or((rest, ""));
    Ok(Statement::Send {
        from,
        to: receivers(without_comment(to), names)?,
        label: label(text)?,
        fate,
    })
}

/// Takes `(lost)` from the end of a line.
fn marked_lost(text: &str, otherwise: Fate) -> (&str, Fate) {
    match split_last(text, &[" (lost) "]) {
        Some((before, _, "")) => (before, Fate::Lost),
        _ => (text, otherwise),
    }
}

fn receivers<'a>(list: &'a str, names: &mut Names) -> Result<Receivers<'a>, String> {
    if names.find(list).is_some() {
        return Ok(Receivers::These(vec![list]));
    }
    let all = ["all", "all others", "all nodes", "everyone", "everybody", "*"];
    if all.iter().any(|word| list.eq_ignore_ascii_case(word)) {
        return Ok(Receivers::AllOthers);
    }
    let mut receivers = Vec::new();
    for name in split_all(list, &[",", " and "]) {
        let name = names.mention(name)?;
        if receivers.contains(&name) {
            return Err(format!("`{name}` is named twice as a receiver: remove one"));
        }
        receivers.push(name);
    }
    match receivers.is_empty() {
        true => Err("the receiver is missing: write `A sends m1 to B` or `A -> B: m1`".to_owned()),
        false => Ok(Receivers::These(receivers)),
    }
}
