//! Other people's preprocessors.
//!
//! Those that mdBook runs after this one get the pages from it. Those that it runs earlier have only
//! seen the empty book of the stage. So they run again here, on the public pages, in mdBook's order.

use std::collections::BTreeSet;
use std::io::{ErrorKind, Write as _};
use std::process::{Command, Stdio};
use std::thread;

use anyhow::{Context as _, Result, ensure};
use front::project::Project;
use notes::page::Page;
use serde_json::{Value, json};

use super::book::{each_chapter, page_of};

/// The name of this preprocessor in book.toml.
const OURS: &str = "notebook";
/// mdBook's own preprocessor that expands includes.
const LINKS: &str = "links";
/// mdBook's own preprocessor that renames README.md, as [`super::book::load`] has done already.
const INDEX: &str = "index";

/// Runs the earlier preprocessors on the `book`, and returns whether there are any. Only then do its
/// chapters get their texts.
pub(super) fn run_earlier(project: &Project, context: &Value, book: &mut Value) -> Result<bool> {
    let tables = &context["config"]["preprocessor"];
    let names = earlier(tables);
    if names.iter().all(|name| [INDEX, LINKS].contains(name)) {
        return Ok(false);
    }
    change_texts(book, |page, _| Ok(Page::read(project, &project.src().join(page))?.text))?;
    // They may read files beside the pages.
    let mut context = context.clone();
    context["config"]["book"]["src"] = json!("src");
    for name in names.into_iter().filter(|name| *name != INDEX) {
        if name == LINKS {
            change_texts(book, |page, text| {
                let (name, path) = (format!("src/{page}"), project.src().join(page));
                Ok(Page { name, path, text: text.into() }.with_includes(project).text().into())
            })?;
        } else {
            run(project, name, &context, book)
                .with_context(|| format!("the preprocessor `{name}` has failed"))?;
        }
    }
    Ok(true)
}

/// Returns the preprocessors before ours. mdBook runs them in rounds: each round has all that wait for
/// no other, in the order of their names.
fn earlier(tables: &Value) -> Vec<&str> {
    let configured = tables.as_object().into_iter().flat_map(|all| all.keys());
    let mut waiting: BTreeSet<_> = configured.map(String::as_str).chain([INDEX, LINKS]).collect();
    waiting.remove(super::titles::NAME);
    let says = |name: &str, key: &str, other: &str| {
        tables[name][key].as_array().is_some_and(|names| names.contains(&json!(other)))
    };
    let mut order = Vec::new();
    // mdBook has refused a cycle, so no round is empty before the last.
    for _ in 0..waiting.len() {
        let is_due = |name: &&str| {
            !waiting.iter().any(|other| says(name, "after", other) || says(other, "before", name))
        };
        order.extend(waiting.iter().copied().filter(is_due).collect::<Vec<_>>());
        waiting.retain(|name| !order.contains(name));
    }
    order.into_iter().take_while(|name| *name != OURS).collect()
}

fn change_texts(book: &mut Value, new: impl Fn(&str, &str) -> Result<String>) -> Result<()> {
    each_chapter(&mut book["items"], &mut |chapter| {
        let text = new(&page_of(chapter), chapter["content"].as_str().unwrap_or_default())?;
        chapter["content"] = json!(text);
        Ok(())
    })
}

/// Runs one preprocessor by mdBook's protocol, if it is meant for this renderer.
fn run(project: &Project, name: &str, context: &Value, book: &mut Value) -> Result<()> {
    let (table, renderer) = (&context["config"]["preprocessor"][name], &context["renderer"]);
    let is_supported = match table["renderers"].as_array() {
        Some(renderers) => renderers.contains(renderer),
        None => {
            let mut question = command(project, name, table)?;
            question.args(["supports", renderer.as_str().unwrap_or_default()]);
            question.stdin(Stdio::null()).output().is_ok_and(|answer| answer.status.success())
        }
    };
    if !is_supported {
        return Ok(());
    }
    let started =
        command(project, name, table)?.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
    let mut child = match started {
        // mdBook has warned of that already.
        Err(error) if error.kind() == ErrorKind::NotFound && table["optional"] == true => {
            return Ok(());
        }
        started => started?,
    };
    let (mut input, sent) = (child.stdin.take().context("no input")?, json!([context, book]));
    // It may begin to answer before it has read everything.
    thread::spawn(move || input.write_all(sent.to_string().as_bytes()));
    let output = child.wait_with_output()?;
    ensure!(output.status.success(), "it ended with {}", output.status);
    *book = serde_json::from_slice(&output.stdout).context("its answer is no book")?;
    Ok(())
}

fn command(project: &Project, name: &str, table: &Value) -> Result<Command> {
    let line = table["command"].as_str().map_or_else(|| format!("mdbook-{name}"), String::from);
    let words = shlex::split(&line).unwrap_or_default();
    let (program, arguments) = words.split_first().context("its command cannot be read")?;
    // A bare name is looked up on the PATH.
    let is_path = program.contains(['/', '\\']);
    let mut command =
        Command::new(if is_path { project.root().join(program) } else { program.into() });
    command.args(arguments).current_dir(project.root());
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_earlier_preprocessors_are_those_of_mdbook_s_order() {
        let tables = json!({
            "notebook": { "after": ["links"] },
            "admonish": {},
            "toc": {},
            "katex": { "after": ["links"] },
            "quiz": { "after": ["links"] },
            "z": { "before": ["katex", "gone"] },
            "a": { "after": ["notebook"] },
        });
        assert_eq!(earlier(&tables), ["admonish", "index", "links", "toc", "z", "katex"]);
    }
}
