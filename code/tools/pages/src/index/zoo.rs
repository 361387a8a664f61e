//! The mutants of the bug zoo, and the pages that show the lines that they change.

pub mod change;
pub(crate) mod pictures;

/// The tables are plain data: the package `zoo` itself would take a minute to compile.
#[path = "../../../../zoo/src/mutants/mod.rs"]
#[allow(
    dead_code,
    unreachable_pub,
    rustdoc::broken_intra_doc_links,
    reason = "the zoo needs all of it"
)]
pub(crate) mod mutants;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use anyhow::{Context as _, Result};
use front::course::{ZOO, is_of_the_course};
use front::project::Project;
use notes::document::{Document, Fence};

use super::withheld::Withheld;
use crate::cache::kept;
use change::{Patch, Source};
pub use mutants::Mutant;
use mutants::TOPICS;

/// Returns all mutants, also those that no page shows.
pub fn all_mutants() -> impl Iterator<Item = &'static Mutant> {
    let lists = [TOPICS, mutants::HARMLESS, mutants::UNSEEN, mutants::Topic::UNMET];
    lists.into_iter().flatten().flat_map(|topic| topic.mutants)
}

/// The lines of one algorithm in a block of code that is only for reading.
#[derive(Clone)]
pub struct Listing {
    /// The file below `code/src/algorithms`.
    module: String,
    /// The number of each line in that file, and its index in the block. Those with only punctuation are left out.
    lines: Vec<(usize, usize)>,
}

kept!(Listing { module, lines });

impl Listing {
    /// Returns the listings of a page whose includes are expanded.
    pub fn all_in(page: &Document) -> Vec<Self> {
        page.fences().iter().flat_map(|fence| Self::in_block(page, fence)).collect()
    }

    pub(crate) fn in_block(page: &Document, fence: &Fence) -> Vec<Self> {
        let mut modules: BTreeMap<&str, Vec<_>> = BTreeMap::new();
        for (index, code) in fence.code.lines().enumerate().filter(|_| fence.is_listing()) {
            let origin = page.origin(page.line(fence.lines().start + index).start);
            if let Some(module) = origin.file.strip_prefix("code/src/algorithms/")
                && code.contains(char::is_alphanumeric)
            {
                modules.entry(module).or_default().push((origin.line, index));
            }
        }
        modules.into_iter().map(|(module, lines)| Self { module: module.into(), lines }).collect()
    }

    /// Returns the index in the block of the first line that a mutant changes.
    pub(crate) fn changed_by(&self, Patch { mutant, lines, .. }: &Patch) -> Option<usize> {
        if self.module != mutant.module {
            return None;
        }
        self.lines.iter().find(|(line, _)| lines.contains(line)).map(|(_, index)| *index)
    }
}

/// The parts of the zoo that pages use.
pub struct Zoo {
    pub(crate) changes: Vec<Patch>,
    /// The listings with their pages, those of the course first.
    listings: Vec<(String, Listing)>,
    /// The mutants whose patches no longer apply, as after an owner's edit of an algorithm.
    pub misfits: Vec<&'static str>,
}

impl Zoo {
    /// Returns the file that the mutant with this name changes, the text that it replaces, and its own.
    pub fn patch(&self, name: &str) -> Option<(&'static str, &'static str, &'static str)> {
        let Patch { mutant, .. } = self.changes.iter().find(|it| it.mutant.name == name)?;
        Some((mutant.module, mutant.old, mutant.new))
    }

