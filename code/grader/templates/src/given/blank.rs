//! Takes the bodies out of functions.

use syntax::{Item, Kind};

/// Returns the code with the bodies of these functions replaced by instructions. The builder writes the functions in
/// `first` first; any other function that returns `bool` returns `false` meanwhile, so that it does not stop the run.
///
/// Fails unless each function is defined exactly once.
pub(super) fn blank(
    source: &str,
    bodies: &[(&str, &str)],
    first: &[&str],
) -> Result<String, String> {
    let items = syntax::parse(source).map_err(|error| error.to_string())?;
    let mut replaced = Vec::new();
    for (name, task) in bodies {
        let found: Vec<_> = syntax::functions(&items).filter(|it| it.name == *name).collect();
        match found[..] {
            [function @ Item { body: Some(body), .. }] => {
                let result = result(function, first.contains(name));
                replaced.push((body, placeholder(function.indentation(source), task, result)));
            }
            [] => return Err(format!("there is no function {name}")),
            _ => return Err(format!("there are several functions {name}")),
        }
    }
    replaced.sort_by_key(|(body, _)| body.start);
    let mut text = source.to_owned();
    // From the end, so that the earlier ranges stay valid.
    for (body, placeholder) in replaced.into_iter().rev() {
        text.replace_range(body.clone(), &placeholder);
    }
    Ok(text)
}

/// Returns the placeholder result for a function, if it has a return type. The placeholder compiles, so the missing
/// body only matters when the function is called.
fn result(function: &Item, is_first: bool) -> Option<&'static str> {
    let Kind::Function { returns: Some(returns), .. } = &function.kind else { return None };
    Some(if *returns == ["bool"] && !is_first { "false" } else { "todo!()" })
}

/// Returns the text between the braces, marked with `TODO` so that builders can find it in a long file.
fn placeholder(indentation: &str, task: &str, result: Option<&str>) -> String {
    let margin = format!("{indentation}    ");
    let mut text = String::from("\n");
    let mut line = String::new();
    for word in format!("TODO: {task}").split(' ') {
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
    text + indentation
}

#[cfg(test)]
mod tests {
    use super::blank;

    const SOURCE: &str = "\
impl Thing {
    /// Adds.
    pub(crate) fn add(&mut self, n: u32) {
        fn get() {}
        log(\"
    }\");
    }

    fn get(
        &self,
        which: fn() -> bool,
    ) -> u32 { self.sum }
}
";

    #[test]
    fn only_the_bodies_go() {
        let wanted = [("get", "Says what it is."), ("add", "Adds it.")];
        let expected = "\
impl Thing {
    /// Adds.
    pub(crate) fn add(&mut self, n: u32) {
        // TODO: Adds it.
    }

    fn get(
        &self,
        which: fn() -> bool,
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
    fn a_function_must_be_defined_exactly_once() {
        assert!(blank(SOURCE, &[("gone", "")], &[]).unwrap_err().contains("no function gone"));
        assert!(blank(&SOURCE.repeat(2), &[("add", "")], &[]).unwrap_err().contains("several"));
    }
}
