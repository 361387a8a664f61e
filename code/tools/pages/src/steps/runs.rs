//! `{{#run NAME --seed 3}}` on a page: the picture of a run of an example or a scenario, as its code stands on disk.
//! For a program that draws none, such as an owner's Python or Cargo package, it is the output.

mod cargo;
pub mod dates;
pub(crate) mod environment;
mod grade;
pub mod interpreter;
mod limits;
mod output;
pub mod own;
pub mod program;
pub mod recorded;
mod suite;

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context as _, Error, Result};
use figures::drawing::escape;
use front::course::is_for_study;
use front::examples;
use front::project::Project;
use notes::dialects::visible;
use notes::document::{Directive, Document, Edits};
use notes::page::Page;
use notes::problem::Problem;
use snippets::Outcome;
use snippets::editable::Program;
use snippets::passes::{Key, Passes, Test};
use stamp::sha256;

use crate::cache::{Cache, kept};
use crate::index::exercises::{Run, Sources, Suites, Target};
use crate::index::originals;
use crate::index::sources::{self, derive};
use output::OwnFolders;
use own::{Ahead, OwnRun};
use program::Drawn;
use recorded::{Recordings, Unchanged};

/// Makes the pictures of a page live under `cargo book serve`.
const LOADER: &str = include_str!("runs/loader.js");

/// Starts a line of HTML. Markdown ends such a block with its line, so no blank line has to follow it.
const OPENING: &str = "<!-- run -->";

/// Starts the HTML that stands in the place of a run that cannot be drawn.
pub(super) const FAILED_RUN: &str = "<div class=\"run run-mistake\">";

kept!(Drawn { html, has_lab });

/// The source of the pictures of one build.
pub(crate) struct Runs<'a> {
    cache: &'a Cache<'a>,
    recordings: Recordings<'a>,
    has_new_dates: OnceCell<()>,
    ahead: Ahead,
}

impl<'a> Runs<'a> {
    pub(crate) fn new(cache: &'a Cache<'a>) -> Self {
        let recordings = Recordings::new(cache.project());
        Self { cache, recordings, has_new_dates: OnceCell::new(), ahead: Ahead::default() }
    }

    /// Does on all cores what it can of these runs, each of which comes with the name of its page.
    pub(super) fn run_ahead(&self, runs: &[(String, Run)]) {
        self.ahead.run(self.cache, runs);
    }

    /// Replaces each `{{#run}}` of a page by its picture, or by the reason why that cannot be drawn.
    pub(super) fn edits(&self, page: &Document) -> Edits {
        let (cache, project) = (self.cache, self.cache.project());
        let code = if is_for_study(page.below_src()) { Unchanged::Example } else { Unchanged::All };
        let draw = |id: &str, run: &str, input: Option<&Path>| {
            cache.depend_on(&[recorded::FILE, sources::FILE, originals::FILE]);
            if let Some(drawn) = self.recordings.find(id, run, code) {
                cache.depend_on(&self.recordings.sources(run, code)?);
                return Ok(drawn);
            }
            if cache.keeps_results() {
                // If the sources cannot be read, all of them count.
                let unused = derive::unused_by_run(project, run, examples::named_in(project, run));
                cache.depend_on_all_but("code", &unused.unwrap_or_default());
                cache.depend_on(&[".cargo"]);
                cache.depend_on_environment();
            }
            self.has_new_dates.get_or_init(|| dates::renew(project));
            cache.depend_on(input.map(|file| project.name_of(file)).as_slice());
            program::draw(project, id, run, input)
        };
        replaced(cache, &self.ahead, page, |id, run, input| {
            cache.get(id, &[page.name(), run], || draw(id, run, input))
        })
    }
}

/// Returns a problem for each `{{#run}}` on a page that names no program, example or scenario. Compiles nothing.
pub fn mistyped(project: &Project, page: &Document) -> Vec<Problem> {
    let page = &visible(page);
    let problem = |directive: Directive| {
        let error = match Run::of(project, page, &directive).map(|run| run.target) {
            Ok(Target::Program(..)) => return None,
            Ok(Target::Named(words)) => program::check_name(project, &words).err()?.to_string(),
            Err(mistake) => mistake,
        };
        Some(page.problem(directive.bytes.start, &error))
    };
    page.directives("run").into_iter().filter_map(problem).collect()
}

