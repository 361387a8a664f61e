//! Takes the bodies out of functions.
//!
//! The parsing relies on the line breaks and indentation that rustfmt produces.

/// Returns the code without its module documentation and anchors, and with the bodies of these functions replaced by
/// instructions. The builder writes the functions in `first` first; any other function that returns `bool` returns
/// `false` meanwhile, so that it does not stop the run.
///
/// Fails unless each function is defined exactly once.
pub fn blank(source: &str, bodies: &[(&str, &str)], first: &[&str]) -> Result<String, String> {
    let is_shown = |line: &&str| {
        let line = line.trim_start();
        !["//!", "// ANCHOR", "#[expect("].iter().any(|start| line.starts_with(start))
    };
    let source = without_old_names(source);
    let lines: Vec<_> = source.lines().filter(is_shown).collect();
    let mut left_out = Vec::new();
    for (name, wanted) in bodies {
        let mut found = (0..lines.len()).filter(|&at| defines(lines[at], name));
        match (found.next(), found.next()) {
            (Some(at), None) => {
                let body = body(&lines, at)?;
                let result = result(&lines[at..body.start], first.contains(name));
                left_out.push((at, body, instead(indent(lines[at]), wanted, result)));
            }
            (None, _) => return Err(format!("there is no function {name}")),
            (_, Some(_)) => return Err(format!("there are several functions {name}")),
        }
    }
    left_out.sort_by_key(|(at, ..)| *at);
    let mut text = String::new();
    let mut next = 0;
    for (_, body, instead) in left_out {
        add(&mut text, &lines[next..body.start]);
        text += &instead;
        next = body.end;
    }
    add(&mut text, &lines[next..]);
    Ok(text.trim_start().replace("pub(super) ", "").replace("crate::", "distsys::"))
}

/// Removes the aliases of renamed types, which a new project does not need.
pub(crate) fn without_old_names(source: &str) -> String {
    let items = source.split("\n\n").filter(|item| !item.starts_with("/// The old name of"));
    items.collect::<Vec<_>>().join("\n\n")
}

fn add(text: &mut String, lines: &[&str]) {
    for line in lines {
        *text += line;
        *text += "\n";
    }
}

/// Returns whether a function of that name begins in this line.
fn defines(line: &str, name: &str) -> bool {
    let line = line.trim_start();
    let line = line.strip_prefix("pub(super) ").or(line.strip_prefix("pub ")).unwrap_or(line);
    let rest = line.strip_prefix("fn ").and_then(|rest| rest.strip_prefix(name));
    rest.is_some_and(|rest| rest.starts_with(['(', '<']))
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// Returns the lines between the braces of the function that begins at this line.
fn body(lines: &[&str], at: usize) -> Result<std::ops::Range<usize>, String> {
    let deep = indent(lines[at]);
    let brace = |from: usize, ends: fn(&str) -> bool| {
        let rest = lines.iter().enumerate().skip(from);
        let mut rest = rest.filter(|(_, line)| indent(line) == deep && ends(line));
        rest.next().map(|(at, _)| at)
    };
    let found = brace(at, |line| line.ends_with('{')).and_then(|open| {
        let close = brace(open + 1, |line| line.trim_start().starts_with('}'))?;
        Some(open + 1..close)
    });
    found.ok_or_else(|| format!("where does this end: {}", lines[at].trim()))
}

/// Returns the placeholder result for a function with this signature, if it has a return type. The placeholder
/// compiles, so the missing body only matters when the function is called.
fn result(signature: &[&str], is_first: bool) -> Option<&'static str> {
    let deep = indent(signature[0]);
    let returns = signature.iter().find(|line| indent(line) == deep && line.contains("->"))?;
    Some(if returns.ends_with("-> bool {") && !is_first { "false" } else { "todo!()" })
}

/// Returns the placeholder body, marked with `TODO` so that builders can find it in a long file.
fn instead(deep: usize, wanted: &str, result: Option<&str>) -> String {
    let margin = " ".repeat(deep + 4);
    let mut text = String::new();
    let mut line = String::new();
    for word in format!("TODO: {wanted}").split(' ') {
        if margin.len() + line.len() + word.len() > 95 {
            text += &format!("{margin}//{line}\n");
            line.clear();
        }
        line += " ";
        line += word;
    }
    text += &format!("{margin}//{line}\n");
    if let Some(result) = result {
        text += &format!("{margin}{result}\n");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::blank;

    const SOURCE: &str = "\
//! # A thing

use crate::layer::*;

impl Thing {
    // ANCHOR: add
    /// Adds.
    pub(super) fn add(&mut self, n: u32) {
        self.sum += n;
        if n > 3 {
            self.many += 1;
        }
    }
    // ANCHOR_END: add

    fn get(
        &self,
        which: u32,
    ) -> u32 {
        self.sum
    }
}

/// The old name of [`Thing`].
#[deprecated]
pub type Item = Thing;
";

    #[test]
    fn only_the_bodies_go() {
        let wanted = [("get", "Says what it is."), ("add", "Adds it.")];
        let expected = "\
use distsys::layer::*;

impl Thing {
    /// Adds.
    fn add(&mut self, n: u32) {
        // TODO: Adds it.
    }

    fn get(
        &self,
        which: u32,
    ) -> u32 {
        // TODO: Says what it is.
        todo!()
    }
}
";
        assert_eq!(blank(SOURCE, &wanted, &[]).unwrap(), expected);
    }

    #[test]
    fn what_is_written_later_does_not_stop_the_first_step() {
        let source = "fn is_new(&self) -> bool {\n    self.new\n}\n";
        let blank = |first| blank(source, &[("is_new", "Is it?")], first).unwrap();
        assert!(blank(&["is_new"]).ends_with("// TODO: Is it?\n    todo!()\n}\n"));
        assert!(blank(&["on_receive"]).ends_with("// TODO: Is it?\n    false\n}\n"));
    }

    #[test]
    fn a_function_that_is_not_there_is_an_error() {
        assert!(blank(SOURCE, &[("gone", "")], &[]).unwrap_err().contains("gone"));
    }
}
