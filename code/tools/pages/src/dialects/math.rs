//! Formulas as MathML, which browsers and Anki show without a script.

use std::panic::catch_unwind;

use notes::dialects::Formula;
use notes::html::{Token, in_html};
use pulldown_latex::config::DisplayMode;
use pulldown_latex::{Parser, ParserError, RenderConfig, Storage, push_mathml};

use super::{Changes, literal};

/// Commands that the editors know and the library does not: those that move an argument, and plain synonyms.
const MACROS: &str =
    r"\def\tag#1{\qquad(#1)}\def\label#1{}\def\nonumber{}\def\notag{}\def\set#1{\{#1\}}";
const SYNONYMS: &str = r"space=; newline=\ mod=quad\operatorname{mod} argmin=operatorname{argmin} argmax=operatorname{argmax}
    N=mathbb{N} Z=mathbb{Z} R=mathbb{R} Bbb=mathbb bold=mathbf bm=boldsymbol mbox=text rarr=rightarrow larr=leftarrow
    Rarr=Rightarrow Larr=Leftarrow empty=emptyset exist=exists infin=infty sub=subset sube=subseteq and=land or=lor
    lang=langle rang=rangle";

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
    let latex = latex.replace(r"\operatorname*", r"\operatorname");
    let mode = if formula.is_block { DisplayMode::Block } else { DisplayMode::Inline };
    // Unlike LaTeX, the editors allow line breaks outside an environment.
    rendered(latex.trim(), mode).or_else(|why| {
        rendered(&format!("\\begin{{gathered}}{latex}\n\\end{{gathered}}"), mode).map_err(|_| why)
    })
}

fn rendered(latex: &str, display_mode: DisplayMode) -> Result<String, String> {
    let (storage, latex) = (
        Storage::new(),
        format!("{MACROS}{}", String::from_iter(latex.split_inclusive(r"\\").map(standard))),
    );
    let events = Parser::new(&latex, &storage).collect::<Result<Vec<_>, _>>().map_err(|error| {
        error.to_string().lines().next().unwrap_or_default().replace("parsing error: ", "")
    })?;
    let (mut mathml, config) = (String::new(), RenderConfig { display_mode, ..Default::default() });
    push_mathml(&mut mathml, events.into_iter().map(Ok::<_, ParserError>), config)
        .map_err(|error| error.to_string())?;
    // In `n \log_2 n`, the library makes the space before the function the base of the subscript.
    for script in ["<msub>", "<msup>", "<msubsup>", "<munder>", "<mover>", "<munderover>"] {
        let space = r#"<mspace width="0.1667em" />"#;
        mathml = mathml.replace(&format!("{script}{space}<mi"), &format!("{space}{script}<mi"));
    }
    Ok(mathml)
}

/// Rewrites a row of a formula as the library reads it.
fn standard(row: &str) -> String {
    // To the editors, a bracket gives the height of a line break only if it follows at once.
    let is_text = row.starts_with(char::is_whitespace) && row.trim_start().starts_with('[');
    let mut parts = row.split('\\');
    let mut result =
        format!("{}{}", if is_text { "{}" } else { "" }, parts.next().unwrap_or_default());
    for part in parts {
        let rest = part.trim_start_matches(|c: char| c.is_ascii_alphabetic());
        let name = &part[..part.len() - rest.len()];
        let synonym =
            SYNONYMS.split_whitespace().find_map(|it| it.strip_prefix(name)?.strip_prefix('='));
        let is_defined = row.contains(r"\def") || row.contains("newcommand");
        result.extend(["\\", synonym.filter(|_| !is_defined).unwrap_or(name), rest]);
    }
    result
}

/// Protects the text between the tags from the Markdown parser, and closes empty elements as HTML does.
fn inline_html(mathml: &str) -> String {
    let (mut html, mut at) = (String::new(), 0);
    // The library does not escape operators, and escapes the blanks of `\ ` and `~` twice.
    let mathml = mathml
        .replace("&amp;nbsp;", "&nbsp;")
        .replace("><<", ">&lt;<")
        .replace("><\u{338}", ">&lt;\u{338}");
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
