//! The steps from the model of a page to the text that mdBook renders. `Steps::edits` lists them.

mod age;
mod answers;
pub mod buttons;
mod dedent;
pub mod diagrams;
mod dropped;
pub mod edited_labs;
mod editions;
mod editors;
mod folder_links;
pub mod forms;
pub mod page_judge;
mod pairs;
pub mod python;
mod riddles;
pub mod runs;
pub(crate) mod slides;
pub mod tables;
mod top;
mod why;

use std::collections::BTreeMap;

use anyhow::{Error, Result, bail};
use front::course::{absent_pages, is_of_the_course, pages_of_the_course};
use front::project::Project;
use notes::document::{Document, Edits};
use notes::include::warn;
use notes::problem::Problem;
use serde_json::json;
use snippets::editable::guest::Guests;
use snippets::run_buttons::Buttons;

use crate::cache::kept;
use crate::index::exercises::Placed;
use crate::index::outline::Outline;
use crate::index::public::site::Used;
use crate::index::public::uses;
use crate::index::sources::SourceMap;
use crate::index::withheld::Withheld;
use crate::index::zoo::Zoo;
use crate::paths::GLOSSARY;
use crate::read::dialects::{self, Macros};
use crate::read::solutions;
use forms::Forms;
use runs::Runs;
pub(crate) use top::Top;

/// The files that the pages load, by their paths in the site's folder `bundles`.
pub(crate) type Files = BTreeMap<String, Vec<u8>>;

/// A finished page.
struct Prepared {
    /// Its text as a string of JSON, because escaping it anew would take longer than all else that a save needs.
    json: String,
    warnings: Vec<Problem>,
    files: Vec<(String, String)>,
    used: Used,
    /// The kinds of directive that have failed on it, such as `a {{#run}}`.
    failed: Vec<String>,
}

kept!(Prepared { json, warnings, files, used, failed });

/// The files that some finished pages need.
#[derive(Default)]
pub(crate) struct Needed {
    /// Those that the steps have made.
    pub(crate) made: Files,
    /// Those that are below `src/`.
    pub(crate) used: Used,
    /// The runs and includes for which the pages show an error: `a {{#run}} of src/a.md`.
    pub(crate) failures: Vec<String>,
}

/// Adds the compiled graders that the pages load to their files.
pub(crate) fn add_modules(project: &Project, files: &mut Files) -> Result<()> {
    python::add_module(project, files)?;
    page_judge::add_module(project, files)
}

/// The steps of one build, with what they share.
pub(crate) struct Steps<'a> {
    outline: &'a Outline<'a>,
    zoo: &'a Zoo,
    withheld: &'a Withheld,
    seed: u64,
    /// What all pages depend on.
    settings: String,
    runs: Runs<'a>,
    buttons: Buttons<'a>,
    guests: Guests<'a>,
    /// The address of the compiler, unless it is the Rust Playground.
    playground: Option<&'a str>,
    map: SourceMap,
    edited: age::Edited,
    /// Whether the site has all pages of the course, and all others that SUMMARY.md lists.
    is_complete: bool,
}

impl<'a> Steps<'a> {
    /// Asks each step for its edits. All see the same page, so none sees the text that another has made. Their order
    /// counts only where two add text at one place.
    fn edits(&self, page: &Document, top: &Top<'_>) -> Result<Vec<Edits>> {
        let (outline, cache, path) = (self.outline, self.outline.cache(), page.below_src());
        Ok(vec![
            top::edits(page, top),
            slides::edits(page),
            age::edits(page, &self.edited, &self.map, cache),
            self.all_drawn(page, diagrams::edits(page, &|html| self.translated(page, html)))?,
            why::edits(page, &self.zoo.changes),
            pairs::edits(page, cache.project().root(), &|file| self.edited.has(file))?,
            edited_labs::edits(page, &self.map, cache),
            riddles::edits(page, self.zoo, cache).map_err(Error::msg)?,
            without_tests(page),
            folder_links::edits(page, &outline.reader.vault)?,
            dedent::edits(page),
            forms::edits(page, &Forms::of(outline, path)),
            self.all_drawn(page, self.runs.edits(page))?,
            editions::edits(page),
            answers::edits(page, &answers::of_page(outline, path)),
            python::edits(page, cache)?,
            tables::edits(page, &tables::of_page(outline, path)),
            tables::without_secret_terms(page, self.withheld.places()),
            editors::edits(
                page,
                (&self.guests, &self.buttons),
                cache,
                !outline.reader.shows_solutions,
            )?,
            buttons::edits(page, &self.buttons, self.playground, cache)?,
        ])
    }