    /// Returns the scenario of the mutant with this name.
    pub fn scenario(&self, name: &str) -> Option<&'static str> {
        self.changes.iter().find(|it| it.mutant.name == name).map(|it| it.mutant.scenario)
    }

    /// Reads the algorithms.
    pub fn read(project: &Project) -> Result<Self> {
        let modules: BTreeSet<_> =
            TOPICS.iter().flat_map(|it| it.mutants).map(|it| it.module).collect();
        let read = |module: &&str| {
            let path = project.code().join("src/algorithms").join(module);
            let text = fs::read_to_string(&path).with_context(|| path.display().to_string())?;
            Ok(if text.contains('\r') { text.replace("\r\n", "\n") } else { text })
        };
        let texts = modules.iter().map(read).collect::<Result<Vec<_>>>()?;
        let sources: BTreeMap<_, _> =
            modules.into_iter().zip(texts.iter().map(|it| Source::new(it))).collect();
        let (mut changes, mut misfits) = (Vec::new(), Vec::new());
        for topic in TOPICS {
            let (page, _) = ZOO
                .iter()
                .find(|(.., topics)| topics.contains(&topic.name))
                .with_context(|| format!("no page of the zoo has the mutants of {}", topic.name))?;
            for mutant in topic.mutants {
                match Patch::of(&sources[mutant.module], mutant, page) {
                    Some(change) => changes.push(change),
                    None => misfits.push(mutant.name),
                }
            }
        }
        Ok(Self { changes, listings: Vec::new(), misfits })
    }

    /// Takes note of the listings of all pages, which are named by their paths below `src/`.
    pub fn find_in(&mut self, mut pages: Vec<(&str, Vec<Listing>)>) {
        pages.sort_by_cached_key(|(page, _)| !is_of_the_course(&format!("src/{page}")));
        for (page, listings) in pages {
            self.listings.extend(listings.into_iter().map(|it| (page.to_owned(), it)));
        }
    }

    /// Returns a link to the line that a mutant changes, or else to a page with other lines of its file.
    pub(crate) fn place_of(&self, change: &Patch) -> Option<String> {
        let mut of_file = self.listings.iter().filter(|(_, it)| it.module == change.mutant.module);
        match of_file.clone().find(|(_, it)| it.changed_by(change).is_some()) {
            Some((page, _)) => Some(format!("{page}#why-{}", change.mutant.name)),
            None => of_file.next().map(|(page, _)| page.clone()),
        }
    }

    /// Returns the mutants that have their riddles on a page below `src/`.
    pub(crate) fn riddles(&self, page: &str) -> impl Iterator<Item = &Patch> {
        self.changes.iter().filter(move |change| change.page == page)
    }

    /// Returns whether a page below `src/` belongs to the zoo.
    pub(crate) fn has_riddles(page: &str) -> bool {
        ZOO.iter().any(|(known, _)| *known == page)
    }

    /// Returns all mutants of a page below `src/`, including those that no longer fit.
    pub(crate) fn mutants_of(page: &str) -> impl Iterator<Item = &'static mutants::Mutant> {
        let topics =
            ZOO.iter().find(|(known, _)| *known == page).map_or(&[][..], |(_, topics)| topics);
        TOPICS.iter().filter(|topic| topics.contains(&topic.name)).flat_map(|topic| topic.mutants)
    }

    /// Leaves out the mutants whose riddles would show the code or the picture of a hidden solution.
    pub(crate) fn withhold(&mut self, project: &Project, withheld: &mut Withheld) {
        let gives_away = |Patch { mutant, lines, .. }: &mut Patch| {
            let file = format!("code/src/algorithms/{}", mutant.module);
            withheld.has_file(&file)
                || lines.iter().any(|&line| withheld.has_line(&file, line))
                || withheld.has_file(&format!("code/tests/golden/zoo-{}.html", mutant.name))
        };
        let left_out: Vec<_> = self.changes.extract_if(.., gives_away).collect();
        left_out.iter().for_each(|it| withheld.add_file(pictures::of(project, it.mutant.name).0));
    }

    /// Returns the ids that riddles and the marks beside code add to a page below `src/`.
    pub fn ids(&self, page: &str) -> Vec<String> {
        let mut ids: Vec<_> = self.riddles(page).map(|it| it.mutant.name.to_owned()).collect();
        for (_, listing) in self.listings.iter().filter(|it| it.0 == page) {
            let marked = self.changes.iter().filter(|it| listing.changed_by(it).is_some());
            ids.extend(marked.map(|it| format!("why-{}", it.mutant.name)));
        }
        ids
    }

    /// Returns the name of each mutant, and the file that it changes.
    pub fn variants(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.changes.iter().map(|change| (change.mutant.name, change.mutant.module))
    }
}
