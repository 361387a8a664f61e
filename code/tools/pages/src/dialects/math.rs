//! Formulas as MathML, which browsers and Anki show without a script.

use std::panic::catch_unwind;

use notes::dialects::Formula;
use notes::html::{Token, in_html};
use pulldown_latex::config::DisplayMode;
use pulldown_latex::{Parser, ParserError, RenderConfig, Storage, push_mathml};

use super::{Changes, literal};

/// Commands that the editors know and the library does not.
const MACROS: [&str; 30] = [
    r"\tag#1{\qquad(#1)}",
    r"\label#1{}",
    r"\nonumber{}",
    r"\notag{}",
    r"\space{\;}",
    r"\newline{\\}",
    r"\mod{\quad\operatorname{mod}}",
    r"\argmin{\operatorname{argmin}}",
    r"\argmax{\operatorname{argmax}}",
    r"\N{\mathbb{N}}",
    r"\Z{\mathbb{Z}}",
    r"\R{\mathbb{R}}",
    r"\Bbb#1{\mathbb{#1}}",
    r"\bold#1{\mathbf{#1}}",
    r"\bm#1{\boldsymbol{#1}}",
    r"\rarr{\rightarrow}",
    r"\larr{\leftarrow}",
    r"\Rarr{\Rightarrow}",
    r"\Larr{\Leftarrow}",
    r"\empty{\emptyset}",
    r"\exist{\exists}",
    r"\infin{\infty}",
    r"\sub{\subset}",
    r"\sube{\subseteq}",
    r"\and{\land}",
    r"\or{\lor}",
    r"\lang{\langle}",
    r"\rang{\rangle}",
    r"\mbox#1{\text#1}",
    r"\set#1{\{#1\}}",
];

/// Replaces the formulas. A wrong one stays as it was typed.
pub(super) fn translate(formulas: &[Formula], changes: &mut Changes) {
    for formula in formulas {
        // A panic of the library must not stop the build.
        match catch_unwind(|| mathml(formula)).unwrap_or_else(|_| Err("it is malformed".into())) {
            Ok(mathml) => changes.edits.push((formula.range.clone(), inline_html(&mathml))),
            Err(why) => {
                let start = formula.latex.split_whitespace().take(8).collect::<Vec<_>>().join(" ");
                let what = format!(
                    "the formula `{start}` is shown as text: {why} (write \\$ for a dollar sign)"
                );
                changes.mistakes.push((formula.range.start, what));
            }
        }
    }
}

fn mathml(formula: &Formula) -> Result<String, String> {
    // The summary of a fold is HTML.
    let latex = formula.latex.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
    let mode = if formula.is_block { DisplayMode::Block } else { DisplayMode::Inline };
    // Unlike LaTeX, the editors allow line breaks outside an environment.
    rendered(latex.trim(), mode).or_else(|why| {
        rendered(&format!("\\begin{{gathered}}{latex}\n\\end{{gathered}}"), mode).map_err(|_| why)
    })
}

fn rendered(latex: &str, display_mode: DisplayMode) -> Result<String, String> {
    let is_used = |it: &&str| it.split(['#', '{']).next().is_some_and(|name| latex.contains(name));
    let macros: String = MACROS.into_iter().filter(is_used).flat_map(|it| [r"\def", it]).collect();
    // To the editors, a bracket gives the height of a line break only if it follows at once.
    let guard = |row: &str| {
        if row.starts_with(char::is_whitespace) && row.trim_start().starts_with('[') {
            "{}"
        } else {
            ""
        }
    };
    let rows: String = latex.split_inclusive(r"\\").flat_map(|row| [guard(row), row]).collect();
    let (storage, latex) = (Storage::new(), macros + &rows);
    let events = Parser::new(&latex, &storage).collect::<Result<Vec<_>, _>>().map_err(|error| {
        error.to_string().lines().next().unwrap_or_default().replace("parsing error: ", "")
    })?;
    let (mut mathml, config) = (String::new(), RenderConfig { display_mode, ..Default::default() });
    push_mathml(&mut mathml, events.into_iter().map(Ok::<_, ParserError>), config)
        .map_err(|error| error.to_string())?;
    Ok(mathml)
}

/// Protects the text between the tags from the Markdown parser, and closes empty elements as HTML does.
fn inline_html(mathml: &str) -> String {
    let (mut html, mut at) = (String::new(), 0);
    // The library does not escape operators.
    let mathml = mathml.replace("><<", ">&lt;<").replace("><\u{338}", ">&lt;\u{338}");
    for (token, range) in in_html(&mathml) {
        html += &mathml[at..range.start].split('&').map(literal).collect::<Vec<_>>().join("&");
        at = range.end;
        match (token, mathml[range.clone()].strip_suffix("/>")) {
            (Token::Start { name, .. }, Some(tag)) => html.extend([tag, "></", &name, ">"]),
            (Token::Start { name, .. } | Token::End { name }, _) if name.starts_with('m') => {
                html += &mathml[range];
            }
            _ => html += &literal(&mathml[range]),
        }
    }
    html
}
