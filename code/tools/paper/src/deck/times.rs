//! The time at which each card last changed.
//!
//! Anki replaces a note, with all that its learner has added, if the imported one has a later time. So a card must keep
//! its time for as long as it keeps its content. Neither files nor Git have that time: a checkout or an archive dates all
//! files anew, and a page holds many cards. `cargo book bless` therefore records it, with a hash of the content. A card
//! that differs from the record gets the time of the first deck with this content on this machine.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, Result};
use front::project::Project;
use pages::output::cards::is_of_the_course;

/// The course's record, from the root of the notebook.
const RECORD: &str = "code/tools/paper/card-times.txt";
/// An owner's record: their cards, and those of the course that differ in their notebook. Release af0492c4 stored these
/// in [`RECORD`], where they are still found.
const OWN_RECORD: &str = "own/card-times.txt";
/// The times of the cards that differ from both records.
const UNRECORDED: &str = "code/target/card-times.txt";

/// The time in seconds and the hash of each card, by its id.
type Entries = BTreeMap<String, (i64, String)>;

/// The known times of a notebook's cards.
pub(super) struct Times {
    root: PathBuf,
    recorded: Entries,
    own: Entries,
    latest: Entries,
    now: i64,
}

impl Times {
    pub(super) fn read(project: &Project) -> Self {
        let root = project.root().to_owned();
        let recorded = entries(&root.join(RECORD));
        let own = entries(&root.join(OWN_RECORD));
        let mut latest = entries(&root.join(UNRECORDED));
        for (id, entry) in recorded.iter().chain(&own) {
            if latest.get(id).is_none_or(|known| known.0 <= entry.0) {
                latest.insert(id.clone(), entry.clone());
            }
        }
        let now = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |time| time.as_secs());
        Times { root, recorded, own, latest, now: i64::try_from(now).unwrap_or_default() }
    }

    /// Returns the time since which the card has had this content.
    pub(super) fn of(&mut self, id: &str, content: &str) -> i64 {
        let hash = stamp::sha256(content.replace('\r', ""), 12);
        let entry = self.latest.entry(id.to_owned()).or_default();
        if entry.1 != hash {
            // Later than the old content, even if the clock was set back.
            *entry = (self.now.max(entry.0.saturating_add(1)), hash);
        }
        entry.0
    }

    /// Keeps the times that the record lacks for the next deck. If that fails, these cards only count as changed again.
    pub(super) fn remember(mut self) {
        self.latest.retain(|id, entry| self.recorded.get(id) != Some(entry));
        self.latest.retain(|id, entry| self.own.get(id) != Some(entry));
        if !self.latest.is_empty() {
            let _ = write(&self.root.join(UNRECORDED), &self.latest);
        }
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
    fn a_time_moves_forward_with_every_change_and_only_then() {
        let notebook = Fixture::new(&[(RECORD, "")]);
        let at = |now| Times { now, ..Times::read(notebook.project()) };
        let deck = |now, content| {
            let mut times = at(now);
            let time = times.of("own/a card", content);
            times.remember();
            time
        };
        assert_eq!([deck(10, "a\nb"), deck(20, "a\r\nb"), deck(30, "c")], [10, 10, 30]);
        assert_eq!(at(40).own_record().unwrap().write(notebook.project()).unwrap(), OWN_RECORD);
        // Another machine has the record alone.
        fs::remove_file(notebook.project().root().join(UNRECORDED)).unwrap();
        assert_eq!(deck(50, "c"), 30);
        // The clock is set back, and later the edit is undone.
        assert_eq!([deck(5, "d"), deck(60, "c"), deck(70, "c")], [31, 60, 60]);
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
            assert_eq!([times.of("note-type", "a"), times.of("own/week 1/why", "b")], [10, 20]);
            assert!(times.own_record().is_none());
        }
    }
}