    /// Returns all that the steps of a page take from other pages. If it changes, the page is prepared again.
    fn taken_from_others(&self, path: &str) -> String {
        let places: Vec<_> = self.zoo.riddles(path).map(|it| self.zoo.place_of(it)).collect();
        let secret = (path == GLOSSARY).then(|| self.withheld.places());
        let answers = answers::of_page(self.outline, path);
        format!(
            "{answers:?} {:?}",
            (Forms::of(self.outline, path), tables::of_page(self.outline, path), places, secret)
        )
    }

    pub(crate) fn new(
        outline: &'a Outline<'a>,
        zoo: &'a Zoo,
        withheld: &'a Withheld,
        seed: u64,
        playground: Option<&'a str>,
    ) -> Self {
        let cache = outline.cache();
        let mutants: String = zoo.variants().flat_map(|(name, _)| [name, " "]).collect();
        let map = SourceMap::read(cache.project());
        let edited = age::Edited::read(cache, &map);
        let prints = outline.reader.vault.has_print_page;
        let private = cache.project().left_out() | &absent_pages(cache.project());
        let is_complete = prints
            && private.is_empty()
            && pages_of_the_course().all(|page| outline.pages.contains_key(&page));
        let buttons = Buttons::new(cache.project()).withholding(withheld.rust(cache.project()));
        let (mermaid, secrets) = (outline.reader.vault.draws_mermaid, buttons.secrets_hash());
        let settings = format!(
            "{seed} {mermaid} {mutants} {:?} {secrets} {prints} {is_complete} {private:?} {playground:?}",
            edited.engine
        );
        let (runs, guests) = (Runs::new(cache), Guests::new(cache.project()));
        Self {
            outline,
            zoo,
            withheld,
            seed,
            settings,
            runs,
            buttons,
            guests,
            playground,
            map,
            edited,
            is_complete,
        }
    }

    /// Runs the programs of the pages that are wanted on all cores, as far as that is safe.
    pub(crate) fn run_ahead(&self, is_wanted: impl Fn(&str) -> bool) {
        let wanted = Placed::all(self.outline).filter(|placed| is_wanted(&placed.page));
        let runs: Vec<_> =
            wanted.map(|placed| (format!("src/{}", placed.page), placed.run)).collect();
        self.runs.run_ahead(&runs);
    }

    /// Prepares the page with this path below `src/`, and returns it as JSON with its warnings. Adds the
    /// files that it loads to those that are `needed`. Only other preprocessors give it a `content`.
    pub(crate) fn page(
        &self,
        path: &str,
        content: Option<&str>,
        top: &Top<'_>,
        needed: &mut Needed,
    ) -> Result<(String, Vec<Problem>)> {
        let from_others = self.taken_from_others(path);
        let arguments = [&*format!("{content:?} {top:?}"), &self.settings, &from_others];
        let page = self
            .outline
            .cache()
            .get(&format!("page {path}"), &arguments, || self.prepare(path, content, top))?;
        needed.made.extend(page.files.into_iter().map(|(name, text)| (name, text.into_bytes())));
        needed.used.add(page.used);
        needed.failures.extend(page.failed.iter().map(|kind| format!("{kind} of src/{path}")));
        let of_outline = self.outline.pages.get(path).into_iter().flat_map(|facts| &facts.warnings);
        Ok((page.json, of_outline.cloned().chain(page.warnings).collect()))
    }

