//! All that the rest of the notebook needs to know about a page. While a page is unchanged, it is not read again.

use anyhow::Result;
use front::course::Stated;
use notes::dialects::property;
use notes::document::Document;
use notes::problem::Problem;

use super::exercises::Mentions;
use super::glossary::{self, Term};
use super::opening::Opening;
use super::public::doubts;
use super::questions::OnPage;
use super::withheld::Withheld;
use super::zoo::Listing;
use crate::cache::kept;
use crate::read::{Reader, Reading, generated};

/// The facts of a page as it is published: with or without its solutions.
pub(crate) struct Facts {
    /// Its broken includes, the questions that cannot be read, and callouts that may be hidden by mistake.
    pub(crate) warnings: Vec<Problem>,
    /// The mistakes that leave in doubt what of it is private.
    pub(crate) doubts: Vec<Problem>,
    /// The Markdown files that it includes and shows, each with the line that does so.
    pub(crate) parts: Vec<(String, usize)>,
    pub(crate) stated: Stated,
    /// The title in its front matter.
    pub(crate) title: Option<String>,
    pub(crate) opening: Opening,
    pub(crate) terms: Vec<Term>,
    pub(crate) questions: OnPage,
    /// The name of its first live lab.
    pub(crate) lab: Option<String>,
    pub(crate) listings: Vec<Listing>,
    /// The names of its generated tables.
    pub(crate) tables: Vec<String>,
    pub(crate) withheld: Withheld,
    pub(crate) mentions: Mentions,
}

kept!(Facts {
    warnings,
    doubts,
    parts,
    stated,
    title,
    opening,
    terms,
    questions,
    lab,
    listings,
    tables,
    withheld,
    mentions
});

impl Facts {
    /// Reads the facts of the page with this path below `src/`.
    pub(super) fn read(reader: &Reader<'_>, path: &str) -> Result<Self> {
        let Reading { whole, hidden, published, prose, .. } = &*reader.page(path)?;
        let (questions, mut warnings) = OnPage::read(published);
        let mut withheld = Withheld::default();
        if let Some(solutions) = hidden {
            withheld = Withheld::of(&reader.vault, solutions)?;
            // A question is not wrong because its answer is hidden.
            warnings = [OnPage::read(&solutions.written).1, solutions.guessed()].concat();
        }
        warnings.extend(whole.includes().into_iter().flat_map(|it| it.problems.clone()));
        warnings.extend(doubts::surprises(whole));
        warnings.extend(doubts::of_comments(&reader.vault, whole)?);
        Ok(Self {
            warnings,
            doubts: doubts::of_page(reader.vault.cache.project(), whole),
            parts: doubts::parts(whole),
            stated: Stated::on(path, prose.text()),
            title: property(whole.text(), "title").into_iter().next(),
            opening: Opening::of(prose),
            terms: glossary::terms_in(prose),
            questions,
            lab: figures(prose).into_iter().map(|it| it.1).find(|name| name.starts_with("lab-")),
            listings: Listing::all_in(published),
            tables: generated::blocks(published).iter().map(|it| it.name.to_owned()).collect(),
            withheld,
            mentions: Mentions::on(published),
        })
    }
}

/// Returns the offset and the name of each figure or lab that a page includes from the golden files.
pub(crate) fn figures(prose: &Document) -> Vec<(usize, String)> {
    let name =
        |path: String| Some(path.split_once("tests/golden/")?.1.strip_suffix(".html")?.to_owned());
    let includes = prose.directives("include").into_iter();
    includes.filter_map(|it| Some((it.bytes.start, name(it.words.ok()?)?))).collect()
}