/// Checks that the runs on these pages can be drawn and that their `suites` pass, unless they have done so before.
/// Returns an outcome for each page.
pub fn check(project: &Project, pages: &[Page], suites: &Suites, passes: &Passes) -> Vec<Outcome> {
    let cache = Cache::none(project);
    let runs = Runs::new(&cache);
    let keys: Vec<_> = pages.iter().map(|page| key(project, page, suites, passes)).collect();
    let is_due = |key: &Option<Key>| key.as_ref().is_some_and(|key| key.remembered().is_none());
    let mut due = Vec::new();
    for (page, _) in pages.iter().zip(&keys).filter(|(_, key)| is_due(key)) {
        let shown = page.shown(project);
        let read =
            |directive| Some((page.name.clone(), Run::of(project, &shown, &directive).ok()?));
        due.extend(shown.directives("run").into_iter().filter_map(read));
    }
    runs.run_ahead(&due);
    let outcome_of = |(page, key): (&Page, Option<Key>)| {
        let Some(key) = key else { return Outcome::default() };
        if let Some(remembered) = key.remembered() {
            return Outcome { remembered, ..Outcome::default() };
        }
        let suites = suites.on(page.below_src());
        let page = super::with_seed(&page.shown(project), 1);
        let mut problems = runs.edits(&page).problems(&page);
        for run in suites {
            let failure = own_html(&cache, &runs.ahead, page.name(), run).err();
            problems.extend(failure.map(|error| page.problem(0, &public(project, &error))));
        }
        let passed = (page.directives("run").len() + suites.len()).saturating_sub(problems.len());
        passes.note(problems.is_empty().then_some((key, passed)));
        Outcome { passed, problems, ..Outcome::default() }
    };
    pages.iter().zip(keys).map(outcome_of).collect()
}

/// Returns the key under which a pass of all runs and suites of a page is remembered, if the page has any.
pub(crate) fn key(project: &Project, page: &Page, suites: &Suites, passes: &Passes) -> Option<Key> {
    let (shown, cache) = (page.shown(project), Cache::none(project));
    let (mut text, mut examples) = (String::new(), Vec::new());
    let mut runs = suites.on(page.below_src()).to_vec();
    for directive in shown.directives("run") {
        text += &format!("{:?}\n", directive.words);
        let Ok(run) = Run::of(project, &shown, &directive) else { return Some(Key::default()) };
        runs.push(run);
    }
    for run in &runs {
        let input = run.input.as_deref();
        let identity = match &run.target {
            Target::Program(..) => {
                OwnRun::of(&page.name, run)?.identity(project, &Sources::new(&cache).of_run(run))
            }
            Target::Named(words) => {
                examples.extend(
                    examples::named_in(project, words).map(|(_, file)| project.name_of(&file)),
                );
                format!("{:?}", input.map(shell::read_text))
            }
        };
        // Hashed, because a key's text is searched for Rust that reads files.
        text += &sha256(identity, 16);
    }
    if text.is_empty() {
        return None;
    }
    // A module with a `#[path]` may be anywhere, so it counts only if it is found.
    let has_path = |main: &&String| {
        shell::read_text(project.root().join(main)).is_ok_and(|text| text.contains("#[path"))
    };
    let read = |main: &String| {
        Program::read(project, main, None, &|_| ()).ok().filter(Program::has_all_modules)
    };
    let programs: Option<Vec<_>> = examples.iter().filter(has_path).map(read).collect();
    let modules =
        programs.iter().flatten().flat_map(|program| &program.files).map(|file| &file.path);
    let files = examples.iter().chain(modules).map(String::as_str).collect();
    let test = Test { page: &page.name, text: &text, files };
    Some(if programs.is_some() { passes.key_with_modules(&test) } else { passes.key(&test) })
}

/// Like [`Runs::edits`], with the function that draws a picture from its id, the words of its directive and its input.
fn replaced(
    cache: &Cache<'_>,
    ahead: &Ahead,
    page: &Document,
    mut draw: impl FnMut(&str, &str, Option<&Path>) -> Result<Drawn>,
) -> Edits {
    let (mut edits, mut ids) = (Edits::default(), BTreeSet::new());
    for directive in page.directives("run") {
        let run = Run::of(cache.project(), page, &directive);
        let Directive { bytes, words } = directive;
        let html = match &run {
            Ok(run @ Run { target: Target::Program(..), .. }) => {
                own_html(cache, ahead, page.name(), run)
            }
            Ok(Run { target: Target::Named(named), input, .. }) => {
                let id = id_of(page.below_src(), &words.unwrap_or_default(), &mut ids);
                draw(&id, named, input.as_deref()).map(|drawn| picture(&id, named, &drawn))
            }
            Err(mistake) => {
                // The missing file may be there at the next save.
                cache.keep_nothing();
                Err(Error::msg(mistake.clone()))
            }
        };
        let html = html.unwrap_or_else(|error| {
            let what = public(cache.project(), &error);
            edits.warn(bytes.start, &what);
            complaint(&page.problem(bytes.start, &what))
        });
        edits.replace(bytes, [OPENING, &html].concat());
    }
    if !ids.is_empty() {
        edits.append(&format!("\n\n<script>\n{LOADER}</script>\n"));
    }
    edits
}

/// Returns the HTML of a run that names its program by a path, on the page with this name.
fn own_html(cache: &Cache<'_>, ahead: &Ahead, page: &str, run: &Run) -> Result<String> {
    // `LastRun` decides whether the program runs again, because only it knows which files the
    // program writes itself.
    cache.keep_nothing();
    let own = OwnRun::of(page, run).context("name a program by its path")?;
    ahead.take(&own).unwrap_or_else(|| own.html(cache, &Sources::new(cache).of_run(run)))
}

