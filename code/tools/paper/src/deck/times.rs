//! The time at which each card last changed.
//!
//! Anki replaces a note, with all that its learner has added, if the imported one has a later time. So a card must keep
//! its time for as long as it keeps its content. `cargo book bless` records that time, with a hash of the content. A card
//! that differs from the record has the time of its last commit. Without one, it is only a second later than its record,
//! so that it replaces no learner's edit. The time of a build never counts.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, Result};
use front::project::Project;
use pages::output::cards::is_of_the_course;

/// The course's record, from the root of the notebook.
const RECORD: &str = "code/tools/paper/card-times.txt";
/// An owner's record: their cards, and those of the course that differ in their notebook. Release af0492c4 stored these
/// in [`RECORD`], where they are still found.
const OWN_RECORD: &str = "own/card-times.txt";

/// The time in seconds and the hash of each card, by its id.
type Entries = BTreeMap<String, (i64, String)>;

/// The known times of a notebook's cards.
pub(super) struct Times {
    recorded: Entries,
    own: Entries,
    latest: Entries,
    /// The present time, if the times are for a record and not for a deck.
    recording_at: Option<i64>,
    /// The number of cards that are neither recorded nor committed.
    pub(super) undated: usize,
}

impl Times {
    pub(super) fn read(project: &Project) -> Self {
        let root = project.root();
        let recorded = entries(&root.join(RECORD));
        let own = entries(&root.join(OWN_RECORD));
        let mut latest = Entries::new();
        for (id, entry) in recorded.iter().chain(&own) {
            if latest.get(id).is_none_or(|known| known.0 <= entry.0) {
                latest.insert(id.clone(), entry.clone());
            }
        }
        Times { recorded, own, latest, recording_at: None, undated: 0 }
    }

    /// Like [`Times::read`], for a new record, in which a change that is not committed has the present time.
    pub(super) fn for_record(project: &Project) -> Self {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |time| time.as_secs());
        Times { recording_at: i64::try_from(now).ok(), ..Self::read(project) }
    }

    /// Returns the time since which the card has had this content. `committed` returns the time of its last commit.
    pub(super) fn of(
        &mut self,
        id: &str,
        content: &str,
        committed: impl FnOnce() -> Option<i64>,
    ) -> i64 {
        let hash = stamp::sha256(content.replace('\r', ""), 12);
        let entry = self.latest.entry(id.to_owned()).or_default();
        if entry.1 != hash {
            let time = match (committed(), self.recording_at) {
                // The card may have changed in a way that its lines do not show, such as its picture.
                (Some(commit), Some(_)) => Some(commit + 1),
                (commit, now) => commit.or(now),
            };
            self.undated += usize::from(time.is_none());
            // Later than the old content, even if a clock was set back.
            *entry = (time.unwrap_or(0).max(entry.0.saturating_add(1)), hash);
        }
        entry.0
    }

    /// Returns the course's record as it should be, if it is out of date.
    pub(super) fn record(mut self) -> Option<Record> {
        self.latest.retain(|id, _| is_of_the_course(id) || self.recorded.contains_key(id));
        Record::replacing(RECORD, &self.recorded, self.latest)
    }

    /// Returns the owner's record as it should be, if it is out of date.
    pub(super) fn own_record(mut self) -> Option<Record> {
        self.latest.retain(|id, it| !is_of_the_course(id) || self.recorded.get(id) != Some(it));
        Record::replacing(OWN_RECORD, &self.own, self.latest)
    }
}

/// The new content of a record.
pub(super) struct Record {
    pub(super) file: &'static str,
    entries: Entries,
}

impl Record {
    fn replacing(file: &'static str, old: &Entries, entries: Entries) -> Option<Self> {
        (entries != *old).then_some(Self { file, entries })
    }

    /// Writes the file, and returns its name.
    pub(super) fn write(self, project: &Project) -> Result<&'static str> {
        write(&project.root().join(self.file), &self.entries).map(|()| self.file).context(self.file)
    }
}

/// Reads a file of times. Other lines, such as the markers of a merge, are ignored, and the later of two entries counts.
fn entries(file: &Path) -> Entries {
    let entry = |line: &str| {
        let (time, rest) = line.split_once(' ')?;
        let (hash, id) = rest.split_once(' ')?;
        Some((id.to_owned(), (time.parse().ok()?, hash.to_owned())))
    };
    let text = shell::read_text(file).unwrap_or_default();
    let mut entries: Vec<_> = text.lines().filter_map(entry).collect();
    entries.sort();
    let mut latest = Entries::new();
    latest.extend(entries);
    latest
}

fn write(file: &Path, entries: &Entries) -> std::io::Result<()> {
    let lines = entries.iter().map(|(id, (time, hash))| format!("{time} {hash} {id}\n"));
    fs::create_dir_all(file.parent().unwrap_or(file))?;
    shell::replace(file, lines.collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    #[test]
    fn a_time_comes_from_the_record_or_the_commit() {
        let notebook = Fixture::new(&[(RECORD, "")]);
        let read = || Times::read(notebook.project());
        let deck = |content, commit| read().of("own/a card", content, || commit);
        assert_eq!([deck("a", None), deck("a", Some(10))], [1, 10]);
        let mut times = Times { recording_at: Some(30), ..read() };
        times.of("own/a card", "a\nb", || None);
        assert_eq!(times.own_record().unwrap().write(notebook.project()).unwrap(), OWN_RECORD);
        assert_eq!([deck("a\r\nb", Some(50)), deck("c", None), deck("c", Some(50))], [30, 31, 50]);
        // A clock was set back.
        assert_eq!(deck("c", Some(5)), 31);
    }

    #[test]
    fn an_owner_s_times_move_out_of_the_record_of_af0492c4_even_during_a_conflict() {
        // These are the hashes of the contents "a" and "b".
        let (ours, own) = ("10 ca978112ca1b note-type\n", "20 3e23e8160039 own/week 1/why\n");
        let conflict = format!("<<<<<<< HEAD\n5 0 note-type\n{own}=======\n{ours}>>>>>>> main\n");
        for old in [format!("{ours}{own}"), conflict.replace('\n', "\r\n"), conflict] {
            let notebook = Fixture::new(&[(RECORD, &old)]);
            let path = |file| notebook.project().root().join(file);
            Times::read(notebook.project())
                .own_record()
                .unwrap()
                .write(notebook.project())
                .unwrap();
            let texts = [RECORD, OWN_RECORD].map(|file| fs::read_to_string(path(file)).unwrap());
            assert_eq!(texts, [&*old, own]);
            fs::write(path(RECORD), ours).unwrap();
            let mut times = Times::read(notebook.project());
            assert_eq!(
                [times.of("note-type", "a", || None), times.of("own/week 1/why", "b", || None)],
                [10, 20]
            );
            assert!(times.own_record().is_none());
        }
    }
}
