//! The lines that solutions include from files. Such a line is not public merely because its file is also a page or a
//! download, or because a listing has it among its hidden lines. These places are known, so short lines are found, too.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use front::course::is_of_the_course;
use front::project::{Project, clean};
use notes::problem::Problem;

use super::letters::letters;
use super::secrets::take;
use crate::tree::{Node, parse, text_of};

/// The least number of bytes in a line to search for.
const SHORTEST: usize = 8;
/// The depth of nested includes at which mdBook gives up.
const DEEPEST: usize = 10;

/// The ways of including a file that put more into a page than its author may expect.
#[derive(PartialEq)]
enum Form {
    Plain,
    /// The lines that are not selected become hidden lines.
    Rustdoc,
    /// Only the first line is sure to stay in the quotation.
    Quoted,
}

/// A page's use of a file.
struct Include {
    /// The page's path in the site.
    page: String,
    form: Form,
    /// The selected lines that a reader sees in the page's solutions, and those seen outside them.
    secret: Vec<String>,
    public: Vec<String>,
}

/// The includes of all pages, by the names of their files.
#[derive(Default)]
pub(super) struct Included(BTreeMap<String, Vec<Include>>);

impl Included {
    /// Adds the includes of the page with this path in the site.
    pub(super) fn add(&mut self, project: &Project, page: &str, public: &[Node], secret: &[Node]) {
        let source = project.src().join(page).with_extension("md");
        let source = if source.exists() { source } else { source.with_file_name("README.md") };
        let (public, secret) = (visible(public), visible(secret));
        let text = shell::read_text(&source).unwrap_or_default();
        for (file, form, selected) in includes(&source, &text, 0) {
            let file = project.name_of(&file);
            // The course's own pages are public, and the pictures among the golden files are long.
            if is_of_the_course(&file) || (file.starts_with("code/") && file.ends_with(".html")) {
                continue;
            }
            // The addresses, tags and formulas of Markdown are not shown as they are written.
            let is_markdown = file.ends_with(".md");
            let lines = selected.split(|c| c == '\n' || (is_markdown && "()<>$".contains(c)));
            let lines: Vec<_> = lines.map(letters).filter(|it| it.len() >= SHORTEST).collect();
            let seen = |text: &str| {
                lines.iter().filter(|it| text.contains(*it)).cloned().collect::<Vec<_>>()
            };
            let (page, mut secret, mut public) = (page.to_owned(), seen(&secret), seen(&public));
            if form == Form::Quoted && secret.iter().any(|it| !public.contains(it)) {
                let spilled: Vec<_> = public.extract_if(.., |it| !secret.contains(it)).collect();
                secret.extend(spilled);
            }
            self.0.entry(file).or_default().push(Include { page, form, secret, public });
        }
    }

    /// Returns whether solutions show more of a file than the other text does.
    pub(super) fn is_solution(&self, file: &str) -> bool {
        let includes = self.0.get(file).into_iter().flatten();
        includes.clone().map(|it| it.secret.len()).sum::<usize>()
            > includes.map(|it| it.public.len()).sum()
    }

    /// Returns the letters of the lines of Rust files that pages include outside their solutions.
    pub(super) fn public_lines(&self) -> String {
        let includes = self.0.iter().filter(|(file, _)| file.ends_with(".rs")).flat_map(|it| it.1);
        includes.flat_map(|it| &it.public).map(String::as_str).collect()
    }

    /// Returns a problem for each included file whose secret lines are in this file of the site.
    pub(super) fn leaks(&self, name: &str, text: &str) -> Vec<Problem> {
        let leak = |(file, includes): (&String, &Vec<Include>)| {
            let copy = file.strip_prefix("src/").unwrap_or_default();
            let has = |form| includes.iter().any(|it| it.form == form && it.page == name);
            let published = letters(&if copy == name {
                text.to_owned()
            } else if has(Form::Quoted)
                || copy.replace("README.md", "index.md").replace(".md", ".html") == name
            {
                text_of(&take(&mut parse(text), &|it| it.name == "main"))
            } else if has(Form::Rustdoc) {
                text_of(&take(&mut parse(text), &|it| it.has_class("boring")))
            } else {
                return None;
            });
            let is_public = |line| includes.iter().any(|it| it.public.contains(line));
            let what = format!("{name} publishes lines of this file that only a solution shows");
            let mut secret = includes.iter().flat_map(|it| &it.secret);
            secret
                .any(|it| published.contains(it) && !is_public(it))
                .then(|| Problem::new(file, what))
        };
        self.0.iter().filter_map(leak).collect()
    }
}

/// Returns the letters of a part of a page, without the hidden lines of its listings.
fn visible(nodes: &[Node]) -> String {
    let mut nodes = nodes.to_vec();
    take(&mut nodes, &|it| it.has_class("boring"));
    letters(&text_of(&nodes))
}

/// Returns the file of each include at any depth, its form, and the text that it selects.
fn includes(source: &Path, text: &str, depth: usize) -> Vec<(PathBuf, Form, String)> {
    let mut found = Vec::new();
    for (at, _) in text.match_indices("{{") {
        let Some((directive, _)) = text[at + 2..].split_once("}}") else { continue };
        let [form, target, ..] = directive.split_whitespace().collect::<Vec<_>>()[..] else {
            continue;
        };
        let (file, part) = match directive.split('"').collect::<Vec<_>>()[..] {
            [_, quoted, rest] => (quoted, rest.trim().trim_start_matches(':')),
            _ => target.split_once(':').unwrap_or((target, "")),
        };
        let file = clean(&source.with_file_name(file));
        if let Ok(whole) = shell::read_text(&file)
            && depth < DEEPEST
        {
            let selected = selected(&whole, part);
            found.extend(includes(&file, &selected, depth + 1));
            let before = text[..at].rsplit('\n').next().unwrap_or_default();
            let form = match form {
                _ if before.trim_start().starts_with('>') => Form::Quoted,
                "#rustdoc_include" => Form::Rustdoc,
                _ => Form::Plain,
            };
            found.push((file, form, selected));
        }
    }
    found
}

/// Returns the lines of an anchor, or of a range such as `2:5`.
fn selected(text: &str, part: &str) -> String {
    let lines = text.split_inclusive('\n');
    let (first, last) = part.split_once(':').unwrap_or((part, part));
    if first.bytes().all(|c| c.is_ascii_digit()) {
        let before = first.parse().unwrap_or(1_usize).saturating_sub(1);
        return lines.take(last.parse().unwrap_or(usize::MAX)).skip(before).collect();
    }
    let is_mark = |line: &str| {
        line.contains("ANCHOR") && line.trim().split([' ', ':']).any(|word| word == first)
    };
    lines.skip_while(|it| !is_mark(it)).skip(1).take_while(|it| !is_mark(it)).collect()
}