    fn prepare(&self, path: &str, content: Option<&str>, top: &Top<'_>) -> Result<Prepared> {
        let (page, mut warnings) = self.outline.reader.shown(path, content)?;
        let (page, mut all) = (with_seed(&page, self.seed), Edits::default());
        let broken_includes = self.broken_includes(path)?;
        all.add(top::errors(&broken_includes));
        for edits in self.edits(&page, top)? {
            all.add(edits);
        }
        warnings.extend(all.problems(&page));
        let mut finished = page.edited(&all);
        let vault = &self.outline.reader.vault;
        let links_to_a_draft = || {
            !is_of_the_course(page.name())
                && page.links().iter().any(|it| vault.is_dropped(path, &it.target))
        };
        if !self.is_complete || links_to_a_draft() {
            finished = finished.edited(&dropped::edits(&finished, vault));
        }
        if !self.outline.reader.shows_solutions {
            solutions::refuse_any(&finished)?;
        }
        let (used, lacking) = uses::of_finished(&self.outline.reader, &page, &finished)?;
        warnings.extend(lacking);
        let mut failed = Vec::new();
        failed.extend(finished.text().contains(runs::FAILED_RUN).then(|| "a {{#run}}".into()));
        failed.extend((!broken_includes.is_empty()).then(|| "an include".into()));
        let json = json!(finished.text()).to_string();
        Ok(Prepared { json, warnings, files: all.files, used, failed })
    }

    fn broken_includes(&self, path: &str) -> Result<Vec<Problem>> {
        // A page that another preprocessor has added has no file.
        if !self.outline.pages.contains_key(path) {
            return Ok(Vec::new());
        }
        Ok(self.outline.reader.page(path)?.broken_includes.clone())
    }

    /// Translates the author's dialect in a text that a step has made.
    fn translated(&self, page: &Document, text: &str) -> String {
        let macros = self.outline.prose(page.below_src()).map_or_default(|it| Macros::of(&it));
        dialects::part(&self.outline.reader.vault, page, text, &macros).text().to_owned()
    }

    /// Stops a build with hidden solutions at pictures that cannot be drawn, because the message in a picture's place may
    /// quote the code of a solution.
    fn all_drawn(&self, page: &Document, pictures: Edits) -> Result<Edits> {
        let problems = pictures.problems(page);
        if !self.outline.reader.shows_solutions && !problems.is_empty() {
            warn(&problems);
            bail!(
                "a picture cannot be drawn, so no copy with hidden solutions is built: see above"
            );
        }
        Ok(pictures)
    }
}

/// Fills in `{{seed}}`. It may stand in code and in directives, so this comes before the steps.
fn with_seed(page: &Document, seed: u64) -> Document {
    let mut edits = Edits::default();
    for (at, mark) in page.text().match_indices("{{seed}}") {
        edits.replace(at..at + mark.len(), seed.to_string());
    }
    page.edited(&edits)
}

fn without_tests(page: &Document) -> Edits {
    let mut edits = Edits::default();
    page.page_tests().into_iter().for_each(|test| edits.replace(test, ""));
    edits
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;

    #[test]
    fn a_missing_file_or_anchor_is_a_failure_that_the_page_shows() {
        let zoo = Zoo::read(&Project::find().unwrap()).unwrap();
        let withheld = Withheld::default();
        for (text, error) in [
            ("{{#include gone.rs}}", Some("cannot include")),
            ("```rust,ignore\n{{#include a.rs:gone}}\n```", Some("there is no anchor")),
            ("{{#include a.rs}}\n\nFor $x_{1}$, write `{{#include gone.rs}}`.", None),
        ] {
            let fixture = Fixture::new(&[("src/a.md", text), ("src/a.rs", "code")]);
            let outline = Outline::read(fixture.project(), true).unwrap();
            let mut needed = Needed::default();
            let steps = Steps::new(&outline, &zoo, &withheld, 1, None);
            let (page, _) = steps.page("a.md", None, &Top::default(), &mut needed).unwrap();
            assert_eq!(needed.failures, error.map(|_| "an include of src/a.md").as_slice());
            assert!(error.is_none_or(|error| page.contains(error)), "{page}");
        }
    }

    #[test]
    fn readers_see_the_seed_and_nothing_of_a_test() {
        let page =
            with_seed(&Document::of("Seed {{seed}}.\n\n<div class=\"page-test\">a</div>"), 7);
        assert_eq!(page.edited(&without_tests(&page)).text(), "Seed 7.\n\n");
    }
}