/// Returns the text of an error without the folders of the owner's computer.
fn public(project: &Project, error: &Error) -> String {
    OwnFolders::of(project, project.root()).removed_from(&format!("{error:#}"))
}

/// Returns the end of a command that gets this file as its input.
fn redirection(input: Option<&Path>) -> String {
    input.and_then(Path::file_name).map_or_default(|name| format!(" < {}", name.display()))
}

/// Returns an id that is unique in the notebook, and stays when other runs are added to the page.
fn id_of(page: &str, run: &str, used: &mut BTreeSet<String>) -> String {
    // Saved addresses of this page's lab have the id from the page that it was released on.
    let page = page.replace("manual/showing.md", "write.md");
    let id = |n: usize| format!("run-{}", sha256(format!("{page} {run} {n}"), 10));
    (0..).map(id).find(|id| used.insert(id.clone())).unwrap_or_default()
}

/// Returns the HTML of a picture in one line, so that it also fits into a list or a quotation.
fn picture(id: &str, run: &str, drawn: &Drawn) -> String {
    let figure = drawn.html.replace('\n', " ");
    if !drawn.has_lab {
        return figure;
    }
    format!("<div class=\"run\" id=\"{id}\" data-program=\"{}\">{figure}</div>", escape(run))
}

/// Returns the HTML of a problem in one line. All lines but the first are a program's output.
fn complaint(problem: &Problem) -> String {
    let text = problem.to_string();
    let (first, output) = text.split_once('\n').unwrap_or((&text, ""));
    let output = output.lines().map(escape).collect::<Vec<_>>().join("&#10;");
    let output =
        if output.is_empty() { output } else { format!("<pre tabindex=\"0\">{output}</pre>") };
    format!("{FAILED_RUN}<p><strong>{}</strong></p>{output}</div>", escape(first))
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::document::parser;
    use notes::fixture::Fixture;

    #[test]
    fn the_lab_of_the_manual_keeps_its_released_id() {
        let run = "chandy_lamport --seed 3 --faults delay=10ms --search";
        assert_eq!(id_of("manual/showing.md", run, &mut BTreeSet::new()), "run-dcf1352061");
    }

    /// Renders a page whose runs are drawn as their words, and fail if those contain `bad`.
    fn rendered(source: &str) -> (String, Vec<Problem>) {
        let fixture = Fixture::new(&[("src/a.md", source)]);
        let draw = |id: &str, run: &str, _: Option<&Path>| {
            if run.contains("bad") {
                Err(Error::msg("it does not compile\nerror: <b>\n\n*here*"))
            } else {
                Ok(Drawn { html: format!("<svg id=\"{id}-s\">\n</svg>\n"), has_lab: true })
            }
        };
        let page = fixture.pages()[0].with_includes(fixture.project());
        let (edits, mut html) = (
            replaced(&Cache::none(fixture.project()), &Ahead::default(), &page, draw),
            String::new(),
        );
        pulldown_cmark::html::push_html(&mut html, parser(page.edited(&edits).text()));
        (html, edits.problems(&page))
    }

    #[test]
    fn a_picture_takes_the_place_of_its_line_and_the_markdown_goes_on() {
        let (html, problems) = rendered("a\n{{#run x}}\n*b*\n\n> - {{#run x}}\n>   *c*\n");
        assert_eq!(problems, []);
        assert!(html.contains("<em>b</em>") && html.contains("<em>c</em>"), "{html}");
        let ids: BTreeSet<_> = notes::html::attributes(&html, &["id"]).into_iter().collect();
        assert_eq!(ids.len(), 4, "equal runs have different ids: {html}");
        assert!(html.split("<li>").nth(1).unwrap().contains("<svg"), "{html}");
    }

    #[test]
    fn an_error_stands_in_the_place_of_the_picture_as_text() {
        let (html, problems) = rendered("# A\n\n{{#run bad}}\n");
        assert!(html.contains("src/a.md:3: it does not compile"), "{html}");
        assert!(html.contains("error: &lt;b&gt;&#10;&#10;*here*</pre>"), "{html}");
        assert_eq!(problems.iter().map(|it| it.line).collect::<Vec<_>>(), [Some(3)]);
        assert!(rendered("{{#run}}").0.contains("name an example"));
    }

    #[test]
    fn code_comments_and_escaped_directives_stay_as_they_are() {
        let page = "`{{#run bad}}`\n\n```\n{{#run bad}}\n```\n\n<!--\n{{#run bad}}\n-->\n\n\\{{#run bad 2}}\n";
        let (html, problems) = rendered(page);
        assert_eq!((html.matches("{{#run bad").count(), problems), (4, vec![]), "{html}");
    }
}
