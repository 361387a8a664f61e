//! Says on a page with stored pictures or outputs that they are older than an edit of the code that they run.

use front::course::is_for_study;
use notes::document::{Document, Edits};

use crate::cache::Cache;
use crate::index::originals;
use crate::index::sources::{self, Files, Key, SourceMap};
use crate::index::zoo::Zoo;

/// The edits of the library since the course's runs were recorded.
pub(super) struct Edited {
    /// The edited files that every recording runs.
    pub(super) engine: Files,
    topics: Files,
}

impl Edited {
    pub(super) fn read(cache: &Cache<'_>, map: &SourceMap) -> Self {
        let edited = cache.get("edited files", &[], || {
            cache.depend_on(&originals::INPUTS);
            Ok(originals::edited(cache.project()))
        });
        let all = map.topics();
        let (topics, engine) =
            edited.unwrap_or_default().into_iter().partition(|file| all.contains(file));
        Self { engine, topics }
    }

    /// Returns whether this file, from the root of the notebook, is among them.
    pub(super) fn has(&self, file: &str) -> bool {
        self.engine.contains(file) || self.topics.contains(file)
    }
}

/// Puts the notice below the title.
pub(super) fn edits(page: &Document, edited: &Edited, map: &SourceMap, cache: &Cache<'_>) -> Edits {
    let mut edits = Edits::default();
    let Some(used) = used_by_recordings(page, map) else { return edits };
    cache.depend_on(&[sources::FILE, originals::FILE]);
    cache.depend_on(&Vec::from_iter(&used));
    let files = Vec::from_iter(&edited.engine | &(&edited.topics & &used));
    if let Some(files) = originals::named(&files) {
        let title = page.headings().into_iter().find(|it| it.bytes.start == 0 && it.level == 1);
        let notice = format!(
            "\n<p class=\"quiet-note\">The course's pictures and printed runs on this page were recorded before \
             the changes to {files}.</p>\n\n"
        );
        edits.insert(title.map_or(0, |it| it.bytes.end), notice);
    }
    edits
}

/// Returns the files of topics that the recordings of a page run, if it has any recordings.
fn used_by_recordings(page: &Document, map: &SourceMap) -> Option<Files> {
    let runs = if is_for_study(page.below_src()) { page.directives("run") } else { Vec::new() };
    let examples =
        runs.iter().filter_map(|it| it.words.as_ref().ok()?.split(' ').next()).map(Key::Example);
    let included =
        page.includes().into_iter().flat_map(|it| &it.read).filter_map(|file| Key::of_file(file));
    let riddles = Zoo::mutants_of(page.below_src()).map(|mutant| Key::Scenario(mutant.scenario));
    let keys: Vec<_> = examples.chain(included).chain(riddles).collect();
    (!keys.is_empty()).then(|| keys.into_iter().flat_map(|key| map.used_by(key)).collect())
}

#[cfg(test)]
mod tests {
    use front::project::Project;
    use notes::page::Page;

    use super::*;

    #[test]
    fn an_edit_marks_the_lessons_that_run_its_file() {
        let project = Project::find().unwrap();
        let (map, cache) = (SourceMap::read(&project), Cache::none(&project));
        let mut pages = Page::all(&project).unwrap();
        pages.retain(|page| is_for_study(page.below_src()));
        let pages: Vec<_> = pages.iter().map(|page| page.with_includes(&project)).collect();
        let marked = |edited: Edited| {
            let is_marked =
                |page: &&Document| edits(page, &edited, &map, &cache).starts().count() > 0;
            pages.iter().filter(is_marked).map(Document::below_src).collect::<Vec<_>>()
        };
        let of_topic = |file| Edited {
            engine: Files::new(),
            topics: [format!("code/src/algorithms/{file}")].into(),
        };
        assert_eq!(marked(of_topic("generals/oral.rs")), ["ch02-models/2.2-byzantine-generals.md"]);
        let of_link = marked(of_topic("link/retransmit.rs"));
        assert!(of_link.contains(&"ch08-case-studies/8.1-collaboration.md"), "{of_link:?}");
        let of_engine = marked(Edited {
            engine: ["code/src/simulator/lib.rs".into()].into(),
            topics: Files::new(),
        });
        assert!(of_engine.len() > of_link.len());
    }
}
